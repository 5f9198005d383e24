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
verdict-hint-overdue = It has had { $ms } ms to act
verdict-hint-extension = { $extension ->
    [preVote] If your server uses PreVote
    [stickiness] If your server ignores candidates while it has a leader
    [checkQuorum] If your server uses CheckQuorum
   *[ticks] If your server polls a deadline or counts ticks
}, declare that with `{ $line }` { $naming ->
    [Protocol] in the answer to `hello`
   *[other] in your class
}
verdict-late-acceptance = { $server } accepted { $to }'s { $kind } in a later step, although it did not act when the request arrived. A server may delay its reply, but it has to act on the request immediately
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
   *[other] ends with entry { $index } from term { $term }
}
verdict-long-log = [({ $hidden } more) { $terms }]

## Terms, commitIndex and applying

verdict-term-falls = { $server } lowered { -currentTerm } from { $before } to { $after }
verdict-term-without-cause = { $server } went from term { $before } to { $after }, although no timer ran out and no message carried that term
verdict-term-not-adopted = { $server } stayed in term { $term }, although { $from }'s { $kind } has the higher term { $told }
verdict-no-step-down = { $server } is still { $role } after { $from }'s { $kind } raised its term from { $term } to { $told }. A server that sees a higher term must become a follower
verdict-commit-falls-by-min = { $server } lowered { -commitIndex } from { $before } to { $after }. The min() in Figure 2 has this effect when an AppendEntries ends at a lower index, but most implementations keep the higher value
verdict-commit-falls = { $server } lowered { -commitIndex } from { $before } to { $after }
verdict-commit-without-leader = { $server } raised { -commitIndex } to { $after }, although no leader has committed that entry
verdict-applied-uncommitted = { $server } applied entry { $index }, although its { -commitIndex } is { $commit } and its log has { $last } entries
verdict-applied-zero = { $server } applied entry 0, although the first entry has index 1
verdict-applied-again = { $server } applied entry { $index } again, although it had already applied entries up to index { $applied }
verdict-applied-out-of-order = { $server } applied entry { $index } without having applied entry { $skipped }

## Voting

verdict-vote-refused-and-granted = { $server } denied { $from }'s request and then also granted it
verdict-vote-wrongly-granted = { $server } voted for { $from } in term { $term }, although { $why }
verdict-vote-set-anyway = { $server } did not grant { $from }'s request because { $why }, but it set { -votedFor } to { $from } anyway
verdict-why-later-term = it is already in term { $term }
verdict-why-voted = it has already voted for { $other } in that term
verdict-why-older-log = { $from }'s log is less up to date ({ $from }'s log { $theirs }, while the voter's log { $own })
verdict-vote-not-recorded = { $server } granted its vote to { $from } in term { $term }, but its { -votedFor } is { $vote }
verdict-vote-withheld = { $server } { $refused ->
    [yes] denied
   *[no] did not answer
} { $from }'s vote request in term { $term }, although it hasn't voted for anyone else in that term and { $from }'s log is at least as up to date as its own. The candidate's log { $theirs }, and the voter's log { $own }
verdict-hint-old-vote = The vote for { $old } belongs to term { $term }. Clear { -votedFor } whenever the term increases
verdict-hint-term-first = Compare the terms of the last entries before you compare the lengths of the logs
verdict-vote-not-repeated = { $server } has already voted for { $from } in term { $term }, but it denied a second copy of the same request. The first reply may have been lost
verdict-vote-changed = { $server } changed { -votedFor } from { $old } to { $new } within term { $term }
verdict-vote-kept = { $server } kept { -votedFor } = { $old } from term { $before } in the new term { $term }
verdict-vote-unasked = { $server } set { -votedFor } to { $new }, although { $new } did not ask for a vote in this step

## Elections

verdict-no-election = { $server } timed out as { $was } in term { $before } and is now { $role } in term { $term }. It should have become a candidate in term { $next }
verdict-no-vote-for-self = { $server } became a candidate in term { $term }, but its { -votedFor } is { $vote }
verdict-not-all-asked = { $server } became a candidate in term { $term } but did not send a RequestVote to { $unasked }
verdict-tally = the votes of { $names } ({ $count } of { $servers } servers)
verdict-early-win = { $server } became leader in term { $term } with only { $tally }
verdict-hint-refusal = A reply that denies the vote must not be counted
verdict-hint-duplicate = One reply arrived twice, but it still counts as only one vote
verdict-hint-earlier-election = A vote from an earlier election does not count
verdict-hint-miscounts = Several mistakes could explain this: your server may { $mistakes }, or treat fewer than { $majority } votes as a majority
verdict-miscount-refusal = count a denied vote
verdict-miscount-duplicate = count one reply twice
verdict-miscount-earlier-election = count a vote from an earlier election
verdict-hint-majority = It takes { $majority } votes to make a majority
verdict-win-without-candidacy = { $server } became leader in term { $term }, although it was no longer a candidate
verdict-no-win = { $server } is still a candidate in term { $term }, although it has { $tally }

