//! Checks the work that a server may defer to a later step: replying, requesting votes, becoming leader, and
//! the first heartbeat. Such an obligation is broken once none of the server's timers fires before its
//! deadline.

use super::Judge;
use crate::checks::{Check, Cost};
use crate::i18n::{Said, all};
use crate::raft::{AppendOutcome, Body, RoleName, ServerId};
use crate::step::{ELECTION, Input, OpenRequest};
use crate::words::{say, with_hint};
use std::collections::BTreeSet;

/// How many unanswered requests are kept. A server that refuses silently leaves some unanswered forever.
const OPEN_MAX: usize = 1000;

#[derive(Clone, Debug)]
pub(super) enum Duty {
    /// Answer the request that arrived in the step of this number. The check and the text are reported
    /// otherwise.
    Reply(u64, Check, Said),
    AskForVotes,
    Lead,
    SendHeartbeat,
}

#[derive(Debug)]
pub(super) struct OpenDuty {
    duty: Duty,
    since_us: u64,
}

impl Judge<'_> {
    pub(super) fn owe(&mut self, duty: Duty) {
        self.ledger.term.duties.push(OpenDuty { duty, since_us: self.step.at_us });
    }

    /// Tracks unanswered requests, and checks that a late reply claims success only if the server accepted
    /// the request on arrival.
    pub(super) fn late_replies(&mut self) {
        for mail in self.step.sent() {
            let Some(request) = &mail.earlier else { continue };
            self.ledger.open.retain(|open| open.id != request.id);
            let check = match mail.message.body {
                Body::RequestVoteReply { granted: true, .. } => Check::RecordVote,
                Body::AppendEntriesReply { outcome: AppendOutcome::Success, .. } => Check::AppendNewEntries,
                _ => continue,
            };
            if !request.is_accepted {
                let (to, kind) = (mail.message.to, request.mail.kind());
                self.flag(check, say!("verdict-late-acceptance", server = self.me, to, kind));
            }
        }

        if let Input::Message(mail) = &self.step.input
            && mail.message.is_request()
            && self.step.replies().next().is_none()
        {
            let (id, term, open) = (self.step.number, self.step.after.term, &mut self.ledger.open);
            open.push_back(OpenRequest { id, mail: mail.clone(), term, is_accepted: self.is_accepted });
            open.drain(..open.len().saturating_sub(OPEN_MAX));
        }
    }

    pub(super) fn duties(&mut self) {
        for mail in self.step.sent() {
            match mail.message.body {
                Body::RequestVote { .. } => drop(self.ledger.term.asked.insert(mail.message.to)),
                Body::AppendEntries { .. } => drop(self.ledger.term.told.insert(mail.message.to)),
                _ => {}
            }
        }

        for open in std::mem::take(&mut self.ledger.term.duties) {
            let Some((check, said)) = self.neglect(&open.duty) else { continue };
            if self.can_wait(&open) {
                self.ledger.term.duties.push(open);
                continue;
            }

            let ms = (self.step.at_us - open.since_us) / 1000;
            let said = if ms > 0 { with_hint(said, say!("verdict-hint-overdue", ms)) } else { said };
            match open.duty {
                Duty::SendHeartbeat => self.note_habit(check, Cost::EarlyElection, said),
                _ => self.flag(check, said),
            }
        }
    }

    fn can_wait(&self, OpenDuty { duty, since_us }: &OpenDuty) -> bool {
        // The first heartbeat gets half the time, because the other servers' election timers have been
        // running since they voted.
        let share = if matches!(duty, Duty::SendHeartbeat) { 2 } else { 1 };
        let deadline_us =
            self.context.patience_us.map_or(u64::MAX, |patience_us| since_us + patience_us / share);
        let mut timers =
            self.ledger.timers.iter().filter(|(name, _)| *name != ELECTION || self.context.polls);
        timers.any(|(_, due_us)| *due_us <= deadline_us)
    }

    /// Describes an obligation that is still unmet. `None` if it is met or no longer applies.
    fn neglect(&self, duty: &Duty) -> Option<(Check, Said)> {
        let (server, role, term) = (self.me, self.step.after.role, self.step.after.term);
        let without = |reached: &BTreeSet<ServerId>| {
            let peers: Vec<ServerId> = self.peers().filter(|peer| !reached.contains(peer)).collect();
            (!peers.is_empty()).then(|| all(peers))
        };

        match (duty, role) {
            (Duty::Reply(id, check, said), _) => {
                self.ledger.open.iter().rev().any(|open| open.id == *id).then(|| (*check, said.clone()))
            }
            (Duty::AskForVotes, RoleName::Candidate) => {
                let unasked = without(&self.ledger.term.asked)?;
                Some((Check::AskAllServers, say!("verdict-not-all-asked", server, term, unasked)))
            }
            (Duty::Lead, RoleName::Candidate) => {
                Some((Check::LeadOnMajority, say!("verdict-no-win", server, term, tally = self.tally())))
            }
            (Duty::SendHeartbeat, RoleName::Leader) => {
                let untold = without(&self.ledger.term.told)?;
                Some((Check::HeartbeatOnElection, say!("verdict-no-first-heartbeat", server, term, untold)))
            }
            _ => None,
        }
    }
}
