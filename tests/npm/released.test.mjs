// The command line and the package serve the users of earlier releases. The clients and their data are frozen: see
// tests/released/README.md.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { PYTHON } from "../page/guide.mjs";
import { PACKAGE, ROOT, load, read } from "./lib.mjs";

const { Simulation } = await load("node.js");

/**
 * Runs a frozen client, which has to pass all its checks.
 * @param {string} interpreter
 * @param {string} client Its path in tests/released.
 * @param {number} checks
 */
function assertPasses(interpreter, client, checks) {
  const program = process.env.WAVETANK_PROGRAM;
  assert.ok(program, "set WAVETANK_PROGRAM to the built command line, as `cargo xtask test` does");
  const env = { ...process.env, WAVETANK: program, WAVETANK_NPM: PACKAGE };
  const { error, status, stdout, stderr } = spawnSync(interpreter, [join(ROOT, "tests/released", client)], { env, encoding: "utf8" });
  assert.ifError(error);
  assert.match(stdout, new RegExp(`^${checks}/${checks}$`, "m"), stdout + stderr);
  assert.equal(status, 0, stderr);
}

test("the frozen client of release 37799e36 passes with the command line and the package", () => {
  assertPasses(PYTHON, "37799e36/check", 23);
});

test("the frozen client of release 3549bc26 passes with the command line and the package", () => {
  assertPasses(PYTHON, "3549bc26/check", 21);
});

test("the frozen client of release a6c231f0 passes with the command line and the package", () => {
  assertPasses(PYTHON, "a6c231f0/check", 26);
});

test("the frozen client of release 702f7203 passes with the command line and the package", () => {
  assertPasses(PYTHON, "702f7203/check", 30);
});

test("the frozen client of release 8aef54b2 passes with the command line", () => {
  assertPasses(PYTHON, "8aef54b2/check", 20);
});

test("the frozen client of release 8aef54b2 passes with the package's program", () => {
  assertPasses(process.execPath, "8aef54b2/page/package.mjs", 13);
});

test("the frozen client of release 53864b0 passes with the command line and the package", () => {
  assertPasses(process.execPath, "53864b0/check", 151);
});

test("a run of release 5460f26 with a membership change opens with all its actions", () => {
  const text = read("tests/released/5460f26/old-run-with-members.json");
  const run = Simulation.from(text);
  run.seek("end");
  const { actions, end } = run.recording();
  const stored = JSON.parse(text);
  assert.deepEqual(actions, stored.actions);
  assert.equal(end.atUs, stored.end.atUs);
});
