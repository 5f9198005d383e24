// The page opens what earlier releases left in a browser. The data is frozen: see tests/released/README.md.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { plant } from "../released/53864b0/plant.mjs";
import { call, harness, showPanel } from "./lib.mjs";

const { open, server } = harness();

const path = (relative) => fileURLToPath(new URL(relative, import.meta.url));

/**
 * Runs a frozen client on the page, which has to pass all its checks.
 * @param {import("node:test").TestContext} t
 * @param {string} client Its path in tests/released.
 * @param {number} checks
 */
async function assertPasses(t, client, checks) {
  const script = path(`../released/${client}`);
  const { url } = await server();
  const env = { ...process.env, PLAYWRIGHT: path("."), CHROME: process.env.CHROME ?? "/usr/bin/chromium" };
  // Not spawnSync: this process serves the page.
  const { error, output } = await new Promise((done) => {
    const exited = (error, stdout, stderr) => done({ error, output: stdout + stderr });
    execFile(process.execPath, [script, url], { env, signal: t.signal }, exited);
  });
  assert.match(output, new RegExp(`^${checks}/${checks}$`, "m"));
  assert.ifError(error);
}

test("the stored scripts, game, code and answers and the links of release 37799e36 open whole", (t) => assertPasses(t, "37799e36/page.mjs", 12));

test("the stored work, the addresses and the commands of release 3549bc26 open whole", (t) => assertPasses(t, "3549bc26/page.mjs", 8));

test("the courses' storage, the links and the marks of release a6c231f0 open whole", (t) => assertPasses(t, "a6c231f0/page.mjs", 8));

test("the students' storage, the links and the runs of release 702f7203 open whole", (t) => assertPasses(t, "702f7203/page.mjs", 8));

test("the storage, the links and a handed-in file of release 8aef54b2 open whole", (t) => assertPasses(t, "8aef54b2/page/plant.mjs", 13));

test("the storage and the links of release 53864b0 open whole", (t) => assertPasses(t, "53864b0/plant.mjs", 6));

const storage = JSON.parse(readFileSync(path("../released/5460f26/storage.json"), "utf8"));
const storedRuns = storage.indexedDB.stores.texts;
const [tabRun, tabQuery] = storage.sessionStorage["wavetank.tab"].split(" ");

/** Opens the page in the tab that release 5460f26 left behind. */
async function openOldTab(t, options) {
  const { url } = await server();
  // On the stepped clock, the harness would add a preference to the storage and pause the run.
  return open(t, { ...options, realClock: true, query: tabQuery, prepare: (page) => plant(page, url, storage) });
}

/** What a user would miss of a stored run. Later releases may add fields. */
function contents(text) {
  const { name, branches } = JSON.parse(text);
  const branch = ({ name, parent, fork, recording: { setup, actions } }) => ({ name, parent, fork, seed: setup.seed, actions });
  return JSON.stringify({ name, branches: branches.map(branch) });
}

test("a tab of release 5460f26 resumes its run where it was", async (t) => {
  const page = await openOldTab(t);
  const stored = JSON.parse(storedRuns[tabRun]).branches[0].recording;
  const resumed = await call(page, "recording");
  assert.deepEqual(resumed.actions, stored.actions);
  assert.deepEqual(resumed.end, stored.end);
});

test("every run that release 5460f26 stored has its name, branches and actions", async (t) => {
  const page = await openOldTab(t);
  await showPanel(page, "Runs");
  await page.locator(".run-row").nth(Object.keys(storedRuns).length - 1).waitFor();
  const saveAll = page.getByRole("button", { name: "Save all", exact: true });
  const [download] = await Promise.all([page.waitForEvent("download"), saveAll.click()]);
  const saved = readFileSync(await download.path(), "utf8").trim().split("\n");
  assert.deepEqual(saved.map(contents).toSorted(), Object.values(storedRuns).map(contents).toSorted());
});

test("the preferences of release 5460f26 are kept", async (t) => {
  // The system asks for the other theme, so only the stored preference makes the page dark.
  const page = await openOldTab(t, { theme: "light" });
  assert.equal(await page.locator("html").getAttribute("data-theme"), "dark");
  await page.locator("[data-do=keys]").first().click();
  assert.equal(await page.getByRole("checkbox", { name: "Single-key shortcuts" }).isChecked(), false);
});
