// What a folder weighs: each file raw and compressed, as it goes over the wire; of the published page, what is
// fetched at first, later, and on demand apart. Everywhere gzip is that of zlib at level 9, as tests/page/serve.mjs
// sends it (GNU gzip makes the wasm 0.8 % smaller).
// On its own: node sizes.mjs FOLDER

import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";

/** When the files of the published page are fetched. What fits none of the patterns belongs to the first load. */
const GROUPS = {
  "first load": null,
  typeface: /^fonts\/.*\.woff2$/,
  "learner's part": /^late[-.]/,
  details: /^details[-.]/,
  tools: /^(tools[-.]|offline\.js$)/,
  experiments: /^measure[-.]/,
  "on demand": /^(worker[-.]|wavetank-run\.js$|formats\.md$|\w+\.rs$|language-|broken\/|figures\/|together\/|lessons\/|write[-/]|judge[_.]|fonts\/|[^/]*\.schema\.json$)/,
};

/** A body as it goes over the wire. */
export const zipped = (bytes) => gzipSync(bytes, { level: 9 });

/** All files below `folder`, as { name, raw, gzip } in bytes, the heaviest first. */
export async function sizes(folder) {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile());
  const weighed = files.map(async (entry) => {
    const path = join(entry.parentPath ?? entry.path, entry.name);
    const bytes = await readFile(path);
    const name = path.slice(join(folder, "/").length).replaceAll("\\", "/");
    return { name, raw: bytes.length, gzip: zipped(bytes).length };
  });
  return (await Promise.all(weighed)).sort((one, other) => other.gzip - one.gzip);
}

/** The sum over all files. */
export function total(files, name = "together") {
  const sum = (key) => files.reduce((bytes, file) => bytes + file[key], 0);
  return { name, raw: sum("raw"), gzip: sum("gzip") };
}

/** When a file of the published page is fetched: one of GROUPS. */
export function group(name) {
  const found = Object.entries(GROUPS).find(([, pattern]) => pattern?.test(name));
  return found?.[0] ?? "first load";
}

/** The files of one group. */
export function inGroup(files, wanted) {
  return files.filter(({ name }) => group(name) === wanted);
}

/** What a visitor waits for, and the last of GROUPS that it needs. */
const WAITS = { firstLoad: "first load", firstUse: "learner's part", firstAnswer: "details", tools: "tools", experiments: "experiments" };

/** The bytes of gzip from the start to the end of each wait, as [name, bytes]. */
function weighWaits(files) {
  const order = Object.keys(GROUPS);
  const until = (last) => files.filter(({ name }) => order.indexOf(group(name)) <= order.indexOf(last));
  return Object.entries(WAITS).map(([wait, last]) => [wait, total(until(last)).gzip]);
}

/** What the page's files may weigh: see `tooHeavy`. */
export async function readBounds() {
  return JSON.parse(await readFile(new URL("bounds.json", import.meta.url), "utf8"));
}

/** A sentence for each wait that has more bytes than `bounds` allow. */
export function tooHeavy(files, bounds) {
  const over = weighWaits(files).filter(([wait, gzip]) => !(gzip <= bounds[wait]));
  return over.map(([wait, gzip]) => `${wait} has ${gzip} bytes of gzip, more than its bound of ${bounds[wait]} in tests/page/bounds.json`);
}

/** The folder in lines: for the published page by groups, else as one list. */
function table(files, bounds) {
  const row = (raw, gzip, name) => `${String(raw).padStart(10)} ${String(gzip).padStart(10)}  ${name}`;
  const line = ({ raw, gzip, name }) => row(raw, gzip, name);
  const block = (name, some) => ["", `${name}:`, ...some.map(line), line(total(some))];
  const head = row("raw", "gzip -9", "bytes of");
  if (!files.some(({ name }) => name === "index.html")) return [head, ...files.map(line), line(total(files))];
  const groups = Object.keys(GROUPS).map((name) => [name, folded(inGroup(files, name))]);
  const blocks = groups.filter(([, some]) => some.length).flatMap(([name, some]) => block(name, some));
  const waits = weighWaits(files).map(([wait, gzip]) => `${wait}: ${gzip} bytes of gzip; at most ${bounds[wait]}`);
  return [head, ...blocks, "", line(total(files, "everything together")), "", ...waits, ...tooHeavy(files, bounds)];
}

/** Folders as one line each: nobody looks at each of 55 recordings. */
function folded(files) {
  const folders = new Map();
  const alone = files.filter((file) => {
    const [folder, ...rest] = file.name.split("/");
    if (rest.length) folders.set(folder, [...(folders.get(folder) ?? []), file]);
    return !rest.length;
  });
  return [...alone, ...[...folders].map(([folder, some]) => total(some, `${folder}/, ${some.length} files`))];
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  for (const line of table(await sizes(process.argv[2] ?? "dist"), await readBounds())) console.log(line);
}
