# What happens to servers, messages and clients: a sentence for each event.
# Sentences have no full stop at the end. Clauses have no subject: they follow the name of a server, or "It".
# The first sentence of an event is its news, and the caption shows it alone: keep it under 70 characters.

# Another sentence about the same event.
event-more = { $first }. { $next }
# $does is a clause. The first of an event follows the server's name, and each further one is a sentence of its own.
event-does = { $server } { $does }
event-does-too = It { $does }
event-sent-before-crash = { $server } sent the message before it crashed
event-waits-for-disk = { $server }'s messages have to wait for its slow disk
# Stands behind everything else. $rule is the title of a rule.
event-rule-off = A rule is off here: { $rule }
event-bare = Something happened, but no details are known

## How many of the voters: "on S1, S2 and S3, 3 of 5 servers"

event-share = { $all_vote ->
    [yes] { $some } of { $all } { $all ->
        [one] server
       *[other] servers
    }
   *[no] { $some } of { $all } { $all ->
        [one] voter
       *[other] voters
    }
}
event-share-joint = { $some } of { $all } new and { $some_old } of { $all_old } old voters

## What a server gives up because of a message: clauses

event-steps-down = steps down
event-abandons-candidacy = gives up its candidacy
event-abandons-pre-vote = gives up its PreVote
# $does is one of the three clauses above.
event-for-higher-term = { $does }: term { $term } has begun
event-for-older-leader = { $does } (it follows { $leader }, the leader for the lower term { $term })

## Terms

event-higher-term = { $then ->
    [leader] { $to } steps down: it learns from { $from } that term { $term } has begun
    [candidate] { $to } gives up its candidacy: it learns about term { $term } from { $from }
    [pre-candidate] { $to } gives up its PreVote: it learns about term { $term } from { $from }
    [follower] { $to } learns from { $from } that term { $term } has begun
   *[keeps-role] { $to } adopts term { $term } from { $from }'s reply, but keeps its role
}
# $request is the name of a request, such as AppendEntries.
event-stale-reply = { $to } ignores { $from }'s { $request } reply: the reply answers a request from term { $asked }, and { $to } is now in term { $term }
event-leads-on = { $to } receives { $from }'s { $request } from the higher term { $term }. It adopts that term but does not reply, and it remains leader. In correct Raft, it would step down
event-two-leaders = { $same ->
    [yes] { $to } receives { $from }'s { $request } from term { $term }, in which it is also leader. Nothing changes. In correct Raft, no term has two leaders
   *[no] { $to } receives { $from }'s { $request } from term { $sent }, but is itself leader in term { $term }. Nothing changes. In correct Raft, it would reject the request
}

## Election timers, candidates

event-election-timeout = { $server } times out
event-starts-election = { $again ->
    [yes] { $server } times out again and becomes a candidate in term { $term }
   *[no] { $server } times out and becomes a candidate in term { $term }
}
# The next seven follow a timeout or a request to start an election; "it" is the server.
event-becomes-candidate = { $again ->
    [yes] It becomes a candidate again in term { $term }
   *[no] It becomes a candidate in term { $term }
}
event-after-split-vote = Term { $term } ended in a split vote
event-keeps-waiting = { $heard ->
    [yes] It does not start an election: it has recently heard from a leader, which may still hold a lease
   *[no] It does not start an election: it has only just started, and a leader may still hold a lease
}
event-asks-for-pre-votes = { $again ->
    [yes] It asks again for PreVotes for term { $term }
   *[no] It asks for PreVotes before it starts an election for term { $term }
}
event-knows-no-cluster = It does not belong to a cluster yet and waits to be added
event-has-no-vote = It is not a voter, so it does not start an election
event-forgets-leader = { $server } no longer regards { $leader } as leader

event-repeats-vote-request = { $pre ->
    [yes] { $server } still has no reply from { $to } and repeats its PreVote request
   *[no] { $server } still has no reply from { $to } and repeats its vote request
}
event-no-majority-yet = { $pre ->
    [yes] { $server } does not have enough PreVotes yet
   *[no] { $server } does not have enough votes in term { $term } yet
}. { $why ->
    [waits] It repeats its request once its term and vote are on disk
    [alone] Its own vote is not on disk yet
   *[answered] All the other voters have replied, so it does not ask again
}

## Votes

