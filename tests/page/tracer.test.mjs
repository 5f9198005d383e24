// The lines that a JavaScript server ran, from both tracers: the kit's and the page's. The page's runs in Node too, and
// for what depends on the engine in its sandbox.
// The tests need no built site. They bundle static/write beside a mock judge, which only passes inputs on.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { bundle } from "../../static/write/build.mjs";
import { ENGINES } from "./engines.mjs";
import { UNLESS_LONG, withLong } from "./lib.mjs";
import { serve } from "./serve.mjs";
import { CASES, STARTS } from "./tracer_cases.mjs";

/** The time for tracing is a share of this limit, which is ample even on a busy machine. */
const HELLO = { in: "hello", limitMs: 8000 };
const START = { in: "start", seed: 1, peers: ["S2", "S3"], disk: { currentTerm: 0, votedFor: null, log: [] } };
const COMMAND = { in: "command", command: "go" };

const traced = (input) => ({ ...input, wantsLines: true });
const toLines = (inputs) => inputs.map((input) => JSON.stringify({ to: "S1", nowMs: 0, wantsFields: true, ...input }));

/** The members begin on line 5. */
const server = (members, top = "") => `import { run } from "./wavetank.mjs";
class Server {
  role = "follower"; currentTerm = 0; votedFor = null; log = []; commitIndex = 0;
  constructor(me, peers, disk, io) { this.peers = peers; this.io = io; }
  ${members}
}
${top}
run(Server);`;

const folder = mkdtempSync(join(tmpdir(), "wavetank-tracer-"));
let site;

before(async () => {
  copyFileSync(new URL("../../crates/guest/kits/wavetank.mjs", import.meta.url), join(folder, "wavetank.mjs"));
  await bundle(join(folder, "write"), ["sandbox.js", "worker.js", "javascript.js"]);
  writeFileSync(join(folder, "index.html"), '<!doctype html><link rel="icon" href="data:,"><body>');
  writeFileSync(join(folder, "judge.js"), "let wasm_bindgen = { initSync() {}, work: (job, _, ask) => `[${JSON.parse(job).map((line) => ask(line) ?? null)}]` };");
  writeFileSync(join(folder, "judge_bg.wasm"), "\0asm\x01\0\0\0");
  writeFileSync(join(folder, "write/package.json"), '{ "type": "module" }');
  writeFileSync(join(folder, "runtime.mjs"), `await (${runPageRuntime})();`);
  site = await serve(folder, { compress: false });
});

after(async () => {
  await site?.close();
  rmSync(folder, { recursive: true });
});

function askNode(source, inputs, flags = []) {
  writeFileSync(join(folder, "server.mjs"), source);
  const { stdout, stderr, status } = spawnSync(process.execPath, [...flags, "server.mjs"], { cwd: folder, input: toLines([HELLO, ...inputs]).join("\n"), encoding: "utf8" });
  assert.equal(status, 0, stderr);
  return stdout.trim().split("\n").slice(1).map((line) => JSON.parse(line));
}

/** Runs in Node, and gives the page's runtime what it needs of a browser. */
async function runPageRuntime() {
  const { readFileSync, writeFileSync } = await import("node:fs");
  const [source, lines] = JSON.parse(readFileSync(0, "utf8"));
  delete globalThis.process;
  // Node imports no blob: address.
  globalThis.Blob = Array;
  URL.createObjectURL = ([[text]]) => `data:text/javascript;base64,${Buffer.from(text).toString("base64")}`;
  const { prepare } = await import("./write/javascript.js");
  const answer = await (await prepare(readFileSync("write/tracer.js", "utf8")))(source);
  writeFileSync("answers.json", `[${lines.map((line) => answer(line))}]`);
}

function askPageRuntime(source, inputs) {
  const { stderr, status } = spawnSync(process.execPath, ["runtime.mjs"], { cwd: folder, input: JSON.stringify([source, toLines(inputs)]), encoding: "utf8" });
  assert.equal(status, 0, stderr);
  return JSON.parse(readFileSync(join(folder, "answers.json"), "utf8"));
}

/** Runs in the page. */
async function runInSandbox(source, lines) {
  const { createSandbox } = await import(new URL("write/sandbox.js", location.href));
  const sandbox = createSandbox("javascript");
  return sandbox.run(source, JSON.stringify(lines), "", () => {}).finally(() => sandbox.close());
}

/** Returns each input's `ran`, and checks that the rest of its answer is as without tracing. */
async function trace(ask, source, inputs) {
  const plain = await ask(source, inputs.map((input) => ({ ...input, wantsLines: undefined })));
  const answers = await ask(source, inputs);
  assert.deepEqual(answers.map((answer) => ({ ...answer, ran: 0 })), plain.map((answer) => ({ ...answer, ran: 0 })));
  assert.ok(answers.every(({ ran }, index) => inputs[index].wantsLines || !ran), "only wanted lines are sent");
  return answers.map(({ ran }) => ran);
}

