// What teachers use on the page: the answer sheet, handouts in manual mode, one link's latency, and the dialog for grades.

import assert from "node:assert/strict";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { SIZES, call, file, harness, showPanel, workersGone } from "./lib.mjs";

const { open } = harness();

const typed = (name) => fileURLToPath(new URL(`../foreign/made/typed/${name}`, import.meta.url));
const FIGURE_7 = "leader 1 1 1 4 4 5 5 6 6 6\n(a) 1 1 1 4 4 5 5 6 6\n(b) 1 1 1 4\n(c) 1 1 1 4 4 5 5 6 6 6 6\n(d) 1 1 1 4 4 5 5 6 6 6 7 7\n(e) 1 1 1 4 4 4 4\n(f) 1 1 1 2 2 2 3 3 3 3 3";

const pages = async (page) => (await page.pdf({ preferCSSPageSize: true })).toString("latin1").match(/\/Type\s*\/Page\b/g).length;

test("pasted logs open paused with their answers, which have a link and print as an exercise and a key", async (t) => {
  const page = await open(t, { playing: true });
  await showPanel(page, "State");
  await page.locator("[name=open-state]").fill(`Figure 7\n${FIGURE_7}`);
  await page.keyboard.press("Enter");
  const sheet = page.locator(".answer-sheet");
  await sheet.getByText("(a) can win, with the votes of (a), (b), (e) and (f).").waitFor();
  assert.match(await sheet.locator("ul").first().innerText(), /\(b\): follower, log 1 1 1 4\..*Line 1, ‘Figure 7’, was skipped/s);
  await sheet.getByText("Term 7, entries 11–12, on (d): open.").waitFor();
  assert.equal((await call(page, "state")).nowUs, 0);
  await workersGone(page);
  const phone = await open(t, { query: new URL(await sheet.getByLabel("Link").inputValue()).search, size: SIZES.phone, tools: false });
  await phone.locator(".answer-sheet").waitFor();
  assert.deepEqual(await phone.locator(".answer-sheet li").allTextContents(), await sheet.locator("li").allTextContents());
  await page.evaluate(() => (window.print = () => {}));
  await sheet.locator("[data-do=sheet-print]").click();
  const [exercise, key] = await page.locator(".paper .paper-page").allTextContents();
  assert.deepEqual([exercise, key].map((text) => /\(a\) can win/.test(text)), [false, true]);
  assert.ok((await pages(page)) >= 2);
  await page.locator(".paper").waitFor({ state: "detached" });
});

test("the handout of a step of Figure 8 has that step's actions in words, one column for each", async (t) => {
  const page = await open(t, { query: "?show=figure-8&step=3" });
  await page.getByText("step 3 of 5").waitFor();
  await file(page, "Export");
  await page.locator("[data-do=handout]").click();
  const sheet = page.locator(".handout-preview .paper-page").first();
  await sheet.getByText("The cluster before step 1").waitFor();
  await sheet.getByText(/ votedFor: S1 → /).waitFor();
  const steps = await sheet.locator("ol li").allTextContents();
  assert.ok(steps.some((step) => /^S3 receives AppendEntries from S1: term 4, .*prevLogIndex 1/.test(step)), steps.join("\n"));
  const [from, to] = await page.locator("[name=handout-from]").evaluate((field) => [Number(field.value), Number(field.max)]);
  assert.ok(from > 0 && steps.length === to - from, `${from}, ${to}, ${steps.length}`);
  assert.doesNotMatch(await sheet.textContent(), /0\.00\sms/);
});

test("the handout of a quiet stretch shows its heartbeats", async (t) => {
  const page = await open(t, { query: "?seed=7" });
  await call(page, "pause");
  await call(page, "runFor", 3000);
  await file(page, "Export");
  await page.locator("[data-do=handout]").click();
  assert.match(await page.locator(".handout-preview .figure").last().textContent(), /heartbeat/);
});

