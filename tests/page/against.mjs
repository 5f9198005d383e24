// Measures the published page beside another build of it: both in turn, so that whatever else the machine does hits
// both alike. Each figure is a median with its least and greatest.
// node against.mjs DIST OTHER [ROUNDS]

import { print } from "./figures.mjs";
import { launch, started } from "./lib.mjs";
import { serve } from "./serve.mjs";
import { sizes, total } from "./sizes.mjs";
import { searched, wanted } from "./work.mjs";

const [dist, other, rounds = "7"] = process.argv.slice(2);
const ROUNDS = Number(rounds);
/** Rounds of what is about speed: such figures lie closer to each other. */
const SPEED_ROUNDS = Math.max(9, ROUNDS);

/** A slow line, and a phone: 1.6 Mbit/s down, 0.75 up (in bytes a second), milliseconds of a round trip. */
const LINE = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 93_750 };
const CPU_SLOWER = 4;
const REPLAYED_SECONDS = 300;

const browser = await launch();
const names = ["this build", "the other"];
const builds = await Promise.all([dist, other].map(async (folder) => ({ folder, server: await serve(folder) })));

console.log(`this build: ${dist}; the other: ${other}; in turn, ${ROUNDS} rounds, nothing cached, gzip -9`);
await visits();
await speeds();
await browser.close();
await Promise.all(builds.map(({ server }) => server.close()));

/** From the request to a cluster that runs. */
async function visits() {
  const seen = builds.map(() => ({ slow: [], local: [] }));
  // Once unmeasured: the server compresses, the browser warms up.
  for (const build of builds) await visit(build, false);
  await inTurn(ROUNDS, async (at) => {
    seen[at].slow.push(await visit(builds[at], true));
    seen[at].local.push(await visit(builds[at], false));
  });
  const together = await Promise.all(builds.map(async ({ folder }) => total(await sizes(folder)).gzip));
  const rows = [
    ["bytes before a cluster runs", ({ slow }) => slow.map(({ bytes }) => bytes)],
    ["bytes of everything together", (_, at) => [together[at]]],
    ["slow: first paint with a drawn cluster, ms", ({ slow }) => slow.map(({ drawn }) => drawn)],
    ["slow: request to a running cluster, ms", ({ slow }) => slow.map(({ running }) => running)],
    ["localhost: request to a running cluster, ms", ({ local }) => local.map(({ running }) => running)],
  ];
  console.log("slow: 1.6 Mbit/s, 150 ms round trip, processor 4 times slower");
  print(names, rows.map(([name, of]) => [name, ...seen.map(of)]));
}

/**
 * How fast the simulator is, once everything is there, and whether the ranges of both builds overlap. On the page's main
 * thread, seconds are those of the processor, so that other programs matter little; a worker's can't be had.
 */
async function speeds() {
  const pages = await Promise.all(builds.map(({ server }) => opened(server)));
  // The older build's recording: either knows it.
  const recording = await pages.at(-1).page.evaluate(recorded, REPLAYED_SECONDS);
  const bench = (seconds, how) => async ({ page, processorSeconds }) => {
    const from = await processorSeconds();
    await page.evaluate(([s, how]) => window.wavetank.bench(s, how), [seconds, how]);
    return seconds / ((await processorSeconds()) - from);
  };
  const replay = async ({ page, processorSeconds }) => {
    const from = await processorSeconds();
    await page.evaluate((recording) => window.wavetank.load(recording), recording);
    return REPLAYED_SECONDS / ((await processorSeconds()) - from);
  };
  const search = async ({ page }) => {
    const { states, seconds } = await page.evaluate(searched, JSON.stringify({ search: { ...wanted, memoryMb: 60 } }));
    return states / seconds;
  };
  const ways = [
    ["heartbeats, no trace", bench(2000, { trace: false, requests: false })],
    ["heartbeats, with trace", bench(1000, { trace: true, requests: false })],
    ["10 requests/s, no trace", bench(1000, { trace: false, requests: true })],
    ["10 requests/s, with trace", bench(500, { trace: true, requests: true })],
    [`a recording of ${REPLAYED_SECONDS} s, done again`, replay],
    ["states of a search a second, in the worker", search],
  ];
  const found = ways.map(() => builds.map(() => []));
  for (const [way, [, measure]] of ways.entries()) {
    // Once unmeasured: the browser compiles what turns out to be hot.
    await inTurn(1, async (at) => void (await measure(pages[at])));
    await inTurn(SPEED_ROUNDS, async (at) => found[way][at].push(await measure(pages[at])));
  }
  console.log(`\nsimulated seconds a second of the processor, in wasm, ${SPEED_ROUNDS} rounds in turn`);
  print(names, ways.map(([name], way) => [name, ...found[way]]), (one, two) => (overlap(one, two) ? "overlap" : "apart"));
}

