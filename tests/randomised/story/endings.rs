//! Tests the caption of a cluster at rest, after random actions such as a learner makes.

use crate::common::{s, seeds};
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use std::collections::BTreeSet;
use wavetank::kv::Op;
use wavetank::raft::{ConfigChange, ServerSet};
use wavetank::sim::{Action, ClientId, Setup};
use wavetank::story::{CaptionScope, Narrator, caption};
use wavetank::timeline::Run;

/// Words that give a reason. `judge.rs` checks that they are true where they are said.
const REASONS: [&str; 10] = [
    "no current leader",
    "doesn't hear from a majority",
    "Since the crash",
    "does not know that it is committed",
    "from a lower term",
    "cut off from",
    "the uncommitted",
    "no new entries",
    "held up",
    "to disk",
];

/// Samples a few actions, some in the middle of what the one before has begun, and then a long wait.
pub fn sample(seed: u64) -> (Setup, Vec<(u64, Action)>) {
    let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
    let size = rng.random_range(2..=7);
    let mut setup = Setup::new(size, seed);
    setup.options.raft.pre_vote = seed.is_multiple_of(5);
    setup.options.raft.noop = seed.is_multiple_of(7);

    let mut at_us = 600_000;
    let mut plan = Vec::new();
    for number in 0..rng.random_range(3..10) {
        let id = s(rng.random_range(1..=size));
        let all = ServerSet::first(size);
        let some: ServerSet = all.iter().filter(|_| rng.random()).collect();
        let op = Op::put("x", number.to_string());
        let actions = match if number == 0 { 0 } else { rng.random_range(0..12) } {
            0..=2 => vec![Action::Submit { op, to: None, mode: None, client: Some(ClientId::local_to(id)) }],
            // Only the leaders accept it.
            3 | 4 => all.iter().map(|server| Action::Propose { server, op: op.clone() }).collect(),
            5 => some.iter().map(Action::crash).collect(),
            6 => some.iter().map(Action::crash).chain(all.iter().map(Action::restart)).collect(),
            7 | 8 => vec![Action::Partition { groups: vec![some, all.minus(some)] }],
            9 => vec![Action::Change { at: None, change: ConfigChange::Remove(id) }],
            _ => vec![Action::Heal],
        };
        plan.extend(actions.into_iter().map(|action| (at_us, action)));
        at_us += if rng.random_bool(0.3) { 18_000 } else { 1_000_000 };
    }
    plan.push((at_us + 3_000_000, Action::Calm));
    (setup, plan)
}

/// Whether running servers differ in their logs, or lack a committed value.
pub fn is_uneven(run: &Run) -> bool {
    let mut running = run.world().servers().iter().filter(|it| it.is_active()).map(|it| it.summary());
    let ends = BTreeSet::from_iter(running.clone().map(|it| (it.last_index, it.last_term)));
    ends.len() > 1 || running.any(|it| it.applied < run.checker().committed())
}

/// Runs until no log, commitIndex, leader or request has changed for two seconds. Returns false if that does not come.
fn come_to_rest(run: &mut Run) -> bool {
    let state = |run: &Run| {
        let logs = Vec::from_iter(
            run.world().servers().iter().map(|it| (it.node.log().last_index(), it.node.commit())),
        );
        (logs, run.checker().leaders().count(), run.world().clients().iter().any(|it| it.call.is_some()))
    };
    (0..10).any(|_| {
        let before = state(run);
        run.run_until(run.world().now_us() + 2_000_000);
        !before.2 && state(run) == before
    })
}

#[test]
fn at_rest_the_caption_says_why_servers_differ() {
    let resting = (0..).filter_map(|seed| {
        let (setup, mut plan) = sample(seed);
        plan.pop();
        let mut run = super::play((setup, plan), |_, _| {});
        come_to_rest(&mut run).then_some((seed, run))
    });
    let mut uneven = 0;
    let mut unexplained = Vec::new();
    for (seed, mut run) in resting.take(seeds(1000) as usize).filter(|(_, run)| is_uneven(run)) {
        uneven += 1;
        // After a minute, the scene has left the narrator's memory.
        for wait_us in [0, 60_000_000] {
            run.run_until(run.world().now_us() + wait_us);
            let told = caption(&mut Narrator::default(), &run, CaptionScope::Run).unwrap();
            let text = format!("{}. {}", told.text, told.detail);
            if is_uneven(&run) && !REASONS.iter().any(|reason| text.contains(reason)) {
                unexplained.push(format!("seed {seed}, {wait_us}: {text} in {}", run.shorthand()));
            }
        }
    }
    println!("{uneven} states are uneven");
    assert!(unexplained.is_empty(), "{}", unexplained.join("\n"));
    assert!(uneven > seeds(1000) / 5, "{uneven}");
}
