//! A cluster of raft-rs nodes, for the differential test.

use super::cluster_trait::{
    ComparedEntry, ComparedState, MessageKind, MessageRouteAndKind, RaftCluster, ServerIndex, ServerInput,
};
use raft::eraftpb::{Entry, HardState, Message, MessageType};
use raft::storage::MemStorage;
use raft::{Config, RawNode, StateRole};

struct RaftRsServerState {
    node: RawNode<MemStorage>,
    applied: Vec<ComparedEntry>,
}

pub struct RaftRsCluster {
    servers: Vec<RaftRsServerState>,
    settings: RaftRsSettings,
}

/// The options of raft-rs that vary between seeds.
#[derive(Clone, Copy)]
pub struct RaftRsSettings {
    /// The most bytes of entries in one message; 0 is one entry.
    pub max_size_per_msg: u64,
    /// Whether pre_vote and check_quorum are on.
    pub guarded: bool,
}

fn node(slot: ServerIndex, storage: MemStorage, settings: RaftRsSettings) -> RawNode<MemStorage> {
    let config = Config {
        id: slot as u64 + 1,
        max_size_per_msg: settings.max_size_per_msg,
        pre_vote: settings.guarded,
        check_quorum: settings.guarded,
        // By default raft-rs broadcasts a commit at once. Figure 2 sends it with the next message.
        skip_bcast_commit: true,
        ..Config::default()
    };
    let logger = slog::Logger::root(slog::Discard, slog::o!());
    RawNode::new(&config, storage, &logger).expect("these settings are valid")
}

fn seen(entry: &Entry) -> ComparedEntry {
    let command = <[u8; 8]>::try_from(&entry.data[..]).map(u64::from_le_bytes);
    (entry.term, command.ok())
}

impl RaftRsCluster {
    pub fn new(servers: ServerIndex, settings: RaftRsSettings) -> RaftRsCluster {
        let voters: Vec<u64> = (1..=servers as u64).collect();
        let server = |slot| {
            let storage = MemStorage::new_with_conf_state((voters.clone(), vec![]));
            RaftRsServerState { node: node(slot, storage, settings), applied: Vec::new() }
        };
        RaftRsCluster { servers: (0..servers).map(server).collect(), settings }
    }

    /// Processes a node's `Ready`, as raft-rs's own example does.
    fn carry_out(&mut self, slot: ServerIndex, out: &mut Vec<Message>) {
        let RaftRsServerState { node, applied } = &mut self.servers[slot];
        if !node.has_ready() {
            return;
        }
        let mut ready = node.ready();
        let mut messages = ready.take_messages();
        applied.extend(ready.take_committed_entries().iter().map(seen));
        let store = node.store().clone();
        if !ready.entries().is_empty() {
            store.wl().append(ready.entries()).expect("entries follow each other");
        }
        if let Some(hard) = ready.hs() {
            // raft-rs may remember its commit over a restart. Figure 2 does not, so it is not kept.
            store.wl().set_hardstate(HardState { commit: 0, ..hard.clone() });
        }
        messages.append(&mut ready.take_persisted_messages());
        let mut light = node.advance(ready);
        messages.append(&mut light.take_messages());
        applied.extend(light.take_committed_entries().iter().map(seen));
        node.advance_apply();
        out.extend(messages.into_iter().map(without_commit_by_vote));
    }

    fn restart(&mut self, slot: ServerIndex) {
        let RaftRsServerState { node: running, applied } = &mut self.servers[slot];
        *running = node(slot, running.store().clone(), self.settings);
        applied.clear();
    }
}

/// Triggers the quorum check, which raft-rs normally runs after a number of ticks.
fn check_quorum(node: &mut RawNode<MemStorage>) {
    let mut message = Message::default();
    message.set_msg_type(MessageType::MsgCheckQuorum);
    node.raft.step(message).expect("a check is never refused");
}

/// Clears the commit index that raft-rs adds to vote messages, which Figure 2 does not have.
fn without_commit_by_vote(mut message: Message) -> Message {
    if !matches!(RaftRsCluster::route(&message).kind, MessageKind::AppendRequest | MessageKind::AppendReply) {
        message.commit = 0;
        message.commit_term = 0;
    }
    message
}

impl RaftCluster for RaftRsCluster {
    type Message = Message;

    fn happen(&mut self, slot: ServerIndex, event: ServerInput, out: &mut Vec<Message>) {
        let node = &mut self.servers[slot].node;
        match event {
            ServerInput::ElectionTimeout => node.campaign().expect("a timeout is never refused"),
            ServerInput::HeartbeatTimeout => node.ping(),
            ServerInput::Propose(command) => {
                node.propose(vec![], command.to_le_bytes().to_vec()).expect("the leader takes proposals");
            }
            ServerInput::Restart => self.restart(slot),
            // raft-rs measures a leader's silence in ticks.
            ServerInput::Silence => node.raft.election_elapsed = Config::default().election_tick,
            ServerInput::CheckQuorum => check_quorum(node),
            ServerInput::Transfer(to) => node.transfer_leader(to as u64 + 1),
            ServerInput::EndTransfer => node.raft.abort_leader_transfer(),
        }
        self.carry_out(slot, out);
    }

    fn deliver(&mut self, message: Message, out: &mut Vec<Message>) {
        let slot = message.to as ServerIndex - 1;
        // An error only means that raft-rs ignored the message.
        let _ = self.servers[slot].node.step(message);
        self.carry_out(slot, out);
    }

    fn without_entries(mut message: Message) -> Message {
        message.clear_entries();
        message
    }

    fn route(message: &Message) -> MessageRouteAndKind {
        let kind = match message.get_msg_type() {
            MessageType::MsgRequestPreVote => MessageKind::PreVoteRequest,
            MessageType::MsgRequestPreVoteResponse => MessageKind::PreVoteReply,
            MessageType::MsgTimeoutNow => MessageKind::TimeoutNow,
            MessageType::MsgRequestVote => MessageKind::VoteRequest,
            MessageType::MsgRequestVoteResponse => MessageKind::VoteReply,
            MessageType::MsgAppend | MessageType::MsgHeartbeat => MessageKind::AppendRequest,
            MessageType::MsgAppendResponse | MessageType::MsgHeartbeatResponse => MessageKind::AppendReply,
            other => unreachable!("{other:?} is not sent here"),
        };
        let fresh = message.entries.iter().any(|entry| entry.term == message.term);
        let about = (kind == MessageKind::PreVoteRequest).then_some(message.term);
        MessageRouteAndKind {
            from: message.from as ServerIndex - 1,
            to: message.to as ServerIndex - 1,
            kind,
            fresh,
            about,
        }
    }

    fn term(&self, slot: ServerIndex) -> u64 {
        self.servers[slot].node.raft.term
    }

    fn leads(&self, slot: ServerIndex) -> bool {
        self.servers[slot].node.raft.state == StateRole::Leader
    }

    fn view(&self, slot: ServerIndex) -> ComparedState {
        let RaftRsServerState { node, applied } = &self.servers[slot];
        let raft = &node.raft;
        ComparedState {
            term: raft.term,
            leads: raft.state == StateRole::Leader,
            leader: raft.leader_id.checked_sub(1).map(|slot| slot as ServerIndex),
            commit: raft.raft_log.committed,
            log: raft.raft_log.all_entries().iter().map(seen).collect(),
            applied: applied.clone(),
        }
    }
}
