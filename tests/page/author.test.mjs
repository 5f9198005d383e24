// Lessons of one's own: opened from a file, dropped, shared as a link, and recorded by playing.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { accessibleInBothThemes } from "./axe.mjs";
import { solve } from "./course.mjs";
import { SIZES, call, drawn, harness, pauseAt, pressInHeader, showPanel, withLong, workersGone } from "./lib.mjs";

const { open } = harness();

const LESSON = `# My vote
minutes: 5

S3 is down. *Make S1 the leader.*

\`\`\`start
servers 3
manual
kill S3
\`\`\`
goal: S1 leads :: role(S1) = leader
\`\`\`solution
timeout S1
exchange S1 S2
\`\`\`
`;

const file = (text, name = "my-vote.md") => ({ name, mimeType: "text/markdown", buffer: Buffer.from(text) });
const sheet = (page) => page.locator(".lesson:not(.studio)");

/** Opens files by the button for all files. */
async function choose(page, ...files) {
  await page.locator("#open-files").setInputFiles(files);
}

/** Lets files fall onto the page. */
async function drop(page, { name, mimeType, buffer }) {
  const data = await page.evaluateHandle(
    ([name, type, text]) => {
      const data = new DataTransfer();
      data.items.add(new File([text], name, { type }));
      return data;
    },
    [name, mimeType, buffer.toString()],
  );
  await page.dispatchEvent("body", "drop", { dataTransfer: data });
}

const learn = (page) => pressInHeader(page, "show-lessons");

test("a lesson file that is chosen or dropped starts as a lesson, and is there after a reload", async (t) => {
  const page = await open(t, { tools: false });
  await choose(page, file(LESSON));
  await sheet(page).getByRole("heading", { name: "My vote" }).waitFor();
  await page.reload();
  await sheet(page).getByRole("heading", { name: "My vote" }).waitFor();
  await page.locator("[data-do=explore]").click();
  await learn(page);
  await page.locator(".own-lessons [data-lesson]").click();
  await sheet(page).waitFor();
  await drop(page, file(LESSON.replace("My vote", "Another one")));
  await sheet(page).getByRole("heading", { name: "Another one" }).waitFor();
  await learn(page);
  await page.waitForFunction(() => document.querySelectorAll(".own-lessons [data-lesson]").length === 2);
  await page.locator(".own-lessons [data-do=own-remove]").first().click();
  assert.equal(await page.locator(".own-lessons [data-lesson]").count(), 1);
  await page.locator("[data-do=own-undo]").click();
  assert.equal(await page.locator(".own-lessons [data-lesson]").count(), 2);
});

test("a worker checks a lesson that is open already, and shows a slow check's progress", async (t) => {
  const page = await open(t, { tools: false });
  const flaws = page.locator(".flaws");
  await choose(page, file(LESSON.replace("exchange S1 S2", "drop S1 S2")));
  await sheet(page).waitFor();
  await flaws.getByText("my-vote.md:12: This solution does not reach the goal on line 11").waitFor({ timeout: 30_000 });
  await choose(page, file("x".repeat(200_000), "long.md"));
  await flaws.getByText("the maximum is 100,000").waitFor();
  await choose(page, file(readFileSync(new URL("../data/slow_lesson.md", import.meta.url), "utf8"), "slow.md"));
  await page.getByRole("progressbar", { name: "can take minutes" }).waitFor({ timeout: 30_000 });
});

