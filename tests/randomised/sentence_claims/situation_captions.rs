//! Tests that captions about the cluster's situation are true, both now and as predictions of a run without
//! further actions.

use crate::common::seeds;
use std::collections::BTreeSet;
use wavetank::explain::{ClusterProgressObstacle, situation};
use wavetank::explore::FuzzFeatureSet;
use wavetank::raft::{Index, Rule, Rules, ServerId, ServerSet};
use wavetank::sim::{Action, ClientId, Endpoint, EventKind, Setup, World};
use wavetank::timeline::Run;

const UNTIL_US: u64 = 8_000_000;
/// How far ahead a prediction is tested: several election timeouts.
const AHEAD_US: u64 = 1_000_000;

/// Whether `holds` stays true on a copy of the run, until a schedule acts.
fn stays(run: &Run, holds: impl Fn(&Run) -> bool) -> bool {
    let (mut copy, until_us) = (run.clone(), run.world().now_us() + AHEAD_US);
    while copy.world().now_us() < until_us && copy.step().is_some() {
        if copy.events().back().is_some_and(|event| matches!(event.what, EventKind::Acted { .. })) {
            break;
        }
        if !holds(&copy) {
            return false;
        }
    }
    true
}

fn running(world: &World) -> ServerSet {
    world
        .servers()
        .iter()
        .filter(|server| server.up && !server.paused)
        .map(|server| server.node.id())
        .collect()
}

fn reaches(world: &World, id: ServerId) -> ServerSet {
    let cuts = world.network().cuts();
    let linked = |other: &ServerId| !cuts[id.slot()].contains(*other) && !cuts[other.slot()].contains(id);
    running(world).iter().filter(linked).collect()
}

/// Whether a server leads, and does not commit the entry at `index` while it leads its present term.
fn cannot_commit(run: &Run, leader: ServerId, index: Index) -> bool {
    let now = &run.world().server(leader).unwrap().node;
    let uncommitted = |later: &Run| {
        let node = &later.world().server(leader).unwrap().node;
        node.term() != now.term() || node.commit() < index
    };
    now.is_leader() && stays(run, uncommitted)
}

fn is_true(run: &Run, found: ClusterProgressObstacle, text: &str) -> bool {
    let world = run.world();
    let node = |id| &world.server(id).unwrap().node;
    let progress = |run: &Run| (run.checker().committed(), run.checker().leaders().count());
    let stands_still = || stays(run, |later| progress(later) == progress(run));
    match found {
        ClusterProgressObstacle::TooFewRunning { running: claimed } => {
            claimed == running(world) && stands_still()
        }
        ClusterProgressObstacle::NoMajorityConnected => stands_still(),
        ClusterProgressObstacle::StuckWrite { leader, index, reached } => {
            let has_it = node(leader).log().get(index).is_some();
            has_it && reached == reaches(world, leader) && cannot_commit(run, leader, index)
        }
        ClusterProgressObstacle::LeaderCutOff { leader, reached } => {
            reached == reaches(world, leader)
                && cannot_commit(run, leader, node(leader).log().last_index().next())
        }
        ClusterProgressObstacle::TwoLeaders { old, new } => {
            let lead = node(old).is_leader() && node(new).is_leader() && node(old).term() < node(new).term();
            lead && (!text.contains("cannot") || cannot_commit(run, old, node(old).log().last_index().next()))
        }
        ClusterProgressObstacle::ClientWaits { server } => {
            let sent = run.events().iter().rev().flat_map(|event| event.sent.iter().rev());
            let last = sent.into_iter().find(|name| name.from == Endpoint::Client(ClientId::PERSON));
            !world.server(server).unwrap().up && last.is_some_and(|name| name.to == Endpoint::Server(server))
        }
        ClusterProgressObstacle::SplitVote { term } => {
            stays(run, |later| later.checker().leader_of(term).is_none())
        }
        _ => false,
    }
}

/// Checks each situation of a run with faults at its first event, when most messages are still in flight.
/// Returns the kinds of situations seen.
fn check(plan: FuzzFeatureSet, seed: u64, off: Rules) -> BTreeSet<String> {
    let (setup, actions) = plan.sample(seed, 0, UNTIL_US, off, |_| {});
    let mut run = Run::new(&setup).unwrap();
    let (mut kinds, mut last) = (BTreeSet::new(), None);
    let mut look = |run: &Run| {
        let now = situation(run.world());
        if let Some(found) = now.filter(|_| now != last) {
            let text = found.said(run.world()).to_string();
            assert!(is_true(run, found, &text), "{plan:?} {seed}, event {}: {text}", run.world().events());
            kinds.insert(format!("{found:?}").chars().take_while(char::is_ascii_alphabetic).collect());
        }
        last = now;
    };
    for (at_us, action) in actions {
        while run.next_us().is_some_and(|next_us| next_us <= at_us) {
            run.step();
            look(&run);
        }
        run.run_until(at_us);
        // A refused action changes nothing.
        let _ = run.act(action);
        look(&run);
    }
    kinds
}

#[test]
fn what_a_situation_calls_impossible_does_not_happen() {
    let runs =
        (0..seeds(600)).flat_map(|seed| [(FuzzFeatureSet::All, seed), (FuzzFeatureSet::Figure2, seed)]);
    let kinds: BTreeSet<String> = runs.flat_map(|(plan, seed)| check(plan, seed, Rules::ALL_ON)).collect();
    assert_eq!(kinds.len(), 7, "{kinds:?}");
}

#[test]
fn a_leader_whose_heartbeats_arrive_is_reported_not_to_hear() {
    let mut run = Run::new(&Setup::new(3, 8)).unwrap();
    run.run_until(1_000_000);
    let leader = run.world().leader().unwrap().node.id();
    let others = ServerId::first(3).filter(|id| *id != leader).collect::<Vec<_>>();
    let mut cut = |from, to| {
        run.act(Action::Cut { from, to }).unwrap();
        run.run_until(run.world().now_us() + 50_000);
        situation(run.world()).map(|found| found.said(run.world()).to_string()).unwrap_or_default()
    };
    cut(others[0], leader);
    assert!(cut(others[1], leader).contains("cannot hear their replies"));
    cut(leader, others[0]);
    assert!(cut(leader, others[1]).contains("cannot reach any other server"));
}

#[test]
fn a_term_whose_leader_has_left_the_voters_is_no_split_vote() {
    check(FuzzFeatureSet::All, 495, Rules::ALL_ON);
}

#[test]
fn situations_stay_true_with_each_rule_off() {
    for (seed, &rule) in (0..).zip(Rule::ALL) {
        check(FuzzFeatureSet::All, seed, Rules::without(&[rule]));
    }
}
