// Standard output and standard error, which may be closed or full.

import { fstatSync, writeFileSync } from "node:fs";
import { hasCode, writeError } from "./mistake.js";

/** @param {Error} error */
export function reportError(error) {
  console.error(`error: ${error.message}`);
  process.exitCode = 2;
}

/** A closed pipe is no error, so that the command keeps its exit code. */
export function handleStreamErrors() {
  process.stdout.on("error", (error) => {
    if (hasCode(error, "EPIPE", "EOF")) return;
    reportError(writeError("standard output", error));
    process.exit();
  });
  // There is nowhere left to report this one.
  process.stderr.on("error", () => {});
}

/** @param {string | Uint8Array} content */
export function print(content) {
  try {
    // Node's stream takes no notice if only a part fits into a file.
    if (fstatSync(process.stdout.fd).isFile()) writeFileSync(process.stdout.fd, content);
    else process.stdout.write(content);
  } catch (error) {
    throw writeError("standard output", error);
  }
}

/** @param {string} line */
export const printLine = (line) => print(`${line}\n`);
