// Wavetank's kit for a Raft server in JavaScript, for Node 18 or later.
//
// Write `class Server` as `RaftServer` describes it, and end the file with `run(Server)`. Then test it:
//
//     wavetank test -- node server.mjs
//
// The types and the class `IO` are all that a server needs. The rest speaks Wavetank's guest protocol.

import { readSync, writeSync } from "node:fs";
import { basename } from "node:path";
import { Writable } from "node:stream";
import { isatty } from "node:tty";
import { inspect, types } from "node:util";

/**
 * `log[0]` has index 1, and the command `null` is a no-op.
 * @typedef {{ term: number, command: string | null }} Entry
 */

/**
 * What `io.save` last wrote. It need not be empty at the first start.
 * @typedef {{ currentTerm: number, votedFor: string | null, log: Entry[] }} Disk
 */

/**
 * Messages as they arrive. A reply has `request`, the message that it answers, which Wavetank adds.
 * @typedef {{ type: "RequestVote", term: number, lastLogIndex: number, lastLogTerm: number }} RequestVote
 * @typedef {{ type: "RequestVoteReply", term: number, voteGranted: boolean, request: RequestVote }} RequestVoteReply
 * @typedef {{ type: "AppendEntries", term: number, prevLogIndex: number, prevLogTerm: number, entries: Entry[],
 *   leaderCommit: number }} AppendEntries
 * @typedef {{ type: "AppendEntriesReply", term: number, success: boolean, request: AppendEntries }} AppendEntriesReply
 * @typedef {{ type: "PreVote", term: number, lastLogIndex: number, lastLogTerm: number }} PreVote
 * @typedef {{ type: "PreVoteReply", term: number, voteGranted: boolean, request: PreVote }} PreVoteReply
 * @typedef {RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply | PreVote | PreVoteReply} Message
 */

/**
 * A message to send. It may have extra fields, or a type of your own.
 * @typedef {{ type: string, [field: string]: unknown }} OutgoingMessage
 */

/**
 * The kit reads the fields after each call.
 * @typedef {object} RaftServer
 * @property {string} role "follower", "candidate" or "leader"
 * @property {number} currentTerm
 * @property {string | null} votedFor
 * @property {Entry[]} log
 * @property {number} commitIndex
 * @property {string | null} [leader]
 * @property {Record<string, number> | Map<string, number> | null} [nextIndex]
 * @property {Record<string, number> | Map<string, number> | null} [matchIndex]
 * @property {(name: string) => void} onTimer
 * @property {(sender: string, message: Message) => void} onMessage
 * @property {(command: string) => void} onCommand
 */

/**
 * `static uses = ["preVote"]` declares extensions.
 * @typedef {{ new (me: string, peers: string[], disk: Disk, io: IO): RaftServer, uses?: string[] }} ServerClass
 */

/** @typedef {Record<string, any>} Json */

const ROLES = ["follower", "candidate", "leader", "preCandidate"];
const EXTENSIONS = ["preVote", "stickiness", "checkQuorum", "ticks"];
const MAX_EFFECTS = 1000;
const MAX_PRINTED = 2000;
const MAX_TIMER_MS = 3_600_000;

/** A server's network, disk, timers and state machine. Arguments are copied at the time of the call. */
export class IO {
  #instance;

  /** @param {Instance} instance */
  constructor(instance) {
    this.#instance = instance;
  }

  /**
   * Sends a request. It may be lost, delayed, reordered or duplicated.
   * @param {string} to
   * @param {OutgoingMessage} message
   */
  send(to, message) {
    const { peers } = this.#instance;
    if (!peers.includes(to)) reject("The receiver in io.send(to, message)", `one of the peers ${peers.join(", ")}`, to);
    const copy = copyMessage(message);
    if (FIELDS.has(copy.type) && copy.type.endsWith("Reply")) {
      throw new UsageError(`Send ${copy.type} with io.reply(message), so that it arrives with its request.`);
    }
    this.#add({ send: copy, to });
  }

