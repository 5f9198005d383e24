// Checks the repository's JavaScript: node check.mjs lint|types [ROOT]
//
// Every file is checked unless exempt.json names it. `legacy` is for files that predate these checks and may only shrink;
// `frozen` is for clients of releases, which never change.

import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

const HERE = fileURLToPath(new URL(".", import.meta.url));
const EXEMPT = "tools/lint/exempt.json";
const [task, root = resolve(HERE, "../..")] = process.argv.slice(2);

/**
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  console.error(message);
  process.exit(1);
}

/** The scripts that git tracks or would add, relative to the root. */
function listScripts() {
  const args = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  const files = execFileSync("git", args, { cwd: root, encoding: "utf8" }).split("\0");
  return files.filter((file) => /\.[cm]?[jt]sx?$/.test(file) && existsSync(join(root, file)));
}

/**
 * Runs a program of node_modules through Node, which also works on Windows.
 * @param {string} program
 * @param {string[]} options
 * @param {string[]} files
 */
function run(program, options, files) {
  if (files.length === 0) fail(`${task}: no files to check in ${root}.`);
  const args = [join(HERE, "node_modules", program), ...options, ...files];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: "utf8", maxBuffer: Infinity });
  return { passed: status === 0, output: stdout + stderr };
}

/**
 * @param {string} config
 * @param {string[]} files
 * @returns {string[]} the report, or nothing if the files pass
 */
function oxlint(config, files) {
  const options = ["--config", join(HERE, config), "--deny-warnings", "--no-ignore", "--disable-nested-config", "--format=unix"];
  const { passed, output } = run("oxlint/bin/oxlint", options, files);
  return passed ? [] : [output];
}

/**
 * @param {string[]} files
 * @param {string[]} exempt
 * @returns {string[]} the errors
 */
function tsc(files, exempt) {
  const options = [
    ["--allowJs", "--checkJs", "--strict", "--noEmit", "--skipLibCheck", "--pretty", "false"],
    ["--target", "es2023", "--module", "preserve", "--moduleDetection", "force"],
    ["--types", "node", "--typeRoots", join(HERE, "node_modules/@types")],
  ];
  const { passed, output } = run("typescript/bin/tsc", options.flat(), files);
  // tsc also reports on exempt files that a checked file imports. Further lines of an error are indented.
  const errors = output.split(/^(?=\S)/m);
  return passed ? [] : errors.filter((error) => !exempt.some((file) => error.startsWith(`${file}(`)));
}

if (task !== "lint" && task !== "types") fail("Usage: node check.mjs lint|types [ROOT]");

/** @type {Record<string, string[]>} */
const groups = JSON.parse(readFileSync(join(root, EXEMPT), "utf8"));
const exempt = Object.values(groups).flat();
const scripts = listScripts();
const checked = scripts.filter((file) => !exempt.includes(file) && (task === "lint" || !file.startsWith("tests/")));

const problems = [
  ...exempt.filter((file) => !scripts.includes(file)).map((file) => `${EXEMPT} names ${file}, which does not exist.\n`),
  ...(task === "lint" ? [...oxlint("rules.jsonc", checked), ...oxlint("rules-for-all.jsonc", scripts)] : tsc(checked, exempt)),
];
if (problems.length > 0) fail(problems.join(""));
console.log(`${task}: ${checked.length} files passed.`);
