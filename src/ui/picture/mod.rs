//! The visualisations of a run: the cluster, the logs, the clients' requests, the term history and the
//! space-time diagram.

mod actions;
pub mod cluster;
pub mod diagram;
mod division;
pub mod figure;
pub mod geometry;
pub mod lanes;
pub mod layers;
pub mod logs;
mod majority;
pub mod stage;
pub mod tape;
mod text;
pub mod time_bar;

use crate::i18n::{Said, say};
use crate::raft::RoleName;

/// Returns a role's selector in the message catalogue.
pub fn role_key(role: RoleName) -> &'static str {
    match role {
        RoleName::Follower => "follower",
        RoleName::Candidate => "candidate",
        RoleName::PreCandidate => "preCandidate",
        RoleName::Leader => "leader",
    }
}

/// Joins clauses with the current language's separator.
pub fn in_a_row(first: String, others: impl IntoIterator<Item = Said>) -> String {
    others.into_iter().fold(first, |some, next| say!("clause-next", some, next).to_string())
}
