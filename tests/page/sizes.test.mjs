// The bounds of bytes: when each file is fetched, and what is said of one that grew.

import assert from "node:assert/strict";
import { test } from "node:test";
import { BETWEEN_BUILDS, group, stem, tooHeavy } from "./sizes.mjs";

const FILES = [
  { name: "index.html", gzip: 10 },
  { name: "page-0123456789abcdef.wasm", gzip: 500 },
  { name: "late-0123456789abcdef.wasm", gzip: 700 },
  { name: "fonts/inter.woff2", gzip: 40 },
  { name: "broken/one.json", gzip: 30 },
];
const BOUNDS = {
  firstLoad: { bound: 510 },
  firstUse: { bound: 1260 },
  typeface: { bound: 40 },
  pieces: { "index.html": 10, "page.wasm": 500, "late.wasm": 700 },
};

test("each file belongs to the first load, to the typeface, to a later part, or to what is fetched on demand", () => {
  const groups = {
    "first load": ["index.html", "page-0123456789abcdef.js", "page-67651d0938810867_bg.wasm", "icon-e606391e4582f56d.svg"],
    typeface: ["fonts/inter.woff2"],
    "learner's part": ["late-0123456789abcdef.wasm", "late-0123456789abcdef.css"],
    tools: ["tools-0123456789abcdef.wasm", "tools-0123456789abcdef.ftl", "offline.js"],
    "on demand": ["worker.js", "worker-0123456789abcdef.js", "language-zh-0123456789abcdef.ftl", "broken/one.json", "lessons/en/votes.md", "together/two.json", "fonts/OFL.txt", "wavetank.schema.json"],
  };
  for (const [wanted, names] of Object.entries(groups)) {
    for (const name of names) assert.equal(group(name), wanted, name);
  }
});

test("a bound outlives the content that a name tells", () => {
  assert.equal(stem("page-67651d0938810867_bg.wasm"), "page.wasm");
  assert.equal(stem("late-0123456789abcdef.css"), "late.css");
  assert.equal(stem("index.html"), "index.html");
});

test("what is at its bounds is not too heavy", () => {
  assert.deepEqual(tooHeavy(FILES, BOUNDS), []);
});

test("another build of the same sources may be some bytes heavier, and no more", () => {
  const late = (gzip) => FILES.map((file) => (file.name.startsWith("late") ? { ...file, gzip } : file));
  assert.deepEqual(tooHeavy(late(707), BOUNDS, BETWEEN_BUILDS), []);
  assert.match(tooHeavy(late(708), BOUNDS, BETWEEN_BUILDS).join(), /^late\.wasm has 708 .* bound of 700/);
});

const cases = [
  ["a file that grew is named, with its bound", {}, { "late-0123456789abcdef.wasm": 701 }, [/^late\.wasm has 701 .* bound of 700: whoever/]],
  ["a first load that grew is told with the files that are nearest to their bounds", { "page.wasm": 600 }, { "page-0123456789abcdef.wasm": 501 }, [/^the first load has 511 .*nearest to theirs: .*late\.wasm 700 of 700/]],
  ["the typeface has a bound of its own", {}, { "fonts/inter.woff2": 41 }, [/^the typeface has 41 .* bound of 40/]],
  ["first load, typeface and learner's part have a bound together", { "late.wasm": 800 }, { "late-0123456789abcdef.wasm": 711 }, [/^the first use has 1261 .* bound of 1260/]],
  ["what is fetched on demand has no bound", {}, { "broken/one.json": 1_000_000 }, []],
  ["a file without a bound is asked for one", { "late.wasm": undefined }, {}, [/^late\.wasm has no bound: whoever/]],
  ["a bound without a file is not left standing", { "gone.css": 5 }, {}, [/^gone\.css has a bound and is not there/]],
];
for (const [name, pieces, grown, sentences] of cases) {
  test(name, () => {
    const files = FILES.map((file) => ({ ...file, gzip: grown[file.name] ?? file.gzip }));
    const all = Object.entries({ ...BOUNDS.pieces, ...pieces }).filter(([, bound]) => bound !== undefined);
    const found = tooHeavy(files, { ...BOUNDS, pieces: Object.fromEntries(all) });
    assert.equal(found.length, sentences.length, found.join("\n"));
    sentences.forEach((sentence, at) => assert.match(found[at], sentence));
  });
}
