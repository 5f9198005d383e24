// Elections in which a server forgets its vote when it restarts. The variables are called as in Ongaro's raft.tla.
module forgetful {
  type Entry = { term: int, value: str }
  pure val SERVERS = Set("s1", "s2", "s3")
  var currentTerm: str -> int
  var state: str -> str
  var votedFor: str -> str
  var log: str -> List[Entry]
  var commitIndex: str -> int
  var votesGranted: str -> Set[str]

  action init = all {
    currentTerm' = SERVERS.mapBy(_ => 1),
    state' = SERVERS.mapBy(_ => "Follower"),
    votedFor' = SERVERS.mapBy(_ => "Nil"),
    log' = SERVERS.mapBy(_ => List()),
    commitIndex' = SERVERS.mapBy(_ => 0),
    votesGranted' = SERVERS.mapBy(_ => Set()),
  }
  action timeout(i) = all {
    state.get(i) == "Follower", currentTerm.get(i) < 2,
    currentTerm' = currentTerm.setBy(i, t => t + 1),
    state' = state.set(i, "Candidate"),
    votedFor' = votedFor.set(i, i),
    votesGranted' = votesGranted.set(i, Set(i)),
    log' = log, commitIndex' = commitIndex,
  }
  action vote(i, j) = all {
    i != j, state.get(j) == "Candidate", currentTerm.get(i) <= currentTerm.get(j),
    votedFor.get(i) == "Nil" or currentTerm.get(i) < currentTerm.get(j),
    currentTerm' = currentTerm.set(i, currentTerm.get(j)),
    state' = state.set(i, "Follower"),
    votedFor' = votedFor.set(i, j),
    votesGranted' = votesGranted.setBy(j, v => v.union(Set(i))),
    log' = log, commitIndex' = commitIndex,
  }
  action lead(i) = all {
    state.get(i) == "Candidate", votesGranted.get(i).size() >= 2,
    state' = state.set(i, "Leader"),
    log' = log.setBy(i, l => l.append({ term: currentTerm.get(i), value: i })),
    currentTerm' = currentTerm, votedFor' = votedFor, commitIndex' = commitIndex, votesGranted' = votesGranted,
  }
  action restart(i) = all {
    votedFor.get(i) != "Nil", state.get(i) == "Follower",
    votedFor' = votedFor.set(i, "Nil"),
    currentTerm' = currentTerm, state' = state, log' = log, commitIndex' = commitIndex, votesGranted' = votesGranted,
  }
  action step = {
    nondet i = SERVERS.oneOf()
    nondet j = SERVERS.oneOf()
    any { timeout(i), vote(i, j), lead(i), restart(i) }
  }
  val oneLeader = tuples(SERVERS, SERVERS).forall(((i, j)) =>
    (state.get(i) == "Leader" and state.get(j) == "Leader" and currentTerm.get(i) == currentTerm.get(j)) implies i == j)
}
