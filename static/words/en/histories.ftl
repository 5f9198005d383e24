# Histories of other systems, read from files. Without a full stop at the end, the caller adds it.
history-is-none = this is not a history but { $kind }. { $instead }
history-in-line = line { $line }: { $why }
history-in-operation = operation { $number }: { $why }
history-no-operations = the file has no client operations, or only failed ones, so there is nothing to check
history-no-time = ‘{ $field }’ is not a time; use whole microseconds, seconds with a fraction, or a date such as 2026-03-09T09:00:01.5Z
history-key-unclear = the operations have no ‘key’, but the field { $field } may be their key. If it is, rename it to ‘key’. If all operations are on one register, remove that field or give them all the same ‘key’
history-edn-end = the file ends in the middle of a value
history-edn-deep = values are nested more than { $most } levels deep
history-edn-bracket = unexpected ‘{ $bracket }’; check the brackets before it
history-edn-escape = ‘\u{ $digits }’ is not an escape with four hexadecimal digits
history-jepsen-event = an event needs :process, :type and :f
history-jepsen-kind = ‘{ $kind }’ is not a type of event; use :invoke, :ok, :fail or :info
history-not-invoked = process { $process } completes an operation that it never invoked. Is the beginning of the file missing?
history-mixed-keys = the invocations include a key or a version, but this value doesn't
history-write-changes = this write completes with a different value from the one it was invoked with. Keys and versions are read as [key value] and [version value], with nil as the version in invocations
history-cas-values = cas needs two values, [expected new], and the second cannot be nil
history-unknown-operation = ‘{ $name }’ is not an operation that can be checked, or not in this form. Only registers and key-value stores are supported: read, write, cas, get, put, append (with a value) and delete
history-unknown-number = ‘Op { $number }’ is not an operation that can be checked. Only the key-value store of MIT's course is supported: 0 (get), 1 (put) and 2 (append)
history-unknown-description = ‘{ $name }’ is not an operation that can be checked, or not in this form. Only the models of MIT's course and of Porcupine's own tests are supported: get('x') -> 'a', put('x', 'a'), append('x', 'a'), read() -> 1, write(1) and cas(1, 2) -> ok
history-page-cut = this Porcupine page has no data. Was it cut off?
history-page-without = { $notes ->
    [0] this Porcupine page has no client operations, so there is nothing to check
    [one] this Porcupine page has no client operations, only one annotation, so there is nothing to check
   *[other] this Porcupine page has no client operations, only { $notes } annotations, so there is nothing to check; `wavetank open` shows them
}
history-returns-before = operation { $number } returns before it is called

# Names of clients and of what a key holds, as they appear in sentences about operations.
history-process = process { $process }
history-client = client { $client }
history-version = version { $version }
history-version-value = { $value } (version { $version })

# Remarks on how a history was read.
history-failed = { $count ->
    [one] One operation failed and was left out, since it never took effect.
   *[other] { $count } operations failed and were left out, since they never took effect.
}
history-failed-write-read = The value { $value } was read, but every write with that value was reported as failed (see event { $event } of the file).
history-no-times = The file has no timestamps that can be read, so the times shown are event numbers.
history-open-line = The last line has no line end, so it may be cut off.
history-initial = Every key was assumed to start with the value { $value }.
history-assumed-empty = Every key was assumed to be empty at the start.
history-no-key = Operations without a ‘key’ were treated as operations on one register, ‘{ $register }’, and these fields were ignored: { $fields }. If one of them is the key, rename it to ‘key’.
history-pairs-are-values = Not every invocation is a pair, so pairs were read as the values of one register, not as keys with values.
history-versioned = { $unchecked ->
    [0] Values were read as [version value], and writes had to follow the order of their versions.
   *[other] Values were read as [version value]. If a write to a key never completed, only that key's values were checked, not its versions (keys affected: { $unchecked }).
}
history-overlap = Warning: { $overlap }. The operations were judged by their times.
history-seconds = Times such as 20.0 or "20" have no unit, so they were read as seconds. If you meant microseconds, write all times as whole numbers without quotes.
history-jepsen-seconds = Times such as 20.0 have no unit, so they were read as seconds. If you meant nanoseconds, write them as whole numbers.
history-times-converted = Times are shown in µs, counted from the earliest time. A return and a call at the same time count as overlapping.

# A history on the page.
history-title = { $count ->
    [one] Client history
   *[other] Client histories
}
history-not-checked = Could not be checked
history-reading = Reading …
history-judging = Checked { $judged } of { $keys } { $keys ->
    [one] key
   *[other] keys
} in { $steps } { $steps ->
    [one] step
   *[other] steps
} …
history-progress = Progress of the check
history-operations = { $count ->
    [one] The check was run on one operation.
   *[other] The check was run on { $count } operations.
}
history-undecided = { $megabytes } MB of memory was not enough for a verdict. The command line can use more: wavetank check-history --memory 4GB.
history-picture = The operations of each client over time
history-save = Save picture
history-initial-field = Initial value of every key
history-again = Check again

# The picture of a history.
history-picture-title = { $verdict ->
    [yes] Linearizable: this order explains all results
    [no] Not linearizable
   *[other] Undecided: these are the longest valid orders found
}
history-picture-part = The picture shows { $shown } of { $all } operations.
history-picture-nobody = unknown
history-picture-signs = Dots: an order in which the operations take effect. Open-ended: never answered. Red: no order explains this answer.

# Runs for other programs: what they are called there, and what their formats cannot say.
format-keys-left-out = Left out: { $keys }. A key is left out if the format cannot express one of its operations.
format-etcd-note = A Wavetank run. Its clock starts at 1000000000 s. PreVote, TimeoutNow and ReadIndex are not traced.
format-itf-note = All variables of raft.tla except messages, elections, allLogs and voterLog. nextIndex and matchIndex are meaningful only for leaders.
format-noop = no-op
format-tla-paper = raft.tla covers only Figure 2 of the paper, and this run is not restricted to it. Start a run with the ‘paper’ option and export it.
format-tla-start = raft.tla begins with empty logs, but this run begins with a given state. Export a run that begins empty.
format-request = { $op }
format-response = { $output }
format-not-leader = not the leader
format-erased = replaced by another entry
format-message = { $kind ->
    [requestVote] RequestVote, term { $detail }
    [vote] vote, term { $detail }
    [noVote] no vote, term { $detail }
    [preVote] PreVote for term { $detail }
    [wouldVote] would vote in term { $detail }
    [wouldNotVote] would not vote in term { $detail }
    [heartbeat] heartbeat, term { $detail }
    [append] AppendEntries { $detail }
    [matches] log matches up to { $detail }
    [stale] rejected, term is { $detail }
    [mismatch] no match at { $detail }
    [snapshot] InstallSnapshot up to { $detail }
    [more] needs next chunk of the snapshot up to { $detail }
    [timeoutNow] TimeoutNow, term { $detail }
    [readIndex] ReadIndex, term { $detail }
    [other] other message
   *[readIndexReply] ReadIndex reply, term { $detail }
}
format-role = { $role ->
    [leader] leader, term { $term }
    [candidate] candidate, term { $term }
    [preCandidate] pre-candidate, term { $term }
    [follower] follower, term { $term }
    [paused] paused, term { $term }
   *[down] crashed, term { $term }
}
format-commit = commitIndex { $index }
format-sequence-more = { $count ->
    [one] One earlier line is left out.
   *[other] { $count } earlier lines are left out.
}
