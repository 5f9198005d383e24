//! What a condition depends on besides the servers' states and links. The present world has all of it. The trace has
//! less, and then answers so that nothing is called impossible.

use super::cluster::Cluster;
use super::total_loss::loses_all;
use std::collections::BTreeMap;
use wavetank_raft::quorum::is_quorum;
use wavetank_raft::{Index, Message, MessageBody, Payload, Role, RoleName, Rules, ServerId, ServerSet};
use wavetank_sim::{ClientId, Endpoint, Event, PacketContent, World};

pub trait Evidence {
    /// With a rule off, a minority may elect and commit.
    fn has_all_rules(&self) -> bool;
    /// The servers that may count towards a server's election, or its entry at `index`, even if it no longer reaches them.
    fn supporters(&self, cluster: &Cluster, id: ServerId, index: Index) -> ServerSet;
    /// Whether a membership change may move this leader's majority without any action.
    fn is_changing(&self, cluster: &Cluster, leader: ServerId) -> bool;
    /// Whether the servers may be a quorum of a configuration that any server uses, or returns to by losing entries.
    fn may_be_quorum(&self, servers: ServerSet) -> bool;
    /// The index of a leader's latest write.
    fn last_write(&self, leader: ServerId) -> Option<Index>;
    /// The server whose reply the user's client waits for.
    fn awaited_server(&self) -> Option<ServerId>;
}

impl Evidence for World {
    fn has_all_rules(&self) -> bool {
        self.rules() == Rules::ALL_ON
    }

    /// Those have replied, or have a reply on its way.
    fn supporters(&self, _: &Cluster, id: ServerId, index: Index) -> ServerSet {
        let Some(node) = self.server(id).map(|server| &server.node) else { return ServerSet::EMPTY };
        let counted = match node.role() {
            Role::Candidate { granted, .. } => *granted,
            _ => {
                self.ids().filter(|peer| node.progress(*peer).is_some_and(|it| it.matched >= index)).collect()
            }
        };

        let flying = || {
            self.network().packets().filter_map(|packet| match &packet.content {
                PacketContent::Raft(message) if packet.doomed.is_none() => Some(message),
                _ => None,
            })
        };
        // A request that left before its link began to lose everything still arrives.
        let asked = flying().filter(|message| message.from == id && loses_all(self, id, message.to));
        let waiting = self.servers().iter().flat_map(|other| &other.waiting).map(|waiting| &waiting.message);
        let replies = flying().chain(waiting).filter(|message| {
            message.to == id
                && may_count(message)
                && !self.network().is_cut(Endpoint::Server(message.from), Endpoint::Server(id))
        });
        counted.or(replies.map(|message| message.from).chain(asked.map(|message| message.to)).collect())
    }

    fn is_changing(&self, _: &Cluster, leader: ServerId) -> bool {
        self.server(leader).and_then(|it| it.node.leadership()).is_some_and(|it| it.catch_up.is_some())
    }

    fn may_be_quorum(&self, servers: ServerSet) -> bool {
        let committed = self.servers().iter().map(|server| server.node.commit()).max().unwrap_or_default();
        self.servers().iter().filter(|server| !server.retired).any(|server| {
            // A log that disagrees with the committed one may lose more than what follows the commit.
            let from = if server.is_active() { server.node.commit() } else { committed };
            server.node.log().configurations_from(from).any(|configuration| is_quorum(configuration, servers))
        })
    }

    fn last_write(&self, leader: ServerId) -> Option<Index> {
        let log = self.server(leader)?.node.log();
        (log.get(log.last_index())?.payload != Payload::Noop).then_some(log.last_index())
    }

    fn awaited_server(&self) -> Option<ServerId> {
        let client = self.client(ClientId::PERSON)?;
        client.call.as_ref()?.asked.then_some(client.target)
    }
}

fn may_count(message: &Message) -> bool {
    matches!(
        message.body,
        MessageBody::RequestVoteReply { granted: true, .. }
            | MessageBody::AppendEntriesReply { .. }
            | MessageBody::InstallSnapshotReply { .. }
    )
}

/// The elections and writes that have begun since the last fault or repair. No reply from across a cut counts for them.
#[derive(Clone, Debug, Default)]
pub(super) struct SinceFault {
    candidates: ServerSet,
    /// Each leader's latest append of a user's command.
    pub(super) writes: BTreeMap<ServerId, Index>,
}

impl SinceFault {
    pub(super) fn observe(&mut self, event: &Event) {
        if let Some((id, change)) = event.server.zip(event.change.as_ref())
            && (change.before.role, change.before.term) != (change.after.role, change.after.term)
        {
            self.writes.remove(&id);
            self.candidates.insert(id);
        }
    }
}

impl Evidence for SinceFault {
    /// The account looks for conditions only in a sound run.
    fn has_all_rules(&self) -> bool {
        true
    }

    fn supporters(&self, cluster: &Cluster, id: ServerId, index: Index) -> ServerSet {
        let state = cluster.state(id);
        let is_new = match state.role {
            RoleName::Leader => index >= self.last_write(id).unwrap_or(state.last_index.next()),
            _ => self.candidates.contains(id),
        };
        if is_new { ServerSet::EMPTY } else { state.configuration.members() }
    }

    fn is_changing(&self, cluster: &Cluster, leader: ServerId) -> bool {
        let configuration = cluster.state(leader).configuration;
        configuration.is_joint()
            || cluster.may_promote && !configuration.learners.and(cluster.reached(leader)).is_empty()
    }

    fn may_be_quorum(&self, _: ServerSet) -> bool {
        true
    }

    fn last_write(&self, leader: ServerId) -> Option<Index> {
        self.writes.get(&leader).copied()
    }

    fn awaited_server(&self) -> Option<ServerId> {
        None
    }
}
