// What every page test needs: a browser, the page as it will be published, and an eye on what must
// never happen whatever the test is about.

import { appendFileSync } from "node:fs";
import { resolve } from "node:path";
import { after, before } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { chromium } from "playwright-core";
import { fixSeeds, installClock } from "./clock.mjs";
import { serve } from "./serve.mjs";
import { TabPool } from "./tabs.mjs";

/** The site under test: the folder that WAVETANK_SITE names, or the published page. */
export const DIST = resolve(process.env.WAVETANK_SITE || fileURLToPath(new URL("../../dist", import.meta.url)));

/** The sizes at which the page must work, in CSS pixels. */
export const SIZES = {
  wide: { width: 1440, height: 900 },
  lowLaptop: { width: 1366, height: 650 },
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

/** Fewer processes and compositors make each load cheaper. Tests of loading keep a visitor's settings. */
const CHEAP_LOADS = [
  `--disable-features=${[...OFF_IN_PLAYWRIGHT, ...POP_UPS, "RenderDocument", "SpareRendererForSitePerProcess", "InitialWebUI", "WebUIReloadButton"]}`,
  "--in-process-gpu",
];

/** Starts the browser that CHROME names; as root it runs only without its sandbox. */
export async function launch(flags = []) {
  const root = process.getuid?.() === 0 ? ["--no-sandbox"] : [];
  return chromium.launch({ executablePath: process.env.CHROME ?? "/usr/bin/chromium", args: [...FLAGS, ...root, ...flags] });
}

/**
 * Prepares a file of tests: one browser and one server for all of them. Gives `open`, to be called
 * in each test as `const page = await open(t, options)`.
 *
 * Options: `query` ("?seed=7" unless given; "" draws a seed), `size` (of SIZES), `theme`, `reducedMotion`, `touch`, `base` (a
 * sub-path to serve from), `prepare(page, context)` before the page loads, `expected` (patterns of
 * console errors and failed requests that this test provokes), `kept` (the page may be kept for a visit without a
 * network; otherwise each request can be seen), `javaScript: false`, `tools: false` for the first screen without the drawer, the timeline and the marks in the picture, and `ready: false` not to wait until the page has
 * started.
 *
 * The page has the clock of clock.mjs, on which a frame counts as `frameMs`; with 0, time passes only in `playUntil` and
 * `skipTime`. A new run opens paused, unless `playing`. Lessons, examples, states, links and reloaded pages play or pause as
 * they do for a visitor. With `slowRenders`, every render's effects come late. With `ready: false` or `newTabs`, the page keeps
 * the real clock and is not paused.
 *
 * Each call loads the page anew with nothing stored, in a tab that an earlier test may have used. With `newTabs`, each call
 * gets a tab with an empty cache instead, and files come as they are published, as tests of loading need; the option `newTab` decides
 * for one call. `close(page)` frees a tab before its test is over.
 *
 * A file whose tests turn the mouse wheel needs `wheel`: with CHEAP_LOADS, Chromium drops those events.
 */
export function harness({ newTabs = false, wheel = false } = {}) {
  const shared = { servers: new Map() };
  before(async () => {
    shared.browser = await launch(newTabs || wheel ? [] : CHEAP_LOADS);
    shared.tabs = new TabPool(shared.browser);
  });
  after(async () => {
    await shared.browser?.close();
    await Promise.all([...shared.servers.values()].map(async (server) => (await server).close()));
  });
  const server = (base = "/") => {
    if (!shared.servers.has(base)) shared.servers.set(base, serve(DIST, { base, compress: newTabs, unpack: !newTabs }));
    return shared.servers.get(base);
  };
  const open = async (t, options = {}) => openPage(t, shared.tabs, await server(options.base), { newTab: newTabs, realClock: newTabs, ...options });
  return { open, server, close: (page) => closers.get(page)() };
}

/** For each open page, the function that ends its use. */
const closers = new WeakMap();

/** Records a message of the catalogue that the page has written (crates/base/src/i18n/message_coverage.rs). */
function recordMessage(line) {
  const name = /^said (.+)/.exec(line.text())?.[1];
  if (name) appendFileSync(process.env.WAVETANK_SAID, `${name} page\n`);
}

/** Opens the page and watches it until the test is over. */
async function openPage(t, tabs, server, options) {
  const settings = {
    viewport: options.size ?? SIZES.wide,
    colorScheme: options.theme ?? "dark",
    reducedMotion: options.reducedMotion ? "reduce" : "no-preference",
    deviceScaleFactor: options.scale ?? 1,
    hasTouch: options.touch ?? false,
    javaScriptEnabled: options.javaScript ?? true,
    serviceWorkers: options.kept ? "allow" : "block",
    permissions: options.permissions ?? [],
  };
  const ready = options.ready ?? true;
  const reuse = ready && !(options.newTab || options.base || options.kept);
  const tab = await tabs.take(settings, reuse);
  const { context, page } = tab;
  if (process.env.WAVETANK_SAID) context.on("console", recordMessage);
  drawAfterInput(page);
  const watching = new AbortController();
  const troubles = watch(page, server.url, options.expected ?? [], watching.signal);
  const close = async () => {
    if (watching.signal.aborted) return;
    watching.abort();
    context.off("console", recordMessage);
    await tabs.release(tab, server.url);
  };
  closers.set(page, close);
  // Node runs no further hook after one that throws, so one hook closes all pages of a test before it judges them.
  if (!opened.has(t)) {
    opened.set(t, []);
    t.after(async () => {
      for (const one of opened.get(t)) await one.close();
      const all = opened.get(t).flatMap((one) => one.troubles);
      if (all.length) throw new Error(`behind the test's back: ${all.join("; ")}`);
    });
  }
  opened.get(t).push({ close, troubles });
  await options.prepare?.(page, context);
  const url = new URL(server.url + (options.query ?? "?seed=7"));
  if (ready && !options.realClock) {
    await loadStepped(page, url, options);
  } else {
    await page.goto(url.href);
    if (ready) await started(page);
    if (ready && (options.tools ?? true)) await openTools(page);
  }
  return page;
}

/** Loads the page with a stepped clock, which stands still until the page has started. */
async function loadStepped(page, url, { tools = true, playing = false, frameMs = 1000 / 60, slowRenders = Boolean(process.env.WAVETANK_SLOW_RENDERS) }) {
  await page.addInitScript(`(${installClock})(${frameMs}, ${slowRenders}); (${fixSeeds})();`);
  const isNewRun = !url.hash && !["lesson", "show", "state", "write"].some((name) => url.searchParams.has(name));
  const firstLoad = await page.addInitScript(([tools, pauses]) => {
    if (window !== window.top) return;
    window.name = "";
    window.testClock.frameMs = 0;
    // The page counts its first frame as 16 ms on any clock, so it has to be paused before that.
    if (pauses) window.testClock.beforeFrame = () => window.wavetank?.pause();
    try {
      // The page is then laid out only once.
      if (tools) for (const [name, value] of Object.entries({ tools: "on", tape: "shown", marks: "on" })) localStorage.setItem(`wavetank.${name}`, value);
    } catch {
      // Without a storage, `openTools` opens them.
    }
  }, [tools && !url.searchParams.has("embed"), isNewRun && !playing]);
  await page.goto(url.href);
  await firstLoad.dispose();
  // `waitForFunction` would first load 300 kB of Playwright into the page.
  await page.evaluate(`window.testClock.waitUntil(${isMounted})`);
  await page.evaluate((frameMs) => {
    window.testClock.beforeFrame?.();
    Object.assign(window.testClock, { frameMs, beforeFrame: null });
  }, frameMs);
  await drawn(page);
  if (tools) await openTools(page);
}

/** Opens the drawer and the timeline without moving the focus or the pointer. Only Explore has them. */
async function openTools(page) {
  const opens = () => {
    const closed = ["tools", "timeline"].filter((name) => document.querySelector(`#app:has([data-do=explore][aria-current]) [data-do=${name}][aria-pressed=false]`));
    for (const name of closed) window.wavetank.do(name);
    return closed.length > 0;
  };
  if (!(await page.evaluate(opens))) return;
  await page.locator(".tab-list").waitFor({ state: "attached" });
  await started(page);
}

/** For each test, the pages that it has opened. */
const opened = new WeakMap();

/** What a person does to the page, by what Playwright does it with. */
const INPUTS = {
  locator: ["check", "clear", "click", "dblclick", "dispatchEvent", "dragTo", "fill", "hover", "press", "selectOption", "setChecked", "tap", "uncheck"],
  keyboard: ["press", "type"],
  mouse: ["click", "dblclick", "move", "up", "wheel"],
  touchscreen: ["tap"],
};

/**
 * Has each input end when the page has drawn what came of it. The page tells its parts of a change in the next
 * frame; a person sees that frame before they go on, and a test that doesn't reads or presses what was there before.
 * For the same reason, each wait ends only after the effects of the render that it has seen.
 */
export function drawAfterInput(page) {
  const patch = (on, names, pageOf) => {
    if (Object.hasOwn(on, "draws")) return;
    on.draws = true;
    for (const name of names) {
      const does = on[name];
      on[name] = async function (...values) {
        if (name === "tap") await waitForLayout(pageOf(this));
        const result = await does.apply(this, values);
        await (name.startsWith("wait") ? rendered : drawn)(pageOf(this));
        return result;
      };
    }
  };
  patch(Object.getPrototypeOf(page.locator("body")), [...INPUTS.locator, "waitFor"], (locator) => locator.page());
  patch(page, ["waitForFunction"], () => page);
  patch(page.keyboard, INPUTS.keyboard, () => page);
  patch(page.mouse, INPUTS.mouse, () => page);
  patch(page.touchscreen, INPUTS.touchscreen, () => page);
}

/**
 * Waits until the sheet and the servers are in their places. Playwright mistakes a stalled transition for a finished one. If
 * its tap then misses, it cancels the touch, which Chromium reports as an error.
 */
function waitForLayout(page) {
  const isAtRest = () => !document.getAnimations().some((it) => ["height", "transform"].includes(it.transitionProperty));
  return eventually(() => page.evaluate(isAtRest), "the layout comes to rest");
}

/** Waits for the effects of the latest render, such as the focus. After a slow render, they come in a task of their own. */
export async function rendered(page) {
  // The page may be leaving.
  await page.evaluate(() => window.testClock?.rendered()).catch(() => {});
}

/** Waits for two frames: in the first one the page's parts are told, in the second one all of them are drawn. */
export async function drawn(page) {
  const frames = async () => {
    const frame = () =>
      new Promise((done) => {
        // A hidden page has no frames.
        if (document.hidden) return done();
        document.addEventListener("visibilitychange", done, { once: true });
        requestAnimationFrame(() => done(document.removeEventListener("visibilitychange", done)));
      });
    await frame();
    if (window.testClock) return window.testClock.rendered().then(frame).then(window.testClock.rendered);
    // After 16 ms of work Yew leaves the rest to a timer. If a later timer takes less than that, Yew has finished.
    for (let tries = 0; tries < 5; tries += 1) {
      const start = performance.now();
      await new Promise((done) => setTimeout(done, 4));
      if (performance.now() - start < 16) break;
    }
    await frame();
  };
  // An input may leave the page or close it.
  await page.evaluate(frames).catch(() => {});
}

/**
 * Waits until `question(argument)` is true in the page. Unlike `page.waitForFunction`, which takes any promise for
 * true, this awaits the answer.
 */
export function poll(page, question, argument) {
  return eventually(() => page.evaluate(question, argument).finally(() => rendered(page)), String(question));
}

/** Asks until the answer is true, and returns it. Fails after 30 seconds. */
export async function eventually(question, what) {
  const end = Date.now() + 30_000;
  for (;;) {
    const answer = await question();
    if (answer) return answer;
    if (Date.now() > end) throw new Error(`not within 30 seconds: ${what}`);
    await sleep(50);
  }
}

const isMounted = () => document.querySelector("#app > *") && !document.querySelector("#boot, #stills, .boot-rest");

/** Waits until the page is mounted and drawn. */
export async function started(page) {
  await page.waitForFunction(isMounted);
  await drawn(page);
}

/** Waits until a cluster runs: the virtual time in the page has moved twice. */
export async function running(page) {
  await page.waitForFunction(() => {
    const clock = document.querySelector(".clock output")?.textContent;
    const seen = (window.clockSeen ??= new Set());
    return clock && seen.add(clock).size > 2;
  });
}

/**
 * Collects what must never happen: an error on the console, an exception, a request that fails or
 * goes to another host. An abort `signal` ends the watch.
 */
export function watch(page, url, expected = [], signal = null) {
  const on = (event, listener) => {
    page.on(event, listener);
    signal?.addEventListener("abort", () => page.off(event, listener));
  };
  const troubles = [];
  const note = (trouble) => {
    if (!expected.some((pattern) => pattern.test(trouble))) troubles.push(trouble);
  };
  const origin = new URL(url).origin;
  on("console", (message) => {
    // The tests themselves allow none, so that they see every request.
    if (message.text() === "Service Worker registration blocked by Playwright") return;
    if (["error", "warning"].includes(message.type())) note(`console: ${message.text()}`);
  });
  on("pageerror", (error) => note(`exception: ${error.message}`));
  // The browser cancels the fetches of a page that the test leaves.
  let isLeaving = false;
  on("request", (request) => (isLeaving ||= request.isNavigationRequest() && request.frame() === page.mainFrame()));
  on("domcontentloaded", () => (isLeaving = false));
  on("requestfailed", (request) => {
    if (isLeaving && request.resourceType() === "fetch" && request.failure()?.errorText === "net::ERR_ABORTED") return;
    const failed = `failed: ${request.url()} ${request.failure()?.errorText}`;
    // A worker or sandbox that is ended early takes with it what it was fetching; a page that is left does as well.
    // Only a sandbox has the origin `null`.
    if (!/(\/(page|jobs|trials|words|worker)[\w-]*\.\w+|\/write[\w-]*\/\S+| blob:null\/\S+) net::ERR_ABORTED/.test(failed)) note(failed);
  });
  on("request", (request) => {
    const address = new URL(request.url());
    if (address.origin !== origin && !["data:", "blob:"].includes(address.protocol)) {
      note(`another host: ${address.href}`);
    }
  });
  on("response", (response) => {
    if (response.status() >= 400) note(`${response.status()}: ${response.url()}`);
  });
  return troubles;
}

/** Pauses a run without actions at this virtual time, however far it has played since the page opened. */
export async function pauseAt(page, ms) {
  await page.evaluate((ms) => {
    const { wavetank } = window;
    wavetank.pause();
    if (wavetank.state().nowUs > ms * 1000) wavetank.load({ ...wavetank.recording(), end: { atUs: 0, k: 0 } });
    // Half a microsecond more, since the page rounds down.
    wavetank.runFor((ms * 1000 - wavetank.state().nowUs + 0.5) / 1000);
  }, ms);
  await drawn(page);
}

/** Gives a playing page one long frame after another, most of them unpainted, until `question(argument)` is true in it. */
export async function playUntil(page, question, argument) {
  await page.evaluate(`window.testClock.playUntil(() => (${question})(${JSON.stringify(argument)}))`);
  await drawn(page);
}

/** Changes the size of the window, and waits until the page has adapted. */
export async function resize(page, size) {
  await page.setViewportSize(size);
  await drawn(page);
}

/** Gives the page the frames and timeouts of so many real milliseconds at once. */
export async function skipTime(page, ms) {
  await page.evaluate((ms) => window.testClock.skip(ms), ms);
  await drawn(page);
}

/** Waits until the page has no worker. The browser reports the end of one a little later than the page ends it. */
export function workersGone(page) {
  return eventually(() => page.workers().length === 0, "no worker stays");
}

/** Skips a test that only `cargo xtask test --long` runs. */
export const UNLESS_LONG = !process.env.WAVETANK_LONG && "only with WAVETANK_LONG";

/** The cases that every run takes, and in `--long` the extra ones too. */
export const withLong = (cases, extra) => (UNLESS_LONG ? cases : [...cases, ...extra]);

/** Has the feed tell every event, and not only what matters. */
export async function everything(page) {
  const story = page.locator("[data-do=story]");
  if ((await story.getAttribute("aria-pressed")) === "true") await story.click();
}

/** Opens the tools, unless they are open. */
export async function tools(page) {
  const button = page.locator("[data-do=tools]");
  if ((await button.getAttribute("aria-pressed")) === "true") return;
  await pressInHeader(page, "tools");
  await page.locator(".tab-list").waitFor({ state: "attached" });
  await started(page);
}

/** Presses one of the buttons at the top of the tab Runs. */
export async function file(page, name) {
  await showPanel(page, "Runs");
  await page.locator(".run-actions").getByRole("button", { name, exact: true }).click();
}

/** Unfolds the pill behind which the lamps of all properties are. */
export async function lamps(page) {
  await tools(page);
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

/** The folded groups of the drawer by their titles, each with its tab and its name. */
const GROUPS = {
  Members: ["cluster", "membership"],
  Elections: ["cluster", "elections"],
  Replication: ["cluster", "replication"],
  Clients: ["cluster", "clients"],
  Disks: ["cluster", "snapshots"],
  State: ["cluster", "state"],
  Picture: ["cluster", "picture"],
  "Recurring faults": ["faults", "schedules"],
  Patterns: ["faults", "patterns"],
  "Figure 2": ["rules", "figure-2"],
  Branches: ["runs", "branches"],
};

/** Brings a tab, a folded group, the questions or the legend into sight, as a person does. */
export async function showPanel(page, name) {
  if (name === "Questions") return pressInHeader(page, "show-examples");
  await tools(page);
  if (name === "Legend") return pressInHeader(page, "keys").then(() => page.locator("[data-do=help-legend]").click());

  const [tab, group] = GROUPS[name] ?? [name.toLowerCase()];
  await page.locator(`#tab-${tab}`).click();
  const folded = page.locator(`[data-group=${group}] > h3 [aria-expanded=false]`);
  if (group && (await folded.count())) await folded.click();
}

/** Finds a rule under Rules, and has it explain itself. Returns its row. */
export async function showRule(page, name) {
  await showPanel(page, "Rules");
  await page.locator("input[name=rule]").fill(name);
  const row = page.locator(`[data-row=${name}]`);
  await row.locator(".setting-name").click();
  return row;
}

/** Moves the speed's slider, in the menu of the time bar's label, to one of its ends: `Home` or `End`. */
export async function chooseSpeed(page, key) {
  await page.locator(".clock").click();
  await page.locator("[data-do=speed]").press(key);
  await page.keyboard.press("Escape");
}

/** Presses a button of the header. On a phone, Explore has them in a menu. */
export async function pressInHeader(page, name) {
  if (await page.locator("[data-do=main-menu]").isVisible()) await page.locator("[data-do=main-menu]").click();
  await page.locator(`.top [data-do=${name}]`).click();
}

/** The names of the controls in view, without servers, messages and entries, and without those inside `except`. */
export const controls = (page, except = "svg") =>
  page.evaluate((except) => {
    const all = [...document.querySelectorAll("button, a[href], input, select, textarea, summary, [role=button], [role=tab], [role=slider]")];
    const inView = (it) => {
      const { left, right, top, bottom, width } = it.getBoundingClientRect();
      return it.checkVisibility({ visibilityProperty: true }) && width > 2 && right > 0 && bottom > 0 && left < innerWidth && top < innerHeight;
    };
    return all.filter((it) => !it.closest(`svg, [data-inbox], ${except}`) && inView(it)).map((it) => it.dataset.do ?? it.className);
  }, except);

/** Brings up the logs and the rest of Explore's controls, by an action that is undone. */
export async function leaveFirstScreen(page) {
  for (const command of ["crash S1", "undo-action"]) await call(page, "do", command);
}

/** Chooses `logs`, `messages`, `clients` or `inside` in the menu of views. */
export async function showView(page, name) {
  await page.locator("[data-do=views]").click();
  await page.locator(`[data-do=view-${name}]`).click();
}
