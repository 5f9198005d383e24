//! Words for what a move has left undone.

use super::entry_names::EntryNames;
use crate::account::{Absence, Cluster, Holdup, Shortfall};
use crate::sentences::{describe_needed_quorum, describe_share};
use crate::why_questions::{LogEntryRef, RunQuestion, ServerWhyQuestion};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::quorum::is_quorum;
use wavetank_raft::{Payload, RoleName};

pub(super) fn describe(shortfall: Shortfall, cluster: &Cluster, names: EntryNames) -> Vec<LocalizedText> {
    match shortfall {
        Shortfall::Absent { sender, servers, why } => {
            vec![say!("story-takes-no-part", why = name_absence(why), count = servers.len(), servers, sender)]
        }
        Shortfall::NotElected { candidate, votes: None } => vec![say!("story-no-candidate", candidate)],
        Shortfall::NotElected { candidate, votes: Some(votes) } => {
            let state = cluster.state(candidate);
            let pre = state.role == RoleName::PreCandidate;
            let share = describe_share(&state.configuration, votes);
            // The first election of a cluster may need every vote.
            let is_short = !is_quorum(&state.configuration, votes);
            let needs = is_short.then(|| describe_needed_quorum(&state.configuration));
            [say!("story-not-elected", candidate, pre, share)].into_iter().chain(needs).collect()
        }
        Shortfall::NothingNew { leader, servers } => {
            vec![say!("story-nothing-new", leader, count = servers.len(), servers)]
        }
        Shortfall::Uncommitted { leader, entry: id @ (index, term), why } => {
            let state = cluster.state(leader);
            let own = names.run.world().server(leader).and_then(|server| server.node.log().get(index));
            let special =
                own.filter(|it| !matches!(it.payload, Payload::Command(_))).and_then(|it| names.name(it));
            let entry = special.unwrap_or_else(|| names.uncommitted(id, cluster));
            let (why, servers, detail) = match why {
                Holdup::Unknown => {
                    let remedy =
                        (term < state.term).then(|| say!("story-needs-commit", leader, forgot = false));
                    return [say!("story-unapplied", leader, entry, forgot = false)]
                        .into_iter()
                        .chain(remedy)
                        .collect();
                }
                Holdup::Minority(servers) => {
                    let is_joint = state.configuration.is_joint();
                    ("minority", servers, is_joint.then(|| describe_needed_quorum(&state.configuration)))
                }
                Holdup::OldTerm(servers) => {
                    ("old-term", servers, Some(say!("story-counts-own-term", leader, term = state.term)))
                }
                Holdup::Unacknowledged(servers) => ("unacknowledged", servers, None),
            };
            let share = describe_share(&state.configuration, servers);
            [say!("story-uncommitted", why, leader, entry, share, term)].into_iter().chain(detail).collect()
        }
        Shortfall::Tail { leader, server, entry } => {
            vec![say!("story-keeps-tail", server, entry = names.uncommitted(entry, cluster), leader)]
        }
        Shortfall::Forgotten { leader, server } => {
            vec![say!("story-cannot-repair", leader, server), say!("story-never-resends")]
        }
        Shortfall::Unaware { leader, servers } => vec![say!("story-unaware", servers, leader)],
    }
}

fn name_absence(absence: Absence) -> &'static str {
    match absence {
        Absence::Wiped => "wiped",
        Absence::Down => "down",
        Absence::Paused => "paused",
        Absence::Cut => "cut",
        Absence::ReplyCut => "reply-cut",
        Absence::NoVoter => "no-voter",
        Absence::NoMember => "no-member",
        Absence::NotAsked => "not-asked",
    }
}

/// Returns the question that explains a shortfall.
pub(super) fn ask_about(shortfall: Shortfall, cluster: &Cluster) -> RunQuestion {
    let committed = |index, log| RunQuestion::Committed(LogEntryRef { index, log: Some(log) });
    match shortfall {
        Shortfall::Absent { sender: server, .. }
        | Shortfall::NotElected { candidate: server, .. }
        | Shortfall::NothingNew { leader: server, .. } => {
            RunQuestion::Server(ServerWhyQuestion::LEADS, server)
        }
        Shortfall::Uncommitted { leader: server, entry: (index, _), .. }
        | Shortfall::Tail { server, entry: (index, _), .. } => committed(index, server),
        Shortfall::Forgotten { server, .. } => RunQuestion::Server(ServerWhyQuestion::REJECTED, server),
        Shortfall::Unaware { leader, .. } => committed(cluster.state(leader).commit, leader),
    }
}
