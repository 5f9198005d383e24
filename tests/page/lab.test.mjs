// What is shown when a promise of Raft is broken, and what can be done about it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessibleInBothThemes } from "./axe.mjs";
import { SIZES, call, file, harness, lamps, playUntil, showPanel, showRule, skipTime, started, withLong, workersGone } from "./lib.mjs";
import { withReuse } from "./reuse.mjs";

const { open, reuse } = withReuse(harness());

const state = (page) => call(page, "state");
const button = (page, name) => page.getByRole("button", { name });
const events = (page) => page.evaluate(() => window.wavetank.state().events);

/** A recording: S2 and S3 stand in one term while nobody minds how often one votes. */
const TWO_LEADERS = {
  format: 1,
  semantics: 2,
  start: "empty",
  setup: { servers: 5, seed: "7", rulesOff: ["oneVotePerTerm"] },
  actions: [
    { when: { atUs: 20_000 }, action: { fire: { server: "S2", timer: "election" } } },
    { when: { atUs: 20_000 }, action: { fire: { server: "S3", timer: "election" } } },
  ],
  end: { atUs: 20_000 },
};

/** The alert about a promise. */
const alarm = (page, name) => page.getByRole("alert").getByRole("heading", { name: `Violated: ${name}` });

/** Whether two servers were elected in one term. */
const twoElected = async (page) => (await state(page)).violations.some(({ property }) => property === "electionSafety");

/** Loads TWO_LEADERS, and plays it. */
async function playTwoLeaders(page) {
  await page.evaluate((recording) => {
    const { wavetank } = window;
    wavetank.load({ ...recording, setup: { ...wavetank.recording().setup, ...recording.setup } });
    wavetank.speed(1);
    wavetank.play();
  }, TWO_LEADERS);
}

/** Plays until Election Safety is violated, past the violation of One Vote. */
async function violate(page) {
  await playTwoLeaders(page);
  await alarm(page, "One Vote").waitFor();
  await button(page.locator(".broken-panel"), "Continue").click();
  await alarm(page, "Election Safety").waitFor();
  return page;
}

const broken = async (t) => violate(await reuse(t));

test("a violation stops the run once, is named in one sentence, and marks its servers", async (t) => {
  const page = await broken(t);
  await button(page, "Play").first().waitFor();
  const { violations, events: then } = await state(page);
  assert.deepEqual(violations.map(({ property }) => property), ["oneVote", "electionSafety"]);
  assert.match(await page.locator("[data-broken]").innerText(), /^At .* ms: Term 1 has two leaders: S\d and S\d were both elected in it\.$/);
  await skipTime(page, 300);
  assert.equal(await events(page), then, "time stands still");
  const marked = await page.locator(".server:has(.accused)").evaluateAll((all) => all.map(({ dataset }) => dataset.server));
  assert.deepEqual(marked, ["S2", "S3"]);
  assert.equal(violations[1].event, then - 1, "it stands at the event");

  await button(page, "Continue").click();
  await page.waitForFunction((then) => window.wavetank.state().events > then + 5, then);
  await page.getByRole("alert").waitFor({ state: "detached" });
  await call(page, "pause");
  await lamps(page);
  await button(page, "Election Safety is violated").waitFor();
  await page.keyboard.press("Escape");
});

test("with the preference off a broken promise does not stop the run; it stays off", async (t) => {
  const page = await open(t, { query: "?seed=7" });
  await page.getByText("All properties hold").click();
  await button(page, /^Election Safety holds/).click();
  await page.getByLabel("Pause when a property is violated").click();
  await page.reload();
  await started(page);
  await playTwoLeaders(page);
  await page.getByRole("alert").first().waitFor();
  const then = await events(page);
  await page.waitForFunction((then) => window.wavetank.state().events > then + 5, then);
});

