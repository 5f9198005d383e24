# The glossary: what a term means, and what the paper's Figure 2 says about it, in our words. `crates/explain/src/why_questions/glossary.rs` lists the terms.

term-glossary = Glossary
term-glossary-hint = Look up a Raft term
term-glossary-about = Terms with a dotted underline show their definitions when you hover over them, tap them or move to them with Tab.

# As it stands in texts. Two names of one thing have a slash between them.
term-name = { $term ->
    [consensus] consensus
    [state-machine-safety] State Machine Safety
    [term] term
    [leader] leader
    [follower] follower
    [candidate] candidate
    [log-entry] log entry
    [majority] majority / quorum
    [committed] committed
    [applied] applied
    [state-machine] state machine
    [election-timeout] election timeout
    [heartbeat] heartbeat
    [split-vote] split vote
    [no-op] no-op
    [snapshot] snapshot
    [configuration] configuration
    [joint] joint consensus / joint configuration
    [learner] non-voting member / learner
    [transfer] leadership transfer
    [stickiness] stickiness
    [lease] lease
    [session] session
    [stale-read] stale read
    [linearizable] linearizable
    [partition] partition
    [up-to-date] up to date
   *[other] { $term }
}

term-sentence = { $term ->
    [consensus] Agreement among servers that holds despite crashes and lost messages. In Raft, they agree on the order of the commands in the log.
    [state-machine-safety] No two servers ever apply different commands at the same index. The other safety properties of Raft serve this one.
    [term] A period of time with at most one leader. Terms are numbered, and a server that sees a higher number knows that its own information is out of date.
    [leader] The server that accepts commands from clients and replicates them to the others. A term has at most one.
    [follower] A server that only answers requests from leaders and candidates. Every server starts as one.
    [candidate] A server that has started an election and asks the others for their votes.
    [log-entry] Usually a command for the state machine, with the term in which a leader created the entry. Its position in the log is its index.
    [majority] More than half of the voters. Any two majorities share at least one server, and Raft's safety rests on that.
    [committed] Guaranteed to be in the log of every future leader. Only committed entries are applied.
    [applied] Carried out by the state machine. Every server applies the same entries in the same order.
    [state-machine] The program that executes the commands in the log: here, a key-value store. The same commands in the same order lead to the same state.
    [election-timeout] How long a follower waits to hear from a leader before it starts an election. Each wait is drawn at random, so that servers rarely start at the same moment.
    [heartbeat] An AppendEntries without entries. It tells followers that the leader is still there.
    [split-vote] An election in which several candidates divide the votes, so that none gets a majority. It ends with another timeout and a new term.
    [no-op] An entry without a command. A new leader appends one so that it has an entry of its own term to commit.
    [snapshot] The state machine's state as of a given entry. It replaces the log up to and including that entry.
    [configuration] The set of servers that belong to the cluster, and which of them vote.
    [joint] The step between two configurations, in which every decision needs a majority of the old voters and a majority of the new ones.
    [learner] A server that receives the log but has no vote and does not count towards a majority.
    [transfer] A leader brings another server's log up to date and then asks it to start an election at once.
    [stickiness] A server that has recently heard from a leader ignores vote requests, so a removed server cannot disrupt the cluster.
    [lease] A span of time in which no other leader can be elected, provided that clock drift is bounded. During it, a leader answers reads on its own.
    [session] What the servers remember about a client, so that a command that arrives twice is applied only once.
    [stale-read] A read that returns an old value, although a newer write completed before the read began.
    [linearizable] Clients see one copy of the data: each operation seems to take effect at one moment between its call and its reply.
    [partition] A fault that splits the network into groups of servers that cannot reach each other.
    [up-to-date] Of two logs, the one whose last entry has the later term is more up to date. If both end with the same term, the longer one is.
    [currentTerm] The latest term that a server has seen.
    [votedFor] The candidate that a server voted for in its current term, if any.
    [commitIndex] The index of the last entry that a server knows to be committed.
    [lastApplied] The index of the last entry that a server has applied.
    [nextIndex] The index of the next entry that the leader will send to a follower. It starts as a guess, and the leader lowers it if their logs do not match.
    [matchIndex] The index up to which the leader knows that a follower's log matches its own.
    [prevLogIndex] The index of the entry just before the new ones in an AppendEntries.
    [prevLogTerm] The term of the leader's entry at prevLogIndex. If the follower's entry there has a different term, the consistency check fails.
    [leaderCommit] The leader's commitIndex, which tells followers what they may apply.
    [lastLogIndex] The index of the candidate's last entry.
    [lastLogTerm] The term of the candidate's last entry.
    [voteGranted] True if the vote is granted, false if it is denied.
    [AppendEntries] The request that a leader sends to replicate log entries. Without entries it is a heartbeat.
    [RequestVote] A candidate's request for a vote.
    [InstallSnapshot] The leader's request to install a snapshot, for a follower that needs entries that the leader no longer has.
    [PreVote] Before a server starts an election, it asks whether a majority would vote for it. Asking does not increment any server's term.
    [CheckQuorum] A leader that does not hear from a majority for an election timeout steps down.
    [ReadIndex] A way to answer reads without a new log entry. The leader must first have committed an entry of its own term. It then notes its commitIndex, has a majority acknowledge heartbeats sent after the read arrived, and answers once it has applied the log that far.
   *[TimeoutNow] The message a leader sends to ask another server to start an election at once.
}

