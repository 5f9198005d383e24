# The story of a run: one line for each round of messages. Lines about a single event are in events.ftl and deeds.ftl.
# Each message is one sentence at most. A headline has to stand alone, since what lasts may take the place of its detail.
# $count is the number of $servers.

## Timeouts, and their causes

story-misses-heartbeats = { $server } gets no heartbeat, times out and becomes a candidate in term { $term }
story-asks-pre-votes = { $silent ->
    [yes] { $server } gets no heartbeat, times out and asks for PreVotes
   *[no] { $server } times out and asks for PreVotes
}
story-keeps-term = { $server } keeps its term until a majority would vote for it, so no leader is forced to step down
story-silence = { $why ->
    [down] Its leader, { $leader }, has crashed
    [paused] Its leader, { $leader }, is paused
    [stepped-down] { $leader } is no longer leader
    [removed] { $leader } has removed { $server } from the cluster and no longer sends it heartbeats
    [cut] { $leader } is still leader, but a cut link has stopped its heartbeats
    [by-hand] { $leader } is still leader, but its last heartbeat to { $server } was dropped
    [lost] { $leader } is still leader, but its heartbeats to { $server } were lost
   *[late] { $leader } is still leader, but its next heartbeat has not arrived in time
}
story-is-removed = { $server } is not in the latest configuration, but it keeps starting elections
story-knew-no-leader = It doesn't know of a leader, and no heartbeat has arrived to reset its timer
story-no-majority = Its previous attempt did not win a majority in time

## Elections

# A clause, which follows the names of the servers.
story-votes = { $count ->
    [one] votes
   *[other] vote
} for { $candidate }
story-one-vote = { $yielding ->
    [0] Each server can vote only once in term { $term }
    [one] { $rivals } gives up its own candidacy because term { $term } has begun
   *[other] { $rivals } give up their own candidacies because term { $term } has begun
}
story-newer-term = Term { $term } has begun, and a leader steps down when it sees a higher term
story-pre-votes = { $servers } would vote for { $candidate } in term { $term }
story-denials = { $pre ->
    [yes] { $servers } deny { $candidate } a PreVote
   *[no] { $servers } deny { $candidate } a vote in term { $term }
}: { $why ->
    [voted] they have already voted
    [log] { $candidate }'s log is out of date
    [leader] they still have a leader
    [wait] a leader may still be active
   *[term] { $candidate }'s term is too low
}
story-contested = { $candidates } are denied votes by servers that already voted in term { $term }
story-cannot-win = { $alone ->
    [yes] { $server } cannot win: it is not in touch with any other server
   *[no] { $server } cannot win: it is in touch with only { $share }
}
story-has-pre-votes = { $server } has enough PreVotes and becomes a candidate in term { $term }
story-takes-over = { $server } is told to take over and becomes a candidate in term { $term }
story-check-quorum = The CheckQuorum extension requires this; in basic Raft, the server would remain leader
story-still-heard = Its heartbeats still arrive, so the other servers don't elect a new leader
story-removes-itself = { $server } commits a configuration in which it has no vote, so it steps down
story-old-leader = { $count ->
    [one] { $servers } rejects
   *[other] { $servers } reject
} { $leader }'s message: term { $term } is over

## Replication. The next seven are clauses, which follow the names of the servers.

