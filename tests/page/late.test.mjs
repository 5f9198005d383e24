// The page in parts (tools/wasm-split/README.md): what happens while one is not there, and when it does not come.

import assert from "node:assert/strict";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { deployed, publishAgain } from "./deployed.mjs";
import { SIZES, call, eventually, harness, mounted, running, showPanel, started } from "./lib.mjs";
import { readBounds } from "./sizes.mjs";
import { DETAILS, LATE, TOOLS, withhold } from "./withhold.mjs";

const { open, server: serverAt } = harness({ newTabs: true });

/** What the browser logs when a test refuses a part. */
const REFUSED = [/(late|details|tools|measure)-\w+\./, /Failed to load resource/];

/** An empty tab, for a site of the test's own. The harness's copy of the page never starts. */
async function newTab(t) {
  const first = await open(t, { ready: false, expected: [/./], prepare: (page) => page.route("**/*.wasm", () => {}) });
  return first.context().newPage();
}

const clock = (page) => page.locator(".clock output").textContent();
/** What the clock shows, in seconds: it shows milliseconds first. */
const seconds = async (page) => {
  const text = await clock(page);
  const [, number, unit] = /^([\d.]+) (ms|s)$/.exec(text) ?? assert.fail(`a clock shows ${text}`);
  return Number(number) / (unit === "ms" ? 1000 : 1);
};
const notice = (page) => page.locator("#late");
const state = (page) => page.evaluate(() => window.wavetankLate.state);

/** Time goes by on the page. */
async function runs(page) {
  const before = await clock(page);
  await page.waitForFunction((before) => document.querySelector(".clock output").textContent !== before, before);
}

/** The page while a part is held back: the learner's, unless `more.file` names another. */
async function early(t, more = {}) {
  const part = withhold(more.file ?? LATE);
  const page = await open(t, { query: "?seed=7", ready: false, ...more, prepare: async (page, context) => {
    await part.prepare(page);
    await more.prepare?.(page, context);
  } });
  await mounted(page);
  assert.equal(await state(page), "waiting");
  return { page, part };
}

/** The page with the learner's part drawn, and without the tools. */
async function withoutTools(t, more = {}) {
  const { page, part } = await early(t, { file: TOOLS, ...more });
  await eventually(part.asked, "the tools are asked for");
  return { page, part };
}

const asked = (page) => page.evaluate(() => window.wavetankLate.asked);

/** 1.6 Mbit/s, and 150 ms for a round trip. */
async function slowLine(page) {
  const session = await page.context().newCDPSession(page);
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 90_000 });
}

test("before anything runs, the page shows five servers in their place", async (t) => {
  const page = await open(t, { ready: false, prepare: (page) => page.route("**/page-*.wasm", () => {}) });
  assert.equal((await places(page)).length, 5);
  assert.match(await page.locator("#boot").textContent(), /^Starting the cluster/);
});

/** The centres of the servers that can be seen, in pixels. One task finds and measures them: a new role replaces a server's shape. */
const places = (page) =>
  page.evaluate(() => {
    const bodies = [...document.querySelectorAll("#app .stage .body")];
    const boxes = bodies.map((body) => body.getBoundingClientRect()).filter(({ width }) => width > 10);
    return boxes.map(({ left, top, width, height }) => [left + width / 2, top + height / 2].map(Math.round));
  });

for (const size of [SIZES.wide, SIZES.phone]) {
  test(`the cluster starts where the first picture shows it, at ${size.width} × ${size.height}`, async (t) => {
    const first = await open(t, { size, ready: false, prepare: (page) => page.route("**/page-*.wasm", () => {}) });
    const before = await places(first);
    const { page } = await early(t, { size });
    await page.locator("#app .stage .body").nth(4).waitFor();
    const after = await places(page);
    assert.deepEqual([before.length, after.length], [5, 5]);
    const moved = before.flatMap((place, n) => place.map((pixel, k) => Math.abs(pixel - after[n][k])));
    assert.ok(Math.max(...moved) <= 2, `${JSON.stringify(before)} became ${JSON.stringify(after)}`);
  });
}

