//! Runs the tests of a stage of the course in parallel. The result does not depend on the number of threads.

use crate::cluster::protocol_host::{FindingTolerance, GuestUnderTest, RunDetail, STEPS_MAX};
use crate::cluster::test_cluster_run::GuestTestRun;
use crate::judge::GuestTestFinding;
use crate::live_run::{LearnerCodeRunRequest, LearnerCodeRunResult};
use crate::program::connection::GuestConnection;
use crate::program::process::lock;
use crate::program::program_pool::{GuestLauncher, ProgramPool};
use crate::protocol::codec;
use crate::protocol::field_naming::FieldNaming;
use crate::protocol::server_step_record::GuestStep;
use crate::replay::step_replay::ShownStep;
use crate::report::failure_report::{FindingDescription, FindingListener, GuestTestFailure, count_inputs};
use crate::report::print_samples::sample_prints;
use crate::report::situation_coverage::reached_points;
use crate::report::stage_outcome::{DetectedFailure, StageOutcome, StageOutcomeBuilder, TestRunSummary};
use crate::stage_tests::fault_runs::sample_fault_run;
use crate::stage_tests::fault_script::GuestFaultScript;
use crate::stage_tests::scenarios::{play_stage_scene, scenarios_of, smallest_scenario};
use crate::stage_tests::step_tests::StepTest;
use crate::stage_tests::step_tests::fixed_cases::cases;
use crate::stages_and_checks::{CourseStage, JudgeCheck};
use crate::timing::time_scale::GuestTimeScale;
use crate::timing::timeout_probe::measure_timing;
use crate::transcript_text;
use crate::verdict_text::{join_clauses, say};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use wavetank_base::i18n::LocalizedText;
use wavetank_fuzz::for_seeds;
use wavetank_raft::ServerId;
use wavetank_sim::Digest;

const RANDOM_STEP_TESTS: u64 = 400;
/// How many failing random step tests are compared to find the clearest verdict.
const FAILURES_COMPARED: usize = 20;
pub(crate) const FAULT_RUNS: u64 = 200;
/// How many fault runs are searched for a property violation that a mistake causes.
const COST_FAULT_RUNS: u64 = 60;
/// One run in this many is played twice, to check that the server is deterministic.
const TWICE_EVERY: u64 = 10;
/// How many of the step tests that break the same check are shrunk.
const FAILURES_SHRUNK: usize = 4;

type SharedGuest = Arc<Mutex<GuestConnection>>;

/// The kinds of runs with which a stage is tested.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GuestTestKind {
    /// One server gets prepared inputs.
    StepTest,
    /// A cluster goes through a scripted scenario.
    Scenario,
    /// A cluster suffers random faults.
    FaultRun,
    /// The tests of an earlier stage. Their progress is counted in stages.
    EarlierStage,
}

/// Called after each test run with its kind, the number done and the total. Returns whether to continue.
pub type TestProgressCallback<'a> = &'a mut (dyn FnMut(GuestTestKind, u64, u64) -> bool + Send);

/// The test suite for one Raft implementation.
pub struct GuestTestSuite<'a> {
    start: GuestLauncher<'a>,
    limit: Duration,
    threads: usize,
    stops_early: bool,
    tolerance: FindingTolerance,
    timings: Mutex<BTreeMap<CourseStage, GuestTimeScale>>,
    /// The stages and seeds whose own tests have passed, so that later stages don't repeat them.
    passed: Mutex<BTreeSet<(CourseStage, u64)>>,
    pool: ProgramPool<GuestConnection>,
    listener: Option<FindingListener<'a>>,
    /// The latest live run, which the page's next job may continue.
    live_run: Mutex<Option<GuestTestRun>>,
}

impl<'a> GuestTestSuite<'a> {
    /// Creates a suite for the program that `start` launches. Each of its answers may take up to `limit`.
    #[must_use]
    pub fn new(start: GuestLauncher<'a>, limit: Duration, threads: usize) -> GuestTestSuite<'a> {
        GuestTestSuite {
            start,
            limit,
            threads,
            stops_early: false,
            tolerance: FindingTolerance::Habits,
            timings: Mutex::default(),
            passed: Mutex::default(),
            pool: ProgramPool::new(),
            listener: None,
            live_run: Mutex::default(),
        }
    }

    /// Fails a stage for every departure from Figure 2, also one that is otherwise a note.
    #[must_use]
    pub fn strict(self) -> GuestTestSuite<'a> {
        GuestTestSuite { tolerance: FindingTolerance::Strict, ..self }
    }

