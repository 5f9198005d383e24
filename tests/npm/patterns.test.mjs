// The shells of Windows leave patterns to the program. Elsewhere, these tests tell it that it runs on Windows.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { PACKAGE, installed } from "./lib.mjs";

const FILES = ["José/b.md", "José/A.MD", "José/._b.md", "José/b.md~", "José/cmd", "w [1]/b.md", "w [1]/q (2).md"];
/** `fs.glob` goes by the real system. */
const IGNORES_CASE = ["win32", "darwin"].includes(process.platform);
/** A pattern and its matches. Without any, it has to be named as a missing file. */
const CASES = [
  ["win32", "José\\*.md", [...(IGNORES_CASE ? ["José/A.MD"] : []), "José/b.md"]],
  ["win32", "José/.*", ["José/._b.md"]],
  ["win32", "*\\b.md", ["José/b.md", "w [1]/b.md"]],
  ["win32", "w [?]\\* (?).md", ["w [1]/q (2).md"]],
  ["win32", "w [1]\\*(2).md", ["w [1]/q (2).md"]],
  ["win32", "none\\*.md", []],
  ["win32", "\\\\?\\C:\\none\\*.md", []],
  ["linux", "José/*.md", []],
];

for (const [platform, pattern, expected] of CASES) {
  test(`${pattern} on ${platform}`, (t) => {
    const cwd = installed(t);
    for (const path of FILES) {
      mkdirSync(dirname(join(cwd, path)), { recursive: true });
      writeFileSync(join(cwd, path), "# Notes\nminutes: 1\n\nLook.\n\n```start\nservers 3\n```\n");
    }

    const pretend = `data:text/javascript,Object.defineProperty(process, "platform", { value: "${platform}" })`;
    const args = ["--import", pretend, join(PACKAGE, "program/main.js"), "lesson", "check", pattern];
    const { stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: "utf8" });
    assert.deepEqual(stdout.replaceAll("\\", "/").match(/.+(?=: good)/g) ?? [], expected, stdout + stderr);
    assert.equal(stderr.includes(`${pattern}: there is no such file`), expected.length === 0, stderr);
  });
}
