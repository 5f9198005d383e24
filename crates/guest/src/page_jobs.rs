//! The test jobs that the page sends to its sandbox, and their replies. Both travel as JSON.

use crate::live_run::{LearnerCodeRunRequest, LearnerCodeRunResult};
use crate::replay::step_replay::ShownStep;
use crate::report::failure_report::{FindingDescription, GuestTestFailure};
use crate::report::print_samples::{PRINT_SAMPLES_SHOWN, add_samples};
use crate::report::stage_outcome::StageOutcome;
use crate::stages_and_checks::CourseStage;
use crate::suite::{FAULT_RUNS, GuestTestKind, GuestTestSuite};
use crate::transcript_step::FailureTranscriptStep;
use serde::{Deserialize, Serialize};
use std::ops::Range;
use wavetank_explain::sentences::CaptionText;
use wavetank_raft::{Rule, ServerId};

/// How many fault runs go into each part when a job is split to run in parallel.
const FAULT_RUNS_PER_PART: u64 = 10;

/// A request from the page to test or run a learner's server.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum SandboxTestJob {
    /// Runs these stages, up to the first failure.
    Test(Vec<CourseStage>),
    /// Runs a stage's own tests, because other parts of the job run those of the earlier stages.
    OwnTests(CourseStage),
    /// Plays the last stage's fault runs with these seeds, up to the first failure.
    Storms(Range<u64>),
    /// Looks for a fault run in which breaking the named check leads to a property violation.
    Cost(CourseStage, String),
    /// Advances a live run that the learner steers.
    Watch(Box<LearnerCodeRunRequest>),
    /// Begins a live run with the scene of this stage, and for a storm with this seed.
    Scene(CourseStage, u64),
    /// Traces the live run's last step among so many events, of this server or else of any.
    Trace(u64, Option<ServerId>),
}

/// A job's progress: the current stage of the course, and the percentage of it that is done.
pub type SandboxTestProgress = (CourseStage, u64);

/// The result of testing or running a learner's server.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum SandboxTestResult {
    /// The tests passed.
    Passed(PagePassReport),
    /// A stage failed.
    Failed(Box<PageFailureReport>),
    /// A live run was advanced.
    Watched(Box<LearnerCodeRunResult>),
    /// A step of the live run, unless it has no such step.
    Traced(Option<Box<ShownStep>>),
}

/// A pass as the page shows it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct PagePassReport {
    /// Findings that fail no stage.
    pub notes: Vec<FindingDescription>,
    /// The first steps that printed something new.
    prints: Vec<FailureTranscriptStep>,
}

impl PagePassReport {
    /// Returns the samples of what the server printed, each below its step.
    #[must_use]
    pub fn write_prints(&self) -> Vec<TranscriptLine> {
        let mut lines = Vec::new();
        for step in self.prints.iter().take(PRINT_SAMPLES_SHOWN) {
            write_step(step, &mut lines);
        }
        lines
    }

    /// Whether the server printed more different texts than are shown.
    #[must_use]
    pub fn has_more_prints(&self) -> bool {
        self.prints.len() > PRINT_SAMPLES_SHOWN
    }
}

/// A failure as the page shows it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PageFailureReport {
    /// The stage that failed.
    pub stage: CourseStage,
    /// The description of the problem.
    pub verdict: FindingDescription,
    /// The verdict's sentence, as a headline and the rest.
    pub caption: CaptionText,
    /// The broken rule, in one sentence.
    pub rule: String,
    /// The rule whose example recording shows the mistake's consequence.
    pub example: Option<Rule>,
    /// The line at which a handler failed.
    pub line: Option<u64>,
    /// The steps that the run shows one by one.
    pub steps: Vec<ShownStep>,
    /// The index of the step that decided the verdict.
    pub deciding: Option<usize>,
    /// The number of events after which the run opens, unless it opens at its end.
    pub opens_at: Option<u64>,
    /// The faults and steps that led to the failure. A step's effects and printed output are indented.
    pub script: Vec<TranscriptLine>,
    /// More facts about the run, such as an exception's traceback.
    pub remarks: Vec<String>,
    /// All faults and steps of the run, as text.
    pub whole_run: String,
    /// The recorded run, as JSON.
    pub run: Option<String>,
}

/// A line in the page's list of steps.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct TranscriptLine {
    /// The line with its indentation.
    pub text: String,
    /// Whether the learner's code printed it.
    pub is_printed: bool,
}

impl TranscriptLine {
    fn plain(text: String) -> TranscriptLine {
        TranscriptLine { text, is_printed: false }
    }
}

fn write_step(step: &FailureTranscriptStep, lines: &mut Vec<TranscriptLine>) {
    lines.push(TranscriptLine::plain(step.input.clone()));
    lines.extend(
        step.printed.lines().map(|text| TranscriptLine { text: format!("    | {text}"), is_printed: true }),
    );
    lines.extend(step.outcome.iter().map(|text| TranscriptLine::plain(format!("    {text}"))));
}

