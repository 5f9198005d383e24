//! The conditions under which Raft must make progress, and the time bounds that then apply.
//!
//! No consensus protocol is always live (Fischer, Lynch and Paterson 1985). Raft is live for a majority of
//! voters that are up and connected, if messages are much faster than election timeouts (§5.6). A server
//! outside that majority matters only if its messages reach it. It can then block progress in three ways,
//! each of which an option prevents:
//!
//! - A leader that receives no replies keeps its followers. CheckQuorum (D6.2) prevents this.
//! - A voter that can't hear the leader keeps starting elections. PreVote (D9.6) prevents this.
//! - So does a server that is unaware of its removal. Stickiness (D4.2.3) prevents this.
//!
//! If a needed option is off, progress is not required. With all three on, an outsider's links and disk may
//! be arbitrarily bad: once the majority has a leader, no election can be won without one of its followers.
//! Until then the outsider's clock matters. With timeouts too short for a reply, it could start and lose
//! elections faster than the majority completes one.
//!
//! One server of the majority must also be able to win. While a learner is being promoted, there may be none:
//! see `has_winner`.

use super::connectivity::ConnectivityGraph;
use wavetank_raft::{
    Configuration, MAX_SERVERS, Options, ServerId, ServerSet, Term, Timer, TimerRange, quorum,
};
use wavetank_sim::{Server, SimOptions, World};

/// The number of consecutive split votes to allow for (§5.2). With nine servers, and timeouts that spread
/// over several round trips, about one election in three fails.
const ELECTIONS: u64 = 20;

/// Upper bounds on durations within a healthy majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct LivenessTimeBounds {
    /// The time from a request to its reply, including a disk write on each side.
    pub(super) round_trip_us: u64,
    /// The time between two heartbeats.
    pub(super) heartbeat_us: u64,
    /// The time from the last disturbance until there is a stable leader.
    pub(super) leader_us: u64,
}

impl LivenessTimeBounds {
    /// Returns the bounds for `servers`, given their maximum latency. `None` if their disks or links are too
    /// slow to guarantee progress.
    pub(super) fn for_servers(
        world: &World,
        servers: ServerSet,
        latency_us: u64,
    ) -> Option<LivenessTimeBounds> {
        let options = world.options();
        let fsync_us = fsync_us_max(world, servers)?;
        let round_trip_us = 2 * (latency_us + fsync_us);
        if fsync_us > options.raft.heartbeat_us || !allows_elections(options.raft.election, round_trip_us) {
            return None;
        }

        let slowest = active_among(world, servers).min_by_key(|server| server.clock_ppm)?;
        Some(LivenessTimeBounds {
            round_trip_us,
            heartbeat_us: real_duration_us(slowest, options.raft.heartbeat_us),
            leader_us: ELECTIONS * (real_duration_us(slowest, options.raft.election.max_us) + round_trip_us),
        })
    }
}

/// Whether the election timeout's minimum and spread both cover a round trip. Otherwise elections may fail
/// for ever.
fn allows_elections(TimerRange { min_us, max_us }: TimerRange, round_trip_us: u64) -> bool {
    max_us - min_us >= round_trip_us && min_us >= round_trip_us
}

/// A majority whose links, disks and clocks are good enough that it must elect a stable leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct HealthyMajority {
    /// Fully connected servers that are a majority in every relevant configuration.
    pub(super) majority: ServerSet,
    /// The outside servers whose messages reach the majority.
    heard_outsiders: ServerSet,
    /// The voters of all configurations that the majority and those outsiders use.
    voters: ServerSet,
    /// Whether an outsider's election timeout is too short. Then an existing leader must stay, but no new one
    /// need be elected.
    has_short_timeout_outsider: bool,
    pub(super) bounds: LivenessTimeBounds,
}

impl HealthyMajority {
    /// Finds the largest healthy majority. `before` is the previous result, if there has been no action
    /// since.
    pub(super) fn find(world: &World, before: Option<HealthyMajority>) -> Option<HealthyMajority> {
        if world.is_manual() {
            return None;
        }

        let lines = ConnectivityGraph::of(world);
        let known = ActiveConfigurations::of(world);
        let least = known.least_majority()?;

        // Where even the fastest disk and the fastest link are too slow for an election, all others are, too.
        let disk_us = active(world).map(|server| fsync_us(world, server)).min()?;
        let round_trip_us = disk_us.saturating_add(lines.fastest_us).saturating_mul(2);
        if least > 1 && !allows_elections(world.options().raft.election, round_trip_us) {
            return None;
        }

        let healthy = lines.find_in_cliques(least, |set| {
            // Cheap test first: most cliques are not a majority even of their own configurations.
            known
                .are_enough(set, set)
                .then(|| HealthyMajority::from_clique(set, &lines, &known, world))
                .flatten()
        })?;
        (!healthy.has_short_timeout_outsider || before == Some(healthy) || healthy.has_stable_leader(world))
            .then_some(healthy)
    }

