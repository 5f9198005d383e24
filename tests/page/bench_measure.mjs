// The measurements of experiments, for bench.mjs.

const complete = (page) => page.locator(".plot-panel[data-complete=true]").waitFor({ timeout: 120_000 });

/** Runs in the page. Moves the slider, and returns the milliseconds until the frame with its first curve, and until all runs are done. */
async function slide(at) {
  const until = async (selector) => {
    while (!document.querySelector(selector)) {
      if (performance.now() - start > 20_000) throw new Error(`the slider at ${at} led to no ${selector}`);
      await new Promise(requestAnimationFrame);
    }
    return performance.now() - start;
  };
  const slider = document.querySelector(".plot-slider input");
  const start = performance.now();
  slider.value = at;
  slider.dispatchEvent(new Event("input", { bubbles: true }));
  const curve = `.plot-table tr:last-child[data-curve*="${at}"] button`;
  return [await until(curve), await until(`[data-complete=true] ${curve}`)];
}

export function measuring({ fresh, spread }) {
  const slides = (query, places) =>
    fresh(async (page) => {
      await complete(page);
      const times = [];
      for (const at of places) times.push(await page.evaluate(slide, at));
      return [`first curve: ${spread(times.map(([first]) => first), 0)} ms`, `all runs: ${spread(times.map(([, all]) => all), 0)} ms`];
    }, query);
  const anew = () =>
    fresh(async (page) => {
      await page.locator(".plot").waitFor();
      const start = performance.now();
      await complete(page);
      return [`with the start of the worker: ${Math.round(performance.now() - start)} ms`];
    }, "?measure=failover&trials=6000");
  return [
    ["Experiments: the slider of Figure 16", () => slides("?measure=figure-16", [220, 250, 350, 400, 450])],
    ["Experiments: the slider of the challenge", () => slides("?measure=continent", [210, 310, 410, 510, 610])],
    ["Experiments: 6,000 failovers at 150–300 ms", anew],
  ];
}
