//! Tools that examine many runs of Raft: search, fuzzing, answer sheets and experiments.
//!
//! - [`search()`] finds a shortest run that reaches a goal. It explores a small model ([`ModelState`]) that uses
//!   the same [`raft::Node`] as the simulator, without clocks and links. A step is a single message or a
//!   whole RPC ([`SearchStepGranularity`]). [`replay()`] repeats the result in the simulator, to equal states.
//! - [`fuzz_seeds()`] simulates runs with random faults, and [`shrink()`] minimises a run that fails.
//! - [`sheet`] answers exam questions about a state, such as whether Raft can reach it ([`check_reachability()`]).
//! - [`measure`] runs experiments on failover time, commit time and availability.
//!
//! # Example
//!
//! If a server may vote twice in a term, two leaders can be elected.
//!
//! ```
//! use wavetank_explore::{SearchStepGranularity, SearchConfig, search};
//! use wavetank_raft::{Rule, Rules};
//!
//! let goal = "violated(ElectionSafety)".parse().expect("it is a goal");
//! let rules = Rules::without(&[Rule::OneVotePerTerm]);
//! let found = search(&SearchConfig { rules, ..SearchConfig::new(3, SearchStepGranularity::Gesture, goal) }, |_| true);
//! assert!(found.run.is_some());
//! ```

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod fuzz;
pub mod measure;
pub mod rule_needs;
mod search;
pub mod sheet;

pub use fuzz::event_counts::EventCounts;
pub use fuzz::fault_run::{
    ENDING_US, FAULT_DURATION_US, FaultRunObserver, FaultScript, FuzzFeatureSet, HealedServers, HealingMode,
    heal_and_settle, inject_faults,
};
pub use fuzz::fuzzer::{FuzzConfig, FuzzExampleRun, FuzzReport, fuzz_seeds};
pub use fuzz::parallel_seeds::for_seeds;
pub use fuzz::shrink::{ShrinkError, ShrinkResult, shrink, shrink_with};
pub use fuzz::target_monitor::SoughtViolationOrGoal;
pub use fuzz::violation_fingerprint::ViolationFingerprint;
pub use search::bound_advice::suggest_bounds;
pub use search::bound_kinds::{BoundSet, SearchBoundKind};
pub use search::breadth_first::{
    SearchConfig, SearchProgress, SearchResult, SearchStopReason, first_violations, search, states, threads,
};
pub use search::goal_evaluation::ModelStateView;
pub use search::model::{ModelState, SearchBounds};
pub use search::model_server::{ModelServer, UnsyncedDisk};
pub use search::replay::{SearchStepReplayError, bring_to_rest, new_manual_run, replay};
pub use search::rule_pair_interactions;
pub use search::safety_history::SafetyHistory;
pub use search::step::{RpcToSend, SearchStep, SearchStepGranularity};
pub use sheet::reachability::{ReachabilityAnswer, check_reachability};
pub use sheet::run_as_text::replay_as_text;
pub use sheet::run_to_state::construct_run;
pub use sheet::state_as_search_goal::{crashed, extent, goal_of, replay_to_state, search_for};

use wavetank_base::{collections, i18n, json, spelling};
use wavetank_explain::{explain, layout};
use wavetank_raft as raft;
use wavetank_sim::{check, kv, sim, timeline};
