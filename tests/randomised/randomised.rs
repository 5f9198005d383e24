//! Long tests: random faults over many seeds, and exhaustive searches.

#[path = "../common/mod.rs"]
mod common;

mod answer_sheet;
mod campaign_basic_raft;
mod client_charts;
mod faults_with_extensions;
mod feature_pairs;
mod fuzzer;
mod healing;
mod log_reachability;
mod message_charts;
mod naive_search;
mod reference_search;
mod rule_needs;
mod rule_pairs;
mod search;
mod sentence_claims;
mod shrink;
mod story;
mod term_history;
mod typed_votes;
mod unreachable_states;
