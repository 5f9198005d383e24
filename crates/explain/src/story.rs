//! Tells a run as a story, with one sentence for each round of messages. The caption, *Step*, the key events and
//! `wavetank run` all read it from a [`Narrator`].
//!
//! **Each change of role, commit, overwrite and client's result belongs to exactly one line, which speaks only of
//! what has happened by its last event** (`tests/randomised/story.rs`).

mod advice;
mod caption;
pub mod chart;
mod client_words;
mod election_words;
mod ending_words;
mod entry_names;
mod moves;
mod narrator;
mod replication_words;
mod shortfall_words;
mod stream;
mod wording;

pub use crate::account::{Aim, Denial, Importance, Round, Subject, find_turning_point, has_deed};
pub use advice::{Advice, advise};
pub use caption::{CaptionScope, caption, marked_caption};
pub use ending_words::tell_dead_end;
pub use moves::MoveStory;
pub use narrator::{Narrator, Outlook};
pub use stream::StoryStream;
pub use wording::StoryLine;

use wavetank_timeline::Run;

/// Tells the story of all events in a run's trace.
#[must_use]
pub fn story(run: &Run) -> Vec<StoryLine> {
    let mut narrator = Narrator::default();
    narrator.follow_from(run, 0);
    narrator.rounds().iter().map(|round| narrator.tell(round, run)).collect()
}
