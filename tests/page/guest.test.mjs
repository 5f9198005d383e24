// A failing run of `wavetank test` opens without the code that made it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { call, harness, resize, showPanel } from "./lib.mjs";

const { open } = harness();
const FILE = fileURLToPath(new URL("../golden/guest.wavetank.json", import.meta.url));
const BLACK_BOX = fileURLToPath(new URL("../golden/black_box.wavetank.json", import.meta.url));

const logLength = async (page) => (await call(page, "state")).servers[0].log.length;

test("a guest's run has its verdict, story and rewind, and can't be changed", async (t) => {
  const page = await open(t, { query: "?seed=1" });
  await page.locator("header input[type=file]").setInputFiles(FILE);
  const caption = (text) => page.getByText(text).filter({ visible: true }).first().waitFor();
  await caption(/S1 deleted entries 5 to 6, although nothing/);
  assert.equal(await logLength(page), 4);
  await page.getByRole("button", { name: "Replay the last steps" }).waitFor();
  assert.equal(await page.getByText(/Turn on all rules|Find a shorter example|Select a message to deliver/).count(), 0);
  await assert.rejects(call(page, "act", { crash: { server: "S2" } }), /code that is not in this file/);

  await page.locator("[data-do=previous-caption]").click();
  await caption(/^S1 starts\./);
  await page.waitForFunction(() => window.wavetank.state().servers[0].log.length === 6);
  await page.locator("[data-do=next-caption]").click();
  await page.waitForFunction(() => window.wavetank.state().servers[0].log.length === 4);
  await showPanel(page, "Events");
  await caption(/It deletes entries 5–6/);
});

test("of a lab's black boxes, only terms, leaders and applied commands are shown as known", async (t) => {
  const page = await open(t, { query: "?seed=1" });
  await page.locator("header input[type=file]").setInputFiles(BLACK_BOX);
  const shown = (text) => page.getByText(text).filter({ visible: true }).first().waitFor();
  await shown(/S1 applies command 103 at index 1, where S2 has applied command 101/);
  assert.match(await page.locator(".server[data-server=S3]").getAttribute("aria-label"), /role unknown/);
  assert.match(await page.locator(".cell title").first().textContent(), /103, term \?/);
  assert.equal(await page.locator(".cell.accused .cell-text:visible").count(), 2);
  assert.deepEqual(await page.locator(".lamps .lamp-mark").allTextContents(), ["✓", "?", "?", "?", "✕", "?", "?", "?"]);
  await showPanel(page, "Events");
  await shown(/It applies entry 1/);
  await page.locator(".server[data-server=S3]").click();
  await shown(/S3's votedFor, log and commitIndex are unknown/);
  assert.doesNotMatch(await page.locator("#details").textContent(), /follower|Presumed leader/);
  await resize(page, { width: 1100, height: 768 });
  assert.match(await page.locator(".logs-head").textContent(), /applied commands/);
});
