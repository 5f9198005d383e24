//! Membership changes (§6, D4): single-server changes, joint consensus, catching up new servers, and removing
//! the leader.

use super::config::{ConfigChange, Configuration};
use super::interface::{Effect, RefusalReason};
use super::log::{Entry, Payload};
use super::node::{Node, StepContext};
use super::quorum;
use super::role::{CatchUp, CatchUpStatus, FollowerProgress, ReplicationMode, Role};
use super::rules::{GuardObserver, Rule};
use super::types::{Index, ServerId, ServerSet, Timer};

impl Node {
    /// Switches to the latest configuration in the log, committed or not (§6). If that entry is truncated,
    /// the previous configuration is in effect again.
    pub(super) fn update_configuration<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let latest = *self.log.configuration();
        if latest == self.configuration {
            return;
        }

        let committed = *self.log.configuration_at(self.commit_index);
        let new = step.choose(Rule::ConfigurationOnAppend, latest, committed);
        let old = std::mem::replace(&mut self.configuration, new);
        self.track_new_members(&old);

        // The replies received so far may be a majority of the new configuration.
        self.confirm_rounds(step);
    }

    /// Resets the leader's progress for each new member, even if a server with its ID was a member before.
    fn track_new_members(&mut self, old: &Configuration) {
        let next = self.log.last_index().next();
        let new = self.configuration;
        let Some(leadership) = self.leadership_mut() else { return };

        for id in new.members().minus(old.members()).iter() {
            leadership.sending.remove(&id);
            let round = leadership.progress[id.slot()].round;
            leadership.progress[id.slot()] =
                FollowerProgress { next, matched: Index(0), mode: ReplicationMode::default(), round };
        }

        // A new voter has had no full election timeout to reply, so CheckQuorum counts it as heard this time
        // (D6.2). Leases and reads do not count it.
        leadership.heard = leadership.heard.or(new.all_voters().minus(old.all_voters()));
    }

    /// Returns `stored`, the highest index on a majority of the voters, unless a rule is off.
    ///
    /// Copies on servers without a vote must not count: a leader that is being removed (§6), and learners
    /// (D4.2.1), unless they still vote in the old configuration.
    pub(super) fn ignore_non_voters<O: GuardObserver>(
        &self,
        mut stored: Index,
        match_index: impl Fn(ServerId) -> Index + Copy,
        step: &mut StepContext<O>,
    ) -> Index {
        let configuration = &self.configuration;
        let voters = configuration.all_voters();
        let mut wrongly_counted = ServerSet::EMPTY;
        for (rule, non_voters) in [
            (Rule::LeaderOutsideNotCounted, ServerSet::from_iter([self.id]).minus(voters)),
            (Rule::LearnersNotCounted, configuration.learners.minus(voters)),
        ] {
            if non_voters.is_empty() {
                continue;
            }

            let extra = wrongly_counted.or(non_voters);
            let with_extra = quorum::majority_index_counting(configuration, extra, match_index);
            stored = step.choose(rule, stored, with_extra);
            if !step.rules.is_on(rule) {
                wrongly_counted = extra;
            }
        }
        stored
    }

    /// Handles an administrator's request to change the configuration.
    pub(super) fn handle_change_request<O: GuardObserver>(
        &mut self,
        change: ConfigChange,
        step: &mut StepContext<O>,
    ) {
        // A server that is catching up is a learner already, so only cancel its promotion.
        if let ConfigChange::Learner(server) = change
            && self.servers_catching_up() == ServerSet::from_iter([server])
        {
            self.end_catch_up(step);
            return;
        }

        let allowed = self.check_change_allowed(change, step);
        let new = match allowed
            .and_then(|()| self.configuration.changed_by(change).map_err(RefusalReason::Change))
        {
            Ok(new) => new,
            Err(reason) => {
                step.effects.push(Effect::Refused(reason));
                return;
            }
        };

        self.end_catch_up(step);
        let new_voters = new.all_voters().minus(self.configuration.all_voters());
        if !new_voters.is_empty() && self.requires_catch_up(step) {
            self.start_catch_up(new_voters, change, step);
        } else {
            self.start_change(new, step);
        }
    }

    fn start_change<O: GuardObserver>(&mut self, mut new: Configuration, step: &mut StepContext<O>) {
        if new.is_joint() && !self.configuration.is_joint() {
            // Without the joint phase, the old and the new majority need not overlap (§6, Figure 10).
            let direct = Configuration { auto_leave: false, outgoing: ServerSet::EMPTY, ..new };
            new = step.choose(Rule::JointPhase, new, direct);
        }
        self.append_configuration(new, step);
    }

    /// Checks that this server may start a membership change now.
    fn check_change_allowed<O: GuardObserver>(
        &self,
        change: ConfigChange,
        step: &mut StepContext<O>,
    ) -> Result<(), RefusalReason> {
        let leadership = self.leadership().ok_or(RefusalReason::NotLeader)?;
        if let Some(transfer) = leadership.transfer {
            return Err(RefusalReason::Transferring { to: transfer.to });
        }

        // Two changes at once could produce majorities that do not overlap (D4.1).
        let index = self.log.configuration_index();
        if !step.guard(Rule::OneChangeAtATime, index <= self.commit_index, index, self.commit_index) {
            return Err(RefusalReason::ChangeUnderWay { index });
        }

        // Until this leader commits an entry of its own term, an earlier leader's uncommitted change may still
        // take effect, and this change would be a second one (Ongaro's correction of 2015).
        let commit_term = self.log.term_at(self.commit_index);
        let own_term = Some(self.current_term);
        if !step.guard(Rule::ChangeAfterOwnTermCommit, commit_term == own_term, commit_term, own_term) {
            return Err(RefusalReason::NothingOfOwnTerm);
        }

        // While servers catch up, allow only a change that removes one of them or lists all members.
        let catching_up = self.servers_catching_up();
        let Some(server) = catching_up.iter().next() else { return Ok(()) };
        match change {
            ConfigChange::Joint { .. } => Ok(()),
            ConfigChange::Remove(removed) if catching_up.contains(removed) => Ok(()),
            _ => Err(RefusalReason::CatchingUp { server }),
        }
    }

    /// Appends and replicates a configuration entry, which takes effect at once (§6).
    fn append_configuration<O: GuardObserver>(&mut self, new: Configuration, step: &mut StepContext<O>) {
        self.append(Entry { term: self.current_term, payload: Payload::Configuration(new) }, step);
        step.effects.push(Effect::Accepted(self.log.last_index(), self.current_term));

        // A leader that removes itself keeps leading until the change is committed (§6).
        let is_voter = new.all_voters().contains(self.id);
        if !is_voter && !step.enforces(Rule::RemovedLeaderStepsDownAfterCommit, is_voter, true) {
            self.step_down(step);
            return;
        }

        self.replicate_to_all(step);
        self.advance_commit_index(step);
    }

    /// Continues a membership change once its configuration entry is committed.
    pub(super) fn advance_membership_change<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        if self.log.configuration_index() > self.commit_index {
            return;
        }

        self.leave_joint(step);
        if self.is_removed() {
            // A removed leader leaves only now that its removal is committed (§6).
            if self.options.hand_over_on_removal {
                self.transfer_before_leaving(step);
            } else {
                self.step_down(step);
            }
        }
        self.advance_catch_up(step);
    }

    /// Whether the latest configuration is committed, and this server is not a voter in it.
    ///
    /// With `configurationOnAppend` off, a newly committed configuration takes effect only at the end of the
    /// step, so this checks both the log's and the one in effect.
    pub(super) fn is_removed(&self) -> bool {
        let voters = self.configuration.all_voters().or(self.log.configuration().all_voters());
        self.log.configuration_index() <= self.commit_index && !voters.contains(self.id)
    }

    /// Appends C_new once C_old,new is committed (§6), unless the administrator chose to do that manually.
    ///
    /// A new leader need not commit an entry of its own term first: any leader in between could only have
    /// appended the same C_new. During a leadership transfer this waits, because the log must not grow
    /// (D3.10).
    pub(super) fn leave_joint<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let committed = self.log.configuration_index() <= self.commit_index;
        if committed
            && self.is_leader()
            && self.transferring().is_none()
            && self.configuration.auto_leave
            && let Ok(new) = self.configuration.changed_by(ConfigChange::Leave)
        {
            self.append_configuration(new, step);
        }
    }
}