test("the last steps are done again, up to the same moment", async (t) => {
  const page = await broken(t);
  const digest = await call(page, "digest");
  const then = await events(page);
  await button(page, "Replay the last steps").click();
  const steps = page.getByRole("list", { name: "Steps" }).getByRole("listitem");
  await page.getByText("step 0 of 10").waitFor();
  assert.equal(await steps.count(), 0, "later steps give nothing away");
  assert.ok((await events(page)) < then);
  assert.equal(await twoElected(page), false, "not yet");
  for (let n = 1; n <= 10; n += 1) {
    await page.locator("[data-do=next-caption]").click();
    await page.getByText(`step ${n} of 10`).waitFor();
  }
  assert.equal(await call(page, "digest"), digest);
  assert.equal(await twoElected(page), true);
  await page.locator("[data-do=previous-caption]").click();
  await page.getByText("step 9 of 10").waitFor();
  assert.equal(await twoElected(page), false);
  await steps.nth(2).click();
  await page.getByText("step 3 of 10").waitFor();
});

test("with the rule repaired, the replay runs to the step that refuses, and says why", async (t) => {
  const page = await broken(t);
  const digest = await call(page, "digest");
  const readRulesOff = async () => (await call(page, "recording")).setup.rulesOff ?? [];
  assert.equal((await readRulesOff()).length, 1);
  await button(page, "Turn the rule on and replay").click();
  await page.getByText(/^step 1 of/).waitFor();
  assert.match(await page.locator(".caption-text").innerText(), /^S\d denies its vote to S[23] in term 1: it has already voted for S[23]/);
  assert.deepEqual(await readRulesOff(), []);
  await button(page, "Play").first().click();
  await playUntil(page, () => document.querySelector("[data-do=play]").textContent === "Play");
  assert.deepEqual((await state(page)).violations, [], "with the rule on, the promise holds");
  await button(page, /^Back to previous/).first().click();
  await page.waitForFunction((digest) => window.wavetank.digest() === digest, digest);
});

test("whoever acts in a recording that is done again gets a run of their own, and nothing is lost", async (t) => {
  const page = await broken(t);
  const digest = await call(page, "digest");
  await button(page, "Replay the last steps").click();
  await page.getByRole("button", { name: /^S5, / }).click();
  await button(page, /^Crash$/).click();
  await page.getByText("You are now on a new branch").waitFor();
  assert.equal(await page.getByRole("region", { name: "Recording" }).count(), 0);
  await file(page, /^Back to previous/);
  // It is there as it was left, and goes on as it went: one promise after the other falls.
  await button(page, "Play").first().click();
  await alarm(page, "One Vote").waitFor();
  await button(page, "Continue").click();
  await page.waitForFunction((digest) => window.wavetank.digest() === digest, digest);
});

test("a broken run is shrunk in a worker; it is replaced when one says so, and kept", async (t) => {
  const page = await broken(t);
  // What has nothing to do with it.
  const noise = Array.from({ length: 6 }, (_, n) => ({ when: { atUs: 21_000 + n }, action: { submit: { op: { put: { key: "x", value: `${n}` } } } } }));
  const recording = await call(page, "recording");
  await call(page, "load", { ...recording, actions: [...recording.actions, ...noise] });
  const digest = await call(page, "digest");
  await alarm(page, "One Vote").waitFor();
  await lamps(page);
  await button(page, "Election Safety is violated").click();
  await page.getByRole("dialog").getByRole("button", { name: "Find a shorter example" }).click();
  const said = page.getByRole("region", { name: "Search for a shorter example" });
  await said.getByText(/(One|[23]) of the 8 actions/).waitFor({ timeout: 60_000 });
  assert.equal(await call(page, "digest"), digest, "the run is there until one says so");
  await button(page, "Show the shorter run").click();
  await page.getByRole("heading", { name: /^Shortest run found/ }).waitFor();
  await said.waitFor({ state: "detached" });
  await page.getByText(/^step 0 of/).waitFor();
  const { branches } = await call(page, "document");
  assert.ok(branches.at(-1).recording.actions.length <= 3);
  await call(page, "runFor", 2000);
  await call(page, "runFor", 2000);
  assert.equal(await twoElected(page), true, "the same promise falls");
  await button(page, /^Back to previous/).click();
  await page.waitForFunction((digest) => window.wavetank.digest() === digest, digest);
});

