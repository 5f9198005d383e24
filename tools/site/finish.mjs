// Trunk's hook after a build: names files by their content, lists the licences, and writes the service worker.
// Trunk hashes neither workers nor copied files, so an open tab could mix two deployments.

import { transformSync } from "esbuild";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { copyFileSync, readFileSync, readdirSync, renameSync, statSync, writeFileSync } from "node:fs";
import { join, parse } from "node:path";
import { readSourceAddress } from "./source.mjs";

const { TRUNK_STAGING_DIR: site, TRUNK_PUBLIC_URL: base, TRUNK_PROFILE: profile } = process.env;
if (!site) throw new Error("This script is a hook: run `trunk build`.");

const inSite = (/** @type {string} */ path) => join(site, path);
const minify = (/** @type {string} */ file) => transformSync(readFileSync(file), { minify: true }).code;
const escapeAttribute = (/** @type {string} */ text) => text.replaceAll("&", "&amp;").replaceAll('"', "&quot;");
const writeMeta = (/** @type {string} */ name, /** @type {string | number} */ content) => `<meta name="${name}" content="${escapeAttribute(String(content))}">`;

/**
 * The files at or below a path of the site, sorted.
 * @param {string} path
 * @returns {string[]}
 */
function listFiles(path) {
  if (statSync(inSite(path)).isFile()) return [path];
  return readdirSync(inSite(path)).toSorted().flatMap((name) => listFiles(path ? `${path}/${name}` : name));
}

/**
 * Sixteen digits, as `HASH` in static/offline.js expects.
 * @param {string} path a file or folder
 */
function hashContent(path) {
  const hash = createHash("sha256");
  for (const file of listFiles(path)) hash.update(file).update(readFileSync(inSite(file)));
  return hash.digest("hex").slice(0, 16);
}

/**
 * Puts its hash into the name of a file or folder, and returns the new name.
 * @param {string} path
 * @param {string} stem The service worker of an earlier release serves only the stems that it knows.
 */
function addHash(path, stem = parse(path).name) {
  const name = `${stem}-${hashContent(path)}${parse(path).ext}`;
  renameSync(inSite(path), inSite(name));
  return name;
}

/** Hashes the code, styles and messages, and returns the elements that name them. */
function linkAssets() {
  const script = base + addHash("page.js");
  const wasm = addHash("page_bg.wasm", "page");
  const catalogues = readdirSync(inSite("")).toSorted().filter((file) => file.endsWith(".ftl"));
  const source = readSourceAddress(process.env);
  return [
    `<link rel="stylesheet" href="${base}${addHash("page.css")}">`,
    `<script src="${base}${addHash("boot.js")}" defer></script>`,
    writeMeta("page-module", script),
    writeMeta("page-wasm", base + wasm),
    // A host that compresses does not tell the size that the progress bar needs.
    writeMeta("page-wasm-bytes", statSync(inSite(wasm)).size),
    writeMeta("page-worker", base + addHash("worker.js")),
    writeMeta("page-jobs-module", base + addHash("jobs.js")),
    writeMeta("page-jobs-wasm", base + addHash("jobs_bg.wasm", "jobs")),
    writeMeta("page-trials-module", base + addHash("trials.js")),
    writeMeta("page-trials-wasm", base + addHash("trials_bg.wasm", "trials")),
    writeMeta("page-write", `${addHash("sandbox", "write")}/write`),
    ...(source ? [writeMeta("page-source", source)] : []),
    ...catalogues.map((file) => writeMeta(parse(file).name, base + addHash(file, "words"))),
    `<link rel="icon" href="${base}${addHash("icon.svg")}" type="image/svg+xml">`,
  ].join("\n");
}

/** Listing takes a second, so a development build reuses the last list until the dependencies or the generator change. */
function writeLicences() {
  const list = "target/LICENSES.txt";
  const inputs = ["Cargo.lock", "package-lock.json", "tools/licences.mjs", ...readdirSync("tools/licences").map((name) => `tools/licences/${name}`)];
  const listedMs = statSync(list, { throwIfNoEntry: false })?.mtimeMs ?? -Infinity;
  if (profile === "release" || inputs.some((input) => statSync(input).mtimeMs > listedMs)) {
    execFileSync(process.execPath, ["tools/licences.mjs", "site", list], { stdio: "inherit" });
  }
  copyFileSync(list, inSite("LICENSES.txt"));
}

/** A browser renews its offline copy only when this script changes, so it has a hash of the whole site. */
function writeServiceWorker() {
  const files = listFiles("").filter((file) => file !== "index.html");
  const head = `const FILES = ${JSON.stringify(files)};\nself.siteDigest = "${hashContent("")}";\n`;
  writeFileSync(inSite("offline.js"), head + minify("static/offline.js"));
}

if (profile === "release") {
  for (const glue of ["page.js", "jobs.js", "trials.js", "sandbox/judge.js"].map(inSite)) writeFileSync(glue, minify(glue));
}
writeLicences();
const html = readFileSync(inSite("index.html"), "utf8").replaceAll(/\s*<!--.*?-->/g, "");
writeFileSync(inSite("index.html"), html.replace(/\s*<\/head>/, () => `\n${linkAssets()}\n</head>`));
writeServiceWorker();
