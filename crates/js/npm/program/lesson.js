// The commands `lesson check`, `list`, `export` and `par`.

import { existsSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { checkLesson, describeStates, findPar } from "../core.js";
import { Mistake } from "./mistake.js";
import { createProgressPrinter } from "./progress.js";
import { print, printLine } from "./terminal.js";
import { decode, tryDecode } from "./text.js";

/** The flags of `lesson par`, with the range of each. */
const LIMITS = { max: [0, 1_000_000], terms: [1, 1000], logs: [0, 1000], restarts: [0, 255], messages: [0, 255] };

/** @param {string} path */
export const isFile = (path) => existsSync(path) && !statSync(path).isDirectory();

/**
 * The file of the built-in lesson with that name, if there is one.
 * @param {string} name
 */
export function findBuiltIn(name) {
  if (!/^[\w@-]+$/.test(name)) return undefined;
  const file = join(import.meta.dirname, `../page/lessons/en/${name}.md`);
  return existsSync(file) ? file : undefined;
}

/**
 * The bytes of a lesson's file, or else of the built-in lesson with that name.
 * @param {string} name
 */
export function readLesson(name) {
  if (name === "-") return readFileSync(0);
  const file = isFile(name) ? name : findBuiltIn(name);
  if (file === undefined) throw new Mistake(`${name}: there is no such file, and no such built-in lesson. \`wavetank lesson list\` names them.`);
  return readFileSync(file);
}

export function listLessons() {
  /** @type {{ lesson: string, title: string, successor?: string }[]} */
  const rows = JSON.parse(readFileSync(new URL("../page/lessons/en/index.json", import.meta.url), "utf8"));
  const width = Math.max(...rows.map((row) => row.lesson.length));
  for (const row of rows) printLine(`${row.lesson.padEnd(width)}  ${row.title}${row.successor ? ` (earlier; see ${row.successor})` : ""}`);
}

/**
 * Prints a challenge's shortest solution, and returns the exit code.
 * @param {string} name
 * @param {Partial<Record<string, string | boolean | string[]>>} flags
 */
export function printPar(name, flags) {
  /** @type {Record<string, number>} */
  const limits = {};
  for (const [flag, [least, most]] of Object.entries(LIMITS).filter(([given]) => given in flags)) {
    limits[flag] = Number(flags[flag]);
    if (!/^\d+$/.test(String(flags[flag])) || limits[flag] < least || limits[flag] > most) {
      throw new Mistake(`--${flag} takes a whole number from ${least} to ${most}, not “${flags[flag]}”.`);
    }
  }

  const lesson = decode(name, readLesson(name));
  let found;
  try {
    found = findPar(lesson, JSON.stringify(limits));
  } catch (error) {
    throw new Mistake(`${name}: ${/** @type {Error} */ (error).message}`);
  }
  print(found.text ?? "Not found within these limits.\n");
  if (found.text) return 0;
  return found.isExhausted ? 1 : 3;
}

/**
 * Prints each lesson's key and flaws, and returns whether all are good. Then fails if any could not be read.
 * @param {string[]} names
 * @param {boolean} withStates
 */
export function checkLessons(names, withStates) {
  const unreadable = [];
  let areGood = true;
  for (const name of names) {
    let bytes;
    try {
      bytes = readLesson(name);
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      unreadable.push(error instanceof Mistake ? error.message : `${name}: ${error.message}`);
      continue;
    }

    const { flaws, warnings, key } = checkLesson(bytes, false, createProgressPrinter(name));
    print(key + (withStates ? describeStates(tryDecode(bytes) ?? "") : ""));
    for (const [line, sentence] of warnings) printLine(`${name}:${line}: warning: ${sentence}`);
    printLine(flaws.map(([line, sentence]) => `${name}:${line}: ${sentence}`).join("\n") || `${name}: good`);
    areGood &&= flaws.length === 0;
  }

  if (unreadable.length > 0) throw new Mistake(unreadable.join("\n"));
  return areGood;
}

/**
 * @param {string} name
 * @param {boolean} isAssignment
 */
export function exportLesson(name, isAssignment) {
  if (!isAssignment) {
    print(decode(name, readLesson(name)));
    return;
  }
  const { flaws, text } = checkLesson(readLesson(name), true, createProgressPrinter(name));
  if (flaws.length > 0) throw new Mistake(`${name}:${flaws[0][0]}: ${flaws[0][1]}`);
  print(text);
}
