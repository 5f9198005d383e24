// Can that ever happen? The search in the worker, as a person starts, watches, cancels and follows it; and the hunt
// with random faults.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessibleInBothThemes } from "./axe.mjs";
import { SIZES, call, harness, pauseAt, showPanel, workersGone } from "./lib.mjs";

const { open } = harness();

const state = (page) => call(page, "state");
const button = (page, name) => page.getByRole("button", { name, exact: true });

/** The panel, with a rule switched off in the run. */
async function panel(t, { off = [], ...options } = {}) {
  const page = await open(t, { query: `?seed=7&off=${off.join(",")}`, reducedMotion: true, ...options });
  await showPanel(page, "Search");
  return page;
}

const goal = (page, text) => page.getByLabel("Goal", { exact: true }).fill(text);
const search = (page) => page.locator("[data-do=search]").click();
const steps = (page) => page.getByRole("list", { name: "Path to the goal" }).getByRole("listitem");

/** A goal that is far away: the search goes on for long. */
const FAR = "all s: term(s) = 9 and last(s) = 9 and lastTerm(s) = 1";

async function far(page) {
  await goal(page, FAR);
  await page.getByText("Limits", { exact: true }).click();
  await page.getByLabel("New terms").fill("9");
  await page.getByLabel("New entries").fill("9");
  await search(page);
  await page.waitForFunction(() => Number(document.querySelector("[data-progress]")?.dataset.progress) > 0, null, { timeout: 60_000 });
}

test("with all rules on nothing is found, within limits that are named; a worker that fails to load is reported", async (t) => {
  const page = await panel(t, { expected: [/worker-\w+\.js/, /Failed to load resource/] });
  await goal(page, "violated(ElectionSafety)");
  await page.getByText("Limits", { exact: true }).click();
  for (const [name, value] of [["New terms", 2], ["New entries", 1], ["Restarts", 0], ["Messages in flight", 0]]) {
    await page.getByLabel(name).fill(`${value}`);
  }
  await search(page);
  const sentence = page.getByText(/^No: it never happens within these limits/);
  await sentence.waitFor({ timeout: 60_000 });
  const [, states] = /([\d,]+) states/.exec(await sentence.innerText());
  assert.ok(Number(states.replaceAll(",", "")) > 50, states);
  await page.getByLabel("New terms").fill("4");
  await page.getByLabel("Moves", { exact: true }).fill("2");
  await search(page);
  await page.getByText(/^Not within 2 moves/).waitFor({ timeout: 60_000 });

  await page.context().route("**/worker*.js", (route) => route.abort());
  await search(page);
  await page.getByRole("alert").getByText(/worker.*(failed|could not)/).waitFor();
});

test("a search goes on behind another tab while the page plays, is cancelled at once, and the next one begins afresh", async (t) => {
  const page = await panel(t);
  await far(page);
  await page.getByText(/^[\d,]+ states explored up to depth \d+, [\d,]+ states per second$/).waitFor();
  const workers = page.workers().length;
  assert.equal(workers, 1);
  await page.evaluate(async () => {
    const { wavetank, testClock } = window;
    wavetank.do("show-examples");
    wavetank.play();
    await testClock.playUntil(() => wavetank.state().events > 3);
    wavetank.pause();
    wavetank.do("show-search");
  });
  await button(page.locator(".search"), "Cancel").click();
  await page.locator("[data-progress]").waitFor({ state: "detached" });
  await workersGone(page);
  await goal(page, "leaders >= 1");
  await search(page);
  await page.getByText("Yes. The shortest run has 2 moves").waitFor({ timeout: 60_000 });
  await workersGone(page);
});

test("what is wrong in a goal is said at its place, and no worker is fetched", async (t) => {
  const asked = [];
  const page = await panel(t, { prepare: (page) => page.on("request", (request) => asked.push(new URL(request.url()).pathname)) });
  await goal(page, "leaders >= 2 and rolle(S1) = leader");
  await page.getByText(/^column 18: /).waitFor();
  assert.equal(await page.locator(".goal-place mark").innerText(), "r");
  await search(page);
  await page.getByRole("alert").getByText(/^column 18: /).waitFor();
  await goal(page, "role(S7) = leader");
  await search(page);
  await page.getByRole("alert").getByText("there is no S7").waitFor();
  await goal(page, "<img src=x onerror=alert(1)>");
  assert.equal(await page.locator(".search img").count(), 0);
  await goal(page, "leaders >= 2");
  await page.getByText("Limits", { exact: true }).click();
  await page.getByLabel("New terms").fill("99");
  await search(page);
  await page.getByRole("alert").getByText("New terms: enter a number from 0 to 9").waitFor();
  assert.deepEqual(asked.filter((path) => path.includes("worker")), []);
  assert.equal(page.workers().length, 0);
  await goal(page, "rolle(S1) = leader");
  await accessibleInBothThemes(page, ".search");
});

