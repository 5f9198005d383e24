//! Tools that examine many runs of Raft: search, fuzzing, answer sheets and experiments.
//!
//! - [`search()`] finds a shortest run that reaches a goal. It explores a small model ([`Model`]) that uses
//!   the same [`raft::Node`] as the simulator, without clocks and links. A step is a single message or a
//!   whole RPC ([`Grain`]). [`replay()`] repeats the result in the simulator, to equal states.
//! - [`hunt()`] simulates runs with random faults, and [`shrink()`] minimises a run that fails.
//! - [`sheet`] answers exam questions about a state, such as whether Raft can reach it ([`answer()`]).
//! - [`measure`] runs experiments on failover time, commit time and availability.
//!
//! # Example
//!
//! If a server may vote twice in a term, two leaders can be elected.
//!
//! ```
//! use wavetank_explore::{Grain, Search, search};
//! use wavetank_raft::{Rule, Rules};
//!
//! let goal = "violated(ElectionSafety)".parse().expect("it is a goal");
//! let rules = Rules::without(&[Rule::OneVotePerTerm]);
//! let found = search(&Search { rules, ..Search::new(3, Grain::Gesture, goal) }, |_| true);
//! assert!(found.run.is_some());
//! ```

mod fuzz;
pub mod measure;
mod search;
pub mod sheet;

pub use fuzz::event_counts::Counts;
pub use fuzz::fault_run::{Calmed, ENDING_US, Ending, Judge, Plan, STORM_US, Script, subside, weather};
pub use fuzz::fingerprint::Fingerprint;
pub use fuzz::fuzzer::{Hit, Hunt, Report, hunt};
pub use fuzz::parallel_seeds::for_seeds;
#[doc(hidden)]
pub use fuzz::shrink::shrink_with;
pub use fuzz::shrink::{NotShrunk, Shrunk, shrink};
pub use fuzz::target::Target;
pub use search::bound::{Bound, BoundSet};
pub use search::bound_advice::advice;
pub use search::breadth_first::{Ended, Found, Progress, Search, first_violations, search, states, threads};
pub use search::model::{Bounds, Model};
pub use search::model_server::{Dirty, Local};
pub use search::replay::{ReplayError, at_rest, fresh, replay};
pub use search::safety_history::Past;
pub use search::state_view::View;
pub use search::step::{Ask, Gesture, Grain};
pub use search::together;
pub use sheet::construct::way;
pub use sheet::reachability::{Answer, answer};
pub use sheet::state_goal::{arrive, crashed, extent, goal_of, search_for};

use wavetank_base::{collections, i18n, json, spelling};
use wavetank_explain::{explain, layout};
use wavetank_raft as raft;
use wavetank_sim::{check, kv, sim, timeline};
