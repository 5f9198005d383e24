//! Reads that bypass the log (§8, D6.4).
//!
//! The leader notes its commitIndex as the *read index*, and confirms that it is still the leader, by a round
//! of heartbeats or by a lease. It answers once the read index is applied. A follower can ask the leader for
//! a read index, and then answer from its own state machine.

use super::interface::Effect;
use super::message::MessageBody;
use super::node::{Node, StepContext};
use super::options::TimerRange;
use super::quorum;
use super::role::{FollowerRead, LeaderState, Lease, PendingRead, Role};
use super::rules::{GuardObserver, Rule};
use super::types::{HeartbeatRound, Index, ReadId, ReadMode, ServerId, Term, Timer};

/// Clock drift is given in parts per million.
const MILLION: u128 = 1_000_000;

impl PendingRead {
    /// Whether the read has its index, but no heartbeat round yet.
    fn lacks_round(&self) -> bool {
        self.index.is_some() && self.round.is_none()
    }

    /// Whether the read must be given a heartbeat round, because no lease covers it.
    fn needs_round(&self, has_lease: bool) -> bool {
        self.lacks_round() && !(has_lease && self.mode == ReadMode::Lease)
    }
}

impl LeaderState {
    /// Queues a read. A retry replaces the earlier attempt, and starts over.
    fn queue_read(&mut self, new: PendingRead) {
        self.reads.retain(|read| (read.id, read.follower) != (new.id, new.follower));
        self.reads.push(new);
    }
}

impl Node {
    /// Handles a client's read. Any server answers a local read at once, possibly with stale data.
    pub(super) fn handle_read_request<O: GuardObserver>(
        &mut self,
        id: ReadId,
        mode: ReadMode,
        step: &mut StepContext<O>,
    ) {
        if mode == ReadMode::Local {
            step.effects.push(Effect::ReadReady(id));
        } else if let Some(leadership) = self.leadership_mut() {
            leadership.queue_read(PendingRead { id, follower: None, mode, index: None, round: None });
        } else if mode == ReadMode::Follower
            && let Some(leader) = self.leader()
        {
            self.send_read_index(id, leader, step);
        } else {
            step.effects.push(Effect::ReadRefused(id, self.leader()));
        }
    }

    /// Answers each pending read whose index is applied, once the leader knows that it had not been replaced
    /// when the read arrived.
    pub(super) fn serve_reads<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        if self.leadership().is_none_or(|leadership| leadership.reads.is_empty()) {
            return;
        }

        self.assign_read_indexes(step);
        let has_lease = self.assign_read_rounds(step);

        let Role::Leader(leadership) = &mut self.role else { return };
        let confirmed = leadership.confirmed;
        let reads = std::mem::take(&mut leadership.reads);
        let (ready, waiting): (Vec<_>, Vec<_>) = reads.into_iter().partition(|read| {
            if read.index.is_none_or(|index| index > self.last_applied) {
                return false;
            }
            match read.round {
                Some(round) => step.guard(Rule::ReadConfirmed, round <= confirmed, round, confirmed),
                None => has_lease && read.mode == ReadMode::Lease,
            }
        });
        leadership.reads = waiting;

        for PendingRead { id, follower, index, .. } in ready {
            match follower {
                None => step.effects.push(Effect::ReadReady(id)),
                Some(follower) => self.reply_to_read_index(follower, self.current_term, id, index, step),
            }
        }
    }
}

// Reads that a follower answers (D6.4).
impl Node {
    /// Asks the leader for a read index. If a message is lost, the client retries, not the follower.
    fn send_read_index<O: GuardObserver>(&mut self, id: ReadId, leader: ServerId, step: &mut StepContext<O>) {
        let term = self.current_term;
        self.follower_reads.retain(|read| read.id != id);
        self.follower_reads.push(FollowerRead { id, leader, term, index: None });
        self.send_to(leader, MessageBody::ReadIndex { read: id }, step);
    }

    /// Handles a follower's ReadIndex request. The leader queues it like a client's read.
    pub(super) fn handle_read_index<O: GuardObserver>(
        &mut self,
        from: ServerId,
        term: Term,
        id: ReadId,
        step: &mut StepContext<O>,
    ) {
        if term == self.current_term
            && let Some(leadership) = self.leadership_mut()
        {
            let mode = ReadMode::ReadIndex;
            leadership.queue_read(PendingRead { id, follower: Some(from), mode, index: None, round: None });
        } else {
            self.reply_to_read_index(from, term, id, None, step);
        }
    }

