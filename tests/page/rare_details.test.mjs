// What the details, the state table and the stage say in states that a run seldom stops in. Wording that needs no
// browser is tested in src/ui/panels/details/tests.rs.

import assert from "node:assert/strict";
import { test } from "node:test";
import { call, harness, showPanel } from "./lib.mjs";
import { withReuse } from "./reuse.mjs";

const { reuse } = withReuse(harness());

const runFor = (page, ms) => call(page, "runFor", ms);
const act = (page, ...actions) => page.evaluate((actions) => actions.forEach((action) => window.wavetank.act(action)), actions);
const timeOut = (server) => ({ fire: { server, timer: "election" } });
const put = (value, to) => ({ submit: { op: { put: { key: "x", value } }, to } });
const get = (mode, to) => ({ submit: { op: { get: { key: "x" } }, mode, to } });
const server = (page, id) => page.locator(`.stage .server[data-server=${id}]`);
const details = (page) => page.locator("#details");
const says = (place, text) => place.getByText(text).first().waitFor();

/** A paused run at its start, with three servers unless `setup` says otherwise. */
const atStart = (t, setup) => reuse(t, { query: "?seed=7&servers=3&noop=yes", setup });

/** A paused run in which S1 leads and has committed its no-op. */
async function elected(t, setup) {
  const page = await atStart(t, setup);
  await act(page, timeOut("S1"));
  await runFor(page, 150);
  assert.deepEqual((await call(page, "state")).leaders, ["S1"]);
  return page;
}

/** Asserts lines of the details, by name. A value is a text or a pattern. */
async function shows(page, expected) {
  await details(page).locator(".lines").first().waitFor();
  // A term under the pointer would add its definition to the name of its line.
  await page.mouse.move(0, 0);
  await details(page).getByRole("tooltip").waitFor({ state: "detached" });
  const read = (rows) => rows.map((row) => [...row.children].map((cell) => cell.innerText.replace(/\s/g, " ")));
  const lines = new Map(await details(page).locator(".lines > div").evaluateAll(read));
  for (const [name, value] of Object.entries(expected)) {
    assert.ok(lines.has(name), `no line ‘${name}’ among ${[...lines.keys()].join(", ")}`);
    if (value instanceof RegExp) assert.match(lines.get(name), value);
    else assert.equal(lines.get(name), value);
  }
}

/** Closes the details, and shows a panel in their place. */
async function turnTo(page, panel) {
  if (await details(page).count()) await page.keyboard.press("Escape");
  await showPanel(page, panel);
}

/** Runs until a message is in flight whose content, as JSON, matches; selects it in the state table. */
async function selectMessage(page, pattern) {
  const row = await page.evaluate((pattern) => {
    for (let ms = 0; ms < 1000; ms += 1) {
      const messages = window.wavetank.state().messages.toSorted((a, b) => a.arrivesUs - b.arrivesUs);
      const row = messages.findIndex(({ content }) => pattern.test(JSON.stringify(content)));
      if (row >= 0) return row;
      window.wavetank.runFor(1);
    }
    return -1;
  }, pattern);
  assert.ok(row >= 0, `no message matches ${pattern}`);
  await turnTo(page, "State");
  await page.locator(".table-wrap .messages button").nth(row).click();
}

test("the details show a read that waits, and the rule by which a leader stepped down", async (t) => {
  const page = await elected(t, { options: { checkQuorum: true } });
  await act(page, get("readIndex"), put("1"));
  await page.locator("[data-client=C1]").press("Enter");
  await shows(page, { Since: "150.00 ms", Attempts: "1" });
  await selectMessage(page, /"get"/);
  await shows(page, { "Read mode": "ReadIndex" });

  await runFor(page, 200);
  await act(page, { crash: { server: "S2" } }, { crash: { server: "S3" } });
  await runFor(page, 700);
  await server(page, "S1").click();
  await details(page).getByRole("button", { name: "Why did S1 stop being leader?" }).click();
  await says(details(page), /^Rule: .+ \(D6\.2\)\.$/);
});

