// The run as a link: copied, pasted, and opened by somebody else.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { accessibleInBothThemes } from "./axe.mjs";
import { call, harness, pauseAt, playUntil, pressInHeader, skipTime } from "./lib.mjs";
import { withReuse } from "./reuse.mjs";

const { open, reuse, server } = withReuse(harness());
const golden = readFileSync(new URL("../data/golden/links.txt", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .map((line) => line.split("\t"))
  .map(([digest, events, name, link]) => ({ digest, events: Number(events), name, link }));

/** What links of an earlier meaning come to by this one. */
const earlier = new Map(
  readFileSync(new URL("../data/golden/links_of_earlier_meanings.txt", import.meta.url), "utf8")
    .trim()
    .split("\n")
    .map((line) => line.split("\t"))
    .map(([name, verdict, end]) => [name, { verdict, digest: end.split(" ")[0], events: Number(end.split(" ")[1]) }]),
);

const notices = (page) => page.locator(".notices");
const shownEvents = (page) => page.evaluate(() => window.wavetank.state().events);

/** A run with something in it, paused. */
async function busy(page) {
  await pauseAt(page, 1500);
  await call(page, "act", { submit: { op: { put: { key: "x", value: "<b>1</b>" } } } });
  await call(page, "runFor", 300);
  await call(page, "act", { crash: { server: "S2" } });
  await call(page, "runFor", 700);
  return { digest: await call(page, "digest"), events: await shownEvents(page) };
}

/** Opens the dialog and gives the link that stands in it. */
async function shared(page, ...choices) {
  await pressInHeader(page, "share");
  await page.waitForSelector(".share-link input");
  for (const choice of choices) {
    if (await page.getByLabel(choice).isChecked()) continue;
    const before = await page.inputValue(".share-link input");
    await page.getByLabel(choice).check();
    // Another choice is packed anew.
    await page.waitForFunction((before) => document.querySelector(".share-link input").value !== before, before);
  }
  return page.inputValue(".share-link input");
}

/** Waits until the run is where it was to be opened. */
const arrived = (page, events) =>
  page.waitForFunction((events) => window.wavetank.state().events === events, events);

test("a link with the chosen options is copied, or else selected", async (t) => {
  const page = await open(t, { query: "?seed=7&servers=3", permissions: ["clipboard-read", "clipboard-write"] });
  await busy(page);
  await shared(page, "at the start", "playing");
  await page.click('[data-do="share-copy"]');
  await page.waitForFunction(() => /Copied/.test(document.querySelector(".share-said").textContent));
  const link = await page.evaluate(() => navigator.clipboard.readText());
  const { url } = await server();
  assert.ok(link.startsWith(`${url}#w1.`), link.slice(0, 80));

  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new DOMException("no", "NotAllowedError"));
  });
  await page.click('[data-do="share-copy"]');
  await page.waitForFunction(() => /blocked copying/.test(document.querySelector(".share-said").textContent));
  const selected = await page.evaluate(() => {
    const { value, selectionStart, selectionEnd } = document.activeElement;
    return value.slice(selectionStart, selectionEnd);
  });
  assert.equal(selected, link);

  const other = await open(t, { query: link.slice(url.length) });
  assert.ok((await shownEvents(other)) < (await shownEvents(page)));
  await playUntil(other, () => window.wavetank.state().events > 0);
});

test("a note goes along with a link, behind its #", async (t) => {
  const page = await reuse(t);
  const { events } = await busy(page);
  const plain = await shared(page, /current moment/);
  await page.getByLabel("Note for the recipient").fill("Look at <b>S2</b> & 日志 #1.");
  const link = await page.inputValue(".share-link input");
  assert.ok(link.startsWith(`${plain}&note=Look+at`), link.slice(-80));
  assert.ok(link.endsWith("1%2E"), link.slice(-80));
  const other = await open(t, { query: new URL(link).hash });
  await notices(other).getByText("The sender wrote: ‘Look at <b>S2</b> & 日志 #1.’").waitFor();
  await arrived(other, events);
  const look = () => other.locator(".notice").evaluate((it) => getComputedStyle(it).backgroundColor);
  const noteLook = await look();
  await other.locator(".notice button").click();
  await notices(other).getByText("Shared run.").waitFor();
  assert.notEqual(noteLook, await look(), "it stands out");
  await skipTime(other, 15_000);
  assert.equal(await notices(other).getByText("Shared run.").count(), 0);
});

test("a link that is pasted onto the page is opened, and one that is pasted into a field is not", async (t) => {
  const page = await reuse(t);
  const { link, events, digest } = golden[5];
  const paste = (selector) => page.evaluate(([selector, text]) => {
    const data = new DataTransfer();
    data.setData("text/plain", text);
    document.querySelector(selector).dispatchEvent(new ClipboardEvent("paste", { clipboardData: data, bubbles: true, cancelable: true }));
  }, [selector, `See <https://wavetank.example/app/#${link}>.`]);
  await paste("main input.field");
  await skipTime(page, 300);
  assert.notEqual(await call(page, "digest"), digest);
  await paste("main");
  await arrived(page, events);
  assert.equal(await call(page, "digest"), digest);
});

test("a link opens even if the previous run is stored just before the page hears of the link", async (t) => {
  const page = await reuse(t);
  const { name, link, ...made } = golden[5];
  const { digest, events } = earlier.get(name) ?? made;
  await call(page, "pause");
  await page.evaluate((link) => {
    location.hash = link;
    document.dispatchEvent(new Event("visibilitychange"));
  }, link);
  await arrived(page, events);
  assert.equal(await call(page, "digest"), digest);
});

test("the dialog can be read by a machine, fits a phone, and has large enough targets", async (t) => {
  const page = await open(t, { query: "?seed=7", size: { width: 390, height: 844 } });
  await busy(page);
  await shared(page);
  await accessibleInBothThemes(page, ".share");
  const small = await page.evaluate(() => [...document.querySelectorAll(".share button, .share label")].filter((one) => one.getBoundingClientRect().height < 24).map((one) => one.textContent));
  assert.deepEqual(small, []);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  assert.ok(await page.evaluate(() => document.querySelector("dialog[open]").scrollWidth <= document.querySelector("dialog[open]").clientWidth));
});
