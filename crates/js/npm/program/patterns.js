// Expands `*` and `?` in paths, which the shells of Windows leave to the program. Node 20 has no `fs.glob`.

import { existsSync, readdirSync } from "node:fs";
import { join, win32 } from "node:path";

const WILDCARD = /[*?]/;

/** @param {string} folder */
function listNames(folder) {
  try {
    return readdirSync(folder).toSorted();
  } catch {
    // As in a shell, a file or a forbidden folder has no matches.
    return [];
  }
}

/**
 * Letter case does not count, and only a dot matches the dot of a hidden name. Brackets are ordinary characters.
 * @param {string} name
 */
function toRegExp(name) {
  const source = name.replaceAll(/[$()+.[\]^{|}]/g, "\\$&").replaceAll("?", ".").replaceAll(/\*+/g, ".*");
  return new RegExp(`^${name.startsWith(".") ? "" : "(?!\\.)"}${source}$`, "iu");
}

/**
 * @param {string} pattern
 * @returns {string[]}
 */
function findMatches(pattern) {
  const { root, dir, base } = win32.parse(pattern);
  // The root of a long path, \\?\C:\, has no wildcard.
  if (!WILDCARD.test(pattern.slice(root.length))) return [pattern];

  const folders = findMatches(dir || ".");
  if (!WILDCARD.test(base)) return folders.map((folder) => join(folder, base)).filter((path) => existsSync(path));
  const wanted = toRegExp(base);
  return folders.flatMap((folder) => listNames(folder).filter((name) => wanted.test(name)).map((name) => join(folder, name)));
}

/**
 * A pattern without matches stays as it is, so that the error names it.
 * @param {string} argument
 */
export function expandPattern(argument) {
  const matches = process.platform === "win32" ? findMatches(argument) : [];
  return matches.length > 0 ? matches : [argument];
}
