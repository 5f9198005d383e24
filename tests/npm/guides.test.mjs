// Follows pages of the manual in an empty folder: each command works, and prints what the page shows below it.
// teaching.test.mjs follows the guide to courses, and tests/page/explore_guide.test.mjs the guide to the page.

import assert from "node:assert/strict";
import { mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { test } from "node:test";
import { applyEdit, assertShows, readBlocks } from "../page/guide.mjs";
import { PACKAGE, ROOT } from "./lib.mjs";
import { workplace } from "./outside.mjs";

/** The exit code of each block of commands on a page. */
const EXIT_CODES = {
  "first-server": [0, 1, 0],
  "first-lesson": [0],
  "real-cluster": [0, 1, 0],
  experiments: [0],
  states: [0, 1],
  "command-line": [1, 0, 1],
  results: [0],
  goals: [0],
  options: [0],
  formats: [0],
  "broken-rules": [1],
};

/** A folder with the package's program, and with the manual's downloads. */
function prepare(t) {
  const place = workplace({ withRust: true });
  t.after(() => place.remove());
  const programs = join(place.folder, "node_modules/.bin");
  mkdirSync(programs, { recursive: true });
  symlinkSync(join(PACKAGE, "program/main.js"), join(programs, "wavetank"));
  place.must(`python3 -m zipfile -e "${join(ROOT, "docs/examples/etcd.zip")}" .`);
  return place;
}

for (const [name, codes] of Object.entries(EXIT_CODES)) {
  test(`the commands of docs/${name}.md print what it shows`, (t) => {
    const place = prepare(t);
    const settings = `export npm_config_offline=true PATH="${dirname(resolve(process.env.WAVETANK_PROGRAM))}:$PATH"`;
    const results = [];
    // Other tests install the programs.
    for (const block of readBlocks(name).filter(({ text }) => !/^(cargo|npm) install/.test(text))) {
      if (block.file) place.write(block.file, block.text);
      else if (block.language === "python") place.write("server.py", applyEdit(readFileSync(join(place.folder, "server.py"), "utf8"), block));
      else if (block.language === "sh") results.push(place.run(`${settings}\nexec 2>&1\n${block.text}`));
      else if (block.language === "text" && block.lead === "```") assertShows(results.at(-1).stdout, block.text);
    }
    assert.deepEqual(results.map(({ status }) => status), codes);
  });
}
