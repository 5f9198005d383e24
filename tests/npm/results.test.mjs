// The native program's results have the fields of docs/results.md, and it writes each format of docs/formats.md.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { after, before, test } from "node:test";
import { read } from "./lib.mjs";
import { workplace } from "./outside.mjs";

assert.ok(process.env.WAVETANK_PROGRAM, "set WAVETANK_PROGRAM to the built command line, as `cargo xtask test` does");
const place = workplace({ withRust: true });
after(place.remove);

/** Runs the program. Words in single quotes are one argument. */
function run(line, code = 0) {
  const words = line.match(/'[^']*'|\S+/g).map((word) => word.replaceAll("'", ""));
  const { status, stdout, stderr } = spawnSync(resolve(process.env.WAVETANK_PROGRAM), words, { cwd: place.folder, encoding: "utf8" });
  assert.equal(status, code, stdout + stderr);
  return stdout;
}

before(() => {
  place.write("story.txt", "servers 3\nx = 1\n");
  run("run story.txt --out run.json");
  run("search --off oneVotePerTerm --goal violated(ElectionSafety) --out two.json");
  run("new javascript kit");
});

/** In `shape`, a constructor stands for any value of its type, and a list's only item for all of its items. */
function assertShape(value, shape, path) {
  if (typeof shape === "function") return assert.equal(value?.constructor, shape, path);
  if (shape === null || typeof shape !== "object") return assert.equal(value, shape, path);
  if (Array.isArray(shape)) {
    assert.ok(value?.length > 0, `${path} has no items`);
    for (const item of value) assertShape(item, shape[0], `${path}[]`);
  } else {
    for (const [name, field] of Object.entries(shape)) assertShape(value?.[name], field, `${path}.${name}`);
  }
}

const each = (type, names) => Object.fromEntries(names.split(" ").map((name) => [name, type]));
const numbers = (names) => each(Number, names);
const texts = (names) => each(String, names);

const VIOLATION = { ...texts("property sentence"), ...numbers("atUs event") };
const RECORDING = { setup: Object, actions: Array };
const STAGE = { ...texts("name status"), ...numbers("stage drills scenes storms steps simulatedUs"), others: Array, notes: Array };
const FAILURE = { ...texts("kind check sentence source cost test"), inputs: Number, faults: Array, script: [{ ...texts("input printed"), outcome: Array }] };
const FUZZ = "fuzz --seeds 0..8 --length 3s --plan figure2 --ending never --off commitAfterQuorum";

/** A command, its exit code, and its result's fields apart from `format` and `version`. */
const RESULTS = [
  ["run two.json", 1, { ...numbers("events endUs committed"), digest: String, leaders: Object, violations: [VIOLATION] }],
  ["run story.txt", 0, { story: [{ atUs: Number, events: Array, text: String }] }],
  [
    "search --state 'S1:L2 12 / S2:F2 1 / S3:F1 1' --goal role(S2)=leader",
    0,
    { found: true, ended: "found", states: Number, steps: [String], violations: Array, start: { state: String, notes: Array, canOccur: Boolean }, recording: RECORDING },
  ],
  ["shrink two.json", 0, { ended: "complete", ...numbers("replays actionsBefore"), violations: [VIOLATION], recording: RECORDING }],
  ["reach 'S1:L1 1 / S2:F1 1 / S3:F0' --shortest", 0, { ...texts("state chosen words"), found: true, ended: "found", objections: Array, recording: RECORDING }],
  [
    "sheet 'S1:L 1124 / S2 112 / S3 13'",
    0,
    {
      state: String,
      canOccur: true,
      ...each(Array, "steps objections choices names"),
      read: [{ ...texts("name role"), log: [Number] }],
      lines: [{ number: Number, text: String, skipped: null, unused: Array }],
      elections: [{ server: String, canWin: Boolean, votes: [String], restarts: Array }],
      entries: [{ ...numbers("index term"), servers: [String], fate: String }],
      repairs: [
        {
          ...texts("leader follower"),
          ...numbers("deleted surplus"),
          deposesLeader: Boolean,
          requests: [{ ...numbers("prevLogIndex prevLogTerm"), entries: Array, success: Boolean }],
        },
      ],
    },
  ],
  [
    "measure commit --vary latency=5 --set fsync=0 --trials 1 --seed 7",
    0,
    {
      experiment: String,
      metric: "commit",
      unit: "ms",
      firstSeed: "7",
      complete: true,
      settings: [{ setting: "latency=5", trials: 1, unfinished: 0, ...each(20, "mean best median p99 worst"), worstSeed: "7" }],
    },
  ],
  [
    "measure failover --vary timeout=1000-2000 --set down=2 --set limit=100 --trials 1",
    0,
    { settings: [{ setting: "election=1000-2000", unfinished: 1, ...each(null, "mean best median p99 worst") }] },
  ],
  [
    `${FUZZ} --all`,
    1,
    {
      ...texts("wavetank plan ending"),
      ...numbers("semantics lengthUs runs simulatedUs hits"),
      ...each(Object, "counts violations"),
      ...each(false, "paper interrupted"),
      seeds: [String],
      servers: null,
      off: ["commitAfterQuorum"],
      untested: Array,
      first: { ...texts("seed again"), violation: { ...VIOLATION, servers: Array, values: [texts("label text")], events: [Number] } },
    },
  ],
];

function assertResult(result, command, shape) {
  assertShape(result, { format: `wavetank-${command}`, version: 1, ...shape }, command);
}

