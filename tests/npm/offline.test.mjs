// A course that the teacher publishes again reaches the copy that a student's browser keeps.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { card } from "../page/course.mjs";
import { launch, poll } from "../page/lib.mjs";
import { serve } from "../page/serve.mjs";
import { PACKAGE, read } from "./lib.mjs";
import { workplace } from "./outside.mjs";

const LESSON = read("tests/stored/0.2/course/week1.md");
/** Differs only in its start, so the map of the course stays the same. */
const MENDED_LESSON = LESSON.replace("S1:F3 1222 ", "S1:F3 12222 ");

/**
 * Publishes a course of one lesson. `publish` replaces one of its files, publishes again and returns the service worker.
 * @param {import("node:test").TestContext} t
 */
function publishCourse(t) {
  const place = workplace();
  t.after(place.remove);
  const site = join(place.folder, "Übung");
  /** @type {(name: string, text: string) => string} */
  const publish = (name, text) => {
    place.write(`course/${name}`, text);
    place.must(`node "${join(PACKAGE, "program/main.js")}" course course --out "${site}"`);
    return readFileSync(join(site, "offline.js"), "utf8");
  };
  publish("week1.md", LESSON);
  return { site, publish };
}

test("the service worker changes with the title, the map or a lesson, and only then", (t) => {
  const { publish } = publishCourse(t);
  const workers = [
    publish("course.md", "# Raft\n- week1.md\n"),
    publish("course.md", "# Consensus\n- week1.md\n"),
    publish("course.md", "# Consensus\n- votes\n- week1.md\n"),
    publish("week1.md", MENDED_LESSON),
  ];
  assert.equal(new Set(workers).size, workers.length);
  assert.equal(publish("week1.md", MENDED_LESSON), workers.at(-1));
});

test("a student who only visits the map online gets a mended lesson offline", async (t) => {
  const { site, publish } = publishCourse(t);
  const server = await serve(site, { base: "/raft/", compress: false });
  t.after(server.close);
  const browser = await launch();
  t.after(() => browser.close());
  const page = await browser.newPage();
  await page.goto(server.url);
  // The page registers its service worker only some time after it has loaded everything.
  await page.waitForFunction(() => navigator.serviceWorker.controller, null, { timeout: 120_000 });

  publish("week1.md", MENDED_LESSON);
  await page.goto(server.url);
  await poll(page, async () => Boolean((await navigator.serviceWorker.ready).waiting));

  await server.close();
  // The browser's own cache would answer in place of the server.
  await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
  await page.goto(server.url);
  await page.getByRole("link", { name: /Who can be elected/ }).click();
  await card(page).getByText("Which servers can win an election?").waitFor();
  assert.equal(await page.evaluate(() => window.wavetank.state().servers[0].log.length), 5);
});