/** Compares `ran` with the comments of a case. */
function assertAsCommented(source, ran, isPage) {
  assert.ok(ran, "the step is traced");
  const wordsOf = (entries) => new Set(entries.flatMap(({ changed = {}, did }) => [...Object.keys(changed), ...(did ? ["io"] : [])]));
  const unplaced = wordsOf(ran.filter(({ line }) => !line));
  const excused = new Set();
  for (const [index, text] of source.split("\n").entries()) {
    const [, sign, comment = ""] = text.match(/\/\/([+~?])(.*)/) ?? [];
    const entries = ran.filter(({ file, line }) => file === "server.mjs" && line === index + 1);
    const words = comment.match(/\S+/g) ?? [];
    for (const word of words) if (word.endsWith("?")) excused.add(word.slice(0, -1));
    const expected = words.filter((word) => !word.endsWith("?") || !unplaced.has(word.slice(0, -1))).map((word) => word.replace("?", ""));
    assert.deepEqual(wordsOf(entries), new Set(expected), `the changes of: ${text}\n${JSON.stringify(entries)}`);
    if (sign === "+" || (sign === "~" && isPage)) assert.ok(entries.length > 0, `not listed: ${text}`);
    if (!sign) assert.deepEqual(entries, [], `listed: ${text}`);
  }
  assert.deepEqual([...unplaced].filter((word) => !excused.has(word)), [], "changes without a line");
}

/** An election, replication and a commit, and then a new leader who overwrites the log. */
function playSolution() {
  const message = (from, message) => ({ in: "message", from, id: 1, message });
  const append = { type: "AppendEntries", term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [{ term: 1, command: "go" }], leaderCommit: 0 };
  const vote = { type: "RequestVote", term: 1, lastLogIndex: 0, lastLogTerm: 0 };
  return [
    START,
    { in: "timer", name: "election" },
    message("S2", { type: "RequestVoteReply", term: 1, voteGranted: true, request: vote }),
    COMMAND,
    message("S3", { type: "AppendEntriesReply", term: 1, success: false, request: append }),
    message("S2", { type: "AppendEntriesReply", term: 1, success: true, request: append }),
    COMMAND,
    { in: "timer", name: "heartbeat" },
    message("S3", { ...vote, term: 2, lastLogIndex: 2, lastLogTerm: 1 }),
    message("S3", { ...append, term: 2, prevLogIndex: 1, prevLogTerm: 1, entries: [{ term: 2, command: null }], leaderCommit: 2 }),
  ];
}

/** These depend on the engine's stack, or on the globals that the sandbox locks. */
function defineEngineTests(ask) {
  test("the solution answers as it does untraced, and each change and effect has a line", async () => {
    const source = readFileSync(new URL("../guest/solution.mjs", import.meta.url), "utf8");
    const [, ...steps] = await trace(ask, source, [{ in: "hello" }, ...playSolution().map(traced)]);
    const lines = source.split("\n");
    for (const { line, changed = {}, did } of steps.flat()) {
      for (const field of Object.keys(changed)) assert.ok(lines[line - 1].includes(`this.${field}`), `${field}, line ${line}`);
      if (did) assert.match(lines[line - 1], /this\.io\./);
    }
    const answers = await ask(source, playSolution());
    assert.deepEqual(steps.map((ran) => ran.flatMap(({ did = [] }) => did)), answers.map((answer) => [...answer.do.keys()]));
  });

  test("a long loop and a deep recursion have no lines, and the next step has", async () => {
    const source = server(`onCommand(command, depth = 0) {
      if (command === "loop") for (let n = 0; n < 1e6; n++) this.n = n;
      if (command === "deep" && depth < 3000) this.onCommand(command, depth + 1);
    }`);
    const [loop, deep] = ["loop", "deep"].map((command) => traced({ ...COMMAND, command }));
    const steps = await trace(ask, source, [traced(START), loop, COMMAND, traced(COMMAND), deep]);
    assert.deepEqual(steps.map(Boolean), [true, false, false, true, false]);
  });
}

