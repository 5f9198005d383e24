// Bundles the libraries of the npm package's program into a package that has the program already: node tools/package.mjs FOLDER

import { build } from "esbuild";
import { join } from "node:path";

await build({
  entryPoints: [join(import.meta.dirname, "../crates/js/npm/program/libraries.js")],
  outfile: join(process.argv[2], "program/libraries.js"),
  bundle: true,
  minify: true,
  platform: "node",
  format: "esm",
  // The libraries load Node's modules with `require`, which an ES module doesn't have.
  banner: { js: 'import { createRequire } from "node:module";\nconst require = createRequire(import.meta.url);' },
  logLevel: "warning",
});
