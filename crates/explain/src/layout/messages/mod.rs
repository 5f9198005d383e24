//! The messages of a run as a lecturer draws them: a lane for each client and server, an arrow for each message, one
//! label for each broadcast, and a few words wherever a server changes.
//!
//! **The x axis shows order, not duration.** Events move apart until their labels fit, and the oldest leave the chart.

mod drawing;
mod highlight;
mod moments;
mod spacing;
mod words;

use super::figure::Figure;
use crate::raft::{Index, Term};
use crate::sim::{Event, EventId, PacketName};
use crate::timeline::Run;
use std::collections::VecDeque;
use std::sync::Arc;

/// Which messages are drawn, and in how many pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct ChartOptions {
    pub width: f64,
    /// A chart is higher than this only if its lanes would be too close to read.
    pub height: f64,
    /// The chart ends before this event, or else at the present.
    pub before: Option<EventId>,
    pub shows_heartbeats: bool,
    /// Whether students have to work out the logs. Actions in manual mode then have numbers.
    pub is_exercise: bool,
}

/// What a part of the chart stands for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Subject {
    pub event: EventId,
    pub message: Option<PacketName>,
    /// The entry that a label speaks of.
    pub entry: Option<(Index, Term)>,
}

/// The latest messages that fit.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MessageChart {
    pub figure: Figure,
    /// The subject of each part that has a key.
    pub subjects: Vec<(u64, Subject)>,
    /// The first event in the chart, if there is more to draw before it.
    pub cut_at: Option<EventId>,
}

impl MessageChart {
    /// Draws the end of `trace`, which has the run's latest events.
    #[must_use]
    pub fn new(run: &Run, trace: &VecDeque<Arc<Event>>, options: ChartOptions) -> MessageChart {
        let mut excerpt = moments::read_excerpt(run, trace, options);
        let found = excerpt.moments.len();
        // A client that leaves the chart frees its lane, which changes the room for the rest.
        let spacing = loop {
            let spacing = spacing::Spacing::new(&excerpt, options);
            if spacing.xs.len() == excerpt.moments.len() {
                break spacing;
            }
            excerpt.moments.truncate(spacing.xs.len());
        };

        let is_cut = excerpt.moments.len() < found || found == moments::MOMENTS_MAX;
        let cut_at = if is_cut { excerpt.moments.last().map(|it| it.event.id) } else { None };
        MessageChart { cut_at, ..drawing::draw(&excerpt, &spacing, options) }
    }

    #[must_use]
    pub fn subject(&self, key: u64) -> Option<Subject> {
        self.subjects.iter().find(|it| it.0 == key).map(|it| it.1)
    }
}
