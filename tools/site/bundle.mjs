// Joins and minifies the page's styles and scripts, which Trunk would publish one by one: node bundle.mjs FOLDER

import { build } from "esbuild";
import { rmSync } from "node:fs";

const outdir = process.argv[2];

rmSync(outdir, { recursive: true, force: true });
await build({
  entryPoints: ["static/styles/page.css", "static/boot.js", "static/worker.js"],
  entryNames: "[name]",
  outdir,
  bundle: true,
  minify: true,
  charset: "utf8",
  external: ["*.woff2"],
  logLevel: "warning",
});
