// Checks the repository's JavaScript and shell scripts: node check.mjs lint|types|shell [ROOT]
//
// Every file is checked unless exempt.json names it. `legacy` is for files that predate these checks and may only shrink;
// `stored` is for the scripts in tests/stored, which never change.

import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync, statSync } from "node:fs";
import { join, resolve } from "node:path";

const HERE = import.meta.dirname;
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

/** The files that git tracks or would add, relative to the root. */
function listFiles() {
  const args = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  const files = execFileSync("git", args, { cwd: root, encoding: "utf8" }).split("\0");
  return files.filter((file) => statSync(join(root, file), { throwIfNoEntry: false })?.isFile());
}

/** @param {string} file */
const isJavaScript = (file) => /\.[cm]?[jt]sx?$/.test(file);

/** @param {string} file */
const isShell = (file) => /\.(ba)?sh$/.test(file) || /^#!.*\b(ba|da)?sh\b/.test(readFileSync(join(root, file), "latin1"));

/** @param {string} file */
const isServiceWorker = (file) => file.startsWith("static/offline/");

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
 * @param {string[]} libraries options that replace the globals of a page
 * @returns {string[]} the errors
 */
function tsc(files, exempt, libraries = []) {
  const options = [
    ["--allowJs", "--checkJs", "--strict", "--noEmit", "--skipLibCheck", "--pretty", "false"],
    ["--target", "es2023", "--module", "preserve", "--moduleDetection", "force"],
    ["--types", "node", "--typeRoots", join(HERE, "node_modules/@types")],
    libraries,
  ];
  const { passed, output } = run("typescript/bin/tsc", options.flat(), files);
  // tsc also reports on exempt files that a checked file imports. Further lines of an error are indented.
  const errors = output.split(/^(?=\S)/m);
  return passed ? [] : errors.filter((error) => !exempt.some((file) => error.startsWith(`${file}(`)));
}

/**
 * @param {string[]} files
 * @param {string[]} exempt
 */
function checkTypes(files, exempt) {
  const worker = files.filter(isServiceWorker);
  const errors = tsc(files.filter((file) => !isServiceWorker(file)), exempt);
  return worker.length === 0 ? errors : [...errors, ...tsc(worker, exempt, ["--lib", "es2023,webworker"])];
}

/**
 * @param {string[]} files
 * @returns {string[]} the report, or nothing if the files pass
 */
function shellcheck(files) {
  const program = process.env.SHELLCHECK ?? "shellcheck";
  const { error, status, stdout, stderr } = spawnSync(program, ["--format=gcc", "--external-sources", ...files], { cwd: root, encoding: "utf8" });
  if (error) fail(`${program} could not be run: ${error.message}`);
  return status === 0 ? [] : [stdout + stderr];
}

if (!["lint", "types", "shell"].includes(task)) fail("Usage: node check.mjs lint|types|shell [ROOT]");

/** @type {Record<string, string[]>} */
const groups = JSON.parse(readFileSync(join(root, EXEMPT), "utf8"));
const exempt = Object.values(groups).flat();
const all = listFiles();
const scripts = all.filter(task === "shell" ? isShell : isJavaScript);
const checked = scripts.filter((file) => !exempt.includes(file) && (task !== "types" || !file.startsWith("tests/")));

const problems = exempt.filter((file) => !all.includes(file)).map((file) => `${EXEMPT} names ${file}, which does not exist.\n`);
if (task === "lint") problems.push(...oxlint("rules.jsonc", checked), ...oxlint("rules-for-all.jsonc", scripts));
if (task === "types") problems.push(...checkTypes(checked, exempt));
if (task === "shell") problems.push(...shellcheck(checked));
if (problems.length > 0) fail(problems.join(""));
console.log(`${task}: ${checked.length} files passed.`);
