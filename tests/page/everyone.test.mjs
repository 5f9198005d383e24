// The page for people who don't see it, need more contrast, read Chinese, or print it; and the warnings in its story.

import AxeBuilder from "@axe-core/playwright";
import assert from "node:assert/strict";
import { test } from "node:test";
import { call, harness } from "./lib.mjs";

const { open } = harness();

for (const [theme, language] of [["dark", "en"], ["light", "zh"], ["contrast", "en"]]) {
  test(`axe finds nothing at all in any panel, ${theme}, ${language}`, async (t) => {
    const prepare = (page) => page.addInitScript((theme) => localStorage.setItem("wavetank.theme", theme), theme);
    const page = await open(t, { query: `?seed=7&lang=${language}`, prepare });
    await call(page, "pause");
    await call(page, "runFor", 400);
    const found = new Set();
    for (const place of await page.locator(".places .tab").all()) {
      await place.click();
      const tabs = await page.locator(".panels .tab").all();
      for (const tab of tabs.length ? tabs : [place]) {
        await tab.click();
        // The first place has no tabs, and stands for the rest of the page as well.
        const axe = new AxeBuilder({ page }).include(tabs.length ? ".rail" : "html");
        for (const { id, nodes } of (await axe.analyze()).violations) found.add(`${id}: ${nodes[0].target}`);
      }
    }
    assert.deepEqual([...found], []);
  });
}

test("crash the leader, hear who leads now, and ask why: by roles, names and keys alone", async (t) => {
  const page = await open(t, { query: "?seed=7" });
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
  await call(page, "pause");
  await call(page, "runFor", 300);
  assert.match(await page.locator(".caption").innerText(), /disk is slow enough/);
});

test("the story warns of PreVote without CheckQuorum, and offers the example", async (t) => {
  const page = await open(t, { query: "?seed=7" });
  const warning = page.locator(".feed .warning");
  assert.equal(await warning.count(), 0);
  await call(page, "act", { setOptions: { preVote: true } });
  await warning.getByRole("button").click();
  await page.getByRole("list", { name: "Steps" }).waitFor();
});
