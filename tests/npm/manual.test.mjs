// The manual in the package, in a course's site and in its preview.

import assert from "node:assert/strict";
import { readFileSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { launch, watch } from "../page/lib.mjs";
import { crawlManual, searchManual } from "../page/manual.mjs";
import { pack, workplace } from "./outside.mjs";

const place = workplace();
let browser;

before(async () => {
  pack(place);
  place.must("npm install --prefix . ./wavetank.tgz");
  place.write("c/course.md", "# Raft\n- votes\n");
  browser = await launch();
});

after(async () => {
  await browser?.close();
  place.remove();
});

async function checkManual(t, command) {
  const site = await place.start(t, `${command} --port 0`);
  const page = await browser.newPage();
  const troubles = watch(page, site);
  await page.goto(`${site}manual/`);
  assert.deepEqual((await crawlManual(page)).broken, []);
  await searchManual(page, "snapshot");
  assert.deepEqual(troubles, []);
  await page.close();
}

test("the installed package serves the manual", (t) => checkManual(t, "npx wavetank"));

test("a course's preview has the manual", (t) => checkManual(t, "npx wavetank serve c"));

test("a course's site gets the manual without a warning, also if an earlier release made it", async (t) => {
  const site = join(place.folder, "site");
  const publish = () => assert.doesNotMatch(place.must("npx wavetank course c 2>&1"), /warning|manual\/|their solutions/);
  publish();
  rmSync(join(site, "manual"), { recursive: true });
  place.write("site/.wavetank-site", readdirSync(site).join("\n"));
  place.write("site/offline.js", readFileSync(join(site, "offline.js"), "utf8").replaceAll(/"manual\/[^"]+",/g, ""));
  publish();
  publish();
  await checkManual(t, "npx wavetank serve site");
});
