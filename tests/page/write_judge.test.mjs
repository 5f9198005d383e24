// The page's judge and runtimes agree with the command line: solutions pass, and planted mistakes are named.

import assert from "node:assert/strict";
import { test } from "node:test";
import { UNLESS_LONG, call, harness, withLong } from "./lib.mjs";
import { SOLUTIONS, editor, enter, judge, openWrite, patch, patched, verdict } from "./write.mjs";

const { open } = harness();
const STAGES = ["Vote", "Win", "Lead", "Follow", "Commit", "Survive"];

const assertPassed = (reply, name) => assert.deepEqual(Object.keys(reply), ["Passed"], `${name}: ${JSON.stringify(reply.Failed?.verdict ?? reply)}`);

/** tests/guest/planted_mistakes.rs gives all mistakes and variants to the same judge. Here a few test the runtime, and all in `--long`. */
function sample(file, names) {
  const all = patched(file);
  return UNLESS_LONG ? names.map((name) => all.find((server) => server.name === name)) : all;
}

async function checkOurParts(page, language) {
  let source = await editor(page).inputValue();
  for (const [index, stage] of STAGES.entries()) {
    source = await page.evaluate((args) => window.wavetankWrite.takePart(...args), [language, source, index + 1]);
    assertPassed(await judge(page, language, source, { Test: [stage] }), stage);
  }
}

async function checkTwoSandboxes(page) {
  const { source } = patched("mistakes.txt").find(({ name }) => name === "stopsAtEntryOfOldTerm");
  // Stage 6 fails at its first drill, long before the scene of stage 5 does.
  const failing = patch(source, "self.io.save(self.current_term, self.voted_for, self.log)", "pass");
  const once = `import builtins\nassert not hasattr(builtins, "was_here")\nbuiltins.was_here = True\n`;
  const code = patch(failing, "class Server:", `${once}class Server:`);
  const parts = ["Vote", "Commit", "Survive"].map((stage) => JSON.stringify({ Test: [stage] }));
  for (let round = 0; round < 2; round++) {
    const { replies, stages } = await page.evaluate(async (given) => {
      const [pool, told] = [window.wavetankWrite.createPool("python"), new Set()];
      const texts = await pool.run(given.code, given.parts, "", (json) => told.add(JSON.parse(json)[0])).finally(() => pool.close());
      return { replies: texts.map((text) => JSON.parse(text)), stages: [...told] };
    }, { code, parts });
    assert.deepEqual([replies.map((reply) => reply.Failed?.stage), stages], [[undefined, "Commit"], ["Vote", "Commit"]]);
  }
}

async function checkMistakes(page) {
  for (const { name, checks, source, stage } of sample("mistakes.txt", ["nextIndexFallsBelowOne"])) {
    const found = (await judge(page, "python", source, { Test: [STAGES[stage - 1]] })).Failed?.verdict;
    assert.ok(checks.includes(found?.check), `${name}: ${found?.sentence}`);
  }
}

async function checkVariantsPass(page) {
  for (const { name, source } of sample("variants.txt", ["ordinaryPython"])) {
    for (const job of withLong([{ Storms: { start: 0, end: 1 } }], [{ Test: ["Commit"] }])) {
      assertPassed(await judge(page, "python", source, job), name);
    }
  }
}

async function checkVariantsRun(page) {
  const seats = ["S1", "S2", "S3"];
  const setup = { ...(await call(page, "recording")).setup, servers: seats.length, seed: "7" };
  const watch = (source, actions, seconds) =>
    judge(page, "python", source, { Watch: { setup, seats, stage: "Survive", actions, until_us: seconds * 1e6 } });
  const starts = (await watch(SOLUTIONS.python, [], 0)).Watched.recording.actions;
  const put = (value) => ({ submit: { op: { put: { key: "x", value } } } });
  const restarts = seats.flatMap((server) => [{ crash: { server } }, { restart: { server } }]);
  // A recording ends with its last action.
  const script = [[0.5, put("first")], ...restarts.map((action) => [1, action]), [1.7, put("last")], [2.5, "heal"]];
  const actions = [...starts, ...script.map(([seconds, action], index) => ({ when: { atUs: seconds * 1e6 + index, k: 0 }, action }))];
  for (const { name, source } of sample("variants.txt", ["drawsOwnTimeouts", "preVote", "repliesAfterFlush"])) {
    const reply = await watch(source, actions, 2.6);
    assert.equal(reply.Watched?.error, null, `${name}: ${reply.Watched?.error ?? JSON.stringify(reply)}`);
    await call(page, "load", JSON.stringify(reply.Watched.recording));
    const { servers, violations } = await call(page, "state");
    assert.deepEqual([servers.map(({ store }) => store.x), violations], [["last", "last", "last"], []], name);
  }
}

for (const language of withLong(["javascript"], ["python"])) {
  test(`${language}: the solution passes all stages`, async (t) => {
    const page = await openWrite(open, t, { language, code: SOLUTIONS[language], stage: 7 });
    assert.match(await verdict(page), /^Stage 7 passes/);
    assert.equal(await page.locator(".write-stages [data-stage].passed").count(), 7);
    await page.getByText("Your servers are in a storm").waitFor({ timeout: 60_000 });
    assert.match(await page.locator(".write-real pre").textContent(), language === "python" ? /--udp S3/ : /node server\.mjs/);
  });
}

test("javascript: our parts up to a stage pass it", async (t) => {
  await checkOurParts(await openWrite(open, t, { language: "javascript" }), "javascript");
});

test("endless recursion in JavaScript ends with its line", async (t) => {
  const page = await openWrite(open, t, { language: "javascript" });
  const header = "onRequestVote(candidate, m) {\n";
  await enter(page, patch(await editor(page).inputValue(), header, `${header}this.onRequestVote(candidate, m);\n`));
  assert.match(await verdict(page), /^RangeError.* at server\.mjs:\d+/);
});

// These share a page, because each page starts Python anew.
test("the judge runs Python", async (t) => {
  const page = await openWrite(open, t);
  await t.test("our parts up to a stage pass it", () => checkOurParts(page, "python"));
  await t.test("two sandboxes give the first failure in the order of the parts, and no interpreter is used twice", () => checkTwoSandboxes(page));
  await t.test("a planted mistake is named by the same check as on the command line", () => checkMistakes(page));
  await t.test("ordinary Python passes, with a dataclass, an Enum, a defaultdict and logging", () => checkVariantsPass(page));
  await t.test("legal variants elect leaders, commit, and survive crashes", () => checkVariantsRun(page));
});