# Only for entries that are on disk. While time runs, a server first "adds" them.
story-stores = { $count ->
    [one] stores
   *[other] store
} { $entries }
story-adds = { $count ->
    [one] adds { $entries } to its log
   *[other] add { $entries } to their logs
}
story-writes-slowly = { $count ->
    [one] gets { $entries } but has to wait for its slow disk
   *[other] get { $entries } but have to wait for their slow disks
}
story-catches-up = { $count ->
    [one] catches up: it gets
   *[other] catch up: they get
} { $entries } from { $leader }
story-replaces = { $count ->
    [one] overwrites
   *[other] overwrite
} { $is_alike ->
    [yes] the old { $old } with the leader's { $new }
   *[no] { $old } with { $new }
}
story-learns = { $count ->
    [one] learns
   *[other] learn
} that { $entries } { $one ->
    [yes] is
   *[no] are
} committed
story-follows = { $count ->
    [one] follows
   *[other] follow
} { $leader }
# $does is one of those clauses.
story-yields = { $count ->
    [one] { $role ->
        [leader] { $servers } steps down
        [candidate] { $servers } gives up its candidacy
       *[other] { $servers } stops asking for PreVotes
    }
   *[other] { $role ->
        [leader] { $servers } step down
        [candidate] { $servers } give up their candidacies
       *[other] { $servers } stop asking for PreVotes
    }
} and { $does }
# Two more clauses.
story-installs = installs { $leader }'s snapshot, which covers the log up to entry { $upto }
story-snapshot-erases = installs { $leader }'s snapshot and loses { $old }
story-snapshot-replaces-log = replaces its whole log with { $leader }'s snapshot because the two conflict
story-installs-why = A leader sends its snapshot when a follower needs entries that the leader has discarded
story-compacts = { $count ->
    [one] { $servers } replaces its log
   *[other] { $servers } replace their logs
} up to entry { $upto } with a snapshot
story-snapshot-holds = The snapshot holds the values that result from applying those entries
story-counted = It counted acknowledgements from { $share }: { $on }
story-commits-older = A majority has stored an entry from term { $term }, which commits all earlier entries too
story-includes = The committed entries include { $entry }
story-moves-on = { $count ->
    [0] { $leader } goes on to append { $entry }
    [one] { $ready } has caught up, so { $leader } appends { $entry }
   *[other] { $ready } have caught up, so { $leader } appends { $entry }
}
story-also-learns = { $leader }'s message also says that { $entries } { $one ->
    [yes] is
   *[no] are
} committed
story-never-committed = { $count ->
    [one] The old entry was never committed, so Raft allows this
   *[other] The old entries were never committed, so Raft allows this
}
story-waits-for-disk = { $count ->
    [one] { $servers } has to wait for its slow disk before it can reply
   *[other] { $servers } have to wait for their slow disks before they can reply
}
story-resends = { $leader } resends entries with each heartbeat until they are acknowledged
story-configuration = { $joint ->
    [yes] From now on, each decision needs a majority of both the old and the new voters
   *[no] The configuration { $members } takes effect immediately
}
# Names of entries.
story-no-op = a no-op
story-change = { $kind ->
    [voter] the addition of { $servers }
    [promotion] the promotion of { $servers } to voting status
    [learner] the addition of { $servers } as non-voting
    [demotion] the demotion of { $servers } to non-voting
   *[removal] the removal of { $servers }
}
story-members = { $joint ->
    [yes] the joint configuration
   *[no] the configuration
} { $members }
# An entry whose command is also in a committed entry.
story-twin = { $entry } (entry { $index } from term { $term })

## Clients. $read is "x = 1", or story-absent.

story-crosses = { $client } crosses the partition and asks { $to }
story-no-side = Unlike a server's own client, this client can reach both sides of the partition
story-reads-memory = { $server } answers { $command } from its own memory
story-may-be-stale = It doesn't check with any other server, so the value may be stale
story-read-confirmed = { $server } answers the read: a majority confirms that it is still leader
story-reads = { $past ->
    [yes] { $client } has read { $read }
   *[no] { $client } reads { $read }
}
story-reads-stale = { $reads }, which is stale: { $newer } is committed
story-absent = no value for { $key }
story-opens-session = { $client } asks { $server } to open a session
story-sends-next = It will then send { $command }
story-gets = { $client } gets { $output } for { $command }
story-erased = { $client } learns that { $command } failed
story-erased-why = Another entry was committed in its place
story-no-value = { $client } gives up on { $command }
story-no-value-why = For a safe read, a leader must hear from a majority and have committed an entry from its own term
story-failed = { $client } gives up on { $command }: it did not take effect
story-unknown = { $client } gives up on { $command }: the outcome is unknown
story-server-stopped = { $up ->
    [yes] { $server } is paused
   *[no] { $server } is down
}
story-request-lost = A message between the client and { $server } was lost
story-no-one-leads = No running server is the leader
story-leader-unreachable = The client can't reach the leader, { $leader }
story-leader-isolated = The leader { $leader } is in touch with only { $share }
story-unknown-why = Without an answer, a client cannot tell whether its write has taken effect or ever will

