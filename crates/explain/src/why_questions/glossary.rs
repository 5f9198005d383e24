//! The glossary of Raft's terminology.

use super::answer::QuestionAnswer;
use wavetank_base::i18n::{LocalizedText, say};

/// The catalogue selectors of glossary entries: first concepts, then Raft's identifiers, which are not
/// translated.
pub const GLOSSARY_TERMS: &[&str] = &[
    "consensus",
    "state-machine-safety",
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

/// Returns the entry's display name, or the first if it has two.
pub(super) fn display_name(term: &'static str) -> String {
    let names = say!("term-name", term).to_string();
    names.split(" / ").next().unwrap_or_default().to_owned()
}

/// Returns the entry's search keywords.
pub(super) fn keywords(term: &'static str) -> LocalizedText {
    say!("term-keywords", term)
}

/// Returns the entry's definition and its source in the paper.
pub(super) fn define(term: &'static str) -> QuestionAnswer {
    QuestionAnswer::new(say!("term-sentence", term)).with_detail(say!("term-source", term))
}
