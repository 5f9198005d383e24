// The licences of crates and of the standard library, from the files that Cargo and rustc have installed.

import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, readdirSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";

/** @import { Component } from "./format.mjs" */

/**
 * @typedef {object} Crate A package in `cargo metadata`.
 * @property {string} id
 * @property {string} name
 * @property {string} version
 * @property {string} manifest_path
 * @property {string[]} authors
 * @property {string | null} license
 * @property {string | null} license_file
 * @property {string | null} repository
 */

const LICENCE_FILE = /^((un)?licen[cs]e|copying)/i;
const NOTICE_FILE = /^(copyright|notice)/i;

/** @param {string | URL} path */
const read = (path) => readFileSync(path, "utf8");

/** For code that names one of these licences but does not ship it. */
const STANDARD_TEXTS = new Map([
  ["MIT", read(new URL("../../LICENSE-MIT", import.meta.url)).replace(/^Copyright.*\s+/m, "")],
  ["Apache-2.0", read(new URL("../../LICENSE-APACHE", import.meta.url))],
]);

/**
 * @param {string} program
 * @param {string[]} args
 * @param {string} [cwd]
 */
const run = (program, args, cwd) => execFileSync(program, args, { cwd, encoding: "utf8", stdio: "pipe", maxBuffer: Infinity }).trim();

export const hostTarget = () => run("rustc", ["--print", "host-tuple"]);

/**
 * Also searches subfolders, where code that a crate has copied keeps its own licence.
 * @param {string} folder
 */
function findNoticeFiles(folder) {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => LICENCE_FILE.test(path) || LICENCE_FILE.test(basename(path)) || NOTICE_FILE.test(basename(path)))
    .filter((path) => !path.endsWith(".rs") && statSync(join(folder, path)).isFile())
    .toSorted();
}

/**
 * @param {Crate} crate
 * @returns {Component}
 */
function describeCrate(crate) {
  const name = `${crate.name} ${crate.version}`;
  if (!crate.license && !crate.license_file) throw new Error(`The crate ${name} declares no licence.`);
  const licence = crate.license ?? "its own licence";
  const notes = crate.repository ? [crate.repository] : [];

  const folder = dirname(crate.manifest_path);
  const files = findNoticeFiles(folder).concat(crate.license_file ?? []);
  const texts = files.map((path) => read(join(folder, path)));
  if (crate.license_file || files.some((path) => LICENCE_FILE.test(path))) return { name, licence, notes, texts };

  const choices = licence.includes(" AND ") ? [] : licence.split(/ OR | ?\/ ?/);
  const standard = choices.flatMap((id) => STANDARD_TEXTS.get(id) ?? []);
  if (standard.length === 0) throw new Error(`The crate ${name} ships no text of its licence, ${licence}.`);
  const authors = crate.authors.map((author) => author.replace(/ <.*>/, "")).join(", ");
  notes.push(`Copyright ${authors || `the authors of ${crate.name}`}`);
  return { name, licence, notes, texts: [...standard, ...texts] };
}

/**
 * Lists the crates from outside the workspace that are linked into the package in `root`.
 * @param {string} root
 * @param {string} target
 * @param {string} feature
 */
export function listCrates(root, target, feature) {
  const flags = ["--locked", "--color=never", "--no-default-features", `--features=${feature}`];

  /** @type {{ packages: Crate[], workspace_members: string[], resolve: { root: string } }} */
  const metadata = JSON.parse(run("cargo", ["metadata", ...flags, `--filter-platform=${target}`, "--format-version=1"], root));

  // `cargo metadata` merges the features of the whole workspace and its tests, so only `cargo tree` knows what is linked.
  const selection = [`--package=${metadata.resolve.root}`, `--target=${target}`, "--edges=normal,no-proc-macro"];
  const linked = new Set(run("cargo", ["tree", ...flags, ...selection, "--prefix=none"], root).match(/^\S+ v\S+/gm));
  return [...linked].toSorted().flatMap((label) => {
    const crate = metadata.packages.find(({ name, version }) => `${name} v${version}` === label);
    if (!crate) throw new Error(`cargo metadata does not list the crate ${label}.`);
    return metadata.workspace_members.includes(crate.id) ? [] : [describeCrate(crate)];
  });
}

/**
 * Returns the first group of each match, as plain text.
 * @param {string} html
 * @param {RegExp} pattern
 */
function extractTexts(html, pattern) {
  return [...html.matchAll(pattern)].map(([, text]) => text.replaceAll(/<[^>]*>/g, "").replaceAll(/&#(\d+);/g, (_, code) => String.fromCodePoint(Number(code))));
}

/**
 * @param {string} target
 * @param {string} [docs] The folder with the toolchain's notices.
 * @returns {Component[]}
 */
export function listStandardLibrary(target, docs = join(run("rustc", ["--print", "sysroot"]), "share/doc/rust")) {
  const library = { name: "Rust's standard library", licence: "Apache-2.0 OR MIT" };
  const file = join(docs, "COPYRIGHT-library.html");
  // rustup always installs this file. A toolchain from elsewhere should still be able to build the site.
  if (!existsSync(file)) {
    console.warn(`licences: ${file} is missing, so the parts of Rust's standard library are not listed.`);
    return [{ ...library, notes: ["Copyright The Rust Project Developers"], texts: [...STANDARD_TEXTS.values()] }];
  }

  const licenceField = /<b>License:<\/b> (.*)/g;
  const [own, ...dependencies] = read(file).split("<h3>");
  const ids = extractTexts(own, licenceField).flatMap((expression) => expression.replaceAll(/[()]/g, "").split(/ (?:AND|OR|WITH) /));
  const texts = ids.map((id) => read(join(docs, "licenses", `${id}.txt`)));
  const notes = extractTexts(own, /<b>((?:File\/Directory|License|Copyright):.*)/g);

  // The file lists the dependencies for all targets.
  const installed = readdirSync(run("rustc", ["--print", "target-libdir", "--target", target]));
  const crates = dependencies.flatMap((html) => {
    const [, name = "", version] = /([\w-]+?)-(\d+\.\S+)<\/h3>/.exec(html) ?? [];
    if (!installed.some((archive) => archive.startsWith(`lib${name.replaceAll("-", "_")}-`))) return [];
    const [licence] = extractTexts(html, licenceField);
    return [{ name: `${name} ${version}, in ${library.name}`, licence, notes: [], texts: extractTexts(html, /<pre>([^]*?)<\/pre>/g) }];
  });
  if (texts.length === 0 || crates.length === 0) throw new Error(`${file} has an unknown format.`);
  return [{ ...library, notes, texts }, ...crates];
}