## Endings: what a scene has achieved

story-applied = { $who ->
    [all] Every server
    [running] Every running server
   *[members] Every running member
} has applied { $entry }
story-lasts = The entry is committed, so every later leader will have it
story-misses-entry = { $count ->
    [one] { $servers } doesn't have the entry but will catch up if it comes back
   *[other] { $servers } don't have the entry but will catch up if they come back
}
story-wiped-members = { $count ->
    [one] { $servers } has lost its disk and will never return, but it counts as a member until it is removed
   *[other] { $servers } have lost their disks and will never return, but they count as members until they are removed
}
story-new-members = The cluster now consists of { $members }
story-repaired = { $all ->
    [yes] All servers
   *[no] All running servers
} are up to date again and have the same values
story-gone = The uncommitted { $entry } was overwritten, as Raft allows
story-leads = { $how ->
    [alone] { $leader } is the leader for term { $term } and is a majority on its own
    [guest] { $leader } is the leader for term { $term } and has nothing left to replicate
   *[heartbeats] { $leader } is the leader for term { $term } and keeps sending heartbeats
}
story-heartbeats = Each heartbeat resets a follower's timer, so no election starts while heartbeats keep arriving
story-leads-without = { $leader } is leader in term { $term } without replies from { $absent }: { $share } are enough
story-can-commit = { $any ->
    [yes] It has every committed entry and can reach a majority to commit more
   *[no] It can reach a majority, which it needs to commit writes
}
story-duplicate = { $session ->
    [yes] The log has { $command } { $copies } times, but a duplicate is skipped
   *[no] One request, { $command }, has taken effect { $copies ->
        [2] twice
       *[other] { $copies } times
    }
}
story-duplicate-why = { $session ->
    [yes] The client's session remembers which request was applied last
   *[no] The request arrived again, and without a client session it looks like a new request
}

## Endings: what is open, each followed by what would resolve it

story-dead-end = The cluster is stuck for good: { $count ->
    [one] { $servers } has lost its disk
   *[other] { $servers } have lost their disks
}, and the other voters can't make a majority
story-cannot-replace = { $new } can't help, because it takes a majority to add a server
story-no-leader = There is no current leader to repair the logs or announce commits
story-needs-election = To elect a leader, a majority of the servers must be running and able to reach each other
story-stranded = { $leader } still cannot commit { $entry }: it doesn't hear from a majority
story-needs-majority = The entry has to wait until a majority of the servers are running and can reach each other
story-unapplied = { $forgot ->
    [yes] Since the crash, no server knows that { $entry } is committed
   *[no] { $leader } has { $entry } in its log but does not know that it is committed
}
story-needs-commit = { $forgot ->
    [yes] The entries are safe on disk and will be applied when { $leader } commits the next write
   *[no] A new leader finds out by committing an entry from its own term, such as the next write
}
story-old-term = { $leader } cannot commit { $entry } yet: the entry is from a lower term
story-needs-own-term = { $leader } needs an entry from its current term { $term }, so the next write will commit both entries
story-cut-off = { $leader } has committed { $entry }, but { $servers } { $count ->
    [one] is
   *[other] are
} cut off from { $leader }
story-needs-links = { $count ->
    [one] That server will catch up
   *[other] Those servers will catch up
} once the network heals
story-needs-repair = Once the network heals, { $server }'s uncommitted { $entry } will be overwritten
story-surplus = { $count ->
    [one] { $servers } still has
   *[other] { $servers } still have
} the uncommitted { $entry }, which the leader { $leader } doesn't have
story-needs-overwrite = { $cut ->
    [yes] A write at { $leader } will overwrite the entry once the network heals
   *[no] Only a conflict can remove an entry, so this entry stays until the next write
}
story-outside = { $count ->
    [one] { $servers } is not a member of the cluster, so it gets
   *[other] { $servers } are not members of the cluster, so they get
} no new entries
story-unsaved = { $count ->
    [one] { $leader } cannot commit: { $servers } is still writing to disk
   *[other] { $leader } cannot commit: { $servers } are still writing to disk
}
story-needs-disks = An entry counts towards a majority only once it is on disk
story-delayed = { $count ->
    [0] { $leader } is still waiting for acknowledgements
    [one] { $servers } is behind { $leader }
   *[other] { $servers } are behind { $leader }
}: messages or disks are held up
story-needs-time = { $leader } keeps resending any missing entries until they are acknowledged

