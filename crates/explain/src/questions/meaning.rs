//! What the terms of Raft mean: the glossary.

use super::answer::Answer;
use crate::i18n::{Said, say};

/// All terms, by the names that the glossary selects by: the ideas first, then Raft's own names, which are the same everywhere.
pub const TERMS: [&str; 44] = [
    "term",
    "leader",
    "follower",
    "candidate",
    "log-entry",
    "majority",
    "committed",
    "applied",
    "state-machine",
    "election-timeout",
    "heartbeat",
    "split-vote",
    "no-op",
    "snapshot",
    "configuration",
    "joint",
    "learner",
    "transfer",
    "stickiness",
    "lease",
    "session",
    "stale-read",
    "linearizable",
    "partition",
    "up-to-date",
    "currentTerm",
    "votedFor",
    "commitIndex",
    "lastApplied",
    "nextIndex",
    "matchIndex",
    "prevLogIndex",
    "prevLogTerm",
    "leaderCommit",
    "lastLogIndex",
    "lastLogTerm",
    "voteGranted",
    "AppendEntries",
    "RequestVote",
    "InstallSnapshot",
    "PreVote",
    "CheckQuorum",
    "ReadIndex",
    "TimeoutNow",
];

/// A term as it stands in a question: of two names the first.
pub(super) fn name(term: &'static str) -> String {
    let names = say!("term-name", term).to_string();
    names.split(" / ").next().unwrap_or_default().to_owned()
}

/// More words by which people look for a term.
pub(super) fn keywords(term: &'static str) -> Said {
    say!("term-keywords", term)
}

/// What a term means, and where the paper has it.
pub(super) fn meaning(term: &'static str) -> Answer {
    Answer::new(say!("term-sentence", term)).point(say!("term-source", term))
}
