# Raft's properties, and how one was violated.

# The first five are those of the paper's Figure 3.
property-title = { $property ->
    [ElectionSafety] Election Safety
    [LeaderAppendOnly] Leader Append-Only
    [LogMatching] Log Matching
    [LeaderCompleteness] Leader Completeness
    [StateMachineSafety] State Machine Safety
    [Monotone] Monotone
    [DurableCommit] Durable Commit
    [OneVote] One Vote
    [Order] Order
    [LatestConfiguration] Latest Configuration
    [AtMostOnce] At Most Once
    [Linearizability] Linearizability
   *[Liveness] Liveness
}
property-sentence = { $property ->
    [ElectionSafety] At most one leader can be elected in a given term.
    [LeaderAppendOnly] A leader never overwrites or deletes entries in its log; it only appends new ones.
    [LogMatching] If two logs contain an entry with the same index and term, they are identical up to and including that entry.
    [LeaderCompleteness] An entry that is committed in a given term is in the log of every leader for a higher term.
    [StateMachineSafety] No two servers ever apply different entries at the same index.
    [Monotone] A server's term never decreases. Its commitIndex and lastApplied never decrease while the server is running.
    [DurableCommit] A committed entry is stored on disk by a majority, and every server that could be elected has the entry.
    [OneVote] A server votes for at most one candidate per term.
    [Order] On every server, the snapshot ends no later than lastApplied, lastApplied is at most commitIndex, and commitIndex lies within the log. A leader's matchIndex for each follower is lower than its nextIndex for that follower.
    [LatestConfiguration] A server always uses the latest configuration in its log.
    [AtMostOnce] A command takes effect at most once, no matter how often it is sent.
    [Linearizability] Clients see a single copy of the data: each operation appears to take effect at one moment between its call and its return.
   *[Liveness] Once the faults end, a leader is soon elected, the logs converge and requests are served.
}

# What stands in a log, in a few words: “term 3, x = 1”.
property-entry = term { $term }, { $content }
property-noop = no-op
property-no-command = bytes that are not a command
property-end-of-snapshot = last entry of the snapshot, term { $term }
property-in-snapshot = covered by the snapshot up to { $last }
property-beyond-log = none; the log ends at { $last }
property-last-entry = { $index }, term { $term }

# A configuration in a few words; the arguments are sets such as {S1, S2, S3}.
property-voters = { $voters }
property-joint-voters = { $old } (old) and { $new } (new)
property-voters-and-others = { $voters }, non-voting { $others }