## Timers

verdict-leader-without-timer = { $server } is the leader for term { $term } but has no timer running, so it won't send any more heartbeats. A timer fires only once
verdict-candidate-without-timer = { $server } is a candidate in term { $term } with no `{ $timer }` timer running, so it will never try again. A timer fires only once
verdict-no-election-timer = { $server } is { $role } with no timer called `{ $timer }` running, so it will never start an election
verdict-no-reset-on-vote = { $server } voted for { $from } but did not reset its election timer
verdict-reset-without-vote = { $server } reset its election timer, although it did not grant { $from }'s request
verdict-reset-for-new-term = { $server } restarted its election timeout because { $from }'s request had a higher term, although it did not grant the request. Many libraries do this, but Figure 2 does not
verdict-no-timeout = { $cause ->
    [start] { $server } did not start an election within { $ms } ms, although it didn't hear from any other server
    [candidate] { $server } started only one election in { $ms } ms, although nobody answered it
    [deposed] { $server } did not start an election within { $ms } ms of stepping down, although it didn't hear from a leader
    [refusals] { $server } did not start an election within { $ms } ms, although all it did in that time was deny vote requests. Denying a vote must not restart the timeout
   *[oldLeader] { $server } did not start an election within { $ms } ms, although it heard only from the leader of a lower term. Messages from that leader must not restart the timeout
}
verdict-timeout-drawn-once = { $server } waits { $ms } ms before every election, and the other servers never change their timeouts either. Choose a new random timeout each time
verdict-unsupported-timeout = An election timeout of { $ms } ms is too { $is_short ->
    [yes] short
   *[no] long
}. Timers are set in milliseconds, and the paper uses 150 to 300{ $polls ->
    [yes] . Check that your deadline uses the same unit as your clock
   *[no] { "" }
}
verdict-no-first-heartbeat = { $server } won the election for term { $term } but did not immediately send a heartbeat to { $untold }
verdict-slow-heartbeat = { $server } let { $ms } ms pass between two heartbeats to { $to }, although an election timeout can be as short as { $shortest } ms
verdict-neglected = { $is_once ->
    [yes] { $server } is the leader but sent no heartbeat to { $peers } for { $ms } ms
   *[no] { $server } is the leader but keeps letting up to { $ms } ms pass between its heartbeats to { $peers }
}. An election timeout can be as short as { $shortest } ms
verdict-reset-for-old-leader = { $server } reset its election timer when it received { $from }'s AppendEntries from term { $term }, although it is in term { $own }
verdict-no-reset-on-append = { $server } did not reset its election timer when it received an AppendEntries from { $from }, the leader for term { $term }. It has to reset the timer even if the logs don't match

## Receiving AppendEntries

