// What a learner is told when Python code fails in the page.

import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./lib.mjs";
import { editor, enter, openWrite, patch, verdict } from "./write.mjs";

const { open } = harness();
const HEADER = "m: RequestVote) -> None:\n";

/** Tests the starter with each line at the top of its vote handler. */
async function eachLine(t, cases) {
  const page = await openWrite(open, t);
  const starter = await editor(page).inputValue();
  for (const [line, pattern, isMarked = true] of cases) {
    await enter(page, patch(starter, HEADER, `${HEADER}        ${line}\n`));
    assert.match(await verdict(page), pattern, line);
    if (isMarked) assert.equal((await page.locator(".marked-line").textContent()).trim(), line.split("\n")[0]);
  }
}

test("errors point at their line", (t) =>
  eachLine(t, [
    ["if m.term = 1: pass", /^Line \d+: SyntaxError/],
    ["if m.term > 1\n            pass", /colon missing/],
    ["self.log[99]", /IndexError/],
    ["m.last_log_idx", /last_log_index/],
    ["self.io.reply(RequestVoteReply(term=1))", /vote_granted/],
    ["self.io.reply(RequestVoteReply(term='1', vote_granted=True))", /must be a whole number/],
  ]));

test("what MicroPython lacks is named", (t) =>
  eachLine(t, [
    ["import dataclasses", /MicroPython, which lacks the module dataclasses/],
    ["match m.term:\n            case 1: pass", /lacks the match statement/],
    ["everyone = [self.me, *self.peers]", /lacks unpacking/],
    ['"a".removeprefix("b")', /MicroPython, which the page runs, lacks it/],
    ["import js", /can't import js/],
  ]));

test("loops and floods end with a sentence", (t) =>
  eachLine(t, [
    ["while True: pass", /did not return within 2 s/, false],
    ["self.on_request_vote(candidate, m)", /nested too deeply/, false],
    ["all = []\n        while True: all.append(bytearray(1 << 20))", /ran out of memory|used up the memory/, false],
  ]));
