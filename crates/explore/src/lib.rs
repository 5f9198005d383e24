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

mod advice;
mod answer;
mod bound;
mod canonical;
mod decide;
mod fault_run;
mod fingerprint;
mod gesture;
mod hunt;
mod local;
pub mod measure;
mod model;
mod moves;
mod names;
mod past;
mod pool;
mod replay;
mod route;
mod search;
mod seeds;
mod seen;
pub mod sheet;
mod shrink;
mod space;
mod step;
mod steps;
mod summaries;
mod tally;
mod target;
pub mod together;
mod view;
mod way;

pub use advice::advice;
pub use answer::{Answer, answer};
pub use bound::{Bound, BoundSet};
pub use fault_run::{Calmed, ENDING_US, Ending, Judge, Plan, STORM_US, Script, subside, weather};
pub use fingerprint::Fingerprint;
pub use gesture::{Ask, Gesture, Grain};
pub use hunt::{Hit, Hunt, Report, hunt};
pub use local::{Dirty, Local};
pub use model::{Bounds, Model};
pub use past::Past;
pub use replay::{ReplayError, at_rest, fresh, replay};
pub use route::{arrive, crashed, extent, goal_of, search_for};
pub use search::{Ended, Found, Progress, Search, first_violations, search, states, threads};
pub use seeds::for_seeds;
#[doc(hidden)]
pub use shrink::shrink_with;
pub use shrink::{NotShrunk, Shrunk, shrink};
pub use tally::Counts;
pub use target::Target;
pub use view::View;
pub use way::way;

use wavetank_base::{collections, i18n, json, spelling};
use wavetank_explain::{explain, layout};
use wavetank_raft as raft;
use wavetank_sim::{check, kv, sim, timeline};
