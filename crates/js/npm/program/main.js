#!/usr/bin/env node
// The program `wavetank` of the npm package: it serves the page, makes a teacher's course into a site, and grades a class.

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { listTopics, renderTopic } from "./help.js";
import { Mistake } from "./mistake.js";
import { serve } from "./serve.js";

const USAGE = `Usage:
  wavetank [--port N]                serve the page on 127.0.0.1
  wavetank serve DIR [--port N]      preview the course in DIR, with each change that you save
  wavetank course DIR [--out SITE]   check the lessons in DIR, and make a site of them in SITE (default: site)
  wavetank serve SITE [--port N]     serve such a site on 127.0.0.1
  wavetank lesson check FILE… [--states]
                                     check lessons in the simulator, and print their keys
  wavetank lesson list               list the built-in lessons
  wavetank lesson par FILE [--max N] [--terms N] [--logs N] [--restarts N] [--messages N]
                                     find the fewest moves that solve a challenge
  wavetank lesson export FILE [--no-solutions]
                                     print a lesson, or the students' copy
  wavetank grade FILE… --assignment LESSON [--only NAME]… [--address ADDRESS]
      [--format table|csv|json|canvas|moodle] [--out FILE] [--xlsx FILE]
                                     grade files, folders or a zip against a lesson, or a course's folder;
                                     --only names the course's assignment that they are for, by file or title
  wavetank help TOPIC                print a page of the manual
  wavetank --version

The default port is 8080, or a free one if that is taken.
To begin, read \`npx wavetank help first-lesson\` or \`npx wavetank help first-course\`.
Other commands, such as test and open, belong to the native program of the same name: see \`npx wavetank help command-line\`.
Exit codes: 0 success, 1 a lesson has flaws or a file got no mark, 2 wrong usage or a file that can't be read or written,
3 a search reached its limit.`;

const PAGE = fileURLToPath(new URL("../page", import.meta.url));

/** @param {string[]} args */
function parse(args) {
  try {
    return parseArgs({
      args,
      allowPositionals: true,
      options: {
        port: { type: "string" },
        out: { type: "string" },
        assignment: { type: "string" },
        only: { type: "string", multiple: true },
        address: { type: "string" },
        format: { type: "string" },
        xlsx: { type: "string" },
        "no-solutions": { type: "boolean" },
        states: { type: "boolean" },
        max: { type: "string" },
        terms: { type: "string" },
        logs: { type: "string" },
        restarts: { type: "string" },
        messages: { type: "string" },
        help: { type: "boolean", short: "h" },
        version: { type: "boolean" },
      },
    });
  } catch (error) {
    throw new Mistake(`${/** @type {Error} */ (error).message.split(". ")[0]}.\n\n${USAGE}`);
  }
}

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
  if (linked.length > 0) console.log(`Published since they are linked: ${linked.join(", ")}.`);
  if (withSolutions.length > 0) console.log(`Published with their solutions: ${withSolutions.join(", ")}.`);
  console.log(`${summary} The site is in ${out}. Look at it with: npx wavetank serve ${out}`);
}

/** @param {string} name A command, or a page of the manual. */
function help(name = "help") {
  const usage = `${USAGE}\n\nThe topics are ${listTopics()}.`;
  // This is the name of both.
  if (name === "course") return `${usage}\n\nThe manual has a page of the same name:\n\n${renderTopic(name)}`;
  if (["serve", "lesson", "grade", "help"].includes(name)) return usage;

  const page = renderTopic(name);
  // In released versions, `help` succeeds with any name.
  if (page === undefined) console.error(`wavetank: there is no command or topic ‘${name}’.`);
  return page ?? usage;
}

/** @param {string[]} args */
async function main(args) {
  const { values, positionals } = parse(args);
  const [command = "serve", folder, ...rest] = positionals;
  const { assignment } = values;
  /** @param {string[]} allowed */
  const hasOnly = (...allowed) => Object.keys(values).every((option) => allowed.includes(option));
  if (values.help || command === "help") {
    console.log(help(command === "help" ? folder : undefined));
  } else if (values.version) {
    console.log(`wavetank ${JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8")).version}`);
  } else if (command === "serve" && rest.length === 0 && hasOnly("port")) {
    console.log(`Wavetank is at ${await serve(folder ?? PAGE, PAGE, values.port)} until Ctrl-C.`);
  } else if (command === "course" && folder !== undefined && rest.length === 0 && hasOnly("out")) {
    await course(folder, values.out ?? "site");
  } else if (command === "lesson" && folder === "check" && rest.length > 0 && hasOnly("states")) {
    const { checkLessons } = await import("./lesson.js");
    process.exitCode = checkLessons(rest, values.states === true) ? 0 : 1;
  } else if (command === "lesson" && folder === "list" && rest.length === 0 && hasOnly()) {
    const { listLessons } = await import("./lesson.js");
    listLessons();
  } else if (command === "lesson" && folder === "par" && rest.length === 1 && hasOnly("max", "terms", "logs", "restarts", "messages")) {
    const { printPar } = await import("./lesson.js");
    process.exitCode = printPar(rest[0], values);
  } else if (command === "lesson" && folder === "export" && rest.length === 1 && hasOnly("no-solutions")) {
    const { exportLesson } = await import("./lesson.js");
    exportLesson(rest[0], values["no-solutions"] === true);
  } else if (command === "grade" && folder !== undefined && assignment !== undefined && hasOnly("assignment", "only", "address", "format", "out", "xlsx")) {
    const { grade } = await import("./grade.js");
    process.exitCode = grade([folder, ...rest], { ...values, assignment }) ? 0 : 1;
  } else {
    throw new Mistake(`\`${args.join(" ")}\` is no command of this program.\n\n${USAGE}`);
  }
}

try {
  await main(process.argv.slice(2));
} catch (error) {
  // An error of the system names its file and its cause. Any other is a bug, and keeps its stack.
  if (!(error instanceof Mistake || (error instanceof Error && "syscall" in error))) throw error;
  console.error(`error: ${error.message}`);
  process.exitCode = 2;
}
