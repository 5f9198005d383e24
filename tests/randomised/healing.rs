//! Tests the two ways to end fault injection: healing all servers, or only a random majority. Liveness must
//! hold after both, and be violated if a rule that it needs is off.

use crate::common::{least, seeds};
use wavetank::check::{Property, PropertyChecker};
use wavetank::explore::{
    FuzzConfig, FuzzFeatureSet, FuzzReport, HealingMode, SoughtViolationOrGoal, fuzz_seeds, inject_faults,
};
use wavetank::raft::{Configuration, Rule, Rules, ServerId, ServerSet, quorum};
use wavetank::sim::chaos::{self, MajorityHealingPlan};
use wavetank::sim::{Action, Endpoint, NetworkLinkOptions, PacketName, Seed, SimOptions, World};

const FAULT_DURATION_US: u64 = 15_000_000;

fn endings(seeds: u64, plan: FuzzFeatureSet, ending: HealingMode, off: &[Rule]) -> FuzzConfig {
    let off = Rules::without(off);
    let target = SoughtViolationOrGoal::Any;
    FuzzConfig {
        plan,
        until_us: FAULT_DURATION_US,
        ending,
        off,
        target,
        all: true,
        ..FuzzConfig::new(0..seeds)
    }
}

/// Switches on PreVote, CheckQuorum and stickiness, with which a majority tolerates messages from unhealed
/// servers.
fn ignoring(options: &mut SimOptions) {
    (options.raft.pre_vote, options.raft.check_quorum, options.raft.stickiness) = (true, true, true);
}

fn go(what: &FuzzConfig, adjust: fn(&mut SimOptions)) -> FuzzReport {
    fuzz_seeds(what, 2, adjust, |_| true)
}

#[test]
fn liveness_holds_for_those_for_whom_a_fault_run_has_ended() {
    let nothing: fn(&mut SimOptions) = |_| {};
    let table = [
        ("Figure 2", FuzzFeatureSet::Figure2, nothing, seeds(500)),
        ("all of Raft", FuzzFeatureSet::All, nothing, seeds(500)),
        ("all of Raft, with others heard", FuzzFeatureSet::All, ignoring, seeds(1200)),
    ];
    for (what, plan, adjust, seeds) in table {
        let report = go(&endings(seeds, plan, HealingMode::Majority, &[]), adjust);
        assert_eq!(report.hits, 0, "{what}: {:?}", report.first.map(|hit| (hit.seed, hit.violation)));
        let majorities = report.counts.of("storms that ended for a majority");
        assert!(majorities * 10 >= seeds * 7, "{what}: {majorities} of {seeds}");
        assert!(report.counts.of("leaders due") > 4 * seeds, "{what}: it was hardly looked");
    }
}

/// Returns the number of runs whose first violation is of Liveness.
fn violated(rule: Rule, ending: HealingMode) -> u64 {
    let report = go(&endings(300, FuzzFeatureSet::Figure2, ending, &[rule]), ignoring);
    report.violations.get(&Property::Liveness).copied().unwrap_or(0)
}

#[test]
fn a_leader_that_does_not_step_down_is_in_the_way_of_the_others() {
    // A leader that can send but not receive keeps its followers for ever. Both endings can leave such a
    // leader.
    for ending in [HealingMode::Healed, HealingMode::Majority] {
        assert!(violated(Rule::CheckQuorum, ending) > 0, "{ending:?}");
    }
}

/// Returns the world of a seed after fault injection, before healing.
fn after_faults(seed: u64, plan: FuzzFeatureSet, adjust: fn(&mut SimOptions)) -> World {
    let (setup, actions) = plan.sample(seed, 0, FAULT_DURATION_US, Rules::ALL_ON, adjust);
    let mut world = World::new(&setup);
    let mut checker = PropertyChecker::new(&world);
    inject_faults(&mut world, actions, FAULT_DURATION_US, &mut checker);
    world
}

/// The faults of the servers, links and messages outside the healed majority.
#[derive(Debug, PartialEq)]
struct UnhealedFaults {
    servers: Vec<(bool, bool, i32)>,
    links: Vec<(ServerId, ServerId, Option<NetworkLinkOptions>, bool)>,
    held: Vec<PacketName>,
}

