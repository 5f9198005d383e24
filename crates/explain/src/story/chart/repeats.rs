//! Finds the exchanges that only repeat an earlier one, which is then drawn once, with a count.
//!
//! An exchange is an event with all that follows from it through messages and disk writes.

use super::arrow::Arrow;
use super::moments::Moment;
use crate::account::Deed;
use crate::story::chart::diagram::{DiagramRow, event_endpoint};
use std::collections::BTreeMap;
use wavetank_raft::MessageBody;
use wavetank_sim::{EventId, EventKind, PacketContent};

#[derive(Default)]
struct Exchange<'a> {
    /// The first one begins the exchange.
    moments: Vec<&'a Moment<'a>>,
    arrows: Vec<&'a Arrow<'a>>,
    /// Whether a message or a disk write is still under way.
    is_open: bool,
}

/// Whether a moment may get a count, and so needs room for one.
pub(super) fn may_repeat(moment: &Moment, arrows: &[Arrow]) -> bool {
    // A heartbeat that brings news is drawn only once it has arrived, so this takes no room back.
    let mut effects = moment.sent.iter().filter_map(|it| Deed::of(arrows[*it].end?));
    let mut brings_news = || moment.note.is_none() && effects.any(Deed::is_progress);
    let has_label = moment.note.is_some() || moment.broadcast.is_some();
    moment.is_timer() && has_label && !moment.is_unique && !brings_news()
}

/// Returns how many times each moment stands for: 0 within a repeat, and the count at the start of what is repeated.
pub(super) fn count_repeats(moments: &[Moment], arrows: &[Arrow]) -> Vec<usize> {
    let (exchanges, owners) = list_exchanges(moments, arrows);
    let is_repeatable = Vec::from_iter(exchanges.iter().map(|it| it.is_repeatable(arrows)));
    let mut counts = vec![1; exchanges.len()];
    // The drawn exchanges on whose lanes nothing else has happened since, so that a count hides no order.
    let mut originals: Vec<usize> = Vec::new();

    for (moment, &own) in moments.iter().zip(&owners) {
        let exchange = &exchanges[own];
        if moment.heading.is_some() {
            originals.clear();
        } else if !is_repeatable[own] {
            if let Some(lane) = event_endpoint(moment.event) {
                originals.retain(|it| !exchanges[*it].touches(lane));
            }
        } else if exchange.begins_with(moment) {
            match originals.iter().find(|it| exchange.repeats(&exchanges[**it])) {
                Some(&original) => {
                    counts[original] += 1;
                    counts[own] = 0;
                }
                None => originals.push(own),
            }
        }
    }

    let count = |(moment, own): (&Moment, usize)| {
        if exchanges[own].begins_with(moment) { counts[own] } else { counts[own].min(1) }
    };
    moments.iter().zip(owners).map(count).collect()
}

/// Returns the exchanges, and for each moment the place of its own.
fn list_exchanges<'a>(moments: &'a [Moment<'a>], arrows: &'a [Arrow<'a>]) -> (Vec<Exchange<'a>>, Vec<usize>) {
    let find = |id: Option<EventId>| moments.binary_search_by_key(&id?, |it| it.event.id).ok();
    let mut exchanges: Vec<Exchange> = Vec::new();
    let mut owners: Vec<usize> = Vec::new();
    let mut latest = BTreeMap::new();

    for moment in moments {
        let cause = match moment.arrival {
            Some(arrow) => find(arrows[arrow].sent),
            None if moment.is_disk_write() => find(moment.event.causes[0]),
            None => None,
        };
        let own = cause.map_or(exchanges.len(), |place| owners[place]);
        if cause.is_none() {
            exchanges.push(Exchange::default());
        }
        owners.push(own);
        latest.insert(event_endpoint(moment.event), (own, moment));

        let sent = moment.sent.iter().map(|it| &arrows[*it]);
        exchanges[own].is_open |= sent.clone().any(|it| it.end.is_none());
        exchanges[own].arrows.extend(sent);
        exchanges[own].moments.push(moment);
    }

    for (own, moment) in latest.into_values() {
        exchanges[own].is_open |= moment.event.waiting > 0;
    }
    (exchanges, owners)
}

impl Exchange<'_> {
    fn begins_with(&self, moment: &Moment) -> bool {
        self.moments[0].event.id == moment.event.id
    }

    fn is_repeatable(&self, arrows: &[Arrow]) -> bool {
        may_repeat(self.moments[0], arrows) && !self.moments.iter().any(|it| it.is_unique)
    }

    fn touches(&self, lane: DiagramRow) -> bool {
        self.moments.iter().any(|it| event_endpoint(it.event) == Some(lane))
    }

    /// An open exchange is a repeat until it differs. Otherwise it would be drawn, only to vanish when it ends.
    fn repeats(&self, earlier: &Exchange) -> bool {
        let [start, earlier_start] = [self, earlier].map(|it| it.moments[0].event);
        if start.server != earlier_start.server || start.what != earlier_start.what {
            return false;
        }

        let mut unmatched = earlier.arrows.clone();
        for arrow in &self.arrows {
            let Some(place) = unmatched.iter().position(|it| is_same_message(arrow, it)) else {
                return false;
            };
            unmatched.swap_remove(place);
        }
        self.is_open || unmatched.is_empty()
    }
}

fn is_same_message(arrow: &Arrow, earlier: &Arrow) -> bool {
    let is_lost = |it: &Arrow| it.end.map(|event| matches!(event.what, EventKind::Dropped { .. }));
    (arrow.name.from, arrow.name.to) == (earlier.name.from, earlier.name.to)
        && (arrow.end.is_none() || is_lost(arrow) == is_lost(earlier))
        && is_same_content(arrow.content, earlier.content)
}

/// Elections that differ only in their terms look the same.
fn is_same_content(one: &PacketContent, other: &PacketContent) -> bool {
    use MessageBody::{PreVote, PreVoteReply, RequestVoteReply};
    let (PacketContent::Raft(one), PacketContent::Raft(other)) = (one, other) else { return one == other };
    match (&one.body, &other.body) {
        (PreVote { .. }, PreVote { .. }) => true,
        (RequestVoteReply { granted: one, .. }, RequestVoteReply { granted: other, .. })
        | (PreVoteReply { granted: one, .. }, PreVoteReply { granted: other, .. }) => one == other,
        (one, other) => one == other,
    }
}
