//! The test jobs that the page sends to its sandbox, and their replies. Both travel as JSON.

use crate::checks::CourseStage;
use crate::failure::{GuestTestFailure, JudgeVerdict};
use crate::failure_diagram::FailureDiagramRow;
use crate::live_run::{LiveRunRequest, LiveRunResult};
use crate::raft::Rule;
use crate::stage_outcome::StageOutcome;
use crate::suite::{FAULT_RUNS, GuestTestKind, GuestTestSuite};
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// How many fault runs go into each part when a job is split to run in parallel.
const FAULT_RUNS_PER_PART: u64 = 10;

/// A request from the page to test or run a learner's server.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum JudgeJob {
    /// Runs these stages, up to the first failure.
    Test(Vec<CourseStage>),
    /// Plays the last stage's fault runs with these seeds, up to the first failure.
    Storms(Range<u64>),
    /// Looks for a fault run in which breaking the named check leads to a property violation.
    Cost(CourseStage, String),
    /// Advances a live run that the learner steers.
    Watch(Box<LiveRunRequest>),
}

/// A job's progress: the current stage of the course, and the percentage of it that is done.
pub type JudgeProgress = (CourseStage, u64);

/// The result of testing or running a learner's server.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum JudgeReply {
    /// The tests passed, with these notes.
    Passed(Vec<JudgeVerdict>),
    /// A stage failed.
    Failed(Box<PageFailureReport>),
    /// A live run was advanced.
    Watched(Box<LiveRunResult>),
}

/// A failure as the page shows it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PageFailureReport {
    /// The stage that failed.
    pub stage: CourseStage,
    /// The description of the problem.
    pub verdict: JudgeVerdict,
    /// The broken rule, in one sentence.
    pub rule: String,
    /// The rule whose example recording shows the mistake's consequence.
    pub example: Option<Rule>,
    /// The line at which a handler failed.
    pub line: Option<u64>,
    /// A diagram of the faulty step, or of the stalled cluster.
    pub picture: Vec<FailureDiagramRow>,
    /// The faults and steps that led to the failure. A step's effects and printed output are indented.
    pub script: Vec<String>,
    /// The recorded run, as JSON.
    pub run: Option<String>,
}

fn failed(stage: CourseStage, failure: GuestTestFailure) -> JudgeReply {
    let mut script = failure.faults;
    for line in failure.script {
        script.push(line.input);
        script.extend(line.printed.lines().map(|text| format!("    | {text}")));
        script.extend(line.outcome.iter().map(|text| format!("    {text}")));
    }

    JudgeReply::Failed(Box::new(PageFailureReport {
        stage,
        verdict: failure.verdict,
        rule: failure.rule,
        example: failure.check.and_then(|check| check.example()),
        line: failure.line,
        picture: failure.picture,
        script,
        run: failure.run.map(|document| document.to_json()),
    }))
}

impl JudgeReply {
    fn of(stage: CourseStage, outcome: StageOutcome) -> JudgeReply {
        outcome.failure.map_or(JudgeReply::Passed(outcome.notes), |failure| failed(stage, failure))
    }

    /// Merges the replies to a job's parts, stopping at the first that does not pass.
    pub fn merge(parts: impl Iterator<Item = JudgeReply>) -> JudgeReply {
        let mut notes: Vec<JudgeVerdict> = Vec::new();
        for part in parts {
            let JudgeReply::Passed(mut more) = part else { return part };
            more.retain(|note| notes.iter().all(|known| known.check != note.check));
            notes.append(&mut more);
        }
        JudgeReply::Passed(notes)
    }
}

impl JudgeJob {
    /// Splits the job into parts that can run in parallel.
    #[must_use]
    pub fn split(&self) -> Vec<JudgeJob> {
        let fault_run_jobs = (0..FAULT_RUNS / FAULT_RUNS_PER_PART)
            .map(|nth| JudgeJob::Storms(nth * FAULT_RUNS_PER_PART..(nth + 1) * FAULT_RUNS_PER_PART));
        let parts = |&stage: &CourseStage| {
            if stage == CourseStage::Storm {
                fault_run_jobs.clone().collect()
            } else {
                vec![JudgeJob::Test(vec![stage])]
            }
        };
        match self {
            JudgeJob::Test(stages) => stages.iter().flat_map(parts).collect(),
            other => vec![other.clone()],
        }
    }

    /// Runs the job, and reports its progress to `tell`.
    pub fn run(&self, suite: &GuestTestSuite, tell: &(dyn Fn(JudgeProgress) + Sync)) -> JudgeReply {
        let progress = |stage| {
            move |kind: GuestTestKind, done: u64, all: u64| {
                // Step tests and scenarios each take about half of a stage's time.
                let (from, share) = match kind {
                    GuestTestKind::StepTest => (0, 50),
                    GuestTestKind::Scenario => (50, 50),
                    GuestTestKind::FaultRun => (0, 100),
                };
                tell((stage, from + share * done / all));
                true
            }
        };

        match self {
            JudgeJob::Test(stages) => JudgeReply::merge(stages.iter().map(|&stage| {
                tell((stage, 0));
                JudgeReply::of(stage, suite.stage(stage, 0, &mut progress(stage)))
            })),
            JudgeJob::Storms(seeds) => {
                tell((CourseStage::Storm, 100 * seeds.start / FAULT_RUNS));
                JudgeReply::of(
                    CourseStage::Storm,
                    suite.test_fault_run_range(seeds.clone(), &mut progress(CourseStage::Storm)),
                )
            }
            JudgeJob::Cost(stage, check) => {
                match suite.find_violation_after(*stage, check, &mut progress(*stage)) {
                    Some(failure) => failed(*stage, failure),
                    None => JudgeReply::Passed(Vec::new()),
                }
            }
            JudgeJob::Watch(watch) => match suite.play_live(watch) {
                Ok(watched) => JudgeReply::Watched(Box::new(watched)),
                Err(failure) => failed(watch.stage(), *failure),
            },
        }
    }
}
