// One journey through each part of the page that shows or changes a running cluster.

import assert from "node:assert/strict";
import { test } from "node:test";
import { call, harness, showPanel } from "../lib.mjs";
import { button, control, digest, onServer, pauseAfterElection, reaches, runFor, state, write } from "./common.mjs";

const { open } = harness();

async function elected(t, query = "") {
  const page = await open(t, { query: `?seed=7${query}` });
  await pauseAfterElection(page);
  return page;
}

const ofServers = async (page, look) => (await state(page)).servers.map(look);

test("logs, story and questions: a write is committed everywhere, and the page says why", async (t) => {
  const page = await elected(t);
  assert.match(await page.locator(".caption").innerText(), /^S2 is the leader for term 1 and keeps sending heartbeats/);
  await button(page, "Back").click();
  await button(page, "Back").click();
  assert.match(await page.locator(".caption").innerText(), /^S2 becomes leader in term 1\.\s+It was elected by 3 of 5 servers/);
  await button(page, "Why?").click();
  await page.locator(".details .feed-guards li").first().waitFor();
  await page.keyboard.press("Escape");

  await write(page, "x=1");
  assert.deepEqual(await ofServers(page, ({ store }) => store.x), Array(5).fill("1"));
  assert.deepEqual(await page.locator(".logs .cell.committed .cell-text").allTextContents(), Array(5).fill("x = 1"));
  assert.match(await page.locator(".feed").innerText(), /S2 becomes leader[^]*S2 commits x = 1/);

  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Search or ask a question" }).fill("why is x=1 committed");
  await page.keyboard.press("Enter");
  await page.locator("#details").getByRole("heading", { name: "Why is entry 1 committed?" }).waitFor();
  assert.match(await page.locator("#details .answer-text").first().innerText(), /^S2 commits x = 1 \(entry 1\)\. .*3 of 5 servers/);
});

test("tape, branches and compare: acting in the past starts a branch, and the old future stays", async (t) => {
  const page = await elected(t);
  const [end, { events }] = [await digest(page), await state(page)];
  const tape = page.getByRole("slider", { name: "Position in the run" });
  await tape.press("ArrowLeft");
  assert.equal((await state(page)).events, events - 1);
  await tape.press("Home");
  assert.match(await tape.getAttribute("aria-valuetext"), /event 0, no leader/);

  await onServer(page, "S2", "crash");
  await runFor(page, 1000);
  await showPanel(page, "Branches");
  const branches = page.locator(".branch-name");
  assert.match((await branches.allInnerTexts()).join("\n"), /Main[^]*Crash S2/);
  await control(page, "compare").click();
  assert.equal(await page.locator(".compare-result").getAttribute("data-parted"), "0");

  await branches.first().click();
  await tape.press("End");
  await reaches(page, end);
});

test("messages: an entry is followed from the request to every server", async (t) => {
  const page = await elected(t);
  await write(page, "x=1");
  await page.keyboard.press("Alt+w");
  await page.locator(".figure text", { hasText: "commits x = 1" }).click();
  const steps = (await page.locator(".figure g:not(.faded) > title").allTextContents()).join("\n");
  assert.match(steps, /at S2: x = 1 ✓/);
  assert.doesNotMatch(steps, /votes/);
  assert.equal(new Set(steps.match(/S\d: (applies|commits) x = 1/g)).size, 5);
});

test("rules and console: without a rule a property is violated, and with it the same steps are refused", async (t) => {
  const page = await elected(t);
  await showPanel(page, "Rules");
  await page.locator("input[name=oneVotePerTerm]").uncheck();
  await showPanel(page, "Console");
  const input = page.locator("#console-input");
  for (const line of ["status", "timeout S1 S3"]) {
    await input.fill(line);
    await input.press("Enter");
  }
  assert.match(await page.locator(".console-output tbody tr").nth(1).innerText(), /^S2\s+leader\s+1/i);
  await input.blur();
  await runFor(page, 200);
  await page.getByRole("alert").getByRole("heading", { name: "Violated: One Vote" }).waitFor();
  await button(page, "Turn the rule on and replay").click();
  await page.locator(".caption").getByText(/denies its vote.*it has already voted/).waitFor();
  assert.deepEqual((await state(page)).violations, []);
});

test("search: two leaders of one term are found, and the way there is stepped through", async (t) => {
  const page = await elected(t, "&off=oneVotePerTerm");
  await showPanel(page, "Search");
  await page.getByLabel("Can this ever happen?").selectOption({ label: "Two leaders in the same term" });
  await control(page, "search").click();
  await page.getByText(/^Yes\. The shortest run has \d+ moves/).waitFor({ timeout: 60_000 });
  const steps = await page.getByRole("list", { name: "Path to the goal" }).getByRole("listitem").count();
  await button(page, "Step through this run").click();
  for (let step = 1; step <= steps; step += 1) {
    await page.locator("[data-do=next-caption]").click();
    await page.getByText(`step ${step} of ${steps}`).waitFor();
  }
  assert.equal((await state(page)).leaders.length, 2);
});

test("members and options: a sixth server gets the log and a vote, and snapshots are switched on", async (t) => {
  const page = await elected(t);
  await write(page, "x=1");
  await page.keyboard.press("Alt+e");
  await button(page, "Add S6 as voter").click();
  await runFor(page, 500);
  const sixth = (await state(page)).servers[5];
  assert.deepEqual(sixth.configuration.voters, ["S1", "S2", "S3", "S4", "S5", "S6"]);
  assert.deepEqual(sixth.store, { x: "1" });

  await showPanel(page, "Disks");
  await page.getByLabel("snapshot every … entries").fill("2");
  await page.keyboard.press("Enter");
  assert.equal((await call(page, "recording")).actions.at(-1).action.setOptions.options.snapshotEvery, 2);
  await write(page, "y=2");
  await page.locator("[data-log=S2] .compacted").waitFor();
});

test("state: a state that is typed is loaded", async (t) => {
  const page = await open(t, { query: "?seed=7" });
  await showPanel(page, "State");
  await page.getByLabel("State to load, in compact notation").fill("S1:L1 1 / S2:F1 1 / S3:x0");
  await button(page, "Load state").click();
  await page.locator(".start-state").waitFor();
  assert.deepEqual(await ofServers(page, ({ up, log }) => [up, log.length]), [[true, 1], [true, 1], [false, 0]]);
  assert.deepEqual((await state(page)).leaders, ["S1"]);
});
