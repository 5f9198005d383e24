// Reads a teacher's folder, checks all that its course names, and says what is to be published.

import { basename, join, posix, resolve } from "node:path";
import { deflateSync } from "node:zlib";
import { DecisionFile, checkExperiment, checkLesson, readLink, readOutline, readProse, readScript } from "../core.js";
import { Simulation } from "../node.js";
import { Attachments, hasSolutions } from "./attachments.js";
import { Mistake } from "./mistake.js";
import { createProgressPrinter } from "./progress.js";
import { findLessonLine, isReading, withoutComments } from "./readings.js";
import { COURSE_BYTES_MAX, decode, tryDecode } from "./text.js";

/**
 * @typedef {import("../core.js").OutlineItem} OutlineItem
 * @typedef {OutlineItem | (Omit<OutlineItem, "kind"> & { kind: "reading" })} Item
 * @typedef {{ lesson: string, title: string, minutes: number, par?: number | null, file?: string, original?: string, decisions?: string, href?: string }} Row
 * @typedef {(language: string) => Row} Rows An item's row in the map of each language. The page replaces an empty title.
 */

/** Where the teacher's files are in the site. */
export const FOLDER = "course";
export const OUTLINE = "course.md";
export const DECISIONS = "grading-decisions.txt";
const PICTURE = /\.(png|jpe?g|gif|webp|svg)$/i;
const LESSON = /\.md$/;
const ALL_STAGES = "1-7";
const IDLE_MARKER = "This marker has no effect here. Put “(assignment)” at the end of each lesson's own line, as in “- week1.md (assignment)”.";
const GUESSED_MARKER = "This is taken to mark an assignment, whose solutions are kept back. Write “(assignment)” at the end of each lesson's own line, and other words apart from it.";
const DOUBTFUL_ITEM = "This bullet is shown as text, since it is not the name of a file or a lesson. To put words after an item, write it as a link: “- [Notes](notes.md), part 1”.";
const UNREADABLE_TEXT = "This file can't be read as text, so it is published as it is. If it is a script, save it as UTF-8.";

/**
 * @param {string} path
 * @param {Buffer} bytes
 * @param {boolean} isAssignment
 */
export const checkFile = (path, bytes, isAssignment) => checkLesson(bytes, isAssignment, createProgressPrinter(path));

/**
 * `week5.zh.md` for `week5.md`.
 * @param {string} path
 * @param {string} language
 */
const translate = (path, language) => path.replace(LESSON, `.${language}.md`);

/** @param {string} text */
const packRun = (text) => `w1.${deflateSync(text).toString("base64url")}`;

/**
 * The page's own lessons, by language.
 * @param {import("./site_folder.js").Files} page
 * @returns {Map<string, Row[]>}
 */
function readBuiltIn(page) {
  const indexes = [...page].filter(([path]) => /^lessons\/[^/]+\/index\.json$/.test(path));
  return new Map(indexes.map(([path, content]) => [path.split("/")[1], JSON.parse(String(content))]));
}

export class Course {
  /** @type {string[]} What has to be mended, as `file:line: sentence`. */
  flaws = [];
  /** @type {string[]} */
  notes = [];
  /** @type {Map<string, string | Buffer>} The lessons, pictures and runs to publish, by their paths in the teacher's folder. */
  files = new Map();
  /** @type {string[]} The teacher's lessons that are published with keys or solutions, apart from returned ones. */
  withSolutions = [];
  /** @type {Map<string, string>} The teacher's own text of each lesson that is graded, by its original's path. */
  graded = new Map();
  #folder;
  #page;
  #builtIn;
  #checkFile;
  /** @type {Item[]} */
  #items;

