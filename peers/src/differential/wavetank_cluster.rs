//! A cluster of Wavetank nodes, for the differential test.

use super::cluster_trait::{
    ComparedEntry, ComparedState, MessageKind, MessageRouteAndKind, RaftCluster, ServerIndex, ServerInput,
};
use wavetank::raft::{
    Configuration, DurableState, Effect, Entries, Entry, Index, Input, Message, MessageBody, Node, Options,
    Payload, Rules, ServerId, Timer, Unobserved,
};

struct WavetankServerState {
    node: Node,
    disk: DurableState,
    applied: Vec<ComparedEntry>,
}

pub struct WavetankDifferentialCluster {
    servers: Vec<WavetankServerState>,
    options: Options,
    rules: Rules,
}

fn id(slot: ServerIndex) -> ServerId {
    ServerId::new(slot as u8 + 1).expect("few servers")
}

fn seen(entry: &Entry) -> ComparedEntry {
    let command = match &entry.payload {
        Payload::Command(bytes) => Some(u64::from_le_bytes(bytes[..].try_into().expect("eight bytes"))),
        _ => None,
    };
    (entry.term.0, command)
}

impl WavetankDifferentialCluster {
    pub fn new(servers: ServerIndex, options: Options, rules: Rules) -> WavetankDifferentialCluster {
        let configuration = Configuration::of_first(servers as u8);
        let server = |slot| {
            let disk = DurableState::new(configuration);
            let node = Node::new(id(slot), options, &disk, rules, &mut Unobserved);
            WavetankServerState { node, disk, applied: Vec::new() }
        };
        WavetankDifferentialCluster { servers: (0..servers).map(server).collect(), options, rules }
    }

    /// Steps a node, and carries out its effects until none is left.
    fn step(&mut self, slot: ServerIndex, input: Input, out: &mut Vec<Message>) {
        let WavetankServerState { node, disk, applied } = &mut self.servers[slot];
        let mut effects = Vec::new();
        node.step(input, self.rules, &mut Unobserved, &mut effects);
        while !effects.is_empty() {
            let mut written = Vec::new();
            for effect in std::mem::take(&mut effects) {
                match effect {
                    Effect::Persist(write) => written.push((write.token, disk.write(&write))),
                    Effect::Send(message, _) if is_sent_by_both(&message, &self.options) => out.push(message),
                    Effect::Apply(upto) => {
                        let log = node.log();
                        let new = applied.len() as u64 + 1..=upto.0;
                        applied.extend(new.filter_map(|index| log.get(Index(index)).map(seen)));
                    }
                    _ => {}
                }
            }
            for (token, last) in written {
                node.step(Input::Persisted(token, last), self.rules, &mut Unobserved, &mut effects);
            }
        }
    }

    /// Ends leader stickiness after a term change, as raft-rs does. Our node would wait for its timer, since
    /// the old leader's lease may depend on it.
    fn forget_old_leader(&mut self, slot: ServerIndex, out: &mut Vec<Message>) {
        let node = &self.servers[slot].node;
        if node.hears_leader() && node.leader().is_none() {
            self.step(slot, Input::Fired(Timer::Stickiness), out);
        }
    }

    fn restart(&mut self, slot: ServerIndex) {
        let WavetankServerState { node, disk, applied } = &mut self.servers[slot];
        *node = Node::new(id(slot), self.options, disk, self.rules, &mut Unobserved);
        applied.clear();
    }
}

/// Whether raft-rs would also send this message. Others are dropped, as any network may do.
///
/// raft-rs answers stale requests only with `pre_vote` or `check_quorum`, and never stale vote requests. It
/// also stays silent where we refuse a vote because of leader stickiness.
fn is_sent_by_both(message: &Message, options: &Options) -> bool {
    match message.body {
        MessageBody::RequestVoteReply { asked, .. } => asked == message.term,
        MessageBody::AppendEntriesReply { asked, .. } => asked == message.term || options.pre_vote,
        _ => true,
    }
}

impl RaftCluster for WavetankDifferentialCluster {
    type Message = Message;

    fn happen(&mut self, slot: ServerIndex, event: ServerInput, out: &mut Vec<Message>) {
        match event {
            ServerInput::ElectionTimeout => self.step(slot, Input::Fired(Timer::Election), out),
            ServerInput::HeartbeatTimeout => self.step(slot, Input::Fired(Timer::Heartbeat), out),
            ServerInput::Propose(command) => {
                let payload = Payload::Command(command.to_le_bytes()[..].into());
                self.step(slot, Input::Proposed(vec![payload]), out);
            }
            ServerInput::Restart => self.restart(slot),
            ServerInput::Silence => self.step(slot, Input::Fired(Timer::Stickiness), out),
            ServerInput::CheckQuorum => self.step(slot, Input::Fired(Timer::Quorum), out),
            ServerInput::Transfer(to) => self.step(slot, Input::TransferAsked(id(to)), out),
            ServerInput::EndTransfer => self.step(slot, Input::Fired(Timer::Transfer), out),
        }
    }

    fn deliver(&mut self, message: Message, out: &mut Vec<Message>) {
        let slot = message.to.slot();
        self.step(slot, Input::Received(message), out);
        self.forget_old_leader(slot, out);
    }

    fn without_entries(mut message: Message) -> Message {
        if let MessageBody::AppendEntries { entries, .. } = &mut message.body {
            *entries = Entries::default();
        }
        message
    }

    fn route(message: &Message) -> MessageRouteAndKind {
        let kind = match message.body {
            MessageBody::PreVote { .. } => MessageKind::PreVoteRequest,
            MessageBody::PreVoteReply { .. } => MessageKind::PreVoteReply,
            MessageBody::RequestVote { .. } => MessageKind::VoteRequest,
            MessageBody::RequestVoteReply { .. } => MessageKind::VoteReply,
            MessageBody::AppendEntries { .. } => MessageKind::AppendRequest,
            MessageBody::AppendEntriesReply { .. } => MessageKind::AppendReply,
            MessageBody::TimeoutNow => MessageKind::TimeoutNow,
            ref other => unreachable!("{other:?} is not sent here"),
        };
        let (fresh, about) = match &message.body {
            MessageBody::AppendEntries { entries, .. } => {
                (entries.iter().any(|entry| entry.term == message.term), None)
            }
            MessageBody::PreVote { asked, .. } => (false, Some(asked.0)),
            _ => (false, None),
        };
        MessageRouteAndKind { from: message.from.slot(), to: message.to.slot(), kind, fresh, about }
    }

    fn term(&self, slot: ServerIndex) -> u64 {
        self.servers[slot].node.term().0
    }

    fn leads(&self, slot: ServerIndex) -> bool {
        self.servers[slot].node.is_leader()
    }

    fn view(&self, slot: ServerIndex) -> ComparedState {
        let WavetankServerState { node, applied, .. } = &self.servers[slot];
        ComparedState {
            term: node.term().0,
            leads: node.is_leader(),
            leader: node.leader().map(ServerId::slot),
            commit: node.commit().0,
            log: node.log().iter().map(seen).collect(),
            applied: applied.clone(),
        }
    }
}
