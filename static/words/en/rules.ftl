# The rules of Raft, what each compares, and what happens while it is off.

# A rule in one clause: it follows a colon, or is a label.
rule-title = { $rule ->
    [stepDownOnHigherTerm] a server that sees a higher term becomes a follower
    [dropStaleReplies] replies to requests from lower terms are ignored
    [randomisedTimeouts] election timeouts are chosen at random from a range
    [voteTimerOnlyOnGrant] a vote request resets the election timer only if the vote is granted
    [appendTimerOnlyCurrent] AppendEntries resets the election timer only if its term is current
    [refuseStaleVoteRequest] vote requests from lower terms are denied
    [oneVotePerTerm] a server votes for at most one candidate per term, first come, first served
    [voteKeptWithinTerm] a server keeps its vote until the term ends
    [logUpToDate] a candidate gets a vote only if its log is at least as up to date as the voter's
    [lastTermFirst] the log whose last entry is from the higher term is more up to date
    [lengthBreaksTies] if two logs end with the same term, the longer one is more up to date
    [quorumOfAll] a candidate needs votes from a majority of all voters, including crashed ones
    [candidateStepsBack] a candidate that hears from the leader for its term becomes a follower
    [refuseStaleAppend] AppendEntries from lower terms are rejected
    [prevLogIndex] AppendEntries is rejected if the log has no entry at prevLogIndex
    [prevLogTerm] AppendEntries is rejected if the entry at prevLogIndex has a different term
    [heartbeatChecked] a heartbeat must pass the same consistency check as any other AppendEntries
    [deleteConflicts] entries that conflict with the leader's are deleted
    [truncateOnlyOnConflict] the log is truncated only where an entry conflicts
    [newTailReplacesSuffix] when an entry conflicts, all entries after it are deleted too
    [commitUpToLastNew] a follower sets commitIndex to leaderCommit or the index of the last new entry, whichever is smaller
    [matchFromRequest] matchIndex covers only what the acknowledged request contained
    [leaderCountsSelfWhenDurable] a leader counts its own copy of an entry only once it is on disk
    [commitAfterQuorum] an entry is committed only after a majority has stored it
    [commitOnlyCurrentTerm] a leader commits only entries from its own term by counting replicas
    [replyAfterFsync] a server sends a message only after the state it depends on is on disk
    [termSurvivesCrash] currentTerm survives a crash
    [voteSurvivesCrash] votedFor survives a crash
    [logSurvivesCrash] the log survives a crash
    [termAndVoteTogether] term and vote are saved in a single write
    [checksumEndsLog] an incomplete entry at the end of the log is detected by its checksum and removed on restart
    [freshIdentity] a server that has lost its disk may only rejoin under a new identity
    [preVote] a server starts an election only after learning that a majority would vote for it
    [checkQuorum] a leader that has not heard from a majority for an election timeout steps down
    [stickiness] a server that has recently heard from a leader ignores vote requests
    [transferWaitsForCatchUp] leadership is transferred only to a server that has the leader's whole log
    [configurationOnAppend] a server uses the latest configuration in its log, whether or not it is committed
    [oneChangeAtATime] a configuration change starts only after the previous one is committed
    [changeAfterOwnTermCommit] a leader changes the configuration only after committing an entry from its own term
    [jointPhase] a change of more than one voter goes through a joint configuration
    [learnersNotCounted] non-voting members (learners) receive the log but do not count towards majorities
    [learnersCatchUpFirst] a new server becomes a voter only after it has caught up
    [leaderOutsideNotCounted] a leader that is not part of the configuration does not count itself
    [removedLeaderStepsDownAfterCommit] a leader that removes itself remains leader until the change is committed
    [snapshotOnlyIfNewer] a snapshot that covers nothing beyond commitIndex is ignored
    [snapshotKeepsSuffix] installing a snapshot keeps the log entries that follow it
    [snapshotCarriesConfiguration] a snapshot includes the configuration
    [snapshotCarriesSessions] a snapshot includes the client sessions
    [sessions] a command that was already applied is answered from its session and not applied again
    [readConfirmed] a read is answered only after a majority has confirmed the leader
    [readAfterOwnTermCommit] a leader answers reads only after committing an entry from its own term
    [leaseBoundedByDrift] a lease is shorter than the election timeout by the allowed clock drift
    [leaseGivenUpOnTransfer] a leader gives up its lease when it asks another server to take over
    [leaseNeedsStickiness] a lease is valid only if servers that hear from a leader deny their votes
    [restartedVoterWaits] with leases, a restarted server waits one election timeout before it votes
    [countVotesOnce] a vote that arrives twice counts once
   *[preVoteLogUpToDate] a PreVote is granted only to a server whose log is at least as up to date as the voter's
}

