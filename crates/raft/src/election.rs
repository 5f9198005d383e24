//! Leader election (§5.2) and the election restriction (§5.4.1).
//!
//! The file begins with Figure 2: the candidate, the voter, and the new leader. Extensions follow:
//! PreVote (D9.6), leader stickiness (D4.2.3), TimeoutNow (D3.10) and CheckQuorum (D6.2).

use super::interface::Effect;
use super::message::MessageBody;
use super::node::{Node, StepContext};
use super::options::Options;
use super::quorum;
use super::role::{FollowerProgress, LeaderState, Lease, Role};
use super::rules::{GuardObserver, Rule};
use super::types::{Index, MAX_SERVERS, ServerId, ServerSet, Term, Timer};
use super::{Entry, Payload};

// Figure 2, rules for candidates.
impl Node {
    /// Starts an election, because no leader has been heard for an election timeout (§5.2).
    pub(super) fn on_election_timeout<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        if self.is_leader() {
            return;
        }
        if !self.may_start_election() {
            // Forget the silent leader, or two servers could redirect clients to each other for ever (D6.2).
            if let Role::Follower { leader } = &mut self.role {
                *leader = None;
            }
            return;
        }

        // While the leader may hold a lease, a server must not even vote for itself (D6.4.1). Only a timer
        // that is fired manually expires this early.
        let hears_leader = self.hears_leader;
        if self.options.lease && !step.guard(Rule::Stickiness, !hears_leader, hears_leader, false) {
            self.set_election_timer(step);
            return;
        }
        self.stop_withholding_vote(step);

        let next_term = self.current_term.next();
        if self.options.pre_vote && step.enforces(Rule::PreVote, self.current_term, next_term) {
            self.become_pre_candidate(step);
        } else {
            self.become_candidate(false, step);
        }
    }

    /// Whether this server votes in any configuration that may be the last committed one.
    ///
    /// Learners (D4.2.1) and servers outside the cluster start no election. But a server that is being removed
    /// may be needed until its removal is committed (D4.2.2). After a restart it knows little about what is
    /// committed, so every configuration from commitIndex on counts.
    fn may_start_election(&self) -> bool {
        let mut configurations = self.log.configurations_from(self.commit_index).chain([&self.configuration]);
        let is_voter = configurations.any(|configuration| configuration.all_voters().contains(self.id));

        // A peer may claim any term, even the largest, which can't be incremented.
        is_voter && self.current_term < Term(u64::MAX)
    }

    /// Starts a new term, votes for itself, and sends RequestVote to the other voters (§5.2).
    ///
    /// `transfer` is true if the leader asked for this election (D3.10).
    fn become_candidate<O: GuardObserver>(&mut self, transfer: bool, step: &mut StepContext<O>) {
        // The requests wait until the new term and the vote are on disk.
        self.current_term = self.current_term.next();
        self.voted_for = Some(self.id);
        self.mark_hard_state_changed();

        self.role =
            Role::Candidate { granted: ServerSet::EMPTY, refused: ServerSet::EMPTY, again: 0, transfer };
        self.set_election_timer(step);
        self.broadcast_requests(step);
    }

    /// Builds the RequestVote or PreVote for `peer`. Returns `None` if `peer` is not a voter.
    pub(super) fn vote_request_for(&self, peer: ServerId) -> Option<MessageBody> {
        let last_index = self.log.last_index();
        let last_term = self.log.last_term();
        let body = match self.role {
            Role::Candidate { transfer, .. } => MessageBody::RequestVote { last_index, last_term, transfer },
            _ => MessageBody::PreVote { asked: self.current_term.next(), last_index, last_term },
        };
        self.configuration.all_voters().contains(peer).then_some(body)
    }

    /// Records a voter's reply to RequestVote (§5.2).
    pub(super) fn handle_request_vote_reply<O: GuardObserver>(
        &mut self,
        voter: ServerId,
        request_term: Term,
        vote_granted: bool,
        step: &mut StepContext<O>,
    ) {
        let Role::Candidate { granted, refused, again: duplicates, .. } = &mut self.role else { return };

        // A vote from an earlier election does not count in this one.
        if !step.guard(
            Rule::DropStaleReplies,
            request_term == self.current_term,
            request_term,
            self.current_term,
        ) {
            return;
        }

        // The network may deliver a reply twice, so count voters and not messages.
        if vote_granted && granted.contains(voter) {
            let votes = granted.len() + *duplicates;
            if step.enforces(Rule::CountVotesOnce, votes, votes + 1) {
                return;
            }
            *duplicates += 1;
        }

        if vote_granted {
            granted.insert(voter);
        } else {
            refused.insert(voter);
        }
        self.tally_votes(step);
    }

    /// Counts the candidate's own vote. Like any other vote, it counts only once it is on disk.
    pub(super) fn count_own_vote<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        if self.voted_for != Some(self.id) || self.pending_hard_state_write().is_some() {
            return;
        }

        if let Role::Candidate { granted, .. } = &mut self.role
            && !granted.contains(self.id)
        {
            granted.insert(self.id);
            self.tally_votes(step);
        }
    }

    /// With a majority of the votes, a candidate becomes leader (§5.2), and a pre-candidate becomes a
    /// candidate (D9.6).
    fn tally_votes<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let (granted, refused, duplicates) = match self.role {
            Role::Candidate { granted, refused, again, .. } => (granted, refused, again),
            Role::PreCandidate { granted, refused } => (granted, refused, 0),
            Role::Follower { .. } | Role::Leader(_) => return,
        };

        // The majority is one of all voters, not only of those that have replied (§5.2).
        let voters = self.configuration.all_voters();
        let replied = voters.and(granted.or(refused));
        let electorate = step.choose(Rule::QuorumOfAll, voters, replied);
        if !quorum::is_quorum_with(&self.configuration.restricted_to(electorate), granted, duplicates) {
            return;
        }

        if matches!(self.role, Role::PreCandidate { .. }) {
            self.become_candidate(false, step);
        } else if !self.needs_every_vote() || voters.minus(granted).is_empty() {
            self.become_leader(step);
        }
    }

    /// Whether this server needs all votes, and not just a majority, to win an election.
    ///
    /// This is not part of Raft. NATS assumes that an empty log may be a lost one, and a candidate with an
    /// empty log gets all votes only if all logs are empty.
    #[must_use]
    pub fn needs_every_vote(&self) -> bool {
        self.options.unanimous_start && self.log.last_index() == Index(0)
    }
}

