//! The JSON types of an exported trace. They are frozen for each version of the format, while the simulator's
//! own types may change.

use serde::Serialize;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use wavetank_raft::{
    AppendOutcome, Configuration, DiskWrite, Entry, GuardValue, HeartbeatRound, Index, Log, MessageBody,
    Payload, ReadId, ReadMode, Role, RoleName, Rule, ServerId, ServerSet, SnapshotOutcome, Term, WriteToken,
};
use wavetank_sim::kv::{KvCommand, Op};
use wavetank_sim::{ClientReply, Endpoint, EventId, PacketContent, PacketName, Server};

/// A message with its ID, sender and receiver.
#[derive(Serialize)]
pub(super) struct TraceMessage<'a> {
    name: PacketName,
    from: Endpoint,
    to: Endpoint,
    /// The event that created the message, if that was earlier than the one that sends it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) written: Option<EventId>,
    #[serde(flatten)]
    says: TraceMessageBody<'a>,
}

/// The type and fields of a message. `term` is the sender's currentTerm when it created the message.
#[derive(Serialize)]
#[serde(tag = "type", rename_all = "camelCase", rename_all_fields = "camelCase")]
enum TraceMessageBody<'a> {
    RequestVote {
        term: Term,
        last_index: Index,
        last_term: Term,
        transfer: bool,
    },
    ReadIndex {
        term: Term,
        read: ReadId,
    },
    ReadIndexReply {
        term: Term,
        asked: Term,
        read: ReadId,
        index: Option<Index>,
    },
    Other {
        term: Term,
    },
    RequestVoteReply {
        term: Term,
        asked: Term,
        granted: bool,
    },
    PreVote {
        term: Term,
        asked: Term,
        last_index: Index,
        last_term: Term,
    },
    PreVoteReply {
        term: Term,
        asked: Term,
        granted: bool,
    },
    AppendEntries {
        term: Term,
        prev_index: Index,
        prev_term: Term,
        entries: Vec<TraceLogEntry>,
        leader_commit: Index,
        round: HeartbeatRound,
    },
    AppendEntriesReply {
        term: Term,
        asked: Term,
        prev_index: Index,
        count: u64,
        outcome: &'a AppendOutcome,
        round: HeartbeatRound,
    },
    InstallSnapshot {
        term: Term,
        last_index: Index,
        last_term: Term,
        configuration: &'a Configuration,
        offset: u64,
        data: String,
        done: bool,
        round: HeartbeatRound,
    },
    InstallSnapshotReply {
        term: Term,
        asked: Term,
        last_index: Index,
        offset: u64,
        outcome: &'a SnapshotOutcome,
        round: HeartbeatRound,
    },
    TimeoutNow {
        term: Term,
    },
    Request {
        serial: u32,
        op: &'a Op,
        session: bool,
        mode: ReadMode,
    },
    Response {
        serial: u32,
        answer: &'a ClientReply,
    },
}

