// The page's judge and runtimes agree with the command line: solutions pass, and planted mistakes are named.

import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./lib.mjs";
import { SOLUTIONS, editor, enter, judge, openWrite, patch, patched, verdict } from "./write.mjs";

const { open } = harness();
const STAGES = ["Vote", "Win", "Lead", "Follow", "Commit", "Survive"];
/** Everything in the long tier, and else one in so many. */
const share = (all, step) => all.filter((_, index) => process.env.WAVETANK_LONG || index % step === 0);

for (const [language, code] of Object.entries(SOLUTIONS)) {
  test(`${language}: the solution passes all stages`, async (t) => {
    const page = await openWrite(open, t, { language, code, stage: 7 });
    assert.match(await verdict(page), /^Stage 7 passes/);
    assert.equal(await page.locator(".write-stages .passed").count(), 7);
  });

  test(`${language}: our parts up to a stage pass it`, async (t) => {
    const page = await openWrite(open, t, { language });
    let source = await editor(page).inputValue();
    for (const [index, stage] of STAGES.entries()) {
      source = await page.evaluate((args) => window.wavetankWrite.takePart(...args), [language, source, index + 1]);
      assert.equal((await judge(page, language, source, [stage]))?.verdict, undefined, stage);
    }
  });
}

test("endless recursion in JavaScript ends with its line", async (t) => {
  const page = await openWrite(open, t, { language: "javascript" });
  const header = "onRequestVote(candidate, m) {\n";
  await enter(page, patch(await editor(page).inputValue(), header, `${header}this.onRequestVote(candidate, m);\n`));
  assert.match(await verdict(page), /server\.mjs:\d+: RangeError/);
});

test("planted mistakes are named by the same checks as on the command line", async (t) => {
  const page = await openWrite(open, t);
  for (const { name, checks, source } of share(patched("mistakes.txt"), 40)) {
    const found = (await judge(page, "python", source))?.verdict;
    assert.ok(checks.includes(found?.check), `${name}: ${found?.sentence}`);
  }
});

test("legal variants run in MicroPython", async (t) => {
  const page = await openWrite(open, t);
  for (const { name, source } of share(patched("variants.txt"), 15)) {
    assert.equal((await judge(page, "python", source, ["Commit"]))?.verdict, undefined, name);
  }
});
