//! Exports a run in Wavetank's own trace format: one line of JSON for the setup, then one for each event.

use super::wire::{LogTerms, Message, State, WireGuard, Wrote};
use super::{Listener, Moment};
use crate::collections;
use crate::collections::Map;
use crate::raft::{Index, ServerId, Timer, Token};
use crate::sim::{
    Action, Brief, ClientId, DropReason, Event, EventId, Finished, Network, PacketName, Refusal, Server,
    Setup, What, World,
};
use crate::timeline::{Recording, SEMANTICS, Stamp, Start};
use serde::Serialize;
use std::io::{self, Write};

/// The value of `format` in a trace's header.
pub const FORMAT: &str = "wavetank-trace";
/// The version of the trace format. It increases when a field is removed or changes its meaning, but not when
/// one is added.
pub const VERSION: u32 = 1;

/// Streams a replayed run as lines of JSON.
#[derive(Debug)]
pub struct Trace<W> {
    out: W,
    /// Each server's last known log terms and state.
    known: Vec<(LogTerms, Brief)>,
}

/// The first line of a trace.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Header<'a> {
    format: &'static str,
    version: u32,
    /// The version of the simulator's behaviour in this replay, which may differ from the recording's.
    semantics: u32,
    setup: &'a Setup,
    start: &'a Start,
    end: Stamp,
    servers: Map<ServerId, State<'a>>,
    /// The messages in flight in the initial state.
    sent: Vec<Message<'a>>,
}

/// The line of one event.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Line<'a> {
    id: EventId,
    at_us: u64,
    kind: &'static str,
    server: Option<ServerId>,
    causes: Vec<EventId>,
    #[serde(flatten)]
    what: Details<'a>,
    guards: Vec<WireGuard>,
    wrote: Vec<Wrote>,
    sent: Vec<Message<'a>>,
    waiting: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    finished: Option<&'a Finished>,
    state: Option<State<'a>>,
    #[serde(skip_serializing_if = "Map::is_empty")]
    others: Map<ServerId, State<'a>>,
}

/// The fields that only some kinds of event have.
#[derive(Default, Serialize)]
#[serde(rename_all = "camelCase")]
struct Details<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    action: Option<&'a Action>,
    #[serde(skip_serializing_if = "Option::is_none")]
    refused: Option<Why<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    timer: Option<Timer>,
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<Message<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<DropReason>,
    #[serde(skip_serializing_if = "Option::is_none")]
    token: Option<Token>,
    #[serde(skip_serializing_if = "Option::is_none")]
    client: Option<ClientId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    serial: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    timed_out: Option<bool>,
}

/// Why an action was refused, as data and as a sentence.
#[derive(Serialize)]
struct Why<'a> {
    why: &'a Refusal,
    sentence: String,
}

fn details(what: &What) -> (&'static str, Details<'_>) {
    let none = Details::default();
    match what {
        What::Acted { action, refused } => {
            let refused = refused.as_ref().map(|why| Why { why, sentence: why.to_string() });
            ("acted", Details { action: Some(action), refused, ..none })
        }
        What::Fired { timer } => ("fired", Details { timer: Some(*timer), ..none }),
        What::Delivered { message, content } => {
            ("delivered", Details { message: Some(Message::new(*message, content)), ..none })
        }
        What::Dropped { message, content, reason } => {
            let message = Some(Message::new(*message, content));
            ("dropped", Details { message, reason: Some(*reason), ..none })
        }
        What::Queued { message, content } => {
            ("queued", Details { message: Some(Message::new(*message, content)), ..none })
        }
        What::Synced { token } => ("synced", Details { token: Some(*token), ..none }),
        What::Woke { client, serial, timed_out } => {
            let client = Some(*client);
            let serial = Some(*serial);
            let timed_out = Some(*timed_out);
            ("woke", Details { client, serial, timed_out, ..none })
        }
        What::Ticked { client } => ("ticked", Details { client: Some(*client), ..none }),
    }
}

