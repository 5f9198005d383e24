// No key of an argument is ignored without a word.

import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateSync } from "node:zlib";
import { ACTIONS } from "./actions.mjs";
import { load } from "./lib.mjs";

const { Simulation } = await load("node.js");
const RANGE = { minUs: 200_000, maxUs: 400_000 };

function collectWarnings(t) {
  const warnings = [];
  t.mock.method(console, "warn", (warning) => warnings.push(warning));
  return warnings;
}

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

test("other unknown keys get a warning, and change nothing", (t) => {
  const warnings = collectWarnings(t);
  const run = new Simulation({ options: { election: { minMs: 1, maxUs: 400_000 }, fsync: {} } });
  assert.deepEqual(run.recording().setup.options.election, { minUs: 150_000, maxUs: 400_000 });
  assert.ok(run.runUntil("leaders = 1", { within: 1 }));
  assert.equal(run.events({ count: 1 }).length, run.eventCount);
  assert.deepEqual(warnings, [
    "wavetank: `election` ignores the key `minMs`. A range takes `minUs` and `maxUs`, in microseconds.",
    "wavetank: `runUntil` ignores the key `within`. It takes `withinMs`.",
    "wavetank: `events` ignores the key `count`. It takes `from` and `limit`.",
  ]);
});

test("an unknown key at any depth of any argument gets an error or a warning", (t) => {
  const warnings = collectWarnings(t);
  const run = new Simulation();
  run.act({ setDisk: { server: "S1", lies: false, fsync: RANGE } });
  const recording = run.recording();
  const actions = [...ACTIONS, { setOptions: recording.setup.options }, { setLink: { link: { latency: RANGE } } }];
  const calls = [
    [(setup) => new Simulation(setup), { ...recording.setup, servers: 1, start: { state: "S1:F1 1" } }],
    [(source) => Simulation.from(source), recording],
    [(limits) => Simulation.reach("S1:L2 / S2:L2 / S3:F2", limits), { terms: 2 }],
    [(options) => run.runUntil(() => true, options), { withinMs: 1 }],
    [(options) => run.events(options), { from: 0, limit: 1 }],
    [(to) => run.seek(to), { ms: 0 }],
    ...actions.map((action) => [(given) => run.act(given), JSON.parse(JSON.stringify(action).replace("MESSAGE", "S1>S2@1"))]),
  ];
  for (const [call, argument] of calls) {
    assert.deepEqual([findComplaint(call, argument), warnings], [undefined, []]);
    for (const changed of withTypo(argument)) assert.ok(findComplaint(call, changed) ?? warnings.pop(), JSON.stringify(changed));
  }
});

test("a stored run with an unknown key opens as a file, a link and an object", (t) => {
  const warnings = collectWarnings(t);
  const run = new Simulation({ options: { election: RANGE } });
  run.runFor(1000);
  const text = JSON.stringify(run.recording()).replace('"minUs"', '"note":1,"minUs"');
  for (const source of [text, `w1.${deflateSync(text).toString("base64url")}`, JSON.parse(text)]) {
    assert.equal(Simulation.from(source).digest(), run.digest());
  }
  assert.equal(warnings.length, 1);
});

test("a recording with an incomplete range is refused as a recording, and gets no default", (t) => {
  const warnings = collectWarnings(t);
  const stored = new Simulation().recording();
  stored.setup.options.election = { minMs: 1000 };
  for (const source of [JSON.stringify(stored), stored]) {
    assert.throws(() => Simulation.from(source), { code: "BAD_RECORDING", message: /missing field `minUs`/ });
  }
  assert.match(warnings.join(), /ignores the key `minMs`/);
});