test("a search from here begins with the run as it is, and so does the way that it found", async (t) => {
  const page = await panel(t);
  await call(page, "runFor", 2000);
  const before = await state(page);
  assert.equal(before.leaders.length, 1);
  await goal(page, "leaders >= 2");
  await page.getByLabel("From the current state").check();
  await search(page);
  await page.getByText(/^Yes\. The shortest run has \d+ moves/).waitFor({ timeout: 60_000 });
  const count = await steps(page).count();
  const digest = await call(page, "digest");
  await button(page, "Step through this run").click();
  await page.getByText(`step 0 of ${count}`).waitFor();
  const start = await state(page);
  assert.deepEqual(start.leaders, before.leaders);
  assert.deepEqual(start.servers.map(({ term }) => term), before.servers.map(({ term }) => term));
  for (let n = 1; n <= count; n += 1) {
    await page.locator("[data-do=next-caption]").click();
    await page.getByText(`step ${n} of ${count}`).waitFor({ state: "attached" });
  }
  assert.equal((await state(page)).leaders.length, 2);
  await button(page, /^Back to previous/).click();
  await page.waitForFunction((digest) => window.wavetank.digest() === digest, digest);
});

test("on a phone, a search by single messages fits, and its run has a step for each", async (t) => {
  const page = await panel(t, { size: SIZES.phone });
  await goal(page, "leaders >= 1");
  await page.getByText("Limits", { exact: true }).click();
  await page.getByLabel("Each move is").selectOption("message");
  await search(page);
  await page.getByText(/^Yes\. The shortest run has \d+ moves/).waitFor({ timeout: 60_000 });
  const count = await steps(page).count();
  assert.ok(count >= 3, `${count} steps: a timeout, a request, its reply`);
  const beyond = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  assert.ok(beyond <= 0, `${beyond} px stand out`);
  await button(page, "Step through this run").click();
  for (let n = 1; n <= count; n += 1) {
    await page.locator("[data-do=next-caption]").click();
    await page.getByText(`step ${n} of ${count}`).waitFor({ state: "attached" });
  }
  assert.equal((await state(page)).leaders.length, 1);
});

test("with a rule off a violation is found, and its run opens where the hunt began", async (t) => {
  const page = await panel(t, { off: ["oneVotePerTerm"] });
  page.setDefaultTimeout(60_000);
  await pauseAt(page, 100);
  const { events } = await call(page, "state");
  await button(page, "Hunt from here").click();
  await page.getByText(/^(One Vote|Election Safety) was violated in run \d+\. /).waitFor();
  await button(page, "Open this run").click();
  await page.getByText(/^step 0 of/).waitFor();
  assert.equal((await call(page, "state")).events, events, "it opens at the moment of the hunt");
  const presses = await page.evaluate(() => {
    let count = 0;
    for (; window.wavetank.state().violations.length === 0 && count < 100; count += 1) window.wavetank.do("next-caption");
    return count;
  });
  assert.ok(presses > 1 && presses < 60, `${presses} steps lead to the violation`);
  assert.match((await call(page, "state")).violations[0].property, /^(oneVote|electionSafety)$/);
});

test("with all rules on a hunt finds nothing, can be cancelled, and starts from the console too", async (t) => {
  const page = await panel(t);
  page.setDefaultTimeout(60_000);
  await pauseAt(page, 100);
  await page.getByLabel("Number of runs").fill("5");
  await page.getByLabel("Seconds of faults in each run").fill("5");
  await button(page, "Hunt from here").click();
  await page.getByText("No property was violated in 5 runs (2 simulated minutes).").waitFor();
  await page.getByLabel("Number of runs").fill("1000000");
  await button(page, "Hunt from here").click();
  await page.waitForFunction(() => Number(document.querySelector("[data-hunted]")?.dataset.hunted) > 0);
  await button(page, "Cancel").click();
  await page.locator("[data-hunted]").waitFor({ state: "detached" });
  await page.getByLabel("Number of runs").fill("0");
  await button(page, "Hunt from here").click();
  await page.getByRole("alert").getByText("Number of runs: enter a number from 1 to").waitFor();

  await page.keyboard.press("/");
  await page.locator("#console-input").fill("fuzz 3");
  await page.keyboard.press("Enter");
  const output = page.locator(".console-output");
  await output.getByText("Trying 3 runs with random faults from here.").waitFor();
  await output.getByText(/^No property was violated in 3 runs/).waitFor();
});

test("a hunt that never uses a rule that is off says so", async (t) => {
  const page = await panel(t, { off: ["jointPhase"] });
  await page.getByLabel("Number of runs").fill("2");
  await page.getByLabel("Seconds of faults in each run").fill("2");
  await button(page, "Hunt from here").click();
  await page.getByText(/^No property was violated.*The rule jointPhase was not tested.*membership changes/).waitFor();
});
