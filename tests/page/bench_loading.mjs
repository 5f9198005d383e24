// How long a visitor waits for the first picture, and until input works.

/** Megabits a second, and milliseconds of a round trip. */
const LINES = [[1.6, 150], [10, 40]];
const RUNS = 3;

/** Runs in the page, and notes the first frame that has the write field. */
function watchForField() {
  const look = () => (document.querySelector(".ask input") ? (window.inputMs = performance.now()) : requestAnimationFrame(look));
  look();
}

async function visit(context, url, [megabits, latency], { keepsCopy = false } = {}) {
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", { offline: false, latency, downloadThroughput: megabits * 125_000, uploadThroughput: -1 });
  await page.addInitScript(watchForField);
  await page.goto(url);
  await page.waitForFunction(() => window.inputMs, null, { polling: 200 });
  const times = await page.evaluate(() => [performance.getEntriesByName("first-contentful-paint")[0].startTime, window.inputMs]);
  if (keepsCopy) {
    await page.evaluate(() => window.wavetank.pause());
    await page.keyboard.press("Shift");
    await page.waitForFunction(() => navigator.serviceWorker.controller, null, { polling: 200, timeout: 120_000 });
  }
  await page.close();
  return times;
}

export async function measureLoading(browser, url, spread) {
  // The server compresses each file at its first request.
  await visit(await browser.newContext(), url, [1000, 0]);
  const lines = [];
  for (const line of LINES) {
    const runs = [];
    for (let run = 0; run < RUNS; run += 1) {
      const context = await browser.newContext();
      runs.push([...(await visit(context, url, line, { keepsCopy: true })), ...(await visit(context, url, line))]);
      await context.close();
    }
    const [picture, input, , repeat] = runs[0].map((_, n) => spread(runs.map((times) => times[n]), 0));
    lines.push(`${line[0]} Mbit/s: first picture ${picture} ms, input ${input} ms, with the offline copy ${repeat} ms`);
  }
  return lines;
}
