# What the judge of somebody else's server says (crates/guest).
#
# A verdict has no full stop at its end: the code adds it. Its first sentence is also shown alone, as a headline.

## Names in code. Don't translate them: the judge spells them as the learner's programming language does.

-currentTerm = currentTerm
-votedFor = votedFor
-commitIndex = commitIndex
-nextIndex = nextIndex
-matchIndex = matchIndex
-lastLogIndex = lastLogIndex
-lastLogTerm = lastLogTerm
-prevLogIndex = prevLogIndex
-prevLogTerm = prevLogTerm
-leaderCommit = leaderCommit
-voteGranted = voteGranted
-true = true
-false = false

## Parts of many verdicts

verdict-concat = { $first }{ $second }
verdict-with-hint = { $finding }. { $hint }
verdict-hint-overdue = It has had { $ms } ms for that
verdict-hint-extension = { $extension ->
    [preVote] If this is PreVote
    [stickiness] If it ignores candidates while it has a leader
    [checkQuorum] If this is CheckQuorum
   *[ticks] If it polls a deadline or counts ticks
}, declare that with `{ $line }` { $naming ->
    [Protocol] in the answer to `hello`
   *[other] in your class
}
verdict-late-acceptance = { $server } accepted { $to }'s { $kind } in a later step, although it had not acted on it. Only the reply may wait
verdict-nobody = nobody
verdict-role = { $role ->
    [Follower] a follower
    [PreCandidate] a pre-candidate
    [Candidate] a candidate
   *[Leader] leader
}
# Follows "its log".
verdict-log-end = { $index ->
    [0] is empty
   *[other] ends with entry { $index } of term { $term }
}
verdict-long-log = [({ $hidden } more) { $terms }]

## Terms, commitIndex and applying

verdict-term-falls = { $server } lowered { -currentTerm } from { $before } to { $after }
verdict-term-without-cause = { $server } went from term { $before } to { $after }, although no timer ran out and no message had that term
verdict-term-not-adopted = { $server } stayed in term { $term }, although { $from }'s { $kind } has the higher term { $told }
verdict-no-step-down = { $server } is still { $role } after { $from }'s { $kind } took it from term { $term } to { $told }. A higher term makes every server a follower
verdict-commit-falls-by-min = { $server } lowered { -commitIndex } from { $before } to { $after }. Figure 2's own min() does that with a short AppendEntries; most servers keep the higher value
verdict-commit-falls = { $server } lowered { -commitIndex } from { $before } to { $after }
verdict-commit-without-leader = { $server } raised { -commitIndex } to { $after }, although no leader has committed that entry
verdict-applied-uncommitted = { $server } applied entry { $index }, although its { -commitIndex } is { $commit } and its log has { $last } entries
verdict-applied-zero = { $server } applied entry 0, although the first entry has index 1
verdict-applied-again = { $server } applied entry { $index } again, after it had got to entry { $applied }
verdict-applied-out-of-order = { $server } applied entry { $index } without having applied entry { $skipped }

## Voting

verdict-vote-refused-and-granted = { $server } refused { $from }'s request, and then granted it as well
verdict-vote-wrongly-granted = { $server } voted for { $from } in term { $term }, although { $why }
verdict-vote-set-anyway = { $server } did not grant { $from }'s request, since { $why }, but set { -votedFor } to { $from } anyway
verdict-why-later-term = it is already in term { $term }
verdict-why-voted = it has already voted for { $other } in that term
verdict-why-older-log = { $from }'s log is less up-to-date: that log { $theirs }, and the voter's { $own }
verdict-vote-not-recorded = { $server } granted its vote to { $from } in term { $term }, but its { -votedFor } is { $vote }
verdict-vote-withheld = { $server } { $refused ->
    [yes] refused
   *[no] did not answer
} { $from }'s request for a vote in term { $term }, although it has voted for nobody else in that term and { $from }'s log is up-to-date: that log { $theirs }, and the voter's { $own }
verdict-hint-old-vote = Its vote for { $old } belongs to term { $term }, so clear { -votedFor } when the term rises
verdict-hint-term-first = The later term counts first
verdict-vote-not-repeated = { $server } has already voted for { $from } in term { $term }, but refused when the request came again. The first reply may have been lost
verdict-vote-changed = { $server } changed { -votedFor } from { $old } to { $new } within term { $term }
verdict-vote-kept = { $server } kept { -votedFor } = { $old } from term { $before } in the new term { $term }
verdict-vote-unasked = { $server } set { -votedFor } to { $new }, who did not ask for a vote in this step

## Elections

verdict-no-election = { $server } timed out as { $was } in term { $before }, and is now { $role } in term { $term }. It has to become a candidate in term { $next }
verdict-no-vote-for-self = { $server } became a candidate in term { $term }, but its { -votedFor } is { $vote }
verdict-not-all-asked = { $server } became a candidate in term { $term }, but sent no RequestVote to { $unasked }
verdict-tally = the votes of { $names }: { $count } of { $servers } servers
verdict-early-win = { $server } became leader in term { $term } with only { $tally }
verdict-hint-refusal = A refusal is no vote
verdict-hint-duplicate = One reply arrived twice, and is still one vote
verdict-hint-earlier-election = A vote from an earlier election does not count
verdict-hint-miscounts = More than one mistake fits: it may { $mistakes }, or take fewer than { $majority } votes for a majority
verdict-miscount-refusal = count a refusal
verdict-miscount-duplicate = count one reply twice
verdict-miscount-earlier-election = count a vote from an earlier election
verdict-hint-majority = A majority is { $majority }
verdict-win-without-candidacy = { $server } became leader in term { $term }, although it was no longer a candidate
verdict-no-win = { $server } is still a candidate in term { $term }, although it has { $tally }