    /// Ends a stage as soon as its verdict is certain. [`StageOutcome::others`] may then be incomplete.
    #[must_use]
    pub fn stopping_early(self) -> GuestTestSuite<'a> {
        GuestTestSuite { stops_early: true, ..self }
    }

    /// Tells `listener` of each error as soon as it is found.
    #[must_use]
    pub fn reporting_to(self, listener: FindingListener<'a>) -> GuestTestSuite<'a> {
        GuestTestSuite { listener: Some(listener), ..self }
    }

    fn greet(&self) -> Result<GuestConnection, String> {
        let mut program = (self.start)()?;
        let answer = program.ask(&codec::write_hello(self.limit.as_millis()));
        let answer = answer.map_err(|what| say!("verdict-no-hello", what))?;
        let hello = codec::read_hello(&answer, &program.take_stderr())
            .map_err(|why| say!("verdict-wrong-hello", answer = codec::excerpt(&answer), why))?;
        Ok(GuestConnection { program, hello, limit: self.limit, is_broken: false, stderr: String::new() })
    }

    fn with_program<T>(&self, work: impl FnOnce(&SharedGuest) -> T) -> Result<T, Box<GuestTestFailure>> {
        self.pool.lend(|| self.greet(), work).map_err(|why| {
            let finding = GuestTestFinding::new(JudgeCheck::Protocol, None, why.into());
            Box::new(GuestTestFailure::without_run(&finding))
        })
    }

    fn timing(&self, stage: CourseStage) -> Result<GuestTimeScale, Box<GuestTestFailure>> {
        // All stages from `Lead` on measure the timeout alike, so they share one result.
        let (stage, mut timings) = (stage.min(CourseStage::Lead), lock(&self.timings));
        if let Some(known) = timings.get(&stage) {
            return Ok(*known);
        }
        let measured = self.with_program(|guest| measure_timing(&mut lock(guest), stage))?;
        Ok(*timings.entry(stage).or_insert(measured))
    }

    fn with_guest<T>(
        &self,
        stage: CourseStage,
        work: impl FnOnce(GuestUnderTest) -> T,
    ) -> Result<T, Box<GuestTestFailure>> {
        let timing = self.timing(stage)?;
        self.with_program(|guest| {
            work(GuestUnderTest {
                guest,
                stage,
                timing,
                tolerance: self.tolerance,
                detail: RunDetail::Checks,
                steps_max: STEPS_MAX,
            })
        })
    }

    /// Runs one test. To check determinism, it is repeated if it fails or `twice` is set.
    fn run<T>(
        &self,
        stage: CourseStage,
        name: &LocalizedText,
        twice: bool,
        play: impl Fn(GuestUnderTest) -> (T, GuestTestRun),
    ) -> TestRunSummary<T> {
        let ran = self.with_guest(stage, |examinee| {
            let (test, trial) = play(examinee);
            let finding = trial.host().finding.clone();
            let is_broken = lock(examinee.guest).is_broken;
            // Shrinking a flood would take minutes.
            let is_final =
                is_broken || finding.as_ref().is_some_and(|it| it.check == JudgeCheck::EndlessMessages);

            let difference = (!is_final && (twice || finding.is_some()))
                .then(|| find_nondeterminism(&trial, &play(examinee).1));
            let found = match (difference.flatten(), finding) {
                (Some(difference), _) => Some(DetectedFailure::Final(
                    GuestTestFailure { test: name.to_string(), ..GuestTestFailure::without_run(&difference) }
                        .into(),
                )),
                (None, Some(finding)) if is_final => {
                    let steps_max = count_steps_until(&trial, &finding).filter(|_| !is_broken);
                    let short = steps_max
                        .map(|steps_max| play(GuestUnderTest { steps_max, ..examinee.with_fields() }).1);
                    let failure =
                        GuestTestFailure::of(short.as_ref().unwrap_or(&trial), &finding, name.to_string());
                    Some(DetectedFailure::Final(
                        GuestTestFailure { inputs: count_inputs(&trial), ..failure }.into(),
                    ))
                }
                (None, finding) => {
                    finding.map(|finding| DetectedFailure::Repeatable(finding, test, count_inputs(&trial)))
                }
            };

            if let (Some(listener), Some(DetectedFailure::Repeatable(finding, ..))) = (self.listener, &found)
            {
                listener(&name.to_string(), &FindingDescription::of(finding));
            }

            let prints = sample_prints(&trial, name);
            let host = trial.host();
            TestRunSummary {
                steps: host.answers.0.len() as u64,
                simulated_us: trial.world.now_us(),
                notes: host.notes.clone(),
                situations: reached_points(host.steps.active.iter().filter_map(|turn| turn.step.as_ref())),
                prints,
                found,
            }
        });
        ran.unwrap_or_else(|failure| TestRunSummary {
            steps: 0,
            simulated_us: 0,
            notes: Vec::new(),
            situations: BTreeSet::new(),
            prints: Vec::new(),
            found: Some(DetectedFailure::Final(failure)),
        })
    }

    /// Replays a failing test, to write its report.
    fn reproduce_failure(
        &self,
        stage: CourseStage,
        name: String,
        known: &GuestTestFinding,
        play: impl FnOnce(GuestUnderTest) -> GuestTestRun,
    ) -> GuestTestFailure {
        let shown = self.with_guest(stage, |examinee| {
            let trial = play(examinee);
            let finding = trial.host().finding.clone();
            finding.map_or_else(
                || GuestTestFailure::without_run(known),
                |finding| GuestTestFailure::of(&trial, &finding, name),
            )
        });
        shown.unwrap_or_else(|failure| *failure)
    }

    /// Adds the lines that ran to a report. A guest that can't be traced keeps its report as it is.
    fn trace(&self, mut failure: GuestTestFailure) -> GuestTestFailure {
        if failure.can_be_traced() {
            let _ = self.with_program(|guest| failure.trace(&mut lock(guest)));
        }
        failure
    }

    fn trace_outcome(&self, outcome: StageOutcome) -> StageOutcome {
        StageOutcome { failure: outcome.failure.map(|failure| self.trace(failure)), ..outcome }
    }

    /// Runs a stage's own tests and then those of the earlier stages, up to the first failure. Each `seed` gives
    /// other tests. The outcome's counts and notes are those of the stage's own tests.
    pub fn stage(&self, stage: CourseStage, seed: u64, progress: TestProgressCallback) -> StageOutcome {
        let outcome = self.run_own_tests(stage, seed, progress);
        let has_passed = |stage| lock(&self.passed).contains(&(stage, seed));
        if outcome.failure.is_some() || !has_passed(stage) {
            return outcome;
        }

        // A stage's own tests leave out situations that earlier rules are about. In stage 3, all logs are empty.
        for earlier in CourseStage::ALL.into_iter().filter(|it| *it < stage && !has_passed(*it)) {
            let mut tell = |_, _, _| progress(GuestTestKind::EarlierStage, earlier as u64, stage as u64);
            let StageOutcome { failure, others, .. } = self.run_own_tests(earlier, seed, &mut tell);
            if let Some(mut failure) = failure {
                failure.remarks.push(say!("verdict-earlier-stage", stage = earlier as u64).into());
                return StageOutcome { failure: Some(failure), others, ..outcome };
            }
            if !has_passed(earlier) {
                // The caller has cancelled the tests.
                break;
            }
        }
        outcome
    }

    /// Runs the tests that a stage adds to those of the earlier stages, up to the first failure.
    pub(crate) fn run_own_tests(
        &self,
        stage: CourseStage,
        seed: u64,
        progress: TestProgressCallback,
    ) -> StageOutcome {
        let mut tally = StageOutcomeBuilder::default();
        if stage == CourseStage::Storm {
            self.play_fault_runs(seeds(seed, FAULT_RUNS), &mut tally, progress);
        } else {
            self.play_step_tests(stage, seeds(seed, RANDOM_STEP_TESTS), &mut tally, progress);
            self.play_scenarios(stage, seed, &mut tally, progress);
        }

        let is_cancelled = tally.is_cancelled;
        let outcome = self.trace_outcome(tally.finish(Some(stage)));
        if outcome.failure.is_none() && !is_cancelled {
            lock(&self.passed).insert((stage, seed));
        }
        outcome
    }

    /// Plays only a stage's own scenarios, up to the first failure.
    pub fn test_scenarios(&self, stage: CourseStage, seed: u64) -> StageOutcome {
        let mut tally = StageOutcomeBuilder::default();
        self.play_scenarios(stage, seed, &mut tally, &mut |_, _, _| true);
        self.trace_outcome(tally.finish(None))
    }

    /// Plays the last stage's fault runs with these seeds, up to the first failure.
    pub(crate) fn test_fault_run_range(
        &self,
        seeds: Range<u64>,
        progress: TestProgressCallback,
    ) -> StageOutcome {
        let mut tally = StageOutcomeBuilder::default();
        self.play_fault_runs(seeds, &mut tally, progress);
        self.trace_outcome(tally.finish(None))
    }

    /// Runs the fixed step tests, and then random ones. They continue after a failure, because a later one
    /// may give a clearer verdict.
    fn play_step_tests(
        &self,
        stage: CourseStage,
        seeds: Range<u64>,
        tally: &mut StageOutcomeBuilder,
        progress: TestProgressCallback,
    ) {
        let (cases, mut failing) = (cases(stage), Vec::new());
        let (fixed, all) = (cases.len() as u64, cases.len() as u64 + RANDOM_STEP_TESTS);
        let run = |nth: u64| {
            self.run(stage, &say!("verdict-test-drill"), nth.is_multiple_of(TWICE_EVERY), |it| {
                cases
                    .get(nth as usize)
                    .map_or_else(|| StepTest::sample(it, seeds.start + nth - fixed), |case| case.play(it))
            })
        };

        // How many failures compete for the verdict: all those of fixed tests, or else the first random ones.
        let mut compared = FAILURES_COMPARED;
        for_seeds(0..all, self.threads, run, |nth, ran| {
            tally.outcome.drills += 1;
            failing.extend(tally.add(ran));
            if nth + 1 == fixed && !failing.is_empty() {
                compared = failing.len();
            }
            let has_verdict = self.stops_early && nth + 1 >= fixed && failing.len() == compared;
            !has_verdict && tally.continues(progress(GuestTestKind::StepTest, nth + 1, all))
        });

        let rank = |(finding, _, inputs): &(GuestTestFinding, StepTest, usize)| {
            (finding.cost().rank(), finding.ambiguity, finding.check, *inputs)
        };
        let later = failing.split_off(failing.len().min(compared));
        failing.sort_by_key(rank);
        let outcome = &mut tally.outcome;
        let Some((best, ..)) = failing.first().filter(|_| outcome.failure.is_none()) else { return };

        let mut others: Vec<_> =
            failing.iter().chain(&later).filter(|(it, ..)| it.check != best.check).collect();
        others.sort_by_key(|other| rank(other));
        for other in others.into_iter().map(|(finding, ..)| FindingDescription::of(finding)) {
            if outcome.others.iter().all(|known| known.check != other.check) {
                outcome.others.push(other);
            }
        }

        let alike =
            failing.iter().filter(|(it, ..)| (it.check, it.ambiguity) == (best.check, best.ambiguity));
        let shrunk = alike.take(FAILURES_SHRUNK).map(|(finding, step_test, _)| {
            self.reproduce_failure(stage, say!("verdict-test-drill").into(), finding, |it| {
                step_test.clone().shrink(it, finding.check, finding.ambiguity).replay(it.with_fields())
            })
        });
        outcome.failure = shrunk.min_by_key(|failure| (failure.script.is_empty(), failure.inputs));
    }

    fn play_scenarios(
        &self,
        stage: CourseStage,
        seed: u64,
        tally: &mut StageOutcomeBuilder,
        progress: TestProgressCallback,
    ) {
        let all = scenarios_of(stage).map(|scene| scene.seeds).sum();
        for scene in scenarios_of(stage) {
            let name = scene.name();
            let run = |seed: u64| {
                self.run(stage, &name, seed.is_multiple_of(scene.seeds), |it| (seed, (scene.play)(it, seed)))
            };
            if tally.outcome.failure.is_some() {
                return;
            }

            for_seeds(seeds(seed, scene.seeds), self.threads, run, |_, ran| {
                tally.outcome.scenes += 1;
                if let Some((finding, seed, _)) = tally.add(ran) {
                    tally.outcome.failure = self.fail_smallest_scenario(stage, seed).or_else(|| {
                        Some(self.reproduce_failure(stage, name.to_string(), &finding, |it| {
                            (scene.play)(it.with_fields(), seed)
                        }))
                    });
                }
                tally.continues(progress(GuestTestKind::Scenario, tally.outcome.scenes, all))
            });
        }
    }

    /// Plays the stage's smallest scenario, and returns its failure.
    fn fail_smallest_scenario(&self, stage: CourseStage, seed: u64) -> Option<GuestTestFailure> {
        let scene = smallest_scenario(stage)?;
        let name = scene.name();
        Some(match self.run(stage, &name, false, |it| ((), (scene.play)(it, seed))).found? {
            DetectedFailure::Repeatable(finding, ..) => {
                self.reproduce_failure(stage, name.to_string(), &finding, |it| {
                    (scene.play)(it.with_fields(), seed)
                })
            }
            DetectedFailure::Final(failure) => *failure,
        })
    }

    fn play_fault_runs(
        &self,
        seeds: Range<u64>,
        tally: &mut StageOutcomeBuilder,
        progress: TestProgressCallback,
    ) {
        let mut failing = None;
        for_seeds(
            seeds,
            self.threads,
            |seed| self.play_fault_run(seed),
            |seed, ran| {
                tally.outcome.storms += 1;
                failing = tally.add(ran).map(|found| (seed, found));
                failing.is_none()
                    && tally.continues(progress(GuestTestKind::FaultRun, seed % FAULT_RUNS + 1, FAULT_RUNS))
            },
        );

        if let Some((seed, (finding, fault_run, _))) = failing {
            let shrunk = |it: GuestUnderTest| fault_run.shrink(it, finding.check).replay(it.with_fields());
            tally.outcome.failure = Some(self.reproduce_failure(
                CourseStage::Storm,
                say!("verdict-test-storm", seed).into(),
                &finding,
                shrunk,
            ));
        }
    }

    fn play_fault_run(&self, seed: u64) -> TestRunSummary<GuestFaultScript> {
        self.run(
            CourseStage::Storm,
            &say!("verdict-test-storm", seed),
            seed.is_multiple_of(TWICE_EVERY),
            |it| sample_fault_run(it, seed),
        )
    }

    /// Searches for a fault run in which the server breaks the named check and a property is then violated,
    /// and shrinks it.
    pub(crate) fn find_violation_after(
        &self,
        stage: CourseStage,
        check: &str,
        progress: TestProgressCallback,
    ) -> Option<GuestTestFailure> {
        let violation = |trial: &GuestTestRun| {
            let host = trial.host();
            let is_cause = host.tolerated.iter().any(|broken| broken.name() == check);
            host.finding.clone().filter(|finding| is_cause && finding.check == JudgeCheck::Property)
        };

        let search = |examinee: GuestUnderTest| {
            let examinee = GuestUnderTest { tolerance: FindingTolerance::Errors, ..examinee };
            let mut seeds = (0..COST_FAULT_RUNS).take_while(|seed| {
                !lock(examinee.guest).is_broken && progress(GuestTestKind::FaultRun, *seed, COST_FAULT_RUNS)
            });
            seeds.find_map(|seed| {
                let (fault_run, trial) = sample_fault_run(examinee, seed);
                violation(&trial)?;
                let short = fault_run.shrink(examinee, JudgeCheck::Property).replay(examinee.with_fields());
                let shown = |trial| Some(GuestTestFailure::of(trial, &violation(trial)?, String::new()));
                shown(&short).or_else(|| shown(&trial))
            })
        };
        Some(self.trace(self.with_guest(stage, search).ok()??))
    }

    /// Begins a live run with the scene of a stage.
    pub(crate) fn begin_scene(
        &self,
        stage: CourseStage,
        seed: u64,
    ) -> Result<LearnerCodeRunResult, Box<GuestTestFailure>> {
        self.with_guest(stage, |examinee| {
            let trial = play_stage_scene(examinee.for_live_run(), seed);
            LearnerCodeRunResult::of(lock(&self.live_run).insert(trial))
        })
    }

    /// Advances a live run. It continues the previous one if possible, and otherwise replays from the start.
    pub(crate) fn play_live(
        &self,
        watch: &LearnerCodeRunRequest,
    ) -> Result<LearnerCodeRunResult, Box<GuestTestFailure>> {
        self.with_program(|guest| {
            let (stage, timing, tolerance) = (watch.stage, GuestTimeScale::PAPER, self.tolerance);
            let examinee = GuestUnderTest {
                guest,
                stage,
                timing,
                tolerance,
                detail: RunDetail::Checks,
                steps_max: STEPS_MAX,
            };
            let mut watched = lock(&self.live_run);
            watched.take_if(|trial| !watch.extends_run(trial));
            watch.play(watched.get_or_insert_with(|| watch.begin(examinee.for_live_run())))
        })
    }

    /// Traces the live run's last step among its first `events`, of this server or else of any.
    pub(crate) fn trace_live(&self, events: u64, server: Option<ServerId>) -> Option<ShownStep> {
        let mut watched = lock(&self.live_run);
        let host = watched.as_ref()?.host();
        let mut earlier = host.steps.active.iter().filter(|turn| turn.event.0 < events);
        let mut step = host.show_step(earlier.rfind(|turn| server.is_none_or(|it| it == turn.server))?);
        let can_go_on = host.trace_live(&mut step);
        drop(host);
        watched.take_if(|_| !can_go_on);
        Some(step)
    }

    /// Returns a fingerprint of the server's behaviour in a few fault runs.
    ///
    /// # Errors
    /// If the program does not start, or its handshake fails.
    pub fn digest(&self) -> Result<Digest, Box<GuestTestFailure>> {
        let mut digest = Digest::default();
        for seed in 0..4 {
            let recording =
                self.with_guest(CourseStage::Storm, |it| sample_fault_run(it, seed).1.recording())?;
            digest.bytes(recording.to_json().as_bytes());
        }
        Ok(digest)
    }

    /// Plays the fault run of one seed. With `shrinks`, a failing run is minimised.
    pub fn test_fault_run(&self, seed: u64, shrinks: bool) -> StageOutcome {
        let mut tally = StageOutcomeBuilder::default();
        tally.outcome.storms = 1;
        if let Some((finding, fault_run, _)) = tally.add(self.play_fault_run(seed)) {
            let play = |it: GuestUnderTest| {
                if shrinks { fault_run.shrink(it, finding.check) } else { fault_run }.replay(it.with_fields())
            };
            tally.outcome.failure = Some(self.reproduce_failure(
                CourseStage::Storm,
                say!("verdict-test-storm", seed).into(),
                &finding,
                play,
            ));
        }
        self.trace_outcome(tally.finish(None))
    }
}

