//! Detects ongoing problems of the cluster, such as a lost majority or a split vote.
//!
//! **If a problem says that something is impossible, it stays so until the next action**
//! (`tests/randomised/sentence_claims/situation_captions.rs`).

use super::cluster::Cluster;
use super::evidence::Evidence;
use std::cmp::Ordering;
use wavetank_raft::quorum::is_quorum;
use wavetank_raft::{Index, RoleName, ServerId, ServerSet, Term};
use wavetank_sim::ServerSummary;

/// An ongoing condition that blocks or endangers the cluster's progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ClusterProgressObstacle {
    /// Too few servers run to elect a leader or to commit.
    TooFewRunning {
        /// The servers that are neither down nor paused.
        running: ServerSet,
    },
    /// A leader reaches no majority, so it cannot commit its last entry.
    StuckWrite {
        /// The leader.
        leader: ServerId,
        /// Its last entry.
        index: Index,
        /// The running servers with which it exchanges messages, itself included.
        reached: ServerSet,
    },
    /// Enough servers run, but none reaches a majority.
    NoMajorityConnected,
    /// A leader of an older term has not heard of the newest one.
    TwoLeaders {
        /// The leader of the older term.
        old: ServerId,
        /// The leader of the newest term.
        new: ServerId,
    },
    /// A leader reaches no majority, so it could not commit a new entry.
    LeaderCutOff {
        /// The leader.
        leader: ServerId,
        /// The running servers with which it exchanges messages, itself included.
        reached: ServerSet,
    },
    /// The user's client waits for a reply from a server that is down.
    ClientWaits {
        /// The server.
        server: ServerId,
    },
    /// No candidate can win this term.
    SplitVote {
        /// The term.
        term: Term,
    },
    /// A candidate reaches no majority. That blocks nobody else, so only the story tells it.
    CannotWin {
        /// The server that keeps starting elections.
        candidate: ServerId,
    },
}

/// Returns all that holds of the cluster, the most important first.
pub fn list_conditions(cluster: &Cluster, evidence: &dyn Evidence) -> Vec<ClusterProgressObstacle> {
    let mut found = Vec::new();
    if let [new, old, ..] = cluster.leaders()[..]
        && cluster.state(old).term < cluster.state(new).term
    {
        found.push(ClusterProgressObstacle::TwoLeaders { old, new });
    }
    if let Some(server) = evidence.awaited_server().filter(|id| !cluster.state(*id).up) {
        found.push(ClusterProgressObstacle::ClientWaits { server });
    }

    if evidence.has_all_rules() {
        if cluster.is_impaired() {
            found.extend(find_no_majority(cluster, evidence));
            let others = cluster.select(|it| matches!(it.role, RoleName::Candidate | RoleName::PreCandidate));
            let contenders = cluster.leaders().into_iter().chain(others.iter());
            found.extend(contenders.filter_map(|id| find_minority(cluster, evidence, id)));
        }
        // Without a candidate the election is over, and its winner may since have left the configuration.
        let candidates = cluster.states().filter(|(_, it)| it.up && it.role == RoleName::Candidate);
        let term = candidates.map(|(_, it)| it.term).filter(|term| cluster.is_split(*term)).max();
        found.extend(term.map(|term| ClusterProgressObstacle::SplitVote { term }));
    }

    wavetank_base::collections::by_key(found, |condition| match condition {
        ClusterProgressObstacle::TooFewRunning { .. } => 0,
        ClusterProgressObstacle::StuckWrite { .. } => 1,
        ClusterProgressObstacle::NoMajorityConnected => 2,
        ClusterProgressObstacle::TwoLeaders { .. } => 3,
        ClusterProgressObstacle::LeaderCutOff { .. } => 4,
        ClusterProgressObstacle::ClientWaits { .. } => 5,
        ClusterProgressObstacle::SplitVote { .. } => 6,
        ClusterProgressObstacle::CannotWin { .. } => 7,
    })
}

/// Finds that no server at all can lead.
fn find_no_majority(cluster: &Cluster, evidence: &dyn Evidence) -> Option<ClusterProgressObstacle> {
    let running = cluster.running();
    let can_lead = running.iter().any(|id| {
        let supporters = evidence.supporters(cluster, id, cluster.state(id).commit.next());
        evidence.may_be_quorum(cluster.reached(id).or(supporters)) || evidence.is_changing(cluster, id)
    });
    if can_lead {
        None
    } else if evidence.may_be_quorum(running) {
        Some(ClusterProgressObstacle::NoMajorityConnected)
    } else {
        Some(ClusterProgressObstacle::TooFewRunning { running })
    }
}

/// Finds that a leader or candidate reaches no majority.
fn find_minority(
    cluster: &Cluster,
    evidence: &dyn Evidence,
    id: ServerId,
) -> Option<ClusterProgressObstacle> {
    let state = cluster.state(id);
    let reached = cluster.reached(id);
    if !reached.contains(id) || is_quorum(&state.configuration, reached) || evidence.is_changing(cluster, id)
    {
        return None;
    }

    let is_short =
        |index| !is_quorum(&state.configuration, reached.or(evidence.supporters(cluster, id, index)));
    if !is_short(state.last_index.next()) {
        return None;
    }
    if state.role != RoleName::Leader {
        return Some(ClusterProgressObstacle::CannotWin { candidate: id });
    }
    Some(match evidence.last_write(id).filter(|index| *index > state.commit && is_short(*index)) {
        Some(index) => ClusterProgressObstacle::StuckWrite { leader: id, index, reached },
        None => ClusterProgressObstacle::LeaderCutOff { leader: id, reached },
    })
}

impl Cluster {
    pub(super) fn is_split(&self, term: Term) -> bool {
        let states: Vec<_> = self.states().map(|(id, state)| (id, *state)).collect();
        // Unlike a cut, a new loss rate spares the requests in flight, which may still win votes.
        is_split(&states, term, &|one, other| !self.is_cut(one, other) && !self.is_cut(other, one))
            && is_split(&states, term, &|one, other| self.is_open(one, other) && self.is_open(other, one))
    }
}

/// Whether the vote of a term is split (§5.2): no candidate has a majority, or can get one from the running servers
/// that it is linked to.
pub fn is_split(
    servers: &[(ServerId, ServerSummary)],
    term: Term,
    are_linked: &dyn Fn(ServerId, ServerId) -> bool,
) -> bool {
    let in_term = servers.iter().map(|(_, state)| state).filter(|state| state.term == term);
    if in_term.clone().any(|state| state.leader.is_some()) {
        return false;
    }

    let mut is_contested = false;
    // Every server that has a vote counts as a candidate, since a winner may have crashed.
    for (candidate, configuration) in in_term.filter_map(|it| Some((it.voted_for?, &it.configuration))) {
        let linked = servers.iter().filter(|(id, voter)| voter.up && are_linked(candidate, *id));
        let linked: ServerSet = linked.map(|(id, _)| *id).collect();
        let voters = servers.iter().filter(|(id, voter)| match (voter.term.cmp(&term), voter.voted_for) {
            (Ordering::Equal, Some(choice)) => choice == candidate,
            (Ordering::Less | Ordering::Equal, _) => linked.contains(*id),
            // A server in a later term no longer shows how it voted in this one.
            (Ordering::Greater, _) => true,
        });
        if is_quorum(configuration, voters.map(|(id, _)| *id).collect()) {
            return false;
        }
        // Without a majority in reach, the election fails for another reason.
        is_contested |= is_quorum(configuration, linked);
    }
    is_contested
}
