//! Runs the tests of a stage of the course in parallel. The result does not depend on the number of threads.

use crate::checks::{Check, Stage};
use crate::codec;
use crate::coverage::situations;
use crate::drills::Drill;
use crate::drills::cases::cases;
use crate::explore::for_seeds;
use crate::failure::{Failure, Verdict, inputs};
use crate::guest::Guest;
use crate::host::{Examinee, Tolerance};
use crate::i18n::Said;
use crate::judge::Finding;
use crate::outcome::{Found, Outcome, OutcomeBuilder, Ran};
use crate::probe::measure_timing;
use crate::process::{Program, lock};
use crate::scenes::scenes;
use crate::script;
use crate::sim::Digest;
use crate::storms::Storm;
use crate::timing::Timing;
use crate::trial::Trial;
use crate::watch::{Watch, Watched};
use crate::words::{in_a_row, say};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::{Arc, Mutex};
use std::time::Duration;

const DRILLS: u64 = 400;
/// How many failing random step tests are compared to find the clearest verdict.
const FAILING_DRILLS: usize = 20;
pub(crate) const STORMS: u64 = 200;
/// How many fault runs are searched for a property violation that a mistake causes.
const COST_STORMS: u64 = 60;
/// One run in this many is played twice, to check that the server is deterministic.
const TWICE_EVERY: u64 = 10;
/// How many of the step tests that break the same check are shrunk.
const CANDIDATES: usize = 4;

type SharedGuest = Arc<Mutex<Guest>>;
type Start<'a> = &'a (dyn Fn() -> Result<Box<dyn Program>, String> + Sync);

/// The kinds of runs with which a stage is tested.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TrialKind {
    /// One server gets prepared inputs.
    Drill,
    /// A cluster goes through a scripted scenario.
    Scene,
    /// A cluster suffers random faults.
    Storm,
}

/// Called after each test run with its kind, the number done and the total. Returns whether to continue.
pub type Progress<'a> = &'a mut (dyn FnMut(TrialKind, u64, u64) -> bool + Send);

/// The test suite for one Raft implementation.
pub struct Suite<'a> {
    start: Start<'a>,
    limit: Duration,
    threads: usize,
    stops_early: bool,
    tolerance: Tolerance,
    timings: Mutex<BTreeMap<Stage, Timing>>,
    idle: Mutex<Vec<SharedGuest>>,
    /// The latest live run, which the page's next job may continue.
    watched: Mutex<Option<Trial>>,
}

impl<'a> Suite<'a> {
    /// Creates a suite for the program that `start` launches. Each of its answers may take up to `limit`.
    #[must_use]
    pub fn new(start: Start<'a>, limit: Duration, threads: usize) -> Suite<'a> {
        let (timings, idle, watched) = Default::default();
        Suite {
            start,
            limit,
            threads,
            stops_early: false,
            tolerance: Tolerance::Habits,
            timings,
            idle,
            watched,
        }
    }

    /// Fails a stage for every departure from Figure 2, also one that is otherwise a note.
    #[must_use]
    pub fn strict(self) -> Suite<'a> {
        Suite { tolerance: Tolerance::Strict, ..self }
    }

