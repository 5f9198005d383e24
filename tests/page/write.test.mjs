// Write your own: the editor, the verdicts, and how the learner's code is kept, shared and graded.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { readSheet } from "../npm/zip.mjs";
import { accessible } from "./axe.mjs";
import { PYTHON } from "./guide.mjs";
import { DIST, SIZES, THEMES, controls, harness, started, withLong } from "./lib.mjs";
import { SOLUTIONS, checkOurParts, control, editor, enter, fromMenu, openWrite, patch, truncating, verdict } from "./write.mjs";

const { open } = harness();
const openEditor = (t, options) => openWrite(open, t, { language: "javascript", ...options });
const upload = (name, text) => ({ name, mimeType: "application/octet-stream", buffer: Buffer.from(text) });
const shows = (page, code) => page.waitForFunction((text) => document.querySelector(".write-editor textarea")?.value === text, code);

async function download(page, start) {
  const [file] = await Promise.all([page.waitForEvent("download"), start()]);
  const bytes = readFileSync(await file.path());
  return { name: file.suggestedFilename(), bytes, text: String(bytes) };
}

test("the editor and the JavaScript runtime weigh at most 50 kB, its tracer 37 kB, and Python 6.4 MB", () => {
  const files = readdirSync(DIST, { recursive: true }).map((name) => name.replaceAll("\\", "/"));
  const bounds = [[/^write(-[0-9a-f]{16})?\/write\/(?!python|tracer)/, 50_000], [/\/write\/tracer\.js$/, 37_000], [/\/python[^/]*$/, 6_400_000]];
  for (const [pattern, bound] of bounds) {
    const gzip = files.filter((name) => pattern.test(name)).reduce((sum, name) => sum + gzipSync(readFileSync(join(DIST, name)), { level: 9 }).length, 0);
    assert.ok(gzip > 0 && gzip <= bound, `${pattern}: ${gzip} bytes`);
  }
});

for (const name of withLong(["wide", "phone"], ["tablet"])) {
  test(`a verdict can be read, with few controls and nothing for axe, ${name}`, async (t) => {
    const theme = THEMES[name === "wide" ? 0 : 1];
    const page = await openEditor(t, { stage: 4, code: truncating("javascript"), size: SIZES[name], theme, touch: name === "phone" });
    assert.ok((await controls(page)).length <= 18, String(await controls(page)));
    assert.match(await verdict(page), /^S1 deleted entry 2, although nothing/);
    await page.locator(".write-run .ghost").waitFor();
    await page.waitForFunction(() => document.querySelector(".headline").getBoundingClientRect().bottom <= innerHeight);
    assert.ok((await controls(page)).length <= 18, String(await controls(page)));
    assert.ok(await page.locator(".write").evaluate((place) => place.scrollWidth <= innerWidth));
    await accessible(page, "header", ".write");

    // The named line comes into view, on a narrow screen in its own tab.
    assert.equal(await editor(page).isVisible(), name !== "phone");
    await control(page, "show-line").click();
    const [line, box] = await Promise.all([".pce-line.named[data-note]", ".write-editor"].map((it) => page.locator(it).first().boundingBox()));
    assert.ok(line.y >= box.y && line.y + line.height <= box.y + box.height && (await editor(page).isVisible()));
    await accessible(page, ".write-code");
  });
}

