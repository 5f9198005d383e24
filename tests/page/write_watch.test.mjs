// The run beside the editor: a learner's servers, and the lines that they run.

import assert from "node:assert/strict";
import { test } from "node:test";
import { SIZES, call, controls, drawn, harness, playUntil } from "./lib.mjs";
import { SOLUTIONS, control, enter, marks, openWrite, patch, truncating, verdict, watchItRun } from "./write.mjs";

const { open } = harness({ wheel: true });
const servers = async (page) => (await call(page, "state")).servers;
const elected = (page, term) => playUntil(page, (least) => window.wavetank.state().servers.some((it) => it.role === "leader" && it.term >= least), term);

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
  await page.locator(".ask input").fill("x = 1");
  await page.locator(".ask input").press("Enter");
  await playUntil(page, () => window.wavetank.state().servers.every((it) => it.commit === 1 || !it.up));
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

test("a failure opens at its deciding step, Back moves the marks, and an edit takes them away until Start over", async (t) => {
  const code = truncating("javascript");
  const page = await openWrite(open, t, { language: "javascript", stage: 4, code });
  await verdict(page);
  await page.locator(".pce-line.named").first().waitFor();
  const [[caller], ...named] = await marks(page, "named");
  assert.deepEqual([caller, ...named.map(([, note]) => note)], ["this.storeEntries(m);", "log: [1 1] → []", "log: [] → [1]"]);

  await control(page, "previous-caption").click();
  await page.locator(".write-input", { hasText: "S1 starts" }).waitFor();
  await page.locator(".pce-line.named", { hasText: "disk.log" }).waitFor();
  assert.ok((await marks(page)).every(([text]) => !text.includes("m.entries")));

  await enter(page, `// Mended\n${SOLUTIONS.javascript}`);
  await page.getByText("Press Start over to run the new code").waitFor();
  await control(page, "next-caption").click();
  await page.locator(".write-input", { hasText: "AppendEntries" }).waitFor();
  assert.deepEqual([await marks(page), await page.locator(".write-fact").count()], [[], 0]);
  assert.match(await verdict(page, () => control(page, "reset").click()), /^Stage 4 passes/);
});

test("a pass plays its scene, with few controls, and the editor marks the lines of each step", async (t) => {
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

  const view = page.locator(".write-editor .prism-code-editor");
  await view.hover();
  await page.mouse.wheel(0, -9000);
  await page.waitForFunction((element) => element.scrollTop === 0, await view.elementHandle());
  await control(page, "next-caption").click();
  await control(page, "next-caption").click();
  await noted("→ 'leader'").waitFor();
  assert.equal(await view.evaluate((element) => element.scrollTop), 0, "the code stays where its reader has put it");
});

test("on a small laptop, the verdict, its line and the note of a long line are all in view", async (t) => {
  const code = patch(SOLUTIONS.javascript, "this.commitIndex = 0;", `this.commitIndex = -1; // ${"long ".repeat(30)}`);
  const page = await openWrite(open, t, { language: "javascript", code, size: { width: 1280, height: 720 } });
  await verdict(page);
  const line = page.locator(".pce-line.named");
  const [fact, editor, box] = [await page.locator(".write-fact").boundingBox(), await page.locator(".write-editor").boundingBox(), await line.boundingBox()];
  const { left, top, height, translate } = await line.evaluate((element) => JSON.parse(JSON.stringify(getComputedStyle(element, "::after"), ["left", "top", "height", "translate"])));
  assert.ok(fact.y + fact.height <= 720 && box.y >= editor.y);
  assert.match(translate, /^-100%/);
  assert.ok(Number.parseFloat(left) <= editor.width && box.y + Number.parseFloat(top) + Number.parseFloat(height) <= editor.y + editor.height);
});

test("on a small laptop, five servers keep their distance and the button below the run is whole", async (t) => {
  const code = patch(SOLUTIONS.javascript, "&& isFree &&", "&&");
  const page = await openWrite(open, t, { language: "javascript", code, size: { width: 1280, height: 720 } });
  await verdict(page);
  await page.locator(".accused").first().waitFor();
  await drawn(page);
  await page.evaluate(() => document.getAnimations().forEach((it) => it.finish()));
  const measure = (selector) => page.locator(selector).evaluateAll((all) => all.map((it) => it.getBoundingClientRect().toJSON()));
  const [bodies, rings] = [await measure(".server .body"), await measure(".accused circle")];
  assert.equal(bodies.length, 5);
  assert.ok(rings[0].bottom <= rings[1].top, `rings overlap: ${JSON.stringify(rings)}`);
  const [button] = await measure("[data-do=show-cost]");
  assert.ok(button.bottom <= 720, `the button ends at ${button.bottom}`);
});
