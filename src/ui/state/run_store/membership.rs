//! Chooses the cluster configuration to display, and finds each server's membership status in it.

use crate::i18n::{LocalizedText, say};
use crate::raft::Configuration;
use crate::sim::{Server, World};

/// A server's status in a cluster configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MembershipStatus {
    Voter,
    /// Votes only in the old configuration of a joint consensus.
    Old,
    /// Votes only in the new configuration of a joint consensus.
    New,
    /// Votes in both configurations of a joint consensus.
    Both,
    /// Receives the log, but does not vote.
    Learner,
    /// Not a member.
    Outside,
    /// Has lost its disk, and never returns under this id.
    Retired,
}

/// Returns the configuration of the latest leader, or else of the running server with the most up-to-date
/// log. Servers that are waiting to be added have none, and rank last.
pub fn displayed_configuration(world: &World) -> Configuration {
    let rank = |server: &&Server| {
        let node = &server.node;
        let leads = (server.up && node.is_leader()).then(|| node.term());
        let knows = !node.configuration().members().is_empty();
        (leads, knows, server.up, node.log().last_term(), node.log().last_index())
    };
    world.servers().iter().max_by_key(rank).map(|server| *server.node.configuration()).unwrap_or_default()
}

pub fn membership_status(configuration: &Configuration, server: &Server) -> MembershipStatus {
    let id = server.node.id();
    match (configuration.outgoing.contains(id), configuration.voters.contains(id)) {
        _ if server.retired => MembershipStatus::Retired,
        (true, true) => MembershipStatus::Both,
        (true, false) => MembershipStatus::Old,
        (_, true) if configuration.is_joint() => MembershipStatus::New,
        (_, true) => MembershipStatus::Voter,
        _ if configuration.learners.contains(id) => MembershipStatus::Learner,
        _ => MembershipStatus::Outside,
    }
}

impl MembershipStatus {
    /// Returns the status as a label. `None` for an ordinary voter or a retired server.
    pub fn label(self) -> Option<LocalizedText> {
        let place = match self {
            MembershipStatus::Old => "old",
            MembershipStatus::New => "new",
            MembershipStatus::Both => "both",
            MembershipStatus::Learner => "learner",
            MembershipStatus::Outside => "outside",
            // A retired server's role label already says so.
            MembershipStatus::Voter | MembershipStatus::Retired => return None,
        };
        Some(say!("stage-place", place))
    }
}

/// Describes the two majorities that a joint configuration needs. `None` if it is not joint.
pub fn joint_sentence(configuration: &Configuration) -> Option<String> {
    let old = configuration.outgoing;
    let new = configuration.voters;
    configuration.is_joint().then(|| say!("stage-joint", old, new).into())
}
