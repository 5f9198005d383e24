// The page as a person uses it: mouse, touch and keyboard act; `window.wavetank` only looks, and lets
// virtual time go by where a test would have to wait.

import assert from "node:assert/strict";
import { test } from "node:test";
import { call, harness, pauseAt, playUntil, skipTime } from "./lib.mjs";
import { withReuse } from "./reuse.mjs";

const { open, reuse } = withReuse(harness());

const state = (page) => call(page, "state");
const runFor = (page, ms) => call(page, "runFor", ms);
const server = (page, id) => page.locator(`.stage .server[data-server=${id}]`);
const button = (page, name) => page.getByRole("button", { name });

test("a server dragged away from the others is cut off, and dragged to one of them it is not", async (t) => {
  const page = await reuse(t);
  await pauseAt(page, 2000);
  const [leader] = (await state(page)).leaders;
  const stage = await page.getByRole("region", { name: "Stage" }).boundingBox();
  const other = ["S3", "S4"].find((id) => id !== leader);
  const drag = async (to) => {
    const now = await server(page, leader).boundingBox();
    await page.mouse.move(now.x + now.width / 2, now.y + Math.min(now.height, now.width) / 2);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 4 });
    await page.mouse.up();
  };
  await drag({ x: stage.x + stage.width - 30, y: stage.y + 30 });
  await page.waitForFunction((id) => (window.wavetank.state().cuts[id] ?? []).length === 4, leader);
  const box = await server(page, other).boundingBox();
  await drag({ x: box.x + box.width / 2, y: box.y - 20 });
  await page.waitForFunction(() => Object.keys(window.wavetank.state().cuts).length === 0);
});

test("with the keyboard alone: pause, step, select, crash, restart, write, ask for the keys", async (t) => {
  const page = await reuse(t);
  await pauseAt(page, 400);
  await call(page, "play");
  await page.keyboard.press("Space");
  const { events } = await state(page);
  await skipTime(page, 300);
  assert.equal((await state(page)).events, events, "time stands still");
  await page.keyboard.press(".");
  await page.waitForFunction((events) => window.wavetank.state().events === events + 1, events);
  await page.keyboard.press("3");
  await page.keyboard.press("Alt+x");
  await page.waitForFunction(() => !window.wavetank.state().servers[2].up);
  await page.keyboard.press("Alt+x");
  await page.waitForFunction(() => window.wavetank.state().servers[2].up);
  await page.keyboard.press("Alt+c");
  await runFor(page, 2000);
  assert.ok((await state(page)).servers.every(({ commit }) => commit === 1));
  await page.keyboard.press("?");
  await page.getByRole("dialog").waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("dialog").waitFor({ state: "hidden" });
});

test("everything that acts is reached by at most 44 Tab stops and arrow keys, and pressed by Enter", async (t) => {
  const page = await open(t);
  const reached = new Set();
  const note = async () => {
    const [name, row] = await page.evaluate(() => {
      const { activeElement: element } = document;
      return [(element?.getAttribute("aria-label") ?? element?.textContent ?? "").trim(), element?.closest("[role=toolbar]")?.querySelectorAll("button").length ?? 0];
    });
    reached.add(name);
    return row;
  };
  let stops = 0;
  for (; stops <= 44; stops += 1) {
    await page.keyboard.press("Tab");
    if (await page.evaluate(() => document.activeElement === document.body)) break;
    for (let others = await note(); others > 1; others -= 1) {
      await page.keyboard.press("ArrowRight");
      await note();
    }
  }
  assert.ok(stops > 20 && stops <= 44, `${stops}`);
  // The timeline's button is in the menu of the clock, which is one of those stops.
  assert.ok(reached.has((await page.locator(".clock").textContent()).trim()));
  await page.locator(".clock").press("Enter");
  for (let left = await page.locator("#speed-menu :is(button, input)").count(); left > 0; left -= 1) {
    await page.keyboard.press("Tab");
    await note();
  }
  await page.keyboard.press("Escape");
  const names = [...reached];
  for (const expected of [/^S1, /, /^S5, /, /^Play/, /^Next/, /^Partition/, /^Timeline/, /^Present/, /^Events/]) {
    assert.ok(names.some((name) => expected.test(name)), `${expected} is reached: ${names.join(" | ")}`);
  }
  await server(page, "S4").focus();
  await page.keyboard.press("Enter");
  await button(page, /^Crash$/).focus();
  await page.keyboard.press("Enter");
  await page.waitForFunction(() => !window.wavetank.state().servers[3].up);
});

test("with reduced motion nothing travels: messages stand at steps of their way", async (t) => {
  const page = await open(t, { query: "?seed=7", reducedMotion: true, frameMs: 0 });
  await pauseAt(page, 160);
  await call(page, "speed", 0.02);
  await call(page, "play");
  await playUntil(page, () => window.wavetank.state().messages.length > 0);
  const places = await page.evaluate(async () => {
    const seen = new Set();
    // While time goes by, messages are painted onto the canvas beside the stage.
    const context = document.querySelector(".stage + canvas").getContext("2d");
    const drawImage = context.drawImage.bind(context);
    context.drawImage = (image, x, y, width, height) => {
      seen.add(`${Math.round(x + width / 2)} ${Math.round(y + height / 2)}`);
      drawImage(image, x, y, width, height);
    };
    for (let frame = 0; frame < 90; frame += 1) await window.testClock.step(1000 / 60);
    return [...seen].length;
  });
  assert.ok(places > 0, "messages are painted");
  assert.ok(places < 45, `${places} different places in 90 frames: that is travel, not steps`);
});
