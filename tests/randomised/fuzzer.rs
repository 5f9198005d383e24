//! Tests the fuzzer: each finding has a recording that reproduces it, and no result depends on the number of
//! threads.

use std::sync::Arc;
use wavetank::check::goal::{Goal, GoalMonitor};
use wavetank::explore::{
    ENDING_US, FuzzConfig, FuzzExampleRun, FuzzFeatureSet, FuzzReport, SoughtViolationOrGoal, fuzz_seeds,
};
use wavetank::raft::{Rule, Rules, ServerId};
use wavetank::sim::{Action, Setup};
use wavetank::timeline::{Recording, Run};

fn seeds(count: u64) -> FuzzConfig {
    FuzzConfig { until_us: 20_000_000, ..FuzzConfig::new(0..count) }
}

fn go(what: &FuzzConfig, threads: usize) -> FuzzReport {
    fuzz_seeds(what, threads, |_| {}, |_| true)
}

fn first(report: &FuzzReport) -> &FuzzExampleRun {
    report.first.as_ref().expect("something was found")
}

/// Replays a recording after a round trip through JSON.
fn again(recording: &Recording) -> Run {
    Run::replay(&Recording::from_json(&recording.to_json()).unwrap()).unwrap()
}

#[test]
fn a_broken_rule_is_found_and_its_recording_ends_where_the_property_is_violated() {
    for plan in [FuzzFeatureSet::Figure2, FuzzFeatureSet::All] {
        let off = Rules::without(&[Rule::OneVotePerTerm]);
        let report = go(&FuzzConfig { plan, off, ..seeds(200) }, 2);
        let hit = first(&report);
        assert_eq!((report.hits, report.runs), (1, hit.seed + 1), "it stops at the first");
        let violation = hit.violation.as_ref().expect("a promise fell");
        assert_eq!(report.violations.get(&violation.property), Some(&1));
        let run = again(&hit.recording);
        assert_eq!(run.violations().first(), Some(violation));
        assert_eq!(run.world().events() - 1, violation.event.0, "the run ends with that event");
        // The seed alone reproduces the finding.
        let alone = go(&FuzzConfig { plan, off, seeds: hit.seed..hit.seed + 1, ..seeds(0) }, 1);
        assert_eq!(alone.first.as_ref(), Some(hit));
    }
}

#[test]
fn nothing_of_a_report_depends_on_the_threads() {
    let off = Rules::without(&[Rule::QuorumOfAll]);
    let first_of = |all| go(&FuzzConfig { off, all, ..seeds(30) }, 1).first;
    assert_eq!(first_of(true), first_of(false), "the first find is the first, however many follow");
    for all in [false, true] {
        let what = FuzzConfig { off, all, ..seeds(30) };
        let alone = go(&what, 1);
        assert!(alone.hits > 0 && alone.counts.of("writes") > 0);
        assert_eq!(alone.runs == 30, all, "{} runs", alone.runs);
        for threads in [2, 5] {
            assert_eq!(go(&what, threads), alone, "{threads} threads");
        }
    }
}

#[test]
fn with_every_rule_on_nothing_falls_and_it_was_not_idle() {
    for plan in [FuzzFeatureSet::Figure2, FuzzFeatureSet::All] {
        let report = go(&FuzzConfig { plan, ..seeds(40) }, 2);
        assert_eq!((report.runs, report.hits, report.first.as_ref()), (40, 0, None));
        assert_eq!(report.simulated_us, 40 * (20_000_000 + ENDING_US));
        assert!(report.violations.is_empty());
        let trouble = [
            "crashes",
            "pauses",
            "partitions",
            "cuts in one direction",
            "messages lost",
            "moments taken in hand",
        ];
        let work = ["second copies that arrived", "writes", "requests done", "entries committed"];
        let endings = ["storms that ended for everyone", "storms that ended for a majority", "leaders due"];
        let more = ["changes begun", "pieces of snapshots", "clocks set", "leases run out"];
        let more = more.iter().filter(|_| plan == FuzzFeatureSet::All);
        for what in trouble.iter().chain(&work).chain(&endings).chain(more) {
            assert!(report.counts.of(what) > 0, "{what}: {:#?}", report.counts);
        }
    }
}

