//! Reorders the servers' state transitions by when they become durable, for exports to formal specifications.
//!
//! Specifications of Raft persist every change at once. So a transition is emitted here only when its write
//! has reached the disk, and one that a crash undoes is never emitted. Peers can't see the difference, since
//! replies wait for the disk too (§5.1, D3.8). The exception is a transition whose messages leave earlier, as
//! when a leader sends entries while it writes them (D10.2.1): that is emitted when they leave.

use super::{ReplayListener, ReplayedEvent};
use std::collections::VecDeque;
use std::io;
use wavetank_raft::{Entry, Index, Message, RoleName, ServerId, Term, WriteToken};
use wavetank_sim::{Event, EventId, EventKind, PacketContent, PacketName, Server, ServerSummary, World};
use wavetank_timeline::Recording;

/// What a server did in one event.
#[derive(Clone, Debug)]
pub(super) struct ExportedTransition {
    pub(super) event: EventId,
    pub(super) at_us: u64,
    pub(super) server: ServerId,
    /// The server's state after the event.
    pub(super) after: ServerSummary,
    /// Whether the server restarted after a crash.
    pub(super) restarted: bool,
    pub(super) received: Option<ExportedMessageReceipt>,
    /// The messages that the server created, including those that still wait for the disk.
    pub(super) created: Vec<Message>,
    /// The entries that the server appended as leader.
    pub(super) appended: Vec<Entry>,
    /// The term of each log entry, if the log changed.
    pub(super) log: Option<Vec<Term>>,
}

/// A message that has arrived.
#[derive(Clone, Debug)]
pub(super) struct ExportedMessageReceipt {
    pub(super) message: Message,
    /// The event that created the message.
    pub(super) cause: Option<EventId>,
    /// Whether a duplicate of the message is still in flight.
    pub(super) has_duplicate: bool,
    /// Whether the message changed the leader's nextIndex or matchIndex for the sender.
    pub(super) changed_progress: bool,
}

/// Writes server transitions in the format of one specification.
pub(super) trait SpecTransitionWriter {
    /// Whether the format lists a server's whole log after each change. Only then is it worth copying.
    const LISTS_LOGS: bool = false;

    /// Called before the first event.
    fn begin(&mut self, recording: &Recording, world: &World) -> io::Result<()>;

    /// Writes one transition of a server.
    fn write_transition(&mut self, deed: &ExportedTransition) -> io::Result<()>;

    /// Called when a leader's own entries up to this index and term have reached its disk.
    fn entries_persisted(&mut self, _: ServerId, _: (Index, Term), _at_us: u64) -> io::Result<()> {
        Ok(())
    }