impl UnhealedFaults {
    fn of(world: &World, majority: ServerSet) -> UnhealedFaults {
        let outside = |id: &ServerId| !majority.contains(*id);
        let servers = world.servers().iter().filter(|server| outside(&server.node.id()));
        let pairs = world.ids().flat_map(|from| world.ids().map(move |to| (from, to)));
        let links = pairs.filter(|(from, to)| from != to && outside(from) && outside(to));
        let cut = |from, to| world.network().is_cut(Endpoint::Server(from), Endpoint::Server(to));
        let held = world.network().packets().filter(|packet| packet.held).map(|packet| packet.name);
        let any_outside = |name: &PacketName| {
            [name.from, name.to].iter().filter_map(|end| end.server()).any(|id| outside(&id))
        };
        let mut held: Vec<PacketName> = held.filter(any_outside).collect();
        held.sort_unstable();
        UnhealedFaults {
            servers: servers.map(|server| (server.up, server.paused, server.clock_ppm)).collect(),
            links: links
                .map(|(from, to)| (from, to, world.network().own_link(from, to), cut(from, to)))
                .collect(),
            held,
        }
    }
}

#[test]
fn a_majority_heals_and_all_other_faults_stay() {
    let nothing: fn(&mut SimOptions) = |_| {};
    let (mut seen, mut heard, mut crashed, mut faulty) = (0, 0, 0, 0);
    for seed in 0..seeds(240) {
        let adjust = if seed % 3 == 0 { ignoring } else { nothing };
        let plan = if seed % 2 == 0 { FuzzFeatureSet::All } else { FuzzFeatureSet::Figure2 };
        let mut world = after_faults(seed, plan, adjust);
        let Some(MajorityHealingPlan { majority, disturbed, actions }) = chaos::heal_majority(&world) else {
            continue;
        };
        let before = UnhealedFaults::of(&world, majority);
        let mut checker = PropertyChecker::new(&world);
        for action in &actions {
            assert!(world.act(action, &mut checker).is_ok(), "seed {seed}: {action:?}");
        }
        // Healing may crash servers outside the majority, but must change nothing else there.
        let mut after = UnhealedFaults::of(&world, majority);
        let crashes = actions.iter().filter(|action| matches!(action, Action::Crash { .. })).count();
        for (now, then) in after.servers.iter_mut().zip(&before.servers) {
            if (now.0, now.1) == (false, false) && then.0 {
                now.0 = true;
            }
        }
        assert_eq!(after, before, "seed {seed}");
        assert_majority_is_well(&world, majority, seed);
        let cut = |a, b| world.network().is_cut(Endpoint::Server(a), Endpoint::Server(b));
        let outside = world.servers().iter().filter(|s| s.is_active() && !majority.contains(s.node.id()));
        let talks = outside.filter(|server| {
            majority.iter().any(|id| !cut(server.node.id(), id) || !cut(id, server.node.id()))
        });
        assert_eq!(talks.count() > 0, disturbed, "seed {seed}");
        seen += 1;
        heard += u64::from(disturbed);
        crashed += crashes;
        faulty += u64::from(
            before.servers.iter().any(|server| *server != (true, false, 0)) || !before.held.is_empty(),
        );
    }
    println!("{seen} majorities, {heard} hear others, {crashed} crashes, {faulty} with faults that stay");
    assert!(seen > least(150) && heard > least(30) && crashed > least(30) && faulty > least(60));
}

fn assert_majority_is_well(world: &World, majority: ServerSet, seed: u64) {
    let cut = |a, b| world.network().is_cut(Endpoint::Server(a), Endpoint::Server(b));
    for id in majority.iter() {
        let server = world.server(id).expect("it is there");
        assert!(server.is_active() && server.clock_ppm == 0 && !server.disk.lies, "seed {seed}: {id}");
        let known = *server.node.configuration();
        let enough = known == Configuration::NOBODY || quorum::is_quorum(&known, majority);
        assert!(enough, "seed {seed}: {majority} is no majority of {known}");
        for other in majority.iter().filter(|&other| other != id) {
            let link = world.network().link(Endpoint::Server(id), Endpoint::Server(other));
            assert!(!cut(id, other) && link.loss_ppm == 0 && link.latency.max_us == 2000, "seed {seed}");
        }
    }
    let inside = |end: Endpoint| end.server().is_none_or(|id| majority.contains(id));
    let mut held = world.network().packets().filter(|packet| packet.held).map(|packet| packet.name);
    assert!(!held.any(|name| inside(name.from) && inside(name.to)), "seed {seed}");
}

#[test]
fn every_other_fault_run_ends_for_a_majority_and_always_the_same_one() {
    let majorities = (0..1000).filter(|&seed| chaos::heals_a_majority_only(Seed(seed))).count();
    assert!((450..550).contains(&majorities), "{majorities}");
    let drawn = |seed| chaos::heal_majority(&after_faults(seed, FuzzFeatureSet::All, |_| {}));
    let first: Vec<_> = (0..20).map(drawn).collect();
    assert_eq!(first, (0..20).map(drawn).collect::<Vec<_>>());
    let sets: std::collections::BTreeSet<_> = first.iter().flatten().map(|calm| calm.majority).collect();
    assert!(sets.len() > 10, "{sets:?}");
}
