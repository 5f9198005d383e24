// The program reads UTF-8 and anything with a byte-order mark, and names a file that is neither.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { PACKAGE } from "./lib.mjs";
import { workplace } from "./outside.mjs";

const SCRIPT = "elect S1\ncity = Łódź\n";
const LESSON = "# Cities\nformat: 3\nminutes: 1\n\nWrite `city = Łódź`.\n\n```start\nservers 3\n```\n";

/** @param {string} text */
const toWindows1250 = (text) => Buffer.from(text.replace("Łódź", "\xA3\xF3d\x9F"), "latin1");

/**
 * Runs the program in a new folder with these files.
 * @param {string} command
 * @param {Record<string, string | Buffer>} files
 */
function run(command, files) {
  const place = workplace();
  for (const [path, content] of Object.entries(files)) place.write(path, content);
  const { status, stdout, stderr } = place.run(`node "${join(PACKAGE, "program/main.js")}" ${command}`);
  place.remove();
  return { status, output: stdout + stderr };
}

test("a script is read from UTF-8, and from UTF-16 with a byte-order mark", () => {
  const marked = `\u{FEFF}${SCRIPT}`;
  for (const bytes of [SCRIPT, marked, Buffer.from(marked, "utf16le"), Buffer.from(marked, "utf16le").swap16()]) {
    const { status, output } = run("run city.txt", { "city.txt": bytes });
    assert.equal(status, 0, output);
    assert.match(output, /Łódź/);
  }
});

/** A command, the file that is in Windows-1250 with its text, the exit code, and any outline. */
const CASES = [
  ["run city.txt", "city.txt", SCRIPT, 2],
  ["lesson check city.md", "city.md", LESSON, 1],
  ["lesson export city.md", "city.md", LESSON, 2],
  ["grade . --assignment city.md", "city.md", LESSON, 2],
  ["course .", "course.md", "# Łódź\n- tour\n", 2],
  ["course .", "city.md", LESSON, 1, "- city.md\n"],
  ["course .", "city.txt", SCRIPT, 0, "- city.txt\n"],
];

for (const [command, file, text, expected, outline] of CASES) {
  test(`\`${command}\` asks for ${file} in UTF-8 if it is in Windows-1250`, () => {
    const { status, output } = run(command, { ...(outline && { "course.md": outline }), [file]: toWindows1250(text) });
    assert.match(output, new RegExp(`${RegExp.escape(file)}.*UTF-8`));
    assert.equal(status, expected, output);
  });
}
