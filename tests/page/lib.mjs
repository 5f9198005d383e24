// What every page test needs: a browser, the page as it will be published, and an eye on what must
// never happen whatever the test is about.

import { appendFileSync } from "node:fs";
import { after, before } from "node:test";
import { fileURLToPath } from "node:url";
import { chromium } from "playwright-core";
import { serve } from "./serve.mjs";

/** The published page. */
export const DIST = fileURLToPath(new URL("../../dist", import.meta.url));

/** The sizes at which the page must work, in CSS pixels. */
export const SIZES = {
  wide: { width: 1440, height: 900 },
  tablet: { width: 1024, height: 768 },
  phone: { width: 390, height: 844 },
};

export const THEMES = ["dark", "light"];

/**
 * Chromium 156 renders the pop-ups of its address bar in two processes for each new window, even without a screen. That takes
 * about as long as loading the page, and would count against it.
 */
export const POP_UPS = ["WebUIOmniboxPopup", "WebUIOmniboxAimPopup"];
/** Features that Playwright 1.65 turns off. Chromium heeds only the last `--disable-features`, so ours repeats them. */
const OFF_IN_PLAYWRIGHT = [
  ...["AvoidUnnecessaryBeforeUnloadCheckSync", "DestroyProfileOnBrowserClose", "HttpsUpgrades", "HttpsFirstBalancedModeAutoEnable"],
  ...["LensOverlay", "MediaRouter", "PaintHolding", "ThirdPartyStoragePartitioning", "AvoidCorsURLLoaderRestartOnRedirect"],
  ...["OptimizationHints", "NetworkTimeServiceQuerying", "AimEnabled", "PreconnectToSearch"],
];