# What happens while a rule is off, behind "Off:".
rule-turned-off = { $rule ->
    [stepDownOnHigherTerm] a candidate or leader that sees a higher term adopts it but keeps its role.
    [dropStaleReplies] replies to requests from lower terms are processed like current ones.
    [randomisedTimeouts] every election timeout is the shortest value in the range.
    [voteTimerOnlyOnGrant] every vote request resets the election timer, even if the vote is denied.
    [appendTimerOnlyCurrent] AppendEntries from lower terms reset the election timer too.
    [refuseStaleVoteRequest] vote requests from lower terms are processed as if they were current.
    [oneVotePerTerm] a server may vote for several candidates in the same term.
    [voteKeptWithinTerm] a server forgets its vote when it steps down without changing its term. It also forgets its vote when it hears from the leader for its term, even if it rejects that leader's entries.
    [logUpToDate] votes are granted regardless of the candidate's log.
    [lastTermFirst] only the lengths of the two logs are compared.
    [lengthBreaksTies] only the terms of the two logs' last entries are compared.
    [quorumOfAll] a candidate needs votes only from a majority of the servers that have answered.
    [candidateStepsBack] a candidate that hears from the leader for its term remains a candidate.
    [refuseStaleAppend] AppendEntries from lower terms are processed as if they were current.
    [prevLogIndex] new entries are appended to the end of the log even if the entry that should come before them is missing.
    [prevLogTerm] the entry at prevLogIndex may have any term.
    [heartbeatChecked] heartbeats skip the consistency check, and leaderCommit applies to the follower's whole log.
    [deleteConflicts] entries that conflict with the leader's are kept.
    [truncateOnlyOnConflict] everything after prevLogIndex is deleted before new entries are appended.
    [newTailReplacesSuffix] entries that follow the last new entry are kept, even if an earlier entry was replaced.
    [commitUpToLastNew] a follower sets commitIndex to leaderCommit or to the end of its own log, whichever is smaller.
    [matchFromRequest] a follower that acknowledges a request is assumed to have the leader's whole log.
    [leaderCountsSelfWhenDurable] a leader counts its own copy of an entry before the copy is on disk.
    [commitAfterQuorum] a leader commits an entry without waiting for a majority.
    [commitOnlyCurrentTerm] any entry stored by a majority is committed, whatever its term (Figure 8).
    [replyAfterFsync] messages are sent before the state they depend on is on disk.
    [termSurvivesCrash] a restarted server starts in term 0.
    [voteSurvivesCrash] a restarted server doesn't remember its vote.
    [logSurvivesCrash] a restarted server has an empty log.
    [termAndVoteTogether] the term and the vote are written one after the other, and messages that depend on both are sent after the first write.
    [checksumEndsLog] an incomplete entry left by an interrupted write is treated as a valid entry.
    [freshIdentity] a server whose disk was wiped returns under its old name.
    [preVote] a follower starts an election as soon as it times out, and servers grant a PreVote even if they are hearing from a leader.
    [checkQuorum] a leader remains leader even if it doesn't hear from a majority.
    [stickiness] a server votes even if it has recently heard from a leader.
    [transferWaitsForCatchUp] TimeoutNow is sent immediately, whatever the receiver's log contains.
    [configurationOnAppend] a configuration takes effect only once it is committed.
    [oneChangeAtATime] a configuration change may start while another is in progress.
    [changeAfterOwnTermCommit] a leader may change the configuration before it has committed an entry from its own term.
    [jointPhase] the cluster switches directly to the new configuration.
    [learnersNotCounted] entries stored by non-voting members count towards majorities.
    [learnersCatchUpFirst] a new server becomes a voter as soon as it is added.
    [leaderOutsideNotCounted] a leader that is not part of the configuration counts itself.
    [removedLeaderStepsDownAfterCommit] a leader that removes itself steps down as soon as it has appended the change.
    [snapshotOnlyIfNewer] a snapshot is installed even if the server has already committed more than the snapshot covers.
    [snapshotKeepsSuffix] installing a snapshot discards the whole log.
    [snapshotCarriesConfiguration] a server that installs a snapshot keeps its previous configuration.
    [snapshotCarriesSessions] snapshots don't include the client sessions.
    [sessions] a command that arrives twice is applied twice.
    [readConfirmed] a leader answers reads without checking that it is still the leader.
    [readAfterOwnTermCommit] a new leader assumes that its commitIndex is up to date as soon as it is elected.
    [leaseBoundedByDrift] a lease lasts as long as the minimum election timeout, measured by the leader's own clock.
    [leaseGivenUpOnTransfer] a leader that transfers its leadership keeps its lease.
    [leaseNeedsStickiness] leases are used even if servers may vote while they are hearing from a leader.
    [restartedVoterWaits] a restarted server may vote immediately, although it may have heard from a leader just before it crashed.
    [countVotesOnce] every copy of a vote counts as a separate vote.
   *[preVoteLogUpToDate] a PreVote is granted regardless of the log of the server that asks for it.
}

