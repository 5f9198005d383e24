// A partition with a client on each side, by mouse, touch and keyboard, and what the write field does with its input.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessibleInBothThemes } from "./axe.mjs";
import { call, drawn, harness, pauseAt, withLong } from "./lib.mjs";

const { open } = harness();

const LAPTOP = { width: 1280, height: 720 };
const PHONE = { width: 390, height: 664 };

const button = (page, name) => page.getByRole("button", { name, exact: true });
const server = (page, id) => page.locator(`.server[data-server=${id}]`);
const note = (page, id) => page.locator(`[data-client=${id}] .client-note`).textContent();
const actions = async (page) => (await call(page, "recording")).actions.map(({ action }) => action);

/** Opens five servers, of which S4 leads. */
async function led(t, options) {
  const page = await open(t, { query: "?seed=11", size: LAPTOP, tools: false, reducedMotion: true, ...options });
  await pauseAt(page, 1000);
  return page;
}

async function pass(page, ms) {
  await call(page, "runFor", ms);
  await drawn(page);
}

/** Reaches a control as a keyboard does, where the arrows move within a toolbar, and presses it. */
async function pressByKeys(page, target) {
  const chooseKey = (element) => {
    if (element === document.activeElement) return "Enter";
    if (element.closest("[role=toolbar]")?.contains(document.activeElement)) return "ArrowRight";
    return element.compareDocumentPosition(document.activeElement) & Node.DOCUMENT_POSITION_FOLLOWING ? "Shift+Tab" : "Tab";
  };
  for (let presses = 0; presses < 40; presses += 1) {
    const key = await target.evaluate(chooseKey);
    await page.keyboard.press(key);
    if (key === "Enter") return assert.notEqual(await page.evaluate(() => document.activeElement.tagName), "BODY", `the focus after ${target}`);
  }
  return assert.fail(`no key reaches ${target}`);
}

/** Lists the clients' texts and the buttons of the write field that leave the window, or cover another label. */
const findHidden = (page) =>
  page.evaluate(() => {
    const measure = (selector) => [...document.querySelectorAll(selector)].map((it) => [it, it.getBoundingClientRect()]);
    const others = measure(".clients text, .servers text, .wall-labels text, .view-title, .repair, .cell, .log-head text, .logs-head > *");
    const meet = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 5;
    const isHidden = ([own, box]) => box.left < 0 || box.right > innerWidth || others.some(([other, rect]) => other !== own && meet(box, rect));
    return measure(".clients text, .ask button").filter(isHidden).map(([it]) => it.textContent);
  });

const MOUSE = ["mouse", {}, (_, target) => target.click()];
const TOUCH = ["touch", { size: PHONE, touch: true }, (_, target) => target.tap()];

for (const [device, options, press] of withLong([TOUCH, ["keyboard", {}, pressByKeys]], [MOUSE])) {
  test(`the textbook scene needs no tools, by ${device}`, async (t) => {
    const page = await led(t, options);
    await press(page, button(page, "Send"));
    await pass(page, 300);
    assert.deepEqual([await note(page, "C14"), await findHidden(page)], ["x = 1 ✓", []]);

    await press(page, button(page, "Partition"));
    for (const id of ["S2", "S5"]) {
      await press(page, server(page, id));
      await press(page, button(page, "Move across the wall"));
    }

    for (const id of ["S4", "S1"]) await press(page, button(page, `Send at ${id}`));
    await pass(page, 1500);
    assert.deepEqual([await note(page, "C14"), await note(page, "C11")], ["x = 2 (no answer)", "x = 3 ✓"]);

    await press(page, server(page, "S4"));
    await press(page, button(page, "Read without Raft"));
    await pass(page, 100);
    assert.deepEqual([await note(page, "C14"), await findHidden(page)], ["get x → 1 ✕ stale", []]);
    if (device === "keyboard") await accessibleInBothThemes(page, ".explore");

    await press(page, button(page, "Heal"));
    await pass(page, 300);
    assert.deepEqual([await note(page, "C14"), await findHidden(page)], ["get x → 1 ✕ stale", []]);
  });
}

test("Enter, a side's button and a server's buttons send what the field holds, and leave in it what they refuse", async (t) => {
  const page = await led(t);
  await call(page, "act", { partition: { groups: [["S4"], ["S1", "S2", "S3", "S5"]] } });
  await page.keyboard.type("a = 1\nb = 2");
  await button(page, "Send at S1").click();
  await page.keyboard.type("c = 3\n");
  for (const [text, name] of [["d = 4", "Write here"], ["b?", "Read here"], ["", "Read here"], ["e?", "Write here"]]) {
    await page.keyboard.type(text);
    await server(page, "S5").click();
    await button(page, name).click();
  }
  const sent = (await actions(page)).slice(1).map(({ submit: { client, op } }) => `${client} ${op.put?.key ?? `${op.get.key}?`}`);
  assert.deepEqual(sent, ["C14 a", "C11 b", "C11 c", "C15 d", "C15 b?", "C15 d?"]);
  assert.match(await page.locator(".notice").innerText(), /The field contains a read/);
  assert.equal(await page.locator(".ask input").inputValue(), "e?");

  await page.locator(".ask input").fill("z <- 3");
  await page.keyboard.press("Enter");
  assert.equal(await page.locator(".ask input").inputValue(), "z <- 3");
});

test("three sides fit a phone", async (t) => {
  const page = await led(t, { size: PHONE });
  await call(page, "act", { partition: { groups: [["S1", "S2"], ["S3"], ["S4", "S5"]] } });
  await page.keyboard.type("status = active\n");
  await pass(page, 1000);
  assert.deepEqual([await page.locator(".client").count(), await page.locator("[data-do=ask-side]").count(), await findHidden(page)], [3, 3, []]);
});