test("a lesson is shared as a link and as a file", async (t) => {
  const page = await open(t, { tools: false });
  await choose(page, file(`${LESSON}\n---\n\nThat was all.\n`));
  await sheet(page).waitFor();
  await learn(page);
  await page.locator("[data-do=own-share]").click();
  const link = await page.locator(".own-share").getByRole("textbox").inputValue();
  assert.match(link, /\?lesson=shared#l1\.[\w-]+$/);
  const address = new URL(link);
  const other = await open(t, { query: `${address.search}&step=2${address.hash}` });
  await sheet(other).getByText("That was all.").waitFor();
  const [download] = await Promise.all([page.waitForEvent("download"), page.locator("[data-do=own-save]").click()]);
  assert.equal(download.suggestedFilename(), "my-vote.md");
  assert.match(readFileSync(await download.path(), "utf8"), /^# My vote\n/);
});

/** Presses a server's button. */
async function onServer(page, server, act) {
  await page.keyboard.press(server.slice(1));
  await page.locator(`.details [data-do=${act}]`).first().click();
}

const deliver = (page, from, to) => solve(page, { buttons: [] }, [`deliver ${from} ${to}`]);

const studio = (page) => page.locator(".studio");
const press = (page, name) => studio(page).locator(`[data-do=${name}]`).first().click();
/** Waits until that part of the list is what is to do now. */
const now = (page, part) => studio(page).locator(`[data-state=now][data-part=${part}]`).waitFor();

/** Fills a field in, and leaves it. */
async function fill(page, name, text) {
  await studio(page).locator(`[name=${name}]`).fill(text);
  await studio(page).locator(`[name=${name}]`).blur();
}

/** Records a lesson: S1 is to be elected while S3 is down. */
async function record(page) {
  await learn(page);
  await page.locator("[data-do=for-teachers]").click();
  await page.locator("[data-do=studio]").click();
  await now(page, "turn");
  await page.locator("[data-do=manual]").first().click();
  await onServer(page, "S3", "crash");
  await press(page, "studio-turn");
  await now(page, "solution");
  await press(page, "studio-goal");
  await page.getByText("Nothing that can serve as a goal has happened since the student's turn began").waitFor();
  await onServer(page, "S1", "fire");
  await deliver(page, "S1", "S2");
  await deliver(page, "S2", "S1");
  await press(page, "studio-goal");
  const goals = await studio(page).locator("[data-goal]").evaluateAll((all) => all.map((one) => one.dataset.goal));
  assert.equal(goals[0], "role(S1) = leader");
  assert.ok(goals.length >= 2, goals.join("; "));
  await now(page, "title");
  await fill(page, "title", "Two of three");
  await fill(page, "task", "S3 is down.\nMake S1 the leader.");
  // All that a lesson needs is there.
  await studio(page).locator("[data-state=now]").waitFor({ state: "detached" });
}

test("a lesson is recorded by playing it; the checker finds it good, and a learner can solve it", async (t) => {
  const page = await open(t, { query: "?servers=3&seed=3", reducedMotion: true });
  await record(page);
  await studio(page).locator("[data-part=goals] .field").first().fill("S1 leads with two votes");
  await fill(page, "hint", "Two of three are enough.");
  await press(page, "studio-back");
  await onServer(page, "S2", "fire");
  await deliver(page, "S2", "S1");
  await deliver(page, "S1", "S2");
  await press(page, "studio-wrong");
  await fill(page, "reply", "That is S2.");
  await studio(page).locator("[name=challenge]").check();
  await page.reload();
  await studio(page).locator("[data-part=reply][data-state=done]").waitFor();
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, "studio-save")]);
  const text = readFileSync(await download.path(), "utf8");
  assert.match(text, /^# Two of three\nminutes: 5\npar: 2 or fewer\n/);
  assert.match(text, /^goal: S1 leads with two votes :: role\(S1\) = leader$/m);
  if (process.env.KEEP_LESSON) await download.saveAs(process.env.KEEP_LESSON);
  const checked = page.waitForEvent("worker");
  await press(page, "studio-try");
  await checked;
  await sheet(page).getByRole("heading", { name: "Two of three" }).waitFor();
  await solve(page, { buttons: [] }, ["timeout S1", "exchange S1 S2"]);
  await sheet(page).locator("[data-reached=true]").waitFor();
  await workersGone(page);
  await drawn(page);
  assert.equal(await page.locator(".flaws").count(), 0, "the worker finds nothing wrong");
  await page.locator("[data-do=explore]").click();
  await studio(page).waitFor();
});