    /// Ends a stage as soon as its verdict is certain. [`Outcome::others`] may then be incomplete.
    #[must_use]
    pub fn stopping_early(self) -> Suite<'a> {
        Suite { stops_early: true, ..self }
    }

    fn greet(&self) -> Result<SharedGuest, String> {
        let mut program = (self.start)()?;
        let answer = program.ask(&codec::hello(self.limit.as_millis()));
        let answer = answer.map_err(|what| say!("verdict-no-hello", what))?;
        let hello = codec::read_hello(&answer)
            .map_err(|why| say!("verdict-wrong-hello", answer = codec::excerpt(&answer), why))?;
        Ok(Arc::new(Mutex::new(Guest { program, hello, limit: self.limit, is_broken: false })))
    }

    /// Calls `work` with an idle or new instance of the program, and keeps that for reuse unless it broke.
    fn with_program<T>(&self, work: impl FnOnce(&SharedGuest) -> T) -> Result<T, Box<Failure>> {
        let idle = lock(&self.idle).pop();
        let guest = idle.map_or_else(|| self.greet(), Ok);
        let guest =
            guest.map_err(|why| Failure::without_run(&Finding::new(Check::Protocol, None, why.into())))?;

        let result = work(&guest);
        if !lock(&guest).is_broken {
            lock(&self.idle).push(guest);
        }
        Ok(result)
    }

    fn timing(&self, stage: Stage) -> Result<Timing, Box<Failure>> {
        // All stages from `Lead` on measure the timeout alike, so they share one result.
        let (stage, mut timings) = (stage.min(Stage::Lead), lock(&self.timings));
        if let Some(known) = timings.get(&stage) {
            return Ok(*known);
        }
        let measured = self.with_program(|guest| measure_timing(&mut lock(guest), stage))?;
        Ok(*timings.entry(stage).or_insert(measured))
    }

    fn with_guest<T>(&self, stage: Stage, work: impl FnOnce(Examinee) -> T) -> Result<T, Box<Failure>> {
        let timing = self.timing(stage)?;
        self.with_program(|guest| work(Examinee { guest, stage, timing, tolerance: self.tolerance }))
    }

    /// Runs one test. To check determinism, it is repeated if it fails or `twice` is set.
    fn run<T>(
        &self,
        stage: Stage,
        name: &Said,
        twice: bool,
        play: impl Fn(Examinee) -> (T, Trial),
    ) -> Ran<T> {
        let ran = self.with_guest(stage, |examinee| {
            let (test, trial) = play(examinee);
            let finding = trial.host().finding.clone();
            let is_broken = lock(examinee.guest).is_broken;
            let is_final =
                is_broken || finding.as_ref().is_some_and(|finding| finding.check == Check::Protocol);

            let difference =
                (!is_final && (twice || finding.is_some())).then(|| difference(&trial, &play(examinee).1));
            let found = match (difference.flatten(), finding) {
                (Some(difference), _) => Some(Found::Final(
                    Failure { test: name.to_string(), ..Failure::without_run(&difference) }.into(),
                )),
                (None, Some(finding)) if is_final => {
                    Some(Found::Final(Failure::of(&trial, &finding, name.to_string()).into()))
                }
                (None, finding) => finding.map(|finding| Found::Repeatable(finding, test, inputs(&trial))),
            };

            let host = trial.host();
            Ran {
                steps: host.answers.0.len() as u64,
                simulated_us: trial.world.now_us(),
                notes: host.notes.clone(),
                situations: situations(host.turns.iter().filter_map(|turn| turn.step.as_ref())),
                found,
            }
        });
        ran.unwrap_or_else(|failure| Ran {
            steps: 0,
            simulated_us: 0,
            notes: Vec::new(),
            situations: BTreeSet::new(),
            found: Some(Found::Final(failure)),
        })
    }

    /// Replays a failing test, to write its report.
    fn show(
        &self,
        stage: Stage,
        name: String,
        known: &Finding,
        play: impl FnOnce(Examinee) -> Trial,
    ) -> Failure {
        let shown = self.with_guest(stage, |examinee| {
            let trial = play(examinee);
            let finding = trial.host().finding.clone();
            finding.map_or_else(|| Failure::without_run(known), |finding| Failure::of(&trial, &finding, name))
        });
        shown.unwrap_or_else(|failure| *failure)
    }

    /// Runs a stage up to its first failure. Each `seed` gives other tests.
    pub fn stage(&self, stage: Stage, seed: u64, progress: Progress) -> Outcome {
        let mut tally = OutcomeBuilder::default();
        if stage == Stage::Storm {
            self.storms(seeds(seed, STORMS), &mut tally, progress);
        } else {
            self.drills(stage, seeds(seed, DRILLS), &mut tally, progress);
            self.scenes(stage, seed, &mut tally, progress);
        }
        tally.finish(Some(stage))
    }

    /// Plays the last stage's fault runs with these seeds, up to the first failure.
    pub(crate) fn some_storms(&self, seeds: Range<u64>, progress: Progress) -> Outcome {
        let mut tally = OutcomeBuilder::default();
        self.storms(seeds, &mut tally, progress);
        tally.finish(None)
    }

    /// Runs the fixed step tests, and then random ones. They continue after a failure, because a later one
    /// may give a clearer verdict.
    fn drills(&self, stage: Stage, seeds: Range<u64>, tally: &mut OutcomeBuilder, progress: Progress) {
        let (cases, mut failing) = (cases(stage), Vec::new());
        let (fixed, all) = (cases.len() as u64, cases.len() as u64 + DRILLS);
        let run = |nth: u64| {
            self.run(stage, &say!("verdict-test-drill"), nth.is_multiple_of(TWICE_EVERY), |it| {
                cases
                    .get(nth as usize)
                    .map_or_else(|| Drill::draw(it, seeds.start + nth - fixed), |case| case.play(it))
            })
        };

        // How many failures compete for the verdict: all those of fixed tests, or else the first random ones.
        let mut compared = FAILING_DRILLS;
        for_seeds(0..all, self.threads, run, |nth, ran| {
            tally.outcome.drills += 1;
            failing.extend(tally.add(ran));
            if nth + 1 == fixed && !failing.is_empty() {
                compared = failing.len();
            }
            let has_verdict = self.stops_early && nth + 1 >= fixed && failing.len() == compared;
            !has_verdict && tally.continues(progress(TrialKind::Drill, nth + 1, all))
        });

        let rank = |(finding, _, inputs): &(Finding, Drill, usize)| {
            (finding.cost().rank(), finding.doubt, finding.check, *inputs)
        };
        let later = failing.split_off(failing.len().min(compared));
        failing.sort_by_key(rank);
        let outcome = &mut tally.outcome;
        let Some((best, ..)) = failing.first().filter(|_| outcome.failure.is_none()) else { return };

        let mut others: Vec<_> =
            failing.iter().chain(&later).filter(|(it, ..)| it.check != best.check).collect();
        others.sort_by_key(|other| rank(other));
        for other in others.into_iter().map(|(finding, ..)| Verdict::of(finding)) {
            if outcome.others.iter().all(|known| known.check != other.check) {
                outcome.others.push(other);
            }
        }

        let alike = failing.iter().filter(|(it, ..)| (it.check, it.doubt) == (best.check, best.doubt));
        let shrunk = alike.take(CANDIDATES).map(|(finding, drill, _)| {
            self.show(stage, say!("verdict-test-drill").into(), finding, |it| {
                drill.clone().shrink(it, finding.check, finding.doubt).replay(it)
            })
        });
        outcome.failure = shrunk.min_by_key(|failure| (failure.script.is_empty(), failure.inputs));
    }

    fn scenes(&self, stage: Stage, seed: u64, tally: &mut OutcomeBuilder, progress: Progress) {
        let all = scenes(stage).map(|scene| scene.seeds).sum();
        for scene in scenes(stage) {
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
                    tally.outcome.failure =
                        Some(self.show(stage, name.to_string(), &finding, |it| (scene.play)(it, seed)));
                }
                tally.continues(progress(TrialKind::Scene, tally.outcome.scenes, all))
            });
        }
    }

    fn storms(&self, seeds: Range<u64>, tally: &mut OutcomeBuilder, progress: Progress) {
        let mut failing = None;
        for_seeds(
            seeds,
            self.threads,
            |seed| self.play_storm(seed),
            |seed, ran| {
                tally.outcome.storms += 1;
                failing = tally.add(ran).map(|found| (seed, found));
                failing.is_none() && tally.continues(progress(TrialKind::Storm, seed % STORMS + 1, STORMS))
            },
        );

        if let Some((seed, (finding, storm, _))) = failing {
            let shrunk = |it: Examinee| storm.shrink(it, finding.check).replay(it);
            tally.outcome.failure =
                Some(self.show(Stage::Storm, say!("verdict-test-storm", seed).into(), &finding, shrunk));
        }
    }

    fn play_storm(&self, seed: u64) -> Ran<Storm> {
        self.run(Stage::Storm, &say!("verdict-test-storm", seed), seed.is_multiple_of(TWICE_EVERY), |it| {
            Storm::draw(it, seed)
        })
    }

    /// Searches for a fault run in which the server breaks the named check and a property is then violated,
    /// and shrinks it.
    pub(crate) fn cost(&self, stage: Stage, check: &str, progress: Progress) -> Option<Failure> {
        let violation = |trial: &Trial| {
            let host = trial.host();
            let is_cause = host.tolerated.iter().any(|broken| broken.name() == check);
            host.finding.clone().filter(|finding| is_cause && finding.check == Check::Property)
        };

        let search = |examinee: Examinee| {
            let examinee = Examinee { tolerance: Tolerance::Errors, ..examinee };
            let mut seeds = (0..COST_STORMS).take_while(|seed| {
                !lock(examinee.guest).is_broken && progress(TrialKind::Storm, *seed, COST_STORMS)
            });
            seeds.find_map(|seed| {
                let (storm, trial) = Storm::draw(examinee, seed);
                violation(&trial)?;
                let short = storm.shrink(examinee, Check::Property).replay(examinee);
                let shown = |trial| Some(Failure::of(trial, &violation(trial)?, String::new()));
                shown(&short).or_else(|| shown(&trial))
            })
        };
        self.with_guest(stage, search).ok()?
    }

    /// Advances a live run. It continues the previous one if possible, and otherwise replays from the start.
    pub(crate) fn watch(&self, watch: &Watch) -> Result<Watched, Box<Failure>> {
        self.with_program(|guest| {
            let examinee =
                Examinee { guest, stage: watch.stage(), timing: Timing::PAPER, tolerance: Tolerance::Errors };
            let mut watched = lock(&self.watched);
            watched.take_if(|trial| !watch.continues(trial));
            watch.play(watched.get_or_insert_with(|| watch.begin(examinee)))
        })
    }

    /// Returns a fingerprint of the server's behaviour in a few fault runs.
    ///
    /// # Errors
    /// If the program does not start, or its handshake fails.
    pub fn digest(&self) -> Result<Digest, Box<Failure>> {
        let mut digest = Digest::default();
        for seed in 0..4 {
            let recording = self.with_guest(Stage::Storm, |it| Storm::draw(it, seed).1.recording())?;
            digest.bytes(recording.to_json().as_bytes());
        }
        Ok(digest)
    }

    /// Plays the fault run of one seed. With `shrinks`, a failing run is minimised.
    pub fn storm(&self, seed: u64, shrinks: bool) -> Outcome {
        let mut tally = OutcomeBuilder::default();
        tally.outcome.storms = 1;
        if let Some((finding, storm, _)) = tally.add(self.play_storm(seed)) {
            let play =
                |it: Examinee| if shrinks { storm.shrink(it, finding.check) } else { storm }.replay(it);
            tally.outcome.failure =
                Some(self.show(Stage::Storm, say!("verdict-test-storm", seed).into(), &finding, play));
        }
        tally.finish(None)
    }
}

