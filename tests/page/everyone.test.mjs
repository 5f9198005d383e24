// The page for people who don't see it, need more contrast, read Chinese, print it, or have no JavaScript.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { accessible, accessibleAlsoIn, accessibleInBothThemes } from "./axe.mjs";
import { DIST, SIZES, UNLESS_LONG, call, drawn, harness, pauseAt, playUntil, withLong } from "./lib.mjs";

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

test("poor contrast is found in a panel that has a scroll shadow", async (t) => {
  const page = await open(t, { query: "?lesson=votes" });
  await page.locator(".lesson-body p").first().evaluate((text) => (text.style.color = "#333"));
  await assert.rejects(accessible(page, ".lesson-body"), /color-contrast/);
});

for (const language of withLong(["en"], ["zh"])) {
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

test("a printed example has the short link to its step", async (t) => {
  const page = await open(t, { query: "?show=figure-8&step=3" });
  const link = page.getByText(/\?show=figure-8&step=3$/);
  await link.waitFor({ state: "attached" });
  assert.equal(await link.isVisible(), false);
  await page.emulateMedia({ media: "print" });
  assert.equal(await link.isVisible(), true);
});

test("a paused caption is told again in another language", async (t) => {
  const page = await open(t, { frameMs: 0 });
  await pauseAt(page, 1000);
  await page.keyboard.type("x = 1\n");
  await call(page, "play");
  await playUntil(page, () => window.wavetank.state().servers.every(({ commit }) => commit === 1));
  await call(page, "pause");
  await page.locator("[data-do=language]").click();
  await page.locator(".caption-text", { hasText: "已提交" }).waitFor();
});

// Every run checks the panels on a desktop above, and on a phone in cluster.test.mjs.
for (const name of Object.keys(SIZES)) {
  test(`axe finds nothing, and nothing has to be scrolled sideways, ${name}`, { skip: UNLESS_LONG }, async (t) => {
    const page = await open(t, { size: SIZES[name] });
    await accessibleInBothThemes(page);
    const beyond = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    assert.ok(beyond <= 0, `${beyond} px stand out`);
  });
}

test("without JavaScript the page says what it needs", async (t) => {
  const page = await open(t, {
    javaScript: false,
    expected: [/failed: .*\.js csp/],
    ready: false,
  });
  assert.match(await page.locator("body").innerText(), /needs JavaScript and WebAssembly/);
});

test("the content security policy lets no inline script run", async (t) => {
  const html = await readFile(join(DIST, "index.html"), "utf8");
  assert.doesNotMatch(html, /<script(?![^>]*\ssrc=)/, "the page itself has none");
  const page = await open(t, { expected: [/Content Security Policy/] });
  const ran = await page.evaluate(() => {
    const script = document.createElement("script");
    script.textContent = "window.ran = true";
    document.body.append(script);
    return window.ran === true;
  });
  assert.equal(ran, false);
});
