// Challenges, experiments and practice. lesson.test.mjs has the screen of a lesson.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { accessible, accessibleInBothThemes } from "./axe.mjs";
import { playUntilShown, solve as solveStep, steps } from "./course.mjs";
import { SIZES, call, harness, playUntil, showPanel } from "./lib.mjs";

const { open, close } = harness();

const sheet = (page) => page.locator(".lesson");
const press = (page, name) => sheet(page).locator(`[data-do=${name}]`).click();

const showMap = (page) => page.locator("[data-do=show-lessons]").click();

const openLesson = (t, name, options) => open(t, { query: `?lesson=${name}`, tools: false, reducedMotion: true, ...options });

/** Opens a lesson from the list. */
async function begin(page, lesson) {
  await showMap(page);
  assert.match(await page.locator(".course-screen > h2").innerText(), /one reliable machine$/);
  if (lesson.startsWith("pair:")) await page.locator(".laboratory summary").click();
  await page.locator(`[data-lesson="${lesson}"]`).click();
  await sheet(page).waitFor();
}

/** Asks for the solution, which comes after the hints. */
async function showSolution(page) {
  while (!(await sheet(page).locator("[data-do=lesson-show]").count())) await press(page, "lesson-hint");
  await press(page, "lesson-show");
}

/** Waits until what was predicted has been shown, and the answer judged. */
const judged = (page) => playUntilShown(page, "[data-right]");

const solve = (page, way) => solveStep(page, { buttons: [] }, way);

/** Types a command into the console of the lesson's card. */
async function type(page, line) {
  await sheet(page).locator("#console-input").fill(line);
  await page.keyboard.press("Enter");
}

test("a lesson is where it was left after a reload, and the record goes out and in as a file", async (t) => {
  const page = await open(t);
  await begin(page, "elections");
  await press(page, "lesson-next");
  await page.locator('.lesson[data-step="2"]').waitFor();
  await page.reload();
  await page.locator('.lesson[data-step="2"]').waitFor();
  await showMap(page);
  const [download] = await Promise.all([page.waitForEvent("download"), page.locator("[data-do=lessons-save]").click()]);
  const record = JSON.parse(readFileSync(await download.path(), "utf8"));
  assert.match(record.lessons[0].lesson, /^elections@\w{8}$/);
  record.lessons.push({ lesson: "commit", step: 5, done: true });
  const file = { name: "progress.json", mimeType: "application/json", buffer: Buffer.from(JSON.stringify(record)) };
  await page.locator(".learn-record [type=file]").setInputFiles(file);
  await page.locator('[data-lesson="commit"][data-state=done]').waitFor();
});

test("a foreseen wrong way gets its reply; hints, the demonstration and going back are always there", async (t) => {
  const page = await openLesson(t, "deadlock");
  await sheet(page).waitFor();
  await solve(page, ["timeout S1 S2 S1"]);
  await sheet(page).getByText("The next term began before all four servers had voted").waitFor();
  await press(page, "lesson-hint");
  await sheet(page).getByText("A candidate votes for itself").waitFor();
  await showSolution(page);
  await sheet(page).getByText("This is one solution").waitFor();
  assert.equal(await sheet(page).locator("[data-solved=true]").count(), 0, "looking earns nothing");
  await press(page, "lesson-again");
  await page.waitForFunction(() => window.wavetank.state().servers.every(({ term }) => term === 0));
});

test("an experiment names only the property; with the rule on, the run is refused where the rule decides", async (t) => {
  const page = await open(t, { tools: false, reducedMotion: true });
  await begin(page, "lab:oneVotePerTerm.json");
  assert.doesNotMatch(await sheet(page).innerText(), /votes for/);
  assert.doesNotMatch(page.url(), /vote/i);
  await showSolution(page);
  await sheet(page).getByText("This is one solution").waitFor();
  await press(page, "lesson-next");
  await sheet(page).getByText("a server votes for at most one candidate per term").waitFor();
  assert.match(await page.evaluate(() => localStorage["wavetank.lessons"]), /"lab:oneVotePerTerm.json"/);
  await press(page, "lesson-repair");
  await page.locator(".caption").getByText("denies").first().waitFor();
});