# How a property was violated. Each is one event's doing, told afterwards.
property-took-effect-twice = { $client }'s command { $serial } took effect twice on { $server }: at index { $first } and again at index { $second }.
property-not-on-majority = { $count ->
    [0] { $server } committed entry { $index } (term { $term }) while it was not on any voter's disk.
    [one] { $server } committed entry { $index } (term { $term }) while the only voter that had it on disk was { $holders }, which is not a majority of { $configuration }.
   *[other] { $server } committed entry { $index } (term { $term }) while the only voters that had it on disk were { $holders }, which are not a majority of { $configuration }.
}
property-could-lead = { $server } could be elected by { $voters }, although it doesn't have entry { $index } (term { $term }), which { $by } committed in term { $in_term }.
property-two-leaders = { $first_elected ->
    [yes] { $second_elected ->
        [yes] Term { $term } has two leaders: { $first } and { $second } were both elected in it.
       *[no] Term { $term } has two leaders: { $first } was elected in it, and { $second }, the leader for a lower term, adopted term { $term } without stepping down.
    }
   *[no] { $second_elected ->
        [yes] Term { $term } has two leaders: { $first }, the leader for a lower term, adopted term { $term } without stepping down, and { $second } was elected in it.
       *[no] Term { $term } has two leaders: { $first } and { $second } were leaders for lower terms and adopted term { $term } without stepping down.
    }
}
property-old-configuration = { $in_snapshot ->
    [yes] { $server } uses the configuration { $used }, but the latest one, in its snapshot up to index { $index }, is { $latest }.
   *[no] { $server } uses the configuration { $used }, but the latest one, in entry { $index } of its log, is { $latest }.
}
property-leader-overwrote = { $leader }, the leader for term { $term }, overwrote or deleted entry { $index } of its own log.
property-leader-lacks = { $leader } is the leader for term { $term } but doesn't have entry { $index } (term { $of_term }), which { $by } committed in term { $in_term }.
property-other-content = { $same ->
    [yes] Entry { $index } (term { $term }) on { $first } has different contents than it had before.
   *[no] Entry { $index } (term { $term }) has different contents on { $first } and { $second }.
}
property-other-predecessor = { $same ->
    [yes] On { $first }, entry { $index } (term { $term }) used to follow an entry from term { $was } but now follows an entry from term { $is }.
   *[no] Entry { $index } (term { $term }) follows an entry from term { $was } on { $first } but an entry from term { $is } on { $second }.
}
property-decreased = { $server }'s { $what } decreased from { $was } to { $is }.
property-restarted-behind = { $server } restarted in term { $term }, although term { $on_disk } is on its disk.
property-two-votes = { $itself ->
    [first] { $server } voted twice in term { $term }: for itself and for { $second }.
    [second] { $server } voted twice in term { $term }: for { $first } and for itself.
   *[neither] { $server } voted twice in term { $term }: for { $first } and for { $second }.
}
property-snapshot-not-applied = { $server }'s snapshot covers the log up to { $base }, but { $server } has applied entries only up to { $applied }.
property-applied-not-committed = { $server } applied entries up to { $applied }, but its commitIndex is only { $commit }.
property-committed-not-there = { $server }'s commitIndex is { $commit }, but its log ends at { $last }.
property-next-not-behind-match = { $leader } knows that { $peer }'s log matches its own up to entry { $matched } (matchIndex), but its nextIndex for { $peer } is only { $next }.
property-snapshots-differ = { $same ->
    [yes] { $first } has applied the log up to { $index } twice, and its two snapshots differ.
   *[no] { $first } and { $second } have both applied the log up to { $index }, but their snapshots differ.
}
property-applied-other-command = { $same ->
    [yes] At index { $index }, { $first } applied one command and later applied a different command.
   *[no] At index { $index }, { $first } and { $second } applied different commands.
}
property-applied-other = { $same ->
    [yes] At index { $index }, { $first } applied an entry from term { $one } and later applied { $equal ->
        [yes] a different entry from the same term.
       *[no] a different entry from term { $other }.
    }
   *[no] At index { $index }, { $first } applied an entry from term { $one }, but { $second } applied { $equal ->
        [yes] a different entry from the same term.
       *[no] a different entry from term { $other }.
    }
}

# Liveness: what has not happened in time.
property-elections-go-on = For { $time }, nothing has prevented { $servers } from electing a stable leader, yet the term keeps rising: it was { $was } and is now { $is }.
property-no-leader = For { $time }, nothing has prevented { $servers } from electing a leader, yet there is no working leader in term { $term }.
property-follower-behind = At { $at }, the leader { $leader } had entries up to { $index } in its log. { $follower } receives the leader's messages, but has committed entries only up to { $commit }.
property-no-reply = { $client } sent { $op } at { $at } and still has no result, although { $leader } has been the leader of a majority since { $since } or earlier.

# Labels of the values that prove a violation.
property-entry-number = entry { $index }
property-fact-on = on { $server }
property-fact-on-disk = on { $server }'s disk
property-fact-uses = { $server }'s configuration
property-fact-configuration = configuration
property-fact-latest-configuration = latest configuration in its log
property-fact-committed = committed entry
property-fact-last-entry = { $server }'s last entry
property-fact-term = term
property-fact-log-ended = previous end of its log
property-fact-written = first index written
property-fact-previous-term = previous entry's term on { $server }
property-fact-before = { $what } before
property-fact-now = { $what } now
property-fact-first-vote = first vote
property-fact-second-vote = second vote
property-fact-snapshot = end of the snapshot
property-fact-log-end = end of the log
property-fact-of-follower = { $field } for { $peer }
property-fact-fingerprint = hash of { $server }'s snapshot
property-fact-applied = applied by { $server }
property-fact-undisturbed = undisturbed for
property-fact-commit = { $server }'s commitIndex
property-fact-sent = sent at
property-fact-reply = reply to { $client }'s { $op }
property-fact-could-be = possible value of { $key }

