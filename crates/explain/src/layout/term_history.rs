//! Lays out the visible part of a run's [term history](wavetank_timeline::TermHistory), in pixels.

mod axis;
mod segments_and_marks;

pub use axis::{AxisTick, TermHistoryAxisUnit, VisibleAxisRange};
pub use segments_and_marks::{
    PositionedEventMarker, TermHistoryLayout, TermHistorySegment, at, cut_off, sides,
};
