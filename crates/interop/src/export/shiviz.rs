//! Exports a run as a log with vector clocks, from which ShiViz draws the happens-before graph.
//!
//! A host is a server or a client. Each event increments its host's counter. A message carries its sender's
//! clock, and the receiver takes the maximum of each counter. A restarted server stays the same host, since
//! its disk survives.

use super::{ReplayListener, ReplayedEvent};
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use wavetank_sim::{Action, ClientId, Endpoint, Event, EventKind, PacketName, World};
use wavetank_timeline::Recording;

/// The regular expression that reads this log; it is the log's first line.
pub const PARSER: &str = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";

/// The number of earlier events kept as context for describing an event.
const CONTEXT_EVENTS: usize = 2000;

/// A vector clock: how many events of each host its holder can know of.
pub type EndpointVectorClock = BTreeMap<Endpoint, u64>;

/// Streams a replayed run as a ShiViz log. The callback `F` describes an event.
#[derive(Debug)]
pub struct ShivizExporter<W, F> {
    out: W,
    describe_event: F,
    clocks: BTreeMap<Endpoint, EndpointVectorClock>,
    /// The vector clocks of messages in flight, and of delivered ones that are not pruned yet.
    carried: BTreeMap<PacketName, EndpointVectorClock>,
    /// The size of `carried` at which it is pruned next.
    clear_at: usize,
}

impl<W: Write, F: Fn(ReplayedEvent) -> String> ShivizExporter<W, F> {
    /// Creates an exporter that writes to `out`.
    pub fn new(out: W, words: F) -> ShivizExporter<W, F> {
        ShivizExporter {
            out,
            describe_event: words,
            clocks: BTreeMap::new(),
            carried: BTreeMap::new(),
            clear_at: 1000,
        }
    }

    /// Forgets the clocks of messages that nobody can receive any more.
    fn prune_message_clocks(&mut self, world: &World) {
        if self.carried.len() < self.clear_at {
            return;
        }
        let waiting = world.servers().iter().flat_map(|server| &server.inbox);
        let on_way = world.network().packets().chain(waiting);
        let on_way = BTreeSet::from_iter(on_way.map(|packet| original_packet_name(packet.name)));
        self.carried.retain(|name, _| on_way.contains(name));
        self.clear_at = 1000 + 2 * self.carried.len();
    }

    /// Advances a host's clock by one event, merging the clock of a received message. Returns the new clock.
    fn advance_clock(&mut self, host: Endpoint, received: Option<PacketName>) -> EndpointVectorClock {
        let carried = received.and_then(|name| self.carried.get(&original_packet_name(name)));
        let clock = self.clocks.entry(host).or_default();
        for (&other, &count) in carried.into_iter().flatten() {
            let known = clock.entry(other).or_insert(0);
            *known = count.max(*known);
        }
        *clock.entry(host).or_insert(0) += 1;
        clock.clone()
    }
}

impl<W: Write, F: Fn(ReplayedEvent) -> String> ReplayListener for ShivizExporter<W, F> {
    fn remembers(&self) -> usize {
        CONTEXT_EVENTS
    }

    /// Writes ShiViz's header: the parser's regular expression, and an empty delimiter since the log has only
    /// one run.
    fn begin(&mut self, _: &Recording, _: &World) -> io::Result<()> {
        write!(self.out, "{PARSER}\n\n")
    }

    fn hear(&mut self, moment: ReplayedEvent) -> io::Result<()> {
        let Some(host) = host_of(moment.event) else { return Ok(()) };
        let received = match &moment.event.what {
            EventKind::Delivered { message, .. } => Some(*message),
            _ => None,
        };

        let clock = self.advance_clock(host, received);
        let line = serde_json::to_string(&clock)?;
        for &name in moment.event.sent.iter() {
            self.carried.insert(original_packet_name(name), clock.clone());
        }
        self.prune_message_clocks(moment.world);

        // Users' keys and values may contain line breaks, but an event must be one line.
        let words = super::diagram_labels::on_one_line(&(self.describe_event)(moment));
        writeln!(self.out, "{host} {line}\n{words}")
    }
}

/// All copies of a message carry the same clock.
fn original_packet_name(name: PacketName) -> PacketName {
    PacketName { copy: 0, ..name }
}

/// Returns the host at which an event happened, or `None` for events of the network or the whole cluster.
fn host_of(event: &Event) -> Option<Endpoint> {
    match &event.what {
        EventKind::Delivered { message, .. } => Some(message.to),
        EventKind::Woke { client, .. } | EventKind::Ticked { client } => Some(Endpoint::Client(*client)),
        EventKind::Acted { action: Action::Submit { client, .. }, .. } => {
            Some(Endpoint::Client(client.unwrap_or(ClientId::PERSON)))
        }
        _ => event.server.map(Endpoint::Server),
    }
}