  /**
   * Answers the request that is being handled.
   * @param {OutgoingMessage} message
   */
  reply(message) {
    const { requestType } = this.#instance;
    if (requestType === null) {
      throw new UsageError("io.reply works only while onMessage handles a request. To send one, use io.send.");
    }
    const copy = copyMessage(message);
    if (FIELDS.has(requestType) && copy.type !== `${requestType}Reply`) {
      throw new UsageError(`The reply to ${requestType} must be ${requestType}Reply, not ${copy.type}.`);
    }
    this.#add({ reply: copy });
  }

  /**
   * Writes to the disk, at once. The next start gets these values in `disk`.
   * @param {number} term
   * @param {string | null} vote
   * @param {Entry[]} log
   */
  save(term, vote, log) {
    const currentTerm = checkInteger("The term in io.save(term, vote, log)", term);
    const votedFor = checkServer("The vote in io.save(term, vote, log)", vote);
    this.#add({ save: { currentTerm, votedFor, log: updateLogCopy("log", this.#instance.savedLog, log) } });
  }

  /**
   * Applies the entry at this index, which counts from 1, and answers its client.
   * @param {number} index
   */
  apply(index) {
    this.#add({ apply: checkInteger("The index in io.apply(index)", index) });
  }

  /**
   * Starts or restarts a timer, with a length drawn from the range. It calls `onTimer(name)` once.
   * @param {string} name
   * @param {number} minMs
   * @param {number} [maxMs]
   */
  setTimer(name, minMs, maxMs = minMs) {
    checkTimerName(name);
    for (const length of [minMs, maxMs]) {
      if (!Number.isFinite(length) || length < 1 || length > MAX_TIMER_MS) {
        reject("The length of a timer", "a number of milliseconds from 1 to 3,600,000", length);
      }
    }
    if (maxMs < minMs) reject("maxMs", `at least minMs (${minMs})`, maxMs);
    this.#add({ timer: name, minMs, maxMs });
  }

  /**
   * Stops a timer, if it is running.
   * @param {string} name
   */
  cancelTimer(name) {
    checkTimerName(name);
    this.#add({ cancel: name });
  }

  /** @param {Json} effect */
  #add(effect) {
    const { effects } = this.#instance;
    if (effects.length >= MAX_EFFECTS) {
      throw new UsageError("One step called io more than 1,000 times. Does this loop end?");
    }
    effects.push(effect);
  }
}

/**
 * Runs the server under `wavetank test`.
 * @param {ServerClass} Server
 */
export function run(Server) {
  if (typeof Server !== "function") quit("run needs the class itself: run(Server).");
  if (isatty(0)) quit(`To test this server: wavetank test -- node ${basename(process.argv[1])}`);
  simulateEnvironment();
  /** @type {Map<string, Instance>} */
  const instances = new Map();
  for (const text of readLines()) {
    const line = JSON.parse(text);
    if (line.in === "start") instances.set(line.to, new Instance(line));
    const answer = line.in === "hello" ? greet(Server) : answerInput(Server, instances.get(line.to), line);
    writeAll(1, `${JSON.stringify(answer)}\n`);
  }
  // Exit before promises that a server left behind can run.
  exit(0);
}

// Checks and copies

/** The server used the kit wrongly. */
class UsageError extends Error {}

/**
 * @param {string} what
 * @param {string} expected
 * @param {unknown} value
 * @returns {never}
 */
function reject(what, expected, value) {
  throw new UsageError(`${what} must be ${expected}, not ${inspect(value, { breakLength: Infinity }).slice(0, 80)}.`);
}

/** @typedef {(what: string, value: any) => any} Check */

/** @type {Check} */
const checkInteger = (what, value) => (Number.isSafeInteger(value) ? value : reject(what, "a whole number", value));

/** @type {Check} */
const checkBoolean = (what, value) => (typeof value === "boolean" ? value : reject(what, "true or false", value));

/** @type {Check} */
const checkServer = (what, value) =>
  value === null || typeof value === "string" ? value : reject(what, 'a name such as "S1", or null', value);

/** @param {unknown} name */
function checkTimerName(name) {
  if (typeof name !== "string") reject("The name of a timer", 'a string such as "election"', name);
}

