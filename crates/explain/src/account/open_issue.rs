//! Why the running servers of a resting cluster differ in their logs, or lack a committed value.

use super::cluster::Cluster;
use super::requests::find_last_change;
use wavetank_raft::quorum::is_quorum;
use wavetank_raft::{Index, RoleName, ServerId, ServerSet, Term};
use wavetank_sim::ServerSummary;
use wavetank_timeline::Run;

/// An entry's index and term, which identify it (§5.3).
pub type EntryId = (Index, Term);

/// What is left to do in a cluster at rest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OpenIssue {
    /// So many voters have lost their disks that nothing can ever be committed again.
    DeadEnd { wiped: ServerSet },
    /// Nobody repairs the logs, or says what is committed.
    NoLeader,
    /// A leader has an uncommitted entry, and reaches no majority.
    Stranded { leader: ServerId, entry: EntryId, successor: Option<ServerId> },
    /// The leader does not know that this entry is committed, as after a restart: commitIndex is not on disk.
    Unapplied { leader: ServerId, index: Index },
    /// The leader's last entry waits for one of the leader's own term (§5.4.2).
    OldTerm { leader: ServerId, entry: EntryId },
    /// Servers have not applied this committed entry, and the leader cannot reach them.
    CutOff { leader: ServerId, servers: ServerSet, index: Index },
    /// Servers have an entry beyond the end of the leader's log, where no AppendEntries conflicts with it (§5.3).
    Surplus { leader: ServerId, servers: ServerSet, entry: EntryId },
    /// Servers are not in the leader's configuration, so they get no entries.
    Outside { servers: ServerSet },
    /// The leader has no majority until these servers have finished writing to disk.
    Unsaved { leader: ServerId, servers: ServerSet },
    /// Messages or disk writes that would bring servers level are still outstanding.
    Delayed { leader: ServerId, servers: ServerSet },
    /// Servers differ from the leader, and only a guest's code knows why.
    Unexplained { leader: ServerId, servers: ServerSet },
}

fn last_entry(state: &ServerSummary) -> EntryId {
    (state.last_index, state.last_term)
}

/// Returns `None` if the running servers have one log, and have applied all that is committed or that their leader has.
pub fn find_open_issue(cluster: &Cluster, run: &Run) -> Option<OpenIssue> {
    if let Some(dead_end) = find_dead_end(cluster) {
        return Some(dead_end);
    }
    let running = cluster.running();
    let lacking = cluster.select(|it| it.applied < cluster.committed).and(running);
    let reference = cluster.state(cluster.leader().or(running.iter().next())?);
    let differing = cluster.select(|it| last_entry(it) != last_entry(reference)).and(running).or(lacking);

    let Some(leader) = cluster.leader() else {
        return (!differing.is_empty()).then_some(OpenIssue::NoLeader);
    };
    if differing.is_empty() && reference.commit >= reference.last_index {
        return None;
    }
    if let Some(issue) = find_unreachable(cluster, leader, lacking, run) {
        return Some(issue);
    }
    if !run.world().guest_ids().is_empty() {
        return Some(OpenIssue::Unexplained {
            leader,
            servers: differing.minus([leader].into_iter().collect()),
        });
    }
    Some(find_reason(cluster, leader, differing, run))
}

/// Finds that no server can win a majority again, even if all that are down restart.
pub fn find_dead_end(cluster: &Cluster) -> Option<OpenIssue> {
    let wiped = cluster.wiped;
    let left = cluster.select(|_| true).minus(wiped);
    let has_chance = |state: &ServerSummary| {
        let voters = state.configuration.voters;
        // The vote of a wiped server may still be on its way.
        let may_lead = state.role == RoleName::Leader
            || state.role == RoleName::Candidate
                && wiped.iter().any(|id| cluster.state(id).term >= state.term);
        // A leader's change of one voter applies before it is committed (D4.1), which turns a half into a majority.
        let has_half = 2 * voters.and(left).len() >= voters.len();
        !voters.is_empty() && (is_quorum(&state.configuration, left) || may_lead && has_half)
    };
    (!wiped.is_empty() && cluster.select(has_chance).and(left).is_empty())
        .then_some(OpenIssue::DeadEnd { wiped })
}

/// Finds what crashes and cuts explain, whatever code the servers run.
fn find_unreachable(cluster: &Cluster, leader: ServerId, lacking: ServerSet, run: &Run) -> Option<OpenIssue> {
    let stranded = cluster.leaders().into_iter().find(|id| {
        let state = cluster.state(*id);
        !state.paused && state.commit < state.last_index && !cluster.reaches_majority(*id)
    });
    let cut_off = lacking.and(cluster.state(leader).configuration.members()).minus(cluster.reached(leader));
    if stranded != Some(leader) && !cut_off.is_empty() && !lacking.contains(leader) {
        let applied = cut_off.iter().map(|id| cluster.state(id).applied).max()?;
        let index = find_last_change(run, applied, cluster.committed).unwrap_or(cluster.committed);
        return Some(OpenIssue::CutOff { leader, servers: cut_off, index });
    }
    stranded.map(|id| OpenIssue::Stranded {
        leader: id,
        entry: last_entry(cluster.state(id)),
        successor: (id != leader && cluster.state(leader).last_index < cluster.state(id).last_index)
            .then_some(leader),
    })
}

/// Finds what Raft's own rules explain.
fn find_reason(cluster: &Cluster, leader: ServerId, differing: ServerSet, run: &Run) -> OpenIssue {
    let own = cluster.state(leader);
    if own.last_index < cluster.committed {
        // Its successor has committed more, and no longer leads.
        return OpenIssue::NoLeader;
    }
    if own.commit < own.last_index && own.last_term < own.term {
        return match own.commit < cluster.committed {
            true => OpenIssue::Unapplied {
                leader,
                index: find_last_change(run, own.commit, cluster.committed).unwrap_or(cluster.committed),
            },
            false => OpenIssue::OldTerm { leader, entry: last_entry(own) },
        };
    }

    if let Some(servers) = cluster.find_unsaved(leader) {
        return OpenIssue::Unsaved { leader, servers };
    }

    let members = differing.and(own.configuration.members());
    if let Some(id) = members.iter().find(|id| cluster.state(*id).last_index > own.last_index) {
        let entry = last_entry(cluster.state(id));
        return OpenIssue::Surplus {
            leader,
            servers: cluster.select(|it| last_entry(it) == entry).and(members),
            entry,
        };
    }
    if members.is_empty() && own.commit == own.last_index {
        return OpenIssue::Outside { servers: differing };
    }
    OpenIssue::Delayed { leader, servers: members.minus([leader].into_iter().collect()) }
}
