// A lesson on a screen of its own: true ticks, the address, the map, and other places.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { accessibleInBothThemes } from "./axe.mjs";
import { answer, atStep, card, playUntilShown, press, settle, solve, solved, steps } from "./course.mjs";
import { SIZES, call, harness, withLong } from "./lib.mjs";

const { open, close } = harness();

const lesson = (t, name, step, options) => open(t, { tools: false, query: `?lesson=${name}&step=${step}`, frameMs: 0, reducedMotion: true, ...options });
const ticks = (page) => card(page).locator("[data-reached]").evaluateAll((all) => all.map((it) => it.dataset.reached === "true"));
const stored = (page) => page.evaluate(() => JSON.parse(localStorage.getItem("wavetank.lessons")).lessons);

test("the tour draws each thing when it is introduced, and Back leads through all its steps", async (t) => {
  const page = await lesson(t, "tour", steps("tour").length);
  const drawn = [];
  for (let step = steps("tour").length; step > 0; step -= 1) {
    await atStep(page, step);
    const visible = (selector) => page.locator(selector).filter({ visible: true }).count();
    drawn.unshift(await Promise.all([".server", ".arc-election", ".logs", ".term-badge"].map(visible)));
    if (step > 1) await press(page, "lesson-back");
  }
  const firstWith = (thing, count = 1) => drawn.findIndex((counts) => counts[thing] >= count) + 1;
  assert.deepEqual([firstWith(0, 3), firstWith(1), firstWith(2), firstWith(3)], [5, 6, 11, 0]);
});

test("answers stay in place and are marked, the explanation follows, and only the first answer is stored", async (t) => {
  const page = await lesson(t, "figure-8", 4);
  const choices = card(page).locator("[data-choice]");
  await page.locator(".cell-mark").first().waitFor();
  const listPlaces = () => choices.evaluateAll((all) => all.map((it) => [it.dataset.choice, it.offsetTop]));
  const before = await listPlaces();
  await answer(page, 1);
  assert.deepEqual(await listPlaces(), before);
  assert.deepEqual(await choices.evaluateAll((all) => all.map((it) => it.className)), ["choice right", "choice chosen wrong"]);
  await press(page, "lesson-next");
  await press(page, "lesson-back");
  await answer(page, 2);
  assert.deepEqual((await stored(page))[0].answers, [[3, { chosen: 0, right: 1 }]]);
});

test("Next during a predicted event leads to its explanation", async (t) => {
  const page = await lesson(t, "split", 4, { reducedMotion: false });
  await card(page).locator("[data-choice]").first().click();
  await press(page, "lesson-next");
  await card(page).locator(".because").waitFor();
  assert.equal(await card(page).getAttribute("data-step"), "4");
});

test("a dead end says so, and Undo and Start over take the ticks back", async (t) => {
  const [page, step] = [await lesson(t, "order", 3), steps("order")[2]];
  const other = page.locator('.mail[data-message^="S1>S4"]');
  const place = await other.boundingBox();
  await solve(page, step, ["deliver S1 S3"]);
  await settle(page);
  assert.deepEqual(await other.boundingBox(), place, "another server's message stays in its place");
  await solve(page, step, ["deliver S2 S3", "deliver S1 S4", "deliver S2 S4"]);
  await card(page).locator(".dead-end").waitFor();
  assert.deepEqual(await ticks(page), [true, false]);
  await press(page, "lesson-undo");
  assert.deepEqual(await ticks(page), [false, false]);
  await press(page, "lesson-again");
  assert.equal(await card(page).locator(".dead-end").count(), 0);
  await solve(page, step, step.solution);
  await solved(page);
  await press(page, "lesson-again");
  assert.deepEqual(await ticks(page), [false, false]);
});

test("a task's ending replaces its instructions, and the learner can play on", async (t) => {
  const page = await lesson(t, "log-matching", 3);
  const step = steps("log-matching")[2];
  await solve(page, step, step.solution);
  await playUntilShown(page, ".task-ending");
  assert.equal(await page.locator("#lesson-text").innerText(), "");
  await settle(page);
  await page.locator('.mail[data-message^="S3>S1"] .mail-card').click();
  assert.equal((await call(page, "state")).servers[0].progress.S3.matched, 4);
  await settle(page);
  await accessibleInBothThemes(page, ".lesson");
});

test("a kept tick survives Start over", async (t) => {
  const page = await lesson(t, "winners", 3);
  await solve(page, steps("winners")[2], steps("winners")[2].solution.slice(0, 2));
  await playUntilShown(page, "[data-reached=true]");
  await press(page, "lesson-again");
  assert.deepEqual(await ticks(page), [true, false]);
});

test("a challenge ends with moves against par, and an earlier one leads to its successor", async (t) => {
  const [page, [step]] = [await lesson(t, "two-kings", 1), steps("two-kings")];
  await solve(page, step, ["timeout S3", "drop S3 S2", ...step.solution]);
  await solved(page);
  await press(page, "lesson-next");
  await card(page).getByText("Your moves: 5 · Par: 4").waitFor();
  await press(page, "next-lesson");
  await page.waitForURL(/lesson=elections&step=1$/);
});

