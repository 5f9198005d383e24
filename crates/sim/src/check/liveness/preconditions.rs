//! To whom Raft promises to go on, and how soon.
//!
//! No protocol can do so always (Fischer, Lynch and Paterson 1985). Raft does where messages travel much
//! faster than elections begin (§5.6), for a majority of voters that are up and hear each other. A server
//! outside of that majority matters only if it is heard there. Then it can keep the majority from going on, if
//! the options don't prevent it:
//!
//! - a leader that nobody hears back from is followed as long as it is heard: the check of the quorum (D6.2)
//!   is against that;
//! - a voter that does not hear a leader starts one election after the other: PreVote (D9.6) is;
//! - so does a server that was removed and does not know of it: stickiness (D4.2.3) is.
//!
//! Where an option is off that a server outside makes needed, nothing is promised. Where all three are on, its
//! links and its disk may be as bad as they like: once the majority hears a leader, no election can be won
//! without one of those that hear it. Until then its clock counts: with timeouts that are too short for a reply
//! it would start elections, and lose them, faster than the majority can hold one.
//!
//! One server of the majority must also be able to win. While a learner is being promoted, there may be none: see
//! `has_winner`.

use super::connectivity::Lines;
use crate::raft::{Configuration, MAX_SERVERS, ServerId, ServerSet, Term, Timer, TimerRange, quorum};
use crate::sim::{Options, Server, World};

/// How many elections in a row may go wrong, because several servers start one at once (§5.2). With nine
/// servers, and timeouts that spread over several round trips, about one in three does.
const ELECTIONS: u64 = 20;

/// How long things take, at most.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Bounds {
    /// From a request that is sent to its answer, both written to a disk.
    pub(super) round_trip_us: u64,
    /// From one heartbeat to the next.
    pub(super) heartbeat_us: u64,
    /// From the moment from which nothing is in the way to a leader that stays.
    pub(super) leader_us: u64,
}

impl Bounds {
    /// What holds among these servers, where no message between them travels longer. None: it is not enough
    /// for a promise.
    pub(super) fn among(world: &World, servers: ServerSet, latency_us: u64) -> Option<Bounds> {
        let options = world.options();
        let fsync_us = fsync_us_max(world, servers)?;
        let round_trip_us = 2 * (latency_us + fsync_us);
        if fsync_us > options.heartbeat_us || !leaves_room(options.election, round_trip_us) {
            return None;
        }
        let slowest = some(world, servers).min_by_key(|server| server.clock_ppm)?;
        Some(Bounds {
            round_trip_us,
            heartbeat_us: by_clock(slowest, options.heartbeat_us),
            leader_us: ELECTIONS * (by_clock(slowest, options.election.max_us) + round_trip_us),
        })
    }
}

/// Whether elections can succeed where a request and its answer take that long. Else they fail again and again, each
/// for the same reason.
fn leaves_room(TimerRange { min_us, max_us }: TimerRange, round_trip_us: u64) -> bool {
    max_us - min_us >= round_trip_us && min_us >= round_trip_us
}

/// A majority that nothing keeps from electing a leader that stays, as far as that does not change by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Promise {
    /// Servers that hear each other, and are a majority in every configuration that counts among them.
    pub(super) majority: ServerSet,
    /// The others that are heard there.
    heard: ServerSet,
    /// Whom they count as voters, all together.
    voters: ServerSet,
    /// Whether one of the others is in a hurry: then only a leader that there is already is promised to stay.
    hasty: bool,
    pub(super) bounds: Bounds,
}

impl Promise {
    /// What is promised as the world is now: to the largest such majority. `before` is what was promised until
    /// now, if nobody has acted since.
    pub(super) fn of(world: &World, before: Option<Promise>) -> Option<Promise> {
        if world.is_manual() {
            return None;
        }
        let lines = Lines::of(world);
        let known = Known::of(world);
        let least = known.least_majority()?;
        // Where even the fastest disk and the fastest link are too slow for an election, all others are, too.
        let disk_us = active(world).map(|server| fsync_us(world, server)).min()?;
        let round_trip_us = disk_us.saturating_add(lines.fastest_us).saturating_mul(2);
        if least > 1 && !leaves_room(world.options().election, round_trip_us) {
            return None;
        }
        let promise = lines.find_in_sets(least, |set| {
            // Most sets are too small already in the eyes of their own servers.
            known.are_enough(set, set).then(|| Promise::to(set, &lines, &known, world)).flatten()
        })?;
        (!promise.hasty || before == Some(promise) || promise.is_led(world)).then_some(promise)
    }

