//! The forms in which runs are stored. Reading one gives today's model, so no other code asks which release wrote it.

mod caption;
mod guest_steps;
mod recording;

pub(super) use recording::find_refused_branch;