test("what is done before the learner's part is there waits for it, and is done then in its order", async (t) => {
  const { page, part } = await early(t);
  await runs(page);
  await page.getByRole("button", { name: "Pause" }).click();
  // Enter would belong to the button. The field does not have the focus either.
  await page.getByRole("button", { name: "Pause" }).blur();
  await page.keyboard.type("x = 1\ny=2");
  await page.keyboard.press("Enter");
  assert.match(await notice(page).textContent(), /^One moment: the rest of Wavetank/);
  assert.equal(await notice(page).getAttribute("role"), "status");
  await runs(page);
  part.letGo((route) => route.continue());
  await started(page);
  await page.getByRole("button", { name: "Play" }).waitFor();
  assert.equal(await notice(page).count(), 0);
  const { actions } = await call(page, "recording");
  assert.deepEqual(
    actions.map(({ action }) => action.submit?.op.put),
    [{ key: "x", value: "1" }, { key: "y", value: "2" }],
  );
});

test("the learner's part shows nothing before its styles have arrived", async (t) => {
  let letGo = null;
  const allowed = new Promise((resolve) => (letGo = resolve));
  const prepare = (page) => page.route("**/late-*.css", (route) => allowed.then(() => route.continue()));
  const { page, part } = await early(t, { prepare });
  const fetched = page.waitForEvent("requestfinished", (request) => /late-\w+\.wasm$/.test(request.url()));
  part.letGo((route) => route.continue());
  await fetched;
  await page.waitForTimeout(1000);
  assert.equal(await page.locator(".tip").count(), 0);
  letGo();
  await page.locator(".tip").waitFor();
});

const failures = {
  "that can't be fetched": (route) => route.abort(),
  "that is not found": (route) => route.fulfill({ status: 404, body: "not found" }),
  "that is cut off": async (route) => {
    const body = await (await route.fetch()).body();
    return route.fulfill({ body: body.subarray(0, body.length / 2), contentType: "application/wasm" });
  },
  "that is something else": (route) => route.fulfill({ body: "<p>Hotel Wi-Fi</p>", contentType: "text/html" }),
};

const failing = [...Object.entries(failures).map((failure) => [LATE, ...failure]), ...["**/late-*.css", DETAILS, TOOLS].map((file) => [file, ...Object.entries(failures)[0]])];
for (const [file, name, answer] of failing) {
  test(`a file ${file.slice(3)} ${name} gives a sentence; the cluster runs on, and trying again helps`, async (t) => {
    const { page, part } = await early(t, { file, expected: REFUSED });
    part.letGo(answer);
    await page.getByRole("alert").filter({ hasText: "did not load" }).waitFor();
    await runs(page);
    await page.locator("[data-do=share]").click();
    await runs(page);
    await notice(page).getByRole("button", { name: "Try again" }).click();
    await started(page);
    assert.deepEqual(await asked(page), []);
    assert.equal(await notice(page).count(), 0);
    await page.locator(".share-link").waitFor();
  });
}

test("workers compile the later parts, and end then", async (t) => {
  const count = () => {
    const { compileStreaming } = WebAssembly;
    window.compiled = 0;
    WebAssembly.compileStreaming = (response) => ((window.compiled += 1), compileStreaming(response));
  };
  const page = await open(t, { query: "?seed=7", prepare: (page) => page.addInitScript(count) });
  assert.equal(await page.evaluate(() => window.compiled), 1, "the page compiles only the first part");
  await Promise.all(page.workers().map((worker) => new Promise((closed) => worker.once("close", closed))));
});

const without = {
  "are forbidden": () => (window.Worker = class extends Worker { constructor() { throw new Error("forbidden"); } }),
  "don't load": () => (window.Worker = class extends Worker { constructor() { super("./formats.md", { type: "module" }); } }),
};
for (const [name, spoil] of Object.entries(without)) {
  test(`where workers ${name}, the page compiles the later parts itself`, async (t) => {
    const page = await open(t, { query: "?seed=7", expected: [/MIME type|formats\.md/], prepare: (page) => page.addInitScript(spoil) });
    assert.equal(await state(page), "here");
    assert.deepEqual(await asked(page), []);
  });
}

test("the worker begins with the parts that its job needs, and never stands still for one", async (t) => {
  const page = await open(t);
  const parts = [];
  page.on("request", (request) => /(late|details|tools|measure)-\w+\.wasm/.test(request.url()) && parts.push(request.resourceType()));
  const log = fileURLToPath(new URL("../foreign/ovsdb/healthy/a.db", import.meta.url));
  await page.locator("#open-files").setInputFiles(log);
  await page.locator(".foreign-tape").waitFor();
  assert.deepEqual(parts, ["fetch", "fetch", "fetch"]);
});