verdict-append-refused-and-accepted = { $server } rejected { $leader }'s AppendEntries and then also accepted it
verdict-no-step-back = { $server } is still a candidate, although { $leader }'s AppendEntries shows that { $leader } is the leader for term { $term }
verdict-append-request = { $empty ->
    [yes] { $leader }'s empty AppendEntries
   *[no] { $leader }'s AppendEntries
}
verdict-append-wrongly-accepted = { $server } accepted { $request }, although { $why }
verdict-append-refused-with-effect = { $server } rejected { $request } because { $why }, but it { $changed } anyway
verdict-append-with-effect = { $server } { $changed } because of { $request }, although { $why }
verdict-why-old-request = the request is from term { $term } and { $server } is already in term { $own }
verdict-why-no-entry = { -prevLogIndex } is { $prev } and its own log { $end }
verdict-why-other-term = { -prevLogTerm } is { $term } and its own entry { $prev } is from term { $own }
verdict-changed-log = changed its log from { $before } to { $after }
verdict-changed-commit = raised { -commitIndex } to { $commit }
verdict-changed-role = stepped down
verdict-append-not-accepted = { $server } { $refused ->
    [yes] rejected
   *[no] did not answer
} { $leader }'s AppendEntries, although term { $term } is current and { $prev_index ->
    [0] a { -prevLogIndex } of 0 matches every log
   *[other] its own entry { $prev_index } is from term { $prev_term }, which matches { -prevLogTerm }
}
verdict-match-overstated = { $server } replied with { -matchIndex } { $claimed }, although its log is known to match { $leader }'s only up to index { $known }
verdict-deleted = { $single ->
    [yes] { $server } deleted entry { $first }, although nothing in { $leader }'s AppendEntries conflicts with it
   *[no] { $server } deleted entries { $first } to { $last }, although nothing in { $leader }'s AppendEntries conflicts with them
}
verdict-conflict-kept = { $server } kept its entry { $conflict }, although { $leader }'s AppendEntries has a conflicting entry from term { $theirs } at that index
verdict-tail-kept = { $server } replaced the conflicting entry { $conflict } but kept entry { $differs }, which comes after it
verdict-appended-again = { $server } appended entries from { $leader } that were already in its log
verdict-wrong-entry = { $server } accepted { $leader }'s AppendEntries, but its log has the wrong entry at index { $differs }
verdict-hint-log = { $same ->
    [yes] It reports that its log is still { $after }, but the log should be { $expected }
   *[no] Its log changed from { $before } to { $after }, but it should be { $expected }
}
verdict-commit-beyond-leader = { $server } raised { -commitIndex } to { $commit }, although { -leaderCommit } is { $told }
verdict-commit-beyond-request = { $server } raised { -commitIndex } to { $commit }, although { $leader }'s AppendEntries ends at index { $last }. Any entries after that index may differ from { $leader }'s

## Leading, and what a server sends

verdict-office-given-up = { $server } was the leader for term { $term } but became { $role } without seeing a higher term
verdict-log-changed-unasked = { $server } changed its log from { $before } to { $after } as { $role }, although it did not receive an AppendEntries
verdict-leader-changed-log = { $server } changed its log from { $before } to { $after }. A leader never deletes or changes an entry
verdict-appended-wrong-term = { $server } appended entry { $index } with term { $term }, although it is the leader for term { $own }
verdict-appended-unasked = { $server } appended entry { $index } with a command that it had already appended, or that no client sent to it while it was leader
verdict-hint-no-op = If the entry is meant to be a no-op, its command must be null (None in Python)
verdict-hint-forwarding = Wavetank does not support forwarding. A follower should ignore a command, and the client will then try another server
verdict-next-not-raised = { $server } left { -nextIndex }[{ $peer }] at { $next }, although { $peer } has just acknowledged entry { $end }
verdict-match-falls = { $server } lowered { -matchIndex }[{ $peer }] from { $old } to { $matched }. Replies can arrive out of order, so keep the higher value
verdict-match-too-high = { $server } has { -matchIndex }[{ $peer }] = { $matched } { $cause }, although { $peer } has acknowledged { $confirmed ->
    [0] no entries
   *[other] entries only up to { $confirmed }
} in term { $term }. { $wins ->
    [yes] A leader begins each term with a { -matchIndex } of 0 for every other server
   *[no] A successful reply acknowledges entries only up to the end of its `request`, which is { -prevLogIndex } plus the number of entries
}
verdict-cause-other-server = because of a reply from { $from }
verdict-cause-win = on becoming leader
verdict-cause-old-reply = because of a reply from an earlier term
verdict-cause-refusal = because of a rejection
verdict-cause-reply = after a reply
verdict-cause-no-reply = without having received a new reply
verdict-next-below-one = { $server } set { -nextIndex }[{ $peer }] to { $next }, although the first entry has index 1{ $is_refusal ->
    [yes] {". "}The same rejection can arrive more than once
   *[no] {""}
}
verdict-next-for-other-server = { $server } lowered { -nextIndex }[{ $peer }] from { $old } to { $next } because of a rejection from { $from }
verdict-next-for-old-refusal = { $server } lowered { -nextIndex }[{ $peer }] from { $old } to { $next } because of a rejection from an earlier term
verdict-next-for-old-request = { $server } lowered { -nextIndex }[{ $peer }] from { $old } to { $next }, although the request that { $peer } rejected was from an earlier term
verdict-commit-beyond-log = { $server } raised { -commitIndex } to { $commit }, although its log { $end }
verdict-commit-without-majority = { $server } committed entry { $commit }, although in term { $term } the entry is known to be stored only on { $names } ({ $count } of { $servers } servers)
verdict-commit-of-old-term = { $server } committed entry { $commit } from term { $old } by counting its copies, although the current term is { $term }. A leader may count copies only for an entry from its current term
verdict-sent-wrong-term = { $server } sent { $to } its { $kind } with term { $term }, although its { -currentTerm } is { $own }
verdict-sent-wrong-last = { $server } sent { -lastLogIndex } { $last_index } and { -lastLogTerm } { $last_term }, although its log { $end }
verdict-sent-without-office = { $server } sent AppendEntries to { $to }, although it is { $role }
verdict-sent-wrong-previous = { $server } sent { $to } { -prevLogIndex } { $prev_index } with { -prevLogTerm } { $prev_term }, although its own log has term { $term } at index { $prev_index }
verdict-sent-missing-previous = { $server } sent { $to } { -prevLogIndex } { $prev_index } with { -prevLogTerm } { $prev_term }, although its log { $end }
verdict-sent-wrong-entries = { $server } sent { $to } entries that differ from the ones after { -prevLogIndex } { $prev_index } in its own log. The entry that { $to } would store at index { $index } is not { $server }'s entry { $index }
verdict-sent-wrong-commit = { $server } sent { $to } { -leaderCommit } { $leader_commit }, although its { -commitIndex } is { $commit }