    fn to(majority: ServerSet, lines: &Lines, known: &Known, world: &World) -> Option<Promise> {
        let Options { pre_vote, check_quorum, stickiness, .. } = *world.options();
        // Where every vote is needed, a second candidate is enough to spoil an election.
        if some(world, majority).all(|server| server.node.needs_every_vote()) {
            return None;
        }
        let heard = lines.heard_in(majority);
        let all = majority.or(heard);
        known.among(all).next()?;
        if !known.are_enough(majority, all) || !stickiness && strangers(world, known, all) {
            return None;
        }
        // Nobody outside is waited for, where nobody outside can disturb.
        let alone = heard.is_empty() || pre_vote && check_quorum && stickiness;
        let among = if alone { majority } else { all };
        if !lines.is_whole(among) {
            return None;
        }
        let latency_us = lines.latency_us_max(among);
        let bounds = Bounds::among(world, among, latency_us)?;
        let at_most_us = between_heartbeats_us(world, majority, latency_us)?;
        let early = |server: &Server| by_clock(server, world.options().election.min_us) < at_most_us;
        let asks = |server: &&Server| may_stand(server) && (!pre_vote || may_win(server, lines));
        let hasty = some(world, heard).filter(asks).any(early);
        let voters = known.among(all).fold(ServerSet::EMPTY, |all, one| all.or(one.all_voters()));
        let promised = !some(world, majority).any(early) && has_winner(world, majority);
        promised.then_some(Promise { majority, heard, voters, hasty, bounds })
    }

    /// Whether all of the majority follow one of them, and would vote for nobody else.
    fn is_led(&self, world: &World) -> bool {
        let members = || some(world, self.majority);
        members().find(|server| server.node.is_leader()).is_some_and(|leader| {
            let node = &leader.node;
            let follows = |server: &Server| {
                server.node.term() == node.term() && server.node.leader() == Some(node.id())
            };
            let withholds = |server: &Server| server.node.is_leader() || server.node.hears_leader();
            let is_told = |server: &&Server| node.configuration().members().contains(server.node.id());
            let deposes = |server: &Server| server.node.term() > node.term();
            members().all(|server| follows(server) && withholds(server))
                && !some(world, self.heard).filter(is_told).any(deposes)
                && node.configuration().all_voters().contains(node.id())
                && node.transferring().is_none()
        })
    }

    /// Whether a server outside may have been in the way. `before` are the terms of the servers some time ago:
    /// whoever has not come beyond those of the majority has not been in the way since.
    pub(super) fn is_disturbed(&self, world: &World, before: &[Term; MAX_SERVERS as usize]) -> bool {
        let options = world.options();
        let then = self.majority.iter().map(|id| before[id.slot()]).min();
        let harmless = |server: &Server| {
            let leads = server.node.is_leader();
            let stands = leads || server.timer(Timer::Election).is_some();
            let id = server.node.id();
            // The majority may disagree on whether it is a voter. Then both options are needed.
            let held_back = |member| match voters_of(world, member).contains(id) {
                true => options.pre_vote,
                false => options.stickiness,
            };
            (!leads || options.check_quorum) && (!stands || self.majority.iter().all(held_back))
        };
        let recent = |server: &&Server| Some(server.node.term()) >= then;
        !some(world, self.heard).filter(recent).all(harmless)
    }
}

/// Until when something goes on that may have begun under other options, clocks and links.
pub(super) fn aftermath_us(world: &World) -> u64 {
    let timers = active(world).flat_map(|server| Timer::ALL.iter().filter_map(move |one| server.timer(*one)));
    let timers = timers.map(|running| running.fires_us);
    let writes = active(world).filter_map(|server| server.disk.queue.back()).map(|write| write.done_us);
    let messages = world.network().last_arrival_us();
    let waits = world.clients().iter().filter_map(|client| client.call.as_ref()).map(|call| call.wake_us);
    timers.chain(writes).chain(messages).chain(waits).max().unwrap_or(0).max(world.now_us())
}

/// How soon to look again, where nothing is promised now, for something that may be promised by then.
pub(super) fn patience_us(world: &World) -> u64 {
    let Options { election, link, fsync, .. } = world.options();
    ELECTIONS * (election.max_us + 2 * (link.latency.max_us + fsync.max_us))
}

/// The longest that a write takes on the disks of these servers. None: one of the disks stalls.
fn fsync_us_max(world: &World, servers: ServerSet) -> Option<u64> {
    let takes_us =
        |server: &Server| (server.disk.stalls_until_us <= world.now_us()).then(|| fsync_us(world, server));
    some(world, servers).map(takes_us).try_fold(0, |most, us| Some(us?.max(most)))
}

