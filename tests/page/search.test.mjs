// Can that ever happen? The search in the worker, as a person starts, watches, cancels and follows it; and the hunt
// with random faults.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessibleInBothThemes } from "./axe.mjs";
import { SIZES, call, harness, showPanel, workersGone } from "./lib.mjs";

const { open } = harness();

const button = (page, name) => page.getByRole("button", { name, exact: true });

async function panel(t, options) {
  const page = await open(t, { reducedMotion: true, ...options });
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

test("a worker that cannot read its job or fails to load is reported", async (t) => {
  const page = await panel(t, { expected: [/worker-\w+\.js/, /Failed to load resource/] });
  await page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (message) {
      postMessage.call(this, { ...message, job: "damaged" });
    };
  });
  await search(page);
  await page.getByText("The background worker could not read its job: expected value at line 1 column 1.").waitFor();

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
  await search(page);
  await page.getByRole("alert").getByText(/^column 18: /).waitFor();
  assert.deepEqual(asked.filter((path) => path.includes("worker")), []);
  assert.equal(page.workers().length, 0);
  await accessibleInBothThemes(page, ".search");
});

test("on a phone, a search from here by single messages fits", async (t) => {
  const page = await panel(t, { size: SIZES.phone, query: "?seed=7&servers=4" });
  await goal(page, "leaders >= 1");
  await page.getByLabel("From the current state").check();
  await page.getByText("Limits", { exact: true }).click();
  await page.getByLabel("Each move is").selectOption("message");
  await search(page);
  await page.getByText(/^Yes\. The shortest run has \d+ moves/).waitFor({ timeout: 60_000 });
  const count = await steps(page).count();
  assert.ok(count >= 5, `${count} steps: a timeout, and two requests with their replies`);
  const beyond = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  assert.ok(beyond <= 0, `${beyond} px stand out`);
});

test("a hunt needs a number of runs, can be cancelled, and opens the run that it finds", async (t) => {
  const page = await panel(t);
  page.setDefaultTimeout(60_000);
  await page.getByLabel("Number of runs").fill("0");
  await button(page, "Hunt from here").click();
  await page.getByRole("alert").getByText("Number of runs: enter a number from 1 to").waitFor();
  await page.getByLabel("Number of runs").fill("1000000");
  await page.getByLabel("Seconds of faults in each run").fill("5");
  await button(page, "Hunt from here").click();
  await page.waitForFunction(() => Number(document.querySelector("[data-hunted]")?.dataset.hunted) > 0);
  await button(page, "Cancel").click();
  await page.locator("[data-hunted]").waitFor({ state: "detached" });

  await call(page, "act", { setRules: ["oneVotePerTerm"] });
  await button(page, "Hunt from here").click();
  await button(page, "Open this run").click();
  await page.getByText(/^step 0 of/).waitFor();
});
