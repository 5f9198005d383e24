//! Exports a run in Chrome's trace format, for Perfetto and `chrome://tracing`.
//!
//! Each server is a process, with its roles as slices, its commitIndex as a counter, and its events as
//! instants. Each message is a slice of its receiver, from sending to arrival, in a thread named after the
//! sender.

use super::{ReplayListener, ReplayedEvent, diagram_labels};
use serde_json::{Value, json};
use std::io::{self, Write};
use wavetank_base::i18n::say;
use wavetank_raft::{RoleName, ServerId};
use wavetank_sim::{Endpoint, Event, EventKind, PacketContent, PacketName, ServerSummary, World};
use wavetank_timeline::Recording;

/// Each server's threads: one for its roles, one for events, then those for messages.
const ROLE: usize = 1;
const EVENTS: usize = 2;
const MESSAGES: usize = 3;

/// Streams a replayed run as a Perfetto trace.
#[derive(Debug)]
pub struct PerfettoExporter<W> {
    out: W,
    /// Each server's current state, and the time at which it took its role.
    servers: Vec<(ServerSummary, u64)>,
    /// The threads for messages: receiver, sender, and when the last one arrived. Slices of a thread must not overlap, so
    /// messages of one sender that are under way together need several.
    links: Vec<(ServerId, Endpoint, u64)>,
}

impl<W: Write> PerfettoExporter<W> {
    /// Creates an exporter that writes to `out`.
    pub fn new(out: W) -> PerfettoExporter<W> {
        PerfettoExporter { out, servers: Vec::new(), links: Vec::new() }
    }

    fn write(&mut self, event: &Value) -> io::Result<()> {
        write!(self.out, ",\n{event}")
    }

    /// Writes the slice for the role that a server has had until now.
    fn write_role_slice(&mut self, slot: usize, now_us: u64) -> io::Result<()> {
        let (summary, since_us) = self.servers[slot];
        let role = match summary.role {
            _ if !summary.up => "down",
            _ if summary.paused => "paused",
            RoleName::Leader => "leader",
            RoleName::Candidate => "candidate",
            RoleName::PreCandidate => "preCandidate",
            RoleName::Follower => "follower",
        };

        let name = say!("format-role", role, term = summary.term).to_string();
        let length_us = now_us - since_us;
        self.write(&json!({
            "ph": "X", "cat": "role", "name": name, "ts": since_us, "dur": length_us, "pid": slot + 1, "tid": ROLE,
            "args": { "term": summary.term, "votedFor": summary.voted_for },
        }))
    }

    fn write_state_changes(&mut self, world: &World, now_us: u64) -> io::Result<()> {
        let shown = |summary: &ServerSummary| (summary.up, summary.paused, summary.role, summary.term);
        for (slot, server) in world.servers().iter().enumerate() {
            let now = server.summary();
            let Some((before, _)) = self.servers.get(slot).copied() else {
                self.add_server(slot, &server.node.id().to_string(), now, now_us)?;
                continue;
            };
            if shown(&before) != shown(&now) {
                self.write_role_slice(slot, now_us)?;
                self.servers[slot].1 = now_us;
            }
            if before.commit != now.commit {
                self.write_commit_counter(slot, &now, now_us)?;
            }
            self.servers[slot].0 = now;
        }
        Ok(())
    }

    fn write_commit_counter(&mut self, slot: usize, now: &ServerSummary, now_us: u64) -> io::Result<()> {
        // Perfetto would add any other key to the counter's name.
        let args = json!({ "value": now.commit });
        self.write(&json!({ "ph": "C", "name": "commitIndex", "ts": now_us, "pid": slot + 1, "args": args }))
    }

    fn add_server(&mut self, slot: usize, name: &str, now: ServerSummary, now_us: u64) -> io::Result<()> {
        self.servers.push((now, now_us));
        let pid = slot + 1;
        for (what, tid, args) in [
            ("process_name", 0, json!({ "name": name })),
            ("process_sort_index", 0, json!({ "sort_index": pid })),
            ("thread_name", ROLE, json!({ "name": "role" })),
            ("thread_name", EVENTS, json!({ "name": "events" })),
        ] {
            self.write(&json!({ "ph": "M", "name": what, "pid": pid, "tid": tid, "args": args }))?;
        }
        self.write_commit_counter(slot, &now, now_us)
    }

