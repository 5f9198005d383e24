# What other systems wrote: their files, and what these say.

foreign-system = { $system ->
    [Ovsdb] OVSDB
    [EtcdWal] etcd
    [EtcdLog] etcd
    [EtcdTrace] etcd's Raft
    [Nats] NATS
    [NatsStatus] NATS
    [PySyncObj] PySyncObj
    [Hashicorp] hashicorp/raft
    [Tlc] TLA+ specification
    [TlcJson] TLA+ specification
    [Itf] specification
    [Tester] MIT 6.5840 test
   *[Shiviz] ShiViz
}
foreign-file = { $system ->
    [Ovsdb] OVSDB cluster file
    [EtcdWal] etcd write-ahead log
    [EtcdLog] etcd log
    [EtcdTrace] trace of etcd's Raft
    [Nats] NATS log
    [NatsStatus] NATS status
    [PySyncObj] PySyncObj journal
    [Hashicorp] hashicorp/raft log
    [Tlc] TLC counterexample
    [TlcJson] TLC counterexample
    [Itf] ITF trace
    [Tester] 6.5840 tester page
   *[Shiviz] ShiViz log
}
foreign-title-cluster = { $is_group ->
    [yes] { $system }, Raft group { $cluster }
   *[no] { $system }, cluster { $cluster }
}
foreign-place = { $unit ->
    [byte] { $file }, byte { $at }
    [state] { $file }, state { $at }
    [annotation] { $file }, annotation { $at }
   *[line] { $file }, line { $at }
}

# Files that cannot be read at all. The first argument is “a Jepsen history” and the like.
foreign-not-read = { $kind ->
    [Empty] This file is empty.
    [Run] This is { $what }. `wavetank run` replays it.
    [Trace] This is { $what }. `wavetank run` replays the run from its recording.
    [Words] This is { $what }. `wavetank run` replays the run from its recording.
    [History] This is { $what }. `wavetank check-history` checks whether it is linearizable.
    [Porcupine] This is { $what }. `wavetank check-history` checks whether it is linearizable.
    [Jepsen] This is { $what }. `wavetank check-history` checks whether a history is linearizable.
   *[other] This is { $what }, not a Raft log that Wavetank can read. { -manual-foreign-files } lists the supported formats.
}
foreign-several-runs = This file holds several runs, one on each line. Add it to the Runs list in your browser, or give one line to `wavetank run`.
foreign-other-log = { $system ->
    [ovsdb] This is OVSDB's text log, which Wavetank does not read. Open the servers' database files instead.
    [kafka] This is a Kafka log, and Wavetank does not read Kafka's KRaft. { -manual-foreign-files } lists the supported formats.
    [groups] This looks like a log from Dgraph, CockroachDB or another program that runs several groups of etcd's Raft. Wavetank does not read such logs because it would mistake all the groups for one cluster. { -manual-foreign-files } lists the supported formats.
   *[tikv] This looks like a log from raft-rs or TiKV, which Wavetank does not read. { -manual-foreign-files } lists the supported formats.
}
foreign-several-writers = This hashicorp/raft log seems to mix lines from several servers (starting at line { $line }), and the lines do not name their hosts. Give each server's log as a file of its own, or keep the prefixes that your log collector adds.
foreign-document-too-large = A file that is one JSON value can have up to { $megabytes } MB and { $values } values, and this one has more. Export fewer states or variables.
foreign-state-too-large = The state at line { $line } is larger than { $megabytes } MB. Print fewer variables.
foreign-no-files = Nothing was read: none of these files is a Raft log that Wavetank can read.
foreign-two-reasons = { $first } { $second }
foreign-nothing-read = No term, vote or leader was read from { $files } ({ $kind }), so there is no verdict. { $system ->
    [Nats] NATS logs its elections only with `debug: true` (or -D).
    [Hashicorp] Only a candidate logs a term, and only in hashicorp/raft 1.0 or later, at level INFO (rqlite: -raft-log-level INFO). Add the other servers' logs from the time of an election.
    [EtcdLog] etcd logs its elections at level info. Give a part of the log that includes a start or an election.
    [Tlc] Wavetank reads a counterexample's states, which must have a `currentTerm` variable.
   *[other] { -manual-foreign-files } says what such a file has to contain.
}
foreign-record-too-long = A single record is larger than 256 MB. Is the file damaged?
foreign-gzip-damaged = This gzip file is damaged. Copy it again.
file-too-long = The file is longer than { $most } bytes, which is the limit for this kind of file. Shorten or split it, or check that it is the right file.
file-binary = This is binary data, not a text file. Is it the right file? If it is, save it as UTF-8.
file-hidden = Hidden files and folders are not read.
file-archive = This is a { $kind } archive. Unpack it first; only gzip files can be read directly.
file-not-utf-8 = This file isn't in UTF-8. Save it as UTF-8 and try again.
foreign-gzip-cut-off = the end of the gzip file is missing; everything before it was read

