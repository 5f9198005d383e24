//! Exhaustive search for a shortest run that reaches a goal.
//!
//! `breadth_first.rs` drives the search over the model of `model.rs`. Four things make it fast:
//!
//! - Equal servers, messages and histories are stored once (`intern_pool.rs`), so a state is a short row of ids.
//! - The effect of a step on a server is computed once and cached (`state_space.rs`).
//! - States count as one if they differ only in the servers' ids (`symmetry.rs`), or in data that can no longer
//!   matter.
//! - Visited states are kept in shards, which workers fill in parallel (`visited_states.rs`).
//!
//! [`search()`] explores a small model ([`ModelState`]) that uses the same [`wavetank_raft::Node`] as the simulator, without
//! clocks and links. A step is a single message or a whole RPC ([`SearchStepGranularity`]). [`replay()`] repeats the result
//! in the simulator, to equal states. [`exam_questions`] answers exam questions about a state, such as whether Raft can reach it.
//!
//! If a server may vote twice in a term, two leaders can be elected.
//!
//! ```
//! use wavetank_search::{SearchStepGranularity, SearchConfig, search};
//! use wavetank_raft::{Rule, Rules};
//!
//! let goal = "violated(ElectionSafety)".parse().expect("it is a goal");
//! let rules = Rules::without(&[Rule::OneVotePerTerm]);
//! let found = search(&SearchConfig { rules, ..SearchConfig::new(3, SearchStepGranularity::Gesture, goal) }, |_| true);
//! assert!(found.run.is_some());
//! ```

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod bound_advice;
mod bound_kinds;
mod breadth_first;
mod compact_step;
mod enabled_steps;
pub mod exam_questions;
mod goal_evaluation;
mod intern_pool;
mod interned_value_summaries;
mod model;
mod model_server;
mod permutations;
mod replay;
pub mod rule_pair_interactions;
mod safety_history;
mod state_space;
mod step;
mod symmetry;
mod visited_states;

pub use bound_advice::suggest_bounds;
pub use bound_kinds::{BoundSet, SearchBoundKind};
pub use breadth_first::{
    SearchConfig, SearchProgress, SearchResult, SearchStopReason, first_violations, search, states, threads,
};
pub use exam_questions::reachability::{ReachabilityAnswer, check_reachability};
pub use exam_questions::run_as_text::replay_as_text;
pub use exam_questions::run_to_state::construct_run;
pub use exam_questions::state_as_search_goal::{crashed, extent, goal_of, replay_to_state, search_for};
pub use goal_evaluation::ModelStateView;
pub use model::{ModelState, SearchBounds};
pub use model_server::{ModelServer, UnsyncedDisk};
pub use replay::{SearchStepReplayError, bring_to_rest, new_manual_run, replay};
pub use safety_history::SafetyHistory;
pub use step::{RpcToSend, SearchStep, SearchStepGranularity};