# Clauses about the voter.
event-votes = { $again ->
    [yes] repeats its vote for { $candidate } in term { $term }
   *[no] votes for { $candidate } in term { $term }
}
event-votes-in-own-term = votes for { $candidate } in term { $term } in response to a request from term { $asked }
event-refuses-vote = denies its vote to { $candidate } in term { $term }: { $why }

event-ignores-vote-request = { $voter } denies { $candidate }'s vote request for term { $term } and stays in term { $own }: { $why }
event-leader-wants-election = A leader asked for this election, so { $voter } does not withhold its vote

# Why a vote is denied; "it" is the voter.
event-is-leader = it is the leader itself
event-heard-leader = it has recently heard from a leader
event-just-started = it has only just started, and a leader may still hold a lease
event-is-in-term = it is already in term { $term }
event-voted-already = { $itself ->
    [yes] it has already voted for itself
   *[no] it has already voted for { $other }
}
event-log-taken-for-old = it wrongly considers { $candidate }'s log out of date
event-log-behind = { $candidate }'s log is out of date
# How it is out of date, in a sentence of its own.
event-log-empty = { $candidate }'s log is empty, but { $voter }'s is not
event-log-of-older-term = { $candidate }'s last entry is from term { $term } (lastLogTerm), but { $voter }'s is from term { $own_term }
event-log-shorter = Both logs end in term { $term }, but { $candidate }'s ends at entry { $last } (lastLogIndex) and { $voter }'s at entry { $own_last }

event-wins = { $majority ->
    [yes] { $candidate } becomes leader in term { $term }. It was elected by { $share }: { $voters }
   *[no] { $candidate } becomes leader in term { $term } without a majority. It was elected by only { $share }: { $voters }
}
event-wins-somehow = { $candidate } has enough votes and becomes leader in term { $term }
# Stands in the story for an election without a winner.
event-candidates = { $candidates } compete to become leader in term { $term }
event-would-win = { $majority ->
    [yes] { $candidate } wins the PreVote round with { $share }: { $voters }
   *[no] { $candidate } ends the PreVote round with only { $share }: { $voters }
}
event-would-win-somehow = { $candidate } has enough PreVotes
event-majority-of-answers = That is a majority of the servers that have replied: { $answered }
event-stale-votes = This count includes { $voters }, which voted in a lower term
event-votes-counted-twice = Because duplicates are counted, the total is { $counted } votes

event-vote-without-effect = { $granted ->
    [yes] { $voter }'s vote has no effect
   *[no] { $voter }'s denial has no effect
}: { $why ->
    [counted] { $candidate } has already counted it
    [leader] { $candidate } is already leader
   *[over] { $candidate } is no longer a candidate
}
event-vote-refused = { $candidate } learns that { $voter } denied its vote request for term { $term }
event-vote-counted = { $candidate } receives { $voter }'s vote. In term { $term } it has the { $votes ->
    [one] vote
   *[other] votes
} of { $voters } ({ $share }), which is not yet a majority
event-vote-not-all = { $candidate } receives { $voter }'s vote. In term { $term } it has the votes of { $voters } ({ $share }), but it needs every vote because its log is empty
event-vote-received = { $candidate } receives { $voter }'s vote, but does not have enough votes in term { $term } yet

event-grants-pre-vote = { $voter } grants { $candidate } a PreVote for term { $term }, which does not change { $voter }'s own state
event-refuses-pre-vote = { $voter } denies { $candidate } a PreVote for term { $term }: { $why }
event-pre-vote-too-late = { $voter }'s PreVote reply for term { $term } has no effect: { $candidate } is no longer waiting for it
event-pre-vote-answered = { $granted ->
    [yes] { $candidate } receives { $voter }'s PreVote for term { $term }
   *[no] { $candidate } learns that { $voter } denied its PreVote request for term { $term }
}

## Heartbeats, AppendEntries

event-heartbeats = { $snapshots ->
    [yes] { $server } sends heartbeats, missing entries or chunks of its snapshot to { $to }
   *[no] { $server } sends heartbeats, or missing entries, to { $to }
}
event-no-heartbeats = { $waits ->
    [yes] { $server } sends AppendEntries to its followers once its disk write finishes
   *[no] { $server } has no followers to send heartbeats to
}

