//! The paper's Figure 2 as a list of rules, and the functions of the core that apply each of them.

use wavetank_raft::Rule;

/// The boxes of Figure 2, each with its rules in the order in which a server checks them.
pub const PARTS: [(&str, &[Rule]); 7] = [
    (
        "state",
        &[
            Rule::ReplyAfterFsync,
            Rule::TermSurvivesCrash,
            Rule::VoteSurvivesCrash,
            Rule::LogSurvivesCrash,
            Rule::TermAndVoteTogether,
        ],
    ),
    ("all", &[Rule::StepDownOnHigherTerm, Rule::DropStaleReplies]),
    (
        "vote",
        &[
            Rule::RefuseStaleVoteRequest,
            Rule::OneVotePerTerm,
            Rule::VoteKeptWithinTerm,
            Rule::LogUpToDate,
            Rule::LastTermFirst,
            Rule::LengthBreaksTies,
        ],
    ),
    (
        "append",
        &[
            Rule::RefuseStaleAppend,
            Rule::PrevLogIndex,
            Rule::PrevLogTerm,
            Rule::HeartbeatChecked,
            Rule::TruncateOnlyOnConflict,
            Rule::DeleteConflicts,
            Rule::NewTailReplacesSuffix,
            Rule::CommitUpToLastNew,
        ],
    ),
    ("followers", &[Rule::RandomisedTimeouts, Rule::VoteTimerOnlyOnGrant, Rule::AppendTimerOnlyCurrent]),
    ("candidates", &[Rule::QuorumOfAll, Rule::CountVotesOnce, Rule::CandidateStepsBack]),
    (
        "leaders",
        &[
            Rule::MatchFromRequest,
            Rule::LeaderCountsSelfWhenDurable,
            Rule::CommitAfterQuorum,
            Rule::CommitOnlyCurrentTerm,
        ],
    ),
];

/// The files of `crates/raft/src` that apply these rules. The build copies them beside the page (`index.html`).
pub const SOURCES: [&str; 5] = ["election.rs", "replication.rs", "node.rs", "requests.rs", "persistence.rs"];

/// Returns the box of Figure 2 that contains a rule. `None` for rules outside the figure.
#[must_use]
pub fn part_of(rule: Rule) -> Option<(&'static str, &'static [Rule])> {
    PARTS.into_iter().find(|(_, rules)| rules.contains(&rule))
}

/// A function of the core, with its doc comment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RaftSourceExcerpt {
    /// The number of its first line in the file, from 1.
    pub line: usize,
    /// Its lines without their common indentation, each with whether it names the rule.
    pub lines: Vec<(String, bool)>,
}

/// The functions of a source file that decide by a rule. The file has to be formatted by rustfmt.
#[must_use]
pub fn excerpts(source: &str, rule: Rule) -> Vec<RaftSourceExcerpt> {
    let lines: Vec<&str> = source.lines().take_while(|line| *line != "#[cfg(test)]").collect();
    // The comma matches a guard's or choice's argument, but not a plain `is_on(rule)`.
    let argument = format!("rule::{},", rule.name()).to_ascii_lowercase();
    let decides = |line: &str| line.to_ascii_lowercase().contains(&argument);

    let around = |at: usize| {
        let head =
            lines[..at].iter().rposition(|line| line.split_whitespace().take(2).any(|word| word == "fn"))?;
        let indent = lines[head].strip_suffix(lines[head].trim_start())?;
        let last = head + lines[head..].iter().position(|line| line.strip_prefix(indent) == Some("}"))?;
        let above = lines[..head].iter().rev().take_while(|line| line.trim_start().starts_with(['/', '#']));
        let first = head - above.count();
        let shown = |line: &&str| (line.strip_prefix(indent).unwrap_or(line).to_owned(), decides(line));
        Some(RaftSourceExcerpt { line: first + 1, lines: lines[first..=last].iter().map(shown).collect() })
    };

    let mut found: Vec<RaftSourceExcerpt> =
        (0..lines.len()).filter(|at| decides(lines[*at])).filter_map(around).collect();
    found.dedup();
    found
}
