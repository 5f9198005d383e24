// Trunk's hook after a build (tools/site/finish.mjs), on a site of empty files.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { listFiles } from "./sizes.mjs";

const MODULES = ["page", "jobs", "trials"].flatMap((name) => [`${name}.js`, `${name}_bg.wasm`]);
const FILES = [...MODULES, "index.html", "page.css", "boot.js", "worker.js", "icon.svg", "sandbox/judge.js", "lessons/a.md"];

async function finish(t, files) {
  const site = mkdtempSync(join(tmpdir(), "wavetank-"));
  t.after(() => rmSync(site, { recursive: true }));
  for (const file of files) {
    mkdirSync(dirname(join(site, file)), { recursive: true });
    writeFileSync(join(site, file), file === "index.html" ? "<head></head>" : "");
  }
  const env = { ...process.env, TRUNK_STAGING_DIR: site, TRUNK_PUBLIC_URL: "./", TRUNK_PROFILE: "debug" };
  execFileSync(process.execPath, ["tools/site/finish.mjs"], { cwd: new URL("../..", import.meta.url), env });
  return { files: (await listFiles(site)).toSorted(), worker: readFileSync(join(site, "offline.js"), "utf8") };
}

test("hidden files change nothing in the site, and a development build is not packed", async (t) => {
  const plain = await finish(t, FILES);
  assert.deepEqual(await finish(t, [...FILES, ".DS_Store", "lessons/._a.md", "sandbox/.cache/.x"]), plain);
  assert.match(plain.files.join(), /page-\w+\.wasm/);
});
