//! One server: its state (the upper left of Figure 2), and the rules for all servers (§5.1).
//!
//! Start at [`Node::step`], which passes every input to its handler.

use super::config::Configuration;
use super::interface::{Effect, Input};
use super::log::{Entries, Log};
use super::message::{Message, MessageBody};
use super::options::{Options, TimerRange};
use super::persistence::{DurableState, HardState, SnapshotWrite, WriteTracker};
use super::replication::AppendEntriesArgs;
use super::role::{FollowerProgress, FollowerRead, LeaderState, Role};
use super::rules::{self, GuardObserver, GuardValue, Rule, Rules};
use super::snapshots::{IncomingSnapshot, InstallSnapshotArgs, Snapshot};
use super::types::{Index, ServerId, Term, Timer, WriteToken};
use std::sync::Arc;

/// One Raft server, as a state machine that [`Node::step`] drives.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    pub(super) id: ServerId,
    pub(super) options: Options,

    // Persistent state (Figure 2). These are the copies in memory; each step writes its changes to disk.
    /// The highest term that this server has seen.
    pub(super) current_term: Term,
    /// The candidate that this server voted for in the current term.
    pub(super) voted_for: Option<ServerId>,
    pub(super) log: Log,
    /// The snapshot that replaces the start of the log (§7).
    pub(super) snapshot: Option<Arc<Snapshot>>,

    // Volatile state (Figure 2).
    /// The index up to which this server knows the log to be committed.
    pub(super) commit_index: Index,
    /// The index up to which the state machine has applied the log.
    pub(super) last_applied: Index,
    /// Follower, candidate or leader. A leader's role holds nextIndex and matchIndex.
    pub(super) role: Role,

    // Volatile state beyond Figure 2.
    pub(super) writes: WriteTracker,
    /// The configuration in effect: the latest one in the log, committed or not (§6).
    pub(super) configuration: Configuration,
    /// Whether a leader was heard within the minimum election timeout (D4.2.3). Tracked only with PreVote,
    /// stickiness or leases.
    pub(super) hears_leader: bool,
    /// This server's own snapshot while it is being written. The log is compacted afterwards.
    pub(super) pending_snapshot: Option<(WriteToken, Arc<Snapshot>)>,
    /// The part of a leader's snapshot received so far.
    pub(super) incoming_snapshot: Option<IncomingSnapshot>,
    /// The reads that this server will answer as a follower, oldest first (D6.4).
    pub(super) follower_reads: Vec<FollowerRead>,
}

/// The context of one call of [`Node::step`]: the rules in force, and the output collected so far.
pub(super) struct StepContext<'a, O> {
    pub(super) rules: Rules,
    pub(super) observer: &'a mut O,
    pub(super) effects: &'a mut Vec<Effect>,
    /// The first index of the log that this step has changed.
    pub(super) log_changed_from: Option<Index>,
    /// The snapshot that this step writes to disk.
    pub(super) snapshot: Option<SnapshotWrite>,
    /// A cached slice of the log, with its first index, which this step's messages and disk write share.
    pub(super) shared_entries: (Index, Entries),
}

impl<O: GuardObserver> StepContext<'_, O> {
    /// Returns `condition`, or true if `rule` is off. `left` and `right` show the observer what was compared.
    pub(super) fn guard(
        &mut self,
        rule: Rule,
        condition: bool,
        left: impl Into<GuardValue>,
        right: impl Into<GuardValue>,
    ) -> bool {
        rules::guard(self.rules, self.observer, rule, condition, left, right)
    }

    /// Returns true unless `rule` is off. This is a guard whose condition is already known to have failed.
    #[inline]
    pub(super) fn enforces(
        &mut self,
        rule: Rule,
        left: impl Into<GuardValue>,
        right: impl Into<GuardValue>,
    ) -> bool {
        !self.guard(rule, false, left, right)
    }

    /// Returns `right`, or `wrong` if `rule` is off.
    pub(super) fn choose<T: Copy + Into<GuardValue>>(&mut self, rule: Rule, right: T, wrong: T) -> T {
        rules::choose(self.rules, self.observer, rule, right, wrong)
    }
}

