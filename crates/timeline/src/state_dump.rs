//! A run's current state as serialisable data, for other programs.

use super::{Run, StartState};
use serde::Serialize;
use std::collections::BTreeMap;
use wavetank_base::collections;
use wavetank_check::Violation;
use wavetank_raft::{FollowerProgress, Index, Payload, Role, ServerId, ServerSet, Term};
use wavetank_sim::kv::KvCommand;
use wavetank_sim::{
    ClientId, DropReason, FinishedRequest, Packet, PacketContent, PacketName, PeriodicFaultSchedule, Seed,
    Server, ServerSummary, Workload, notation,
};

/// A run's complete visible state at one moment. Times are in microseconds.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RunStateDump {
    /// The time, from the start.
    pub now_us: u64,
    /// How many events there have been.
    pub events: u64,
    /// The seed.
    pub seed: Seed,
    /// Whether the run is in manual mode, where time is stopped.
    pub manual: bool,
    /// The servers that are up and consider themselves the leader.
    pub leaders: Vec<ServerId>,
    /// The servers, S1 first.
    pub servers: Vec<ServerDump>,
    /// The messages in flight.
    pub messages: Vec<MessageDump>,
    /// The clients.
    pub clients: Vec<ClientDump>,
    /// For each server with cut links, the servers that it cannot reach.
    pub cuts: BTreeMap<ServerId, ServerSet>,
    /// The schedules that inject periodic faults.
    pub schedules: Vec<PeriodicFaultSchedule>,
    /// The background workload, if an action has overridden the one in the options.
    pub workload: Option<Workload>,
    /// The property violations found so far.
    pub violations: Vec<Violation>,
}

/// A server's state, including its log and store.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ServerDump {
    /// The server's id.
    pub id: ServerId,
    /// Role, term, vote and indexes, flattened into this object in JSON.
    #[serde(flatten)]
    pub brief: ServerSummary,
    /// The log.
    pub log: Vec<LogEntryDump>,
    /// For a candidate, the servers that have granted their votes.
    pub votes: Option<ServerSet>,
    /// For a leader, each follower's replication progress.
    pub progress: BTreeMap<ServerId, FollowerProgress>,
    /// What the state machine holds.
    pub store: BTreeMap<String, String>,
    /// How many messages wait for its disk.
    pub waiting: usize,
}

/// One entry of a log.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LogEntryDump {
    /// The entry's log index.
    pub index: Index,
    /// The term in which the entry was created.
    pub term: Term,
    /// The command or configuration as text. `None` for a no-op.
    pub command: Option<String>,
}

/// A message in flight.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct MessageDump {
    /// The name by which actions refer to the message.
    pub name: PacketName,
    /// The arrival time.
    pub arrives_us: u64,
    /// Whether the message is held back.
    pub held: bool,
    /// The reason, if the message is already bound to be dropped.
    pub doomed: Option<DropReason>,
    /// The message's payload.
    pub content: PacketContent,
}

/// A client's state.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ClientDump {
    /// The client's id.
    pub id: ClientId,
    /// The presumed leader.
    pub believes: ServerId,
    /// The serial number of the active request.
    pub waits_for: Option<u32>,
    /// The number of requests that are not sent yet.
    pub queued: usize,
    /// The last few finished requests, oldest first.
    pub finished: Vec<FinishedRequest>,
}

impl Run {
    /// The state in which the run began.
    #[must_use]
    pub fn start(&self) -> &StartState {
        &self.recording.start
    }

    /// Returns the current state in shorthand. Entries in snapshots are spelled out, as far as the checker
    /// remembers their terms, so that the text can be parsed again.
    #[must_use]
    pub fn shorthand(&self) -> String {
        let committed = |index| self.checker().committed_at(index).map(|(term, _)| term);
        notation::write_whole(self.world(), committed)
    }
}

impl RunStateDump {
    /// Captures the current state of a run.
    #[must_use]
    pub fn of(run: &Run) -> RunStateDump {
        let world = run.world();
        let cuts = world.ids().map(|id| (id, world.network().cuts()[id.slot()]));
        let packets =
            collections::by_key(world.network().packets(), |packet| (packet.arrives_us, packet.name));
        RunStateDump {
            now_us: world.now_us(),
            events: world.events(),
            seed: world.setup().seed,
            manual: world.is_manual(),
            leaders: world
                .servers()
                .iter()
                .filter(|s| s.up && s.node.is_leader())
                .map(|s| s.node.id())
                .collect(),
            servers: world.servers().iter().map(|s| server(s, world.ids())).collect(),
            messages: packets.into_iter().map(message).collect(),
            clients: world
                .clients()
                .iter()
                .map(|client| ClientDump {
                    id: client.id,
                    believes: client.target,
                    waits_for: client.call.as_ref().map(|call| call.serial),
                    queued: client.queue.len(),
                    finished: client.finished.iter().cloned().collect(),
                })
                .collect(),
            cuts: BTreeMap::from_iter(cuts.filter(|(_, unheard)| !unheard.is_empty())),
            schedules: world.schedules().running().to_vec(),
            workload: world.workload().copied(),
            violations: run.violations().to_vec(),
        }
    }
}

fn server(server: &Server, ids: impl Iterator<Item = ServerId>) -> ServerDump {
    let node = &server.node;
    ServerDump {
        id: node.id(),
        brief: server.summary(),
        log: (node.log().first_index().0..)
            .zip(node.log().iter())
            .map(|(index, entry)| LogEntryDump {
                index: Index(index),
                term: entry.term,
                command: match &entry.payload {
                    Payload::Command(bytes) => KvCommand::decode(bytes).map(|command| command.op.to_string()),
                    Payload::Noop => None,
                    Payload::Configuration(configuration) => Some(configuration.to_string()),
                },
            })
            .collect(),
        votes: match node.role() {
            Role::Candidate { granted, .. } | Role::PreCandidate { granted, .. } => Some(*granted),
            _ => None,
        },
        progress: BTreeMap::from_iter(ids.filter_map(|peer| Some((peer, node.progress(peer)?)))),
        store: BTreeMap::from_iter(
            server.store.iter().map(|(key, value)| (key.to_string(), value.to_string())),
        ),
        waiting: server.waiting.len(),
    }
}

fn message(packet: &Packet) -> MessageDump {
    MessageDump {
        name: packet.name,
        arrives_us: packet.arrives_us,
        held: packet.held,
        doomed: packet.doomed,
        content: packet.content.clone(),
    }
}