for (const [line, code, shape] of RESULTS) {
  test(`the result of ${line}`, () => assertResult(JSON.parse(run(`${line} --json`, code)), line.split(" ")[0], shape));
}

test("the result of check-history", () => {
  run("export run.json --to history --out history.json");
  const keys = [{ key: "x", order: [0], fitsNowhere: Array, bound: null }];
  const shape = { operations: 1, verdict: "linearizable", sentence: null, keys, keysJudged: 1, steps: Number, remarks: Array };
  assertResult(JSON.parse(run("check-history history.json --json")), "check-history", shape);
});

test("a shard, and the result of merge", () => {
  run(`${FUZZ} --out-dir shards --finds-ok`);
  const recipe = { ...texts("wavetank plan ending digest"), ...numbers("semantics lengthUs"), servers: null, off: [String], paper: false };
  const find = { what: { violation: { property: String, kinds: Array } }, runs: Number, seed: String };
  const sums = { runs: 8, simulatedUs: Number, counts: Object };
  const shard = JSON.parse(readFileSync(join(place.folder, "shards/shard-1-of-1.json"), "utf8"));
  const finds = [{ ...find, recording: RECORDING }];
  assertResult(shard, "shard", { recipe, campaign: [String], shard: [1], from: "0", end: "8", canary: null, workedMs: Number, sums: { ...sums, finds }, givenUp: Array });

  const merged = JSON.parse(run("merge shards --out-dir finds --replays 5 --json", 1));
  const shrunk = [{ ...find, ...numbers("actions servers lengthUs"), file: String }];
  assertResult(merged, "merge", { recipe, shards: 1, repeated: 0, workedMs: Number, missing: Array, ...sums, finds: shrunk });
});

test("the result of test, which runs the stages after a failure only with --keep-going", () => {
  const testStarter = (flags) => JSON.parse(run(`test --step-limit 60s --json ${flags} -- node kit/server.mjs`, 1));
  const stopped = testStarter("");
  assertResult(stopped, "test", { seed: Number, passed: false, stages: [STAGE] });
  assertShape(stopped.stages[0], { status: "failed", failure: FAILURE, ...texts("repeat file textFile") }, "stage 1");
  assertShape(stopped.stages.slice(1), [{ status: "skipped" }], "later stages");
  assertShape(testStarter("--keep-going").stages, [{ status: "failed" }], "stages");
});

test("a guest without a kit gives a failure its hint, and the lines that ran", () => {
  const guest = `import { createInterface } from "node:readline";
    const servers = {};
    function answer({ in: kind, to, disk, from, message, wantsLines }) {
      if (kind === "hello") return { protocol: 1, hint: "A hint." };
      if (kind === "start") servers[to] = { votedFor: null, log: [], ...disk };
      const server = servers[to];
      const [effects, ran] = [[], [{ file: "raft.c", line: 10 }]];
      if (message?.term > server.currentTerm) [server.currentTerm, server.votedFor] = [message.term, null];
      if (message?.type === "RequestVote") {
        // It doesn't look at its earlier vote.
        const lead = message.lastLogTerm - (server.log.at(-1)?.term ?? 0) || message.lastLogIndex - server.log.length;
        const voteGranted = message.term === server.currentTerm && lead >= 0;
        if (voteGranted) ran.push({ file: "raft.c", line: 41, changed: { votedFor: [String(server.votedFor), from] } });
        if (voteGranted) server.votedFor = from;
        effects.push({ reply: { type: "RequestVoteReply", term: server.currentTerm, voteGranted } });
        ran.push({ file: "raft.c", line: 77, did: [0] });
      }
      const state = { role: "follower", currentTerm: server.currentTerm, votedFor: server.votedFor, commitIndex: 0 };
      return { state, do: effects, ran: wantsLines ? ran : undefined };
    }
    for await (const line of createInterface({ input: process.stdin })) console.log(JSON.stringify(answer(JSON.parse(line))));`;
  place.write("guest.mjs", guest);
  const output = run("test --step-limit 60s --stage 1 --json -- node guest.mjs", 1);
  const lineFact = { text: String, file: "raft.c", lines: [41] };
  assertShape(JSON.parse(output).stages, [{ failure: { check: "oneVotePerTerm", lineFact } }], "stages");
  assert.match(output, /A hint\./);
});

const EXPORTS = {
  perfetto: /"traceEvents"/,
  mermaid: /sequenceDiagram/,
  plantuml: /@startuml[^]*@enduml/,
  jepsen: /:type :invoke/,
  porcupine: /"ClientId"/,
  etcd: /"BecomeLeader"/,
  itf: /"states"/,
  tlc: /"counterexample"/,
  tla: /MODULE RaftTrace/,
};

test("export --to writes each format for other tools", () => {
  for (const [format, mark] of Object.entries(EXPORTS)) assert.match(run(`export run.json --to ${format} --paper`), mark, format);
});

test("together writes its tables and recordings from the known results", () => {
  place.write("together.ndjson", read("docs/together.ndjson"));
  // The limit keeps it from searching for hours if a result is missing.
  run("together together.ndjson --sets 1 --out tables.md --recordings pairs");
  assert.match(readFileSync(join(place.folder, "tables.md"), "utf8"), /voteSurvivesCrash/);
  const [recording] = readdirSync(join(place.folder, "pairs")).filter((file) => !file.startsWith("index"));
  run(`run pairs/${recording}`, 1);
});
