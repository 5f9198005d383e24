// What the page says in rare states: damaged files, and a browser that refuses.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { call, file, harness, showPanel, started } from "./lib.mjs";

const { open } = harness();

const does = (page, name) => page.locator(`[data-do="${name}"]`);
const button = (page, name) => page.getByRole("button", { name, exact: true });
const shows = (within, text) => within.getByText(text).first().waitFor();
const notice = (page, text) => shows(page.locator(".notices"), text);
const act = (page, action) => call(page, "act", action);
const put = (value) => ({ op: { put: { key: "x", value } } });
const upload = (name, text) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
const choose = (page, name, text) => page.locator("header input[type=file]").setInputFiles(upload(name, text));

/** Text that does not compress: 44 characters for each of `count`. */
const noise = (count, salt = "") =>
  Array.from({ length: count }, (_, n) => createHash("sha256").update(`${salt} ${n}`).digest("base64")).join("");

/** A page, paused before the first event of its run. */
const begun = (t, query, options) => open(t, { query, reducedMotion: true, ...options });

/** Opens the page at another address. */
async function visit(page, query) {
  await page.goto(new URL(query, page.url()).href);
  await started(page);
}

test("exports, links and files say what the browser refused", async (t) => {
  const page = await begun(t, "?seed=7&off=oneVotePerTerm");
  const dialog = page.getByRole("dialog");
  const exported = async (what, refusal) => {
    await dialog.getByRole("radio", { name: what, exact: true }).check();
    await page.evaluate(refusal);
    await does(page, "export-save").click();
  };
  await file(page, "Export");
  await dialog.getByRole("radio", { name: "Trace", exact: true }).check();
  assert.equal(await dialog.getByRole("link", { name: "“Formats” in the manual" }).getAttribute("href"), "manual/formats.html");
  await dialog.getByRole("radio", { name: "Logs", exact: true }).check();
  const format = dialog.getByRole("combobox", { name: "Format" });
  await format.selectOption({ index: 0 });
  const [download] = await Promise.all([page.waitForEvent("download"), does(page, "export-save").click()]);
  const svg = await readFile(await download.path(), "utf8");
  assert.match(svg, />no entries</);
  assert.match(svg, /5 servers · without \w+/);
  await format.selectOption({ index: 1 });
  await exported("Logs", () => void (HTMLCanvasElement.prototype.toBlob = (done) => done(null)));
  await shows(dialog, "The browser could not create the picture. Try again, or choose SVG.");
  await exported("Recording", () => void (URL.createObjectURL = undefined));
  await shows(dialog, "The browser did not save the file. Allow downloads and try again.");
  await exported("Recording", () => void (window.Blob = undefined));
  await shows(dialog, "The browser has no room left for the file.");
  await visit(page, "?seed=8");

  await call(page, "pause");
  await act(page, { submit: put(noise(80)) });
  await does(page, "share").click();
  await shows(dialog, "Some chat and email apps cut off links longer than 2,000 to 8,000 characters.");
  await page.keyboard.press("Escape");
  await page.evaluate(() => delete window.CompressionStream);
  await does(page, "share").click();
  await shows(dialog, "This browser is too old to pack a run into a link.");
  await page.keyboard.press("Escape");

  await page.evaluate(() => delete window.Worker);
  await showPanel(page, "Search");
  await button(page, "Hunt from here").click();
  await shows(page, "The background worker could not be started.");

  const dataTransfer = await page.evaluateHandle(() => {
    const data = new DataTransfer();
    data.items.add(new File([" ".repeat(33 << 20)], "large.wavetank.json"));
    return data;
  });
  await page.dispatchEvent("body", "dragover", { dataTransfer });
  await shows(page, "Drop the files to open them");
  await page.dispatchEvent("body", "drop", { dataTransfer });
  await shows(page, /The file is 33 MB; the maximum for a run is 32 MB\./);
  await page.evaluate(() => void (Blob.prototype.arrayBuffer = () => Promise.reject(new DOMException("gone", "NotReadableError"))));
  await choose(page, "lesson.md", "# Gone");
  await shows(page, "The file could not be read. Choose it again.");
});