// New servers catch up as learners before they vote (§6, D4.2.1).
impl Node {
    fn requires_catch_up<O: GuardObserver>(&self, step: &mut StepContext<O>) -> bool {
        let rounds = self.options.catch_up_rounds;
        rounds > 0 && step.enforces(Rule::LearnersCatchUpFirst, 0, rounds)
    }

    /// Adds `servers` as learners, and postpones `change` until they have caught up. As voters with empty
    /// logs they could stall commitment.
    fn start_catch_up<O: GuardObserver>(
        &mut self,
        servers: ServerSet,
        change: ConfigChange,
        step: &mut StepContext<O>,
    ) {
        let learners = self.configuration.learners.or(servers);
        if learners != self.configuration.learners {
            self.append_configuration(Configuration { learners, ..self.configuration }, step);
        }

        self.begin_catch_up_round(servers, change, 1, step);
        self.advance_catch_up(step);
    }

    fn begin_catch_up_round<O: GuardObserver>(
        &mut self,
        servers: ServerSet,
        change: ConfigChange,
        round: u32,
        step: &mut StepContext<O>,
    ) {
        let target = self.log.last_index();
        let Some(leadership) = self.leadership_mut() else { return };
        leadership.catch_up = Some(CatchUp { servers, change, round, target, pace: CatchUpStatus::InTime });
        step.effects.push(Effect::SetTimer(Timer::CatchUp, self.options.election.shortest()));
    }

