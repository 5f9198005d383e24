//! Combines the results of all test runs in a stage of the course.

use crate::checks::Stage;
use crate::coverage::{Situation, find_gap};
use crate::failure::{Failure, Verdict};
use crate::judge::Finding;
use serde::Serialize;
use std::collections::BTreeSet;

/// The result of testing one stage of the course.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Outcome {
    /// The number of step tests that were run.
    pub drills: u64,
    /// The number of scenarios that were run.
    pub scenes: u64,
    /// The number of fault runs.
    pub storms: u64,
    /// The number of server steps that were checked.
    pub steps: u64,
    /// How much time was simulated.
    pub simulated_us: u64,
    /// Findings that fail no stage, one of each check, the most harmful first.
    pub notes: Vec<Verdict>,
    /// Why the stage failed.
    pub failure: Option<Failure>,
    /// The other checks that step tests broke, the most harmful first. They may have the same cause as
    /// `failure`.
    pub others: Vec<Verdict>,
}

/// The findings and statistics of one finished test run.
pub struct Ran<T> {
    pub steps: u64,
    pub simulated_us: u64,
    pub notes: Vec<Finding>,
    pub situations: BTreeSet<Situation>,
    pub found: Option<Found<T>>,
}

/// Accumulates the results of a stage's test runs.
#[derive(Default)]
pub struct OutcomeBuilder {
    pub outcome: Outcome,
    notes: Vec<Finding>,
    situations: BTreeSet<Situation>,
    /// Whether the caller stopped the tests early.
    is_cut: bool,
}

pub enum Found<T> {
    /// A finding that a replay reproduced, with the test and its number of inputs.
    Repeatable(Finding, T, usize),
    /// A failure that can't be replayed and shrunk.
    Final(Box<Failure>),
}

impl OutcomeBuilder {
    /// Adds a run's statistics and notes, and returns its finding if that is reproducible.
    pub fn add<T>(&mut self, ran: Ran<T>) -> Option<(Finding, T, usize)> {
        self.outcome.steps += ran.steps;
        self.outcome.simulated_us += ran.simulated_us;
        self.situations.extend(ran.situations);
        for note in ran.notes {
            if self.notes.iter().all(|known| known.check != note.check) {
                self.notes.push(note);
            }
        }

        match ran.found? {
            Found::Repeatable(finding, test, inputs) => Some((finding, test, inputs)),
            Found::Final(failure) => {
                self.outcome.failure = Some(*failure);
                None
            }
        }
    }

    pub fn continues(&mut self, is_wanted: bool) -> bool {
        self.is_cut |= !is_wanted;
        is_wanted && self.outcome.failure.is_none()
    }

    /// Returns the combined result. If a whole `stage` was run, it also fails when the tests missed a
    /// required situation.
    pub fn finish(mut self, stage: Option<Stage>) -> Outcome {
        let gap = stage.filter(|_| !self.is_cut).and_then(|stage| find_gap(stage, &self.situations));
        self.notes.sort_by_key(|note| note.cost().rank());
        Outcome {
            notes: self.notes.iter().map(Verdict::of).collect(),
            failure: self.outcome.failure.take().or_else(|| gap.as_ref().map(Failure::without_run)),
            ..self.outcome
        }
    }
}
