// One course from its folder to its marks: a quiz, an experiment and code, handed in by three students.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { atStep, card, press } from "../page/course.mjs";
import { launch, started } from "../page/lib.mjs";
import { serve } from "../page/serve.mjs";
import { SOLUTIONS, control, editor, enter, patch, truncating } from "../page/write.mjs";
import { linkPackage } from "./lib.mjs";
import { workplace } from "./outside.mjs";
import { readSheet, zip } from "./zip.mjs";

const PROGRAM = "node node_modules/wavetank/program/main.js";
const START = "```start\nservers 3\nmanual\n```";
const COURSE = {
  "course.md": "# Raft\n- quiz.md (assignment)\n- [Plot](?measure=wan)\n- timeouts.md (assignment)\n- [Lab](?write&stages=3-4) (assignment)\n",
  "quiz.md": `# Quiz\nformat: 2\nminutes: 2\n\nThree servers.\n\n${START}\nask: Are two a majority?\n- [x] Yes\n- [ ] No\npoints: 2\nbecause: Two of three.\n\n---\n
Seven servers.\n\nask: How many may fail?\nnumber: 3\nbecause: Four remain.\n\n---\n\nHand in.\n`,
  "timeouts.md": `# Timeouts\nformat: 2\nminutes: 2\n\nThe leader crashes.\n\n\`\`\`measure\nfailover\ntrials=100\nvary=election=150-155,150-300\n\`\`\`
ask: Which range recovers sooner?\n- [ ] The narrow one :: measured median(1) < median(2)\n- [x] The wide one :: measured median(2) < median(1)
because: Narrow ranges split the vote.\n\n---\n\nHand in.\n`,
};

const SKIPPED = patch(SOLUTIONS.javascript, "run(Server);", "// Wavetank's part for stage 3\nrun(Server);");
/** `choices` are given in turn, by changing the answer. `stages` are those that the code passes by itself. */
const STUDENTS = [
  { name: "ada", id: 101, choices: [2, 1], number: 3, range: 2, code: truncating("javascript"), stages: [3] },
  { name: "bo", id: 102, choices: [1, 2], number: 3, code: SKIPPED, stages: [4] },
  { name: "cy", id: 103, choices: [1], range: 1, code: SOLUTIONS.javascript, stages: [3, 4] },
];

function expectMarks({ choices, number, range, stages }) {
  const quiz = 2 * Number(choices.at(-1) === 1) + Number(number === 3);
  return [quiz, range === undefined ? "" : Number(range === 2), stages.length];
}

async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent("download"), control(page, name).click()]);
  return readFileSync(await file.path());
}

/**
 * Hands in under a name, and checks that the file is named after the assignment.
 * @param {import("playwright-core").Page} page
 * @param {string} name
 * @param {string} assignment
 */
async function handIn(page, name, assignment) {
  await page.locator("[name=student]").fill(name);
  const [file, bytes] = await Promise.all([page.waitForEvent("download"), download(page, "hand-in")]);
  assert.equal(file.suggestedFilename(), `wavetank-${name}-${assignment}.json`);
  return bytes;
}

async function doCourse(page, { name, choices, number, range, code }) {
  await page.locator('[data-lesson="course/quiz.md"]').click();
  for (const [nth, choice] of choices.entries()) {
    if (nth > 0) await press(page, "lesson-change");
    await card(page).locator(`[data-choice="${choice}"]`).click();
  }
  await press(page, "lesson-next");
  await atStep(page, 2);
  if (number) await page.locator("[name=answer]").fill(String(number));
  await press(page, "lesson-next");
  await page.locator(`[data-missing="${number ? 0 : 1}"]`).waitFor();
  await handIn(page, name, "quiz");

  await control(page, "show-lessons").click();
  if (range) {
    await page.locator('[data-lesson="course/timeouts.md"]').click();
    await card(page).locator(`[data-choice="${range}"]`).click();
    await page.locator(".plot").waitFor();
    await control(page, "show-lessons").click();
  }

  await control(page, "course-code").click();
  await editor(page).waitFor();
  await enter(page, code);
  await page.locator(".write-hand-in summary").click();
  return handIn(page, name, "stages-3-4");
}

