// The forms of the tab Cluster and of a server's details: members, options, disks and sites.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessibleInBothThemes } from "./axe.mjs";
import { SIZES, call, harness, pauseAt, showPanel, withLong } from "./lib.mjs";
import { assertPictureIsClear } from "./picture.mjs";
import { withReuse } from "./reuse.mjs";

const { open, reuse } = withReuse(harness());

const state = (page) => call(page, "state");
const runFor = (page, ms) => call(page, "runFor", ms);
const button = (page, name) => page.getByRole("button", { name });
const label = (page, id, text) =>
  page.waitForFunction(
    ([id, text]) => document.querySelector(`[data-server=${id}]`)?.getAttribute("aria-label").includes(text),
    [id, text],
  );
/** A page with an elected leader that has committed its no-op, paused. */
async function elected(t, setup) {
  const page = await reuse(t, { query: "?seed=7&noop=yes", setup });
  await pauseAt(page, 2000);
  const { leaders } = await state(page);
  assert.equal(leaders.length, 1);
  return { page, leader: leaders[0] };
}

/** Submits writes such as "x=1". */
async function write(page, ...texts) {
  for (const [key, value] of texts.map((text) => text.split("="))) await call(page, "act", { submit: { put: { key, value } } });
}

test("a digit selects a server, on which a sign or Alt with a letter then acts", async (t) => {
  const { page, leader } = await elected(t);
  const to = leader === "S3" ? "S4" : "S3";
  for (const key of [to.slice(1), ">"]) await page.keyboard.press(key);
  await label(page, leader, `transferring leadership to ${to}`);
  for (const key of ["1", "Alt+z"]) await page.keyboard.press(key);
  assert.deepEqual((await call(page, "recording")).actions.at(-1).action, { pause: { server: "S1" } });
});

test("the form of members asks for a change by joint consensus", async (t) => {
  const { page } = await elected(t, { servers: 3 });
  for (const key of "++") {
    await page.keyboard.press(key);
    await runFor(page, 500);
  }
  await showPanel(page, "Members");
  await page.getByLabel("Change S1 to").selectOption("outside");
  await page.getByLabel("Change S2 to").selectOption("learner");
  await page.getByLabel("Stay in the joint configuration").check();
  await button(page, "Ask the leader to make this change").click();
  await runFor(page, 300);
  await button(page, "Leave joint consensus").click();
  await runFor(page, 500);
  const { configuration } = (await state(page)).servers[3];
  assert.deepEqual([configuration.voters, configuration.learners], [["S3", "S4", "S5"], ["S2"]]);
});

test("an option is switched while the run goes on, and a preset switches many", async (t) => {
  const { page } = await elected(t);
  await showPanel(page, "Cluster");
  const preVote = page.getByRole("switch", { name: "PreVote" });
  assert.equal(await preVote.isChecked(), false);
  await preVote.check();
  await showPanel(page, "Disks");
  await page.getByLabel("snapshot every … entries").fill("2");
  await page.keyboard.press("Enter");
  const { actions } = await call(page, "recording");
  const { options } = actions.at(-1).action.setOptions;
  assert.equal(options.preVote, true);
  assert.equal(options.snapshotEvery, 2);
  await write(page, "x=1", "x=2", "x=3");
  await runFor(page, 500);
  assert.ok((await state(page)).servers[0].firstIndex > 1, "a snapshot was taken");
  await page.getByRole("textbox", { name: "heartbeat, ms" }).fill("soon");
  await page.keyboard.press("Enter");
  await page.getByText("‘Heartbeat, ms’ was not changed: enter a time in milliseconds").waitFor();
  assert.equal(await page.getByRole("textbox", { name: "heartbeat, ms" }).inputValue(), "50", "the field shows what is in force");
  await page.getByLabel("Behave like").selectOption("Everything on");
  await showPanel(page, "Elections");
  await page.getByRole("switch", { name: "Stickiness" }).uncheck();
  await page.getByText("Leases need stickiness").waitFor();
});

test("a field sets the write time of one server's disk, and is emptied when that is restored", async (t) => {
  const { page } = await elected(t);
  await page.keyboard.press("4");
  await page.getByText("Snapshot, disk and clock").click();
  const field = page.getByLabel("Write time for this disk, ms");
  await field.fill("0.1");
  await field.press("Enter");
  await label(page, "S4", "fast disk");
  await button(page, /^Restore disk speed/).click();
  assert.equal(await field.inputValue(), "");
});

for (const size of withLong(["phone"], ["wide"])) {
  test(`axe finds nothing in the new panels, and nothing stands out, ${size}`, async (t) => {
    const page = await open(t, { size: SIZES[size], query: "?seed=7&noop=yes&sessions=yes", reducedMotion: true });
    await pauseAt(page, 2000);
    for (const key of "+6") await page.keyboard.press(key);
    await runFor(page, 300);
    const look = async (what) => {
      await accessibleInBothThemes(page, ".rail");
      const beyond = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      assert.ok(beyond <= 0, `${what}: ${beyond} px stand out`);
    };
    await page.getByText("Snapshot, disk and clock").click();
    await look("a server");
    await showPanel(page, "Members");
    await look("members");
    await write(page, "x=1");
    await runFor(page, 300);
    await showPanel(page, "Clients");
    await look("clients");
    await showPanel(page, "Cluster");
    await look("options");
  });
}

test("the drawer's sites and options last into a new run", async (t) => {
  const page = await open(t, { query: "?seed=7&preset=everything&window=9", reducedMotion: true });
  await showPanel(page, "Cluster");
  await page.locator("[name=sites]").selectOption("3");
  await button(page, "Use 500-1000 ms").click();
  assert.equal(await page.locator("[name=election]").inputValue(), "500-1000");
  await assertPictureIsClear(page);
  await accessibleInBothThemes(page);

  await page.locator("[name=sites]").selectOption("2");
  await page.locator("[name=rtt]").fill("90");
  await page.keyboard.press("Enter");
  await page.locator("[name=servers]").selectOption("4");
  await showPanel(page, "Clients");
  await page.getByRole("switch", { name: "leases" }).uncheck();
  await button(page, "Start a new run with these settings").click();
  for (const part of [/sites=2\+2&rtt=90/, /preVote=yes.*window=9/, /sessions=yes/]) assert.match(page.url(), part);
  assert.doesNotMatch(page.url(), /lease=/);
});

test("a site is crashed by pointer, restarted from the palette and cut off by keys, on a phone", async (t) => {
  const page = await open(t, { query: "?seed=7&sites=2+2+1&rtt=20/30/40", size: SIZES.phone, tools: false, reducedMotion: true });
  await pauseAt(page, 600);
  await page.locator("[data-site=B]").click();
  await page.getByRole("button", { name: "Crash site B" }).click();
  assert.equal(await page.locator(".server.is-down").count(), 2);
  await assertPictureIsClear(page);

  await page.keyboard.press("Control+k");
  await page.keyboard.type("restart site B");
  await page.getByRole("option", { name: "Restart site B", selected: true }).waitFor();
  await page.keyboard.press("Enter");
  await page.locator(".server.is-down").first().waitFor({ state: "detached" });

  await page.locator("[data-site=A]").press("Enter");
  await page.getByRole("button", { name: "Cut off site A" }).press("Enter");
  assert.deepEqual(await page.locator(".site-link text").allTextContents(), ["✕ cut", "✕ cut", "40 ms"]);

  await call(page, "do", "rows");
  await assertPictureIsClear(page);
});