    fn reply_to_read_index<O: GuardObserver>(
        &mut self,
        follower: ServerId,
        request_term: Term,
        read: ReadId,
        index: Option<Index>,
        step: &mut StepContext<O>,
    ) {
        self.send_to(follower, MessageBody::ReadIndexReply { asked: request_term, read, index }, step);
    }

    /// Handles the reply to ReadIndex. The index stays valid even if the leader has changed since, because it
    /// is committed.
    pub(super) fn handle_read_index_reply<O: GuardObserver>(
        &mut self,
        request_term: Term,
        id: ReadId,
        index: Option<Index>,
        step: &mut StepContext<O>,
    ) {
        let reads = &mut self.follower_reads;
        let position =
            reads.iter().position(|read| read.id == id && read.term == request_term && read.index.is_none());
        let Some(position) = position else { return };

        if index.is_some() {
            reads[position].index = index;
        } else {
            reads.remove(position);
            step.effects.push(Effect::ReadRefused(id, self.leader()));
        }
    }

    /// Answers the follower's reads whose index is applied. Refuses those that still await an index from a
    /// former leader.
    pub(super) fn serve_follower_reads<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        if self.follower_reads.is_empty() {
            return;
        }

        let leader = self.leader();
        self.follower_reads.retain(|read| match read.index {
            Some(index) if index <= self.last_applied => {
                step.effects.push(Effect::ReadReady(read.id));
                false
            }
            None if read.term != self.current_term || Some(read.leader) != leader => {
                step.effects.push(Effect::ReadRefused(read.id, leader));
                false
            }
            _ => true,
        });
    }
}

// The leader's side of ReadIndex (D6.4): read indexes and heartbeat rounds.
impl Node {
    /// Gives each new read the current commitIndex as its read index.
    fn assign_read_indexes<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        if leadership.reads.iter().all(|read| read.index.is_some()) {
            return;
        }

        // Until the leader commits an entry of its own term, its commitIndex may be lower than an earlier
        // leader's (§8, D6.4).
        let commit_term = self.log.term_at(self.commit_index);
        let own_term = Some(self.current_term);
        if !step.guard(Rule::ReadAfterOwnTermCommit, commit_term == own_term, commit_term, own_term) {
            return;
        }

