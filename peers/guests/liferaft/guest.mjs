// liferaft 1.0.0 as a guest (docs/protocol.md): node guest.mjs
//
// The library runs unchanged, with its own log on a store in memory, and keeps its mistakes. There is one
// addition: liferaft stores neither term nor vote, so the guest saves and restores them.

import { createRequire } from "node:module";
import { createInterface } from "node:readline";
import { setImmediate as nextTurn } from "node:timers/promises";

// These packages have no types, and TypeScript would look for some if this were called `require`.
const load = createRequire(import.meta.url);
const Raft = load("liferaft");
const Log = load("liferaft/log");
const memdown = load("memdown");

/**
 * @typedef {{ term: number, command: string | null }} Entry
 * @typedef {{ currentTerm: number, votedFor: string | null, log: Entry[] }} Disk
 * @typedef {{ minMs: number, maxMs: number }} Range
 * @typedef {Record<string, any>} Input A line from Wavetank.
 * @typedef {Record<string, any>} Message A message of the protocol.
 * @typedef {Record<string, any>} Packet A message of liferaft.
 */

/**
 * Figure 2's form of a packet. The packet travels along, so that another liferaft gets it unchanged.
 * @param {Packet} packet
 * @returns {Message}
 */
function toMessage(packet) {
  const { term, last, data } = packet;
  switch (packet.type) {
    case "vote":
      return { type: "RequestVote", term, lastLogIndex: last.index, lastLogTerm: last.term, packet };
    case "voted":
      return { type: "RequestVoteReply", term, voteGranted: data.granted, packet };
    case "append": {
      // liferaft gives index 0 the current term, which no receiver of an append reads.
      const previous = { prevLogIndex: last.index, prevLogTerm: last.index === 0 ? 0 : last.term };
      const entries = (data ?? []).map(toEntry);
      return { type: "AppendEntries", term, ...previous, entries, leaderCommit: last.committedIndex, packet };
    }
    case "append ack":
      return { type: "AppendEntriesReply", term, success: true, matchIndex: data.index, packet };
    case "append fail":
      return { type: "AppendEntriesReply", term, success: false, packet };
    default:
      return { type: "Packet", packet };
  }
}

/**
 * The packet that a liferaft would have sent in place of a message of Figure 2, if any.
 * @param {string} address the sender
 * @param {Message} message
 * @returns {Packet | undefined}
 */
function toPacket(address, message) {
  const header = { address, term: message.term, state: Raft.FOLLOWER, leader: "" };
  switch (message.type) {
    case "RequestVote": {
      const last = { index: message.lastLogIndex, term: message.lastLogTerm };
      return { ...header, type: "vote", state: Raft.CANDIDATE, last };
    }
    case "RequestVoteReply":
      return { ...header, type: "voted", data: { granted: message.voteGranted } };
    case "AppendEntries":
      return { ...header, type: "append", state: Raft.LEADER, leader: address, ...toAppend(message) };
    case "AppendEntriesReply": {
      const reply = toAppendReply(message);
      return reply && { ...header, ...reply };
    }
    default:
      return undefined;
  }
}

/** @param {Message} request */
function toAppend({ prevLogIndex, prevLogTerm, entries, leaderCommit }) {
  const last = { index: prevLogIndex, term: prevLogTerm, committedIndex: leaderCommit };
  // A packet has room for one entry. The matchIndex of the reply tells the leader so.
  return entries.length === 0 ? { last } : { last, data: [{ ...entries[0], index: prevLogIndex + 1 }] };
}

/** @param {Message} reply */
function toAppendReply({ term, success, request }) {
  const { prevLogIndex, prevLogTerm, entries } = request;
  if (request.term < term) return { type: "error", data: "Stale term" };
  if (!success) return { type: "append fail", data: { index: prevLogIndex, term: prevLogTerm } };
  // liferaft does not acknowledge heartbeats.
  if (entries.length === 0) return undefined;
  return { type: "append ack", data: { index: prevLogIndex + 1, term: entries[0].term } };
}

/**
 * @param {Entry} stored
 * @returns {Entry}
 */
function toEntry({ term, command }) {
  return { term, command };
}

/**
 * @param {Entry} a
 * @param {Entry} b
 */
