// The console as a person uses it: typed, with history and completion, and everything it says is text.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessibleInBothThemes } from "./axe.mjs";
import { SIZES, call, harness, playUntil, showPanel } from "./lib.mjs";
import { withReuse } from "./reuse.mjs";

const { open, reuse } = withReuse(harness());

/** Goes to the console by its key, from wherever the page is. */
async function go(page) {
  await page.keyboard.press("/");
  await page.waitForFunction(() => document.activeElement?.id === "console-input");
}

/** Types lines. */
async function type(page, ...lines) {
  await go(page);
  for (const line of lines) {
    await page.locator("#console-input").fill(line);
    await page.keyboard.press("Enter");
  }
}

const output = (page) => page.locator(".console-output");
const typed = (page) => page.locator("#console-input").inputValue();

/** Waits until a line of the console contains the text. */
const says = (page, text) => output(page).getByText(text).first().waitFor();

test("the commands of lessons elect a leader by hand", async (t) => {
  const page = await open(t);
  await type(page, "state S1:F0 / S2:F0 / S3:F0", "manual", "timeout S1", "exchange S1 S2", "state");
  await says(page, "S1:L1");
});

test("the key / goes to the console, which shows help, tables and errors in which axe finds nothing", async (t) => {
  const page = await open(t, { size: SIZES.phone, reducedMotion: true });
  await go(page);
  assert.equal(await typed(page), "", "the key itself is not typed");
  await page.keyboard.type("a/b");
  assert.equal(await typed(page), "a/b", "there it is a letter");
  await type(page, "kill S2", "STATUS");
  const table = output(page).locator("table");
  await table.waitFor();
  assert.deepEqual(await table.locator("thead th").allInnerTexts(), ["Server", "Role", "Term", "Status", "Last heard from", "Leader"]);
  assert.equal(await table.locator("tbody tr").count(), 5);
  assert.match(await table.locator("tbody tr").nth(1).innerText(), /S2\s+–\s+\d+\s+down/);

  await type(page, "show_log", "<script>alert(1)</script>", "help");
  await says(page, "There is no command ‘<script>alert(1)</script>’.");
  await says(page, "partition S1 S2 | S3 S4 S5");
  await accessibleInBothThemes(page, ".console");
});

test("a value is put, answered when it is committed, and read again; markup stays text", async (t) => {
  const page = await reuse(t, { setup: { seed: "1" } });
  await type(page, "state S3 leader", "put x <img src=x onerror=alert(1)>", 'put x "<b>1</b>"', "get x");
  await call(page, "speed", 1);
  await call(page, "play");
  await playUntil(page, () => document.querySelector(".console-output").textContent.includes("get x – completed"));
  await says(page, "S3 leads in term");
  await says(page, "Text with spaces goes in quotes");
  await says(page, "get x – completed in");
  assert.match(await output(page).innerText(), /get x – completed in [\d.]+ ms: <b>1<\/b>/);
  assert.equal(await output(page).locator("b, img").count(), 0);
});

test("up and down walk through what was typed, Tab completes, Escape empties the line, clear empties all", async (t) => {
  const page = await reuse(t);
  await type(page, "status", "heal");
  await page.keyboard.type("p");
  await page.keyboard.press("ArrowUp");
  assert.equal(await typed(page), "heal");
  await page.keyboard.press("ArrowUp");
  assert.equal(await typed(page), "status");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowDown");
  assert.equal(await typed(page), "p", "and what was being typed is still there");
  await page.keyboard.press("Escape");
  assert.equal(await typed(page), "");
  await page.locator("#console-input").fill("parti");
  await page.keyboard.press("Tab");
  assert.equal(await typed(page), "partition ");
  await page.keyboard.type("s");
  await page.keyboard.press("Tab");
  assert.match(await page.locator(".console-offers").innerText(), /S1\s+S2\s+S3\s+S4\s+S5/);
  await type(page, "clear");
  await output(page).locator("p").first().waitFor({ state: "detached" });
  await page.keyboard.press("Tab");
  assert.notEqual(await page.evaluate(() => document.activeElement.id), "console-input", "Tab is no trap");
});

test("what was said is still there after a look at another panel, and so is what was typed", async (t) => {
  const page = await reuse(t);
  await type(page, "rules");
  await showPanel(page, "State");
  await output(page).waitFor({ state: "detached" });
  await go(page);
  await says(page, "commitOnlyCurrentTerm");
  await page.keyboard.press("ArrowUp");
  assert.equal(await typed(page), "rules");
});