impl<W: Write> Trace<W> {
    /// Creates an exporter that writes to `out`.
    pub fn new(out: W) -> Trace<W> {
        Trace { out, known: Vec::new() }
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
            let now = server.brief();
            let own = event.server == Some(id);
            let log = server.node.log();
            match self.known.get_mut(id.slot()) {
                None => self.known.push((LogTerms::of(log), now)),
                Some((terms, brief)) => {
                    let changed = *brief != now;
                    if let Some(from) = rewritten(event, own, changed) {
                        terms.follow(log, from);
                    }
                    *brief = now;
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

    fn state<'a>(&'a self, server: &'a Server) -> State<'a> {
        State::of(server, &self.known[server.node.id().slot()].0)
    }
}

/// Returns the first index at which a server's log may have changed. An action such as a crash or a restart
/// may truncate it anywhere.
fn rewritten(event: &Event, own: bool, changed: bool) -> Option<Index> {
    let by_hand = matches!(event.what, What::Acted { .. });
    match event.change.as_ref().filter(|_| own && !by_hand) {
        Some(change) if change.before.first_index != change.after.first_index => Some(Index(0)),
        Some(change) => change.log_from,
        None => (own || changed).then_some(Index(0)),
    }
}

impl<W: Write> Listener for Trace<W> {
    fn remembers(&self) -> usize {
        0
    }

    fn begin(&mut self, recording: &Recording, world: &World) -> io::Result<()> {
        let servers = world.servers().iter();
        self.known = servers.clone().map(|s| (LogTerms::of(s.node.log()), s.brief())).collect();
        let states = Map::from_iter(servers.map(|server| (server.node.id(), self.state(server))));
        let mut packets: Vec<_> = world.network().packets().collect();
        collections::sort_by_key(&mut packets, |packet| packet.name);

        let header = Header {
            format: FORMAT,
            version: VERSION,
            semantics: SEMANTICS,
            setup: world.setup(),
            start: &recording.start,
            end: recording.end,
            servers: states,
            sent: packets.into_iter().map(|packet| Message::new(packet.name, &packet.content)).collect(),
        };
        let line = serde_json::to_vec(&header)?;
        self.line(line)
    }

    fn hear(&mut self, Moment { world, event, .. }: Moment) -> io::Result<()> {
        let others = self.catch_up(world, event);
        let (kind, what) = details(&event.what);
        let own = event.server.and_then(|id| world.server(id));

        let line = serde_json::to_vec(&Line {
            id: event.id,
            at_us: event.at_us,
            kind,
            server: event.server,
            causes: causes(event),
            what,
            guards: event.guards.iter().map(WireGuard::of).collect(),
            wrote: own.map_or_else(Vec::new, |server| wrote(server, event)),
            sent: event.sent.iter().filter_map(|&name| sent(world.network(), name, event)).collect(),
            waiting: event.waiting,
            finished: event.finished.as_deref(),
            state: own.map(|server| self.state(server)),
            others: Map::from_iter(others.iter().filter_map(|&id| Some((id, self.state(world.server(id)?))))),
        })?;
        self.line(line)
    }
}

/// Returns the earlier events that caused `event`.
fn causes(event: &Event) -> Vec<EventId> {
    event.causes.iter().flatten().copied().filter(|&cause| cause < event.id).collect()
}

/// Returns the disk writes that `event` queued.
fn wrote(server: &Server, event: &Event) -> Vec<Wrote> {
    if event.wrote.is_none() {
        return Vec::new();
    }
    let asked = server.disk.queue.iter().filter(|pending| pending.cause == event.id);
    asked.map(|pending| Wrote::of(&pending.write)).collect()
}

/// Returns a message that `event` put on the network, even if it will be lost. A duplicate, or a message that
/// waited for the disk, also names the earlier event that created it.
fn sent<'a>(network: &'a Network, name: PacketName, event: &Event) -> Option<Message<'a>> {
    let packet = network.packet(name)?;
    let mut message = Message::new(name, &packet.content);
    message.written = Some(packet.cause).filter(|&cause| cause < event.id);
    Some(message)
}
