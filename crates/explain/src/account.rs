//! What happened in a run, as data: who did what, why, and what came of it. It builds no text, so it can pass
//! thousands of events in a frame.
//!
//! **Only this layer decides which events matter.** A [`Deed`] is what one event does. An [`Account`] gathers deeds
//! into [`Round`]s, adds the conditions that last, and closes each scene.

mod cluster;
mod conditions;
mod deed;
mod evidence;
mod hindrance;
mod importance;
mod moves;
mod open_issue;
mod reasons;
mod requests;
mod round;
mod rounds;
mod scene;
mod selection;
mod shortfall;
mod soundness;
mod total_loss;

pub use cluster::Cluster;
pub use conditions::{ClusterProgressObstacle, is_split, list_conditions};
pub use deed::{Ballot, Deed, Prompt, Replication, Span, has_deed};
pub use hindrance::{Hindrance, find_hindrance};
pub use importance::{Importance, find_turning_point};
pub use moves::{find_move_point, list_move_rounds};
pub use open_issue::{EntryId, OpenIssue, find_dead_end, find_open_issue};
pub use reasons::{Denial, Silence, TimeoutCause, find_silence};
pub(crate) use round::Topic;
pub use round::{Round, Subject};
pub use rounds::Account;
pub use scene::{Ending, Outcome};
pub use shortfall::{Absence, Aim, Holdup, Shortfall, has_forgotten};
pub use soundness::voids_guarantees;
pub use total_loss::loses_all;