# Damage in a file that was read.
foreign-cut-off = the last record is incomplete, as after a crash
foreign-open-line = the last line has no line end, so it may be cut off
foreign-torn = the last write was torn, as after a crash; etcd discards it and all that follows
foreign-missing-segment = the segment before this one is missing, so its entries and votes are unknown
foreign-hash = the record does not match its checksum and was skipped
foreign-no-more-records = these bytes are not a record, so the rest of the file was not read
foreign-no-record = these bytes could not be read as a record and were skipped
foreign-no-json = the record is not JSON of the expected form and was skipped
foreign-no-header = the record was skipped, because no readable header says which server wrote the file
foreign-unknown-record = the record is of an unknown kind and was skipped
foreign-no-value = a variable of this state has no valid TLA+ value
foreign-no-term = this state has no `currentTerm` variable with a term for each server, so it was skipped
foreign-missing-entries = { $count ->
    [one] entry { $from } is missing before this one
   *[other] entries { $from } to { $to } are missing before this one
}

foreign-damage = { $place }: { $what }
foreign-more-damage = { $count ->
    [one] and damage in at least 1 more place
   *[other] and damage in at least { $count } more places
}

# What was read of a file.
foreign-read = { $facts ->
    [one] { $name }: { $kind }, 1 event
   *[other] { $name }: { $kind }, { $facts } events
}
foreign-read-partly = { $facts ->
    [one] { $name }: { $kind }, 1 event; left out: { $left_out }
   *[other] { $name }: { $kind }, { $facts } events; left out: { $left_out }
}

# What a file has and the account has not.
foreign-left-out = { $what ->
    [Lines] { $count ->
        [one] 1 line that is not about Raft
       *[other] { $count } lines that are not about Raft
    }
    [Details] { $count ->
        [one] 1 other line or record about Raft
       *[other] { $count } other lines or records about Raft
    }
    [Answers] { $count ->
        [one] 1 reply to a vote request whose term is unknown
       *[other] { $count } replies to vote requests whose terms are unknown
    }
    [Unattributed] { $count ->
        [one] 1 line whose server is unknown
       *[other] { $count } lines whose servers are unknown
    }
    [Terms] { $count ->
        [one] 1 new leader whose term is unknown
       *[other] { $count } new leaders whose terms are unknown
    }
    [Variables] { $count ->
        [one] 1 variable of the specification
       *[other] { $count } variables of the specification
    }
   *[Operations] { $count ->
        [one] 1 client operation, which `wavetank check-history` checks
       *[other] { $count } client operations, which `wavetank check-history` checks
    }
}
foreign-beyond = { $limit ->
    [LineLength] { $count ->
        [one] 1 line
       *[other] { $count } lines
    } beyond the limit of 1 MB for a line
   *[other] { $count ->
        [one] 1 record
       *[other] { $count } records
    } beyond the limit of { $limit ->
        [Names] 1024 server names of 1024 bytes each
        [Strands] 256 Raft groups or writing servers
        [Reversed] 128 MB for a log whose newest line is first
        [Events] 1,000,000 events
        [Records] 2,000,000 records
       *[Facts] 256 MB of events
    }
}
foreign-limit = { $file } has { $what }
foreign-limit-note = Not everything was read: { $limit }. Split the file, or filter it.
foreign-copy = everything, because { $file } has the same data