test("the exported marks of a course are those that its students earned", async (t) => {
  const place = workplace();
  t.after(() => place.remove());
  linkPackage(place.folder);
  for (const [name, text] of Object.entries(COURSE)) place.write(`raft/${name}`, text);
  place.must(`${PROGRAM} course raft`);

  const server = await serve(join(place.folder, "site"), { base: "/ds/", compress: false, unpack: true });
  const browser = await launch();
  t.after(() => browser.close().then(() => server.close()));
  const visit = async (query) => {
    const page = await browser.newPage({ serviceWorkers: "block", viewport: { width: 1440, height: 900 } });
    // Python would take longer to start than all the rest.
    await page.addInitScript(() => window === window.top && (localStorage["wavetank.write.language"] = "javascript"));
    await page.goto(server.url + query);
    await started(page);
    return page;
  };

  const files = {};
  for (const student of STUDENTS) {
    const page = await visit("?utm_source=mail");
    files[`${student.name}_${student.id}_9${student.id}_work.json`] = await doCourse(page, student);
    await page.close();
  }
  // A second server, which fails at once, costs nothing.
  files["cy_103_9999_server.mjs"] = "// Later.";
  place.write("class.zip", zip({ "on time.zip": zip(files) }));

  const page = await visit("?grade");
  await page.locator("[name=grade-folder]").setInputFiles(join(place.folder, "raft"));
  await page.getByText("The assignment is loaded.").waitFor();
  await page.locator("[name=grade-files]").setInputFiles(join(place.folder, "class.zip"));
  await control(page, "grade-servers").click();
  await page.getByText("Graded: 3 of 3.").waitFor({ timeout: 120_000 });

  const lines = (count) => STUDENTS.map((it) => [it.name, it.id, "", ...expectMarks(it).slice(0, count)].join(",")).join("\n");
  assert.equal(String(await download(page, "grades-platform")), `Student,ID,Section,Quiz,Timeouts,Lab\nPoints Possible,,,3,1,2\n${lines(3)}\n`);
  await page.getByText("bo (102) has not begun Timeouts.").waitFor();
  assert.match(readSheet(await download(page, "grades-save")), />Lab \(of 2\)</);

  await page.getByText("the whole course is graded").waitFor();
  await page.getByRole("checkbox", { name: "Lab" }).check();
  await page.getByText("0 of 4 done.").waitFor();
  await control(page, "grade-servers").click();
  await page.getByText("Graded: 3 of 3.").waitFor({ timeout: 120_000 });
  assert.equal(String(await download(page, "grades-platform")), "Student,ID,Section,Lab\nPoints Possible,,,2\nada,101,,1\nbo,102,,1\ncy,103,,2\n");
  assert.doesNotMatch(readSheet(await download(page, "grades-save")), /Quiz/);

  const { status, stdout, stderr } = place.run(`${PROGRAM} grade class.zip --assignment raft --format canvas`);
  assert.deepEqual([status, stdout], [0, `Student,ID,Section,Quiz,Timeouts\nPoints Possible,,,3,1\n${lines(2)}\n`]);
  assert.match(stderr, /whole course[^]*Lab has no column/);

  const only = place.run(`${PROGRAM} grade class.zip --assignment raft --only raft/quiz.md --only Quiz --format canvas --out quiz.csv`);
  assert.deepEqual([only.status, only.stdout], [0, ""]);
  assert.equal(readFileSync(join(place.folder, "quiz.csv"), "utf8"), `Student,ID,Section,Quiz\nPoints Possible,,,3\n${lines(1)}\n`);
});
