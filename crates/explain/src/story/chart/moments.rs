//! Picks the events and messages that are worth drawing.

use super::ChartOptions;
use super::arrow::{Arrow, read_arrival};
use super::words::{self, Note};
use crate::account::{Deed, has_deed};
use crate::layout::sides::groups;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;
use std::sync::Arc;
use wavetank_base::collections::by_key;
use wavetank_raft::{AppendOutcome, MessageBody, ServerSet};
use wavetank_sim::{
    CutLinks, Event, EventId, EventKind, PacketContent, PacketName, Server, ServerSummary, World,
};
use wavetank_timeline::Run;

/// More moments than this fit no screen, unless they are repeats.
const MOMENTS_MAX: usize = 240;
const UNIQUE_MOMENTS_MAX: usize = 100;
/// The most moments that are read, with repeats.
const FOLDED_MOMENTS_MAX: usize = 2000;
/// How many events of one microsecond are searched for a message's sender.
const SEARCHED_MAX: usize = 500;

/// An event that is drawn.
pub(super) struct Moment<'a> {
    pub event: &'a Event,
    /// Whether it cannot be a repeat, since it is about a particular request, entry or leader.
    pub is_unique: bool,
    /// The arrow that ends here, and those that begin.
    pub arrival: Option<usize>,
    pub sent: Vec<usize>,
    /// The words on the event's lane.
    pub note: Option<Note>,
    /// The name of the requests that it sends.
    pub broadcast: Option<String>,
    /// The words above all lanes.
    pub heading: Option<Note>,
    /// The sides of the partition after the event, if there is one.
    pub sides: Rc<[ServerSet]>,
}

pub(super) struct Excerpt<'a> {
    /// The oldest comes first.
    pub moments: Vec<Moment<'a>>,
    pub arrows: Vec<Arrow<'a>>,
    /// The servers at the chart's end.
    pub servers: Vec<ServerSummary>,
    /// The sides of the partition at the chart's end, if there is one.
    pub sides: Rc<[ServerSet]>,
    /// Whether the trace has no earlier moments.
    pub is_whole: bool,
}

impl Moment<'_> {
    pub fn is_disk_write(&self) -> bool {
        matches!(self.event.what, EventKind::Synced { .. })
    }

    pub fn is_timer(&self) -> bool {
        matches!(self.event.what, EventKind::Fired { .. } | EventKind::Woke { .. })
    }

    pub fn is_split(&self) -> bool {
        !self.sides.is_empty()
    }

    pub fn begins_exchange(&self) -> bool {
        self.arrival.is_none() && !self.is_disk_write()
    }

    /// Whether the event changes the network, and so has a line across all lanes.
    pub fn divides_chart(&self) -> bool {
        self.heading.is_some() && words::describe_network_action(self.event).is_some()
    }
}

