# What people and schedules do, and what it is called when they ask for it; what clients do.

# Each deed has a variant for the person ("you"), one for a schedule where schedules do it, and a name to ask for it by, which
# follows "You could not".
deed-crash = { $by ->
    [you] You crashed { $server }
    [schedule] A schedule crashed { $server }
   *[ask] crash { $server }
}
deed-restart = { $by ->
    [you] You restarted { $server }
    [schedule] A schedule restarted { $server }
   *[ask] restart { $server }
}
deed-pause = { $by ->
    [you] You paused { $server }
    [schedule] A schedule paused { $server }
   *[ask] pause { $server }
}
deed-resume = { $by ->
    [you] You resumed { $server }
    [schedule] A schedule resumed { $server }
   *[ask] resume { $server }
}
deed-cut = { $by ->
    [you] You cut the link from { $from } to { $to }
    [schedule] A schedule cut the link from { $from } to { $to }
   *[ask] cut the link from { $from } to { $to }
}
deed-restore = { $by ->
    [you] You restored the link from { $from } to { $to }
    [schedule] A schedule restored the link from { $from } to { $to }
   *[ask] restore the link from { $from } to { $to }
}
deed-partition = { $by ->
    [you] You partitioned the network into { $groups }
    [schedule] A schedule partitioned the network into { $groups }
   *[ask] partition the network into { $groups }
}
deed-heal = { $by ->
    [you] You restored all links
    [schedule] A schedule restored all links
   *[ask] restore all links
}
deed-link-preset = { $by ->
    [you] You cut links in the pattern ‘{ $preset }’
    [schedule] A schedule cut links in the pattern ‘{ $preset }’
   *[ask] cut links in the pattern ‘{ $preset }’
}
deed-transfer = { $by ->
    [you] You requested a leadership transfer to { $to }
    [schedule] A schedule requested a leadership transfer to { $to }
   *[ask] transfer leadership to { $to }
}
deed-stall-disk = { $by ->
    [you] You stalled { $server }'s disk for { $time }
    [schedule] A schedule stalled { $server }'s disk for { $time }
   *[ask] stall { $server }'s disk for { $time }
}
deed-fire = { $by ->
    [you] You fired { $server }'s { $timer } timer
   *[ask] fire { $server }'s { $timer } timer
}
deed-timer = { $timer ->
    [election] election
    [heartbeat] heartbeat
    [quorum] quorum
    [stickiness] stickiness
    [lease] lease
    [transfer] transfer
   *[catchUp] catch-up
}
deed-step-down = { $by ->
    [you] You made { $server } step down
   *[ask] make { $server } step down
}
deed-send = { $by ->
    [you] You made { $from } send its next request to { $to }
   *[ask] make { $from } send its next request to { $to }
}
deed-send-heartbeat = { $by ->
    [you] You made { $from } send a heartbeat to { $to }
   *[ask] make { $from } send a heartbeat to { $to }
}
deed-drop = { $by ->
    [you] You dropped a message from { $from } to { $to }
   *[ask] drop a message from { $from } to { $to }
}
deed-deliver = { $by ->
    [you] You delivered a message from { $from } to { $to }
   *[ask] deliver a message from { $from } to { $to }
}
deed-hold = { $by ->
    [you] You held back a message from { $from } to { $to }
   *[ask] hold back a message from { $from } to { $to }
}
deed-release = { $by ->
    [you] You released a message from { $from } to { $to }
   *[ask] release a message from { $from } to { $to }
}
deed-duplicate = { $by ->
    [you] You duplicated a message from { $from } to { $to }
   *[ask] duplicate a message from { $from } to { $to }
}
deed-set-link = { $by ->
    [you] You changed the latency and loss rate of messages from { $from } to { $to }
   *[ask] change the latency and loss rate of messages from { $from } to { $to }
}
deed-set-links = { $by ->
    [you] You changed the default latency and loss rate of messages
   *[ask] change the default latency and loss rate of messages
}
deed-mislead = { $by ->
    [you] You set { $leader }'s nextIndex for { $follower } to { $next }
   *[ask] set { $leader }'s nextIndex for { $follower } to { $next }
}
deed-options = { $by ->
    [you] You changed the options
   *[ask] change the options
}
deed-options-set = You changed the options. Now { $options }
deed-option-value = ‘{ $option }’ is { $value }
deed-rules-on = { $by ->
    [you] You turned all rules on
   *[ask] turn all rules on
}
deed-rules = { $by ->
    [you] You changed the rules. Now off: { $rules }
   *[ask] run with only { $rules } turned off
}
deed-manual = { $by ->
    [you] You switched to manual mode. Nothing happens until you fire a timer or deliver a message
   *[ask] switch to manual mode
}
deed-automatic = { $by ->
    [you] You left manual mode. Time is running again
   *[ask] leave manual mode
}
deed-propose = { $by ->
    [you] You appended the { $request } directly to { $server }'s log
   *[ask] append the { $request } directly to { $server }'s log
}
deed-submit = send the { $request }
deed-boot = { $by ->
    [you] You started { $server }
   *[ask] start { $server }
}
deed-snapshot = { $by ->
    [you] You made { $server } take a snapshot
   *[ask] make { $server } take a snapshot
}
deed-tear = { $by ->
    [you] You crashed { $server } in the middle of a write
   *[ask] crash { $server } in the middle of a write
}
deed-wipe = { $by ->
    [you] You wiped { $server }'s disk
   *[ask] wipe { $server }'s disk
}
deed-clock = { $by ->
    [you] You made { $server }'s clock run { $speed }
   *[ask] make { $server }'s clock run { $speed }
}
deed-speed = { $speed ->
    [fast] { $percent }% fast
    [slow] { $percent }% slow
   *[right] at normal speed
}
deed-disk = { $by ->
    [you] You changed the settings of { $server }'s disk
   *[ask] { $how ->
        [lies] make { $server }'s disk report writes too early
        [slow] make each write to { $server }'s disk take { $time }
       *[usual] make { $server }'s disk behave like the others
    }
}
deed-schedule = { $by ->
    [you] From now on, { $fault } every { $every }
   *[ask] set up a schedule in which { $fault } every { $every }
}
deed-schedule-for = { $by ->
    [you] From now on, { $fault } every { $every }, for { $time } each time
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
    [you] You ended the schedule ‘{ $fault }’. Faults already in progress last as long as planned
   *[ask] end the schedule ‘{ $fault }’
}
deed-calm = { $by ->
    [you] You ended all schedules. Faults already in progress last as long as planned
   *[ask] end all schedules
}
deed-workload = { $clients ->
    [0] stop the workload
    [one] start a workload of 1 client
   *[other] start a workload of { $clients } clients
}
# A change of the configuration that the person asks the leader for.
deed-change = { $by ->
    [you] You asked the leader to { $change }
   *[ask] { $change }
}
deed-change-add = add { $server }
deed-change-learner = make { $server } a non-voting member
deed-change-remove = remove { $server }
deed-change-joint = change the configuration to { $members } by joint consensus
deed-change-leave = leave the joint configuration

