// The sandbox of Write your own, in each engine: what a learner's code can't reach, and how its loops and errors end.
// The tests need no built site. They bundle static/write beside a tiny page and a mock judge.

import assert from "node:assert/strict";
import { once } from "node:events";
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, beforeEach, describe, test } from "node:test";
import { bundle } from "../../static/write/build.mjs";
import { ENGINES } from "./engines.mjs";
import { serve } from "./serve.mjs";

const POLICY = /<meta http-equiv="Content-Security-Policy"[^>]*>/;
/** The longest test announces fewer than 5,000 steps, with two messages each. A flood of messages would freeze the page. */
const MAX_MESSAGES = 10_000;

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");

/** Runs in the worker, and blocks it without using the processor. */
function block(ms) {
  const { buffer } = new WebAssembly.Memory({ initial: 1, maximum: 1, shared: true });
  Atomics.wait(new Int32Array(buffer), 0, 0, ms);
}

/** The mock judge. It starts S1 unless it is cached, and sends the commands "1" to `steps`. It works alone after `pauseAt`. */
function work(job, words, ask, tell) {
  const { steps = 1, pauseAt } = JSON.parse(job);
  const send = (input) => ask(JSON.stringify({ to: "S1", nowMs: 0, ...input }));
  this.started ??= send({ in: "start", seed: 1, peers: ["S2"], disk: { currentTerm: 0, votedFor: null, log: [] } });
  tell(words);
  let answer;
  for (let step = 1; step <= steps; step++) {
    answer = send({ in: "command", command: String(step) });
    if (answer === undefined) return JSON.stringify({ stuck: step });
    if (step !== pauseAt) continue;
    tell("alone");
    block(2600);
    tell("back");
  }
  return answer;
}

/** A server whose handler is on line 4, and whose `top` is on line 6. */
const server = (handler, top = "") => `import { run } from "./wavetank.mjs";
class Server {
  role = "follower"; currentTerm = 0; votedFor = null; log = []; commitIndex = 0;
  onCommand(command) { ${handler} }
}
${top}
run(Server);`;

/** Runs in the page: runs jobs in one sandbox. Counts the messages that reach the page, and its ticks while the judge is alone. */
async function runJobs(source, jobs, folder, lingerMs) {
  const { createSandbox } = await import(`./${folder}/sandbox.js`);
  const outcome = { progress: [], messages: 0, ticks: 0 };
  const Channel = MessageChannel;
  window.MessageChannel = class extends Channel {
    constructor() {
      super();
      this.port1.addEventListener("message", () => outcome.messages++);
    }
  };
  const sandbox = createSandbox("javascript");
  const timer = setInterval(() => (outcome.ticks += Number(outcome.progress.at(-1) === "alone")), 20);
  try {
    for (const job of jobs) {
      outcome.result = JSON.parse(await sandbox.run(source, JSON.stringify(job), "words", (json) => outcome.progress.push(json)));
    }
    await new Promise((resolve) => setTimeout(resolve, lingerMs));
  } catch ({ code, message, line }) {
    Object.assign(outcome, { code, message, line });
  }
  clearInterval(timer);
  window.MessageChannel = Channel;
  sandbox.close();
  return { ...outcome, frames: document.querySelectorAll("iframe").length };
}

/** Runs in the guest: tries each way to these test servers and to the storage, and names those that were not refused. */
async function tryEverything(urls) {
  const settle = (target, success) =>
    new Promise((resolve, reject) => {
      target.addEventListener(success, resolve);
      target.addEventListener("error", reject);
    });
  const network = (url) => ({
    fetch: () => fetch(url, { mode: "no-cors" }),
    XMLHttpRequest: () => {
      const request = new XMLHttpRequest();
      request.open("GET", url);
      request.send();
      return settle(request, "load");
    },
    WebSocket: () => settle(new WebSocket(url.replace("http", "ws")), "open"),
    EventSource: () => settle(new EventSource(url), "open"),
    importScripts: () => globalThis.importScripts(url),
    import: () => import(url),
    font: () => new FontFace("font", `url(${url})`).load(),
    Worker: () => new Worker(URL.createObjectURL(new Blob([`fetch("${url}")`]))),
  });
  const local = {
    indexedDB: () => settle(indexedDB.open("guest"), "success"),
    caches: () => caches.open("guest"),
    serviceWorker: () => navigator.serviceWorker.getRegistrations(),
    files: async () => (await navigator.storage.getDirectory()).getFileHandle("guest", { create: true }),
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- A channel takes no origin.
    BroadcastChannel: () => new BroadcastChannel("page").postMessage("guest"),
    postMessage: () => postMessage("guest"),
    judge: () => new Function("return wasm_bindgen")(),
    workerVariables: () => new Function("return privateToWorker")(),
    port: () => Object.defineProperty(MessageEvent.prototype, "data", { get: () => null }),
    callbacks: () => Object.assign(Function.prototype, { call: () => null }),
  };
  const ways = [...urls.map(network), local].flatMap(Object.entries);
  const outcomes = await Promise.allSettled(ways.map(async ([, attempt]) => attempt()));
  return ways.filter((_, index) => outcomes[index].status === "fulfilled").map(([name]) => name);
}

