#!/usr/bin/env node
// The program `wavetank` of the npm package: it serves the page, plays a script, makes a teacher's course into a site, and grades a class.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";
import { USAGE, parseCommand, parseOptions, usageError } from "./arguments.js";
import { listTopics, renderTopic, wrap } from "./help.js";
import { Mistake } from "./mistake.js";
import { handleStreamErrors, printLine, reportError } from "./terminal.js";

const PAGE = join(import.meta.dirname, "../page");

/** How much a function of the simulator runs before V8 optimises it. With the default, a short command takes twice as long. */
const TIERING_BUDGET = 200_000_000;

/**
 * @param {string} folder
 * @param {string} out
 */
async function course(folder, out) {
  // Serving needs no simulator, so that is loaded only here.
  const { makeSite } = await import("./site.js");
  const { flaws, notes, summary, withSolutions, linked } = makeSite(folder, PAGE, out);
  for (const line of [...notes, ...flaws]) console.error(line);
  if (flaws.length > 0) {
    console.error(`wavetank: nothing was written to ${out}.`);
    process.exitCode = 1;
    return;
  }
  if (linked.length > 0) printLine(`Published since they are linked: ${linked.join(", ")}.`);
  if (withSolutions.length > 0) printLine(`Published with their solutions: ${withSolutions.join(", ")}.`);
  printLine(`${summary} The site is in ${out}. Look at it with: npx wavetank serve ${out}`);
}

/** @param {string} name A command, or a page of the manual. */
function help(name = "help") {
  const topics = wrap(`The topics are ${listTopics()}.`);
  const usage = `${USAGE}\n\n${topics}`;
  // This is the name of both.
  if (name === "course") return `${usage}\n\nThe manual has a page of the same name:\n\n${renderTopic(name)}`;
  if (["serve", "run", "lesson", "grade", "help"].includes(name)) return usage;

  const page = renderTopic(name);
  if (page === undefined) throw new Mistake(`there is no command or topic ‘${name}’.\n\n${topics}`);
  return page;
}

/**
 * @param {ReturnType<typeof parseCommand>} parsed
 * @param {ReturnType<typeof parseOptions>["values"]} values
 */
async function run({ command, paths }, values) {
  if (command === "serve") {
    const { serve } = await import("./serve.js");
    printLine(`Wavetank is at ${await serve(paths[0] ?? PAGE, PAGE, values.port)} until Ctrl-C.`);
  } else if (command === "course") {
    await course(paths[0], values.out ?? "site");
  } else if (command === "run") {
    const { runScript } = await import("./run.js");
    process.exitCode = runScript(paths[0], values) ? 0 : 1;
  } else if (command === "grade") {
    const { assignment } = values;
    if (assignment === undefined) throw usageError("`grade` needs --assignment, with a lesson or a course's folder");
    const { grade } = await import("./grade.js");
    process.exitCode = grade(paths, { ...values, assignment }) ? 0 : 1;
  } else {
    const { checkLessons, exportLesson, listLessons, printPar } = await import("./lesson.js");
    if (command === "lesson check") process.exitCode = checkLessons(paths, values.states === true) ? 0 : 1;
    if (command === "lesson list") listLessons();
    if (command === "lesson par") process.exitCode = printPar(paths[0], values);
    if (command === "lesson export") exportLesson(paths[0], values["no-solutions"] === true);
  }
}

/** @param {string[]} args */
async function main(args) {
  const parsed = parseOptions(args);
  const [first, topic] = parsed.positionals;
  if (parsed.values.help || first === "help") {
    printLine(help(first === "help" ? topic : undefined));
  } else if (parsed.values.version) {
    printLine(`wavetank ${JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8")).version}`);
  } else {
    await run(parseCommand(parsed), parsed.values);
  }
}

handleStreamErrors();
// Bun has no V8.
if (!process.versions.bun) setFlagsFromString(`--wasm-tiering-budget=${TIERING_BUDGET}`);
try {
  await main(process.argv.slice(2));
} catch (error) {
  // An error of the system names its file and its cause. Any other is a bug, and keeps its stack.
  if (!(error instanceof Mistake || (error instanceof Error && "syscall" in error))) throw error;
  reportError(error);
}