test("the details say when an entry is acknowledged nowhere, and when an entry or a server is not there", async (t) => {
  const page = await elected(t, { options: { election: { minUs: 20_000_000, maxUs: 30_000_000 } } });
  await act(page, { partition: { groups: [["S1"], ["S2", "S3"]] } }, put("1", "S1"), timeOut("S2"));
  await runFor(page, 100);
  await page.locator('[data-log=S1] [data-index="2"]').click();
  await says(details(page), "none at the moment");
  await call(page, "seek", { ms: 100 });
  await says(details(page), "This entry is not in the log at this moment.");

  await call(page, "seek", "end");
  await act(page, { boot: { server: "S4" } });
  await server(page, "S4").click();
  await call(page, "seek", { ms: 100 });
  await says(details(page), "This server does not exist at this moment.");
});

test("the page shows the register, a snapshot, and a disk's faults", async (t) => {
  const page = await elected(t);
  await act(page, { propose: { server: "S1", op: { set: { value: "3" } } } });
  await runFor(page, 150);
  await act(page, { snapshot: { server: "S1" } });
  await runFor(page, 10);
  await turnTo(page, "State");
  await says(page.locator(".state-table"), /^1 to 2$/);
  await server(page, "S1").click();
  assert.equal(await details(page).locator(".inside-memory dd b").last().textContent(), "3");

  await details(page).getByText("Snapshot, disk and clock").click();
  await details(page).locator("[data-do=lying-disk]").click();
  await details(page).getByRole("button", { name: "Make disk honest" }).click();
  await details(page).locator("[data-do=lying-disk]").waitFor();
  await details(page).locator("[name=diskFsync]").fill("slow");
  await page.keyboard.press("Enter");
  await says(page.locator(".notice"), /S1's disk was not changed: .+, or leave the field empty\./);
});

test("the page describes a link, a copy, a partition, and more messages than it can show", async (t) => {
  const page = await elected(t, { servers: 5 });
  await runFor(page, 5);
  await page.locator("[data-link=S1-S2]").dispatchEvent("click");
  await shows(page, { Loss: "0%", "Messages in flight": /^\d$/ });
  assert.match(await page.locator("[name=link-latency]").first().inputValue(), /^10.15/);

  await act(page, { send: { from: "S1", to: "S2" } });
  const { name } = (await call(page, "state")).messages.find(({ name }) => name === "S1>S2@155000");
  await act(page, { duplicate: { message: name } }, { drop: { message: name } });
  await turnTo(page, "State");
  await page.locator(".table-wrap .messages").getByRole("button", { name: "S1 → S2" }).last().click();
  await shows(page, { Copy: "1" });

  await turnTo(page, "State");
  await page.evaluate(() => {
    for (let sent = 0; sent < 410; sent += 4) {
      window.wavetank.act({ fire: { server: "S1", timer: "heartbeat" } });
      window.wavetank.runFor(0.01);
    }
  });
  const count = (await call(page, "state")).messages.length;
  await says(page.locator(".table-wrap"), new RegExp(`^and ${count - 60} more$`));
  await says(page.locator(".stage-more"), `and ${count - 400} more messages`);

  await runFor(page, 40);
  await act(page, { partition: { groups: [["S1", "S2", "S3", "S4"], ["S5"]] } });
  await says(page.locator(".table-wrap"), /Messages from S1 to \{?S5\}? are lost/);
  // Hovering waits until a server has come to rest at its new place.
  await server(page, "S3").hover();
  await page.mouse.down();
  const box = await server(page, "S5").boundingBox();
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2, { steps: 4 });
  await says(page.locator(".stage-hint"), /Drop here to put .*S3.*S5.* on one side, cut off from all other servers\./);
  await page.mouse.up();
});

test("a key that can do nothing says why, and the glossary explains the dotted terms", async (t) => {
  const page = await atStart(t);
  await page.keyboard.press("Alt+m");
  await says(page.locator(".notice"), "There are no messages in flight.");
  await act(page, ...["S1", "S2", "S3"].map((server) => ({ crash: { server } })));
  await page.keyboard.press("Alt+t");
  await says(page.locator(".notice"), /no election timer is running/i);
  await page.keyboard.press("Alt+j");
  await says(page.getByRole("dialog"), /^Terms with a dotted underline show their definitions/);
});