/** In the page: a run of `seconds`, with ten requests a second and a crash each minute, as text. */
function recorded(seconds) {
  const tank = window.wavetank;
  tank.act({ setOptions: { workloadEveryUs: 100_000 } });
  for (let second = 0; second < seconds; second += 60) {
    tank.runFor(50_000);
    const [server] = tank.state().leaders;
    if (server) tank.act({ crash: { server } });
    tank.runFor(10_000);
    if (server) tank.act({ restart: { server } });
  }
  return JSON.stringify(tank.recording());
}

/** Each build once in every round; the first of a round is the last of the next. */
async function inTurn(rounds, measure) {
  for (let round = 0; round < rounds; round += 1) {
    for (let turn = 0; turn < builds.length; turn += 1) await measure((round + turn) % builds.length);
  }
}

/** A page that is wholly there, and whose cluster rests; with what its main thread has taken of the processor so far. */
async function opened(server) {
  const context = await browser.newContext();
  const page = await context.newPage();
  await page.goto(server.url);
  await started(page);
  await page.evaluate(() => window.wavetank.pause());
  const session = await context.newCDPSession(page);
  await session.send("Performance.enable");
  const processorSeconds = async () => {
    const { metrics } = await session.send("Performance.getMetrics");
    return metrics.find(({ name }) => name === "ThreadTime").value;
  };
  return { page, processorSeconds };
}

/**
 * Opens the page with nothing cached. Gives milliseconds since the request: `drawn` (the first paint that shows five
 * servers), `running` (virtual time has moved twice),
 * and the `bytes` of bodies that were there when the cluster ran.
 */
async function visit({ server }, slow) {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, colorScheme: "dark" });
  try {
    const page = await context.newPage();
    await page.addInitScript(watched);
    const session = await context.newCDPSession(page);
    await session.send("Network.enable");
    if (slow) {
      await session.send("Network.emulateNetworkConditions", LINE);
      await session.send("Emulation.setCPUThrottlingRate", { rate: CPU_SLOWER });
    }
    const from = server.answers.length;
    await page.goto(`${server.url}?seed=7`, { waitUntil: "commit", timeout: 60_000 });
    await page.waitForFunction(done, null, { timeout: 60_000, polling: 100 });
    const { fetched, ...times } = await page.evaluate(told);
    const sent = server.answers.slice(from).filter(({ path }) => fetched.includes(path));
    return { ...times, bytes: sent.reduce((sum, { bytes }) => sum + bytes, 0) };
  } finally {
    await context.close();
  }
}

/** In the page, before anything else: notes when the cluster is drawn, and when virtual time has moved twice. */
function watched() {
  const times = (window.benchTimes = {});
  const clock = new Set();
  const frames = [];
  const drawn = () => {
    const servers = [...document.querySelectorAll(".stage .server")];
    return servers.filter((server) => server.getBoundingClientRect().width > 0).length >= 5;
  };
  const look = () => {
    if (!times.frame && drawn()) {
      times.frame = performance.now();
      // The task after a frame's scripts begins when the frame has been painted.
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => (times.drawn = performance.now());
      port2.postMessage(null);
    }
    const text = document.querySelector(".clock output")?.textContent;
    if (text) clock.add(text);
    if (text) frames.push(performance.now());
    // Builds differ in how often they write the clock, so frames are counted. The clock only confirms that time moves.
    if (clock.size > 2) times.running ??= frames[2];
    else requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}

/** In the page: whether all that is to be seen has been. */
function done() {
  return window.benchTimes.running && window.benchTimes.drawn;
}

/** In the page: what has been seen. */
function told() {
  const { drawn, running } = window.benchTimes;
  const [paint] = performance.getEntriesByName("first-contentful-paint");
  const answers = [...performance.getEntriesByType("navigation"), ...performance.getEntriesByType("resource")];
  const there = answers.filter(({ responseEnd }) => responseEnd > 0 && responseEnd <= running);
  return {
    drawn: Math.max(drawn, paint.startTime),
    running,
    fetched: [...new Set(there.map(({ name }) => new URL(name).pathname))],
  };
}

function overlap(one, two) {
  return Math.max(...one) >= Math.min(...two) && Math.max(...two) >= Math.min(...one);
}
