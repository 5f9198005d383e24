# What only the judge of Go lab solutions says (crates/guest/src/go_lab). The rest is in verdicts.ftl.
#
# A verdict has no full stop at its end: the code adds it.

## The lab's interface

lab-command = { $is_known ->
    [yes] command { $number }
   *[no] a value that Start never got
}
lab-commands-differ = State Machine Safety is violated. At { $at }, { $server } applies { $command } at index { $index }, where { $is_same ->
    [yes] it had
   *[no] { $by } has
} applied { $first }
lab-applied-out-of-order = At { $at }, { $server } applies index { $index }, but the next index is { $next }{ $is_first ->
    [yes] : it has restarted, and the service has neither a snapshot nor any command
   *[no] {""}
}
lab-applied-again = At { $at }, { $server } applies index { $index } again. It has already applied everything up to index { $last }
lab-applied-after-snapshot = At { $at }, { $server } applies index { $index }, although the service has already received a snapshot up to index { $snapshot }
lab-snapshot-applied-late = At { $at }, { $server } applies a snapshot up to index { $index }, although it has already applied index { $last }. That moves the service back
lab-snapshot-foreign = At { $at }, { $server } applies a snapshot for index { $index } whose bytes no call of Snapshot has given
lab-snapshot-mislabelled = At { $at }, { $server } applies a snapshot with SnapshotIndex { $index }, but its bytes are the state at index { $real }
lab-start-denies = { $server } returns false from Start({ $command }), although GetState says that it leads term { $term }
lab-start-wrong-term = { $server } returns term { $returned } from Start({ $command }), although GetState says that it leads term { $term }
lab-start-wrong-index = { $server } has returned { $is_leader ->
    [yes] index { $returned }
   *[no] false
} from Start({ $command }), but that command is applied at index { $index }
lab-log-not-trimmed = { $server } never trims its log. Snapshot has been called up to index { $index }, yet its saved state has only grown, to { $bytes } bytes. The course's tests allow { $most }

## Snapshots

lab-saves-no-snapshot = At { $at }, { $server } saves { $is_empty ->
    [yes] an empty snapshot
   *[no] bytes that no call of Snapshot has given
}, in place of its snapshot up to index { $before }. { $is_first ->
    [yes] This is its first save since it restarted. Make has to read the snapshot back, and each save has to pass it on
   *[no] Each save has to pass the current snapshot on
}
lab-saves-older-snapshot = At { $at }, { $server } saves a snapshot up to index { $index }, in place of its newer one up to index { $before }
lab-saves-log-without-snapshot = { $server } has saved a log that begins after index { $index }, with { $is_empty ->
    [yes] no snapshot
   *[no] a snapshot only up to index { $saved }
}
lab-saves-log-without-index = { $server } has trimmed its log up to index { $index }, but after a restart it would take the log to begin after index { $restored }. That index has to be saved, and read back
lab-snapshot-goes-back = { $server } replaces its snapshot up to index { $before } by an older one, up to index { $index }
lab-snapshot-drops-suffix = { $server } trims its log up to index { $index } and loses { $is_one ->
    [yes] entry { $first }
   *[no] entries { $first } to { $last }
}. Its entry { $index } has the snapshot's term { $term }, so it has to keep all that follow
lab-snapshot-keeps-conflict = { $server } installs a snapshot that ends at index { $index } in term { $term }, and keeps the entries after it. Its own entry { $index } has term { $own }, so it has to discard its whole log
lab-sends-other-snapshot = At { $at }, { $server } sends a snapshot with lastIncludedIndex { $index }, but its bytes are { $content ->
    [empty] empty
   *[other] the state at index { $real }
}
lab-forgets-snapshot = At { $at }, { $server } asks for votes with lastLogIndex { $index }, but its log ends at index { $last }. It does not count the { $snapshot } entries in its snapshot
lab-snapshot-wrong-term = At { $at }, { $server } sends { $method } with term { $term } for index { $index }, the last entry in its snapshot. That entry has term { $real }, which the server has to remember, also after a restart
lab-hint-snapshot = Its snapshot ends at index { $snapshot } in term { $term }, and the number of entries after it is { $rest }

## Other failures