function isSameEntry(a, b) {
  return a.term === b.term && a.command === b.command;
}

/**
 * The protocol's `log` field that turns one log into the other, or undefined if they are equal.
 * @param {Entry[]} before
 * @param {Entry[]} after
 */
function logChange(before, after) {
  let same = 0;
  while (same < Math.min(before.length, after.length) && isSameEntry(before[same], after[same])) same++;
  if (same === before.length && same === after.length) return undefined;
  return { from: same + 1, entries: after.slice(same) };
}

/** Waits until the library is idle. Its store does all its work in immediates. */
async function settle() {
  do await nextTurn();
  while (process.getActiveResourcesInfo().includes("Immediate"));
}

/** Stands in for liferaft's timers. At most one of them runs at a time. */
class Timers {
  /** @type {{ name: string, protocolName: string, callback: () => void } | undefined} */
  #running;
  #emit;

  /** @param {(effect: object) => void} emit */
  constructor(emit) {
    this.#emit = emit;
  }

  /** @param {string} name */
  active(name) {
    return this.#running?.name === name;
  }

  /**
   * @param {string} name
   * @param {() => void} callback
   * @param {number | Range} duration
   */
  setTimeout(name, callback, duration) {
    if (this.#running) throw new Error(`liferaft started the timer ${name} beside ${this.#running.name}`);
    // liferaft calls a follower's election timeout "heartbeat" too, so the duration tells them apart.
    const isFixed = typeof duration === "number";
    this.#running = { name, protocolName: isFixed ? "heartbeat" : "election", callback };
    this.#emit({ timer: this.#running.protocolName, ...(isFixed ? { minMs: duration, maxMs: duration } : duration) });
    return this;
  }

  /**
   * @param {string} name
   * @param {number | Range} duration
   */
  adjust(name, duration) {
    if (this.#running?.name !== name) return this;
    const { callback } = this.#running;
    this.#running = undefined;
    return this.setTimeout(name, callback, duration);
  }

  /** @param {string} names separated by commas */
  clear(names) {
    if (this.#running && names.split(", ").includes(this.#running.name)) {
      this.#emit({ cancel: this.#running.protocolName });
      this.#running = undefined;
    }
    return this;
  }

  /**
   * @param {string} protocolName
   * @param {object} raft
   */
  fire(protocolName, raft) {
    if (this.#running?.protocolName !== protocolName) return;
    const { callback } = this.#running;
    this.#running = undefined;
    callback.call(raft);
  }
}

class VirtualRaft extends Raft {
  /** @param {Record<string, unknown>} options */
  constructor(options) {
    super(options.address, options);
  }

  /**
   * liferaft calls this before it starts its first timer.
   * @param {{ timers: Timers }} options
   */
  initialize({ timers }) {
    this.timers = timers;
  }

  /** Wavetank draws the length, from the range that liferaft would draw it from. */
  timeout() {
    return { minMs: this.election.min, maxMs: this.election.max };
  }
}

/** liferaft's own `commit` event follows this one, but does not tell the index. */
class IndexedLog extends Log {
  /** @param {number} index */
  async commit(index) {
    await super.commit(index);
    this.node.emit("commit index", index);
  }
}

class Server {
  /** @type {object[]} */
  #effects = [];
  /** @type {Map<number, Entry>} A copy of the store, which can be read without waiting. */
  #stored = new Map();
  /** @type {string | undefined} The server whose request is being handled. */
  #asker;
  #disk;
  #reportedLog;
  /** @type {any} */
  #raft;

  /** @param {Input} start */
  constructor({ to, peers, disk }) {
    this.#disk = /** @type {Disk} */ (disk);
    this.#reportedLog = this.#disk.log;
    const timers = new Timers((effect) => this.#effects.push(effect));
    this.#raft = new VirtualRaft({ address: to, Log: IndexedLog, adapter: memdown, timers });
    this.#raft.term = disk.currentTerm;
    this.#raft.votes.for = disk.votedFor;
    this.#raft.on("commit index", (/** @type {number} */ index) => this.#emit({ apply: index }));
    const { db } = this.#raft.log;
    db.on("put", (/** @type {number} */ index, /** @type {Entry} */ entry) => this.#stored.set(index, toEntry(entry)));
    db.on("del", (/** @type {number} */ index) => this.#stored.delete(index));
    for (const peer of peers) this.#raft.join(peer, (/** @type {Packet} */ packet) => this.#send(peer, packet));
  }

  /** @param {Input} input */
  async step(input) {
    this.#asker = undefined;
    if (input.in === "start") await this.#loadLog();
    if (input.in === "timer") this.#raft.timers.fire(input.name, this.#raft);
    if (input.in === "message") this.#receive(input.from, input.message);
    // On other servers, `command` throws a ReferenceError where it means to refuse.
    if (input.in === "command" && this.#raft.state === Raft.LEADER) await this.#raft.command(input.command);
    await settle();
    this.#save();
    return { state: this.#state(), do: this.#effects.splice(0) };
  }

  async #loadLog() {
    for (const [i, { command, term }] of this.#disk.log.entries()) await this.#raft.log.saveCommand(command, term, i + 1);
  }

  /**
   * @param {string} from
   * @param {Message} message
   */
  #receive(from, message) {
    const packet = message.packet ?? toPacket(from, message);
    if (!packet) return;
    if (message.type === "RequestVote" || message.type === "AppendEntries") this.#asker = from;
    // A vote is the result of a call, so liferaft's transports give it no way back.
    const write = packet.type === "voted" ? undefined : (/** @type {Packet} */ answer) => this.#send(from, answer);
    this.#raft.emit("data", packet, write);
  }

  /**
   * @param {string} to
   * @param {Packet} packet
   */
  #send(to, packet) {
    // liferaft answers a stale packet with a promise that it forgot to await. No transport can carry that.
    if (packet instanceof Promise) return;
    const message = toMessage(structuredClone(packet));
    if (!message.type.endsWith("Reply")) this.#emit({ send: message, to });
    else if (to === this.#asker) this.#emit({ reply: message });
    // It acknowledges to whom it takes for the leader, who need not be the sender.
    else this.#emit({ send: { type: "Packet", packet: message.packet }, to });
  }

  /** @param {object} effect */
  #emit(effect) {
    this.#save();
    this.#effects.push(effect);
  }

  #save() {
    const before = this.#disk;
    this.#disk = { currentTerm: this.#raft.term, votedFor: this.#raft.votes.for, log: this.#log() };
    const { currentTerm, votedFor } = this.#disk;
    const log = logChange(before.log, this.#disk.log);
    if (log || currentTerm !== before.currentTerm || votedFor !== before.votedFor) {
      this.#effects.push({ save: { currentTerm, votedFor, log } });
    }
  }

  /** The stored entries up to the first gap. */
  #log() {
    const log = [];
    for (let entry; (entry = this.#stored.get(log.length + 1)); ) log.push(entry);
    return log;
  }

  #state() {
    const { currentTerm, votedFor, log } = this.#disk;
    if (log.length < this.#stored.size) throw new Error(`liferaft's log has a gap at index ${log.length + 1}`);
    const change = logChange(this.#reportedLog, log);
    this.#reportedLog = log;
    const role = Raft.states[this.#raft.state].toLowerCase();
    const commitIndex = this.#raft.log.committedIndex;
    return { role, currentTerm, votedFor, commitIndex, leader: this.#raft.leader || null, log: change };
  }
}

/** @type {Map<string, Server>} */
const servers = new Map();

/** @type {unknown[]} What the library's async handlers threw in this step. It would end a real process. */
const rejections = [];
process.on("unhandledRejection", (reason) => rejections.push(reason));

/** @param {Input} input */
async function answer(input) {
  if (input.in === "hello") return { protocol: 1, uses: [] };
  if (input.in === "start") servers.set(input.to, new Server(input));
  const server = servers.get(input.to);
  if (!server) throw new Error(`${input.to} has not been started`);
  const result = await server.step(input);
  if (rejections.length > 0) throw rejections[0];
  return result;
}

for await (const line of createInterface({ input: process.stdin })) {
  rejections.length = 0;
  try {
    console.log(JSON.stringify(await answer(JSON.parse(line))));
  } catch (error) {
    console.log(JSON.stringify({ error: { text: String(error) } }));
  }
}
