//! Says which checks to leave out if some fields of a solution may not mean what they do in Figure 2.

use crate::protocol::server_step_record::GuestStep;
use crate::stages_and_checks::JudgeCheck;
use wavetank_raft::MessageBody;

/// Fields that a check compares with each other, so that any of them may be the misread one. Each is a variant
/// of the message `lab-unchecked`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DoubtfulFields {
    MatchIndex,
    /// votedFor and voteGranted.
    Votes,
    /// lastLogIndex and lastLogTerm.
    LastEntry,
    /// commitIndex, and the fields of AppendEntries and its reply.
    Replication,
}

impl DoubtfulFields {
    /// Returns the fields that may be misread if a step of a calm run breaks this check.
    pub fn suggested_by(check: JudgeCheck, step: &GuestStep) -> Option<DoubtfulFields> {
        use JudgeCheck::*;
        Some(match check {
            RecordVote | QuorumOfAll | CountOnlyGranted => Self::Votes,
            DropStaleReplies if step.wins() => Self::Votes,
            ResetMatchIndex | MatchFromRequest | DropStaleReplies => Self::MatchIndex,
            DescribeLastEntry => Self::LastEntry,
            OnlyLeaderSends
            | DescribePreviousEntry
            | SendOwnEntries
            | AppendNewEntries
            | CommitAfterQuorum => Self::Replication,
            _ => return None,
        })
    }

    /// Whether a finding of this check in this step rests on the fields.
    pub fn are_needed_by(self, check: JudgeCheck, step: &GuestStep) -> bool {
        use JudgeCheck::*;
        let is_asked_to_vote =
            step.received().is_some_and(|it| matches!(it.body, MessageBody::RequestVote { .. }));
        let needed: &[DoubtfulFields] = match check {
            TermNeverFalls | AdoptHigherTerm | StepDownOnHigherTerm => &[],
            RecordVote
            | VoteForSelf
            | VoteKeptWithinTerm
            | OneVotePerTerm
            | VoteSurvivesCrash
            | RefuseStaleVoteRequest
            | QuorumOfAll
            | CountOnlyGranted
            | CountVotesOnce => &[Self::Votes],
            DropStaleReplies if step.wins() => &[Self::Votes],
            TermSurvivesCrash | StopAfterRefusal if is_asked_to_vote => &[Self::Votes],
            LogUpToDate | LastTermFirst | LengthBreaksTies => &[Self::Votes, Self::LastEntry],
            DescribeLastEntry => &[Self::LastEntry],
            SnapshotKeepsLastEntry => &[Self::LastEntry, Self::Replication],
            ResetMatchIndex | MatchFromRequest | DropStaleReplies => &[Self::MatchIndex, Self::Replication],
            _ => &[Self::Replication],
        };
        needed.contains(&self)
    }
}
