// Logs of real clusters on the page: their story, step by step, and what they say of Raft's properties.

import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { test } from "node:test";
import { accessible, accessibleInBothThemes } from "./axe.mjs";
import { SIZES, drawn, harness, withLong } from "./lib.mjs";
import { withReuse } from "./reuse.mjs";

const { reuse } = withReuse(harness());

const file = (name) => fileURLToPath(new URL(`../data/foreign/${name}`, import.meta.url));
const three = (folder) => ["a", "b", "c"].map((server) => file(`${folder}/${server}.db`));
const dialog = (page) => page.getByRole("dialog", { name: "Real logs" });

/** Gives files to the page as the Open button does. */
async function give(page, files) {
  await page.locator("#open-files").setInputFiles(files);
  await dialog(page).locator(".foreign-now").waitFor();
  // The pictures learn their width in the next frame.
  await drawn(page);
}

test("a pasted log opens, and other text gets a message", async (t) => {
  const page = await reuse(t);
  await give(page, three("ovsdb/replaced"));
  const paste = (text) => dialog(page).evaluate((target, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    target.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  }, text);
  await paste("good morning");
  await dialog(page).getByText("The pasted text is not a Raft log").waitFor();
  await paste("2026-03-09 09:00:01.000000 I | raft: a1 became leader at term 4");
  await dialog(page).getByRole("button", { name: "a1 becomes the leader of term 4" }).waitFor();
  assert.match(await dialog(page).locator(".foreign-now").textContent(), /pasted text, line 1/);
});

test("a server is chosen on the stage or in the list, and pointing at it lights it everywhere", async (t) => {
  const page = await reuse(t);
  await give(page, three("ovsdb/replaced"));
  const shown = dialog(page);
  const server = (name) => shown.locator(".foreign-stage .server", { hasText: name });
  await shown.locator("[name=server]").selectOption({ label: "b" });
  assert.match(await shown.locator(".foreign-inspector table").textContent(), /b\.db, line/);
  await server("c").click();
  assert.equal(await shown.locator("[name=server]").inputValue(), "2");
  await shown.getByRole("button", { name: "Go to this server's next step" }).click();
  assert.match(await shown.locator(".foreign-now").textContent(), /^c /);
  const halo = () => server("b").locator(".halo").evaluate((halo) => getComputedStyle(halo).strokeDasharray);
  assert.equal(await halo(), "none");
  await shown.locator(".foreign-logs [data-server=S2] text").first().hover();
  assert.notEqual(await halo(), "none");
});

test("the diagram of an etcd trace is a window that follows the step, and tells each message", async (t) => {
  const page = await reuse(t, { size: SIZES.phone });
  await give(page, [file("made/trace.ndjson")]);
  const shown = dialog(page);
  const caption = () => shown.locator(".foreign-caption p").textContent();
  assert.ok((await shown.locator(".foreign-event").count()) < 12);
  await shown.getByRole("button", { name: /starts an election/ }).first().click();
  assert.match(await caption(), /starts an election/);
  await shown.getByRole("button", { name: "Next event" }).click();
  assert.match(await caption(), /^\d sends MsgVote.* \(term: 1, .*trace\.ndjson, line \d+$/);
  assert.equal(await shown.locator(".foreign-arrow.chosen").count(), 1);
  await accessible(page, "dialog[open]");

  await give(page, [file("made/commit.log")]);
  await shown.getByRole("button", { name: /^shop: decides to commit/ }).click();
  await shown.locator(".foreign-event:not(.chosen)").first().locator("circle").click();
  assert.doesNotMatch(await shown.locator(".foreign-now").textContent(), /decides to commit/, "an event leads to its step");
});

for (const name of withLong(["phone"], ["wide", "tablet"])) {
  const size = SIZES[name];
  test(`real logs can be used by everybody (${name})`, async (t) => {
    const page = await reuse(t, { size });
    await give(page, ["n1", "n2", "n3"].flatMap((n) => [file(`etcd-3.5.1/replaced/${n}.wal`), file(`etcd-3.5.1/replaced/${n}.log.gz`)]));
    await accessibleInBothThemes(page, "dialog[open]");
    const over = await dialog(page).evaluate((element) => element.scrollWidth - element.clientWidth);
    assert.ok(over <= 0, `${over} px wider than the dialog`);
  });
}

test("a goal leads to the first step at which it holds, or says what the files lack", async (t) => {
  const page = await reuse(t);
  await give(page, three("ovsdb/replaced"));
  const shown = dialog(page);
  const find = async (goal, result) => {
    await shown.getByRole("textbox", { name: "Goal" }).fill(goal);
    await page.keyboard.press("Enter");
    await shown.locator(".foreign-found", { hasText: result }).waitFor();
  };
  await find("lost(9 of term 2)", "holds at b.db, line 44");
  await shown.locator(".foreign-now", { hasText: "The goal holds: lost(9 of term 2)" }).waitFor();
  await find("leaders >", "column 10");
  await find("applied(S1) > 0", "do not determine ‘applied’");
});
