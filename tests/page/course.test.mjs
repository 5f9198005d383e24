// Every lesson is solved from start to finish by pointer, by touch and by keyboard. Each picture has to be clear, and on a phone each task in view.

import assert from "node:assert/strict";
import { test } from "node:test";
import { LESSONS, answer, assertTaskInView, atStep, card, press, settle, showsExperiment, solve, solved, steps, useKeyboard } from "./course.mjs";
import { SIZES, harness, playUntil } from "./lib.mjs";
import { assertPictureIsClear } from "./picture.mjs";

const { open } = harness();

const WAYS = [
  { input: "pointer", size: SIZES.wide, language: "en" },
  { input: "touch", size: SIZES.phone, language: "en" },
  { input: "keyboard", size: SIZES.phone, language: "zh" },
];

for (const { input, size, language } of WAYS) {
  const check = input === "touch" ? assertTaskInView : undefined;
  for (const { lesson } of LESSONS) {
    test(`${lesson} is solved by ${input}, at ${size.width} px in ${language}`, async (t) => {
      const page = await open(t, { size, touch: input === "touch", tools: false, query: `?lesson=${lesson}&lang=${language}`, frameMs: 0 });
      if (input === "keyboard") useKeyboard(page);
      const checkPicture = async () => (await showsExperiment(page)) || settle(page).then(() => assertPictureIsClear(page));
      const all = steps(lesson, language);
      for (const [n, step] of all.entries()) {
        await atStep(page, n + 1);
        await playUntil(page, () => document.querySelector(".lesson[data-watching=false]"));
        await checkPicture();
        if (step.asks) {
          assert.equal(await card(page).locator(".goals").count(), 0, "the goals wait for the prediction");
          await check?.(page);
          await answer(page, 1);
          await checkPicture();
        }
        if (step.goals) {
          assert.equal(await card(page).locator("[data-reached=true]").count(), 0, `step ${n + 1} is still to be done`);
          await solve(page, step, step.solution, check);
          await solved(page);
          await checkPicture();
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

for (const [name, control] of [["quiz", ".choice"], ["sort", ".sorting"], ["lab:oneVotePerTerm.json", ".toolbox"]]) {
  test(`the practice ${name} is in view at ${SIZES.phone.width} px`, async (t) => {
    const page = await open(t, { size: SIZES.phone, touch: true, tools: false, query: `?lesson=${name}`, frameMs: 0 });
    await card(page).locator(control).first().waitFor();
    await assertTaskInView(page);
  });
}
