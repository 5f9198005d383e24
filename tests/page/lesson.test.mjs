// A lesson on a screen of its own: its layout, its buttons and keys, and paper. crates/page/src/shell/tests has its logic.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { accessibleInBothThemes } from "./axe.mjs";
import { answer, atStep, card, playUntilShown, press, settle, solve, steps } from "./course.mjs";
import { SIZES, call, harness, withLong } from "./lib.mjs";

const { open, close } = harness();

const lesson = (t, name, step, options) => open(t, { tools: false, query: `?lesson=${name}&step=${step}`, frameMs: 0, reducedMotion: true, ...options });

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

test("answers stay in place when they are marked", async (t) => {
  const page = await lesson(t, "figure-8", 4);
  const choices = card(page).locator("[data-choice]");
  await page.locator(".cell-mark").first().waitFor();
  const listPlaces = () => choices.evaluateAll((all) => all.map((it) => [it.dataset.choice, it.offsetTop]));
  const before = await listPlaces();
  await answer(page, 1);
  assert.deepEqual(await listPlaces(), before);
});

test("a move leaves other messages in their places, and Undo, Show me and Start over act on it", async (t) => {
  const [page, step] = [await lesson(t, "order", 3), steps("order")[2]];
  const other = page.locator('.mail[data-message^="S1>S4"]');
  const place = await other.boundingBox();
  const start = await call(page, "digest");
  await solve(page, step, ["deliver S1 S3"]);
  await settle(page);
  assert.deepEqual(await other.boundingBox(), place);
  await press(page, "lesson-undo");
  assert.equal(await call(page, "digest"), start);

  while (!(await card(page).locator("[data-do=lesson-show]").count())) await press(page, "lesson-hint");
  await press(page, "lesson-show");
  await card(page).getByText("This is one solution").waitFor();
  await press(page, "lesson-again");
  assert.equal(await card(page).locator(".dead-end").count(), 0);
});

test("everyone can read a task's ending", async (t) => {
  const page = await lesson(t, "log-matching", 3);
  const step = steps("log-matching")[2];
  await solve(page, step, step.solution);
  await playUntilShown(page, ".task-ending");
  await settle(page);
  await accessibleInBothThemes(page, ".lesson");
});

test("in present mode the remote's key reveals the answer, and then goes on", async (t) => {
  const page = await lesson(t, "votes", 3);
  await page.locator("[data-do=keys]").click();
  await page.getByRole("dialog").getByRole("button", { name: "Present" }).click();
  await page.locator(".present").waitFor();
  await page.keyboard.press("PageDown");
  await playUntilShown(page, ".because");
  await page.keyboard.press("PageDown");
  await atStep(page, 4);
});

test("on paper the printout takes the place of the card", async (t) => {
  const page = await lesson(t, "figure-8", 2);
  await page.emulateMedia({ media: "print" });
  await page.locator(".printout").waitFor();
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

test("tables and lists fit a phone, and Enter gives a typed answer", async (t) => {
  const body = readFileSync(new URL("data/prose.txt", import.meta.url), "utf8");
  const prepare = (_, context) => context.route("**/course/week1/a.md", (route) => route.fulfill({ body }));
  const page = await open(t, { query: "?lesson=course/week1/a.md&step=1", size: SIZES.phone, touch: true, tools: false, prepare });
  await atStep(page, 1);
  assert.equal(await page.locator(".lesson-body").evaluate((it) => it.scrollWidth - it.clientWidth), 0);
  await accessibleInBothThemes(page, ".lesson");

  await page.locator("[name=answer]").fill("2");
  await page.keyboard.press("Enter");
  await card(page).locator("[data-right=true]").waitFor();
});
