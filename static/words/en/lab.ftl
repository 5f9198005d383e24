# What only the judge of Go lab solutions says (crates/guest/src/go_lab). The rest is in verdicts.ftl.
#
# A verdict has no full stop at its end: the code adds it.

## The lab's interface

lab-command = { $is_known ->
    [yes] command { $number }
   *[no] a value that was never passed to Start
}
lab-commands-differ = State Machine Safety is violated. At { $at }, { $server } applies { $command } at index { $index }, where { $is_same ->
    [yes] it had
   *[no] { $by } has
} applied { $first }
lab-applied-out-of-order = At { $at }, { $server } applies index { $index }, but the next index should be { $next }{ $is_first ->
    [yes] : the server has restarted, and the service hasn't received a snapshot or any commands since then
   *[no] {""}
}
lab-applied-again = At { $at }, { $server } applies index { $index } again. It has already applied everything up to index { $last }
lab-applied-after-snapshot = At { $at }, { $server } applies index { $index }, although the service has already received a snapshot up to index { $snapshot }
lab-snapshot-applied-late = At { $at }, { $server } applies a snapshot up to index { $index }, although it has already applied index { $last }. That rolls the service back to an earlier state
lab-snapshot-foreign = At { $at }, { $server } applies a snapshot for index { $index } whose bytes were never passed to Snapshot
lab-snapshot-mislabelled = At { $at }, { $server } applies a snapshot with SnapshotIndex { $index }, but the snapshot's bytes hold the state at index { $real }
lab-start-denies = { $server } returns false from Start({ $command }), although GetState says that it is the leader for term { $term }
lab-start-wrong-term = { $server } returns term { $returned } from Start({ $command }), although GetState says that it is the leader for term { $term }
lab-start-wrong-index = { $server } returned { $is_leader ->
    [yes] index { $returned }
   *[no] false
} from Start({ $command }), but that command is applied at index { $index }
lab-log-not-trimmed = { $server } never trims its log. The service has called Snapshot for indexes up to { $index }, but the saved state has kept growing and has reached { $bytes } bytes. The course's tests allow { $most } bytes

## Snapshots

lab-saves-no-snapshot = At { $at }, { $server } saves { $is_empty ->
    [yes] an empty snapshot
   *[no] bytes that were never passed to Snapshot
} in place of its snapshot up to index { $before }. { $is_first ->
    [yes] This is its first save since it restarted. Make has to read the snapshot back, and every save has to include it
   *[no] Every save has to include the current snapshot
}
lab-saves-older-snapshot = At { $at }, { $server } saves a snapshot up to index { $index } in place of its newer snapshot up to index { $before }
lab-saves-log-without-snapshot = { $server } has saved a log that begins after index { $index }, with { $is_empty ->
    [yes] no snapshot
   *[no] a snapshot only up to index { $saved }
}
lab-saves-log-without-index = { $server } has trimmed its log up to index { $index }, but after a restart it would assume that the log begins after index { $restored }. It has to save the snapshot's index and read it back
lab-snapshot-goes-back = { $server } replaces its snapshot up to index { $before } with an older snapshot up to index { $index }
lab-snapshot-drops-suffix = { $server } trims its log up to index { $index } and loses { $is_one ->
    [yes] entry { $first }
   *[no] entries { $first } to { $last }
}. Its entry { $index } matches the snapshot's term ({ $term }), so it has to keep all the entries that follow
lab-snapshot-keeps-conflict = { $server } installs a snapshot that ends at index { $index } in term { $term } but keeps the entries after that index. Its own entry { $index } is from term { $own }, so it has to discard its whole log
lab-sends-other-snapshot = At { $at }, { $server } sends a snapshot with lastIncludedIndex { $index }, but the snapshot { $content ->
    [empty] is empty
   *[other] holds the state at index { $real }
}
lab-forgets-snapshot = At { $at }, { $server } asks for votes with lastLogIndex { $index }, but its log ends at index { $last }. It does not count the { $snapshot } entries in its snapshot
lab-snapshot-wrong-term = At { $at }, { $server } sends { $method } with term { $term } for index { $index }, which is the last entry in its snapshot. That entry is from term { $real }, and the server has to remember this term even after a restart
lab-hint-snapshot = Its snapshot ends at index { $snapshot } in term { $term }, and the number of entries after it is { $rest }

## Other failures

