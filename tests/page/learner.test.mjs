// A learner's first minutes fetch no code synchronously, although each part comes as late as it can. The seeds are none that the
// build has seen. `window.wavetank` would fetch all parts, so these tests only look at the screen.

import assert from "node:assert/strict";
import { test } from "node:test";
import { installClock } from "./clock.mjs";
import { LESSONS, answer, atStep, card, press, steps } from "./course.mjs";
import { SIZES, harness, mounted, playUntil, skipTime } from "./lib.mjs";
import { DETAILS, LATE, TOOLS, poisonLaterData, withhold } from "./withhold.mjs";

const { open } = harness();

const SEEDS = Array.from({ length: process.env.WAVETANK_LONG ? 300 : 20 }, (_, n) => 100_000 + n);

const click = (page, name) => page.locator(`[data-do=${name}]`).first().click();
const playUntilShown = (page, selector) => playUntil(page, (wanted) => document.querySelector(wanted), selector);

async function assertNeverBlocked(page) {
  assert.deepEqual(await page.evaluate(() => window.wavetankLate.asked), []);
}

/** Opens the page with all later parts held back, and time passing only when the test plays. */
async function openWithheld(t, options) {
  const parts = { late: withhold(LATE), details: withhold(DETAILS), tools: withhold(TOOLS) };
  const prepare = async (page) => {
    for (const part of Object.values(parts)) await part.prepare(page);
    await page.addInitScript(installClock, 0);
    await poisonLaterData(page);
  };
  return { page: await open(t, { ...options, ready: false, prepare }), ...parts };
}

/** Writes a value, and plays until it is in a log. */
async function write(page, value) {
  await page.locator(".ask .field").fill(`y = ${value}`);
  await page.keyboard.press("Enter");
  await playUntil(page, (text) => [...document.querySelectorAll(".cell")].some((cell) => cell.textContent.includes(text)), String(value));
  await skipTime(page, 2000);
}

async function readAnswer(page) {
  assert.match(await page.locator(".answer-text").textContent(), /^[\w“].* .*\.$/);
  await page.keyboard.press("Escape");
}

for (const [n, seed] of SEEDS.entries()) {
  test(`with seed ${seed}, a learner watches, writes, crashes, partitions, asks why and goes back`, async (t) => {
    // Positions are printed by code that depends on their digits.
    const size = n % 4 ? { width: 1100 + 37 * (n % 20), height: 720 + 11 * (n % 23) } : SIZES.phone;
    const { page, late, details } = await openWithheld(t, { query: `?seed=${seed}`, size });
    await mounted(page);
    await playUntilShown(page, ".server[aria-label*=', leader']");
    await skipTime(page, 3000);
    await assertNeverBlocked(page);

    late.letGo();
    await page.locator(".tip").waitFor({ state: "attached" });
    await write(page, 71);
    await click(page, "crash-leader");
    await playUntilShown(page, ".server.is-down");
    await write(page, 72);
    await click(page, "bring-all-back");
    await click(page, "partition");
    for (const key of ["1", "2"]) await page.keyboard.press(key);
    await click(page, "cut");
    await click(page, "ask");
    await skipTime(page, 4000);
    await click(page, "why");
    await page.locator("#late", { hasText: "One moment" }).waitFor();
    await assertNeverBlocked(page);

    details.letGo();
    await readAnswer(page);
    await click(page, "heal");
    await skipTime(page, 2000);
    await click(page, "step");
    await click(page, "why");
    await readAnswer(page);
    await page.locator("input.time-bar").press("Home");
    await page.locator(".clock output", { hasText: /^0 ms$/ }).waitFor();
    await assertNeverBlocked(page);
    assert.equal(await page.locator("#late").count(), 0);
  });
}

test("Why? answers after its download has failed and was tried again, and the run plays on", async (t) => {
  const { page, late, details } = await openWithheld(t, { query: "?seed=102", expected: [/details-/, /Failed to load resource/] });
  late.letGo();
  details.letGo((route) => route.abort());
  const again = page.getByRole("button", { name: "Try again" });
  await again.waitFor();
  await write(page, 71);
  await click(page, "why");
  await again.click();
  await readAnswer(page);
  await write(page, 72);
  await assertNeverBlocked(page);
});

test("every lesson opens and explains its first answer with the learner's part alone", async (t) => {
  const { page, late } = await openWithheld(t, { query: "?lesson=votes" });
  late.letGo();
  await card(page).waitFor();
  // That notice stays until the part comes, so these lessons are taken last.
  const isMeasured = ({ group }) => Number(group === "measure");
  for (const { lesson, group } of LESSONS.toSorted((one, other) => isMeasured(one) - isMeasured(other))) {
    await click(page, "show-lessons");
    await page.locator(`[data-lesson="${lesson}"]`).click();
    await page.locator(".course-map").waitFor({ state: "detached" });
    for (const [n, step] of steps(lesson).entries()) {
      await atStep(page, n + 1);
      await playUntilShown(page, ".lesson[data-watching=false]");
      if (step.asks) await answer(page, 1);
      if (step.asks || step.goals) break;
      await press(page, "lesson-next");
    }
    await assertNeverBlocked(page);
    // Only the plot of an experiment says that it waits for its part.
    assert.equal(await page.locator("#late").count(), isMeasured({ group }), lesson);
  }
});

test("examples, practice and details need no tools, and a command in the field waits for them", async (t) => {
  const { page, late, details, tools } = await openWithheld(t, { query: "?seed=100000" });
  late.letGo();
  await page.locator(".tip").waitFor();
  await click(page, "show-examples");
  details.letGo();
  await page.locator("[data-example=figure-8]").click();
  await page.locator(".playback").waitFor();
  await page.locator(".server").first().click();
  await click(page, "details");
  await page.locator(".details .question").first().click();
  await readAnswer(page);
  await click(page, "show-lessons");
  await page.locator("[data-lesson=quiz]").click();
  await card(page).waitFor();
  await click(page, "explore");
  await page.locator(".ask .field").fill("help");
  await page.keyboard.press("Enter");
  await page.locator("#late", { hasText: "One moment" }).waitFor();
  tools.letGo();
  await page.locator(".command-answer", { hasText: "partition" }).waitFor();
  await assertNeverBlocked(page);
});

test("a command that has waited for the tools does not run on another run", async (t) => {
  const { page, late, details, tools } = await openWithheld(t, { query: "?seed=100000" });
  late.letGo();
  details.letGo();
  await page.locator(".tip").waitFor();
  await page.locator(".ask .field").fill("kill S1");
  await page.keyboard.press("Enter");
  await click(page, "show-examples");
  await page.locator("[data-example=figure-6]").click();
  await page.locator(".cell").first().waitFor();
  await page.locator(".ask .field").fill("status");
  await page.keyboard.press("Enter");
  tools.letGo();
  await page.locator(".console-table").waitFor();
  assert.deepEqual(await page.evaluate(async () => (await window.wavetank.recording()).actions), []);
});
