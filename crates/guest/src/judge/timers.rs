//! Checks when a server resets its election timer, and that it always has the timer that its role needs.

use super::Judge;
use crate::checks::{Check, Cost};
use crate::raft::{Body, Message, RoleName};
use crate::script::role;
use crate::step::{ELECTION, Effect, Input};
use crate::words::say;

impl Judge<'_> {
    pub(super) fn timers(&mut self) {
        if let Input::Timer(name) = &self.step.input {
            self.ledger.timers.remove(name);
        }
        for effect in &self.step.effects {
            match effect {
                Effect::SetTimer(name, range) => {
                    self.ledger.timers.insert(name.clone(), self.step.at_us + range.min_us);
                }
                Effect::CancelTimer(name) => drop(self.ledger.timers.remove(name)),
                _ => {}
            }
        }

        // A server that polls a deadline shows its resets only over time, so the timed scenarios check those.
        if !self.context.polls {
            self.running_timers();
            self.resets();
        }
    }

    fn running_timers(&mut self) {
        let (after, term) = (&self.step.after, self.step.after.term);
        if after.leads() && self.ledger.timers.is_empty() {
            let said = say!("verdict-leader-without-timer", server = self.me, term);
            self.flag(Check::SendHeartbeats, said);
        } else if after.leads() || self.ledger.timers.contains_key(ELECTION) {
        } else if after.role == RoleName::Candidate {
            let said = say!("verdict-candidate-without-timer", server = self.me, term, timer = ELECTION);
            self.flag(Check::NewElectionOnTimeout, said);
        } else {
            let said = say!(
                "verdict-no-election-timer",
                server = self.me,
                role = role(after.role),
                timer = ELECTION
            );
            let has_other = matches!(self.step.input, Input::Start) && !self.ledger.timers.is_empty();
            self.flag(Check::ElectionTimerRuns, self.suggest_extension(said, "ticks", has_other));
        }
    }

    fn resets(&mut self) {
        let Some(Message { from, term, body, .. }) = self.step.received() else { return };
        let (before, after, resets) =
            (&self.step.before, &self.step.after, self.step.resets_election_timer());
        // A leader or a candidate that steps down may begin a new timeout.
        let is_needless = resets && before.role == RoleName::Follower;
        match body {
            Body::RequestVote { .. } if self.grants() && !resets && before.hard() != after.hard() => {
                self.flag(
                    Check::ResetTimerOnGrant,
                    say!("verdict-no-reset-on-vote", server = self.me, from = *from),
                );
            }
            Body::RequestVote { .. } if !self.grants() && is_needless && after.term > before.term => {
                let said = say!("verdict-reset-for-new-term", server = self.me, from = *from);
                self.note_habit(Check::VoteTimerOnlyOnGrant, Cost::LaterElection, said);
            }
            Body::RequestVote { .. } if !self.grants() && is_needless => {
                let said = say!("verdict-reset-without-vote", server = self.me, from = *from);
                self.flag(Check::VoteTimerOnlyOnGrant, said);
            }
            Body::AppendEntries { .. } if *term < before.term && resets && !before.leads() => {
                let said = say!(
                    "verdict-reset-for-old-leader",
                    server = self.me,
                    from = *from,
                    term = *term,
                    own = before.term
                );
                self.flag(Check::AppendTimerOnlyCurrent, said);
            }
            Body::AppendEntries { .. } if *term >= before.term && !resets => {
                let said = say!("verdict-no-reset-on-append", server = self.me, from = *from, term = *term);
                self.flag(Check::ResetTimerOnAppend, said);
            }
            _ => {}
        }
    }
}
