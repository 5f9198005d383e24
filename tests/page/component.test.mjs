// <wavetank-run> in pages of other people: the examples of docs/slides.md, as they stand there.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { lookup } from "mime-types";
import { call, harness, pauseAt, withLong } from "./lib.mjs";
import { serve } from "./serve.mjs";

const { open, server } = harness();

const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");
const blocks = (language) => [...read("../../docs/slides.md").matchAll(new RegExp(`^\`\`\`${language}\\n([^]*?)^\`\`\`$`, "gm"))].map(([, text]) => text);
const [SCRIPT_SLIDE, FIGURE, SAVED] = blocks("html");
const SLIDES = SCRIPT_SLIDE.replace(/<wavetank-run[^]*<\/wavetank-run>/, '<wavetank-run show="figure-8" step="1" style="height: 600px"></wavetank-run>');

/** A tab with nothing stored, which may visit other hosts. */
async function emptyTab(t) {
  const script = await open(t, { query: "wavetank-run.js", ready: false, reducedMotion: true, expected: [/favicon|404/] });
  return script.context().newPage();
}

/** Opens a page that somebody else wrote, on another host than ours, with the files beside it. */
async function foreign(t, html, files = {}) {
  const ours = await server();
  const index = html.replaceAll("https://…/", ours.url);
  const host = createServer((request, response) => {
    const name = new URL(request.url, "http://127.0.0.1").pathname.slice(1) || "index.html";
    const found = { "index.html": index, ...files }[name] ?? (name.startsWith("reveal.js/") ? read(`node_modules/${name}`) : null);
    response.writeHead(found === null ? 404 : 200, { "content-type": lookup(name) || "text/plain" });
    response.end(found ?? "");
  });
  await new Promise((ready) => host.listen(0, "127.0.0.1", ready));
  t.after(() => (host.closeAllConnections(), host.close()));
  const page = await emptyTab(t);
  await page.goto(`http://127.0.0.1:${host.address().port}/`);
  return { page, run: page.frameLocator("iframe") };
}

test("an example at one of its steps is shown inside another page, also when that is loaded again", async (t) => {
  const { page, run } = await foreign(t, FIGURE);
  await run.getByText("step 3 of 5").waitFor();
  await run.locator("[data-do=next-caption]").click();
  await run.getByText("step 4 of 5").waitFor();
  await page.reload();
  await run.getByText("step 3 of 5").waitFor();
});

test("a teacher's lesson on another host is shown with its question", async (t) => {
  const html = '<script src="https://…/wavetank-run.js"></script><wavetank-run src="week5.md" step="2"></wavetank-run>';
  const { run } = await foreign(t, html, { "week5.md": read("../data/foreign/made/typed/week5.md") });
  await run.locator("[data-choice]").last().click();
  await run.locator("[data-right=true]").waitFor();
});

/** A run with two actions, as the page saves it. */
async function saved(t) {
  const page = await open(t, { query: "?seed=7" });
  await pauseAt(page, 400);
  await call(page, "act", { crash: { server: "S2" } });
  await call(page, "runFor", 400);
  await call(page, "act", { restart: { server: "S2" } });
  return JSON.stringify(await call(page, "document"));
}

test("a saved run is shown inside another page, after the action that it names, and without a banner", async (t) => {
  const { run } = await foreign(t, SAVED, { "my-run.wavetank.json": await saved(t) });
  await run.getByText("S2 crashes.").first().waitFor();
  assert.equal(await run.locator(".notice").count(), 0);
});

test("a saved run that is not there is named in a sentence", async (t) => {
  const { page } = await foreign(t, SAVED);
  await page.getByText("/my-run.wavetank.json cannot be read: 404").waitFor();

  // This also happens to a page that is opened as a file.
  await page.route("**/my-run.wavetank.json", (route) => route.abort());
  await page.reload();
  await page.getByText("/my-run.wavetank.json cannot be fetched. Open this page through a web server").waitFor();
});

test("a script in Windows-1250 is refused with its name", async (t) => {
  const html = SAVED.replace("my-run.wavetank.json", "city.txt");
  const { page } = await foreign(t, html, { "city.txt": Buffer.from("city = \xA3\xF3d\x9F\n", "latin1") });
  await page.getByText("/city.txt can't be read as text. Save it as UTF-8.").waitFor();
});

const onSlide = (page, index) => page.waitForFunction((h) => Reveal.getIndices().h === h, index);
const slides = (...contents) => SLIDES.replace(/<section>[^]*<\/section>/, contents.map((html) => `<section>${html}</section>`).join(""));

