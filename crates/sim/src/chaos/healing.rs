//! Ends the faults of a random run, for all servers or only for a majority.

use super::{FaultRng, range};
use crate::action::Action;
use crate::ids::{Endpoint, PacketName};
use crate::options::{NetworkLinkOptions, SimOptions};
use crate::rng::{DistributionShape, Seed};
use crate::server::Server;
use crate::workload::Workload;
use crate::world::World;
use rand::SeedableRng;
use rand::rngs::Xoshiro256PlusPlus;
use wavetank_raft::{Configuration, Index, Options, ServerId, ServerSet, Timer, quorum};

/// A fast link without loss or duplication.
const CLEAN: NetworkLinkOptions = NetworkLinkOptions {
    latency: range(1000, 2000),
    shape: DistributionShape::Uniform,
    loss_ppm: 0,
    duplicate_ppm: 0,
};

/// Returns the actions that end all faults: they bring servers up, repair links, release held messages,
/// restore default timings and stop background clients. The protocol's options stay.
#[must_use]
pub fn heal_all(world: &World) -> Vec<Action> {
    let everyone: ServerSet = world.ids().collect();
    let mut actions: Vec<Action> = end_schedules(world).chain([reset_timings(world)]).collect();
    if world.workload().is_some() {
        actions.push(Action::Workload(Workload::none()));
    }
    if world.network().any_cut() {
        actions.push(Action::Heal);
    }

    actions.extend(clean_links(world, everyone));
    actions.extend(everyone.iter().flat_map(|id| heal_server(world, id)));
    actions.extend(release_held_messages(world, |_| true));
    actions
}

/// A plan that ends the faults for a majority of the servers only.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MajorityHealingPlan {
    /// The servers that are healed.
    pub majority: ServerSet,
    /// Whether a server outside the majority stays up with links to it.
    pub disturbed: bool,
    /// The actions that carry out the plan.
    pub actions: Vec<Action>,
}

/// Whether the fault run with this seed heals only a majority by default, as half of all seeds do.
#[must_use]
pub fn heals_a_majority_only(seed: Seed) -> bool {
    FaultRng(Xoshiro256PlusPlus::seed_from_u64(seed.0 ^ 0x0e2d_0e2d)).one_in(2)
}

/// Returns one last fault for the healed servers, after which Raft must still elect a leader. The seed
/// chooses none, or one of these:
///
/// - A power failure: all servers restart at once.
/// - The same, and the server with the least up-to-date log gets a clock twice as fast. It times out first,
///   and should not win. Not used with leases, which assume better clocks.
/// - The leader can send but no longer receive, and all others start an election at once.
#[must_use]
pub fn final_fault(world: &World, among: ServerSet) -> Vec<Action> {
    let dice = &mut FaultRng(Xoshiro256PlusPlus::seed_from_u64(world.setup().seed.0 ^ 0x0ff0_0ff0));
    let up =
        || world.servers().iter().filter(|server| server.is_active() && among.contains(server.node.id()));
    let ids = || up().map(|server| server.node.id());
    let restart = |clock: Option<Action>| {
        let crash = ids().map(|server| Action::Crash { server });
        crash.chain(clock).chain(ids().map(|server| Action::Restart { server })).collect()
    };

    match dice.between(0, 3) {
        0 => restart(None),
        1 if !world.options().raft.lease => {
            let end = |server: &&Server| (server.node.log().last_term(), server.node.log().last_index());
            let first = up().min_by_key(end).map(|server| server.node.id());
            restart(first.map(|server| Action::SetClock { server, ppm: 1_000_000 }))
        }
        2 => {
            let leads = |server: &&Server| server.node.is_leader();
            let leader = up().filter(leads).max_by_key(|server| server.node.term());
            let Some(leader) = leader.map(|server| server.node.id()) else { return Vec::new() };
            let others = || ids().filter(move |&id| id != leader);
            let cut = others().map(|from| Action::Cut { from, to: leader });
            cut.chain(others().map(|server| Action::Fire { server, timer: Timer::Election })).collect()
        }
        _ => Vec::new(),
    }
}

