// The page in two halves (docs/two-halves.md): what happens while the second one is not there, and when it does not come.

import assert from "node:assert/strict";
import { cp, mkdtemp, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { DIST, SIZES, UNLESS_LONG, call, harness, mounted, poll, running, showPanel, started } from "./lib.mjs";
import { serve } from "./serve.mjs";

const { open } = harness({ newTabs: true });
const LATE = "**/late-*.wasm";
const whole = !(await readdir(DIST)).some((name) => /^late-\w+\.wasm$/.test(name));
const options = { skip: whole && "this page ships whole" };

/** Holds the second half back until `let go` is called with what is to become of it; further requests go through. */
function held() {
  let letGo = null;
  const decided = new Promise((resolve) => (letGo = resolve));
  let asked = 0;
  const prepare = (page) =>
    page.route(LATE, async (route) => {
      asked += 1;
      // A synchronous request that is held would hang the page, and the test with it.
      if (asked > 1 || route.request().resourceType() === "xhr") return route.continue();
      const answer = await decided;
      return answer(route);
    });
  return { prepare, letGo, asked: () => asked };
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

/** The page as it is before its second half is there. */
async function early(t, more = {}) {
  const half = held();
  const page = await open(t, { query: "?seed=7", ready: false, ...more, prepare: async (page, context) => {
    await half.prepare(page);
    await more.prepare?.(page, context);
  } });
  await mounted(page);
  assert.equal(await state(page), "waiting");
  return { page, half };
}

test("before anything runs, the page shows five servers in their place", options, async (t) => {
  const page = await open(t, { ready: false, prepare: (page) => page.route("**/page-*.wasm", () => {}) });
  assert.equal((await places(page)).length, 5);
  assert.match(await page.locator("#boot").textContent(), /^Starting the cluster/);
});

/** The centres of the servers that can be seen, in pixels. One task finds and measures them: a new role replaces a server's shape. */
const places = (page) =>
  page.evaluate(() => {
    const bodies = [...document.querySelectorAll("#app svg .server .body")];
    const boxes = bodies.map((body) => body.getBoundingClientRect()).filter(({ width }) => width > 10);
    return boxes.map(({ left, top, width, height }) => [left + width / 2, top + height / 2].map(Math.round));
  });

for (const size of [SIZES.wide, SIZES.phone]) {
  test(`the cluster starts where the first picture shows it, at ${size.width} × ${size.height}`, options, async (t) => {
    const first = await open(t, { size, ready: false, prepare: (page) => page.route("**/page-*.wasm", () => {}) });
    const before = await places(first);
    const { page } = await early(t, { size });
    await page.locator("#app svg .server .body").nth(4).waitFor();
    const after = await places(page);
    assert.deepEqual([before.length, after.length], [5, 5]);
    const moved = before.flatMap((place, n) => place.map((pixel, k) => Math.abs(pixel - after[n][k])));
    assert.ok(Math.max(...moved) <= 2, `${JSON.stringify(before)} became ${JSON.stringify(after)}`);
  });
}

test("a window of a size that the profile has not seen needs no second half", options, async (t) => {
  // Here, the position of a server is a number that Rust prints by its fallback algorithm.
  const { page } = await early(t, { size: { width: 1350, height: 940 } });
  await running(page);
  assert.deepEqual(await page.evaluate(() => window.wavetankLate.asked), []);
});

// Time is fast here, so the code that runs depends on the frames, and a busy machine can make a profile that misses some.
test("a first election that ends in a split vote needs no second half", { skip: options.skip || UNLESS_LONG }, async (t) => {
  const { page } = await early(t, { query: "?seed=63" });
  await page.locator(".caption-text", { hasText: "becomes leader in term 2" }).waitFor({ timeout: 30_000 });
  assert.deepEqual(await page.evaluate(() => window.wavetankLate.asked), []);
});

test("what is done before the second half is there waits for it, and is done then in its order", options, async (t) => {
  const { page, half } = await early(t);
  await runs(page);
  await page.getByRole("button", { name: "Pause" }).click();
  await page.keyboard.press("c");
  await page.getByPlaceholder("x=1").click();
  await page.keyboard.type("y=2");
  await page.keyboard.press("Enter");
  assert.match(await notice(page).textContent(), /^One moment: the rest of Wavetank/);
  assert.equal(await notice(page).getAttribute("role"), "status");
  await runs(page);
  half.letGo((route) => route.continue());
  await started(page);
  await page.getByRole("button", { name: "Play" }).waitFor();
  assert.equal(await notice(page).count(), 0);
  const { actions } = await call(page, "recording");
  assert.deepEqual(
    actions.map(({ action }) => action.submit?.op.put),
    [{ key: "x", value: "1" }, { key: "y", value: "2" }],
  );
});

test("the second half shows nothing before its styles have arrived", options, async (t) => {
  let letGo = null;
  const allowed = new Promise((resolve) => (letGo = resolve));
  const prepare = (page) => page.route("**/late-*.css", (route) => allowed.then(() => route.continue()));
  const { page, half } = await early(t, { prepare });
  const fetched = page.waitForEvent("requestfinished", (request) => /late-\w+\.wasm$/.test(request.url()));
  half.letGo((route) => route.continue());
  await fetched;
  await page.waitForTimeout(1000);
  assert.equal(await page.locator(".invitation").count(), 0);
  letGo();
  await page.locator(".invitation").waitFor();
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

for (const [name, answer] of Object.entries(failures)) {
  test(`a second half ${name} gives a sentence; the cluster runs on, and trying again helps`, options, async (t) => {
    const { page, half } = await early(t, { expected: [/late-\w+\.wasm/, /Failed to load resource/] });
    half.letGo(answer);
    await page.getByRole("alert").filter({ hasText: "did not load" }).waitFor();
    await runs(page);
    await page.getByRole("tab", { name: "What if" }).click();
    await runs(page);
    await notice(page).getByRole("button", { name: "Try again" }).click();
    await started(page);
    assert.deepEqual(await page.evaluate(() => window.wavetankLate.asked), []);
    assert.equal(await notice(page).count(), 0);
    assert.equal(await page.getByRole("tab", { name: "What if" }).getAttribute("aria-selected"), "true");
  });
}

test("a worker compiles the second half, and ends then", options, async (t) => {
  const count = () => {
    const { compileStreaming } = WebAssembly;
    window.compiled = 0;
    WebAssembly.compileStreaming = (response) => ((window.compiled += 1), compileStreaming(response));
  };
  const page = await open(t, { query: "?seed=7", prepare: (page) => page.addInitScript(count) });
  assert.equal(await page.evaluate(() => window.compiled), 1, "the page compiles only the first half");
  await Promise.all(page.workers().map((worker) => new Promise((closed) => worker.once("close", closed))));
});

const without = {
  "are forbidden": () => (window.Worker = class extends Worker { constructor() { throw new Error("forbidden"); } }),
  "don't load": () => (window.Worker = class extends Worker { constructor() { super("./formats.md", { type: "module" }); } }),
};
for (const [name, spoil] of Object.entries(without)) {
  test(`where workers ${name}, the page compiles the second half itself`, options, async (t) => {
    const page = await open(t, { query: "?seed=7", expected: [/MIME type|formats\.md/], prepare: (page) => page.addInitScript(spoil) });
    assert.equal(await state(page), "here");
    assert.deepEqual(await page.evaluate(() => window.wavetankLate.asked), []);
  });
}

test("the worker begins with both halves, and never stands still for the second", options, async (t) => {
  const page = await open(t);
  const halves = [];
  page.on("request", (request) => /late-\w+\.wasm/.test(request.url()) && halves.push(request.resourceType()));
  const log = fileURLToPath(new URL("../foreign/ovsdb/healthy/a.db", import.meta.url));
  await page.locator("#open-files").setInputFiles(log);
  await page.locator(".foreign-tape").waitFor();
  assert.deepEqual(halves, ["fetch"]);
});

test("a second half that comes twice is put in place once", options, async (t) => {
  const { page, half } = await early(t, { stands: true });
  // The last resort fetches it while it is on its way.
  const answers = await page.evaluate(() => window.wavetank.state().servers.length);
  assert.equal(answers, 5);
  assert.equal(await state(page), "here");
  assert.equal(await page.evaluate(() => window.wavetankLate.asked.length), 1);
  half.letGo((route) => route.continue());
  await page.waitForLoadState("networkidle");
  const before = await call(page, "state");
  await page.waitForFunction((events) => window.wavetank.state().events > events, before.events);
});

test("leaving the page before its second half came stores the run, without waiting for it", options, async (t) => {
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

test("a reload before the second half came goes on where the run was", options, async (t) => {
  const { page } = await early(t);
  await runs(page);
  const before = await seconds(page);
  await page.unroute(LATE);
  await page.reload();
  await started(page);
  assert.ok((await seconds(page)) >= before, "time goes on");
});

test("a page that begins with a run fetches both halves before it begins, and never stands still", options, async (t) => {
  const link = await open(t, { query: "?seed=7" });
  await call(link, "pause");
  const { url } = await link.evaluate(async () => {
    await window.wavetank.act({ submit: { op: { put: { key: "a", value: "1" } } } });
    return { url: location.href };
  });
  await link.reload();
  await started(link);
  assert.equal(await link.evaluate(() => window.wavetankLate.asked.length), 0);
  assert.ok(url);
  const { actions } = await call(link, "recording");
  assert.equal(actions.length, 1);
});

test("on a slow line the cluster runs long before everything is there, and never stands still", options, async (t) => {
  // A seed that the profile has seen: another one may have an election that no visit had.
  const page = await open(t, {
    query: "?seed=7",
    ready: false,
    prepare: async (page) => {
      const session = await page.context().newCDPSession(page);
      await session.send("Network.enable");
      const line = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 90_000 };
      await session.send("Network.emulateNetworkConditions", line);
    },
  });
  await mounted(page);
  await runs(page);
  assert.equal(await state(page), "waiting");
  await page.waitForFunction(() => window.wavetankLate.state === "here", null, { timeout: 60_000 });
  assert.deepEqual(await page.evaluate(() => window.wavetankLate.asked), []);
});

/** A copy of the page in a folder of its own, at a sub-path, as GitHub Pages serves it. */
async function deployed(t) {
  const folder = await mkdtemp(join(tmpdir(), "wavetank-"));
  await cp(DIST, folder, { recursive: true });
  const server = await serve(folder, { base: "/wavetank/" });
  t.after(async () => {
    await server.close();
    await rm(folder, { recursive: true });
  });
  return { folder, server };
}

/** Publishes another build in its place: all hashed files have other names, and the old ones are gone. */
async function publishAgain(folder) {
  let html = await readFile(join(folder, "index.html"), "utf8");
  const hashed = (await readdir(folder)).filter((name) => /-[0-9a-f]{16}\.\w+$/.test(name));
  const renamed = new Map(hashed.map((name) => [name, name.replace(/-[0-9a-f]{16}\./, (hash) => `-${[...hash.slice(1, 17)].reverse().join("")}.`)]));
  for (const [old, name] of renamed) {
    await rename(join(folder, old), join(folder, name));
    html = html.replaceAll(old, name);
  }
  for (const name of [...renamed.values(), "offline.js"]) {
    if (!name.endsWith(".js")) continue;
    let script = await readFile(join(folder, name), "utf8");
    for (const [old, name] of renamed) script = script.replaceAll(old, name);
    await writeFile(join(folder, name), script);
  }
  await writeFile(join(folder, "index.html"), html);
}

test("a tab that is open across a new deployment is told to reload, and its run is kept", options, async (t) => {
  const { folder, server } = await deployed(t);
  const first = await open(t, { expected: [/./] });
  const page = await first.context().newPage();
  const half = held();
  await half.prepare(page);
  await page.goto(`${server.url}?seed=7`);
  await mounted(page);
  await runs(page);
  await publishAgain(folder);
  const before = await seconds(page);
  half.letGo((route) => route.continue());
  await page.getByRole("alert").filter({ hasText: "A new version of Wavetank has been published" }).waitFor();
  await runs(page);
  await notice(page).getByRole("button", { name: "Reload" }).click();
  await page.waitForFunction(() => window.wavetankLate?.state === "here");
  await started(page);
  // A moment is sought for a part of each frame; a program sees it found.
  assert.ok((await call(page, "state")).nowUs / 1e6 >= before, "the run goes on");
  assert.deepEqual(await page.evaluate(() => window.wavetankLate.asked), []);
});

test("a piece that is gone after a new deployment is told of as such", options, async (t) => {
  const { folder, server } = await deployed(t);
  const first = await open(t, { expected: [/./] });
  const page = await first.context().newPage();
  await page.goto(`${server.url}?seed=7`);
  await started(page);
  await publishAgain(folder);
  await rm(join(folder, "broken"), { recursive: true });
  await showPanel(page, "Rules");
  await page.getByRole("alert").filter({ hasText: "A new version of Wavetank has been published" }).waitFor();
});

/** A page that is kept for a visit without a network, from a server of its own. */
async function keptPage(t) {
  const { folder, server } = await deployed(t);
  const first = await open(t, { kept: true, expected: [/./] });
  const page = await first.context().newPage();
  await page.goto(`${server.url}?seed=7`);
  await started(page);
  await page.evaluate(() => navigator.serviceWorker.ready.then(({ active }) => active.state));
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  return { folder, server, page };
}

test("without a network the page opens again, with the lesson that was read", async (t) => {
  const { server, page } = await keptPage(t);
  await page.goto(`${server.url}?lesson=votes`);
  const title = page.locator(".lesson h2").first();
  const text = await title.textContent();
  await server.close();
  await page.goto(`${server.url}?lesson=votes`);
  await started(page);
  assert.equal(await title.textContent(), text);
  await page.goto(`${server.url}?seed=8`);
  await started(page);
  await running(page);
});

test("with a network a new version is shown at once, and nothing of the old one is kept", async (t) => {
  const { folder, server, page } = await keptPage(t);
  await publishAgain(folder);
  await page.goto(`${server.url}?seed=8`);
  await started(page);
  const wasm = await page.locator("meta[name=page-wasm]").getAttribute("content");
  assert.ok((await readdir(folder)).includes(wasm.replace("./", "")), "the new one");
  // Chromium looks for a new service worker only once the page is idle.
  await call(page, "pause");
  await poll(page, async () => Boolean((await navigator.serviceWorker.ready).waiting));
  // The old version goes when no tab shows it any more. A tab that opened the page too early would keep it in use.
  const again = await page.context().newPage();
  await again.goto(new URL("/", server.url).href);
  await page.close();
  const published = await readdir(folder);
  const tidy = async (published) => {
    const keys = await (await caches.open("wavetank")).keys();
    const names = keys.map(({ url }) => url.split("/").pop()).filter((name) => /-[0-9a-f]{16}\./.test(name));
    return names.length > 5 && names.every((name) => published.includes(name));
  };
  await poll(again, tidy, published);
  await again.goto(server.url);
  await started(again);
  assert.ok(await again.evaluate(tidy, published));
});

test("on a first visit the stage comes first, and the other parts are drawn one at a time", options, async (t) => {
  const parts = [".stage .servers", ".clock", ".hands", ".tabs", ".top nav", ".tape", ".rail .feed"];
  const watch = (parts) => {
    const batches = (window.batches = []);
    new MutationObserver(() => {
      const fresh = parts.filter((part) => document.querySelector(part) && !batches.flat().includes(part));
      if (fresh.length > 0) batches.push(fresh);
    }).observe(document, { childList: true, subtree: true });
  };
  const page = await open(t, { query: "?seed=7", prepare: (page) => page.addInitScript(watch, parts) });
  const batches = await page.evaluate(() => window.batches);
  assert.deepEqual(batches[0], [parts[0]]);
  assert.ok(batches[1].includes(".clock"), JSON.stringify(batches));
  // On a busy machine, Yew may still be at work when the next part is due.
  assert.ok(batches.length >= 4, JSON.stringify(batches));
});
