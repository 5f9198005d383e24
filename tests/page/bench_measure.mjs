// The measurements of experiments, for bench.mjs. They also work on builds that have only cumulative curves.

import { drawn, started } from "./lib.mjs";

const VISITS = 5;

const filled = (page) => page.locator(".plot-panel[data-complete=true]:not([data-filled=false])").waitFor({ timeout: 120_000 });

/**
 * Runs in the page. Opens an experiment or moves its slider, and returns the milliseconds until the frame with the first result,
 * and until all trials at the slider's position are done.
 * @param {{ query?: string, at?: number }} change
 */
async function timeChange({ query, at }) {
  const start = performance.now();
  const until = async (selector) => {
    while (!document.querySelector(selector)) {
      if (performance.now() - start > 120_000) throw new Error(`${query ?? at} led to no ${selector}`);
      await new Promise(requestAnimationFrame);
    }
    return performance.now() - start;
  };

  if (query) {
    history.pushState(null, "", query);
    dispatchEvent(new PopStateEvent("popstate"));
  } else {
    const slider = document.querySelector(".plot-slider input");
    slider.value = at;
    slider.dispatchEvent(new Event("input", { bubbles: true }));
  }
  const result = query ? ".plot-table button" : `.plot-table tr:last-child[data-curve*="${at}"] button`;
  return [await until(result), await until(`[data-complete=true] ${result}`)];
}

export function measuring({ fresh, spread }) {
  const describe = (times) => ["first result", "all trials"].map((name, column) => `${name}: ${spread(times.map((row) => row[column]), 0)} ms`);
  const slide = (query, places) =>
    fresh(async (page) => {
      await filled(page);
      const times = [];
      for (const at of places) {
        times.push(await page.evaluate(timeChange, { at }));
        // The address follows a little later, and its redrawing would count against the next move.
        await page.waitForURL(new RegExp(`at=${at}$`));
        await drawn(page);
      }
      return describe(times);
    }, query);
  const visit = async (query) => {
    const times = [];
    while (times.length < VISITS) times.push(await fresh((page) => started(page).then(() => page.evaluate(timeChange, { query })), "?learn"));
    return describe(times);
  };
  return [
    ["Experiments: the slider of Figure 16", () => slide("?measure=figure-16", [220, 250, 350, 400, 450])],
    ["Experiments: the slider of the challenge", () => slide("?measure=continent", [210, 310, 410, 510, 610])],
    ["Experiments: 60,000 failovers, with the workers' start", () => visit("?measure=failover&vary=timeout=150,160,170,180,190,200&trials=10000")],
  ];
}
