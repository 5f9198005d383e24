// The drawing of two majorities, the steps that were inserted for it, and the learner's map.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessibleInBothThemes } from "./axe.mjs";
import { answer, atStep, card, press, settle, solve, steps } from "./course.mjs";
import { SIZES, call, drawAfterInput, harness, started } from "./lib.mjs";

const { open } = harness();

const openLesson = (t, name, step, options) => open(t, { tools: false, query: `?lesson=${name}&step=${step}`, frameMs: 0, reducedMotion: true, ...options });
const findServer = (page, server) => page.locator(`[data-pick=${server}]`);
const readResult = (page) => page.locator(".overlap-result p").allTextContents();
const readTerms = async (page) => (await call(page, "state")).servers.map((it) => it.term);

test("every majority that would elect a server without the entry includes one that denies its vote", async (t) => {
  const page = await openLesson(t, "winners", 6);
  await findServer(page, "S4").click();
  assert.deepEqual(await readResult(page), ["Tap servers to pick a majority.", ""]);
  await findServer(page, "S1").press("Enter");
  assert.deepEqual(await readResult(page), [
    "S1 is in both groups, and denies its vote: S5 loses.",
    "S5's log (term 1, index 1) is less up to date than S1's (term 2, index 2).",
  ]);

  // Each outline is around exactly its servers, also if they are not neighbours.
  const listInside = (group) =>
    page.locator("[data-pick]").evaluateAll((servers, group) => {
      const outlines = [...document.querySelectorAll(`.overlap-outline.${group}`)].map((it) => it.getBoundingClientRect());
      const isInside = ({ x, width }) => outlines.some(({ left, right }) => left < x + width / 2 && x + width / 2 < right);
      return servers.filter((it) => isInside(it.getBoundingClientRect())).map((it) => it.dataset.pick);
    }, group);
  assert.deepEqual([await listInside("given"), await listInside("picked")], [["S1", "S2", "S3"], ["S1", "S4", "S5"]]);
  assert.equal(await page.locator(".overlap-label.given").textContent(), "3 of 5 have entry 2 of term 2");

  for (const server of ["S1", "S2", "S2"]) await findServer(page, server).click();
  assert.match(await card(page).innerText(), /Try to pick/);
  await findServer(page, "S3").click();
  await card(page).getByText("It can't be done. S1, S2 and S3 would not vote for S5").waitFor();
  assert.doesNotMatch(await card(page).innerText(), /Try to pick/);
  await accessibleInBothThemes(page, "main");
});

test("an inserted step lies between its neighbours, whose links and stored answers keep their numbers", async (t) => {
  const page = await openLesson(t, "majority", 2, { size: SIZES.phone, touch: true });
  await press(page, "lesson-next");
  await page.waitForURL(/step=7$/);
  assert.equal(await page.locator("#lesson-place").textContent(), "Step 3 of 7");
  for (const server of ["S3", "S4", "S5"]) await findServer(page, server).tap();
  assert.equal((await readResult(page))[0], "S3 is in both groups, so the entry survives.");

  await press(page, "lesson-next");
  await atStep(page, 3);
  await press(page, "lesson-next");
  await atStep(page, 4);
  await answer(page, 1);
  const [{ lesson, answers }] = await page.evaluate(() => JSON.parse(localStorage["wavetank.lessons"]).lessons);
  assert.deepEqual([lesson, answers], ["majority@2f66294c", [[3, { chosen: 0, right: 2 }]]]);
  for (const step of [3, 7, 2]) {
    await press(page, "lesson-back");
    await atStep(page, step);
  }
});

test("during a change each server shows its own configuration, and none whose vote counts is a non-member", async (t) => {
  const page = await openLesson(t, "membership", 5);
  await answer(page, 1);
  const joint = "{1,2,3}+{1–5}";
  assert.deepEqual(await page.locator(".server-remark").allTextContents(), ["config {1,2,3}", "config {1,2,3}", joint, joint, joint]);
  assert.doesNotMatch(await page.locator(".stage").textContent(), /not a member/);
});

test("repair is taught with two rows and all deleted entries, until a third server takes part", async (t) => {
  const page = await openLesson(t, "repair", 2);
  await answer(page, 1);
  assert.deepEqual(await page.locator(".log-row").evaluateAll((all) => all.map((it) => it.dataset.log)), ["S1", "S3"]);
  assert.deepEqual(await page.locator(".ghost text").allTextContents(), ["term 2", "term 2", "term 2", "term 3"]);
  await press(page, "lesson-next");
  await solve(page, steps("repair")[2], ["timeout S2"]);
  await page.locator("[data-log=S2]").waitFor({ state: "attached" });
});

test("a question's message has a card, and its predicted event plays on after a violation", async (t) => {
  const page = await openLesson(t, "study-before", 7, { size: SIZES.phone, touch: true });
  await page.locator('.mail[data-message^="S2>S1"]', { hasText: "got it" }).waitFor();
  await press(page, "lesson-back");
  await answer(page, 1);
  assert.deepEqual((await call(page, "state")).leaders, ["S1", "S3"]);
});

test("a challenge shows the newest messages, keeps its buttons in place, and resumes however one returns", async (t) => {
  const page = await openLesson(t, "honest-loss", 1, { size: SIZES.tablet, newTab: true });
  const locateHint = () => card(page).locator("[data-do=lesson-hint]").boundingBox();
  const hint = await locateHint();
  assert.equal(await card(page).getByText("Tap a message").isVisible(), false);
  assert.equal(await page.locator("[data-do=tools]").count(), 0);
  await solve(page, steps("honest-loss")[0], ["timeout S1", "exchange S1 S2", "propose S1 x=1", "timeout S2"]);
  await settle(page);
  assert.deepEqual(await locateHint(), hint);
  assert.equal(await card(page).getByText("Tap a message").isVisible(), true);
  assert.equal(await page.locator("[data-inbox=S3] .mail").count(), 2);
  assert.equal(await page.locator('.mail[data-message^="S2>S3"]').count(), 1);

  const choose = async (page, name) => {
    await page.locator("[data-do=show-lessons]").click();
    await page.locator(`[data-lesson=${name}]`).click();
    await page.waitForURL(new RegExp(`lesson=${name}&`));
  };
  await press(page, "lesson-next");
  await press(page, "lesson-back");
  assert.deepEqual(await readTerms(page), [1, 2, 0]);
  await choose(page, "three-kings");
  await solve(page, steps("three-kings")[0], ["timeout S3"]);
  await choose(page, "honest-loss");
  assert.deepEqual(await readTerms(page), [1, 2, 0]);
  await press(page, "lesson-undo");
  assert.deepEqual(await readTerms(page), [1, 1, 0]);

  const other = await page.context().newPage();
  drawAfterInput(other);
  await other.goto(page.url());
  await started(other);
  await card(other).getByText("Moves: 3").waitFor();
});
