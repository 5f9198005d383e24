// The page says what it has assumed, and what a result does not rest on.

import assert from "node:assert/strict";
import { test } from "node:test";
import { call, harness } from "./lib.mjs";

const { open } = harness();

/** S3 starts an election in term 2, which S1 leads. Only S2 receives its request. */
async function challenge(t, state) {
  const page = await open(t, { query: `?seed=1&state=${encodeURIComponent(state)}`, tools: false });
  await call(page, "pause");
  await call(page, "act", { partition: { groups: [["S1"], ["S2", "S3"]] } });
  await call(page, "do", "fire S3");
  await call(page, "runFor", 60);
  return page;
}

test("a typed state shows the vote that keeps a second leader out", async (t) => {
  const page = await challenge(t, "S1:L2 12 / S2:F2 1 / S3:F1 1");
  assert.deepEqual((await call(page, "state")).leaders, ["S1"]);
  assert.match(await page.locator(".state-votes").textContent(), /assumed.*S2 for S1/);
});

test("a start that causes a violation gets the blame, and no rule is offered as the cure", async (t) => {
  const page = await challenge(t, "S1:L2 12 / S2:F2 1 v3 / S3:F1 1");
  const text = await page.locator(".broken-panel").textContent();
  assert.match(text, /The start is to blame, not Raft/);
  assert.doesNotMatch(text, /Turn on/);
});

test("a sweep names its best range once it is complete", async (t) => {
  const page = await open(t, { query: "?measure=packet-loss&trials=60", tools: false });
  assert.match(await page.locator(".plot-best").textContent(), /^Median write time is best with .*0%/);
});

test("an address takes seconds", async (t) => {
  const page = await open(t, { query: "?seed=7&election=1s-2s", tools: false });
  assert.deepEqual((await call(page, "recording")).setup.options.election, { minUs: 1_000_000, maxUs: 2_000_000 });
});
