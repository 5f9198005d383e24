// The page for people who don't see it, need more contrast, read Chinese, or print it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible, accessibleAlsoIn, accessibleInBothThemes } from "./axe.mjs";
import { call, drawn, harness, pauseAt, running } from "./lib.mjs";

const { open } = harness();

test("even a minor finding of axe fails a test, and so does poor contrast in the light theme alone", async (t) => {
  const page = await open(t, { query: "?seed=7" });
  await page.evaluate(() => document.body.insertAdjacentHTML("beforeend", '<h2 id="planted"></h2>'));
  await page.evaluate(() => (document.getElementById("planted").style.height = "1rem"));
  await assert.rejects(accessible(page, "#planted"), /empty-heading/);
  await page.locator("[data-do=share]").evaluate((button) => (button.style.color = "#eee"));
  await accessible(page, "[data-do=share]");
  await assert.rejects(accessibleInBothThemes(page, "[data-do=share]"), /light theme, color-contrast/);
});

for (const language of ["en", "zh"]) {
  test(`axe finds nothing at all in any panel, in any theme, ${language}`, async (t) => {
    const page = await open(t, { query: `?seed=7&lang=${language}` });
    await pauseAt(page, 400);
    await call(page, "do", "crash S1");
    // A language changes no colours.
    const themes = language === "en" ? ["light", "contrast"] : [];
    await accessibleAlsoIn(themes, page);
    for (const tab of (await page.getByRole("tab").all()).slice(1)) {
      await tab.click();
      await page.locator(".fold > h3 [aria-expanded=false]").evaluateAll((all) => all.forEach((it) => it.click()));
      await page.locator("button.setting-name").evaluateAll((all) => all[1]?.click());
      await drawn(page);
      await accessibleAlsoIn(themes, page, ".rail");
    }
  });
}

test("crash the leader, hear who leads now, and ask why: by roles, names and keys alone", async (t) => {
  const page = await open(t, { query: "?seed=7", playing: true });
  await call(page, "speed", 0.5);
  const announced = async (term) => {
    const pattern = new RegExp(`(S\\d) leads in term ${term}`);
    return (await page.getByRole("status").filter({ hasText: pattern }).textContent()).match(pattern)[1];
  };
  const press = (name) => page.getByRole("button", { name }).first().press("Enter");
  const first = await announced("1");
  await press(new RegExp(`^${first}\\W+leader`));
  await press(/^Crash$/);
  const second = await announced("[2-9]");
  assert.notEqual(second, first);
  await press(new RegExp(`^${second}\\W+leader`));
  await press(`Why is ${second} the leader?`);
  assert.match(await page.locator(".details").ariaSnapshot(), /votes/);
});

test("the clock is silent for screen readers", async (t) => {
  const page = await open(t, { query: "?seed=7", playing: true });
  await running(page);
  // An output is a status, and so read out at each change, unless it says otherwise.
  const regions = page.locator(":is(output, [aria-live], [role=status], [role=alert], [role=log]):is(.clock, .clock *, :has(.clock))");
  assert.deepEqual(await regions.evaluateAll((all) => all.map((it) => it.getAttribute("aria-live"))), ["off"]);
});

test("a printed example has the short link to its step", async (t) => {
  const page = await open(t, { query: "?show=figure-8&step=3" });
  const link = page.getByText(/\?show=figure-8&step=3$/);
  await link.waitFor({ state: "attached" });
  assert.equal(await link.isVisible(), false);
  await page.emulateMedia({ media: "print" });
  assert.equal(await link.isVisible(), true);
});

test("the caption names a slow disk as the reason for failing elections", async (t) => {
  const page = await open(t, { query: "?seed=7&fsync=175-175" });
  await pauseAt(page, 300);
  assert.match(await page.locator(".caption").innerText(), /disk is slow enough/);
});
