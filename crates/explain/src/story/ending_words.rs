//! Words that close a scene: what it has achieved, what is still open, and what would resolve that.

use super::client_words::describe_answer;
use super::entry_names::EntryNames;
use crate::account::{Cluster, Ending, Hindrance, OpenIssue, Outcome, find_dead_end};
use crate::sentences::{describe_share, members};
use crate::why_questions::{LogEntryRef, RunQuestion, ServerWhyQuestion};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{Index, Payload, ServerSet};
use wavetank_timeline::Run;

pub(super) fn describe(ending: Ending, cluster: &Cluster, names: EntryNames) -> Vec<LocalizedText> {
    let mut words = ending.outcome.and_then(|it| describe_outcome(it, cluster, names)).unwrap_or_default();
    if let Some(open) = ending.open {
        // The caption has two lines, and what is open must be on one of them.
        words.truncate(1);
        words.extend(describe_open(open, cluster, names));
    }
    // What would happen next is up to a guest's code.
    if !names.run.world().guest_ids().is_empty() {
        words.truncate(usize::from(ending.outcome.is_some()) + usize::from(ending.open.is_some()));
    }
    words
}

fn describe_outcome(outcome: Outcome, cluster: &Cluster, names: EntryNames) -> Option<Vec<LocalizedText>> {
    let stopped = cluster.select(|_| true).minus(cluster.running());
    let all = stopped.is_empty();
    Some(match outcome {
        Outcome::Duplicate { index, copies, has_session: session } => vec![
            say!("story-duplicate", command = names.committed((index, index)), copies, session),
            say!("story-duplicate-why", session),
        ],
        Outcome::Answer(event) => {
            vec![describe_answer(names.scene.event(event)?.finished.as_ref()?, true, names.run)?]
        }
        Outcome::Applied(index) => {
            let headline = match names.find_committed(index)?.payload {
                Payload::Configuration(new) => say!("story-new-members", members = members(&new)),
                _ => {
                    let has_applied = cluster.select(|it| it.applied >= index);
                    let who = match cluster.running().minus(has_applied) {
                        ServerSet::EMPTY if all => "all",
                        ServerSet::EMPTY => "running",
                        _ => "members",
                    };
                    say!("story-applied", entry = names.committed((index, index)), who)
                }
            };
            let behind = stopped.minus(cluster.wiped).and(cluster.select(|it| it.last_index < index));
            let detail = match behind.and(cluster.state(cluster.leader()?).configuration.members()) {
                ServerSet::EMPTY => describe_wiped_members(cluster).unwrap_or(say!("story-lasts")),
                servers => say!("story-misses-entry", count = servers.len(), servers),
            };
            vec![headline, detail]
        }
        Outcome::Repaired { lost, .. } => {
            let detail = lost.map(|entry| say!("story-gone", entry = names.uncommitted(entry, cluster)));
            [say!("story-repaired", all)].into_iter().chain(detail).collect()
        }
        Outcome::Leads { leader, term, absent: ServerSet::EMPTY } => {
            let is_alone = cluster.state(leader).configuration.members().len() == 1;
            let how = match is_alone {
                _ if !names.run.world().guest_ids().is_empty() => "guest",
                true => "alone",
                false => "heartbeats",
            };
            [say!("story-leads", leader, term, how)].into_iter().chain(describe_heartbeats(cluster)).collect()
        }
        Outcome::Leads { leader, term, absent } => {
            let share = describe_share(&cluster.state(leader).configuration, cluster.reached(leader));
            vec![
                say!("story-leads-without", leader, term, absent, share),
                describe_wiped_members(cluster)
                    .unwrap_or(say!("story-can-commit", any = cluster.committed > Index(0))),
            ]
        }
    })
}

fn describe_heartbeats(cluster: &Cluster) -> Option<LocalizedText> {
    (cluster.state(cluster.leader()?).configuration.members().len() > 1).then(|| say!("story-heartbeats"))
}

fn describe_wiped_members(cluster: &Cluster) -> Option<LocalizedText> {
    let servers = cluster.wiped.and(cluster.state(cluster.leader()?).configuration.members());
    (!servers.is_empty()).then(|| say!("story-wiped-members", count = servers.len(), servers))
}

/// Says that the cluster is stuck for good, if it is.
#[must_use]
pub fn tell_dead_end(run: &Run) -> Option<Vec<LocalizedText>> {
    let cluster = Cluster::of_run(run);
    find_dead_end(&cluster).map(|_| describe_dead_end(&cluster))
}

fn describe_dead_end(cluster: &Cluster) -> Vec<LocalizedText> {
    let servers = cluster.wiped;
    let new = cluster.select(|it| it.configuration.members().is_empty()).minus(servers);
    let replacements = (!new.is_empty()).then(|| say!("story-cannot-replace", new));
    [say!("story-dead-end", count = servers.len(), servers)].into_iter().chain(replacements).collect()
}

