// Follows pages of the manual in an empty folder: each command works, and prints what the page shows below it.
// teaching.test.mjs follows all of the guide to courses, and tests/page/explore_guide.test.mjs the guide to the page.
// .github/workflows/systems.yml runs this file on Windows and macOS too.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { delimiter, dirname, join, resolve } from "node:path";
import { test } from "node:test";
import { PYTHON, applyEdit, assertShows, readBlocks } from "../page/guide.mjs";
import { ROOT } from "./lib.mjs";
import { pack, workplace } from "./outside.mjs";

/** The exit code of each command on a page. */
const EXIT_CODES = {
  "first-server": [0, 1, 0],
  "first-lesson": [0],
  "first-course": [0],
  "real-cluster": [0, 1, 0],
  experiments: [0],
  states: [0, 1],
  "command-line": [1, 0, 1],
  results: [0],
  goals: [0],
  options: [0],
  formats: [0, 0],
  "broken-rules": [1],
};

/** Other tests run the commands that install a program or need a browser. */
const LEFT_OUT = /^(cargo install|npm install|npx wavetank( serve| grade|$))/;

process.env.PATH = dirname(resolve(process.env.WAVETANK_PROGRAM)) + delimiter + process.env.PATH;
process.env.npm_config_offline = "true";

/** A folder with the manual's downloads. Its name has a space and is not ASCII. */
function prepare(t) {
  const place = workplace({ withRust: true, name: "José Li" });
  t.after(() => place.remove());
  place.must(`${PYTHON} -m zipfile -e "${join(ROOT, "docs/examples/etcd.zip")}" .`);
  return place;
}

function installPackage(place) {
  pack(place);
  place.must("npm install --no-audit --prefix . ./wavetank.tgz");
}

/** Runs a block's commands one by one, and returns their results. */
function runCommands(place, text) {
  const lines = text.trim().split("\n").filter((line) => !LEFT_OUT.test(line));
  if (lines.some((line) => line.startsWith("npx "))) installPackage(place);
  return lines.map((line) => {
    assert.doesNotMatch(line, /'/, "cmd.exe has no single quotes");
    return place.run(`${line.replace("python3", PYTHON)} 2>&1`);
  });
}

const joinOutput = (results) => results.map(({ stdout }) => stdout).join("");

for (const [name, codes] of Object.entries(EXIT_CODES)) {
  test(`the commands of docs/${name}.md print what it shows`, (t) => {
    const place = prepare(t);
    const results = [];
    for (const block of readBlocks(name)) {
      if (block.file) place.write(block.file, block.text);
      else if (block.language === "python") place.write("server.py", applyEdit(readFileSync(join(place.folder, "server.py"), "utf8"), block));
      else if (block.language === "sh") results.push(runCommands(place, block.text));
      else if (block.language === "text" && block.lead === "```" && results.at(-1).length > 0) assertShows(joinOutput(results.at(-1)), block.text);
    }
    assert.deepEqual(results.flat().map(({ status }) => status), codes, joinOutput(results.flat()));
  });
}

test("a pattern names several files", (t) => {
  const place = prepare(t);
  const lesson = readBlocks("first-lesson").find(({ file }) => file);
  for (const name of ["week1.md", "week2.md"]) place.write(join("my-course", name), lesson.text);
  assertShows(place.must(`wavetank lesson check ${join("my-course", "*.md")}`), "week1.md…week2.md");
});

test("the commands that the program prints work in the system's shell", (t) => {
  const place = prepare(t);
  const [advice] = /wavetank test .*/.exec(place.must('wavetank new python "my raft"'));
  // The kit ignores this folder. Its quotes and its last backslash need escapes.
  const verdict = place.run(String.raw`${advice} --dir "a \"b\" c\\"`).stdout;
  assert.match(verdict, /adoptHigherTerm/);
  const [, repeat] = /^Repeat: (.*)/m.exec(verdict);
  assert.equal(place.run(repeat).stdout, verdict);
});
