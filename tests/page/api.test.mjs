// `window.wavetank`: the page for programs. It looks and acts as the page does, and its errors say
// what was wrong.

import assert from "node:assert/strict";
import { test } from "node:test";
import { call, harness, pauseAt, started } from "./lib.mjs";
import { withReuse } from "./reuse.mjs";

const { open, reuse } = withReuse(harness());

/** The error that a call ends in, as plain data. */
function failure(page, name, ...values) {
  return page.evaluate(
    ([name, values]) => {
      try {
        window.wavetank[name](...values);
        return null;
      } catch (error) {
        return { isError: error instanceof Error, name: error.name, code: error.code, message: error.message };
      }
    },
    [name, values],
  );
}

/** Pauses the page and lets a leader be elected. */
async function elect(page) {
  await pauseAt(page, 3000);
  const { leaders, servers } = await call(page, "state");
  assert.equal(leaders.length, 1);
  return { leader: leaders[0], servers };
}

test("a recording does the same run again, from an object or from its text, and a bad one changes nothing", async (t) => {
  const page = await reuse(t);
  const { leader } = await elect(page);
  await call(page, "act", { pause: { server: leader } });
  await call(page, "runFor", 2000);
  const digest = await call(page, "digest");
  const recording = await call(page, "recording");
  for (const form of [recording, JSON.stringify(recording)]) {
    await call(page, "act", { crash: { server: leader } });
    await call(page, "runFor", 500);
    assert.notEqual(await call(page, "digest"), digest);
    await call(page, "load", form);
    assert.equal(await call(page, "digest"), digest);
  }
  for (const bad of ["[1,2,3]", { ...recording, setup: { ...recording.setup, servers: 40 } }]) {
    assert.equal((await failure(page, "load", bad))?.code, "BAD_RECORDING");
    assert.equal(await call(page, "digest"), digest);
  }
});

test("what can't be done is an error with a code and a sentence, and changes nothing", async (t) => {
  const page = await reuse(t);
  await elect(page);
  const state = await call(page, "state");
  const table = [
    ["act", [{ restart: { server: "S1" } }], "REFUSED", /S1 has not crashed/],
    ["act", [{ crash: { server: "S7" } }], "REFUSED", /there is no S7/],
    ["act", [{ explode: {} }], "BAD_ARGUMENT", /not an action/],
    ["act", [{ crash: { server: "<b>" } }], "BAD_ARGUMENT", /not a server/],
    ["act", [null], "BAD_ARGUMENT", /not an action/],
    ["act", [{ setOptions: { election: { minMs: 1 } } }], "BAD_ARGUMENT", /minUs/],
    ["runFor", [-1], "BAD_ARGUMENT", /number from 0/],
    ["runFor", ["x"], "BAD_ARGUMENT", /number from 0/],
    ["do", ["heal"], "REFUSED", /Nothing was done: /],
    ["do", [7], "BAD_ARGUMENT", /pass the name of an action/],
    ["speed", [1e9], "BAD_ARGUMENT", /number from/],
    ["script", [7], "BAD_ARGUMENT", /text/],
  ];
  for (const [name, values, code, message] of table) {
    const error = await failure(page, name, ...values);
    assert.ok(error?.isError, `${name} ${JSON.stringify(values)}`);
    assert.equal(error.code, code);
    assert.match(error.message, message);
  }
  assert.deepEqual((await call(page, "state")).servers, state.servers);
});

test("the page goes to any moment and back, and gives the run with its branches", async (t) => {
  const page = await reuse(t);
  const { leader } = await elect(page);
  const crash = await call(page, "act", { crash: leader });
  await call(page, "runFor", 2000);
  const digest = await call(page, "digest");
  await call(page, "seek", { event: crash - 1 });
  assert.equal((await call(page, "state")).events, crash);
  assert.deepEqual((await call(page, "state")).leaders, [leader]);
  await call(page, "seek", "end");
  assert.equal(await call(page, "digest"), digest);
  assert.equal(await call(page, "seek", { ms: 100 }), 100);
  assert.equal((await failure(page, "seek", { ms: 1e6 })).code, "REFUSED");
  assert.equal((await failure(page, "seek", "middle")).code, "BAD_ARGUMENT");
  // To act in the past is a branch of its own.
  await call(page, "act", { pause: "S1" });
  const { branches } = await call(page, "document");
  assert.deepEqual(branches.map(({ recording }) => recording.actions.length), [1, 1]);
});

test("a program lists what can be done, and does it by name", async (t) => {
  const page = await reuse(t);
  const find = async (name) => (await call(page, "acts")).find((act) => act.name === name);
  const { on, key, command, whyNot } = await find("crash");
  assert.deepEqual([on, key, command], ["server", "X", "kill"]);
  assert.match(whyNot, /Select a server first/);
  assert.match((await find("heal")).whyNot, /./);
  await page.keyboard.press("1");
  assert.equal((await find("crash")).whyNot, null);

  await call(page, "do", "crash S2");
  assert.equal((await call(page, "state")).servers[1].up, false);
  await call(page, "do", "share");
  await page.getByRole("dialog", { name: "Share" }).waitFor();
});

test("commands act on the link or the server that they name", async (t) => {
  const page = await reuse(t);
  await elect(page);
  const countCuts = async () => Object.values((await call(page, "state")).cuts).flat().length;
  await call(page, "do", "cut-link S1 S2");
  assert.equal(await countCuts(), 2);
  await call(page, "do", "mend-link S1 S2");
  assert.equal(await countCuts(), 0);

  for (const command of ["write-here S2", "read-here S3", "read-memory S1"]) await call(page, "do", command);
  const requests = (await call(page, "recording")).actions.flatMap(({ action }) => action.submit ?? []);
  const described = requests.map(({ client, op, mode }) => [client, ...Object.keys(op), mode === "local"]);
  assert.deepEqual(described, [["C12", "put", false], ["C13", "get", false], ["C11", "get", true]]);
});

test("close-panel closes the tools, as Esc does", async (t) => {
  const page = await open(t);
  const areOpen = () => page.locator("[data-do=tools]").getAttribute("aria-pressed");
  assert.equal(await areOpen(), "true");
  await call(page, "do", "close-panel");
  assert.equal(await areOpen(), "false");
});

test("an address may ask for something to be done, once", async (t) => {
  const page = await open(t, { query: "?seed=7&do=crash+S3" });
  assert.equal((await call(page, "state")).servers[2].up, false);
  await call(page, "do", "restart S3");
  await page.reload();
  await started(page);
  assert.equal((await call(page, "state")).servers[2].up, true, "what was done stays done");
});

test("the page obeys its earliest call", async (t) => {
  // A program that calls the page as early as it can.
  const early = () =>
    Object.defineProperty(window, "wavetank", {
      configurable: true,
      set(value) {
        Object.defineProperty(window, "wavetank", { value });
        value.do("keys");
      },
    });
  const page = await open(t, { prepare: (page) => page.addInitScript(early) });
  await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
});