    /// Writes the slice for a delivered message.
    fn write_message(
        &mut self,
        to: ServerId,
        name: &PacketName,
        content: &PacketContent,
        event: &Event,
    ) -> io::Result<()> {
        let pid = to.number();
        let tid = self.free_thread(to, name, event.at_us)?;
        let category = if matches!(content, PacketContent::Raft(_)) { "message" } else { "request" };
        let length_us = event.at_us - name.sent_us;
        self.write(&json!({
            "ph": "X", "cat": category, "name": diagram_labels::message_label(content).to_string(), "ts": name.sent_us, "dur": length_us,
            "pid": pid, "tid": tid, "args": { "message": name.to_string(), "event": event.id },
        }))
    }

    /// Returns a thread of the receiver in which the message overlaps no other, and creates one if needed.
    fn free_thread(&mut self, to: ServerId, name: &PacketName, now_us: u64) -> io::Result<usize> {
        let from = name.from;
        let free =
            |link: &(ServerId, Endpoint, u64)| (link.0, link.1) == (to, from) && link.2 <= name.sent_us;
        if let Some(place) = self.links.iter().position(free) {
            self.links[place].2 = now_us;
            return Ok(MESSAGES + place);
        }

        self.links.push((to, from, now_us));
        let tid = MESSAGES + self.links.len() - 1;
        let args = json!({ "name": format!("from {from}") });
        self.write(
            &json!({ "ph": "M", "name": "thread_name", "pid": to.number(), "tid": tid, "args": args }),
        )?;
        Ok(tid)
    }
}

impl<W: Write> ReplayListener for PerfettoExporter<W> {
    fn remembers(&self) -> usize {
        0
    }

    fn begin(&mut self, _: &Recording, world: &World) -> io::Result<()> {
        let other = json!({ "version": concat!("wavetank ", env!("CARGO_PKG_VERSION")) });
        writeln!(self.out, "{{\"displayTimeUnit\":\"ms\",\"otherData\":{other},\"traceEvents\":[")?;
        // Write a first record, so that every later one can begin with a comma.
        write!(
            self.out,
            "{}",
            json!({ "ph": "M", "name": "process_labels", "pid": 1, "args": { "labels": "Raft" } })
        )?;
        self.write_state_changes(world, 0)
    }

    fn hear(&mut self, ReplayedEvent { world, event, .. }: ReplayedEvent) -> io::Result<()> {
        self.write_state_changes(world, event.at_us)?;
        let name = match &event.what {
            EventKind::Delivered { message, content } => {
                let Endpoint::Server(to) = message.to else { return Ok(()) };
                return self.write_message(to, message, content, event);
            }
            EventKind::Fired { timer } => format!("timer {timer:?}"),
            EventKind::Synced { .. } => "synced".into(),
            EventKind::Acted { action, refused: None } => {
                // The name of the action: the rest is in the recording.
                let action: serde_json::Value = serde_json::from_str(&serde_json::to_string(action)?)?;
                action
                    .as_str()
                    .map(String::from)
                    .or_else(|| action.as_object()?.keys().next().cloned())
                    .unwrap_or_default()
            }
            _ => return Ok(()),
        };

        let (pid, scope) = event.server.map_or((1, "g"), |id| (id.number(), "t"));
        self.write(&json!({
            "ph": "i", "s": scope, "cat": "event", "name": name, "ts": event.at_us, "pid": pid, "tid": EVENTS,
            "args": { "event": event.id },
        }))
    }

    fn end(&mut self, world: &World) -> io::Result<()> {
        (0..self.servers.len()).try_for_each(|slot| self.write_role_slice(slot, world.now_us()))?;
        self.out.write_all(b"\n]}\n")
    }
}