# What happens in the recording that shows what a rule is good for.
recording-without-rule = { $recording ->
    [stepDownOnHigherTerm] S1, the leader for term 2, learns about term 3, in which S2 is the leader. S1 adopts term 3 but doesn't step down.
    [dropStaleReplies] Two votes that S1 was granted in term 2 arrive while it is a candidate in term 3, and S1 counts them for term 3. The same two voters also elect S5 in term 3.
    [randomisedTimeouts] All servers time out at the same moment and vote for themselves. The same thing happens in every election.
    [voteTimerOnlyOnGrant] S1 can't win because its log is too short, but its fast clock makes it time out first. Each of its vote requests resets the election timers of the servers that could win.
    [appendTimerOnlyCurrent] S1 is still the leader because it doesn't know that its term has ended. Its heartbeats keep S3, which could win, from starting an election.
    [refuseStaleVoteRequest] Granting a vote request from a lower term has no effect, because the reply carries the voter's higher term and turns the candidate into a follower. If the candidate has already reached that higher term, it ignores the reply, which answers an outdated request.
    [oneVotePerTerm] S2 votes for both S1 and S3 in the same term.
    [voteKeptWithinTerm] S1 wins an election with the help of its own vote. It then steps down, forgets that vote and helps to elect S3 in the same term.
    [voteKeptWithinTerm-heard] S2 votes for S1 but forgets that vote when S1's first heartbeat arrives. When S3's request for the same term arrives late, S2 votes for S3 too.
    [logUpToDate] S3 is missing a committed entry. S2 has the entry but votes for S3 anyway, and S3 wins.
    [lastTermFirst] S3's log is longer than S2's, but its last entry is from a lower term. S2 votes for S3 even though S3 doesn't have S2's last entry, which is committed.
    [lengthBreaksTies] S2's and S3's logs end with the same term, but S3 doesn't have S2's last entry, which is committed. S2 votes for S3 anyway.
    [quorumOfAll] S1 and S5 are both isolated. Each of them wins an election with just its own vote because no other server answers.
    [candidateStepsBack] S4 remains a candidate although S2 is the leader for the same term. S4 then learns from S2 that the cluster has shrunk from five servers to three. The votes that S4 collected weren't a majority of five servers, but they are a majority of three.
    [refuseStaleAppend] A delayed entry from term 2 replaces an entry that was committed in term 3.
    [prevLogIndex] S2 has only one entry, but it appends the leader's fourth entry anyway, directly after the first.
    [prevLogTerm] S2 appends the leader's fourth entry even though the two logs disagree about the term of the preceding entry.
    [heartbeatChecked] A heartbeat carries the leader's commitIndex to S2, which then commits an entry that no other server has.
    [deleteConflicts] S2 keeps its second entry even though it conflicts with the leader's. S2 then appends the leader's third entry after the conflicting entry.
    [truncateOnlyOnConflict] Two requests arrive out of order. Because the delayed request carries fewer entries, S2 deletes an entry that it has already acknowledged.
    [newTailReplacesSuffix] S2 replaces its second entry with the leader's, but it keeps its own third entry, which followed the entry that was replaced.
    [commitUpToLastNew] S1 sends S2 a heartbeat while S1's entries are still waiting to be sent. The two logs agree only on the first entry, but S2 also commits its own second entry.
    [commitUpToLastNew-lateReply] S1 processes a delayed rejection from term 2 and lowers nextIndex too far. Its next request doesn't reach as far as S2's own last entry, but S2 commits that entry anyway.
    [matchFromRequest] S2 acknowledges a heartbeat, and S1 wrongly concludes that S2 also has an entry that S1 appended after it sent the heartbeat.
    [leaderCountsSelfWhenDurable] S3 commits an entry that so far only S2 has written to disk. S3 crashes before it has written its own copy, and it later helps to elect S1.
    [commitAfterQuorum] S1 commits an entry that no other server has, and S2 is elected without that entry.
    [commitOnlyCurrentTerm] As in Figure 8, S1 becomes the leader again in a higher term, counts three copies of its entry from term 2 and commits the entry. S5, whose last entry is from term 3, is then elected without the committed entry.
    [replyAfterFsync] S2 acknowledges an entry but crashes before the entry is on disk. S2 then helps to elect S3, which doesn't have the entry.
    [replyAfterFsync-heartbeat] While it is still writing an entry to disk, S2 answers a heartbeat and reports that its log matches the leader's. S2 then crashes and helps to elect S3, which doesn't have the entry.
    [termSurvivesCrash] S2 votes for S1 and then restarts in term 0. It goes on to vote for S3 in the same term in which it voted for S1.
    [voteSurvivesCrash] S2 votes for S1, restarts without remembering its vote, and votes for S3 in the same term.
    [logSurvivesCrash] S2 has acknowledged a committed entry. It restarts with an empty log and helps to elect S3, which doesn't have the entry.
    [termAndVoteTogether] S2 sends S1 its vote after saving the new term but before saving the vote. S2 crashes and then votes for S3 in the same term.
    [checksumEndsLog] S2 loses power while writing an entry. After restarting, it treats the fragment as a complete entry and applies something that no other server applies.
    [freshIdentity] S2 is one of the two servers that have a committed entry. It loses its disk, returns under its old name and helps to elect S3, which doesn't have the entry.
    [preVote] S3 can send messages but can't receive any. It starts one election after another, and each new term forces a leader to step down, even though that leader could serve all the other servers.
    [checkQuorum] The other servers receive S1's messages, but S1 doesn't receive theirs. S1 can't commit anything, and its heartbeats keep the others from electing a working leader.
    [stickiness] S4 doesn't know that it has been removed. It starts one election after another, and each new term forces a leader to step down, even though that leader could serve the whole cluster.
    [transferWaitsForCatchUp] S3 is asked to take over while it is still missing ten entries. It starts an election, but the other servers have to deny their votes.
    [configurationOnAppend] After two configuration changes, S2 restarts and uses the old configuration of three servers. S2 wins with two of those three votes, while S4 wins with three votes out of five.
    [oneChangeAtATime] S1 adds S4 and S5 at the same time and is elected by three of the five servers. Two of the three original servers don't know about either change, and they elect S2.
    [changeAfterOwnTermCommit] This is the bug that was found in 2015. In a cluster of four servers, S1 adds a server, and S2 removes a server in a different term. The two new configurations have majorities with no server in common.
    [jointPhase] The cluster grows from three servers to five in one step. Three of the five servers elect S1, while two of the three original servers elect S2.
    [learnersNotCounted] S1 commits an entry that is stored only on S1 and on the non-voting member S4. S2 and S3 then elect a leader that doesn't have the entry.
    [learnersCatchUpFirst] S4 becomes a voter while its log is still empty and S3 is down. Nothing can be committed until S4 has received the whole log.
    [leaderOutsideNotCounted] S1 has removed itself from the cluster but still counts its own copy of an entry. The only other copy is on S2, so S3 and S4 can then elect a leader that doesn't have the entry.
    [removedLeaderStepsDownAfterCommit] S1 removes itself and steps down before S2 has received the change. S1 is then shut down, and S2 waits forever for S1's vote.
    [snapshotOnlyIfNewer] A delayed copy of a snapshot makes S2 forget a committed entry that comes after the snapshot.
    [snapshotKeepsSuffix] S2 installs a snapshot and discards the committed entry that follows the snapshot in the log.
    [snapshotCarriesConfiguration] S2 installs a snapshot that covers two configuration changes, but it still uses the old configuration of three servers. S2 wins with two of those three votes, while S4 wins with three votes out of five.
    [snapshotCarriesSessions] S2 installs a snapshot that doesn't include the client's session. As a result, S2 skips a command that was confirmed to the client, and it later becomes the leader.
    [sessions] The client repeats its command because the reply was lost, and x is incremented twice.
    [readConfirmed] S1 doesn't know that S3 has become the leader and written a new value to x, so S1 answers a read with the old value.
    [readAfterOwnTermCommit] S2, the new leader, doesn't know yet that the entry x = 1 in its log is committed. Its answer to a read therefore misses that write.
    [leaseBoundedByDrift] Because S1's clock is slow and the other servers' clocks are fast, S1's lease is still running when the others time out. They elect S3, and S1 answers a read with the old value.
    [leaseGivenUpOnTransfer] S1 transfers its leadership to S3 but doesn't learn that S3 has been elected. S1 then answers a read under the lease that it still holds.
    [leaseNeedsStickiness] S2 has just heard from S1 but votes for S3 anyway. S1 then answers a read under its lease.
    [restartedVoterWaits] S2 restarts just after hearing from S1 and immediately votes for S3. S1 then answers a read under its lease.
    [countVotesOnce] S2's vote reaches S1 twice and is counted twice. Including its own vote, S1 counts three votes out of five. S3, S4 and S5 elect S5 in the same term.
   *[preVoteLogUpToDate] S3 is missing an entry and doesn't receive the infrequent heartbeats that S1, the leader, sends. When S2 hasn't heard from S1 for a while, it grants S3 a PreVote. S3's higher term then forces S1 to step down, although S3 can never win.
}

