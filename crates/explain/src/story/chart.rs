//! The messages of a run as a lecturer draws them: a lane for each client and server, an arrow for each message, one
//! label for each broadcast, and a few words wherever a server changes.
//!
//! **The x axis shows causal order, not duration.** Each lane keeps the order of its events, and no arrow crosses a label.

pub(super) mod arrow;
pub mod diagram;
mod drawing;
mod highlight;
mod lanes;
mod moments;
mod paging;
mod placement;
mod repeats;
mod space;
mod words;

use crate::layout::figure::{Figure, Rect};
use paging::Pager;
use std::collections::VecDeque;
use std::sync::Arc;
use wavetank_raft::{Index, ServerId, Term};
use wavetank_sim::{CutLinks, Event, EventId, PacketName};
use wavetank_timeline::Run;

/// Which messages are drawn, and in how many pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct ChartOptions {
    /// The chart's width.
    pub width: f64,
    /// A chart is higher than this only if its lanes would be too close to read.
    pub height: f64,
    /// The chart ends before this event, or else at the present.
    pub before: Option<EventId>,
    /// The [`MessageChart::span`] of the chart that this one replaces. Its arrows stay in place while there is room.
    pub shown: Option<(EventId, EventId)>,
    /// The links that were cut when the trace begins.
    pub earlier_cuts: CutLinks,
    /// Whether to draw every message, also heartbeats and repeats.
    pub shows_heartbeats: bool,
    /// Whether students have to work out the logs. Actions in manual mode then have numbers.
    pub is_exercise: bool,
}

impl ChartOptions {
    fn folds_repeats(self) -> bool {
        !self.shows_heartbeats && !self.is_exercise
    }
}

/// What a part of the chart stands for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PartSubject {
    /// The event that the part shows.
    pub event: EventId,
    /// The message of an arrow.
    pub message: Option<PacketName>,
    /// The entry that a label speaks of.
    pub entry: Option<(Index, Term)>,
}

/// The latest messages that fit.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MessageChart {
    /// The drawing.
    pub figure: Figure,
    /// The subject of each part that has a key.
    pub subjects: Vec<(u64, PartSubject)>,
    /// The first event in the chart, if there is more to draw before it.
    pub cut_at: Option<EventId>,
    /// The first and the last event in the chart.
    pub span: Option<(EventId, EventId)>,
    /// The area around each server's name, from the top.
    pub servers: Vec<(ServerId, Rect)>,
}

impl MessageChart {
    /// Draws the end of `trace`, which has the run's latest events.
    #[must_use]
    pub fn new(run: &Run, trace: &VecDeque<Arc<Event>>, options: ChartOptions) -> MessageChart {
        let excerpt = moments::read_excerpt(run, trace, options);
        drawing::draw(&Pager { excerpt: &excerpt, options }.place_page(), &excerpt)
    }

    /// Returns what the part with this key stands for.
    #[must_use]
    pub fn subject(&self, key: u64) -> Option<PartSubject> {
        self.subjects.iter().find(|it| it.0 == key).map(|it| it.1)
    }
}
