// No key of an argument is ignored.

import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateSync } from "node:zlib";
import { ACTIONS } from "./actions.mjs";
import { load } from "./lib.mjs";

const { Simulation } = await load("node.js");
const RANGE = { minUs: 200_000, maxUs: 400_000 };

/** Yields a copy of the value for each object in it, with the key `typo` in that object. */
function* withTypo(value) {
  if (typeof value !== "object" || value === null) return;
  if (!Array.isArray(value)) yield { ...value, typo: 1 };
  for (const [key, field] of Object.entries(value)) {
    for (const changed of withTypo(field)) yield Object.assign(structuredClone(value), { [key]: changed });
  }
}

/** Returns the error's message, if the argument is not accepted. */
function findComplaint(call, argument) {
  try {
    call(argument);
  } catch (error) {
    if (error.code !== "REFUSED") return error.message;
  }
  return undefined;
}

test("a range with only unknown keys is refused, with the right ones", () => {
  const range = { minMs: 1000, maxMs: 2000 };
  const expected = { code: "BAD_ARGUMENT", message: /`maxMs`.*`minUs` and `maxUs`/ };
  const run = new Simulation();
  for (const options of [{ election: range }, { fsync: range }, { link: { latency: range } }]) {
    assert.throws(() => new Simulation({ options }), expected);
    assert.throws(() => run.act({ setOptions: options }), expected);
    assert.throws(() => run.act({ setOptions: { options } }), expected);
  }
  assert.throws(() => run.act({ setLink: { link: { latency: range } } }), expected);
  assert.throws(() => run.act({ setDisk: { server: "S1", lies: false, fsync: range } }), expected);
});

test("a misspelt key is refused beside right ones too", () => {
  const refusal = (key) => ({ code: "BAD_ARGUMENT", message: new RegExp(`\`${key}\`. .* takes`) });
  assert.throws(() => new Simulation({ options: { election: { minMs: 1, maxUs: 400_000 } } }), refusal("minMs"));
  const run = new Simulation({ options: { election: { maxUs: 400_000 }, fsync: {} } });
  assert.throws(() => run.runUntil("leaders = 1", { within: 1 }), refusal("within"));
  assert.throws(() => run.events({ count: 1 }), refusal("count"));
});

test("an unknown key at any depth of any argument gets an error", () => {
  const run = new Simulation();
  run.act({ setDisk: { server: "S1", lies: false, fsync: RANGE } });
  const recording = run.recording();
  const actions = [...ACTIONS, { setOptions: recording.setup.options }, { setLink: { link: { latency: RANGE } } }];
  const calls = [
    [(setup) => new Simulation(setup), { ...recording.setup, servers: 1, start: { state: "S1:F1 1" } }],
    [(limits) => Simulation.reach("S1:L2 / S2:L2 / S3:F2", limits), { terms: 2 }],
    [(options) => run.runUntil(() => true, options), { withinMs: 1 }],
    [(options) => run.events(options), { from: 0, limit: 1 }],
    [(to) => run.seek(to), { ms: 0 }],
    ...actions.map((action) => [(given) => run.act(given), JSON.parse(JSON.stringify(action).replace("MESSAGE", "S1>S2@1"))]),
  ];
  for (const [call, argument] of calls) {
    assert.equal(findComplaint(call, argument), undefined);
    for (const changed of withTypo(argument)) assert.ok(findComplaint(call, changed), JSON.stringify(changed));
  }
});

test("a stored run with an unknown key opens as a file, a link and an object", () => {
  const run = new Simulation({ options: { election: RANGE } });
  run.runFor(1000);
  const text = JSON.stringify(run.recording()).replace('"minUs"', '"note":1,"minUs"');
  for (const source of [text, `w1.${deflateSync(text).toString("base64url")}`, JSON.parse(text)]) {
    assert.equal(Simulation.from(source).digest(), run.digest());
  }
});

test("a recording with an incomplete range is refused as a recording, and gets no default", () => {
  const stored = new Simulation().recording();
  stored.setup.options.election = { minMs: 1000 };
  for (const source of [JSON.stringify(stored), stored]) {
    assert.throws(() => Simulation.from(source), { code: "BAD_RECORDING", message: /missing field `minUs`/ });
  }
});