rule-no-server = no server
# A configuration by its members.
rule-members = { $kind ->
    [joint] { $voters } (new) together with { $outgoing } (old)
    [learning] { $voters } (non-voting: { $learners })
    [jointAndLearning] { $voters } (new) together with { $outgoing } (old), plus the non-voting { $learners }
   *[simple] { $voters }
}
rule-span = { $fixed ->
    [yes] { $from }
   *[no] { $from } to { $to }
}
rule-log-end = term { $term } at index { $index }

# Why a step went as it did. `why-reason` is what the rule compared: a clause that follows "because" or a colon, or begins a
# sentence. `why-refusal` is what came of it with the rule on, `why-anyway` with the rule off.
why-refused = { $reason }, { $then }
why-passed-anyway = { $reason }. The rule is off, { $then }

why-reason = { $rule ->
    [refuseStaleVoteRequest] { $held ->
        [yes] the request is for term { $left }, which is not lower than the voter's term { $right }
       *[no] the request is for term { $left }, but the voter is already in term { $right }
    }
    [oneVotePerTerm] { $held ->
        [yes] { $left ->
            [none] the voter has not voted in this term yet, so it can vote for { $right }
           *[other] the voter has already voted for { $left } in this term, and { $right } is asking again
        }
       *[no] the voter has already voted for { $left } in this term
    }
    [countVotesOnce] this vote was already counted, and counting the copy would raise the total from { $left } to { $right }
    [lastTermFirst] { $held ->
        [yes] comparing only the lengths of the two logs would give the same result
       *[no] { $left ->
            [yes] the candidate's log is shorter, but its last entry is from a higher term
           *[no] the candidate's log is at least as long, but its last entry is from a lower term
        }
    }
    [lengthBreaksTies] { $held ->
        [yes] comparing only the terms of the last entries would give the same result
       *[no] { $left ->
            [yes] the candidate's last entry is from a lower term, but its log is at least as long
           *[no] the candidate's last entry is not from a lower term, but the candidate's log is shorter
        }
    }
    [voteKeptWithinTerm] { $left ->
        [none] the server has not voted in this term
       *[other] the server voted for { $left } in this term
    }
    [quorumOfAll] { $held ->
        [yes] all voters have answered ({ $left })
       *[no] the voters are { $left }, but not all of them have answered ({ $right } did)
    }
    [candidateStepsBack] the server is in term { $left } and heard from a leader while asking for votes
    [stepDownOnHigherTerm] the server is in term { $left }, and the message is from term { $right }
    [preVote] an election would raise the term from { $left } to { $right }
    [preVoteAsked] { $held ->
        [yes] the voter has not heard from a leader recently and is not the leader itself
       *[no] the voter has recently heard from a leader, is the leader itself, or has just restarted
    }
    [checkQuorum] { $held ->
        [yes] the leader counts { $left } as recently active, and that is a quorum of { $right }
       *[no] the leader counts only { $left } as recently active, and that is not a quorum of { $right }
    }
    [stickiness] { $held ->
        [yes] { $right ->
            [yes] a leader requested this election
           *[no] the server has not heard from a leader recently and is not the leader itself
        }
       *[no] the server has recently heard from a leader, is the leader itself, or has just restarted, and no leader requested this election
    }
    [transferWaitsForCatchUp] { $left ->
        [0] the target server is not known to have any entries yet, and the leader's log ends at index { $right }
       *[other] the target server's log is known to match up to index { $left }, and the leader's log ends at index { $right }
    }
    [randomisedTimeouts] { $held ->
        [yes] election timeouts are always { $left }
       *[no] election timeouts range from { $left }
    }
    [voteTimerOnlyOnGrant] { $held ->
        [yes] the vote was granted, which resets the election timer
       *[no] the vote was denied, and only a granted vote resets the election timer
    }
    [appendTimerOnlyCurrent] the AppendEntries request is from term { $left }, but the server is already in term { $right }
    [dropStaleReplies] { $held ->
        [yes] the reply answers a request for term { $left }, and replies for that term still count
       *[no] the reply answers a request for term { $left }, but only replies for term { $right } count now
    }
    [refuseStaleAppend] { $held ->
        [yes] the leader's request is from term { $left }, which is not lower than the server's term { $right }
       *[no] the leader's request is from term { $left }, but the server is already in term { $right }
    }
    [prevLogIndex] { $held ->
        [yes] prevLogIndex is { $left }, and the log ends at index { $right }
       *[no] prevLogIndex is { $left }, but the log ends at index { $right }
    }
    [prevLogTerm] { $held ->
        [yes] { $left ->
            [0] prevLogIndex is 0, where all logs match
           *[other] the entry at prevLogIndex is from term { $left } in both logs
        }
       *[no] { $left ->
            [none] the log no longer has the entry at prevLogIndex, and prevLogTerm is { $right }
           *[other] the entry at prevLogIndex is from term { $left }, but prevLogTerm is { $right }
        }
    }
    [heartbeatChecked] { $held ->
        [yes] { $left ->
            [yes] the request passed the consistency check
           *[no] the request carries entries and failed the consistency check
        }
       *[no] the heartbeat failed the consistency check
    }
    [deleteConflicts] the log matches the leader's only up to index { $left }, but it ends at index { $right }
    [truncateOnlyOnConflict] the log has no conflict up to index { $left }, and prevLogIndex is { $right }
    [newTailReplacesSuffix] { $right ->
        [0] nothing after the new entries has to be deleted
        [one] 1 entry follows the replaced entries
       *[other] { $right } entries follow the replaced entries
    }
    [commitUpToLastNew] { $held ->
        [yes] this request shows that the log is committed up to index { $left }
       *[no] the request only shows that the logs match up to index { $left }, but leaderCommit would allow committing up to index { $right }
    }
    [matchFromRequest] the acknowledged request covered the log up to index { $left }, and the leader's log ends at index { $right }
    [leaderCountsSelfWhenDurable] the leader's log is on disk up to index { $left } and in memory up to index { $right }
    [commitAfterQuorum] { $left ->
        [0] the leader doesn't count any entry as stored by a majority yet, and its log ends at index { $right }
       *[other] a majority has stored the log up to index { $left }, and the leader's log ends at index { $right }
    }
    [commitOnlyCurrentTerm] { $held ->
        [yes] the last entry stored by a majority is from term { $left }, the leader's current term
       *[no] the last entry stored by a majority is from term { $left }, but the leader is in term { $right }
    }
    [replyAfterFsync] the message depends on disk write { $left }, which is not complete yet
    [termSurvivesCrash] the term on disk is { $left }
    [voteSurvivesCrash] { $left ->
        [none] there is no vote on disk
       *[other] the vote on disk is for { $left }
    }
    [logSurvivesCrash] the log on disk ends at index { $left }
    [termAndVoteTogether] the server has to save both its term and its vote
    [checksumEndsLog] an interrupted write left part of an entry at index { $left }, and the log is complete up to index { $right }
    [freshIdentity] { $left } has lost its disk, and with it its term, vote and log
    [configurationOnAppend] { $held ->
        [yes] the latest configuration in the log, { $left }, is the same as the last one known to be committed
       *[no] the latest configuration in the log is { $left }, and the last one known to be committed is { $right }
    }
    [oneChangeAtATime] { $held ->
        [yes] the latest configuration is at index { $left } and commitIndex is { $right }, so that configuration is committed
       *[no] the latest configuration is at index { $left }, but commitIndex is only { $right }
    }
    [changeAfterOwnTermCommit] { $held ->
        [yes] the last committed entry is from term { $left }, the leader's own term
       *[no] { $left ->
            [0] nothing is known to be committed yet, and the leader is in term { $right }
           *[other] the last entry known to be committed is from term { $left }, but the leader is in term { $right }
        }
    }
    [jointPhase] the new configuration is { $right }, and the joint configuration that should come before it is { $left }
    [learnersNotCounted] a majority of the voters has the log up to index { $left }, and if non-voting members were counted, the index would be { $right }
    [leaderOutsideNotCounted] a majority of the voters has the log up to index { $left }, and if the leader were counted, the index would be { $right }
    [learnersCatchUpFirst] { $left ->
        [0] a new server may take up to { $right } { $right ->
            [one] round
           *[other] rounds
        } to catch up
       *[other] catching up has taken { $left } of { $right } { $right ->
            [one] round
           *[other] rounds
        }
    }
    [removedLeaderStepsDownAfterCommit] the leader is not a voter in the new configuration
    [snapshotOnlyIfNewer] { $held ->
        [yes] the snapshot covers the log up to index { $left }, and commitIndex is only { $right }
       *[no] the snapshot covers the log only up to index { $left }, but commitIndex is already { $right }
    }
    [snapshotKeepsSuffix] { $left ->
        [yes] the log contains the snapshot's last entry
       *[no] the log does not contain the snapshot's last entry, so the whole log is discarded
    }
    [snapshotCarriesConfiguration] { $held ->
        [yes] the snapshot's configuration, { $left }, is the one that the server already uses
       *[no] the snapshot's configuration is { $left }, and the server was using { $right }
    }
    [snapshotCarriesSessions] { $left ->
        [0] the snapshot includes no client sessions
        [one] the snapshot includes 1 client session
       *[other] the snapshot includes { $left } client sessions
    }
    [sessionsRepeated] the client's session shows that command { $left } was already applied
    [sessionsLate] this is the client's command { $left }, but its session is already at command { $right }
    [sessions] this is the client's command { $left }, but the client has no active session
    [readConfirmed] { $held ->
        [yes] the read needed a majority to answer heartbeat round { $left }, and round { $right } has been answered
       *[no] { $right ->
            [0] the read needs a majority to answer heartbeat round { $left }, and no round has been answered yet
           *[other] the read needs a majority to answer heartbeat round { $left }, but the last answered round is { $right }
        }
    }
    [readAfterOwnTermCommit] { $held ->
        [yes] the last committed entry is from term { $left }, the leader's own term
       *[no] { $left ->
            [0] nothing is known to be committed yet, and the leader is in term { $right }
           *[other] the last entry known to be committed is from term { $left }, but the leader is in term { $right }
        }
    }
    [leaseBoundedByDrift] the lease lasts { $left } if it allows for clock drift and { $right } if it doesn't
    [leaseGivenUpOnTransfer] { $held ->
        [yes] the leader has not asked another server to take over in this term
       *[no] the leader has asked another server to take over in this term
    }
    [leaseNeedsStickiness] { $held ->
        [yes] servers deny their votes while they are hearing from a leader
       *[no] servers may vote even while they are hearing from a leader
    }
   *[restartedVoterWaits] the server has just started and may have heard from a leader before that
}

