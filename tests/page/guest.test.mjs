// A failing run of `wavetank test` opens without the code that made it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { call, harness, showPanel } from "./lib.mjs";

const { open } = harness();
const FILE = fileURLToPath(new URL("../golden/guest.wavetank.json", import.meta.url));

const logLength = async (page) => (await call(page, "state")).servers[0].log.length;

test("a guest's run has its verdict, story and rewind, and can't be changed", async (t) => {
  const page = await open(t, { query: "?seed=1" });
  await page.locator("header input[type=file]").setInputFiles(FILE);
  await page.getByText(/^S1 starts\./).first().waitFor();
  await page.keyboard.press("End");
  await page.getByText(/S1 deleted entries 5 to 6, although nothing/).first().waitFor();
  assert.equal(await logLength(page), 4);
  await showPanel(page, "Story");
  await page.getByText(/It deletes entries 5–6/).first().waitFor();
  await assert.rejects(call(page, "act", { crash: { server: "S2" } }), /code that is not in this file/);
  await page.keyboard.press("Home");
  await page.waitForFunction(() => window.wavetank.state().servers[0].log.length === 6);
});
