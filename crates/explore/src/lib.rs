//! Search: is there a run in which this happens, and what is the shortest one?
//!
//! The search runs over a small model ([`Model`]) made of the same [`raft::Node`] as the
//! timed world, without clocks and links: servers, the messages on their way, and what has to be remembered
//! of the past. Its steps are single messages, or *gestures* ([`Grain`]): one timeout, one request with its
//! reply, one command, one crash and restart, one message held or released. What it finds is done again in
//! the timed world, to equal states ([`replay()`]).
//!
//! How it comes to many states a second, from the inside out: what a step does to one server is worked out
//! once and remembered (`space.rs`); equal parts are kept once and known by a number (`pool.rs`), so a state
//! is a short row of numbers; states that differ only in the servers' names are one (`canonical.rs`), as are
//! states that differ only in what can make no difference any more; and the states that were seen are kept
//! in shards, to which several workers add at once (`seen.rs`, `search.rs`).
//!
//! Beside it stand the hunt over random timed runs ([`hunt()`]), shrinking ([`shrink()`]), and experiments ([`measure`]).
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