impl Node {
    /// Creates a follower from the contents of its disk, on first boot or after a crash.
    pub fn new<O: GuardObserver>(
        id: ServerId,
        options: Options,
        disk: &DurableState,
        rules: Rules,
        observer: &mut O,
    ) -> Node {
        // currentTerm, votedFor and the log survive a crash (Figure 2, D3.8).
        let HardState { term, voted_for } = disk.hard;
        let term = rules::choose(rules, observer, Rule::TermSurvivesCrash, term, Term(0));
        let voted_for = rules::choose(rules, observer, Rule::VoteSurvivesCrash, voted_for, None);

        let last_index = disk.log.last_index();
        let base = disk.log.first_index().prev();
        let mut log = disk.log.clone();
        log.truncate_after(rules::choose(rules, observer, Rule::LogSurvivesCrash, last_index, base));

        // The latest configuration in the log is in effect, committed or not (§6).
        let latest = *log.configuration();
        let committed = *log.configuration_at(base);
        let configuration = if latest == committed {
            latest
        } else {
            rules::choose(rules, observer, Rule::ConfigurationOnAppend, latest, committed)
        };

        // The state machine is in memory, so commitIndex and lastApplied restart at the snapshot, or at 0.
        Node {
            id,
            options,
            current_term: term,
            voted_for,
            commit_index: base,
            last_applied: base,
            role: Role::Follower { leader: None },
            writes: WriteTracker { durable_index: log.last_index(), ..WriteTracker::default() },
            configuration,
            hears_leader: false,
            pending_snapshot: None,
            incoming_snapshot: None,
            follower_reads: Vec::new(),
            snapshot: disk.snapshot.clone(),
            log,
        }
    }

    /// Returns this server's ID.
    #[must_use]
    pub fn id(&self) -> ServerId {
        self.id
    }

    /// The options in force.
    #[must_use]
    pub fn options(&self) -> &Options {
        &self.options
    }

    /// Replaces the options from the next step on. Running timers are not affected.
    pub fn set_options(&mut self, options: Options) {
        let old = &self.options;
        let affects_leases = options.lease != old.lease
            || options.stickiness != old.stickiness
            || options.drift_ppm != old.drift_ppm
            || options.election != old.election;
        if affects_leases && let Some(leadership) = self.leadership_mut() {
            // A lease acquired under the old options may be unsafe under the new ones.
            leadership.leases = Default::default();
        }

        self.options = options;
    }

    /// Returns currentTerm.
    #[must_use]
    pub fn term(&self) -> Term {
        self.current_term
    }

    /// Returns votedFor: the candidate that this server voted for in the current term.
    #[must_use]
    pub fn voted_for(&self) -> Option<ServerId> {
        self.voted_for
    }

    /// Returns the log in memory, which may be ahead of the disk.
    #[must_use]
    pub fn log(&self) -> &Log {
        &self.log
    }

    /// Returns commitIndex.
    #[must_use]
    pub fn commit(&self) -> Index {
        self.commit_index
    }

    /// Returns lastApplied.
    #[must_use]
    pub fn applied(&self) -> Index {
        self.last_applied
    }

    /// Returns the snapshot that replaces the start of the log, if any.
    #[must_use]
    pub fn snapshot(&self) -> Option<&Arc<Snapshot>> {
        self.snapshot.as_ref()
    }

    /// Returns the configuration in effect on this server.
    #[must_use]
    pub fn configuration(&self) -> &Configuration {
        &self.configuration
    }

    /// Whether a leader was heard within the minimum election timeout. Tracked only with PreVote, stickiness
    /// or leases.
    #[must_use]
    pub fn hears_leader(&self) -> bool {
        self.hears_leader
    }

    /// Returns the last index of the snapshot being received, and the number of its bytes received so far.
    #[must_use]
    pub fn incoming(&self) -> Option<(Index, u64)> {
        self.incoming_snapshot.as_ref().map(|incoming| (incoming.index, incoming.received()))
    }

    /// Returns the server's current role.
    #[must_use]
    pub fn role(&self) -> &Role {
        &self.role
    }

    /// Whether this server believes that it is the leader.
    #[must_use]
    pub fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// Returns the leader's volatile state, or `None` in any other role.
    #[must_use]
    pub fn leadership(&self) -> Option<&LeaderState> {
        match &self.role {
            Role::Leader(leadership) => Some(leadership),
            _ => None,
        }
    }

    pub(super) fn leadership_mut(&mut self) -> Option<&mut LeaderState> {
        match &mut self.role {
            Role::Leader(leadership) => Some(leadership),
            _ => None,
        }
    }

    /// Returns the leader of the current term, if this server knows it.
    #[must_use]
    pub fn leader(&self) -> Option<ServerId> {
        match self.role {
            Role::Follower { leader } => leader,
            Role::PreCandidate { .. } | Role::Candidate { .. } => None,
            Role::Leader(_) => Some(self.id),
        }
    }

