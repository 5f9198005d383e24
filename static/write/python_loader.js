// Fetches and starts Python once for each page. Every sandbox then restores an interpreter that has run no learner's code.

import { fetchBytes, fetchText, keepOffline } from "./files.js";
import { Frame, SandboxError } from "./frame.js";

/** @import { PythonFiles } from "./python.js" */

// @ts-expect-error build.mjs defines it.
const TOTAL_BYTES = PYTHON_BYTES; // oxlint-disable-line no-undef
/** The first start takes several seconds, and on an old phone far more. */
const START_LIMIT_MS = 120_000;
/** How much of the progress bar the download fills. The rest is the start. */
const DOWNLOAD_PERCENT = 85;

/** @type {Promise<PythonFiles> | null} */
let loaded = null;
/** @type {number | undefined} */
let percent;
/** @type {(percent: number | undefined) => void} */
let listener = () => {};

/**
 * Reports Python's loading progress, or `undefined` while it is not loading. It replaces the earlier listener.
 * @param {typeof listener} next
 */
export function watchPython(next) {
  listener = next;
  listener(percent);
}

/** @param {number | undefined} next */
function report(next) {
  if (next === percent) return;
  percent = next;
  listener(percent);
}

async function load() {
  let received = 0;
  const count = (/** @type {number} */ bytes) => {
    received += bytes;
    if (percent !== undefined) report(Math.floor((DOWNLOAD_PERCENT * received) / TOTAL_BYTES));
  };
  report(0);
  const [script, runtime, wasm, library] = await Promise.all([
    fetchText("worker.js"),
    fetchText("python.js"),
    fetchBytes("python.wasm", count),
    fetchBytes("python_stdlib.zip", count),
  ]);
  keepOffline("python");
  const frame = new Frame(script);
  const outcome = await frame.send({ type: "snapshot", runtime, python: { wasm, library } }, () => START_LIMIT_MS).finally(() => frame.close());
  if (!("text" in outcome)) throw new SandboxError("failed", "Python did not start.");
  return { wasm, library, snapshot: outcome.snapshot };
}

export function loadPython() {
  loaded ??= load()
    .catch((error) => {
      loaded = null;
      throw error;
    })
    .finally(() => report(undefined));
  return loaded;
}