test("a part that comes twice is put in place once", async (t) => {
  const { page, part } = await early(t, { stands: true });
  // The last resort fetches it while it is on its way, and the others after it.
  const answers = await page.evaluate(() => window.wavetank.state().servers.length);
  assert.equal(answers, 5);
  assert.ok(await page.evaluate(() => window.wavetankLate.has(3)));
  assert.equal(await page.evaluate(() => window.wavetankLate.asked.length), 3);
  part.letGo((route) => route.continue());
  await page.waitForLoadState("networkidle");
  const before = await call(page, "state");
  await page.waitForFunction((events) => window.wavetank.state().events > events, before.events);
});

test("leaving the page before its learner's part came stores the run, without waiting for it", async (t) => {
  const { page } = await early(t);
  await runs(page);
  const stored = await page.evaluate(async () => {
    dispatchEvent(new PageTransitionEvent("pagehide", { persisted: false }));
    const settled = (request) => new Promise((resolve, reject) => Object.assign(request, { onsuccess: () => resolve(request.result), onerror: reject }));
    const database = await settled(indexedDB.open("wavetank"));
    for (let tries = 0; tries < 300; tries += 1) {
      const texts = await settled(database.transaction("texts").objectStore("texts").getAll());
      if (texts.length) return texts;
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
    return [];
  });
  assert.equal(stored.length, 1);
  assert.match(stored[0], /"seed":"7"/);
  assert.equal(await state(page), "waiting");
});

test("a reload before the learner's part came goes on where the run was", async (t) => {
  const { page, part } = await early(t);
  // Until then a worker is still fetching its script, which a reload would abort.
  await eventually(part.asked, "the learner's part is asked for");
  await runs(page);
  const before = await seconds(page);
  await page.unroute(LATE);
  await page.reload();
  await started(page);
  assert.ok((await seconds(page)) >= before, "time goes on");
});

test("a page that begins with a run fetches all parts before it begins, and never stands still", async (t) => {
  const link = await open(t, { query: "?seed=7" });
  await call(link, "pause");
  await call(link, "act", { submit: { op: { put: { key: "a", value: "1" } } } });
  await link.reload();
  await started(link);
  assert.equal(await link.evaluate(() => window.wavetankLate.asked.length), 0);
  const { actions } = await call(link, "recording");
  assert.equal(actions.length, 1);
});

test("on a slow line the cluster runs long before everything is there, and never stands still", async (t) => {
  const page = await open(t, { query: "?seed=100100", ready: false, prepare: slowLine });
  await mounted(page);
  await runs(page);
  assert.equal(await state(page), "waiting");
  await page.waitForFunction(() => window.wavetankLate.state === "here", null, { timeout: 60_000 });
  assert.deepEqual(await asked(page), []);
});

/** What shows that the page is of use, with the address and what has to be done for it. */
const FIRST_USES = {
  "a first write shows in a log": ["?seed=7", (page) => page.locator("[data-do=ask]").click(), (page) => page.locator(".cell", { hasText: "x" })],
  "a lesson's link shows its question": ["?lesson=votes&step=3", () => {}, (page) => page.locator(".lesson [data-choice]")],
};

// The next parts are withheld: how much of them has come by then depends on the speed of the machine, and nothing waits for it.
for (const [name, [query, act, shown]] of Object.entries(FIRST_USES)) {
  test(`on a slow line, ${name} within the bound of bytes, and the next part is asked for last`, async (t) => {
    const base = `/use${query.length}/`;
    const { answers } = await serverAt(base);
    const requests = [];
    const prepare = async (page) => {
      await slowLine(page);
      await page.route("**/details-*.ftl", (route) => route.request().resourceType() === "xhr" && route.continue());
      page.on("request", (request) => /details-/.test(request.url()) && requests.push("details"));
      page.on("request", (request) => /\.md$/.test(request.url()) && requests.push("lesson"));
      page.on("requestfinished", (request) => /late-/.test(request.url()) && requests.push("learner's part"));
    };
    const { page, part } = await early(t, { base, query, file: DETAILS, prepare });
    await act(page);
    await shown(page).first().waitFor({ timeout: 60_000 });
    // A route turns the browser's cache off, so each worker fetches the page's script again.
    const bytes = [...new Map(answers.map(({ path, bytes }) => [path, bytes])).values()].reduce((sum, more) => sum + more);
    t.diagnostic(`${bytes} bytes, ${Math.round(await page.evaluate(() => performance.now()))} ms`);
    assert.deepEqual(await asked(page), []);
    assert.ok(bytes <= (await readBounds()).firstUse, `${bytes} bytes`);
    await eventually(part.asked, "the details are asked for");
    assert.deepEqual([...new Set(requests.slice(requests.indexOf("details")))], ["details"]);
  });
}

test("what needs the tools waits for them, and the rest of the page goes on", async (t) => {
  const { page, part } = await withoutTools(t);
  await page.locator("[data-do=share]").click();
  await page.locator("[data-do=ask]").click();
  await page.locator(".cell", { hasText: "x" }).first().waitFor();
  // This would write again, but keys are meant for the dialog.
  await page.keyboard.press("c");
  assert.match(await notice(page).textContent(), /^One moment/);
  assert.deepEqual([await asked(page), await page.locator(".share-link").count()], [[], 0]);
  part.letGo((route) => route.continue());
  await page.locator(".share-link").waitFor();
  assert.equal((await call(page, "recording")).actions.length, 1);
});

test("without the tools the first screen keeps its controls, and a closed notice comes back when they are wanted", async (t) => {
  const { page, part } = await withoutTools(t, { size: SIZES.phone, expected: REFUSED });
  part.letGo((route) => route.abort());
  await notice(page).getByRole("button", { name: "Close" }).click();
  await page.getByRole("button", { name: "Pause" }).click();
  await page.locator("[data-do=tools]").click();
  assert.equal(await page.locator("[data-do=play]").count(), 1);
  await notice(page).getByRole("button", { name: "Try again" }).click();
  await page.locator(".strip").waitFor();
});

test("a script that calls the page while a part can't be fetched gets an error, and the page goes on", async (t) => {
  const prepare = (page) => page.route(TOOLS, (route) => route.abort());
  const page = await open(t, { ready: false, stands: true, expected: REFUSED, prepare });
  await notice(page).getByRole("button", { name: "Try again" }).waitFor();
  await assert.rejects(call(page, "runFor", 100), /tools-\w+\.wasm/);
  await runs(page);
  await page.unroute(TOOLS);
  assert.equal((await call(page, "state")).servers.length, 5);
  assert.equal(await notice(page).count(), 0);
});

test("if code that the profile has missed can't be fetched, the page offers a reload, and the run goes on after it", async (t) => {
  const prepare = async (page) => {
    await page.route(LATE, (route) => route.abort());
    // The module gets keys that the loader would hold, and has no code for them yet.
    await page.addInitScript(() => {
      const listen = addEventListener;
      window.addEventListener = (type, ...rest) => type !== "keydown" && listen(type, ...rest);
    });
  };
  const page = await open(t, { ready: false, stands: true, expected: [...REFUSED, /^exception: Part of Wavetank/], prepare });
  await notice(page).getByRole("button", { name: "Try again" }).waitFor();
  await running(page);
  const before = await seconds(page);
  await page.keyboard.press("c");
  await page.unroute(LATE);
  await page.keyboard.press("c");
  assert.match(await notice(page).textContent(), /reload the page; your run is kept/);
  assert.equal(await page.locator("#failure").count(), 0);
  await notice(page).getByRole("button", { name: "Reload" }).click();
  await started(page);
  assert.ok((await call(page, "state")).nowUs / 1e6 >= before);
});

test("a tab that is open across a new deployment does not run the new scripts of Write your own", async (t) => {
  const { folder, server } = await deployed(t);
  const page = await newTab(t);
  await page.goto(`${server.url}?seed=7`);
  await started(page);
  await publishAgain(folder);
  await page.locator("[data-do=write]").click();
  await notice(page).filter({ hasText: "A new version" }).waitFor();
  assert.equal(await page.evaluate(() => "wavetankWrite" in window), false);
  await notice(page).getByRole("button", { name: "Reload" }).click();
  await page.locator(".write-editor textarea").waitFor();
});

test("the editor comes at the second attempt if its script failed at the first", async (t) => {
  const prepare = (page) => page.route(/write\/main\.js/, (route) => route.abort(), { times: 1 });
  const page = await open(t, { query: "?write", tools: false, expected: [/main\.js/, ...REFUSED], prepare });
  await page.getByText("write/main.js").waitFor();
  await page.locator("[data-do=explore]").click();
  await page.locator("[data-do=write]").click();
  await page.locator(".write-editor textarea").waitFor();
});

/** What the page fetches before it starts, by what is stored and by its address. */
const STARTS = [
  ["keys of other projects", { "mdbook-theme": "coal" }, "?seed=7", ["page"]],
  ["preferences", { "wavetank.shortcuts": "off" }, "?seed=7", ["late", "page"]],
  ["a lesson", {}, "?lesson=votes", ["late", "page"]],
  ["Chinese", {}, "?lang=zh", ["late", "page"]],
  ["the tools open", { "wavetank.tools": "on" }, "?seed=7", ["details", "late", "measure", "page", "tools"]],
  ["an act in its address", {}, "?do=diagram", ["details", "late", "page", "tools"]],
];
for (const [name, stored, query, parts] of STARTS) {
  test(`a page with ${name} starts when it has ${parts.join(", ")}`, async (t) => {
    const watch = (stored) => {
      Object.assign(localStorage, stored);
      sessionStorage.setItem("another-project", "1");
      const { compileStreaming } = WebAssembly;
      window.compiled = [];
      WebAssembly.compileStreaming = (response) => (window.compiled.push(/(\w+)-\w+\.wasm$/.exec(response.url)[1]), compileStreaming(response));
    };
    const page = await open(t, { query, tools: false, prepare: (page) => page.addInitScript(watch, stored) });
    // Workers compile the parts that come after the start.
    assert.deepEqual(await page.evaluate(() => window.compiled.toSorted()), parts);
    assert.deepEqual(await asked(page), []);
  });
}

/** Browsers that lack something, as scripts that take it away. */
const OLD_BROWSERS = {
  "light-dark()": () => (CSS.supports = (...query) => !query.join().includes("light-dark")),
  popovers: () => delete HTMLElement.prototype.popover,
};
for (const [name, takeAway] of Object.entries(OLD_BROWSERS)) {
  test(`a browser without ${name} is told which versions have it, and shows no picture`, async (t) => {
    for (const [query, start] of [["", "This browser is too old"], ["?lang=zh", "浏览器版本过旧"]]) {
      // Chromium warns of files that were preloaded in vain.
      const page = await open(t, { query, ready: false, expected: [/preloaded/], prepare: (page) => page.addInitScript(takeAway) });
      assert.match(await page.getByRole("alert").textContent(), new RegExp(`^${start}.*Chrome 123, Edge 123, Firefox 125, Safari 17\\.5`));
      assert.equal(await page.locator("#app svg").count(), 0);
    }
  });
}

test("a tab that is open across a new deployment is told to reload, and its run is kept", async (t) => {
  const { folder, server } = await deployed(t);
  const page = await newTab(t);
  const part = withhold(LATE);
  await part.prepare(page);
  await page.goto(`${server.url}?seed=7`);
  await mounted(page);
  await runs(page);
  await publishAgain(folder);
  const before = await seconds(page);
  part.letGo((route) => route.continue());
  await page.getByRole("alert").filter({ hasText: "A new version of Wavetank has been published" }).waitFor();
  await runs(page);
  await notice(page).getByRole("button", { name: "Reload" }).click();
  await page.waitForFunction(() => window.wavetankLate?.state === "here");
  await started(page);
  // A moment is sought for a part of each frame; a program sees it found.
  assert.ok((await call(page, "state")).nowUs / 1e6 >= before, "the run goes on");
  assert.deepEqual(await asked(page), []);
});

test("a piece that is gone after a new deployment is told of as such", async (t) => {
  const { folder, server } = await deployed(t);
  const page = await newTab(t);
  await page.goto(`${server.url}?seed=7`);
  await started(page);
  await publishAgain(folder);
  await rm(join(folder, "broken"), { recursive: true });
  await showPanel(page, "Rules");
  await page.getByRole("alert").filter({ hasText: "A new version of Wavetank has been published" }).waitFor();
});

test("on a first visit the stage comes first, and the other parts are drawn one at a time", async (t) => {
  const parts = [".stage .servers", ".clock", ".ask", ".top nav", ".logs", ".tip"];
  const watch = (parts) => {
    const batches = (window.batches = []);
    new MutationObserver(() => {
      const fresh = parts.filter((part) => document.querySelector(part) && !batches.flat().includes(part));
      if (fresh.length > 0) batches.push(fresh);
    }).observe(document, { childList: true, subtree: true });
  };
  const page = await open(t, { query: "?seed=7", tools: false, prepare: (page) => page.addInitScript(watch, parts) });
  const batches = await page.evaluate(() => window.batches);
  assert.deepEqual(batches[0], [parts[0]]);
  assert.ok(batches[1].includes(".clock"), JSON.stringify(batches));
  // On a busy machine, Yew may still be at work when the next part is due.
  assert.ok(batches.length >= 4, JSON.stringify(batches));
});
