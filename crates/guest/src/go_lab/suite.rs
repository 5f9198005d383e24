//! Runs the tests of a part of the Go lab in parallel. The result does not depend on the number of threads.
//!
//! Unlike `crate::suite`, it has no step tests or scenarios, which need to fire a server's timers. It also compares
//! the errors of several runs, and reports the least ambiguous.

use super::checks::findings::{RunFindings, TimedFinding};
use super::cluster::host::GoSolutionUnderTest;
use super::failure_report::{write_failure, write_verdict};
use super::part::GoLabPart;
use super::protocol::kit_protocol::{GoFieldOverrides, GoKitConnection};
use super::runs::calibration::{GoSolutionCalibration, calibrate};
use super::runs::course_tests::try_course_tests;
use super::runs::fault_runs::{FAULTS_DURATION_US, sample_fault_run};
use super::runs::timeout_probe::measure_timing;
use super::zero_based_server_names::ZeroBasedServerNames;
use crate::judge::GuestTestFinding;
use crate::program::process::lock;
use crate::program::program_pool::{GuestLauncher, ProgramPool};
use crate::report::failure_report::{FindingListener, GuestTestFailure};
use crate::report::stage_outcome::StageOutcome;
use crate::stages_and_checks::{FindingSeverity, JudgeCheck};
use crate::timing::time_scale::GuestTimeScale;
use crate::verdict_text::say;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::{Arc, Mutex};
use wavetank_base::i18n::LocalizedText;
use wavetank_fuzz::for_seeds;
use wavetank_sim::Digest;

/// After a rule is broken, this many more fault runs look for a consequence, or for a clearer case.
const RUNS_AFTER_ERROR: u64 = 25;
/// An endless run is not saved if it takes more steps than this to show its flood.
const FLOOD_STEPS_SAVED: usize = 50_000;

/// The test suite for one compiled Go solution.
pub struct GoLabTestSuite<'a> {
    start: GuestLauncher<'a>,
    threads: usize,
    overrides: GoFieldOverrides,
    timing: GuestTimeScale,
    has_snapshots: bool,
    calm_results: Mutex<BTreeMap<GoLabPart, Arc<CalmRunResults>>>,
    pool: ProgramPool<GoKitConnection>,
    listener: Option<FindingListener<'a>>,
}

/// What the runs without random faults have shown for one part.
struct CalmRunResults {
    calibration: GoSolutionCalibration,
    notes: Vec<TimedFinding>,
    failure: Option<GuestTestFailure>,
}

/// The result of testing one part of the Go lab.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct GoLabTestOutcome {
    /// The statistics, the notes and any failure.
    pub outcome: StageOutcome,
    /// The seed of the fault run that failed.
    pub storm: Option<u64>,
    /// The number of runs in which every step was checked against Figure 2.
    pub judged: u64,
    /// The reason why single steps could not be checked in some runs.
    pub obstacle: Option<String>,
    /// Sentences on the rules that were left out in all runs, because a field may be misread.
    pub unchecked: Vec<String>,
}

/// The findings and statistics of one finished fault run.
struct GoLabRunSummary {
    findings: RunFindings,
    steps: u64,
    simulated_us: u64,
}

impl<'a> GoLabTestSuite<'a> {
    /// The number of fault runs for each part of the lab.
    pub const FAULT_RUNS: u64 = 100;
    /// How long each run injects faults, before scaling to the solution's election timeout.
    pub const FAULTS_DURATION_US: u64 = FAULTS_DURATION_US;