# The story. No full stops: each sentence stands on a line of its own.
foreign-starts = { $server } starts
foreign-starts-again = { $server } restarts
foreign-back-in-lower-term = { $server } comes back in term { $is } after term { $was }: its disk has lost something, or was restored from a backup
foreign-back-empty = { $server } comes back empty: its data was deleted
foreign-election = { $server } starts an election for term { $term }
foreign-tries = { $has_term ->
    [yes] { $server } tries to win term { $term }
   *[no] { $server } tries to be elected
}
foreign-leads-unknown-term = { $server } becomes the leader of a term that these files do not name
foreign-follows-again = { $has_tried ->
    [yes] { $server } has not won and becomes a follower again
   *[no] { $server } steps down
}
foreign-because = { $event }, because it { $cause }
foreign-states-cause = { $server } { $cause }
# What a server says of itself. It follows its name, or “because it”.
foreign-cause = { $cause ->
    [newerLog] has a more up-to-date log than { $peer }
    [heartbeat] has heard nothing from { $has_peer ->
        [yes] its leader { $peer }
       *[no] a leader
    } in time
    [election] got no majority in time
    [preVote] did not get a majority for its PreVote
    [quorum] cannot reach a majority
    [term] learns about a higher term{ $has_term ->
        [yes] {" "}({ $term })
       *[no] {""}
    }{ $has_peer ->
        [yes] {" "}from { $peer }
       *[no] {""}
    }
    [leader] learns about a new leader
    [lease] has recently heard from a leader (the lease has not expired)
    [transfer] was asked by { $peer } to take over
    [asksVote] asks { $peer } for its vote
    [asksPreVote] asks { $peer } for a PreVote
    [denied] is denied a PreVote by { $peer }
    [follows] follows { $peer }
    [lost] no longer has { $peer } as its leader
    [noVoter] is not a voter, so it doesn't start an election
    [noPeers] doesn't know any peers, so it doesn't start an election
   *[other] denies its vote to { $has_peer ->
        [yes] { $peer }
       *[no] a candidate
    }, since { $cause ->
        [refusesLease] it still has a leader{ $has_leader ->
            [yes] {" "}({ $leader })
           *[no] {""}
        }
        [refusesNonVoter] the candidate is not a voter in its configuration
       *[refusesLog] its own log is more up to date
    }
}
foreign-own-log-end = { $cause }; its log ends at entry { $index } (term { $term })
foreign-log-ends = { $cause }; its log ends at entry { $own_index } (term { $own_term }), and the candidate's at entry { $index } (term { $term })
foreign-last-terms = { $cause }; its log ends in term { $own_term }, and the candidate's in term { $term }
foreign-last-indexes = { $cause }; its log ends at entry { $own_index }, and the candidate's at entry { $index }
foreign-but-says = { $why } { $line }.
foreign-votes = { $server } votes for { $candidate } in term { $term }
foreign-refuses = { $server }, in term { $term }, denies its vote to { $candidate }
foreign-leads = { $server } becomes the leader of term { $term }
foreign-led-by-votes = { $leader } is the leader for term { $term }: a majority voted for it, and there are entries from this term
foreign-steps-down = { $server } steps down as the leader of term { $term }
foreign-follows = { $server } follows { $leader }, the leader of term { $term }
foreign-commits = { $count ->
    [one] { $server } commits entry { $to }
   *[other] { $server } commits entries { $from } to { $to }
}
foreign-replaces = { $count ->
    [one] { $server } replaces entry { $from } (term { $was }) with a different one
   *[other] { $server } deletes entries { $from } to { $to } (the first is from term { $was }) and stores a different entry { $from }
}
foreign-voters = { $server } uses a configuration in which { $voters } can vote
foreign-transfers = { $server } starts to transfer leadership to { $to }
foreign-leaves = { $server } leaves the cluster
foreign-pre-vote = { $granted ->
    [yes] { $server }, in term { $term }, grants { $candidate } a PreVote
   *[no] { $server }, in term { $term }, denies { $candidate } a PreVote
}
foreign-numbered = server { $number }
foreign-crashes = { $server } crashes
foreign-splits = The network is split into { $groups }
foreign-heals = All running servers are connected
foreign-remark = { $text }
foreign-end = The files end here
foreign-event = { $server }: { $text }
foreign-unseen = { $system ->
    [Ovsdb] These files record what was on disk. They have no messages, crashes or restarts, and only a leader's writes have timestamps.
    [EtcdWal] Write-ahead logs record what was on disk. They have no messages. For timestamps, restarts and leaders, add etcd's text logs from the same servers.
    [EtcdLog] etcd's log records elections and restarts. It has no entries and hardly any commits; those are recorded in the write-ahead logs in member/wal.
    [EtcdTrace] The trace has every message, but not the terms or contents of the entries.
    [Nats] The log records elections. It has no entries and hardly any commits.
    [NatsStatus] The status shows one moment. The servers' logs record what happened before.
    [PySyncObj] A journal has only the entries that are in the log now, and the file beside it has the last term and commitIndex. Neither records elections.
    [Hashicorp] The log records elections. It has no entries or commits. It gives a term only when a server is a candidate, and it records votes only at DEBUG level. Wavetank assumes that all the files come from one cluster and that each JSON file comes from one server.
    [Tlc] These are the specification's states in order. Its messages are not read.
    [TlcJson] These are the specification's states in order. Its messages are not read.
    [Itf] These are the specification's states in order. Its messages are not read.
    [Tester] The tester records its partitions, crashes and checks, but not the servers' votes or entries.
   *[Shiviz] The log says which events could have affected one another, but it says nothing about terms, votes or entries.
}
foreign-unseen-by-both = The write-ahead logs record entries, votes and commits, and the servers' own logs record elections and restarts. Only the servers' own logs have timestamps, and neither kind of log has the messages that carry entries.