lab-unsaved-win = { $server } became the leader for term { $term } without having saved its vote for itself
lab-lost-in-restart = { $server } would lose its { $field } in a restart. The value was { $value } when the server saved at { $at }, but Make restores { $restored } from that save. Check that the save includes the field, that Make reads it back, and that Make does not overwrite it afterwards
lab-votes-twice = { $server } votes for { $is_second_own ->
    [yes] itself
   *[no] { $second }
} in term { $term }, although it voted for { $is_first_own ->
    [yes] itself
   *[no] { $first }
} in the same term at { $ms } ms
lab-hint-restarted = It restarted in between. Check that it saves its term and its vote after it sets them, and that Make restores both
lab-hint-not-restarted = It did not restart in between. Check the places where your code sets, clears and tests the vote
lab-hint-saved = It last saved at { $at }
lab-hint-saved-value = When it last saved, at { $at }, its { $field } was { $value }
lab-hint-never-saved = It hasn't saved anything since it started
lab-stall = { $server } has not applied command { $command } or a later one within { $seconds } s on a healthy network. The leader is { $leader }, and the last index that { $server } applied is { $last }
lab-deadlock = { $server } has been deadlocked since { $ms } ms
lab-step-fails = { $server } { $is_panic ->
    [yes] panics
   *[no] can't be tested further
}
lab-init-fails = The package fails during initialisation
lab-endless-messages = The servers never stop sending messages: the run has taken { $steps } { $steps ->
    [one] step
   *[other] steps
}
lab-flood = Requests from { $caller } to { $callee } repeat endlessly ({ $count } within { $ms } ms). The sender keeps sending { $request } at { $at } and gets { $has_reply ->
    [yes] { $reply }. Check what it does with that reply, and whether it waits before it sends again
   *[no] no reply. Check whether it waits before it sends again
}
lab-not-repeated = The same storm gave a different result when it was run again. The solution may depend on files, addresses or something else outside the simulation. This was the first result: { $first }

## Notes

lab-busy-loop = The loop at { $at } spins without sleeping or blocking
lab-lower-case = The field { $field } begins with a lower-case letter, so it is neither sent nor saved
lab-slow-election = The first election takes { $ms } ms. TestInitialElection waits about { $most } ms
lab-many-rpcs = Three idle servers make { $count } RPCs in a second. TestCount allows { $most }
lab-no-op = The first command gets index { $index }, which happens when the leader appends a no-op first. TestBasicAgree expects index 1
lab-slow-backtracking = A leader needs { $count } tries to find where { $entries } conflicting entries begin. TestFigure8Unreliable and TestBackup may run out of time

## Around a verdict

lab-test-calm = a run without faults
lab-at = At { $ms } ms: { $sentence }
lab-page-legend = { $sentence } S1 is your server 0.
lab-also = Also in this run, at { $ms } ms: { $sentence } ({ $source })
lab-final-fields = At the end, { $server } has { $fields }.
lab-panic-old-snapshot = The service has just called Snapshot({ $index }), although { $server } already has a snapshot up to index { $saved }. That happens when InstallSnapshot arrives while the service is busy.
lab-panic-after-restart = { $server } has restarted with a snapshot up to index { $snapshot }, but its { $field } is only { $value }.

## Steps. What a server does stands alone in a list, or follows "it"

lab-input-wake = { $server } wakes up
lab-input-command = { $server } gets Start({ $command })
lab-step-returns = returns { $results } from Start({ $command })
lab-step-calls = sends { $message } to { $to } at { $at }
lab-step-applies = applies { $is_one ->
    [yes] index { $index }
   *[no] indexes { $index } to { $last }
} at { $at }
lab-step-applies-snapshot = applies a snapshot up to index { $index } at { $at }
lab-step-starts-with-snapshot = has a saved snapshot up to index { $index }, which the service reads
lab-step-snapshot-call = gets Snapshot({ $index }) from the service
lab-step-cond-install = returns { $result } from CondInstallSnapshot for index { $index }
lab-step-service-pauses = has a busy service, which reads nothing from applyCh for up to { $ms } ms
lab-step-saves = saves at { $at }{ $has_snapshot ->
    [yes] , with a snapshot up to index { $snapshot }
   *[no] {""}
}
lab-step-restores = would restart with { $field } { $restored }, not { $value }
lab-step-role = { $is_leader ->
    [yes] is the leader for term { $term }
   *[no] is in term { $term } and is not the leader
}
lab-step-fields = { $is_whole ->
    [yes] has
   *[no] now has
} { $fields }
lab-prints-cut = [cut: { $bytes } more bytes]

## Why steps can't be judged. Each follows "because"

lab-obstacle-silent = it doesn't send any RPCs yet
lab-obstacle-calm = it fails before Wavetank can work out how it stores snapshots
lab-obstacle-field = none of its fields matches { $field }. { $advice }
lab-obstacle-rpc-field = none of the fields in its { $method } matches { $field }. { $advice }
lab-obstacle-own-rpc = its { $method } is not one of the paper's RPCs
lab-obstacle-lock = it holds its lock while it waits
lab-obstacle-late-reply = a handler waits before it replies
lab-obstacle-negative-term = its terms begin below 0
lab-obstacle-term = GetState's term differs from the field that Wavetank reads as currentTerm. Name the right field with --field currentTerm=PATH
lab-obstacle-applied = its { $field } is inconsistent with the entries that it applies. Name the right field with --field { $field }=PATH

## Fields that can't be read

lab-field-advice = Use --field { $field }=PATH to name { $wanted }
lab-field-refused = --field { $field }={ $path } is refused because it does not name { $wanted }
lab-field-type = { $kind ->
    [flag] an exported bool in the reply. Wavetank can't read a status code, but you can add a bool beside it
    [log] a slice or map of entries that have a term and a command
    [numbers] a slice or map of integers
   *[number] an integer
}
lab-unchecked = The rules that need { $fields ->
    [MatchIndex] matchIndex
    [Votes] votedFor or voteGranted
    [LastEntry] lastLogIndex or lastLogTerm
   *[Replication] commitIndex or the fields of AppendEntries
} are not checked. Either there is a bug, or a field doesn't have the same meaning as in Figure 2. A run without faults gave this result: { $finding }.