impl<'a> TraceMessage<'a> {
    pub(super) fn new(name: PacketName, content: &'a PacketContent) -> TraceMessage<'a> {
        let says = match content {
            PacketContent::Raft(message) => convert_body(message.term, &message.body),
            PacketContent::Request { serial, op, session, mode } => {
                TraceMessageBody::Request { serial: *serial, op, session: *session, mode: *mode }
            }
            PacketContent::Response { serial, answer } => {
                TraceMessageBody::Response { serial: *serial, answer }
            }
        };
        TraceMessage { name, from: name.from, to: name.to, written: None, says }
    }
}

fn convert_body(term: Term, body: &MessageBody) -> TraceMessageBody<'_> {
    match body {
        &MessageBody::RequestVote { last_index, last_term, transfer } => {
            TraceMessageBody::RequestVote { term, last_index, last_term, transfer }
        }
        &MessageBody::RequestVoteReply { asked, granted } => {
            TraceMessageBody::RequestVoteReply { term, asked, granted }
        }
        &MessageBody::PreVote { asked, last_index, last_term } => {
            TraceMessageBody::PreVote { term, asked, last_index, last_term }
        }
        &MessageBody::PreVoteReply { asked, granted } => {
            TraceMessageBody::PreVoteReply { term, asked, granted }
        }
        MessageBody::AppendEntries { prev_index, prev_term, entries, leader_commit, round } => {
            TraceMessageBody::AppendEntries {
                term,
                prev_index: *prev_index,
                prev_term: *prev_term,
                entries: entries.iter().map(TraceLogEntry::of).collect(),
                leader_commit: *leader_commit,
                round: *round,
            }
        }
        MessageBody::AppendEntriesReply { asked, prev_index, count, outcome, round } => {
            TraceMessageBody::AppendEntriesReply {
                term,
                asked: *asked,
                prev_index: *prev_index,
                count: *count,
                outcome,
                round: *round,
            }
        }
        MessageBody::InstallSnapshot { last_index, last_term, configuration, offset, data, done, round } => {
            TraceMessageBody::InstallSnapshot {
                term,
                last_index: *last_index,
                last_term: *last_term,
                configuration,
                offset: *offset,
                data: hex(&data.0),
                done: *done,
                round: *round,
            }
        }
        MessageBody::Other => TraceMessageBody::Other { term },
        &MessageBody::ReadIndex { read } => TraceMessageBody::ReadIndex { term, read },
        &MessageBody::ReadIndexReply { asked, read, index } => {
            TraceMessageBody::ReadIndexReply { term, asked, read, index }
        }
        MessageBody::InstallSnapshotReply { asked, last_index, offset, outcome, round } => {
            TraceMessageBody::InstallSnapshotReply {
                term,
                asked: *asked,
                last_index: *last_index,
                offset: *offset,
                outcome,
                round: *round,
            }
        }
        MessageBody::TimeoutNow => TraceMessageBody::TimeoutNow { term },
    }
}

/// An entry of a log. Exactly one of the fields after the term is there.
#[derive(Serialize)]
pub(super) struct TraceLogEntry {
    term: Term,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    noop: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    command: Option<TraceKvCommand>,
    #[serde(skip_serializing_if = "Option::is_none")]
    configuration: Option<Configuration>,
    /// The payload in hexadecimal, if a torn write left it undecodable.
    #[serde(skip_serializing_if = "Option::is_none")]
    bytes: Option<String>,
}

#[derive(Serialize)]
struct TraceKvCommand {
    client: u8,
    serial: u32,
    session: bool,
    op: Op,
}

impl TraceLogEntry {
    fn of(entry: &Entry) -> TraceLogEntry {
        let mut wire =
            TraceLogEntry { term: entry.term, noop: false, command: None, configuration: None, bytes: None };
        match &entry.payload {
            Payload::Noop => wire.noop = true,
            Payload::Configuration(configuration) => wire.configuration = Some(*configuration),
            Payload::Command(bytes) => match KvCommand::decode(bytes) {
                Some(KvCommand { client, serial, session, op }) => {
                    wire.command = Some(TraceKvCommand { client, serial, session, op });
                }
                None => wire.bytes = Some(hex(bytes)),
            },
        }
        wire
    }
}

/// Encodes bytes as hexadecimal digits.
fn hex(bytes: &[u8]) -> String {
    bytes.iter().fold(String::with_capacity(2 * bytes.len()), |mut text, byte| {
        let _ = write!(text, "{byte:02x}");
        text
    })
}