## Timers

verdict-leader-without-timer = { $server } leads term { $term } with no timer running, so it will send no further heartbeat. A timer fires only once
verdict-candidate-without-timer = { $server } is a candidate in term { $term } with no `{ $timer }` timer running, so it will never try again. A timer fires only once
verdict-no-election-timer = { $server } is { $role } with no timer called `{ $timer }` running, so it will never start an election
verdict-no-reset-on-vote = { $server } voted for { $from }, but did not reset its election timer
verdict-reset-without-vote = { $server } reset its election timer, although it did not grant { $from }'s request
verdict-reset-for-new-term = { $server } restarted its election timeout for the higher term of { $from }'s request, which it did not grant. Many libraries do so, but Figure 2 does not
verdict-no-timeout = { $cause ->
    [start] { $server } started no election in { $ms } ms, although it heard from nobody
    [candidate] { $server } started only one election in { $ms } ms, although nobody answered it
    [deposed] { $server } started no election in the { $ms } ms after it stepped down, although it heard from no leader
    [refusals] { $server } started no election in { $ms } ms, while it only refused requests for its vote. A refusal must not restart the timeout
   *[oldLeader] { $server } started no election in { $ms } ms, while it heard only from the leader of an earlier term. That must not restart the timeout
}
verdict-timeout-drawn-once = { $server } waits { $ms } ms before every election, and each other server keeps one timeout too. Draw a new one each time
verdict-unsupported-timeout = An election timeout of { $ms } ms is too { $is_short ->
    [yes] short
   *[no] long
}. Timers count in milliseconds, and the paper uses 150 to 300{ $polls ->
    [yes] . Check that your deadline has the same unit as your clock
   *[no] { "" }
}
verdict-no-first-heartbeat = { $server } won term { $term }, but sent no heartbeat to { $untold } right away
verdict-slow-heartbeat = { $server } let { $ms } ms pass between two heartbeats to { $to }, although an election timeout can be as short as { $shortest } ms
verdict-reset-for-old-leader = { $server } reset its election timer for { $from }'s AppendEntries of term { $term }, although it is in term { $own }
verdict-no-reset-on-append = { $server } did not reset its election timer for an AppendEntries from { $from }, the leader of term { $term }. Whether the logs match does not matter

## Receiving AppendEntries

verdict-append-refused-and-accepted = { $server } refused { $leader }'s AppendEntries, and then accepted it as well
verdict-no-step-back = { $server } is still a candidate, although { $leader }'s AppendEntries shows that { $leader } leads term { $term }
verdict-append-request = { $empty ->
    [yes] { $leader }'s empty AppendEntries
   *[no] { $leader }'s AppendEntries
}
verdict-append-wrongly-accepted = { $server } accepted { $request }, although { $why }
verdict-append-refused-with-effect = { $server } refused { $request }, since { $why }, but { $changed } anyway
verdict-append-with-effect = { $server } { $changed } because of { $request }, although { $why }
verdict-why-old-request = it is from term { $term }, and { $server } is already in term { $own }
verdict-why-no-entry = { -prevLogIndex } is { $prev } and its own log { $end }
verdict-why-other-term = { -prevLogTerm } is { $term } and its own entry { $prev } is of term { $own }
verdict-changed-log = changed its log from { $before } to { $after }
verdict-changed-commit = raised { -commitIndex } to { $commit }
verdict-changed-role = stepped down
verdict-append-not-accepted = { $server } { $refused ->
    [yes] refused
   *[no] did not answer
} { $leader }'s AppendEntries, although term { $term } is current and { $prev_index ->
    [0] { -prevLogIndex } 0 fits every log
   *[other] its own entry { $prev_index } is of term { $prev_term }, as { -prevLogTerm } says
}
verdict-match-overstated = { $server } replied with { -matchIndex } { $claimed }, although its log is only known to match { $leader }'s up to { $known }
verdict-deleted = { $single ->
    [yes] { $server } deleted entry { $first }, although nothing in { $leader }'s AppendEntries conflicts with it
   *[no] { $server } deleted entries { $first } to { $last }, although nothing in { $leader }'s AppendEntries conflicts with them
}
verdict-conflict-kept = { $server } kept its entry { $conflict }, although { $leader }'s AppendEntries has one of term { $theirs } there
verdict-tail-kept = { $server } replaced the conflicting entry { $conflict }, but kept entry { $differs }, which follows it
verdict-appended-again = { $server } appended entries from { $leader } that it already had
verdict-wrong-entry = { $server } accepted { $leader }'s AppendEntries, but its entry { $differs } is not the one that belongs there
verdict-hint-log = { $same ->
    [yes] It reports no change of its log { $after }, but it has to be { $expected }
   *[no] Its log was { $before } and is { $after }, but it has to be { $expected }
}
verdict-commit-beyond-leader = { $server } raised { -commitIndex } to { $commit }, although { -leaderCommit } is { $told }
verdict-commit-beyond-request = { $server } raised { -commitIndex } to { $commit }, although { $leader }'s AppendEntries ends at index { $last }. What comes after that may not be { $leader }'s

