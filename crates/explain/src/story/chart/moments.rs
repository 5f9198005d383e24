//! Picks the events and messages that are worth drawing.

use super::ChartOptions;
use super::arrow::{Arrow, read_arrival};
use super::words::{self, Note};
use crate::collections::Set;
use crate::raft::{AppendOutcome, Guard, MessageBody, Rule};
use crate::sim::{DropReason, Event, EventId, EventKind, PacketContent, PacketName, Server, ServerSummary};
use crate::timeline::Run;
use std::collections::VecDeque;
use std::sync::Arc;

/// More events than this fit no screen.
pub(super) const MOMENTS_MAX: usize = 160;
/// How many events of one microsecond are searched for a message's sender.
const SEARCHED_MAX: usize = 500;

/// An event that is drawn.
pub(super) struct Moment<'a> {
    pub event: &'a Event,
    /// The arrow that ends here, and whether any begins.
    pub arrival: Option<usize>,
    pub sends: bool,
    /// The words on the event's lane.
    pub note: Option<Note>,
    /// The name of the requests that it sends.
    pub broadcast: Option<String>,
    /// The words above all lanes.
    pub heading: Option<Note>,
}

pub(super) struct Excerpt<'a> {
    /// The newest comes first.
    pub moments: Vec<Moment<'a>>,
    pub arrows: Vec<Arrow<'a>>,
    /// The servers at the chart's end.
    pub servers: Vec<ServerSummary>,
}

impl Moment<'_> {
    pub fn is_disk_write(&self) -> bool {
        matches!(self.event.what, EventKind::Synced { .. })
    }

    pub fn is_lost_to_crash(&self) -> bool {
        matches!(self.event.what, EventKind::Dropped { reason: DropReason::Down, .. })
    }

    /// Whether the event changes the network, and so has a line across all lanes.
    pub fn divides_chart(&self) -> bool {
        self.heading.is_some() && words::describe_network_action(self.event).is_some()
    }
}

impl Excerpt<'_> {
    /// Whether a chart of the latest `count` moments would show a broadcast reaching only some of its receivers.
    pub fn splits_broadcast(&self, count: usize) -> bool {
        let (shown, earlier) = self.moments.split_at(count);
        let sender = |moment: &Moment| self.arrows[moment.arrival?].sent;
        let earlier: Set<EventId> = earlier.iter().filter_map(sender).collect();
        shown.iter().filter_map(sender).any(|it| earlier.contains(&it))
    }
}

/// Reads the trace backwards, so that a message's fate is known when its sending is reached.
pub(super) fn read_excerpt<'a>(
    run: &'a Run,
    trace: &'a VecDeque<Arc<Event>>,
    options: ChartOptions,
) -> Excerpt<'a> {
    let world = run.world();
    let is_later = |id: EventId| options.before.is_some_and(|before| id >= before);
    let read_arrow = |name, content, end| {
        let sender = find_sender(trace, name, end);
        let sent = sender.map(|event| event.id);
        let is_shown = options.shows_heartbeats || !is_routine(trace, content, sender, end);
        (is_shown && !sent.is_some_and(is_later)).then_some(Arrow { name, content, sent, end })
    };

    let waiting = world.network().packets().chain(world.servers().iter().flat_map(|it| &it.inbox));
    let mut arrows: Vec<Arrow> = waiting.filter_map(|it| read_arrow(it.name, &it.content, None)).collect();
    let mut servers: Vec<ServerSummary> = world.servers().iter().map(Server::summary).collect();
    let mut moments = Vec::new();
    let is_numbered = options.is_exercise && world.is_manual();

    for (place, event) in trace.iter().enumerate().rev() {
        let arrow = read_arrival(event).and_then(|(name, content)| read_arrow(name, content, Some(event)));
        let arrival = arrow.is_some().then_some(arrows.len());
        arrows.extend(arrow);
        if is_later(event.id) {
            if let (Some(id), Some(change)) = (event.server, &event.change) {
                servers[id.slot()] = ServerSummary::clone(&change.before);
            }
            continue;
        }

        let sent: Vec<&Arrow> = arrows.iter().filter(|arrow| arrow.sent == Some(event.id)).collect();
        let note =
            words::describe_event(run, event, &sent).filter(|it| !(options.is_exercise && it.is_about_log));
        let heading = match is_numbered && is_action(event) {
            true => Some(Note::plain(trace.range(..=place).filter(|it| is_action(it)).count())),
            false => words::describe_network_action(event),
        };
        if arrival.is_some() || !sent.is_empty() || note.is_some() || heading.is_some() {
            moments.push(Moment {
                event,
                arrival,
                sends: !sent.is_empty(),
                note,
                broadcast: words::name_broadcast(&sent).or_else(|| words::name_next_request(event, &sent)),
                heading,
            });
        }
        if moments.len() == MOMENTS_MAX {
            break;
        }
    }
    Excerpt { moments, arrows, servers }
}

