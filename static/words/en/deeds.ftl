# What people and schedules do, and what it is called when they ask for it; what clients do.

# Each deed has a variant that tells it ("done"), one for a schedule where schedules do it, and a name to ask for it by, which
# follows "Cannot". None says "you": lessons, examples and recordings act too.
deed-crash = { $by ->
    [done] { $server } crashes
    [schedule] A schedule crashes { $server }
   *[ask] crash { $server }
}
deed-restart = { $by ->
    [done] { $server } restarts
    [schedule] A schedule restarts { $server }
   *[ask] restart { $server }
}
deed-pause = { $by ->
    [done] { $server } is paused
    [schedule] A schedule pauses { $server }
   *[ask] pause { $server }
}
deed-resume = { $by ->
    [done] { $server } resumes
    [schedule] A schedule resumes { $server }
   *[ask] resume { $server }
}
deed-cut = { $by ->
    [done] The link from { $from } to { $to } is cut
    [schedule] A schedule cuts the link from { $from } to { $to }
   *[ask] cut the link from { $from } to { $to }
}
deed-restore = { $by ->
    [done] The link from { $from } to { $to } works again
    [schedule] A schedule restores the link from { $from } to { $to }
   *[ask] restore the link from { $from } to { $to }
}
deed-partition = { $by ->
    [done] The network splits into { $groups }
    [schedule] A schedule partitions the network into { $groups }
   *[ask] partition the network into { $groups }
}
deed-heal = { $by ->
    [done] The network heals: all links work again
    [schedule] A schedule restores all links
   *[ask] restore all links
}
deed-link-preset = { $by ->
    [done] Links are cut in the pattern ‘{ $preset }’
    [schedule] A schedule cuts links in the pattern ‘{ $preset }’
   *[ask] cut links in the pattern ‘{ $preset }’
}
deed-transfer = { $by ->
    [done] A leadership transfer to { $to } begins
    [schedule] A schedule requests a leadership transfer to { $to }
   *[ask] transfer leadership to { $to }
}
deed-stall-disk = { $by ->
    [done] { $server }'s disk stalls for { $time }
    [schedule] A schedule stalls { $server }'s disk for { $time }
   *[ask] stall { $server }'s disk for { $time }
}
deed-fire = { $by ->
    [done] { $server }'s { $timer } timer is fired early
   *[ask] fire { $server }'s { $timer } timer
}
deed-timer = { $timer ->
    [election] election
    [heartbeat] heartbeat
    [quorum] quorum
    [custom] own
    [stickiness] stickiness
    [lease] lease
    [transfer] transfer
   *[catchUp] catch-up
}
deed-step-down = { $by ->
    [done] { $server } is forced to step down
   *[ask] make { $server } step down
}
deed-send = { $by ->
    [done] { $from } sends its next request to { $to }
   *[ask] make { $from } send its next request to { $to }
}
deed-send-heartbeat = { $by ->
    [done] { $from } sends a heartbeat to { $to }
   *[ask] make { $from } send a heartbeat to { $to }
}
deed-drop = { $by ->
    [done] A message from { $from } to { $to } is dropped
   *[ask] drop a message from { $from } to { $to }
}
deed-deliver = { $by ->
    [done] A message from { $from } to { $to } is delivered
   *[ask] deliver a message from { $from } to { $to }
}
deed-hold = { $by ->
    [done] A message from { $from } to { $to } is held back
   *[ask] hold back a message from { $from } to { $to }
}
deed-release = { $by ->
    [done] A message from { $from } to { $to } is released
   *[ask] release a message from { $from } to { $to }
}
deed-duplicate = { $by ->
    [done] A message from { $from } to { $to } is duplicated
   *[ask] duplicate a message from { $from } to { $to }
}
deed-client-retries = { $client } is forced to time out
deed-set-link = { $by ->
    [done] Messages from { $from } to { $to } now take { $latency }
   *[ask] make messages from { $from } to { $to } take { $latency }
}{ $loses ->
    [yes] , with { $loss }% loss
   *[no] {""}
}
deed-set-links = { $by ->
    [done] By default, messages now take { $latency }
   *[ask] make messages take { $latency } by default
}{ $loses ->
    [yes] , with { $loss }% loss
   *[no] , without loss
}
deed-mislead = { $by ->
    [done] { $leader }'s nextIndex for { $follower } is set to { $next }
   *[ask] set { $leader }'s nextIndex for { $follower } to { $next }
}
deed-options = { $by ->
    [done] The options change
   *[ask] change the options
}
deed-options-set = The options change so that { $options }
deed-option-value = ‘{ $option }’ is { $value }
deed-rules-on = { $by ->
    [done] All rules are on again
   *[ask] turn all rules on
}
deed-rules = { $by ->
    [done] Rules that are now off: { $rules }
   *[ask] run with only { $rules } turned off
}
deed-manual = { $by ->
    [done] Manual mode is on. Nothing happens until a timer is fired or a message is delivered
   *[ask] switch to manual mode
}
deed-automatic = { $by ->
    [done] Manual mode is off. Time is running again
   *[ask] leave manual mode
}
deed-propose = { $by ->
    [done] { $server } appends { $command } to its log
   *[ask] append { $command } directly to { $server }'s log
}
deed-some-command = a command
deed-submit = send the { $request }
deed-boot = { $by ->
    [done] { $server } starts
   *[ask] start { $server }
}
deed-snapshot = { $by ->
    [done] { $server } takes a snapshot
   *[ask] make { $server } take a snapshot
}
deed-tear = { $by ->
    [done] { $server } crashes in the middle of a write
   *[ask] crash { $server } in the middle of a write
}
deed-wipe = { $by ->
    [done] { $server }'s disk is wiped
   *[ask] wipe { $server }'s disk
}
deed-clock = { $by ->
    [done] { $server }'s clock now runs { $speed }
   *[ask] make { $server }'s clock run { $speed }
}
deed-speed = { $speed ->
    [fast] { $percent }% fast
    [slow] { $percent }% slow
   *[right] at normal speed
}
deed-disk = { $by ->
    [done] The settings of { $server }'s disk change
   *[ask] { $how ->
        [lies] make { $server }'s disk report writes too early
        [slow] make each write to { $server }'s disk take { $time }
       *[usual] make { $server }'s disk behave like the others
    }
}
deed-schedule = { $by ->
    [done] From now on, { $fault } every { $every }
   *[ask] set up a schedule in which { $fault } every { $every }
}
deed-schedule-for = { $by ->
    [done] From now on, { $fault } every { $every }, for { $time } each time
   *[ask] set up a schedule in which { $fault } every { $every }, for { $time } each time
}
# What a schedule does each time.
deed-fault = { $fault ->
    [crash] a random server crashes
    [crashLeader] the leader crashes
    [pause] a random server is paused
    [cut] a random link is cut in one direction
    [partition] the network is partitioned into two random halves
    [links] links are cut in the pattern ‘{ $preset }’
    [transfer] the leader is asked to transfer its leadership
   *[stallDisk] a random server's disk stalls
}
deed-schedule-end = { $by ->
    [done] The schedule ‘{ $fault }’ ends. Faults already in progress last as long as planned
   *[ask] end the schedule ‘{ $fault }’
}
deed-calm = { $by ->
    [done] All schedules end. Faults already in progress last as long as planned
   *[ask] end all schedules
}
deed-workload = { $clients ->
    [0] stop the workload
    [one] start a workload of 1 client
   *[other] start a workload of { $clients } clients
}
# A change of the configuration that the leader is asked for.
deed-change = { $by ->
    [done] The leader is asked to { $change }
   *[ask] { $change }
}
deed-change-add = add { $server }
deed-change-learner = make { $server } a non-voting member
deed-change-remove = remove { $server }
deed-change-joint = change the configuration to { $members } by joint consensus
deed-change-leave = leave the joint configuration

