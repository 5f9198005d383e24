// The measurements of Write your own, for bench.mjs.

import { started } from "./lib.mjs";
import { SOLUTIONS, editor, enter, fromMenu, openStage, truncating, verdict, watchItRun } from "./write.mjs";

/** Time in which a learner reads or types, and the sandbox gets ready. */
const PAUSE_MS = 2000;

export function writing({ fresh, spread, quantile, traced, perFrame }) {
  const inPlace = (language, use) =>
    fresh(async (page) => {
      await editor(page).waitFor();
      if (language !== "python") await fromMenu(page, "code-language");
      // The first test waits for Python to load.
      await verdict(page);
      return use(page);
    }, "?write");

  async function timed(page, stage, code) {
    await openStage(page, stage);
    await enter(page, code);
    await page.waitForTimeout(PAUSE_MS);
    const start = performance.now();
    const text = await verdict(page);
    return { ms: performance.now() - start, text };
  }

  const verdicts = (language) =>
    inPlace(language, async (page) => {
      const lines = [];
      const cases = [["the starter", 1, await editor(page).inputValue(), 3], ["a mistake", 4, truncating(language), 3], ["the solution", 7, SOLUTIONS[language], 1]];
      for (const [name, stage, code, count] of cases) {
        const runs = [];
        while (runs.length < count) runs.push(await timed(page, stage, code));
        lines.push(`${name}, stage ${stage}: ${spread(runs.map(({ ms }) => ms), 0)} ms (${runs[0].text.slice(0, 30)})`);
      }
      return lines;
    });

  async function frameMs(page) {
    await page.evaluate(() => window.wavetank.speed(0.1));
    await page.waitForTimeout(4000);
    const { main } = perFrame(await traced(page, 6000));
    return [quantile(main, 0.5), quantile(main, 0.95)];
  }

  async function frames() {
    const ours = await fresh((page) => started(page).then(() => frameMs(page)), "?seed=7");
    const lines = [`ours: median ${ours[0]} ms, p95 ${ours[1]} ms`];
    for (const [language, code] of Object.entries(SOLUTIONS)) {
      const [median, p95] = await inPlace(language, async (page) => {
        await enter(page, code);
        await watchItRun(page);
        return frameMs(page);
      });
      lines.push(`${language}: median ${median} ms (${(median / ours[0]).toFixed(2)} times ours), p95 ${p95} ms`);
    }
    return lines;
  }

  return [
    ...Object.keys(SOLUTIONS).map((language) => [`Write your own, from Test to the verdict, ${language}`, () => verdicts(language)]),
    ["Write your own, main thread of a frame with five servers", frames],
  ];
}
