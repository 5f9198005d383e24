//! Canonical forms of a server's state, so that a state-space search recognises equivalent states.
//!
//! This is not part of Raft. It clears fields that can't affect the future, and permutes server IDs for
//! symmetry reduction.

use super::config::{ConfigChange, Configuration};
use super::message::Message;
use super::node::Node;
use super::options::Options;
use super::persistence::{DiskWrite, DurableState, HardState, WriteTracker};
use super::role::{LeaderState, ReplicationMode, Role};
use super::types::{Index, ServerId, ServerSet, WriteToken};

impl Node {
    /// Clears the fields that can't affect future behaviour, so that equivalent states compare equal. Write
    /// tokens are kept while a write is pending.
    #[must_use]
    pub fn canonical(mut self) -> Node {
        if !self.is_writing() {
            self.writes =
                WriteTracker { durable_index: self.writes.durable_index, ..WriteTracker::default() };
        }

        let Options { window, check_quorum, .. } = self.options;
        match &mut self.role {
            // The known leader only serves to redirect clients (§8).
            Role::Follower { leader } => *leader = None,
            Role::Leader(leadership) => {
                if !check_quorum {
                    leadership.heard = ServerSet::EMPTY;
                }
                for progress in &mut leadership.progress {
                    if window == 0 && !matches!(progress.mode, ReplicationMode::Snapshot { .. }) {
                        progress.mode = ReplicationMode::default();
                    }
                }
            }
            Role::PreCandidate { .. } | Role::Candidate { .. } => {}
        }
        self
    }

    /// Renumbers the pending writes from 1. Returns the amount subtracted from each token, which the caller
    /// must also subtract from the tokens that it holds ([`DiskWrite::token`]).
    pub fn renumber_writes(&mut self) -> u64 {
        let writes = &mut self.writes;
        let shift = writes.durable.0;
        for token in [
            &mut writes.last,
            &mut writes.last_hard_state,
            &mut writes.last_log,
            &mut writes.last_truncation,
            &mut writes.durable,
        ] {
            *token = WriteToken(token.0.saturating_sub(shift));
        }
        shift
    }

    /// Returns this leader with another nextIndex for `peer`, clamped to lie after matchIndex and at most one
    /// past the log's end.
    #[must_use]
    pub fn with_next(mut self, peer: ServerId, next: Index) -> Node {
        let last = self.log.last_index();
        if let Some(leadership) = self.leadership_mut() {
            let progress = &mut leadership.progress[peer.slot()];
            progress.next = next.clamp(progress.matched.next(), last.next().max(progress.matched.next()));
        }
        self
    }

    /// Returns this server with every server ID mapped through `names`.
    ///
    /// Servers are symmetric, so permuting their IDs gives an equivalent cluster. Configurations inside the
    /// log or a snapshot are not renamed: if there are any, the result is not equivalent.
    #[must_use]
    pub fn renamed(&self, names: &impl Fn(ServerId) -> ServerId) -> Node {
        let all = |set: ServerSet| set.iter().map(names).collect::<ServerSet>();
        let role = match &self.role {
            Role::Follower { leader } => Role::Follower { leader: leader.map(names) },
            Role::PreCandidate { granted, refused } => {
                Role::PreCandidate { granted: all(*granted), refused: all(*refused) }
            }
            Role::Candidate { granted, refused, again, transfer } => Role::Candidate {
                granted: all(*granted),
                refused: all(*refused),
                again: *again,
                transfer: *transfer,
            },
            Role::Leader(leadership) => Role::Leader(Box::new(leadership.renamed(names))),
        };

        let Configuration { voters, outgoing, learners, auto_leave } = self.configuration;
        let configuration = Configuration {
            voters: all(voters),
            outgoing: all(outgoing),
            learners: all(learners),
            auto_leave,
        };

        let mut renamed = Node { id: names(self.id), role, configuration, ..self.clone() };
        renamed.voted_for = self.voted_for.map(names);
        renamed.follower_reads.iter_mut().for_each(|read| read.leader = names(read.leader));
        renamed
    }
}

impl LeaderState {
    fn renamed(&self, names: &impl Fn(ServerId) -> ServerId) -> LeaderState {
        let mut renamed = self.clone();
        for (slot, id) in ServerId::first(self.progress.len() as u8).enumerate() {
            renamed.progress[names(id).slot()] = self.progress[slot];
        }
        renamed.sending = std::collections::BTreeMap::from_iter(
            self.sending.iter().map(|(&id, snapshot)| (names(id), snapshot.clone())),
        );
        renamed.heard = self.heard.iter().map(names).collect();

        for read in &mut renamed.reads {
            read.follower = read.follower.map(names);
        }
        if let Some(transfer) = &mut renamed.transfer {
            transfer.to = names(transfer.to);
        }
        if let Some(catch_up) = &mut renamed.catch_up {
            catch_up.servers = catch_up.servers.iter().map(names).collect();
            catch_up.change = catch_up.change.renamed(names);
        }
        renamed
    }
}

impl ConfigChange {
    fn renamed(self, names: &impl Fn(ServerId) -> ServerId) -> ConfigChange {
        let all = |set: ServerSet| set.iter().map(names).collect::<ServerSet>();
        match self {
            ConfigChange::Add(id) => ConfigChange::Add(names(id)),
            ConfigChange::Learner(id) => ConfigChange::Learner(names(id)),
            ConfigChange::Remove(id) => ConfigChange::Remove(names(id)),
            ConfigChange::Joint { voters, learners, manual } => {
                ConfigChange::Joint { voters: all(voters), learners: all(learners), manual }
            }
            ConfigChange::Leave => ConfigChange::Leave,
        }
    }
}

impl HardState {
    fn renamed(self, names: &impl Fn(ServerId) -> ServerId) -> HardState {
        HardState { term: self.term, voted_for: self.voted_for.map(names) }
    }
}

impl DurableState {
    /// See [`Node::renamed`].
    #[must_use]
    pub fn renamed(&self, names: &impl Fn(ServerId) -> ServerId) -> DurableState {
        DurableState { hard: self.hard.renamed(names), ..self.clone() }
    }
}

impl DiskWrite {
    /// See [`Node::renamed`].
    #[must_use]
    pub fn renamed(&self, names: &impl Fn(ServerId) -> ServerId) -> DiskWrite {
        DiskWrite { hard: self.hard.map(|hard| hard.renamed(names)), ..self.clone() }
    }
}

impl Message {
    /// Returns this message with its sender and receiver mapped through `names`.
    #[must_use]
    pub fn renamed(&self, names: &impl Fn(ServerId) -> ServerId) -> Message {
        Message { from: names(self.from), to: names(self.to), ..self.clone() }
    }
}
