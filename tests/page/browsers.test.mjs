// Browsers of other makes, where there are any: the essential path in Firefox, and a look at the page in WebKitGTK.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { access } from "node:fs/promises";
import { createServer } from "node:net";
import { delimiter, join } from "node:path";
import { test } from "node:test";
import puppeteer from "puppeteer-core";
import { DIST } from "./lib.mjs";
import { serve } from "./serve.mjs";

/** The first of these programs on PATH. */
async function found(...names) {
  for (const folder of (process.env.PATH ?? "").split(delimiter)) {
    for (const name of names) {
      const program = join(folder, name);
      if (await access(program).then(() => true, () => false)) return program;
    }
  }
  return null;
}

/** Why a test is skipped, if its browser is `missing`. With WAVETANK_BROWSERS=all it runs all the same, and fails. */
const skipIf = (missing) => process.env.WAVETANK_BROWSERS !== "all" && missing;

const firefox = process.env.FIREFOX ?? (await found("firefox-esr", "firefox"));
const noFirefox = !firefox && "there is no Firefox here";

/** The page's state, once it is as it should be. */
async function until(page, question, what) {
  await page.waitForFunction(question, { timeout: 30_000, polling: 100 }).catch((error) => {
    throw new Error(`${what}: ${error.message}`);
  });
}

const here = () => (window.wavetankLate?.state ?? "here") === "here" && Boolean(window.wavetank);
const led = () => window.wavetank.state().servers.some(({ up, role }) => up && role === "leader");

test("in Firefox: open, elect, write, crash, share, reload", { skip: skipIf(noFirefox), timeout: 180_000 }, async (t) => {
  assert.ok(!noFirefox, noFirefox);
  const browser = await puppeteer.launch({ browser: "firefox", executablePath: firefox, headless: true });
  const server = await serve(DIST, { base: "/wavetank/" });
  t.after(async () => {
    await browser.close();
    await server.close();
  });
  const page = await browser.newPage();
  const troubles = [];
  page.on("pageerror", (error) => troubles.push(error.message));
  page.on("console", (message) => message.type() === "error" && troubles.push(message.text()));
  await page.setViewport({ width: 1280, height: 800 });
  await page.goto(`${server.url}?seed=7`);
  await page.waitForSelector("#boot, .boot-top, .boot-rest", { hidden: true });
  await until(page, here, "everything is there");
  await until(page, led, "a leader is elected");

  await page.locator(".ask input").fill("y=2");
  await page.keyboard.press("Enter");
  await until(page, () => window.wavetank.state().servers.some(({ commit }) => commit >= 1), "the write is committed");

  const leader = await page.evaluate(() => window.wavetank.state().servers.find(({ up, role }) => up && role === "leader").id);
  await page.evaluate((server) => window.wavetank.act({ crash: { server } }), leader);
  await until(page, led, "another leader is elected");
  await page.evaluate(() => window.wavetank.pause());
  const before = await page.evaluate(() => window.wavetank.state());
  await page.locator("::-p-aria([role='button'][name='Share'])").click();
  await page.waitForSelector(".share-link input");
  const link = await page.$eval(".share-link input", (input) => input.value);

  await page.reload();
  await page.waitForSelector("#boot, .boot-top, .boot-rest", { hidden: true });
  await until(page, here, "everything is there after a reload");
  const after = await page.evaluate(() => window.wavetank.state());
  assert.equal(after.events, before.events, "a reload goes on where the run was");

  const other = await browser.newPage();
  await other.goto(link);
  await other.waitForSelector("#boot, .boot-top, .boot-rest", { hidden: true });
  await until(other, here, "everything is there behind a link");
  const { actions } = await other.evaluate(() => window.wavetank.recording());
  assert.deepEqual(actions.map(({ action }) => Object.keys(action)[0]), ["submit", "crash"]);
  for (const tab of [page, other]) assert.deepEqual(await tab.evaluate(() => window.wavetankLate?.asked ?? []), []);
  assert.deepEqual(troubles, []);
});

const driver = await found("WebKitWebDriver");
const screen = await found("Xvfb");
const noWebKit = (!driver && "there is no WebKitWebDriver here") || (!screen && "there is no Xvfb here for a window to stand on");

/** A port that nobody listens at. */
async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await new Promise((closed) => server.close(closed));
  return port;
}

/** Asks again until there is an answer that is true; a refusal is an answer yet to come. */
async function patiently(what, question) {
  const end = Date.now() + 30_000;
  for (;;) {
    const answer = await question().catch((error) => (Date.now() < end ? null : Promise.reject(error)));
    if (answer) return answer;
    if (Date.now() > end) throw new Error(`${what}: not within 30 seconds`);
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

test("in WebKitGTK: the page opens, elects and runs, without an error", { skip: skipIf(noWebKit), timeout: 180_000 }, async (t) => {
  assert.ok(!noWebKit, noWebKit);
  const server = await serve(DIST, { base: "/wavetank/" });
  // In this order: a driver that ends before its window leaves that standing.
  const ends = [() => server.close()];
  t.after(async () => {
    for (const end of ends.reverse()) await end();
  });
  const start = (program, args, env) => {
    const child = spawn(program, args, { stdio: ["ignore", "ignore", "ignore", "pipe"], env: { ...process.env, ...env } });
    ends.push(() => child.kill());
    return child;
  };
  const [display] = await once(start(screen, ["-displayfd", "3", "-screen", "0", "1280x900x24", "-nolisten", "tcp"]).stdio[3], "data");
  const port = await freePort();
  // As root it runs only without its sandbox; without a graphics card, in software.
  const env = { DISPLAY: `:${String(display).trim()}`, LIBGL_ALWAYS_SOFTWARE: "1", WEBKIT_DISABLE_DMABUF_RENDERER: "1" };
  if (process.getuid?.() === 0) env.WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS = "1";
  start(driver, [`--port=${port}`], env);
  const ask = async (method, path, body) => {
    const answer = await fetch(`http://127.0.0.1:${port}${path}`, { method, body: body && JSON.stringify(body) });
    const { value } = await answer.json();
    if (!answer.ok) throw new Error(value.message);
    return value;
  };
  const capabilities = { alwaysMatch: { "webkitgtk:browserOptions": { args: ["--automation"] } } };
  const { sessionId } = await patiently("a window", () => ask("POST", "/session", { capabilities }));
  const session = `/session/${sessionId}`;
  ends.push(() => ask("DELETE", session));
  const run = (script) => ask("POST", `${session}/execute/sync`, { script, args: [] });

  await ask("POST", `${session}/url`, { url: `${server.url}?seed=7` });
  await patiently("everything is there", () => run(`return (${here})()`));
  await patiently("a leader is elected", () => run(`return (${led})()`));
  const clock = "return document.querySelector('.clock output').textContent";
  const before = await run(clock);
  await patiently("time goes by", async () => (await run(clock)) !== before);
  assert.equal(await run("return document.querySelectorAll('[role=alert]').length"), 0);
  // The profile is a sample of visits in Chromium, where late.test.mjs allows no wait. Another browser may take a path that it lacks.
  const asked = await run("return window.wavetankLate?.asked ?? []");
  if (asked.length) t.diagnostic(`the page stood still for a later part at ${asked} ms`);
  assert.deepEqual(server.answers.filter(({ status }) => status !== 200), []);
});