/**
 * @param {string} what
 * @param {any} entries
 * @returns {Entry[]}
 */
function copyEntries(what, entries, start = 0) {
  if (!Array.isArray(entries)) reject(what, "an array of { term, command }", entries);
  const copies = [];
  for (let position = start; position < entries.length; position++) {
    const entry = entries[position];
    if (!Number.isSafeInteger(entry?.term) || (entry.command !== null && typeof entry.command !== "string")) {
      reject(`${what}[${position}]`, "an entry { term, command } with a whole number and a string or null", entry);
    }
    copies.push({ term: entry.term, command: entry.command });
  }
  return copies;
}

/**
 * Makes `copy` equal to `log`, and returns the change, if any. It compares values, as an entry may change in place.
 * @param {string} what
 * @param {Entry[]} copy
 * @param {Entry[]} log
 */
function updateLogCopy(what, copy, log) {
  let same = 0;
  while (same < copy.length && log?.[same]?.term === copy[same].term && log[same].command === copy[same].command) same++;
  const entries = copyEntries(what, log, same);
  if (same === copy.length && entries.length === 0) return undefined;
  copy.length = same;
  for (const entry of entries) copy.push(entry);
  return { from: same + 1, entries };
}

const VOTE_FIELDS = { term: checkInteger, lastLogIndex: checkInteger, lastLogTerm: checkInteger };
const VOTE_REPLY_FIELDS = { term: checkInteger, voteGranted: checkBoolean };
/**
 * The required fields of each type of message, with the functions that check and copy them.
 * @type {Map<string, Record<string, Check>>}
 */
const FIELDS = new Map()
  .set("RequestVote", VOTE_FIELDS)
  .set("RequestVoteReply", VOTE_REPLY_FIELDS)
  .set("PreVote", VOTE_FIELDS)
  .set("PreVoteReply", VOTE_REPLY_FIELDS)
  .set("AppendEntries", {
    term: checkInteger,
    prevLogIndex: checkInteger,
    prevLogTerm: checkInteger,
    entries: copyEntries,
    leaderCommit: checkInteger,
  })
  .set("AppendEntriesReply", { term: checkInteger, success: checkBoolean });

/** @type {Check} */
function copyExtra(what, value) {
  try {
    return value === undefined ? undefined : JSON.parse(JSON.stringify(value));
  } catch {
    return reject(what, "made of numbers, strings, booleans, null, arrays and plain objects", value);
  }
}

/** @param {OutgoingMessage} message */
function copyMessage(message) {
  if (typeof message?.type !== "string") reject("A message", 'an object such as { type: "RequestVote", … }', message);
  const { type } = message;
  const required = FIELDS.get(type) ?? {};
  /** @type {OutgoingMessage} */
  const copy = { type };
  for (const name in required) {
    if (!(name in message)) {
      throw new UsageError(`${type} needs the field ${name}. This one has ${Object.keys(message).join(", ")}.`);
    }
    copy[name] = required[name](`${type}.${name}`, message[name]);
  }
  for (const [name, value] of Object.entries(message)) {
    if (!Object.hasOwn(copy, name) && name !== "request") copy[name] = copyExtra(`${type}.${name}`, value);
  }
  return copy;
}

// Running one step

/** One server from its start until its next crash. */
class Instance {
  steps = 0;
  /** @type {Json[]} */
  effects = [];
  /** @type {string | null} */
  requestType = null;
  /** @type {any} */
  server = null;

  /** @param {Json} start */
  constructor({ to, peers, seed, disk }) {
    this.me = to;
    this.peers = [...peers];
    this.seed = seed;
    this.savedLog = copyEntries("disk.log", disk.log);
    this.reportedLog = [...this.savedLog];
  }

  /**
   * @param {ServerClass} Server
   * @param {Json} line
   */
  step(Server, line) {
    this.effects = [];
    this.requestType = line.in === "message" && !line.message.request ? line.message.type : null;
    if (line.in === "start") this.start(Server, line);
    else if (line.in === "timer") this.call("onTimer", "name", line.name);
    else if (line.in === "command") this.call("onCommand", "command", line.command);
    else this.call("onMessage", "sender, message", line.from, line.message);
    return { state: this.readState(), do: this.effects };
  }