/// Says why something is open, and then what would resolve it.
fn describe_open(open: OpenIssue, cluster: &Cluster, names: EntryNames) -> Vec<LocalizedText> {
    match open {
        OpenIssue::DeadEnd { .. } => describe_dead_end(cluster),
        OpenIssue::NoLeader => vec![say!("story-no-leader"), say!("story-needs-election")],
        OpenIssue::Stranded { leader, entry, successor } => vec![
            say!("story-stranded", leader, entry = names.uncommitted(entry, cluster)),
            match successor {
                Some(leader) => say!("story-needs-overwrite", leader, cut = true),
                None => say!("story-needs-majority"),
            },
        ],
        OpenIssue::Unapplied { leader, index } => {
            let forgot = cluster.select(|it| it.commit >= index).is_empty();
            vec![
                say!("story-unapplied", leader, entry = names.committed((index, index)), forgot),
                say!("story-needs-commit", leader, forgot),
            ]
        }
        OpenIssue::OldTerm { leader, entry } => vec![
            say!("story-old-term", leader, entry = names.uncommitted(entry, cluster)),
            say!("story-needs-own-term", leader, term = cluster.state(leader).term),
        ],
        OpenIssue::CutOff { leader, servers, index } => {
            let count = servers.len();
            let ends =
                servers.iter().map(|id| (id, (cluster.state(id).last_index, cluster.state(id).last_term)));
            let lost = ends
                .filter(|(_, (last, _))| *last <= cluster.committed)
                .find(|(_, (last, term))| names.find_committed(*last).is_some_and(|it| it.term != *term));
            vec![
                say!("story-cut-off", entry = names.committed((index, index)), count, servers, leader),
                match lost {
                    Some((server, entry)) => {
                        say!("story-needs-repair", server, entry = names.uncommitted(entry, cluster))
                    }
                    None => say!("story-needs-links", count),
                },
            ]
        }
        OpenIssue::Surplus { leader, servers, entry } => vec![
            say!(
                "story-surplus",
                count = servers.len(),
                servers,
                entry = names.uncommitted(entry, cluster),
                leader
            ),
            say!("story-needs-overwrite", leader, cut = !servers.minus(cluster.reached(leader)).is_empty()),
        ],
        OpenIssue::Outside { servers } => {
            let leader = cluster.leader().map(|id| cluster.state(id));
            let members = leader.map(|it| say!("story-new-members", members = members(&it.configuration)));
            [say!("story-outside", count = servers.len(), servers)]
                .into_iter()
                .chain(describe_wiped_members(cluster).or(members))
                .collect()
        }
        OpenIssue::Unsaved { leader, servers } => {
            vec![Hindrance::Unsaved { leader, servers }.describe(cluster), say!("story-needs-disks")]
        }
        OpenIssue::Delayed { leader, servers } => {
            vec![
                say!("story-delayed", leader, count = servers.len(), servers),
                say!("story-needs-time", leader),
            ]
        }
        OpenIssue::Unexplained { leader, servers } => {
            vec![say!("story-differs", leader, count = servers.len(), servers)]
        }
    }
}

/// Returns the question that explains an ending.
pub(super) fn ask_about(ending: Ending, cluster: &Cluster) -> RunQuestion {
    match ending.outcome {
        Some(Outcome::Answer(event) | Outcome::Repaired { event, lost: None }) => RunQuestion::Event(event),
        Some(Outcome::Repaired { lost: Some((index, _)), .. }) => {
            RunQuestion::Erased(LogEntryRef { index, log: None })
        }
        Some(Outcome::Duplicate { index, .. }) => RunQuestion::Repeated(index),
        Some(Outcome::Applied(index)) => RunQuestion::Committed(LogEntryRef { index, log: None }),
        Some(Outcome::Leads { leader, .. }) => RunQuestion::Server(ServerWhyQuestion::LEADS, leader),
        None => ending.open.map_or(RunQuestion::Progress, |open| ask_about_open(open, cluster)),
    }
}

fn ask_about_open(open: OpenIssue, cluster: &Cluster) -> RunQuestion {
    let committed = |index, log| RunQuestion::Committed(LogEntryRef { index, log });
    match open {
        OpenIssue::Stranded { leader, entry: (index, _), .. }
        | OpenIssue::OldTerm { leader, entry: (index, _) }
        | OpenIssue::Unapplied { leader, index } => committed(index, Some(leader)),
        OpenIssue::Surplus { servers, entry: (index, _), .. } => committed(index, servers.iter().next()),
        OpenIssue::CutOff { index, .. } => committed(index, None),
        OpenIssue::Unsaved { leader, .. } | OpenIssue::Delayed { leader, .. }
            if cluster.state(leader).commit < cluster.state(leader).last_index =>
        {
            committed(cluster.state(leader).commit.next(), Some(leader))
        }
        OpenIssue::Outside { servers } | OpenIssue::Delayed { servers, .. } => {
            let behind = servers.iter().next();
            behind.map_or(RunQuestion::Progress, |id| RunQuestion::Server(ServerWhyQuestion::NEXT, id))
        }
        OpenIssue::DeadEnd { .. }
        | OpenIssue::NoLeader
        | OpenIssue::Unsaved { .. }
        | OpenIssue::Unexplained { .. } => RunQuestion::Progress,
    }
}
