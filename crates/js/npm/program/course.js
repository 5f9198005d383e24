// Reads a teacher's folder, checks all that its course names, and says what is to be published.

import { existsSync, readFileSync, readdirSync, statSync } from "node:fs";
import { basename, join, posix, resolve } from "node:path";
import { deflateSync } from "node:zlib";
import { checkExperiment, checkLesson, readOutline, readText } from "../core.js";
import { Simulation } from "../node.js";
import { Mistake } from "./mistake.js";
import { createProgressPrinter } from "./progress.js";

/**
 * @typedef {import("../core.js").OutlineItem} Item
 * @typedef {{ lesson: string, title: string, minutes: number, par?: number | null, file?: string, href?: string }} Row
 * @typedef {(language: string) => Row} Rows An item's row in the map of each language. The page replaces an empty title.
 */

/** Where the teacher's files are in the site. */
export const FOLDER = "course";
export const OUTLINE = "course.md";
const PICTURE = /\.(png|jpe?g|gif|webp|svg)$/i;
const LESSON = /\.md$/;
const ALL_STAGES = "1-7";
const TEXT_MAX = 16_000_000;

export class Course {
  /** @type {string[]} What has to be mended, as `file:line: sentence`. */
  flaws = [];
  /** @type {string[]} */
  notes = [];
  /** @type {Map<string, string | Buffer>} The files to publish, by their paths in the teacher's folder. */
  files = new Map();
  /** @type {string[]} The teacher's lessons that are published with keys or solutions. */
  withSolutions = [];
  #folder;
  #builtIn;

