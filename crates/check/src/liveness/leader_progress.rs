//! Checks that a stable leader makes progress in time: followers commit its entries (§5.3), and clients get
//! responses (§8).

use super::super::violation::ViolationDraft;
use super::connectivity::ConnectivityGraph;
use super::preconditions::LivenessTimeBounds;
use super::{LeaderAndTerm, LivenessSample};
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_raft::{Index, MAX_SERVERS, ReadMode, ServerId, ServerSet, quorum};
use wavetank_sim::{Client, Endpoint, Server, World};

/// A majority made of a leader and the followers that are reliably connected to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct LeaderConnectedMajority {
    /// The followers and the leader itself.
    pub(super) servers: ServerSet,
    pub(super) bounds: LivenessTimeBounds,
}

impl LeaderConnectedMajority {
    /// Returns `None` if the leader's links to a majority are too lossy or slow to guarantee progress.
    pub(super) fn find(
        world: &World,
        lines: &ConnectivityGraph,
        leader: &Server,
    ) -> Option<LeaderConnectedMajority> {
        let id = leader.node.id();
        let servers: ServerSet = leader_and_connected_followers(world, lines, leader)
            .iter()
            .filter(|&follower| lines.are_reliably_connected(id, follower))
            .collect();
        if world.is_manual() || !quorum::is_quorum(leader.node.configuration(), servers) {
            return None;
        }

        let bounds =
            LivenessTimeBounds::for_servers(world, servers, lines.latency_us_max_around(id, servers))?;
        Some(LeaderConnectedMajority { servers, bounds })
    }
}

/// Returns the leader and the followers that are connected to it.
pub(super) fn leader_and_connected_followers(
    world: &World,
    lines: &ConnectivityGraph,
    leader: &Server,
) -> ServerSet {
    let id = leader.node.id();
    let follows = |server: &&Server| {
        let node = &server.node;
        node.term() == leader.node.term() && node.leader() == Some(id) && lines.are_connected(id, node.id())
    };
    let active = world.servers().iter().filter(|server| server.is_active());
    active.filter(follows).map(|server| server.node.id()).collect()
}

/// Whether a client that tries each server will reach this leader: no server redirects it to a stale leader,
/// and no transfer is in progress. Stale redirects end when the old leader steps down and its followers
/// forget it (D6.2).
pub(super) fn is_discoverable(world: &World, lines: &ConnectivityGraph, leader: &Server) -> bool {
    let following = leader_and_connected_followers(world, lines, leader);
    let astray = |server: &Server| {
        let hint = server.node.leader().filter(|&hint| hint != server.node.id());
        hint.is_some_and(|hint| !following.contains(hint))
    };
    let active = world.servers().iter().filter(|server| server.is_active());
    leader.node.transferring().is_none()
        && active.filter(|server| !following.contains(server.node.id())).all(|server| !astray(server))
}

/// An index of the leader's log, and the time within which each member must commit it.
#[derive(Clone, Debug)]
pub(super) struct CommitDeadline {
    leader_and_term: LeaderAndTerm,
    quorum: LeaderConnectedMajority,
    index: Index,
    since_us: u64,
    /// How long each member may take.
    within_us: [u64; MAX_SERVERS as usize],
}

/// Reports a member that has missed its deadline for committing the leader's entries. Sets a new deadline
/// once all have met the last.
pub(super) fn check_followers_commit(
    due: &mut Option<CommitDeadline>,
    world: &World,
    leader: &Server,
    court: LeaderConnectedMajority,
) -> Option<ViolationDraft> {
    let node = &leader.node;
    let (id, term) = (node.id(), node.term());
    let known = due.take().filter(|due| due.leader_and_term == (id, term) && due.quorum == court);
    let late = |server: &&Server| known.as_ref().is_some_and(|due| server.node.commit() < due.index);
    let members = court.servers.and(node.configuration().members());
    let waits = members.iter().filter_map(|id| world.server(id)).find(late);

    let (Some(known), Some(server)) = (&known, waits) else {
        // Set a deadline only if the log ends in the leader's own term, since older entries need not commit
        // (§5.4.2).
        let index = node.log().last_index();
        let own = node.log().term_at(index) == Some(term);
        // No member can commit an entry before a majority has caught up.
        let majority_us = all_caught_up_us(world, leader, court);
        *due = own.then(|| CommitDeadline {
            leader_and_term: (id, term),
            quorum: court,
            index,
            since_us: world.now_us(),
            within_us: std::array::from_fn(|slot| {
                catching_up_us(world, leader, slot, court.bounds).max(majority_us)
            }),
        });
        return None;
    };

    let behind = server.node.id();
    let over = world.now_us() - known.since_us > known.within_us[behind.slot()];
    let finding = over.then(|| {
        let commit = server.node.commit();
        let (index, at) = (known.index, LocalizedTextArgument::Moment(known.since_us));
        let sentence = say!("property-follower-behind", leader = id, index, at, follower = behind, commit);
        ViolationDraft::new([id, behind], sentence)
            .at(commit.next())
            .value(say!("property-fact-commit", server = behind), commit)
    });

    *due = Some(known.clone());
    finding
}