  /**
   * @param {ServerClass} Server
   * @param {Json} line
   */
  start(Server, { to, peers, disk }) {
    // An async helper would swallow its errors and never get past an await.
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(Server.prototype ?? {}))) {
      if (types.isAsyncFunction(value)) rejectAsync(name);
    }
    this.server = new Server(to, peers, disk, new IO(this));
  }

  /**
   * @param {string} name
   * @param {string} parameters
   * @param {unknown[]} args
   */
  call(name, parameters, ...args) {
    if (this.server === null) throw new UsageError("The server is not running, because its constructor failed.");
    if (typeof this.server[name] !== "function") {
      throw new UsageError(`Your server needs the method ${name}(${parameters}).`);
    }
    const result = this.server[name](...args);
    if (result instanceof Promise || types.isGeneratorObject(result)) rejectAsync(name);
  }

  /** @param {string} name */
  read(name) {
    if (name in this.server) return this.server[name];
    throw new UsageError(`Your server has no this.${name}, which is read after every step. Set it in the constructor.`);
  }

  readState() {
    const role = this.read("role");
    if (!ROLES.includes(role)) reject("this.role", '"follower", "candidate" or "leader"', role);
    return {
      role,
      currentTerm: checkInteger("this.currentTerm", this.read("currentTerm")),
      votedFor: checkServer("this.votedFor", this.read("votedFor")),
      commitIndex: checkInteger("this.commitIndex", this.read("commitIndex")),
      leader: this.server.leader === undefined ? undefined : checkServer("this.leader", this.server.leader),
      nextIndex: this.readIndexes("nextIndex"),
      matchIndex: this.readIndexes("matchIndex"),
      log: updateLogCopy("this.log", this.reportedLog, this.read("log")),
    };
  }

  /** @param {string} name */
  readIndexes(name) {
    const indexes = this.server[name];
    if (indexes === undefined || indexes === null) return undefined;
    const pairs = (indexes instanceof Map ? [...indexes] : Object.entries(indexes)).filter(([peer]) => peer !== this.me);
    const valid = pairs.every(([peer, index]) => this.peers.includes(peer) && Number.isSafeInteger(index));
    if (typeof indexes !== "object" || !valid) {
      reject(`this.${name}`, "an object or Map from peers to whole numbers, such as { S2: 1 }", indexes);
    }
    return Object.fromEntries(pairs);
  }
}

/** @param {string} name */
function rejectAsync(name) {
  throw new UsageError(`${name} must be a plain method, without async, promises or yield. To wait, use io.setTimer.`);
}

/** @param {ServerClass} Server */
function greet({ uses = [] }) {
  if (Array.isArray(uses) && uses.every((name) => EXTENSIONS.includes(name))) return { protocol: 1, uses };
  return { error: { text: `uses must be an array of names from ${EXTENSIONS.join(", ")}, not ${inspect(uses)}.` } };
}

/**
 * @param {ServerClass} Server
 * @param {Instance | undefined} instance
 * @param {Json} line
 */
function answerInput(Server, instance, line) {
  if (!instance) return { error: { text: `${line.to} was never started.` } };
  environment.nowMs = line.nowMs;
  environment.randomState = scramble(scramble(instance.seed) + ++instance.steps);
  environment.printed = "";
  /** @type {Json} */
  let answer;
  try {
    answer = instance.step(Server, line);
  } catch (error) {
    answer = { error: describeError(error) };
  }
  if (environment.printed) answer.printed = validUnicode(environment.printed);
  environment.printed = null;
  return answer;
}

/**
 * Cutting a text may leave half of a surrogate pair, which is not valid in UTF-8.
 * @param {string} text
 */
function validUnicode(text) {
  return Buffer.from(text).toString();
}