## Leading, and what a server sends

verdict-office-given-up = { $server } led term { $term }, and became { $role } without having heard of a higher term
verdict-log-changed-unasked = { $server } changed its log from { $before } to { $after } as { $role }, without an AppendEntries
verdict-leader-changed-log = { $server } changed its log from { $before } to { $after }. A leader never deletes or changes an entry
verdict-appended-wrong-term = { $server } appended entry { $index } with term { $term }, although it leads term { $own }
verdict-appended-unasked = { $server } appended entry { $index } with a command that no client gave it as leader, or that it had already appended
verdict-hint-no-op = A no-op has the command null, or None in Python
verdict-hint-forwarding = Wavetank does not support forwarding: a follower ignores a command, and its client then tries another server
verdict-next-not-raised = { $server } left { -nextIndex }[{ $peer }] at { $next }, although { $peer } has just confirmed entry { $end }
verdict-match-falls = { $server } lowered { -matchIndex }[{ $peer }] from { $old } to { $matched }. Replies arrive out of order, so keep the higher value
verdict-match-too-high = { $server } has { -matchIndex }[{ $peer }] = { $matched } { $cause }, although { $peer } has confirmed { $confirmed ->
    [0] no entry
   *[other] entries only up to { $confirmed }
} in term { $term }. { $wins ->
    [yes] A leader begins each term with { -matchIndex } 0 for all others
   *[no] A success confirms only what its `request` had: { -prevLogIndex } plus the number of entries
}
verdict-cause-other-server = because of a reply from { $from }
verdict-cause-win = on becoming leader
verdict-cause-old-reply = because of a reply from an earlier term
verdict-cause-refusal = because of a refusal
verdict-cause-reply = after a reply
verdict-cause-no-reply = without a reply
verdict-next-below-one = { $server } set { -nextIndex }[{ $peer }] to { $next }, although the first entry has index 1{ $is_refusal ->
    [yes] {". "}The same refusal can arrive more than once
   *[no] {""}
}
verdict-next-for-other-server = { $server } lowered { -nextIndex }[{ $peer }] from { $old } to { $next } because of a refusal from { $from }
verdict-next-for-old-refusal = { $server } lowered { -nextIndex }[{ $peer }] from { $old } to { $next } because of a refusal from an earlier term
verdict-next-for-old-request = { $server } lowered { -nextIndex }[{ $peer }] from { $old } to { $next }, although { $peer } only refused a request of an earlier term
verdict-commit-beyond-log = { $server } raised { -commitIndex } to { $commit }, although its log { $end }
verdict-commit-without-majority = { $server } committed entry { $commit }, although in term { $term } it is known to be only on { $names }: { $count } of { $servers } servers
verdict-commit-of-old-term = { $server } committed entry { $commit } of term { $old } by counting its copies, although it leads term { $term }. Only an entry of the current term is committed that way
verdict-sent-wrong-term = { $server } sent { $to } its { $kind } with term { $term }, although its { -currentTerm } is { $own }
verdict-sent-wrong-last = { $server } sent { -lastLogIndex } { $last_index } and { -lastLogTerm } { $last_term }, although its log { $end }
verdict-sent-without-office = { $server } sent AppendEntries to { $to }, although it is { $role }
verdict-sent-wrong-previous = { $server } sent { $to } { -prevLogIndex } { $prev_index } with { -prevLogTerm } { $prev_term }, although its own term at index { $prev_index } is { $term }
verdict-sent-missing-previous = { $server } sent { $to } { -prevLogIndex } { $prev_index } with { -prevLogTerm } { $prev_term }, although its log { $end }
verdict-sent-wrong-entries = { $server } sent { $to } entries that don't follow { -prevLogIndex } { $prev_index } in its own log: what would land at index { $index } is not its entry { $index }
verdict-sent-wrong-commit = { $server } sent { $to } { -leaderCommit } { $leader_commit }, although its { -commitIndex } is { $commit }

## Starting and saving

verdict-started-as = { $server } started as { $role }
verdict-started-with-commit = { $server } started with { -commitIndex } { $commit }, although that entry is not committed. It has to start at 0
verdict-started-with-term = { $server } started with { -currentTerm } { $own }, although its disk has { $saved }
verdict-started-with-vote = { $server } started with a vote for { $own }, although its disk has one for { $saved }
verdict-started-with-log = { $server } started with the log { $own }, although its disk has { $saved }
verdict-placeholder = { $server } has a placeholder at the start of its log. Report only real entries: the first one in the list has index 1
verdict-counted-unsaved = { $server } counted itself to commit entry { $commit }, although its disk has only the log { $saved }
verdict-saved-late = { $server } sent its { $kind } to { $to } first, and saved { $unsaved } only afterwards
verdict-not-saved = { $server } sent its { $kind } to { $to } without having saved { $unsaved }
verdict-unsaved-term = term { $term } (its disk had term { $saved })
verdict-unsaved-vote = its vote for { $vote }
verdict-unsaved-entry = entry { $missing }
verdict-saved-wrong-term = { $server } saved term { $saved }, although its { -currentTerm } is { $own }
verdict-saved-wrong-vote = { $server } saved a vote for { $vote } over its vote for { $old } in term { $term }
verdict-saved-wrong-log = { $server } saved the log { $saved }, although its log is { $own }