lab-unsaved-win = { $server } became leader of term { $term } without having saved its vote for itself
lab-lost-in-restart = { $server } would lose its { $field } in a restart. It was { $value } at the save at { $at }, but Make gives back { $restored } from that save. Check that the save includes it, that Make reads it back, and that Make does not overwrite it afterwards
lab-votes-twice = { $server } votes for { $is_second_own ->
    [yes] itself
   *[no] { $second }
} in term { $term }, although it voted for { $is_first_own ->
    [yes] itself
   *[no] { $first }
} in the same term at { $ms } ms
lab-hint-restarted = It restarted in between. Check that it saves its term and its vote after it sets them, and that Make gives both back
lab-hint-not-restarted = It did not restart in between. Check where it sets, clears and tests its vote
lab-hint-saved = It last saved at { $at }
lab-hint-saved-value = When it last saved, at { $at }, its { $field } was { $value }
lab-hint-never-saved = It has saved nothing since it started
lab-stall = { $server } has not applied command { $command } or a later one within { $seconds } s on a healthy network. The leader is { $leader }, and the last index that { $server } applied is { $last }
lab-deadlock = { $server } has been deadlocked since { $ms } ms
lab-step-fails = { $server } { $is_panic ->
    [yes] panics
   *[no] can't be tested further
}
lab-init-fails = The package fails as it is initialised
lab-endless-messages = The servers send messages without end: the run has taken { $steps } { $steps ->
    [one] step
   *[other] steps
}
lab-flood = Requests from { $caller } to { $callee } repeat without end: { $count } within { $ms } ms. It keeps sending { $request } at { $at }, and gets { $has_reply ->
    [yes] { $reply }. Check what it does with that reply, and whether it waits before it sends again
   *[no] no reply. Check whether it waits before it sends again
}
lab-not-repeated = The same storm went another way the second time. The solution may read files, addresses or other things from outside. The first time: { $first }

## Notes

lab-busy-loop = The loop at { $at } spins without sleeping or blocking
lab-lower-case = The field { $field } begins in lower case, so it is neither sent nor saved
lab-slow-election = The first election takes { $ms } ms. TestInitialElection waits about { $most } ms
lab-many-rpcs = Three idle servers make { $count } RPCs in a second. TestCount allows { $most }
lab-no-op = The first command gets index { $index }, as it does after a no-op. TestBasicAgree expects index 1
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
    [yes] leads term { $term }
   *[no] is in term { $term }, and does not lead
}
lab-step-fields = { $is_whole ->
    [yes] has
   *[no] now has
} { $fields }
lab-prints-cut = [cut: { $bytes } more bytes]

## Why steps can't be judged. Each follows "because"

lab-obstacle-silent = it sends no RPCs yet
lab-obstacle-calm = it fails before its snapshots show how it stores them
lab-obstacle-field = no field of it fits { $field }. { $advice }
lab-obstacle-rpc-field = no field of its { $method } fits { $field }. { $advice }
lab-obstacle-own-rpc = its { $method } is none of the paper's RPCs
lab-obstacle-lock = it holds its lock while it waits
lab-obstacle-late-reply = a handler waits before it replies
lab-obstacle-negative-term = its terms begin below 0
lab-obstacle-term = GetState's term is not that of the field. Name the field with --field currentTerm=PATH
lab-obstacle-applied = its { $field } does not fit what it applies. Name the field with --field { $field }=PATH

## Fields that can't be read

lab-field-advice = Use --field { $field }=PATH to name { $wanted }
lab-field-refused = --field { $field }={ $path } is refused, since it does not name { $wanted }
lab-field-type = { $kind ->
    [flag] an exported bool in the reply. A status code can't be read, but you can add a bool beside it
    [log] a slice or map of entries that have a term and a command
    [numbers] a slice or map of integers
   *[number] an integer
}
lab-unchecked = The rules that need { $fields ->
    [MatchIndex] matchIndex
    [Votes] votedFor or voteGranted
    [LastEntry] lastLogIndex or lastLogTerm
   *[Replication] commitIndex or the fields of AppendEntries
} are not checked. A calm run shows either a bug, or a field that does not mean what it does in Figure 2: { $finding }.
