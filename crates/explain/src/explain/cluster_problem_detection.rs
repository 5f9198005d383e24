//! Detects ongoing problems of the cluster, such as a lost majority or a split vote.
//!
//! **If a problem says that something is impossible, it stays so until the next action**
//! (`tests/randomised/sentence_claims/situation_captions.rs`).

use super::formatting::{format_command, format_entry_range};
use super::past_log_entries::op_of;
use super::sentence_builder::join_sentences;
use super::split_vote::split_term;
use super::vote_and_replica_counts::describe_share;
use crate::i18n::{LocalizedText, all, say};
use crate::raft::quorum::{is_quorum, needed};
use crate::raft::{
    Configuration, Index, Message, MessageBody, Payload, ReadMode, Role, RoleName, Rules, ServerId,
    ServerSet, Term,
};
use crate::sim::{ClientId, Endpoint, PacketContent, Server, World};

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
}

/// Returns the most important current problem, if any. The cost depends only on the numbers of servers and of
/// messages in flight.
#[must_use]
pub fn situation(world: &World) -> Option<ClusterProgressObstacle> {
    // With a rule off, a minority may elect and commit.
    let by_rules = world.rules() == Rules::ALL_ON;
    let impaired = world.network().any_cut() || !world.servers().iter().all(Server::is_active);
    let lacks_majority = if by_rules && impaired { lacks_majority(world) } else { None };

    let leaders = world.leaders();
    let two_leaders = match leaders[..] {
        [new, old, ..] if old.node.term() < new.node.term() => {
            Some(ClusterProgressObstacle::TwoLeaders { old: old.node.id(), new: new.node.id() })
        }
        _ => None,
    };

    match lacks_majority {
        // A newer leader is more important to report than an isolated one.
        Some(ClusterProgressObstacle::LeaderCutOff { .. }) | None => two_leaders.or(lacks_majority),
        _ => lacks_majority,
    }
    .or_else(|| client_waits(world))
    .or_else(|| if by_rules && leaders.is_empty() { split_vote(world) } else { None })
}

fn lacks_majority(world: &World) -> Option<ClusterProgressObstacle> {
    let active = || world.servers().iter().filter(|server| server.is_active());
    let running: ServerSet = active().map(|server| server.node.id()).collect();
    let can_lead = |server: &Server| {
        let supporters = possible_supporters(world, server, server.node.commit().next());
        any_quorum(world, supporters) || is_promoting_server(server)
    };
    let blocked = !active().any(can_lead);
    if blocked && !any_quorum(world, running) {
        return Some(ClusterProgressObstacle::TooFewRunning { running });
    }

    let leaders = world.leaders();
    let cannot_commit = |server: &Server, index| {
        let supporters = possible_supporters(world, server, index);
        server.is_active()
            && !is_promoting_server(server)
            && !is_quorum(server.node.configuration(), supporters)
    };
    let stuck = leaders.iter().find(|server| {
        let log = server.node.log();
        let is_command = log.get(log.last_index()).is_some_and(|entry| entry.payload != Payload::Noop);
        is_command && log.last_index() > server.node.commit() && cannot_commit(server, log.last_index())
    });
    if let Some(server) = stuck {
        let (leader, index) = (server.node.id(), server.node.log().last_index());
        return Some(ClusterProgressObstacle::StuckWrite { leader, index, reached: reached(world, leader) });
    }

    if blocked {
        return Some(ClusterProgressObstacle::NoMajorityConnected);
    }
    let leader = leaders.iter().find(|it| cannot_commit(it, it.node.log().last_index().next()))?.node.id();
    Some(ClusterProgressObstacle::LeaderCutOff { leader, reached: reached(world, leader) })
}

/// Whether the servers are a quorum of any configuration that a server uses, or may return to by losing entries.
fn any_quorum(world: &World, servers: ServerSet) -> bool {
    let committed = world.servers().iter().map(|server| server.node.commit()).max().unwrap_or_default();
    world.servers().iter().filter(|server| !server.retired).any(|server| {
        let log = server.node.log();
        // A log that disagrees with the committed one may lose more than what follows the commit.
        let from = if server.is_active() { server.node.commit() } else { committed };
        log.configurations_from(from).any(|configuration| is_quorum(configuration, servers))
    })
}

