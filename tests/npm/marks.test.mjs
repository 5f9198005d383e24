// Random courses and classes, through the package's program: each mark is the student's own, and no key is published.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { linkPackage } from "./lib.mjs";
import { workplace } from "./outside.mjs";
import { readSheet, zip } from "./zip.mjs";

const PROGRAM = "node node_modules/wavetank/program/main.js";
const place = workplace();
before(() => {
  linkPackage(place.folder);
});
after(() => place.remove());

/** A function that draws a whole number below its argument. */
function dice(seed) {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0;
    return (state >>> 16) % below;
  };
}

const REASONS = ["SECRET.", "Two.\n- SECRET\n- SECRET", "One.\n\nSECRET paragraph.", "Wrapped\nSECRET.", "See.\n\n![SECRET](SECRET.svg)"];

/** All quizzes have one shape, and so one students' version. */
function quiz(key, reason) {
  const choices = [0, 1, 2].map((choice) => `- [${choice === key ? "x" : " "}] Answer ${choice}\n  > SECRET reply`);
  return `# Quiz\nformat: 2\nminutes: 2\n\nThree servers. <!-- SECRET -->\n\n\`\`\`start\nservers 3\nmanual\n\`\`\`\nask: Which?\n${choices.join("\n")}\nbecause: ${reason}\n\n---\n\nDone.\n`;
}

for (const seed of process.env.WAVETANK_LONG ? [1, 2, 3, 4] : [1, 2]) {
  test(`course and class ${seed}: each mark is that of the student's own answer to that lesson, and no key is in the site`, () => {
    const draw = dice(seed);
    const form = (text) => text.normalize(draw(2) ? "NFC" : "NFD");
    const all = ["", "week1/", "week2/", "week1/week2/", "Révision/"].flatMap((folder) => ["quiz.md", "Übung.md"].map((name) => folder + name));
    const lessons = all.filter(() => draw(3) > 0).map((path) => ({ path, file: form(path), listed: form(path), key: draw(3) }));
    // A folder has one spelling on a disk.
    for (const lesson of lessons) lesson.file = lesson.file.replace("Révision".normalize("NFD"), "Révision");
    for (const { file, key } of lessons) {
      place.write(`c${seed}/${file}`, quiz(key, REASONS[draw(REASONS.length)]));
      place.write(`c${seed}/${file.replace(/[^/]*$/, "SECRET.svg")}`, "<svg/>");
    }
    place.write(`c${seed}/course.md`, `# Course\n${lessons.map(({ listed }) => `- ${listed} (assignment)\n`).join("")}`);
    assert.doesNotMatch(place.must(`${PROGRAM} course c${seed} --out s${seed}`), /with their solutions/);
    const site = join(place.folder, `s${seed}/course`);
    const published = readdirSync(site, { recursive: true }).filter((name) => /\.\w+$/.test(name));
    assert.equal(published.length, lessons.length);
    for (const name of published) assert.doesNotMatch(readFileSync(join(site, name), "utf8"), /SECRET|\[x\]|because/, name);

    const version = /assignment: (\w+)/.exec(readFileSync(join(site, published[0]), "utf8"))[1];
    const students = Array.from({ length: 8 }, () => lessons.map(() => draw(4) - 1));
    const work = (answers) => {
      const done = lessons.map(({ listed }, at) => ({ lesson: `course/${listed}@${version}`, answers: [[0, { chosen: answers[at], right: 0 }]] }));
      return JSON.stringify({ lessons: done.filter((_, at) => answers[at] >= 0) });
    };
    place.write(`class${seed}.zip`, zip(Object.fromEntries(students.map((answers, at) => [`${at}/work.json`, work(answers)]))));
    place.write(`alone${seed}.json`, work(students[0]));
    for (const [at, { file, key, path }] of lessons.entries()) {
      const marks = (input) => {
        const { stdout } = place.run(`${PROGRAM} grade ${input} --assignment "c${seed}/${file}" --format json`);
        return JSON.parse(stdout).files.map((row) => (row.grade ? row.right : null));
      };
      const expected = students.map((answers) => (answers[at] < 0 ? null : Number(answers[at] === key)));
      assert.deepEqual([marks(`class${seed}.zip`), marks(`alone${seed}.json`)], [expected, [expected[0]]], path);
    }
  });
}

