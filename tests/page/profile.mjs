// What runs in the first minutes of the page, as numbers of stretches of code: the profiles by which the module is cut
// in three (docs/loading.md).
// node profile.mjs first|learner FOLDER MODULE OUT: FOLDER is the whole page, MODULE the same module, telling of what it runs.

import { readFile, writeFile } from "node:fs/promises";
import * as learner from "./learner.mjs";
import { SIZES, launch, watch } from "./lib.mjs";
import { serve } from "./serve.mjs";

const [kind, folder, module, out] = process.argv.slice(2);

/** How people come to the page: each stays so long, in milliseconds, and leaves. */
const VISITS = [
  // As long as it takes until the run is stored as a whole.
  { query: "?seed=7", size: [1440, 900], theme: "dark", stay: 17_000 },
  { query: "", size: [390, 844], theme: "light", stay: 6_000, touch: true },
  { query: "", size: [1280, 720], theme: "light", stay: 6_000 },
  { query: "", size: [1024, 768], theme: "dark", stay: 6_000, reduced: true },
  { query: "", size: [1920, 1080], theme: "dark", stay: 6_000 },
  { query: "?seed=3", size: [800, 1100], theme: "dark", stay: 4_000, chosen: "light" },
  { query: "", size: [800, 1100], theme: "dark", stay: 2_000, chosen: "dark" },
  // A stage that is too small for some of its words.
  { query: "", size: [320, 568], theme: "dark", stay: 5_000, touch: true, once: true },
  { query: "", size: [844, 390], theme: "light", stay: 5_000, touch: true, once: true },
  // Slow machines, and pages that are left at once.
  { query: "?seed=11", size: [1440, 900], theme: "dark", stay: 12_000, slower: 4 },
  { query: "?seed=7", size: [1440, 900], theme: "dark", stay: 12_000, slower: 10, once: true },
  { query: "", size: [1280, 720], theme: "light", stay: 12_000, slower: 7, once: true },
  { query: "?seed=5", size: [1440, 900], theme: "dark", stay: 0 },
  { query: "", size: [1280, 720], theme: "dark", stay: 300 },
  // Browsers that store nothing: a sentence says so.
  ...["refused", "failing"].map((storage) => ({ query: "", size: [1280, 720], theme: "light", stay: 2_000, storage })),
  // Elections go otherwise with each seed.
  ...Array.from({ length: 24 }, (_, n) => ({ query: `?seed=${n + 20}`, size: [1366, 768], theme: n % 2 ? "dark" : "light", stay: 5_000, once: true })),
];
/** Visits that have the machine to themselves. Only they have short frames, in which nothing or little happens. */
const ALONE = [
  { query: "?seed=7", size: [1440, 900], theme: "dark", stay: 9_000, once: true },
  { query: "?seed=7", size: [412, 823], theme: "light", stay: 5_000, once: true, touch: true },
  // The first election fails, as with 18 of the first 1,000 seeds.
  ...[63, 64].map((seed) => ({ query: `?seed=${seed}`, size: [1440, 900], theme: "dark", stay: 12_000, once: true })),
];
/** How many visits run at a time. */
const TOGETHER = 6;
const LEARNERS = 3;

const server = await serve(folder);
const browser = await launch();
const told = await readFile(module);
const ran = new Set();
const troubles = [];
if (kind === "first") {
  await together(TOGETHER, VISITS, visit);
  await together(1, ALONE, visit);
} else {
  await together(LEARNERS, learner.VISITS, learn);
}
await browser.close();
await server.close();
if (troubles.length) {
  console.error(`the page had trouble while it was watched: ${troubles.join("; ")}`);
  process.exit(1);
}
await writeFile(out, [...ran].sort((one, other) => one - other).join("\n"));
console.log(`${ran.size} stretches of code ran for the profile \`${kind}\` in ${Math.round(performance.now() / 1000)} s`);
if (learner.notFound.size) console.log(`tests/page/learner.mjs found nothing for: ${[...learner.notFound].join("; ")}`);

/** Makes all visits, `count` at a time. */
function together(count, visits, make) {
  const waiting = [...visits];
  const worker = async () => {
    for (let next = waiting.shift(); next; next = waiting.shift()) await make(next);
  };
  return Promise.all(Array.from({ length: count }, worker));
}

/** A browser's context whose pages run the module that tells. */
async function profiling(settings) {
  const context = await browser.newContext({ ...settings, serviceWorkers: "block" });
  await context.route("**/*.wasm", (route) => route.fulfill({ body: told, contentType: "application/wasm" }));
  await context.addInitScript(tell, kind);
  return context;
}

