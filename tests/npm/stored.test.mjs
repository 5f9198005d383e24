// Both programs and the library open what earlier releases stored. The cases are the rows of tests/stored/expected.json.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, globSync, readFileSync, statSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { test } from "node:test";
import { PYTHON } from "../page/guide.mjs";
import { ROWS, STORED, assertYields, needsBrowser } from "../stored/table.mjs";
import { PACKAGE, load } from "./lib.mjs";
import { workplace } from "./outside.mjs";
import { zip } from "./zip.mjs";

assert.ok(process.env.WAVETANK_PROGRAM, "set WAVETANK_PROGRAM to the built command line, as `cargo xtask test` does");
const NATIVE = [resolve(process.env.WAVETANK_PROGRAM)];
const NPM = [process.execPath, join(PACKAGE, "program/main.js")];
const { Simulation } = await load("node.js");

/** A busy machine must not fail a learner's server. */
const TEST = "test --step-limit 60s --json";

function listFiles(folder) {
  const files = globSync("**", { cwd: folder }).filter((file) => statSync(join(folder, file)).isFile());
  return files.map((file) => file.replaceAll("\\", "/")).toSorted();
}

/** A new folder with only the row's files, after its `edit`. */
function prepare(t, row) {
  const { folder, write, remove } = workplace({ withRust: true });
  t.after(remove);
  for (const file of row.files) cpSync(row.path(file), join(folder, file));
  if (row.edit) {
    const [file, before, after] = row.edit;
    assert.ok(row.read(file).includes(before), `${file} has no “${before}”`);
    write(file, row.read(file).replace(before, after));
  }

  /** `args` is a list, or words with spaces between them. */
  function run(args, [program, ...first] = NATIVE, input = "") {
    const words = [...first, ...(Array.isArray(args) ? args : args.split(" "))];
    const { error, status, stdout, stderr } = spawnSync(program, words, { cwd: folder, input, encoding: "utf8" });
    assert.ifError(error);
    assert.notEqual(status, 2, stderr);
    return { exit: status, stdout };
  }
  function json(...call) {
    const { exit, stdout } = run(...call);
    return { exit, ...JSON.parse(stdout) };
  }
  return { folder, write, run, json, read: (file) => readFileSync(join(folder, file), "utf8") };
}

/** Makes a check use both programs, which have to agree. */
const inBoth = (check) => (row, place) => {
  const result = check(row, place, NATIVE);
  assert.deepEqual(check(row, place, NPM), result, "the package's program differs from the native one");
  return result;
};

function playToEnd(source) {
  using run = Simulation.from(source);
  const differs = run.differs();
  run.seek("end");
  return { differs, actions: run.recording().actions, digest: run.digest() };
}

/** Replays a recording, document or link with the library and the native program. `branches` has each branch's digest. */
function replay(text, place) {
  const isLink = !text.startsWith("{");
  const result = isLink ? place.json(["run", new URL(text, "https://example.org/").href, "--json"]) : place.json("run - --json", NATIVE, text);
  const { differs, actions, digest } = playToEnd(text);
  assert.equal(digest, result.digest, "the library differs from the native program");

  const stored = isLink ? {} : JSON.parse(text);
  const branches = stored.branches?.map(({ recording }, current) => {
    const branch = playToEnd({ ...stored, current, open: {} });
    assert.deepEqual(branch.actions, recording.actions);
    return branch.digest;
  });
  if (stored.actions) assert.deepEqual(actions, stored.actions);
  return { ...result, differs, branches, actions: actions.length, violations: result.violations.map(({ property, event }) => [property, event]) };
}

/** One student's marks for a lesson, or for a course. */
function grade({ files: [file], args }, place, program) {
  const { exit, files, assignments, students } = place.json(`grade ${file} --assignment ${args} --format json`, program);
  if (assignments) return { exit, most: assignments.map(({ most }) => most), points: students[0].points };
  const [{ student, grade, right, reached, points = null, uncertain = [], excused = [], notes }] = files;
  return { exit, student, answers: grade.answers, tasks: grade.tasks.map(({ outcome }) => outcome), right, reached, points, uncertain, excused, notes };
}

