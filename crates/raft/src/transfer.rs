//! Leadership transfer (D3.10): the leader brings the target's log up to date, and then sends TimeoutNow to
//! make it start an election.

use super::config::Configuration;
use super::interface::{Effect, RefusalReason};
use super::message::MessageBody;
use super::node::{Node, StepContext};
use super::role::LeadershipTransfer;
use super::rules::{GuardObserver, Rule};
use super::types::{ServerId, Timer};
use std::cmp::Reverse;

impl Node {
    /// Handles an administrator's request to make `to` the leader. During the transfer the leader refuses
    /// proposals, or the target might never catch up.
    pub(super) fn handle_transfer_request<O: GuardObserver>(
        &mut self,
        to: ServerId,
        step: &mut StepContext<O>,
    ) {
        match self.check_transfer_allowed(to) {
            Ok(()) => self.start_transfer(to, step),
            Err(reason) => step.effects.push(Effect::Refused(reason)),
        }
    }

    fn start_transfer<O: GuardObserver>(&mut self, to: ServerId, step: &mut StepContext<O>) {
        if let Some(leadership) = self.leadership_mut() {
            leadership.transfer = Some(LeadershipTransfer { to, sent: false });
        }
        step.effects.push(Effect::SetTimer(Timer::Transfer, self.options.election.longest()));

        self.send_request(to, step);
        self.advance_transfer(step);
    }

    /// Transfers a removed leader's leadership to the voter with the highest matchIndex, which spares the
    /// cluster an election timeout (D3.10, D4.2.2). The leader steps down when it is replaced or the transfer
    /// times out.
    pub(super) fn transfer_before_leaving<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let Some(leadership) = self.leadership() else { return };
        if leadership.transfer.is_some() {
            return;
        }

        let voters = self.configuration.voters.iter();
        if let Some(to) = voters.max_by_key(|&id| (leadership.progress[id.slot()].matched, Reverse(id))) {
            self.start_transfer(to, step);
        }
    }

    fn check_transfer_allowed(&self, to: ServerId) -> Result<(), RefusalReason> {
        let leadership = self.leadership().ok_or(RefusalReason::NotLeader)?;
        let Configuration { voters, outgoing, .. } = self.configuration;

        match leadership.transfer {
            Some(transfer) => Err(RefusalReason::Transferring { to: transfer.to }),
            None if to == self.id => Err(RefusalReason::Leads),
            None if voters.contains(to) => Ok(()),
            // An outgoing voter would have to step down as soon as joint consensus ends (§6).
            None if outgoing.contains(to) => Err(RefusalReason::Leaving { server: to }),
            None => Err(RefusalReason::NoVoter { server: to }),
        }
    }

    /// Returns the target of the leadership transfer in progress, if any.
    #[must_use]
    pub fn transferring(&self) -> Option<ServerId> {
        self.leadership()?.transfer.map(|transfer| transfer.to)
    }

    /// Sends TimeoutNow once the target has the whole log. This invalidates the leader's leases, since
    /// servers will now vote even while they hear from it (D6.4.1).
    pub(super) fn advance_transfer<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let last = self.log.last_index();
        let Some(leadership) = self.leadership_mut() else { return };
        let Some(LeadershipTransfer { to, sent: false }) = leadership.transfer else { return };

        let matched = leadership.progress[to.slot()].matched;
        if !step.guard(Rule::TransferWaitsForCatchUp, matched >= last, matched, last) {
            return;
        }

        leadership.transfer = Some(LeadershipTransfer { to, sent: true });
        leadership.handed_over = true;
        self.send_to(to, MessageBody::TimeoutNow, step);
    }

    /// Resends TimeoutNow with each heartbeat, in case it was lost (§5.1). A duplicate is harmless, since the
    /// first one has raised the receiver's term.
    pub(super) fn repeat_timeout_now<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        if let Some(LeadershipTransfer { to, sent: true }) =
            self.leadership().and_then(|leadership| leadership.transfer)
        {
            self.send_to(to, MessageBody::TimeoutNow, step);
        }
    }

    /// Aborts a transfer that has taken an election timeout, and resumes proposals and membership changes.
    /// The target may still start an election later, which is safe.
    pub(super) fn on_transfer_timeout<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let Some(leadership) = self.leadership_mut() else { return };
        leadership.transfer = None;
        if self.is_removed() {
            self.step_down(step);
            return;
        }

        self.leave_joint(step);
        self.advance_catch_up(step);
    }
}