## Stalls, and what only a whole run shows

verdict-no-leader = Nobody became leader within { $seconds } s, although a majority could talk. The latest term is { $latest }
verdict-leaders-lost = { $count } leaders in a row lost office on a healthy network. A leader has to send every server an AppendEntries well within the election timeout, again and again
verdict-command-not-appended = { $leader } did not append a client's command, although it is leader
verdict-stall = After { $seconds } s on a healthy network, { $what }
verdict-stall-log = { $server }'s log is still { $log }, and leader { $leader }'s is { $leaders }
verdict-hint-reply = The leader needs a reply to each AppendEntries
verdict-hint-go-back = { $server } keeps refusing, so { $leader } has to go further back
verdict-hint-send = { $leader } does not send what { $server } lacks
verdict-stall-match = leader { $leader }'s { -matchIndex }[{ $peer }] is still { $matched }, although { $peer } has confirmed entry { $index }. A success confirms what its `request` had
verdict-stall-commit = leader { $leader }'s { -commitIndex } is still { $commit }, although entry { $index } of its term is on { $names }, which is a majority
verdict-stall-follower-commit = { $server }'s { -commitIndex } is still { $commit }, although it has entry { $index } and got { -leaderCommit } { $told }
verdict-stall-leader-commit = { $leader } has not told { $server } in { -leaderCommit } that it has committed entry { $index }
verdict-stall-apply = { $server } has applied entries only up to { $applied }, although its { -commitIndex } is { $commit }
verdict-single-server = A cluster of one server does not work. { $what }
verdict-not-covered = No test of this stage got your server to { $situation ->
    [Votes] grant a vote
    [Leads] win an election
    [GetsOldVote] be a candidate when a vote from an earlier election arrives
    [SendsHeartbeat] send a heartbeat
    [DeletesConflict] delete a conflicting entry
    [Commits] commit an entry as leader
   *[LeadsAgain] lead a second time without a restart
}, so a part of the stage is untested. Do the earlier stages pass?
verdict-violated = { $property } is violated. { $what }
verdict-fixed-timeout = All five servers time out after exactly { $ms } ms, each time. Draw the election timeout from a range

## Where a verdict was found

verdict-scene = { $scene ->
    [neededVote] an election needs your vote
    [timeouts] five servers time out
    [roughElection] split, duplicate and late votes
    [lostLeaders] a leader is lost twice
    [repaired] our leader repairs the logs of Figure 7
    [oneCommand] one command on three servers
    [repairs] your leader repairs the logs of Figure 7
    [ownRepairs] your servers repair the logs of Figure 7 among themselves
    [figure8] the old entry of Figure 8
    [bareMajority] a bare majority
    [clients] clients during a partition
    [crash] a crash after each step
    [grantedVotes] your server votes again and again
    [refusedVotes] a candidate that cannot win keeps asking
    [deposed] your leader is deposed
    [singleServer] a cluster of one
    [heartbeats] our leader sends heartbeats
    [oldLeader] a replaced leader sends heartbeats
   *[other] { $scene }
}
verdict-test-drill = a drill
verdict-test-scene = the scene “{ $name }”
verdict-test-storm = storm { $seed }

## A program that fails. What it did ($what, $why) is told in English

verdict-no-hello = Before it answered `hello`, the program { $what }
verdict-wrong-hello = The program answered `hello` with `{ $answer }`: { $why }
verdict-program = the program { $what }
verdict-failed = { $has_place ->
    [yes] This happened at { $place }, in the { $handler } handler, when { $input }
   *[no] This happened in the { $handler } handler, when { $input }
}
verdict-not-json = the answer `{ $answer }` is not valid JSON ({ $why })
verdict-stray-output = the program wrote `{ $line }` to standard output, which is only for answers. Put such text into `printed`, or write it to standard error
verdict-never-started = { $server } was never started
verdict-in-handler = In the { $handler } handler, when { $input }, { $what }
verdict-step-limit = the run reached its limit of { $limit } steps. Look for messages that cause each other without end
verdict-flood = { $cause ->
    [rejection] Your leader retries after a rejection that it has already handled
    [success] Your leader keeps answering successful replies with new requests
    [timer] Your timer “{ $name }” fires too often
   *[other] Your servers keep answering { $name } with more messages
}. The run was stopped after { $limit } steps, and { $count } of them { $cause ->
    [rejection] sent a request after a rejection. A rejection can arrive twice or late, and each copy starts another chain of retries. Retry only if the rejected request is still the one for that peer's { -nextIndex }
    [success] sent a request after a success. Send again only if the peer still needs entries that you haven't sent
    [timer] were this timer's. Timers count milliseconds, and about 50 is enough for a heartbeat
   *[other] did that. The step shown is the first in which { $server } got the same message again
}
verdict-timer-limit = it has more than { $limit } timers running
verdict-invalid-answer = the answer is not valid: { $why }

