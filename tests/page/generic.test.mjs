// What holds for the page whatever it shows: it is accessible, and runs no inline script.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { accessibleInBothThemes } from "./axe.mjs";
import { DIST, SIZES, harness } from "./lib.mjs";

const { open } = harness();

for (const [name, size] of Object.entries(SIZES)) {
  test(`axe finds nothing, and nothing has to be scrolled sideways, ${name}`, async (t) => {
    const page = await open(t, { size });
    await accessibleInBothThemes(page);
    const beyond = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    assert.ok(beyond <= 0, `${beyond} px stand out`);
  });
}

test("without JavaScript the page says what it needs", async (t) => {
  const page = await open(t, {
    javaScript: false,
    expected: [/failed: .*\.js csp/],
    ready: false,
  });
  assert.match(await page.locator("body").innerText(), /needs JavaScript and WebAssembly/);
});

test("the content security policy lets no inline script run", async (t) => {
  const html = await readFile(join(DIST, "index.html"), "utf8");
  assert.doesNotMatch(html, /<script(?![^>]*\ssrc=)/, "the page itself has none");
  const page = await open(t, { expected: [/Content Security Policy/] });
  const ran = await page.evaluate(() => {
    const script = document.createElement("script");
    script.textContent = "window.ran = true";
    document.body.append(script);
    return window.ran === true;
  });
  assert.equal(ran, false);
});
