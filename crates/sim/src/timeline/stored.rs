//! The forms in which runs are stored. Reading one gives today's model, so no other code asks which release wrote it.

mod caption;
mod guest_steps;
mod recording;

pub(super) use caption::StoredCaption;
pub use recording::FORMAT;
pub(super) use recording::{FORMAT_WITH_GUESTS, StoredRecording, StoredStart, find_refused_branch};
