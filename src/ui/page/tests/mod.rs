//! Tests of the whole page without a browser. They open an address in a [`tab::Tab`], act in it, and read the HTML that
//! Yew renders. Layout, focus, input events and the browser's storage are tested in `tests/page`.

mod released_commands;
mod rendered;
mod tab;
pub mod rendered;
pub mod tab;

// group a
mod addresses;
mod cluster_gestures;
mod first_screen;
mod lesson_pictures;
mod members_and_disks;
mod partition_sides;
mod run_views;
mod screen_changes;
mod staging;
mod waiting_messages;

// group b
mod branches;
mod captions;
mod cluster_commands;
mod console;
mod details;
mod drawer;
mod event_feed;
mod help_links;
mod missing_files;
mod questions;
mod run_limits;
mod searches;
mod steps;
mod term_history;
mod typed_states;
mod window_api;

// group c
mod cluster_controls;
mod presented_runs;
pub mod probes;
mod saved_runs;
mod scripts;
mod shared_runs;
mod violations;

// group d
mod challenges;
mod course;
mod course_map;
mod handouts;
mod learner;
mod lesson_steps;
mod manual_links;
mod teachers_lessons;

// group e
mod assumptions;
mod guest_recordings;
mod write_live;
mod write_results;
mod write_screen;