test("one link is slowed down in its details and in the console", async (t) => {
  const page = await open(t, { query: "?seed=7&servers=3" });
  const links = async () => (await call(page, "recording")).actions.map(({ action: { setLink } }) => `${setLink.from}>${setLink.to} ${setLink.link.latency.maxUs}`);
  await call(page, "pause");
  await page.locator("[data-link=S1-S2]").dispatchEvent("click");
  await page.locator("[name=link-latency]").first().fill("20-40");
  await page.keyboard.press("Tab");
  await showPanel(page, "Console");
  await page.locator(".console input").fill("latency S2 S3 25ms");
  await page.keyboard.press("Enter");
  await page.locator(".console").getByText(/Messages from S3 to S2 now take 25\sms/).waitFor();
  assert.deepEqual(await links(), ["S1>S2 40000", "S2>S3 25000", "S3>S2 25000"]);
});

test("a chosen folder is graded, first against a built-in lesson and then against the teacher's file", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "wavetank-class-"));
  t.after(() => rmSync(folder, { recursive: true }));
  for (const student of ["Ada", "Bob"]) {
    mkdirSync(join(folder, student));
    cpSync(typed("export.json"), join(folder, student, "wavetank-lessons.json"));
  }
  const page = await open(t, { tools: false });
  await page.locator("[data-do=show-lessons]").click();
  await page.locator("[data-do=for-teachers]").click();
  await page.locator("[data-do=grades]").click();
  await page.locator("[name=grade-folder]").setInputFiles(folder);
  await page.getByText("The lesson is missing. Students' files so far: 2.").waitFor();
  await page.locator("[name=grade-lesson]").selectOption("votes");
  await page.getByText("Graded: 0 of 2.").waitFor();
  await page.locator("[name=grade-files]").setInputFiles(typed("week5.md"));
  await page.getByText("Graded: 2 of 2.").waitFor();
  assert.match(await page.locator(".grades tr").last().textContent(), /\/Bob\/wavetank-lessons211$/);
  await workersGone(page);
});

test("the grading dialog accounts for every file of a dropped course", async (t) => {
  const folder = join(mkdtempSync(join(tmpdir(), "wavetank-course-")), "course");
  t.after(() => rmSync(join(folder, ".."), { recursive: true }));
  for (const name of ["in", ".git"]) mkdirSync(join(folder, name), { recursive: true });
  writeFileSync(join(folder, "course.md"), "- week5.md (assignment)\n## Lab (assignment)\n- ?write");
  cpSync(typed("week5.md"), join(folder, "week5.md"));
  cpSync(typed("export.json"), join(folder, "in/ada.json"));
  writeFileSync(join(folder, "in/bob.py"), "class Server: pass");

  const page = await open(t, { tools: false });
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [folder], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"]) await session.send("Input.dispatchDragEvent", { type, x: 200, y: 200, data });
  const dialog = page.locator(".grades");
  await dialog.locator(".grades-table").waitFor();
  assert.deepEqual(await dialog.locator("details li").allTextContents(), ["course/course.md", "course/week5.md"]);
  const shown = await dialog.innerText();
  for (const part of [/ada/, /bob/, /‘course\/\.git’ was not added/, /Line 2 of course\.md gives no column/]) assert.match(shown, part);
  await workersGone(page);
});

test("a lesson is shared without its solutions, and one on another site is refused", async (t) => {
  const page = await open(t, { tools: false });
  await page.locator("#open-files").setInputFiles(typed("exam.md"));
  await page.locator(".lesson [data-choice]").first().waitFor();
  await page.locator("[data-do=show-lessons]").click();
  await page.locator("[data-do=own-share]").click();
  const link = page.locator(".own-share .share-link input");
  const whole = await link.inputValue();
  await page.locator("[name=no-solutions]").check();
  await page.waitForFunction((before) => ![before, undefined].includes(document.querySelector(".own-share .share-link input")?.value), whole);
  const { search, hash } = new URL(await link.inputValue());
  const student = await open(t, { query: search + hash, tools: false });
  await student.locator('[data-choice="1"]').click();
  await student.locator("[data-do=lesson-answer]").click();
  await student.getByText("Your answer is saved.").waitFor();
  const elsewhere = await open(t, { query: "?lesson=//127.0.0.1/week5.md", tools: false });
  await elsewhere.getByText("A lesson has to be on the same site").waitFor();
});