/// A disk write that a server requested.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct TraceDiskWrite {
    token: WriteToken,
    #[serde(skip_serializing_if = "Option::is_none")]
    hard: Option<TraceHardState>,
    #[serde(skip_serializing_if = "Option::is_none")]
    snapshot: Option<TraceSnapshot>,
    #[serde(skip_serializing_if = "Option::is_none")]
    log: Option<TraceLogSuffix>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct TraceHardState {
    term: Term,
    voted_for: Option<ServerId>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct TraceSnapshot {
    last_index: Index,
    last_term: Term,
    configuration: Configuration,
    data: String,
    keep: bool,
}

#[derive(Serialize)]
struct TraceLogSuffix {
    from: Index,
    entries: Vec<TraceLogEntry>,
}

impl TraceDiskWrite {
    pub(super) fn of(write: &DiskWrite) -> TraceDiskWrite {
        TraceDiskWrite {
            token: write.token,
            hard: write.hard.map(|hard| TraceHardState { term: hard.term, voted_for: hard.voted_for }),
            snapshot: write.snapshot.as_ref().map(|new| TraceSnapshot {
                last_index: new.snapshot.index,
                last_term: new.snapshot.term,
                configuration: new.snapshot.configuration,
                data: hex(&new.snapshot.data),
                keep: new.keep,
            }),
            log: write.log.as_ref().map(|suffix| TraceLogSuffix {
                from: suffix.from,
                entries: suffix.entries.iter().map(TraceLogEntry::of).collect(),
            }),
        }
    }
}

/// A condition of the protocol that a server evaluated, with its rule, operands and result.
#[derive(Serialize)]
pub(super) struct TraceRuleDecision {
    rule: Rule,
    section: &'static str,
    on: bool,
    held: bool,
    left: GuardValue,
    right: GuardValue,
}

impl TraceRuleDecision {
    pub(super) fn of(guard: &wavetank_raft::Guard) -> TraceRuleDecision {
        let wavetank_raft::Guard { rule, on, held, left, right } = *guard;
        TraceRuleDecision { rule, section: rule.section(), on, held, left, right }
    }
}

/// The terms of a log's entries, run-length encoded so that trace lines don't grow with the log.
#[derive(Clone, Debug, Serialize)]
pub(super) struct RunLengthLogTerms {
    first: Index,
    terms: Vec<(Term, u64)>,
}

impl RunLengthLogTerms {
    pub(super) fn of(log: &Log) -> RunLengthLogTerms {
        let mut terms = RunLengthLogTerms { first: log.first_index(), terms: Vec::new() };
        terms.update_from(log, log.first_index());
        terms
    }

    /// Re-reads the terms from index `from` on.
    pub(super) fn update_from(&mut self, log: &Log, from: Index) {
        if self.first != log.first_index() || from < self.first {
            self.first = log.first_index();
            self.terms.clear();
        }

        let mut index = self.first;
        let mut whole = 0;
        // Keep the runs before `from`, which have not changed.
        for (_, count) in &mut self.terms {
            if index >= from {
                break;
            }
            *count = (*count).min(from.0 - index.0);
            index = Index(index.0 + *count);
            whole += 1;
        }
        self.terms.truncate(whole);

        while let Some(term) = log.get(index).map(|entry| entry.term) {
            match self.terms.last_mut() {
                Some((last, count)) if *last == term => *count += 1,
                _ => self.terms.push((term, 1)),
            }
            index = index.next();
        }
    }
}

/// A server's state, with the paper's field names where it has them.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct TraceServerState<'a> {
    up: bool,
    paused: bool,
    role: RoleName,
    term: Term,
    voted_for: Option<ServerId>,
    leader: Option<ServerId>,
    log: &'a RunLengthLogTerms,
    durable: Index,
    commit_index: Index,
    last_applied: Index,
    configuration: &'a Configuration,
    #[serde(skip_serializing_if = "Option::is_none")]
    votes: Option<ServerSet>,
    #[serde(skip_serializing_if = "Option::is_none")]
    next_index: Option<BTreeMap<ServerId, Index>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    match_index: Option<BTreeMap<ServerId, Index>>,
}

impl<'a> TraceServerState<'a> {
    pub(super) fn of(server: &'a Server, log: &'a RunLengthLogTerms) -> TraceServerState<'a> {
        let node = &server.node;
        let peers = || {
            let members = node.configuration().members().iter();
            members.filter_map(|peer| Some((peer, node.progress(peer)?)))
        };
        TraceServerState {
            up: server.up,
            paused: server.paused,
            role: node.role().name(),
            term: node.term(),
            voted_for: node.voted_for(),
            leader: node.leader(),
            log,
            durable: node.durable_index(),
            commit_index: node.commit(),
            last_applied: node.applied(),
            configuration: node.configuration(),
            votes: match node.role() {
                Role::Candidate { granted, .. } | Role::PreCandidate { granted, .. } => Some(*granted),
                _ => None,
            },
            next_index: node
                .is_leader()
                .then(|| BTreeMap::from_iter(peers().map(|(peer, far)| (peer, far.next)))),
            match_index: node
                .is_leader()
                .then(|| BTreeMap::from_iter(peers().map(|(peer, far)| (peer, far.matched)))),
        }
    }
}
