//! Tests a Raft server that somebody else wrote, in any language, and names the line of Figure 2 that it breaks.
//!
//! The server under test is a *guest*: a program that speaks `docs/protocol.md`. A host connects it to a
//! simulated cluster, and the *judge* checks each of its steps against Figure 2. There are three kinds of
//! tests: step tests, timed scenarios and random fault runs.
//!
//! This crate serves the command line and the page. Its interface is not stable.

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod cluster;
#[cfg(not(target_arch = "wasm32"))]
pub mod go_lab;
mod judge;
mod language;
pub mod live_run;
pub mod page_jobs;
mod program;
mod protocol;
mod replay;
mod report;
mod stage_tests;
mod stages_and_checks;
mod suite;
mod timing;
mod transcript_step;
mod transcript_text;
mod verdict_text;

pub use language::{LANGUAGES, ProgrammingLanguage};
pub use program::process::{GuestLaunchConfig, GuestLineTransport, GuestProcess};
pub use protocol::field_naming::FieldNaming;
pub use replay::line_trace::{LineFact, MarkedLine};
pub use replay::step_replay::{ShownStep, StepLines};
pub use report::failure_report::{FindingDescription, FindingListener, GuestTestFailure};
pub use report::stage_outcome::StageOutcome;
pub use stage_tests::fault_runs::FAULTS_DURATION_US;
pub use stages_and_checks::{CourseStage, FindingSeverity};
pub use suite::{GuestTestKind, GuestTestSuite, TestProgressCallback};

/// The names and contents of the files that `wavetank new python` writes: the starter code and the support
/// library.
pub const PYTHON: [(&str, &str); 2] =
    [("server.py", include_str!("../kits/server.py")), ("wavetank.py", include_str!("../kits/wavetank.py"))];

/// The names and contents of the files that `wavetank new javascript` writes.
pub const JAVASCRIPT: [(&str, &str); 2] = [
    ("server.mjs", include_str!("../kits/server.mjs")),
    ("wavetank.mjs", include_str!("../kits/wavetank.mjs")),
];