/** One visit of a learner, and perhaps a second one in a new tab. */
async function learn({ query, size = SIZES.wide, steps, again }) {
  const context = await profiling({ viewport: size, hasTouch: size === SIZES.phone });
  for (const [address, some] of again ? [[query, steps], ["", again]] : [[query, steps]]) {
    const page = await context.newPage();
    troubles.push(...watch(page, server.url));
    await page.goto(server.url + address, { timeout: 120_000 });
    await page.waitForSelector("#boot", { state: "detached", timeout: 120_000 });
    await page.waitForSelector("[data-drawing]", { state: "detached", timeout: 120_000 });
    await learner.follow(page, some);
    for (const number of await page.evaluate(leave)) ran.add(number);
    await page.close();
  }
  await context.close();
}

/** One visit, and a second one in a new tab, which finds what the first has kept. */
async function visit({ query, size: [width, height], theme, stay, touch = false, reduced = false, slower = 1, once = false, storage, chosen }) {
  const context = await profiling({
    viewport: { width, height },
    colorScheme: theme,
    hasTouch: touch,
    reducedMotion: reduced ? "reduce" : "no-preference",
  });
  if (chosen) await context.addInitScript((theme) => localStorage.setItem("wavetank.theme", theme), chosen);
  if (storage) await context.addInitScript(forbid, storage);
  for (const ms of once ? [stay] : [stay, Math.min(stay, 2_000)]) {
    const page = await context.newPage();
    troubles.push(...watch(page, server.url));
    if (slower > 1) await (await context.newCDPSession(page)).send("Emulation.setCPUThrottlingRate", { rate: slower });
    await page.goto(server.url + query);
    await page.waitForSelector("#boot", { state: "detached", timeout: 120_000 });
    await page.waitForTimeout(ms);
    const before = ran.size;
    for (const number of await page.evaluate(leave)) ran.add(number);
    if (process.env.PROFILE_NEWS) console.log(`${query} ${width}x${height} ${ms} ms: ${ran.size - before} new`);
    await page.close();
  }
  await context.close();
}

/** In the page, before anything else: gives the module the function that it tells; what waits for a later part waits on. */
function tell(kind) {
  // The loader of a whole page would say that everything is here, and then what waits would be drawn.
  const never = new Promise(() => {});
  const drawn = new Promise((resolve) => addEventListener("wavetank-drawn", resolve));
  globalThis.wavetankLate = { state: "waiting", arrived: kind === "first" ? never : drawn, complete: never };
  // A page that starts with the learner's part has two files of words to take.
  if (kind === "learner") globalThis.wavetankWords = ["second-file = ."];
  // A worker starts with all parts, so what it runs does not matter here.
  globalThis.Worker = class {
    postMessage() {}
    terminate() {}
  };
  const marks = (globalThis.wavetankMarks = new Uint8Array(1 << 20));
  const Instance = WebAssembly.Instance;
  WebAssembly.Instance = function (module, imports) {
    return new Instance(module, { ...imports, profile: { mark: (number) => void (marks[number] = 1) } });
  };
}

/** In the page, before anything else: storage that must not be used, or a database that can't be opened. */
function forbid(storage) {
  const refuse = () => {
    throw new DOMException("forbidden", "SecurityError");
  };
  if (storage === "failing") {
    IDBFactory.prototype.open = refuse;
    return;
  }
  for (const name of ["localStorage", "sessionStorage", "indexedDB"]) Object.defineProperty(window, name, { get: refuse });
}

/** Leaves the page and comes back, as a browser tells it; gives what has run until now. */
async function leave() {
  const soon = () => new Promise((done) => setTimeout(done, 300));
  Object.defineProperty(document, "visibilityState", { get: () => "hidden", configurable: true });
  document.dispatchEvent(new Event("visibilitychange"));
  dispatchEvent(new Event("blur"));
  dispatchEvent(new Event("beforeunload", { cancelable: true }));
  dispatchEvent(new PageTransitionEvent("pagehide", { persisted: false }));
  await soon();
  delete document.visibilityState;
  document.dispatchEvent(new Event("visibilitychange"));
  dispatchEvent(new Event("focus"));
  dispatchEvent(new PageTransitionEvent("pageshow", { persisted: true }));
  await soon();
  const ran = [];
  globalThis.wavetankMarks.forEach((mark, number) => mark && ran.push(number));
  return ran;
}
