// The package's `lesson` commands. tests/cli/lesson_check.rs holds the native program to the same file.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { PACKAGE, read } from "./lib.mjs";

const run = (command, input) => spawnSync(process.execPath, [join(PACKAGE, "program/main.js"), ...command.split(" ")], { encoding: "utf8", input });

test("the commands print what those of the native program do", () => {
  for (const one of read("tests/data/golden/lesson_commands.txt").split("$ ").slice(1)) {
    const [, command, code, expected] = /^(.*) → (\d)\n([^]*)/.exec(one);
    const { status, stdout } = run(command);
    assert.deepEqual([status, stdout], [Number(code), expected], command);
  }
});

test("a listed lesson is exported, and checked from standard input", () => {
  assert.match(run("lesson list").stdout, /^tour {2,}\S/m);
  assert.match(run("lesson list").stdout, /^votes .+ \(earlier; see elections\)$/m);
  assert.match(run("lesson check -", run("lesson export tour").stdout).stdout, /\n-: good\n$/);
});

test("a wrong limit or an unreadable lesson is named", () => {
  for (const [command, expected] of [["lesson par two-kings --terms 0", /--terms takes a whole number from 1/], ["lesson par -", /line 1: A lesson begins with its title/]]) {
    const { status, stderr } = run(command, "Text.");
    assert.equal(status, 2);
    assert.match(stderr, expected);
  }
});
