//! Combines the results of all test runs in a stage of the course.

use super::failure_report::{FindingDescription, GuestTestFailure};
use super::print_samples::add_samples;
use super::situation_coverage::{RequiredTestSituation, find_gap};
use crate::judge::GuestTestFinding;
use crate::stages_and_checks::CourseStage;
use crate::transcript_step::FailureTranscriptStep;
use serde::Serialize;
use std::collections::BTreeSet;

/// The result of testing one stage of the course.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct StageOutcome {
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
    pub notes: Vec<FindingDescription>,
    /// Why the stage failed.
    pub failure: Option<GuestTestFailure>,
    /// The other checks that step tests broke, the most harmful first. They may have the same cause as
    /// `failure`.
    pub others: Vec<FindingDescription>,
    /// The first steps that printed something new.
    #[serde(skip)]
    pub(crate) prints: Vec<FailureTranscriptStep>,
}

/// The findings and statistics of one finished test run.
pub struct TestRunSummary<T> {
    pub steps: u64,
    pub simulated_us: u64,
    pub notes: Vec<GuestTestFinding>,
    pub situations: BTreeSet<RequiredTestSituation>,
    pub prints: Vec<FailureTranscriptStep>,
    pub found: Option<DetectedFailure<T>>,
}

/// Accumulates the results of a stage's test runs.
#[derive(Default)]
pub struct StageOutcomeBuilder {
    pub outcome: StageOutcome,
    notes: Vec<GuestTestFinding>,
    situations: BTreeSet<RequiredTestSituation>,
    /// Whether the caller stopped the tests early.
    pub is_cancelled: bool,
}

pub enum DetectedFailure<T> {
    /// A finding that a replay reproduced, with the test and its number of inputs.
    Repeatable(GuestTestFinding, T, usize),
    /// A failure that can't be replayed and shrunk.
    Final(Box<GuestTestFailure>),
}

impl StageOutcomeBuilder {
    /// Adds a run's statistics and notes, and returns its finding if that is reproducible.
    pub fn add<T>(&mut self, ran: TestRunSummary<T>) -> Option<(GuestTestFinding, T, usize)> {
        self.outcome.steps += ran.steps;
        self.outcome.simulated_us += ran.simulated_us;
        self.situations.extend(ran.situations);
        add_samples(&mut self.outcome.prints, ran.prints);
        for note in ran.notes {
            if self.notes.iter().all(|known| known.check != note.check) {
                self.notes.push(note);
            }
        }

        match ran.found? {
            DetectedFailure::Repeatable(finding, test, inputs) => Some((finding, test, inputs)),
            DetectedFailure::Final(failure) => {
                self.outcome.failure = Some(*failure);
                None
            }
        }
    }

    pub fn continues(&mut self, is_wanted: bool) -> bool {
        self.is_cancelled |= !is_wanted;
        is_wanted && self.outcome.failure.is_none()
    }

    /// Returns the combined result. If a whole `stage` was run, it also fails when the tests missed a
    /// required situation.
    pub fn finish(mut self, stage: Option<CourseStage>) -> StageOutcome {
        let gap = stage.filter(|_| !self.is_cancelled).and_then(|stage| find_gap(stage, &self.situations));
        self.notes.sort_by_key(|note| note.cost().rank());
        StageOutcome {
            notes: self.notes.iter().map(FindingDescription::of).collect(),
            failure: self.outcome.failure.take().or_else(|| gap.as_ref().map(GuestTestFailure::without_run)),
            ..self.outcome
        }
    }
}