/// Like [`heal_all`], but heals only a random majority, chosen by the run's seed. All other faults remain.
///
/// Each running server outside the majority crashes or is cut off from it. If PreVote, CheckQuorum and
/// stickiness are all on, it may instead stay connected, in one or both directions. Clients still reach every
/// server.
///
/// The majority is a quorum in every configuration that its members may use. Returns `None` if no proper
/// subset of the servers qualifies.
#[must_use]
pub fn heal_majority(world: &World) -> Option<MajorityHealingPlan> {
    let dice = &mut FaultRng(Xoshiro256PlusPlus::seed_from_u64(world.setup().seed.0 ^ 0xca1a_ca1a));
    let majorities = majorities(world);
    let majority = *majorities.get(dice.index_below(majorities.len())?)?;

    let mut calm =
        MajorityHealingPlan { majority, disturbed: false, actions: end_schedules(world).collect() };
    let outside: Vec<ServerId> = world.ids().filter(|id| !majority.contains(*id)).collect();
    for id in outside {
        calm.exclude_server(world, id, dice);
    }

    calm.actions.push(reset_timings(world));
    for (from, to) in pairs(majority) {
        if world.network().is_cut(Endpoint::Server(from), Endpoint::Server(to)) {
            calm.actions.push(Action::Mend { from, to });
        }
    }
    calm.actions.extend(clean_links(world, majority));
    calm.actions.extend(majority.iter().flat_map(|id| heal_server(world, id)));

    let inside = |end: Endpoint| end.server().is_none_or(|id| majority.contains(id));
    calm.actions.extend(release_held_messages(world, |name| inside(name.from) && inside(name.to)));
    Some(calm)
}

impl MajorityHealingPlan {
    /// Plans what happens to a server outside the majority, so that it cannot disrupt the majority.
    fn exclude_server(&mut self, world: &World, id: ServerId, dice: &mut FaultRng) {
        let Some(server) = world.server(id).filter(|server| server.is_active()) else { return };
        let Options { pre_vote, check_quorum, stickiness, .. } = world.options().raft;
        let ignored = pre_vote && check_quorum && stickiness;
        let enough = possible_configurations(world, server).all(|one| quorum::is_quorum(one, self.majority));
        let both_ways = |calm: &mut MajorityHealingPlan| {
            for member in calm.majority.iter() {
                calm.cut(world, id, member);
                calm.cut(world, member, id);
            }
        };

        match dice.between(0, 5) {
            0 | 1 if !ignored => self.actions.push(Action::Crash { server: id }),
            _ if !ignored => both_ways(self),
            // The healed servers are no quorum in a configuration that this server may use, so it could still
            // win an election.
            _ if !enough => self.actions.push(Action::Crash { server: id }),
            0 => self.actions.push(Action::Crash { server: id }),
            1 => both_ways(self),
            // Cut its links in one direction only.
            2 | 3 => {
                self.disturbed = true;
                let deaf = dice.one_in(2);
                for member in self.majority.iter() {
                    let (from, to) = if deaf { (member, id) } else { (id, member) };
                    self.cut(world, from, to);
                }
            }
            // Leave the server running, and keep its links as bad as they are.
            _ => {
                self.disturbed = true;
                for member in self.majority.iter() {
                    self.pin_link(world, id, member);
                    self.pin_link(world, member, id);
                }
            }
        }
    }

    fn cut(&mut self, world: &World, from: ServerId, to: ServerId) {
        if !world.network().is_cut(Endpoint::Server(from), Endpoint::Server(to)) {
            self.actions.push(Action::Cut { from, to });
        }
    }

    /// Pins a link's current settings, so that a better default does not improve it.
    fn pin_link(&mut self, world: &World, from: ServerId, to: ServerId) {
        let link = world.network().link(Endpoint::Server(from), Endpoint::Server(to));
        if link != CLEAN {
            self.actions.push(Action::SetLink { from: Some(from), to: Some(to), link });
        }
    }
}

