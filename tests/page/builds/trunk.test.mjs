// `trunk serve` in a fresh checkout gives the whole product.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { launch, started, watch } from "../lib.mjs";
import { serve } from "../serve.mjs";
import { SOLUTIONS, control, openWrite, verdict } from "../write.mjs";
import { copyCheckout } from "./checkout.mjs";

const checkout = copyCheckout();
let trunk;
let browser;
let url;
let log = "";

before(async () => {
  // The port of a server that has just closed is free.
  const placeholder = await serve(checkout.cwd);
  await placeholder.close();
  url = placeholder.url;
  trunk = spawn(process.env.WAVETANK_TRUNK, ["serve", "--skip-version-check", "--port", new URL(url).port], checkout);
  await new Promise((resolve, reject) => {
    for (const stream of [trunk.stdout, trunk.stderr]) stream.on("data", (text) => (log += text).includes("server listening") && resolve());
    trunk.on("error", reject).on("exit", () => reject(new Error(log)));
  });
  assert.doesNotMatch(log, /ERROR/);
  browser = await launch();
});

after(async () => {
  await browser?.close();
  if (trunk.kill()) await once(trunk, "exit");
  rmSync(checkout.cwd, { recursive: true });
});

async function open(t, { query, expected }) {
  const page = await browser.newPage();
  page.setDefaultTimeout(120_000);
  const troubles = watch(page, url, expected);
  t.after(async () => {
    await page.close();
    assert.deepEqual(troubles, []);
  });
  await page.goto(url + query);
  await started(page);
  return page;
}

test("a cluster elects, replicates and explains", async (t) => {
  const page = await open(t, { query: "?seed=7" });
  await control(page, "ask").click();
  await page.locator(".cell", { hasText: "x" }).nth(4).waitFor();
  await control(page, "why").click();
  assert.match(await page.locator(".answer-text").textContent(), /S\d/);
});

test("a lesson opens in Chinese, and so does an example", async (t) => {
  const page = await open(t, { query: "?lesson=votes&lang=zh" });
  assert.match(await page.locator(".lesson h2").first().textContent(), /会有两个领导者吗？/);
  await page.goto(`${url}?show=figure-8`);
  await page.locator(".has-steps").waitFor();
});

test("the worker reads the log of a real cluster", async (t) => {
  const page = await open(t, { query: "?seed=7" });
  await page.locator("#open-files").setInputFiles(join(checkout.cwd, "tests/data/foreign/ovsdb/healthy/a.db"));
  await page.locator(".foreign-tape").waitFor();
});

for (const [language, code] of Object.entries(SOLUTIONS)) {
  test(`a server in ${language} gets its verdict`, async (t) => {
    assert.match(await verdict(await openWrite(open, t, { language, code })), /^Stage 1 passes/);
  });
}

test("only a changed file starts another build, and the page then reloads", async (t) => {
  const page = await open(t, { query: "?lesson=votes" });
  assert.equal(log.match(/starting build/g).length, 1, log);
  appendFileSync(join(checkout.cwd, "static/styles/base.css"), ":root { --edited: yes; }\n");
  await page.waitForFunction(() => getComputedStyle(document.documentElement).getPropertyValue("--edited") === "yes");
});

test("an edit in docs/ reaches the manual, and the licences are there", async (t) => {
  const page = await open(t, { query: "?seed=7" });
  const reloaded = page.waitForEvent("load");
  appendFileSync(join(checkout.cwd, "docs/README.md"), "\nAn edited sentence.\n");
  await reloaded;
  await started(page);
  assert.match(await (await fetch(`${url}manual/`)).text(), /An edited sentence/);
  assert.match(await (await fetch(`${url}LICENSES.txt`)).text(), /mdBook/);
});

test("a reworded message shows without compiling Rust", async (t) => {
  const page = await open(t, { query: "?seed=7" });
  const logged = log.length;
  for (const language of ["zh", "en"]) {
    const file = join(checkout.cwd, `static/words/${language}/common.ftl`);
    writeFileSync(file, readFileSync(file, "utf8").replace(/^page-title = .*/m, "page-title = Reworded"));
  }
  await page.waitForFunction(() => document.title === "Reworded");
  assert.doesNotMatch(log.slice(logged), /Compiling/);
});