fn is_action(event: &Event) -> bool {
    matches!(event.what, EventKind::Acted { .. })
}

fn find_sender<'a>(
    trace: &'a VecDeque<Arc<Event>>,
    name: PacketName,
    end: Option<&Event>,
) -> Option<&'a Event> {
    let original = PacketName { copy: 0, ..name };
    let until = trace.partition_point(|it| it.at_us <= name.sent_us && end.is_none_or(|end| it.id < end.id));
    let same_time = trace.range(..until).rev().take_while(|it| it.at_us == name.sent_us);
    same_time.take(SEARCHED_MAX).find(|it| it.sent.contains(&original)).map(AsRef::as_ref)
}

/// Whether a message is a heartbeat that changes nothing, or the acknowledgement of a heartbeat.
fn is_routine(
    trace: &VecDeque<Arc<Event>>,
    content: &PacketContent,
    sender: Option<&Event>,
    end: Option<&Event>,
) -> bool {
    let PacketContent::Raft(message) = content else { return false };
    if end.is_some_and(changes_state) {
        return false;
    }

    match message.body {
        MessageBody::AppendEntries { .. } => sender.is_none_or(is_tick) && !end.is_some_and(rejects_append),
        MessageBody::InstallSnapshot { .. } => {
            sender.is_none_or(is_tick)
                && !end.is_some_and(|it| matches!(it.what, EventKind::Delivered { .. }))
        }
        MessageBody::AppendEntriesReply { outcome: AppendOutcome::Success, count, .. } => {
            let origin = sender.and_then(|it| find_sender(trace, read_arrival(it)?.0, sender));
            let is_repeat = origin.is_some_and(is_tick) && !sender.is_some_and(changes_state);
            let is_awaited = origin.is_some_and(asks_for_read) || end.is_some_and(|it| !it.sent.is_empty());
            (count == 0 || is_repeat) && !is_awaited
        }
        _ => false,
    }
}

fn is_tick(event: &Event) -> bool {
    matches!(event.what, EventKind::Fired { .. }) && !changes_state(event)
}

/// Whether a leader's heartbeats in this event are there to confirm a read (D6.4).
fn asks_for_read(event: &Event) -> bool {
    match read_arrival(event) {
        Some((_, PacketContent::Request { .. })) => true,
        Some((_, PacketContent::Raft(message))) => matches!(message.body, MessageBody::ReadIndex { .. }),
        _ => false,
    }
}

fn changes_state(event: &Event) -> bool {
    event.change.as_ref().is_some_and(|it| it.log_from.is_some() || it.before != it.after)
}

fn rejects_append(event: &Event) -> bool {
    let checks = [Rule::RefuseStaleAppend, Rule::PrevLogIndex, Rule::PrevLogTerm];
    event.guards.iter().filter(|guard| checks.contains(&guard.rule)).any(Guard::refused)
}
