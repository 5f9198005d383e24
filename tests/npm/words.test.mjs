// The package's module is compiled without messages, and gets them from words.js.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { unpackXz } from "../page/serve.mjs";
import { PACKAGE, load } from "./lib.mjs";

test("the package has the page's English messages, character for character, and none in its module", async () => {
  const { default: words } = await load("words.js");
  const catalogues = readdirSync(join(PACKAGE, "page")).filter((name) => name.startsWith("words-"));
  const texts = await Promise.all(catalogues.map((name) => unpackXz(readFileSync(join(PACKAGE, "page", name)))));
  assert.ok(texts.map(String).includes(words));
  assert.ok(words.includes("page-title = Wavetank: a Raft cluster"));
  assert.ok(!readFileSync(join(PACKAGE, "core_bg.wasm")).includes("page-title = "));
});
