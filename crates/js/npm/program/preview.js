// The site of a course's folder, kept in memory and made anew whenever one of its files is saved.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Course, OUTLINE, checkFile } from "./course.js";
import { CourseFolder } from "./course_folder.js";
import { Mistake } from "./mistake.js";
import { digestFiles, edit, readPage, renderCourse } from "./site.js";

/** Polling also sees files that are saved by renaming, behind symbolic links or on a network drive, unlike `fs.watch`. */
const POLL_MS = 150;
const CLIENT_FILES = ["preview_client.js", "preview_client.css"];

export class Preview {
  #folder;
  #page;
  /** @type {import("./site_folder.js").Files} What the course adds to the page. */
  #rendered = new Map();
  /** @type {import("./site_folder.js").Files} */
  #served = new Map();
  /** @type {Map<string, { bytes: Buffer, checked: ReturnType<typeof checkFile> }>} */
  #lessons = new Map();

  /**
   * @param {string} folder The teacher's.
   * @param {string} pageFolder The built page.
   */
  constructor(folder, pageFolder) {
    this.#folder = new CourseFolder(folder);
    this.#page = readPage(pageFolder);
    for (const name of CLIENT_FILES) this.#page.set(name, readFileSync(new URL(name, import.meta.url)));
    this.#update();
    setInterval(() => this.#folder.hasChanged() && this.#update(), POLL_MS).unref();
  }

  /** @param {string} path */
  read(path) {
    return this.#served.get(path);
  }

  #update() {
    const { flaws, notes } = this.#render();
    const digest = digestFiles(this.#rendered);
    const status = JSON.stringify({ digest, flaws, notes });
    if (status === this.#served.get("preview.json")) return;

    this.#served = new Map([...this.#page, ...this.#rendered, ["preview.json", status]]);
    // A preview keeps no offline copy.
    this.#served.delete("offline.js");
    const client = `<link rel="stylesheet" href="preview_client.css"><script type="module" src="preview_client.js?${digest}"></script>`;
    edit(this.#served, "index.html", /<\/title>/, (end) => end + client);
    console.error([...notes, ...flaws, `${this.#folder.root}: ${flaws.length > 0 ? "cannot be published yet" : "good"}`].join("\n"));
  }

  /** Reads the course anew, and returns the checker's messages. While it has flaws, the files that it had stay available. */
  #render() {
    this.#folder = new CourseFolder(this.#folder.root);
    try {
      // An editor may remove the outline for a moment, and a course without one has no assignments.
      if (!this.#folder.has(OUTLINE)) throw new Mistake(`There is no file ${join(this.#folder.root, OUTLINE)}.`);
      const course = new Course(this.#folder, this.#page, (path, bytes, isAssignment) => this.#check(path, bytes, isAssignment));
      this.#rendered = new Map([...(course.flaws.length > 0 ? this.#rendered : []), ...renderCourse(course, this.#page)]);
      return course;
    } catch (error) {
      return { flaws: [error instanceof Error ? error.message : String(error)], notes: [] };
    }
  }

  /**
   * Checks a lesson only if it has changed. One that can't be read keeps its last text.
   * @param {string} path
   * @param {Buffer} bytes
   * @param {boolean} isAssignment
   */
  #check(path, bytes, isAssignment) {
    const key = `${isAssignment} ${path}`;
    const before = this.#lessons.get(key);
    if (before?.bytes.equals(bytes)) return before.checked;

    const now = checkFile(path, bytes, isAssignment);
    const checked = before && now.text === "" ? { ...before.checked, flaws: now.flaws, warnings: now.warnings } : now;
    this.#lessons.set(key, { bytes, checked });
    return checked;
  }
}
