// Writes a site into a folder that may also hold the teacher's own files. It replaces and removes only files that it made.

import { createHash } from "node:crypto";
import { existsSync, lstatSync, mkdirSync, readFileSync, readdirSync, realpathSync, rmdirSync, unlinkSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import { unescape } from "node:querystring";
import { hasSolutions } from "./attachments.js";
import { Mistake, writeError } from "./mistake.js";
import { replaceFiles } from "./output_file.js";

/** @typedef {Map<string, string | Buffer>} Files Contents by path, with `/` between folders. */

/** Has a line with the digest and the path of each file that this program made. */
const MANIFEST = ".wavetank-site";
const MANIFEST_LINE = /^([0-9a-f]{64}) (.+)$/gm;

/**
 * Ignores carriage returns, which Git adds on Windows.
 * @param {string | Buffer} content
 */
function digest(content) {
  const bytes = typeof content === "string" ? Buffer.from(content) : content;
  const hash = createHash("sha256");
  let start = 0;
  for (let end = bytes.indexOf("\r"); end >= 0; end = bytes.indexOf("\r", start)) {
    hash.update(bytes.subarray(start, end));
    start = end + 1;
  }
  return hash.update(bytes.subarray(start)).digest("hex");
}

/**
 * The paths of the visible files below a folder, without symbolic links.
 * @param {string} folder
 * @returns {string[]}
 */
export function listFiles(folder) {
  const entries = readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !name.startsWith("."));
  return entries.flatMap((entry) => {
    if (entry.isDirectory()) return listFiles(join(folder, entry.name)).map((path) => `${entry.name}/${path}`);
    return entry.isFile() ? [entry.name] : [];
  });
}

/**
 * What lies where a file is to be written: the path itself, or a parent that is no real folder.
 * @param {string} out
 * @param {string} path
 */
function findOccupant(out, path) {
  let prefix = "";
  for (const part of path.split("/")) {
    prefix = posix.join(prefix, part);
    const stats = lstatSync(join(out, prefix), { throwIfNoEntry: false });
    if (!stats) return undefined;
    if (!stats.isDirectory() || prefix === path) return { path: prefix, isFile: stats.isFile() };
  }
  return undefined;
}

/**
 * The manifest of an earlier release has only the names at the top, but its service worker lists every file.
 * @param {string} out
 * @param {string} manifest
 */
function listLegacyFiles(out, manifest) {
  const worker = join(out, "offline.js");
  const list = existsSync(worker) ? /FILES ?= ?\[((?:\s*"[^"]*",?)*)/.exec(readFileSync(worker, "utf8"))?.[1] : undefined;
  return [...manifest.split(/\r?\n/), ...[...(list ?? "").matchAll(/"([^"]*)"/g)].map(([, address]) => unescape(address))];
}

/**
 * The files that this program made and that are still there, with their digests if those were recorded.
 * @param {string} out
 * @returns {Map<string, string | undefined>}
 */
function readManifest(out) {
  if (!existsSync(join(out, MANIFEST))) return new Map();
  const manifest = readFileSync(join(out, MANIFEST), "utf8");
  const digests = new Map([...manifest.matchAll(MANIFEST_LINE)].map(([, hash, path]) => [path, hash]));
  const paths = digests.size > 0 ? [...digests.keys()] : listLegacyFiles(out, manifest);
  const present = paths.filter((path) => {
    const occupant = path.split(/[/\\]/).includes("..") ? undefined : findOccupant(out, path);
    return occupant?.path === path && occupant.isFile;
  });
  return new Map(present.map((path) => [path, digests.get(path)]));
}

/**
 * A folder of lessons is no place for a site: uploading it would publish their solutions.
 * @param {string} out
 */
function refuseLessons(out) {
  const lesson = listFiles(out).find((path) => /\.md$/i.test(path) && hasSolutions(readFileSync(join(out, path))));
  if (lesson) throw new Mistake(`${out} has a lesson with solutions that this program did not make: ${lesson}. Move it, or choose another folder with --out.`);
}

/**
 * Returns the files to write. It leaves out those that the teacher has put there already, and fails if one of those differs.
 * @param {string} out
 * @param {Files} files
 * @param {string[]} made
 */
function selectWritable(out, files, made) {
  // Real paths, since the file system may ignore letter case.
  const own = new Set(made.map((path) => realpathSync.native(join(out, path))));
  /** @type {Files} */
  const writable = new Map();
  const conflicts = new Set();
  for (const [path, content] of files) {
    const occupant = findOccupant(out, path);
    if (!occupant || (occupant.isFile && own.has(realpathSync.native(join(out, occupant.path))))) {
      writable.set(path, content);
    } else if (!occupant.isFile || occupant.path !== path || digest(readFileSync(join(out, path))) !== digest(content)) {
      conflicts.add(occupant.path);
    }
  }
  if (conflicts.size > 0) {
    throw new Mistake(`the site would overwrite files in ${out} that this program did not make: ${[...conflicts].join(", ")}. Move them, or choose another folder with --out.`);
  }
  return writable;
}

/**
 * Removes a file, and the folders that this leaves empty.
 * @param {string} out
 * @param {string} path
 */
function remove(out, path) {
  unlinkSync(join(out, path));
  for (let folder = dirname(path); folder !== "." && readdirSync(join(out, folder)).length === 0; folder = dirname(folder)) {
    rmdirSync(join(out, folder));
  }
}

/**
 * Changes nothing until all new files are complete, so that a full disk leaves the earlier site whole.
 * @param {string} out
 * @param {Files} files
 * @param {string[]} obsolete
 */
function replaceSite(out, files, obsolete) {
  const manifest = [...files].map(([path, content]) => `${digest(content)} ${path}\n`).join("");
  // The manifest comes first, so that an interrupted run leaves no file that seems to be the teacher's.
  const all = new Map([[MANIFEST, manifest], ...files]);
  try {
    replaceFiles(out, [...all].map(([path, content]) => [join(out, path), content]), () => {
      for (const path of obsolete) remove(out, path);
      for (const path of files.keys()) mkdirSync(dirname(join(out, path)), { recursive: true });
    });
  } catch (error) {
    throw writeError(out, error);
  }
}

/**
 * @param {string} out
 * @param {Files} files
 * @returns {string[]} Warnings.
 */
export function writeSite(out, files) {
  mkdirSync(out, { recursive: true });
  if (!existsSync(join(out, MANIFEST))) refuseLessons(out);
  const made = readManifest(out);
  const writable = selectWritable(out, files, [...made.keys()]);

  const warnings = [];
  const obsolete = [];
  for (const [path, hash] of made) {
    const file = join(out, path);
    const isEdited = hash !== undefined && hash !== digest(readFileSync(file));
    const outcome = files.has(path) ? "has been replaced" : "stays, although the course no longer has it";
    if (isEdited) warnings.push(`${file}: warning: This file was changed after it was published. It ${outcome}.`);
    if (!isEdited && !files.has(path)) obsolete.push(path);
  }

  replaceSite(out, writable, obsolete);
  return warnings;
}
