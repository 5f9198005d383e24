# The seven stages of Write your own. " | " separates the items of a list, and names of code stand in backticks.

course-name = { $stage ->
    [1] Vote
    [2] Win
    [3] Lead
    [4] Follow
    [5] Commit
    [6] Survive
   *[7] Storm
}
course-task = { $stage ->
    [1] A candidate asks your server for its vote. Write `{ $handler }`: decide, remember the vote, and reply. Then press Test.
    [2] Let your server win an election. Start the timer “election” in the constructor, become a candidate in `{ $handler }`, and count who votes for you.
    [3] Keep the lead. A leader sends empty AppendEntries from `{ $handler }`, and a server that gets one stays a follower. All logs are still empty.
    [4] Let a leader repair your log. In `{ $handler }`, check that the logs match, take the new entries, and follow the leader's commitIndex.
    [5] Get commands done. A leader appends one in `{ $handler }`, sends it on, and commits it once a majority has it. Every server applies what is committed.
    [6] Survive a crash. Until now Wavetank saved for you. From here on, call `io.save` before you send, reply or apply, in `{ $handler }` and every other handler.
   *[7] There is nothing new to write. Test runs all stages again, and then 200 storms of random faults.
}
course-figure = { $stage ->
    [1] If any message has a higher term than { -currentTerm }, take that term, and clear { -votedFor }. | Refuse a candidate whose term is lower than { -currentTerm }. | Vote for a candidate only if { -votedFor } is empty or already names it, and its log is at least as up to date as yours. | Of two logs, the one whose last entry has the higher term is more up to date. If those terms are equal, the longer one is (§5.4.1). | Every reply carries your { -currentTerm }.
    [2] When the election timer runs out, become a candidate: raise { -currentTerm } by one, vote for yourself, restart the timer, and send RequestVote to every peer, with the index and term of your last entry. | A candidate with votes from a majority of all servers becomes leader, and cancels the timer. | A reply can arrive twice, or late: count each voter once, and only for this term. | If the timer runs out again, start another election. | Restart the timer when you grant a vote, and not when you refuse one. | A server that sees a higher term, even in a reply, becomes a follower. If it was the leader, it has to start its election timer again.
    [3] A new leader cancels its election timer. It sends AppendEntries to every peer at once, and then again and again, well before their election timers run out. | Refuse an AppendEntries whose term is lower than { -currentTerm }, and don't restart your timer for it. | Any other comes from the current leader: be a follower, restart the election timer, and reply with success. | A leader that becomes a follower stops its heartbeats, and needs its election timer again.
    [4] Refuse if your log has no entry at { -prevLogIndex } with the term { -prevLogTerm }. Index 0 always matches. Check heartbeats too, and restart the election timer even if the logs don't match. | If a new entry has the index of one of yours but another term, delete yours and all after it. Delete nothing else, because an old request may arrive late. | Append the new entries that you don't have yet. | If { -leaderCommit } is above { -commitIndex }, raise { -commitIndex } to it, but not past the last entry of this request. Never lower it.
    [5] A new leader sets each peer's { -nextIndex } to its own last index plus one, and each { -matchIndex } to 0. | A leader appends a client's command with its { -currentTerm }, and sends each peer the entries from that peer's { -nextIndex } on. Other servers ignore commands. | Every AppendEntries, even a heartbeat, carries those entries, the index and term of the entry before them, and your { -commitIndex }. | Ignore a reply unless you are still the leader and its request is from your current term. | After a success, raise that peer's { -matchIndex } to the request's { -prevLogIndex } plus the number of its entries, and its { -nextIndex } to one more. Replies can arrive late, so never lower { -matchIndex }. | After a mismatch, lower its { -nextIndex }, but never below 1, and try again. Ignore a rejection if its request's { -prevLogIndex } is no longer { -nextIndex } minus one, because retrying after duplicates floods the network. | Commit index N once a majority has it, counting yourself, but only if entry N has your { -currentTerm }. | Every server applies the entries up to its { -commitIndex }, once each: `io.apply(1)`, `io.apply(2)` and so on. Keep your own count, lastApplied.
    [6] { -currentTerm }, { -votedFor } and the log must be on the disk before anyone else can learn of them. | After a crash the constructor runs again, and gets what you saved last in `disk`. | Everything else starts afresh: a follower, with { -commitIndex } 0.
   *[7] It loses, delays and duplicates messages. | It splits the network, and crashes and restarts servers, while clients go on writing. | Afterwards the cluster has to elect a leader and commit again.
}
course-hints = { $stage ->
    [1] Handle a higher term first, where every message arrives. After that, the request's term is either yours or lower. | The index of your last entry is the length of your log. An empty log has the last index 0 and the last term 0. | Work out one { -true } or { -false } value from the three conditions. If it is { -true }, set { -votedFor } to the candidate. Reply in both cases.
    [2] Write one small method that sets the timer “election” to 150–300 ms. Call it at the start, for each new election, and when you grant a vote. | Keep the voters in a set that starts with yourself, since a reply can arrive twice. A majority is more than half of your peers plus yourself. | Count a reply only while you are a candidate, and only if `m.request.term` is your term. A new leader cancels its election timer.
    [3] Write one method that sends AppendEntries to every peer and sets the timer “heartbeat” to 50 ms. Call it when you win, and when that timer runs out. | While all logs are empty, { -prevLogIndex }, { -prevLogTerm } and { -leaderCommit } are 0, and there are no entries. | A timer that you set as leader can run out after you have stepped down. Cancel it then, or check your role when it fires.
    [4] Raft counts from 1 and lists from 0, so the entry at index i is `log[i - 1]`. A method that gives the term at an index, and 0 for index 0, helps. | Go through the new entries one by one. Skip one that you have with the same term. Cut your log only where the terms differ: an old request may arrive late. | The last entry of a request has the index { -prevLogIndex } plus the number of its entries. Restart the election timer even if the logs don't match.
    [5] Send heartbeats and entries with one method: { -prevLogIndex } is that peer's { -nextIndex } minus one, and the entries are all that follow it. | A reply comes with the request that it answers, as `m.request`. Read its term, its { -prevLogIndex } and its entries from there, since your own log may have grown. | Keep lastApplied, starting at 0. Whenever { -commitIndex } rises, in a leader or a follower, call `io.apply` for each index up to it.
    [6] Write one method that calls `io.save` with your term, your vote and your log. | Order matters: a server can crash between any two of its calls. Save first, and then send, reply or apply. | Four things change what must be saved: a higher term, a vote, a new election, and a change of the log, also a leader's own.
   *[7] Open the steps that led to the failure, and read the last ones first. | What you print appears beside its step. | Most mistakes that get this far concern a late or repeated reply. Check the term of its request, and your role.
}
course-passed = { $stage ->
    [1] Your server votes as Figure 2 asks, and one of ours was elected with its vote.
    [2] Your servers elect one leader a term, even with split, late and repeated votes.
    [3] Your leader stays in office, and is replaced after a crash or a partition.
    [4] Our leader repaired your log, with entries missing, extra or both.
    [5] Your servers commit and apply commands, even when leaders change halfway.
    [6] Your server keeps its promises, whenever it crashes.
   *[7] Your Raft got through every storm.
}

## The map of a teacher's course

course-item-assignment = { $returned ->
    [yes] Returned
   *[no] Assignment
}
course-item-experiment = An experiment
course-item-example = An example
course-item-setup = A cluster to try out
course-item-link = A link
course-item-file = A file
course-item-reading = A reading
course-reading-back = Back to the course
course-reading-missing = This course has no such reading.
course-item-code = Code to write
course-item-stages = { $count ->
    [one] Code, stage { $first }
   *[other] Code, stages { $first } to { $last }
}
course-item-passed = { $passed } of { $count } passed
