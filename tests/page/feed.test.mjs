// The feed: every event in one sentence, newest at the end, unless somebody is reading further up.

import assert from "node:assert/strict";
import { test } from "node:test";
import { call, everything, harness, pauseAt, skipTime } from "./lib.mjs";
import { withReuse } from "./reuse.mjs";

const { open, reuse } = withReuse(harness({ wheel: true }));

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

test("an election is told in sentences, which unfold into their sections and what was decided", async (t) => {
  const page = await withEveryEvent(t);
  await pauseAt(page, 400);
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

test("a single vote belongs to the story once it has violated a property", async (t) => {
  const page = await open(t, { query: "?seed=2&off=voteKeptWithinTerm,oneVotePerTerm&election=150-152" });
  await call(page, "runFor", 1000);
  const votes = line(page, " votes for S");
  await page.getByRole("button", { name: "Return to: Events" }).click();
  await votes.first().waitFor();
  // Its first vote was for itself, when it stood for election. Votes that violate nothing are left out.
  assert.match((await votes.allInnerTexts()).join("\n"), /^.* ms\nS2 votes for S5 in term 1[^\n]*$/);
});

test("the story folds an election into one item, which has each refusal of a vote once", async (t) => {
  const page = await open(t, { query: "?seed=1&servers=9&latency=80-140" });
  await pauseAt(page, 1000);
  const refusals = line(page, /denies its vote|deny S\d a vote/);
  assert.equal(await refusals.count(), 0);
  await page.locator(".feed-election .feed-line").first().click();
  await refusals.first().waitFor();
  const who = (await refusals.allInnerTexts()).flatMap((text) => {
    const [, voters, candidate] = /(.*) den.*? (S\d)/.exec(text);
    return voters.match(/S\d/g).map((voter) => `${voter} ${candidate}`);
  });
  assert.ok(who.length > 10, `${who}`);
  assert.deepEqual(who, [...new Set(who)]);
});

test("kinds and servers are filtered", async (t) => {
  const page = await open(t, { query: "?seed=1" });
  await everything(page);
  await pauseAt(page, 300);
  for (const kind of ["replication", "disk", "client", "network", "action", "fault", "commit"]) {
    await page.getByRole("group", { name: "Filter events" }).getByRole("button", { name: kind, exact: true }).click();
  }
  await page.locator(".feed-row:not(.election)").first().waitFor({ state: "detached" });
  const all = await rows(page).count();
  assert.ok(all > 5);
  await page.getByLabel("Server", { exact: true }).selectOption("S2");
  await page.waitForFunction((all) => document.querySelectorAll(".feed-row").length < all, all);
  for (const text of await page.locator(".feed-text").allInnerTexts()) assert.match(text, /S2/);
});