test("without two rules, the run is refused as well, and the experiment has a par", async (t) => {
  const page = await open(t, { tools: false, reducedMotion: true });
  await begin(page, "pair:prevLogIndex.matchFromRequest.json");
  await sheet(page).getByText("Two rules of Raft are off").waitFor();
  await sheet(page).getByText("Par: 6").waitFor();
  await showSolution(page);
  await sheet(page).getByText("This is one solution").waitFor();
  await press(page, "lesson-next");
  await press(page, "lesson-repair");
  await page.locator(".caption").getByText(/Here the rule ‘.*matchIndex.*’ decides/).first().waitFor();
});

const permutations = (all) =>
  all.length < 2 ? [all] : all.flatMap((first) => permutations(all.filter((other) => other !== first)).map((rest) => [first, ...rest]));

test("events are put in order with the keyboard; the engine says what can't happen, and shows it", async (t) => {
  const page = await open(t, { tools: false, reducedMotion: true });
  await begin(page, "sort");
  const lines = sheet(page).locator(".sorting ol li");
  assert.equal(await lines.count(), 7);
  const second = await lines.nth(1).getAttribute("data-event");
  await lines.nth(1).locator("[data-move=up]").focus();
  await page.keyboard.press("Enter");
  await sheet(page).getByText(/^Line 1 of 7: /).waitFor();
  assert.equal(await lines.first().getAttribute("data-event"), second);
  assert.equal(await page.evaluate(() => document.activeElement?.closest("li")?.dataset.event), second, "the focus moves along");
  await sheet(page).locator("[data-do=sort-help]").click();
  assert.equal(await lines.count(), 6);
  // Whoever heeds what the page says comes to a right order.
  const verdict = sheet(page).locator("[data-right]");
  const now = () => lines.evaluateAll((all) => all.map((line) => line.dataset.event));
  let possible = permutations(await now());
  for (;;) {
    await sheet(page).locator("[data-do=sort-check]").click();
    await verdict.waitFor();
    if ((await verdict.getAttribute("data-right")) === "true") break;
    const said = await verdict.innerText();
    const order = await now();
    const wrong = order.slice(0, Number(said.match(/^Line (\d) can't happen there/)[1]));
    const [first, then] = (said.match(/line (\d) comes before line (\d)/) ?? []).slice(1).map((line) => order[line - 1]);
    possible = possible.filter((other) => wrong.some((event, at) => other[at] !== event));
    if (first) possible = possible.filter((other) => other.indexOf(first) < other.indexOf(then));
    assert.ok(possible.length > 0, "an order is left");
    for (const [at, event] of possible[0].entries()) {
      for (let from = (await now()).indexOf(event); from > at; from--) await lines.nth(from).locator("[data-move=up]").click();
    }
  }
  await sheet(page).locator("[data-do=sort-watch]").click();
  await playUntil(page, () => window.wavetank.state().events > 3);
  await accessible(page, ".lesson");
});

test("answers about the study's topics stand beside the students' results", async (t) => {
  const page = await openLesson(t, "study-before");
  await sheet(page).waitFor();
  await press(page, "lesson-next");
  await sheet(page).locator("[data-choice='2']").click();
  await judged(page);
  await showMap(page);
  await page.getByRole("row", { name: "Which logs can exist 94% Right –" }).waitFor();
});

test("Figure 2 lights the rules that decided last, and tells their last decisions", async (t) => {
  const page = await open(t, { query: "?seed=7", playing: true });
  await showPanel(page, "Figure 2");
  const line = page.locator("[data-line=oneVotePerTerm]");
  await playUntil(page, () => /^[1-9]/.test(document.querySelector("[data-line=oneVotePerTerm] .count")?.textContent ?? ""));
  await page.locator(".figure2 .lit").first().waitFor();
  await line.getByRole("button").first().click();
  await line.locator(".firings li").first().waitFor();
  assert.match(await line.locator(".rust mark").innerText(), /step\.guard\(Rule::OneVotePerTerm, /);
  const unused = page.locator("[data-line=commitOnlyCurrentTerm]");
  await unused.getByRole("button").first().click();
  await unused.getByText("This rule has made no recent decisions.").waitFor();
  await page.locator("[data-do=which-rule]").click();
  await page.locator(".figure2 .reply").getByText(/S\d.+\. Which rule decided that\? Click it\.$/).waitFor();
  await line.getByRole("checkbox").click();
  await page.getByText("1 rule is off").first().waitFor();
});

test("an address opens a lesson at its step, and the lesson follows the page's language", async (t) => {
  const page = await open(t, { query: "?lesson=votes&step=3" });
  await page.locator('.lesson[data-step="3"]').waitFor();
  assert.match(await sheet(page).innerText(), /^Can there be two leaders\?/m);
  await call(page, "do", "language");
  await sheet(page).getByRole("heading", { name: "会有两个领导者吗？" }).waitFor();
  await page.locator('.lesson[data-step="3"]').waitFor();
});

const [{ solution: KINGS }] = steps("two-kings");

/** What the list says about the challenge. */
async function listed(page) {
  await showMap(page);
  const text = await page.locator("[data-lesson=two-kings]").innerText();
  await page.goBack();
  await sheet(page).waitFor();
  return text;
}

test("a second attempt at a challenge improves the best result, and a reload forgets no gesture", async (t) => {
  const page = await openLesson(t, "two-kings", { slowRenders: true });
  await sheet(page).waitFor();
  await solve(page, ["timeout S3", ...KINGS.slice(0, 2)]);
  await page.reload();
  await sheet(page).getByText("Moves: 3").waitFor();
  await solve(page, ["drop S3 S2", ...KINGS.slice(2)]);
  await sheet(page).getByText("Your moves: 5").waitFor();
  assert.match(await listed(page), /your best: 5/);
  await press(page, "lesson-again");
  assert.equal(await sheet(page).locator("[data-reached=true]").count(), 0);
  await solve(page, KINGS);
  await sheet(page).getByText("Your moves: 4").waitFor();
  assert.match(await listed(page), /your best: 4/);
  const works = await page.evaluate(() => JSON.parse(localStorage.getItem("wavetank.lessons")).lessons[0].works);
  assert.equal(works.length, 2, "both attempts are kept for grading");
});

test("skipping a challenge does not complete it, and copying its solution sets no best result", async (t) => {
  const page = await openLesson(t, "two-kings");
  await sheet(page).waitFor();
  await press(page, "lesson-next");
  assert.doesNotMatch(await listed(page), /done/);
  await press(page, "lesson-back");
  await showSolution(page);
  await press(page, "lesson-again");
  await solve(page, KINGS);
  await sheet(page).getByText("Your moves: 4").waitFor();
  assert.doesNotMatch(await listed(page), /your best/);
});

test("after the written hints, a search says how many gestures away the goal is", async (t) => {
  const page = await openLesson(t, "two-kings");
  await sheet(page).waitFor();
  for (let hint = 0; hint < 3; hint += 1) await press(page, "lesson-hint");
  await sheet(page).getByText("from here in 4 moves").waitFor();
  await solve(page, KINGS.slice(0, 3));
  assert.equal(await sheet(page).getByText("from here in").count(), 0);
  await press(page, "lesson-hint");
  await sheet(page).getByText("from here in one move").waitFor();
});

test("a distant goal gets its hint from the worker's search", async (t) => {
  const page = await openLesson(t, "three-kings");
  for (let hint = 0; hint < 3; hint += 1) await press(page, "lesson-hint");
  await sheet(page).getByText("from here in 9 moves").waitFor();
});

test("a lost attempt says so unasked, and its hint promises nothing", async (t) => {
  const page = await openLesson(t, "disk&step=3");
  await solveStep(page, steps("disk")[2], ["timeout S3", "exchange S3 S2"]);
  await sheet(page).locator(".dead-end", { hasText: "every way leads to a dead end" }).waitFor();
  for (let hint = 0; hint < 3; hint += 1) await press(page, "lesson-hint");
  await sheet(page).locator(".reply", { hasText: "every way leads to a dead end" }).waitFor();
});

test("a difficult question has a run that settles the answer", async (t) => {
  const prepare = (page) => page.addInitScript(() => localStorage.setItem("wavetank.lessons", '{"level":3}'));
  const page = await open(t, { prepare });
  // Questions are drawn at random, and some have no such run. The level is the same after each reload.
  for (let tries = 0; tries < 15; tries += 1) {
    await begin(page, "quiz");
    await sheet(page).locator("[data-choice]").first().click();
    await judged(page);
    if (await sheet(page).locator("[data-do=lesson-evidence]").count()) break;
    await page.reload();
    await sheet(page).waitFor();
  }
  await press(page, "lesson-evidence");
  await playUntil(page, () => window.wavetank.document().branches.length > 1 && document.querySelector(".caption-text").textContent);
});

test("a wrong answer to a generated question gets its reason, and is counted", async (t) => {
  const page = await open(t, { query: "?lesson=quiz" });
  let asked = 0;
  while (!(await sheet(page).locator("[data-right=false]").count())) {
    assert.ok(asked < 40, "the first answer is always right");
    if (asked > 0) await press(page, "lesson-next");
    await sheet(page).locator("[data-choice][aria-disabled=false]").first().click();
    await judged(page);
    asked += 1;
  }
  assert.match(await sheet(page).locator(".because").textContent(), /\w+ \w+/);
  const tally = await page.evaluate(() => JSON.parse(localStorage.getItem("wavetank.lessons")));
  assert.deepEqual([tally.asked, tally.right ?? 0], [asked, asked - 1]);
});

test("a run with a tool that the challenge does not offer says that it does not count", async (t) => {
  const page = await openLesson(t, "two-kings");
  await sheet(page).waitFor();
  const before = await call(page, "digest");
  await assert.rejects(call(page, "do", "ask"), /lesson/);
  assert.equal(await call(page, "digest"), before, "controls refuse, and only the console can do it");
  await page.keyboard.press("/");
  await type(page, "cut S3 S1");
  await solve(page, KINGS);
  await sheet(page).getByText("so it does not count").waitFor();
  await press(page, "lesson-next");
  assert.doesNotMatch(await listed(page), /your best|done/);
});

test("an experiment about disks is solved between two events, in as many gestures as its par", async (t) => {
  const page = await openLesson(t, "lab:replyAfterFsync.json");
  await sheet(page).waitFor();
  await sheet(page).getByText("To act during a write").waitFor();
  await press(page, "more-tools");
  await press(page, "console");
  await sheet(page).locator("#console-input").waitFor();
  await sheet(page).locator("[data-do=step]").waitFor();
  await solve(page, readFileSync(new URL("../experiments/replyAfterFsync.txt", import.meta.url), "utf8").trim().split("\n"));
  await sheet(page).getByText("You matched the par.").waitFor();
});

test("after the explanation the learner may pick the deciding rule, and the reason leads to its line of Figure 2", async (t) => {
  const page = await open(t, { query: "?lesson=figure-8&step=4" });
  await sheet(page).locator("[data-choice]").first().click();
  await playUntilShown(page, ".because");
  await sheet(page).locator(".which-rule summary").click();
  await sheet(page).locator("[data-reason=matchFromRequest]").click();
  await sheet(page).getByText("No. Try another one.").waitFor();
  await sheet(page).locator("[data-reason=commitOnlyCurrentTerm]").click();
  await sheet(page).getByText("Yes, this one.").waitFor();
  await sheet(page).locator(".because button").last().click();
  const dialog = page.locator("body:has(.lesson) dialog");
  await dialog.locator(".rust mark").waitFor({ state: "attached" });
  assert.match(await dialog.innerText(), /Without this rule/);
  assert.doesNotMatch(await dialog.innerText(), /self\./);
  await dialog.getByText("Show the code").click();
  assert.match(await dialog.locator(".rust mark").innerText(), /Rule::CommitOnlyCurrentTerm/);
  await accessible(page, "dialog");
});

test("on a phone, a new hint scrolls into sight above the buttons", async (t) => {
  const page = await open(t, { size: SIZES.phone, query: "?lesson=two-kings", tools: false });
  await press(page, "lesson-hint");
  await press(page, "lesson-hint");
  const [hint, buttons] = await Promise.all([".reply", ".actions"].map((it) => sheet(page).locator(it).last().boundingBox()));
  assert.ok(hint.y + hint.height <= buttons.y, JSON.stringify({ hint, buttons }));
});

test("pointing at a word lights up its entry or its link", async (t) => {
  const page = await open(t, { tools: false });
  const text = "# Point\nminutes: 1\n\n[entry](S2:1) [link](S3>S1)\n\n```start\nS1:L1 11 / S2:F1 11 / S3:F1 1\nmanual\n```\n";
  await page.locator("#open-files").setInputFiles({ name: "point.md", mimeType: "text/markdown", buffer: Buffer.from(text) });
  for (const [name, thing] of [["entry", "[data-log=S2] [data-index='1']"], ["link", "[data-link=S1-S3]"]]) {
    await sheet(page).getByText(name, { exact: true }).hover();
    await page.locator(`${thing}[data-lit]`).waitFor();
    assert.equal(await page.locator("[data-lit]").count(), 1);
  }
});
