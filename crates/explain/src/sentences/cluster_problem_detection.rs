//! The most important of the cluster's ongoing problems, and the words for each.

use super::formatting::{format_command, format_entry_range};
use super::past_log_entries::op_of;
use super::sentence_builder::join_sentences;
use super::vote_and_replica_counts::describe_share;
use crate::account::{Cluster, ClusterProgressObstacle, Hindrance, list_conditions, loses_all};
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_raft::quorum::{is_quorum, needed};
use wavetank_raft::{Configuration, Index, ReadMode, RoleName, Rules, ServerId, ServerSet};
use wavetank_sim::{ClientId, Endpoint, Server, World};

/// Returns the most important current problem, if any. The cost depends only on the numbers of servers and of
/// messages in flight.
#[must_use]
pub fn situation(world: &World) -> Option<ClusterProgressObstacle> {
    let mut conditions = list_conditions(&Cluster::of(world), world).into_iter();
    conditions.find(|it| !matches!(it, ClusterProgressObstacle::CannotWin { .. }))
}

/// Finds that no server can lead or commit until somebody restarts a server or repairs a link.
#[must_use]
pub fn find_lost_majority(world: &World) -> Option<ClusterProgressObstacle> {
    list_conditions(&Cluster::of(world), world).into_iter().find(|it| {
        matches!(
            it,
            ClusterProgressObstacle::TooFewRunning { .. } | ClusterProgressObstacle::NoMajorityConnected
        )
    })
}

/// While there is no leader, finds a server whose write is slow enough to make elections time out. An election needs two writes in a row (D3.8).
pub(crate) fn find_slow_disk(world: &World) -> Option<ServerId> {
    let mut running = world.servers().iter().filter(|server| server.up);
    if world.is_manual() || running.clone().any(|server| server.node.is_leader()) {
        return None;
    }

    let write_us = |server: &Server| {
        server.disk.queue.front().map_or(0, |write| write.done_us.saturating_sub(write.from_us))
    };
    let slow = |server: &&Server| {
        !server.waiting.is_empty() && write_us(server) >= world.options().raft.election.min_us / 2
    };
    running.find(slow).map(|server| server.node.id())
}

fn hears(world: &World, to: ServerId, from: ServerId) -> bool {
    !world.network().is_cut(Endpoint::Server(from), Endpoint::Server(to)) && !loses_all(world, from, to)
}

/// Whether `to` runs, and messages between the two servers arrive in both directions.
#[must_use]
pub fn can_reach(world: &World, from: ServerId, to: ServerId) -> bool {
    world.server(to).is_some_and(Server::is_active)
        && (from == to || hears(world, from, to) && hears(world, to, from))
}

/// The running servers that exchange messages with this one in both directions, itself included.
#[must_use]
pub fn reached(world: &World, id: ServerId) -> ServerSet {
    world.ids().filter(|other| can_reach(world, id, *other)).collect()
}

impl ClusterProgressObstacle {
    /// Describes the problem in one or two sentences, without the final full stop. `world` must be the state
    /// in which it was detected.
    #[must_use]
    pub fn said(self, world: &World) -> LocalizedText {
        let (headline, detail) = self.describe_in(world);
        detail.into_iter().fold(headline, join_sentences)
    }

    /// Returns the headline and the detail of a problem of the present.
    pub(crate) fn describe_in(self, world: &World) -> (LocalizedText, Option<LocalizedText>) {
        let is_sound = world.rules() == Rules::ALL_ON && !world.servers().iter().any(|it| it.disk.lies);
        self.describe(&Cluster::of(world), is_sound, &|leader, index| {
            let op = world.server(leader).and_then(|it| op_of(&it.node.log().get(index)?.payload));
            op.filter(|op| !op.is_placeholder())
                .map_or_else(|| format_entry_range(index, index), |op| format_command(&op, ReadMode::Log))
        })
    }