## Slips in the use of the protocol. Each is a line below a verdict, with its full stop, and need not be its cause

verdict-reply-call = To answer, call `{ $call }`. A value that a handler returns is not sent.
verdict-servers-share = Your servers share data: one of them answers differently when it runs alone with the same inputs. One process hosts all servers, so keep separate variables for each.
verdict-sender-missing = Your server reads `{ $field }`, but its own { $kind } does not name the sender there. Send that field too, or read the input's `from`.
verdict-ignored-types = Wavetank did not count messages of type { $types } as requests or replies. It knows only { $known }.
verdict-ignored-key = Wavetank ignored `{ $key }` in { $place }. Did you mean `{ $meant }`?
verdict-ignored-keys = Wavetank ignored { $keys } in { $place }, where it knows only { $known }.
verdict-ignored-place = { $kind ->
    [hello] the answer to `hello`
    [answer] an answer
    [entry] a log entry
    [saved] `save`
    [effect] the effect `{ $name }`
   *[other] `{ $name }`
}

## Two answers to the same inputs: four lines of one verdict

verdict-differs = The same inputs gave two different answers. When { $input },
verdict-differs-first = the first time it { $outcome };
verdict-differs-second = the second time it { $outcome }.
verdict-differs-hint = Look for real time, chance that is not drawn from `seed`, or data that servers share. For a random timeout, give the timer a range
verdict-differs-hint-kit = Look for a global that servers share, such as a random generator made outside your class, or for chance from the operating system. For a random timeout, give the timer a range

## The script: what a server gets

verdict-input-program = Your program starts
verdict-input-in-test = In { $test }: { $input }
verdict-input-start = { $server } starts
verdict-input-restart = { $server } crashes and starts again
verdict-input-timer = { $server } gets the timer `{ $name }`
verdict-input-command = { $server } gets a command
verdict-input-message = { $server } gets { $message } from { $from }
verdict-input-reply = { $server } gets { $message } from { $from }, in answer to { $request }

## The script: what it does. Each stands alone in a list, or follows "it"

verdict-step-sends = sends { $message } to { $to }
verdict-step-saves = saves
verdict-step-applies = { $single ->
    [yes] applies entry { $first }
   *[no] applies entries { $first } to { $last }
}
verdict-step-sets-timer = sets the timer `{ $name }` to { $ms } ms
verdict-step-cancels-timer = cancels the timer `{ $name }`
verdict-step-more = does { $hidden } more things
verdict-step-state = is { $role } in term { $term }, { -votedFor } { $vote }, log { $log }, { -commitIndex } { $commit }
verdict-step-fields = has { $fields }
verdict-step-nothing = does nothing
verdict-step-fails = fails
verdict-step-runs = runs { $file }:{ $lines }
verdict-step-differs = answers differently in a replay, so its lines are not known

## The lines of a step. These are facts, and never say that a line is the cause

verdict-line-does = { $kind ->
    [send] sends to { $to }
    [reply] replies to { $to }
    [late] replies to an earlier request
    [timer] sets the timer { $what }
    [cancel] cancels the timer { $what }
    [save] saves
   *[apply] applies entry { $what }
}
verdict-line-did = { $kind ->
    [send] sent { $what } to { $to }
    [reply] replied to { $to }
    [late] replied to an earlier request
    [timer] set the timer `{ $what }`
    [cancel] cancelled the timer `{ $what }`
    [save] saved
   *[apply] applied entry { $what }
}
verdict-line-set = set `{ $field }` to { $value }
verdict-line = Line { $line } { $did }.
verdict-lines = Lines { $lines } { $subject ->
    [Message] sent messages
    [Request] sent requests to { $field }
    [Timer] set or cancelled timers
    [ElectionTimer] set or cancelled the timer `election`
    [Save] saved
    [Apply] applied entries
   *[other] changed `{ $field }`
}.
verdict-line-callers = That code was called from { $is_one ->
    [yes] line
   *[no] lines
} { $lines }.
verdict-no-line = No line of this step { $subject ->
    [Message] sent a message
    [Request] sent a request to { $field }
    [Timer] set a timer
    [ElectionTimer] set the timer `election`
    [Save] saved
    [Apply] applied an entry
   *[other] changed `{ $field }`
}.

## Where printed output ends

verdict-output-cut = [cut after { $limit } characters]
verdict-ticks-cut = [cut: later output of timers that only set themselves again is left out]
verdict-later-output-cut = [cut: later output is left out]

## Faults, and the captions of the run

verdict-at = At { $ms } ms, { $what }
verdict-faults-earlier = ({ $hidden } earlier events)
verdict-caption-outcome = { $before } It { $line }.
verdict-caption-printed = { $before } It prints: { $line }
verdict-caption-end = { $detail } ({ $source }.) { $cost } { $last_step }
verdict-run-name = Your server: { $check ->
    [property] a violated property
   *[other] { $check }
}

## Checks: where each is written, what breaking it can cost, and what it asks

