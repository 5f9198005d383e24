// Raft with one object of closures for each role. A change of role throws the old role's state away.

import { run } from "./wavetank.mjs";

const TIMEOUT = { min: 150, max: 300 };
const BEAT = 45;
const BATCH = 8;

const termAt = (log, index) => (index === 0 ? 0 : log[index - 1]?.term);
const isMajority = (count, node) => 2 * count > node.peers.length + 1;

function* countDown(from, above) {
  for (let n = from; n > above; n--) yield n;
}

function following(node) {
  return { name: "follower", timers: { election: () => node.standForElection() } };
}

function campaigning(node) {
  const ballots = new Map([[node.id, true]]);
  const decide = () => {
    const ayes = [...ballots.values()].filter(Boolean).length;
    if (isMajority(ayes, node)) node.become(leading);
  };
  return {
    name: "candidate",
    timers: { election: () => node.standForElection() },
    enter() {
      const request = {
        type: "RequestVote",
        term: node.currentTerm,
        lastLogIndex: node.log.length,
        lastLogTerm: termAt(node.log, node.log.length),
      };
      node.peers.forEach((peer) => node.io.send(peer, request));
      decide();
    },
    RequestVoteReply(voter, { voteGranted }) {
      ballots.set(voter, voteGranted || ballots.get(voter));
      decide();
    },
  };
}

function leading(node) {
  const forPeers = (value) => new Map(node.peers.map((peer) => [peer, value]));
  const next = forPeers(node.log.length + 1);
  const match = forPeers(0);

  const sync = (peer) => {
    const prevLogIndex = next.get(peer) - 1;
    node.io.send(peer, {
      type: "AppendEntries",
      term: node.currentTerm,
      prevLogIndex,
      prevLogTerm: termAt(node.log, prevLogIndex),
      entries: node.log.slice(prevLogIndex, prevLogIndex + BATCH),
      leaderCommit: node.commitIndex,
    });
  };
  const beat = () => {
    node.peers.forEach(sync);
    node.io.setTimer("heartbeat", BEAT, BEAT);
  };
  const advance = () => {
    for (const n of countDown(node.log.length, node.commitIndex)) {
      if (termAt(node.log, n) !== node.currentTerm) break;
      const copies = 1 + node.peers.filter((peer) => match.get(peer) >= n).length;
      if (isMajority(copies, node)) node.commitUpTo(n);
    }
  };

  return {
    name: "leader",
    next,
    match,
    timers: { heartbeat: beat },
    enter() {
      node.leader = node.id;
      node.io.cancelTimer("election");
      beat();
    },
    leave() {
      node.io.cancelTimer("heartbeat");
      node.snooze();
    },
    submit(command) {
      node.log.push({ term: node.currentTerm, command });
      node.flush();
      advance();
      node.peers.forEach(sync);
    },
    AppendEntriesReply(peer, { success, request: { prevLogIndex, entries } }) {
      if (success) {
        const reached = prevLogIndex + entries.length;
        if (reached <= match.get(peer)) return;
        match.set(peer, reached);
        next.set(peer, reached + 1);
        advance();
      } else {
        if (prevLogIndex !== next.get(peer) - 1) return;
        next.set(peer, Math.max(prevLogIndex, match.get(peer) + 1));
      }
      if (next.get(peer) <= node.log.length) sync(peer);
    },
  };
}

class Server {
  #state = following(this);
  #committed = 0;
  leader = null;

  constructor(id, peers, { currentTerm, votedFor, log }, io) {
    Object.assign(this, { id, peers, io });
    Object.assign(this, { currentTerm, votedFor, log });
    this.snooze();
  }

  get role() { return this.#state.name; }
  get commitIndex() { return this.#committed; }
  get nextIndex() { return this.#state.next ?? null; }
  get matchIndex() { return this.#state.match ?? null; }

  snooze() {
    this.io.setTimer("election", TIMEOUT.min, TIMEOUT.max);
  }

  flush() {
    this.io.save(this.currentTerm, this.votedFor, this.log);
  }

  become(makeRole) {
    this.#state.leave?.();
    this.#state = makeRole(this);
    this.#state.enter?.();
  }

  commitUpTo(index) {
    while (this.#committed < index) this.io.apply(++this.#committed);
  }

  standForElection() {
    this.currentTerm++;
    this.votedFor = this.id;
    this.leader = null;
    this.flush();
    this.snooze();
    this.become(campaigning);
  }

  onTimer(name) {
    this.#state.timers[name]?.();
  }

  onCommand(command) {
    this.#state.submit?.(command);
  }

  onMessage(from, message) {
    this.#observe(message.term);
    const current = message.term === this.currentTerm;
    const respond = (fields) => this.io.reply({ type: `${message.type}Reply`, term: this.currentTerm, ...fields });
    switch (message.type) {
      case "RequestVote":
        respond({ voteGranted: current && this.#grant(from, message) });
        break;
      case "AppendEntries":
        respond({ success: current && this.#accept(from, message) });
        break;
      default:
        if (message.request.term !== this.currentTerm) return;
        this.#state[message.type]?.(from, message);
    }
  }

  #observe(term) {
    if (term <= this.currentTerm) return;
    this.currentTerm = term;
    this.votedFor = null;
    this.leader = null;
    this.become(following);
    this.flush();
  }

  #grant(candidate, { lastLogIndex, lastLogTerm }) {
    const free = (this.votedFor ?? candidate) === candidate;
    const lead = lastLogTerm - termAt(this.log, this.log.length) || lastLogIndex - this.log.length;
    if (!free || lead < 0) return false;
    this.votedFor = candidate;
    this.flush();
    this.snooze();
    return true;
  }

  #accept(leader, { prevLogIndex, prevLogTerm, entries, leaderCommit }) {
    if (this.role !== "follower") this.become(following);
    this.leader = leader;
    this.snooze();
    if (termAt(this.log, prevLogIndex) !== prevLogTerm) return false;
    const fresh = entries.findIndex(({ term }, i) => termAt(this.log, prevLogIndex + i + 1) !== term);
    if (fresh >= 0) {
      this.log.length = prevLogIndex + fresh;
      this.log.push(...entries.slice(fresh));
      this.flush();
    }
    this.commitUpTo(Math.min(leaderCommit, prevLogIndex + entries.length));
    return true;
  }
}

run(Server);