    /// Returns the headline and the detail. `name_entry` names an entry in a leader's log.
    pub(crate) fn describe(
        self,
        cluster: &Cluster,
        is_sound: bool,
        name_entry: &dyn Fn(ServerId, Index) -> LocalizedText,
    ) -> (LocalizedText, Option<LocalizedText>) {
        let term = |id| cluster.state(id).term;
        // No link is drawn as cut, so the cause matters more than the size of a majority.
        let explain_shortage = |configuration: &Configuration| {
            if cluster.is_all_lost() {
                say!("situation-all-lost")
            } else {
                describe_needed_quorum(configuration)
            }
        };
        let needs = |id| explain_shortage(&cluster.state(id).configuration);
        let leaders = cluster.leaders();
        let leads = cluster.leader().is_some();
        let (headline, detail) = match self {
            ClusterProgressObstacle::TooFewRunning { running } => {
                let configuration = newest_configuration(cluster);
                let count =
                    running.and(configuration.voters).len() + running.and(configuration.outgoing).len();
                let share = describe_share(&configuration, running);
                (say!("situation-too-few", count, share, leads), describe_needed_quorum(&configuration))
            }
            ClusterProgressObstacle::NoMajorityConnected => {
                (say!("situation-not-connected", leads), explain_shortage(&newest_configuration(cluster)))
            }
            ClusterProgressObstacle::StuckWrite { leader, index, reached } => {
                let detail = match leaders.first() {
                    Some(&new) if term(new) > term(leader) => {
                        say!("situation-replaced", new, term = term(new))
                    }
                    _ => needs(leader),
                };
                (describe_short_reach(cluster, leader, name_entry(leader, index), reached), detail)
            }
            ClusterProgressObstacle::LeaderCutOff { leader, reached } => {
                let state = cluster.state(leader);
                let followers = cluster.listeners(leader).and(cluster.select(|it| it.term == state.term));
                let detail = if is_quorum(&state.configuration, followers) {
                    say!("story-still-heard")
                } else {
                    needs(leader)
                };
                (describe_short_reach(cluster, leader, say!("situation-new-writes"), reached), detail)
            }
            ClusterProgressObstacle::TwoLeaders { old, new } => {
                let each =
                    leaders.iter().rev().map(|&server| say!("situation-leader", server, term = term(server)));
                let headline = say!("situation-leaders", count = leaders.len(), leaders = all(each));
                if !is_sound || leaders.windows(2).any(|pair| term(pair[0]) == term(pair[1])) {
                    return (headline, None);
                }
                (headline, say!("situation-leaders-allowed", old, term = term(new)))
            }
            ClusterProgressObstacle::ClientWaits { server } => {
                let client = ClientId::PERSON;
                let detail = match leaders.first() {
                    Some(&leader) => say!("situation-client-misses", client, leader),
                    None => say!("situation-client-timeout"),
                };
                (say!("situation-client-waits", client, server), detail)
            }
            ClusterProgressObstacle::SplitVote { term } => {
                (say!("situation-split", term), say!("situation-next-election"))
            }
            ClusterProgressObstacle::CannotWin { candidate: server } => {
                let reached = cluster.reached(server);
                let share = describe_share(&cluster.state(server).configuration, reached);
                let is_pre_vote = cluster.state(server).role == RoleName::PreCandidate;
                let detail = if is_pre_vote { say!("story-keeps-term", server) } else { needs(server) };
                (say!("story-cannot-win", server, alone = reached.len() == 1, share), detail)
            }
        };
        (headline, Some(detail))
    }
}

impl Hindrance {
    /// Describes what keeps a client from its answer. `cluster` must be the one in which it was found.
    pub(crate) fn describe(self, cluster: &Cluster) -> LocalizedText {
        match self {
            Hindrance::Stopped(server) => say!("story-server-stopped", server, up = cluster.state(server).up),
            Hindrance::Lost(server) => say!("story-request-lost", server),
            Hindrance::NoLeader => say!("story-no-one-leads"),
            Hindrance::Unreachable(leader) => say!("story-leader-unreachable", leader),
            Hindrance::Isolated(leader) => {
                let share = describe_share(&cluster.state(leader).configuration, cluster.reached(leader));
                say!("story-leader-isolated", leader, share)
            }
            Hindrance::Unsaved { leader, servers } => {
                say!("story-unsaved", leader, count = servers.len(), servers)
            }
        }
    }
}

/// The configuration of the running server with the most up-to-date log, or of any server if none runs.
fn newest_configuration(cluster: &Cluster) -> Configuration {
    let running = cluster.running();
    let newest = cluster.states().max_by_key(|(id, it)| {
        let is_member = !it.configuration.voters.is_empty();
        (is_member, running.contains(*id), it.role == RoleName::Leader, it.last_term, it.last_index)
    });
    newest.map_or(Configuration::NOBODY, |(_, it)| it.configuration)
}

/// Says why a leader cannot commit `what`.
fn describe_short_reach(
    cluster: &Cluster,
    leader: ServerId,
    what: LocalizedText,
    reached: ServerSet,
) -> LocalizedText {
    let unheard = cluster.listeners(leader).minus(reached);
    if !unheard.is_empty() {
        return say!("situation-cannot-hear", leader, what, unheard, one = unheard.len() == 1);
    }
    let share = describe_share(&cluster.state(leader).configuration, reached);
    say!("situation-stuck", leader, what, share, alone = reached.len() == 1)
}

pub(crate) fn describe_needed_quorum(configuration: &Configuration) -> LocalizedText {
    say!("situation-needs", joint = configuration.is_joint(), enough = needed(configuration).0)
}