event-rejects-old-append = { $to } rejects { $from }'s AppendEntries from term { $sent }: it is already in term { $term }
# Clauses about the follower.
event-rejects-append = rejects { $from }'s AppendEntries: { $why }
event-hears-leader = { $new ->
    [yes] now follows { $from }
   *[no] receives { $from }'s heartbeat and resets its election timer
}
event-learns-commit = { $one ->
    [yes] learns from { $leader } that { $entries } is committed
   *[no] learns from { $leader } that { $entries } are committed
}
event-discards-command = discards { $command } from term { $term } (entry { $index })
# $entries is "entry 3" or "entries 3–5".
event-entries = { $fate ->
    [stored] appends { $entries } from { $leader }
    [replacing] takes { $leader }'s { $entries } instead
    [deleted] discards { $entries } to match { $leader }'s log
    [cut] discards { $entries } without checking for a conflict with { $leader }'s log
    [kept] keeps { $entries } despite a conflict with { $leader }'s log
   *[present] already has { $entries } from { $leader }
}

# Why an AppendEntries is rejected; "it" is the follower.
event-log-too-short = { $last ->
    [0] its log is empty. It has no entry at prevLogIndex { $prev }
   *[other] it doesn't have entry { $prev }. The request has prevLogIndex { $prev }, but the log ends at entry { $last }
}
event-other-term = its entry { $prev } is from term { $own }, not { $leaders }. The request has prevLogIndex { $prev } and prevLogTerm { $leaders }

event-heartbeat-answered = { $leader } receives { $follower }'s reply to its heartbeat
event-log-matches = { $leader } learns that { $follower }'s log matches its own up to entry { $upto }
event-acknowledged = { $leader } receives { $follower }'s acknowledgement of { $entries }
event-log-differs = { $lowered ->
    [yes] { $follower } rejected { $leader }'s AppendEntries, so { $leader } lowers nextIndex for { $follower } and tries again
   *[no] { $leader } ignores { $follower }'s rejection, which refers to an earlier AppendEntries or to an entry that { $follower } has already acknowledged
}
event-hint-short = { $follower } rejected { $leader }'s AppendEntries, so { $leader } lowers nextIndex for { $follower } and tries again. { $follower }'s hint was that it has no entries from index { $index } on
event-hint-term = { $follower } rejected { $leader }'s AppendEntries, so { $leader } lowers nextIndex for { $follower } and tries again. { $follower }'s hint was that its entries from term { $term } begin at index { $index }, so { $leader } can go back to that index. If { $leader } also has entries from that term, it can resume just after them
event-append-rejected = { $leader } learns that { $follower } rejected its AppendEntries
event-leads-no-more = { $follower }'s { $request } reply has no effect: { $leader } is no longer leader
event-stale-refusal = { $follower } rejected a request from { $leader } because the request had a lower term. The rejection says nothing about { $follower }'s log

## Commits

event-commits = { $majority ->
    [yes] { $assumed ->
        [yes] { $leader } commits { $entries }. It counts { $share }: { $on }
       *[no] { $leader } commits { $entries }. It counted acknowledgements from { $share }: { $on }
    }
   *[no] { $leader } commits { $entries } without a majority. It counts only { $share }: { $on }
}
event-commits-somehow = { $leader } commits { $entries }
# Stands for $entries where the command is known.
event-command-at = { $command } (entry { $index })
event-commits-early = { $leader } commits { $entries } before it knows that a majority has a copy
event-commits-no-old-term = { $leader } commits nothing yet, although { $follower } has acknowledged the log up to entry { $upto }. The last entry with enough copies is from term { $old }, not from the current term { $term }

## Snapshots

event-rejects-snapshot = { $to } rejects { $from }'s snapshot up to entry { $upto }: it was sent in term { $sent }, and { $to } is already in term { $term }
# Clauses about the follower.
event-receives-snapshot = receives { $from }'s snapshot up to entry { $upto }
event-ignores-snapshot = ignores the snapshot because its commitIndex already covers every entry in the snapshot
event-receives-piece = receives bytes { $first_byte }–{ $last_byte } of { $from }'s snapshot up to entry { $upto }
event-asks-for-rest = asks for the rest
event-installs-snapshot = replaces its state machine with { $from }'s snapshot up to entry { $upto }
event-log-under-snapshot = { $log ->
    [kept] keeps any later entries in its log
    [lost] discards its whole log, including any later entries
   *[differs] does not have the snapshot's last entry, so it discards its whole log
}