test("a remote goes through a script on a slide, and through one in a file, in type that grows with the frame", async (t) => {
  const second = '<section><wavetank-run src="story.txt" step="1" style="width: 600px; height: 400px"></wavetank-run></section>';
  const html = SCRIPT_SLIDE.replace(/<section><h2>.*<\/section>/, second);
  const { page } = await foreign(t, html, { "story.txt": "\ufeff# 100% + <b>one</b>\r\nelect S2\r\ncrash S2\r\n" });
  const [inline, file] = [0, 1].map((index) => page.frameLocator(`iframe >> nth=${index}`));
  await inline.getByText("step 0 of 7").waitFor();
  for (let step = 1; step <= 7; step += 1) {
    await page.keyboard.press("PageDown");
    await inline.getByText(`step ${step} of 7`).waitFor();
  }
  await inline.getByText("The write is lost").waitFor();
  await page.keyboard.press("PageDown");
  await onSlide(page, 1);
  await file.getByText("100% + <b>one</b>.").waitFor();
  const [large, small] = await Promise.all([inline, file].map((run) => run.locator(".caption-text").evaluate((it) => parseFloat(getComputedStyle(it).fontSize))));
  assert.ok(large >= 26 && small <= 18, `${large} and ${small} px`);
});

test("the speaker view's keys step the hall's run and its own copy, and then turn the slide", async (t) => {
  const notes = '<script src="reveal.js/dist/plugin/notes.js"></script><script>Reveal.initialize({ plugins: [RevealNotes] });';
  const html = SLIDES.replace('step="1"', 'step="2"').replace("<script>Reveal.initialize();", notes);
  const { page, run } = await foreign(t, html);
  await run.getByText("step 2 of 5").waitFor();
  await page.keyboard.press("PageDown");
  const [speaker] = await Promise.all([page.context().waitForEvent("page"), page.keyboard.press("s")]);
  t.after(() => speaker.close());
  const copy = speaker.frameLocator("#current-slide iframe").frameLocator("wavetank-run iframe");
  const showBoth = (step) => Promise.all([run, copy].map((it) => it.getByText(`step ${step} of 5`).waitFor()));
  await showBoth(3);

  for (const [key, step] of [["PageDown", 4], ["ArrowLeft", 3], ["ArrowRight", 4], ["PageDown", 5]]) {
    await speaker.keyboard.press(key);
    await showBoth(step);
  }
  assert.equal(await page.evaluate(() => Reveal.getIndices().h), 0);
  await speaker.keyboard.press("PageDown");
  await onSlide(page, 1);
});

for (const clicks of withLong([true], [false])) {
  test(`in slides the arrow keys go through the steps, turn the slide and come back, ${clicks ? "after" : "without"} a click`, async (t) => {
    const { page, run } = await foreign(t, SLIDES);
    await run.getByText("step 1 of 5").waitFor();
    if (clicks) await run.locator(".stage").click({ position: { x: 5, y: 5 } });
    for (const step of [2, 3, 4, 5]) {
      await page.keyboard.press("ArrowRight");
      await run.getByText(`step ${step} of 5`).waitFor();
    }
    assert.equal(await page.evaluate(() => Reveal.getIndices().h), 0);
    await page.keyboard.press("ArrowRight");
    await onSlide(page, 1);
    assert.equal(await page.evaluate(() => document.activeElement.localName), "body");
    await page.keyboard.press("ArrowLeft");
    await onSlide(page, 0);
    await page.keyboard.press("ArrowLeft");
    await run.getByText("step 4 of 5").waitFor();
    await page.keyboard.press("Space");
    await onSlide(page, 1);
  });
}

test("in slides a lesson far from the first slide is stepped through both ways", async (t) => {
  const { page, run } = await foreign(t, slides(0, 1, 2, 3, '<wavetank-run lesson="votes"></wavetank-run>', 5));
  await page.evaluate(() => Reveal.slide(4));
  await run.locator(".lesson-body").waitFor();
  // The frame answers messages in order, so its answer to a ping follows that to the key.
  const settle = () => new Promise((resolve) => {
    addEventListener("message", ({ data }) => data === "wavetank-ready" && resolve(Reveal.getIndices().h));
    document.querySelector("wavetank-run").shadowRoot.querySelector("iframe").contentWindow.postMessage("wavetank-ping", "*");
  });
  for (const [key, end] of [["ArrowRight", 5], ["ArrowLeft", 3]]) {
    await page.evaluate(() => Reveal.slide(4));
    const steps = new Set();
    for (let presses = 0; presses < 40 && (await page.evaluate(settle)) === 4; presses++) {
      steps.add(await run.locator("body").evaluate(() => location.search));
      await page.keyboard.press(key);
    }
    await onSlide(page, end);
    assert.ok(steps.size >= 6, [...steps].join());
  }
});