/// Counts a run's active steps up to a finding's deciding one, so that a replay can stop there.
fn count_steps_until(trial: &GuestTestRun, finding: &GuestTestFinding) -> Option<usize> {
    let is_deciding = |step: &&GuestStep| {
        (Some(step.server), Some(&step.key())) == (finding.server, finding.step.as_deref())
    };
    Some(trial.host().steps.decoded().iter().position(is_deciding)? + 1)
}

/// The seeds of `count` tests, which no other `seed` shares.
fn seeds(seed: u64, count: u64) -> Range<u64> {
    seed * count..(seed + 1) * count
}

/// Reports the first step in which two runs of the same test differ.
fn find_nondeterminism(first: &GuestTestRun, second: &GuestTestRun) -> Option<GuestTestFinding> {
    let (first, second) = (first.host(), second.host());
    let naming = first.hello.naming;
    let same = first.answers.0.iter().zip(&second.answers.0).take_while(|(one, other)| one == other).count();
    let event = first.answers.0.get(same).or(second.answers.0.get(same))?.event;

    let [one, other] =
        [&first, &second].map(|host| host.steps.active.iter().find(|turn| turn.event == event));
    let [this, that] = [one, other].map(|turn| match turn.map(|turn| &turn.step) {
        Some(Some(step)) => {
            join_clauses(transcript_text::describe_outcome(step, true, naming)).format_with(&naming)
        }
        Some(None) => say!("verdict-step-fails").into(),
        None => say!("verdict-step-nothing").into(),
    });

    let one = one.or(other)?;
    // The kits hide `seed`, and use it for their language's random numbers.
    let has_kit = naming != FieldNaming::Protocol;
    let sentence = format!(
        "{}\n  {}\n  {}\n{}",
        say!("verdict-differs", input = transcript_text::describe_input(one.server, &one.input, naming)),
        say!("verdict-differs-first", outcome = this),
        say!("verdict-differs-second", outcome = that),
        if has_kit { say!("verdict-differs-hint-kit") } else { say!("verdict-differs-hint") }
    );
    Some(GuestTestFinding::new(JudgeCheck::Deterministic, one.server, sentence.into()))
}