/** Each takes a row and its folder, and returns what the row's files yield. */
const CHECKS = {
  run({ files: [file], link, read }, place) {
    return replay(link ? JSON.parse(read(file))[link] : read(file), place);
  },

  /** The documents of *Save all*, or those in a browser's storage. */
  runs({ files: [file], read }, place) {
    const texts = file.endsWith(".ndjson") ? read(file).trim().split("\n") : Object.values(JSON.parse(read(file)).indexedDB.stores.texts);
    return texts.map((text) => replay(text, place));
  },

  script: inBoth(({ files: [file] }, place, program) => {
    const { exit, digest, leaders, committed, violations } = place.json(`run ${file} --out made.json --json`, program);
    const saved = replay(place.read("made.json"), place);
    assert.equal(saved.digest, digest);
    const history = JSON.parse(place.run("export made.json --format history").stdout);
    const requests = history.map(({ client, op, value, out, ret }) => `C${client} ${op} ${value ?? out}${ret === null ? " unanswered" : ""}`);
    return { exit, digest, leaders, committed, violations, actions: saved.actions, requests: requests.toSorted() };
  }),

  /** Answers are stored under the `version`, which only a students' copy states. The copy must not reveal the `secrets`. */
  lesson: inBoth(({ files: [file], secrets = [], yields }, place, program) => {
    const { exit } = place.run(`lesson check ${file}`, program);
    if (!yields.version) return { exit };
    const copy = place.run(`lesson export ${file} --no-solutions`, program).stdout;
    for (const secret of secrets) assert.ok(place.read(file).includes(secret) && !copy.includes(secret), secret);
    return { exit, version: /^assignment: (\w+)/m.exec(copy)?.[1] };
  }),

  // The package's program starts slowly, so it grades only a teacher's own files. Some of those list built-in lessons.
  marks: (row, place) => (row.files.length > 1 ? inBoth(grade)(row, place) : grade(row, place, NATIVE)),

  /** A class's marks for a platform. `uploads` has the stored file for each name in the platform's zip. */
  gradebook: inBoth(({ uploads, args, read }, place, program) => {
    place.write("class.zip", zip(Object.fromEntries(Object.entries(uploads).map(([name, file]) => [name, read(file)]))));
    const { exit, stdout } = place.run(`grade class.zip --assignment ${args}`, program);
    const [head, ...rows] = stdout.trim().split(/\r?\n/).map((line) => line.split(","));
    const parse = (cell) => (/^[\d.]+$/.test(cell) ? Number(cell) : cell || null);
    return { exit, ...Object.fromEntries(head.map((column, at) => [column, rows.map((cells) => parse(cells[at]))])) };
  }),

  /** `earlier` has the stored file for each path of a site that is published again. */
  course({ files: [outline], earlier = {}, look = [], read }, place) {
    const source = outline.replace("/course.md", "");
    for (const [path, file] of Object.entries(earlier)) place.write(`site/${path}`, read(file));
    const { exit } = place.run(`course ${source} --out site`, NPM);

    const sources = listFiles(join(place.folder, source));
    const published = listFiles(join(place.folder, "site/course"));
    const isCopy = (file) => sources.includes(file) && place.read(`site/course/${file}`) === place.read(`${source}/${file}`);
    const site = listFiles(join(place.folder, "site")).map((file) => readFileSync(join(place.folder, "site", file)));
    const found = look.filter((text) => site.some((bytes) => bytes.includes(text)));
    return { exit, copied: published.filter(isCopy), others: published.filter((file) => !isCopy(file)), found };
  },

  /** A learner's server gets today's kit, unless the row names a stored one. */
  server({ files, args }, place) {
    const [language, interpreter] = files[0].endsWith(".py") ? ["python", PYTHON] : ["javascript", process.execPath];
    place.run(`new ${language} kit`);
    for (const file of files) place.write(`kit/${basename(file)}`, place.read(file));
    const { exit, stages } = place.json([...`${TEST} ${args}`.split(" "), "--", interpreter, `kit/${basename(files[0])}`]);
    const passed = stages.filter(({ status }) => status === "passed").map(({ stage }) => stage);
    return { exit, passed, failure: stages.find(({ failure }) => failure)?.failure };
  },

  lab({ args }, place) {
    const { exit, stages } = place.json(`${TEST} --lab lab ${args}`);
    return { exit, passed: stages.filter(({ status }) => status === "passed") };
  },

  /** The JSON result of any other command of the native program. */
  result: ({ args }, place) => place.json(`${args} --json`),

  /** For a command without a JSON result: which of the texts in `look` are in the file `out`. */
  output({ args, look }, place) {
    const { exit } = place.run(`${args} --out out`);
    return { exit, found: look.filter((text) => place.read("out").includes(text)) };
  },
};

for (const row of ROWS.filter((row) => !needsBrowser(row))) {
  test(row.name, (t) => assertYields(CHECKS[row.check](row, prepare(t, row)), row.yields));
}

test("every stored file and every stored link has a row", () => {
  const stored = listFiles(STORED).filter((file) => !["README.md", "expected.json", "table.mjs"].includes(file));
  const named = new Set(ROWS.flatMap(({ files, path }) => files.map(path)));
  assert.deepEqual(stored.filter((file) => !named.has(join(STORED, file))), []);

  for (const file of stored.filter((file) => basename(file) === "links.json")) {
    const links = ROWS.filter(({ link, files, path }) => link && path(files[0]) === join(STORED, file)).map(({ link }) => link);
    assert.deepEqual(new Set(links), new Set(Object.keys(JSON.parse(readFileSync(join(STORED, file), "utf8")))), file);
  }
});
