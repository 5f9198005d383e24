// The term tape: the moment moves on it, by mouse, finger and keys, and the page shows that moment.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessibleInBothThemes } from "./axe.mjs";
import { SIZES, call, harness, pauseAt, resize } from "./lib.mjs";
import { withReuse } from "./reuse.mjs";

const { open, reuse } = withReuse(harness({ wheel: true }));

const state = (page) => call(page, "state");
const tape = (page) => page.getByRole("slider", { name: "Position in the run" });
const does = (page, name) => page.locator(`[data-do="${name}"]`);

/** Goes to the landmark of a sort that comes next, or came last. */
async function jump(page, to, direction) {
  await page.locator(".tape-jumps select").selectOption(to);
  await does(page, `jump-${direction}`).click();
}

/** A page, paused after this many virtual milliseconds. With `options`, no other test shares it. */
async function ran(t, ms, options) {
  const page = await (options ? open(t, options) : reuse(t));
  // Hiding and showing the tape resets its zoom.
  if (!options) for (let n = 0; n < 2; n += 1) await does(page, "timeline").dispatchEvent("click");
  await pauseAt(page, ms);
  await page.waitForFunction(() => /event/.test(document.querySelector(".tape-scope").getAttribute("aria-valuetext")));
  return page;
}

/** The place of the line at the moment, from the left edge of the tape, once it stands there. */
const head = (page) =>
  page.evaluate(async () => {
    for (let n = 0; n < 3; n += 1) await new Promise(requestAnimationFrame);
    const line = document.querySelector(".tape-head").getBoundingClientRect();
    return line.left + line.width / 2 - document.querySelector(".tape-scope").getBoundingClientRect().left;
  });

/** The text that the tape shows beside the pointer. */
const tip = (page) => page.locator(".tape-tip").innerText();

test("the moment is dragged back, and comes where it is let go", async (t) => {
  const page = await ran(t, 1500);
  const box = await tape(page).boundingBox();
  const from = box.x + (await head(page));
  await page.mouse.move(from, box.y + 30);
  await page.mouse.down();
  await page.mouse.move(from - 200, box.y + 30, { steps: 3 });
  await page.mouse.up();
  const { nowUs } = await state(page);
  assert.ok(nowUs > 100_000 && nowUs < 1_400_000, `${nowUs}`);
  assert.ok(Math.abs(box.x + (await head(page)) - (from - 200)) < 3, "the line is under the pointer");
  // Nothing of the future is lost.
  await tape(page).focus();
  await page.keyboard.press("End");
  await page.waitForFunction(() => window.wavetank.state().nowUs === 1_500_000);
});

test("a click goes to that time, and dragging the lanes moves the tape only", async (t) => {
  const page = await ran(t, 1500);
  const box = await tape(page).boundingBox();
  const middle = { x: box.x + (await head(page)) / 2, y: box.y + 40 };
  await page.mouse.click(middle.x, middle.y);
  const there = await state(page);
  assert.ok(there.nowUs > 500_000 && there.nowUs < 1_000_000, `${there.nowUs}`);
  // Closer, so that there is something to move.
  for (let n = 0; n < 3; n += 1) await does(page, "zoom-in").click();
  const before = await head(page);
  await page.mouse.move(box.x + 300, box.y + 40);
  await page.mouse.down();
  await page.mouse.move(box.x + 360, box.y + 40, { steps: 4 });
  await page.mouse.up();
  assert.deepEqual((await state(page)).nowUs, there.nowUs, "the moment stays");
  assert.ok(Math.abs((await head(page)) - before - 60) < 2, `moved by ${(await head(page)) - before}`);
});

test("the wheel zooms around the pointer, from the whole run to a round trip", async (t) => {
  const page = await ran(t, 5000);
  await does(page, "zoom-whole").click();
  const box = await tape(page).boundingBox();
  await page.mouse.move(box.x + 400, box.y + 40);
  const time = async () => (await tip(page)).split("\n")[0];
  const before = await time();
  for (let n = 0; n < 20; n += 1) await page.mouse.wheel(0, -240);
  await page.mouse.move(box.x + 401, box.y + 40);
  const now = await time();
  assert.ok(Math.abs(Number.parseFloat(now) - Number.parseFloat(before)) < 15, `${before}, then ${now}`);
  await page.mouse.move(box.x + 30, box.y + 40);
  const left = Number.parseFloat(await time());
  await page.mouse.move(box.x + box.width - 8, box.y + 40);
  const right = Number.parseFloat(await time());
  assert.ok(right - left > 1 && right - left < 20, `${left} to ${right} ms`);
  await does(page, "zoom-whole").click();
  await page.mouse.move(box.x + box.width - 8, box.y + 40);
  assert.ok(Number.parseFloat(await time()) > 4900);
  await page.mouse.move(box.x + 2, box.y + 40);
  assert.equal(Number.parseFloat(await time()), 0);
});

test("the tape is moved by keys, and Follow brings the moment back", async (t) => {
  const page = await ran(t, 5000);
  assert.equal(await does(page, "follow").getAttribute("aria-pressed"), "true");
  await tape(page).focus();
  for (let n = 0; n < 5; n += 1) await page.keyboard.press("Shift+ArrowLeft");
  assert.equal(await does(page, "follow").getAttribute("aria-pressed"), "false");
  assert.equal(await page.locator(".tape-head").isVisible(), false);
  await does(page, "follow").click();
  assert.equal(await page.locator(".tape-head").isVisible(), true);
  assert.equal((await state(page)).nowUs, 5_000_000, "the moment has not moved");
});

