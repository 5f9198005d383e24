// The run beside the editor: a learner's servers, and the lines that they run.

import assert from "node:assert/strict";
import { test } from "node:test";
import { SIZES, call, controls, harness, playUntil } from "./lib.mjs";
import { SOLUTIONS, control, enter, marks, openStage, openWrite, patch, truncating, verdict, watchItRun } from "./write.mjs";

const { open } = harness();
const SLOW = { timeout: 60_000 };
const servers = async (page) => (await call(page, "state")).servers;
const elected = (page, term) => playUntil(page, (least) => window.wavetank.state().servers.some((it) => it.role === "leader" && it.term >= least), term);

async function write(page, text) {
  await page.locator(".ask input").fill(text);
  await page.locator(".ask input").press("Enter");
}

test("a Python cluster commits, outlives its leader, prints, rewinds and branches", async (t) => {
  const code = patch(SOLUTIONS.python, "        self.leader = self.me\n", '        self.leader = self.me\n        print("<i>I won</i>")\n');
  const page = await openWrite(open, t, { code });
  await watchItRun(page);
  assert.equal(await page.getByText("No voter is running").count(), 0);
  await elected(page, 1);
  await write(page, "x = 1");
  await playUntil(page, () => window.wavetank.state().servers.every((it) => it.commit === 1));
  const [{ term }] = await servers(page);
  await page.getByRole("button", { name: "Crash leader" }).click();
  await elected(page, term + 1);
  await control(page, "play").first().click();
  assert.equal(await page.locator(".write-printed samp", { hasText: /^S\d \| <i>I won<\/i>$/ }).count(), 2);

  await assert.rejects(call(page, "act", { snapshot: { server: "S1" } }), /needs Wavetank's own code/);
  await call(page, "seek", { ms: 1 });
  assert.deepEqual((await servers(page)).map((it) => it.term), [0, 0, 0, 0, 0]);
  await page.locator(".write-printed").waitFor({ state: "detached" });
  await call(page, "act", { crash: { server: "S1" } });
  await control(page, "play").first().click();
  await elected(page, 1);
  assert.deepEqual((await servers(page)).map((it) => it.up), [false, true, true, true, true]);
  assert.equal((await call(page, "document")).branches.length, 2);
  assert.equal(await page.getByText("new branch").count(), 0);
});

test("the code still runs after a visit to a lesson and to Explore", async (t) => {
  const page = await openWrite(open, t, { language: "javascript", code: SOLUTIONS.javascript });
  await watchItRun(page);
  await playUntil(page, () => /becomes leader/.test(document.querySelector(".caption").textContent));
  const { term } = (await servers(page)).find((it) => it.role === "leader");
  await control(page, "stage-lesson").click();
  await page.locator(".lesson-body").waitFor();
  await page.locator(".top nav").getByText("Explore").click();
  await control(page, "start-course").waitFor();
  await control(page, "write").click();
  await page.getByRole("button", { name: "Crash leader" }).click();
  await elected(page, term + 1);
});

test("on a phone, a mixed cluster runs and is partitioned", async (t) => {
  const page = await openWrite(open, t, { language: "javascript", code: SOLUTIONS.javascript, size: SIZES.phone, touch: true });
  await watchItRun(page, "mixed");
  assert.match(await control(page, "our-servers").textContent(), /S1 and S2/);
  await elected(page, 1);
  assert.ok((await controls(page)).length <= 21, String(await controls(page)));
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  assert.ok(await page.locator(".top nav").evaluate((nav) => nav.scrollWidth <= nav.clientWidth), "the header fits");
  const { term } = (await servers(page)).find((it) => it.role === "leader");
  await page.getByRole("button", { name: "Partition" }).click();
  await elected(page, term + 1);
  await control(page, "our-servers").click();
  await control(page, "our-servers").waitFor({ state: "detached" });
});

test("a handler that fails in a live run stops the run with its error", async (t) => {
  const code = patch(SOLUTIONS.javascript, "onCommand(command) {\n", "onCommand(command) {\n    missing();\n");
  const page = await openWrite(open, t, { language: "javascript", code });
  await watchItRun(page);
  await elected(page, 1);
  await write(page, "x = 1");
  await page.getByText(/Your servers can't go on.*ReferenceError/).first().waitFor(SLOW);
});

test("the cost of a mistake is played with the learner's own server", async (t) => {
  const page = await openWrite(open, t, { language: "javascript", stage: 4, code: truncating("javascript") });
  await verdict(page);
  await control(page, "show-cost").click();
  await page.getByText("Random faults led your own server to this").first().waitFor(SLOW);
  await page.locator(".pce-line.ran").first().waitFor();
  await control(page, "show-verdict").click();
  await page.getByText("S1 deleted entry 2").waitFor();

  await control(page, "show-failure").click();
  assert.match(await control(page, "our-servers").textContent(), /Close the recording/);
  await control(page, "start-over").click();
  assert.ok((await servers(page)).every((it) => it.up));
});

test("a failure opens at its deciding step, Back moves the marks, and an edit takes them away until Start over", async (t) => {
  const code = truncating("javascript");
  const page = await openWrite(open, t, { language: "javascript", stage: 4, code });
  await verdict(page);
  await page.locator(".pce-line.named").first().waitFor();
  assert.deepEqual((await marks(page, "named")).map(([, note]) => note), ["log: [1 1] → []", "log: [] → [1]"]);

  await control(page, "previous-caption").click();
  await page.locator(".write-input", { hasText: "S1 starts" }).waitFor();
  await page.locator(".pce-line.named", { hasText: "disk.log" }).waitFor();
  assert.ok((await marks(page)).every(([text]) => !text.includes("m.entries")));

  await enter(page, `// Mended\n${SOLUTIONS.javascript}`);
  await page.getByText("Start over runs the new code").waitFor();
  await control(page, "next-caption").click();
  await page.locator(".write-input", { hasText: "AppendEntries" }).waitFor();
  assert.deepEqual([await marks(page), await page.locator(".write-fact").count()], [[], 0]);
  assert.match(await verdict(page, () => control(page, "reset").click()), /^Stage 4 passes/);
});

test("a pass plays its scene, whose marks follow Next, Back and the selected server, and Start over takes the new code", async (t) => {
  const page = await openWrite(open, t, { language: "javascript", stage: 5, code: SOLUTIONS.javascript });
  await verdict(page);
  await page.getByText("Your servers commit one write").waitFor();
  assert.ok((await controls(page)).length <= 24, String(await controls(page)));
  const noted = (note) => page.locator(`.pce-line[data-note*="${note}"]`);
  await call(page, "pause");
  await page.locator(".time-bar").fill("0");
  assert.ok((await servers(page)).every((it) => it.up && it.term === 0));
  await control(page, "next-caption").click();
  await noted("role: 'follower' → 'candidate'").waitFor();
  await control(page, "next-caption").click();
  await noted("replies to").waitFor();
  await control(page, "previous-caption").click();
  await noted("role: 'follower' → 'candidate'").waitFor();
  const other = (await servers(page)).find((it) => it.role === "follower").id;
  await page.locator(`.server[data-server=${other}]`).click();
  await page.getByText(`The marked lines ran in this step: ${other} starts.`).waitFor();
  await page.keyboard.press("Escape");

  await enter(page, patch(SOLUTIONS.javascript, "onCommand(command) {\n", 'onCommand(command) {\n    console.log("new code");\n'));
  await page.getByText("Start over runs the new code").waitFor();
  await verdict(page, () => control(page, "reset").click());
  await playUntil(page, () => window.wavetank.state().servers.every((it) => it.commit === 1));
  await page.locator(".write-printed", { hasText: "new code" }).waitFor();
  assert.equal(await page.locator(".write-outdated").count(), 0);
});

test("servers without timers are said to be idle, and a replay that differs marks nothing and says so", async (t) => {
  const page = await openWrite(open, t, { language: "javascript" });
  await watchItRun(page);
  await page.getByText("Your servers have set no timer").waitFor();

  // Each start of a server waits longer than the one before.
  await enter(page, `let starts = 0;\n${patch(SOLUTIONS.javascript, "this.io = io;", 'this.io = io; io.setTimer("late", 9000 + ++starts);')}`);
  await openStage(page, 2);
  await watchItRun(page, "scene");
  await page.getByText(/No lines are marked, because S\d answered differently/).waitFor();
  assert.deepEqual(await marks(page), []);
});

test("where no storm finds a disaster, the cost is played with our server, and a notice says so", async (t) => {
  const page = await openWrite(open, t, { language: "javascript" });
  await verdict(page);
  await control(page, "show-cost").click();
  await page.locator(".playback").waitFor(SLOW);
  await page.getByText("This is our server with a mistake like yours").waitFor();
});

test("Next waits for the sandbox when it looks further ahead than that has played", async (t) => {
  const page = await openWrite(open, t, { language: "javascript", code: SOLUTIONS.javascript });
  await watchItRun(page);
  await elected(page, 1);
  await call(page, "pause");
  await call(page, "runFor", 400);
  await control(page, "next-caption").click();
  await page.locator(".notice", { hasText: "Nothing new happened" }).waitFor();
});
