// Stage and logs never leave the screen, whatever the page shows; nothing is too small to be read, and nothing jumps.

import assert from "node:assert/strict";
import { test } from "node:test";
import { call, harness, running, started } from "./lib.mjs";

const { open } = harness();

/** Desktops, and one of them at twice its size. */
const DESKS = [[1024, 768], [1280, 720], [1440, 900], [1920, 1080], [2560, 1440]];
const PHONES = [[320, 640], [390, 844], [720, 450]];

/** The states of the page, each with an address and what brings it about. */
const STATES = {
  "a run": ["?seed=7", async () => {}],
  "a violation": ["?seed=7", async (page) => {
    await call(page, "act", { setRules: { off: ["oneVotePerTerm"] } });
    for (const server of ["S1", "S3"]) await call(page, "act", { fire: { server, timer: "election" } });
    await call(page, "runFor", 200);
  }],
  "a walkthrough": ["?show=figure-8&step=3", async () => {}],
  "a given state": ["?state=S1:L3%2011123/S2:F3%201112/S3:F3%2011", async () => {}],
  "a notice": ["?seed=7", async (page) => {
    await page.locator(".ask input").fill("what is this");
    await page.keyboard.press("Enter");
    await page.locator(".notice").first().waitFor();
  }],
  "details": ["?seed=7", async (page) => page.locator(".server").first().click()],
  "the diagram": ["?seed=7", async (page) => page.locator("[data-do=diagram]").click()],
  "a partition that is put together": ["?seed=7", async (page) => page.locator("[data-do=partition]").click()],
};

/** What of these elements is not in sight, and what stands over their middles. */
const hidden = (page, selectors) =>
  page.evaluate((selectors) => selectors.flatMap((selector) => {
    const element = document.querySelector(selector);
    const { left, right, top, bottom } = element.getBoundingClientRect();
    if (top < -1 || left < -1 || bottom > innerHeight + 1 || right > innerWidth + 1) return [`${selector} is cut off: ${top} to ${bottom}`];
    const at = document.elementFromPoint((left + right) / 2, (top + bottom) / 2);
    return element.contains(at) ? [] : [`${selector} is covered by ${at?.className}`];
  }), selectors);

/** Texts that are lower than twelve pixels, with their sizes. */
const small = (page) =>
  page.evaluate(() => {
    const found = [];
    for (const element of document.querySelectorAll("#app *")) {
      const own = [...element.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.textContent.trim());
      if (!own || !element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
      const { width, height } = element.getBoundingClientRect();
      let size = parseFloat(getComputedStyle(element).fontSize);
      // Signs alone, without letters.
      if (width < 2 || height < 2 || size === 0) continue;
      const matrix = element instanceof SVGElement && element.getScreenCTM();
      if (matrix) size *= Math.hypot(matrix.a, matrix.b);
      if (size < 11.95) found.push(`${element.getAttribute("class")}: ${size.toFixed(1)} px, ${element.textContent.slice(0, 20)}`);
    }
    return found;
  });

for (const [width, height] of DESKS) {
  test(`stage and logs stay in sight in every state of the page, at ${width} × ${height}`, async (t) => {
    for (const [name, [query, bring]] of Object.entries(STATES)) {
      const page = await open(t, { query, size: { width, height } });
      await call(page, "pause");
      if (query === "?seed=7") await call(page, "runFor", 400);
      await bring(page);
      assert.deepEqual(await hidden(page, [".stage-panel", ".logs", ".strip"]), [], name);
      assert.equal(await page.evaluate(() => document.documentElement.scrollHeight <= innerHeight), true, `${name}: the page scrolls`);
      const share = await page.locator(".scene").evaluate((scene) => scene.getBoundingClientRect().height / innerHeight);
      assert.ok(share >= 0.45, `${name}: the stage has ${share} of the height`);
      assert.deepEqual(await small(page), [], name);
      await page.close();
    }
  });
}

for (const [width, height] of PHONES) {
  test(`on a phone the stage is whole above the sheet, and can be read, at ${width} × ${height}`, async (t) => {
    const page = await open(t, { query: "?seed=7", size: { width, height }, scale: 2 });
    await call(page, "pause");
    await call(page, "runFor", 400);
    assert.deepEqual(await hidden(page, [".stage"]), []);
    assert.deepEqual(await small(page), []);
    const sheet = await page.locator(".rail").evaluate((rail) => rail.getBoundingClientRect().top);
    assert.ok((await page.locator(".stage").evaluate((stage) => stage.getBoundingClientRect().bottom)) <= sheet);
  });
}

test("nothing moves when a leader is elected, a value is committed, time stops or another run can be gone back to", async (t) => {
  const page = await open(t, { query: "?seed=7", size: { width: 1280, height: 720 } });
  const places = () =>
    page.evaluate(() => [".stage-panel", ".caption", ".logs", ".hands", ".strip", "[data-do=diagram]", ".rail"].map((selector) => {
      const { left, top, width, height } = document.querySelector(selector).getBoundingClientRect();
      return [selector, ...[left, top, width, height].map(Math.round)].join(" ");
    }));
  const before = await places();
  await call(page, "runFor", 400);
  assert.deepEqual(await places(), before, "a leader");
  await page.locator("[data-do=play]").click();
  assert.deepEqual(await places(), before, "pause");
  await page.locator(".ask input").fill("x=1");
  await page.keyboard.press("Enter");
  await call(page, "runFor", 300);
  assert.deepEqual(await places(), before, "a write");
  await page.locator("[data-do=new-seed]").click();
  await page.locator("[data-do=earlier]").waitFor({ state: "attached" });
  assert.deepEqual(await places(), before, "a run to go back to");
});

test("the line between stage and rail is moved by pointer and keys, folds the rail away, and stays where it was put", async (t) => {
  const page = await open(t, { query: "?seed=7", size: { width: 1440, height: 900 } });
  const line = page.getByRole("separator", { name: "Width of the panels" });
  const width = () => page.locator(".rail").evaluate((rail) => rail.offsetWidth);
  const { x, y, height } = await line.boundingBox();
  await page.mouse.move(x + 5, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x - 100, y + height / 2, { steps: 3 });
  await page.mouse.up();
  const wide = await width();
  assert.ok(Math.abs(wide - 473) < 12, `${wide}`);
  await line.press("ArrowRight");
  assert.equal(await width(), wide - 32);
  await line.press("Enter");
  assert.equal(await width(), 48);
  await page.reload();
  await line.waitFor();
  assert.equal(await width(), 48, "it is remembered");
  await page.locator(".rail-icons").getByRole("button", { name: "Learn" }).click();
  await page.locator("[data-lesson=votes]").waitFor();
  assert.equal(await width(), 368);
});

for (const [width, height] of [[390, 844], [1280, 720], [1440, 900], [1920, 1080]]) {
  test(`nothing moves when the second half arrives, at ${width} × ${height}`, async (t) => {
    let arrive;
    const held = new Promise((resolve) => (arrive = resolve));
    const prepare = (page) => page.route(/late-.*\.wasm/, (route) => held.then(() => route.continue()));
    const page = await open(t, { query: "?seed=7", size: { width, height }, ready: false, prepare });
    await running(page);
    const places = () => Promise.all([".stage", ".caption", ".logs"].map((it) => page.locator(it).boundingBox()));
    const before = await places();
    arrive();
    await started(page);
    await page.locator(".invitation").waitFor();
    assert.deepEqual(await places(), before);
  });
}
