//! Tests the table of rules that need each other: its stored results match a new search, and every pair has a
//! recording.

use crate::common::folders::read_visible;
use std::collections::BTreeSet;
use wavetank::check::Property;
use wavetank::explore::rule_pair_interactions::{
    EXTENTS, InterdependentRulePair, PROPERTIES, RULES, RuleDependencyKind, RulePairSearchBounds,
    RulePairSearchResult, SERVERS, fewest_steps, is_harmless, rows, search_without,
};
use wavetank::explore::{
    SearchBounds, SearchConfig, SearchStepGranularity, SearchStopReason, first_violations, search,
};
use wavetank::learn::lesson::{FewestMoves, GoalTracker, experiment};
use wavetank::raft::{Rule, Rules};
use wavetank::timeline::{Recording, Run};

fn facts() -> Vec<RulePairSearchResult> {
    let read = |line: &str| serde_json::from_str(line).unwrap_or_else(|why| panic!("{line}: {why}"));
    include_str!("../../docs/together.ndjson").lines().map(read).collect()
}

fn plain() -> SearchConfig {
    SearchConfig {
        threads: 1,
        ..SearchConfig::new(SERVERS, SearchStepGranularity::Gesture, "violated".parse().unwrap())
    }
}

fn recording(row: &InterdependentRulePair) -> Recording {
    let path = format!("{}/../../static/together/{}.json", env!("CARGO_MANIFEST_DIR"), row.name());
    let text = std::fs::read_to_string(&path).unwrap_or_else(|why| panic!("{path}: {why}"));
    Recording::from_json(&text).unwrap_or_else(|why| panic!("{path}: {why}"))
}

/// Whether the run of a recording violates a property while these rules are off.
fn violates(recording: &Recording, off: &[Rule], property: Property) -> bool {
    let setup = wavetank::sim::Setup { rules_off: Rules::without(off), ..recording.setup.clone() };
    let run = Run::replay(&Recording { setup, ..recording.clone() }).expect("it can be done again");
    run.violations().iter().any(|violation| violation.property == property)
}

