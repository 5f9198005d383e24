// Controls that have a listener of their own, and that no other test in a browser operates. Native tests call the function
// behind a control, but cannot fire its listener.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { card, playUntilShown, press, withProgress } from "./course.mjs";
import { call, eventually, everything, harness, playUntil, showPanel, SIZES } from "./lib.mjs";
import { withReuse } from "./reuse.mjs";
import { control, editor, openWrite, truncating, verdict } from "./write.mjs";

const { open, reuse } = withReuse(harness());

const fixture = (name) => join(import.meta.dirname, `../${name}`);
const button = (place, name) => place.getByRole("button", { name, exact: true });
const has = async (locator) => (await locator.count()) > 0;
const says = (page, selector, hasText) => has(page.locator(selector, { hasText }));
const visit = (t, query, options) => open(t, { query, tools: false, frameMs: 0, reducedMotion: true, ...options });
const actions = async (page) => (await call(page, "recording")).actions.map(({ action }) => action);

/** A run in which a leader has committed a client's write, and heartbeats are on their way. */
async function afterWrite(t) {
  const page = await reuse(t);
  await page.evaluate(() => {
    const { wavetank } = window;
    wavetank.runFor(400);
    wavetank.act({ submit: { op: { put: { key: "x", value: "1" } } } });
    wavetank.runFor(200);
    wavetank.act({ fire: { server: wavetank.state().leaders[0], timer: "heartbeat" } });
  });
  await call(page, "runFor", 1);
  return page;
}

/** The list of saved runs, with the open run and an earlier one. */
async function withSavedRuns(t) {
  const page = await visit(t, "?seed=7");
  await call(page, "do", "crash S2");
  await call(page, "do", "new-seed");
  await call(page, "do", "crash S3");
  await call(page, "do", "runs");
  await page.locator(".run-row").nth(1).waitFor();
  return page;
}

/** The verdict on JavaScript code that deletes entries which it should keep. */
async function afterFailure(t, options) {
  const page = await openWrite(open, t, { language: "javascript", stage: 4, code: truncating("javascript"), ...options });
  await verdict(page);
  return page;
}

async function download(page, locator) {
  const [file] = await Promise.all([page.waitForEvent("download"), locator.click()]);
  return readFileSync(await file.path(), "utf8");
}

const exportDialog = (page) => page.getByRole("dialog", { name: "Export" });
const exported = (page) => download(page, control(page, "export-save"));

async function chooseExport(page, name) {
  await call(page, "do", "export");
  await exportDialog(page).getByRole("radio", { name, exact: true }).check();
}

/** The dialog for an SVG of logs that hold x = 1 and then y = 2. */
async function exportingLogs(t) {
  const page = await visit(t, "?seed=7&noop=no");
  await call(page, "runFor", 400);
  for (const [key, value] of [["x", "1"], ["y", "2"]]) {
    await call(page, "act", { submit: { op: { put: { key, value } } } });
    await call(page, "runFor", 200);
  }
  await chooseExport(page, "Logs");
  await exportDialog(page).locator("[data-field=form]").selectOption("svg");
  return page;
}

async function type(field, text) {
  await field.fill(text);
  await field.press("Tab");
}