# Where Figure 2 has it and what it says there; of what is not in it, where else to look.
term-source = { $term ->
    [consensus] Not in Figure 2: §2 of the paper.
    [state-machine-safety] Not in Figure 2: §5.4.3 of the paper, Figure 3.
    [term] Figure 2, Rules for Servers: a server that sees a higher term adopts it and becomes a follower (§5.1).
    [leader] Figure 2, Rules for Servers: sends heartbeats, appends commands, and advances commitIndex (§5.3).
    [follower] Figure 2, Rules for Servers: answers requests, and becomes a candidate after an election timeout (§5.2).
    [candidate] Figure 2, Rules for Servers: increments its term, votes for itself and sends RequestVote to all other servers (§5.2).
    [log-entry] Figure 2, State: log[], on every server's disk; the first index is 1 (§5.3).
    [majority] Figure 2, Rules for Servers: needed to become leader and to advance commitIndex (§5.2, §5.3).
    [committed] Figure 2, Rules for Servers: the leader commits an entry of its own term once a majority has it (§5.3, §5.4).
    [applied] Figure 2, Rules for Servers: while commitIndex is greater than lastApplied, the next entry is applied (§5.3).
    [state-machine] Figure 2, Rules for Servers: it receives committed entries in log order (§5.3).
    [election-timeout] Figure 2, Rules for Servers: the election timer is reset when the server hears from the current leader or grants a vote (§5.2).
    [heartbeat] Figure 2, Rules for Servers: sent right after the election and whenever the leader is idle (§5.2).
    [split-vote] Figure 2, Rules for Servers: a candidate whose election timeout expires starts another election (§5.2).
    [no-op] Not in Figure 2: §8 of the paper.
    [snapshot] Not in Figure 2: §7 of the paper, Figure 12.
    [configuration] Not in Figure 2: §6 of the paper.
    [joint] Not in Figure 2: §6 of the paper, Figure 11.
    [learner] Not in Figure 2: §6 of the paper, and section 4.2.1 of the dissertation.
    [transfer] Not in Figure 2: section 3.10 of the dissertation.
    [stickiness] Not in Figure 2: the end of §6 of the paper, and section 4.2.3 of the dissertation.
    [lease] Not in Figure 2: section 6.4.1 of the dissertation.
    [session] Not in Figure 2: §8 of the paper, and section 6.3 of the dissertation.
    [stale-read] Not in Figure 2: §8 of the paper says how to avoid it.
    [linearizable] Not in Figure 2: §8 of the paper names it as the goal for clients.
    [partition] Not in Figure 2: §2 of the paper counts it among the faults that Raft must survive.
    [up-to-date] Figure 2, RequestVote: a candidate gets a vote only if its log is at least as up to date as the voter's (§5.4.1).
    [currentTerm] Figure 2, State: on every server's disk. It begins at 0 and never decreases.
    [votedFor] Figure 2, State: on every server's disk. It is empty until the server votes in a term.
    [commitIndex] Figure 2, State: in memory on every server. It begins at 0 and never decreases while the server runs.
    [lastApplied] Figure 2, State: in memory on every server. It begins at 0 and follows commitIndex.
    [nextIndex] Figure 2, State: in memory on leaders, for each other server. After an election it begins just after the leader's last entry.
    [matchIndex] Figure 2, State: in memory on leaders, for each other server. After an election it begins at 0.
    [prevLogIndex] Figure 2, AppendEntries: a follower without an entry there rejects the request (§5.3).
    [prevLogTerm] Figure 2, AppendEntries: a follower whose entry there has a different term rejects the request (§5.3).
    [leaderCommit] Figure 2, AppendEntries: a follower raises its commitIndex to it, but not beyond the last new entry.
    [lastLogIndex] Figure 2, RequestVote: decides which log is more up to date if the last terms are equal (§5.4).
    [lastLogTerm] Figure 2, RequestVote: compared first to decide which log is more up to date (§5.4).
    [voteGranted] Figure 2, RequestVote: true if the request's term is not outdated, the server has not voted for another candidate in that term, and the candidate's log is at least as up to date as the server's.
    [AppendEntries] Figure 2, AppendEntries: five steps for the receiver (§5.3).
    [RequestVote] Figure 2, RequestVote: two steps for the receiver (§5.2, §5.4).
    [InstallSnapshot] Not in Figure 2: §7 of the paper, Figure 13.
    [PreVote] Not in Figure 2: section 9.6 of the dissertation.
    [CheckQuorum] Not in Figure 2: section 6.2 of the dissertation; the name comes from etcd.
    [ReadIndex] Not in Figure 2: section 6.4 of the dissertation.
   *[TimeoutNow] Not in Figure 2: section 3.10 of the dissertation.
}

# More words by which people look for a term. They are matched and never shown.
term-keywords = what is mean means definition { $term ->
    [term] epoch ballot generation
    [leader] master primary
    [follower] replica backup
    [log-entry] record command index
    [majority] half quorum
    [election-timeout] randomized timer
    [heartbeat] ping keepalive
    [split-vote] tie
    [committed] commit durable
    [applied] apply
    [state-machine] store replicated
    [snapshot] compaction compact
    [configuration] members membership
    [joint] membership reconfiguration members
    [learner] observer
    [stale-read] old value
    [linearizable] linearizability consistency consistent
    [partition] network split brain
    [PreVote] disruptive
   *[other] raft
}
