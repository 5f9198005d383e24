// One table holds the native program and the package's to "Exit codes" in docs/command-line.md.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { PACKAGE, read } from "./lib.mjs";
import { workplace } from "./outside.mjs";

assert.ok(process.env.WAVETANK_PROGRAM, "set WAVETANK_PROGRAM to the built command line, as `cargo xtask test` does");
const MAIN = join(PACKAGE, "program/main.js");
const PROGRAMS = { native: [resolve(process.env.WAVETANK_PROGRAM)], npm: [process.execPath, MAIN] };

const QUIZ = "# Quiz\nformat: 2\nminutes: 1\n\nLook.\n\n```start\nservers 3\nmanual\n```\nask: Which?\n- [x] This\n- [ ] That\nbecause: So.\n";
const copy = spawnSync(process.execPath, [MAIN, "lesson", "export", "-", "--no-solutions"], { input: QUIZ, encoding: "utf8" });
const [, version] = /assignment: (\w+)/.exec(copy.stdout) ?? assert.fail(copy.stderr);

/** Each case begins with these. They must stay as they are, unless its `files` name them. */
const FILES = {
  "quiz.md": QUIZ,
  "flawed.md": "No title.\n",
  "slow.md": read("tests/data/slow_lesson.md"),
  "long.md": QUIZ + "Text.\n".repeat(20_000),
  "class/ada.json": JSON.stringify({ lessons: [{ lesson: `course/quiz.md@${version}`, answers: [[0, { chosen: 0, right: 0 }]] }] }),
  "idle.json": JSON.stringify({ lessons: [] }),
  "old.csv": "earlier\n",
  "story.txt": "servers 3\nelect S1 by S2\npropose S1 x = 1 to S2 # first\nstatus\nexpect leaders = 1\n",
  "astray.txt": "elect S1 by S2\nexpect leaders = 1\n",
};

const GRADE = "wavetank grade class --assignment quiz.md";
const MARKS = /ada/;
/** Opens descriptor 4 as a pipe whose reader has gone. */
const CLOSED = "mkfifo pipe; exec 3<>pipe 4>pipe 3<&-;";
/** Makes writing fail beyond so many blocks, as on a full disk. */
const full = (blocks) => `ulimit -f ${blocks};`;
/** Makes root respect permissions. */
const AS_USER = process.getuid() === 0 ? "setpriv --bounding-set -dac_override" : "";

/**
 * A name, a shell script, its exit code, and patterns for its output and files. Where the programs were released with
 * different codes, each keeps its own.
 */
