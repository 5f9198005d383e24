// The checks of tools/lint refuse what they should. Each test runs them on a small repository of its own.

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";

const CHECK = join(import.meta.dirname, "../../tools/lint/check.mjs");

const TYPED = "/** @param {number} n */\nexport const double = (n) => 2 * n;\n";
const UNTYPED = "export const half = (n) => n / 2;\n";
const UNUSED = "const unused = 1;\n";

// In a git hook, GIT_DIR and its kin would point at the real repository.
const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("GIT_")));

/** Runs `task` on a repository of these files, given as path and text. */
function check(task, files, exempt = []) {
  const root = mkdtempSync(join(tmpdir(), "wavetank-lint-"));
  try {
    execFileSync("git", ["init", "--quiet", root], { env });
    for (const [path, text] of Object.entries({ ...files, "tools/lint/exempt.json": JSON.stringify({ legacy: exempt }) })) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text);
    }
    return spawnSync(process.execPath, [CHECK, task, root], { env, encoding: "utf8" });
  } finally {
    rmSync(root, { recursive: true });
  }
}

function assertPassed({ status, stderr }) {
  assert.equal(status, 0, stderr);
}

function assertRefused({ status, stderr }, reason) {
  assert.match(stderr, reason);
  assert.equal(status, 1);
}

test("a lint error is refused in a new file, also in a test, but not in an exempt file", () => {
  const files = { "static/new.js": TYPED, "tests/page/a.test.mjs": UNUSED };
  assertRefused(check("lint", files), /a\.test\.mjs:1:.*no-unused-vars/);
  assertPassed(check("lint", files, ["tests/page/a.test.mjs"]));
});

test("a new shell script is linted, whether its name or its first line says what it is", () => {
  const unquoted = "#!/usr/bin/env bash\nrm $1\n";
  for (const name of ["tools/new.sh", "tools/new"]) {
    const files = { "good.sh": '#!/bin/sh\nrm "$1"\n', "notes.md": `An example:\n${unquoted}`, [name]: unquoted };
    assertRefused(check("shell", files), /tools\/new.*SC2086/);
    assertPassed(check("shell", files, [name]));
  }
});

test("a new source file without types is refused", () => {
  assertRefused(check("types", { "static/new.js": UNTYPED }), /new\.js\(1,.*implicitly has an 'any' type/);
});

test("tests and exempt files need no types, even where a new file imports them", () => {
  const files = { "static/new.js": `export { half } from "./old.js";\n${TYPED}`, "static/old.js": UNTYPED, "tests/a.mjs": UNTYPED };
  assertPassed(check("types", files, ["static/old.js"]));
});

test("an async predicate of waitForFunction is refused, also in an exempt file", () => {
  const lines = [
    "await page.waitForFunction(async () => false);",
    "await page.waitForFunction(async function () {});",
    "const named = async () => false; await page.waitForFunction(named);",
    "async function declared() {} test(() => page.waitForFunction(declared));",
    "await page.waitForFunction(() => false);",
    "async function until(question) { await page.waitForFunction(question); }",
  ];
  const result = check("lint", { "static/new.js": TYPED, "tests/old.mjs": lines.join("\n") }, ["tests/old.mjs"]);
  assertRefused(result, /no-async-predicate/);
  assert.deepEqual(result.stderr.match(/(?<=old\.mjs:)\d+/g), ["1", "2", "3", "4"]);
});

test("finding no files is a failure", () => {
  for (const task of ["lint", "types"]) assertRefused(check(task, {}), /no files to check/);
});

test("an exempt file that does not exist is a failure", () => {
  for (const task of ["lint", "types"]) assertRefused(check(task, { "new.js": TYPED }, ["gone.js"]), /gone\.js, which does not exist/);
});
