// The run as a link and as a file: copied, opened by somebody else, and what is said of broken ones.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { accessibleInBothThemes } from "./axe.mjs";
import { call, file, harness, pauseAt, playUntil, pressInHeader, rendered, skipTime } from "./lib.mjs";
import { withReuse } from "./reuse.mjs";

const { open, reuse, server } = withReuse(harness());
const golden = readFileSync(new URL("../golden/links.txt", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .map((line) => line.split("\t"))
  .map(([digest, events, name, link]) => ({ digest, events: Number(events), name, link }));

/** What links of an earlier meaning come to by this one. */
const earlier = new Map(
  readFileSync(new URL("../golden/links_of_earlier_meanings.txt", import.meta.url), "utf8")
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

/** Puts a link into the address of an open page. */
const follow = (page, link) => page.evaluate((hash) => (location.hash = hash), new URL(link).hash);

/** Waits until the run is where it was to be opened. */
const arrived = (page, events) =>
  page.waitForFunction((events) => window.wavetank.state().events === events, events);

test("a link is copied, or else selected, and opens the same run in another browser", async (t) => {
  const page = await open(t, { query: "?seed=7&servers=3", permissions: ["clipboard-read", "clipboard-write"] });
  const { digest, events } = await busy(page);
  await shared(page);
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
  await arrived(other, events);
  assert.equal(await call(other, "digest"), digest);
  const { servers } = await call(other, "state");
  assert.equal(servers.length, 3);
  assert.match(await notices(other).textContent(), /^Shared run\. Your changes stay on this computer\./);
});

test("a note goes along with a link, behind its #", async (t) => {
  const page = await reuse(t);
  const { events } = await busy(page);
  const plain = await shared(page);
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

test("a link opens where it was said, and plays if it was said", async (t) => {
  const page = await reuse(t);
  const { digest, events } = await busy(page);
  await call(page, "seek", { ms: 1000 });
  const links = [];
  for (const choices of [["at the start", "paused"], ["at the end", "paused"], ["at the start", "playing"]]) {
    links.push(await shared(page, ...choices));
    await page.keyboard.press("Escape");
  }
  const [atStart, atEnd, playing] = links;

  const other = await open(t, { query: new URL(playing).hash });
  await playUntil(other, () => window.wavetank.state().events > 0);
  await follow(other, atStart);
  await arrived(other, 0);
  await skipTime(other, 400);
  assert.equal(await shownEvents(other), 0, "it is paused");
  await follow(other, atEnd);
  await arrived(other, events);
  assert.equal(await call(other, "digest"), digest);
});

test("a link that comes into the address of an open page is opened, and then followed by others", async (t) => {
  const page = await reuse(t);
  for (const one of [golden[5], golden[6]]) {
    await page.evaluate((link) => { location.hash = link; }, one.link);
    await arrived(page, one.events);
    assert.equal(await call(page, "digest"), one.digest, one.name);
  }
  // A run that is begun anew is named by the address, and the link is gone from it.
  await page.locator(".playback .close").click();
  await page.keyboard.press("0");
  assert.match(await page.evaluate(() => location.search + location.hash), /^\?servers=5&seed=\d+$/);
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

test("every golden link opens on the page and comes to what it always did, or says that it differs", async (t) => {
  const page = await reuse(t);
  for (const { name, link, ...made } of golden) {
    if (name.startsWith("a branch with captions")) continue;
    const { digest, events, verdict } = earlier.get(name) ?? { ...made, verdict: "same" };
    await page.evaluate((link) => { location.hash = link; }, link);
    await arrived(page, events);
    assert.equal(await call(page, "digest"), digest, name);
    if (verdict === "same") continue;
    const notice = notices(page).getByText("The run was made by an earlier version").last();
    const [from] = verdict.match(/\d+/);
    assert.match(await notice.textContent(), new RegExp(`the same up to event ${from} |^(?!.*the same up to)`), name);
  }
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

test("a broken link says what is wrong, and the run of the address begins", async (t) => {
  const hash = `#${golden[5].link.slice(0, -30)}`;
  const page = await open(t, { query: `?seed=11&servers=3${hash}` });
  await notices(page).getByText("The end of the link is missing").waitFor();
  const { seed, servers } = await call(page, "state");
  assert.deepEqual([seed, servers.length], ["11", 3]);
  assert.equal(await page.evaluate(() => location.hash), hash, "it can still be mended");

  await follow(page, page.url().replace("#w1.", "#w7."));
  await notices(page).getByText("version 7, but this copy of Wavetank only reads").waitFor();
});

test("a hash that is no link is left alone", async (t) => {
  const page = await open(t, { query: "?seed=11#main" });
  assert.equal(await notices(page).textContent(), "");
  assert.equal(await page.evaluate(() => location.hash), "#main");
});

test("a run that is too long for a link says so and is saved as a file, which opens again", async (t) => {
  const page = await reuse(t);
  // Chance can't be packed.
  await page.evaluate(() => {
    let seed = 5;
    const next = () => (seed = (seed * 16807) % 2147483647).toString(36);
    for (let n = 0; n < 90; n += 1) {
      const value = Array.from({ length: 120 }, next).join("");
      window.wavetank.act({ submit: { op: { put: { key: `k${n}`, value } } } });
    }
  });
  await page.click('[data-do="share"]');
  await page.waitForSelector(".share .trouble");
  assert.match(await page.textContent(".share .trouble"), /too long for a link: it would have [\d,]+ characters, and the maximum is 32,000/);
  assert.equal(await page.locator(".share-link").count(), 0);
  const [download] = await Promise.all([page.waitForEvent("download"), page.click('[data-do="share-save"]')]);
  assert.match(download.suggestedFilename(), /\.wavetank\.json$/);
  const text = await readFile(await download.path(), "utf8");
  const digest = await call(page, "digest");
  await page.keyboard.press("Escape");
  await call(page, "do", "new-seed");
  await call(page, "pause");
  await page.setInputFiles('input[type="file"]', { name: "run.wavetank.json", mimeType: "application/json", buffer: Buffer.from(text) });
  await page.waitForFunction((digest) => window.wavetank.digest() === digest, digest);
});

test("a saved file has all branches, and is opened where it was saved", async (t) => {
  const page = await reuse(t);
  const { digest, events } = await busy(page);
  const [download] = await Promise.all([page.waitForEvent("download"), file(page, "Save")]);
  const text = await readFile(await download.path(), "utf8");
  const saved = JSON.parse(text);
  assert.equal(saved.wavetank, 1);
  assert.equal(saved.branches[0].recording.actions.length, 2);
  assert.equal(saved.branches[0].marks.at(-1).digest, digest);
  // Opened at another moment, as it may be written by hand.
  saved.open = { events: 40, playing: false };
  await call(page, "do", "new-seed");
  await call(page, "pause");
  const drop = (text) => page.setInputFiles('input[type="file"]', { name: "run.json", mimeType: "application/json", buffer: Buffer.from(text) });
  await drop(JSON.stringify(saved));
  await arrived(page, 40);
  await drop(text);
  await arrived(page, events);
  assert.equal(await call(page, "digest"), digest);
  assert.match(await page.evaluate(() => location.search), /seed=7/);
});

test("a wrong file says what is wrong, and what runs goes on", async (t) => {
  const page = await reuse(t);
  const { digest } = await busy(page);
  const wrong = [
    ["picture.png", Buffer.from([0x89, 0x50, 0x4e, 0x47, 0, 1, 2, 3]), /This is binary data, not a text file/],
    ["package.json", Buffer.from('{"name":"x","version":"1.0.0"}'), /This is not a Wavetank run/],
    ["empty.json", Buffer.from(""), /This is not a Wavetank run/],
    ["cut.json", Buffer.from('{"wavetank":1,"branches":[{"recording":{"format":1'), /This Wavetank run is incomplete \(EOF while parsing/],
    ["newer.json", Buffer.from('{"wavetank":2}'), /version 2, but this copy of Wavetank only reads/],
    ["markup.json", Buffer.from('{"wavetank":1,"branches":[{"<img src=x onerror=alert(1)>":1}]}'), /unknown field `<img src=x onerror=alert\(1\)>`/],
  ];
  for (const [name, buffer, words] of wrong) {
    await page.setInputFiles('input[type="file"]', { name, mimeType: "application/octet-stream", buffer });
    assert.match(await notices(page).filter({ hasText: name }).textContent(), words);
    await rendered(page);
    assert.equal(await page.locator(".notices img").count(), 0);
    assert.equal(await call(page, "digest"), digest);
  }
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

test("?run= opens a saved run of this site, at a step, and says why it does not open another", async (t) => {
  const page = await open(t, { query: "?run=broken/oneVotePerTerm.json" });
  assert.deepEqual((await call(page, "recording")).setup.rulesOff, ["oneVotePerTerm"]);
  const early = await open(t, { query: "?run=broken/oneVotePerTerm.json&step=1" });
  assert.ok((await shownEvents(early)) < (await shownEvents(page)));

  const table = [["none.json", /Could not fetch none\.json/], ["broken/index.json", /could not be opened/], [`${(await server()).url}a.json`, /same site/]];
  for (const [path, words] of table) {
    await notices(await open(t, { query: `?run=${path}`, expected: [/404|none\.json/] })).getByText(words).waitFor();
  }
});
