// Sites in Explore: the drawer, the address, the picture, and the way to an experiment.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessibleInBothThemes } from "./axe.mjs";
import { SIZES, call, harness, pauseAt, showPanel } from "./lib.mjs";
import { assertPictureIsClear } from "./picture.mjs";

const { open } = harness();

const listSites = (page) => page.locator(".site-name").evaluateAll((all) => all.map((site) => site.getAttribute("aria-label").match(/S\d/g).join("")));
const listRoundTrips = (page) => page.locator(".site-link text").allTextContents();

/** Returns the settings that the recording has last given to the link from S1 to a server. */
async function readLink(page, to) {
  const { actions } = await call(page, "recording");
  return actions.map((it) => it.action.setLink).findLast((it) => it?.from === "S1" && it.to === to)?.link;
}

test("the drawer's sites follow faults and new servers, and last into a new run and an experiment", async (t) => {
  const page = await open(t, { reducedMotion: true });
  await showPanel(page, "Cluster");
  await page.locator("[name=sites]").selectOption("3");
  assert.match(await page.locator(".caption").innerText(), /between the 3 sites/);
  await page.getByRole("button", { name: "Use 500-1000 ms" }).click();
  assert.equal(await page.locator("[name=election]").inputValue(), "500-1000");
  assert.deepEqual(await listRoundTrips(page), ["60 ms", "80 ms", "140 ms"]);
  await assertPictureIsClear(page);
  await accessibleInBothThemes(page);

  await page.locator("[name=sites]").selectOption("2");
  await page.locator("[name=rtt]").fill("90");
  await page.keyboard.press("Enter");
  const calm = await readLink(page, "S3");
  await call(page, "do", "sea-storm");
  assert.equal((await readLink(page, "S5")).lossPpm, 80_000);
  await call(page, "do", "stop-faults");
  assert.deepEqual(await readLink(page, "S3"), calm);

  await call(page, "do", "wipe S1");
  assert.match(await page.locator(".caption").innerText(), /S1.*disk/);
  assert.deepEqual(await listSites(page), ["S1S2S3S6", "S4S5"]);
  await call(page, "do", "new-seed");
  assert.deepEqual(await listSites(page), ["S1S2S3", "S4S5"]);
  await page.locator("[name=servers]").selectOption("4");
  await page.locator("[data-do=start-run]").click();
  assert.match(page.url(), /sites=2\+2&rtt=90/);

  await page.getByRole("button", { name: "Run it 1,000 times" }).click();
  await page.waitForURL(/measure=.*rtt=90/);
});

test("a site from the address is crashed, restarted and cut off, on a phone", async (t) => {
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
  assert.deepEqual(await listRoundTrips(page), ["✕ cut", "✕ cut", "40 ms"]);

  await call(page, "do", "rows");
  assert.match(await page.locator(".site-round-trips").innerText(), /A–B 20 ms.*B–C 40 ms/);
  await assertPictureIsClear(page);

  await call(page, "runFor", 1500);
  await call(page, "do", "ask");
  assert.match(await page.locator(".caption").innerText(), /two leaders: S[12] in term 1 and S[345]/);

  await call(page, "act", { boot: { server: "S6" } });
  assert.deepEqual(await listSites(page), [], "a program's action sets no links");
});
