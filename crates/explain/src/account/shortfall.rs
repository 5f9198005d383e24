//! What a move has left undone, and why. It is read from the servers and the network when the move ends.

use super::deed::find_message;
use super::open_issue::EntryId;
use std::collections::VecDeque;
use std::sync::Arc;
use wavetank_raft::quorum::is_quorum;
use wavetank_raft::{Index, Node, Role, Rule, ServerId, ServerSet};
use wavetank_sim::{Endpoint, Event, World};
use wavetank_timeline::Run;

/// What a move tries to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Aim {
    /// A server asks for votes.
    Elect {
        /// The server that times out.
        candidate: ServerId,
        /// The others that are asked.
        voters: ServerSet,
    },
    /// A leader sends its entries.
    Replicate {
        /// The sender.
        leader: ServerId,
        /// The receivers.
        followers: ServerSet,
        /// The last entry, if not all are sent.
        up_to: Option<Index>,
    },
    /// A client asks again.
    Retry,
    /// The messages themselves are the point, so each is told.
    Messages,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shortfall {
    Absent {
        sender: ServerId,
        servers: ServerSet,
        why: Absence,
    },
    /// `votes` is `None` if the server is no candidate in the end.
    NotElected {
        candidate: ServerId,
        votes: Option<ServerSet>,
    },
    /// The leader's request changes no log and no commitIndex.
    NothingNew {
        leader: ServerId,
        servers: ServerSet,
    },
    Uncommitted {
        leader: ServerId,
        entry: EntryId,
        why: Holdup,
    },
    /// A follower ends in an entry that the leader lacks, and no request has conflicted with it (§5.3).
    Tail {
        leader: ServerId,
        server: ServerId,
        entry: EntryId,
    },
    /// A follower has lost entries that it acknowledged. matchIndex never decreases, so this leader won't resend them.
    Forgotten {
        leader: ServerId,
        server: ServerId,
    },
    /// Followers learn of a commit only from the next request.
    Unaware {
        leader: ServerId,
        servers: ServerSet,
    },
}

/// Why a server takes no part in a move.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Absence {
    Wiped,
    Down,
    Paused,
    Cut,
    /// The request arrives, but its reply cannot.
    ReplyCut,
    NoVoter,
    NoMember,
    /// The move leaves out a voter.
    NotAsked,
}

/// Why a leader has not committed an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Holdup {
    /// The entry is committed, which the leader has forgotten or never learned.
    Unknown,
    /// Only these servers have it.
    Minority(ServerSet),
    /// These servers have it, but it is from an earlier term (§5.4.2).
    OldTerm(ServerSet),
    /// Enough servers have it, but the leader counts only these.
    Unacknowledged(ServerSet),
}

/// `is_quiet` says that nothing else is told of the move's events.
pub(super) fn list_shortfalls(
    aim: Aim,
    events: &VecDeque<Arc<Event>>,
    is_quiet: bool,
    run: &Run,
) -> Vec<Shortfall> {
    let (sender, named) = match aim {
        Aim::Elect { candidate, voters } => (candidate, voters),
        Aim::Replicate { leader, followers, .. } => (leader, followers),
        Aim::Retry | Aim::Messages => return Vec::new(),
    };
    let world = run.world();
    let Some(node) = world.server(sender).map(|server| &server.node) else { return Vec::new() };
    let requests = events.iter().filter_map(|event| find_message(event)).filter(|it| it.from == sender);
    let reached: ServerSet = requests.map(|message| message.to).collect();

    // A candidate that is still waiting has missed the voters that were left out, too.
    let is_waiting = matches!(node.role(), Role::Candidate { .. } | Role::PreCandidate { .. });
    let unnamed = if is_waiting { node.configuration().all_voters().minus(named) } else { ServerSet::EMPTY };

    let mut found: Vec<Shortfall> = Vec::new();
    for id in named.or(unnamed).iter().filter(|id| *id != sender) {
        let absence = find_absence(world, node, id, aim, reached.contains(id));
        let Some(absence) = absence.or(unnamed.contains(id).then_some(Absence::NotAsked)) else { continue };
        match found.iter_mut().find(|it| matches!(it, Shortfall::Absent { why, .. } if *why == absence)) {
            Some(Shortfall::Absent { servers, .. }) => servers.insert(id),
            _ => found.push(Shortfall::Absent { sender, servers: [id].into_iter().collect(), why: absence }),
        }
    }

    match (aim, node.role()) {
        (Aim::Replicate { up_to, .. }, Role::Leader(_)) => {
            if is_quiet && !reached.is_empty() {
                found.insert(0, Shortfall::NothingNew { leader: sender, servers: reached });
            }
            let index = up_to.unwrap_or(node.log().last_index());
            found.extend(find_uncommitted(run, node, index));
            let forgetful = reached.iter().filter(|id| has_forgotten(world, node, *id));
            found.extend(forgetful.map(|server| Shortfall::Forgotten { leader: sender, server }));
            found.extend(list_laggards(world, node, index, reached));
        }
        (Aim::Elect { .. }, Role::Candidate { granted, .. } | Role::PreCandidate { granted, .. }) => {
            found.push(Shortfall::NotElected { candidate: sender, votes: Some(*granted) });
        }
        (Aim::Elect { .. }, Role::Follower { .. }) => {
            found.push(Shortfall::NotElected { candidate: sender, votes: None });
        }
        _ => {}
    }
    found
}