/// The seeds of `count` tests, which no other `seed` shares.
fn seeds(seed: u64, count: u64) -> Range<u64> {
    seed * count..(seed + 1) * count
}

/// Reports the first step in which two runs of the same test differ.
fn difference(first: &Trial, second: &Trial) -> Option<Finding> {
    let (first, second) = (first.host(), second.host());
    let naming = first.hello.naming;
    let same = first.answers.0.iter().zip(&second.answers.0).take_while(|(one, other)| one == other).count();
    let event = first.answers.0.get(same).or(second.answers.0.get(same))?.event;

    let [one, other] = [&first, &second].map(|host| host.turns.iter().find(|turn| turn.event == event));
    let [this, that] = [one, other].map(|turn| match turn.map(|turn| &turn.step) {
        Some(Some(step)) => in_a_row(script::outcome(step, true, naming)).format_with(&naming),
        Some(None) => say!("verdict-step-fails").into(),
        None => say!("verdict-step-nothing").into(),
    });

    let one = one.or(other)?;
    let sentence = format!(
        "{}\n  {}\n  {}\n{}",
        say!("verdict-differs", input = script::input(one.server, &one.input, naming)),
        say!("verdict-differs-first", outcome = this),
        say!("verdict-differs-second", outcome = that),
        say!("verdict-differs-hint")
    );
    Some(Finding::new(Check::Deterministic, one.server, sentence.into()))
}
