// The command `grade`: finds the files of a class, and hands them to the grading that the page and the command line use too.

import { existsSync, readFileSync, readdirSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, extname, join, parse, relative, resolve, sep } from "node:path";
import { DecisionFile, Grader, WholeCourseGrader } from "../core.js";
import { DECISIONS, FOLDER, OUTLINE } from "./course.js";
import { findBuiltIn, isFile, readLesson } from "./lesson.js";
import { Mistake } from "./mistake.js";
import { isSameFile, isSameOutput, writeOutput } from "./output_file.js";

/** @typedef {{ assignment: string, only?: string[], address?: string, "assume-same"?: boolean, format?: string, out?: string, xlsx?: string }} GradeOptions */

const FILES_MAX = 5000;

/** @param {string} path */
const withSlashes = (path) => path.replaceAll(sep, "/");
/** @param {string} path */
const sizeOf = (path) => statSync(path, { throwIfNoEntry: false })?.size ?? 0;

/**
 * A line without the characters that steer a terminal. Students choose their own names.
 * @param {string} text
 */
const printable = (text) => text.replaceAll(/[^\P{Cc}\n\t]/gu, " ");

/**
 * The course's folder and the lesson's address in its site, if the lesson lies below an outline.
 * @param {string} file
 */
function findPlace(file) {
  const folder = realpathSync(dirname(file));
  for (let course = folder; ; course = dirname(course)) {
    if (existsSync(join(course, OUTLINE))) return { course, address: join(FOLDER, relative(course, folder), basename(file)) };
    if (course === dirname(course)) return undefined;
  }
}

/**
 * Adds the files below a folder. A link to a folder may lead in a circle, so it is not followed.
 * @param {string} folder
 * @param {string[]} files
 */
function walk(folder, files) {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    if (files.length > FILES_MAX) throw new Mistake(`${folder}: there are more than ${FILES_MAX} files. Grade them in parts.`);
    if (entry.isDirectory() && entry.name !== ".git") walk(join(folder, entry.name), files);
    else files.push(join(folder, entry.name));
  }
  return files;
}

/**
 * The files that the arguments name or contain, sorted by path, with the fields of `SubmittedFile` in crates/grading.
 * @param {string[]} paths
 */
function listFiles(paths) {
  const files = paths.flatMap((path) =>
    (path !== "-" && statSync(path).isDirectory() ? walk(path, []) : [path]).map((file) => ({
      file,
      argument: withSlashes(path),
      below: file === path ? null : withSlashes(relative(path, file)),
      wholePath: withSlashes(resolve(file)),
      size: sizeOf(file),
    })),
  );
  return files.toSorted((one, other) => (one.file < other.file ? -1 : 1));
}

/** @param {string} file */
function tryToRead(file) {
  try {
    return readFileSync(file === "-" ? 0 : file);
  } catch (error) {
    return /** @type {Error} */ (error).message;
  }
}

/**
 * The folder, if the assignment is a course's folder or outline. A folder without an outline may just have the name of a
 * built-in lesson.
 * @param {string} assignment
 */
function findCourseFolder(assignment) {
  if (!existsSync(assignment)) return undefined;
  if (!statSync(assignment).isDirectory()) return basename(assignment) === OUTLINE ? dirname(assignment) : undefined;
  return existsSync(join(assignment, OUTLINE)) || !findBuiltIn(assignment) ? assignment : undefined;
}

/**
 * @param {string} folder
 * @param {GradeOptions} options
 */
function readDecisions(folder, options) {
  const file = join(folder, DECISIONS);
  checkOutputs([file], options);
  return new DecisionFile(file, existsSync(file) ? readFileSync(file) : new Uint8Array(), options["assume-same"] === true);
}

/** @param {GradeOptions} options */
function createLessonGrader(options) {
  const { assignment, address, only } = options;
  if (only) throw new Mistake("--only chooses among a course's assignments. Give the course's folder as --assignment.");
  const file = isFile(assignment) ? resolve(assignment) : undefined;
  const place = file ? findPlace(file) : undefined;
  const decisions = readDecisions(place?.course ?? dirname(assignment), options);
  try {
    return new Grader(file ?? assignment, readLesson(assignment), address ?? place?.address, decisions);
  } catch (error) {
    throw typeof error === "string" ? new Mistake(`${assignment}: ${error}`) : error;
  }
}

/** @param {string} name */
function readBuiltIn(name) {
  const file = findBuiltIn(name);
  return file && readFileSync(file, "utf8");
}

/**
 * @param {ReturnType<typeof listFiles>} own The course's files.
 * @param {DecisionFile} decisions
 * @param {GradeOptions} options
 */
function createCourseGrader(own, decisions, { address, only = [] }) {
  if (address !== undefined) throw new Mistake("--address is for one lesson. A course knows its addresses.");
  // A shell completes a path from the current folder, which need not be the course's.
  const names = only.map((name) => (existsSync(name) && own.find(({ file }) => isSameFile(file, name))?.below) || name);
  return new WholeCourseGrader(own.map(({ below }) => below ?? ""), (at) => tryToRead(own[at].file), readBuiltIn, names, decisions);
}

/**
 * Refuses outputs that would replace an input, or each other.
 * @param {string[]} inputs
 * @param {GradeOptions} options
 */
function checkOutputs(inputs, { out, xlsx }) {
  if (out?.toLowerCase().endsWith(".xlsx")) throw new Mistake("--out writes text. For a workbook, use --xlsx.");
  if (out && xlsx && isSameOutput(out, xlsx)) throw new Mistake(`${out}: two results would be written there.`);
  for (const output of [out, xlsx]) {
    if (output && output !== "-" && inputs.some((path) => isSameFile(path, output))) throw new Mistake(`${output} would overwrite an input.`);
  }
}

/** @param {GradeOptions} options */
function chooseFormat({ format, out = "" }) {
  const extension = extname(out).slice(1).toLowerCase();
  return format ?? (["csv", "json"].includes(extension) ? extension : "table");
}

/**
 * Prints or saves the grades, and returns whether every file of progress got one.
 * @param {string[]} paths
 * @param {GradeOptions} options
 */
export function grade(paths, options) {
  const { assignment, out = "-", xlsx } = options;
  const files = listFiles(paths);
  const folder = findCourseFolder(assignment);
  const own = folder === undefined ? [] : listFiles([folder]);
  // A workbook, or a CSV file in the course's folder, is never graded, and may be the result of an earlier call.
  const graded = [...files, ...own.filter(({ file }) => !file.endsWith(".csv"))].map(({ file }) => file).filter((file) => !file.endsWith(".xlsx"));
  checkOutputs([assignment, ...paths, ...graded], options);
  try {
    const grader = folder === undefined ? createLessonGrader(options) : createCourseGrader(own, readDecisions(folder, options), options);
    grader.addFiles(JSON.stringify(files), (at) => tryToRead(files[at].file));
    const { text, warnings, isComplete } = grader.report(chooseFormat(options), parse(assignment).name);
    for (const warning of warnings) console.error(`wavetank: ${printable(warning)}`);
    if (!text) throw new Mistake("no .json file is there. Name the folder with the learners' files.");
    if (xlsx) writeOutput(xlsx, grader.workbook());
    if (xlsx === "-" && out === "-") process.stderr.write(process.stderr.isTTY ? printable(text) : text);
    else writeOutput(out, out === "-" && process.stdout.isTTY ? printable(text) : text);
    return isComplete;
  } catch (error) {
    throw typeof error === "string" ? new Mistake(error) : error;
  }
}
