// Histories of other systems: given to the page, judged in the worker, drawn; and cancelled.

import assert from "node:assert/strict";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { SIZES, drawn, harness } from "./lib.mjs";

const { open } = harness();

const dialog = (page) => page.getByRole("dialog", { name: "Client history" });

/** Drops a file onto the page, as a person does. */
async function drop(page, name, text) {
  await page.evaluate(
    ([name, text]) => {
      const data = new DataTransfer();
      data.items.add(new File([text], name));
      document.dispatchEvent(new DragEvent("drop", { dataTransfer: data, bubbles: true, cancelable: true }));
    },
    [name, text],
  );
}

const event = (process, type, f, value) => `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}\n`;

/** Two writes and a read that saw the first after the second had ended. */
const STALE = [
  event(0, "invoke", "write", 1),
  event(0, "ok", "write", 1),
  event(1, "invoke", "write", 2),
  event(":nemesis", "info", "start-partition", ":majority"),
  event(1, "ok", "write", 2),
  event(2, "invoke", "read", "nil"),
  event(2, "ok", "read", 1),
].join("");

test("a dropped history that is not linearizable is drawn with the operation that fits nowhere, on a phone too", async (t) => {
  const page = await open(t, { size: SIZES.phone });
  await drop(page, "history.edn", STALE);
  await dialog(page).getByRole("heading", { name: "Not linearizable" }).waitFor();
  await dialog(page).getByText("Process 2's ‘get x’ (called at").first().waitFor();
  await dialog(page).getByRole("img", { name: /get x.*no order explains this answer/ }).waitFor();
  assert.equal(await dialog(page).locator(".figure .fault").textContent(), "began after x = 2 was confirmed");
  const wide = await page.evaluate(() => document.documentElement.scrollWidth);
  assert.ok(wide <= SIZES.phone.width, `${wide} px`);
  const [download] = await Promise.all([page.waitForEvent("download"), page.locator("[data-do=history-save]").click()]);
  assert.equal(download.suggestedFilename(), "history.edn.svg");
  const svg = await readFile(await download.path(), "utf8");
  assert.match(svg, /Not linearizable<\/text>[^]*start-partition majority/);
  await accessible(page, "dialog[open]");
  await page.keyboard.press("Escape");
  await dialog(page).waitFor({ state: "hidden" });
});

test("of files that are opened together, each has its verdict or its reason under its name", async (t) => {
  const page = await open(t, { query: "?seed=7" });
  const sample = (name) => readFile(new URL(`../data/foreign/${name}`, import.meta.url));
  const elected = '{"@level":"info","@module":"raft","@message":"entering leader state","leader":{}}\n';
  const files = {
    "first.edn": STALE,
    "second.edn": STALE.replace(":read, :value 1", ":read, :value 2"),
    "queue.edn": event(0, "invoke", "enqueue", 1),
    "a.db": await sample("ovsdb/healthy/a.db"),
    "mixed.log": elected + elected,
    "run.json": await page.evaluate(() => JSON.stringify(window.wavetank.recording())),
    "week1.md": await sample("made/teacher/week1.md"),
    "week5.md": await sample("made/typed/week5.md"),
    "README.md": "Logs of Monday.",
    "server.py": "pass",
    "empty.txt": "",
  };
  await page.locator("#open-files").setInputFiles(Object.entries(files).map(([name, text]) => ({ name, mimeType: "", buffer: Buffer.from(text) })));

  const shown = page.getByRole("dialog", { name: "Real logs and client histories" });
  await shown.locator(".foreign-files", { hasText: "a.db: OVSDB cluster file" }).waitFor();
  assert.deepEqual(await shown.locator("summary").allTextContents(), [
    "first.edn Not linearizable",
    "second.edn Linearizable: this order explains all results",
    "queue.edn Could not be checked",
  ]);
  const messages = await shown.getByRole("group", { name: "Other files" }).textContent();
  for (const name of ["mixed.log", "README.md", "server.py", "empty.txt"]) assert.ok(messages.includes(`‘${name}’ was not added.`), messages);
  assert.match(messages, /the verdicts are incomplete[^]*run was added[^]*2 lessons were added/);

  await shown.getByText("first.edn", { exact: true }).click();
  await shown.getByText("Process 2's ‘get x’ (called at").first().waitFor();
  await accessible(page, "dialog[open]");
});

