//! Checks the work that a server may defer to a later step: replying, requesting votes, becoming leader, the
//! first heartbeat, and appending commands. Such an obligation is broken once none of the server's timers fires
//! before its deadline. Some are optional: they only make a step test wait for the work.

use super::GuestStepChecker;
use crate::protocol::server_step_record::{ELECTION, GuestInput, StepKey, UnansweredRequest};
use crate::stages_and_checks::{JudgeCheck, MistakeConsequence};
use crate::verdict_text::{say, with_hint};
use std::collections::BTreeSet;
use wavetank_base::i18n::{LocalizedText, all};
use wavetank_raft::{AppendOutcome, MessageBody, RoleName, ServerId};

/// How many unanswered requests are kept. A server that refuses silently leaves some unanswered forever.
const OPEN_MAX: usize = 1000;

#[derive(Clone, Debug)]
pub(super) enum DeferrableObligation {
    /// Answer the request that arrived in the step of this number. The check and the text are reported
    /// otherwise.
    Reply(u64, JudgeCheck, LocalizedText),
    /// Optional: answer the request of this step, for a vote that its sender already has.
    RepeatVote(u64),
    /// Optional: append the held commands. A leader that appends none is found by a stall.
    AppendCommands,
    AskForVotes,
    Lead,
    SendHeartbeat,
}

#[derive(Debug)]
pub(super) struct PendingObligation {
    obligation: DeferrableObligation,
    /// The step in which the work became due.
    since: StepKey,
}

impl GuestStepChecker<'_> {
    pub(super) fn add_obligation(&mut self, duty: DeferrableObligation) {
        self.observed.term.obligations.push(PendingObligation { obligation: duty, since: self.step.key() });
    }

    /// Tracks unanswered requests, and checks that a late reply claims success only if the server accepted
    /// the request on arrival.
    pub(super) fn check_late_replies(&mut self) {
        for mail in self.step.sent() {
            let Some(request) = &mail.earlier else { continue };
            self.observed.open.retain(|open| open.id != request.id);
            let check = match mail.message.body {
                MessageBody::RequestVoteReply { granted: false, .. }
                    if self.owes_repeated_vote(request.id) =>
                {
                    self.note_vote_not_repeated(mail.message.to);
                    continue;
                }
                MessageBody::RequestVoteReply { granted: true, .. } => JudgeCheck::RecordVote,
                MessageBody::AppendEntriesReply { outcome: AppendOutcome::Success, .. } => {
                    JudgeCheck::AppendNewEntries
                }
                _ => continue,
            };
            if !request.is_accepted {
                let (to, kind) = (mail.message.to, request.mail.kind());
                self.report_error(check, say!("verdict-late-acceptance", server = self.me, to, kind));
            }
        }

        if let GuestInput::Message(mail) = &self.step.input
            && mail.message.is_request()
            && self.step.replies().next().is_none()
        {
            let (id, term, open) = (self.step.number, self.step.after.term, &mut self.observed.open);
            open.push_back(UnansweredRequest { id, mail: mail.clone(), term, is_accepted: self.is_accepted });
            open.drain(..open.len().saturating_sub(OPEN_MAX));
        }
    }

    fn owes_repeated_vote(&self, request: u64) -> bool {
        let is_owed = |open: &PendingObligation| matches!(open.obligation, DeferrableObligation::RepeatVote(id) if id == request);
        // A term that has a leader needs no more votes.
        self.observed.term.leader.is_none() && self.observed.term.obligations.iter().any(is_owed)
    }

    pub(super) fn check_obligations(&mut self) {
        for mail in self.step.sent() {
            match mail.message.body {
                MessageBody::RequestVote { .. } => _ = self.observed.term.asked.insert(mail.message.to),
                MessageBody::AppendEntries { .. } => {
                    _ = self.observed.term.sent_append.insert(mail.message.to)
                }
                _ => {}
            }
        }

        for open in std::mem::take(&mut self.observed.term.obligations) {
            let unmet = self.describe_unmet(&open.obligation);
            if (unmet.is_some() || self.is_optional_work_left(&open.obligation)) && self.can_wait(&open) {
                self.observed.term.obligations.push(open);
                continue;
            }
            let Some((check, message)) = unmet else { continue };

            let ms = (self.step.at_us - open.since.at_us) / 1000;
            let message = if ms > 0 { with_hint(message, say!("verdict-hint-overdue", ms)) } else { message };
            match open.obligation {
                DeferrableObligation::SendHeartbeat => {
                    self.note_habit(check, MistakeConsequence::EarlyElection, message)
                }
                _ => self.report_error(check, message),
            }
            let unasked = self.peers().find(|peer| !self.observed.term.asked.contains(peer));
            if let Some(finding) = self.findings.last_mut() {
                finding.step = Some(Box::new(open.since));
                finding.peer = unasked.filter(|_| check == JudgeCheck::AskAllServers);
            }
        }
    }

    fn is_optional_work_left(&self, duty: &DeferrableObligation) -> bool {
        match duty {
            DeferrableObligation::RepeatVote(id) => {
                self.observed.open.iter().rev().any(|open| open.id == *id)
            }
            DeferrableObligation::AppendCommands => !self.observed.held_commands.is_empty(),
            _ => false,
        }
    }

    fn can_wait(&self, PendingObligation { obligation: duty, since }: &PendingObligation) -> bool {
        // The first heartbeat gets half the time, because the other servers' election timers have been
        // running since they voted.
        let share = if matches!(duty, DeferrableObligation::SendHeartbeat) { 2 } else { 1 };
        let deadline_us =
            self.context.max_delay_us.map_or(u64::MAX, |patience_us| since.at_us + patience_us / share);
        let mut timers =
            self.observed.timers.iter().filter(|(name, _)| *name != ELECTION || self.context.polls);
        timers.any(|(_, due_us)| *due_us <= deadline_us)
    }

    /// Describes an obligation that is still unmet. `None` if it is met, optional or no longer applies.
    fn describe_unmet(&self, duty: &DeferrableObligation) -> Option<(JudgeCheck, LocalizedText)> {
        let (server, role, term) = (self.me, self.step.after.role, self.step.after.term);
        let without = |reached: &BTreeSet<ServerId>| {
            let peers: Vec<ServerId> = self.peers().filter(|peer| !reached.contains(peer)).collect();
            (!peers.is_empty()).then(|| all(peers))
        };

        match (duty, role) {
            (DeferrableObligation::Reply(id, check, message), _) => {
                self.observed.open.iter().rev().any(|open| open.id == *id).then(|| (*check, message.clone()))
            }
            (DeferrableObligation::AskForVotes, RoleName::Candidate) => {
                let unasked = without(&self.observed.term.asked)?;
                Some((JudgeCheck::AskAllServers, say!("verdict-not-all-asked", server, term, unasked)))
            }
            (DeferrableObligation::Lead, RoleName::Candidate) => Some((
                JudgeCheck::LeadOnMajority,
                say!("verdict-no-win", server, term, tally = self.describe_votes()),
            )),
            (DeferrableObligation::SendHeartbeat, RoleName::Leader) => {
                let untold = without(&self.observed.term.sent_append)?;
                Some((
                    JudgeCheck::HeartbeatOnElection,
                    say!("verdict-no-first-heartbeat", server, term, untold),
                ))
            }
            _ => None,
        }
    }
}
