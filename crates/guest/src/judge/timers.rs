//! When the election timer is reset, and that some timer keeps a server going.

use super::Judge;
use crate::checks::Check;
use crate::raft::{Body, Message, RoleName};
use crate::script::role;
use crate::step::{ELECTION, Effect, Input};

impl Judge<'_> {
    pub(super) fn timers(&mut self) {
        if let Input::Timer(name) = &self.step.input {
            self.ledger.timers.remove(name);
        }
        for effect in &self.step.effects {
            match effect {
                Effect::SetTimer(name, _) => drop(self.ledger.timers.insert(name.clone())),
                Effect::CancelTimer(name) => drop(self.ledger.timers.remove(name)),
                _ => {}
            }
        }
        if !self.context.uses.ticks {
            self.running_timers();
            self.resets();
        }
    }

    fn running_timers(&mut self) {
        let (after, term) = (&self.step.after, self.step.after.term);
        if after.leads() && self.ledger.timers.is_empty() {
            let deed = format!(
                "leads term {term} with no timer running, so it will send no further heartbeat. A timer fires only once"
            );
            self.flag(Check::SendHeartbeats, deed);
        } else if after.leads() || self.ledger.timers.contains(ELECTION) {
        } else if after.role == RoleName::Candidate {
            let deed = format!(
                "is a candidate in term {term} with no `{ELECTION}` timer running, so it will never try again. \
                 A timer fires only once"
            );
            self.flag(Check::NewElectionOnTimeout, deed);
        } else {
            let deed = format!(
                "is {} with no timer called `{ELECTION}` running, so it will never start an election",
                role(after.role)
            );
            self.flag(Check::ElectionTimerRuns, deed);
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
                    format!("voted for {from}, but did not reset its election timer"),
                );
            }
            Body::RequestVote { .. } if !self.grants() && is_needless => {
                let deed = format!(
                    "reset its election timer, although it did not grant {from}'s request. A higher term alone \
                     is no reason to"
                );
                self.flag(Check::VoteTimerOnlyOnGrant, deed);
            }
            Body::AppendEntries { .. } if *term < before.term && resets && !before.leads() => {
                let deed = format!(
                    "reset its election timer for {from}'s AppendEntries of term {term}, although it is in term {}",
                    before.term
                );
                self.flag(Check::AppendTimerOnlyCurrent, deed);
            }
            Body::AppendEntries { .. } if *term >= before.term && !resets => {
                let deed = format!(
                    "did not reset its election timer for an AppendEntries from {from}, the leader of term \
                     {term}. Whether the logs match does not matter"
                );
                self.flag(Check::ResetTimerOnAppend, deed);
            }
            _ => {}
        }
    }
}
