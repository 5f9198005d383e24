//! Lessons with their authoring, progress and grading, and the demonstrations of why each rule is needed.
//!
//! **A lesson is checked by playing it in the simulator.** Lessons and recordings are files, and never part of the
//! engine. `lesson/format.rs` decides how each format is read and played.

pub mod broken_rules;
pub mod custom_lesson_ids;
pub mod edits;
pub mod examples;
pub mod fault_presets;
pub mod figure2;
pub mod game;
mod goal_proposals;
pub mod grade;
pub mod hand_in;
pub mod lesson;
mod lesson_error;
pub mod lesson_recorder;
pub mod markdown;
pub mod page_address;
pub mod progress;
pub mod released_lessons;
pub mod rule_pairs_report;
pub mod run_report;
pub mod stored_progress;
pub mod url_query;
pub mod what_if;