verdict-source = { $source ->
    [Handler] A handler has to return, whatever its input
    [Append] Figure 2, AppendEntries
    [AppendArguments] Figure 2, AppendEntries, arguments
    [AppendResults] Figure 2, AppendEntries, results
    [Append1] Figure 2, AppendEntries, step 1
    [Append2] Figure 2, AppendEntries, step 2
    [Append3] Figure 2, AppendEntries, step 3
    [Append4] Figure 2, AppendEntries, step 4
    [Append5] Figure 2, AppendEntries, step 5
    [VoteArguments] Figure 2, RequestVote, arguments
    [Vote1] Figure 2, RequestVote, step 1
    [Vote2] Figure 2, RequestVote, step 2
    [UpToDate] Figure 2, RequestVote, step 2; §5.4.1
    [AllApply] Figure 2, Rules for Servers, All Servers, rule 1
    [AllTerm] Figure 2, Rules for Servers, All Servers, rule 2
    [Candidate1] Figure 2, Rules for Servers, Candidates, rule 1
    [Candidate2] Figure 2, Rules for Servers, Candidates, rule 2
    [Candidate3] Figure 2, Rules for Servers, Candidates, rule 3
    [Candidate4] Figure 2, Rules for Servers, Candidates, rule 4
    [FollowerTimeout] Figure 2, Rules for Servers, Followers, rule 2
    [Leader1] Figure 2, Rules for Servers, Leaders, rule 1
    [Leader2] Figure 2, Rules for Servers, Leaders, rule 2
    [Leader3] Figure 2, Rules for Servers, Leaders, rule 3
    [Leader4] Figure 2, Rules for Servers, Leaders, rule 4
    [Figure8] Figure 2, Rules for Servers, Leaders, rule 4; Figure 8
    [State] Figure 2, State
    [Persistent] Figure 2, State, persistent state
    [LeaderState] Figure 2, State, volatile state on leaders
    [Refusals] Figure 2, step 1 and 2 of both RPCs
    [TermField] Figure 2, the field term of each message
    [Compaction] §7
    [SnapshotArguments] Figure 13, arguments
    [Snapshot5] Figure 13, step 5; §7
    [Snapshot6] Figure 13, step 6
    [Snapshot7] Figure 13, step 7
    [Limit] Wavetank's limit on the steps of a run
    [Lab] { -manual-go-lab }
    [Figure3] Figure 3
    [AppendOnly] Figure 3, Leader Append-Only
    [Figure4] Figure 4
    [StartRole] Figure 4; §5.2
    [Protocol] { -manual-protocol }
    [WriteYourOwn] { -manual-write-your-own }
    [Basics] §5.1
    [Replication] §5.1, §5.3
    [Election] §5.2
    [Safety] §5.4
    [Membership] §6
    [Clients] §8
   *[other] { $source }
}
verdict-cost = { $cost ->
    [TwoLeaders] Two servers can lead in the same term, and overwrite each other's entries.
    [StaleLeader] A leader that has been replaced can go on, and overwrite newer entries.
    [LostWrite] A write can be lost after its client was told that it is done.
    [LogsDiffer] Servers can apply different commands at the same index.
    [NoLeader] The cluster can stay without a leader.
    [LateLeader] A server that can't win can keep the others from starting an election.
    [Elections] Needless elections remove a healthy leader.
    [NoProgress] Clients wait for ever.
    [Behind] A follower stays behind for ever.
    [Slow] Entries are sent again without need.
    [WrongState] The state machine no longer matches the log, so clients get wrong answers.
    [Untested] The server can't be tested further.
    [Unrepeatable] A failure can't be repeated or made short.
    [OffByOne] Every index that Wavetank reads is off by one.
    [ForgottenPromise] A crash between the two makes the server forget its promise.
    [WrongWinner] The wrong server can win and erase committed entries, or nobody wins.
    [RefusalIgnored] What was refused takes effect anyway.
    [SplitVotes] Candidates time out together and split the vote, again and again.
    [LateElection] A replaced leader can put off the next election.
    [EarlyApply] Followers apply entries too early, or never.
    [Miscounted] The leader counts entries that this server does not have.
    [ErasedEntries] A late message erases entries that the leader has counted, so a write can be lost.
    [AppliedTwice] Entries can be applied twice.
    [WrongCommands] Commands are lost, or applied twice.
    [StaleReply] A reply from an earlier term can make a second leader, or lose a write.
    [BeforeLog] The next AppendEntries names an entry before the start of the log.
    [BrokenGuarantee] One of Raft's guarantees is broken.
    [Crash] The server would crash here.
    [Nothing] Nothing, as long as no entry is applied twice.
    [LikeLostMessage] No more than a lost message.
    [SafeAmongOwnKind] This is safe only among servers that always send the whole rest of their log. With any other leader, servers can apply different commands at the same index.
    [LaterElection] A candidate that can't win can delay the next election, by one timeout each time it stands.
    [SameRivals] Two servers with nearly the same timeout can split the vote many times in a row.
    [EarlyElection] A follower can time out although the leader is healthy, which costs an election.
    [NoSingleServer] A cluster of one does nothing. Larger ones are not affected.
    [BusyCore] It keeps a processor core busy, which can make the course's tests time out.
    [GrowingLog] The log grows without end.
    [ZeroField] Whoever decodes it sees its zero value.
    [CourseTest] Raft allows this, but the course's test may fail.
    [Frozen] The server does nothing more until it is restarted.
    [Flood] The messages crowd out all other work, so the run can't be finished.
    [NoHarmSeen] This departs from Figure 2, but did no harm in these runs.
    [Unproven] A mistake there would go unnoticed.
    [WrongScale] Tests that depend on time can fail, even if the server keeps every rule.
   *[other] { $cost }
}
verdict-rule = { $check ->
    [protocol] The program answers each input with one line of JSON in the form that the protocol describes.
    [deterministic] The same inputs must always lead to the same answers.
    [noPlaceholderEntry] The reported log holds only real entries, and the first of them has index 1.
    [termSurvivesCrash] A server saves { -currentTerm } before it tells anyone of it, and reads it back after a restart.
    [voteSurvivesCrash] A server saves { -votedFor } before it acts on that vote, and reads it back after a restart.
    [logSurvivesCrash] A server saves entries before it confirms them, and reads them back after a restart.
    [startAsFollower] Every server starts as a follower with { -commitIndex } 0, whatever it was before.
    [replyAfterFsync] Save first, then send: whatever a message promises must already be on disk.
    [leaderCountsSelfWhenDurable] A leader counts its own copy of an entry only once that copy is saved.
    [adoptHigherTerm] A server that sees a higher term in a request or a reply makes that term its own.
    [termNeverFalls] { -currentTerm } can only go up.
    [termOnlyByRule] The term changes only when a server starts an election or hears of a higher term.
    [stepDownOnHigherTerm] A leader or candidate that sees a higher term becomes a follower at once.
    [refuseStaleVoteRequest] A candidate whose term is lower than the voter's gets no vote.
    [oneVotePerTerm] In each term, a server gives its vote to one candidate at most.
    [voteKeptWithinTerm] Once { -votedFor } is set, it stays as it is until the term changes.
    [recordVote] { -votedFor } names exactly the candidate that got this server's vote in the current term.
    [grantVote] A candidate gets the vote if its term is current, the vote is free, and its log is not behind.
    [logUpToDate] A candidate whose log is behind the voter's gets no vote.
    [lastTermFirst] To compare two logs, look first at the terms of their last entries: the higher one wins, whatever the lengths.
    [lengthBreaksTies] If both logs end in the same term, the candidate's must be at least as long as the voter's.
    [clearVoteInNewTerm] Each new term brings a fresh vote, so { -votedFor } is cleared when the term rises.
    [sendCurrentTerm] Every request and every reply carries its sender's { -currentTerm }.
    [stopAfterRefusal] A refusal ends the handler: the remaining steps for that request are not carried out.
    [startElection] When its election timer runs out, a follower raises its term by one and becomes a candidate.
    [newElectionOnTimeout] A candidate keeps its election timer running, and tries again in the next term when it runs out.
    [electionTimerRuns] Every server that is not leader always has its election timer running.
    [voteForSelf] A new candidate gives its own vote to itself, and notes that in { -votedFor }.
    [askAllServers] A new candidate asks every other server for its vote.
    [describeLastEntry] { -lastLogIndex } and { -lastLogTerm } describe the candidate's last entry, and are 0 for an empty log.
    [quorumOfAll] A candidate needs the votes of more than half of all servers, whether they answer or not.
    [countOnlyGranted] A reply counts as a vote only if { -voteGranted } is { -true }.
    [countVotesOnce] Each server's vote counts once, however often its reply arrives.
    [leadOnMajority] A candidate becomes leader as soon as it has a majority, its own vote included.
    [resetTimerOnGrant] A server that grants its vote starts its election timer afresh.
    [voteTimerOnlyOnGrant] A follower that refuses its vote leaves its election timer as it is.
    [randomisedTimeouts] Each election timeout is drawn at random, so that servers rarely time out together.
    [electLeader] When a majority can talk to each other, one of them must soon become leader.
    [refuseStaleAppend] An AppendEntries from a lower term is refused and changes nothing.
    [candidateStepsBack] A candidate that hears from the leader of its term gives up and follows it.
    [resetTimerOnAppend] Every AppendEntries from the current leader restarts the election timer, even if the logs don't match.
    [appendTimerOnlyCurrent] An AppendEntries from a lower term leaves the election timer as it is.
    [leaderKeepsOffice] A leader stays leader until it hears of a higher term.
    [onlyLeaderSends] Only a leader sends AppendEntries.
    [sendHeartbeats] A leader keeps sending AppendEntries to every server, often enough that no election timer runs out.
    [describePreviousEntry] { -prevLogIndex } and { -prevLogTerm } describe the leader's own entry just before those that it sends.
    [sendOwnEntries] The entries in a request are those that follow { -prevLogIndex } in the leader's log, without a gap.
    [sendCommitIndex] In each AppendEntries, { -leaderCommit } is the leader's own { -commitIndex }.
    [prevLogIndex] A follower whose log ends before { -prevLogIndex } refuses the request.
    [prevLogTerm] A follower refuses the request if its entry at { -prevLogIndex } has another term than { -prevLogTerm }.
    [heartbeatChecked] An AppendEntries without entries is checked against the log like any other.
    [acceptMatchingEntries] If the term is current and the previous entry matches, a follower accepts the request and says so.
    [appendOnlyNew] Entries that a follower already has are not added a second time.
    [deleteConflicts] An entry must go if a new one has the same index and another term.
    [appendNewEntries] After a follower accepts a request, each of its entries is in the log at the right index.
    [truncateOnlyOnConflict] Entries go only if a new one has the same index and another term.
    [newTailReplacesSuffix] When a conflicting entry goes, all entries after it go too.
    [commitUpToLeaderCommit] A follower never raises { -commitIndex } beyond what a leader has told it in { -leaderCommit }.
    [commitUpToLastNew] A follower commits no further than the request reaches: { -prevLogIndex } plus the number of entries.
    [commitNeverFalls] While a server runs, its { -commitIndex } can only go up.
    [followLeaderCommit] A follower that accepts a request raises { -commitIndex } to { -leaderCommit }, as far as that request reaches.
    [onlyLeaderAppends] A server that is not leader ignores commands; its log changes only through AppendEntries.
    [leaderAppendOnly] A leader only adds to the end of its log, and leaves what is there untouched.
    [appendCommand] A leader adds each client's command to its log once, with its current term.
    [resetMatchIndex] A new leader knows nothing of the others' logs, so every { -matchIndex } starts at 0.
    [creditTheSender] A reply changes { -nextIndex } and { -matchIndex } only for the server that sent it.
    [matchFromRequest] { -matchIndex } rises only as far as an accepted request reached: { -prevLogIndex } plus the number of entries.
    [dropStaleReplies] A reply counts only if it answers a request that the server made in its current term and role.
    [nextIndexAtLeastOne] { -nextIndex } goes down after a refusal, but never below 1.
    [backOffOnlyOnMismatch] A leader lowers { -nextIndex } only when a follower refuses because their logs don't match.
    [commitAfterQuorum] A leader commits an entry only when it knows that a majority has it.
    [commitOnlyCurrentTerm] A leader counts copies only for entries of its own term; older entries are committed along with those.
    [applyOnlyCommitted] An entry is applied only after { -commitIndex } has reached it.
    [applyOnce] Between two starts, a server applies each entry only once.
    [applyInOrder] Entries are applied in the order of the log, from index 1, and no command is skipped.
    [raiseMatchIndex] When a follower accepts entries, the leader raises its { -matchIndex } and { -nextIndex } for that follower.
    [retryAfterMismatch] When a follower's log doesn't match, the leader lowers { -nextIndex } and tries again from there.
    [sendNewEntries] A leader sends each follower the entries from its { -nextIndex } on, until it has them all.
    [commitOnMajority] Once a majority has an entry of the leader's term, the leader raises { -commitIndex } to it.
    [applyCommitted] Every server applies all entries up to its { -commitIndex }.
    [property] Raft's guarantees must hold at every moment, whatever crashes or gets lost.
    [handlerFails] A handler must finish without an error, even for a late, repeated or unexpected message.
    [commitFallsByMin] A short request may lower { -commitIndex } through min(), but it is safer to keep the higher value.
    [matchIndexFalls] Within a term, { -matchIndex } should only go up, even when an older reply arrives late.
    [backOffOnOldRefusal] A refusal of a request from an earlier term says nothing about the log, so { -nextIndex } can stay.
    [raiseNextIndex] When a follower accepts entries, its { -nextIndex } moves past them.
    [heartbeatOnElection] A new leader sends every server a heartbeat at once.
    [heartbeatInterval] Heartbeats follow each other sooner than the shortest election timeout.
    [singleServer] A single server is its own majority, so it elects itself and commits without any reply.
    [deadlock] No goroutine may wait for a lock for ever.
    [endlessMessages] A server repeats a request at once only if the reply has changed what it sends.
    [restoreSnapshot] A snapshot that is applied holds the state at its index.
    [startResult] Start says whether the server leads, in which term, and at which index the command will be applied.
    [saveSnapshot] The saved snapshot covers everything before the saved log.
    [sendOwnSnapshot] InstallSnapshot carries the state at its lastIncludedIndex.
    [snapshotOnlyIfNewer] A snapshot replaces only an older one.
    [snapshotKeepsSuffix] Entries that follow a snapshot's last entry are kept.
    [discardConflictingLog] A log that conflicts with a snapshot is discarded.
    [snapshotKeepsLastEntry] A server remembers the index and term of its snapshot's last entry.
    [trimLog] A snapshot replaces the entries that it covers.
    [lowerCaseField] A field that is sent or saved begins with a capital letter.
    [slowElection] A leader is elected within a few seconds.
    [manyRpcs] An idle leader sends about ten heartbeats a second.
    [noOpEntry] The lab's log holds only the commands of Start.
    [slowBacktracking] A leader skips a whole term of conflicting entries at once.
    [busyLoop] A loop that waits has to sleep or block.
    [timeoutInRange] The election timeout lies between 50 and 5000 milliseconds.
    [coverage] A stage passes only if its tests have brought the server into each situation that they need.
   *[other] { $check }
}
