// What a learner does in the first minutes. profile.mjs runs these visits to find the code of the page's second part, and
// late.test.mjs repeats some with other seeds (docs/loading.md). A step that finds nothing to act on is skipped and noted.

import { readFileSync } from "node:fs";
import { SIZES, drawn } from "./lib.mjs";

/** How long a step waits for something that is fetched. */
const PATIENCE_MS = 15_000;
/** The actions of what is selected. */
const ACTIONS = ".beside-actions [data-do]";

/** The selectors that a step has looked for in vain. */
export const notFound = new Set();

/** The middle of the first visible element that matches, or null. */
async function find(page, selector, optional = false) {
  const point = await page.evaluate((selector) => {
    const found = [...document.querySelectorAll(selector)].find((it) => it.checkVisibility() && it.getBoundingClientRect().width > 0);
    found?.scrollIntoView({ block: "nearest" });
    const box = found?.getBoundingClientRect();
    return box && { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  }, selector);
  if (!point && !optional) notFound.add(selector);
  return point;
}

// Each of these functions makes a step: a function of the page.

const click = (selector, optional) => async (page) => {
  const point = await find(page, selector, optional);
  if (point) await (page.viewportSize().width < 500 ? page.touchscreen : { tap: (x, y) => page.mouse.click(x, y) }).tap(point.x, point.y);
};
const press = (name) => click(`[data-do=${name}]`);
const pressIfThere = (name) => click(`[data-do=${name}]`, true);
const key = (name) => (page) => page.keyboard.press(name);
const until = (selector) => (page) => page.waitForSelector(selector, { timeout: PATIENCE_MS }).catch(() => notFound.add(selector));
/** Lets the page play by itself. */
const watch = (ms) => (page) => page.waitForTimeout(ms);
/** Lets virtual time pass in `frames` steps, each of which is drawn. */
const run = (ms, frames = 10) => (page) =>
  page.evaluate(async ([ms, frames]) => {
    for (let frame = 0; frame < frames; frame += 1) {
      window.wavetank.runFor(ms / frames);
      await new Promise(requestAnimationFrame);
    }
  }, [ms, frames]);
const write = (text) => [click(".ask .field"), (page) => page.keyboard.insertText(text), key("Enter")];
/** Drags an element to a place in another one, given as fractions of its width and height. */
const drag = (selector, area, [right, down]) => async (page) => {
  const from = await find(page, selector);
  if (!from || !(await find(page, area))) return;
  const { x, y, width, height } = await page.locator(area).first().boundingBox();
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(x + right * width, y + down * height, { steps: 4 });
  await page.mouse.up();
};
/** Selects something, and tries each action that it offers. */
const everyAction = (selector) => async (page) => {
  const select = [key("Escape"), click(selector, true)];
  await follow(page, select);
  const offered = await page.locator(ACTIONS).filter({ visible: true }).evaluateAll((all) => all.map((it) => it.dataset.do));
  for (const name of new Set(offered)) await follow(page, [select, click(`:is(${ACTIONS})[data-do=${name}]`, true), run(20, 2)]);
};

const server = (id) => `.server[data-server=${id}]`;
const WHY = [press("why"), key("Escape")];
const LIST = [press("show-lessons"), until("[data-lesson]")];
const GO_BACK = drag("input.time-bar", "input.time-bar", [0.2, 0.5]);

/** Writes, crashes and partitions. It begins at a fixed time, so a seed always gives the same events. */
export const EXPLORE = [
  [press("play"), (page) => page.press("input.time-bar", "Home"), run(3000, 1), press("ask"), run(600), WHY],
  [write("y=2"), run(40), WHY, write("get y"), write("hello"), run(60), press("ask"), run(30)],
  [press("crash-leader"), WHY, press("ask"), run(600, 20), WHY, click(".server.is-down")],
  [pressIfThere("restart"), pressIfThere("bring-all-back"), key("Escape"), run(200)],
  [press("partition"), click(server("S1")), click(server("S2")), pressIfThere("cut"), press("ask"), run(900, 20), WHY, press("heal"), run(400, 20)],
  [drag(server("S3"), ".stage", [0.97, 0.05]), press("ask"), run(600), pressIfThere("heal"), run(300)],
  [press("step"), press("step"), WHY, click(".cell"), press("details"), key("Escape"), GO_BACK, key("ArrowLeft"), key("ArrowRight"), press("ask"), run(100)],
  ["S1", "S2", "S3"].map((id) => [click(server(id)), pressIfThere("crash"), key("Escape")]),
  [press("ask"), run(1500), WHY, key("2"), key("Escape"), key("Tab"), click(".notice button", true)],
];

/** Writes after so many milliseconds and crashes the leader, while the page plays. */
const play = (ms) => [watch(ms), press("ask"), watch(3500), pressIfThere("crash-leader"), press("ask"), watch(3000), key("Space")];

/** Acts on servers, messages and entries. */
const SELECT = [
  [press("play"), run(600, 3), press("ask"), run(12, 4), everyAction(".packet"), run(100), everyAction(".cell")],
  [everyAction(server("S2")), run(600), press("ask"), run(100)],
];

const example = (name) => [
  [press("show-examples"), click(`[data-example=${name}]`), until(".playback")],
  Array.from({ length: 5 }, () => [key("PageDown"), run(20, 2)]),
  [pressIfThere("next-step"), pressIfThere("previous-step")],
];

/** Answers a step's question, tries its tools, asks for its hints and its solution, and goes on. */
const LESSON_STEP = (page) =>
  page.evaluate(async () => {
    const frames = async () => {
      await new Promise(requestAnimationFrame);
      await new Promise(requestAnimationFrame);
    };
    const names = ["lesson-undo", "lesson-hint", "lesson-hint", "lesson-show", "lesson-again", "lesson-next"].map((name) => `[data-do=${name}]`);
    for (const selector of ["[data-watching=true] > *", "[data-choice]", "[data-control]", "[data-tool][aria-expanded=false]", "[data-target]", ...names]) {
      const button = document.querySelector(`.lesson:is(${selector}), .lesson ${selector}, .lesson > :is(${selector})`);
      // Further hints start a search, which is one of the tools.
      if (!button || (/hint/.test(selector) && document.querySelector("[data-do=lesson-show]"))) continue;
      button.click();
      await frames();
      if (/watching|choice|control|show/.test(selector)) window.wavetank.runFor(400);
      await frames();
    }
  });
const lesson = (name) => [LIST, click(`[data-lesson="${name}"]`), until(".lesson"), LESSON_STEP, LESSON_STEP, LESSON_STEP, press("explore")];

/** Takes the tour as it plays by itself, with time skipped in small steps. */
const TOUR_STEP = [click("[data-control]", true), click("[data-choice]", true), watch(250), run(60, 6), pressIfThere("lesson-next")];
const TOUR = [press("start-course"), until(".lesson"), Array.from({ length: 16 }, () => TOUR_STEP), pressIfThere("next-lesson"), until(".lesson:not(.tour)"), pressIfThere("lesson-next")];

/** The names of the built-in lessons. */
export const LESSONS = JSON.parse(readFileSync(new URL("../../static/lessons/en/index.json", import.meta.url), "utf8")).map((it) => it.lesson);

/** The visits: the address, the size of the window, and the steps. The longest come first. */
export const VISITS = [
  ...[0, 1].map((half) => ({ query: "?seed=5", steps: LESSONS.filter((_, n) => n % 2 === half).map(lesson) })),
  { query: "?seed=5", steps: [TOUR, pressIfThere("lesson-back"), (page) => page.goBack()] },
  { query: "?seed=7", steps: [EXPLORE, LIST, press("explore")] },
  { query: "?seed=21", size: SIZES.phone, steps: [EXPLORE, press("start-course"), until(".lesson"), press("explore"), lesson("commit")] },
  { query: "?seed=7", steps: SELECT },
  ...[[7, 0], [8, 500], [9, 2000]].map(([seed, ms]) => ({ query: `?seed=${seed}`, steps: play(ms) })),
  { query: "?seed=7", steps: [example("figure-8"), example("split-vote")] },
  {
    query: "?lesson=votes&step=2",
    // A second visit finds the progress and the preferences of the first.
    again: [LIST, click("[data-lesson=votes]"), until(".lesson")],
    steps: [until(".lesson"), click(server("S1")), click("[data-control]"), press("lesson-next"), click("[data-choice]"), until("[data-right]"), LIST],
  },
  { query: "?lesson=votes&step=99", steps: [until(".lesson"), click(".hand-in summary"), click("[name=student]"), key("A"), key("Enter")] },
  { query: "?lesson=order&lang=zh", steps: [until(".lesson"), LESSON_STEP, press("explore"), press("ask"), run(600), WHY] },
];

/** Takes the steps, and lets the page draw after each. */
export async function follow(page, steps) {
  for (const step of steps.flat(Infinity)) {
    await step(page);
    await drawn(page);
  }
}