  /**
   * @param {string} folder
   * @param {Map<string, Row[]>} builtIn The page's own lessons, by language.
   */
  constructor(folder, builtIn) {
    if (!existsSync(folder) || !statSync(folder).isDirectory()) throw new Mistake(`${folder} is no folder.`);
    this.#folder = folder;
    this.#builtIn = builtIn;
    // Without its outline, a course would publish every file with its solutions.
    const misnamed = readdirSync(folder).find((name) => name !== OUTLINE && /^course\.(md|markdown|txt)\b(?!~)/i.test(name));
    if (misnamed && !this.#has(OUTLINE)) throw new Mistake(`rename ${join(folder, misnamed)} to ${OUTLINE}.`);
    const outline = this.#has(OUTLINE) ? readOutline(this.#text(OUTLINE)) : { title: undefined, about: "", items: this.#everything(), idleMarkers: [] };
    this.title = outline.title || basename(resolve(folder));
    this.about = outline.about;
    for (const line of outline.idleMarkers) {
      this.#flaw(OUTLINE, line, "This marker has no effect here. Put “(assignment)” at the end of each lesson's own line, as in “- week1.md (assignment)”.");
    }
    this.entries = outline.items.flatMap((item) => {
      const isRepeated = outline.items.find((other) => this.#isSame(other.target, item.target)) !== item;
      const rows = isRepeated ? this.#refuse(item, `${item.target} is listed twice.`) : this.#take(item);
      return rows ? [{ item, rows }] : [];
    });
    if (outline.items.length === 0) this.#flaw(OUTLINE, 1, "The course has no lessons. List them in lines such as “- week1.md”.");
    const unlisted = this.#everything().filter(({ target }) => !outline.items.some((item) => this.#isSame(item.target, target)));
    this.notes.push(...unlisted.map(({ target }) => `${join(folder, target)}: left out, since ${OUTLINE} does not list it.`));
    this.#noteNamesakes();
  }

  /** A file that is dropped onto the page has no folder, so grading has to ask which of these it is. */
  #noteNamesakes() {
    const lessons = this.entries.filter(({ item }) => item.kind === "lesson").map(({ item }) => item.target);
    for (const lesson of lessons) {
      const first = lessons.find((other) => this.#isSame(basename(other), basename(lesson)));
      if (first !== lesson) this.notes.push(`${join(this.#folder, lesson)} has the name of ${first}. When you grade it, keep it in its folder, or give its address.`);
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
   * @returns {Item[]}
   */
  #everything() {
    const names = readdirSync(this.#folder).filter((name) => /^[^.].*\.(md|wavetank\.json)$/.test(name) && !/^(course|readme|license)\.md$/i.test(name));
    const targets = [...new Set(names.map((name) => this.#plain(name)))].toSorted((one, other) => one.localeCompare(other, "en", { numeric: true }));
    return targets.map((target) => ({ line: 1, target, kind: LESSON.test(target) ? "lesson" : "run", title: null, chapter: "", isAssignment: false }));
  }

  /**
   * `week5.md` for `week5.zh.md`.
   * @param {string} path
   */
  #plain(path) {
    return path.replace(/\.(\w+)\.md$/, (ending, language) => (this.#builtIn.has(language) ? ".md" : ending));
  }

  /**
   * The file with that path, in exactly this letter case, as a web server needs it, and in either Unicode form.
   * @param {string} path
   */
  #find(path) {
    let found = this.#folder;
    for (const part of path.split("/").filter(Boolean)) {
      const names = statSync(found, { throwIfNoEntry: false })?.isDirectory() ? readdirSync(found) : [];
      const name = names.includes(part) ? part : names.find((other) => other.normalize() === part.normalize());
      if (name === undefined) return undefined;
      found = join(found, name);
    }
    return statSync(found, { throwIfNoEntry: false })?.isFile() ? found : undefined;
  }

  /** @param {string} path */
  #has(path) {
    return this.#find(path) !== undefined;
  }

  /** @param {string} path */
  #bytes(path) {
    return readFileSync(this.#find(path) ?? join(this.#folder, path));
  }

  /** @param {string} path */
  #text(path) {
    const text = readText(this.#bytes(path), TEXT_MAX);
    if (text === undefined) throw new Mistake(`${join(this.#folder, path)} is no text of at most ${TEXT_MAX / 1e6} MB.`);
    return text;
  }

  /**
   * @param {string} path
   * @param {number} line
   * @param {string} sentence
   */
  #flaw(path, line, sentence) {
    this.flaws.push(`${join(this.#folder, path)}:${line}: ${sentence}`);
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
    if (item.isAssignment) return this.#refuse(item, "Only a lesson of your own, or code, can be an assignment.");
    if (item.kind === "run") return this.#run(item);
    /** @param {string} language */
    const find = (language) => this.#builtIn.get(language)?.find((row) => row.lesson === item.target);
    const english = find("en");
    if (english) return (language) => find(language) ?? english;
    const names = this.#builtIn.get("en")?.map((row) => row.lesson);
    return this.#refuse(item, `“${item.target}” is no lesson (.md), run (.json), address (?write, ?measure=…) or built-in lesson. Built in are: ${names?.join(", ")}.`);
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
    if (!this.#has(item.target)) return this.#refuse(item, `There is no file ${item.target}.`);
    const text = this.#text(item.target);
    const link = `w1.${deflateSync(text).toString("base64url")}`;
    try {
      Simulation.from(link).free();
    } catch (error) {
      return this.#refuse(item, `${item.target}: ${/** @type {Error} */ (error).message}`);
    }
    this.files.set(item.target, text);
    return () => ({ lesson: item.target, title: basename(item.target).replace(/(\.wavetank)?\.json$/, ""), minutes: 0, href: `?step=0#${link}` });
  }

  /**
   * A lesson with its translations. In a language without one, it is shown as it is there.
   * @param {Item} item
   * @returns {Rows | undefined}
   */
  #lesson(item) {
    const plain = this.#plain(item.target);
    /** @param {string} language */
    const translation = (language) => plain.replace(LESSON, `.${language}.md`);
    const paths = [plain, ...[...this.#builtIn.keys()].map((language) => translation(language))].filter((path) => this.#has(path));
    if (paths.length === 0) return this.#refuse(item, `There is no file ${item.target}.`);
    const texts = paths.map((path) => ({ path, checked: this.#check(path, item.isAssignment) }));
    if (texts.some(({ checked }) => checked.flaws.length > 0)) return undefined;
    for (const { path } of texts.filter(({ checked }) => checked.version !== texts[0].checked.version)) {
      this.#flaw(path, 1, `Its steps, commands, conditions or right answers differ from those of ${paths[0]}. Translate only the words.`);
    }
    return (language) => {
      const { path, checked } = texts.find((text) => text.path === translation(language)) ?? texts[0];
      return { lesson: `${FOLDER}/${plain}`, file: `${FOLDER}/${path}`, title: checked.title, minutes: checked.minutes, par: checked.par };
    };
  }

  /**
   * @param {string} path
   * @param {boolean} isAssignment
   */
  #check(path, isAssignment) {
    const checked = checkLesson(this.#bytes(path), isAssignment, createProgressPrinter(path));
    for (const [line, sentence] of checked.flaws) this.#flaw(path, line, sentence);
    this.files.set(path, checked.text);
    if (checked.hasSolutions) this.withSolutions.push(path);
    for (const address of checked.pictures) {
      const picture = posix.join(posix.dirname(path), address.replaceAll("%20", " "));
      if (PICTURE.test(picture) && this.#has(picture)) {
        this.files.set(picture, this.#bytes(picture));
      } else {
        const line = this.#text(path).split("\n").findIndex((each) => each.includes(`](${address})`)) + 1;
        this.#flaw(path, line, `There is no picture ${address}. It has to be a PNG, JPEG, GIF, WebP or SVG file.`);
      }
    }
    return checked;
  }
}
