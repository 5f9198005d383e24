//! The data from which the term history is drawn. Its lanes and marks are borrowed, never copied.

use wavetank_raft::ServerId;
use wavetank_timeline::TermHistory;

/// The notable positions of a run on the axis, and the selected server.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct BranchExtentAndSelection {
    /// The end of the part that has been simulated or replayed.
    pub known: f64,
    /// The end of the recording.
    pub end: f64,
    /// Where the branch left its parent, if it has one.
    pub fork: Option<f64>,
    /// The server that is selected.
    pub selected: Option<ServerId>,
}

/// The position of the current moment, in microseconds or events as the axis counts.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PlayheadPosition {
    /// The position of the playhead.
    pub head: f64,
    /// The positions of the run's end and of its fork.
    pub markers: BranchExtentAndSelection,
}

/// The term history at the current moment.
pub struct TermHistoryView<'a> {
    /// The roles, terms and marks of the whole run.
    pub history: &'a TermHistory,
    pub position: PlayheadPosition,
    /// The current moment, in virtual microseconds.
    pub view_us: f64,
    /// The number of events up to the current moment.
    pub events: u64,
    /// How many events are known in all.
    pub events_known: u64,
    /// Whether the run is playing, rather than paused.
    pub playing: bool,
    /// A number that changes when another run is opened.
    pub generation: u64,
}