    fn from_clique(
        majority: ServerSet,
        lines: &ConnectivityGraph,
        known: &ActiveConfigurations,
        world: &World,
    ) -> Option<HealthyMajority> {
        let Options { pre_vote, check_quorum, stickiness, .. } = world.options().raft;
        // Where every vote is needed, a second candidate is enough to spoil an election.
        if active_among(world, majority).all(|server| server.node.needs_every_vote()) {
            return None;
        }

        let heard = lines.outsiders_reaching(majority);
        let all = majority.or(heard);
        known.used_by(all).next()?;
        if !known.are_enough(majority, all) || !stickiness && has_non_member_candidate(world, known, all) {
            return None;
        }

        // Outsiders' links and disks matter only if outsiders can disrupt the majority.
        let alone = heard.is_empty() || pre_vote && check_quorum && stickiness;
        let among = if alone { majority } else { all };
        if !lines.is_lossless(among) {
            return None;
        }

        let latency_us = lines.latency_us_max(among);
        let bounds = LivenessTimeBounds::for_servers(world, among, latency_us)?;
        let at_most_us = between_heartbeats_us(world, majority, latency_us)?;
        let early =
            |server: &Server| real_duration_us(server, world.options().raft.election.min_us) < at_most_us;
        let asks = |server: &&Server| may_start_election(server) && (!pre_vote || may_win(server, lines));
        let hasty = active_among(world, heard).filter(asks).any(early);

        let voters = known.used_by(all).fold(ServerSet::EMPTY, |all, one| all.or(one.all_voters()));
        let promised = !active_among(world, majority).any(early) && has_winner(world, majority);
        promised.then_some(HealthyMajority {
            majority,
            heard_outsiders: heard,
            voters,
            has_short_timeout_outsider: hasty,
            bounds,
        })
    }

    /// Whether the whole majority follows one of its members, and would vote for no other server.
    fn has_stable_leader(&self, world: &World) -> bool {
        let members = || active_among(world, self.majority);
        members().find(|server| server.node.is_leader()).is_some_and(|leader| {
            let node = &leader.node;
            let follows = |server: &Server| {
                server.node.term() == node.term() && server.node.leader() == Some(node.id())
            };
            let withholds = |server: &Server| server.node.is_leader() || server.node.hears_leader();
            let is_told = |server: &&Server| node.configuration().members().contains(server.node.id());
            let deposes = |server: &Server| server.node.term() > node.term();

            members().all(|server| follows(server) && withholds(server))
                && !active_among(world, self.heard_outsiders).filter(is_told).any(deposes)
                && node.configuration().all_voters().contains(node.id())
                && node.transferring().is_none()
        })
    }

    /// Whether an outsider may have disrupted the majority since the sample whose terms are `before`. An
    /// outsider whose term is still below the majority's earlier terms can't have.
    pub(super) fn is_disturbed(&self, world: &World, before: &[Term; MAX_SERVERS as usize]) -> bool {
        let options = world.options();
        let then = self.majority.iter().map(|id| before[id.slot()]).min();
        let harmless = |server: &Server| {
            let leads = server.node.is_leader();
            let stands = leads || server.timer(Timer::Election).is_some();
            let id = server.node.id();
            // The members may disagree on whether the outsider is a voter. Then both options are needed.
            let held_back = |member| match voters_of(world, member).contains(id) {
                true => options.raft.pre_vote,
                false => options.raft.stickiness,
            };
            (!leads || options.raft.check_quorum) && (!stands || self.majority.iter().all(held_back))
        };

        let recent = |server: &&Server| Some(server.node.term()) >= then;
        !active_among(world, self.heard_outsiders).filter(recent).all(harmless)
    }
}

/// Returns when all current timers, writes and messages will have ended. They may have started under other
/// options, clocks and links.
pub(super) fn pending_work_end_us(world: &World) -> u64 {
    let timers = active(world).flat_map(|server| Timer::ALL.iter().filter_map(move |one| server.timer(*one)));
    let timers = timers.map(|running| running.fires_us);
    let writes = active(world).filter_map(|server| server.disk.queue.back()).map(|write| write.done_us);
    let messages = world.network().last_arrival_us();
    let waits = world.clients().iter().filter_map(|client| client.call.as_ref()).map(|call| call.wake_us);
    timers.chain(writes).chain(messages).chain(waits).max().unwrap_or(0).max(world.now_us())
}

/// Returns the election bound that sets the sampling rate while no majority is healthy.
pub(super) fn default_bound_us(world: &World) -> u64 {
    let SimOptions { raft: Options { election, .. }, link, fsync, .. } = world.options();
    ELECTIONS * (election.max_us + 2 * (link.latency.max_us + fsync.max_us))
}

/// Returns the maximum write time of these servers' disks, or `None` if one is stalled.
fn fsync_us_max(world: &World, servers: ServerSet) -> Option<u64> {
    let takes_us =
        |server: &Server| (server.disk.stalls_until_us <= world.now_us()).then(|| fsync_us(world, server));
    active_among(world, servers).map(takes_us).try_fold(0, |most, us| Some(us?.max(most)))
}

