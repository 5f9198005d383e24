//! Checks when a server resets its election timer, and that it always has the timer that its role needs.

use super::GuestStepChecker;
use crate::protocol::server_step_record::{ELECTION, GuestEffect, GuestInput};
use crate::stages_and_checks::{CheckSubject, JudgeCheck, LineFocus, MistakeConsequence};
use crate::transcript_text::role;
use crate::verdict_text::say;
use wavetank_raft::{Message, MessageBody, RoleName};

impl GuestStepChecker<'_> {
    pub(super) fn check_timers(&mut self) {
        if let GuestInput::Timer(name) = &self.step.input {
            self.observed.timers.remove(name);
        }
        for effect in &self.step.effects {
            match effect {
                GuestEffect::SetTimer(name, range) => {
                    self.observed.timers.insert(name.clone(), self.step.at_us + range.min_us);
                }
                GuestEffect::CancelTimer(name) => drop(self.observed.timers.remove(name)),
                _ => {}
            }
        }

        // A server that polls a deadline shows its resets only over time, so the timed scenarios check those.
        if !self.context.polls {
            let timer =
                if self.step.after.leads() { &[CheckSubject::Timer] } else { &[CheckSubject::ElectionTimer] };
            self.check_with_focus(LineFocus::Subjects(timer), Self::check_running_timers);
            self.check_timer_resets();
        }
    }

    fn check_running_timers(&mut self) {
        let (after, term) = (&self.step.after, self.step.after.term);
        if after.leads() && self.observed.timers.is_empty() {
            let message = say!("verdict-leader-without-timer", server = self.me, term);
            self.report_error(JudgeCheck::SendHeartbeats, message);
        } else if after.leads() || self.observed.timers.contains_key(ELECTION) {
        } else if after.role == RoleName::Candidate {
            let message = say!("verdict-candidate-without-timer", server = self.me, term, timer = ELECTION);
            self.report_error(JudgeCheck::NewElectionOnTimeout, message);
        } else {
            let message = say!(
                "verdict-no-election-timer",
                server = self.me,
                role = role(after.role),
                timer = ELECTION
            );
            let has_other = matches!(self.step.input, GuestInput::Start) && !self.observed.timers.is_empty();
            self.report_error(
                JudgeCheck::ElectionTimerRuns,
                self.suggest_extension(message, "ticks", has_other),
            );
        }
    }

    fn check_timer_resets(&mut self) {
        let Some(Message { from, term, body, .. }) = self.step.received() else { return };
        let (before, after, resets) =
            (&self.step.before, &self.step.after, self.step.resets_election_timer());
        // A leader or a candidate that steps down may begin a new timeout.
        let is_needless = resets && before.role == RoleName::Follower;
        match body {
            MessageBody::RequestVote { .. }
                if self.grants_vote() && !resets && before.hard() != after.hard() =>
            {
                self.report_error(
                    JudgeCheck::ResetTimerOnGrant,
                    say!("verdict-no-reset-on-vote", server = self.me, from = *from),
                );
            }
            MessageBody::RequestVote { .. }
                if !self.grants_vote() && is_needless && after.term > before.term =>
            {
                let message = say!("verdict-reset-for-new-term", server = self.me, from = *from);
                self.note_habit(JudgeCheck::VoteTimerOnlyOnGrant, MistakeConsequence::LaterElection, message);
            }
            MessageBody::RequestVote { .. } if !self.grants_vote() && is_needless => {
                let message = say!("verdict-reset-without-vote", server = self.me, from = *from);
                self.report_error(JudgeCheck::VoteTimerOnlyOnGrant, message);
            }
            MessageBody::AppendEntries { .. } if *term < before.term && resets && !before.leads() => {
                let message = say!(
                    "verdict-reset-for-old-leader",
                    server = self.me,
                    from = *from,
                    term = *term,
                    own = before.term
                );
                self.report_error(JudgeCheck::AppendTimerOnlyCurrent, message);
            }
            MessageBody::AppendEntries { .. } if *term >= before.term && !resets => {
                let message =
                    say!("verdict-no-reset-on-append", server = self.me, from = *from, term = *term);
                self.report_error(JudgeCheck::ResetTimerOnAppend, message);
            }
            _ => {}
        }
    }
}