## Starting and saving

verdict-started-as = { $server } started as { $role }
verdict-started-with-commit = { $server } started with { -commitIndex } { $commit }, although that entry is not committed. A server's { -commitIndex } has to start at 0
verdict-started-with-term = { $server } started with { -currentTerm } { $own }, although its disk has { $saved }
verdict-started-with-vote = { $server } started with a vote for { $own }, although its disk has a vote for { $saved }
verdict-started-with-log = { $server } started with the log { $own }, although its disk has { $saved }
verdict-placeholder = { $server } has a placeholder at the start of its log. Report only real entries, because the first entry in the list is taken to have index 1
verdict-counted-unsaved = { $server } counted its own copy when it committed entry { $commit }, although the log on its disk is only { $saved }
verdict-saved-late = { $server } sent its { $kind } to { $to } before it saved { $unsaved }
verdict-not-saved = { $server } sent its { $kind } to { $to } without having saved { $unsaved }
verdict-unsaved-term = term { $term } (its disk had term { $saved })
verdict-unsaved-vote = its vote for { $vote }
verdict-unsaved-entry = entry { $missing }
verdict-saved-wrong-term = { $server } saved term { $saved }, although its { -currentTerm } is { $own }
verdict-saved-wrong-vote = { $server } overwrote its saved vote for { $old } in term { $term } with a vote for { $vote }
verdict-saved-wrong-log = { $server } saved the log { $saved }, although its log is { $own }

## Stalls, and what only a whole run shows

verdict-no-leader = No server became leader within { $seconds } s, although a majority could communicate. The highest term is { $latest }
verdict-leaders-lost = { $count } leaders in a row had to step down on a healthy network. A leader has to keep sending AppendEntries to every server, at intervals well below the election timeout
verdict-command-not-appended = { $leader } did not append a client's command, although it is the leader
verdict-stall = After { $seconds } s on a healthy network, { $what }
verdict-stall-log = { $server }'s log is still { $log }, while leader { $leader }'s log is { $leaders }
verdict-hint-reply = The leader needs a reply to each AppendEntries
verdict-hint-go-back = { $server } keeps rejecting the requests, so { $leader } has to go further back in its log
verdict-hint-send = { $leader } is not sending the entries that { $server } is missing
verdict-stall-match = leader { $leader }'s { -matchIndex }[{ $peer }] is still { $matched }, although { $peer } has acknowledged entry { $index }. A successful reply acknowledges everything that its `request` carried
verdict-stall-commit = leader { $leader }'s { -commitIndex } is still { $commit }, although entry { $index } is from its current term and is stored on a majority ({ $names })
verdict-stall-follower-commit = { $server }'s { -commitIndex } is still { $commit }, although it has entry { $index } and has received { -leaderCommit } { $told }
verdict-stall-leader-commit = { $leader } has not used { -leaderCommit } to tell { $server } that entry { $index } is committed
verdict-stall-apply = { $server } has applied entries only up to { $applied }, although its { -commitIndex } is { $commit }
verdict-single-server = A cluster of one server does not work. { $what }
verdict-not-covered = None of this stage's tests got your server to { $situation ->
    [Votes] grant a vote
    [Leads] win an election
    [GetsOldVote] be a candidate when a vote from an earlier election arrives
    [SendsHeartbeat] send a heartbeat
    [DeletesConflict] delete a conflicting entry
    [Commits] commit an entry as leader
   *[LeadsAgain] lead a second time without a restart
}, so part of the stage is untested. Do the earlier stages pass?
verdict-violated = { $property } is violated. { $what }
verdict-fixed-timeout = All five servers always time out after exactly { $ms } ms. Choose the election timeout at random from a range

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
    [deposed] your leader is forced to step down
    [singleServer] a cluster of one
    [heartbeats] our leader sends heartbeats
    [oldLeader] a replaced leader sends heartbeats
    [idleLeader] your leader has nothing to do
    [lostEntries] your leader's entries get lost
   *[other] { $scene }
}
verdict-test-drill = a drill
verdict-test-scene = the scene “{ $name }”
verdict-test-storm = storm { $seed }
verdict-earlier-stage = This test is from stage { $stage }, whose rules still apply.

