//! Decides which deviations from Figure 2 are errors in a Go solution.
//!
//! A solution only talks to copies of itself, and its timers are not visible. So a finding is an error only
//! if the step itself endangers safety. Liveness is checked at the end of each fault run.

use super::memory::Elections;
use crate::checks::{Check, Cost, Kind};
use crate::judge::Finding;
use crate::raft::{AppendOutcome, Body, Index, Message};
use crate::step::{Input, Step, common_prefix};

/// A step, with the earlier observations that decide how severe its findings are.
pub struct JudgedStep<'a> {
    pub step: &'a Step,
    /// The index up to which the server had acknowledged the current leader's log before the step.
    pub confirmed: Index,
    pub elections: &'a Elections,
}

impl JudgedStep<'_> {
    /// Classifies a finding as an error or a note. `None` if the check is unreliable for Go solutions.
    pub fn weigh(&self, mut finding: Finding) -> Option<Finding> {
        let step = self.step;
        // A wrong majority threshold looks like counting refusals as votes, and random runs can't tell the
        // two apart.
        finding.doubt += 2 * usize::from(finding.check == Check::CountOnlyGranted);
        let is_error = match finding.check {
            Check::TermNeverFalls
            | Check::QuorumOfAll
            | Check::CountOnlyGranted
            | Check::CountVotesOnce
            | Check::LeaderAppendOnly
            | Check::CommitAfterQuorum
            | Check::CommitOnlyCurrentTerm
            | Check::LeaderCountsSelfWhenDurable
            | Check::VoteForSelf
            | Check::RefuseStaleVoteRequest => true,
            Check::RecordVote | Check::LogUpToDate | Check::LastTermFirst | Check::LengthBreaksTies => {
                self.grants().then_some(true)?
            }
            // A wrong matchIndex is found again in every step, so count it only when it changes.
            Check::ResetMatchIndex | Check::MatchFromRequest | Check::DropStaleReplies => {
                (step.wins() || step.before.matched != step.after.matched).then_some(true)?
            }
            Check::StepDownOnHigherTerm => step.after.leads().then_some(true)?,
            // A second vote is harmless if it goes to the server that has already won the term.
            Check::OneVotePerTerm => {
                !step.received().is_some_and(|it| self.elections.has_led(it.term, it.from))
            }
            // A candidate that gives up may take back its own vote.
            Check::VoteKeptWithinTerm => step.before.vote != Some(step.server) || step.before.leads(),
            Check::TermSurvivesCrash | Check::VoteSurvivesCrash => self.grants() || self.confirms_entries(),
            Check::LogSurvivesCrash => self.confirms_entries(),
            Check::OnlyLeaderSends => {
                (!self.elections.has_led(step.after.term, step.server)).then_some(true)?
            }
            Check::OnlyLeaderAppends => matches!(step.input, Input::Command(_)).then_some(true)?,
            Check::DescribePreviousEntry | Check::SendOwnEntries => {
                step.sent().any(|it| carries_entries(&it.message)).then_some(true)?
            }
            Check::RefuseStaleAppend => step.before.log != step.after.log,
            Check::PrevLogIndex
            | Check::PrevLogTerm
            | Check::HeartbeatChecked
            | Check::AppendOnlyNew
            | Check::DeleteConflicts
            | Check::AppendNewEntries
            | Check::TruncateOnlyOnConflict
            | Check::NewTailReplacesSuffix => self.deletes_confirmed() || self.confirms_falsely(),
            Check::StopAfterRefusal => self.deletes_confirmed(),
            Check::AdoptHigherTerm
            | Check::CommitNeverFalls
            | Check::CommitFallsByMin
            | Check::CommitUpToLastNew
            | Check::CommitUpToLeaderCommit
            | Check::DescribeLastEntry => false,
            _ => return None,
        };
        Some(if is_error && finding.kind == Kind::Error {
            finding
        } else {
            finding.into_habit(Cost::NoHarmSeen)
        })
    }

    fn grants(&self) -> bool {
        self.step.sent().any(|mail| matches!(mail.message.body, Body::RequestVoteReply { granted: true, .. }))
    }

    fn confirms_entries(&self) -> bool {
        self.step.sent().any(|mail| {
            matches!(
                mail.message.body,
                Body::AppendEntriesReply { outcome: AppendOutcome::Success, count: 1.., .. }
            )
        })
    }

    /// Whether the server acknowledges entries that its log does not have at those indexes.
    fn confirms_falsely(&self) -> bool {
        let Some(Body::AppendEntries { prev_index, prev_term, entries, .. }) =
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
    matches!(&message.body, Body::AppendEntries { entries, .. } if !entries.is_empty())
}