foreign-clock = { $server }'s clock was at least { $by } behind, judging by the causal order of events. Its timestamps have been corrected.
foreign-rollback-note = { $cause } ({ $place }). Raft assumes that this never happens.

# Verdicts.
foreign-up-to-date-votes = Up-to-date votes
foreign-two-leaders = Term { $term } has two leaders: { $one } and { $other }.
foreign-after-rollback = First, { $cause }. Then: { $violation }
foreign-outdated-vote = { $voter } voted for { $candidate }, whose log ended at entry { $index } (term { $term }), although its own log ended at entry { $own_index } (term { $own_term }) and was more up to date (§5.4.1).
foreign-replaced-committed = { $server } replaced its committed entry { $index } (term { $was }) with an entry from term { $is }.
foreign-deleted-committed = { $server } deleted its committed entry { $index }.
foreign-committed-other = At index { $index }, { $first } committed an entry from term { $one }, but { $second } committed { $equal ->
    [yes] a different entry from the same term.
   *[no] a different entry, from term { $other }.
}
foreign-compared = { $question ->
    [ElectionSafety] { $count ->
        [one] 1 mention of a leader
       *[other] { $count } mentions of leaders
    }
    [LeaderAppendOnly] { $count ->
        [one] 1 entry appended by a leader
       *[other] { $count } entries appended by leaders
    }
    [LogMatching] { $count ->
        [one] 1 entry compared with its copy
       *[other] { $count } entries compared with their copies
    }
    [LeaderCompleteness] { $count ->
        [one] 1 leader's log
       *[other] { $count } leaders' logs
    }
    [OneVote] { $count ->
        [one] 1 vote
       *[other] { $count } votes
    }
    [UpToDateVotes] { $count ->
        [one] 1 vote
       *[other] { $count } votes
    }
    [Monotone] { $count ->
        [one] 1 term or commitIndex, which did not decrease
       *[other] { $count } terms and commitIndexes, none of which decreased
    }
    [Order] { $count ->
        [one] 1 commitIndex, within its log
       *[other] { $count } commitIndexes, each within its log
    }
   *[StateMachineSafety] { $count ->
        [one] 1 entry
       *[other] { $count } entries
    }
}
foreign-missing = { $missing ->
    [leaders] these files do not mention a leader, or do not contain any entries that a leader appended
    [votes] these files do not contain any votes that were granted
    [logEnds] these files do not show where the voter's log and the candidate's log ended for any granted vote
    [disks] these files do not say what was on disk
    [commits] these files do not contain any commits
    [entries] these files do not contain any log entries
    [otherLogs] these files do not contain a second copy of any entry
   *[laterLeaders] these files do not contain the log of any leader elected after a commit
}