## A program that fails. What it did ($what, $why) is told in English

verdict-no-hello = Before it answered `hello`, the program { $what }
verdict-wrong-hello = The program answered `hello` with `{ $answer }`: { $why }
verdict-program = the program { $what }
verdict-failed = { $has_place ->
    [yes] This happened at { $place }, in the { $handler } handler, when { $input }
   *[no] This happened in the { $handler } handler, when { $input }
}
verdict-not-json = the answer `{ $answer }` is not valid JSON ({ $why })
verdict-stray-output = the program wrote `{ $line }` to standard output, which is reserved for answers. Put any other text in `printed`, or write it to standard error
verdict-never-started = { $server } was never started
verdict-in-handler = In the { $handler } handler, when { $input }, { $what }
verdict-step-limit = the run reached its limit of { $limit } steps. Look for messages that trigger each other endlessly
verdict-flood = { $cause ->
    [rejection] Your leader retries after a rejection that it has already handled
    [success] Your leader keeps answering successful replies with new requests
    [timer] Your timer “{ $name }” fires too often
   *[other] Your servers keep answering { $name } with more messages
}. The run was stopped after { $limit } steps, and { $count } of them { $cause ->
    [rejection] sent a request after a rejection. A rejection can arrive twice or late, and each copy starts another chain of retries. Retry only if the rejected request still corresponds to that peer's { -nextIndex }
    [success] sent a request after a successful reply. Send another request only if the peer still needs entries that you haven't sent
    [timer] were caused by this timer. Timers are set in milliseconds, and a heartbeat about every 50 ms is enough
   *[other] sent such an answer. The step shown here is the first in which { $server } received the same message again
}
verdict-timer-limit = it has more than { $limit } timers running
verdict-invalid-answer = the answer is not valid: { $why }

## Slips in the use of the protocol. Each is a line below a verdict, with its full stop, and need not be its cause