why-refusal = { $rule ->
    [refuseStaleVoteRequest] so the request is denied
    [oneVotePerTerm] so it does not vote for { $right } as well
    [logUpToDate] and the vote is denied
    [preVoteLogUpToDate] and the PreVote is denied
    [countVotesOnce] so the copy is ignored
    [lastTermFirst] so the terms of the last entries decide
    [lengthBreaksTies] so the lengths of the logs decide
    [voteKeptWithinTerm] so it keeps that vote until the term ends
    [quorumOfAll] so a majority of all voters is still required
    [candidateStepsBack] so it becomes a follower
    [stepDownOnHigherTerm] so the server becomes a follower
    [preVote] so the server first asks whether a majority would vote for it
    [preVoteAsked] so it would not vote
    [checkQuorum] so the leader steps down
    [stickiness] so the server does not take part in an election now
    [transferWaitsForCatchUp] so TimeoutNow is not sent yet
    [randomisedTimeouts] so this timeout is drawn at random from that range
    [voteTimerOnlyOnGrant] so the timer keeps running
    [appendTimerOnlyCurrent] so the election timer keeps running
    [dropStaleReplies] so this reply is ignored
    [refuseStaleAppend] so the request is rejected
    [prevLogIndex] so the request fails the consistency check
    [prevLogTerm] so the request fails the consistency check
    [heartbeatChecked] so it is rejected, as any other AppendEntries would be
    [deleteConflicts] so the conflicting entries are deleted
    [truncateOnlyOnConflict] so only entries that conflict are deleted
    [newTailReplacesSuffix] so everything after the conflict is deleted too
    [commitUpToLastNew] so the follower commits nothing beyond index { $left }
    [matchFromRequest] so the reply acknowledges nothing beyond index { $left }
    [leaderCountsSelfWhenDurable] so the leader counts its own copy only up to index { $left }
    [commitAfterQuorum] { $left ->
        [0] so commitIndex does not advance
       *[other] so commitIndex does not advance beyond { $left }
    }
    [commitOnlyCurrentTerm] so the leader can't commit the entry by counting replicas
    [replyAfterFsync] so the message is sent once the write is complete
    [termSurvivesCrash] so the server restarts in that term
    [voteSurvivesCrash] so the server is still bound by that vote
    [logSurvivesCrash] so the server restarts with that log
    [termAndVoteTogether] so they are saved in a single write, and no crash can separate them
    [checksumEndsLog] so the checksum does not match and the fragment is removed
    [freshIdentity] so it may not return under its old name
    [configurationOnAppend] so the server uses the latest configuration
    [oneChangeAtATime] so the next change has to wait
    [changeAfterOwnTermCommit] so the leader may not change the configuration yet
    [jointPhase] so majorities of both the old and the new voters are required during the transition
    [learnersNotCounted] but those members have no vote and are not counted
    [leaderOutsideNotCounted] but the leader is not a voter and does not count itself
    [learnersCatchUpFirst] { $left ->
        [0] so it starts as a non-voting member
       *[other] so the change is cancelled
    }
    [removedLeaderStepsDownAfterCommit] so it remains leader only until that configuration is committed
    [snapshotOnlyIfNewer] so the snapshot is ignored
    [snapshotKeepsSuffix] so the entries after it are kept
    [snapshotCarriesConfiguration] so the server switches to the snapshot's configuration
    [snapshotCarriesSessions] so the server knows which commands were already applied
    [sessionsRepeated] so the command is not applied again
    [sessionsLate] so the command arrived too late and is not applied
    [sessions] so the command is not applied, because it may have been applied before
    [readConfirmed] so the read waits, because another server may be the leader by now
    [readAfterOwnTermCommit] so the read waits, because there may be committed entries that the leader doesn't know about
    [leaseBoundedByDrift] so the shorter duration applies
    [leaseGivenUpOnTransfer] so its lease is no longer valid
    [leaseNeedsStickiness] so the lease is not used
   *[restartedVoterWaits] so it acts as if it had heard from a leader, in case that leader holds a lease
}

