//! The sentences for each kind of event. [`sentence()`](super::sentence()) chooses among these modules.

pub mod actions;
pub mod append_entries;
pub mod client;
pub mod commit;
pub mod disk;
pub mod guest_steps;
pub mod side_effect_sentences;
pub mod snapshots;
pub mod term_comparison_sentences;
pub mod timers;
pub mod votes;
