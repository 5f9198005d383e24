// The worker's module: when it is fetched, and what happens if it does not arrive.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { deployed, emptyTab, publishAgain } from "./deployed.mjs";
import { eventually, harness, showPanel, started, withLong } from "./lib.mjs";

const { open } = harness({ newTabs: true });

const MODULE = /\/jobs-\w+\.wasm/;
const STATE = "S1:L1 1 / S2:F1 1 / S3:F1";
const BROKEN_LESSON = "# Vote\nminutes: 1\n\nGo on.\n\n```start\nservers 3\nmanual\n```\ngoal: S1 leads :: role(S1) = leader\n```solution\ntimeout S1\n```\n";

const foreign = (path) => join(import.meta.dirname, `../data/foreign/${path}`);

async function askForAnswers(page) {
  await showPanel(page, "State");
  await page.locator("[name=open-state]").fill(STATE);
  await page.keyboard.press("Enter");
}

async function grade(page) {
  for (const name of ["show-lessons", "for-teachers", "grades"]) await page.locator(`[data-do=${name}]`).click();
  await page.locator("[name=grade-files]").setInputFiles(["export.json", "week5.md"].map((name) => foreign(`made/typed/${name}`)));
}

const openFile = (file) => (page) => page.locator("#open-files").setInputFiles(file);

/** The jobs that start without a button of their own, each with its result. */
const JOBS = [
  ["an answer sheet", askForAnswers, ".answer-sheet"],
  ["a lesson's check", openFile({ name: "vote.md", mimeType: "text/markdown", buffer: Buffer.from(BROKEN_LESSON) }), ".flaws"],
  ["grading", grade, ".grades table"],
  ["an import", openFile(foreign("ovsdb/healthy/a.db")), ".foreign-tape"],
];
for (const [name, start, result] of withLong(JOBS.slice(0, 3), JOBS.slice(3))) {
  test(`${name} says that the worker's module did not arrive, and is done at the next attempt`, async (t) => {
    const prepare = (page) => page.route(MODULE, (route) => route.fulfill({ status: 404 }));
    const page = await open(t, { prepare, tools: false, expected: [/404/] });
    await start(page);
    const alert = page.getByRole("alert").filter({ hasText: /could not be loaded \(HTTP 404\)/ });
    await alert.waitFor();

    await page.unroute(MODULE);
    await alert.getByRole("button", { name: "Try again" }).click();
    await page.locator(result).waitFor();
    assert.equal(await alert.count(), 0);
  });
}

test("the module is not fetched before the first job, and wrong copies in the browser's cache are replaced", async (t) => {
  const requests = [];
  const intercept = (path, _body, response) => {
    if (!path.startsWith("/jobs-")) return;
    if (!requests.includes(path)) response.writeHead(200, { "content-type": "text/html", "cache-control": "max-age=600" }).end("<p>Log in</p>");
    requests.push(path);
  };
  const { server } = await deployed(t, "/", { intercept });
  const page = await emptyTab(open, t);
  await page.goto(`${server.url}?seed=7`);
  await started(page);
  assert.deepEqual(requests, []);

  const fetchFiles = () => Promise.all([...document.querySelectorAll("meta[name^=page-jobs]")].map(async ({ content }) => (await fetch(content)).text()));
  assert.deepEqual(await page.evaluate(fetchFiles), ["<p>Log in</p>", "<p>Log in</p>"]);
  await askForAnswers(page);
  await page.locator(".answer-sheet").waitFor();
});

test("a first job after a new deployment offers the new version", async (t) => {
  const { folder, server } = await deployed(t);
  const page = await emptyTab(open, t);
  await page.goto(`${server.url}?seed=7`);
  await started(page);
  // A deployment that changes the Rust code leaves the worker's script as it is.
  await page.route(/worker-\w+\.js/, (route) => route.fulfill({ path: join(import.meta.dirname, "../../static/worker.js") }));
  await publishAgain(folder);
  await askForAnswers(page);
  await page.locator("#load-notice").getByText("A new version").waitFor();
});

// This passes only on the published page, probably because the development module is too large for a private window's cache.
test("without service workers, an idle page fetches the module, and the first job needs no network", async (t) => {
  const { server } = await deployed(t);
  const page = await emptyTab(open, t);
  await page.addInitScript(() => delete Navigator.prototype.serviceWorker);
  await page.goto(`${server.url}?seed=7`);
  await started(page);
  await page.keyboard.press("Space");
  const countFetched = () => performance.getEntriesByType("resource").filter(({ name }) => /\/(jobs|worker)-/.test(name)).length;
  await eventually(async () => (await page.evaluate(countFetched)) === 3, "the worker's three files have arrived");

  await server.close();
  await askForAnswers(page);
  await page.locator(".answer-sheet").waitFor();
});
