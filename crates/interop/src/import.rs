//! Imports the logs of real Raft systems into one data model, and checks them against Raft's properties.
//!
//! **A reader never guesses.** It reports what it skipped and why, and the position of anything that it can't
//! read.
//!
//! This module does no I/O. The pipeline is:
//!
//! 1. [`StreamingLogImporter`] reads the bytes of one file in chunks.
//! 2. [`merge_files`] merges the files into one [`ImportedClusterLog`] per cluster.
//! 3. [`judge`] checks the properties, [`key_events()`] lists the key events, and [`ClusterLogView`]
//!    prepares both for display.

mod causal_order;
pub mod cluster_log;
pub mod diagram;
mod election_causes;
mod goal_search;
mod hash_functions;
pub mod history;
mod input;
mod key_events;
mod leaders_by_term;
mod merge;
mod parsed_file_contents;
mod property_checks;
mod read;
mod rollbacks;
mod server_state_reconstruction;
mod stream_reader;
mod timestamps;
mod tla_value;
pub mod view;

pub use cluster_log::{ImportedClusterLog, ImportedLogFormat, LogFact, LogFactKind, ServerIndex};
pub use goal_search::{LogGoalSearchResult, find_goal};
pub use input::{PREVIEW, preview, text};
pub use key_events::{
    ImportedKeyEvent, first_and_last_key_events, has_server_remarks, key_events, notes, nothing_read,
};
pub use merge::merge_files;
pub use property_checks::{ImportedLogCheckKind, ImportedLogCheckResult, LogPropertyVerdict, judge};
pub use server_state_reconstruction::{ImportedServerState, ServerStateField, final_states};
pub use stream_reader::{ParsedLogFile, StreamingLogImporter, is_supported, unsupported_log_hint};
pub use view::ClusterLogView;

pub use wavetank_base::spelling::printable;