    /// Creates a suite for the solution that `start` launches. `fields` has the paths of fields with unusual
    /// names.
    ///
    /// # Errors
    /// A sentence, if the program does not start.
    pub fn new(
        start: GuestLauncher<'a>,
        fields: BTreeMap<String, String>,
        threads: usize,
    ) -> Result<GoLabTestSuite<'a>, String> {
        let mut kit = GoKitConnection::new(start()?);
        let has_snapshots = kit.greet().map_err(|error| error.quote)?.snapshots;
        Ok(GoLabTestSuite {
            start,
            threads,
            overrides: GoFieldOverrides::new(fields),
            timing: measure_timing(&mut kit),
            has_snapshots,
            calm_results: Mutex::default(),
            pool: ProgramPool::new(),
            listener: None,
        })
    }

    /// Tells `listener` of each run's worst error as soon as it is found.
    #[must_use]
    pub fn reporting_to(self, listener: FindingListener<'a>) -> GoLabTestSuite<'a> {
        GoLabTestSuite { listener: Some(listener), ..self }
    }

    /// Whether the solution has the interface that part D needs.
    #[must_use]
    pub fn has_snapshots(&self) -> bool {
        self.has_snapshots
    }

    fn with_kit<T>(
        &self,
        part: GoLabPart,
        GoSolutionCalibration { overrides, obstacle, doubts, .. }: &GoSolutionCalibration,
        work: impl FnOnce(GoSolutionUnderTest) -> T,
    ) -> Result<T, String> {
        let timing = self.timing;
        let is_black_box = obstacle.is_some();
        self.pool.lend(
            || (self.start)().map(GoKitConnection::new),
            |kit| {
                work(GoSolutionUnderTest {
                    kit,
                    part,
                    timing,
                    overrides,
                    doubts,
                    is_black_box,
                    stops_at: None,
                    records: false,
                })
            },
        )
    }

    /// Plays a part's calm runs, unless that has been done.
    fn play_calm_runs(&self, part: GoLabPart) -> Result<Arc<CalmRunResults>, String> {
        let mut known = lock(&self.calm_results);
        if let Some(results) = known.get(&part) {
            return Ok(Arc::clone(results));
        }

        let given = GoSolutionCalibration { overrides: self.overrides.clone(), ..Default::default() };
        let calibration = self.with_kit(part, &given, calibrate)?;
        let mut results = CalmRunResults { calibration, notes: Vec::new(), failure: None };
        if let Some((findings, trial)) = self.with_kit(part, &results.calibration, try_course_tests)? {
            for found in findings {
                if found.finding.kind == FindingSeverity::Note {
                    results.notes.push(found);
                } else {
                    results.failure = Some(write_failure(&trial, &found, say!("lab-test-calm").into()));
                }
            }
        }
        Ok(Arc::clone(known.entry(part).or_insert(Arc::new(results))))
    }

    fn play_fault_run(
        &self,
        part: GoLabPart,
        calibration: &GoSolutionCalibration,
        seed: u64,
    ) -> Result<GoLabRunSummary, String> {
        let summary = self.with_kit(part, calibration, |examinee| {
            let trial = sample_fault_run(examinee, seed).1;
            let host = trial.host();
            GoLabRunSummary {
                findings: host.findings.clone(),
                steps: host.steps,
                simulated_us: trial.world.now_us(),
            }
        })?;
        if let (Some(listener), Some(worst)) = (self.listener, summary.findings.errors().first()) {
            listener(&say!("verdict-test-storm", seed).to_string(), &write_verdict(worst));
        }
        Ok(summary)
    }

    /// Plays the fault runs with these seeds, up to the first fatal finding. A broken rule alone does not
    /// stop them at once, so that its consequence can show.
    ///
    /// `progress` gets the number of finished runs, and returns whether to continue. With `shrinks`, a
    /// failing run is minimised.
    ///
    /// # Errors
    /// A sentence, if the program does not start.
    pub fn test(
        &self,
        part: GoLabPart,
        run_numbers: Range<u64>,
        shrinks: bool,
        progress: &mut (dyn FnMut(u64) -> bool + Send),
    ) -> Result<GoLabTestOutcome, String> {
        let CalmRunResults { calibration, notes, failure } = &*self.play_calm_runs(part)?;
        let mut tally = GoLabPartTally {
            obstacle: calibration.obstacle.clone(),
            notes: notes.clone(),
            ..GoLabPartTally::default()
        };
        if failure.is_some() {
            tally.obstacle = None;
            tally.result.outcome.failure.clone_from(failure);
            return Ok(tally.finish());
        }

        tally.result.unchecked =
            calibration.unchecked.iter().map(|it| it.format_with(&ZeroBasedServerNames)).collect();

        let mut trouble = Ok(());
        let threads = self.threads.min((run_numbers.end - run_numbers.start) as usize);
        let play = |seed| self.play_fault_run(part, calibration, seed);
        for_seeds(run_numbers, threads, play, |seed, played| match played {
            Ok(summary) => {
                let continues = tally.add(seed, summary, calibration.obstacle.is_none());
                progress(tally.result.outcome.storms) && continues
            }
            Err(why) => {
                trouble = Err(why);
                false
            }
        });
        trouble?;

        tally.errors.sort_by_key(|(_, error)| (error.rank(), error.finding.ambiguity));
        if let Some((seed, worst)) = tally.errors.first().filter(|_| progress(tally.result.outcome.storms)) {
            let failure =
                self.with_kit(part, calibration, |it| reproduce_failure(it, *seed, worst, shrinks))?;
            tally.result.storm = Some(*seed);
            tally.result.outcome.failure = Some(failure);
        }
        Ok(tally.finish())
    }

    /// Returns a fingerprint of the solution's behaviour in a few fault runs.
    ///
    /// # Errors
    /// A sentence, if the program does not start.
    pub fn digest(&self, part: GoLabPart) -> Result<Digest, String> {
        let calibration = &self.play_calm_runs(part)?.calibration;
        let mut digest = Digest::default();
        for seed in 0..4 {
            let record = |it: GoSolutionUnderTest| {
                sample_fault_run(GoSolutionUnderTest { records: true, ..it }, seed).1.recording()
            };
            digest.bytes(self.with_kit(part, calibration, record)?.to_json().as_bytes());
        }
        Ok(digest)
    }
}