test("close enough, each event has its place and says what happened, and where time stands still the tape goes by events", async (t) => {
  const page = await ran(t, 1500);
  await jump(page, "message", "back");
  for (let n = 0; n < 6; n += 1) await does(page, "zoom-in").click();
  const { events } = await state(page);
  const [{ server }] = await call(page, "events", events - 1);
  const box = await tape(page).boundingBox();
  const y = box.y + 13 + (Number(server.slice(1)) - 1) * 14 + 5;
  await page.mouse.move(box.x + (await head(page)), y);
  const lines = (await tip(page)).split("\n");
  assert.match(lines[1], new RegExp(`^${server}: `));
  assert.match(lines.at(-1), /^S\d.*\.$/, "a sentence");
  // From afar single events have no place.
  for (let n = 0; n < 6; n += 1) await does(page, "zoom-out").click();
  await page.mouse.move(box.x + (await head(page)), y);
  assert.doesNotMatch(await tip(page), /\.$/);

  await call(page, "act", { manual: { on: true } });
  assert.match(await does(page, "measure").innerText(), /Scale: events/);
  await page.mouse.move(box.x + (await head(page)), box.y + 6);
  assert.match(await tip(page), new RegExp(`after (${events}|${events + 1}) events`));
});

test("the tape is seen without scrolling on a laptop, covers nothing, and axe finds nothing in it", async (t) => {
  const page = await ran(t, 1000, { reducedMotion: true });
  await accessibleInBothThemes(page, ".tape");
  const [scope, line] = await Promise.all([tape(page), page.locator(".tape-head")].map((it) => it.boundingBox()));
  assert.ok(line.y + line.height <= scope.y + scope.height - 12, "the line ends above the labels, which take twelve pixels");
  for (const size of [SIZES.wide, { width: 1366, height: 768 }]) {
    await resize(page, size);
    const box = await page.locator(".tape").boundingBox();
    assert.ok(box.y + box.height <= size.height, `${box.y + box.height} of ${size.height}`);
    // Where there is no room for the logs as well, they are scrolled to within their column.
    const end = await page.evaluate(() => {
      const column = document.querySelector(".explore");
      const clipped = getComputedStyle(column).overflowY !== "visible";
      return (clipped ? column : document.querySelector(".logs")).getBoundingClientRect().bottom;
    });
    assert.ok(end <= box.y + 1, `what stands above ends at ${end}, the tape begins at ${box.y}`);
  }
});

test("on a phone the tape stands in its place, a finger moves it, and nothing is too small for one", async (t) => {
  const page = await ran(t, 1500, { size: SIZES.phone, touch: true });
  const position = await page.locator(".tape").evaluate((tape) => getComputedStyle(tape).position);
  assert.notEqual(position, "fixed");
  const sideways = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  assert.ok(sideways <= 0);
  for (const button of await page.locator(".tape-bar button:visible").all()) {
    const { width, height } = await button.boundingBox();
    assert.ok(width >= 44 && height >= 44, `${await button.getAttribute("data-do")}: ${width} × ${height}`);
  }
  await tape(page).evaluate((tape) => tape.scrollIntoView({ block: "end" }));
  const box = await tape(page).boundingBox();
  await page.touchscreen.tap(box.x + (await head(page)) / 2, box.y + 40);
  const { nowUs } = await state(page);
  assert.ok(nowUs > 300_000 && nowUs < 1_300_000, `${nowUs}`);
});

test("a hidden tape comes back, and another theme paints it anew", async (t) => {
  const page = await ran(t, 500, { theme: "dark" });
  await page.locator(".clock").click();
  await does(page, "timeline").click();
  assert.equal(await tape(page).count(), 0);
  await page.locator(".clock").click();
  await does(page, "timeline").click();
  assert.equal(await tape(page).count(), 1);
  assert.ok(await page.locator(".tape-canvas").evaluate((canvas) => canvas.width > 300));

  const picture = () => page.locator(".tape-canvas").evaluate((canvas) => canvas.toDataURL());
  const dark = await picture();
  await page.getByRole("button", { name: /^Theme/ }).click();
  await page.getByRole("button", { name: /^Theme/ }).click();
  await page.waitForFunction(() => document.documentElement.dataset.theme === "light");
  await head(page);
  assert.notEqual(await picture(), dark);
});

test("in a crowd of messages, clock, tape and arcs take turns, and a pause brings all of them up to date", async (t) => {
  const page = await ran(t, 10_000, { query: "?servers=9&seed=3&latency=450-550&election=3000-6000&heartbeat=40", reducedMotion: false });
  assert.ok((await state(page)).messages.length > 150);
  await call(page, "speed", 0.05);
  await call(page, "play");
  const frames = await page.evaluate(async () => {
    const parts = { clock: ".clock output", tape: ".tape-head", arcs: ".arc" };
    const frames = [];
    const note = (changes) => frames.push(Object.keys(parts).filter((part) => changes.some(({ target }) => target.matches?.(parts[part]))));
    // The first frames show that the run plays.
    for (let n = 0; n < 10; n += 1) await window.testClock.step(1000 / 60);
    new MutationObserver(note).observe(document, { subtree: true, childList: true, attributes: true });
    for (let n = 0; n < 90; n += 1) await window.testClock.step(1000 / 60);
    return frames;
  });
  assert.deepEqual([...new Set(frames.flat())].sort(), ["arcs", "clock", "tape"]);
  assert.deepEqual(frames.filter((parts) => parts.includes("tape") && parts.length > 1), []);
  await call(page, "pause");
  await head(page);
  const { nowUs, events } = await state(page);
  assert.ok(Math.abs(parseFloat(await page.locator(".clock output").textContent()) - nowUs / 1e6) <= 0.001);
  assert.equal(await tape(page).getAttribute("aria-valuenow"), String(events));
});