why-anyway = { $rule ->
    [refuseStaleVoteRequest] so the request is processed as if it were current
    [oneVotePerTerm] so the voter can vote for { $right } as well
    [logUpToDate] so the logs do not matter for the vote
    [preVoteLogUpToDate] so the logs do not matter for a PreVote
    [countVotesOnce] so the copy counts as another vote
    [lastTermFirst] so only the lengths are compared
    [lengthBreaksTies] so only the terms of the last entries are compared
    [voteKeptWithinTerm] so the server forgets that vote and may vote again
    [quorumOfAll] so a majority of the servers that answered is enough
    [candidateStepsBack] so the server keeps asking for votes
    [stepDownOnHigherTerm] so the server adopts the term but keeps its role
    [preVote] so the server starts the election without asking first
    [preVoteAsked] so the voter may still say that it would vote
    [checkQuorum] so the leader doesn't step down, although another leader may have been elected
    [stickiness] so the server takes part in an election anyway
    [transferWaitsForCatchUp] so TimeoutNow is sent immediately
    [randomisedTimeouts] so this timeout is { $right }, like all the others
    [voteTimerOnlyOnGrant] so the timer is reset anyway
    [appendTimerOnlyCurrent] so the election timer is reset anyway
    [dropStaleReplies] so the reply is processed anyway
    [refuseStaleAppend] so the leader's request is processed as if it were current
    [prevLogIndex] so the new entries go to the end of the log
    [prevLogTerm] so the difference is ignored
    [heartbeatChecked] so the heartbeat is accepted without the check
    [deleteConflicts] so the conflicting entries are kept
    [truncateOnlyOnConflict] so everything after prevLogIndex is deleted
    [newTailReplacesSuffix] so the rest of the log is kept, although it may not match the entries before it
    [commitUpToLastNew] so everything up to index { $right } counts as committed
    [matchFromRequest] so the follower is assumed to have the leader's whole log
    [leaderCountsSelfWhenDurable] so the leader counts its own copy up to index { $right }
    [commitAfterQuorum] so everything up to index { $right } counts as stored by a majority
    [commitOnlyCurrentTerm] so the entry is committed by counting replicas, although a later leader may still replace it
    [replyAfterFsync] so the message is sent immediately
    [termSurvivesCrash] so the server restarts in term { $right }
    [voteSurvivesCrash] so the server forgets that vote and may vote again
    [logSurvivesCrash] so the server restarts with a log that ends at index { $right }
    [termAndVoteTogether] so they are saved one after the other, and a crash can separate them
    [checksumEndsLog] so the fragment is treated as an entry
    [freshIdentity] so the server returns under its old name with no memory of its votes or entries
    [configurationOnAppend] so the server uses the last configuration known to be committed
    [oneChangeAtATime] so a second change may start while the first is in progress
    [changeAfterOwnTermCommit] so the leader may start a change, although an earlier leader's change may still be in progress
    [jointPhase] so the new configuration takes effect immediately, and its majorities need not overlap with the old configuration's majorities
    [learnersNotCounted] so non-voting members are counted like voters
    [leaderOutsideNotCounted] so the leader counts itself, although it is not a voter
    [learnersCatchUpFirst] { $left ->
        [0] so the new server becomes a voter immediately, even if its log is empty
       *[other] so another round follows
    }
    [removedLeaderStepsDownAfterCommit] so the leader steps down as soon as it has appended that configuration
    [snapshotOnlyIfNewer] so the snapshot is installed anyway, and everything applied after the snapshot is lost
    [snapshotKeepsSuffix] so the entries after the snapshot are discarded too
    [snapshotCarriesConfiguration] so the server keeps its own configuration
    [snapshotCarriesSessions] so the server keeps no sessions and cannot tell which commands were already applied
    [sessionsRepeated] so the command is applied again
    [sessionsLate] so the command is applied although it arrived too late
    [sessions] so the command is applied without a session
    [readConfirmed] so the read is answered immediately, although another server may be the leader by now
    [readAfterOwnTermCommit] so the read uses the current commitIndex, although there may be committed entries that the leader doesn't know about
    [leaseBoundedByDrift] so the longer duration applies, although other clocks may run faster
    [leaseGivenUpOnTransfer] so the leader relies on its lease anyway
    [leaseNeedsStickiness] so the lease may be used, although another leader may have been elected
   *[restartedVoterWaits] so the server may vote immediately, although that leader may hold a lease
}

