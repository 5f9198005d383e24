//! Tests every pair of fifteen features together, in three orders, with twenty random runs each. Each feature
//! is well tested alone, but bugs hide in their interactions.
//!
//! A feature is either an **option** (PreVote, CheckQuorum, stickiness, lease, ReadIndex, catch-up,
//! snapshots, sessions, the no-op, pipelining) or an **operation** (a transfer, a single change, a joint
//! change, a pause, clock drift). The three orders are:
//!
//! - *Both on*: options are set from the start, and operations are repeated once there is a leader.
//! - *The first switched on while running*: the second is on from the start, and already in use when the
//!   first is set for all servers, or first performed.
//! - *The second switched on while running*: the reverse.
//!
//! Several times in a run, both features are exercised at nearly the same moment ([`feature_actions`]). An option is
//! exercised by the situation that it exists for: an isolated leader for CheckQuorum, a new server for
//! catch-up, reads for ReadIndex. Other options are random. Other operations are not performed, apart from
//! one or two short faults that any cluster survives. Then all faults are healed, and the cluster runs
//! undisturbed.
//!
//! What has to hold ([`leader_stability_check`], [`transfers`], [`client_replies`]):
//!
//! - with PreVote, CheckQuorum and stickiness on, a leader that in every election timeout hears a majority of the
//!   configuration in force, is not asked to hand over and does not leave the configuration, keeps leading.
//!   Otherwise, where a majority is up and connected, some server leads within five election timeouts;
//! - a transfer to a server that is reachable and caught up ends with it leading, if no message is lost and nobody
//!   times out meanwhile; else some server leads within two election timeouts, split votes not counted;
//! - a client's request ends in bounded time, if only by the client knowing that the outcome is unknown; what an
//!   administrator is told is true ([`admin_request_checks`]);
//! - the checker finds nothing.
//!
//! Each combination counts how often each premise held, and fails if one never did.
//!
//! `WAVETANK_STORMS=400` sets the runs for each combination (200 with `WAVETANK_LONG`).
//! `WAVETANK_CELL='transfer × joint'` selects combinations by name, and `WAVETANK_STORM=17` a single run. The
//! recording of a failed run is saved in `target/seams`.

mod admin_request_checks;
mod client_replies;
mod combined_checker;
mod fault_run;
mod feature_actions;
mod features;
mod leader_stability_check;
mod transfers;

use combined_checker::CheckPremiseCounts;
use fault_run::{FeaturePairRunResult, run_combination};
use features::{FeatureCombination, RaftFeature};
use std::time::Instant;
use wavetank::explore::{for_seeds, threads};

const FAULT_RUNS: u64 = 20;

/// A number from the environment, if it is set.
fn number(name: &str) -> Option<u64> {
    std::env::var(name).ok().map(|text| text.parse().expect("the variable holds a number"))
}

fn fault_run_numbers() -> std::ops::Range<u64> {
    let usual = if std::env::var_os("WAVETANK_LONG").is_some() {
        10 * FAULT_RUNS
    } else {
        crate::common::seeds(FAULT_RUNS)
    };
    match number("WAVETANK_STORM") {
        Some(run_number) => run_number..run_number + 1,
        None => 0..number("WAVETANK_STORMS").unwrap_or(usual),
    }
}

/// The results of all runs of one feature combination.
#[derive(Default)]
struct FeaturePairResults {
    fault_runs: u64,
    premise_counts: CheckPremiseCounts,
    failed: Vec<(u64, String)>,
}

impl FeaturePairResults {
    fn add(&mut self, run_number: u64, result: FeaturePairRunResult) {
        self.fault_runs += 1;
        self.premise_counts.add(&result.premise_counts);
        self.failed.extend(result.failure.map(|wrong| (run_number, wrong)));
    }

    /// Returns the premises that must hold at least once for this combination, but never did.
    fn never_held(&self, cell: FeatureCombination) -> Vec<&'static str> {
        let hands_over = cell.has(RaftFeature::Transfer);
        let premises = [
            ("a leader that is heard", self.premise_counts.stable_leaders),
            ("a majority without a leader", self.premise_counts.leaderless_periods),
            ("a request", self.premise_counts.requests),
            ("a transfer that nothing disturbs", if hands_over { self.premise_counts.transfers } else { 1 }),
        ];
        premises.into_iter().filter(|(_, times)| *times == 0).map(|(premise, _)| premise).collect()
    }
}

#[test]
fn every_two_features_work_together() {
    let wanted = std::env::var("WAVETANK_CELL").unwrap_or_default();
    let cells: Vec<FeatureCombination> =
        FeatureCombination::all().filter(|cell| cell.to_string().contains(&wanted)).collect();
    let (run_numbers, began) = (fault_run_numbers(), Instant::now());
    let each = run_numbers.end - run_numbers.start;
    let mut rows: Vec<FeaturePairResults> = cells.iter().map(|_| FeaturePairResults::default()).collect();
    for_seeds(
        0..cells.len() as u64 * each,
        threads(),
        |n| run_combination(cells[(n / each) as usize], run_numbers.start + n % each),
        |n, result| {
            rows[(n / each) as usize].add(run_numbers.start + n % each, result);
            true
        },
    );
    let mut wrong = Vec::new();
    for (cell, row) in cells.iter().zip(&rows) {
        println!("{cell}: {} storms, {} failed; {}", row.fault_runs, row.failed.len(), row.premise_counts);
        wrong.extend(
            row.failed.iter().map(|(run_number, failure)| format!("{cell}, storm {run_number}: {failure}")),
        );
        // With fewer runs, a premise may never hold just by chance.
        if each >= FAULT_RUNS {
            wrong.extend(row.never_held(*cell).iter().map(|premise| format!("{cell}: never {premise}")));
        }
    }
    println!("{} cells, {} storms each, in {:.1} s", cells.len(), each, began.elapsed().as_secs_f64());
    assert!(!cells.is_empty(), "no cell is called ‘{wanted}’");
    assert!(wrong.is_empty(), "{} things went wrong:\n{}", wrong.len(), wrong.join("\n"));
}

#[test]
fn the_table_has_each_pair_in_three_ways() {
    let names: std::collections::BTreeSet<String> =
        FeatureCombination::all().map(|cell| cell.to_string()).collect();
    assert_eq!((FeatureCombination::all().count(), names.len()), (315, 315));
    assert!(names.contains("checkQuorum × joint, joint later"), "{names:?}");
}
