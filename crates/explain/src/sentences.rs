//! Describes a run in natural language: a sentence for each event, the values that each guard compared, and
//! the reasons for votes and commits.
//!
//! Each sentence comes with the facts that it states, as data ([`SentenceClaim`]). `tests/randomised/sentence_claims.rs` checks
//! them against the run.
//!
//! **Text never influences a run.** It is generated from events on demand, and no digest, recording or check
//! depends on it.

mod action_and_message_phrases;
mod caption_text;
mod cluster_problem_detection;
mod election_forecast;
mod election_groups;
mod event_category;
mod event_filter;
mod events;
mod formatting;
mod guards;
pub mod majority_overlap;
mod past_log_entries;
mod replay_warning;
mod role_changes;
mod rule_clauses;
mod run_differences;
mod sentence;
mod sentence_builder;
mod sentence_claims;
mod split_vote;
mod trace_context;
mod vote_and_commit_reasons;
mod vote_and_replica_counts;

pub use crate::account::ClusterProgressObstacle;
pub use action_and_message_phrases::{action_message, option_value, phrase};
pub use caption_text::{CaptionText, end_sentence};
pub use cluster_problem_detection::{can_reach, find_lost_majority, reached, situation};
pub(crate) use cluster_problem_detection::{describe_needed_quorum, find_slow_disk};
pub use election_forecast::{ElectionForecast, VoteForecast, forecast_election, would_vote};
pub use election_groups::{KeyEventGroup, election_of, fold_elections};
pub use event_category::EventCategory;
pub use event_filter::EventFilter;
pub use events::actions::describe_workload;
pub(crate) use events::disk::is_slow;
pub use formatting::{duration, format_command, list, members, rules_off, span};
pub(crate) use formatting::{format_entry_range, format_kv_output, list_sentences};
pub use guards::{decided_by, decides, describe_guard, reason};
pub use past_log_entries::op_of;
pub(crate) use past_log_entries::{command_before, written_entry};
pub use replay_warning::describe_replay_status;
pub use run_differences::difference;
pub(crate) use sentence::describe_crashed_sender;
pub use sentence::{EventSentence, SentenceReferences, sentence};
pub(crate) use sentence_builder::join_sentences;
pub use sentence_claims::{DiskWriteKind, LogEntriesChange, RoleChangeCause, SentenceClaim};
pub use split_vote::split_term;
pub use trace_context::EventDescriptionContext;
pub(crate) use vote_and_commit_reasons::all_absent;
pub use vote_and_commit_reasons::{VoteExplanation, absent, who_believes, why_not_committed, why_vote};
pub(crate) use vote_and_replica_counts::{count_replicas, count_votes, delivered_message, describe_share};
