// Logs of real clusters on the page: their story, step by step, and what they say of Raft's properties.

import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { test } from "node:test";
import { accessible, accessibleInBothThemes } from "./axe.mjs";
import { SIZES, drawn, harness, withLong } from "./lib.mjs";
import { withReuse } from "./reuse.mjs";

const { reuse } = withReuse(harness());

const file = (name) => fileURLToPath(new URL(`../foreign/${name}`, import.meta.url));
const three = (folder) => ["a", "b", "c"].map((server) => file(`${folder}/${server}.db`));
const dialog = (page) => page.getByRole("dialog", { name: "Real logs" });

/** Gives files to the page as the Open button does. */
async function give(page, files) {
  await page.locator("#open-files").setInputFiles(files);
  await dialog(page).locator(".foreign-now").waitFor();
  // The pictures learn their width in the next frame.
  await drawn(page);
}

/** Drops files onto the page. */
async function drop(page, files) {
  const { readFile } = await import("node:fs/promises");
  const contents = await Promise.all(files.map(async (path) => [path.split("/").at(-1), [...(await readFile(path))]]));
  await page.evaluate((contents) => {
    const data = new DataTransfer();
    for (const [name, bytes] of contents) data.items.add(new File([new Uint8Array(bytes)], name));
    for (const kind of ["dragover", "drop"]) {
      document.body.dispatchEvent(new DragEvent(kind, { dataTransfer: data, bubbles: true, cancelable: true }));
    }
  }, contents);
}

test("an excerpt without a term is told, with advice in place of a verdict", async (t) => {
  const page = await reuse(t);
  const log = "2026/03/09 09:00:00 [WARN] raft: Failed to contact quorum of nodes, stepping down\n";
  await give(page, { name: "excerpt.log", mimeType: "text/plain", buffer: Buffer.from(log) });
  assert.match(await dialog(page).textContent(), /cannot reach a majority/);
  assert.match(await dialog(page).textContent(), /there is no verdict/);
});

test("three files dropped at once are one cluster, with its leaders, its logs and its properties", async (t) => {
  const page = await reuse(t);
  await drop(page, three("ovsdb/replaced"));
  const shown = dialog(page);
  await shown.locator(".foreign-tape").waitFor();
  assert.match(await shown.locator("h3").first().textContent(), /^OVSDB, cluster /);
  // What cluster/status said: a leads term 3, and all logs have the entries 2 to 10.
  const leaders = await shown.locator(".stretch.leads").evaluateAll((all) => all.map((one) => one.textContent));
  assert.equal(leaders.length, 3);
  assert.equal(await shown.locator(".foreign-logs .cell.committed").count(), 3 * 9);
  assert.equal(await shown.locator(".foreign-logs .cell title").last().textContent(), "c, index 10: data, term 3; committed");
  const verdicts = await shown.locator(".foreign-verdicts li").allTextContents();
  assert.ok(verdicts.some((text) => /Log Matching held/.test(text)), verdicts.join("\n"));
  assert.ok(verdicts.some((text) => /Up-to-date votes cannot be judged: these files/.test(text)), verdicts.join("\n"));
  assert.ok(!verdicts.some((text) => /violated/.test(text)), verdicts.join("\n"));
  // Before the first step there is only one server, and it leads nobody.
  await shown.getByRole("slider").press("Home");
  assert.match(await shown.locator(".foreign-now").textContent(), /a uses a configuration in which a can vote.*a\.db, line 2/);
  assert.equal(await shown.locator(".foreign-logs .cell").count(), 0);
});

test("a fault in a file is where the page opens it, and names both places", async (t) => {
  const page = await reuse(t);
  const [a, , c] = three("ovsdb/replaced");
  await give(page, [a, file("ovsdb/seeded/vote.db"), c]);
  const shown = dialog(page);
  assert.match(await shown.locator(".foreign-now").textContent(), /b voted twice in term 2: for itself and for a\./);
  assert.equal(await shown.locator(".foreign-fault").count(), 1);
  await shown.getByRole("slider").press("End");
  await shown.getByRole("button", { name: "Show" }).click();
  assert.match(await shown.locator(".foreign-now").textContent(), /b voted twice/);
});

