//! What of a [`Tape`](crate::timeline::Tape) is seen in a window, in pixels.

mod axis;
mod picture;

pub use axis::{Measure, Tick, Window};
pub use picture::{Picture, Spot, Stretch, at, cut_off, sides};
