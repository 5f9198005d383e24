// How the parts of a job are shared between two sandboxes. Needs no browser: the sandboxes are mocks.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { setImmediate as settle } from "node:timers/promises";
import { runInNewContext } from "node:vm";

const SCRIPT = readFileSync(new URL("../../static/write/pool.js", import.meta.url), "utf8").replaceAll(/^(import .*|export )/gm, "");
const PASS = '{"Passed":{}}';

test("two sandboxes give the first failure in the order of the parts, and the progress of the first unfinished one", async () => {
  const running = {};
  const createSandbox = () => ({ run: (_source, part, _words, tell) => new Promise((end) => (running[part] = { tell, end })) });
  const pool = runInNewContext(`${SCRIPT}; createPool("python")`, { createSandbox, navigator: { hardwareConcurrency: 2 } });
  const told = [];
  const replies = pool.run("", ["first", "slow", "quick", "last"], "", (progress) => told.push(progress));
  assert.deepEqual(Object.keys(running), ["first", "slow"]);

  for (const [part, reply] of [["slow"], ["first", PASS], ["quick", "quick fails"], ["slow", "slow fails"]]) {
    if (reply === "slow fails") assert.deepEqual(told, ["first", "slow"]);
    running[part].tell(part);
    if (reply) running[part].end(reply);
    await settle();
  }
  assert.deepEqual([...(await replies)], [PASS, "slow fails"]);
  assert.deepEqual(told, ["first", "slow", "slow"]);
  assert.equal(running.last, undefined);
});