# Linearizability. An operation is written as it is typed: x = 1, ‘get x’.
property-request = { $client }'s { $op }{ $is_timed ->
    [yes] {" "}(sent at { $at })
   *[no] {""}
}
property-proposal = the proposed { $op }{ $is_timed ->
    [yes] {" "}(at { $at })
   *[no] {""}
}
property-when = { $is_timed ->
    [yes] {" "}at { $at }
   *[no] {""}
}
property-the-value = the unnamed key
property-value = ‘{ $value }’
property-nothing = nothing
property-failed = failed
property-failure-seen = { $request } failed, although other clients have seen its effect.
property-state-after = { $state } after { $request }
property-state-from-start = { $state }, as at the start
property-or = { $some }, or { $next }
property-reply-impossible = { $more ->
    [0] { $request } returned { $output }{ $when }, which no order of the operations can explain. At that point, { $key } could only be { $either }.
    [one] { $request } returned { $output }{ $when }, which no order of the operations can explain. At that point, { $key } could be { $either }, or one other value.
   *[other] { $request } returned { $output }{ $when }, which no order of the operations can explain. At that point, { $key } could be { $either }, or one of { $more } other values.
}
property-reply-against-others = { $request } returned { $output }{ $when }, but given the earlier replies to other clients, it could only have returned { $seen }.

# Linearizability of a history from a file.
property-operation-of = { $client }'s { $op }
property-operation-done = { $op } (called at { $call }, returned { $answer } at { $ret })
property-operation-open = { $op } (called at { $call }, never returned)
property-value-impossible = { $operation } does not fit anywhere among the operations on ‘{ $key }’. The operations that began before it returned cannot produce { $value } in any order.
property-no-place-after = { $operation } does not fit anywhere among the operations on ‘{ $key }’. In the longest valid order, the value after { $before } is { $value }.
property-no-place = { $operation } does not fit anywhere among the operations on ‘{ $key }’. In the longest valid order, the value before this operation is { $value }.

# Replies of the key-value store, and the one operation that has no short form.
kv-open-session = open a session
kv-nothing = (nothing)
kv-not-changed = not changed; the value was { $was }
kv-not-changed-nothing = not changed; there was no value
kv-no-session = no session
kv-outdated = outdated
kv-mismatch = not changed