event-snapshot-installed = { $sends ->
    [yes] { $leader } learns that { $follower } has the whole snapshot, up to entry { $upto }. { $leader } then sends the entries after the snapshot
   *[other] { $leader } learns that { $follower } has the whole snapshot, up to entry { $upto }
}
event-snapshot-wanted = { $sends ->
    [yes] { $leader } learns that { $follower } needs the snapshot from byte { $byte } on. It sends the chunk that starts there
    [no] { $follower } asked for the snapshot from byte { $byte } on, but { $leader } is no longer waiting for this reply
   *[unknown] { $leader } learns that { $follower } needs the snapshot from byte { $byte } on
}
event-takes-snapshot = { $server } takes a snapshot up to entry { $upto } and writes it to disk

## Disks

event-written = { $lies ->
    [yes] According to its disk, { $server } has written { $what }
   *[no] { $server } has written { $what } to disk
}
# What is written.
event-write-some = some data
event-write-state = a snapshot of its state machine
event-write-snapshot = { $from }'s snapshot up to entry { $upto }
event-write-own-snapshot = its snapshot up to entry { $upto }
event-write-shorter-log = its shortened log
event-write-own-vote = its vote for itself in term { $term }
event-write-vote = its vote for { $candidate } in term { $term }
event-write-term = { $new ->
    [yes] the new term { $term }
   *[no] term { $term } without a vote
}
event-write-term-first = term { $term } (but not yet its vote)

# What follows once it is written; "it" is the server.
event-compacts-log = It discards the log entries that the snapshot covers
event-requests-votes = It requests votes from { $to }
event-sends-vote = It sends its vote to { $to }
event-sends-replies = { $count ->
    [one] It sends its reply to { $to }
   *[other] It sends { $count } messages to { $to }
}
event-sends-waiting = It sends its pending messages to { $to }

## Configurations

# $members says who is in it: "S1, S2 and S3".
event-configuration = { $why ->
    [entry] { $server } adopts the configuration { $members } immediately
    [deleted] The entry with the newer configuration is gone, so { $server } returns to the configuration { $members }
    [snapshot] { $server } adopts the snapshot's configuration { $members }
    [joint] The joint configuration is committed, so { $server } moves on to the configuration { $members } immediately
   *[other] { $server } now uses the configuration { $members }
}
event-promotes = { $promoted } has caught up and can now vote: { $server } adopts the configuration { $members } immediately
event-configuration-committed = The configuration { $members } is committed
event-leaves-at-once = { $server } is not a voter in that configuration and steps down
event-leaves = { $server } steps down because it is not a voter in the committed configuration

# $single: whether $learners is the one server that is to catch up.
event-catch-up-fails = { $single ->
    [yes] { $leader } cancels the membership change: { $learners } did not catch up fast enough and remains a non-voting member
   *[no] { $leader } cancels the membership change: not all new servers caught up fast enough. They remain non-voting members
}. Try again once replication has caught up
event-round-too-long = { $single ->
    [yes] { $learners } did not catch up with { $leader } in time, so another catch-up round begins
   *[no] Not all new servers caught up with { $leader } in time, so another catch-up round begins
}

## Leadership: transfers, quorum checks, leases, reads

event-receives-timeout-now = receives { $from }'s TimeoutNow (a request to start an election immediately)
event-starts-no-election = { $why ->
    [old] does not start an election because the request is from a lower term
    [leads] does not start an election because it is already leader
   *[no-vote] does not start an election because it is not a voter
}
event-sends-timeout-now = { $caught_up ->
    [yes] { $to } has caught up, so { $leader } sends it TimeoutNow, a request to start an election immediately
   *[no] { $leader } sends { $to } TimeoutNow, a request to start an election immediately, although { $to } may not have caught up
}
event-leaves-by-transfer = { $leader } is not a voter in the committed configuration and transfers its leadership to { $to } before it steps down
event-transfer-fails = { $manual ->
    [yes] The timeout for { $server }'s leadership transfer to { $to } was triggered manually
   *[no] The timeout for { $server }'s leadership transfer to { $to } expired
}
event-transfer-ends = { $leads_on ->
    [yes] { $server } cancels the transfer, remains leader and accepts commands again
   *[no] { $server } cancels the transfer and steps down because it is not a voter in the configuration
}
event-appends-what-waited = { $server } appends the commands that were waiting: { $entries }
event-turns-waiting-away = { $server } is no longer leader and rejects the pending commands from { $clients }