/// Returns all quorums that exclude at least one server that is not retired, in a fixed order.
fn majorities(world: &World) -> Vec<ServerSet> {
    let there = world.servers().iter().filter(|server| !server.retired);
    let there: Vec<&Server> = there.collect();
    let set = |bits: u32| -> Vec<&Server> {
        there.iter().enumerate().filter(|(nth, _)| bits >> nth & 1 == 1).map(|(_, &server)| server).collect()
    };
    let is_one = |servers: &Vec<&Server>| {
        let ids: ServerSet = servers.iter().map(|server| server.node.id()).collect();
        let mut known = servers.iter().flat_map(|server| possible_configurations(world, server)).peekable();
        known.peek().is_some() && known.all(|one| quorum::is_quorum(one, ids))
    };

    let all_but_one = (1..(1u32 << there.len()) - 1).map(set).filter(is_one);
    all_but_one.map(|servers| servers.iter().map(|server| server.node.id()).collect()).collect()
}

/// Returns the configurations that a server uses or may fall back to: those in its log that can still be
/// truncated, and the one before them.
fn possible_configurations<'a>(world: &World, server: &'a Server) -> impl Iterator<Item = &'a Configuration> {
    let committed = world.servers().iter().map(|server| server.node.commit()).max().unwrap_or(Index(0));
    let node = &server.node;
    let known = node.log().configurations_from(committed).chain([node.configuration()]);
    known.filter(|configuration| !configuration.all_voters().is_empty())
}

/// Returns the action that ends all fault schedules, if any are running.
fn end_schedules(world: &World) -> impl Iterator<Item = Action> + use<> {
    let any = !world.schedules().running().is_empty();
    any.then_some(Action::Calm).into_iter()
}

fn reset_timings(world: &World) -> Action {
    Action::SetOptions {
        options: world.options().with_timings_of(&SimOptions { link: CLEAN, ..SimOptions::default() }).into(),
    }
}

fn pairs(servers: ServerSet) -> impl Iterator<Item = (ServerId, ServerId)> {
    let others = move |from| servers.iter().filter(move |&to| to != from).map(move |to| (from, to));
    servers.iter().flat_map(others)
}

fn clean_links(world: &World, servers: ServerSet) -> impl Iterator<Item = Action> {
    let bad = |(from, to): &(ServerId, ServerId)| {
        world.network().own_link(*from, *to).is_some_and(|link| link != CLEAN)
    };
    let clean = |(from, to)| Action::SetLink { from: Some(from), to: Some(to), link: CLEAN };
    pairs(servers).filter(bad).map(clean)
}

/// Returns the actions that bring a server up and reset its clock and disk.
fn heal_server(world: &World, id: ServerId) -> Vec<Action> {
    let Some(server) = world.server(id) else { return Vec::new() };
    let mut actions = Vec::new();
    if server.clock_ppm != 0 {
        actions.push(Action::SetClock { server: id, ppm: 0 });
    }
    if server.disk.lies || server.disk.fsync.is_some() {
        actions.push(Action::SetDisk { server: id, lies: false, fsync: None });
    }

    match (server.up, server.paused) {
        (false, _) if server.retired => {}
        (false, _) => actions.push(Action::Restart { server: id }),
        (true, true) => actions.push(Action::Resume { server: id }),
        (true, false) => {}
    }
    actions
}

/// Releases the held messages that match `which`, in the order of their names.
fn release_held_messages(world: &World, which: impl Fn(PacketName) -> bool) -> impl Iterator<Item = Action> {
    let held = world.network().held().map(|packet| packet.name);
    let mut held: Vec<PacketName> = held.filter(|&name| which(name)).collect();
    wavetank_base::collections::sort(&mut held);
    held.into_iter().map(|message| Action::Release { message })
}