/// The longest that a write takes on this server's disk, unless it stalls.
fn fsync_us(world: &World, server: &Server) -> u64 {
    server.disk.fsync.unwrap_or(world.options().fsync).max_us
}

/// Converts a duration on this server's drifting clock to simulated time.
fn real_duration_us(server: &Server, length_us: u64) -> u64 {
    let speed = (1_000_000 + i64::from(server.clock_ppm)).max(1) as u64;
    (u128::from(length_us) * 1_000_000 / u128::from(speed)) as u64
}

fn active(world: &World) -> impl Iterator<Item = &Server> {
    world.servers().iter().filter(|server| server.is_active())
}

/// Returns the members of `servers` that are up and not paused.
fn active_among(world: &World, servers: ServerSet) -> impl Iterator<Item = &Server> {
    active(world).filter(move |server| servers.contains(server.node.id()))
}

/// The non-empty configurations that running servers use, each with its users. Usually there is just one.
struct ActiveConfigurations(Vec<(Configuration, ServerSet)>);

impl ActiveConfigurations {
    fn of(world: &World) -> ActiveConfigurations {
        let mut known: Vec<(Configuration, ServerSet)> = Vec::new();
        for server in active(world) {
            let configuration = *server.node.configuration();
            match known.iter_mut().find(|(other, _)| *other == configuration) {
                Some((_, servers)) => servers.insert(server.node.id()),
                None => known.push((configuration, [server.node.id()].into_iter().collect())),
            }
        }
        known.retain(|(configuration, _)| !configuration.all_voters().is_empty());
        ActiveConfigurations(known)
    }

    /// Returns the size of a majority of the smallest configuration.
    fn least_majority(&self) -> Option<u32> {
        self.0.iter().map(|(configuration, _)| quorum::majority_of(configuration.voters.len())).min()
    }

    /// Returns the configurations that any of `servers` uses.
    fn used_by(&self, servers: ServerSet) -> impl Iterator<Item = &Configuration> {
        let known = self.0.iter().filter(move |(_, those)| !those.and(servers).is_empty());
        known.map(|(configuration, _)| configuration)
    }

    /// Whether `these` are a majority in every configuration that one of `those` uses.
    fn are_enough(&self, these: ServerSet, those: ServerSet) -> bool {
        self.used_by(those).all(|configuration| quorum::is_quorum(configuration, these))
    }
}

/// Whether one of `servers` may start an election although another does not count it as a voter, because it
/// was just removed or added. Such a server may get no heartbeats.
fn has_non_member_candidate(world: &World, known: &ActiveConfigurations, servers: ServerSet) -> bool {
    active_among(world, servers).filter(|server| may_start_election(server)).any(|server| {
        let id = server.node.id();
        known.used_by(servers).any(|one| !one.all_voters().contains(id))
    })
}

/// Whether this server would start an election: it votes in a configuration that may be the last committed
/// one (D4.2.2).
fn may_start_election(server: &Server) -> bool {
    let node = &server.node;
    let mut possible = node.log().configurations_from(node.commit()).chain([node.configuration()]);
    possible.any(|one| one.all_voters().contains(node.id()))
}

/// Whether these servers could elect one of their own (§5.4.1). Usually the one with the most up-to-date log can win.
/// But if it is a learner in its own log and a voter in that of another server, it starts no election and refuses
/// a vote that the other server needs. The cluster then has to wait for one more voter.
fn has_winner(world: &World, servers: ServerSet) -> bool {
    let end = |server: &Server| (server.node.log().last_term(), server.node.log().last_index());
    active_among(world, servers).any(|candidate| {
        let grant = active_among(world, servers).filter(|voter| end(voter) <= end(candidate));
        let votes = grant.map(|voter| voter.node.id()).collect();
        quorum::is_quorum(candidate.node.configuration(), votes) && may_start_election(candidate)
    })
}

fn voters_of(world: &World, id: ServerId) -> ServerSet {
    world.server(id).map_or(ServerSet::EMPTY, |server| server.node.configuration().all_voters())
}

/// Whether this server is connected to a majority of its configuration.
fn may_win(server: &Server, lines: &ConnectivityGraph) -> bool {
    let talks = |id: &ServerId| lines.are_connected(server.node.id(), *id);
    let answer: ServerSet = lines.active.iter().filter(talks).collect();
    quorum::is_quorum(server.node.configuration(), answer)
}

/// Returns the maximum gap between heartbeats at any follower in the majority. No election timeout may be
/// shorter (§5.6).
fn between_heartbeats_us(world: &World, majority: ServerSet, latency_us: u64) -> Option<u64> {
    let heartbeat_us = world.options().raft.heartbeat_us;
    let slowest_us = active_among(world, majority).map(|server| real_duration_us(server, heartbeat_us)).max();
    Some(slowest_us? + latency_us + fsync_us_max(world, majority)?)
}
