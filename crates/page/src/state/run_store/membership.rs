//! Chooses the cluster configuration to display, and finds each server's membership status in it.

use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::Configuration;
use wavetank_sim::{Server, World};

/// A server's status in a cluster configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MembershipStatus {
    Voter,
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

/// Returns the configurations of the running members of `displayed`. Each uses the latest in its own log (§6).
fn list_in_use<'a>(world: &'a World, displayed: &Configuration) -> impl Iterator<Item = &'a Configuration> {
    let members = displayed.members();
    let running =
        world.servers().iter().filter(move |server| server.up && members.contains(server.node.id()));
    running.map(|server| server.node.configuration())
}

/// Whether the members disagree about the configuration, or it is joint.
pub fn is_changing(world: &World, displayed: &Configuration) -> bool {
    displayed.is_joint() || list_in_use(world, displayed).any(|own| own != displayed)
}

/// A server is outside only if no member counts its vote.
pub fn membership_status(world: &World, displayed: &Configuration, server: &Server) -> MembershipStatus {
    let id = server.node.id();
    if server.retired {
        MembershipStatus::Retired
    } else if displayed.all_voters().contains(id) {
        MembershipStatus::Voter
    } else if displayed.learners.contains(id) {
        MembershipStatus::Learner
    } else if list_in_use(world, displayed).any(|own| own.all_voters().contains(id)) {
        MembershipStatus::Voter
    } else {
        MembershipStatus::Outside
    }
}

impl MembershipStatus {
    /// Returns the status as a label. `None` for an ordinary voter or a retired server.
    pub fn label(self) -> Option<LocalizedText> {
        let place = match self {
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