# Errors in a goal, a condition that somebody typed (docs/goals.md). They follow “column 5: ”.
goal-error = column { $column }: { $what }
goal-found = ‘{ $text }’
goal-end = the end
goal-too-long = the goal is { $bytes } bytes long; the maximum is { $most }
goal-no-sign = ‘{ $sign }’ has no meaning in a goal
goal-no-log = { $found } is not a log such as 9.10.12
goal-close-parenthesis = an earlier ‘(’ is still open
goal-no-condition = a value or a condition is missing here, such as ‘leaders >= 2’
goal-unexpected = { $found } is not expected here
goal-no-server = { $found } is not a server; use one of S1 to S{ $most }
goal-takes-parentheses = ‘{ $word }’ needs an argument in parentheses
goal-misspelled = { $found } is unknown; did you mean ‘{ $near }’?
goal-unknown-variable = { $found } is unknown; use one of S1 to S{ $most }, or put ‘any { $word }: …’ before it
goal-unknown = { $found } is unknown
goal-write = write { $example }
goal-lost-needs-term = an entry is identified by its index and term; write lost(2 of term 1)
goal-needs-term = the word ‘term’ is missing here, as in ‘2 of term 1’
goal-needs-property = a property such as ElectionSafety is missing before { $found }
goal-property-misspelled = { $found } is not a property; did you mean ‘{ $near }’?
goal-no-property = { $found } is not a property; the properties are { $known }
goal-remembers-too-much = this goal has to remember { $bits } facts, and the maximum is { $most }; use shorter ranges or fewer variables in it
goal-closes-nothing = this ‘)’ has no matching ‘(’
goal-needs-connection = { $found } is not expected here; join conditions with ‘and’ or ‘or’
goal-too-many-values = there are too many values to try; use fewer variables, shorter ranges, or several ‘(any …: …)’ joined by ‘and’
goal-needs-sign = a ‘{ $sign }’ is missing here; { $why }
goal-too-deep = parentheses and conditions are nested too deeply; the maximum is { $most } levels
goal-needs-colon = put a colon between the variables and the condition, as in ‘any s: up(s)’
goal-needs-variable = a variable is missing before { $found }, as in ‘any s: up(s)’
goal-reserved = { $found } is a reserved word; choose another name for the variable, such as s
goal-variable-twice = there is already a variable { $found }; choose another name
goal-too-many-variables = there are too many variables here; the maximum is { $most }
goal-needs-range = write a range as 1..3
goal-range-reversed = the range { $range } is reversed; put the smaller number first
goal-needs-number = a number is missing before { $found }
goal-number-too-large = { $found } is too large; the maximum is { $most } digits
goal-condition-compared = a condition cannot be compared; join conditions with ‘and’ or ‘or’, or negate one with ‘not’
goal-no-order = { $kind ->
    [server] only numbers can be ordered, but this is a server; use = or !=
    [role] only numbers can be ordered, but this is a role; use = or !=
    [log] only numbers can be ordered, but this is a log; use = or !=
   *[other] only numbers can be ordered; use = or !=
}
goal-compares-two = only two things can be compared at a time; write ‘1 < x and x < 3’
goal-number-no-log = { $number } is not a log; write the terms of its entries, such as 1122, or ‘empty’
goal-kind = { $found ->
    [truth] a condition
    [number] a number
    [server] a server
    [role] a role
    [value] a key's value
    [result] a client's result
   *[log] a log
}
goal-needs-comparison = a condition is expected here, but this is { $found }; compare it, as in ‘{ $example }’
goal-number-no-server = a server is expected here, but this is a number; write S1 for server 1
goal-wrong-kind = { $wanted ->
    [truth] a condition is expected here, but this is { $found }
    [number] a number is expected here, but this is { $found }
    [server] a server is expected here, but this is { $found }
    [role] a role is expected here, but this is { $found }
    [value] a value such as 5, "text" or none is expected here, but this is { $found }
   *[log] a log is expected here, but this is { $found }
}
goal-open-quote = this quote is never closed
goal-needs-quotes = text goes in quotes; write "{ $word }"
goal-no-client = a client is expected here; write C1, or S3 for the client at S3
goal-no-result = the result must be waiting, done, failed, unknown or none; to test the value that a client has read, write ‘read(C1) = 5’
goal-guest-values = ‘value’, ‘result’ and ‘read’ are not available in a run that uses your own servers
goal-search-clients = a search has no keys and no clients, so it cannot use ‘{ $word }(…)’
goal-search-leader = a search does not track which leader a server follows, so it cannot use ‘leader(…)’
goal-search-fate = ‘{ $word }(…)’ depends on the future, so a search cannot use it
goal-number-of-past = a numeric expression cannot use ‘once’ or ‘lost’
goal-search-property = a search only checks the properties of Figure 3, and { $property } is not one of them

# The search for a run that reaches a goal or a state.
goal-not-from-paper = searches do not support sending one entry at a time, so a search cannot start from a run that uses the ‘paper’ option
goal-no-such-message = no such message is in flight
goal-no-pre-vote = the search does not cover PreVote, but { $server } is a pre-candidate; write C or F
goal-no-snapshot = part of { $server }'s log is in a snapshot; write the terms of all entries
goal-logs-too-long = the logs are too long to search for
goal-extent = term ≤ { $terms }, log length ≤ { $logs }, restarts ≤ { $restarts }, held messages ≤ { $held }
goal-run-constructed = This run was constructed directly; a shorter one may exist.
goal-run-shortest = This is a shortest run ({ $states } { $states ->
    [one] state
   *[other] states
} explored).
goal-no-run-within = { $advised ->
    [yes] No known invariant rules out this state, but no run within the search's bounds reaches it ({ $states ->
        [one] the only state
       *[other] all { $states } states
    } explored). The bounds excluded some moves; to go further, pass { $bounds }.
   *[no] No known invariant rules out this state, but no run within the search's bounds reaches it ({ $states ->
        [one] the only state
       *[other] all { $states } states
    } explored).
}
rule-need = { $what ->
    [timers] running timers
    [torn] torn writes
    [disks] lost disks
    [transfers] leadership transfers
    [members] membership changes
    [snapshots] snapshots
   *[reads] reads that bypass the log
}
rule-need-option = the { $option } option
rule-not-searched = The { $rule } rule was not tested because it needs { $need }, which a search doesn't have.
rule-not-fuzzed = The { $rule } rule was not tested because it needs { $need }, which these runs don't have.
rule-not-met = The { $rule } rule was not tested because no run reached a decision that the rule would have changed.
rule-needs = The rule needs { $need }.
goal-no-run-of-steps = Within the search's bounds, no run of up to { $depth } { $depth ->
    [one] move
   *[other] moves
} reaches this state ({ $states } { $states ->
    [one] state
   *[other] states
} explored).
goal-no-run-in-memory = { $advised ->
    [yes] Within the search's bounds, no run of up to { $depth } { $depth ->
        [one] move
       *[other] moves
    } reaches this state. Then the search ran out of memory ({ $mib } MiB, { $states } { $states ->
        [one] state
       *[other] states
    } explored). A longer run may exist. Tighter bounds mean fewer states; pass { $bounds }.
   *[no] Within the search's bounds, no run of up to { $depth } { $depth ->
        [one] move
       *[other] moves
    } reaches this state. Then the search ran out of memory ({ $mib } MiB, { $states } { $states ->
        [one] state
       *[other] states
    } explored). A longer run may exist. Tighter bounds mean fewer states.
}
goal-no-run-of-states = { $advised ->
    [yes] Within the search's bounds, no run of up to { $depth } { $depth ->
        [one] move
       *[other] moves
    } reaches this state ({ $states } { $states ->
        [one] state
       *[other] states
    } explored). A longer run may exist; allow more states, or use tighter bounds: { $bounds }.
   *[no] Within the search's bounds, no run of up to { $depth } { $depth ->
        [one] move
       *[other] moves
    } reaches this state ({ $states } { $states ->
        [one] state
       *[other] states
    } explored). A longer run may exist; allow more states.
}