verdict-reply-call = To answer a request, call `{ $call }`. A handler's return value is not sent.
verdict-servers-share = Your servers share data: one of them answers differently when it runs alone with the same inputs. All the servers run in one process, so keep separate variables for each server.
verdict-sender-missing = Your server reads `{ $field }`, but it doesn't set that field to the sender when it sends its own { $kind }. Either send that field too, or read the input's `from`.
verdict-ignored-types = Wavetank did not count messages of type { $types } as requests or replies. It recognises only { $known }.
verdict-ignored-key = Wavetank ignored `{ $key }` in { $place }. Did you mean `{ $meant }`?
verdict-ignored-keys = Wavetank ignored { $keys } in { $place }, where it recognises only { $known }.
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
verdict-differs-hint = Check whether your code reads the real time, uses random numbers that don't come from `seed`, or shares data between servers. To get a random timeout, give the timer a range
verdict-differs-hint-kit = Look for a global variable that the servers share, such as a random generator made outside your class, or for random numbers from the operating system. To get a random timeout, give the timer a range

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
verdict-step-differs = answers differently in a replay, so Wavetank can't tell which lines ran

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
verdict-ticks-cut = [cut: later output from timers that only restart themselves is left out]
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
    [Refusals] Figure 2, steps 1 and 2 of both RPCs
    [TermField] Figure 2, the term field of each message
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
    [TwoLeaders] Two servers can become leader in the same term and overwrite each other's entries.
    [StaleLeader] A leader that has been replaced can keep acting as leader and overwrite newer entries.
    [LostWrite] A write can be lost after it has been confirmed to the client.
    [LogsDiffer] Servers can apply different commands at the same index.
    [NoLeader] The cluster can be left without a leader.
    [LateLeader] A server that has no chance of winning can keep the others from starting an election.
    [Elections] Unnecessary elections force a healthy leader to step down.
    [NoProgress] Clients wait forever.
    [Behind] A follower never catches up.
    [Slow] Entries are sent again unnecessarily.
    [WrongState] The state machine no longer matches the log, so clients get wrong answers.
    [Untested] The server can't be tested further.
    [Unrepeatable] Wavetank can't reproduce a failure or shorten the run that led to it.
    [OffByOne] Every index that Wavetank reads is off by one.
    [ForgottenPromise] If the server crashes after sending but before saving, it forgets what it has promised.
    [WrongWinner] The wrong server can win an election and erase committed entries, or no server wins at all.
    [RefusalIgnored] A request takes effect even though it was rejected.
    [SplitVotes] Candidates keep timing out together and splitting the vote.
    [LateElection] A leader that has been replaced can delay the next election.
    [EarlyApply] Followers apply entries too early or not at all.
    [Miscounted] The leader counts entries that this server does not have.
    [ErasedEntries] A late message erases entries that the leader has already counted, so a write can be lost.
    [AppliedTwice] Entries can be applied twice.
    [WrongCommands] Commands are lost or applied twice.
    [StaleReply] A reply from an earlier term can produce a second leader or cause a write to be lost.
    [BeforeLog] The next AppendEntries refers to an entry before the start of the log.
    [BrokenGuarantee] One of Raft's guarantees is broken.
    [Crash] The server would crash here.
    [Nothing] This does no harm as long as no entry is applied twice.
    [LikeLostMessage] This does no more harm than a lost message.
    [SafeAmongOwnKind] This is safe only if every leader always sends all the remaining entries in its log. With a leader that sends fewer entries, servers can apply different commands at the same index.
    [LaterElection] Each time a candidate that can't win asks for votes, it can delay the next successful election by one timeout.
    [SameRivals] Two servers with nearly the same timeout can split the vote many times in a row.
    [EarlyElection] A follower can time out even though the leader is healthy, which causes an unnecessary election.
    [NoSingleServer] A cluster of one server makes no progress. Larger clusters are not affected.
    [BusyCore] The loop keeps a processor core busy, which can make the course's tests time out.
    [GrowingLog] The log grows without limit.
    [ZeroField] The code that decodes the field sees only its zero value.
    [CourseTest] Raft allows this, but the course's test may fail.
    [Frozen] The server stops responding until it is restarted.
    [Flood] The messages crowd out all other work, so the run can't be finished.
    [NoHarmSeen] This departs from Figure 2, but it did no harm in these runs.
    [Unproven] A mistake in the untested part would go unnoticed.
    [WrongScale] Tests that depend on timing can fail even if the server follows every rule.
   *[other] { $cost }
}
verdict-rule = { $check ->
    [protocol] The program answers each input with one line of JSON in the form that the protocol describes.
    [deterministic] The same inputs must always lead to the same answers.
    [noPlaceholderEntry] The reported log holds only real entries, and the first of them has index 1.
    [termSurvivesCrash] A server saves { -currentTerm } before it sends that term to another server, and it reads the term back after a restart.
    [voteSurvivesCrash] A server saves { -votedFor } before it acts on that vote, and it reads the vote back after a restart.
    [logSurvivesCrash] A server saves entries before it acknowledges them, and it reads them back after a restart.
    [startAsFollower] Every server starts as a follower with a { -commitIndex } of 0, whatever its role was before.
    [replyAfterFsync] A server saves before it sends, because whatever a message promises must already be on disk.
    [leaderCountsSelfWhenDurable] A leader counts its own copy of an entry only after it has saved that copy.
    [adoptHigherTerm] A server that sees a higher term in a request or a reply adopts that term.
    [termNeverFalls] A server's { -currentTerm } never decreases.
    [termOnlyByRule] A server's term changes only when it starts an election or sees a higher term.
    [stepDownOnHigherTerm] A leader or candidate that sees a higher term immediately becomes a follower.
    [refuseStaleVoteRequest] A server denies its vote if the candidate's term is lower than its own.
    [oneVotePerTerm] A server votes for at most one candidate in each term.
    [voteKeptWithinTerm] Once { -votedFor } is set, it keeps its value until the term changes.
    [recordVote] A server's { -votedFor } always names the candidate that it voted for in its current term, if there is one.
    [grantVote] A server grants its vote if the candidate's term is current, the candidate's log is at least as up to date as its own, and it hasn't voted for anyone else.
    [logUpToDate] A server denies its vote if the candidate's log is less up to date than its own.
    [lastTermFirst] To compare two logs, look first at the terms of their last entries. The log with the higher term is more up to date, even if it is shorter.
    [lengthBreaksTies] If the last entries of both logs are from the same term, the candidate's log must be at least as long as the voter's.
    [clearVoteInNewTerm] A server can vote again in each new term, so it clears { -votedFor } when its term increases.
    [sendCurrentTerm] Every request and every reply carries its sender's { -currentTerm }.
    [stopAfterRefusal] Once a server has rejected a request, it skips the remaining steps for that request.
    [startElection] When its election timer runs out, a follower increments its term and becomes a candidate.
    [newElectionOnTimeout] A candidate keeps its election timer running and starts a new election in the next term when the timer runs out.
    [electionTimerRuns] Every server except the leader keeps its election timer running at all times.
    [voteForSelf] A new candidate votes for itself and records that vote in { -votedFor }.
    [askAllServers] A new candidate asks every other server for its vote.
    [describeLastEntry] { -lastLogIndex } and { -lastLogTerm } describe the candidate's last entry. Both are 0 if its log is empty.
    [quorumOfAll] A candidate needs votes from a majority of all the servers in the cluster, not just a majority of those that answer.
    [countOnlyGranted] A reply counts as a vote only if { -voteGranted } is { -true }.
    [countVotesOnce] Each server's vote counts once, however often its reply arrives.
    [leadOnMajority] A candidate becomes leader as soon as it has a majority of the votes, including its own.
    [resetTimerOnGrant] A server resets its election timer when it grants its vote.
    [voteTimerOnlyOnGrant] A follower doesn't reset its election timer when it denies its vote.
    [randomisedTimeouts] Each election timeout is chosen at random so that servers rarely time out together.
    [electLeader] When a majority of the servers can communicate, one of them must soon become leader.
    [refuseStaleAppend] A server rejects an AppendEntries from a lower term without changing its own state.
    [candidateStepsBack] A candidate that hears from the leader for its current term becomes a follower.
    [resetTimerOnAppend] Every AppendEntries from the current leader restarts the election timer, even if the logs don't match.
    [appendTimerOnlyCurrent] An AppendEntries from a lower term doesn't restart the election timer.
    [leaderKeepsOffice] A leader remains leader until it sees a higher term.
    [onlyLeaderSends] Only a leader sends AppendEntries.
    [sendHeartbeats] A leader keeps sending AppendEntries to every server, often enough that no election timer runs out.
    [describePreviousEntry] { -prevLogIndex } and { -prevLogTerm } describe the entry in the leader's log that comes just before the entries being sent.
    [sendOwnEntries] A request carries the entries that directly follow { -prevLogIndex } in the leader's log, without any gaps.
    [sendCommitIndex] In each AppendEntries, { -leaderCommit } is the leader's own { -commitIndex }.
    [prevLogIndex] A follower rejects the request if its log ends before { -prevLogIndex }.
    [prevLogTerm] A follower rejects the request if the term of its entry at { -prevLogIndex } differs from { -prevLogTerm }.
    [heartbeatChecked] A follower checks an empty AppendEntries against its log, just as it checks one that carries entries.
    [acceptMatchingEntries] If the term is current and the previous entry matches, a follower accepts the request and acknowledges it.
    [appendOnlyNew] A follower doesn't append entries that are already in its log.
    [deleteConflicts] A follower must delete an entry if a new entry has the same index but a different term.
    [appendNewEntries] After a follower accepts a request, every entry in that request is in its log at the right index.
    [truncateOnlyOnConflict] A follower deletes entries only if there is a conflict, which means that a new entry has the same index as an existing entry but a different term.
    [newTailReplacesSuffix] When a follower deletes a conflicting entry, it also deletes all the entries after it.
    [commitUpToLeaderCommit] A follower never raises { -commitIndex } beyond what a leader has told it in { -leaderCommit }.
    [commitUpToLastNew] A follower never raises { -commitIndex } beyond the end of the request, which is { -prevLogIndex } plus the number of entries.
    [commitNeverFalls] While a server is running, its { -commitIndex } never decreases.
    [followLeaderCommit] A follower that accepts a request raises { -commitIndex } to { -leaderCommit } or to the index where the request ends, whichever is lower.
    [onlyLeaderAppends] A server that is not the leader ignores commands, so its log changes only through AppendEntries.
    [leaderAppendOnly] A leader only appends to its log and never changes or deletes existing entries.
    [appendCommand] A leader appends each client command to its log once, in an entry that has its current term.
    [resetMatchIndex] A new leader doesn't know what is in the other servers' logs, so every { -matchIndex } starts at 0.
    [creditTheSender] A reply changes { -nextIndex } and { -matchIndex } only for the server that sent it.
    [matchFromRequest] A leader raises { -matchIndex } only to the end of a request that the follower accepted, which is { -prevLogIndex } plus the number of entries.
    [dropStaleReplies] A reply counts only if it answers a request that the server made in its current term and role.
    [nextIndexAtLeastOne] A leader lowers { -nextIndex } after a rejection, but never below 1.
    [backOffOnlyOnMismatch] A leader lowers { -nextIndex } only when a follower rejects a request because their logs don't match.
    [commitAfterQuorum] A leader commits an entry only when it knows that a majority of the servers have stored it.
    [commitOnlyCurrentTerm] A leader commits an entry by counting its copies only if the entry is from its current term. Doing so also commits all earlier entries.
    [applyOnlyCommitted] An entry is applied only after { -commitIndex } has reached it.
    [applyOnce] A server applies each entry only once, unless it restarts.
    [applyInOrder] A server applies entries in log order, starting at index 1, without skipping any command.
    [raiseMatchIndex] When a follower accepts entries, the leader raises its { -matchIndex } and { -nextIndex } for that follower.
    [retryAfterMismatch] When a follower's log doesn't match, the leader lowers { -nextIndex } and tries again from there.
    [sendNewEntries] A leader keeps sending entries to each follower, starting at that follower's { -nextIndex }, until the follower has them all.
    [commitOnMajority] Once a majority of the servers have an entry from the leader's current term, the leader raises { -commitIndex } to that entry's index.
    [applyCommitted] Every server applies all entries up to its { -commitIndex }.
    [property] Raft's guarantees must hold at every moment, no matter which servers crash or which messages are lost.
    [handlerFails] A handler must finish without an error, even for a late, repeated or unexpected message.
    [commitFallsByMin] The min() in Figure 2 may lower { -commitIndex } when a request ends at a lower index, but it is safer to keep the higher value.
    [matchIndexFalls] Within a term, { -matchIndex } should never decrease, even when an older reply arrives late.
    [backOffOnOldRefusal] When a follower rejects a request from an earlier term, the rejection says nothing about its log, so { -nextIndex } doesn't have to change.
    [raiseNextIndex] When a follower accepts entries, the leader moves that follower's { -nextIndex } past them.
    [heartbeatOnElection] A new leader immediately sends a heartbeat to every other server.
    [heartbeatInterval] The interval between heartbeats is shorter than the shortest election timeout.
    [singleServer] A single server is a majority by itself, so it elects itself and commits entries without waiting for a reply.
    [deadlock] No goroutine may wait forever for a lock.
    [endlessMessages] A server should not retry a request immediately unless the reply has changed what the server needs to send.
    [restoreSnapshot] A snapshot that a server applies must hold the state at that snapshot's index.
    [startResult] Start reports whether the server is the leader, what its current term is, and at which index the command will be applied.
    [saveSnapshot] The saved snapshot covers everything before the saved log.
    [sendOwnSnapshot] InstallSnapshot carries the state at its lastIncludedIndex.
    [snapshotOnlyIfNewer] A server replaces its snapshot only with a newer one.
    [snapshotKeepsSuffix] Entries that follow a snapshot's last entry are kept.
    [discardConflictingLog] A log that conflicts with a snapshot is discarded.
    [snapshotKeepsLastEntry] A server remembers the index and term of its snapshot's last entry.
    [trimLog] A snapshot replaces the entries that it covers.
    [lowerCaseField] A field that is sent or saved begins with a capital letter.
    [slowElection] A leader is elected within a few seconds.
    [manyRpcs] An idle leader sends about ten heartbeats a second.
    [noOpEntry] In the lab, the log holds only commands that were passed to Start.
    [slowBacktracking] A leader skips a whole term of conflicting entries in one step.
    [busyLoop] A loop that waits has to sleep or block.
    [timeoutInRange] The election timeout is between 50 and 5000 milliseconds.
    [coverage] A stage passes only if its tests managed to put the server in every situation that the tests need to check.
   *[other] { $check }
}