test("shrinking can be tried again if the worker's module did not arrive", async (t) => {
  const prepare = (page) => page.route("**/jobs-*.wasm", (route) => route.fulfill({ status: 404 }));
  const page = await violate(await open(t, { prepare, reducedMotion: true, expected: [/404/] }));
  await button(page, "Find a shorter example").click();
  await page.getByRole("alert").getByText("HTTP 404").waitFor();
  await page.unroute("**/jobs-*.wasm");
  await button(page, "Try again").click();
  await page.locator(".shrink [role=status]").waitFor();
});

test("shrinking is cancelled at once", async (t) => {
  // A worker that never answers, so that only cancelling can end the search.
  const prepare = (page) => page.route("**/worker*.js", (route) => route.fulfill({ contentType: "text/javascript", body: "onmessage = () => {};" }));
  const page = await violate(await open(t, { prepare, reducedMotion: true }));
  await Promise.all([page.waitForEvent("worker"), button(page, "Find a shorter example").click()]);
  await page.getByRole("region", { name: "Search for a shorter example" }).getByRole("button").last().click();
  await page.getByRole("region", { name: "Search for a shorter example" }).waitFor({ state: "detached" });
  await workersGone(page);
});

for (const name of withLong(["phone"], ["wide", "tablet"])) {
  const size = SIZES[name];
  test(`the lamps can be read and say what they stand for, ${name}`, async (t) => {
    const page = await violate(await open(t, { size, reducedMotion: true }));
    await lamps(page);
    const all = page.getByRole("list", { name: "Properties of Raft" }).getByRole("button");
    assert.equal(await all.count(), 8);
    for (const lamp of await all.all()) {
      const { width, height } = await lamp.boundingBox();
      assert.ok(width >= 24 && height >= 24, `${width} × ${height}`);
      assert.ok((await lamp.innerText()).replace(/\W/g, "").length > 3, "its name is in sight");
    }
    await button(page, "Election Safety is violated").click();
    const dialog = page.getByRole("dialog");
    await dialog.getByText("At most one leader can be elected in a given term.").waitFor();
    await dialog.getByText("Figure 3, §5.2").waitFor();
    await dialog.getByText("Term 1 has two leaders").waitFor();
    await page.keyboard.press("Escape");
    await lamps(page);
    await button(page, "One Vote is violated").click();
    await dialog.getByText("A server votes for at most one candidate per term.").waitFor();
  });
}

/** Opens the rules, and unfolds all their groups. */
async function rules(page) {
  await showPanel(page, "Rules");
  await page.locator("[data-group$=-rules] > h3 [aria-expanded=false]").evaluateAll((all) => all.forEach((it) => it.click()));
  await page.locator("[data-row=sessions]").waitFor();
}

test("all rules stand in the panel, and a search of them keeps the focus", async (t) => {
  const page = await reuse(t);
  await rules(page);
  const boxes = page.locator(".rules [data-row]");
  const names = await boxes.evaluateAll((all) => all.map(({ dataset }) => dataset.row));
  assert.equal(new Set(names).size, 57);
  assert.equal(names.length, 57);
  await page.getByLabel("Find a rule").fill("§5.4.2");
  assert.deepEqual(await boxes.evaluateAll((all) => all.map(({ dataset }) => dataset.row)), ["commitOnlyCurrentTerm"]);
  await page.getByLabel("Find a rule").fill("no rule has this");
  await page.getByText("No rule matches your search.").waitFor();
  await page.getByLabel("Find a rule").clear();
  for (const letter of "snap") await page.keyboard.press(letter);
  assert.equal(await page.getByLabel("Find a rule").inputValue(), "snap");
  await page.waitForFunction(() => document.querySelectorAll(".rules [data-row]").length < 10);
  await page.getByLabel("Find a rule").clear();
});

