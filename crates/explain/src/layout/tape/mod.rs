//! Lays out the visible part of a run's [term history](crate::timeline::Tape), in pixels.

mod axis;
mod picture;

pub use axis::{Measure, Tick, Window};
pub use picture::{Picture, Spot, Stretch, at, cut_off, sides};
