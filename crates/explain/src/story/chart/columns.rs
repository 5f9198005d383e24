//! Sorts events into columns, one for each round of messages. Within a column, a lane first receives, then has its
//! note, and then sends. Arrows run between the columns, where there is no text.

use super::arrow::{Arrow, read_arrival};
use super::moments::Moment;
use crate::collections::Map;
use crate::layout::diagram::{DiagramRow, event_endpoint};
use crate::sim::EventId;

/// After this long without an event, a new column begins.
const PAUSE_US: u64 = 25_000;

/// How far a lane has got within a column.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Phase {
    Received,
    Noted,
    Sent,
}

/// An arrow between two columns.
pub(super) struct Flight<'a> {
    pub arrow: &'a Arrow<'a>,
    pub from: usize,
    /// `None` while the message is on its way.
    pub to: Option<usize>,
}

/// Column 0 is empty. Messages that were sent before the chart begins start there.
pub(super) struct Columns<'a> {
    /// Each moment with its column, the oldest first.
    pub moments: Vec<(&'a Moment<'a>, usize)>,
    pub flights: Vec<Flight<'a>>,
    pub last: usize,
    /// How many messages were sent before the chart, and are still on their way.
    pub undrawn: usize,
}

impl<'a> Columns<'a> {
    /// `moments` has the newest first.
    pub fn new(moments: &'a [Moment<'a>], arrows: &'a [Arrow<'a>]) -> Columns<'a> {
        let mut columns = Columns { moments: Vec::new(), flights: Vec::new(), last: 0, undrawn: 0 };
        let mut lanes: Map<DiagramRow, (usize, Phase)> = Map::new();
        // Nothing that follows a pause or a heading is drawn before it.
        let mut floor = 1;

        for moment in moments.iter().rev() {
            let event = moment.event;
            let follows_pause =
                columns.moments.last().is_some_and(|(it, _)| event.at_us - it.event.at_us >= PAUSE_US);
            if moment.heading.is_some() || follows_pause && moment.arrival.is_none() {
                floor = columns.last + 1;
            }

            let earliest = match moment.arrival {
                Some(arrow) => columns.find(arrows[arrow].sent).unwrap_or(0) + 1,
                None if moment.is_disk_write()
                    && event_endpoint(event).is_some_and(|it| lanes.contains_key(&it)) =>
                {
                    0
                }
                // What has no cause in the chart comes after all that is drawn so far.
                None => columns.last,
            };
            let mut column = earliest.max(floor);
            if let Some(lane) = event_endpoint(event) {
                column = enter_lane(lanes.get_or_insert(lane, (0, Phase::Received)), moment, column);
            } else if let Some((name, _)) = read_arrival(event).filter(|_| moment.is_lost_to_crash()) {
                column = column.max(lanes.get(&name.to.into()).map_or(0, |it| it.0 + 1));
            }

            if moment.divides_chart() {
                floor = column + 1;
            }
            columns.last = columns.last.max(column);
            columns.moments.push((moment, column));
        }

        columns.flights = arrows.iter().filter_map(|arrow| columns.place_arrow(arrow)).collect();
        columns.undrawn =
            arrows.iter().filter(|it| it.end.is_none() && columns.find(it.sent).is_none()).count();
        columns
    }

    fn find(&self, event: Option<EventId>) -> Option<usize> {
        let place = self.moments.binary_search_by_key(&event?, |(it, _)| it.event.id).ok()?;
        Some(self.moments[place].1)
    }

    fn place_arrow(&self, arrow: &'a Arrow<'a>) -> Option<Flight<'a>> {
        let to = self.find(arrow.end.map(|event| event.id));
        let from = self.find(arrow.sent).or(to.and(Some(0)))?;

        // A late reply may leave a column later, if its sender does nothing there. That keeps the causal order.
        let is_in_way = |(it, column): &(&Moment, usize)| {
            let is_own =
                event_endpoint(it.event) == Some(arrow.name.from.into()) && Some(it.event.id) > arrow.sent;
            (from..=from + 1).contains(column) && (is_own || it.heading.is_some())
        };
        let is_late = to == Some(from + 2) && !arrow.is_request() && !self.moments.iter().any(is_in_way);
        Some(Flight { arrow, from: from + usize::from(is_late), to })
    }
}

/// Returns the first column from `earliest` on in which a moment keeps its lane's order, and takes it.
fn enter_lane((column, phase): &mut (usize, Phase), moment: &Moment, earliest: usize) -> usize {
    let fits = match moment {
        Moment { arrival: None, note: None, broadcast: None, .. } => true,
        Moment { arrival: None, note: None, .. } => *phase < Phase::Sent,
        _ => *phase == Phase::Received,
    };
    let own = earliest.max(*column + usize::from(!fits));
    let reached = match moment {
        Moment { sends: true, .. } => Phase::Sent,
        Moment { note: Some(_), .. } => Phase::Noted,
        _ => Phase::Received,
    };
    *phase = if own == *column { reached.max(*phase) } else { reached };
    *column = own;
    own
}