# The steps of such a run, without a full stop.
goal-step-timeout = { $server }'s election timeout expires
goal-step-rpc = { $heartbeat ->
    [yes] { $from } sends { $to } a heartbeat without its new entries and receives the reply
   *[no] { $from } sends { $to } a request and receives the reply
}
goal-step-command = { $server } receives a client command
goal-step-restart = { $server } crashes and restarts
goal-step-crash = { $server } crashes
goal-step-hold-request = { $heartbeat ->
    [yes] { $from } sends { $to } a heartbeat without its new entries; the heartbeat is held in flight
   *[no] { $from } sends { $to } a request, which is held in flight
}
goal-step-hold-reply = { $heartbeat ->
    [yes] { $from } sends { $to } a heartbeat without its new entries; the reply is held in flight
   *[no] { $from } sends { $to } a request; the reply is held in flight
}
goal-step-release = { $answered ->
    [yes] { $message }, held until now, arrives, and the reply comes back
   *[no] { $message }, held until now, arrives
}
goal-step-mislead = { $leader }'s nextIndex for { $follower } is set to { $next } manually
goal-step-beat = { $server } sends heartbeats
goal-step-send = { $heartbeat ->
    [yes] { $from } sends { $to } a heartbeat without its new entries
   *[no] { $from } sends { $to } a request
}
goal-step-deliver = { $message } arrives
goal-message-entries = { $from }'s AppendEntries to { $to } with { $entries } (term { $term })
goal-step-drop = { $message } is lost
# A message by its sender, its kind, its term and its receiver.
goal-message = { $kind ->
    [requestVote] { $from }'s vote request to { $to } (term { $term })
    [granted] { $from }'s vote for { $to } (term { $term })
    [refused] { $from }'s reply denying its vote to { $to } (term { $term })
    [preVote] { $from }'s PreVote request to { $to } (term { $term })
    [preVoteReply] { $from }'s PreVote reply to { $to } (term { $term })
    [heartbeat] { $from }'s heartbeat to { $to } (term { $term })
    [appendEntriesReply] { $from }'s AppendEntries reply to { $to } (term { $term })
    [installSnapshot] { $from }'s InstallSnapshot to { $to } (term { $term })
    [installSnapshotReply] { $from }'s InstallSnapshot reply to { $to } (term { $term })
    [timeoutNow] { $from }'s TimeoutNow to { $to } (term { $term })
    [readIndex] { $from }'s ReadIndex request to { $to } (term { $term })
    [other] { $from }'s message to { $to } (term { $term })
   *[readIndexReply] { $from }'s ReadIndex reply to { $to } (term { $term })
}

# Finding a shorter run that shows the same.
goal-shrink-called-off = The search for a shorter run was cancelled before it found anything.
goal-nothing-violated = No property is violated in this recording.
goal-not-violated = { $property } is not violated in this recording.
goal-never-holds = ‘{ $goal }’ never holds in this recording.