# The ends of two logs, and what follows (§5.4.1).
why-logs = { $ends }, { $verdict }
why-log-ends = { $which ->
    [bothEmpty] both logs are empty
    [candidateEmpty] the candidate's log is empty and the voter's ends with term { $voter_term } at index { $voter_index }
    [voterEmpty] the voter's log is empty and the candidate's ends with term { $candidate_term } at index { $candidate_index }
    [same] both logs end with term { $voter_term } at index { $voter_index }
    [lengths] both logs end with term { $voter_term }, the candidate's at index { $candidate_index } and the voter's at index { $voter_index }
   *[terms] the candidate's last entry is from term { $candidate_term } and the voter's is from term { $voter_term }
}
why-log-verdict = { $verdict ->
    [upToDate] which makes the candidate's log at least as up to date
    [behind] which makes the candidate's log less up to date
    [passes] but the candidate's log is treated as up to date
   *[fails] but the candidate's log is treated as less up to date
}

# How a vote went, and how it would go.
why-vote = { $how ->
    [granted] { $voter } voted for { $candidate } because { $reason }
    [refused] { $voter } did not vote for { $candidate } because { $reason }
    [anyway] { $voter } voted for { $candidate } because a rule was off, even though { $reason }
   *[unexplained] { $voter } voted for { $candidate }
}
why-pre-vote = { $how ->
    [granted] { $voter } said that it would vote for { $candidate } because { $reason }
    [refused] { $voter } said that it would not vote for { $candidate } because { $reason }
    [anyway] { $voter } said that it would vote for { $candidate } because a rule was off, even though { $reason }
   *[unexplained] { $voter } said that it would vote for { $candidate }
}
why-would-vote = { $how ->
    [granted] { $voter } would vote for { $candidate } in term { $term } because { $reason }
    [refused] { $voter } would not vote for { $candidate } in term { $term } because { $reason }
    [anyway] { $voter } would vote for { $candidate } in term { $term } because a rule is off, even though { $reason }
   *[unexplained] { $voter } would vote for { $candidate } in term { $term }
}
why-unknown-of-guests = Some of these servers don't run Wavetank's own code, so the events show what they do but not why
why-own-vote = { $voter } would vote for itself

