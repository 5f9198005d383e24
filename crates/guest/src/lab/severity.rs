//! Which of the judge's findings count in the lab.
//!
//! Only its own kind talks to a solution, and the judge sees no timers. So a finding is an error only if the step
//! itself puts safety at risk. Whether the cluster makes progress shows when a storm is over.

use super::memory::Elections;
use crate::checks::{Check, Cost, Kind};
use crate::judge::Finding;
use crate::raft::{AppendOutcome, Body, Index, Message};
use crate::step::{Input, Step, common_prefix};

/// A step with what was known before it.
pub struct JudgedStep<'a> {
    pub step: &'a Step,
    /// How far the server had confirmed the log of its term's leader.
    pub confirmed: Index,
    pub elections: &'a Elections,
}

impl JudgedStep<'_> {
    /// The finding as an error or a note, or nothing if it can't be trusted.
    pub fn weigh(&self, mut finding: Finding) -> Option<Finding> {
        let step = self.step;
        // A wrong majority explains such a win too, and only drills could tell the two apart.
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
            // The judge repeats a wrong matchIndex in every step.
            Check::ResetMatchIndex | Check::MatchFromRequest | Check::DropStaleReplies => {
                (step.wins() || step.before.matched != step.after.matched).then_some(true)?
            }
            Check::StepDownOnHigherTerm => step.after.leads().then_some(true)?,
            // A vote for the term's leader decides nothing.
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

    /// Whether it confirms entries that its log does not have in that place.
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
