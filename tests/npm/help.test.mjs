// The package prints the pages of the manual, and its messages name them.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { PACKAGE, load, read } from "./lib.mjs";

const run = (command, input) => spawnSync(process.execPath, [join(PACKAGE, "program/main.js"), ...command.split(" ")], { encoding: "utf8", input });

test("every page of the manual is a topic", async () => {
  const { renderTopic } = await load("program/help.js");
  for (const [, name] of read("docs/SUMMARY.md").matchAll(/\((.+)\.md\)/g)) {
    assert.equal(renderTopic(name.replace("README", "manual")).split("\n")[0], read(`docs/${name}.md`).split("\n")[0]);
  }
});

test("the usage names topics, a command keeps its help, and another name is an error that lists the topics", () => {
  const usage = run("help").stdout;
  const topics = [...usage.matchAll(/`npx wavetank (help \S+)`/g)];
  assert.deepEqual(topics.map(([, command]) => run(command).stdout[0]), ["#", "#", "#"]);
  assert.equal(run("help lesson").stdout, usage);
  const both = run("help course").stdout;
  assert.ok(both.startsWith(usage) && both.includes("\n# The built-in course"), both);

  const { status, stdout, stderr } = run("help ../README");
  assert.deepEqual([status, stdout], [2, ""]);
  assert.match(stderr, /there is no command or topic[^]*The topics are manual, explore, /);
});

test("links, pictures, comments and blocks become plain text", async () => {
  const { simplifyMarkdown } = await load("program/help.js");
  const [markdown, text] = read("tests/data/golden/help_markup.txt").split("→\n");
  assert.equal(simplifyMarkdown(markdown).replaceAll("npx ", ""), text);
});

test("errors of the program and of the library name their topic", async () => {
  const { stdout, stderr } = run("lesson check -", "# Votes\n\n## Elect\n\nElect S1.\n\ngoal: S1 leads\n");
  assert.match(stdout + stderr, /see `npx wavetank help goals`/);
  const { Simulation } = await load("node.js");
  assert.throws(() => new Simulation().runUntil(5), /see `npx wavetank help goals`/);
});

test("paragraphs, items and wide tables are wrapped, but no code", async () => {
  const { wrapBlocks } = await load("program/help.js");
  const long = "x".repeat(76);
  for (const [text, expected = text] of [
    [`${long} one two\nthree\n\nfour`, `${long} one\ntwo three\n\nfour`],
    [`- ${long} one\n  two\n- three`, `- ${long}\n  one two\n- three`],
    [`| a | b | c |\n|---|---|---|\n| ${long} | | 1 \\| 2 |`, `${long}\n    c: 1 | 2`],
    ["| a | b |\n|---|---|\n| 1 | 2 |"],
    [`Code:\n    ${long} one\n    two`],
  ]) {
    assert.equal(wrapBlocks(text), expected);
  }
});