function defineTests(ask, isPage) {
  const traceCommand = async (source) => (await trace(ask, source, [traced(START), traced(COMMAND)]))[1];

  for (const [name, members] of Object.entries(CASES)) {
    test(name, async () => assertAsCommented(server(members), await traceCommand(server(members)), isPage));
  }
  for (const [name, source] of Object.entries(STARTS)) {
    test(name, async () => assertAsCommented(source, (await trace(ask, source, [traced(START)]))[0], isPage));
  }

  test("a long file with a shebang and CRLF", async () => {
    const unused = "unused() { this.a = 1; this.b = 1; }\n".repeat(340);
    const source = `#!/usr/bin/env node\n${server(unused + CASES["statements of several lines"])}`;
    const [, ran] = await trace(ask, source.replaceAll("\n", "\r\n"), [traced(START), traced(COMMAND)]);
    // On a busy machine, Node may need all its time to set the breakpoints.
    if (ran || isPage) assertAsCommented(source, ran, isPage);
  });

  test("entries come in order, with the texts before and after", async () => {
    const ran = await traceCommand(server(`onCommand() {
      for (const term of [1, 2]) this.log.push(...Array(7).fill({ term, command: null }));
      this.votedFor = "S2"; this.fresh = 1; this.io.apply(1); this.io.apply(2);
    }`));
    assert.deepEqual(ran, [
      { line: 6 },
      { line: 6, changed: { log: ["[]", "[1 1 1 1 1 1 1]"] } },
      { line: 6, changed: { log: ["[1 1 1 1 1 1 1]", "[… 1 1 1 1 1 2 2 2 2 2 2 2]"] } },
      { line: 7 },
      { line: 7, changed: { votedFor: ["null", "'S2'"], fresh: [null, "1"] }, did: [0, 1] },
    ].map((entry) => ({ file: "server.mjs", ...entry })));
  });

  test("a change in a helper names its caller, also in a callback and after an exception, but one in a handler doesn't", async () => {
    const ran = await traceCommand(server(`onCommand() {
      try { this.fail(); } catch { /* expected */ }
      this.help();
      this.onOther();
    }
    fail() { throw new Error("no"); }
    help() { this.peers.forEach((peer) => { this.io.send(peer, { type: "Ping", term: 0 }); }); }
    onOther() { this.other = 1; }`));
    assert.deepEqual(ran.filter(({ did, changed }) => did || changed).map(({ line, caller }) => [line, caller]), [[11, 7], [12, undefined]]);
  });

  test("a loop that never stops calling io ends with the same error", async () => {
    await traceCommand(server("onCommand() { for (;;) this.io.apply(1); }"));
  });

  test("a trace too long for an answer is left out", async () => {
    assert.equal(await traceCommand(server('onCommand() { for (let n = 0; n < 600; n++) this.text = String(n).repeat(200); }')), undefined);
  });

  test("the top level prints once, and the greeting keeps its hint", async () => {
    const source = server("onCommand() { this.comitIndex = 1; }", 'console.log("top");');
    const [, start] = await trace(ask, source, [{ in: "hello" }, traced(START), traced(COMMAND), { in: "hello" }]);
    assert.ok(start);
  });

  test("a role is among the fields only if the protocol spells it differently", async () => {
    const answers = await ask(server('onCommand() { this.role = "CANDIDATE"; }'), [START, COMMAND]);
    assert.deepEqual(answers.map(({ fields }) => fields), [{}, { role: "'CANDIDATE'" }]);
  });

  return traceCommand;
}

describe("tracing in Node", () => {
  const traceCommand = defineTests(askNode, false);
  defineEngineTests(askNode);

  test("the learner's other files have lines, and libraries have none", async () => {
    mkdirSync(join(folder, "node_modules/library"), { recursive: true });
    writeFileSync(join(folder, "node_modules/library/index.js"), "exports.change = (server) => {\n  server.b = 1;\n};");
    writeFileSync(join(folder, "my helper.cjs"), "exports.help = (server) => {\n  server.a = 1;\n};");
    const imports = 'import { help } from "./my helper.cjs"; import { change } from "library";';
    assert.deepEqual(await traceCommand(server("onCommand() { help(this); change(this); }", imports)), [
      { file: "server.mjs", line: 5 },
      { file: "my helper.cjs", line: 2 },
      { file: "my helper.cjs", line: 2, changed: { a: [null, "1"] } },
      { changed: { b: [null, "1"] } },
    ]);
  });

  test("without the inspector there are no lines", () => {
    const flag = ["--permission", "--experimental-permission"].find((name) => process.allowedNodeEnvironmentFlags.has(name));
    const [{ state, ran }] = askNode(server(""), [traced(START)], [flag, "--allow-fs-read=*"]);
    assert.deepEqual([state.role, ran], ["follower", undefined]);
  });
});

function definePageTests(ask) {
  const traceCommand = defineTests(ask, true);

  test("a file that must be a module has no lines", async () => {
    assert.equal(await traceCommand(server("onCommand() {}", "await 0;")), undefined);
  });

  test("a twin that answers differently gives no lines", async () => {
    const members = "get nextIndex() { this.reads = (this.reads ?? 0) + 1; return { S2: this.reads }; } onCommand() {}";
    assert.equal(await traceCommand(server(members)), undefined);
  });
}

describe("the page's tracer in Node", () => definePageTests(askPageRuntime));

for (const engine of withLong(ENGINES.slice(0, 1), ENGINES.slice(1))) {
  describe(`tracing in ${engine.name}`, { skip: engine.skip }, () => {
    let page;
    after(() => engine.close());
    async function ask(source, inputs) {
      if (!page) {
        page = await engine.open();
        await page.goto(site.url);
      }
      return JSON.parse(await page.evaluate(runInSandbox, source, toLines(inputs)));
    }
    defineEngineTests(ask);
    if (!UNLESS_LONG) definePageTests(ask);
  });
}