        for read in leadership.reads.iter_mut().filter(|read| read.index.is_none()) {
            read.index = Some(self.commit_index);
        }
    }

    /// Starts a heartbeat round for the reads that need one. Returns true if a read asks for a lease and the
    /// leader holds one.
    fn assign_read_rounds<O: GuardObserver>(&mut self, step: &mut StepContext<O>) -> bool {
        let Some(leadership) = self.leadership() else { return false };
        let wants_lease =
            leadership.reads.iter().any(|read| read.lacks_round() && read.mode == ReadMode::Lease);
        let has_lease = wants_lease && self.has_valid_lease(step);

        // A round in progress began before the new reads arrived, so it proves nothing for them. They wait, and
        // share the next round.
        let Some(LeaderState { reads, round, confirmed, .. }) = self.leadership_mut() else { return false };
        let in_progress = reads.iter().any(|read| read.round.is_some_and(|round| round > *confirmed));
        if in_progress || !reads.iter().any(|read| read.needs_round(has_lease)) {
            return has_lease;
        }

        for read in reads.iter_mut().filter(|read| read.needs_round(has_lease)) {
            read.round = Some(HeartbeatRound(round.0 + 1));
        }
        self.begin_round(step);

        // Sending requests resets the heartbeat timer. Do that timer's other work here too, or a steady stream
        // of reads would postpone it for ever.
        self.start_quorum_check(step);
        self.broadcast_requests(step);
        self.repeat_timeout_now(step);
        has_lease
    }

    /// Starts a heartbeat round. Requests carry its number from now on, and replies show who still follows.
    fn begin_round<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let length = self.lease_length(step);
        let Role::Leader(leadership) = &mut self.role else { return };
        leadership.round = HeartbeatRound(leadership.round.0 + 1);

        // A lease is timed from the start of the round, not from the replies (D6.4.1).
        if self.options.lease
            && let Some(slot) = leadership.leases.iter().position(|lease| *lease != Lease::Held)
        {
            leadership.leases[slot] = Lease::Earning(leadership.round);
            step.effects.push(Effect::SetTimer(Timer::LEASES[slot], length));
        }

        self.confirm_rounds(step);
    }

    /// Records a follower's reply for CheckQuorum and for reads.
    pub(super) fn record_reply<O: GuardObserver>(
        &mut self,
        from: ServerId,
        round: HeartbeatRound,
        step: &mut StepContext<O>,
    ) {
        let Role::Leader(leadership) = &mut self.role else { return };

        // Even a refusal proves that the sender followed this leader after `round` began.
        leadership.heard.insert(from);
        let known = &mut leadership.progress[from.slot()].round;
        if round > *known {
            *known = round;
            self.confirm_rounds(step);
        }
    }

    /// Confirms all heartbeat rounds up to the latest that a majority has answered.
    pub(super) fn confirm_rounds<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let Role::Leader(leadership) = &mut self.role else { return };

        // The majority's round is computed like the majority's matchIndex.
        let majority = quorum::majority_index(&self.configuration, |id| {
            let round = if id == self.id { leadership.round } else { leadership.progress[id.slot()].round };
            Index(round.0)
        });
        let confirmed = HeartbeatRound(majority.0);
        if confirmed <= leadership.confirmed {
            return;
        }
        leadership.confirmed = confirmed;

        // The lease that waited for this round replaces the other one.
        let earned = leadership
            .leases
            .iter()
            .position(|lease| matches!(lease, Lease::Earning(round) if *round <= confirmed));
        if let Some(slot) = earned {
            leadership.leases[slot] = Lease::Held;
            let other = 1 - slot;
            if std::mem::take(&mut leadership.leases[other]) != Lease::None {
                step.effects.push(Effect::CancelTimer(Timer::LEASES[other]));
            }
        }
    }
}

// Leases (D6.4.1).
impl Node {
    /// Starts a heartbeat round to renew the lease, unless a renewal is in progress.
    pub(super) fn renew_lease<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let Some(leadership) = self.leadership() else { return };
        let renewing = leadership.leases.iter().any(|lease| matches!(lease, Lease::Earning(_)));
        if self.options.lease && !renewing {
            self.begin_round(step);
        }
    }

    /// Returns how long a lease lasts from the start of its round: as long as no server that replied can vote
    /// for another candidate (D6.4.1).
    fn lease_length<O: GuardObserver>(&mut self, step: &mut StepContext<O>) -> TimerRange {
        // The lease must end strictly before the first follower may vote.
        let timeout_us = self.options.election.min_us.saturating_sub(1);
        let without_drift = TimerRange::exactly(timeout_us);
        if !self.options.lease {
            return without_drift;
        }

        // In the worst case, the leader's clock is slow and a voter's clock is fast.
        let drift = u128::from(self.options.drift_ppm).min(MILLION);
        let safe_us = u128::from(timeout_us) * (MILLION - drift) / (MILLION + drift);
        step.choose(Rule::LeaseBoundedByDrift, TimerRange::exactly(safe_us as u64), without_drift)
    }

    /// Whether the leader holds a lease that it can trust: voters must be sticky, and no leadership transfer
    /// may have released them.
    fn has_valid_lease<O: GuardObserver>(&self, step: &mut StepContext<O>) -> bool {
        let Some(leadership) = self.leadership() else { return false };
        let sticky = self.options.stickiness;
        let handed_over = leadership.handed_over;

        leadership.leases.contains(&Lease::Held)
            && step.guard(Rule::LeaseNeedsStickiness, sticky, sticky, true)
            && step.guard(Rule::LeaseGivenUpOnTransfer, !handed_over, handed_over, false)
    }

    /// Drops a lease that has expired, or whose round was not confirmed in time.
    pub(super) fn on_lease_timeout(&mut self, timer: Timer) {
        if let Some(leadership) = self.leadership_mut()
            && let Some(slot) = Timer::LEASES.iter().position(|lease| *lease == timer)
        {
            leadership.leases[slot] = Lease::None;
        }
    }
}