deed-schedule-idle = The schedule ‘{ $fault }’ has no effect this time: { $why }
deed-refused = { $by ->
    [schedule] A schedule cannot { $deed }: { $why }
   *[done] Cannot { $deed }: { $why }
}

# What follows from a deed, in sentences of their own.
deed-lost = { $one ->
    [yes] Entry { $from } was not on disk yet and is lost
   *[no] Entries { $from }–{ $to } were not on disk yet and are lost
}
deed-lost-vote = Its latest term or vote was not on disk yet and is lost
deed-led = It was the leader for term { $term }
# `state` lists what it has: term, vote, entries.
deed-restarted = It starts as a follower and recovers { $state } from its disk
deed-state-term = term { $term }
deed-state-vote = { $itself ->
    [yes] its vote for itself
   *[no] its vote for { $candidate }
}
deed-state-snapshot = a snapshot up to entry { $index }
deed-state-entries = { $count ->
    [0] no log entries
    [one] 1 log entry
   *[other] { $count } log entries
}
deed-torn-removed = A checksum reveals an incomplete entry at the end of its log, so the server removes that entry
deed-vote-waits = Since a leader may still hold a lease, it will deny vote requests for one minimum election timeout
deed-torn = { $index ->
    [0] Its disk has at most part of the first entry
   *[other] Its disk has complete entries up to index { $index } and at most part of the next one
}
deed-paused = Incoming messages are queued until it resumes
deed-resumed = It now handles any messages that arrived in the meantime
deed-booted = Its disk is empty and it does not belong to a cluster yet, so it waits to be added
deed-snapshot-taken = The snapshot covers the log up to entry { $index }, and those entries are removed from the log once the snapshot is on disk
deed-leases-depend = Raft's safety does not depend on clocks, but leases do
deed-stalled = Anything that depends on a disk write has to wait, and the write is lost if the server crashes in the meantime
deed-unheard = { $to } no longer receives messages from { $from }
deed-heard = { $to } can receive messages from { $from } again
deed-cut-both = The link between { $a } and { $b } is now cut in both directions
deed-unheard-both = Neither server receives messages from the other
deed-restore-both = The link between { $a } and { $b } works in both directions again
deed-heard-both = Each server can receive messages from the other
deed-links-left = { $some ->
    [yes] Remaining links: { $links }
   *[no] No links remain
}
deed-stepped-down = It is now a follower in the same term
deed-wiped-same = The server returns under its old name with no memory of its votes or entries. This is outside Raft's fault model
deed-wiped-other = { $server } cannot return. Another server starts with an empty disk and a new name, and waits to be added
deed-disk-unknown = The disk is honest and has the default speed
deed-disk-slow = Each write now takes { $time }. Anything that depends on this disk is delayed by that much, but a leader may be able to commit using the other servers' disks
deed-disk-usual = The disk has the default speed again
deed-disk-lies = The disk now reports writes as complete before they have finished. This is outside Raft's fault model, so no property is guaranteed
deed-disk-honest = The disk no longer reports writes as complete before they have finished
deed-proposed = { $sent ->
    [yes] It is entry { $index } (term { $term }), and { $server } sends it to { $to }
   *[no] It is entry { $index } (term { $term })
}
deed-configuration = { $sent ->
    [yes] { $leader } appends the configuration { $members } as entry { $index } and sends it to { $to }
   *[no] { $leader } appends the configuration { $members } as entry { $index }
}
deed-configuration-later = { $leader } appends the requested configuration as entry { $index }
deed-in-force = { $how ->
    [committed] It takes effect once it is committed
    [catchUp] It takes effect immediately. { $server } receives the log and becomes a voter once it has caught up
    [joint] It takes effect immediately. Until it is committed, majorities of both the old and the new voters are required
    [manual] It takes effect immediately. Until the cluster leaves joint consensus, majorities of both the old and the new voters are required
    [stepsDown] It takes effect immediately, and { $server } steps down
    [counted] It takes effect immediately. { $server } remains leader until the configuration is committed, and it still counts itself towards a majority
    [notCounted] It takes effect immediately. { $server } remains leader until the configuration is committed, but it no longer counts itself towards a majority
   *[now] It takes effect immediately
}
deed-stays-learner = { $server } remains a non-voting member, even after it has caught up
deed-catches-up = { $server } becomes a voter once it has caught up
deed-catch-up = The new servers become voters once they have caught up
deed-takes-over = { $caught_up ->
    [yes] { $leader } stops accepting commands and sends TimeoutNow to { $to }
   *[no] { $leader } stops accepting commands and first sends { $to } any entries that { $to } is missing
}

