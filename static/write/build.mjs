// Bundles the scripts of this folder: node build.mjs FOLDER. `cargo xtask` and Trunk call it.

import { build } from "esbuild";
import { copyFileSync, rmSync, statSync } from "node:fs";
import { join, resolve } from "node:path";

const here = import.meta.dirname;
const inPyodide = (/** @type {string} */ name) => join(here, "../../node_modules/pyodide", name);
/** Pyodide's files, by their names on the site. offline.js knows them by the word "python". */
const PYTHON_FILES = { "python.wasm": inPyodide("pyodide.asm.wasm"), "python_stdlib.zip": inPyodide("python_stdlib.zip") };

/**
 * The JavaScript kit imports modules of Node. In a browser it calls only those functions that util.js has.
 * @type {import("esbuild").Plugin}
 */
const kitImports = {
  name: "kit-imports",
  setup(bundler) {
    bundler.onResolve({ filter: /^node:/ }, ({ path, importer }) => {
      if (!importer.endsWith("wavetank.mjs")) return undefined;
      return path === "node:util" ? { path: join(here, "util.js") } : { path: "empty", namespace: "empty" };
    });
    bundler.onLoad({ filter: /^/, namespace: "empty" }, () => ({ contents: "module.exports = {};" }));
  },
};

/**
 * @param {string} outdir
 * @param {string[]} entryPoints
 */
export async function bundle(outdir, entryPoints) {
  rmSync(outdir, { recursive: true, force: true });
  await build({
    absWorkingDir: here,
    entryPoints,
    outdir,
    bundle: true,
    minify: true,
    format: "esm",
    logLevel: "warning",
    loader: { ".py": "text", ".txt": "text" },
    // Pyodide imports these only under Node.
    external: ["node:*", "ws"],
    define: { PYTHON_BYTES: String(Object.values(PYTHON_FILES).reduce((sum, path) => sum + statSync(path).size, 0)) },
    plugins: [kitImports],
  });
  copyFileSync(join(here, "guest.html"), join(outdir, "guest.html"));
  if (entryPoints.includes("javascript.js")) {
    // A script, not a module: the worker runs it in the middle of a step, where it can't wait for an import.
    await build({ absWorkingDir: here, entryPoints: ["tracer.js"], outdir, bundle: true, minify: true, globalName: "tracer", logLevel: "warning" });
  }
  if (entryPoints.includes("python.js")) {
    for (const [name, path] of Object.entries(PYTHON_FILES)) copyFileSync(path, join(outdir, name));
  }
}

if (import.meta.main) {
  await bundle(resolve(process.argv[2]), ["main.js", "worker.js", "python.js", "javascript.js"]);
}