    /// Returns the leader's nextIndex and matchIndex for `peer`. `None` unless this server is the leader and
    /// `peer` is another server.
    #[must_use]
    pub fn progress(&self, peer: ServerId) -> Option<FollowerProgress> {
        if peer == self.id {
            return None;
        }
        Some(self.leadership()?.progress[peer.slot()])
    }

    /// Returns the index up to which the log in memory is also on disk.
    #[must_use]
    pub fn durable_index(&self) -> Index {
        self.writes.durable_index
    }

    /// Whether a disk write is pending.
    #[must_use]
    pub fn is_writing(&self) -> bool {
        self.writes.last > self.writes.durable
    }

    /// Gives a new node a role and a commitIndex, for scenarios that start in the middle of a run.
    ///
    /// A leader starts as if just elected. The next step applies the committed entries.
    #[must_use]
    pub fn in_role(mut self, role: Role, commit: Index) -> Node {
        self.commit_index = commit.min(self.log.last_index());
        self.role = role;
        if self.is_leader() {
            self.role = self.new_leader_role();
        }
        self
    }
}

// Figure 2, rules for all servers.
impl Node {
    /// Handles one input, and appends the resulting effects to `effects`.
    pub fn step<O: GuardObserver>(
        &mut self,
        input: Input,
        rules: Rules,
        observer: &mut O,
        effects: &mut Vec<Effect>,
    ) {
        let step = &mut StepContext {
            rules,
            observer,
            effects,
            log_changed_from: None,
            snapshot: None,
            shared_entries: Default::default(),
        };

        match input {
            Input::Started => self.start(step),
            Input::Fired(timer) => self.on_timeout(timer, step),
            Input::Received(message) => self.handle_message(message, step),
            Input::Persisted(token, last) => self.on_persisted(token, last, step),
            Input::Proposed(payloads) => self.propose(payloads, step),
            Input::SteppedDown => self.step_down(step),
            Input::ChangeAsked(change) => self.handle_change_request(change, step),
            Input::TransferAsked(to) => self.handle_transfer_request(to, step),
            Input::ReadAsked(id, mode) => self.handle_read_request(id, mode, step),
            Input::SnapshotTaken(index, data) => self.take_snapshot(index, data, step),
        }

        // Any input may have committed entries, unblocked reads or changed the persistent state.
        self.apply_committed(step);
        self.serve_reads(step);
        self.serve_follower_reads(step);
        self.persist_changes(step);

        assert!(self.last_applied <= self.commit_index, "what is applied is committed, whatever rule is off");
    }

