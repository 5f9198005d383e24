// The worker in which the judge and a learner's server run. frame.js sends it one request at a time.

import { findLeak, lockGlobals, removeUnusedApis } from "./isolation.js";
import { moduleUrl } from "./modules.js";

/** @import { PythonFiles } from "./python.js" */

/**
 * Steps count from 1 in each job. Each step in one of the `ranges`, which include both ends, is announced. Of the others,
 * one is announced after `stride` steps, or sooner. `stuck` lists a step once for each time that it did not return.
 * @typedef {{ ranges: [number, number][], stride: number, stuck: number[] }} Plan
 * @typedef {{ type: "prepare", runtime: string, judge: string, judgeWasm: ArrayBuffer, python?: PythonFiles,
 *   tracer?: string }} Prepare
 * @typedef {{ type: "snapshot", runtime: string, python: PythonFiles }} Snapshot
 * @typedef {{ type: "work", job: string, words: string, plan: Plan }} Work
 * @typedef {{ type: "check" } | Prepare | Snapshot | { type: "load", source: string } | Work} Request
 */

/**
 * Answers a line of the protocol. `traced` is slower, but interrupts an endless loop, and answers with its line and output.
 * @typedef {((line: string) => string) & { traced?: (line: string) => string }} Answer
 */

const ANNOUNCE_MS = 50;

// Bound now, because a runtime replaces the clock.
const now = performance.now.bind(performance);

/** @type {(message: object) => void} */
let post;
/** @type {{ work(job: string, words: string, ask: (line: string) => string | undefined, tell: (json: string) => void): string }} */
let judge;
/** @type {(source: string) => Promise<Answer>} */
let load;
/** @type {Answer} */
let answer;

/** @param {Prepare} files */
async function prepare(files) {
  const leak = await findLeak();
  if (leak) return { type: "error", code: "isolation", text: leak };
  // As a script of its own, the glue would declare the judge as a global.
  const glue = new Function(`"use strict";${files.judge}\nreturn wasm_bindgen;`)();
  glue.initSync({ module: await WebAssembly.compile(files.judgeWasm) });
  judge = glue;
  const runtime = await import(moduleUrl(files.runtime));
  load = await runtime.prepare(files.python ?? files.tracer);
  lockGlobals();
  return { type: "done", text: "" };
}

/** @param {Work} request */
function work({ job, words, plan: { ranges, stride, stuck } }) {
  let step = 0;
  let dueStep = 0;
  let dueMs = 0;
  const ask = (/** @type {string} */ line) => {
    step += 1;
    const hangs = stuck.filter((other) => other === step).length;
    const respond = [answer, answer.traced][hangs];
    if (!respond) return undefined;
    const isDue = hangs > 0 || step >= dueStep || now() >= dueMs;
    if (!isDue && !ranges.some(([first, last]) => first <= step && step <= last)) return respond(line);
    post({ type: "step", step });
    try {
      return respond(line);
    } finally {
      post({ type: "stepped", step });
      dueStep = step + stride;
      dueMs = now() + ANNOUNCE_MS;
    }
  };
  post({ type: "stepped", step });
  return judge.work(job, words, ask, (text) => post({ type: "progress", text }));
}

/** @param {Request} request */
async function handle(request) {
  try {
    if (request.type === "check") {
      post({ type: "done", text: (await findLeak()) ?? "" });
    } else if (request.type === "prepare") {
      post(await prepare(request));
    } else if (request.type === "snapshot") {
      const runtime = await import(moduleUrl(request.runtime));
      post({ type: "done", text: "", snapshot: await runtime.takeSnapshot(request.python) });
    } else if (request.type === "load") {
      post({ type: "step", step: 0 });
      answer = await load(request.source);
      post({ type: "done", text: "" });
    } else {
      post({ type: "done", text: work(request) });
    }
  } catch (error) {
    // Not `line`, which WebKit sets on every error.
    const { message, serverLine } = Object(error);
    post({ type: "error", text: String(message ?? error), line: Number(serverLine) });
  }
}

removeUnusedApis();
addEventListener(
  "message",
  ({ ports: [port] }) => {
    post = port.postMessage.bind(port);
    port.addEventListener("message", ({ data }) => handle(data));
    port.start();
  },
  { once: true },
);
// Errors of promises that a server left behind would fill the browser's console.
addEventListener("unhandledrejection", (event) => event.preventDefault());