deed-schedule-idle = The schedule ‘{ $fault }’ has no effect this time: { $why }
deed-refused = { $by ->
    [schedule] A schedule could not { $deed }: { $why }
   *[you] You could not { $deed }: { $why }
}

# What follows from a deed, in sentences of their own.
deed-lost = { $one ->
    [yes] Entry { $from } was not on disk yet and is lost
   *[no] Entries { $from }–{ $to } were not on disk yet and are lost
}
deed-lost-vote = Its latest term or vote was not on disk yet and is lost
deed-lost-memory = Its memory is lost, but the data on its disk remains
# `state` lists what it has: term, vote, entries.
deed-restarted = It has { $state }, and its commitIndex starts at { $commit } again
deed-state-term = term { $term }
deed-state-vote = { $itself ->
    [yes] a vote for itself
   *[no] a vote for { $candidate }
}
deed-state-snapshot = a snapshot up to entry { $index }
deed-state-entries = { $count ->
    [0] no log entries
    [one] 1 log entry
   *[other] { $count } log entries
}
deed-torn-removed = It removes an incomplete entry that the checksum revealed at the end of its log
deed-vote-waits = A leader may hold a lease, so for the minimum election timeout the server acts as if it had just heard from one
deed-torn = { $index ->
    [0] Its disk has at most part of the first entry
   *[other] Its disk has complete entries up to index { $index } and at most part of the next one
}
deed-paused = Incoming messages are queued until it resumes
deed-resumed = It now handles any messages that arrived in the meantime
deed-booted = Its disk is empty and it does not belong to a cluster yet, so it waits to be added
deed-snapshot-taken = The snapshot covers the log up to entry { $index }, and those entries are removed from the log once the snapshot is on disk
deed-leases-depend = Raft's safety does not depend on clocks, but leases do
deed-stalled = Anything that depends on a write waits, and a crash in the meantime loses the write
deed-unheard = { $to } no longer receives messages from { $from }
deed-heard = { $to } can receive messages from { $from } again
deed-links-left = { $some ->
    [yes] Remaining links: { $links }
   *[no] No links remain
}
deed-stepped-down = It is now a follower in the same term
deed-wiped-same = The server returns under its old name with no memory of its votes or entries, which is outside Raft's fault model
deed-wiped-other = { $server } cannot return. Another server starts with an empty disk and a new name, and waits to be added
deed-disk-unknown = The disk is honest and has the default speed
deed-disk-slow = Each write now takes { $time }. Anything that depends on this disk is delayed by that much, but a leader may be able to commit using the other servers' disks
deed-disk-usual = The disk has the default speed again
deed-disk-lies = The disk now reports writes as complete before they are, which is outside Raft's fault model, so no property is guaranteed
deed-disk-honest = The disk no longer reports writes as complete before they are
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
    [manual] It takes effect immediately. Until you leave it, majorities of both the old and the new voters are required
    [stepsDown] It takes effect immediately, and { $server } steps down
    [counted] It takes effect immediately. { $server } leads until the configuration is committed, and still counts itself towards a majority
    [notCounted] It takes effect immediately. { $server } leads until the configuration is committed, but no longer counts itself towards a majority
   *[now] It takes effect immediately
}
deed-stays-learner = { $server } remains a non-voting member, even after it has caught up
deed-catches-up = { $server } becomes a voter once it has caught up
deed-catch-up = The new servers become voters once they have caught up
deed-takes-over = { $caught_up ->
    [yes] { $leader } stops accepting commands and sends TimeoutNow to { $to }
   *[no] { $leader } stops accepting commands and first sends { $to } any entries it lacks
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
deed-keys-hot = { $keys } ({ $percent }% for k0)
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
   *[byHand] { $from }'s { $what } does not reach { $to } because you dropped it
}
deed-awaits-timeout = Without a reply, { $client } waits for its timeout and then tries again or gives up
deed-queued = { $from }'s { $what } waits because { $to } is paused
deed-message = { $kind ->
    [response] reply
    [requestVote] vote request for term { $term }
    [vote] vote in term { $term }
    [refusal] refusal to vote in term { $term }
    [heartbeat] heartbeat
    [appendEntriesReply] reply to AppendEntries
    [preVote] PreVote request for term { $term }
    [preVoteGranted] PreVote for term { $term }
    [preVoteRefused] refusal of a PreVote for term { $term }
    [installSnapshotReply] reply to InstallSnapshot
    [timeoutNow] TimeoutNow
    [readIndex] ReadIndex request
   *[readIndexReply] reply to a ReadIndex request
}
deed-message-append = AppendEntries with { $entries }
deed-message-snapshot = InstallSnapshot up to entry { $index }
deed-entries = { $one ->
    [yes] entry { $from }
   *[no] entries { $from }–{ $to }
}

