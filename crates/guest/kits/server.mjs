// Your Raft server. Begin with onRequestVote.
//
// Figure 2 of the paper has the rules: https://raft.github.io/raft.pdf
// To test this file in a terminal: wavetank test -- node server.mjs
//
// What a handler can do, besides console.log():
//
//     this.io.send(peer, message)               this.io.reply(message)
//     this.io.setTimer(name, minMs, maxMs)      this.io.cancelTimer(name)
//     this.io.apply(index)                      this.io.save(term, vote, log)
//
// Wavetank saves for you until stage 6 (Survive). Stage 7 (Storm) needs nothing new.

// @ts-check
/* oxlint-disable no-unused-vars -- The handlers are still empty. */

import { run } from "./wavetank.mjs";

/** @import { AppendEntries, AppendEntriesReply, Disk, IO, Message, RequestVote, RequestVoteReply } from "./wavetank.mjs" */

class Server {
  /**
   * Runs at the first start and after every crash.
   * @param {string} me
   * @param {string[]} peers the other servers
   * @param {Disk} disk
   * @param {IO} io
   */
  constructor(me, peers, disk, io) {
    this.me = me;
    this.peers = peers;
    this.io = io;

    // Wavetank reads these after every step, so keep their names. Add any others that you need.
    this.currentTerm = disk.currentTerm;
    this.votedFor = disk.votedFor;
    this.log = disk.log; // Raft counts from 1: the entry at index 1 is this.log[0].
    this.role = "follower"; // Or "candidate" or "leader".
    this.commitIndex = 0;
    /** @type {string | null} */
    this.leader = null;
    /** @type {Record<string, number>} */
    this.nextIndex = {};
    /** @type {Record<string, number>} */
    this.matchIndex = {};

    // Stage 2 (Win): start the timer "election", with 150 to 300 ms.
  }

  /**
   * @param {string} sender
   * @param {Message} m
   */
  onMessage(sender, m) {
    // Every message has m.term. See "Rules for Servers: All Servers" in Figure 2.
    if (m.type === "RequestVote") this.onRequestVote(sender, m);
    else if (m.type === "RequestVoteReply") this.onRequestVoteReply(sender, m);
    else if (m.type === "AppendEntries") this.onAppendEntries(sender, m);
    else if (m.type === "AppendEntriesReply") this.onAppendEntriesReply(sender, m);
  }

  /**
   * @param {string} candidate
   * @param {RequestVote} m
   */
  onRequestVote(candidate, m) {
    // Stage 1 (Vote): write this first. The request has m.term, m.lastLogIndex and m.lastLogTerm.
    // Answer with this.io.reply({ type: "RequestVoteReply", term, voteGranted }).
  }

  /**
   * A timer has run out. It fires once, unless you set it again.
   * @param {string} name
   */
  onTimer(name) {
    // Stage 2 (Win): the timer "election". Send { type: "RequestVote", term, lastLogIndex, lastLogTerm }.
    // Stage 3 (Lead): a timer "heartbeat", about every 50 ms.
    // Send { type: "AppendEntries", term, prevLogIndex, prevLogTerm, entries, leaderCommit }.
  }

  /**
   * @param {string} voter
   * @param {RequestVoteReply} m
   */
  onRequestVoteReply(voter, m) {
    // Stage 2 (Win): count votes. The reply has m.term, m.voteGranted and m.request, which it answers.
  }

  /**
   * @param {string} leader
   * @param {AppendEntries} m
   */
  onAppendEntries(leader, m) {
    // Stage 3 (Lead): check the term, step down if you must, and reset the election timer. All logs are empty.
    // Stage 4 (Follow): steps 2 to 5 of Figure 2. Stage 5 (Commit): apply what is committed.
    // Answer with this.io.reply({ type: "AppendEntriesReply", term, success }).
  }

  /** @param {string} command */
  onCommand(command) {
    // Stage 5 (Commit): a client asks for a command. An entry is { term, command }.
  }

  /**
   * @param {string} peer
   * @param {AppendEntriesReply} m
   */
  onAppendEntriesReply(peer, m) {
    // Stage 5 (Commit): nextIndex, matchIndex, commit and apply. The reply has m.term, m.success and m.request.
  }
}

run(Server);