#[test]
fn a_goal_is_hunted_for_and_holds_where_the_recording_ends_and_not_before() {
    let goal: Goal = "leaders >= 2 and any s: role(s) = leader and commit(s) >= 3".parse().unwrap();
    let report = go(&FuzzConfig { target: SoughtViolationOrGoal::Goal(goal.clone()), ..seeds(100) }, 2);
    let hit = first(&report);
    assert_eq!(hit.violation, None, "two leaders of different terms break nothing");
    let run = again(&hit.recording);
    assert!(GoalMonitor::new(goal.clone()).observe(&(run.world(), run.checker())));
    let mut before = hit.recording.clone();
    before.end.k = before.end.k.saturating_sub(1);
    before.actions.retain(|stamped| stamped.when < hit.recording.end);
    before.end = before.end.max(before.actions.last().map(|stamped| stamped.when).unwrap_or_default());
    let run = again(&before);
    assert!(
        !GoalMonitor::new(goal).observe(&(run.world(), run.checker())),
        "one event earlier it did not hold"
    );
}

#[test]
fn options_can_be_had_otherwise_in_every_run_and_in_every_switch_of_them() {
    let what = FuzzConfig {
        plan: FuzzFeatureSet::All,
        target: SoughtViolationOrGoal::Goal("leaders >= 1".parse().unwrap()),
        ..seeds(20)
    };
    let report =
        fuzz_seeds(&what, 1, |options| (options.raft.noop, options.link.loss_ppm) = (true, 0), |_| true);
    assert!(first(&report).recording.setup.options.raft.noop);
    let loss = FuzzConfig {
        target: SoughtViolationOrGoal::Goal("leaders >= 9".parse().unwrap()),
        seeds: 0..60,
        servers: 3,
        ..what
    };
    let drawn = fuzz_seeds(&loss, 2, |_| {}, |_| true);
    let without = fuzz_seeds(&loss, 2, |options| options.link.loss_ppm = 0, |_| true);
    assert!(without.counts.of("messages lost") < drawn.counts.of("messages lost"));
    let (_, actions) =
        FuzzFeatureSet::All.sample(3, 0, 60_000_000, Rules::ALL_ON, |options| options.raft.max_entries = 77);
    let switched = actions.iter().filter_map(|(_, action)| match action {
        Action::SetOptions { options } => Some(options.raft.max_entries),
        _ => None,
    });
    let switched: Vec<u32> = switched.collect();
    assert!(!switched.is_empty() && switched.iter().all(|&entries| entries == 77));
}

#[test]
fn fuzzing_is_called_off_between_runs_and_says_so() {
    let mut shown = Vec::new();
    let report = fuzz_seeds(
        &seeds(1000),
        2,
        |_| {},
        |so_far| {
            shown.push(so_far.runs);
            so_far.runs < 4
        },
    );
    assert_eq!(shown, [1, 2, 3, 4]);
    assert!(report.cancelled && report.runs == 4 && report.first.is_none());
    let off = Rules::without(&[Rule::QuorumOfAll]);
    let found = fuzz_seeds(&FuzzConfig { off, ..seeds(100) }, 1, |_| {}, |so_far| so_far.hits == 0);
    assert!(!found.cancelled, "it had found what it was after");
    assert_eq!((found.hits, found.violations.len()), (1, 1));
}

#[test]
fn fuzzing_from_a_moment_goes_on_from_there_with_its_servers_and_rules() {
    let setup = Setup { rules_off: Rules::without(&[Rule::OneVotePerTerm]), ..Setup::new(4, 7) };
    let mut here = Run::new(&setup).unwrap();
    here.run_until(1_000_000);
    here.act(Action::Crash { server: ServerId::new(2).unwrap() }).unwrap();
    here.run_until(1_500_000);
    assert!(here.violations().is_empty());
    let from = Some(Arc::new(here.clone()));
    let report = go(&FuzzConfig { from: from.clone(), ..seeds(100) }, 2);
    assert_eq!(report, go(&FuzzConfig { from, ..seeds(100) }, 1));
    let hit = first(&report);
    let before = here.recording();
    assert_eq!(hit.recording.actions[..before.actions.len()], before.actions);
    assert!(hit.recording.actions.len() > before.actions.len());
    let run = again(&hit.recording);
    assert_eq!(run.world().servers().len(), 4);
    assert_eq!(run.violations().first(), hit.violation.as_ref());
    assert!(run.violations()[0].at_us >= 1_500_000 && hit.recording.setup == before.setup);
}
