// The package and the command line install from a git URL, into empty folders. Both build the last commit, not the working files.

import assert from "node:assert/strict";
import { chmodSync, existsSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { UNLESS_LONG, launch } from "../page/lib.mjs";
import { ROOT, read } from "./lib.mjs";
import { electsAndCommits, workplace } from "./outside.mjs";

const URL = pathToFileURL(ROOT).href.replace(/\/$/, "");

test("the manifest for git installs offers what the package does", () => {
  const root = JSON.parse(read("package.json").replaceAll("package/", ""));
  const own = JSON.parse(read("crates/js/npm/package.json"));
  for (const field of ["name", "bin", "types", "exports", "engines"]) assert.deepEqual(root[field], own[field], field);
  assert.ok(read("Cargo.toml").includes(`[workspace.package]\nversion = "${root.version}"`));
});

test("`npm ci` builds the package for a project that depends on its git URL, but not in a clone", { skip: process.platform === "win32" }, (t) => {
  const place = workplace({ withRust: true });
  t.after(place.remove);
  const { name, version, scripts, files } = JSON.parse(read("package.json"));
  for (const folder of ["bin", "clone/tools", "user"]) mkdirSync(join(place.folder, folder), { recursive: true });
  place.write("bin/cargo", '#!/bin/sh\nmkdir -p package && echo "$@" > package/built\n');
  chmodSync(join(place.folder, "bin/cargo"), 0o755);
  place.write("clone/package.json", JSON.stringify({ name, version, scripts, files }));
  place.write("clone/tools/prepare.mjs", read("tools/prepare.mjs"));
  place.write("user/package.json", "{}");
  const inFolder = (folder, line) => place.must(`export PATH="$PWD/bin:$PATH" npm_config_audit=false npm_config_cache="$PWD/cache"; cd ${folder}; ${line}`);

  inFolder("clone", "npm install --ignore-scripts; npm ci");
  assert.ok(!existsSync(join(place.folder, "clone/package")));

  inFolder("clone", "git init -q; git add .; git -c user.name=Test -c user.email=test@example.org commit -qm Start");
  inFolder("user", `npm install --allow-git=root git+${pathToFileURL(join(place.folder, "clone"))}`);
  rmSync(join(place.folder, "cache"), { recursive: true });
  assert.equal(inFolder("user", "npm ci --allow-git=root >&2; cat node_modules/wavetank/package/built"), "xtask npm --out package\n");
});

test("from a git URL, cargo installs the command line and nothing else", { skip: UNLESS_LONG }, (t) => {
  const place = workplace({ withRust: true });
  t.after(place.remove);
  place.must(`cargo install --quiet --git ${URL} wavetank --root .`);
  assert.deepEqual(readdirSync(join(place.folder, "bin")), ["wavetank"]);
  assert.match(place.must("bin/wavetank lesson check votes"), /^( {2}.*\n)+votes: good\n$/);
});

test("from a git URL, the package builds itself and serves the page", { skip: UNLESS_LONG }, async (t) => {
  const [place, browser] = [workplace({ withRust: true }), await launch()];
  t.after(() => browser.close());
  // npm 12 refuses git URLs without --allow-git.
  place.must(`npm install --allow-git=root --prefix . git+${URL}`);
  place.write("run.mjs", 'import { Simulation } from "wavetank"; console.log(new Simulation().runUntil("leaders = 1"));');
  assert.equal(place.must("node run.mjs"), "true\n");
  await electsAndCommits(browser, await place.start(t, "npx --no wavetank serve --port 0"));
  t.after(place.remove);
});
