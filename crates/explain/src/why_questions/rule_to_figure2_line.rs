//! Maps rules to the lines of the Raft paper's Figure 2.

use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::Rule;

/// A line of Figure 2.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Figure2Line {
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

impl Figure2Line {
    /// Returns the line that states a rule. `None` for rules outside Figure 2.
    #[must_use]
    pub fn of(rule: Rule) -> Option<Figure2Line> {
        Some(match rule {
            Rule::ReplyAfterFsync
            | Rule::TermSurvivesCrash
            | Rule::VoteSurvivesCrash
            | Rule::LogSurvivesCrash => Figure2Line::Persistent,
            Rule::RefuseStaleAppend => Figure2Line::AppendTerm,
            Rule::PrevLogIndex | Rule::PrevLogTerm | Rule::HeartbeatChecked => Figure2Line::AppendCheck,
            Rule::DeleteConflicts | Rule::TruncateOnlyOnConflict | Rule::NewTailReplacesSuffix => {
                Figure2Line::AppendConflict
            }
            Rule::CommitUpToLastNew => Figure2Line::AppendCommit,
            Rule::RefuseStaleVoteRequest => Figure2Line::VoteTerm,
            Rule::OneVotePerTerm
            | Rule::VoteKeptWithinTerm
            | Rule::LogUpToDate
            | Rule::LastTermFirst
            | Rule::LengthBreaksTies => Figure2Line::VoteGrant,
            Rule::StepDownOnHigherTerm => Figure2Line::HigherTerm,
            Rule::VoteTimerOnlyOnGrant | Rule::AppendTimerOnlyCurrent => Figure2Line::FollowerTimeout,
            Rule::QuorumOfAll | Rule::CountVotesOnce => Figure2Line::CandidateWins,
            Rule::CandidateStepsBack => Figure2Line::CandidateStepsBack,
            Rule::MatchFromRequest => Figure2Line::LeaderSends,
            Rule::CommitAfterQuorum | Rule::CommitOnlyCurrentTerm => Figure2Line::LeaderCommits,
            _ => return None,
        })
    }

    /// Returns the line's location in the figure, and a paraphrase.
    #[must_use]
    pub fn said(self) -> LocalizedText {
        say!("figure2-line", line = self.name())
    }

    /// Returns the selector for the message catalogue.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Figure2Line::Persistent => "persistent",
            Figure2Line::AppendTerm => "appendTerm",
            Figure2Line::AppendCheck => "appendCheck",
            Figure2Line::AppendConflict => "appendConflict",
            Figure2Line::AppendCommit => "appendCommit",
            Figure2Line::VoteTerm => "voteTerm",
            Figure2Line::VoteGrant => "voteGrant",
            Figure2Line::HigherTerm => "higherTerm",
            Figure2Line::FollowerTimeout => "followerTimeout",
            Figure2Line::CandidateWins => "candidateWins",
            Figure2Line::CandidateStepsBack => "candidateStepsBack",
            Figure2Line::CandidateTimeout => "candidateTimeout",
            Figure2Line::LeaderSends => "leaderSends",
            Figure2Line::LeaderCommits => "leaderCommits",
        }
    }
}