test("an author is offered a shorter solution, and learns when there is none", async (t) => {
  const page = await open(t, { query: "?servers=3&seed=3", reducedMotion: true });
  await call(page, "load", { ...(await call(page, "recording")), actions: [], end: { atUs: 0, k: 0 } });
  await call(page, "act", { manual: { on: true } });
  await learn(page);
  await page.locator("[data-do=for-teachers]").click();
  await page.locator("[data-do=studio]").click();
  await press(page, "studio-turn");
  await call(page, "seek", "start");
  await press(page, "studio-goal");
  await page.getByText("This run does not continue from the point where the student begins.").first().waitFor();
  await press(page, "studio-back");
  // S3's timeout is not needed.
  for (const server of ["S3", "S1"]) await call(page, "act", { fire: { server, timer: "election" } });
  await deliver(page, "S1", "S2");
  await deliver(page, "S2", "S1");
  await press(page, "studio-goal");
  await fill(page, "title", "A detour");
  await fill(page, "task", "Make S1 the leader.");

  const status = studio(page).locator(".challenge [role=status]");
  // The worker loads only after the test has seen the search begin.
  let see;
  const seen = new Promise((done) => (see = done));
  await page.route(/worker(-\w+)?\.js/, (route) => seen.then(() => route.continue()));
  await press(page, "studio-search");
  await status.getByText("0 states searched").waitFor();
  see();
  await status.getByText("2 moves are enough.").waitFor();
  const take = status.getByRole("button", { name: "Use that solution" });
  await take.click();
  await take.click();
  await page.getByText("In this lesson, that solution either misses a goal or is no shorter than yours.").first().waitFor();
  await page.reload();
  await press(page, "studio-search");
  await status.getByText("No shorter solution was found.").waitFor();
});

test("recording a lesson leaves the stage in sight, and everyone can do it", async (t) => {
  for (const size of withLong([SIZES.phone], [SIZES.wide])) {
    const page = await open(t, { size, query: "?servers=3&seed=3" });
    await learn(page);
    await page.locator(".own-lessons").waitFor();
    await accessibleInBothThemes(page, ".own-lessons");
    await page.locator("[data-do=for-teachers]").click();
    await page.locator("[data-do=studio]").click();
    await studio(page).waitFor();
    const [panel, stage] = [await studio(page).boundingBox(), await page.locator(".stage").first().boundingBox()];
    const apart = panel.x >= stage.x + stage.width - 1 || panel.y >= stage.y + stage.height - 1;
    assert.ok(apart, JSON.stringify({ panel, stage }));
    await accessibleInBothThemes(page, ".studio");
    assert.ok((await call(page, "state")).servers.length === 3);
  }
});

test("a handout begins where the teacher says, and prints as two pages", async (t) => {
  const page = await open(t, { query: "?seed=7&workload=300" });
  await pauseAt(page, 800);
  await showPanel(page, "Runs");
  await page.locator("[data-do=export]").click();
  await page.locator("[data-do=handout]").click();
  const preview = page.locator(".handout-preview");
  await preview.locator(".figure").first().waitFor();
  await page.locator("[name=handout-from]").fill("0");
  await page.locator("[name=handout-from]").blur();
  await preview.getByText("The cluster at 0").first().waitFor();
  // What paper gets: two pages, and nothing of the page around it.
  await page.evaluate(() => (window.print = () => (window.printed = true)));
  await page.locator("[data-do=handout-print]").click();
  assert.ok(await page.evaluate(() => window.printed));
  const pdf = (await page.pdf({ preferCSSPageSize: true })).toString("latin1");
  assert.equal(pdf.match(/\/Type\s*\/Page\b/g).length, 2);
  await page.emulateMedia({ media: "print" });
  assert.equal(await page.locator("#app").isVisible(), false);
});
