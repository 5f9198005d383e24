//! Tests that the sentences which explain events are true. In runs with random faults, with all rules on and
//! with each one off, every claim is compared with its event, the messages sent, and the servers before and
//! after. The comparison shares no code with the sentences.
//!
//! `WAVETANK_CLAIMS_SEEDS=40` sets the number of runs for each plan and rule (20 with `WAVETANK_LONG`),
//! `WAVETANK_CLAIMS_US` their length, and `WAVETANK_CLAIMS_SHOWN` how many failures are printed.

mod claim_checker;
mod situation_captions;
mod verify;

use crate::common::seeds;
use claim_checker::SentenceClaimChecker;
use wavetank::explore::{FaultScript, FuzzFeatureSet, HealingMode, heal_and_settle, inject_faults};
use wavetank::raft::{Rule, Rules};
use wavetank::sim::World;

/// The length of each run, in microseconds.
const UNTIL_US: u64 = 8_000_000;

/// Reads a number from an environment variable, or returns `usual`.
fn number_from_env(name: &str, usual: u64) -> u64 {
    std::env::var(name).ok().and_then(|text| text.parse().ok()).unwrap_or(usual)
}

/// Simulates one run with faults, and returns the observer that checked its claims.
fn run_with_faults(plan: FuzzFeatureSet, seed: u64, off: Rules) -> SentenceClaimChecker {
    let until_us = number_from_env("WAVETANK_CLAIMS_US", UNTIL_US);
    let (setup, actions): FaultScript = plan.sample(seed, 0, until_us, off, |_| {});
    let mut world = World::new(&setup);
    let mut witness = SentenceClaimChecker::new(&world);
    let mut done = inject_faults(&mut world, actions, until_us, &mut witness);
    if seed.is_multiple_of(2) {
        heal_and_settle(&mut world, HealingMode::Drawn, &mut witness, &mut done);
    }
    witness
}

/// Asserts that all claims are true in each case, which is a rule to switch off and a first seed.
fn holds(cases: &[(Option<Rule>, u64)]) {
    let usual = if std::env::var_os("WAVETANK_LONG").is_some() { 20 } else { seeds(2) };
    let seeds = number_from_env("WAVETANK_CLAIMS_SEEDS", usual);
    let (mut wrong, mut claims) = (Vec::new(), 0);
    for &(rule, first) in cases {
        let off = rule.map_or(Rules::ALL_ON, |rule| Rules::without(&[rule]));
        let plans = [FuzzFeatureSet::All, FuzzFeatureSet::Figure2];
        for (plan, seed) in
            plans.into_iter().flat_map(|plan| (first..first + seeds).map(move |seed| (plan, seed)))
        {
            let witness = run_with_faults(plan, seed, off);
            let name = rule.map_or("all rules on", |rule| rule.name());
            wrong.extend(witness.failures.into_iter().map(|text| format!("{plan:?} {seed}, {name}: {text}")));
            claims += witness.claims;
        }
    }
    assert!(claims > 1000, "{claims} claims");
    let shown: Vec<&String> =
        wrong.iter().take(number_from_env("WAVETANK_CLAIMS_SHOWN", 20) as usize).collect();
    assert!(wrong.is_empty(), "{} of {claims} claims are not so:\n{shown:#?}", wrong.len());
}

#[test]
fn sentence_claims_are_true_with_all_rules_on() {
    holds(&(0..4).map(|part| (None, 100 * part)).collect::<Vec<_>>());
}

/// Tests half of the rules, so that the two halves can run in parallel.
fn half(odd: u64) {
    let rules = (0..).zip(Rule::ALL).map(|(number, &rule)| (Some(rule), 1000 * (number + 1)));
    holds(&rules.filter(|(_, first)| first / 1000 % 2 == odd).collect::<Vec<_>>());
}

#[test]
fn sentence_claims_are_true_with_each_rule_off_first_half() {
    half(1);
}

#[test]
fn sentence_claims_are_true_with_each_rule_off_second_half() {
    half(0);
}

#[test]
fn two_leaders_of_a_term_are_reported_to_be_elected_only_where_they_were() {
    let (mut found, mut wrong) = (0, Vec::new());
    for (seed, rule) in
        (0..seeds(40)).flat_map(|seed| [(seed, Rule::StepDownOnHigherTerm), (seed, Rule::OneVotePerTerm)])
    {
        let witness = run_with_faults(FuzzFeatureSet::Figure2, seed, Rules::without(&[rule]));
        found += witness.two_leaders;
        wrong.extend(witness.failures);
    }
    assert!(found > 0, "no term had two leaders");
    assert!(wrong.is_empty(), "{wrong:#?}");
}