/** For each control: how to reach it, how to operate it, and an effect that is absent until then. */
const CONTROLS = {
  "Replay plays a lesson's step again": {
    async reach(t) {
      const page = await visit(t, "?lesson=tour&step=8", { reducedMotion: false });
      await playUntilShown(page, "[data-do=lesson-replay]");
      await playUntil(page, () => document.querySelector(".lesson[data-watching=false]"));
      return page;
    },
    operate: (page) => press(page, "lesson-replay"),
    effect: (page) => has(page.locator(".lesson[data-watching=true]")),
  },
  "an experiment's run is replayed with its rule on": {
    async reach(t) {
      const page = await visit(t, "?lesson=lab:oneVotePerTerm.json", { frameMs: 200 });
      await control(page, "lesson-hint").waitFor();
      while (!(await has(control(page, "lesson-show")))) await press(page, "lesson-hint");
      await press(page, "lesson-show");
      await card(page).getByText("This is one solution").waitFor();
      await press(page, "lesson-next");
      return page;
    },
    operate: (page) => press(page, "lesson-repair"),
    effect: (page) => says(page, ".caption", "denies"),
  },
  "a quiz plays the run that settles its answer": {
    async reach(t) {
      const prepare = (page) => page.addInitScript(() => location.host && (localStorage["wavetank.lessons"] ??= '{"level":3}'));
      const page = await visit(t, "?lesson=quiz", { prepare });
      // The harness fixes the seeds of the questions. Only some of them have such a run.
      for (let asked = 0; asked < 10; asked += 1) {
        await card(page).locator("[data-choice]").first().click();
        await playUntilShown(page, "[data-right]");
        if (await has(control(page, "lesson-evidence"))) return page;
        await press(page, "lesson-next");
      }
      return assert.fail("none of ten questions has a run");
    },
    operate: (page) => press(page, "lesson-evidence"),
    effect: (page) => says(page, ".caption-text", "This is where the run begins"),
  },
  "a lesson's card opens the console": {
    async reach(t) {
      const page = await visit(t, "?lesson=lab:replyAfterFsync.json");
      await press(page, "more-tools");
      return page;
    },
    operate: (page) => press(page, "console"),
    effect: (page) => has(card(page).locator("#console-input")),
  },
  "the game leads a newcomer to the first part of the story": {
    reach: (t) => visit(t, "?vanish"),
    operate: (page) => page.locator(".game-actions a").click(),
    effect: (page) => has(card(page)),
  },
  "the map starts the course": {
    reach: (t) => visit(t, "?learn"),
    operate: (page) => page.locator(".course-continue [data-do=start-course]").click(),
    effect: (page) => has(card(page)),
  },
  "the map opens a missed question": {
    reach: (t) => visit(t, "?learn", { prepare: withProgress({ lesson: "figure-8@1ea29002", step: 8, done: true, answers: [[3, { chosen: 0, right: 1 }]] }) }),
    operate: (page) => control(page, "course-review").click(),
    effect: (page) => says(page, ".lesson", "you missed this question"),
  },
  "a click selects a link": {
    reach: afterWrite,
    // The middle of a link's box need not be on its line.
    operate: (page) => page.locator("[data-link=S1-S2]").dispatchEvent("click"),
    effect: (page) => has(page.locator("#details [name=link-latency]")),
  },
  "a link's field sets its latency": {
    async reach(t) {
      const page = await reuse(t);
      await page.locator("[data-link=S1-S2]").dispatchEvent("click");
      return page;
    },
    operate: (page) => type(page.locator("[name=link-latency]").first(), "20-40"),
    effect: async (page) => (await actions(page)).some(({ setLink }) => setLink?.link.latency.maxUs === 40_000),
  },
  "a click selects a client": {
    reach: afterWrite,
    operate: (page) => page.locator("[data-client=C1]").click(),
    effect: (page) => says(page, "#details", "C1 learned that x = 1"),
  },
  "a click selects a log's cell": {
    reach: afterWrite,
    operate: (page) => page.locator("[data-log=S1] [data-index='1']").click(),
    effect: (page) => says(page, "#details", "On the disks of"),
  },
  "the state table selects a message": {
    async reach(t) {
      const page = await afterWrite(t);
      await showPanel(page, "State");
      return page;
    },
    operate: (page) => page.locator(".table-wrap .messages button").first().click(),
    effect: (page) => says(page, "#details", "AppendEntries"),
  },
  "the picture's plus adds a server": {
    reach: afterWrite,
    operate: (page) => page.locator("g.add-server").click(),
    effect: async (page) => (await call(page, "state")).servers.length === 6,
  },
  "Stop ends a schedule": {
    async reach(t) {
      const page = await reuse(t);
      await call(page, "act", { schedule: { fault: "crash", everyUs: 2_000_000 } });
      await showPanel(page, "Recurring faults");
      return page;
    },
    operate: (page) => page.locator(".schedules").getByRole("button", { name: /^Stop/ }).click(),
    effect: async (page) => (await call(page, "state")).schedules.length === 0,
  },
  "the timeline jumps forward": {
    async reach(t) {
      const page = await afterWrite(t);
      await call(page, "seek", { ms: 0 });
      await page.locator(".tape-jumps select").selectOption("leader");
      return page;
    },
    operate: (page) => control(page, "jump-on").click(),
    effect: async (page) => (await call(page, "state")).leaders.length === 1,
  },
  "an answer plays the run that shows it": {
    async reach(t) {
      const page = await reuse(t);
      await call(page, "load", JSON.parse(readFileSync(fixture("data/questions/runs.json"), "utf8"))["a write is on its way to a majority"]);
      await page.keyboard.press("Control+k");
      await page.locator("dialog[open]").getByRole("combobox").fill("Can entry 1 still be lost?");
      await page.keyboard.press("Enter");
      return page;
    },
    operate: (page) => control(page, "show-run").click(),
    effect: (page) => has(page.locator(".has-steps")),
  },
  "Show goes to the fault in imported logs": {
    async reach(t) {
      const page = await reuse(t);
      await page.locator("#open-files").setInputFiles(["replaced/a", "seeded/vote", "replaced/c"].map((name) => fixture(`data/foreign/ovsdb/${name}.db`)));
      await page.getByRole("dialog", { name: "Real logs" }).getByRole("slider").press("End");
      return page;
    },
    operate: (page) => page.getByRole("dialog", { name: "Real logs" }).getByRole("button", { name: "Show" }).click(),
    effect: (page) => says(page, ".foreign-now", "b voted twice"),
  },
  "Delete all leaves only the open run": {
    reach: withSavedRuns,
    operate: (page) => button(page, "Delete all").click(),
    effect: async (page) => (await page.locator(".run-row").count()) === 1,
  },
  "an export of the logs starts at the given index": {
    reach: exportingLogs,
    operate: (page) => type(exportDialog(page).getByLabel("from index"), "2"),
    effect: async (page) => !(await exported(page)).includes("x = 1"),
  },
  "an export of the logs ends at the given index": {
    reach: exportingLogs,
    operate: (page) => type(exportDialog(page).getByLabel("to index"), "1"),
    effect: async (page) => !(await exported(page)).includes("y = 2"),
  },
  "an export includes the rest of the run": {
    async reach(t) {
      const page = await visit(t, "?seed=7");
      await call(page, "runFor", 400);
      await call(page, "seek", { ms: 10 });
      await chooseExport(page, "Event list");
      return page;
    },
    operate: (page) => exportDialog(page).getByRole("checkbox", { name: "Include the rest of the run" }).check(),
    effect: async (page) => /leader/.test(await exported(page)),
  },
  "an export takes the filter of the events": {
    async reach(t) {
      const page = await visit(t, "?seed=7", { tools: true });
      await call(page, "runFor", 400);
      await call(page, "act", { submit: { op: { put: { key: "x", value: "1" } } } });
      await call(page, "runFor", 100);
      await everything(page);
      await page.getByRole("group", { name: "Filter events" }).getByRole("button", { name: "replication" }).click();
      await chooseExport(page, "Event list");
      return page;
    },
    operate: (page) => exportDialog(page).getByRole("checkbox", { name: /filter/ }).check(),
    effect: async (page) => !/appends entry \d+ from/.test(await exported(page)),
  },
  "Write your own plays the cost of a mistake": {
    reach: afterFailure,
    operate: (page) => control(page, "show-cost").click(),
    effect: (page) => has(control(page, "show-verdict")),
  },
  "Write your own returns from the cost to the verdict": {
    async reach(t) {
      const page = await afterFailure(t);
      await control(page, "show-cost").click();
      await control(page, "show-verdict").waitFor();
      return page;
    },
    operate: (page) => control(page, "show-verdict").click(),
    effect: (page) => has(page.getByText("S1 deleted entry 2")),
  },
  "Write your own opens its recording in Explore": {
    reach: afterFailure,
    operate: (page) => control(page, "show-failure").click(),
    effect: (page) => says(page, "[data-do=our-servers]", "Close the recording"),
  },
  "on a phone, Write your own turns from the run to the code": {
    reach: (t) => afterFailure(t, { size: SIZES.phone }),
    operate: (page) => control(page, "code-side").click(),
    effect: (page) => editor(page).isVisible(),
  },
};

for (const [name, { reach, operate, effect }] of Object.entries(CONTROLS)) {
  test(name, async (t) => {
    const page = await reach(t);
    assert.equal(await effect(page), false, "the effect is there before the control is operated");
    await operate(page);
    await eventually(() => effect(page), name);
  });
}

test("Save as file downloads a saved run", async (t) => {
  const page = await withSavedRuns(t);
  const text = await download(page, button(page.locator(".run-row").last(), "Save as file"));
  assert.match(text, /"crash":\s*\{\s*"server":\s*"S2"/);
});