test("the stage shows each step of real logs as far as the files tell it, and pointing at a server lights it everywhere", async (t) => {
  const page = await reuse(t);
  await give(page, three("ovsdb/replaced"));
  const shown = dialog(page);
  const server = (name) => shown.locator(".foreign-stage .server", { hasText: name });
  // At the end a leads term 3, and the others follow it: cluster/status said so.
  assert.equal(await server("a").getAttribute("aria-label"), "a, leader, term 3, 10 of 10 entries known to be committed");
  assert.equal(await shown.locator(".foreign-follows").count(), 2);
  // From a chosen server, a button leads to what happens to it next.
  await server("c").click();
  await shown.getByRole("button", { name: "Go to this server's next step" }).click();
  assert.match(await shown.locator(".foreign-now").textContent(), /^c /);
  const halo = () => server("b").locator(".halo").evaluate((halo) => getComputedStyle(halo).strokeDasharray);
  assert.equal(await halo(), "none");
  await shown.locator(".foreign-logs [data-server=S2] text").first().hover();
  assert.notEqual(await halo(), "none");
  // Before its files begin, nothing is known of a server.
  await shown.getByRole("slider").press("Home");
  assert.equal(await server("c").getAttribute("aria-label"), "c, role unknown");
});

/** The cells of a row of the inspector. */
const known = (page, name) => dialog(page).locator(`.foreign-inspector tr:has(th:text-is("${name}")) td`).allTextContents();
const UNKNOWN = ["not in these files so far"];

test("choosing a server shows what is known of it at this step, with file and line", async (t) => {
  const page = await reuse(t);
  await give(page, three("ovsdb/replaced"));
  const shown = dialog(page);
  await shown.locator("[name=server]").selectOption({ label: "a" });
  assert.match((await known(page, "Role")).join(), /^leader,a\.db, line \d+$/);
  await shown.locator(".foreign-stage .server[aria-label^='c,']").click();
  assert.equal(await shown.locator("[name=server]").inputValue(), "2");
  assert.match((await known(page, "commitIndex")).join(), /^10,c\.db, line \d+$/);
  await shown.getByRole("slider").press("Home");
  assert.deepEqual(await known(page, "Term"), UNKNOWN);
});

test("logs of NATS have terms, but no commitIndex and no diagram", async (t) => {
  const page = await reuse(t);
  await give(page, ["n1", "n2", "n3"].map((n) => file(`nats-2.15.1/rejoined/${n}.log.gz`)));
  await dialog(page).locator("[name=server]").selectOption({ label: "n1" });
  // What /raftz said.
  assert.match((await known(page, "Term")).join(), /^5,n1\.log\.gz, line \d+$/);
  assert.deepEqual(await known(page, "commitIndex"), UNKNOWN);
  assert.match(await dialog(page).locator(".foreign-note").textContent(), /^No space-time diagram/);
});

test("journals of PySyncObj have entries, but no roles", async (t) => {
  const page = await reuse(t);
  await give(page, ["n1", "n2", "n3"].flatMap((n) => ["", ".meta"].map((end) => file(`pysyncobj-0.3.17/${n}.journal${end}`))));
  assert.match(await dialog(page).locator(".foreign-verdicts").textContent(), /Log Matching held/);
  assert.match((await known(page, "Last log index")).join(), /^\d+,n\d\.journal, byte \d+$/);
  assert.deepEqual(await known(page, "Role"), UNKNOWN);
});

