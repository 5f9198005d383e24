//! What the tape shows: plain values, and lanes and marks that are borrowed, never copied.

use crate::raft::ServerId;
use crate::timeline::Tape;

/// What is shown in addition to the tape itself.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Places {
    /// Up to where the run is known.
    pub known: f64,
    /// Up to where its recording goes.
    pub end: f64,
    /// Where the branch left its parent, if it has one.
    pub fork: Option<f64>,
    /// The server that is selected.
    pub selected: Option<ServerId>,
}

/// Where the run is, in places of a measure.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Position {
    /// The moment.
    pub head: f64,
    /// Up to where the run is known, and where its recording ends.
    pub places: Places,
}

/// The tape at a moment.
pub struct TapeView<'a> {
    /// Its lanes and marks.
    pub tape: &'a Tape,
    /// Where the moment is on it.
    pub position: Position,
    /// The moment, in virtual microseconds.
    pub view_us: f64,
    /// How many events there have been up to the moment.
    pub events: u64,
    /// How many events are known in all.
    pub events_known: u64,
    /// Whether time passes.
    pub playing: bool,
    /// Tells one run from the next.
    pub generation: u64,
}
