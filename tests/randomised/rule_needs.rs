//! Holds the table of what each rule needs, and the count of broken decisions, against fuzzed runs.

use wavetank::explore::rule_needs::RuleNeed;
use wavetank::explore::{FuzzConfig, FuzzFeatureSet, FuzzReport, HealingMode, fuzz_seeds};
use wavetank::raft::{Rule, Rules};
use wavetank::sim::SimOptions;

fn fuzz(plan: FuzzFeatureSet, is_paper: bool, off: Rules) -> FuzzReport {
    let config =
        FuzzConfig { plan, off, until_us: 8_000_000, ending: HealingMode::Never, ..FuzzConfig::new(0..4) };
    let restrict = |options: &mut SimOptions| {
        if is_paper {
            *options = options.clone().restricted_to_paper();
        }
    };
    fuzz_seeds(&config, 1, restrict, |_| true)
}

#[test]
fn a_rule_that_counts_as_untested_has_changed_nothing() {
    let mut wrong = Vec::new();
    for (plan, is_paper) in
        [(FuzzFeatureSet::Figure2, false), (FuzzFeatureSet::All, false), (FuzzFeatureSet::All, true)]
    {
        let usual = fuzz(plan, is_paper, Rules::ALL_ON);
        for &rule in Rule::ALL {
            let counts = fuzz(plan, is_paper, Rules::without(&[rule])).counts;
            let is_right = match counts.of(rule.name()) {
                0 => counts.of("events") == usual.counts.of("events"),
                _ => RuleNeed::of(rule).is_none_or(|need| need.is_fuzzed(plan, is_paper)),
            };
            wrong.extend((!is_right).then_some((plan, is_paper, rule, counts.of(rule.name()))));
        }
    }
    assert_eq!(wrong, []);
}

#[test]
fn the_plan_that_the_table_names_breaks_each_rule_within_the_default_seeds() {
    let is_unbroken = |rule: &&Rule| {
        let is_basic = RuleNeed::of(**rule).is_none_or(|need| need.is_fuzzed(FuzzFeatureSet::Figure2, false));
        let plan = if is_basic { FuzzFeatureSet::Figure2 } else { FuzzFeatureSet::All };
        let config = FuzzConfig { plan, off: Rules::without(&[**rule]), ..FuzzConfig::new(0..100) };
        fuzz_seeds(&config, 1, |_| {}, |report| report.counts.of(rule.name()) == 0).counts.of(rule.name())
            == 0
    };
    assert_eq!(Vec::from_iter(Rule::ALL.iter().filter(is_unbroken)), Vec::<&Rule>::new());
}
