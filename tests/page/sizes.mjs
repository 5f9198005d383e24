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
  tools: /^(tools[-.]|offline\.js$)/,
  "on demand": /^(worker[-.]|wavetank-run\.js$|formats\.md$|\w+\.rs$|language-|broken\/|figures\/|together\/|lessons\/|write\/|judge[_.]|fonts\/|[^/]*\.schema\.json$)/,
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

/** The bytes of gzip that a learner's first click waits for. */
function firstUse(files) {
  return total(["first load", "typeface", "learner's part"].flatMap((name) => inGroup(files, name))).gzip;
}

/** A file's name without what follows from its content: `page-0123456789abcdef_bg.wasm` is `page.wasm`. */
export function stem(name) {
  return name.replace(/-[0-9a-f]{8,}(_bg)?(?=\.)/, "");
}

/** What the page's files may weigh: see `tooHeavy`. */
export async function readBounds() {
  return JSON.parse(await readFile(new URL("bounds.json", import.meta.url), "utf8"));
}

/**
 * How far over its bound a file may be before the tests fail, as a factor. Two builds of the same sources differ by
 * some bytes, because each `dist` profiles the page anew and names files by their content.
 */
export const BETWEEN_BUILDS = 1.01;

/**
 * What is heavier than `slack` times what `bounds` allow, in sentences; none if all is well. `bounds.pieces` has a
 * bound for each file of the first load and of the later parts; a file without one is a sentence too, and so is a
 * bound without a file. The typeface and the first use have one bound each, without slack.
 */
export function tooHeavy(files, bounds, slack = 1) {
  const pieces = new Map(files.filter(({ name }) => !["typeface", "on demand"].includes(group(name))).map(({ name, gzip }) => [stem(name), gzip]));
  const first = total(inGroup(files, "first load")).gzip;
  const sums = [
    ["the typeface", total(inGroup(files, "typeface")).gzip, bounds.typeface.bound],
    ["the first use", firstUse(files), bounds.firstUse.bound],
  ];
  const why = "whoever sets a bound in tests/page/bounds.json says in the commit what the bytes are for";
  const room = (name, gzip) => (bounds.pieces[name] ?? 0) - gzip;
  const tightest = [...pieces].sort(([name, gzip], [other, bytes]) => room(name, gzip) - room(other, bytes)).slice(0, 3);
  const nearest = tightest.map(([name, gzip]) => `${name} ${gzip} of ${bounds.pieces[name]}`).join(", ");
  return [
    ...[...pieces].filter(([name]) => !(name in bounds.pieces)).map(([name]) => `${name} has no bound: ${why}`),
    ...Object.keys(bounds.pieces).filter((name) => !pieces.has(name)).map((name) => `${name} has a bound and is not there`),
    ...[...pieces]
      .filter(([name, gzip]) => gzip > slack * bounds.pieces[name])
      .map(([name, gzip]) => `${name} has ${gzip} bytes of gzip, more than its bound of ${bounds.pieces[name]}: ${why}`),
    ...(first > slack * bounds.firstLoad.bound
      ? [`the first load has ${first} bytes of gzip, more than the bound of ${bounds.firstLoad.bound} (nearest to theirs: ${nearest}): ${why}`]
      : []),
    ...sums.filter(([, gzip, bound]) => gzip > bound).map(([name, gzip, bound]) => `${name} has ${gzip} bytes of gzip, more than the bound of ${bound}: ${why}`),
  ];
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
  const aim = `first load: at most ${bounds.firstLoad.bound} bytes of gzip; the aim is ${bounds.firstLoad.aim}`;
  const use = `first use, with typeface and learner's part: ${firstUse(files)}; at most ${bounds.firstUse.bound}; the aim is ${bounds.firstUse.aim}`;
  return [head, ...blocks, "", line(total(files, "everything together")), "", aim, use, ...tooHeavy(files, bounds)];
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
