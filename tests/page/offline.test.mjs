// The service worker (static/offline.js): what works without a network, and what it leaves alone.

import assert from "node:assert/strict";
import { statSync } from "node:fs";
import { cp, mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { deployed, emptyTab, publishAgain } from "./deployed.mjs";
import { DIST, call, eventually, harness, poll, running, started } from "./lib.mjs";
import { listFiles } from "./sizes.mjs";
import { editor, verdict } from "./write.mjs";

const { open } = harness({ newTabs: true });

/** An empty tab that may have service workers. */
const newTab = (t) => emptyTab(open, t, { kept: true });

/** Visits a copy of the page, and waits until its service worker has kept it and tidied up. */
async function visit(page, url) {
  await page.goto(`${url}?seed=7`);
  await started(page);
  await page.keyboard.press("Space");
  await page.waitForFunction((url) => navigator.serviceWorker.controller?.scriptURL === `${url}offline.js`, url);
}

/** A page that is kept for a visit without a network, from a server of its own. */
async function keptPage(t, base, options) {
  const { folder, server } = await deployed(t, base, options);
  const page = await newTab(t);
  await visit(page, server.url);
  return { folder, server, page };
}

/** The browser's own cache would answer in the server's place. */
const clearHttpCache = async (page) => (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");

async function disconnect(page, server) {
  await server.close();
  await clearHttpCache(page);
}

/** The paths in each of the origin's caches. */
const cached = (page) =>
  page.evaluate(async () => {
    const paths = async (name) => (await (await caches.open(name)).keys()).map(({ url }) => new URL(url).pathname).toSorted();
    return Object.fromEntries(await Promise.all((await caches.keys()).map(async (name) => [name, await paths(name)])));
  });

/** Redirects `x.html` to `x`, as Cloudflare Pages does. */
async function dropHtmlEnding(path, _, response) {
  if (path.endsWith(".html")) response.writeHead(308, { location: path.replace(/(index)?\.html$/, "") }).end();
  if (/\/(guest|manual\/[\w-]+)$/.test(path)) response.writeHead(200, { "content-type": "text/html" }).end(await readFile(join(DIST, `${path}.html`)));
}

test("after one look at Write your own and the manual on a host that redirects .html, every file is there without a network", async (t) => {
  const { server, page } = await keptPage(t, "/", { intercept: dropHtmlEnding });
  assert.deepEqual(Object.values(await cached(page)).flat().filter((path) => /write\/|judge/.test(path)), []);
  await page.locator("[data-do=write]").click();
  const isKept = async (name) => Object.values(await cached(page)).flat().some((path) => path.endsWith(`/write/${name}`));
  await eventually(async () => (await isKept("python.wasm")) && isKept("javascript.js"), "the runtimes are kept");

  const files = (await listFiles(DIST)).filter((name) => name !== "offline.js");
  const countManual = (paths) => paths.filter((path) => path.includes("manual/")).length;
  assert.equal(countManual(server.answers.map(({ path }) => path)), 0);
  const reader = await page.context().newPage();
  await reader.goto(`${server.url}manual/page.html`);
  await eventually(async () => countManual(Object.values(await cached(page)).flat()) === countManual(files), "the manual is kept");

  await disconnect(page, server);
  await reader.goto(`${server.url}manual/?search=snapshot`);
  await reader.getByRole("search").getByRole("link").first().waitFor();
  await reader.close();
  const length = (names) => Promise.all(names.map((name) => fetch(name).then(async (it) => (await it.arrayBuffer()).byteLength, () => name)));
  assert.deepEqual(await page.evaluate(length, files), files.map((name) => statSync(join(DIST, name)).size));
  await page.reload();
  await editor(page).waitFor();
  const sentence = await verdict(page);
  assert.equal(await page.locator(".write-picture").count(), 1, sentence);
});

test("after a 503 or without a network the page opens, with a lesson, an example, a plot, a job and a language that are new to it", async (t) => {
  let isDown = false;
  const { server, page } = await keptPage(t, "/wavetank/", { intercept: (_path, _body, response) => isDown && response.writeHead(503).end() });
  isDown = true;
  await clearHttpCache(page);
  assert.equal((await page.goto(`${server.url}?show=figure-8`)).status(), 200);
  await page.locator(".playback").waitFor();

  await disconnect(page, server);
  await page.goto(`${server.url}index.html?seed=8`);
  await started(page);
  await running(page);
  await page.goto(`${server.url}?measure=commit&trials=5`);
  await page.locator(".plot-panel[data-complete=true]").waitFor();
  await page.goto(`${server.url}?summary`);
  await page.locator(".roles-diagram").waitFor();
  await page.goto(`${server.url}?state=${encodeURIComponent("S1:L1 1 / S2:F1 1 / S3:F1")}`);
  await page.locator(".answer-sheet").waitFor();
  await page.goto(`${server.url}?lesson=votes&lang=zh`);
  assert.match(await page.locator(".lesson h2").first().textContent(), /会有两个领导者吗？/);
  await page.keyboard.press("Control+k");
  await page.locator(".palette input").fill("奇数");
  await page.getByRole("option", { name: "为什么服务器的数量通常是奇数？" }).waitFor();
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
  const tidy = async ([url, published]) => {
    const keys = await (await caches.open(`wavetank ${url}`)).keys();
    const names = keys.map(({ url }) => url.split("/").pop()).filter((name) => /-[0-9a-f]{16}\./.test(name));
    return names.length > 5 && names.every((name) => published.includes(name));
  };
  await poll(again, tidy, [server.url, published]);
  await again.goto(server.url);
  await started(again);
  assert.ok(await again.evaluate(tidy, [server.url, published]));
});

test("two builds on one origin both open without a network", async (t) => {
  const { folder, server } = await deployed(t, "/");
  for (const name of ["a", "b"]) await cp(DIST, join(folder, name), { recursive: true });
  await publishAgain(join(folder, "b"));
  const page = await newTab(t);
  for (const name of ["a", "b"]) await visit(page, `${server.url}${name}/`);
  await disconnect(page, server);
  for (const [name, seed] of [["a", 8], ["b", 9]]) {
    await page.goto(`${server.url}${name}/?seed=${seed}`);
    await running(page);
  }
});

test("files of other projects are neither removed from the cache that earlier versions shared, nor kept", async (t) => {
  const { folder, server } = await deployed(t);
  const page = await newTab(t);
  const own = ["/wavetank/", "/wavetank/late-0123456789abcdef.wasm", "/wavetank/lessons/en/votes.md"];
  const others = ["/other/late-0123456789abcdef.wasm", "/wavetank/book/index.html", "/wavetank/next/late-0123456789abcdef.wasm"];
  await page.goto(new URL("/", server.url).href);
  await page.evaluate(async (paths) => {
    for (const path of paths) await (await caches.open("wavetank")).put(path, new Response("old"));
  }, [...own, ...others]);
  await visit(page, server.url);
  assert.deepEqual((await cached(page)).wavetank, others);

  const before = await cached(page);
  await mkdir(join(folder, "book"));
  const foreign = ["book/index.html", "book/page-0123456789abcdef.js", "app-0123456789abcdef.js"];
  for (const name of foreign) await writeFile(join(folder, name), "foreign");
  const texts = await page.evaluate((names) => Promise.all(names.map(async (name) => (await fetch(name)).text())), foreign);
  assert.deepEqual(texts, foreign.map(() => "foreign"));
  assert.deepEqual(await cached(page), before);
});