# Load by background clients. `mix` is a list of shares, `keys` the keys.
deed-load-ends = The workload ends. Requests already in progress continue
deed-load = { $clients ->
    [one] C2 sends a request for { $keys } every { $every }: { $mix }
   *[other] C2 to { $last } each send a request for { $keys } every { $every }: { $mix }
}
deed-load-reads = Reads are answered { $mode }
deed-share = { $op ->
    [reads] { $percent }% reads
    [increments] { $percent }% increments
   *[writes] { $percent }% writes
}
deed-keys = { $keys ->
    [one] the same key
   *[other] one of { $keys } keys
}
deed-keys-hot = { $keys } ({ $percent }% of requests use k0)
deed-read-mode = { $mode ->
    [log] through the log
    [readIndex] by ReadIndex
    [lease] under the leader's lease
    [local] locally by the server that is asked
   *[follower] by followers
}

# Messages that do not arrive. `what` is one of the messages below.
deed-dropped = { $reason ->
    [lost] { $from }'s { $what } is lost on the way to { $to }
    [cut] { $from }'s { $what } does not reach { $to } because the link was cut
    [down] { $from }'s { $what } does not reach { $to }, which is down
   *[byHand] { $from }'s { $what } does not reach { $to } because it was dropped
}
deed-awaits-timeout = { $client } waits for a reply until it times out
deed-queued = { $from }'s { $what } waits because { $to } is paused
deed-message = { $kind ->
    [response] reply
    [requestVote] vote request for term { $term }
    [vote] vote in term { $term }
    [refusal] reply denying a vote in term { $term }
    [heartbeat] heartbeat
    [appendEntriesReply] reply to AppendEntries
    [preVote] PreVote request for term { $term }
    [preVoteGranted] PreVote for term { $term }
    [preVoteRefused] reply denying a PreVote for term { $term }
    [installSnapshotReply] reply to InstallSnapshot
    [timeoutNow] TimeoutNow
    [readIndex] ReadIndex request
    [unknown] message
   *[readIndexReply] reply to a ReadIndex request
}
deed-message-append = AppendEntries with { $entries }
deed-message-snapshot = InstallSnapshot up to entry { $index }
deed-entries = { $one ->
    [yes] entry { $from }
   *[no] entries { $from }–{ $to }
}