# Clients. A request follows "C1's" or "the".
deed-request = { $kind ->
    [session] request for a session
    [readIndex] request { $op } (by ReadIndex)
    [lease] request { $op } (under the leader's lease)
    [local] request { $op } (local read)
    [follower] request { $op } (follower read)
   *[log] request { $op }
}
deed-submitted = { $client } sends { $server } the { $request }
deed-submitted-later = { $client } will send the { $request } after its current one
deed-submitted-later-to = { $client } will send { $server } the { $request } after its current one
deed-read-local = { $server } answers { $client }'s { $request } immediately from its own state, which may be stale. It has applied its log up to entry { $applied }
deed-read-follower = { $waits ->
    [yes] { $server } handles { $client }'s { $request } itself. It will ask { $leader } for a ReadIndex once its disk write finishes
   *[no] { $server } handles { $client }'s { $request } itself and first asks { $leader } for a ReadIndex
}
deed-redirects = { $server } is not the leader and redirects { $client }'s { $request } to { $leader }
deed-turns-away = { $server } is not the leader, does not know who is, and rejects { $client }'s { $request }
deed-waits-for-transfer = { $server } is transferring its leadership to { $to }, so { $client }'s { $request } waits
deed-appended = { $sent ->
    [yes] { $server } appends { $client }'s { $request } to its log as entry { $index } (term { $term }) and sends it to { $to }
   *[no] { $server } appends { $client }'s { $request } to its log as entry { $index } (term { $term })
}
deed-index-asked = { $how ->
    [deposed] { $follower } asks { $leader } for a ReadIndex in term { $term }, which is newer than { $leader }'s term, so { $leader } becomes a follower
    [notLeader] { $follower } asks { $leader } for a ReadIndex, but { $leader } does not lead term { $term }
    [waits] { $follower } asks { $leader } for a ReadIndex. The reply has to wait until { $leader } has committed an entry of its own term
   *[noted] { $follower } asks { $leader } for a ReadIndex. { $leader } records commitIndex { $commit } and checks that it is still the leader
}
deed-index-came = { $how ->
    [answers] { $leader } confirms ReadIndex { $index }. { $follower } has applied its log that far and answers the read
    [waits] { $leader } confirms ReadIndex { $index }. { $follower } has applied its log only up to entry { $applied }, so it cannot answer the read yet
    [late] { $follower } receives ReadIndex { $index } from { $leader } but no longer needs it
   *[none] { $leader } has no ReadIndex for { $follower } because it does not lead term { $term }
}
deed-read = { $how ->
    [lease] { $server } holds a lease and answers { $client }'s { $request } immediately, without checking that it is still the leader
    [now] { $server } answers { $client }'s { $request } immediately
    [ownTerm] { $client }'s { $request } waits until { $server } has committed an entry of its own term
    [nextRound] { $server } records commitIndex { $commit } for { $client }'s { $request }. After the current round of heartbeats it checks that it is still the leader
    [noLease] { $server } has no valid lease. It records commitIndex { $commit } for { $client }'s { $request } and checks with { $to } that it is still the leader
   *[round] { $server } records commitIndex { $commit } for { $client }'s { $request } and checks with { $to } that it is still the leader
}
deed-answered = { $client } receives { $server }'s reply ‘{ $output }’ to its { $request }
deed-answered-ended = { $server } tells { $client } that its session has expired
deed-answered-last = { $server } replies to { $client }, which does not try again
deed-answered-late = { $server }'s reply reaches { $client }, which is no longer waiting for it
deed-told-leader = { $server } tells { $client } that { $leader } is the leader. { $client } now asks { $next }
deed-told-wait = { $server } tells { $client } that it is not the leader. { $client } waits briefly before it tries again
deed-told-erased = { $server } tells { $client } that another entry has replaced its command in the log. { $client } will send the command again
deed-told-session-ended = { $server } tells { $client } that its session has expired. { $client } asks { $next } for a new one
deed-told-session = { $server } has opened a session for { $client }, which now sends its command to { $next }
deed-outcome = { $outcome ->
    [done] { $client }'s { $request } returned ‘{ $output }’
    [failed] { $client }'s { $request } has failed. It was not executed and never will be
   *[unknown] { $client } gives up on its { $request } without knowing the outcome. It may have been executed, may still be executed, or may never be executed
}
deed-woke-asks = { $timed_out ->
    [yes] { $client }'s request { $serial } has timed out, so { $client } retries it with { $server }
   *[no] After a pause, { $client } retries request { $serial } with { $server }
}
deed-ticked = The background client { $client } sends { $server } a new request
deed-ticked-busy = The background client { $client } is still busy with its last request and does not send a new one

# Files with a run in words.
deed-told = { $servers ->
    [one] Wavetank: 1 server, seed { $seed }, from the start to { $end }.
   *[other] Wavetank: { $servers } servers, seed { $seed }, from the start to { $end }.
}
deed-told-off = Rules that are off from the start: { $rules }.
