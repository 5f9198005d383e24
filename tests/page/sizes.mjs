// What a folder weighs: each file raw and compressed, as it goes over the wire. Gzip is that of zlib at level 9, as
// tests/page/serve.mjs sends it (GNU gzip makes the wasm 0.8 % smaller).
// On its own: node sizes.mjs FOLDER

import { readdir, readFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { gzipSync } from "node:zlib";

/** A body as it goes over the wire. */
export const zipped = (bytes) => gzipSync(bytes, { level: 9 });

/** The paths of all files below `folder`, relative to it. */
export async function listFiles(folder) {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const paths = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  return paths.map((path) => relative(folder, path).replaceAll("\\", "/"));
}

/** All files below `folder`, as { name, raw, gzip } in bytes, the heaviest first. */
export async function sizes(folder) {
  const weighed = (await listFiles(folder)).map(async (name) => {
    const bytes = await readFile(join(folder, name));
    return { name, raw: bytes.length, gzip: zipped(bytes).length };
  });
  return (await Promise.all(weighed)).sort((one, other) => other.gzip - one.gzip);
}

/** The sum over all files. */
export function total(files, name = "together") {
  const sum = (key) => files.reduce((bytes, file) => bytes + file[key], 0);
  return { name, raw: sum("raw"), gzip: sum("gzip") };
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

if (import.meta.main) {
  const files = await sizes(process.argv[2] ?? "dist");
  for (const { raw, gzip, name } of [{ raw: "raw", gzip: "gzip -9", name: "bytes of" }, ...folded(files), total(files)]) {
    console.log(`${String(raw).padStart(10)} ${String(gzip).padStart(10)}  ${name}`);
  }
}