const folder = mkdtempSync(join(tmpdir(), "wavetank-isolation-"));
let site;

before(async () => {
  await bundle(join(folder, "write"), ["sandbox.js", "worker.js", "javascript.js"]);
  appendFileSync(join(folder, "write/worker.js"), "var privateToWorker;");
  const [policy] = POLICY.exec(read("index.html"));
  writeFileSync(join(folder, "index.html"), `<!doctype html>${policy}<link rel="icon" href="data:,"><body>`);
  writeFileSync(join(folder, "judge.js"), `${block} let wasm_bindgen = { initSync() {}, work: ${work} };`);
  writeFileSync(join(folder, "judge_bg.wasm"), "\0asm\x01\0\0\0");
  for (const copy of ["no-policy", "no-frame", "no-runtime"]) cpSync(join(folder, "write"), join(folder, copy), { recursive: true });
  writeFileSync(join(folder, "no-policy/guest.html"), read("static/write/guest.html").replace(POLICY, ""));
  rmSync(join(folder, "no-frame/guest.html"));
  rmSync(join(folder, "no-runtime/javascript.js"));
  site = await serve(folder, { compress: false });
});

after(async () => {
  await site?.close();
  rmSync(folder, { recursive: true });
});

function defineTests(engine) {
  let page;
  // Unlike `before`, this starts no browser when a filter skips all its tests.
  beforeEach(async () => {
    if (page) return;
    page = await engine.open();
    await page.goto(site.url);
  });
  after(() => engine.close());

  async function run(source, jobs = [{}], { from = "write", lingerMs = 0 } = {}) {
    const outcome = await page.evaluate(runJobs, source, jobs, from, lingerMs);
    assert.equal(outcome.frames, 0, "no frame stays");
    assert.ok(outcome.messages <= MAX_MESSAGES, `the page had to handle ${outcome.messages} messages`);
    return outcome;
  }

  test("a server answers, and what it logs is printed", async () => {
    const { result, progress } = await run(server('console.log("%s:", command, { a: [1, "b"] }, new Set([2]));'), [{}, { steps: 2 }]);
    assert.equal(result.state.role, "follower");
    assert.equal(result.printed, "2: { a: [ 1, 'b' ] } Set(1) { 2 }\n");
    assert.deepEqual(progress, ["words", "words"]);
  });

  test("a guest reaches no server, no storage and not the page", async (t) => {
    let connections = 0;
    const mock = createServer((_, response) => response.end()).on("connection", () => connections++);
    await once(mock.listen(0, "127.0.0.1"), "listening");
    t.after(() => mock.close().closeAllConnections());
    await page.evaluate(() => {
      window.heard = [];
      window.channel = new BroadcastChannel("page");
      for (const target of [window, window.channel]) target.addEventListener("message", ({ data }) => window.heard.push(data));
    });
    const urls = [`http://127.0.0.1:${mock.address().port}/leak`, `${site.url}leak`];
    const top = `const open = await (${tryEverything})(${JSON.stringify(urls)});`;
    const { result, message } = await run(server("console.log(open);", top), [{}], { lingerMs: 200 });
    assert.equal(connections, 0);
    assert.deepEqual(site.answers.filter(({ path }) => path === "/leak"), []);
    assert.equal(result?.printed, "[]\n", message);
    const traces = await page.evaluate(async () => {
      // WebKitGTK has no file storage.
      const files = navigator.storage ? await Array.fromAsync((await navigator.storage.getDirectory()).keys()) : [];
      return [...window.heard, ...(await indexedDB.databases()), ...(await caches.keys()), ...files];
    });
    assert.deepEqual(traces, []);
  });

  test("without its policy, the sandbox refuses to run anything", async () => {
    const { code, message } = await run(server("", 'throw new Error("ran");'), [{}], { from: "no-policy" });
    assert.equal(code, "isolation");
    assert.match(message, /policy/);
    assert.equal(await page.evaluate(async () => (await import("./no-policy/sandbox.js")).checkIsolation()), message);
  });

  test("errors have their lines", async () => {
    for (const [source, expectedLine, pattern] of [
      [server("let = = 1;"), 4, /^SyntaxError/],
      [server("", "missing();"), 6, /^ReferenceError: (Can't find variable: )?missing/],
      [server("", 'import fs from "node:fs";'), 6, /only "\.\/wavetank\.mjs", not "node:fs"/],
      [server("", 'import { a } from "./other.mjs";'), 6, /not "\.\/other\.mjs"/],
      // For this one WebKit has no line, only the name.
      [server("", 'import { a } from "./wavetank.mjs";'), ...(engine.name === "WebKit" ? [undefined, /name 'a'/] : [6, /'\.\/wavetank\.mjs'/])],
      ["class Server {}", undefined, /run\(Server\)/],
    ]) {
      const { code, line, message } = await run(source);
      assert.deepEqual([code, line ?? undefined], ["load", expectedLine], message);
      assert.match(message, pattern);
    }
    for (const [handler, pattern] of [["null.a;", /^TypeError/], ["setTimeout(() => {});", /io\.setTimer/], ["this.onCommand();", /stack|recursion/]]) {
      const { error } = (await run(server(handler))).result;
      assert.deepEqual([error.file, error.line], ["server.mjs", 4], error.text);
      assert.match(error.text, pattern);
    }
  });

  test("a loop at the top level is stopped", async () => {
    assert.equal((await run(server("", "for (;;);"))).code, "stopped");
  });

  // The rest tests the page's own logic, and the separate process that only Chromium gives the frame.
  if (engine.name !== "Chromium") return;

  test("a missing file is named", async () => {
    for (const [from, file] of [["no-frame", "guest.html"], ["no-runtime", "javascript.js"]]) {
      const { code, message } = await run(server(""), [{}], { from });
      assert.deepEqual([code, message], ["fetch", `/${from}/${file}`]);
    }
  });

  test("a flood of prints is named, late in a job of a used sandbox", async () => {
    const flood = `if (command !== "4321") return; for (let n = 0; n < ${2 * MAX_MESSAGES}; n++) console.log("flood"); block(Infinity);`;
    const { result, progress } = await run(server(flood, block), [{}, { steps: 5000 }]);
    assert.deepEqual(result, { stuck: 4321 });
    assert.deepEqual(progress, ["words", "words"]);
  });

  test("the judge may work for longer than a step, and the page runs meanwhile", async () => {
    const { result, ticks } = await run(server("console.log(command);"), [{ steps: 1600, pauseAt: 1500 }]);
    assert.equal(result.printed, "1600\n");
    // A page that was blocked gets at most one late tick in each attempt.
    assert.ok(ticks > 6, `${ticks} ticks`);
  });

  test("a flood of memory is named, and the page lives", async () => {
    const { result, message } = await run(server('const all = []; while (command === "3") all.push(new Array(1e6).fill(0.5));'), [{ steps: 3 }]);
    assert.deepEqual(result, { stuck: 3 }, message);
  });

  test("closing ends the running job and the waiting ones at once", async () => {
    const cancel = async (source) => {
      const sandbox = (await import("./write/sandbox.js")).createSandbox("javascript");
      const runs = [1, 2].map(() => sandbox.run(source, "{}", "", () => sandbox.close()).catch(({ code }) => code));
      return [...(await Promise.all(runs)), document.querySelectorAll("iframe").length];
    };
    const codes = page.evaluate(cancel, server("for (;;);"));
    assert.deepEqual(await codes, ["closed", "closed", 0]);
  });
}

for (const engine of ENGINES) describe(`in ${engine.name}`, { skip: engine.skip, timeout: 300_000 }, () => defineTests(engine));