// Figure 2, the receiver of RequestVote.
impl Node {
    /// Handles RequestVote (Figure 2). `last_log` holds lastLogTerm and lastLogIndex.
    pub(super) fn handle_request_vote<O: GuardObserver>(
        &mut self,
        candidate: ServerId,
        term: Term,
        last_log: (Term, Index),
        step: &mut StepContext<O>,
    ) {
        // 1. Refuse a request from an older term (§5.1).
        // 2. Vote for at most one candidate in a term (§5.2), and only if its log is up to date (§5.4.1).
        let can_vote = self.voted_for.is_none() || self.voted_for == Some(candidate);
        let vote_granted =
            step.guard(Rule::RefuseStaleVoteRequest, term >= self.current_term, term, self.current_term)
                && step.guard(Rule::OneVotePerTerm, can_vote, self.voted_for, Some(candidate))
                && self.is_up_to_date(last_log, step);

        if vote_granted && self.voted_for != Some(candidate) {
            self.voted_for = Some(candidate);
            self.mark_hard_state_changed();
        }

        // A pre-candidate that votes for another server gives up its own attempt.
        if vote_granted && matches!(self.role, Role::PreCandidate { .. }) {
            self.become_follower(None, step);
        }

        // A refused vote does not reset the election timer (Figure 2, followers). Otherwise a candidate that
        // can't win could keep the others from ever timing out.
        if !self.is_leader() && step.guard(Rule::VoteTimerOnlyOnGrant, vote_granted, vote_granted, true) {
            self.set_election_timer(step);
        }

        self.reply_to_vote_request(candidate, term, vote_granted, step);
    }

    /// Replies to RequestVote. A refusal only saves the candidate from asking again, so some systems omit it.
    pub(super) fn reply_to_vote_request<O: GuardObserver>(
        &mut self,
        candidate: ServerId,
        request_term: Term,
        granted: bool,
        step: &mut StepContext<O>,
    ) {
        if granted || !self.options.silent_refusal {
            let reply = MessageBody::RequestVoteReply { asked: request_term, granted };
            self.send_to(candidate, reply, step);
        }
    }

    /// Whether the candidate's log is at least as up to date as this server's (§5.4.1).
    ///
    /// This protects committed entries: a majority stores each of them, and none of that majority votes for a
    /// candidate that lacks it.
    fn is_up_to_date<O: GuardObserver>(&self, candidate: (Term, Index), step: &mut StepContext<O>) -> bool {
        self.compare_logs(Rule::LogUpToDate, candidate, step)
    }

