// Tabs that one test hands on to the next. A new tab needs a window and a process of its own, which cost more than
// loading the page does.

/** Methods whose effects outlast the page. A tab on which a test has called one is closed instead of handed on. */
const LASTING = {
  page: ["exposeBinding", "exposeFunction", "route", "setExtraHTTPHeaders"],
  context: [
    "addCookies",
    "addInitScript",
    "exposeBinding",
    "exposeFunction",
    "grantPermissions",
    "newCDPSession",
    "route",
    "setExtraHTTPHeaders",
    "setOffline",
  ],
};

/** Playwright's default, which a test may have changed. */
const TIMEOUT_MS = 30_000;

/** A file of the site that runs nothing. Staying on the site keeps the tab in its process. */
const IDLE_FILE = "wavetank-run.js";

/**
 * Compositing a whole window in software takes 40 % of a frame's time. The window must be higher than its toolbars, or the
 * page gets no frames.
 */
const WINDOW = { width: 500, height: 320 };

/** A page in a browser context of its own. */
class Tab {
  lasting = false;
  #scripts = [];

  static async create(browser, settings) {
    const context = await browser.newContext(settings);
    const page = await context.newPage();
    const tab = new Tab(context, page, await context.newCDPSession(page));
    await tab.#shrinkWindow();
    return tab;
  }

  constructor(context, page, session) {
    Object.assign(this, { context, page, session });
    page.on("crash", () => (this.lasting = true));
    const addInitScript = page.addInitScript.bind(page);
    page.addInitScript = async (...values) => {
      const script = await addInitScript(...values);
      this.#scripts.push(script);
      return script;
    };
    for (const [owner, names] of Object.entries(LASTING)) {
      for (const name of names) {
        const method = this[owner][name].bind(this[owner]);
        this[owner][name] = (...values) => {
          this.lasting = true;
          return method(...values);
        };
      }
    }
  }

  /** Sets the size that the page sees. */
  async resize(viewport) {
    const { width, height } = this.page.viewportSize();
    if (width !== viewport.width || height !== viewport.height) await this.page.setViewportSize(viewport);
    await this.#shrinkWindow();
  }

  /** The page keeps its size and is painted in full, but only what the window shows is composited. */
  async #shrinkWindow() {
    const { windowId } = await this.session.send("Browser.getWindowForTarget");
    await this.session.send("Browser.setWindowBounds", { windowId, bounds: WINDOW });
  }

  /** Leaves the page and removes what it has stored. */
  async clear(url) {
    const { context, page, session } = this;
    await Promise.all(context.pages().map((other) => other !== page && other.close()));
    await Promise.all(this.#scripts.splice(0).map((script) => script.dispose()));
    page.setDefaultTimeout(TIMEOUT_MS);
    // The page stores its run as it is left, so it has to be gone first.
    await page.goto(url + IDLE_FILE);
    // A pointer that rests on the next page would hover there.
    await page.mouse.move(-1, -1);
    await page.evaluate(() => [localStorage, sessionStorage].forEach((storage) => storage.clear()));
    await session.send("Storage.clearDataForOrigin", { origin: new URL(url).origin, storageTypes: "indexeddb" });
    await session.send("Page.resetNavigationHistory");
  }
}

/** The tabs of one browser. */
export class TabPool {
  #idle = [];

  constructor(browser) {
    this.browser = browser;
  }

  /** A tab with these settings of a Playwright context, and with nothing stored. If `reuse`, it may have been used before. */
  async take(settings, reuse) {
    const { viewport, colorScheme, reducedMotion, ...fixed } = settings;
    const kind = JSON.stringify(fixed);
    const at = reuse ? this.#idle.findLastIndex((tab) => tab.kind === kind) : -1;
    if (at < 0) return Object.assign(await Tab.create(this.browser, settings), { kind, lasting: !reuse });
    const [tab] = this.#idle.splice(at, 1);
    await tab.resize(viewport);
    await tab.page.emulateMedia({ media: null, contrast: null, forcedColors: null, colorScheme, reducedMotion });
    return tab;
  }

  /** Takes back a tab that showed the site at `url`. */
  async release(tab, url) {
    if (tab.lasting || tab.page.isClosed()) return tab.context.close();
    await tab.clear(url);
    this.#idle.push(tab);
  }
}