    /// Called after the last event.
    fn end(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// A transition that waits for a disk write. If it was emitted early, only the notice of the write remains.
#[derive(Debug)]
struct TransitionAwaitingDisk {
    token: WriteToken,
    event: EventId,
    transition: Option<ExportedTransition>,
    appended: Option<(Index, Term)>,
}

/// A server's last known state, and its transitions that wait for the disk.
#[derive(Debug)]
struct ExporterServerState {
    summary: ServerSummary,
    /// nextIndex and matchIndex, by server.
    progress: Vec<(Index, Index)>,
    waiting: VecDeque<TransitionAwaitingDisk>,
}

impl ExporterServerState {
    fn of(server: &Server) -> ExporterServerState {
        ExporterServerState {
            summary: server.summary(),
            progress: progress(server),
            waiting: VecDeque::new(),
        }
    }
}

fn progress(server: &Server) -> Vec<(Index, Index)> {
    let all = server.node.leadership().into_iter().flat_map(|leadership| &leadership.progress);
    all.map(|far| (far.next, far.matched)).collect()
}

/// Listens to a replay, and passes each transition to a [`SpecTransitionWriter`] once it is durable.
#[derive(Debug)]
pub(super) struct DurableTransitionExporter<S> {
    writer: S,
    /// Indexed by server.
    servers: Vec<ExporterServerState>,
}

impl<S: SpecTransitionWriter> DurableTransitionExporter<S> {
    pub(super) fn new(scribe: S) -> DurableTransitionExporter<S> {
        DurableTransitionExporter { writer: scribe, servers: Vec::new() }
    }

    /// Emits the transitions that waited for the write `token`, which has now completed.
    fn emit_durable_transitions(
        &mut self,
        server: ServerId,
        token: WriteToken,
        at_us: u64,
    ) -> io::Result<()> {
        while let Some(waiting) =
            self.servers[server.slot()].waiting.pop_front_if(|waiting| waiting.token <= token)
        {
            waiting.transition.map_or(Ok(()), |deed| self.writer.write_transition(&deed))?;
            waiting.appended.map_or(Ok(()), |index| self.writer.entries_persisted(server, index, at_us))?;
        }
        Ok(())
    }

    /// Emits the waiting transitions up to `event`, because a message created by that event is being sent.
    fn emit_early(&mut self, server: ServerId, event: EventId) -> io::Result<()> {
        let all = &mut self.servers[server.slot()].waiting;
        // Behind a stalled disk, the transitions that were written already pile up at the front.
        let written = all.partition_point(|waiting| waiting.transition.is_none());
        for waiting in all.range_mut(written..).take_while(|waiting| waiting.event <= event) {
            waiting.transition.take().map_or(Ok(()), |deed| self.writer.write_transition(&deed))?;
        }
        Ok(())
    }
}

/// Returns the Raft message that `event` delivered to `server`, if any.
fn received_message(
    server: &Server,
    before: &[(Index, Index)],
    world: &World,
    event: &Event,
) -> Option<ExportedMessageReceipt> {
    let EventKind::Delivered { message: name, content: PacketContent::Raft(message) } = &event.what else {
        return None;
    };
    let original = |name: &PacketName| PacketName { copy: 0, ..*name };
    let on_way = world.network().packets().chain(&server.inbox);
    let more =
        on_way.map(|packet| &packet.name).any(|other| other != name && original(other) == original(name));
    let of_sender = |all: &[(Index, Index)]| all.get(message.from.slot()).copied();
    let learnt = of_sender(before) != of_sender(&progress(server));
    Some(ExportedMessageReceipt {
        message: message.clone(),
        cause: event.causes[0],
        has_duplicate: more,
        changed_progress: learnt,
    })
}

impl<S: SpecTransitionWriter> ReplayListener for DurableTransitionExporter<S> {
    fn remembers(&self) -> usize {
        0
    }

    fn begin(&mut self, recording: &Recording, world: &World) -> io::Result<()> {
        self.servers = world.servers().iter().map(ExporterServerState::of).collect();
        self.writer.begin(recording, world)
    }

    fn hear(&mut self, ReplayedEvent { world, event, .. }: ReplayedEvent) -> io::Result<()> {
        // Track servers that have joined since the last event.
        let known = self.servers.len();
        self.servers.extend(world.servers()[known..].iter().map(ExporterServerState::of));

        let Some(server) = event.server.and_then(|id| world.server(id)) else { return Ok(()) };
        let id = server.node.id();
        let after = server.summary();
        let known = &mut self.servers[id.slot()];
        let before = std::mem::replace(&mut known.summary, after);
        let before_progress = std::mem::replace(&mut known.progress, progress(server));
        if !after.up {
            known.waiting.clear();
            return Ok(());
        }

        if let EventKind::Synced { token } = event.what {
            self.emit_durable_transitions(id, token, event.at_us)?;
        }
        let packets = || event.sent.iter().filter_map(|name| world.network().packet(*name));
        for earlier in packets().map(|packet| packet.cause).filter(|cause| *cause < event.id) {
            self.emit_early(id, earlier)?;
        }

        let left = packets().filter(|packet| packet.cause == event.id);
        let left = left.filter(|packet| packet.name.copy == 0).filter_map(|packet| match &packet.content {
            PacketContent::Raft(message) => Some(message.clone()),
            _ => None,
        });
        let left: Vec<Message> = left.collect();
        let at_once = !left.is_empty();
        let held = &server.waiting[server.waiting.partition_point(|waiting| waiting.cause < event.id)..];

        let deed = ExportedTransition {
            event: event.id,
            at_us: event.at_us,
            server: id,
            after,
            restarted: !before.up,
            received: received_message(server, &before_progress, world, event),
            created: left.into_iter().chain(held.iter().map(|waiting| waiting.message.clone())).collect(),
            appended: appended_entries(server, &before, &after),
            log: event
                .change
                .as_ref()
                .filter(|change| S::LISTS_LOGS && change.log_from.is_some())
                .map(|_| server.node.log().iter().map(|entry| entry.term).collect()),
        };
        if deed.is_no_op(&before) {
            return Ok(());
        }

        let own = (!deed.appended.is_empty()).then_some((after.last_index, after.term));
        match server.disk.queue.back().map(|pending| pending.write.token) {
            None => {
                self.writer.write_transition(&deed)?;
                own.map_or(Ok(()), |index| self.writer.entries_persisted(id, index, event.at_us))
            }
            Some(token) => {
                let waiting =
                    TransitionAwaitingDisk { token, event: event.id, transition: Some(deed), appended: own };
                self.servers[id.slot()].waiting.push_back(waiting);
                if at_once { self.emit_early(id, event.id) } else { Ok(()) }
            }
        }
    }

    fn end(&mut self, _: &World) -> io::Result<()> {
        self.writer.end()
    }
}

impl ExportedTransition {
    fn is_no_op(&self, before: &ServerSummary) -> bool {
        let same = |summary: &ServerSummary| {
            (
                summary.role,
                summary.term,
                summary.voted_for,
                summary.last_index,
                summary.last_term,
                summary.commit,
                summary.configuration,
            )
        };
        let talks = self.received.is_some() || !self.created.is_empty();
        !self.restarted && !talks && same(before) == same(&self.after)
    }
}

/// Returns the entries that a leader appended in this event. Comparing lengths is enough, since a leader
/// never truncates.
fn appended_entries(server: &Server, before: &ServerSummary, after: &ServerSummary) -> Vec<Entry> {
    if after.role != RoleName::Leader || !before.up {
        return Vec::new();
    }
    let log = server.node.log();
    (before.last_index.0 + 1..=after.last_index.0)
        .filter_map(|index| log.get(Index(index)).cloned())
        .collect()
}