event-quorum-check = { $leads_on ->
    [yes] { $leader } remains leader: it is in touch with { $share } ({ $heard })
   *[no] { $alone ->
        [yes] { $leader } steps down: it has not heard from another voter recently
       *[no] { $leader } steps down: it is in touch with only { $share } ({ $heard })
    }
}
event-quorum-check-needless = { $server } no longer needs to check whether it can reach a majority
event-considers-votes-again = { $manual ->
    [yes] { $server } can grant votes again because its stickiness timer was triggered manually
   *[no] { $server } can grant votes again because it has not heard from a leader for the minimum election timeout
}

event-lease-expires = { $server }'s lease, or its attempt to get one, has expired. Without a lease, { $server } answers reads with ReadIndex
event-reads = { $confirmed ->
    [yes] A majority has confirmed that { $server } is still leader, so { $server } answers the reads from { $clients }
   *[no] { $server } answers the reads from { $clients }
}
event-reads-by-lease = { $server } answers the reads from { $clients } under its lease
event-command-skipped = { $why ->
    [applied] It skips a duplicate command, which it has already applied
    [late] It skips a command that has arrived too late
   *[no-session] It skips a command that has no session
}

## Runs that were written down

# An event by its number, and when it happened.
event-run-place = event { $event } ({ $time })
event-run-differs-by = no later than { $by }
event-run-differs-between = after { $same_until } and no later than { $by }
event-run-differs = { $earlier ->
    [yes] This run replays differently from when it was saved. The first difference comes { $place }. The run was made by an earlier version (semantics { $made_by }; this version's is { $semantics }), and this version simulates some things differently.
   *[no] This run replays differently from when it was saved. The first difference comes { $place }. The run was made with this version's semantics ({ $semantics }), so either the file was changed or there is a bug.
}
event-run-unmarked = An earlier version made this run (semantics { $made_by }; this version's is { $semantics }) and stored no digests to compare with, so the run may replay differently here.

## Situations: what is true now. The first sentence is the headline.

situation-too-few = { $count ->
    [0] No voter is running
    [one] Only { $share } is running
   *[other] Only { $share } are running
}: { $leads ->
    [yes] nothing can be committed
   *[no] no leader can be elected
}
situation-not-connected = No server can reach a majority: { $leads ->
    [yes] nothing can be committed
   *[no] no leader can be elected
}
situation-all-lost = The network loses every message
situation-needs = { $joint ->
    [yes] Joint consensus needs a majority of both the old and the new voters
   *[no] It takes { $enough } to make a majority
}
situation-stuck = { $alone ->
    [yes] { $leader } cannot commit { $what }: it cannot reach any other server
   *[no] { $leader } cannot commit { $what }: it can reach only { $share }
}
situation-cannot-hear = { $one ->
    [yes] { $leader } cannot commit { $what }: it can reach { $unheard } but cannot hear its replies
   *[no] { $leader } cannot commit { $what }: it can reach { $unheard } but cannot hear their replies
}
situation-replaced = It does not yet know that { $new } is the leader for term { $term }
# Stands for $what if no write waits.
situation-new-writes = new writes
situation-leaders = { $count ->
    [2] There are two leaders: { $leaders }
   *[other] There are { $count } leaders: { $leaders }
}
situation-leader = { $server } in term { $term }
situation-leaders-allowed = Raft allows this: { $old } doesn't know about term { $term } yet, but it cannot commit any new writes
situation-client-waits = { $client } is waiting for { $server }, which has crashed
situation-client-timeout = The client has to time out before it can try another server
situation-client-misses = { $leader } is the leader now, but { $client } has to time out before it can try again
situation-split = The vote is split: no candidate can win term { $term }
situation-next-election = The next timeout will start a new election
situation-never-committed = { $count ->
    [one] It was never committed, so Raft allows this
   *[other] They were never committed, so Raft allows this
}
situation-violated = { $property } is violated. { $what }

## Servers whose code is somebody else's

event-guest-input = { $input ->
    [election] { $server } times out
    [timer] One of { $server }'s timers expires
    [command] { $server } receives a command
   *[start] { $server } starts running your code
}
event-guest-receives = { $server } receives { $from }'s { $what }
event-guest-role = is now { $role ->
    [leader] leader
    [follower] a follower
    [unknown] a non-leader
   *[candidate] a candidate
} in term { $term }
event-guest-snapshot = has a snapshot up to index { $upto }
event-guest-entries = { $deed ->
    [applies] applies
    [deletes] deletes
    [appends] appends
   *[commits] commits
} { $entries }
event-guest-silent = does not respond
