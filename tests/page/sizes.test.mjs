// The bounds of bytes: when each file is fetched, and what is said of one that grew.

import assert from "node:assert/strict";
import { test } from "node:test";
import { group, tooHeavy } from "./sizes.mjs";

const FILES = [
  { name: "index.html", gzip: 10 },
  { name: "page-0123456789abcdef.wasm", gzip: 500 },
  { name: "late-0123456789abcdef.wasm", gzip: 700 },
  { name: "fonts/inter.woff2", gzip: 40 },
  { name: "broken/one.json", gzip: 30 },
];
const BOUNDS = { firstLoad: 510, firstUse: 1250, firstAnswer: 1260, tools: 1270, experiments: 1280 };

test("each file belongs to the first load, to the typeface, to a later part, or to what is fetched on demand", () => {
  const groups = {
    "first load": ["index.html", "page-0123456789abcdef.js", "page-67651d0938810867_bg.wasm", "icon-e606391e4582f56d.svg"],
    typeface: ["fonts/inter.woff2"],
    "learner's part": ["late-0123456789abcdef.wasm", "late-0123456789abcdef.css"],
    details: ["details-0123456789abcdef.wasm"],
    tools: ["tools-0123456789abcdef.wasm", "tools-0123456789abcdef.ftl", "offline.js"],
    experiments: ["measure-0123456789abcdef.wasm"],
    "on demand": ["write-0123456789abcdef/judge.js", "worker.js", "worker-0123456789abcdef.js", "language-zh-0123456789abcdef.ftl", "broken/one.json", "lessons/en/votes.md", "together/two.json", "fonts/OFL.txt", "wavetank.schema.json"],
  };
  for (const [wanted, names] of Object.entries(groups)) {
    for (const name of names) assert.equal(group(name), wanted, name);
  }
});

const cases = [
  ["what is at its bounds is not too heavy", {}, []],
  ["the first load counts for later waits too", { "index.html": 11 }, ["firstLoad", "firstUse"]],
  ["the typeface counts from the first use on", { "fonts/inter.woff2": 61 }, ["firstUse", "firstAnswer", "tools"]],
  ["what is fetched on demand has no bound", { "broken/one.json": 1_000_000 }, []],
];
for (const [name, grown, waits] of cases) {
  test(name, () => {
    const files = FILES.map((file) => ({ ...file, gzip: grown[file.name] ?? file.gzip }));
    assert.deepEqual(tooHeavy(files, BOUNDS).map((sentence) => sentence.split(" ")[0]), waits);
  });
}

test("a wait without a bound is too heavy", () => {
  assert.match(tooHeavy(FILES, { ...BOUNDS, tools: undefined }).join(), /^tools has 1250 bytes/);
});