/// Returns the time allowed for a follower to catch up: a round trip and a heartbeat for each entry probed or
/// sent (§5.3), and for each chunk of two snapshots, the one in flight and the next (§7).
fn catching_up_us(world: &World, leader: &Server, slot: usize, bounds: LivenessTimeBounds) -> u64 {
    let node = &leader.node;
    let progress = world.servers().get(slot).and_then(|server| node.progress(server.node.id()));
    let matched = progress.map_or(node.log().last_index(), |progress| progress.matched);
    let bytes = node.snapshot().map_or(0, |snapshot| snapshot.data.len() as u64);
    let pieces = bytes.checked_div(u64::from(world.options().raft.snapshot_chunk)).unwrap_or(0) + 1;

    let steps = 10 + 2 * (node.log().last_index().0 - matched.0.min(node.log().last_index().0)) + 2 * pieces;
    steps * (bounds.round_trip_us + bounds.heartbeat_us)
}

/// Returns the time allowed for the slowest follower to catch up.
fn all_caught_up_us(world: &World, leader: &Server, court: LeaderConnectedMajority) -> u64 {
    let each = court.servers.iter().map(|id| catching_up_us(world, leader, id.slot(), court.bounds));
    each.max().unwrap_or(0)
}

/// Reports a client whose response is overdue. The deadline allows for trying every server outside the
/// majority, and for the majority to catch up.
pub(super) fn check_clients_answered(
    world: &World,
    leader: &Server,
    court: LeaderConnectedMajority,
    seen: &LivenessSample,
) -> Option<ViolationDraft> {
    let options = world.options();
    let LeaderConnectedMajority { servers, bounds } = court;
    let answer_us = 2 * options.link.latency.max_us + 3 * bounds.round_trip_us + bounds.heartbeat_us;

    // No response is required if clients time out too early to receive one, or their messages may be lost.
    if options.client_timeout_us < answer_us || !reaches_clients(world, servers) {
        return None;
    }

    let others = world.servers().len() as u64 - u64::from(servers.len());
    let catching_up_us = all_caught_up_us(world, leader, court);
    let within_us =
        (others + 2) * (options.client_timeout_us + options.raft.heartbeat_us) + answer_us + catching_up_us;

    // A local client depends on its own server, and its request may take one more round trip between servers.
    let has_time = options.client_timeout_us >= answer_us + bounds.round_trip_us;
    let is_served =
        |client: &&Client| client.id.local_server().is_none_or(|own| has_time && servers.contains(own));
    world.clients().iter().filter(is_served).find_map(|client| {
        let since_us = due_since_us(client, seen)?;
        let call = client.call.as_ref()?;
        let id = leader.node.id();
        (world.now_us().saturating_sub(since_us) > within_us).then(|| {
            let (at, since) = (
                LocalizedTextArgument::Moment(call.called_us),
                LocalizedTextArgument::Moment(seen.led_since_us),
            );
            let sentence = say!(
                "property-no-reply",
                client = client.id,
                op = &call.op,
                at = at.clone(),
                leader = id,
                since
            );
            ViolationDraft::new([id], sentence).value(say!("property-fact-sent"), at).caused_by([call.cause])
        })
    })
}

/// Returns the time from which a client's pending request must be served, or `None` if it has none.
/// ReadIndex, lease and follower reads also wait for a committed entry of the leader's term (D6.4).
fn due_since_us(client: &Client, seen: &LivenessSample) -> Option<u64> {
    let call = client.call.as_ref()?;
    let served_us = match call.mode {
        ReadMode::Log | ReadMode::Local => seen.found_since_us,
        _ => seen.found_since_us.max(seen.reads_since_us),
    };
    Some(call.called_us.max(served_us))
}

/// Whether no message between clients and `servers` is lost or held, and sessions last long enough for all
/// clients to take turns.
fn reaches_clients(world: &World, servers: ServerSet) -> bool {
    let options = world.options();
    let between = |a: Endpoint, b: Endpoint| {
        matches!(a, Endpoint::Client(_)) && b.server().is_some_and(|id: ServerId| servers.contains(id))
    };
    let mut held = world.network().held().map(|packet| packet.name);

    let turns = 4 * world.clients().len() as u64;
    let lasts = options.session_life == 0 || u64::from(options.session_life) >= turns;
    options.link.loss_ppm == 0
        && (!options.sessions || lasts)
        && held.all(|name| !between(name.from, name.to) && !between(name.to, name.from))
}