/// Accumulates the results of a part's fault runs, in the order of their seeds.
#[derive(Default)]
struct GoLabPartTally {
    result: GoLabTestOutcome,
    obstacle: Option<LocalizedText>,
    /// The least ambiguous error of each check, with its seed.
    errors: Vec<(u64, TimedFinding)>,
    first_failed_seed: Option<u64>,
    /// The first note of each check.
    notes: Vec<TimedFinding>,
}

impl GoLabPartTally {
    /// Adds a run, and returns whether more are needed.
    fn add(&mut self, seed: u64, summary: GoLabRunSummary, is_judged: bool) -> bool {
        let GoLabRunSummary { findings, steps, simulated_us } = summary;
        self.result.outcome.storms += 1;
        self.result.outcome.steps += steps;
        self.result.outcome.simulated_us += simulated_us;
        self.result.judged += u64::from(is_judged && findings.obstacle.is_none());
        self.obstacle = self.obstacle.take().or(findings.obstacle.clone());

        for error in findings.errors() {
            let GuestTestFinding { check, ambiguity, .. } = error.finding;
            self.first_failed_seed.get_or_insert(seed);
            self.errors
                .retain(|(_, known)| known.finding.check != check || known.finding.ambiguity <= ambiguity);
            if self.errors.iter().all(|(_, known)| known.finding.check != check) {
                self.errors.push((seed, error.clone()));
            }
        }
        for note in findings.notes {
            if self.notes.iter().all(|known| known.finding.check != note.finding.check) {
                self.notes.push(note);
            }
        }
        findings.end.is_none() && self.first_failed_seed.is_none_or(|first| seed - first < RUNS_AFTER_ERROR)
    }

    fn finish(mut self) -> GoLabTestOutcome {
        let outcome = &mut self.result.outcome;
        let reported = outcome.failure.as_ref().and_then(|failure| failure.check);
        let others = self.errors.iter().skip(1).filter(|(_, error)| Some(error.finding.check) != reported);
        outcome.others = others.map(|(_, error)| write_verdict(error)).collect();
        outcome.notes = self.notes.iter().map(write_verdict).collect();
        self.result.obstacle = self.obstacle.map(|why| why.format_with(&ZeroBasedServerNames));
        self.result
    }
}

/// Replays a failing run up to its finding, this time recording its steps for the report.
fn reproduce_failure(
    examinee: GoSolutionUnderTest,
    seed: u64,
    known: &TimedFinding,
    shrinks: bool,
) -> GuestTestFailure {
    let check = known.finding.check;
    let test = say!("verdict-test-storm", seed).to_string();
    if check == JudgeCheck::Protocol {
        return GuestTestFailure {
            verdict: write_verdict(known),
            test,
            ..GuestTestFailure::without_run(&known.finding)
        };
    }

    let examinee = GoSolutionUnderTest { stops_at: Some(check), ..examinee };
    let fault_run = sample_fault_run(examinee, seed).0;
    let fault_run = if shrinks { fault_run.shrink(examinee, check) } else { fault_run };
    let trial = fault_run.replay(GoSolutionUnderTest { records: true, ..examinee });

    let end = trial.host().findings.end.clone().filter(|end| end.finding.check == check);
    let Some(end) = end else {
        let sentence = say!("lab-not-repeated", first = write_verdict(known).sentence);
        return GuestTestFailure {
            test,
            ..GuestTestFailure::without_run(&GuestTestFinding::new(
                JudgeCheck::Deterministic,
                None,
                sentence.into(),
            ))
        };
    };
    let mut failure = write_failure(&trial, &end, test);
    if check == JudgeCheck::EndlessMessages && failure.inputs > FLOOD_STEPS_SAVED {
        failure.run = None;
    }
    failure
}