const CASES = [
  ["a good lesson", "wavetank lesson check quiz.md", 0, { stdout: /quiz\.md: good/, stderr: /^$/ }],
  ["a mark for everyone", GRADE, 0, { stdout: MARKS }],
  ["work on standard input", "wavetank grade - --assignment quiz.md <class/ada.json", 0, { stdout: /1 of 1/ }],
  ["the version", "wavetank -V; wavetank --version", 0, { stdout: /^(wavetank [\d.]+\n)\1$/ }],
  ["help fits a terminal", "wavetank --help; wavetank grade -h; wavetank help grading | grep -v '^    '", 0, { stdout: /^(.{0,80}\n)+$/ }],
  ["a script", "wavetank run story.txt --out run.json", 0, { stdout: /S1 becomes leader[^]*S3 +follower/, stderr: /line 3: warning/, files: { "run.json": /"manual"/ } }],
  ["a script that goes astray", "wavetank run astray.txt", 1, { stdout: /stopped in line 2: .*The state is S1:C1/ }],
  ["the same as JSON", "wavetank run - --json <astray.txt", 1, { stdout: /"unmet":\{"line":2,/ }],
  ["a script that violates a property", "printf 'rule oneVotePerTerm off\\nelect S1 by S2 S3\\nelect S4 by S3 S5' | wavetank run -", 1, { stdout: /Election Safety was violated/ }],
  ["a script that doesn't exist", "wavetank run figure-9", 2, { error: /figure-9.*example/ }],
  ["an impossible line", "echo 'replicate S1' | wavetank run -", 2, { stderr: /^error: -: line 1: .*not a leader/ }],
  ["the story before an impossible line", "printf 'timeout S1\\ncrash S2\\ncrash S2' | wavetank run -", 2, { stdout: /S2 crashes/, stderr: /^error: -: line 3: / }],
  ["the verdict on rounds", "printf 'elect S1\\npropose S1 x = 2' | wavetank run -", 0, { stdout: /held\.\nx = 2 can still be kept or lost\.\n.*can win the next election/ }],
  ["a script under a system's preset", "echo 'x = 1' | wavetank run - --preset etcd --seed 2", 0, { stdout: /seed 2[^]*held\.\n.*etcd/ }],
  ["a flag against a script", "wavetank run story.txt --servers 5", 2, { stderr: /3 servers\. Remove --servers/ }],
  ["a script as its own output", "wavetank run story.txt --out story.txt", 2, { stderr: /story\.txt/ }],
  ["a flawed lesson", "wavetank lesson check quiz.md flawed.md", 1, { stdout: /flawed\.md:1: / }],
  ["a student without a mark", `${GRADE} idle.json --out old.csv`, 1, { files: { "old.csv": MARKS } }],
  ["a search that finds nothing", "wavetank lesson par two-kings --terms 1", 1, { stdout: /Not found/ }],
  ["a search at its limit", "wavetank lesson par two-kings --max 2", 3, { stdout: /Not found/ }],
  ["a warning", `${GRADE} idle.json --format canvas`, 1, { stderr: /^(wavetank: .*\n)+$/ }],
  ["NO_COLOR", "CLICOLOR_FORCE=1 NO_COLOR=1 wavetank lesson check quiz.md none", 2, { stdout: /^(\P{Cc}*\n)+$/u }],
  [
    "Ctrl-C after the notice of a slow check",
    `mkfifo pipe; (read -r line; echo "$line"; kill -INT "$(cat pid)"; cat) <pipe & sh -c 'echo $$ >pid; exec wavetank lesson check slow.md 2>pipe'`,
    130,
    { stdout: /^wavetank: slow\.md: / },
  ],

  ["an unknown command", "wavetank grate", 2, { error: /grate/ }],
  ["an unknown subcommand", "wavetank lesson chuck quiz.md", 2, { error: /chuck/ }],
  ["an unknown option", `${GRADE} --colour`, 2, { error: /--colour/ }],
  ["another command's option", `${GRADE} --states`, 2, { error: /(argument|option) '?--states/ }],
  ["no --assignment", "wavetank grade class", 2, { error: /--assignment/ }],
  ["no file to grade", "wavetank grade --assignment quiz.md", 2, { error: /FILE/ }],
  ["no file to check", "wavetank lesson check", 2, { error: /FILE/ }],
  ["a file too many", "wavetank lesson export quiz.md flawed.md", 2, { error: /['`]flawed\.md/ }],
  ["no value", `${GRADE} --out`, 2, { error: /--out/ }],
  ["an unknown format", `${GRADE} --format excel --out old.csv`, 2, { error: /excel/ }],
  ["a limit out of range", "wavetank lesson par two-kings --terms 0", 2, { error: /--terms/ }],
  ["text in a workbook", `${GRADE} --out marks.xlsx`, 2, { error: /--xlsx/ }],
  ["an unknown topic", "wavetank help nothing", 2, { stderr: /nothing/ }],

  ["a missing lesson", "wavetank lesson check none.md quiz.md", 2, { error: /none\.md/, stdout: /good/ }],
  ["a lesson that is too long", "wavetank lesson check long.md", { native: 2, npm: 1 }],
  ["a missing assignment", "wavetank grade class --assignment none.md", 2, { error: /none\.md/ }],
  ["a flawed assignment", "wavetank grade class --assignment flawed.md", 2, { error: /flawed\.md/ }],
  ["a flawed lesson to hand out", "wavetank lesson export flawed.md --no-solutions", 2, { error: /flawed\.md/, stdout: /^$/ }],
  ["missing work", `${GRADE} none.json`, { native: 1, npm: 2 }],
  ["nothing to judge", "mkdir empty; wavetank grade empty --assignment quiz.md --out old.csv", 2, { error: /no \.json file/ }],

  ["help into a closed pipe", `${CLOSED} wavetank help lessons >&4`, 0, { stderr: /^$/ }],
  ["a lesson into a closed pipe", `${CLOSED} wavetank lesson export tour >&4`, 0, { stderr: /^$/ }],
  ["marks into a closed pipe", `${CLOSED} ${GRADE} >&4`, 0, { stderr: /^$/ }],
  ["a workbook into a closed pipe", `${CLOSED} ${GRADE} --xlsx - >&4`, 0],
  ["a known result outlives a closed pipe", `${CLOSED} wavetank lesson par two-kings --max 2 >&4`, 3, { stderr: /^$/ }],
  ["a closed pipe costs no other result", `${CLOSED} ${GRADE} idle.json --xlsx - -o new.csv >&4`, 1, { files: { "new.csv": MARKS } }],
  ["closed standard error", `${CLOSED} ${GRADE} --xlsx - 2>&4`, 0, { stdout: /^PK/ }],
  ["a full device as standard output", "wavetank lesson list >/dev/full", 2, { error: /standard output: can't be written/ }],
  ["standard output that fills up", `${full(1)} wavetank lesson export tour >tour.md`, 2, { error: /standard output: can't be written/ }],

  ["-o", `${GRADE} -o old.csv; ${GRADE} -o=new.csv`, 0, { stdout: /^$/, files: { "old.csv": MARKS, "new.csv": MARKS } }],
  ["a full disk", `${full(0)} ${GRADE} --out old.csv`, 2, { error: /old\.csv: can't be written.*Free some space/ }],
  ["half a workbook", `${full(1)} ${GRADE} --xlsx new.xlsx`, 2, { error: /new\.xlsx: can't be written/, files: { "new.xlsx": null } }],
  ["a full disk behind a link", `ln -s old.csv link; ${full(0)} ${GRADE} --out link`, 2, { error: /link: can't be written/ }],
  ["a missing folder", `${GRADE} --out none/new.csv`, 2, { error: /none\/new\.csv: can't be written.*folder that exists/ }],
  ["a folder as output", `mkdir folder; ${GRADE} --out folder`, 2, { error: /folder: can't be written/ }],
  ["a read-only file", `chmod 444 old.csv; ${AS_USER} ${GRADE} --out old.csv`, 2, { error: /old\.csv: can't be written/ }],
  ["a loop of links", `ln -s loop loop; ${GRADE} --out loop`, 2, { error: /loop: can't be written/ }],
  [
    "permissions are kept, or follow the umask",
    `umask 027; chmod 660 old.csv; ${GRADE} --out old.csv --xlsx new.xlsx; ls -l new.xlsx old.csv`,
    0,
    { stdout: /^-rw-r-----.*\n-rw-rw----/, files: { "old.csv": MARKS } },
  ],
  ["a link stays a link", `ln -s old.csv link; ${GRADE} --out link; test -L link`, 0, { files: { "old.csv": MARKS } }],
  ["a link to a new file", `mkdir -p a/b; ln -s a/b c; ln -s ../new c/link; ${GRADE} --out c/link`, 0, { files: { "a/new": MARKS } }],
  ["a hard link keeps the earlier file", `ln old.csv new.csv; ${GRADE} --out new.csv`, 0, { files: { "new.csv": MARKS } }],
  ["a named pipe", `mkfifo pipe; exec 3<>pipe; ${GRADE} --format json --out pipe; test -p pipe; head -n 1 <&3`, 0, { stdout: MARKS }],
  ["/dev/stdout as a pipe", `${GRADE} --out /dev/stdout | cat`, 0, { stdout: MARKS }],
  ["/dev/stdout as a file", `${GRADE} --out /dev/stdout >>old.csv`, 0, { files: { "old.csv": /^earlier\n[^]*ada/ } }],
  ["a pipe takes two results", `mkfifo pipe; exec 3<>pipe; ${GRADE} --out pipe --xlsx pipe`, 0],
  ["text to -", `${GRADE} --out -`, 0, { stdout: MARKS, files: { "-": null } }],
  ["a workbook to -, and the report beside it", `${GRADE} --xlsx -`, 0, { stdout: /^PK/, stderr: MARKS }],

  ["the lesson as output", `${GRADE} --out ./quiz.md`, 2, { error: /input/ }],
  ["a link to work as output", `ln -s class/ada.json link; ${GRADE} --xlsx link`, 2, { error: /input/ }],
  ["a hard link to work as output", `ln class/ada.json link; ${GRADE} --out link`, 2, { error: /input/ }],
  ["standard input as output", "wavetank grade class --assignment - --out quiz.md <quiz.md", 2, { error: /input/ }],
  ["two results in one new file", `ln -s new link; ${GRADE} --out link --xlsx new`, 2, { error: /two results/, files: { new: null } }],
  ["two results to -", `${GRADE} --out - --xlsx -`, 2, { error: /two results/ }],
];

function runScript(place, program, script) {
  for (const [path, content] of Object.entries(FILES)) place.write(path, content);
  place.write("bin/wavetank", `#!/bin/sh\nexec ${program.map((word) => `"${word}"`).join(" ")} "$@"\n`);
  // With a last command of its own, the shell turns a signal into an exit code.
  return place.run(`chmod +x bin/wavetank; PATH="$PWD/bin:$PATH"; ${script}; exit`);
}

function assertFiles(folder, expected) {
  const names = readdirSync(folder);
  assert.deepEqual(names.filter((name) => name.startsWith(".")), [], "a temporary file is left");
  for (const [path, content] of Object.entries({ ...FILES, ...expected })) {
    if (content === null) assert.ok(!names.includes(path), `${path} exists`);
    else if (content instanceof RegExp) assert.match(readFileSync(join(folder, path), "utf8"), content);
    else assert.equal(readFileSync(join(folder, path), "utf8"), content, `${path} has changed`);
  }
}

for (const [name, script, code, expected = {}] of CASES) {
  const skip = script.includes("/dev/full") && process.platform !== "linux";
  for (const [kind, program] of Object.entries(PROGRAMS)) {
    test(`${kind}: ${name}`, { skip }, (t) => {
      const place = workplace({ withRust: true });
      t.after(place.remove);
      const { status, stdout, stderr } = runScript(place, program, script);
      assert.equal(status, code[kind] ?? code, stdout + stderr);
      assertFiles(place.folder, expected.files);

      if (status === 2) assert.match(stderr, /^error: /);
      // The usage that may follow an error names every option.
      if (expected.error) assert.match(stderr.split("\n\n")[0], expected.error);
      if (expected.stdout) assert.match(stdout, expected.stdout);
      if (expected.stderr) assert.match(stderr, expected.stderr);
    });
  }
}
