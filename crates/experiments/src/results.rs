//! Collects and compares the values that trials have measured.

pub mod comparison;
pub mod distribution;
pub mod result_assertions;
pub mod result_focus;
pub mod sweep_results;
pub mod trial_runner_and_results;
