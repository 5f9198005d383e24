//! Exports a run in Wavetank's own trace format: one line of JSON for the setup, then one for each event.

use super::trace_schema::{
    RunLengthLogTerms, TraceDiskWrite, TraceMessage, TraceRuleDecision, TraceServerState,
};
use super::{ReplayListener, ReplayedEvent};
use serde::Serialize;
use std::collections::BTreeMap;
use std::io::{self, Write};
use wavetank_base::collections;
use wavetank_raft::{Index, ServerId, Timer, WriteToken};
use wavetank_sim::{
    Action, ActionRefusal, ClientId, DropReason, Event, EventId, EventKind, FinishedRequest, Network,
    PacketName, Server, ServerSummary, Setup, World,
};
use wavetank_timeline::{Recording, RunTimestamp, SEMANTICS, StartState};

/// The value of `format` in a trace's header.
pub const FORMAT: &str = "wavetank-trace";
/// The version of the trace format. It increases when a field is removed or changes its meaning, but not when
/// one is added.
pub const VERSION: u32 = 1;

/// Streams a replayed run as lines of JSON.
#[derive(Debug)]
pub struct TraceExporter<W> {
    out: W,
    /// Each server's last known log terms and state.
    known: Vec<(RunLengthLogTerms, ServerSummary)>,
}

/// The first line of a trace.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct TraceHeader<'a> {
    format: &'static str,
    version: u32,
    /// The version of the simulator's behaviour in this replay, which may differ from the recording's.
    semantics: u32,
    setup: &'a Setup,
    start: &'a StartState,
    end: RunTimestamp,
    servers: BTreeMap<ServerId, TraceServerState<'a>>,
    /// The messages in flight in the initial state.
    sent: Vec<TraceMessage<'a>>,
}

/// The line of one event.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct TraceEventLine<'a> {
    id: EventId,
    at_us: u64,
    kind: &'static str,
    server: Option<ServerId>,
    causes: Vec<EventId>,
    #[serde(flatten)]
    what: TraceEventDetails<'a>,
    guards: Vec<TraceRuleDecision>,
    wrote: Vec<TraceDiskWrite>,
    sent: Vec<TraceMessage<'a>>,
    waiting: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    finished: Option<&'a FinishedRequest>,
    state: Option<TraceServerState<'a>>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    others: BTreeMap<ServerId, TraceServerState<'a>>,
}

/// The fields that only some kinds of event have.
#[derive(Default, Serialize)]
#[serde(rename_all = "camelCase")]
struct TraceEventDetails<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    action: Option<&'a Action>,
    #[serde(skip_serializing_if = "Option::is_none")]
    refused: Option<TraceActionRefusal<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    timer: Option<Timer>,
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<TraceMessage<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<DropReason>,
    #[serde(skip_serializing_if = "Option::is_none")]
    token: Option<WriteToken>,
    #[serde(skip_serializing_if = "Option::is_none")]
    client: Option<ClientId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    serial: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    timed_out: Option<bool>,
}

/// Why an action was refused, as data and as a sentence.
#[derive(Serialize)]
struct TraceActionRefusal<'a> {
    why: &'a ActionRefusal,
    sentence: String,
}

fn details(what: &EventKind) -> (&'static str, TraceEventDetails<'_>) {
    let none = TraceEventDetails::default();
    match what {
        EventKind::Acted { action, refused } => {
            let refused = refused.as_ref().map(|why| TraceActionRefusal { why, sentence: why.to_string() });
            ("acted", TraceEventDetails { action: Some(action), refused, ..none })
        }
        EventKind::Fired { timer } => ("fired", TraceEventDetails { timer: Some(*timer), ..none }),
        EventKind::Delivered { message, content } => {
            ("delivered", TraceEventDetails { message: Some(TraceMessage::new(*message, content)), ..none })
        }
        EventKind::Dropped { message, content, reason } => {
            let message = Some(TraceMessage::new(*message, content));
            ("dropped", TraceEventDetails { message, reason: Some(*reason), ..none })
        }
        EventKind::Queued { message, content } => {
            ("queued", TraceEventDetails { message: Some(TraceMessage::new(*message, content)), ..none })
        }
        EventKind::Synced { token } => ("synced", TraceEventDetails { token: Some(*token), ..none }),
        EventKind::Woke { client, serial, timed_out } => {
            let client = Some(*client);
            let serial = Some(*serial);
            let timed_out = Some(*timed_out);
            ("woke", TraceEventDetails { client, serial, timed_out, ..none })
        }
        EventKind::Ticked { client } => ("ticked", TraceEventDetails { client: Some(*client), ..none }),
    }
}

impl<W: Write> TraceExporter<W> {
    /// Creates an exporter that writes to `out`.
    pub fn new(out: W) -> TraceExporter<W> {
        TraceExporter { out, known: Vec::new() }
    }

