// The files that a course publishes because something links to them. None of them may give away a lesson's solutions.

import { posix } from "node:path";
import { COURSE_BYTES_MAX } from "./text.js";

/** After a tag, as in a lesson that was exported to HTML, only lower case counts: slides often say “Goal:”. */
const TASK = /^[ \t]*([Aa]sk|[Gg]oal):|>[ \t]*(ask|goal):/m;
const KEY = /(^|>)[ \t]*((```|~~~)[`~ ]*solution|because:|number:|[-*+] +\\?\[x\\?\]|[-*+] .* :: )/im;
const HTML_RESOURCE = /\b(?:src|href)=["']([^"'#?:]+)["'#?]/gi;

/**
 * Whether a file looks like a lesson with its key. The parser can't decide that, since it refuses a draft or a fragment.
 * @param {Buffer} bytes
 */
export function hasSolutions(bytes) {
  // A file that Wavetank can't decode is published too, so its bytes are searched. Without its zero bytes, UTF-16 spells
  // the keywords as every other encoding does.
  const text = bytes.toString("latin1", 0, COURSE_BYTES_MAX).replaceAll("\0", "");
  return TASK.test(text) && KEY.test(text);
}

export class Attachments {
  /** @type {Map<string, Buffer>} By their paths in the teacher's folder. */
  files = new Map();
  /** @type {Set<string>} The files and folders, as the links name them. */
  linked = new Set();
  #folder;

  /** @param {import("./course_folder.js").CourseFolder} folder */
  constructor(folder) {
    this.#folder = folder;
  }

  /**
   * Adds a file, or all of a folder with an index.html if the path ends in a slash.
   * @param {string} path
   * @returns {string | undefined} Why it is not published.
   */
  add(path) {
    if (this.linked.has(path)) return undefined;
    const isFolder = path.endsWith("/");
    const opened = isFolder ? `${path}index.html` : path;
    if (!this.#folder.has(opened)) return `There is no file ${opened}.`;

    const files = new Map();
    for (const file of isFolder ? this.#walk(path, []) : [path]) {
      if (!this.#folder.resolve(file) || !this.#folder.has(file)) return `${file} is not published, since it leads to no visible file in the course folder.`;
      const bytes = this.#folder.read(file);
      if (hasSolutions(bytes)) return `${file} is not published, since it looks like a lesson with its solutions.`;
      files.set(file, bytes);
    }
    for (const [file, bytes] of files) this.files.set(file, bytes);
    this.linked.add(path);
    return undefined;
  }

  /**
   * The files of the teacher's folder that an attached web page refers to.
   * @param {string} path
   */
  listResources(path) {
    if (!/\.html?$/i.test(path)) return [];
    // A browser shows a page in any encoding, and nearly all of them spell an address alike.
    const html = String(this.files.get(path));
    const addresses = [...html.matchAll(HTML_RESOURCE)].map(([, address]) => address.replaceAll("%20", " "));
    return [...new Set(addresses.map((address) => posix.join(posix.dirname(path), address)))].filter((file) => this.#folder.has(file));
  }

  /**
   * Lists the visible files below a path. A link that leads outside or in a circle is listed, but not followed.
   * @param {string} path
   * @param {string[]} parents The resolved folders above it.
   * @returns {string[]}
   */
  #walk(path, parents) {
    const real = this.#folder.resolve(path);
    if (!real || parents.includes(real) || this.#folder.has(path)) return [path];
    const names = this.#folder.list(path).filter((name) => !name.startsWith("."));
    return names.flatMap((name) => this.#walk(posix.join(path, name), [...parents, real]));
  }
}
