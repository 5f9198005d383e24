// Reads the files of a teacher's folder, and knows whether any that it has looked at has changed since.

import { readFileSync, readdirSync, realpathSync, statSync } from "node:fs";
import { isAbsolute, join, relative, sep } from "node:path";

/**
 * Returns nothing for a path that is missing, forbidden or a loop of links.
 * @param {string} file
 */
function stat(file) {
  try {
    return statSync(file);
  } catch {
    return undefined;
  }
}

/** @param {import("node:fs").Stats | undefined} stats */
const fingerprint = (stats) => [stats?.ino, stats?.size, stats?.mtimeMs, stats?.ctimeMs].join();

export class CourseFolder {
  /** @type {Map<string, string>} The state of each file and folder before it was first read. */
  #seen = new Map();

  /** @param {string} root */
  constructor(root) {
    this.root = root;
  }

  hasChanged() {
    return [...this.#seen].some(([file, before]) => fingerprint(stat(file)) !== before);
  }

  /** @param {string} path */
  has(path) {
    const found = this.#find(path);
    return found !== undefined && this.#stat(found)?.isFile() === true;
  }

  /**
   * The names in a folder. Anything else has none.
   * @param {string} path
   */
  list(path) {
    const found = this.#find(path);
    return found === undefined ? [] : this.#names(found);
  }

  /** @param {string} path */
  read(path) {
    const file = this.#find(path) ?? join(this.root, path);
    this.#stat(file);
    return readFileSync(file);
  }

  /**
   * The path after following symbolic links, unless that is hidden or outside the folder.
   * @param {string} path
   */
  resolve(path) {
    const found = this.#find(path);
    if (found === undefined || !this.#stat(found)) return undefined;
    const real = relative(realpathSync(this.root), realpathSync(found));
    const parts = real.split(sep);
    return isAbsolute(real) || parts.some((part) => part.startsWith(".")) ? undefined : parts.join("/");
  }

  /**
   * Finds a path in exactly this letter case, as a web server needs it, and in either Unicode form.
   * @param {string} path
   */
  #find(path) {
    let found = this.root;
    for (const part of path.split("/").filter(Boolean)) {
      const names = this.#names(found);
      const name = names.includes(part) ? part : names.find((other) => other.normalize() === part.normalize());
      if (name === undefined) return undefined;
      found = join(found, name);
    }
    return found;
  }

  /** @param {string} folder */
  #names(folder) {
    return this.#stat(folder)?.isDirectory() ? readdirSync(folder) : [];
  }

  /** @param {string} file */
  #stat(file) {
    const stats = stat(file);
    if (!this.#seen.has(file)) this.#seen.set(file, fingerprint(stats));
    return stats;
  }
}
