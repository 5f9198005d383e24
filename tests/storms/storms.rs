//! Long tests: random faults over many seeds, and exhaustive searches.

#[path = "../common/mod.rs"]
mod common;

mod campaign;
mod campaign_all;
mod decide_logs;
mod feature_pairs;
mod fuzzer;
mod healing;
mod naive_search;
mod reach;
mod reference_search;
mod rule_pairs;
mod search;
mod sentence_claims;
mod sheet;
mod shrink;
mod term_history;
