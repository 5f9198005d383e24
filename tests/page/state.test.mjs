// A whole state in shorthand: copied, typed, pasted; and what speaks against it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { SIZES, call, harness, showPanel, skipTime } from "./lib.mjs";

const { open } = harness();

const IMPOSSIBLE = "S1:L4 1122224 c2 / S2:F3 1113 / S3:F2 11222 / S4:x1 1";
const POSSIBLE = "S1:L1 1 / S2:F1 1 / S3:x0";

const state = async (page) => page.locator(".shorthand input[readonly]").inputValue();
const note = (page) => page.locator(".start-state");

async function stateTab(page) {
  await showPanel(page, "State");
}

async function openState(page, text) {
  await page.getByLabel("State to load, in compact notation").fill(text);
  await page.getByRole("button", { name: "Load state" }).click();
}

async function paste(page, text) {
  await page.evaluate((text) => {
    const data = new DataTransfer();
    data.setData("text/plain", text);
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData: data, bubbles: true, cancelable: true }));
  }, text);
}

test("a state that is typed is opened, paused, and can be copied again", async (t) => {
  const page = await open(t, { permissions: ["clipboard-read", "clipboard-write"], playing: true });
  await stateTab(page);
  await openState(page, POSSIBLE);
  await note(page).waitFor();
  assert.equal(await state(page), POSSIBLE);
  const before = await call(page, "state");
  await skipTime(page, 300);
  assert.equal((await call(page, "state")).nowUs, before.nowUs, "time stands still");
  await page.locator(".rail-back").click();
  await page.locator("[data-do=copy-state]").click();
  await page.getByText("Copied.").waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), POSSIBLE);
  // The address names it as well.
  await page.reload();
  await note(page).getByText(/^Yes, in a run of/).waitFor();
});

test("what no run leads to is opened all the same, and the page says why", async (t) => {
  const size = SIZES.phone;
  const page = await open(t, { size });
  await paste(page, IMPOSSIBLE);
  await page.locator(".start-state.impossible .answer-sheet").waitFor();
  const reasons = await note(page).innerText();
  assert.match(reasons, /S1 is the leader for term 4\. That takes the votes of 3 of 4 servers, but only S1 has reached term 4 \(§5\.2\)/);
  assert.match(reasons, /entries from term 3/);
  assert.equal(await page.locator("[data-do=find-way]").count(), 0);
  const now = await call(page, "state");
  assert.equal(now.servers[0].log.length, 7);
  assert.deepEqual(now.leaders, ["S1"]);
  const width = await page.evaluate(() => document.documentElement.scrollWidth);
  assert.ok(width <= size.width, `${width} pixels wide`);
  await page.getByRole("button", { name: "Close this note" }).click();
  assert.equal(await note(page).count(), 0);

  await paste(page, "S1:P1 1 / S2:F1 1 / S3:F1 1");
  await page.locator("[data-do=find-way]").click();
  await page.getByText(/^This search is not possible: the search does not cover PreVote/).waitFor();
});

test("a pasted text that is refused opens with its fault marked, and its rows can be edited", async (t) => {
  const page = await open(t, { query: "?servers=5&seed=7", tools: false });
  const text = "Question 2\nS1: [1, 1, 2]\nS2: [1, 1x]\nS3: [1, 1]";
  await paste(page, text);
  const field = page.getByLabel("State to load, in compact notation");
  assert.equal(await page.locator(".state-refusal mark").textContent(), "1x");
  assert.equal(await field.inputValue(), text);
  await page.waitForFunction(() => {
    const mark = document.querySelector(".state-refusal mark");
    const { x, y } = mark.getBoundingClientRect();
    return document.elementFromPoint(x + 4, y + 4) === mark;
  });

  await page.getByRole("button", { name: "Edit these rows" }).click();
  await page.locator(".state-refusal").waitFor({ state: "detached" });
  assert.equal(await field.inputValue(), "S1: 1 1 2\nS2: ?\nS3: 1 1");
  await page.keyboard.press("Control+Home");
  await page.keyboard.press("End");
  await page.keyboard.type(" 2 2");
  assert.equal(await field.inputValue(), "S1: 1 1 2 2 2\nS2: ?\nS3: 1 1");
  await page.keyboard.press("Enter");
  await note(page).getByText(/No log was given for S2/).waitFor();
  assert.equal((await call(page, "state")).servers.length, 3);
});