/// The longest that a write takes on this server's disk, unless it stalls.
fn fsync_us(world: &World, server: &Server) -> u64 {
    server.disk.fsync.unwrap_or(world.options().fsync).max_us
}

/// How long it takes by this server's clock.
fn by_clock(server: &Server, length_us: u64) -> u64 {
    let speed = (1_000_000 + i64::from(server.clock_ppm)).max(1) as u64;
    (u128::from(length_us) * 1_000_000 / u128::from(speed)) as u64
}

fn active(world: &World) -> impl Iterator<Item = &Server> {
    world.servers().iter().filter(|server| server.is_active())
}

/// Those of the servers that run.
fn some(world: &World, servers: ServerSet) -> impl Iterator<Item = &Server> {
    active(world).filter(move |server| servers.contains(server.node.id()))
}

/// The configurations that servers go by, if they have heard of a cluster, each with those that do. Mostly there is
/// one.
struct Known(Vec<(Configuration, ServerSet)>);

impl Known {
    fn of(world: &World) -> Known {
        let mut known: Vec<(Configuration, ServerSet)> = Vec::new();
        for server in active(world) {
            let configuration = *server.node.configuration();
            match known.iter_mut().find(|(other, _)| *other == configuration) {
                Some((_, servers)) => servers.insert(server.node.id()),
                None => known.push((configuration, [server.node.id()].into_iter().collect())),
            }
        }
        known.retain(|(configuration, _)| !configuration.all_voters().is_empty());
        Known(known)
    }

    /// How many servers are a majority in the smallest of them.
    fn least_majority(&self) -> Option<u32> {
        self.0.iter().map(|(configuration, _)| quorum::majority_of(configuration.voters.len())).min()
    }

    /// Those that these servers go by.
    fn among(&self, servers: ServerSet) -> impl Iterator<Item = &Configuration> {
        let known = self.0.iter().filter(move |(_, those)| !those.and(servers).is_empty());
        known.map(|(configuration, _)| configuration)
    }

    /// Whether these are a majority in every configuration that those go by.
    fn are_enough(&self, these: ServerSet, those: ServerSet) -> bool {
        self.among(those).all(|configuration| quorum::is_quorum(configuration, these))
    }
}

/// Whether one of these may start an election who is no voter for all of them: it was removed and does not know
/// that this is committed, or the others don't know of it yet. A leader sends it nothing, so it hears nobody.
fn strangers(world: &World, known: &Known, servers: ServerSet) -> bool {
    some(world, servers).filter(|server| may_stand(server)).any(|server| {
        let id = server.node.id();
        known.among(servers).any(|one| !one.all_voters().contains(id))
    })
}

/// Whether this server would start an election: if it votes in the last configuration that may be committed
/// (D4.2.2).
fn may_stand(server: &Server) -> bool {
    let node = &server.node;
    let mut possible = node.log().configurations_from(node.commit()).chain([node.configuration()]);
    possible.any(|one| one.all_voters().contains(node.id()))
}

/// Whether these servers could elect one of their own (§5.4.1). Usually the one with the most up-to-date log can win.
/// But if it is a learner in its own log and a voter in that of another server, it starts no election and refuses
/// a vote that the other server needs. The cluster then has to wait for one more voter.
fn has_winner(world: &World, servers: ServerSet) -> bool {
    let end = |server: &Server| (server.node.log().last_term(), server.node.log().last_index());
    some(world, servers).any(|candidate| {
        let grant = some(world, servers).filter(|voter| end(voter) <= end(candidate));
        let votes = grant.map(|voter| voter.node.id()).collect();
        quorum::is_quorum(candidate.node.configuration(), votes) && may_stand(candidate)
    })
}

fn voters_of(world: &World, id: ServerId) -> ServerSet {
    world.server(id).map_or(ServerSet::EMPTY, |server| server.node.configuration().all_voters())
}

/// Whether the votes of those that this server talks with would be enough for it.
fn may_win(server: &Server, lines: &Lines) -> bool {
    let talks = |id: &ServerId| lines.talk(server.node.id(), *id);
    let answer: ServerSet = lines.active.iter().filter(talks).collect();
    quorum::is_quorum(server.node.configuration(), answer)
}

/// How long it takes at most from one heartbeat to the next, wherever in the majority the leader and its
/// follower are: no election timeout may be shorter (§5.6).
fn between_heartbeats_us(world: &World, majority: ServerSet, latency_us: u64) -> Option<u64> {
    let heartbeat_us = world.options().heartbeat_us;
    let slowest_us = some(world, majority).map(|server| by_clock(server, heartbeat_us)).max();
    Some(slowest_us? + latency_us + fsync_us_max(world, majority)?)
}
