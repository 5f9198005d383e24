// Copies of the published page that a test may change.

import { cp, mkdtemp, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DIST } from "./lib.mjs";
import { serve, unpackXz } from "./serve.mjs";

/** A file of the published page, unpacked if it is packed. */
export async function readUnpacked(name) {
  const bytes = await readFile(join(DIST, name));
  return name.endsWith(".xz") ? unpackXz(bytes) : bytes;
}

/** A copy of the page in a folder of its own, at a sub-path, as GitHub Pages serves it. */
export async function deployed(t, base = "/wavetank/", options = {}) {
  const folder = await mkdtemp(join(tmpdir(), "wavetank-"));
  await cp(DIST, folder, { recursive: true });
  const server = await serve(folder, { base, compress: false, ...options });
  t.after(async () => {
    await server.close();
    await rm(folder, { recursive: true });
  });
  return { folder, server };
}

/** An empty tab, for such a copy. `open` is the harness's. */
export async function emptyTab(open, t, options) {
  // The harness opens its own copy of the page, on another origin, which must not take the processor.
  const first = await open(t, { ready: false, expected: [/./], prepare: (page) => page.route("**/*.{wasm,xz}", () => {}), ...options });
  return first.context().newPage();
}

/** Publishes another build in its place: all hashed files have other names, and the old ones are gone. */
export async function publishAgain(folder) {
  let html = await readFile(join(folder, "index.html"), "utf8");
  const hashed = (await readdir(folder)).filter((name) => /-[0-9a-f]{16}(\.\w+)?$/.test(name));
  const [build] = /build-[0-9a-f]{16}/.exec(html);
  const renamed = new Map([build, ...hashed].map((name) => [name, name.replace(/-([0-9a-f])([0-9a-f]{15})/, "-$2$1")]));
  for (const name of hashed) await rename(join(folder, name), join(folder, renamed.get(name)));
  for (const [old, name] of renamed) html = html.replaceAll(old, name);
  for (const name of [...renamed.values(), "offline.js"]) {
    if (!name.endsWith(".js")) continue;
    let script = await readFile(join(folder, name), "utf8");
    for (const [old, name] of renamed) script = script.replaceAll(old, name);
    await writeFile(join(folder, name), script);
  }
  await writeFile(join(folder, "index.html"), html);
}