test("in slides two runs take turns, and one without steps or without its file holds nothing up", async (t) => {
  const example = '<wavetank-run show="figure-8" step="4" style="width: 50%; min-width: 0"></wavetank-run>';
  const { page } = await foreign(t, slides(`<div style="display: flex">${example}${example}</div>`, '<wavetank-run></wavetank-run><wavetank-run src="none.json"></wavetank-run>', 2));
  const [first, second, free] = [0, 1, 2].map((index) => page.frameLocator(`iframe >> nth=${index}`));
  for (const run of [first, second]) {
    await run.getByText("step 4 of 5").waitFor();
    await page.keyboard.press("PageDown");
    await run.getByText("step 5 of 5").waitFor();
  }
  await page.keyboard.press("PageDown");
  await onSlide(page, 1);
  await free.locator(".stage .server").first().waitFor();
  await page.keyboard.press("PageDown");
  await onSlide(page, 2);
});

test("an article keeps its focus, its keys and its scroll position", async (t) => {
  const runs = '<wavetank-run lesson="votes" step="5"></wavetank-run><wavetank-run show="figure-8" step="3"></wavetank-run>';
  const { page } = await foreign(t, `<script src="https://…/wavetank-run.js"></script><input autofocus><div style="height: 80vh"></div><div style="display: flex">${runs}</div>`);
  const lesson = page.frameLocator("iframe >> nth=0");
  // An explanation scrolls into view when it appears, also that of a stored answer. This click moves no focus.
  await lesson.locator("[data-choice]").last().dispatchEvent("click");
  await lesson.locator(".because").waitFor();
  await page.frameLocator("iframe >> nth=1").getByText("step 3 of 5").waitFor();
  for (const key of ["b", "ArrowLeft", "a"]) await page.keyboard.press(key);
  assert.deepEqual(await page.evaluate(() => [document.activeElement.value, scrollY]), ["ab", 0]);
  assert.ok(await lesson.locator(".because").evaluate((it) => it.getBoundingClientRect().top < innerHeight));
});

/** The environment with mdBook and Quarto that `cargo xtask test --long` makes. */
const MAKERS = process.env.WAVETANK_BOOKS;

const BOOKS = {
  mdBook: {
    build: ["mdbook", "build"],
    chapter: "src/raft.md",
    files: { "book.toml": "", "src/SUMMARY.md": "- [Raft](raft.md)\n" },
    built: "book/raft.html",
  },
  Quarto: {
    build: ["quarto", "render"],
    chapter: "raft.qmd",
    files: { "_quarto.yml": `${blocks("yaml")[0]}book:\n  title: Raft\n  chapters: [index.qmd, raft.qmd]\n`, "index.qmd": "# Preface\n" },
    built: "_book/raft.html",
  },
};

for (const [name, { build, chapter, files, built }] of Object.entries(BOOKS)) {
  test(`a chapter of a book that ${name} makes shows two runs`, { skip: !MAKERS && `${name} is not here`, timeout: 180_000 }, async (t) => {
    const folder = mkdtempSync(join(tmpdir(), "wavetank-book-"));
    t.after(() => rmSync(folder, { recursive: true }));
    const text = `# Raft\n\nAn example.\n\n${FIGURE}\nA run of ours.\n\n${SAVED}\nThe end.\n`;
    const all = { ...files, [chapter]: text.replaceAll("https://…/", (await server()).url), [join(chapter, "../my-run.wavetank.json")]: await saved(t) };
    for (const [file, content] of Object.entries(all)) {
      mkdirSync(join(folder, file, ".."), { recursive: true });
      writeFileSync(join(folder, file), content);
    }
    execFileSync("micromamba", ["run", "-p", MAKERS, ...build], { cwd: folder, stdio: "ignore" });
    const book = await serve(folder);
    t.after(() => book.close());
    const page = await emptyTab(t);
    const errors = [];
    page.on("pageerror", ({ message }) => errors.push(message));
    await page.goto(book.url + built);
    await page.frameLocator("iframe >> nth=0").getByText("step 3 of 5").waitFor();
    await page.frameLocator("iframe >> nth=1").getByText("S2 crashes.").waitFor();
    const [first, second] = await page.locator("wavetank-run").evaluateAll((runs) => runs.map((run) => run.getBoundingClientRect()));
    assert.deepEqual([second.width, second.height], [first.width, 480]);
    assert.deepEqual(errors, []);
  });
}
