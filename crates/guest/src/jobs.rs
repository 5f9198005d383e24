//! The test jobs that the page sends to its sandbox, and their replies. Both travel as JSON.

use crate::checks::Stage;
use crate::failure::{Failure, Verdict};
use crate::outcome::Outcome;
use crate::picture::Row;
use crate::raft::Rule;
use crate::suite::{STORMS, Suite, TrialKind};
use crate::watch::{Watch, Watched};
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// How many fault runs go into each part when a job is split to run in parallel.
const STORMS_PER_PART: u64 = 10;

/// A request from the page to test or run a learner's server.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Job {
    /// Runs these stages, up to the first failure.
    Test(Vec<Stage>),
    /// Plays the last stage's fault runs with these seeds, up to the first failure.
    Storms(Range<u64>),
    /// Looks for a fault run in which breaking the named check leads to a property violation.
    Cost(Stage, String),
    /// Advances a live run that the learner steers.
    Watch(Box<Watch>),
}

/// A job's progress: the current stage of the course, and the percentage of it that is done.
pub type Done = (Stage, u64);

/// The result of testing or running a learner's server.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Reply {
    /// The tests passed, with these notes.
    Passed(Vec<Verdict>),
    /// A stage failed.
    Failed(Box<Report>),
    /// A live run was advanced.
    Watched(Box<Watched>),
}

/// A failure as the page shows it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Report {
    /// The stage that failed.
    pub stage: Stage,
    /// The description of the problem.
    pub verdict: Verdict,
    /// The broken rule, in one sentence.
    pub rule: String,
    /// The rule whose example recording shows the mistake's consequence.
    pub example: Option<Rule>,
    /// The line at which a handler failed.
    pub line: Option<u64>,
    /// A diagram of the faulty step, or of the stalled cluster.
    pub picture: Vec<Row>,
    /// The faults and steps that led to the failure. A step's effects and printed output are indented.
    pub script: Vec<String>,
    /// The recorded run, as JSON.
    pub run: Option<String>,
}

fn failed(stage: Stage, failure: Failure) -> Reply {
    let mut script = failure.faults;
    for line in failure.script {
        script.push(line.input);
        script.extend(line.printed.lines().map(|text| format!("    | {text}")));
        script.extend(line.outcome.iter().map(|text| format!("    {text}")));
    }

    Reply::Failed(Box::new(Report {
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

impl Reply {
    fn of(stage: Stage, outcome: Outcome) -> Reply {
        outcome.failure.map_or(Reply::Passed(outcome.notes), |failure| failed(stage, failure))
    }

    /// Merges the replies to a job's parts, stopping at the first that does not pass.
    pub fn merge(parts: impl Iterator<Item = Reply>) -> Reply {
        let mut notes: Vec<Verdict> = Vec::new();
        for part in parts {
            let Reply::Passed(mut more) = part else { return part };
            more.retain(|note| notes.iter().all(|known| known.check != note.check));
            notes.append(&mut more);
        }
        Reply::Passed(notes)
    }
}

impl Job {
    /// Splits the job into parts that can run in parallel.
    #[must_use]
    pub fn split(&self) -> Vec<Job> {
        let storms = (0..STORMS / STORMS_PER_PART)
            .map(|nth| Job::Storms(nth * STORMS_PER_PART..(nth + 1) * STORMS_PER_PART));
        let parts = |&stage: &Stage| {
            if stage == Stage::Storm { storms.clone().collect() } else { vec![Job::Test(vec![stage])] }
        };
        match self {
            Job::Test(stages) => stages.iter().flat_map(parts).collect(),
            other => vec![other.clone()],
        }
    }

    /// Runs the job, and reports its progress to `tell`.
    pub fn run(&self, suite: &Suite, tell: &(dyn Fn(Done) + Sync)) -> Reply {
        let progress = |stage| {
            move |kind: TrialKind, done: u64, all: u64| {
                // Step tests and scenarios each take about half of a stage's time.
                let (from, share) = match kind {
                    TrialKind::Drill => (0, 50),
                    TrialKind::Scene => (50, 50),
                    TrialKind::Storm => (0, 100),
                };
                tell((stage, from + share * done / all));
                true
            }
        };

        match self {
            Job::Test(stages) => Reply::merge(stages.iter().map(|&stage| {
                tell((stage, 0));
                Reply::of(stage, suite.stage(stage, 0, &mut progress(stage)))
            })),
            Job::Storms(seeds) => {
                tell((Stage::Storm, 100 * seeds.start / STORMS));
                Reply::of(Stage::Storm, suite.some_storms(seeds.clone(), &mut progress(Stage::Storm)))
            }
            Job::Cost(stage, check) => match suite.cost(*stage, check, &mut progress(*stage)) {
                Some(failure) => failed(*stage, failure),
                None => Reply::Passed(Vec::new()),
            },
            Job::Watch(watch) => match suite.watch(watch) {
                Ok(watched) => Reply::Watched(Box::new(watched)),
                Err(failure) => failed(watch.stage(), *failure),
            },
        }
    }
}
