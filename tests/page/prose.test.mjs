// The Markdown of a lesson on the page. tests/it/learn/lesson_text.rs tests how it is read.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { deflateSync } from "node:zlib";
import { accessibleInBothThemes } from "./axe.mjs";
import { atStep, card, press } from "./course.mjs";
import { SIZES, harness } from "./lib.mjs";

const { open } = harness();

const body = readFileSync(new URL("data/prose.txt", import.meta.url), "utf8");
const prepare = (_, context) => context.route("**/course/week1/a.md", (route) => route.fulfill({ body }));

test("a lesson of format 3 shows tables, lists and links, and HTML as text", async (t) => {
  const page = await open(t, { query: "?lesson=course/week1/a.md&step=1", size: SIZES.phone, touch: true, tools: false, prepare });
  await atStep(page, 1);
  assert.deepEqual(await card(page).locator("th").allTextContents(), ["servers", "majority", "may fail", "example"]);
  assert.equal(await card(page).locator("ol ul li").innerText(), "Then see Figure 8.");
  assert.deepEqual(await card(page).locator("a.address").evaluateAll((links) => links.map((link) => link.getAttribute("href"))), [
    "https://raft.github.io/raft.pdf",
    "course/slides.pdf",
    "?lesson=course/week1/quiz.md",
    "?lesson=figure-8",
    "course/week1/notes.pdf",
  ]);
  assert.match(await card(page).innerText(), /the paper \(raft\.github\.io\)[^]*<img src=x onerror=alert\(1\)> Run \(javascript:/);
  assert.equal(await page.locator(".lesson-body").evaluate((it) => it.scrollWidth - it.clientWidth), 0);
  await accessibleInBothThemes(page, ".lesson");

  await page.locator("[name=answer]").fill("2");
  await page.keyboard.press("Enter");
  await card(page).locator("[data-right=true]").waitFor();
  await press(page, "lesson-next");
  await atStep(page, 2);
});

test("a file shows its warnings, and a link only its errors", async (t) => {
  const text = "# A\nminutes: 1\n\nSo $f$.\n\nask: A?\n- [ ] a\n- [ ] b\n";
  const page = await open(t, { query: `?lesson=shared#l1.${deflateSync(text).toString("base64url")}`, tools: false });
  assert.match(await page.locator(".flaws ul").innerText(), /^.*No answer to this question is right\.$/);
  await page.locator("#open-files").setInputFiles({ name: "a.md", mimeType: "text/markdown", buffer: Buffer.from(text) });
  await page.locator(".flaws li", { hasText: "a.md:4: warning: “$f$” is not rendered" }).waitFor();
});
