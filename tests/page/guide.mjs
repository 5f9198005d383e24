// Reads the examples of a page of the manual, for its tests and its pictures.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

/** The command that starts Python. On Windows, `python3` is usually missing, or only opens the Store. */
export const PYTHON = process.platform === "win32" ? "python" : "python3";

export const readGuide = (name) => readFileSync(new URL(`../../docs/${name}.md`, import.meta.url), "utf8").replaceAll("\r\n", "\n");

/** The fenced blocks of a page. `lead` is the line that introduces a block, and `file` the name under which it says to save it. */
export function readBlocks(name) {
  return Array.from(readGuide(name).matchAll(/(?<=^(.*)\n\n)(`{3,})(\w+)\n([^]*?)^\2$/gm), ([, lead, , language, text]) => ({
    lead,
    language,
    text,
    file: / as `([\w./-]+)`:$/.exec(lead)?.[1],
  }));
}

/** Puts a block of Python into the method that its introduction names. */
export function applyEdit(source, { lead, text }) {
  const [, part, method] = /the (top|body) of `(\w+)`:$/.exec(lead);
  const pattern = new RegExp(`( {4}def ${method}\\(.*\\n)([^]*?)(?=\\n {4}def )`);
  assert.match(source, pattern);
  return source.replace(pattern, (_, head, body) => head + text + (part === "top" ? body : ""));
}

/** The output has the lines that the manual shows, in their order. "…" stands for what it leaves out. */
export function assertShows(output, shown) {
  let from = 0;
  for (const piece of shown.split(/[\n…]/).map((it) => it.trim())) {
    const found = output.indexOf(piece, from);
    assert.ok(found !== -1, `the manual shows “${piece}”, but the output is:\n${output}`);
    from = found + piece.length;
  }
}
