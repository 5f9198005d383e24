//! Runs the linearizability searches of all keys round-robin, so that a hard key does not delay a violation
//! in another. The first violation ends the check.

use super::impossible_reads::find_impossible_read;
use super::search::{LinearizationOutcome, LinearizationSearch};
use super::search_input::LinearizationSearchInput;
use super::{
    KeyLinearizabilityResult, LinearizabilityFailure, LinearizabilityLimits, LinearizabilityProgress,
    LinearizabilityReport, LinearizabilityStopReason, LinearizabilityVerdict, failure_message,
    sequential_model,
};
use crate::history::{ClientHistory, HistoryOperation};
use std::collections::BTreeMap;

/// The number of search steps in a key's first turn. It doubles each round, up to `STEPS_MAX`.
const STEPS_FIRST: u64 = 1000;
const STEPS_MAX: u64 = 50_000;
/// The steps spent on a key that is known to fail, to find a valid prefix for the report.
const STEPS_TO_EXPLAIN: u64 = 20_000;

/// The operations on one key.
struct OperationsOnKey<'a> {
    key: &'a str,
    /// The operations' indexes in the history.
    places: Vec<usize>,
    operations: Vec<&'a HistoryOperation>,
}

/// A key whose search has not finished.
struct PendingKeyLinearization<'a> {
    key: OperationsOnKey<'a>,
    search: LinearizationSearch<'a>,
    steps: u64,
}

impl OperationsOnKey<'_> {
    fn places(&self, numbers: &[u32]) -> Vec<usize> {
        numbers.iter().map(|number| self.places[*number as usize]).collect()
    }

    fn failure(&self, order: &[u32], nowhere: &[u32], impossible: bool) -> LinearizabilityFailure {
        let operations = |numbers: &[u32]| -> Vec<&HistoryOperation> {
            numbers.iter().map(|number| self.operations[*number as usize]).collect()
        };
        let (reason, operations) =
            failure_message::non_linearizable_reason(&operations(order), &operations(nowhere), impossible);
        LinearizabilityFailure {
            key: self.key.into(),
            of_key: self.operations.len(),
            order: self.places(order),
            nowhere: self.places(nowhere),
            sentence: failure_message::format_reason(
                self.key,
                &operations,
                &reason,
                &HistoryOperation::describe,
            ),
            operations,
            reason,
        }
    }
}

impl PendingKeyLinearization<'_> {
    fn undecided(self, bound: LinearizabilityStopReason) -> KeyLinearizabilityResult {
        let (order, _) = self.search.longest();
        KeyLinearizabilityResult {
            key: self.key.key.into(),
            order: self.key.places(&order),
            bound: Some(bound),
        }
    }
}

