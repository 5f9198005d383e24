//! Tests a Raft server that somebody else wrote, in any language, and names the line of Figure 2 that it breaks.
//!
//! The server under test is a *guest*: a program that speaks `docs/protocol.md`. A host connects it to a
//! simulated cluster, and the *judge* checks each of its steps against Figure 2. There are three kinds of
//! tests: step tests, timed scenarios and random fault runs.
//!
//! This crate serves the command line and the page. Its interface is not stable.

mod codec;
mod connection;
mod failure_report;
mod fault_runs;
mod fault_script;
mod field_naming;
#[cfg(not(target_arch = "wasm32"))]
pub mod go_lab;
mod guest_host;
mod judge;
mod language;
mod line_trace;
pub mod live_run;
mod liveness;
mod own_fields;
pub mod page_jobs;
mod print_samples;
mod printed_output;
mod process;
mod program_pool;
mod protocol_host;
mod protocol_steps;
mod replay_probe;
mod scenarios;
mod server_state;
mod server_step_record;
mod situation_coverage;
mod stage_outcome;
mod stages_and_checks;
mod stderr_capture;
mod step_replay;
mod step_tests;
mod suite;
mod test_cluster_run;
mod time_scale;
mod timeout_probe;
mod transcript;
mod transcript_step;
mod transcript_text;
mod unsupported_timeout;
mod used_names;
mod verdict_text;

pub use failure_report::{FindingDescription, FindingListener, GuestTestFailure};
pub use fault_runs::FAULTS_DURATION_US;
pub use field_naming::FieldNaming;
pub use language::{LANGUAGES, ProgrammingLanguage};
pub use line_trace::{LineFact, MarkedLine};
pub use process::{GuestLaunchConfig, GuestLineTransport, GuestProcess};
pub use stage_outcome::StageOutcome;
pub use stages_and_checks::{CourseStage, FindingSeverity};
pub use step_replay::{ShownStep, StepLines};
pub use suite::{GuestTestKind, GuestTestSuite, TestProgressCallback};

use wavetank_base::i18n;
use wavetank_explain::explain;
use wavetank_explore as explore;
use wavetank_raft as raft;
use wavetank_sim::{check, kv, sim, timeline};

/// The names and contents of the files that `wavetank new python` writes: the starter code and the support
/// library.
pub const PYTHON: [(&str, &str); 2] =
    [("server.py", include_str!("../kits/server.py")), ("wavetank.py", include_str!("../kits/wavetank.py"))];

/// The names and contents of the files that `wavetank new javascript` writes.
pub const JAVASCRIPT: [(&str, &str); 2] = [
    ("server.mjs", include_str!("../kits/server.mjs")),
    ("wavetank.mjs", include_str!("../kits/wavetank.mjs")),
];