/// Whether the leader is catching up a new server, whose promotion would change the quorum without an action.
fn is_promoting_server(server: &Server) -> bool {
    server.node.leadership().is_some_and(|leading| leading.catch_up.is_some())
}

fn hears(world: &World, to: ServerId, from: ServerId) -> bool {
    !world.network().is_cut(Endpoint::Server(from), Endpoint::Server(to))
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

/// Returns the servers that may still count towards a server's election or its entry at `index`: those that
/// are reachable, have replied, or have a reply in flight.
fn possible_supporters(world: &World, server: &Server, index: Index) -> ServerSet {
    let (node, id) = (&server.node, server.node.id());
    let counted = match node.role() {
        Role::Candidate { granted, .. } => *granted,
        _ => world.ids().filter(|peer| node.progress(*peer).is_some_and(|it| it.matched >= index)).collect(),
    };

    let flying = world.network().packets().filter(|packet| packet.doomed.is_none());
    let flying = flying.filter_map(|packet| match &packet.content {
        PacketContent::Raft(message) => Some(message),
        _ => None,
    });
    let waiting = world.servers().iter().flat_map(|other| &other.waiting).map(|waiting| &waiting.message);
    let answers = |message: &&Message| {
        let is_answer = matches!(
            message.body,
            MessageBody::RequestVoteReply { granted: true, .. }
                | MessageBody::AppendEntriesReply { .. }
                | MessageBody::InstallSnapshotReply { .. }
        );
        is_answer && message.to == id && hears(world, id, message.from)
    };

    reached(world, id).or(counted).or(flying
        .chain(waiting)
        .filter(answers)
        .map(|message| message.from)
        .collect())
}

fn client_waits(world: &World) -> Option<ClusterProgressObstacle> {
    let client = world.clients().iter().find(|client| client.id == ClientId::PERSON)?;
    let waits = client.call.as_ref()?.asked && !world.server(client.target)?.up;
    waits.then_some(ClusterProgressObstacle::ClientWaits { server: client.target })
}

fn split_vote(world: &World) -> Option<ClusterProgressObstacle> {
    let states: Vec<_> = world.servers().iter().map(|server| (server.node.id(), server.summary())).collect();
    // Without a candidate the election is over, and its winner may since have left the configuration.
    let is_contested = |term: &Term| {
        states.iter().any(|(_, state)| state.role == RoleName::Candidate && state.term == *term)
    };
    split_term(&states).filter(is_contested).map(|term| ClusterProgressObstacle::SplitVote { term })
}

impl ClusterProgressObstacle {
    /// Describes the problem in one or two sentences, without the final full stop. `world` must be the state
    /// in which it was detected.
    #[must_use]
    pub fn said(self, world: &World) -> LocalizedText {
        let term = |id| world.server(id).map(|server| server.node.term()).unwrap_or_default();
        let leads = world.servers().iter().any(|server| server.is_active() && server.node.is_leader());
        match self {
            ClusterProgressObstacle::TooFewRunning { running } => {
                let configuration = newest_configuration(world);
                let count =
                    running.and(configuration.voters).len() + running.and(configuration.outgoing).len();
                let text =
                    say!("situation-too-few", count, share = describe_share(&configuration, running), leads);
                join_sentences(text, describe_needed_quorum(&configuration))
            }
            ClusterProgressObstacle::NoMajorityConnected => join_sentences(
                say!("situation-not-connected", leads),
                describe_needed_quorum(&newest_configuration(world)),
            ),
            ClusterProgressObstacle::StuckWrite { leader, index, reached } => {
                let Some(node) = world.server(leader).map(|server| &server.node) else {
                    return say!("event-bare");
                };
                let op = node.log().get(index).and_then(|entry| op_of(&entry.payload));
                let op = op.filter(|op| !op.is_placeholder());
                let what = op.map_or_else(
                    || format_entry_range(index, index),
                    |op| format_command(&op, ReadMode::Log),
                );
                let text = describe_stuck_leader(world, leader, what, node.configuration(), reached);
                match world.leader().filter(|newest| newest.node.term() > node.term()) {
                    Some(newest) => join_sentences(
                        text,
                        say!("situation-replaced", new = newest.node.id(), term = newest.node.term()),
                    ),
                    None => join_sentences(text, describe_needed_quorum(node.configuration())),
                }
            }
            ClusterProgressObstacle::TwoLeaders { old, new } => {
                let leaders = world.leaders();
                let each = leaders
                    .iter()
                    .rev()
                    .map(|it| say!("situation-leader", server = it.node.id(), term = it.node.term()));
                let text = say!("situation-leaders", count = leaders.len(), leaders = all(each));
                let shared = leaders.windows(2).any(|pair| pair[0].node.term() == pair[1].node.term());
                let lies = world.servers().iter().any(|server| server.disk.lies);
                if world.rules() == Rules::ALL_ON && !shared && !lies {
                    join_sentences(text, say!("situation-leaders-allowed", old, term = term(new)))
                } else {
                    text
                }
            }
            ClusterProgressObstacle::LeaderCutOff { leader, reached } => {
                let configuration =
                    world.server(leader).map_or(Configuration::NOBODY, |it| *it.node.configuration());
                join_sentences(
                    describe_stuck_leader(
                        world,
                        leader,
                        say!("situation-new-writes"),
                        &configuration,
                        reached,
                    ),
                    describe_needed_quorum(&configuration),
                )
            }
            ClusterProgressObstacle::ClientWaits { server } => {
                let text = say!("situation-client-waits", client = ClientId::PERSON, server);
                match world.leader() {
                    Some(leader) => join_sentences(
                        text,
                        say!("situation-client-misses", client = ClientId::PERSON, leader = leader.node.id()),
                    ),
                    None => join_sentences(text, say!("situation-client-timeout")),
                }
            }
            ClusterProgressObstacle::SplitVote { term } => say!("situation-split", term),
        }
    }
}

/// The configuration of the running server with the most up-to-date log, or of any server if none runs.
fn newest_configuration(world: &World) -> Configuration {
    let rank = |server: &&Server| {
        let (node, log) = (&server.node, server.node.log());
        let is_member = !node.configuration().voters.is_empty();
        (is_member, server.is_active(), node.is_leader(), log.last_term(), log.last_index())
    };
    world
        .servers()
        .iter()
        .max_by_key(rank)
        .map_or(Configuration::NOBODY, |server| *server.node.configuration())
}

fn describe_stuck_leader(
    world: &World,
    leader: ServerId,
    what: LocalizedText,
    configuration: &Configuration,
    reached: ServerSet,
) -> LocalizedText {
    let listens =
        |id: &ServerId| world.server(*id).is_some_and(Server::is_active) && hears(world, *id, leader);
    let unheard = world.ids().filter(listens).collect::<ServerSet>().minus(reached);
    describe_short_reach(leader, what, configuration, reached, unheard)
}

/// Says why a leader cannot commit `what`. The servers in `unheard` get its messages, but their replies are cut off.
pub(crate) fn describe_short_reach(
    leader: ServerId,
    what: LocalizedText,
    configuration: &Configuration,
    reached: ServerSet,
    unheard: ServerSet,
) -> LocalizedText {
    if !unheard.is_empty() {
        return say!("situation-cannot-hear", leader, what, unheard, one = unheard.len() == 1);
    }
    say!(
        "situation-stuck",
        leader,
        what,
        share = describe_share(configuration, reached),
        alone = reached.len() == 1
    )
}

pub(crate) fn describe_needed_quorum(configuration: &Configuration) -> LocalizedText {
    say!("situation-needs", joint = configuration.is_joint(), enough = needed(configuration).0)
}
