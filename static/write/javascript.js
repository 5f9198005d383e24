// The JavaScript runtime: loads a learner's server.mjs as a module, with the same kit as the command line.

import { addPrinted, createGuest, describeError, IO, simulateEnvironment, takePrinted } from "../../crates/guest/kits/wavetank.mjs";
import { moduleUrl } from "./modules.js";
import { addTracing } from "./twin.js";
import { format } from "./util.js";

/** @import { ServerClass } from "../../crates/guest/kits/wavetank.mjs" */

const FILE = "server.mjs";
const KIT = "./wavetank.mjs";
/** What the learner's file imports in place of the kit. */
const KIT_MODULE = "export let run, IO; export default (kit) => ({ run, IO } = kit);";
/** An import or re-export, as the text before its specifier and the specifier. */
const IMPORT = /((?:^|;)[ \t]*(?:import|(?:import|export)\b[^;"'`]*?\bfrom)\s*["']|\bimport\s*\(\s*["'])([^"'\n]*)/gm;

// The worker removes this global before the learner's code runs.
const { reportError } = globalThis;

/**
 * @param {string} tracerScript
 * @returns {Promise<(source: string) => Promise<(line: string) => string>>}
 */
export async function prepare(tracerScript) {
  /** @type {ServerClass | undefined} */
  let Server;
  const run = (/** @type {ServerClass} */ value) => {
    if (typeof value !== "function") throw new TypeError("run needs the class itself: run(Server).");
    Server ??= value;
  };
  const kitUrl = moduleUrl(KIT_MODULE);
  (await import(kitUrl)).default({ run, IO });
  captureConsole();
  simulateEnvironment();

  return async (source) => {
    const url = moduleUrl(source.replace(IMPORT, (all, before, name) => (name === KIT ? before + kitUrl : all)));
    const locate = (/** @type {Error} */ error) => listFrames(error, url);
    try {
      await import(url);
    } catch (error) {
      const { text, line } = findOtherImport(error, source, url) ?? describeError(error, locate);
      const printed = (takePrinted() ?? "").split("\n").filter(Boolean).map((it) => `| ${it}`);
      throw Object.assign(new Error([text.replaceAll(kitUrl, KIT), ...printed].join("\n")), { serverLine: line ?? syntaxErrorLine(error, url) });
    }
    if (!Server) throw new Error("The file must end with run(Server).");
    return addTracing(createGuest(Server, locate), FILE, source, tracerScript);
  };
}

/** Sends what is logged to `printed`, and nothing to the browser's console. */
function captureConsole() {
  const print = (/** @type {unknown[]} */ ...values) => addPrinted(`${format(...values)}\n`);
  for (const name of Object.keys(console)) {
    Reflect.set(console, name, ["log", "info", "debug", "warn", "error", "dir", "table", "trace"].includes(name) ? print : () => {});
  }
}

/**
 * Lists the frames in the learner's file, as this browser words them.
 * @param {Error} error
 * @param {string} url
 */
function listFrames(error, url) {
  const frames = String(error.stack).split("\n").map((text) => ({
    file: FILE,
    line: Number.parseInt(text.split(`${url}:`)[1], 10),
    text: text.replace(url, FILE),
  }));
  return frames.filter(({ line }) => line > 0);
}

/**
 * A syntax error has no stack, and Chromium gives its line only to an error event.
 * @param {unknown} error
 * @param {string} url
 */
function syntaxErrorLine(error, url) {
  let line;
  const listener = (/** @type {ErrorEvent} */ event) => {
    event.preventDefault();
    if (event.filename === url) line = event.lineno;
  };
  addEventListener("error", listener, { once: true });
  reportError(error);
  return line;
}

/**
 * Explains an import that failed. Browsers throw a TypeError from no line of the file, which may not name the module.
 * @param {unknown} error
 * @param {string} source
 * @param {string} url
 */
function findOtherImport(error, source, url) {
  if (!(error instanceof TypeError) || listFrames(error, url).length > 0) return undefined;
  const match = [...source.matchAll(IMPORT)].find(([, , name]) => name !== KIT);
  if (!match) return undefined;
  const line = source.slice(0, match.index + match[1].length).split("\n").length;
  return { text: `In the page, a server can import only "${KIT}", not "${match[2]}".`, line };
}