impl Excerpt<'_> {
    /// Whether a chart that begins with this moment would show effects without their causes.
    pub fn splits_exchange(&self, start: usize) -> bool {
        let first = &self.moments[start];
        let is_cut_through = |it: &Arrow| it.is_delivered() && it.is_under_way_at(first.event.id);
        !first.begins_exchange() || !first.divides_chart() && self.arrows.iter().any(is_cut_through)
    }

    /// Whether a chart that begins with this moment would show a broadcast reaching only some of its receivers.
    pub fn splits_broadcast(&self, start: usize) -> bool {
        let (earlier, shown) = self.moments.split_at(start);
        let sender = |moment: &Moment| self.arrows[moment.arrival?].sent;
        let earlier: BTreeSet<EventId> = earlier.iter().filter_map(sender).collect();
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
    let mut moments: Vec<Moment> = Vec::new();
    let is_numbered = options.is_exercise && world.is_manual();
    let moments_max = if options.folds_repeats() { FOLDED_MOMENTS_MAX } else { MOMENTS_MAX };
    let kept_start = options.shown.map(|(first, _)| first);
    let mut unique = 0;
    let mut is_whole = true;
    // The arrows whose sending has not been reached yet, by that event.
    let mut unsent: BTreeMap<Option<EventId>, Vec<usize>> = BTreeMap::new();
    for (place, arrow) in arrows.iter().enumerate() {
        unsent.entry(arrow.sent).or_default().push(place);
    }

    let sides_before = |place: usize| {
        let cuts = trace.range(..place).rev().find_map(|it| it.cuts.as_deref());
        list_sides(world, cuts.unwrap_or(&options.earlier_cuts))
    };
    let last_sides = sides_before(trace.partition_point(|it| !is_later(it.id)));
    let mut sides = Rc::clone(&last_sides);

    for (place, event) in trace.iter().enumerate().rev() {
        let arrow = read_arrival(event).and_then(|(name, content)| read_arrow(name, content, Some(event)));
        let arrival = arrow.is_some().then_some(arrows.len());
        if let Some(arrow) = arrow {
            unsent.entry(arrow.sent).or_default().push(arrows.len());
            arrows.push(arrow);
        }
        if is_later(event.id) {
            if let (Some(id), Some(change)) = (event.server, &event.change) {
                servers[id.slot()] = *change.before;
            }
            continue;
        }

        let leaving =
            unsent.remove(&Some(event.id)).map_or_else(Vec::new, |all| by_key(all, |it| arrows[*it].name));
        let sent: Vec<&Arrow> = leaving.iter().map(|it| &arrows[*it]).collect();
        let deed = Deed::of(event);
        let note = words::describe_event(run, event, deed, &sent);
        let note = note.filter(|it| !(options.is_exercise && it.is_about_log));
        let heading = match is_numbered && is_action(event) {
            true => Some(Note::plain(trace.range(..=place).filter(|it| is_action(it)).count())),
            false => words::describe_network_action(event),
        };
        if arrival.is_some() || !sent.is_empty() || note.is_some() || heading.is_some() {
            let is_unique = deed.is_some_and(Deed::is_progress);
            unique += usize::from(is_unique);
            moments.push(Moment {
                event,
                is_unique,
                arrival,
                sent: leaving,
                note,
                broadcast: words::name_broadcast(&sent).or_else(|| words::name_next_request(event, &sent)),
                heading,
                sides: Rc::clone(&sides),
            });
        }
        if event.cuts.is_some() {
            sides = sides_before(place);
        }
        // A chart never begins earlier than the one that it replaces. One more moment shows that there are earlier ones.
        let has_start = matches!(&moments[..], [.., start, _] if Some(start.event.id) == kept_start);
        if has_start || moments.len() == moments_max || unique == UNIQUE_MOMENTS_MAX {
            is_whole = false;
            break;
        }
    }
    moments.reverse();
    Excerpt { moments, arrows, servers, sides: last_sides, is_whole }
}

/// Returns the sides that these cuts make, if any. Servers that are gone for good make no partition.
fn list_sides(world: &World, cuts: &CutLinks) -> Rc<[ServerSet]> {
    let sides = groups(world.servers().len() as u8, cuts);
    let is_used = |side: &&ServerSet| side.iter().any(|id| world.server(id).is_some_and(|it| !it.retired));
    if sides.iter().filter(is_used).count() > 1 { sides.into() } else { Rc::default() }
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
    // The cause of an arrival is usually its sender, which saves the search.
    let place = end.and_then(|end| end.causes[0]?.0.checked_sub(trace.front()?.id.0));
    if let Some(cause) = place.and_then(|it| trace.get(it as usize)).filter(|it| it.sent.contains(&original))
    {
        return Some(cause);
    }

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
    let is_idle = match message.body {
        MessageBody::AppendEntries { .. } => sender.is_none_or(is_tick),
        MessageBody::InstallSnapshot { .. } => {
            sender.is_none_or(is_tick)
                && !end.is_some_and(|it| matches!(it.what, EventKind::Delivered { .. }))
        }
        MessageBody::AppendEntriesReply { outcome: AppendOutcome::Success, count, .. } => {
            let origin = sender.and_then(|it| find_sender(trace, read_arrival(it)?.0, sender));
            let is_repeat = || origin.is_some_and(is_tick) && !sender.is_some_and(has_deed);
            let is_awaited = origin.is_some_and(asks_for_read) || end.is_some_and(|it| !it.sent.is_empty());
            (count == 0 || is_repeat()) && !is_awaited
        }
        _ => false,
    };
    is_idle && !end.is_some_and(has_deed)
}

fn is_tick(event: &Event) -> bool {
    matches!(event.what, EventKind::Fired { .. }) && !has_deed(event)
}

/// Whether a leader's heartbeats in this event are there to confirm a read (D6.4).
fn asks_for_read(event: &Event) -> bool {
    match read_arrival(event) {
        Some((_, PacketContent::Request { .. })) => true,
        Some((_, PacketContent::Raft(message))) => matches!(message.body, MessageBody::ReadIndex { .. }),
        _ => false,
    }
}