fn find_absence(world: &World, sender: &Node, id: ServerId, aim: Aim, is_reached: bool) -> Option<Absence> {
    let is_cut = |from, to| world.network().is_cut(Endpoint::Server(from), Endpoint::Server(to));
    if is_reached {
        return is_cut(id, sender.id()).then_some(Absence::ReplyCut);
    }
    let configuration = sender.configuration();
    match world.server(id)? {
        server if server.retired => Some(Absence::Wiped),
        server if !server.up => Some(Absence::Down),
        server if server.paused => Some(Absence::Paused),
        _ if is_cut(sender.id(), id) => Some(Absence::Cut),
        _ if !configuration.members().contains(id) => Some(Absence::NoMember),
        _ => {
            let is_learner = !configuration.all_voters().contains(id);
            (is_learner && matches!(aim, Aim::Elect { .. })).then_some(Absence::NoVoter)
        }
    }
}

/// Whether a follower's log ends before the last entry that it has acknowledged to this leader.
pub fn has_forgotten(world: &World, leader: &Node, id: ServerId) -> bool {
    let Some((progress, follower)) = leader.progress(id).zip(world.server(id)) else { return false };
    follower.node.term() == leader.term() && follower.node.log().last_index() < progress.matched
}

fn find_uncommitted(run: &Run, leader: &Node, index: Index) -> Option<Shortfall> {
    let term = leader.log().term_at(index).filter(|_| index > leader.commit())?;
    let servers = run.world().servers().iter().filter(|server| !server.retired).map(|server| &server.node);
    let holders: ServerSet =
        servers.filter(|it| it.log().term_at(index) == Some(term)).map(Node::id).collect();
    let is_counted = |id: &ServerId| leader.progress(*id).is_some_and(|it| it.matched >= index);
    let counted: ServerSet = run.world().ids().filter(is_counted).chain([leader.id()]).collect();

    let why = if run.checker().committed_at(index).is_some_and(|it| it.0 == term) {
        Holdup::Unknown
    } else if !is_quorum(leader.configuration(), holders) {
        Holdup::Minority(holders)
    } else if term < leader.term() && run.world().rules().is_on(Rule::CommitOnlyCurrentTerm) {
        Holdup::OldTerm(holders)
    } else if !is_quorum(leader.configuration(), counted) {
        Holdup::Unacknowledged(counted)
    } else {
        return None;
    };
    Some(Shortfall::Uncommitted { leader: leader.id(), entry: (index, term), why })
}

/// Lists how the followers that have the leader's log up to `index` still differ from it.
fn list_laggards(world: &World, leader: &Node, index: Index, reached: ServerSet) -> Vec<Shortfall> {
    let log = leader.log();
    let followers = reached.iter().filter_map(|id| Some(&world.server(id)?.node));
    let followers =
        followers.filter(|it| it.term() == leader.term() && it.log().term_at(index) == log.term_at(index));

    let tails = followers.clone().filter_map(|follower| {
        let (last, term) = (follower.log().last_index(), follower.log().last_term());
        let tail = Shortfall::Tail { leader: leader.id(), server: follower.id(), entry: (last, term) };
        (last > index && log.term_at(last) != Some(term)).then_some(tail)
    });
    let servers: ServerSet =
        followers.filter(|it| it.commit() < leader.commit().min(index)).map(Node::id).collect();
    tails
        .chain((!servers.is_empty()).then_some(Shortfall::Unaware { leader: leader.id(), servers }))
        .collect()
}
