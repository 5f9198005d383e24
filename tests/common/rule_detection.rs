//! Helpers to check that runs with random faults detect a rule that is switched off.

use wavetank::check::{Property, PropertyChecker};
use wavetank::explore::{FAULT_DURATION_US, FaultScript, inject_faults};
use wavetank::raft::{Rule, Rules};
use wavetank::sim::World;

/// Calls `work` for each seed in `0..seeds`, on two threads. The results are in seed order.
pub fn for_seeds<T: Send>(seeds: u64, work: impl Fn(u64) -> T + Sync) -> Vec<T> {
    let mut results = Vec::new();
    wavetank::explore::for_seeds(0..seeds, 2, work, |_, result| {
        results.push(result);
        true
    });
    results
}

/// Runs random faults with a rule off. Returns the first violated property of each seed that finds one.
pub fn caught(rule: Rule, seeds: u64, plan: impl Fn(u64) -> FaultScript + Sync) -> Vec<Property> {
    let found = for_seeds(seeds, |seed| {
        let (mut setup, actions) = plan(seed);
        setup.rules_off = Rules::without(&[rule]);
        let mut world = World::new(&setup);
        let mut checker = PropertyChecker::new(&world);
        inject_faults(&mut world, actions, FAULT_DURATION_US, &mut checker);
        checker.violations().first().map(|violation| violation.property)
    });
    found.into_iter().flatten().collect()
}

/// Asserts that random faults detect each rule's absence within the given number of seeds.
pub fn assert_caught(rules: &[(Rule, u64)], plan: impl Fn(u64) -> FaultScript + Sync) {
    for &(rule, seeds) in rules {
        let found = caught(rule, seeds, &plan);
        println!("{rule}: {} of {seeds} storms; first {:?}", found.len(), found.first());
        assert!(!found.is_empty(), "{rule} is off, and no storm of {seeds} notices");
    }
}
