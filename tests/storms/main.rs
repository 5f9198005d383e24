//! Long tests: random faults over many seeds, and exhaustive searches.

#[path = "../common/mod.rs"]
mod common;

mod campaign;
mod campaign_all;
mod claims;
mod explore_plain;
mod seams;
mod second_program;
mod together;
