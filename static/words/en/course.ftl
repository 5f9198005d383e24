# The seven stages of Write your own. " | " separates the items of a list, and names of code stand in backticks.
# A rule says "should" if some way of breaking it passes the tests. tests/guest/mistakes.txt breaks each rule.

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
    [1] A candidate asks your server for its vote. In `{ $handler }`, decide whether to grant the vote, remember it and reply. Then press Test.
    [2] Make your server win an election. Start the “election” timer in the constructor, become a candidate in `{ $handler }`, and count the votes.
    [3] As the leader, send empty AppendEntries from `{ $handler }` to stay in office. A server that receives one stays a follower. All logs are still empty.
    [4] Let a leader repair your log. In `{ $handler }`, check that the logs match, append the new entries and follow the leader's commitIndex.
    [5] A leader appends a command in `{ $handler }`, replicates it and commits it once a majority has it. Every server then applies the command.
    [6] So far, Wavetank has saved your state. To survive a crash, call `io.save` before you send, reply or apply, in `{ $handler }` and every other handler.
   *[7] There is nothing new to write. Press Test to run all the stages again, followed by 200 storms of random faults.
}
course-figure = { $stage ->
    [1] If any message has a higher term than { -currentTerm }, you should first adopt that term and clear { -votedFor }. | Deny your vote if the candidate's term is lower than { -currentTerm }. | Grant your vote only if { -votedFor } is empty or already holds this candidate, and the candidate's log is at least as up to date as yours. | The log whose last entry is from the higher term is more up to date. If the terms are equal, the longer log is more up to date (§5.4.1). | Every reply should carry your { -currentTerm }.
    [2] When the election timer runs out, become a candidate: increment { -currentTerm }, vote for yourself and restart the timer. Then send every peer a RequestVote with the index and term of your last entry. | A candidate that has votes from a majority of all servers becomes the leader. A leader never starts an election, so it cancels or ignores its election timer. | Because a reply can arrive twice or arrive late, count each voter only once, and count only the votes for your current term. | If the timer runs out again, start another election. Choose the timeout at random so that votes are rarely split. | Restart the timer when you grant your vote. You shouldn't restart it when you deny your vote. | A server should adopt a higher term even from a reply. Whenever it does, it becomes a follower, and a former leader needs its election timer again.
    [3] A leader keeps sending AppendEntries to every peer. It should send the first of these heartbeats immediately and repeat them well before the peers' election timers can run out. | Reject an AppendEntries request whose term is lower than { -currentTerm }, and don't restart your election timer for it. | Any other AppendEntries request comes from the current leader, so restart the election timer and reply with success. A candidate should also become a follower. | A leader that steps down stops sending heartbeats and needs its election timer again.
    [4] Reply with a rejection unless your log has an entry at { -prevLogIndex } whose term is { -prevLogTerm }. Index 0 always matches. Check heartbeats in the same way, and restart the election timer even if the logs don't match. | If a new entry has the same index as one of your entries but a different term, delete your entry and all the entries after it. Don't delete entries without such a conflict, because an old request may arrive late. | Append the new entries that you don't have yet. | If { -leaderCommit } is higher than { -commitIndex }, raise { -commitIndex } to { -leaderCommit }. You should stop at the last entry of this request, and { -commitIndex } shouldn't ever fall.
    [5] A new leader sets each peer's { -matchIndex } to 0. Each { -nextIndex } should start at the leader's last index plus one. | A leader appends a client's command as an entry from its { -currentTerm } and sends each peer the entries starting at that peer's { -nextIndex }. Other servers ignore commands. | Every AppendEntries request carries your { -commitIndex } and the index and term of the entry before its entries. Because requests get lost, even a heartbeat should carry entries from { -nextIndex } onwards. | You should ignore a reply unless you are still the leader and the request that it answers is from your current term. | When a peer acknowledges a request, raise its { -matchIndex } to the request's { -prevLogIndex } plus the number of entries in the request. Its { -nextIndex } should then be { -matchIndex } plus one. You shouldn't lower { -matchIndex }, because replies can arrive late. | When a peer rejects a request because the logs don't match, lower its { -nextIndex } (but never below 1) and try again. You should ignore the rejection if the request's { -prevLogIndex } is no longer { -nextIndex } minus one, because retrying after every duplicate can flood the network. | Commit entry N once a majority has it, counting yourself, but only if the entry is from your { -currentTerm }. | Every server applies each entry up to its { -commitIndex } exactly once: `io.apply(1)`, `io.apply(2)` and so on. Keep track of your progress in a variable of your own, lastApplied.
    [6] { -currentTerm } and { -votedFor } must be on disk before another server can learn about them. An entry must be on disk before you acknowledge it or count your own copy. | After a crash, the constructor runs again, and its `disk` argument holds what you last saved. | Everything else is reset, so the server restarts as a follower with a { -commitIndex } of 0.
   *[7] A storm drops, delays and duplicates messages. | It also partitions the network and crashes and restarts servers, all while clients keep writing. | After the storm, the cluster has to elect a leader and commit entries again.
}
course-hints = { $stage ->
    [1] Handle a higher term first, in the method that receives every message. After that, the request's term can't be higher than yours. | The index of your last entry is the length of your log. If the log is empty, use 0 for both the last index and the last term. | Combine the three conditions into one { -true } or { -false } value. If it is { -true }, set { -votedFor } to the candidate. Send a reply in both cases.
    [2] Write one small method that sets the “election” timer to 150–300 ms. Call it when the server starts, when you start an election and when you grant your vote. | Because a reply can arrive twice, keep the voters in a set, starting with yourself. A majority is more than half of all the servers, counting both your peers and yourself. | Count a reply only while you are a candidate, and only if `m.request.term` is your current term. A new leader cancels its election timer.
    [3] Write one method that sends AppendEntries to every peer and sets the “heartbeat” timer to 50 ms. Call it when you win an election and whenever that timer runs out. | As long as the logs are empty, a request carries no entries, and its { -prevLogIndex }, { -prevLogTerm } and { -leaderCommit } are all 0. | A timer that you set as the leader can run out after you have stepped down. Either cancel the timer when you step down, or check your role when it runs out.
    [4] Log indexes start at 1 and list indexes start at 0, so the entry at index i is `log[i - 1]`. It helps to write a method that returns the term at a given index, or 0 for index 0. | Go through the new entries one by one, and skip any entry that you already have with the same term. Truncate your log only where the terms differ, because an old request may arrive late. | The index of a request's last entry is { -prevLogIndex } plus the number of entries in the request. Restart the election timer even if the logs don't match.
    [5] Use one method to send both heartbeats and entries. For each peer, { -prevLogIndex } is the peer's { -nextIndex } minus one, and the request carries all the entries after that index. | A reply includes the request that it answers, as `m.request`. Read the term, { -prevLogIndex } and the entries from that request, because your own log may have grown since you sent it. | Keep a lastApplied variable that starts at 0. Whenever { -commitIndex } rises, on a leader or a follower, call `io.apply` for each index after lastApplied, up to and including { -commitIndex }.
    [6] Write one method that calls `io.save` with your term, your vote and your log. | The order matters because a server can crash between any two of its calls. Save first, and then send, reply or apply. | You have to save in four cases: when you adopt a higher term, grant your vote, start an election or change your log. The last case includes a leader that appends to its own log.
   *[7] Open the steps that led to the failure, and read the last ones first. | Anything that your code prints appears beside the step that printed it. | Most bugs that survive until this stage involve a late or repeated reply. When a reply arrives, check your role and the term of the request that it answers.
}
course-passed = { $stage ->
    [1] Your server votes as Figure 2 requires, and one of our servers was elected with its vote.
    [2] Your servers elect one leader per term, even when votes are split, late or repeated.
    [3] Your leader stays in office and is replaced after a crash or a partition.
    [4] Our leader repaired your log when it had missing entries, extra entries or both.
    [5] Your servers commit and apply commands, even when leaders change along the way.
    [6] Your server keeps its promises no matter when it crashes.
   *[7] Your Raft implementation survived every storm.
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