  /**
   * @param {import("./course_folder.js").CourseFolder} folder
   * @param {import("./site_folder.js").Files} page The built page.
   * @param {typeof checkFile} check
   */
  constructor(folder, page, check = checkFile) {
    this.#folder = folder;
    this.#page = page;
    this.#builtIn = readBuiltIn(page);
    this.#checkFile = check;
    this.languages = [...this.#builtIn.keys()];
    this.attachments = new Attachments(folder);
    this.decisions = this.#readDecisions();

    const outline = this.#readOutline();
    this.#items = outline.items.map((item) => (this.#isReading(item) ? { ...item, kind: "reading" } : item));
    this.title = outline.title || basename(resolve(folder.root));
    this.about = outline.about?.text ?? "";
    this.headings = outline.headings;
    this.texts = outline.texts;
    for (const line of outline.idleMarkers) this.#flaw(OUTLINE, line, IDLE_MARKER);
    for (const line of outline.guessedMarkers) this.#warn(OUTLINE, line, GUESSED_MARKER);
    for (const line of outline.doubtfulMarkers) this.#warn(OUTLINE, line, IDLE_MARKER);
    for (const line of outline.doubtfulItems) this.#warn(OUTLINE, line, DOUBTFUL_ITEM);
    for (const { line, text } of outline.about ? [outline.about, ...outline.texts] : outline.texts) this.#checkText(OUTLINE, line, text);
    for (const { line, note } of outline.items) this.#checkText(OUTLINE, line, note ?? "");

    this.entries = this.#items.flatMap((item) => {
      const isRepeated = item.kind !== "link" && item.kind !== "reading" && this.#items.find((other) => this.#isSame(other.target, item.target)) !== item;
      const rows = isRepeated ? this.#refuse(item, `${item.target} is listed twice.`) : this.#take(item);
      return rows ? [{ item, rows }] : [];
    });
    if (outline.items.length === 0) this.#flaw(OUTLINE, 1, "The course has no lessons. List them in lines such as “- week1.md”.");
    this.#noteLeftOut();
    this.#noteNamesakes();
  }

  #readDecisions() {
    const bytes = this.#folder.has(DECISIONS) ? this.#folder.read(DECISIONS) : new Uint8Array();
    try {
      return new DecisionFile(join(this.#folder.root, DECISIONS), bytes, false);
    } catch (error) {
      throw typeof error === "string" ? new Mistake(error) : error;
    }
  }

  /** @returns {import("../core.js").Outline} */
  #readOutline() {
    if (this.#folder.has(OUTLINE)) return readOutline(this.#text(OUTLINE), (name) => this.#exists(name));
    // Without its outline, a course would publish every file with its solutions.
    const misnamed = this.#folder.list("").find((name) => name !== OUTLINE && /^course\.(md|markdown|txt)\b(?!~)/i.test(name));
    if (misnamed) throw new Mistake(`rename ${join(this.#folder.root, misnamed)} to ${OUTLINE}.`);
    return { ...readOutline("", () => false), items: this.#everything() };
  }

  /**
   * Whether a name is that of a file, a folder of web pages, or a built-in lesson.
   * @param {string} name
   */
  #exists(name) {
    if (LESSON.test(name)) return this.#listTranslations(name).length > 0;
    return this.#folder.has(name.endsWith("/") ? `${name}index.html` : name) || this.#findBuiltIn(name, "en") !== undefined;
  }

  /**
   * @param {string} name
   * @param {string} language
   */
  #findBuiltIn(name, language) {
    return this.#builtIn.get(language)?.find((row) => row.lesson === name);
  }

  /**
   * The files of a lesson or a reading, in all languages.
   * @param {string} target
   */
  #listTranslations(target) {
    const plain = this.#plain(target);
    return [plain, ...this.languages.map((language) => translate(plain, language))].filter((path) => this.#folder.has(path));
  }

  /**
   * Only an outline can ask for a reading.
   * @param {OutlineItem} item
   */
  #isReading({ kind, target, isAssignment }) {
    if (kind !== "lesson" || isAssignment || !this.#folder.has(OUTLINE)) return false;
    const files = this.#listTranslations(target).map((path) => this.#folder.read(path));
    return files.length > 0 && files.every(isReading);
  }

  #noteLeftOut() {
    for (const { target } of this.#everything()) {
      const isUsed = this.files.has(target) || this.#items.some((item) => this.#isSame(item.target, target));
      if (!isUsed) this.notes.push(`${join(this.#folder.root, target)}: left out, since ${OUTLINE} does not list it.`);
    }
    for (const path of this.attachments.files.keys()) {
      const missing = this.attachments.listResources(path).filter((file) => !this.files.has(file) && !this.attachments.files.has(file));
      if (missing.length === 0) continue;
      this.#warn(path, 1, `It uses files that are not published: ${missing.join(", ")}. Make it the index.html of a folder that has them, and link to that folder.`);
    }
  }

  /** A file that is dropped onto the page has no folder, so grading has to ask which of these it is. */
  #noteNamesakes() {
    const lessons = this.entries.filter(({ item }) => item.kind === "lesson").map(({ item }) => item.target);
    for (const lesson of lessons) {
      const first = lessons.find((other) => this.#isSame(basename(other), basename(lesson)));
      if (first !== lesson) this.notes.push(`${join(this.#folder.root, lesson)} has the name of ${first}. When you grade it, keep it in its folder, or give its address.`);
    }
  }

  /**
   * Whether two paths name one lesson, in whatever language and Unicode form.
   * @param {string} one
   * @param {string} other
   */
  #isSame(one, other) {
    return this.#plain(one).normalize() === this.#plain(other).normalize();
  }

  /**
   * The folder's lessons and runs, in the order of their names.
   * @returns {OutlineItem[]}
   */
  #everything() {
    const names = this.#folder.list("").filter((name) => /^[^.].*\.(md|wavetank\.json)$/.test(name) && !/^(course|readme|license)\.md$/i.test(name));
    const targets = [...new Set(names.map((name) => this.#plain(name)))].toSorted((one, other) => one.localeCompare(other, "en", { numeric: true }));
    return targets.map((target) => ({ line: 1, target, kind: LESSON.test(target) ? "lesson" : "run", title: null, note: null, chapter: "", isAssignment: false, isReturned: false }));
  }

  /**
   * `week5.md` for `week5.zh.md`.
   * @param {string} path
   */
  #plain(path) {
    return path.replace(/\.(\w+)\.md$/, (ending, language) => (this.#builtIn.has(language) ? ".md" : ending));
  }

  /** @param {string} path */
  #text(path) {
    return decode(join(this.#folder.root, path), this.#folder.read(path), COURSE_BYTES_MAX);
  }

  /**
   * @param {string} path
   * @param {number} line
   * @param {string} sentence
   */
  #flaw(path, line, sentence) {
    this.flaws.push(`${join(this.#folder.root, path)}:${line}: ${sentence}`);
  }

  /**
   * @param {string} path
   * @param {number} line
   * @param {string} sentence
   */
  #warn(path, line, sentence) {
    this.notes.push(`${join(this.#folder.root, path)}:${line}: warning: ${sentence}`);
  }

  /**
   * @param {Item} item
   * @param {string} sentence
   * @returns {Rows | undefined}
   */
  #refuse(item, sentence) {
    this.#flaw(OUTLINE, item.line, sentence);
    return undefined;
  }

  /**
   * @param {Item} item
   * @returns {Rows | undefined}
   */
  #take(item) {
    if (item.kind === "invalid") return this.#refuse(item, item.why);
    if (item.kind === "lesson") return this.#lesson(item);
    if (item.kind === "code") return this.#code(item);
    if (item.kind === "experiment") return this.#experiment(item);
    if (item.kind === "reading") return this.#reading(item);
    if (item.kind === "builtIn") return this.#builtInLesson(item);
    if (item.isAssignment) return this.#refuse(item, "Only a lesson or code can be an assignment.");
    return item.kind === "run" ? this.#run(item) : this.#link(item);
  }

  /**
   * @param {Item} item
   * @returns {Rows | undefined}
   */
  #builtInLesson(item) {
    const english = this.#findBuiltIn(item.target, "en");
    if (english) return (language) => this.#findBuiltIn(item.target, language) ?? english;
    const names = this.#builtIn.get("en")?.map((row) => row.lesson);
    return this.#refuse(item, `“${item.target}” is no lesson (.md), file, address or built-in lesson. A bullet is text only if it has several words and no marker. Built in are: ${names?.join(", ")}.`);
  }

  /**
   * @param {Item & { stages: string }} item
   * @returns {Rows}
   */
  #code(item) {
    // Stages in the address hide Skip, which free practice keeps.
    const isPractice = !item.isAssignment && item.stages === ALL_STAGES;
    return () => ({ lesson: item.target, title: "", minutes: 0, href: isPractice ? "?write" : item.target });
  }

  /**
   * @param {Item} item
   * @returns {Rows | undefined}
   */
  #experiment(item) {
    const why = checkExperiment(item.target);
    if (why) return this.#refuse(item, why);
    if (item.isAssignment) return this.#refuse(item, "An experiment has no answers to grade. Put it in a lesson with a question, and make that lesson the assignment.");
    return () => ({ lesson: item.target, title: "", minutes: 0, href: item.target });
  }

  /**
   * @param {Item} item
   * @returns {Rows | undefined}
   */
  #run(item) {
    const why = this.#addRun(item.target);
    if (why) return this.#refuse(item, why);
    const href = `?step=0#${packRun(this.#text(item.target))}`;
    return () => ({ lesson: item.target, title: basename(item.target).replace(/(\.wavetank)?\.json$/, ""), minutes: 0, href });
  }

  /**
   * @param {string} path
   * @returns {string | undefined} Why it is not published.
   */
  #addRun(path) {
    if (!this.#folder.has(path)) return `There is no file ${path}.`;
    try {
      const text = this.#text(path);
      Simulation.from(packRun(text)).free();
      this.files.set(path, text);
      return undefined;
    } catch (error) {
      return `${path}: ${/** @type {Error} */ (error).message}`;
    }
  }

  /**
   * Slides, a reading, an example or a setup.
   * @param {Item} item
   * @returns {Rows | undefined}
   */
  #link(item) {
    const link = readLink(item.target, OUTLINE);
    const why = this.#follow(link);
    if (why) return this.#refuse(item, why);
    const opensScript = link.needs === "file" && this.#isScript(link.path) && !link.href.startsWith("?");
    const href = opensScript ? `?script=${link.href.replace(/[?#].*/, "")}` : link.href;
    // The line tells apart two items with one address.
    return () => ({ lesson: `link:${item.line}`, title: item.target, minutes: 0, href });
  }

  /**
   * Whether a file is a script that plays to its end. One that stops gets a warning.
   * @param {string} path
   */
  #isScript(path) {
    if (!/\.txt$/i.test(path)) return false;
    const text = tryDecode(this.#folder.read(path));
    if (text === undefined) this.#warn(path, 1, UNREADABLE_TEXT);
    const script = text && readScript(text);
    if (!script) return false;
    if (script.failure) this.#warn(path, script.failure[0], `The script stops here: ${script.failure[1]}`);
    // The page expects UTF-8 and the usual line ends.
    else this.attachments.files.set(path, Buffer.from(text));
    return !script.failure;
  }

  /**
   * Publishes what a link needs.
   * @param {import("../core.js").CourseLink} link
   * @returns {string | undefined} Why the link would not work.
   */
  #follow(link) {
    if (link.needs === "nothing") return undefined;
    if (link.needs === "mending") return link.why;
    if (link.needs === "builtIn") return this.#page.has(link.path) ? undefined : `Wavetank has no lesson or example at ${link.href}.`;
    if (link.needs === "file") return this.attachments.add(link.path);
    if (link.needs === "lesson") return this.#explainUnlisted(link.path);
    const isOutside = this.#folder.has(link.path) && !this.#folder.resolve(link.path);
    return isOutside ? `${link.path} is not a file in the course folder.` : this.#addRun(link.path);
  }

  /**
   * A link has to spell a lesson as the map does, since students' work is stored under that address.
   * @param {string} path
   */
  #explainUnlisted(path) {
    const listed = this.#items.filter(({ kind }) => kind === "lesson" || kind === "reading").map(({ target }) => this.#plain(target));
    if (listed.includes(path)) return undefined;
    const meant = listed.find((other) => this.#isSame(other.toLowerCase(), path.toLowerCase()));
    if (meant) return `The course has ${path} as ${meant}. Link to that.`;
    return this.#folder.has(path) ? `${path} is not published, since ${OUTLINE} does not list it as an item.` : `There is no file ${path}.`;
  }

  /**
   * The outline and a reading may have any text, so nothing in it stops a course.
   * @param {string} path
   * @param {number} first The text's first line in that file.
   * @param {string} text
   */
  #checkText(path, first, text) {
    const { links, warnings } = readProse(text);
    for (const [line, sentence] of warnings) this.#warn(path, first + line - 1, sentence);
    for (const [line, address] of links) {
      const why = this.#follow(readLink(address, path));
      if (why) this.#warn(path, first + line - 1, why);
    }
  }

  /**
   * Notes in Markdown, with their translations.
   * @param {Item} item
   * @returns {Rows | undefined}
   */
  #reading(item) {
    const plain = this.#plain(item.target);
    const paths = this.#listTranslations(plain);
    for (const path of paths) {
      if (!this.#folder.resolve(path)) return this.#refuse(item, `${path} is not a file in the course folder.`);
      const text = withoutComments(this.#text(path));
      this.files.set(path, text);
      this.#checkText(path, 1, text);
    }

    const href = `?learn=${FOLDER}/${encodeURIComponent(plain).replaceAll("%2F", "/")}`;
    return (language) => {
      const path = paths.find((it) => it === translate(plain, language)) ?? paths[0];
      const title = readOutline(String(this.files.get(path)), () => false).title || basename(plain, ".md");
      return { lesson: `${FOLDER}/${plain}`, file: `${FOLDER}/${path}`, title, minutes: 0, href };
    };
  }

  /**
   * A lesson with its translations. In a language without one, it is shown as it is there.
   * @param {Item} item
   * @returns {Rows | undefined}
   */
  #lesson(item) {
    const plain = this.#plain(item.target);
    const paths = this.#listTranslations(plain);
    if (paths.length === 0) return this.#refuse(item, `There is no file ${item.target}.`);
    const texts = paths.map((path) => ({ path, checked: this.#check(path, item) }));
    const unread = texts.filter(({ checked }) => checked.text === "");
    for (const { path } of item.isAssignment ? [] : unread) this.#explainLesson(path);
    if (unread.length > 0) return undefined;
    for (const { path } of texts.filter(({ checked }) => checked.version !== texts[0].checked.version)) {
      this.#flaw(path, 1, `Its steps, commands, conditions or right answers differ from those of ${paths[0]}. Translate only the words.`);
    }
    if (item.isAssignment) this.graded.set(paths[0], this.#text(paths[0]));
    return (language) => {
      const { path, checked: { title, minutes, par } } = texts.find((text) => text.path === translate(plain, language)) ?? texts[0];
      return { lesson: `${FOLDER}/${plain}`, file: `${FOLDER}/${path}`, original: `${FOLDER}/${paths[0]}`, decisions: this.decisions.print() || undefined, title, minutes, par };
    };
  }

  /**
   * Says why a file without a lesson's header is no reading, since its errors would puzzle the author of notes.
   * @param {string} path
   */
  #explainLesson(path) {
    const text = tryDecode(this.#folder.read(path)) ?? "";
    const line = /^minutes:/im.test(text) ? 0 : findLessonLine(text);
    if (line > 0) this.#warn(path, line, "This line looks like a part of a lesson, so the file is checked as one. If it is a reading, reword the line.");
  }

  /**
   * @param {string} path
   * @param {Item} item
   */
  #check(path, { isAssignment, isReturned }) {
    const checked = this.#checkFile(path, this.#folder.read(path), isAssignment && !isReturned);
    for (const [line, sentence] of checked.flaws) this.#flaw(path, line, sentence);
    for (const [line, sentence] of checked.warnings) this.#warn(path, line, sentence);
    if (checked.text === "") return checked;

    this.files.set(path, checked.text);
    if (checked.hasSolutions && !isReturned) this.withSolutions.push(path);
    for (const [line, address] of checked.links) {
      const why = this.#follow(readLink(address, path));
      if (why && checked.isStrict) this.#flaw(path, line, why);
      else if (why) this.#warn(path, line, why);
    }
    for (const address of checked.pictures) {
      const picture = posix.join(posix.dirname(path), address.replaceAll("%20", " "));
      if (PICTURE.test(picture) && this.#folder.has(picture) && !hasSolutions(this.#folder.read(picture))) {
        this.files.set(picture, this.#folder.read(picture));
      } else {
        const line = this.#text(path).split("\n").findIndex((each) => each.includes(`](${address})`)) + 1;
        this.#flaw(path, line, `There is no picture ${address}. It has to be a PNG, JPEG, GIF, WebP or SVG file.`);
      }
    }
    return checked;
  }
}