test("without times, messages and entries, the pictures show what is known and nothing else", async (t) => {
  const page = await reuse(t);
  // A synthetic file. Of b it tells only a term, and of c only the name.
  const text = String.raw`State 1: <Initial predicate>
/\ currentTerm = (a :> 1 @@ b :> 0 @@ c :> 0)
/\ state = (a :> "Candidate")

State 2: <Elected>
/\ currentTerm = (a :> 1 @@ b :> 1 @@ c :> 0)
/\ state = (a :> "Leader")
`;
  await give(page, { name: "gaps.tlc", mimeType: "text/plain", buffer: Buffer.from(text) });
  const shown = dialog(page);
  const servers = () => shown.locator(".foreign-stage .server").evaluateAll((all) => all.map((one) => one.getAttribute("aria-label")));
  const terms = () => shown.locator(".foreign-stage .term-badge").allTextContents();
  await shown.locator(".foreign-now", { hasText: "The files end here" }).waitFor();
  assert.deepEqual(await servers(), ["a, leader", "b, follower", "c, role unknown"]);
  assert.deepEqual(await terms(), ["term 1", "term 1"]);
  assert.equal(await shown.locator(".foreign-tape [data-server=S1] .stretch.leads").count(), 1);
  assert.equal(await shown.locator(".foreign-now .faint").textContent(), "gaps.tlc, line 5");
  assert.match(await shown.locator(".foreign-note").textContent(), /^No space-time diagram/);
  assert.equal(await shown.locator(".foreign-logs, .packet, .arc").count(), 0);
  await shown.getByRole("slider").press("Home");
  await shown.locator(".foreign-now", { hasText: "a starts an election" }).waitFor();
  assert.deepEqual(await servers(), ["a, candidate", "b, role unknown", "c, role unknown"]);
  assert.deepEqual(await terms(), ["term 1"]);
});

test("a ShiViz log of any system is a diagram, whose events lead to their steps", async (t) => {
  const page = await reuse(t);
  await give(page, [file("made/commit.log")]);
  const shown = dialog(page);
  assert.equal(await shown.locator(".foreign-arrow").count(), 6);
  assert.equal(await shown.locator(".foreign-tape, .foreign-stage").count(), 0);
  await shown.locator(".foreign-event", { hasText: "decides" }).locator("circle").click();
  assert.match(await shown.locator(".foreign-now").textContent(), /^shop: decides to commit.*line 4$/);
});

test("the pictures of large or ambiguous files say what they leave out and what is uncertain", async (t) => {
  const page = await reuse(t);
  const shown = dialog(page);
  const lines = (name, all) => ({ name, mimeType: "text/plain", buffer: Buffer.from(`${all.join("\n")}\n`) });

  // Ten servers, one of which receives one of two equal messages.
  const event = (name, nid, msg) =>
    JSON.stringify({ event: { name, nid, role: "StateFollower", state: { term: 3, vote: "0", commit: 0 }, log: 1, msg } });
  const msg = { type: "MsgApp", term: 3, from: "1", to: "2", entries: 0, index: 1, reject: false };
  const sent = event("SendAppendEntriesRequest", "1", msg);
  const starts = Array.from({ length: 10 }, (_, n) => event("InitState", `${n + 1}`));
  await give(page, lines("ten.ndjson", [...starts, sent, sent, event("ReceiveAppendEntriesRequest", "2", msg)]));
  await shown.getByText("The logs of the first 9 of 10 servers:").waitFor();
  await shown.getByText(/^Dashed arrows are uncertain/).waitFor();
  await page.keyboard.press("Escape");

  // A story keeps 1,000 lines at each end. Finding elements by their role would take seconds here.
  const long = lines("long.log", Array.from({ length: 2003 }, (_, n) => `a {"a":${n + 1}} counts to ${n + 1}`));
  await page.locator("#open-files").setInputFiles(long);
  const after = page.locator(".foreign-story li:has(> p)");
  assert.match(await after.textContent(), /^3 lines are left out here\..+counts to 1004$/);
  await after.locator("button").dispatchEvent("click");
  await page.locator(".foreign-note", { hasText: /^Dotted lines mark 3 events that are left out/ }).waitFor();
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
});

for (const name of withLong(["phone", "wide"], ["tablet"])) {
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

test("the partitions and crashes of MIT's tester are on the tape", async (t) => {
  const page = await reuse(t);
  await give(page, [file("mit-6.5840/partitions.html")]);
  assert.deepEqual(await dialog(page).locator("[data-server=S2] .stretch.apart").allTextContents(), ["B", "C", "B"]);
  await give(page, [file("mit-6.5840/crashes.html")]);
  await dialog(page).locator(".stretch.gone").first().waitFor();
  assert.equal(await dialog(page).locator(".stretch.gone").count(), await dialog(page).locator(".foreign-start").count());
});