test("a marker without effect is refused at its line, one that is plainly meant counts, and lessons with solutions are listed", () => {
  place.write("m/a.md", quiz(0, "So."));
  const course = (outline) => {
    place.write("m/course.md", outline);
    return place.run(`${PROGRAM} course m --out m-site`);
  };
  for (const [line, outline] of [
    [2, "# C\n## Homework (assignment)\n- a.md\n"],
    [3, "# C\n- [Quiz](a.md)\n(assignment)\n"],
  ]) {
    const { status, stderr } = course(outline);
    assert.deepEqual([status, stderr.includes(`course.md:${line}: This marker has no effect`)], [1, true], outline);
  }
  for (const outline of ["- a.md\n  [Assignment]\n", "- [Quiz (assigment)](a.md)\n", "- a.md （assignment）\n", "## Week 1 (Assignment, due Friday)\n- a.md\n"]) {
    const { stdout, stderr } = course(outline);
    assert.match(stderr, /course\.md:1: warning: This is taken to mark an assignment/, outline);
    assert.match(stdout, /1 without solutions/, outline);
  }
  assert.match(course("# C\n## Assignment\n- [Assignment](a.md)\n").stdout, /Published with their solutions: a\.md\./);
});

test("the package checks, exports and grades, as docs/grading.md says", () => {
  place.write("p/a.md", quiz(1, "So."));
  assert.match(place.must(`${PROGRAM} lesson check p/a.md votes`), /^( {2}.*\n)+p\/a\.md: good\n( {2}.*\n)+votes: good\n$/);
  const partly = place.run(`${PROGRAM} lesson check p/none.md p/a.md nothing`);
  assert.deepEqual([partly.status, partly.stdout.replaceAll(/^ {2}.*\n/gm, "")], [2, "p/a.md: good\n"]);
  assert.match(partly.stderr, /p\/none\.md: .*\nnothing: there is no such file/);
  place.write("p/b.md", quiz(1, "So.\nPoints: 2"));
  assert.equal(place.run(`${PROGRAM} lesson check p/b.md`).status, 1);
  const version = /assignment: (\w+)/.exec(place.must(`${PROGRAM} lesson export p/a.md --no-solutions`))[1];
  place.write("p/in/ada_7_8_work.json", JSON.stringify({ lessons: [{ lesson: `course/a.md@${version}`, answers: [[0, { chosen: 1, right: 0 }]] }] }));
  assert.match(place.must(`${PROGRAM} grade p/in --assignment p/a.md --format canvas --xlsx p/grades.xlsx`), /\nada,7,,1\n$/);
  const workbook = readSheet(readFileSync(join(place.folder, "p/grades.xlsx")));
  for (const cell of [">Points (of 1)<", ">ada_7_8_work<", '<c r="C2"><v>1</v></c>']) assert.ok(workbook.includes(cell), cell);
  assert.match(place.run(`${PROGRAM} grade p/in --assignment votes`).stdout, /the lesson ‘votes’ was not begun/);
  place.write("p/bob_LATE_9_10_work.zip", zip({ "work.json": readFileSync(join(place.folder, "p/in/ada_7_8_work.json")) }));
  assert.match(place.must(`${PROGRAM} grade p/bob_LATE_9_10_work.zip --assignment p/a.md --format canvas`), /\nbob,9,,1\n$/);
  assert.match(place.run(`${PROGRAM} grade p/in --assignment p/a.md --xlsx p/in/ada_7_8_work.json`).stderr, /would overwrite an input/);
  for (const [flags, message] of [["--out p/a.md", /overwrite an input/], ["--out x --xlsx ./x", /two results/], ["--only a", /course's folder/]]) {
    assert.match(place.run(`${PROGRAM} grade p/in --assignment p/a.md ${flags}`).stderr, message);
  }
  const wrong = place.run(`${PROGRAM} grade p/in --assignment p/a.md --format excel`);
  assert.deepEqual([wrong.status, /--format: unknown variant/.test(wrong.stderr)], [2, true]);
  assert.match(place.run(`${PROGRAM} test`).stderr, /belong to the native program/);
});
