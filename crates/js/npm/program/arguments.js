// Parses the command line, and says what is wrong with it.

import { globSync } from "node:fs";
import { parseArgs } from "node:util";
import { Mistake } from "./mistake.js";

export const USAGE = `Usage:
  wavetank [--port N]
      Serve the page on 127.0.0.1, at port 8080 or else a free one
  wavetank serve DIR [--port N]
      Preview the course in DIR, with each change that you save
  wavetank course DIR [-o|--out SITE]
      Check the lessons in DIR, and make a site of them in SITE (default: site)
  wavetank serve SITE [--port N]
      Serve such a site
  wavetank run FILE [--servers N] [--seed N] [--preset NAME] [--json]
           [-o|--out FILE]
      Play a file of commands, and tell what happens
  wavetank lesson check FILE… [--states]
      Check lessons in the simulator, and print their keys
  wavetank lesson list
      List the built-in lessons
  wavetank lesson par FILE [--max N] [--terms N] [--logs N] [--restarts N]
           [--messages N]
      Find the fewest moves that solve a challenge
  wavetank lesson export FILE [--no-solutions]
      Print a lesson, or the students' copy
  wavetank grade FILE… --assignment LESSON [--only NAME]… [--address ADDRESS]
           [--format table|csv|json|canvas|moodle] [-o|--out FILE] [--xlsx FILE]
           [--assume-same]
      Grade files, folders or a zip against a lesson, or a course's folder;
      --only names the course's assignment that they are for, by file or title;
      --assume-same counts each changed question as the one that it replaces
  wavetank help TOPIC
      Print a page of the manual
  wavetank --version

To begin, read \`npx wavetank help first-lesson\` or
\`npx wavetank help first-course\`.

Other commands, such as test and open, belong to the native program of the same
name: see \`npx wavetank help command-line\`.

Exit codes: 0 success, 1 a lesson has flaws, a file got no mark, or a property
or an expectation of a script failed, 2 wrong usage or a file that can't be read
or written, 3 a search reached its limit.`;

const OPTIONS = /** @type {const} */ ({
  port: { type: "string" },
  out: { type: "string", short: "o" },
  assignment: { type: "string" },
  only: { type: "string", multiple: true },
  address: { type: "string" },
  "assume-same": { type: "boolean" },
  format: { type: "string" },
  xlsx: { type: "string" },
  "no-solutions": { type: "boolean" },
  states: { type: "boolean" },
  max: { type: "string" },
  terms: { type: "string" },
  logs: { type: "string" },
  restarts: { type: "string" },
  messages: { type: "string" },
  servers: { type: "string" },
  seed: { type: "string" },
  preset: { type: "string" },
  json: { type: "boolean" },
  help: { type: "boolean", short: "h" },
  version: { type: "boolean", short: "V" },
});

/** Each command's options, the path that it can't do without, and how many paths it takes. */
const COMMANDS = new Map([
  ["serve", { options: ["port"], pathsMax: 1 }],
  ["course", { options: ["out"], needs: "DIR", pathsMax: 1 }],
  ["run", { options: ["servers", "seed", "preset", "json", "out"], needs: "FILE", pathsMax: 1 }],
  ["lesson check", { options: ["states"], needs: "FILE", pathsMax: Infinity }],
  ["lesson list", { options: [], pathsMax: 0 }],
  ["lesson par", { options: ["max", "terms", "logs", "restarts", "messages"], needs: "FILE", pathsMax: 1 }],
  ["lesson export", { options: ["no-solutions"], needs: "FILE", pathsMax: 1 }],
  ["grade", { options: ["assignment", "only", "address", "assume-same", "format", "out", "xlsx"], needs: "FILE", pathsMax: Infinity }],
]);

/** @param {string} why */
export const usageError = (why) => new Mistake(`${why}.\n\nFor more information, try \`npx wavetank --help\`.`);

/** @param {string[]} args */
export function parseOptions(args) {
  try {
    // Node would take the sign in `-o=FILE` for a part of the name.
    return parseArgs({ args: args.map((word) => word.replace(/^-o=/, "--out=")), allowPositionals: true, options: OPTIONS });
  } catch (error) {
    throw usageError(/** @type {Error} */ (error).message.split(/\.\s/)[0]);
  }
}

/**
 * The shells of Windows leave `*` and `?` to the program. A pattern without matches stays as it is, so that the error names it.
 * @param {string} argument
 */
function expandPattern(argument) {
  if (process.platform !== "win32" || !/[*?]/.test(argument)) return [argument];
  // Unless its brackets are escaped, `*(1).json` doesn't find a second download, and `week [1]\*.md` finds nothing.
  const matches = globSync(argument.replaceAll(/[[(]/g, "[$&]")).toSorted();
  return matches.length > 0 ? matches : [argument];
}

/**
 * Returns the command and its paths. Fails unless it takes those paths and options.
 * @param {ReturnType<typeof parseOptions>} parsed
 */
export function parseCommand({ positionals, values }) {
  const length = positionals[0] === "lesson" ? 2 : 1;
  const command = positionals.length > 0 ? positionals.slice(0, length).join(" ") : "serve";
  if (command === "lesson") throw usageError("`lesson` needs a command: check, list, par or export");
  const syntax = COMMANDS.get(command);
  if (!syntax) throw new Mistake(`\`${command}\` is no command of this program.\n\n${USAGE}`);

  const unknown = Object.keys(values).find((option) => !syntax.options.includes(option));
  if (unknown) throw usageError(`\`${command}\` has no option --${unknown}`);

  const paths = positionals.slice(length).flatMap(expandPattern);
  if (syntax.needs && paths.length === 0) throw usageError(`\`${command}\` needs a ${syntax.needs}`);
  if (paths.length > syntax.pathsMax) throw usageError(`\`${paths[syntax.pathsMax]}\` is one argument too many for \`${command}\``);
  return { command, paths };
}