    /// Compares two logs by their last entries (§5.4.1). Returns whether the candidate's log passes `rule`.
    fn compare_logs<O: GuardObserver>(
        &self,
        rule: Rule,
        candidate: (Term, Index),
        step: &mut StepContext<O>,
    ) -> bool {
        // The later last term wins. If the terms are equal, the longer log wins.
        let own = (self.log.last_term(), self.log.last_index());
        let up_to_date = candidate >= own;

        // Two mistakes: to compare only the lengths, or only the terms.
        let (last_log_term, last_log_index) = candidate;
        let by_length = last_log_index >= self.log.last_index();
        let by_term = last_log_term >= self.log.last_term();
        let up_to_date = step.choose(Rule::LastTermFirst, up_to_date, by_length);
        let up_to_date = step.choose(Rule::LengthBreaksTies, up_to_date, by_term);

        step.guard(rule, up_to_date, candidate, own)
    }
}

// Figure 2, rules for leaders: taking office, and heartbeats.
impl Node {
    /// Becomes leader, and sends heartbeats at once to prevent further elections (§5.2).
    fn become_leader<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        self.role = self.new_leader_role();
        step.effects.push(Effect::CancelTimer(Timer::Election));
        self.stop_withholding_vote(step);

        if self.options.noop {
            self.append_noop(step);
        }
        self.leave_joint(step);

        self.on_heartbeat_timeout(step);
    }

    /// Returns a new leader's state: every nextIndex follows its last entry, and every matchIndex is 0 (§5.3).
    pub(super) fn new_leader_role(&self) -> Role {
        let initial = FollowerProgress { next: self.log.last_index().next(), ..FollowerProgress::default() };
        let progress = [initial; MAX_SERVERS as usize];
        Role::Leader(Box::new(LeaderState { progress, ..LeaderState::default() }))
    }

    /// Sends heartbeats (§5.2) and does the leader's other periodic work. A candidate uses the same timer to
    /// retry its vote requests.
    pub(super) fn on_heartbeat_timeout<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        self.start_quorum_check(step);
        self.append_noop_if_missing(step);
        self.renew_lease(step);
        self.broadcast_requests(step);
        self.repeat_timeout_now(step);
    }

    /// Sends requests, and schedules their retry (§5.1, §5.5). A leader sends to all members, and a candidate
    /// to the voters that have not replied.
    pub(super) fn broadcast_requests<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let peers = match &self.role {
            Role::Follower { .. } => return,
            Role::PreCandidate { granted, refused } | Role::Candidate { granted, refused, .. } => {
                self.configuration.all_voters().minus(granted.or(*refused))
            }
            Role::Leader(_) => self.configuration.members(),
        };

        self.set_heartbeat_timer(step);
        for peer in peers.iter() {
            self.send_request(peer, step);
        }
    }

    /// Appends a no-op (§8). A leader commits older entries only through one of its own term (§5.4.2).
    fn append_noop<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        self.append(Entry { term: self.current_term, payload: Payload::Noop }, step);
    }

    /// Appends the no-op late, if its option was switched on after this leader's election.
    fn append_noop_if_missing<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let lacks_own_entry = self.log.last_term() < self.current_term;
        if self.options.noop && lacks_own_entry && self.is_leader() && self.transferring().is_none() {
            self.append_noop(step);
        }
    }
}

// PreVote (D9.6): a server that can't win does not disrupt the others with a higher term.
impl Node {
    /// Asks the voters whether they would vote for this server, without changing its term or its disk.
    fn become_pre_candidate<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let granted = ServerSet::from_iter([self.id]);
        self.role = Role::PreCandidate { granted, refused: ServerSet::EMPTY };
        self.set_election_timer(step);
        self.broadcast_requests(step);

        // A single voter is a majority by itself.
        self.tally_votes(step);
    }

    /// Handles PreVote (D9.6): replies whether this server would vote for `candidate` in `term`. The
    /// receiver's term, vote, timers and disk do not change.
    pub(super) fn handle_pre_vote<O: GuardObserver>(
        &mut self,
        candidate: ServerId,
        term: Term,
        last_log: (Term, Index),
        step: &mut StepContext<O>,
    ) {
        let has_leader = self.hears_leader || self.is_leader();
        let granted =
            step.guard(Rule::RefuseStaleVoteRequest, term > self.current_term, term, self.current_term)
                && step.guard(Rule::PreVote, !has_leader, has_leader, false)
                && self.is_up_to_date_for_pre_vote(last_log, step);

        self.send_to(candidate, MessageBody::PreVoteReply { asked: term, granted }, step);
    }

    /// The log check of PreVote. A PreVote predicts the real vote, so it ignores the log if real votes do.
    fn is_up_to_date_for_pre_vote<O: GuardObserver>(
        &self,
        candidate: (Term, Index),
        step: &mut StepContext<O>,
    ) -> bool {
        let votes_check_log = step.rules.is_on(Rule::LogUpToDate);
        let rule = if votes_check_log { Rule::PreVoteLogUpToDate } else { Rule::LogUpToDate };
        self.compare_logs(rule, candidate, step)
    }

    /// Records a voter's reply to PreVote (D9.6).
    pub(super) fn handle_pre_vote_reply<O: GuardObserver>(
        &mut self,
        voter: ServerId,
        proposed_term: Term,
        vote_granted: bool,
        step: &mut StepContext<O>,
    ) {
        let Role::PreCandidate { granted, refused } = &mut self.role else { return };

        // A reply about any term but the next belongs to an earlier attempt.
        let next_term = self.current_term.next();
        if !step.guard(Rule::DropStaleReplies, proposed_term == next_term, proposed_term, next_term) {
            return;
        }

        if vote_granted {
            granted.insert(voter);
        } else {
            refused.insert(voter);
        }
        self.tally_votes(step);
    }
}

