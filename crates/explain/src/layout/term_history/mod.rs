//! Lays out the visible part of a run's [term history](crate::timeline::TermHistory), in pixels.

mod axis;
mod picture;

pub use axis::{AxisTick, AxisUnit, VisibleRange};
pub use picture::{PlacedMark, StateSegment, TermHistoryPicture, at, cut_off, sides};

#[doc(hidden)]
pub use crate::compat::layout_term_history::*;