const FLAGS = [
  `--disable-features=${[...OFF_IN_PLAYWRIGHT, ...POP_UPS]}`,
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

/** Starts the browser that CHROME names; as root it runs only without its sandbox. */
export async function launch(flags = []) {
  const root = process.getuid?.() === 0 ? ["--no-sandbox"] : [];
  const options = { executablePath: process.env.CHROME ?? "/usr/bin/chromium", args: [...FLAGS, ...root, ...flags] };
  // A browser that dies while it starts says nothing about the page.
  for (const wait of [500, 2000]) {
    try {
      return await chromium.launch(options);
    } catch {
      await new Promise((done) => setTimeout(done, wait));
    }
  }
  return chromium.launch(options);
}

/**
 * Prepares a file of tests: one browser and one server for all of them. Gives `open`, to be called
 * in each test as `const page = await open(t, options)`.
 *
 * Options: `query` (as "?seed=7"), `size` (of SIZES), `theme`, `reducedMotion`, `touch`, `base` (a
 * sub-path to serve from), `stands` (the page may stand still for its second half), `prepare(page, context)` before the page loads, `expected` (patterns of
 * console errors and failed requests that this test provokes), `kept` (the page may be kept for a visit without a
 * network; otherwise each request can be seen), `javaScript: false`, and `ready: false` not to wait until the page has
 * started.
 */
export function harness() {
  const shared = { servers: new Map() };
  before(async () => {
    shared.browser = await launch();
  });
  after(async () => {
    await shared.browser?.close();
    await Promise.all([...shared.servers.values()].map(async (server) => (await server).close()));
  });
  const server = (base = "/") => {
    if (!shared.servers.has(base)) shared.servers.set(base, serve(DIST, { base }));
    return shared.servers.get(base);
  };
  const open = async (t, options = {}) => openPage(t, shared.browser, await server(options.base), options);
  return { open, server };
}

/** Records a message of the catalogue that the page has written (src/words/coverage.rs). */
function recordMessage(line) {
  const name = /^said (.+)/.exec(line.text())?.[1];
  if (name) appendFileSync(process.env.WAVETANK_SAID, `${name} page\n`);
}

/** Opens the page and watches it until the test is over. */
async function openPage(t, browser, server, options) {
  const context = await browser.newContext({
    viewport: options.size ?? SIZES.wide,
    colorScheme: options.theme ?? "dark",
    reducedMotion: options.reducedMotion ? "reduce" : "no-preference",
    deviceScaleFactor: options.scale ?? 1,
    hasTouch: options.touch ?? false,
    javaScriptEnabled: options.javaScript ?? true,
    serviceWorkers: options.kept ? "allow" : "block",
    permissions: options.permissions ?? [],
  });
  if (process.env.WAVETANK_SAID) context.on("console", recordMessage);
  const page = await context.newPage();
  drawAfterInput(page);
  const troubles = watch(page, server.url, options.expected ?? []);
  t.after(async () => {
    // The tests of late.test.mjs hold that this does not happen; a machine that is very busy can still bring it about.
    const asked = await page.evaluate(() => window.wavetankLate?.asked.length ?? 0).catch(() => 0);
    if (asked && !options.stands) t.diagnostic(`the page stood still for its second half ${asked} times`);
    await context.close();
    if (troubles.length) throw new Error(`behind the test's back: ${troubles.join("; ")}`);
  });
  await options.prepare?.(page, context);
  await page.goto(server.url + (options.query ?? ""));
  if (options.ready ?? true) await started(page);
  return page;
}

/** What a person does to the page, by what Playwright does it with. */
const INPUTS = {
  locator: ["check", "clear", "click", "dblclick", "dispatchEvent", "dragTo", "fill", "press", "selectOption", "setChecked", "tap", "uncheck"],
  keyboard: ["press", "type"],
  mouse: ["click", "dblclick", "up", "wheel"],
};

/**
 * Has each input end when the page has drawn what came of it. The page tells its parts of a change in the next
 * frame; a person sees that frame before they go on, and a test that doesn't reads or presses what was there before.
 */
export function drawAfterInput(page) {
  const patch = (on, names, pageOf) => {
    if (Object.hasOwn(on, "draws")) return;
    on.draws = true;
    for (const name of names) {
      const does = on[name];
      on[name] = async function (...values) {
        const result = await does.apply(this, values);
        await drawn(pageOf(this));
        return result;
      };
    }
  };
  patch(Object.getPrototypeOf(page.locator("body")), INPUTS.locator, (locator) => locator.page());
  patch(page.keyboard, INPUTS.keyboard, () => page);
  patch(page.mouse, INPUTS.mouse, () => page);
}

/** Waits for two frames: in the first one the page's parts are told, in the second one all of them are drawn. */
export async function drawn(page) {
  const frames = () =>
    new Promise((done) => {
      // A hidden page has no frames.
      setTimeout(done, 300);
      requestAnimationFrame(() => requestAnimationFrame(() => done()));
    });
  // An input may leave the page or close it.
  await page.evaluate(frames).catch(() => {});
}

/** Waits until the page runs, and all of it is there: what it showed while loading is gone. */
export async function started(page) {
  await mounted(page);
  const whole = () => (window.wavetankLate?.state ?? "here") === "here" && !document.querySelector(".tape-room, .is-early, [data-drawing]");
  await page.waitForFunction(whole, null, { timeout: 15_000 });
}

/** Waits until the page runs, with its second half or without. */
export async function mounted(page) {
  await page.waitForSelector("#boot, .boot-top, .boot-rest, .rail > .feed-begin", { state: "detached", timeout: 15_000 });
}

/**
 * Waits until a cluster runs: the virtual time in the page has moved twice. Looks at the clock alone, since
 * `window.wavetank` may be code that has yet to come.
 */
export async function running(page) {
  await page.waitForFunction(() => {
    const clock = document.querySelector(".clock output")?.textContent;
    const seen = (window.clockSeen ??= new Set());
    return clock && seen.add(clock).size > 2;
  });
}

/**
 * Collects what must never happen: an error on the console, an exception, a request that fails or
 * goes to another host.
 */
export function watch(page, url, expected = []) {
  const troubles = [];
  const note = (trouble) => {
    if (!expected.some((pattern) => pattern.test(trouble))) troubles.push(trouble);
  };
  const origin = new URL(url).origin;
  page.on("console", (message) => {
    // The tests themselves allow none, so that they see every request.
    if (message.text() === "Service Worker registration blocked by Playwright") return;
    if (["error", "warning"].includes(message.type())) note(`console: ${message.text()}`);
  });
  page.on("pageerror", (error) => note(`exception: ${error.message}`));
  page.on("requestfailed", (request) => {
    const failed = `failed: ${request.url()} ${request.failure()?.errorText}`;
    // A worker that is ended early takes with it what it was fetching; a page that is left does as well.
    if (!/late-\w+\.(wasm|css|ftl) net::ERR_ABORTED/.test(failed)) note(failed);
  });
  page.on("request", (request) => {
    const address = new URL(request.url());
    if (address.origin !== origin && !["data:", "blob:"].includes(address.protocol)) {
      note(`another host: ${address.href}`);
    }
  });
  page.on("response", (response) => {
    if (response.status() >= 400) note(`${response.status()}: ${response.url()}`);
  });
  return troubles;
}

/** Has the feed tell every event, and not only what matters. */
export async function everything(page) {
  const story = page.locator("[data-do=story]");
  if ((await story.getAttribute("aria-pressed")) === "true") await story.click();
}

/** Chooses something in the header's menu. */
export async function file(page, name) {
  await page.locator("[data-do=files]").click();
  await page.locator("#file-menu").getByRole("button", { name, exact: true }).click();
}

/** Unfolds the pill behind which the lamps of all properties are. */
export async function lamps(page) {
  if (!(await page.locator("#guarantees").isVisible())) await page.locator(".guarantees > .lamp").click();
}

/** Calls `window.wavetank.NAME(...values)` on the page: to look; to act, tests use mouse and keys. */
export async function call(page, name, ...values) {
  const answer = await page.evaluate(([name, values]) => window.wavetank[name](...values), [name, values]);
  if (!LOOKS.includes(name)) await drawn(page);
  return answer;
}

/** Functions of `window.wavetank` that change nothing. */
const LOOKS = ["acts", "bench", "digest", "document", "events", "recording", "state"];

/** The places of the page, and the panels of each. */
const PLACES = {
  Learn: ["Lessons", "Examples", "Legend"],
  "What if": ["Rules", "Search", "Branches"],
  Cluster: ["State", "Clients", "Console", "Options"],
};

/** Brings a panel into sight as a person does: the place first, then its tab. */
export async function showPanel(page, name) {
  const tab = (name) => page.getByRole("tab", { name, exact: true });
  const [place] = Object.entries(PLACES).find(([, panels]) => panels.includes(name)) ?? [];
  if (place) await tab(place).click();
  await tab(name).click();
}
