//! Decides which deviations from Figure 2 are errors in a Go solution.
//!
//! A solution only talks to copies of itself, and its timers are not visible. So a finding is an error only
//! if the step itself endangers safety. Liveness is checked at the end of each fault run.

use crate::go_lab::fields::state_inference::ObservedVotesAndLeaders;
use crate::judge::GuestTestFinding;
use crate::protocol::server_step_record::{GuestInput, GuestStep, common_prefix};
use crate::stages_and_checks::{FindingSeverity, JudgeCheck, MistakeConsequence};
use wavetank_raft::{AppendOutcome, Index, Message, MessageBody};

/// A step, with the earlier observations that decide how severe its findings are.
pub struct FindingSeverityContext<'a> {
    pub step: &'a GuestStep,
    /// The index up to which the server had acknowledged the current leader's log before the step.
    pub confirmed: Index,
    pub elections: &'a ObservedVotesAndLeaders,
}

impl FindingSeverityContext<'_> {
    /// Classifies a finding as an error or a note. `None` if the check is unreliable for Go solutions.
    pub fn classify(&self, finding: GuestTestFinding) -> Option<GuestTestFinding> {
        let step = self.step;
        let is_error = match finding.check {
            JudgeCheck::TermNeverFalls
            | JudgeCheck::QuorumOfAll
            | JudgeCheck::CountOnlyGranted
            | JudgeCheck::CountVotesOnce
            | JudgeCheck::LeaderAppendOnly
            | JudgeCheck::CommitAfterQuorum
            | JudgeCheck::CommitOnlyCurrentTerm
            | JudgeCheck::LeaderCountsSelfWhenDurable
            | JudgeCheck::VoteForSelf
            | JudgeCheck::RefuseStaleVoteRequest => true,
            // Another goroutine may start an election just after the vote, in the same step.
            JudgeCheck::RecordVote if step.received().is_some_and(|it| it.term < step.after.term) => {
                return None;
            }
            JudgeCheck::RecordVote
            | JudgeCheck::LogUpToDate
            | JudgeCheck::LastTermFirst
            | JudgeCheck::LengthBreaksTies => self.grants().then_some(true)?,
            // A wrong matchIndex is found again in every step, so count it only when it changes.
            JudgeCheck::ResetMatchIndex | JudgeCheck::MatchFromRequest | JudgeCheck::DropStaleReplies => {
                (step.wins() || step.before.matched != step.after.matched).then_some(true)?
            }
            JudgeCheck::StepDownOnHigherTerm => step.after.leads().then_some(true)?,
            // A second vote is harmless if it goes to the server that has already won the term.
            JudgeCheck::OneVotePerTerm => {
                !step.received().is_some_and(|it| self.elections.has_led(it.term, it.from))
            }
            // A candidate that gives up may take back its own vote.
            JudgeCheck::VoteKeptWithinTerm => step.before.vote != Some(step.server) || step.before.leads(),
            // If the disk has the vote that is in memory, the rules for votes say whether that is wrong.
            JudgeCheck::VoteSurvivesCrash if step.disk_after().hard == step.after.hard() => return None,
            JudgeCheck::TermSurvivesCrash | JudgeCheck::VoteSurvivesCrash => {
                self.grants() || self.confirms_entries()
            }
            JudgeCheck::LogSurvivesCrash => self.confirms_entries(),
            JudgeCheck::OnlyLeaderSends => {
                (!self.elections.has_led(step.after.term, step.server)).then_some(true)?
            }
            JudgeCheck::OnlyLeaderAppends => matches!(step.input, GuestInput::Command(_)).then_some(true)?,
            JudgeCheck::DescribePreviousEntry | JudgeCheck::SendOwnEntries => {
                step.sent().any(|it| carries_entries(&it.message)).then_some(true)?
            }
            JudgeCheck::RefuseStaleAppend => step.before.log != step.after.log,
            JudgeCheck::PrevLogIndex
            | JudgeCheck::PrevLogTerm
            | JudgeCheck::HeartbeatChecked
            | JudgeCheck::AppendOnlyNew
            | JudgeCheck::DeleteConflicts
            | JudgeCheck::AppendNewEntries
            | JudgeCheck::TruncateOnlyOnConflict
            | JudgeCheck::NewTailReplacesSuffix => self.deletes_confirmed() || self.confirms_falsely(),
            JudgeCheck::StopAfterRefusal => self.deletes_confirmed(),
            JudgeCheck::AdoptHigherTerm
            | JudgeCheck::CommitNeverFalls
            | JudgeCheck::CommitFallsByMin
            | JudgeCheck::CommitUpToLastNew
            | JudgeCheck::CommitUpToLeaderCommit
            | JudgeCheck::DescribeLastEntry => false,
            _ => return None,
        };
        Some(if is_error && finding.kind == FindingSeverity::Error {
            finding
        } else {
            finding.into_habit(MistakeConsequence::NoHarmSeen)
        })
    }

    fn grants(&self) -> bool {
        self.step
            .sent()
            .any(|mail| matches!(mail.message.body, MessageBody::RequestVoteReply { granted: true, .. }))
    }

    fn confirms_entries(&self) -> bool {
        self.step.sent().any(|mail| {
            matches!(
                mail.message.body,
                MessageBody::AppendEntriesReply { outcome: AppendOutcome::Success, count: 1.., .. }
            )
        })
    }

    /// Whether the server acknowledges entries that its log does not have at those indexes.
    fn confirms_falsely(&self) -> bool {
        let Some(MessageBody::AppendEntries { prev_index, prev_term, entries, .. }) =
            self.step.received().map(|it| &it.body)
        else {
            return false;
        };
        let terms = [*prev_term].into_iter().chain(entries.iter().map(|entry| entry.term));
        let is_missing = |(index, term)| self.step.after.log.term_at(Index(index)) != Some(term);
        self.confirms_entries() && (prev_index.0..).zip(terms).any(is_missing)
    }

    fn deletes_confirmed(&self) -> bool {
        let (before, after) = (&self.step.before, &self.step.after);
        let confirmed = if before.term == after.term { self.confirmed } else { Index(0) };
        common_prefix(&before.log, &after.log) < confirmed.max(before.commit).min(before.log.last_index())
    }
}

fn carries_entries(message: &Message) -> bool {
    matches!(&message.body, MessageBody::AppendEntries { entries, .. } if !entries.is_empty())
}