test("a rule switched off stands in the recording and in the header, where one click puts it back", async (t) => {
  const page = await reuse(t);
  await rules(page);
  await page.locator("input[name=oneVotePerTerm]").uncheck();
  await page.locator("input[name=commitOnlyCurrentTerm]").uncheck();
  const { actions } = await call(page, "recording");
  assert.deepEqual(actions.at(-1).action, { setRules: { off: ["oneVotePerTerm", "commitOnlyCurrentTerm"] } });
  const badge = page.getByRole("banner").getByRole("button", { name: /2 rules are off/ });
  assert.match(await badge.getAttribute("title"), /oneVotePerTerm and commitOnlyCurrentTerm/);
  await badge.click();
  await badge.waitFor({ state: "detached" });
  assert.deepEqual((await call(page, "recording")).actions.at(-1).action, { setRules: { off: [] } });
  assert.equal(await page.locator("input[name=oneVotePerTerm]").isChecked(), true);
});

test("a recording or a list that can't be fetched is told of in a sentence, and asked for again", async (t) => {
  let gone = true;
  const page = await open(t, {
    query: "?seed=7",
    prepare: (page) => page.route("**/broken/**", (route) => (gone ? route.abort() : route.continue())),
    expected: [/broken\//, /Failed to load resource/],
  });
  await rules(page);
  await page.getByText(/Could not fetch broken\/index.json \(.+\)\. Check the connection/).waitFor();
  assert.equal(await page.locator(".rules [data-row]").count(), 57, "rules can be broken all the same");
  gone = false;
  await button(page, "Try again").click();
  await showRule(page, "logUpToDate");
  await button(page, "Show me logUpToDate").waitFor();
  gone = true;
  const digest = await call(page, "digest");
  await button(page, "Show me logUpToDate").click();
  await page.getByText(/Could not fetch broken\/logUpToDate.json/).waitFor();
  assert.equal(await page.getByRole("region", { name: "Recording" }).count(), 0, "what ran is there still");
  assert.equal(await call(page, "digest"), digest);
});

test("the list of examples is fetched once, on demand; an example plays from its start through each violation", async (t) => {
  const asked = [];
  const page = await open(t, {
    reducedMotion: true,
    prepare: (page) => page.on("request", (request) => asked.push(new URL(request.url()).pathname)),
  });
  const lists = () => asked.filter((path) => path.includes("broken/")).length;
  assert.equal(lists(), 0);
  for (const other of ["Events", "Faults"]) {
    await showPanel(page, other);
    await showRule(page, "oneVotePerTerm");
    await button(page, "Show me oneVotePerTerm").waitFor();
  }
  assert.equal(lists(), 1);

  await button(page, "Show me oneVotePerTerm").click();
  await page.getByRole("heading", { name: /^Without the rule ‘/ }).waitFor();
  await playUntil(page, () => /^step 1 of/.test(document.querySelector(".step-count").textContent));
  await playUntil(page, () => document.querySelector(".broken-panel")?.textContent.includes("Violated: One Vote"));
  await playUntil(page, () => document.querySelector(".broken-panel")?.textContent.includes("Election Safety"));
  await page.getByText(/^step (\d+) of \1$/).waitFor();
  await alarm(page, "One Vote").waitFor();
  await page.getByRole("alert").getByText("Also violated: Election Safety").waitFor();
  await button(page, "Turn the rule on and replay").click();
  await page.getByText(/denies its vote.*the voter has already voted/).first().waitFor();
});

test("axe finds nothing in a violation, a rule that is off, and a replay", async (t) => {
  const page = await broken(t);
  await accessibleInBothThemes(page);
  await button(page, "Replay the last steps").click();
  await page.locator("[data-do=next-caption]").click();
  await accessibleInBothThemes(page, ".playback", ".caption");
  await rules(page);
  await accessibleInBothThemes(page, "[data-row=oneVotePerTerm]");
});