test("what is left out of a dropped folder is named", async (t) => {
  const page = await open(t, { query: "?seed=7" });
  const root = await mkdtemp(join(tmpdir(), "wavetank-drop-"));
  t.after(() => rm(root, { recursive: true }));
  await mkdir(join(root, "store/.git"), { recursive: true });
  await writeFile(join(root, "store/history.edn"), STALE);

  // Only the browser itself can make a drop that has a folder.
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [join(root, "store")], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"]) await session.send("Input.dispatchDragEvent", { type, x: 200, y: 200, data });
  await dialog(page).getByRole("heading", { name: "Not linearizable" }).waitFor();
  await dialog(page).getByText("store/history.edn").waitFor();
  await dialog(page).getByText("‘store/.git’ was not added. Hidden files and folders are not read.").waitFor();
});

test("the Import screen asks for files when it has none", async (t) => {
  const page = await open(t, { query: "?import" });
  const picker = page.getByRole("dialog").getByLabel("Choose files");
  await picker.setInputFiles({ name: "history.edn", mimeType: "text/plain", buffer: Buffer.from(STALE) });
  await dialog(page).getByRole("heading", { name: "Not linearizable" }).waitFor();
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });
  await page.goBack();
  await picker.waitFor();
  await accessible(page, "dialog[open]");
  await picker.setInputFiles({ name: "notes.txt", mimeType: "text/plain", buffer: Buffer.from("milk") });
  await page.locator("dialog").waitFor({ state: "detached" });
  await page.locator(".notice").getByText("‘notes.txt’ was not added.").waitFor();
});

test("many operations are judged in the worker while the page goes on, and can be cancelled", async (t) => {
  // The first worker is held back, so that it cannot finish before it is cancelled.
  let letGo;
  const held = new Promise((resolve) => (letGo = resolve));
  const prepare = (page) => page.route("**/worker*.js", (route) => held.then(() => route.continue()));
  const page = await open(t, { query: "?seed=7", prepare, expected: [/worker-\w+\.js/] });
  page.setDefaultTimeout(120_000);
  const count = process.env.WAVETANK_LONG ? 100_000 : 2000;
  const operations = Array.from({ length: count }, (_, at) => {
    const [key, time] = [at % 1000, 10 * at];
    return `{"client":${1 + (at % 4)},"key":"k${key}","op":"put","value":"${at}","ok":true,"call":${time},"ret":${time + 8}}\n`;
  });
  const text = operations.join("");
  await drop(page, "large.ndjson", text);
  await dialog(page).getByRole("progressbar").waitFor();
  await drawn(page);
  assert.ok(await dialog(page).getByRole("progressbar").isVisible(), "the page paints, and leaves the verdict to the worker");
  await page.locator("[data-do=history-cancel]").click();
  await dialog(page).waitFor({ state: "hidden" });
  letGo();
  await drop(page, "large.ndjson", text);
  await dialog(page).getByText(`The check was run on ${count.toLocaleString("en")} operations.`).waitFor();
  await dialog(page).getByText(`The picture shows 80 of ${count.toLocaleString("en")} operations.`).waitFor();
});

test("a history that cannot be read says why, and a run is still opened as a run", async (t) => {
  const page = await open(t);
  await drop(page, "queue.edn", event(0, "invoke", "enqueue", 1));
  await dialog(page).getByText("‘enqueue’ is not an operation that can be checked").waitFor();
  await page.keyboard.press("Escape");
  const run = await page.evaluate(() => JSON.stringify(window.wavetank.recording()));
  await drop(page, "run.json", run);
  await page.getByText("The run from the file is open at the point where it was saved.").first().waitFor();
  assert.equal(await dialog(page).isVisible(), false);
});
