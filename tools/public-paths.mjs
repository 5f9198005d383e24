// Adds every public path of the library to tests/released/paths.rs, so that a later change to one fails to compile.
//
//   node tools/public-paths.mjs FOLDER
//
// FOLDER has rustdoc's JSON of the library and of the crates that it re-exports (tests/released/README.md).

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** @typedef {{ name: string, attrs: unknown[], inner: Record<string, any> }} Item */
/** @typedef {{ root: number, index: Record<string, Item>, paths: Record<string, { path: string[], kind: string }> }} Crate */
/** @typedef {{ crate: Crate, item: Item }} Located */

/** Paths that exist only with a feature, by their beginning. */
const FEATURES = {
  "wavetank::ui": "page",
  "wavetank::simulation::bridge": "js",
  "wavetank::simulation::class": "npm",
  "wavetank::js::bridge": "js",
  "wavetank::js::class": "npm",
};

const [folder] = process.argv.slice(2);
if (!folder) throw new Error("Name the folder with rustdoc's JSON.");

/** @type {Map<string, Crate>} */
const crates = new Map();

/** @param {string} name @returns {Crate} */
function load(name) {
  const crate = crates.get(name) ?? JSON.parse(readFileSync(join(folder, `${name}.json`), "utf8"));
  crates.set(name, crate);
  return crate;
}

/** Follows an id into the crate that defines it. @param {Crate} crate @param {number} id @returns {Located} */
function locate(crate, id) {
  if (crate.index[id]) return { crate, item: crate.index[id] };
  const { path, kind } = crate.paths[id];
  const home = load(path[0]);
  const found = Object.entries(home.paths).find(([, other]) => other.kind === kind && other.path.join() === path.join());
  if (!found) throw new Error(`${path.join("::")} is not in its crate's JSON.`);
  return { crate: home, item: home.index[found[0]] };
}

/** Hidden items are not promised. The JSON has them only because visible paths lead into hidden modules. @param {Item} item */
const isHidden = (item) => JSON.stringify(item.attrs).includes("doc(hidden)");

/** The items of a module by their public names. @param {Located} module @returns {[string, Located][]} */
function members({ crate, item }) {
  return item.inner.module.items.flatMap((/** @type {number} */ id) => {
    const member = crate.index[id];
    if (isHidden(member)) return [];
    const { use } = member.inner;
    if (!use) return [[member.name, { crate, item: member }]];
    return use.is_glob ? members(locate(crate, use.id)) : [[use.name, locate(crate, use.id)]];
  });
}

/** Without a call, Rust cannot infer type parameters. @param {any} definition */
const isGeneric = ({ generics }) => generics.params.some((/** @type {any} */ { kind }) => !kind.lifetime);

/** @param {Item} item */
const isOpen = (item) => item.attrs.includes("non_exhaustive");

/** A pattern that names every field. @param {Crate} crate @param {string} path @param {any} kind @param {boolean} open */
function pattern(crate, path, kind, open) {
  const named = kind.plain ?? kind.struct;
  if (kind.tuple && !kind.tuple.includes(null)) return `${path}(${kind.tuple.map(() => "_").join(", ")})`;
  if (!named) return `${path} { .. }`;
  const fields = named.fields.map((/** @type {number} */ id) => `${crate.index[id].name}: _`);
  return `${path} { ${[...fields, ...(open || named.has_stripped_fields ? [".."] : [])].join(", ")} }`;
}

/** Statements that name a type's fields, variants, methods and constants. @param {string} path @param {Located} type */
function uses(path, { crate, item }) {
  const definition = item.inner.struct ?? item.inner.enum;
  if (!definition || isGeneric(definition)) return [];
  const arms = definition.variants
    ?.map((/** @type {number} */ id) => crate.index[id])
    .map((/** @type {Item} */ { name, inner }) => pattern(crate, `T::${name}`, inner.variant.kind, false));
  const shape = arms ? [...arms, ...(isOpen(item) ? ["_"] : [])] : [pattern(crate, "T", definition.kind, isOpen(item))];
  const associated = definition.impls
    .map((/** @type {number} */ id) => crate.index[id].inner.impl)
    .filter((/** @type {any} */ block) => !block.trait)
    .flatMap((/** @type {any} */ block) => block.items.map((/** @type {number} */ id) => crate.index[id]))
    .filter((/** @type {Item} */ member) => !isHidden(member))
    .filter((/** @type {Item} */ { inner }) => !inner.function || !isGeneric(inner.function))
    .map((/** @type {Item} */ { name }) => `let _ = T::${name};`);
  return [`use ${path} as T;`, `let _ = |value: &T| match value { ${shape.join(" | ")} => () };`, ...associated];
}

/** The types that have been spelled out. A second path to one is only imported. @type {Set<Item>} */
const seen = new Set();

/** @param {string} parent @param {Located} module @returns {string[]} */
function lines(parent, module) {
  return members(module).flatMap(([name, member]) => {
    const path = `${parent}::${name}`;
    const feature = Object.entries(FEATURES).find(([start]) => `${path}::`.startsWith(`${start}::`))?.[1];
    const condition = feature ? `#[cfg(feature = "${feature}")] ` : "";
    const statements = seen.has(member.item) ? [] : uses(path, member);
    seen.add(member.item);
    // An import is satisfied by a module of the same name, so a function is named as a value as well.
    const isValue = member.item.inner.function && !isGeneric(member.item.inner.function);
    const body = statements.length ? statements.join(" ") : isValue ? `let _ = ${path};` : `use ${path};`;
    return [`    ${condition}{ ${body} }`, ...(member.item.inner.module ? lines(path, member) : [])];
  });
}

const list = new URL("../tests/released/paths.rs", import.meta.url);
const library = load("wavetank");
const earlier = readFileSync(list, "utf8").split("\n").filter((line) => line.startsWith("    "));
const all = new Set([...earlier, ...lines("wavetank", { crate: library, item: library.index[library.root] })]);
writeFileSync(list, `//! The public paths of all releases. tools/public-paths.mjs adds lines; none is ever changed or removed. The test is that it compiles.

#![allow(dead_code, deprecated, unused_imports, clippy::all)]

#[rustfmt::skip]
fn every_public_path_exists() {
${[...all].toSorted().join("\n")}
}
`);