test("missing or damaged words, lists and stored runs are explained", async (t) => {
  const page = await begun(t, "?seed=7", { expected: [/words-/, /Failed to load resource/] });
  await page.route("**/words-*", (route) => route.abort());
  await does(page, "language").click();
  await notice(page, /^The page could not switch to /);
  await page.unroute("**/words-*");

  const damaged = (route) => route.fulfill({ body: "damaged" });
  const lessons = /lessons\/en\/index\.json/;
  await page.route(lessons, damaged);
  await showPanel(page, "Legend");
  await page.locator("[data-do=show-lessons]").click();
  await shows(page, /^The list cannot be read \(expected value at line 1 column 1\)$/);
  await page.unroute(lessons);
  await showPanel(page, "Legend");
  await page.locator("[data-do=show-lessons]").click();
  await page.locator('.course-map input[accept^=".json"]').setInputFiles(upload("progress.json", "[]"));
  await notice(page, "This file contains no lesson progress because it is some other JSON.");

  // The list still has a run that the storage has lost.
  await visit(page, "?seed=7");
  await call(page, "do", "crash S1");
  await showPanel(page, "Runs");
  await page.locator(".run-row").last().waitFor();
  await page.evaluate(() => void (window.wavetankKept.text = async () => undefined));
  await page.locator(".run-row").last().getByRole("button", { name: "Duplicate" }).click();
  await shows(page, "This run no longer exists. Another tab may have deleted it.");

  // The storage answers with damaged text, or with nothing.
  for (const [stored, text] of [
    ["damaged", /The run in this tab cannot be opened again\. \w+/],
    [undefined, "The run in this tab is no longer in the browser's storage."],
  ]) {
    await visit(page, `?seed=${stored ? 8 : 9}`);
    await page.addInitScript((stored) => {
      localStorage.clear();
      Object.defineProperty(window, "wavetankKept", {
        configurable: true,
        set: (kept) => Object.defineProperty(window, "wavetankKept", { value: { ...kept, text: async () => stored } }),
      });
    }, stored);
    await page.reload();
    await notice(page, text);
  }
});

test("a lesson of one's own says when it cannot be stored, solved, linked or judged", async (t) => {
  const page = await begun(t, "?seed=7");
  const fence = "```";
  const lesson = (text) =>
    ["# Alone", "minutes: 1", "", text, "", `${fence}start`, "servers 1", "manual", fence, "goal: S1 is in term 99 :: term(S1) = 99"]
      .concat("hint: search", `${fence}solution`, "timeout S1", fence, "")
      .join("\n");
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await choose(page, "alone.md", lesson(`Go on.\n\n${noise(1000)}`));
  await notice(page, "This browser could not store the lesson, so it will be gone when you reload.");
  await button(page, "Hint").click();
  await shows(page, "The search didn't find a solution within its limits, but there may still be one.");
  await page.route(/worker-\w+\.js/, (route) => route.fulfill({ contentType: "text/javascript", body: 'postMessage("damaged")' }));
  await button(page, "Hint").click();
  await shows(page, /^The search could not run\. The background worker's answer could not be read: /);
  await does(page, "show-lessons").click();
  await does(page, "own-share").click();
  await shows(page, "This lesson is too long for a link. Save it as a file instead.");

  const answers = ["- Two. :: leaders = 2", "  > No.", "- Three. :: leaders = 3", "  > No."];
  const question = ["ask: How many lead?", ...answers, `${fence}then`, "timeout S1", fence, "because: Nobody has voted."];
  await choose(page, "odd.md", ["# Odd", "minutes: 1", "", "Guess.", "", `${fence}start`, "servers 3", "manual", fence, ...question, ""].join("\n"));
  await page.locator(".lesson").locator("[data-choice]").first().click();
  await notice(page, "None of the answers fits what happened.");
});