# Why a server could not win an election, in sentences behind a colon.
why-no-majority = only { $voters } would vote for it
why-would-refuse = { $voter } would deny its vote because { $reason }
why-every-vote = With the unanimousStart option, a candidate whose log is empty needs every vote
why-no-contact = { $servers } cannot be reached

why-no-such-server = there is no { $server } (the last server is { $last })
why-server-down = { $server } is down
why-not-a-voter = { $voter } is not a voter, so { $candidate } would not ask for its vote
why-lease-silence = { $server } may have heard from a leader that still holds a lease, so it does not start an election
why-no-vote = { $server } is not a voter, so it does not start an election. Make it a voter first

# Why an entry is not committed.
why-committed = Entry { $index } is committed. { $server }'s commitIndex is { $commit }.
why-no-leader = There is no leader at the moment, and only a leader can commit entry { $index } (§5.3).
why-no-entry = { $leader } is the leader, but it doesn't have entry { $index }. Its log ends at index { $last }.
why-old-term = Entry { $index } is stored by a majority ({ $voters }), but it is from term { $entry_term }, and { $leader } is the leader for term { $term }. { $on ->
    [yes] A leader can't commit an entry from a lower term by counting replicas. Entry { $index } will be committed together with the first entry from term { $term } that a majority stores (§5.4.2).
   *[no] The rule against committing such an entry by counting replicas is off, so the next acknowledgement of new entries will commit it (§5.4.2).
}
why-not-stored = { $known ->
    [yes] As far as { $leader } knows, entry { $index } is stored only on { $servers }.
   *[no] As far as { $leader } knows, no server has stored entry { $index } yet.
}
why-needed = { $joint ->
    [yes] To be committed, it must be stored by { $of ->
        [one] the only new voter
       *[other] { $enough } of the { $of } new voters
    } and { $of_old ->
        [one] the only old voter
       *[other] { $enough_old } of the { $of_old } old voters
    }. No acknowledgement has come from { $missing } (§5.3, §6).
   *[no] To be committed, it must be stored by { $of ->
        [one] the only voter
       *[other] { $enough } of { $of } voters
    }. No acknowledgement has come from { $missing } (§5.3).
}
why-absent = { $why ->
    [down] { $server } (down)
    [paused] { $server } (paused)
    [unheard] { $server } (it receives the requests, but its replies are cut off)
    [lost] { $server } (its link loses every message)
    [writing] { $server } (still writing to disk)
   *[cut] { $server } (cut off)
}
why-all-absent = { $why ->
    [down] { $servers }, which are down
    [paused] { $servers }, which are paused
    [unheard] { $servers }, which receive the leader's requests and heartbeats but whose replies are cut off
    [lost] { $servers }, whose links lose every message
    [writing] { $servers }, which are still writing to disk
   *[cut] { $servers }, which are cut off
}
why-learners = Non-voting members do not count: { $learners } (D4.2.1).
why-leader-outside = { $leader } is the leader but not a voter, so its own copy doesn't count (§6).
why-more = { $first } { $next }

# Which server each server considers the leader.
why-belief = { $role ->
    [retired] { $server } has lost its disk and cannot return.
    [down] { $server } is down.
    [leader] { $server } considers itself the leader for term { $term }.
    [preCandidate] { $server } is checking whether it could win an election and doesn't know who the leader is.
    [candidate] { $server } is a candidate in term { $term } and doesn't know who the leader is.
    [follower] { $server } considers { $leader } the leader for term { $term }.
   *[alone] { $server } doesn't know of a leader for term { $term }.
}

# What differs between two runs, which have names.
why-differs-length = { $a } ends at { $end_a } after { $events_a } { $events_a ->
    [one] event
   *[other] events
}, and { $b } at { $end_b } after { $events_b }.
why-differs-leader = Term { $term } was led by { $one } in { $a } and by { $other } in { $b }.
why-differs-server = { $server } is { $one } in { $a } and { $other } in { $b }.
why-differs-log = From entry { $index } on, { $server }'s log has { $one } in { $a } and { $other } in { $b }.
why-differs-commit = { $server }'s commitIndex is { $one } in { $a } and { $other } in { $b }.
why-differs-value = { $single ->
    [yes] The stored value is { $one } in { $a } and { $other } in { $b }.
   *[no] The value of ‘{ $key }’ is { $one } in { $a } and { $other } in { $b }.
}
why-differs-request = { $client }'s { $request } (number { $serial }) { $one } in { $a } and { $other } in { $b }.
why-differs-property = { $property } { $one } in { $a } and { $other } in { $b }.
why-differs-more = { $count ->
    [one] 1 more difference of this kind is not listed.
   *[other] { $count } more differences of this kind are not listed.
}
why-nobody = no server
why-state = { $role ->
    [leader] the leader for term { $term }
    [follower] a follower in term { $term }
    [candidate] a candidate in term { $term }
    [preCandidate] a pre-candidate in term { $term }
    [down] down in term { $term }
   *[missing] absent
}
why-log-terms = { $more ->
    [0] { $one ->
        [yes] one entry from term { $terms }
       *[no] terms { $terms }
    }
   *[other] terms { $terms } and { $more } more
}
why-no-entries = no entries
why-value = ‘{ $value }’
why-no-value = missing
why-request-state = { $state ->
    [notSent] was not sent
    [waiting] is still waiting
    [done] returned { $output }
    [failed] failed
   *[unknown] has an unknown outcome
}
why-property-state = { $violated ->
    [yes] is violated at { $at }
   *[no] holds
}