## What a move such as ‘elect’ or ‘replicate’ has left undone. Time is stopped. $share is "2 of 5 servers".

story-takes-no-part = { $count ->
    [one] { $why ->
        [wiped] { $servers } has lost its disk and will never return
        [down] { $servers } is down
        [paused] { $servers } is paused
        [cut] { $servers } is cut off from { $sender }
        [reply-cut] { $servers }'s reply can't reach { $sender } because the link is cut
        [no-voter] { $servers } isn't a voter in { $sender }'s configuration
        [no-member] { $servers } isn't a member of { $sender }'s configuration
       *[not-asked] { $sender }'s request to { $servers } is lost
    }
   *[other] { $why ->
        [wiped] { $servers } have lost their disks and will never return
        [down] { $servers } are down
        [paused] { $servers } are paused
        [cut] { $servers } are cut off from { $sender }
        [reply-cut] The replies from { $servers } can't reach { $sender } because the links are cut
        [no-voter] { $servers } aren't voters in { $sender }'s configuration
        [no-member] { $servers } aren't members of { $sender }'s configuration
       *[not-asked] { $sender }'s requests to { $servers } are lost
    }
}
story-not-elected = { $pre ->
    [yes] { $candidate } is not elected: it has PreVotes from only { $share }
   *[no] { $candidate } is not elected: it has votes from only { $share }
}
story-no-candidate = { $candidate } is not elected and ends up as a follower
story-nothing-new = { $count ->
    [one] { $servers } hears from { $leader } but gets no new entries
   *[other] { $servers } hear from { $leader } but get no new entries
}
story-uncommitted = { $why ->
    [minority] { $leader } cannot commit { $entry }: it is on only { $share }
    [old-term] { $leader } cannot commit { $entry } although it is on { $share }, because it is from term { $term }
   *[unacknowledged] { $leader } cannot commit { $entry }: a majority has it, but { $leader } only knows about { $share }
}
story-counts-own-term = { $leader } has to commit an entry from its current term { $term }, which also commits all entries before it
story-keeps-tail = { $server } keeps { $entry }, which { $leader } doesn't have, because no request has conflicted with that entry yet
story-cannot-repair = { $leader } can't repair { $server }'s log because { $server } has lost entries that it had acknowledged
story-never-resends = A leader never resends acknowledged entries, so only the next leader can restore them
story-unaware = { $servers } won't learn about the commit until { $leader }'s next request
story-no-message = No message is on its way
story-skipped = { $count ->
    [one] One more step is left out here
   *[other] { $count } more steps are left out here
}

## Servers that run a student's code. Their reasons are unknown.

story-guest-role = { $role ->
    [leader] { $server } becomes leader in term { $term }
    [candidate] { $server } becomes a candidate in term { $term }
    [deposed] { $server } steps down and is now in term { $term }
   *[follower] { $server } becomes a follower in term { $term }
}
story-no-vote = { $count ->
    [one] { $servers } does
   *[other] { $servers } do
} not vote for { $candidate } in term { $term }
story-differs = { $count ->
    [0] { $leader } has entries that it has not committed or applied
    [one] { $servers } has a different log from { $leader } or is missing a committed value
   *[other] { $servers } have different logs from { $leader } or are missing a committed value
}

## The rest

story-wiped = { $server }'s disk is wiped, so { $server } can never return
story-replacement = The new server { $new } starts with an empty disk and waits to be added
story-disk-speed = Each write to { $server }'s disk now takes { $time }
story-sites = The links between the { $count } sites are configured
story-links = { $count } links get new settings
story-drops = { $count } messages are dropped
story-slow-disk = { $server }'s disk is slow enough to make elections time out
story-idle = Nothing has changed for a while