    fn line(&mut self, mut line: Vec<u8>) -> io::Result<()> {
        line.push(b'\n');
        self.out.write_all(&line)
    }

    /// Updates the cached server states. Returns the servers that changed, other than the event's own.
    fn catch_up(&mut self, world: &World, event: &Event) -> Vec<ServerId> {
        let mut others = Vec::new();
        for server in world.servers() {
            let id = server.node.id();
            let now = server.summary();
            let own = event.server == Some(id);
            let log = server.node.log();
            match self.known.get_mut(id.slot()) {
                None => self.known.push((RunLengthLogTerms::of(log), now)),
                Some((terms, summary)) => {
                    let changed = *summary != now;
                    if let Some(from) = log_changed_from(event, own, changed) {
                        terms.update_from(log, from);
                    }
                    *summary = now;
                    if !changed {
                        continue;
                    }
                }
            }
            if !own {
                others.push(id);
            }
        }
        others
    }

    fn state<'a>(&'a self, server: &'a Server) -> TraceServerState<'a> {
        TraceServerState::of(server, &self.known[server.node.id().slot()].0)
    }
}

/// Returns the first index at which a server's log may have changed. An action such as a crash or a restart
/// may truncate it anywhere.
fn log_changed_from(event: &Event, own: bool, changed: bool) -> Option<Index> {
    let may_truncate = match &event.what {
        EventKind::Acted { action, .. } => !matches!(action, Action::Propose { .. }),
        _ => false,
    };
    match event.change.as_ref().filter(|_| own && !may_truncate) {
        Some(change) if change.before.first_index != change.after.first_index => Some(Index(0)),
        Some(change) => change.log_from,
        None => (own || changed).then_some(Index(0)),
    }
}

impl<W: Write> ReplayListener for TraceExporter<W> {
    fn remembers(&self) -> usize {
        0
    }

    fn begin(&mut self, recording: &Recording, world: &World) -> io::Result<()> {
        let servers = world.servers().iter();
        self.known = servers.clone().map(|s| (RunLengthLogTerms::of(s.node.log()), s.summary())).collect();
        let states = BTreeMap::from_iter(servers.map(|server| (server.node.id(), self.state(server))));
        let mut packets: Vec<_> = world.network().packets().collect();
        collections::sort_by_key(&mut packets, |packet| packet.name);

        let header = TraceHeader {
            format: FORMAT,
            version: VERSION,
            semantics: SEMANTICS,
            setup: world.setup(),
            start: &recording.start,
            end: recording.end,
            servers: states,
            sent: packets.into_iter().map(|packet| TraceMessage::new(packet.name, &packet.content)).collect(),
        };
        let line = serde_json::to_vec(&header)?;
        self.line(line)
    }

    fn hear(&mut self, ReplayedEvent { world, event, .. }: ReplayedEvent) -> io::Result<()> {
        let others = self.catch_up(world, event);
        let (kind, what) = details(&event.what);
        let own = event.server.and_then(|id| world.server(id));

        let line = serde_json::to_vec(&TraceEventLine {
            id: event.id,
            at_us: event.at_us,
            kind,
            server: event.server,
            causes: causes(event),
            what,
            guards: event.guards.iter().map(TraceRuleDecision::of).collect(),
            wrote: own.map_or_else(Vec::new, |server| requested_writes(server, event)),
            sent: event.sent.iter().filter_map(|&name| sent_message(world.network(), name, event)).collect(),
            waiting: event.waiting,
            finished: event.finished.as_deref(),
            state: own.map(|server| self.state(server)),
            others: BTreeMap::from_iter(
                others.iter().filter_map(|&id| Some((id, self.state(world.server(id)?)))),
            ),
        })?;
        self.line(line)
    }
}

/// Returns the earlier events that caused `event`.
fn causes(event: &Event) -> Vec<EventId> {
    event.causes.iter().flatten().copied().filter(|&cause| cause < event.id).collect()
}

/// Returns the disk writes that `event` queued.
fn requested_writes(server: &Server, event: &Event) -> Vec<TraceDiskWrite> {
    if event.wrote.is_none() {
        return Vec::new();
    }
    let asked = server.disk.queue.iter().filter(|pending| pending.cause == event.id);
    asked.map(|pending| TraceDiskWrite::of(&pending.write)).collect()
}

/// Returns a message that `event` put on the network, even if it will be lost. A duplicate, or a message that
/// waited for the disk, also names the earlier event that created it.
fn sent_message<'a>(network: &'a Network, name: PacketName, event: &Event) -> Option<TraceMessage<'a>> {
    let packet = network.packet(name)?;
    let mut message = TraceMessage::new(name, &packet.content);
    message.written = Some(packet.cause).filter(|&cause| cause < event.id);
    Some(message)
}
