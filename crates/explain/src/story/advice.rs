//! What a learner could do next to take a scene to its end.

use crate::account::{Cluster, OpenIssue, find_dead_end, find_open_issue};
use wavetank_raft::{Rules, ServerId};
use wavetank_timeline::Run;

/// An action that follows from what is open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Advice {
    /// Write on the side of this leader, which has been replaced and does not know it.
    WriteAtOld(ServerId),
    /// Write on the side of this leader, which has a majority.
    WriteAtNew(ServerId),
    /// Send a write.
    Write,
    /// Heal the network.
    Heal,
    /// Restart a crashed server.
    Restart,
}

/// Returns `None` if nothing is open, or if it only takes time.
#[must_use]
pub fn advise(run: &Run) -> Option<Advice> {
    let world = run.world();
    if world.rules() != Rules::ALL_ON {
        return None;
    }
    let cluster = Cluster::of_run(run);
    if find_dead_end(&cluster).is_some() {
        return None;
    }
    if !cluster.running().iter().any(|id| cluster.reaches_majority(id)) {
        let has_crashed = world.servers().iter().any(|server| !server.up && !server.retired);
        return if world.network().any_cut() {
            Some(Advice::Heal)
        } else {
            has_crashed.then_some(Advice::Restart)
        };
    }
    let leader = cluster.leader().filter(|id| cluster.reaches_majority(*id))?;

    let old =
        cluster.leaders().into_iter().find(|id| !cluster.state(*id).paused && !cluster.reaches_majority(*id));
    if let Some(old) = old.filter(|id| cluster.state(*id).commit == cluster.state(*id).last_index) {
        return Some(Advice::WriteAtOld(old));
    }
    match find_open_issue(&cluster, run)? {
        OpenIssue::Stranded { .. } => Some(Advice::WriteAtNew(leader)),
        OpenIssue::CutOff { .. } => world.network().any_cut().then_some(Advice::Heal),
        OpenIssue::Surplus { .. } | OpenIssue::OldTerm { .. } | OpenIssue::Unapplied { .. } => {
            Some(if world.network().any_cut() { Advice::WriteAtNew(leader) } else { Advice::Write })
        }
        OpenIssue::DeadEnd { .. }
        | OpenIssue::NoLeader
        | OpenIssue::Outside { .. }
        | OpenIssue::Unsaved { .. }
        | OpenIssue::Delayed { .. }
        | OpenIssue::Unexplained { .. } => None,
    }
}
