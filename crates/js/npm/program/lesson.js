// The commands `lesson check` and `lesson export`.

import { existsSync, readFileSync, statSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { checkLesson } from "../core.js";
import { Mistake } from "./mistake.js";
import { createProgressPrinter } from "./progress.js";
// It loads the simulator.
// oxlint-disable-next-line import/no-unassigned-import
import "../node.js";

/** @param {string} path */
export const isFile = (path) => existsSync(path) && !statSync(path).isDirectory();

/**
 * The file of the built-in lesson with that name, if there is one.
 * @param {string} name
 */
export function findBuiltIn(name) {
  if (!/^[\w-]+$/.test(name)) return undefined;
  const file = fileURLToPath(new URL(`../page/lessons/en/${name}.md`, import.meta.url));
  return existsSync(file) ? file : undefined;
}

/**
 * The bytes of a lesson's file, or else of the built-in lesson with that name.
 * @param {string} name
 */
export function readLesson(name) {
  const file = isFile(name) ? name : findBuiltIn(name);
  if (file === undefined) throw new Mistake(`${name}: there is no such file, and no such built-in lesson.`);
  return readFileSync(file);
}

/**
 * Prints each lesson's flaws, and returns whether all are good. Then fails if any could not be read.
 * @param {string[]} names
 */
export function checkLessons(names) {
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

    const { flaws, warnings } = checkLesson(bytes, false, createProgressPrinter(name));
    for (const [line, sentence] of warnings) console.log(`${name}:${line}: warning: ${sentence}`);
    console.log(flaws.map(([line, sentence]) => `${name}:${line}: ${sentence}`).join("\n") || `${name}: good`);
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
  const { flaws, text } = checkLesson(readLesson(name), isAssignment, createProgressPrinter(name));
  if (flaws.length > 0) throw new Mistake(`${name}:${flaws[0][0]}: ${flaws[0][1]}`);
  process.stdout.write(text);
}