test("prints show after a pass and a failure, in a fold that stays open, and all steps can be saved", async (t) => {
  const printing = (code) => patch(code, "run(Server);", 'console.log("<b>" + "loaded</b>");\nrun(Server);');
  const page = await openEditor(t, { code: printing(SOLUTIONS.javascript) });
  assert.match(await verdict(page), /^Stage 1 passes/);
  await page.locator(".write-steps summary").click();
  assert.match(await page.locator(".write-steps[open] pre").textContent(), /\| <b>loaded<\/b>/);

  await enter(page, printing(patch(SOLUTIONS.javascript, "m.lastLogIndex", "m.missing.index")));
  assert.match(await verdict(page), /^TypeError/);
  assert.match(await page.locator(".marked-line.ran").textContent(), /m\.missing\.index/);
  assert.match(await page.locator(".write-remark").textContent(), /onRequestVote \(server\.mjs:\d+.*\n.*onMessage \(server\.mjs:\d+/);
  assert.match(await page.locator(".write-steps[open] pre").textContent(), /\| <b>loaded<\/b>/);
  const { name, text } = await download(page, () => control(page, "save-failure").click());
  assert.equal(name, "failure.txt");
  assert.match(text, /^TypeError[^]*\| <b>loaded<\/b>[^]*S1 gets RequestVote[^]*onMessage/);
});

test("the course and the verdict are also in Chinese", async (t) => {
  const page = await openEditor(t, { query: "?lang=zh&write" });
  await page.getByText("图 2 的要求").waitFor();
  assert.match(await verdict(page), /^S1 仍停留在任期/);
});

test("a test shows its progress and can be cancelled", async (t) => {
  const page = await openEditor(t, { stage: 7, code: SOLUTIONS.javascript });
  await control(page, "test").click();
  await page.waitForFunction(() => document.querySelector(".write-progress:not([data-loading]) progress")?.value > 0);
  assert.equal(await verdict(page), "");
  assert.equal(await control(page, "test").textContent(), "Test");
});

for (const language of withLong([], ["javascript", "python"])) {
  test(`${language}: the solution passes all stages`, async (t) => {
    const page = await openWrite(open, t, { language, code: SOLUTIONS[language], stage: 7 });
    assert.match(await verdict(page), /^Stage 7 passes/);
    assert.equal(await page.locator(".write-stages [data-stage].passed").count(), 7);
    await page.getByText("Your servers are in a storm").waitFor({ timeout: 60_000 });
    assert.match(await page.locator(".write-real pre").textContent(), language === "python" ? /--udp S3/ : /node server\.mjs/);

    // Python unpacks the download, and the server has to start with nothing but what is in it.
    const folder = mkdtempSync(join(tmpdir(), "wavetank-"));
    t.after(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, "server.zip"), (await download(page, () => control(page, "real-download").click())).bytes);
    execFileSync(PYTHON, ["-m", "zipfile", "-e", "server.zip", "."], { cwd: folder });
    const [program, ending] = language === "python" ? [PYTHON, "py"] : [process.execPath, "mjs"];
    assert.deepEqual(readdirSync(folder).toSorted(), [`server.${ending}`, "server.zip", `wavetank.${ending}`]);
    execFileSync(program, [`server.${ending}`], { cwd: folder, input: "" });
  });
}

test("our parts in JavaScript up to a stage pass it", async (t) => {
  await checkOurParts(await openEditor(t), "javascript");
});

test("our part passes a stage, and the learner's code comes back", async (t) => {
  const page = await openEditor(t);
  const mine = `// Mine\n${await editor(page).inputValue()}`;
  await enter(page, mine);
  await page.getByText("Stuck?").click();
  await control(page, "take-part").click();
  assert.match(await verdict(page), /^Stage 1 passes/);
  await page.locator("[data-do=stages].passed").waitFor();
  assert.match(await page.locator("[data-stages=skipped]").textContent(), /^You skipped stage 1/);
  await fromMenu(page, "code-earlier");
  await shows(page, mine);
  await fromMenu(page, "code-reset");
  await page.locator('[data-stage="1"]:not(.passed)').waitFor();
});

test("the longest menu fits a small phone, and brings back the stored code that passed a stage", async (t) => {
  const size = { width: 360, height: 520 };
  const stored = { "write.language": "javascript", "server.javascript": "c" };
  for (const stage of "1234567") stored[`server.javascript.stage${stage}`] = `// Passed ${stage}`;
  const store = (items) => window === window.top && Object.entries(items).forEach(([key, value]) => localStorage.setItem(`wavetank.${key}`, value));
  const page = await openEditor(t, { size, prepare: (tab) => tab.addInitScript(store, stored) });
  await shows(page, "c");
  await control(page, "code-menu").click();
  const { x, y, width, height } = await page.locator("#code-menu").boundingBox();
  assert.ok(x >= 0 && y >= 0 && width > 250 && x + width <= size.width + 1 && y + height <= size.height + 1, String([x, y, width, height]));
  await page.getByText("Bring back what passed stage 1: Vote").click();
  await shows(page, "// Passed 1");
  await fromMenu(page, "code-earlier");
  await shows(page, "c");
});

test("Undo survives a change of screen, and reaches no other student's code", async (t) => {
  const page = await openEditor(t, { code: "// Mine" });
  const storeElsewhere = (key, value) =>
    page.evaluate((entry) => {
      localStorage.setItem(entry.key, entry.value);
      dispatchEvent(new StorageEvent("storage", { key: entry.key, storageArea: localStorage }));
    }, { key: `wavetank.${key}`, value });
  await editor(page).press("ControlOrMeta+A");
  await page.keyboard.type("c");
  await control(page, "explore").click();
  await storeElsewhere("server.javascript", "// From another tab");
  await control(page, "write").click();
  await shows(page, "// From another tab");
  for (const [keys, code] of [["Z", "c"], ["Z", "// Mine"], ["Shift+Z", "c"]]) {
    await editor(page).press(`ControlOrMeta+${keys}`);
    await shows(page, code);
    assert.equal(await page.evaluate(() => localStorage["wavetank.server.javascript"]), code);
  }

  await storeElsewhere("student", "1");
  await page.locator(".course-map").waitFor();
  await control(page, "write").click();
  await fromMenu(page, "code-language");
  const starter = await page.evaluate(() => window.wavetankWrite.starter("javascript"));
  await shows(page, starter);
  await editor(page).press("ControlOrMeta+Z");
  assert.equal(await editor(page).inputValue(), starter);
});

test("a file is downloaded as it is, and opened as editors save it", async (t) => {
  const code = '// é 中 <b>\nconsole.log("a");\n';
  const page = await openEditor(t, { code });
  assert.deepEqual(await download(page, () => fromMenu(page, "code-download")), { name: "server.mjs", bytes: Buffer.from(code), text: code });
  const windows = `\uFEFF${code.replaceAll("\n", "\r\n")}`;
  for (const bytes of [Buffer.from(windows), Buffer.from(windows, "utf16le")]) {
    await enter(page, "");
    await page.locator("#code-file").setInputFiles(upload("Server.MJS", bytes));
    await shows(page, code);
  }
  const refusals = [
    [upload("server.go", "a"), /runs Python/],
    [upload("big.py", "#".repeat(1e6)), /big\.py was not opened/],
    // “city = Łódź” in Windows-1250.
    [upload("city.mjs", Buffer.from("// city = \xA3\xF3d\x9F\n", "latin1")), /city\.mjs was not opened.*UTF-8/],
  ];
  for (const [file, why] of refusals) {
    await page.locator("#code-file").setInputFiles(file);
    await page.getByText(why).first().waitFor();
    assert.equal(await editor(page).inputValue(), code);
  }
});

test("code from a link is text until Run, and leaves the reader's own alone", async (t) => {
  const code = 'throw new Error("<b>it ran</b>")';
  const page = await openEditor(t, { code, permissions: ["clipboard-read", "clipboard-write"] });
  await fromMenu(page, "code-link");
  await page.getByText("The link has been copied").waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await enter(page, "// Mine");
  await page.goto(link);
  await started(page);
  await shows(page, code);
  assert.equal(await page.locator(".write-verdict [role=status]").textContent(), "");
  assert.deepEqual([await control(page, "test").textContent(), await control(page, "watch").count()], ["Run", 0]);
  assert.equal(await verdict(page), "Line 1: Error: <b>it ran</b>");
  await control(page, "code-own").click();
  await shows(page, "// Mine");

  // Back shows the link's code in the open screen. Undo must not make it the reader's.
  await page.goBack();
  await shows(page, code);
  await control(page, "code-own").click();
  await shows(page, "// Mine");
  await editor(page).press("ControlOrMeta+Z");
  assert.equal(await editor(page).inputValue(), "// Mine");

  await page.goto(link.slice(0, -12));
  await page.getByText("The code in this link can't be opened").waitFor();
  await shows(page, "// Mine");
});

test("code travels in the progress file, and grading runs it again", async (t) => {
  const code = truncating("javascript");
  const student = await openEditor(t, { code });
  await student.evaluate(() => localStorage.setItem("wavetank.server.javascript.passed", "1234567"));
  await control(student, "show-lessons").click();
  const { text } = await download(student, () => control(student, "lessons-save").click());

  const teacher = await open(t, { tools: false });
  await control(teacher, "show-lessons").click();
  await teacher.locator('.course-map input[accept^=".json"]').setInputFiles(upload("progress.json", text));
  await teacher.waitForFunction((sent) => localStorage.getItem("wavetank.server.javascript") === sent, code);
  await control(teacher, "for-teachers").click();
  await control(teacher, "grades").click();
  await teacher.locator("[name=grade-lesson]").selectOption("/servers");
  const loop = patch(SOLUTIONS.javascript, "run(Server);", "for (;;);");
  await teacher.locator("[name=grade-files]").setInputFiles([upload("a.json", text), upload("b.mjs", loop), upload("c.json", "{")]);
  await teacher.getByText("0 of 2 done.").waitFor();
  await control(teacher, "grade-servers").click();
  // The button appears with the first result, while the endless loop still runs.
  const early = await download(teacher, () => control(teacher, "grades-save").click({ timeout: 120_000 }));
  assert.deepEqual(readSheet(early.bytes).match(/(?<=>)[abc]\.\w+(?=<)/g), ["a.json", "b.mjs", "c.json"]);
  await teacher.getByText("2 of 2 done.").waitFor({ timeout: 120_000 });
  const rows = await teacher.locator(".grades tr:has(td)").evaluateAll((all) => all.map((row) => [...row.cells].map((cell) => cell.textContent)));
  assert.deepEqual(rows.map((row) => [row[0], row[2]]), [["a.json", "3"], ["b.mjs", "0"], ["c.json", ""]]);
});

test("an open editor follows what is typed in another tab", async (t) => {
  const first = await openEditor(t, { code: "// one", newTab: true });
  const second = await first.context().newPage();
  await second.goto(first.url());
  await shows(second, "// one");
  await editor(second).press("End");
  await second.keyboard.type(" two");
  await shows(first, "// one two");
});
