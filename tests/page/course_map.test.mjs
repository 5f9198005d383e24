// The map, reviews, the final score and earlier lessons. course.test.mjs takes the whole path.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible, accessibleInBothThemes } from "./axe.mjs";
import { answer, atStep, card, press, steps, withProgress } from "./course.mjs";
import { harness } from "./lib.mjs";

const { open } = harness();

const visit = (t, query, prepare) => open(t, { query, prepare, tools: false, frameMs: 0, reducedMotion: true });
const showMap = (page) => page.locator("[data-do=show-lessons]").click();
const readProgress = (page) => page.evaluate(() => localStorage["wavetank.lessons"]);
const findRight = (page) => card(page).locator(".choice.right").getAttribute("data-choice");

test("a beginner's map starts with the tour, numbers thirteen lessons, and shows ten tasks of the laboratory", async (t) => {
  const page = await visit(t, "?learn");
  assert.match(await page.locator(".course-continue").innerText(), /^Start\s+How does Raft work\?$/);
  assert.equal(await page.locator(".upcoming").getAttribute("data-lesson"), "tour");
  const marks = await page.locator(".course-mark").allTextContents();
  assert.equal(marks.filter(Boolean).join(" "), "1 2 3 4 5 6 7 8 9 10 11 12 13");
  assert.equal(await page.locator("[data-chapter=earlier], .study, [data-do=grades], [data-do=studio]").filter({ visible: true }).count(), 0);

  const tasks = page.locator(".laboratory a").filter({ visible: true });
  await tasks.first().waitFor();
  assert.equal(await tasks.filter({ hasNotText: "method" }).count(), 10);
  assert.equal(await tasks.count(), 10);
  await accessibleInBothThemes(page, ".course-map");
});

test("a missed question stays on the map until it is answered rightly, and its first answer is kept", async (t) => {
  const done = { lesson: "figure-8@1ea29002", step: 8, done: true, answers: [[3, { chosen: 0, right: 1 }]] };
  const page = await visit(t, "?learn", withProgress(done));
  const before = await readProgress(page);
  for (const choice of [1, 2]) {
    await page.locator("[data-lesson=figure-8]", { hasText: "done · 1 to review" }).waitFor();
    await page.locator("[data-do=course-review]").click();
    await atStep(page, 4);
    await page.reload();
    await card(page).getByText("you missed this question").waitFor();
    assert.deepEqual(await card(page).locator(".actions button").allTextContents(), ["Skip"]);
    await answer(page, choice);
    await press(page, "next-lesson");
  }
  await page.reload();
  await page.locator("[data-lesson=figure-8][data-state=done]").waitFor();
  assert.equal(await page.locator(".course-missed, [data-do=course-review]").count(), 0);
  assert.equal(await readProgress(page), before);
});

test("only a lesson of the built-in course has a review", async (t) => {
  const page = await visit(t, "?lesson=review:lessons/en/votes.md&step=3");
  await page.locator(".notice", { hasText: "There is no such lesson" }).waitFor();
});

test("the final quiz links skipped questions to their lessons, can be taken again, and leads to Write your own", async (t) => {
  const count = steps("final-quiz").length - 1;
  const page = await visit(t, "?lesson=final-quiz");
  const assertScore = async (right) => {
    await page.goto(page.url().replace(/step=\d+/, `step=${count + 1}`));
    await card(page).getByRole("heading", { name: `${right} of ${count} right`, exact: true }).waitFor();
  };
  await answer(page, 1);
  const right = await findRight(page);
  await assertScore(Number(right === "1"));
  const { answers } = JSON.parse(await readProgress(page)).lessons[0];

  await press(page, "quiz-again");
  await answer(page, right);
  await assertScore(1);
  await accessible(page, ".lesson");
  await press(page, "quiz-again");
  await assertScore(0);
  assert.equal(await card(page).locator('a[href^="?lesson="]', { hasText: "skipped" }).count(), count);
  assert.deepEqual(JSON.parse(await readProgress(page)).lessons[0].answers, answers);

  await showMap(page);
  await page.locator("[data-lesson=final-quiz]").click();
  // JavaScript spares loading Python.
  await page.evaluate(() => localStorage.setItem("wavetank.write.language", "javascript"));
  await press(page, "next-lesson");
  await page.waitForURL(/\?write$/);
});

test("an earlier lesson points to its successor, and is on the map once it is begun", async (t) => {
  const page = await visit(t, "?lesson=votes&step=3", withProgress({ lesson: "study-before" }));
  await press(page, "lesson-successor");
  await page.waitForURL(/lesson=elections&step=1$/);
  await showMap(page);
  const earlier = page.locator("[data-chapter=earlier] [data-lesson]");
  await earlier.first().waitFor();
  assert.deepEqual(await earlier.evaluateAll((all) => all.map((it) => it.dataset.lesson)), ["study-before", "votes", "study-after"]);

  await earlier.first().click();
  await press(page, "lesson-next");
  await answer(page, 1);
  await showMap(page);
  await page.locator(".study").waitFor();
});