    fn start<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        self.set_election_timer(step);
        // Just before a crash, this server may have replied to a leader whose lease relies on it not voting.
        // The dissertation does not mention restarts; this follows from D6.4.1.
        if self.options.lease && step.enforces(Rule::RestartedVoterWaits, false, true) {
            self.withhold_vote(step);
        }
    }

    fn on_timeout<O: GuardObserver>(&mut self, timer: Timer, step: &mut StepContext<O>) {
        match timer {
            Timer::Election => self.on_election_timeout(step),
            Timer::Heartbeat => self.on_heartbeat_timeout(step),
            Timer::Quorum => self.check_quorum(step),
            Timer::Stickiness => self.hears_leader = false,
            Timer::LeaseA | Timer::LeaseB => self.on_lease_timeout(timer),
            Timer::Transfer => self.on_transfer_timeout(step),
            Timer::CatchUp => self.on_catch_up_timeout(step),
            Timer::Custom => {}
        }
    }

    /// Checks a message's term (§5.1), and passes the message to its handler. The sender need not be in this
    /// server's configuration (§6).
    fn handle_message<O: GuardObserver>(&mut self, message: Message, step: &mut StepContext<O>) {
        let Message { from, term, .. } = message;

        // With stickiness, a server that hears from a leader ignores a candidate's term (D4.2.3).
        if let MessageBody::RequestVote { transfer, .. } = message.body
            && self.sticks_to_leader(transfer, step)
        {
            self.reply_to_vote_request(from, term, false, step);
            return;
        }

        // Adopt a higher term before handling the message. A PreVote and its grant change no term (D9.6).
        let is_pre_vote = matches!(
            message.body,
            MessageBody::PreVote { .. } | MessageBody::PreVoteReply { granted: true, .. }
        );
        if term > self.current_term && !is_pre_vote {
            self.adopt_term(term, step);
        }

        match message.body {
            MessageBody::RequestVote { last_index, last_term, .. } => {
                self.handle_request_vote(from, term, (last_term, last_index), step);
            }
            MessageBody::RequestVoteReply { asked, granted } => {
                self.handle_request_vote_reply(from, asked, granted, step)
            }
            MessageBody::PreVote { asked, last_index, last_term } => {
                self.handle_pre_vote(from, asked, (last_term, last_index), step);
            }
            MessageBody::PreVoteReply { asked, granted } => {
                self.handle_pre_vote_reply(from, asked, granted, step)
            }
            MessageBody::AppendEntries { prev_index, prev_term, entries, leader_commit, round } => {
                let request = AppendEntriesArgs {
                    prev_log_index: prev_index,
                    prev_log_term: prev_term,
                    entries,
                    leader_commit,
                    round,
                };
                self.handle_append_entries(from, term, request, step);
            }
            MessageBody::AppendEntriesReply { asked, prev_index, count, outcome, round } => {
                if self.accept_reply(from, asked, round, step) {
                    self.handle_append_entries_reply(from, prev_index, count, outcome, step);
                }
            }
            MessageBody::InstallSnapshot {
                last_index,
                last_term,
                configuration,
                offset,
                data,
                done,
                round,
            } => {
                let request =
                    InstallSnapshotArgs { last_index, last_term, configuration, offset, data, done, round };
                self.handle_install_snapshot(from, term, request, step);
            }
            MessageBody::InstallSnapshotReply { asked, last_index, offset, outcome, round } => {
                if self.accept_reply(from, asked, round, step) {
                    self.handle_install_snapshot_reply(from, last_index, offset, outcome, step);
                }
            }
            MessageBody::TimeoutNow => self.handle_timeout_now(term, step),
            MessageBody::ReadIndex { read } => self.handle_read_index(from, term, read, step),
            MessageBody::ReadIndexReply { asked, read, index } => {
                self.handle_read_index_reply(asked, read, index, step)
            }
            MessageBody::Other => {}
        }
    }

    /// Moves to a higher term, as a follower that has not voted in it (§5.1).
    ///
    /// A vote that is withheld because a leader was heard stays withheld: leases rely on that in any term.
    fn adopt_term<O: GuardObserver>(&mut self, term: Term, step: &mut StepContext<O>) {
        let old_term = self.current_term;
        self.current_term = term;
        self.voted_for = None;
        self.mark_hard_state_changed();

        if let Role::Follower { leader } = &mut self.role {
            *leader = None;
        } else if step.enforces(Rule::StepDownOnHigherTerm, old_term, term) {
            self.become_follower(None, step);
        }
    }

    /// Becomes a follower of `leader`. A candidate's election timer keeps running; a leader has none, and
    /// starts one.
    pub(super) fn become_follower<O: GuardObserver>(
        &mut self,
        leader: Option<ServerId>,
        step: &mut StepContext<O>,
    ) {
        if !matches!(self.role, Role::Follower { .. }) {
            step.effects.push(Effect::CancelTimer(Timer::Heartbeat));
        }

        let before = std::mem::replace(&mut self.role, Role::Follower { leader });
        if let Role::Leader(leadership) = before {
            leadership.cancel_timers_and_reads(leader, step.effects);
            self.set_election_timer(step);
        }
    }

    /// Becomes a follower within the current term, keeping votedFor.
    pub(super) fn step_down<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        if !matches!(self.role, Role::Follower { .. }) {
            self.become_follower(None, step);
            self.keep_vote(step);
        }
    }

    /// Keeps votedFor when a server finds a leader or steps down. Only a new term may clear it, or the server
    /// could vote twice in one term (§5.2).
    pub(super) fn keep_vote<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let kept = step.choose(Rule::VoteKeptWithinTerm, self.voted_for, None);
        if self.voted_for != kept {
            self.voted_for = kept;
            self.mark_hard_state_changed();
        }
    }

    /// Applies the entries after lastApplied, up to commitIndex (Figure 2, §5.3).
    fn apply_committed<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        // With a rule off, committed entries may have been deleted.
        let last_committed = self.commit_index.min(self.log.last_index());
        if last_committed > self.last_applied {
            self.last_applied = last_committed;
            step.effects.push(Effect::Apply(last_committed));

            self.update_configuration(step);
            self.request_snapshot_if_due(step);
        }
    }

    /// Resets the election timer. The timeout is random, so that split votes are rare (§5.2).
    pub(super) fn set_election_timer<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let range = self.options.election;
        let range = step.choose(Rule::RandomisedTimeouts, range, range.shortest());
        step.effects.push(Effect::SetTimer(Timer::Election, range));
    }

    pub(super) fn set_heartbeat_timer<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let range = TimerRange::exactly(self.options.heartbeat_us);
        step.effects.push(Effect::SetTimer(Timer::Heartbeat, range));
    }
}