# Clients. A request follows "C1's" or "the".
deed-request = { $session ->
    [yes] request for a session
   *[no] request { $command }
}
deed-command = { $kind ->
    [session] a request for a session
    [readIndex] { $op } (by ReadIndex)
    [lease] { $op } (under the leader's lease)
    [local] { $op } (local read)
    [follower] { $op } (follower read)
   *[log] { $op }
}
# Stands for $client after the name of that client's own server.
deed-own-client = its client
deed-submitted = { $client } sends { $command } to { $server }
deed-submitted-here = { $client } sends { $command }
deed-submitted-later = { $client } will send { $command } after its current request
deed-submitted-later-to = { $client } will send { $command } to { $server } after its current request
deed-submitted-when-able = { $client } will send { $command } as soon as it can
deed-cannot-connect = { $client } cannot connect: { $server } is down
deed-cannot-follow = { $client } cannot reach { $leader }. It waits briefly and then asks its own server again
deed-read-local = { $server } answers { $client }'s { $request } immediately from its own state, which may be stale. It has applied its log up to entry { $applied }
deed-read-follower = { $waits ->
    [yes] { $server } handles { $client }'s { $request } itself. It will ask { $leader } for a ReadIndex once its disk write finishes
   *[no] { $server } handles { $client }'s { $request } itself and first asks { $leader } for a ReadIndex
}
deed-redirects = { $server } redirects { $client } to { $leader }. Only the leader can accept { $command }
deed-turns-away = { $server } turns { $client } away because it doesn't know of a leader. Only a leader can accept { $command }
deed-waits-for-transfer = { $server } is transferring its leadership to { $to }, so { $client }'s { $request } waits
deed-appended = { $sent ->
    [yes] { $server } appends { $command } to its log as entry { $index }. It sends the entry to { $to }
   *[no] { $server } appends { $command } to its log as entry { $index }
}
deed-index-asked = { $leader } receives { $follower }'s ReadIndex request. { $how ->
    [deposed] The request's term { $term } is higher than its own, so { $leader } becomes a follower
    [notLeader] However, { $leader } is not the leader for term { $term }
    [waits] The reply has to wait until { $leader } has committed an entry from its own term
   *[noted] It records commitIndex { $commit } and checks that it is still the leader
}
deed-index-came = { $how ->
    [answers] { $follower } receives ReadIndex { $index } from { $leader }. It has applied its log that far and answers the read
    [waits] { $follower } receives ReadIndex { $index } from { $leader }. It has applied its log only up to entry { $applied }, so it cannot answer the read yet
    [late] { $follower } receives ReadIndex { $index } from { $leader } but no longer needs it
   *[none] { $follower } gets no ReadIndex because { $leader } was not the leader for term { $term }
}
deed-read = { $how ->
    [lease] { $server } answers { $client }'s read immediately. It holds a lease, so it doesn't have to check that it is still the leader
    [now] { $server } answers { $client }'s { $request } immediately
    [ownTerm] { $client }'s { $request } waits until { $server } has committed an entry from its own term
    [nextRound] { $server } records commitIndex { $commit } for { $client }'s { $request }. After the current round of heartbeats, it will check that it is still the leader
    [noLease] { $server } has no valid lease. It records commitIndex { $commit } for { $client }'s { $request } and checks with { $to } that it is still the leader
   *[round] { $server } records commitIndex { $commit } for { $client }'s { $request } and checks with { $to } that it is still the leader
}
# A reply is told as arriving, because its sender may have crashed in the meantime.
deed-answered = { $server }'s reply reaches { $client }: { $how ->
    [done] { $command } succeeded
    [nothing] { $command } found no value
   *[other] { $command } returned { $output }
}
deed-answered-ended = { $server }'s reply reaches { $client }: the session has expired
deed-answered-last = { $server }'s reply reaches { $client }, which does not try again
deed-answered-late = { $server }'s reply reaches { $client }, which is no longer waiting for it
deed-told-leader = { $server }'s reply reaches { $client }: { $leader } is the leader. { $client } now asks { $next }
deed-told-wait = { $server }'s reply reaches { $client }: it was not the leader. { $client } waits briefly before it tries again
deed-told-erased = { $server }'s reply reaches { $client }. Another entry has replaced the command in the log, so { $client } will send it again
deed-told-session-ended = { $server }'s reply reaches { $client }: the session has expired. { $client } asks { $next } for a new one
deed-told-session = { $server }'s reply reaches { $client }: the session is open. { $client } now sends its command to { $next }
deed-outcome = { $outcome ->
    [done] { $client }'s { $command } returned { $output }
    [failed] { $client }'s request { $command } has failed. It was not executed and never will be
   *[unknown] { $client } gives up on { $command } without knowing the outcome. The command may have been executed already, may be executed later, or may never be executed
}
deed-woke-asks = { $timed_out ->
    [yes] { $client } times out and retries with { $server }
   *[no] { $client } retries with { $server }
}
deed-ticked = The background client { $client } sends { $server } a new request
deed-ticked-busy = The background client { $client } is still busy with its last request and does not send a new one

# Files with a run in words.
deed-told = { $servers ->
    [one] Wavetank: 1 server, seed { $seed }, from the start to { $end }.
   *[other] Wavetank: { $servers } servers, seed { $seed }, from the start to { $end }.
}
deed-told-off = Rules that are off from the start: { $rules }.
