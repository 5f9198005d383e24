//! Reports how a test or a stage ended.

mod deciding_step;
pub mod failure_report;
pub mod print_samples;
pub mod situation_coverage;
pub mod stage_outcome;
pub mod transcript;