# On the page.
foreign-page-title = Real logs
foreign-page-title-mixed = Real logs and client histories
foreign-page-other-files = Other files
foreign-page-incomplete = Not all logs could be read, so the verdicts are incomplete.
foreign-page-choose = Choose the logs of a real cluster or a history of client operations, or drop or paste them here.
foreign-page-pasted = pasted text
foreign-page-not-a-log = The pasted text is not a Raft log or a history that Wavetank can read. { -manual-foreign-files } lists the supported formats.
foreign-page-reading = Reading the files …
foreign-page-cluster = Cluster
foreign-page-empty = These files say nothing about elections, entries or commits.
foreign-page-back = Previous step
foreign-page-on = Next step
foreign-page-step = Step of the story
foreign-page-at = after { $at }
foreign-page-tape = Terms and leaders, one row for each server
foreign-page-leads = leader of term { $term }
foreign-page-most = The logs of the first { $shown } of { $count } servers:
foreign-page-entry = { $kind ->
    [Configuration] config
    [Noop] no-op
   *[Data] data
}
foreign-page-ends = { $last ->
    [0] empty log
   *[other] log ends at entry { $last } (contents unknown)
}
foreign-page-properties = Raft's properties
foreign-page-verdict = { $verdict ->
    [Held] held ({ $why }).
    [Violated] was violated. { $why }
   *[Unknown] cannot be judged: { $why }.
}
foreign-page-show = Show
foreign-page-story = What happened
foreign-page-left-out = { $count ->
    [one] 1 line is left out here. `wavetank open --all` prints it.
   *[other] { $count } lines are left out here. `wavetank open --all` prints them.
}
foreign-page-files = What these files contain
foreign-page-diagram = Space-time diagram: one row for each server, one arrow for each message
foreign-page-no-messages = No space-time diagram: it needs messages or vector clocks, and none were read from these files.
foreign-page-event-back = Previous event
foreign-page-event-on = Next event
foreign-page-uncertain = Dashed arrows are uncertain: the files have several identical messages, or an event is missing.
foreign-page-gap = { $count ->
    [one] The dotted line marks 1 event that is left out, with its arrows. `wavetank open --json` prints all events.
   *[other] Dotted lines mark { $count } events that are left out, with their arrows. `wavetank open --json` prints all events.
}
foreign-message = { $sent ->
    [yes] { $from } sends { $kind } to { $to } ({ $fields })
   *[no] { $to } receives { $kind } from { $from } ({ $fields })
}
foreign-message-fields = { $reject ->
    [yes] rejection, term: { $term }, index: { $index }, entries: { $entries }
   *[no] term: { $term }, index: { $index }, entries: { $entries }
}
foreign-page-server = Server at this step
foreign-page-server-next = Go to this server's next step
foreign-page-unknown = not in these files so far
foreign-page-field = { $field ->
    [Term] Term
    [Role] Role
    [Leader] Leader of this term
    [Vote] Voted for
    [Last] Last log index
   *[Commit] commitIndex
}
foreign-page-role = { $role ->
    [Leader] leader
    [Candidate] candidate
    [PreCandidate] pre-candidate
   *[Follower] follower
}
foreign-page-faults = Dashed: candidate. Thin line: down. Triangle: startup. During a partition, only servers with the same letter can reach each other.

# Goals.
foreign-goal = Goal
foreign-goal-find = Find
foreign-goal-about = Finds the first moment at which a condition holds.
foreign-goal-names = Servers: { $names }.
foreign-goal-step = The goal holds: { $goal }
foreign-goal-holds = The goal first holds at { $place }.
foreign-goal-holds-by = The goal holds at { $place }. It may have held earlier, at a moment for which these files do not determine { $missing }.
foreign-goal-beyond = The goal cannot be decided: it is never seen to hold, but { $limit }.
foreign-goal-never = The goal does not hold at any moment in these files.
foreign-goal-undecided = The goal cannot be decided: it is never seen to hold, but at { $undecided } of { $moments } { $moments ->
    [one] moment
   *[other] moments
} these files do not determine { $missing }.
foreign-goal-servers = Goals work with up to { $most } servers, and these files name more.
