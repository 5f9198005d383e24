//! Maps rules to the lines of the Raft paper's Figure 2.

use crate::i18n::{Said, say};
use crate::raft::Rule;

/// A line of Figure 2.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Line {
    /// State: what is on disk before a server answers.
    Persistent,
    /// AppendEntries, receiver, 1: the term.
    AppendTerm,
    /// AppendEntries, receiver, 2: the consistency check.
    AppendCheck,
    /// AppendEntries, receiver, 3: delete conflicting entries.
    AppendConflict,
    /// AppendEntries, receiver, 5: commitIndex.
    AppendCommit,
    /// RequestVote, receiver, 1: the term.
    VoteTerm,
    /// RequestVote, receiver, 2: one vote in a term, and only for a log that is up to date.
    VoteGrant,
    /// All servers: a higher term.
    HigherTerm,
    /// Followers: the election timeout.
    FollowerTimeout,
    /// Candidates: votes from a majority.
    CandidateWins,
    /// Candidates: a leader is heard.
    CandidateStepsBack,
    /// Candidates: the election timeout.
    CandidateTimeout,
    /// Leaders: entries from nextIndex on.
    LeaderSends,
    /// Leaders: what advances commitIndex.
    LeaderCommits,
}

impl Line {
    /// Returns the line that states a rule. `None` for rules outside Figure 2.
    #[must_use]
    pub fn of(rule: Rule) -> Option<Line> {
        Some(match rule {
            Rule::ReplyAfterFsync
            | Rule::TermSurvivesCrash
            | Rule::VoteSurvivesCrash
            | Rule::LogSurvivesCrash => Line::Persistent,
            Rule::RefuseStaleAppend => Line::AppendTerm,
            Rule::PrevLogIndex | Rule::PrevLogTerm | Rule::HeartbeatChecked => Line::AppendCheck,
            Rule::DeleteConflicts | Rule::TruncateOnlyOnConflict | Rule::NewTailReplacesSuffix => {
                Line::AppendConflict
            }
            Rule::CommitUpToLastNew => Line::AppendCommit,
            Rule::RefuseStaleVoteRequest => Line::VoteTerm,
            Rule::OneVotePerTerm
            | Rule::VoteKeptWithinTerm
            | Rule::LogUpToDate
            | Rule::LastTermFirst
            | Rule::LengthBreaksTies => Line::VoteGrant,
            Rule::StepDownOnHigherTerm => Line::HigherTerm,
            Rule::VoteTimerOnlyOnGrant | Rule::AppendTimerOnlyCurrent => Line::FollowerTimeout,
            Rule::QuorumOfAll | Rule::CountVotesOnce => Line::CandidateWins,
            Rule::CandidateStepsBack => Line::CandidateStepsBack,
            Rule::MatchFromRequest => Line::LeaderSends,
            Rule::CommitAfterQuorum | Rule::CommitOnlyCurrentTerm => Line::LeaderCommits,
            _ => return None,
        })
    }

    /// Returns the line's location in the figure, and a paraphrase.
    #[must_use]
    pub fn said(self) -> Said {
        say!("figure2-line", line = self.name())
    }

    /// Returns the selector for the message catalogue.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Line::Persistent => "persistent",
            Line::AppendTerm => "appendTerm",
            Line::AppendCheck => "appendCheck",
            Line::AppendConflict => "appendConflict",
            Line::AppendCommit => "appendCommit",
            Line::VoteTerm => "voteTerm",
            Line::VoteGrant => "voteGrant",
            Line::HigherTerm => "higherTerm",
            Line::FollowerTimeout => "followerTimeout",
            Line::CandidateWins => "candidateWins",
            Line::CandidateStepsBack => "candidateStepsBack",
            Line::CandidateTimeout => "candidateTimeout",
            Line::LeaderSends => "leaderSends",
            Line::LeaderCommits => "leaderCommits",
        }
    }
}