    /// Ends a catch-up round once the new servers have all entries that existed at its start. If the round
    /// took less than an election timeout, they are close enough, and the postponed change is made.
    pub(super) fn advance_catch_up<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let Some(leadership) = self.leadership_mut() else { return };
        let Some(CatchUp { servers, change, round, target, pace }) = leadership.catch_up else { return };

        let round_done = servers.iter().all(|server| leadership.progress[server.slot()].matched >= target);
        match pace {
            CatchUpStatus::CaughtUp => {}
            _ if !round_done => return,
            CatchUpStatus::TooLong => {
                // The timeout has incremented `round` already. If the log has not grown, the new round ends at once.
                self.begin_catch_up_round(servers, change, round, step);
                self.advance_catch_up(step);
                return;
            }
            CatchUpStatus::InTime => {
                leadership.catch_up =
                    Some(CatchUp { servers, change, round, target, pace: CatchUpStatus::CaughtUp });
                step.effects.push(Effect::CancelTimer(Timer::CatchUp));
            }
        }

        // Wait until the entry that added the learners is committed, and no leadership transfer is in
        // progress.
        if self.log.configuration_index() > self.commit_index || self.transferring().is_some() {
            return;
        }

        self.end_catch_up(step);
        if let Ok(new) = self.configuration.changed_by(change) {
            self.start_change(new, step);
        }
    }

    /// Notes that a catch-up round has exceeded an election timeout, so another must follow. After the last
    /// round, the change is aborted and the servers stay learners (D4.2.1).
    pub(super) fn on_catch_up_timeout<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        let Some(catch_up) = &mut leadership.catch_up else { return };
        if catch_up.pace == CatchUpStatus::CaughtUp {
            return;
        }

        let max_rounds = self.options.catch_up_rounds;
        if step.guard(Rule::LearnersCatchUpFirst, catch_up.round < max_rounds, catch_up.round, max_rounds) {
            catch_up.pace = CatchUpStatus::TooLong;
            catch_up.round += 1;
            step.effects.push(Effect::SetTimer(Timer::CatchUp, self.options.election.shortest()));
        } else {
            leadership.catch_up = None;
        }
    }

    fn servers_catching_up(&self) -> ServerSet {
        let catch_up = self.leadership().and_then(|leadership| leadership.catch_up);
        catch_up.map_or(ServerSet::EMPTY, |catch_up| catch_up.servers)
    }

    fn end_catch_up<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        if let Some(leadership) = self.leadership_mut()
            && leadership.catch_up.take().is_some()
        {
            step.effects.push(Effect::CancelTimer(Timer::CatchUp));
        }
    }
}
