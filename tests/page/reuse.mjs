// Pages that stay open for all tests of a file, since loading a run costs far less than loading the page.

import assert from "node:assert/strict";
import { SIZES, watch } from "./lib.mjs";

/**
 * Adds `reuse(t, options)` to a harness. It works like `open`, with reduced motion, but calls with equal options get the same
 * page. Its run is paused at the start, and has the fields of the option `setup` in its setup.
 *
 * Forms, preferences and the speed keep their values. A test that changes one restores it or uses `open`, as does a test that
 * reloads, resizes or patches the page.
 */
export function withReuse(harness) {
  const pages = new Map();

  async function openForFile(options) {
    const { url } = await harness.server();
    let troubles;
    const prepare = (page) => (troubles = watch(page, url));
    // No test owns the page, so it closes with the browser.
    const page = await harness.open({ after() {} }, { ...options, prepare });
    return { page, troubles, start: await page.evaluate(() => window.wavetank.recording()) };
  }

  async function reuse(t, { setup = {}, ...chosen } = {}) {
    const options = { size: SIZES.wide, reducedMotion: true, ...chosen };
    const key = JSON.stringify(options);
    if (!pages.has(key)) pages.set(key, await openForFile(options));
    const { page, troubles, start } = pages.get(key);
    t.after(async () => {
      await page.evaluate(() => window.wavetank.pause());
      assert.deepEqual(troubles.splice(0), []);
    });

    const merged = { ...start.setup, ...setup, options: { ...start.setup.options, ...setup.options } };
    await page.evaluate(resetPage, { ...start, setup: merged, end: { atUs: 0, k: 0 } });
    await page.mouse.move(-1, -1);
    return page;
  }

  return { ...harness, reuse };
}

/** Runs in the page: closes what the previous test left open, and loads the recording. */
async function resetPage(recording) {
  const { wavetank, testClock } = window;
  const click = (selector) => {
    document.querySelector(selector)?.click();
    return testClock.step(0);
  };
  await click("dialog[open] > header button.icon");
  document.querySelector(".menu:popover-open")?.hidePopover();
  wavetank.do("close");
  await click(".picture:not([data-view=logs]) [data-do=view-logs]");
  await click(".tab:first-child[aria-selected=false]");

  wavetank.load(recording);
  await testClock.step(0);
  while (document.querySelector(".notice button")) await click(".notice button");
  document.activeElement.blur();
}
