# The story of a run: one line for each round of messages. Lines about a single event are in events.ftl and deeds.ftl.
# The first sentence is the headline, and has to stand alone: a lasting condition takes the place of the second.
# $count is the number of $servers.

## Elections

story-votes = { $count ->
    [one] { $servers } votes
   *[other] { $servers } vote
} for { $candidate }. { $yielding ->
    [0] Each server has one vote in term { $term }
    [one] { $rivals } gives up its own candidacy, since term { $term } has begun
   *[other] { $rivals } give up their own candidacies, since term { $term } has begun
}
story-pre-votes = { $servers } would vote for { $candidate } in term { $term }
story-denials = { $pre ->
    [yes] { $servers } deny { $candidate } a PreVote
   *[no] { $servers } deny their votes to { $candidate }
}: { $why ->
    [voted] they have already voted
    [log] its log is out of date
    [leader] a leader may still be active
   *[term] its term is too old
}
story-cannot-win = { $alone ->
    [yes] { $server } cannot win: it is in touch with no other server
   *[no] { $server } cannot win: it is in touch with only { $share }
}
story-asks-pre-votes = { $server } times out, and asks for PreVotes. It keeps its term until a majority would vote for it
story-has-pre-votes = { $server } has enough PreVotes, and becomes a candidate in term { $term }
story-takes-over = { $server } is told to take over, and becomes a candidate in term { $term }
story-removes-itself = { $server } commits a configuration in which it has no vote, and steps down
story-old-leader = { $count ->
    [one] { $servers } rejects
   *[other] { $servers } reject
} { $leader }'s message: term { $term } is over

## Replication. The next six are clauses, which follow the names of the servers.

story-stores = { $count ->
    [one] stores
   *[other] store
} { $entries }
story-writes-slowly = { $count ->
    [one] gets { $entries }, but has to wait for its slow disk
   *[other] get { $entries }, but have to wait for their slow disks
}
story-catches-up = { $count ->
    [one] catches up: it gets
   *[other] catch up: they get
} { $entries } from { $leader }
story-replaces = { $count ->
    [one] overwrites
   *[other] overwrite
} { $old } with { $new }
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
story-snapshot-erases = { $server } installs { $leader }'s snapshot, and loses { $old }
story-also-learns = { $leader }'s message also says that { $entries } { $one ->
    [yes] is
   *[no] are
} committed
story-never-committed = { $count ->
    [one] The old entry was never committed, so Raft allows this
   *[other] The old entries were never committed, so Raft allows this
}
story-configuration = The configuration { $members } applies at once
# Names of entries.
story-no-op = a no-op
story-new-configuration = a new configuration
story-older = the old { $entries }

## Clients. $read is "x = 1", or story-absent.

story-crosses = { $client } crosses the partition, and asks { $to }. Unlike the client at a server, it is on no side
story-reads-memory = { $server } answers { $command } from its own memory. It asks no other server, so the value may be stale
story-read-confirmed = { $server } answers the read: a majority confirms that it still leads
story-reads = { $client } reads { $read }
story-reads-stale = { $client } reads { $read }, which is stale: { $newer } is committed
story-absent = no value for { $key }
story-opens-session = { $client } asks { $server } to open a session. It will then send { $command }
story-gets = { $client } gets { $output } for { $command }
story-erased = { $client } learns that { $command } failed. Another entry was committed in its place
story-no-value = { $client } gives up on { $command }
story-failed = { $client } gives up on { $command }: it did not take effect
story-unknown = { $client } gives up on { $command }: the outcome is unknown. Without an answer, a client cannot tell whether its write takes effect

## The rest

story-sites = The links between the { $count } sites are set
story-links = { $count } links get new settings
story-drops = { $count } messages are dropped
story-slow-disk = { $server }'s disk is slow enough to make elections time out
story-idle = Nothing has changed for a while
story-idle-leader = { $leader } leads term { $term }. Nothing has changed for a while
