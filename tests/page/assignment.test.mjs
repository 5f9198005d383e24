// What a student sees in an assignment. The rules are tested natively, in src/ui/screens/learn/tests.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { accessibleInBothThemes } from "./axe.mjs";
import { atStep, card, press } from "./course.mjs";
import { harness } from "./lib.mjs";

const { open } = harness();

const QUIZ = readFileSync(new URL("data/quiz.md", import.meta.url), "utf8");
const LAB = "# Lab\nformat: 2\nminutes: 1\n\nWrite.\n\n```measure\ncommit\ntrials=1\n```\nask: How long?\nnumber: ?\n\n---\n\nIt took 20 ms.\n\n---\n\nHand in.\n";

/** Opens a lesson as the assignment of a course at /ds/2027/. The same course is also at /ds/other/. */
async function openAssignment(t, text) {
  const prepare = async (_, context) => {
    await context.route("**/ds/other/**", (route) => route.continue({ url: route.request().url().replace("/other/", "/2027/") }));
    await context.route("**/course/quiz.md", (route) => route.fulfill({ body: text.replace("\n", "\nassignment: 0123abcd\n") }));
  };
  const page = await open(t, { base: "/ds/2027/", query: "?lesson=course/quiz.md", tools: false, prepare });
  await atStep(page, 1);
  return page;
}

const control = (page, name) => page.locator(`[data-do=${name}]`);
const choice = (page, number) => page.locator(`[data-choice="${number}"]`);
const chosen = (page) => page.locator(".choice.chosen[aria-disabled=true]").evaluateAll((all) => all.map((it) => it.dataset.choice));

/** Returns the steps and answers in the file that a button saves. */
async function saveAnswers(page, name) {
  const [file] = await Promise.all([page.waitForEvent("download"), control(page, name).click()]);
  return JSON.parse(readFileSync(await file.path(), "utf8")).lessons.flatMap(({ answers }) => answers.map(([step, answer]) => [step, answer.chosen]));
}

test("questions and tasks show their points, and a last task's goals follow its buttons", async (t) => {
  const question = "Think.\n\n```start\nservers 3\nmanual\n```\nask: How many lead?\nnumber: ?\n";
  const task = "Act.\n\ntools: timeout\ngoal: S1 runs :: currentTerm(S1) = 1\npoints: 3\n";
  const page = await openAssignment(t, `# Quiz\nformat: 2\nminutes: 1\n\n${question}\n---\n\n${task}`);
  assert.deepEqual(await page.locator(".worth").allTextContents(), ["1 point"]);
  await press(page, "lesson-next");
  assert.deepEqual(await page.locator(".worth").allTextContents(), ["This task is worth 3 points."]);

  const parts = card(page).locator(".toolbox, .lesson-state, .assignment-summary, .hand-in");
  assert.deepEqual(await parts.evaluateAll((all) => all.map((it) => it.className)), ["toolbox", "lesson-state", "assignment-summary", "hand-in"]);
  await page.locator("[data-target=S1]").click();
  await page.locator("[data-reached=true]").waitFor();
});

test("a student finds what is missing, changes an answer, hands in, and removes the work of two courses", async (t) => {
  const page = await openAssignment(t, QUIZ);
  for (const number of [1, 2]) await choice(page, number).click();
  await press(page, "lesson-next");
  await page.locator("[name=answer]").fill("3");
  for (let step = 2; step < 5; step += 1) await press(page, "lesson-next");
  assert.deepEqual(await control(page, "lesson-missing").allTextContents(), ["Question in step 3 What does a voter compare first?", "Task in step 4 S2 leads"]);
  assert.deepEqual(await card(page).locator(".primary, .lesson-learned").allTextContents(), ["Hand in"]);
  await accessibleInBothThemes(page, ".lesson");

  await control(page, "lesson-missing").first().click();
  await choice(page, 3).click();
  await page.reload();
  await control(page, "lesson-change").waitFor();
  assert.deepEqual(await chosen(page), ["3"]);
  await press(page, "lesson-change");
  await choice(page, 2).click();
  await press(page, "lesson-back");
  assert.equal(await page.locator("[name=answer][readonly]").inputValue(), "3");
  await press(page, "lesson-back");
  assert.deepEqual(await chosen(page), ["1", "2"]);
  await accessibleInBothThemes(page, ".lesson");

  const handedIn = [[0, 0b11], [1, 3], [2, 1]];
  await page.goto(new URL("index.html?lesson=course/quiz.md&step=5", page.url()).href);
  await page.locator("[name=student]").fill("s001");
  assert.deepEqual(await saveAnswers(page, "hand-in"), handedIn);

  await page.goto(new URL("../other/?learn", page.url()).href);
  await control(page, "remove-work").click();
  assert.deepEqual([await saveAnswers(page, "remove-save"), await saveAnswers(page, "remove-save-course")], [[], handedIn]);
  await control(page, "remove-confirm").click();
  await page.getByText("Your work was removed").waitFor();
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage])), /s001|chosen/);
});

test("a plot is neither shown nor printed before its question is answered, which is final in every tab", async (t) => {
  const page = await openAssignment(t, LAB);
  await page.getByText("You can answer this question only once.").waitFor();
  await press(page, "lesson-next");
  await page.getByText("The picture appears when you have answered step 1.").waitFor();
  assert.equal(await page.locator(".lesson-plot").count(), 0);
  assert.doesNotMatch(await page.locator("#app").textContent(), /It took/);

  const other = await page.context().newPage();
  await other.goto(page.url());
  await press(other, "lesson-missing");
  await other.locator("[name=answer]").fill("20");
  await press(other, "lesson-next");
  await other.getByText("It can no longer be changed.").waitFor();
  await other.close();

  await page.locator(".plot").waitFor();
  await press(page, "lesson-back");
  assert.deepEqual([await page.locator("[name=answer][readonly]").inputValue(), await control(page, "lesson-change").count()], ["20", 0]);
});
