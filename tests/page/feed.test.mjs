// The feed: every event in one sentence, newest at the end, unless somebody is reading further up.

import assert from "node:assert/strict";
import { test } from "node:test";
import { call, everything, harness, pauseAt, skipTime } from "./lib.mjs";
import { withReuse } from "./reuse.mjs";

const { reuse } = withReuse(harness({ wheel: true }));

/** The page, with a feed that tells every event. */
async function withEveryEvent(t) {
  const page = await reuse(t);
  await everything(page);
  return page;
}

const rows = (page) => page.locator(".feed-row");
const line = (page, text) => page.locator(".feed-line", { hasText: text });

/** How far the feed is from its end, in pixels. */
const away = (page) =>
  page.locator(".feed-scroll").evaluate((list) => {
    const bottom = (element) => element.getBoundingClientRect().bottom;
    return bottom([...list.querySelectorAll(".feed-row")].at(-1)) - bottom(list);
  });

test("the story unfolds an election, gives way to every event, and each of those unfolds into what was decided", async (t) => {
  const page = await reuse(t);
  await pauseAt(page, 400);
  await page.locator(".feed-election .feed-line").click();
  await page.locator(".feed-step").first().waitFor();
  await call(page, "do", "crash-leader");
  await page.locator(".feed-routine").waitFor({ state: "hidden" });
  await call(page, "runFor", 600);
  await page.getByRole("button", { name: "See every event" }).click();
  await page.locator(".feed-kind.replication").click();
  await page.getByLabel("Server", { exact: true }).selectOption("S1");
  assert.equal(await page.locator(".feed-row.replication, .feed-row:not(:has-text('S1'))").count(), 0);
  t.after(async () => {
    await page.getByLabel("Server", { exact: true }).selectOption("");
    await page.locator(".feed-kind.replication").click();
  });

  const vote = line(page, " votes for S").first();
  assert.match(await vote.innerText(), /S\d votes for S\d in term 1\.$/);
  await vote.focus();
  await page.keyboard.press("Enter");
  assert.equal(await vote.getAttribute("aria-expanded"), "true");
  assert.equal(await page.locator(".feed-why .feed-section").innerText(), "Source: §5.2, §5.4.1");
  const guards = page.locator(".feed-guards");
  assert.match(await guards.innerText(), /The voter has not voted in this term yet, so it can vote for S\d/);
  assert.match(await guards.innerText(), /at least as up to date.*§5\.4\.1/);
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("Enter");
  assert.equal(await guards.count(), 0, "and folds again");
});

test("the feed stays at its end until the reader scrolls up, and goes back there when asked", async (t) => {
  const page = await withEveryEvent(t);
  await pauseAt(page, 1000);
  await rows(page).nth(100).waitFor();
  await page.waitForFunction(() => document.querySelector(".feed-newest") === null);
  assert.ok((await away(page)) < 40);
  await page.locator(".feed-scroll").hover();
  await page.mouse.wheel(0, -1000);
  const newest = page.locator("button", { hasText: "Latest events" });
  await newest.waitFor();
  const last = await rows(page).last().innerText();
  await call(page, "runFor", 500);
  await skipTime(page, 200);
  assert.equal(await rows(page).last().innerText(), last, "what is being read does not run away");
  await newest.click();
  await newest.waitFor({ state: "detached" });
  assert.notEqual(await rows(page).last().innerText(), last);
  assert.ok((await away(page)) < 40);
});

test("of thousands of events at most 200 are in the page, and earlier ones can be gone back to", async (t) => {
  const page = await withEveryEvent(t);
  await pauseAt(page, 15_000);
  await rows(page).nth(199).waitFor();
  assert.equal(await rows(page).count(), 200);
  const first = await rows(page).first().innerText();
  await page.locator("button", { hasText: "Earlier events" }).click();
  await page.locator("button", { hasText: "Later events" }).waitFor();
  assert.equal(await rows(page).count(), 200);
  assert.equal(await rows(page).nth(99).innerText(), first);
});
