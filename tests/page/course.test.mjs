// Lessons are solved from start to finish through their cards, on a desktop and on a phone. The tour always is; of the others, the
// commit chooses two, and WAVETANK_LONG takes all.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { LESSONS, answer, atStep, card, press, quickFrames, solve, solved, steps } from "./course.mjs";
import { SIZES, UNLESS_LONG, harness } from "./lib.mjs";

const { open } = harness();

const commit = spawnSync("git", ["rev-parse", "HEAD"], { encoding: "utf8" }).stdout ?? "";
const turn = Number.parseInt(commit.slice(0, 7), 16) || 0;
/** Without the one long challenge, which would take minutes. */
const short = LESSONS.filter(({ minutes }) => minutes < 10);

for (const [screen, size] of [SIZES.wide, SIZES.phone].entries()) {
  const chosen = ["tour", short[(turn + screen * 17) % short.length].lesson];
  for (const { lesson } of LESSONS.filter(({ lesson }) => !UNLESS_LONG || chosen.includes(lesson))) {
    test(`${lesson} is solved through its card at ${size.width} px`, async (t) => {
      const page = await open(t, { size, touch: size === SIZES.phone, tools: false, query: `?lesson=${lesson}`, prepare: quickFrames });
      const all = steps(lesson);
      for (const [n, step] of all.entries()) {
        await atStep(page, n + 1);
        await page.locator(".lesson[data-watching=false]").waitFor();
        if (step.asks) {
          assert.equal(await card(page).locator(".goals").count(), 0, "the goals wait for the prediction");
          await answer(page, 1);
        }
        if (step.goals) {
          assert.equal(await card(page).locator("[data-reached=true]").count(), 0, `step ${n + 1} is still to be done`);
          await solve(page, step, step.solution);
          await solved(page);
          assert.equal(await card(page).locator("[data-reached=true]").count(), step.goals, `the ticks of step ${n + 1}`);
        }
        if (n + 1 < all.length) await press(page, "lesson-next");
      }
      await card(page).locator("[data-do=next-lesson]").waitFor();
      await page.locator("[data-do=show-lessons]").click();
      await page.locator(`[data-lesson="${lesson}"][data-state=done]`).waitFor();
    });
  }
}
