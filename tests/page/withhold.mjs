// Keeps parts of the published page from arriving.

import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { DIST } from "./lib.mjs";

export const LATE = "**/late-*.wasm";
export const DETAILS = "**/details-*.wasm";
export const TOOLS = "**/tools-*.wasm";

/** Holds the first request for a file until `letGo` is called, by default to let it pass. Further requests go through. */
export function withhold(file) {
  let decide = null;
  const decided = new Promise((resolve) => (decide = resolve));
  let asked = 0;
  const prepare = (page) =>
    page.route(file, async (route) => {
      asked += 1;
      // A synchronous request that is held would hang the page, and the test with it.
      if (asked > 1 || route.request().resourceType() === "xhr") return route.continue();
      return (await decided)(route);
    });
  return { prepare, letGo: (answer = (route) => route.continue()) => decide(answer), asked: () => asked };
}

/** The ranges of memory that a module's data section fills, as [start, end]. */
function readDataRanges(bytes) {
  const DATA_SECTION = 11;
  let at = 8;
  const readNumber = () => (bytes[at] < 128 ? bytes[at++] : bytes[at++] - 128 + 128 * readNumber());
  const skipSized = () => {
    const size = readNumber();
    at += size;
    return size;
  };
  while (readNumber() !== DATA_SECTION) skipSized();
  readNumber();
  return Array.from({ length: readNumber() }, () => {
    // A flag, `i32.const`, the address, and `end`.
    const [, , start] = Array.from({ length: 4 }, readNumber);
    return [start, start + skipSized()];
  });
}

/** Fills the data of later parts with garbage until they arrive. Code that reads it too early could take zeros for valid. */
export function poisonLaterData(target) {
  const later = readdirSync(DIST).filter((name) => /^(late|details|tools|measure)-\w+\.wasm$/.test(name));
  return target.addInitScript((ranges) => {
    const { Instance } = WebAssembly;
    WebAssembly.Instance = function (...values) {
      WebAssembly.Instance = Instance;
      const first = new Instance(...values);
      const memory = new Uint8Array(first.exports.memory.buffer);
      for (const [start, end] of ranges) memory.fill(0xa5, start, end);
      return first;
    };
  }, later.flatMap((name) => readDataRanges(readFileSync(join(DIST, name)))));
}
