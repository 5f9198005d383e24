// The proof's drawing. tests/it/explain/proof.rs checks its facts.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessibleInBothThemes } from "./axe.mjs";
import { atStep, card, solved } from "./course.mjs";
import { SIZES, call, harness, pauseAt, playUntil } from "./lib.mjs";

const { open } = harness();

const readLinks = (page) => page.locator(".proof [data-link]").evaluateAll((all) => all.map((it) => it.dataset.state).join(" "));

test("a lesson names the rule that is off, and the witness that forgets its log breaks a link", async (t) => {
  const page = await open(t, { query: "?lesson=proof&step=9", size: SIZES.phone, tools: false, frameMs: 0 });
  await atStep(page, 9);
  assert.match(await page.locator(".rules-badge").innerText(), /the log survives a crash/);
  await card(page).getByRole("button", { name: "Restart S1" }).click();
  await playUntil(page, () => /denies S5/.test(document.querySelector("[data-row=S3]").textContent));
  assert.equal(await readLinks(page), "holds holds holds holds");

  await card(page).getByRole("button", { name: "Restart S3" }).click();
  await solved(page);
  assert.equal(await readLinks(page), "holds holds broken untested");
  assert.match(await page.locator("[data-row=S3]").textContent(), /witness.*lost it.*votes for S5/);
  await accessibleInBothThemes(page, ".explore");
});

test("Why? draws how a committed entry reached the next leader", async (t) => {
  const page = await open(t, { tools: false, frameMs: 0 });
  await pauseAt(page, 500);
  const [leader] = (await call(page, "state")).leaders;
  for (const [line, ms] of [["x = 1", 700], [`kill ${leader}`, 1500]]) {
    await page.locator(".ask input").fill(line);
    await page.keyboard.press("Enter");
    await pauseAt(page, ms);
  }
  await page.keyboard.press("Control+k");
  await page.locator(".palette input").fill("why is entry 1 committed");
  await page.getByRole("option", { name: /entry 1/ }).first().click();
  assert.match(await page.locator(".answer-figure .proof-outcome").innerText(), /was elected with x = 1/);
  assert.equal(await readLinks(page), "holds holds holds holds");
});