test("the address follows the step, the browser's Back works, and Share links to the step", async (t) => {
  const page = await open(t, { tools: false });
  await page.locator("[data-do=start-course]").click();
  await press(page, "lesson-next");
  await page.waitForURL(/\?lesson=tour&step=2$/);
  await page.locator("[data-do=keys]").click();
  await page.locator("[data-do=share]").click();
  assert.equal(await page.locator(".share-link input").inputValue(), page.url());
  await page.keyboard.press("Escape");
  await page.goBack();
  await atStep(page, 1);
  await page.goBack();
  await card(page).waitFor({ state: "detached" });
  assert.equal((await call(page, "recording")).setup.servers, 5);
  await page.goForward();
  await atStep(page, 1);
});

test("a lesson that was done in release 53864b0 stays done, and its answers stay apart from the new version's", async (t) => {
  const old = readFileSync(new URL("../released/53864b0/data/student.json", import.meta.url), "utf8");
  const prepare = (page) => page.addInitScript((old) => (localStorage["wavetank.lessons"] ??= old), old);
  const page = await lesson(t, "votes", 3, { prepare });
  await answer(page, 1);
  const [before, now] = await stored(page);
  assert.deepEqual(before, JSON.parse(old).lessons[0]);
  assert.deepEqual(now.answers, [[2, { chosen: 0, right: 1 }]]);
  await page.locator("[data-do=show-lessons]").click();
  await page.locator("[data-lesson=votes][data-state=done]").waitFor();
});

test("in present mode the hall sees the question before the answer, even after a rehearsal", async (t) => {
  const page = await lesson(t, "votes", 3);
  await answer(page, 1);
  await press(page, "lesson-back");
  await page.locator("[data-do=keys]").click();
  await page.getByRole("dialog").getByRole("button", { name: "Present" }).click();
  await page.locator(".present").waitFor();
  // The remote demonstrates this step's task first.
  await page.keyboard.press("PageDown");
  await card(page).getByText("This is one solution.").waitFor();
  for (let n = 0; n < 10 && (await card(page).getAttribute("data-step")) === "2"; n += 1) await page.keyboard.press("PageDown");
  await atStep(page, 3);
  assert.equal(await card(page).locator(".because, .right").count(), 0);
  await page.keyboard.press("PageDown");
  await playUntilShown(page, ".because");
  await page.keyboard.press("PageDown");
  await atStep(page, 4);
});

test("on paper a lesson has all its steps, with the answers apart", async (t) => {
  const page = await lesson(t, "figure-8", 2);
  await page.emulateMedia({ media: "print" });
  await page.locator(".printout").waitFor();
  assert.equal(await page.locator(".printout > ol > li").count(), steps("figure-8").length);
  assert.match(await page.locator(".printout > ol > li").nth(3).innerText(), /S5 · crashed · term 3\s+1\s+3[^]*Does S1 commit it\?/);
  assert.match(await page.locator(".printout-answers").innerText(), /No, it can still be lost/);
  assert.equal(await card(page).isVisible(), false);
  await page.emulateMedia({ media: null });
});

test("the card lies beside or below the picture, with its goals in view, and everyone can use it", async (t) => {
  for (const size of withLong([{ width: 1280, height: 720 }, SIZES.phone], [SIZES.wide])) {
    const page = await lesson(t, "votes", 6, { size });
    await page.locator(".mail-card:enabled").first().waitFor();
    await page.locator(".server").first().click();
    const [own, picture, goals] = await Promise.all([".lesson", ".picture", ".goals"].map((it) => page.locator(it).boundingBox()));
    assert.ok(own.x + own.width <= picture.x || picture.y + picture.height <= own.y, JSON.stringify({ own, picture }));
    assert.ok(goals.y + goals.height <= size.height && own.width >= 380, JSON.stringify({ own, goals }));
    await accessibleInBothThemes(page, "main");
    await close(page);
  }
});

test("the picture marks the violation in the caption, and no entry that was written after it", async (t) => {
  const page = await lesson(t, "lost-write", 1);
  const [step] = steps("lost-write");
  await solve(page, step, step.solution);
  await settle(page);
  assert.match(await page.locator(".caption").textContent(), /S1 applied an entry of term.1, but S3 applied a different one/);
  const marked = await page.locator(".log-row:has(.accused)").evaluateAll((rows) => rows.map((row) => row.dataset.log));
  assert.deepEqual(marked, ["S3"]);
});

test("a lesson that hides terms hides those of deleted entries too", async (t) => {
  const page = await lesson(t, "order", 3);
  const step = steps("order")[2];
  await solve(page, step, step.solution);
  await settle(page);
  assert.deepEqual((await page.locator(".ghost text").allTextContents()).toSorted(), ["x = 1", "x = 2"]);
});
