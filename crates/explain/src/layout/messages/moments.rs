//! Picks the events and messages that are worth drawing.

use super::ChartOptions;
use super::words::{self, Note};
use crate::raft::{AppendOutcome, Guard, MessageBody, Rule};
use crate::sim::{Event, EventId, EventKind, PacketContent, PacketName, Server, ServerSummary};
use crate::timeline::Run;
use std::collections::VecDeque;
use std::sync::Arc;

/// More events than this fit no screen.
pub(super) const MOMENTS_MAX: usize = 160;
/// How many events of one microsecond are searched for a message's sender.
const SEARCHED_MAX: usize = 500;

pub(super) struct Arrow<'a> {
    pub name: PacketName,
    pub content: &'a PacketContent,
    /// `None` if the message was sent before the trace begins.
    pub sent: Option<EventId>,
    /// The delivery or loss. `None` while the message is on its way.
    pub end: Option<&'a Event>,
}

/// An event that has a place on the x axis.
pub(super) struct Moment<'a> {
    pub event: &'a Event,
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

impl Excerpt<'_> {
    pub fn find_moment(&self, id: EventId) -> Option<usize> {
        self.moments.binary_search_by(|it| id.cmp(&it.event.id)).ok()
    }

    /// Returns the arrows that have an end in the chart, with the moments of their two ends.
    pub fn list_arrows(&self) -> impl Iterator<Item = (&Arrow<'_>, Option<usize>, Option<usize>)> {
        self.arrows.iter().filter_map(|arrow| {
            let start = arrow.sent.and_then(|id| self.find_moment(id));
            let end = arrow.end.and_then(|event| self.find_moment(event.id));
            start.or(end).map(|_| (arrow, start, end))
        })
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
        let arrival = read_arrival(event).and_then(|(name, content)| read_arrow(name, content, Some(event)));
        let has_arrival = arrival.is_some();
        arrows.extend(arrival);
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
        if has_arrival || !sent.is_empty() || note.is_some() || heading.is_some() {
            moments.push(Moment { event, note, broadcast: words::name_broadcast(&sent), heading });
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

/// Returns the message that an event delivers or drops.
pub(super) fn read_arrival(event: &Event) -> Option<(PacketName, &PacketContent)> {
    match &event.what {
        EventKind::Delivered { message, content } | EventKind::Dropped { message, content, .. } => {
            Some((*message, content))
        }
        _ => None,
    }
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