fn failed(stage: CourseStage, failure: GuestTestFailure) -> SandboxTestResult {
    let mut script = failure.faults.iter().cloned().map(TranscriptLine::plain).collect();
    for step in &failure.script_with_lines() {
        write_step(step, &mut script);
    }

    SandboxTestResult::Failed(Box::new(PageFailureReport {
        stage,
        verdict: failure.verdict,
        caption: failure.caption,
        rule: failure.rule,
        example: failure.check.and_then(|check| check.example()),
        line: failure.line,
        opens_at: failure
            .deciding
            .filter(|_| failure.is_decided_earlier)
            .map(|at| failure.steps[at].event + 1),
        deciding: failure.deciding,
        steps: failure.steps,
        script,
        remarks: failure.remarks,
        whole_run: failure.whole_run,
        run: failure.run.map(|document| document.to_json()),
    }))
}

impl SandboxTestResult {
    fn of(stage: CourseStage, outcome: StageOutcome) -> SandboxTestResult {
        match outcome.failure {
            Some(failure) => failed(stage, failure),
            None => {
                SandboxTestResult::Passed(PagePassReport { notes: outcome.notes, prints: outcome.prints })
            }
        }
    }

    fn of_live(
        stage: CourseStage,
        played: Result<LearnerCodeRunResult, Box<GuestTestFailure>>,
    ) -> SandboxTestResult {
        played.map_or_else(|failure| failed(stage, *failure), |it| SandboxTestResult::Watched(Box::new(it)))
    }

    /// Merges the replies to a job's parts, stopping at the first that does not pass.
    pub fn merge(parts: impl Iterator<Item = SandboxTestResult>) -> SandboxTestResult {
        let mut all = PagePassReport::default();
        for part in parts {
            let SandboxTestResult::Passed(mut more) = part else { return part };
            more.notes.retain(|note| all.notes.iter().all(|known| known.check != note.check));
            all.notes.append(&mut more.notes);
            add_samples(&mut all.prints, more.prints);
        }
        SandboxTestResult::Passed(all)
    }
}

impl SandboxTestJob {
    /// Splits the job into parts that can run in parallel.
    #[must_use]
    pub fn split(&self) -> Vec<SandboxTestJob> {
        let fault_run_jobs = (0..FAULT_RUNS / FAULT_RUNS_PER_PART)
            .map(|nth| SandboxTestJob::Storms(nth * FAULT_RUNS_PER_PART..(nth + 1) * FAULT_RUNS_PER_PART));
        let SandboxTestJob::Test(stages) = self else { return vec![self.clone()] };

        let mut parts = Vec::new();
        let mut previous = 0;
        for &stage in stages {
            if stage as u8 != previous + 1 {
                parts.push(SandboxTestJob::Test(vec![stage]));
            } else if stage == CourseStage::Storm {
                parts.extend(fault_run_jobs.clone());
            } else {
                parts.push(SandboxTestJob::OwnTests(stage));
            }
            previous = stage as u8;
        }
        parts
    }

    /// Runs the job, and reports its progress to `tell`.
    pub fn run(
        &self,
        suite: &GuestTestSuite,
        tell: &(dyn Fn(SandboxTestProgress) + Sync),
    ) -> SandboxTestResult {
        // The stage's own tests are the first of so many `stages`, which get equal shares of the progress.
        let progress = |stage, stages: u64| {
            move |kind: GuestTestKind, done: u64, all: u64| {
                // Step tests and scenarios each take about half of a stage's time.
                let percent = match kind {
                    GuestTestKind::StepTest => 50 * done / all / stages,
                    GuestTestKind::Scenario => (50 + 50 * done / all) / stages,
                    GuestTestKind::FaultRun => 100 * done / all / stages,
                    GuestTestKind::EarlierStage => 100 * done / all,
                };
                tell((stage, percent));
                true
            }
        };

        match self {
            SandboxTestJob::Test(stages) => SandboxTestResult::merge(stages.iter().map(|&stage| {
                tell((stage, 0));
                SandboxTestResult::of(stage, suite.stage(stage, 0, &mut progress(stage, stage as u64)))
            })),
            SandboxTestJob::OwnTests(stage) => {
                tell((*stage, 0));
                SandboxTestResult::of(*stage, suite.run_own_tests(*stage, 0, &mut progress(*stage, 1)))
            }
            SandboxTestJob::Storms(seeds) => {
                tell((CourseStage::Storm, 100 * seeds.start / FAULT_RUNS));
                SandboxTestResult::of(
                    CourseStage::Storm,
                    suite.test_fault_run_range(seeds.clone(), &mut progress(CourseStage::Storm, 1)),
                )
            }
            SandboxTestJob::Cost(stage, check) => {
                match suite.find_violation_after(*stage, check, &mut progress(*stage, 1)) {
                    Some(failure) => failed(*stage, failure),
                    None => SandboxTestResult::Passed(PagePassReport::default()),
                }
            }
            SandboxTestJob::Watch(watch) => SandboxTestResult::of_live(watch.stage, suite.play_live(watch)),
            SandboxTestJob::Scene(stage, seed) => {
                SandboxTestResult::of_live(*stage, suite.begin_scene(*stage, *seed))
            }
            SandboxTestJob::Trace(events, server) => {
                SandboxTestResult::Traced(suite.trace_live(*events, *server).map(Box::new))
            }
        }
    }
}
