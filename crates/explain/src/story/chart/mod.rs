//! The messages of a run as a lecturer draws them: a lane for each client and server, an arrow for each message, one
//! label for each broadcast, and a few words wherever a server changes.
//!
//! **The x axis shows causal order, not duration.** Each lane keeps the order of its events, and no arrow crosses a label.

pub(super) mod arrow;
mod columns;
mod drawing;
mod highlight;
mod moments;
mod spacing;
mod words;

use crate::layout::figure::{FONT_SIZE_MIN, Figure};
use crate::raft::{Index, Term};
use crate::sim::{Event, EventId, PacketName};
use crate::timeline::Run;
use columns::Columns;
use spacing::Spacing;
use std::collections::VecDeque;
use std::sync::Arc;

/// The font sizes for a chart that has room to spare.
const FONT_SIZES: [f64; 3] = [16.0, 14.0, 13.0];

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
        let excerpt = moments::read_excerpt(run, trace, options);
        let found = excerpt.moments.len();
        let arrange = |count| Columns::new(&excerpt.moments[..count], &excerpt.arrows);
        let space =
            |columns: &Columns, font_size| Spacing::new(columns, excerpt.servers.len(), font_size, options);

        let least_size =
            (options.width / 130.0).min(options.height / 40.0).clamp(FONT_SIZE_MIN, FONT_SIZES[0]).floor();
        let fits = |count: &usize| *count == 1 || space(&arrange(*count), least_size).fits_width();
        let most = Vec::from_iter(1..=found).partition_point(fits);
        let count = (most / 2 + 1..=most)
            .rfind(|count| !excerpt.splits_broadcast(*count) && fits(count))
            .unwrap_or(most);

        let columns = arrange(count);
        let is_cut = count < found || found == moments::MOMENTS_MAX;
        let mut larger = FONT_SIZES.into_iter().filter(|_| !is_cut).map(|size| space(&columns, size));
        let spacing = larger
            .find(|it| it.fits_width() && it.height <= options.height)
            .unwrap_or_else(|| space(&columns, least_size));
        let cut_at = if is_cut { columns.moments.first().map(|(it, _)| it.event.id) } else { None };
        MessageChart { cut_at, ..drawing::draw(&columns, &excerpt.servers, &spacing) }
    }

    #[must_use]
    pub fn subject(&self, key: u64) -> Option<Subject> {
        self.subjects.iter().find(|it| it.0 == key).map(|it| it.1)
    }
}
