// How the editor indents pasted code. The tests need no built site: they bundle the editor alone.

import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { launch } from "./lib.mjs";

const entry = join(import.meta.dirname, "../../static/write/editor.js");
const { build } = createRequire(entry)("esbuild");
const { outputFiles } = await build({ entryPoints: [entry], bundle: true, globalName: "bundle", loader: { ".css": "empty" }, write: false });

/** Each case has the text, with its caret or selection marked by |, then the clipboard, then the result. */
const CASES = {
  python: {
    "an indented block": ["def f():\n    |", "        if a:\n            b\n        c", "def f():\n    if a:\n        b\n    c"],
    "a block without indentation": ["    |", "if a:\n    b\nc", "    if a:\n        b\n    c"],
    "an indented line": ["    |", "        a", "    a"],
    "statements copied from their first character": ["    |", "a\n        b", "    a\n    b"],
    "a block copied from its first character": ["    |", "if a:\n            b", "    if a:\n        b"],
    "a block that ends two levels up": ["        |", "if a:\n            b\n    def g():", "        if a:\n            b\n    def g():"],
    "a line that goes on": ["    |", "f(a,\n  b)\nc", "    f(a,\n      b)\n    c"],
    "blank lines and CRLF": ["    |", "\r\n  a\r\n  \r\n  b", "    \n    a\n\n    b"],
    "a final line break before code": ["    |c", "        a\n        b\n", "    a\n    b\n    c"],
    "a final line break over whole lines": ["    |x\n|    c", "        a\n", "    a\n    c"],
    "tabs among spaces": ["    |", "\t\tif a:\n\t\t\tb", "    if a:\n        b"],
    "spaces among tabs": ["\t|", "if a:\n    b", "\tif a:\n\t\tb"],
    "nothing at the start of a line": ["a\n|", "    b\n      c", "a\n    b\n      c"],
    "nothing over the whole file": ["|    a\n|", "  b\nc\n", "  b\nc\n"],
    "nothing after code": ["    a = |", " [\n  1]", "    a =  [\n  1]"],
    "nothing that is only spaces": ["  |a", "  ", "    a"],
  },
  javascript: {
    "a block with wider levels": ["  |", "if (a) {\n        b;\n    }", "  if (a) {\n      b;\n  }"],
    "the end of a block": ["    |", "a;\n      }", "    a;\n  }"],
    "a chain of calls": ["  |", "a\n  .b();", "  a\n    .b();"],
    "lines that would start before the margin": ["  |", "      a;\n}", "  a;\n}"],
  },
};

let browser;
let page;
before(async () => {
  browser = await launch();
  page = await browser.newPage();
  await page.addScriptTag({ content: outputFiles[0].text });
  await page.evaluate(() => {
    window.openEditor = (language, marked, readOnly) => {
      const [before, selected] = marked.split("|").slice(0, -1);
      document.body.replaceChildren();
      window.bundle.createEditor(document.body, { language, value: marked.replaceAll("|", ""), label: "Code", readOnly }).focus();
      document.activeElement.setSelectionRange(before.length, before.length + (selected?.length ?? 0));
      return document.activeElement;
    };
  });
});
after(() => browser?.close());

/** Pastes into a new editor, through the real clipboard. */
async function paste(language, marked, clipboard, readOnly = false) {
  await page.evaluate((text) => {
    document.body.replaceChildren(Object.assign(document.createElement("textarea"), { value: "copy me" }));
    document.body.firstChild.addEventListener("copy", (event) => {
      event.clipboardData.setData("text/plain", text);
      event.preventDefault();
    });
  }, clipboard);
  await page.locator("textarea").selectText();
  await page.keyboard.press("ControlOrMeta+C");
  await page.evaluate((values) => void window.openEditor(...values), [language, marked, readOnly]);
  await page.keyboard.press("ControlOrMeta+V");
  return page.locator("textarea");
}

test("pasted code fits its place", async () => {
  const results = await page.evaluate((languages) => {
    const pasteInto = (language, [marked, text]) => {
      const editor = window.openEditor(language, marked, false);
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", text);
      // The browser inserts nothing for an event that a script has made.
      if (editor.dispatchEvent(new ClipboardEvent("paste", { clipboardData, cancelable: true }))) editor.setRangeText(text);
      return editor.value;
    };
    return Object.entries(languages).map(([language, cases]) => Object.entries(cases).map(([name, it]) => [name, pasteInto(language, it)]));
  }, CASES);
  assert.deepEqual(results, Object.values(CASES).map((cases) => Object.entries(cases).map(([name, [, , expected]]) => [name, expected])));
});

test("one Undo takes back a paste, whether it was fitted or not", async () => {
  for (const name of ["a final line break over whole lines", "nothing after code"]) {
    const [marked, clipboard, expected] = CASES.python[name];
    const editor = await paste("python", marked, clipboard);
    assert.equal(await editor.inputValue(), expected);
    await editor.press("ControlOrMeta+Z");
    assert.equal(await editor.inputValue(), marked.replaceAll("|", ""));
  }
});

test("pasting leaves a read-only editor alone", async () => {
  const editor = await paste("python", "    |", "a\nb", true);
  assert.equal(await editor.inputValue(), "    ");
});