/// Checks all keys. `watch` receives the progress after each turn, and cancels by returning false.
pub(super) fn check_all_keys(
    history: &ClientHistory,
    bounds: LinearizabilityLimits,
    mut watch: impl FnMut(&LinearizabilityProgress) -> bool,
) -> LinearizabilityReport {
    let keys = by_key(history);
    let mut progress = LinearizabilityProgress { keys: keys.len(), ..LinearizabilityProgress::default() };
    let no = |failure, progress| LinearizabilityReport {
        verdict: LinearizabilityVerdict::No(failure),
        keys: Vec::new(),
        progress,
    };

    for key in &keys {
        if let Some(which) = find_impossible_read(&key.operations) {
            return no(impossible_failure(key, which, bounds), progress);
        }
    }

    let mut judged: Vec<KeyLinearizabilityResult> = Vec::new();
    let mut waiting = keys.into_iter();
    let mut turns: Vec<PendingKeyLinearization> = Vec::new();
    let mut steps_of_turn = STEPS_FIRST;
    loop {
        let mut others: u64 = turns.iter().map(|turn| turn.search.allocated_bytes()).sum();
        let mut next = Vec::new();
        let begun = std::mem::take(&mut turns).into_iter();
        let fresh = std::iter::from_fn(|| {
            waiting.next().map(|key| PendingKeyLinearization {
                search: LinearizationSearch::new(LinearizationSearchInput::new(&key.operations)),
                key,
                steps: 0,
            })
        });

        let mut all = begun.chain(fresh);
        while let Some(mut turn) = all.next() {
            others = others.saturating_sub(turn.search.allocated_bytes());
            let allowed = steps_of_turn.min(bounds.steps - turn.steps);
            let mut left = allowed;
            let found = turn.search.run(&mut left, bounds.bytes.saturating_sub(others));
            turn.steps += allowed - left;
            progress.steps += allowed - left;
            progress.bytes = others + turn.search.allocated_bytes();

            match found {
                LinearizationOutcome::Order => {
                    let order = turn.key.places(&turn.search.current_order());
                    judged.push(KeyLinearizabilityResult { key: turn.key.key.into(), order, bound: None });
                    progress.judged += 1;
                }
                LinearizationOutcome::NoOrder => {
                    let (order, nowhere) = turn.search.longest();
                    return no(turn.key.failure(&order, &nowhere, false), progress);
                }
                LinearizationOutcome::OutOfSteps if turn.steps >= bounds.steps => {
                    judged.push(turn.undecided(LinearizabilityStopReason::Steps))
                }
                LinearizationOutcome::OutOfSteps => {
                    others += turn.search.allocated_bytes();
                    next.push(turn);
                }
                LinearizationOutcome::OutOfMemory => {
                    others += turn.search.allocated_bytes();
                    next.push(turn);
                    let largest =
                        (0..next.len()).max_by_key(|at| next[*at].search.allocated_bytes()).unwrap_or(0);
                    let largest = next.remove(largest);
                    others -= largest.search.allocated_bytes();
                    judged.push(largest.undecided(LinearizabilityStopReason::Memory));
                }
            }

            if !watch(&progress) {
                judged.extend(
                    next.into_iter()
                        .chain(all)
                        .map(|turn| turn.undecided(LinearizabilityStopReason::Stopped)),
                );
                return judgement(judged, progress);
            }
        }
        drop(all);

        if next.is_empty() {
            return judgement(judged, progress);
        }
        turns = next;
        steps_of_turn = (2 * steps_of_turn).min(STEPS_MAX);
    }
}

fn judgement(
    mut judged: Vec<KeyLinearizabilityResult>,
    progress: LinearizabilityProgress,
) -> LinearizabilityReport {
    wavetank_base::collections::sort_by(&mut judged, |one, other| one.key.cmp(&other.key));
    let undecided = judged.iter().any(|key| key.bound.is_some());
    if undecided {
        judged.retain(|key| key.bound.is_some());
    }
    let verdict = if undecided { LinearizabilityVerdict::Undecided } else { LinearizabilityVerdict::Yes };
    LinearizabilityReport { verdict, keys: judged, progress }
}

fn by_key(history: &ClientHistory) -> Vec<OperationsOnKey<'_>> {
    let mut keys: BTreeMap<&str, OperationsOnKey> = BTreeMap::new();
    for (place, operation) in history.0.iter().enumerate() {
        // An unanswered read constrains nothing.
        if let Some(key) = operation.op.key()
            && (operation.done.is_some() || !sequential_model::only_reads(&operation.op))
        {
            let new = || OperationsOnKey { key, places: Vec::new(), operations: Vec::new() };
            let of_key = keys.entry(key).or_insert_with(new);
            of_key.places.push(place);
            of_key.operations.push(operation);
        }
    }
    keys.into_values().collect()
}

/// Builds the failure for a read of an impossible value, with the longest order that a short search finds.
fn impossible_failure(
    key: &OperationsOnKey,
    which: usize,
    bounds: LinearizabilityLimits,
) -> LinearizabilityFailure {
    let mut search = LinearizationSearch::new(LinearizationSearchInput::new(&key.operations));
    let mut steps = STEPS_TO_EXPLAIN.min(bounds.steps);
    search.run(&mut steps, bounds.bytes);
    let (order, _) = search.longest();
    key.failure(&order, &[which as u32], true)
}