// Leader stickiness (D4.2.3): a removed or partitioned server can't depose a working leader.
impl Node {
    /// Whether to refuse a RequestVote, without adopting its term, because a leader is active. An election
    /// that the leader asked for (`transfer`) is exempt.
    pub(super) fn sticks_to_leader<O: GuardObserver>(
        &mut self,
        transfer: bool,
        step: &mut StepContext<O>,
    ) -> bool {
        let has_leader = self.hears_leader || self.is_leader();
        self.options.stickiness
            && !step.guard(Rule::Stickiness, !has_leader || transfer, has_leader, transfer)
    }

    /// Remembers a request from the current leader, if an option needs it.
    pub(super) fn record_leader_contact<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let Options { pre_vote, stickiness, lease, .. } = self.options;
        if pre_vote || stickiness || lease {
            self.withhold_vote(step);
        }
    }

    /// Treats the leader as active for the minimum election timeout (D4.2.3). Leases rely on this (D6.4.1).
    pub(super) fn withhold_vote<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        self.hears_leader = true;
        step.effects.push(Effect::SetTimer(Timer::Stickiness, self.options.election.shortest()));
    }

    fn stop_withholding_vote<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        if self.hears_leader {
            self.hears_leader = false;
            step.effects.push(Effect::CancelTimer(Timer::Stickiness));
        }
    }
}

// The target of a leadership transfer (D3.10).
impl Node {
    /// Handles TimeoutNow: starts an election at the leader's request (D3.10). It skips PreVote, which the
    /// voters would refuse while they hear from the leader.
    pub(super) fn handle_timeout_now<O: GuardObserver>(&mut self, term: Term, step: &mut StepContext<O>) {
        if term == self.current_term && !self.is_leader() && self.may_start_election() {
            self.stop_withholding_vote(step);
            self.become_candidate(true, step);
        }
    }
}

// CheckQuorum (D6.2): a leader that has lost its majority steps down.
impl Node {
    /// Starts a period of one election timeout in which a majority must reply, unless one is running.
    pub(super) fn start_quorum_check<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        if !self.options.check_quorum || leadership.checks_quorum {
            return;
        }

        // Earlier replies say nothing about the new period.
        leadership.heard = ServerSet::EMPTY;
        leadership.checks_quorum = true;
        step.effects.push(Effect::SetTimer(Timer::Quorum, self.options.election.longest()));
    }

    /// Steps down if no majority has replied for an election timeout. Such a leader may have been replaced
    /// without knowing, and its clients should try another server (D6.2).
    pub(super) fn check_quorum<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        leadership.checks_quorum = false;
        let mut heard = std::mem::take(&mut leadership.heard);
        heard.insert(self.id);

        // The option may have been switched off during the period.
        if !self.options.check_quorum {
            return;
        }

        let has_quorum = quorum::is_quorum(&self.configuration, heard);
        if step.guard(Rule::CheckQuorum, has_quorum, heard, self.configuration.all_voters()) {
            self.start_quorum_check(step);
        } else {
            self.step_down(step);
            if self.options.stand_after_loss {
                self.on_election_timeout(step);
            }
        }
    }
}

impl LeaderState {
    /// Cancels the timers of a leader that steps down, and refuses its clients' pending reads.
    pub(super) fn cancel_timers_and_reads(&self, new_leader: Option<ServerId>, effects: &mut Vec<Effect>) {
        let timers = [
            (Timer::Quorum, self.checks_quorum),
            (Timer::Transfer, self.transfer.is_some()),
            (Timer::CatchUp, self.catch_up.is_some()),
            (Timer::LEASES[0], self.leases[0] != Lease::None),
            (Timer::LEASES[1], self.leases[1] != Lease::None),
        ];
        for (timer, running) in timers {
            if running {
                effects.push(Effect::CancelTimer(timer));
            }
        }

        // Followers refuse their own reads when they learn of the new term.
        let client_reads = self.reads.iter().filter(|read| read.follower.is_none());
        effects.extend(client_reads.map(|read| Effect::ReadRefused(read.id, new_leader)));
    }
}