#[test]
fn every_row_has_a_run_and_needs_both_rules_off() {
    let rows = rows(&facts());
    assert!(!rows.is_empty());
    for row in &rows {
        let recording = recording(row);
        assert!(violates(&recording, &row.off, row.property), "{}", row.name());
        for rule in row.off {
            assert!(!violates(&recording, &[rule], row.property), "{}: {rule} alone", row.name());
        }
    }
    let kept = read_visible(concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/together"));
    let mut kept: BTreeSet<String> = kept.map(|entry| entry.file_name().into_string().unwrap()).collect();
    assert!(kept.remove("index.json"));
    assert_eq!(kept, rows.iter().map(|row| format!("{}.json", row.name())).collect());
}

/// Checks the index of pairs that the page loads. `WAVETANK_GOLDEN=write` rewrites it.
#[test]
fn the_index_has_every_row_with_its_fewest_moves() {
    let line = |row: &InterdependentRulePair| {
        let (recording, rules) = (format!("{}.json", row.name()), row.off.map(Rule::name));
        serde_json::json!({ "recording": recording, "rules": rules, "property": row.property, "par": row.gestures })
            .to_string()
    };
    let index = format!("[\n{}\n]\n", rows(&facts()).iter().map(line).collect::<Vec<_>>().join(",\n"));
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/together/index.json");
    if std::env::var("WAVETANK_GOLDEN").is_ok_and(|value| value == "write") {
        std::fs::write(path, &index).unwrap();
    }
    assert_eq!(std::fs::read_to_string(path).unwrap_or_default(), index);
}

/// Each pair's recording has as many moves, as the page counts them, as the search found. It reaches the
/// experiment's goal, but not with only one of the rules off.
#[test]
fn every_pair_is_an_experiment_that_its_recording_solves() {
    for row in rows(&facts()) {
        let recording = recording(&row);
        let lesson = experiment(
            &recording,
            &row.off,
            row.property,
            None,
            Some(FewestMoves { gestures: row.gestures, proven: true }),
        );
        let start = lesson.opening(0).unwrap();
        let mut watch = GoalTracker::new(&start, vec![lesson.steps[0].goals[0].goal.clone()]);
        assert_eq!(watch.reached(), [false], "{}", row.name());
        watch.follow(&Run::replay(&recording).unwrap(), u64::MAX);
        assert_eq!((watch.reached(), watch.moves()), (&[true][..], row.gestures), "{}", row.name());
    }
}

/// Repeats the stored searches that have few states.
#[test]
fn the_facts_are_what_a_search_finds() {
    let facts = facts();
    let few = facts.iter().filter(|fact| fact.whole && fact.states < 20_000);
    let mut looked = 0;
    for fact in few {
        let asked = (fact.wanted.as_slice(), fact.steps.unwrap_or(u32::MAX));
        assert_eq!(search_without(&fact.off, fact.within, asked, &plain(), |_| true).as_ref(), Some(fact));
        looked += 1;
    }
    assert!(looked >= 5, "{looked} facts");
}

#[test]
fn each_property_falls_as_soon_as_a_search_for_it_alone_says() {
    let extent = RulePairSearchBounds { terms: 2, logs: 1, restarts: 1, held: 1 };
    for off in [Rule::OneVotePerTerm, Rule::QuorumOfAll, Rule::LogSurvivesCrash] {
        let rules = Rules::without(&[off]);
        let within = SearchConfig { rules, bounds: extent.bounds(), steps_max: 10, ..plain() };
        let (violations, _) = first_violations(&within, &PROPERTIES, |_| true);
        for property in PROPERTIES {
            let goal = format!("violated({property:?})").parse().unwrap();
            let alone = search(&SearchConfig { goal, ..within.clone() }, |_| true);
            let violations =
                violations.iter().find(|(violated, _)| *violated == property).map(|(_, run)| run.len());
            assert_eq!(violations, alone.run.map(|run| run.len()), "{off}: {property}");
        }
    }
    // With every rule on, no violation is reported.
    let tiny = SearchBounds { restarts_max: 0, ..extent.bounds() };
    let (violations, found) =
        first_violations(&SearchConfig { bounds: tiny, ..plain() }, &PROPERTIES, |_| true);
    assert!(violations.is_empty());
    assert_eq!(found.ended, SearchStopReason::Exhausted);
}

fn fact(off: &[Rule], violated: &[(Property, u32)]) -> RulePairSearchResult {
    RulePairSearchResult {
        off: off.to_vec(),
        within: EXTENTS[0],
        wanted: PROPERTIES.to_vec(),
        steps: None,
        whole: true,
        states: 1,
        violated: violated.iter().copied().collect(),
    }
}

/// A pair is classified by what its rules violate alone and together.
#[test]
fn rows_follow_from_facts() {
    use Property::{ElectionSafety, LogMatching};
    let [one, other] = [RULES[0], RULES[1]];
    for (alone, others, both, kind) in [
        (&[][..], &[][..], &[(ElectionSafety, 5)][..], Some(RuleDependencyKind::Together)),
        (&[], &[(ElectionSafety, 7)], &[(ElectionSafety, 5)], Some(RuleDependencyKind::Masked)),
        (&[], &[(ElectionSafety, 5)], &[(ElectionSafety, 5)], None),
        (
            &[],
            &[(ElectionSafety, 5)],
            &[(ElectionSafety, 5), (LogMatching, 9)],
            Some(RuleDependencyKind::Masked),
        ),
        (&[(LogMatching, 3)], &[(LogMatching, 4)], &[(LogMatching, 2)], None),
        (&[(LogMatching, 3)], &[(LogMatching, 4)], &[(ElectionSafety, 6)], Some(RuleDependencyKind::Besides)),
        (&[(LogMatching, 3)], &[(ElectionSafety, 4)], &[(ElectionSafety, 3)], None),
        (&[], &[], &[], None),
    ] {
        let facts = [fact(&[one], alone), fact(&[other], others), fact(&[one, other], both)];
        assert_eq!(is_harmless(&facts, one), alone.is_empty());
        let rows = rows(&facts);
        assert_eq!(rows.first().map(|row| row.kind), kind, "{alone:?} {others:?} {both:?}");
        for row in rows {
            assert_eq!(Some(row.gestures), fewest_steps(&facts, &row.off, row.property));
        }
    }
}
