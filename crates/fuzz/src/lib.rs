//! Fuzzing: timed runs with random faults, one for each seed, and shrinking of the runs that fail.

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod event_counts;
mod fault_run;
mod fuzzer;
mod parallel_seeds;
pub mod rule_needs;
mod shrink;
mod target_monitor;
mod violation_fingerprint;

pub use event_counts::EventCounts;
pub use fault_run::{
    ENDING_US, FAULT_DURATION_US, FaultRunObserver, FaultScript, FuzzFeatureSet, HealedServers, HealingMode,
    heal_and_settle, inject_faults,
};
pub use fuzzer::{FuzzConfig, FuzzExampleRun, FuzzReport, fuzz_seeds};
pub use parallel_seeds::for_seeds;
pub use shrink::{ShrinkError, ShrinkResult, shrink, shrink_with};
pub use target_monitor::SoughtViolationOrGoal;
pub use violation_fingerprint::ViolationFingerprint;
