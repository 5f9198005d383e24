//! Scripts that generate the recordings in `static/broken`, each with one rule off. `kill_matrix.rs` checks
//! what they violate, and which step refuses with the rule on.
//!
//! After changing a script, regenerate its recording and then its description:
//! `WAVETANK_GOLDEN=write cargo test --test it learn::broken_rules::`, then the same with `--test it
//! learn::kill_matrix::`.

use crate::common;
mod disk;
mod figure2;
mod liveness;
mod membership;
mod reads;
mod script_helpers;
mod snapshots;

use wavetank::check::{Property, PropertyChecker};
use wavetank::learn::broken_rules;
use wavetank::raft::{Rule, Rules};
use wavetank::sim::{Seed, World, chaos};

/// The rules whose absence alone violates no safety property. They matter for liveness, or when another rule
/// is off.
const SAFE_ALONE: [Rule; 10] = [
    Rule::RefuseStaleVoteRequest,
    Rule::RandomisedTimeouts,
    Rule::VoteTimerOnlyOnGrant,
    Rule::AppendTimerOnlyCurrent,
    Rule::PreVote,
    Rule::CheckQuorum,
    Rule::Stickiness,
    Rule::TransferWaitsForCatchUp,
    Rule::LearnersCatchUpFirst,
    Rule::RemovedLeaderStepsDownAfterCommit,
];

#[test]
fn what_only_costs_time_is_safe() {
    for rule in SAFE_ALONE {
        for seed in 0..common::seeds(60) {
            let plan = if seed % 2 == 0 { chaos::plan } else { chaos::plan_with_extensions };
            let (mut setup, actions) = plan(Seed(seed), 0, 20_000_000);
            setup.rules_off = Rules::without(&[rule]);
            let mut world = World::new(&setup);
            let mut checker = PropertyChecker::new(&world);
            for (at_us, action) in actions {
                world.run_until(at_us, &mut checker);
                let _ = world.act(&action, &mut checker);
            }
            let unsafe_ones =
                checker.violations().iter().filter(|found| found.property != Property::Liveness);
            assert_eq!(unsafe_ones.count(), 0, "{rule}, seed {seed}: {:?}", checker.violations());
        }
    }
}

/// The files with the scripts.
const FILES: [&str; 6] = [
    include_str!("broken_rules/disk.rs"),
    include_str!("broken_rules/figure2.rs"),
    include_str!("broken_rules/liveness.rs"),
    include_str!("broken_rules/membership.rs"),
    include_str!("broken_rules/reads.rs"),
    include_str!("broken_rules/snapshots.rs"),
];

#[test]
fn every_recording_has_its_script() {
    // Ignore whitespace, so that formatting does not matter.
    let source: String = FILES.concat().split_whitespace().collect();
    for &rule in Rule::ALL {
        let scripts = ["falls", "falls_in", "falls_as"]
            .map(|how| source.matches(&format!("{how}(Rule::{rule:?},")).count());
        let recordings = broken_rules::of(rule).filter(|row| row.falls.is_some()).count();
        assert_eq!(scripts.iter().sum::<usize>(), recordings, "{rule}");
    }
}