/** @param {unknown} error */
function describeError(error) {
  let text = `Your server threw ${inspect(error)}.`;
  if (error instanceof Error) text = error instanceof UsageError ? error.message : `${error.name}: ${error.message}`;
  return { text: validUnicode(text.slice(0, MAX_PRINTED)), ...(error instanceof Error ? locateError(error) : {}) };
}

/**
 * Finds the innermost frame that belongs neither to the kit nor to Node.
 * @param {Error} error
 */
function locateError(error) {
  // Frames outside the step, such as the call of `run`, say nothing about the error.
  const [frames] = String(error.stack).split(`at ${answerInput.name} (${import.meta.url}`);
  for (const [, url, line] of frames.matchAll(/^ +at .*?(file:\S+):(\d+):\d+\)?$/gm)) {
    if (url !== import.meta.url) return { file: decodeURIComponent(basename(url)), line: Number(line) };
  }
  return {};
}

// The simulated environment

/** @type {{ nowMs: number, randomState: number, printed: string | null }} `printed` is null between steps. */
const environment = { nowMs: 0, randomState: 0, printed: null };
const exit = process.exit.bind(process);

// Replaced on import, so that console.log at the top of the server's file can't disturb the protocol either.
Object.defineProperty(process, "stdout", { value: Object.assign(new Writable(), { write: capture }) });

/** @param {unknown} chunk */
function capture(chunk) {
  if (environment.printed === null) writeAll(2, String(chunk));
  else environment.printed += String(chunk).slice(0, MAX_PRINTED - environment.printed.length);
  return true;
}

/**
 * Mixes the bits of a 32-bit number, with the constants of MurmurHash3's finalizer.
 * @param {number} value
 */
function scramble(value) {
  const first = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
  return (second ^ (second >>> 16)) >>> 0;
}

/** @param {string} text */
function forbidden(text) {
  return () => {
    throw new UsageError(text);
  };
}

function simulateEnvironment() {
  Math.random = () => {
    environment.randomState = (environment.randomState + 0x9e3779b9) >>> 0;
    return scramble(environment.randomState) / 2 ** 32;
  };
  Object.defineProperty(performance, "now", { value: () => environment.nowMs });
  Date.now = () => Math.floor(environment.nowMs);
  globalThis.Date = new Proxy(Date, {
    construct: (RealDate, args, target) => Reflect.construct(RealDate, args.length > 0 ? args : [Date.now()], target),
  });
  for (const name of ["setTimeout", "setInterval", "setImmediate", "queueMicrotask"]) {
    Reflect.set(globalThis, name, forbidden(`${name} doesn't work in simulated time. Use io.setTimer.`));
  }
  process.exit = forbidden("A handler tried to exit the program. Use return to leave a handler.");
  Error.stackTraceLimit = 30;
}

// Pipes, which are read and written synchronously so that nothing runs between steps

/**
 * @param {string} text
 * @returns {never}
 */
function quit(text) {
  writeAll(2, `${text}\n`);
  return exit(2);
}

/**
 * Repeats a read or write while a non-blocking pipe is not ready, and exits if the other end has closed.
 * @param {() => number} transfer
 */
function whenReady(transfer) {
  for (;;) {
    try {
      return transfer();
    } catch (error) {
      const { code } = /** @type {NodeJS.ErrnoException} */ (error);
      if (code === "EOF" || code === "EPIPE") exit(0);
      if (code !== "EAGAIN") throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
    }
  }
}

function* readLines() {
  const buffer = Buffer.alloc(65536);
  const decoder = new TextDecoder();
  let rest = "";
  for (;;) {
    const size = whenReady(() => readSync(0, buffer));
    if (size === 0) break;
    const lines = (rest + decoder.decode(buffer.subarray(0, size), { stream: true })).split("\n");
    rest = lines.pop() ?? "";
    yield* lines;
  }
  if (rest) yield rest;
}

/**
 * @param {number} descriptor
 * @param {string} text
 */
function writeAll(descriptor, text) {
  const bytes = Buffer.from(text);
  let written = 0;
  while (written < bytes.length) written += whenReady(() => writeSync(descriptor, bytes, written));
}
