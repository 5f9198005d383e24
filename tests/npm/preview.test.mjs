// `wavetank serve` on a course's folder, in a browser.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { atStep, card, press } from "../page/course.mjs";
import { launch, poll, started } from "../page/lib.mjs";
import { PACKAGE, read } from "./lib.mjs";
import { workplace } from "./outside.mjs";

const MAIN = join(PACKAGE, "program/main.js");
const QUIZ = read("tests/stored/0.2/course/week1.md");
const notes = (text) => `# Notes\nformat: 2\nminutes: 1\n\nFirst.\n\n\`\`\`start\nservers 3\n\`\`\`\n\n---\n\n${text}\n\n---\n\nLast.\n`;
const BROKEN = notes("Broken.").replace("servers 3", "servers many");

const place = workplace();
let browser;
before(async () => {
  browser = await launch();
});
after(async () => {
  await browser?.close();
  place.remove();
});

const rename = (from, to) => renameSync(join(place.folder, from), join(place.folder, to));

/** `stop` ends the server, and returns what it has written to standard error. */
async function serve(t, folder, port = "0") {
  const child = spawn(process.execPath, [MAIN, "serve", folder, "--port", port], { cwd: place.folder });
  const messages = child.stderr.setEncoding("utf8").toArray();
  const closed = once(child, "close");
  const stop = async () => {
    child.kill();
    await closed;
    return (await messages).join("");
  };
  t.after(stop);
  const [printed] = await Promise.race([once(child.stdout, "data"), closed]);
  const [url] = /http:\/\/127\.0\.0\.1:\d+\//.exec(String(printed)) ?? assert.fail(await stop());
  return { url, stop };
}

async function open(t, url) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  t.after(() => page.close());
  await page.goto(url);
  return page;
}

test("each saved change shows at the same step, also where a published site has left its service worker", async (t) => {
  place.write("c/course.md", "- notes.md\n- quiz.md (assignment)\n");
  place.write("c/notes.md", notes("Published."));
  place.write("c/quiz.md", QUIZ);
  place.write("c/marks.csv", "private");
  place.must(`node "${MAIN}" course c`);
  const site = await serve(t, "site");
  const page = await open(t, `${site.url}?lesson=course/notes.md`);
  await press(page, "lesson-next");
  await page.waitForFunction(() => navigator.serviceWorker.controller, null, { timeout: 120_000 });
  await site.stop();
  // A browser does not replace a worker while it is busy, as with a slow download.
  await page.context().serviceWorkers()[0].evaluate(() => addEventListener("message", (event) => event.waitUntil(new Promise(() => {}))));
  // However busy this machine is, the worker waits for the preview.
  await page.context().serviceWorkers()[0].evaluate(() => void (globalThis.setTimeout = () => {}));
  await page.evaluate(() => navigator.serviceWorker.controller.postMessage("stay busy", []));

  const { url, stop } = await serve(t, "c", new URL(site.url).port);
  await page.reload();
  await card(page).getByText("Published.").waitFor();
  await poll(page, async () => !(await navigator.serviceWorker.getRegistration()));
  place.write("c/notes.md", notes("Saved in place."));
  await card(page).getByText("Saved in place.").waitFor();

  const messages = page.locator(".preview-messages");
  place.write("c/notes.md", BROKEN);
  await messages.getByText(/notes\.md:8: /).waitFor();
  await card(page).getByText("Saved in place.").waitFor();

  place.write("c/notes.md", notes("Half done.\n\nask: Which?\n- [ ] a\n- [ ] b"));
  await card(page).getByText("Half done.").waitFor();
  await messages.getByText(/No answer to this question is right/).waitFor();

  rename("c/course.md", "c/course.md~");
  await messages.getByText(/There is no file .*course\.md/).waitFor();
  assert.match(await (await fetch(`${url}course/quiz.md`)).text(), /^assignment: /m);
  place.write("c/course.md", "- notes.md\n## Homework (assignment)\n- quiz.md\n");
  await messages.getByText(/course\.md:2: This marker/).waitFor();

  rename("c/course.md~", "c/course.md");
  place.write("c/notes.tmp", notes("Saved by renaming."));
  rename("c/notes.tmp", "c/notes.md");
  await card(page).getByText("Saved by renaming.").waitFor();
  await atStep(page, 2);
  await messages.waitFor({ state: "hidden" });

  for (const path of ["marks.csv", "course/marks.csv", "course/course.md"]) assert.equal((await fetch(url + path)).status, 404);
  assert.deepEqual(readdirSync(join(place.folder, "c")).toSorted(), ["course.md", "marks.csv", "notes.md", "quiz.md"]);
  assert.match(await stop(), /notes\.md:8: [^]*c: good\n$/);
  await messages.getByText("The preview has stopped.").waitFor();
});

test("a lesson that is broken from the start opens once it is mended", async (t) => {
  place.write("new/course.md", "- w/notes.md\n");
  place.write("new/w/notes.md", BROKEN);
  const { url } = await serve(t, "new");
  const page = await open(t, `${url}?lesson=course/w/notes.md&step=2`);
  await page.getByText(/notes\.md:8: /).waitFor();
  await page.getByText(/Could not fetch/).first().waitFor();
  place.write("new/w/notes.md", notes("Elect S1.\n\ngoal: S1 leads"));
  assert.equal(await page.locator(".preview-messages a").getAttribute("href"), "manual/goals.html");
  place.write("new/w/notes.md", notes("Mended."));
  await card(page).getByText("Mended.").waitFor();
});

test("the map has the week of docs/teaching.md, with its texts in place and its links", async (t) => {
  place.write("week/course.md", /## A week in `course.md`\n+```markdown\n([^]*?)```/.exec(read("docs/teaching.md"))[1]);
  place.write("week/quiz.md", QUIZ);
  place.write("week/partition.wavetank.json", read("static/broken/oneVotePerTerm.json"));
  for (const name of ["syllabus.pdf", "slides.pdf"]) place.write(`week/${name}`, name);
  const { url } = await serve(t, "week");
  const { flaws, notes: warnings } = await (await fetch(`${url}preview.json`)).json();
  assert.deepEqual([...flaws, ...warnings], []);

  const page = await open(t, url);
  const link = (name) => page.getByRole("link", { name });
  await link("Slides").waitFor();
  const [week, next] = await page.locator(".chapter").allInnerTexts();
  assert.match(week, /^Week 5: Raft\s+Before Tuesday[^]*A link\s+section 5\s+Slides\s+A file[^]*An example[^]*A cluster to try out[^]*due on Friday at 17:00\.[^]*Lab 1/);
  assert.match(next, /^Week 6: Review\s+No lecture/);
  const addresses = await Promise.all(["syllabus", "The Raft paper", "Slides", "Figure 8", "Seven servers", "the quiz"].map((name) => link(name).getAttribute("href")));
  assert.deepEqual(addresses, ["course/syllabus.pdf", "https://raft.github.io/raft.pdf", "course/slides.pdf", "?show=figure-8", "?servers=7", "?lesson=course/quiz.md"]);
  assert.equal((await fetch(`${url}course/slides.pdf`)).headers.get("content-type"), "application/pdf");

  await page.goto(url + (await link("the partition").getAttribute("href")));
  await started(page);
  assert.deepEqual(await page.evaluate(() => window.wavetank.recording().setup.rulesOff), ["oneVotePerTerm"]);
});
