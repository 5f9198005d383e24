//! The fuzzer: one timed run with random faults for each seed, until a property is violated or a goal holds.
//! The seed reproduces the run.

use super::event_counts::EventCounts;
use super::fault_run::{
    FAULT_DURATION_US, FaultRunObserver, FaultScript, FuzzFeatureSet, HealingMode, heal_and_settle,
    inject_faults,
};
use super::parallel_seeds::for_seeds;
use super::target_monitor::{FuzzTargetMonitor, SoughtViolationOrGoal};
use serde::Serialize;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use wavetank_check::{Property, PropertyChecker, Violation};
use wavetank_raft::{Guard, GuardObserver, Rules};
use wavetank_sim::{Event, SimOptions, StepFactsForChecker, World, WorldObserver};
use wavetank_timeline::{Recording, Run, StartState, TimedAction, moment};

/// The settings of the fuzzer: its seeds, its faults and its target.
#[derive(Clone, Debug)]
pub struct FuzzConfig {
    /// The seeds, one for each run.
    pub seeds: Range<u64>,
    /// A run that every fuzzed run continues, with its servers, options and rules. If `None`, each seed
    /// starts a new cluster.
    pub from: Option<Arc<Run>>,
    /// Which faults are injected.
    pub plan: FuzzFeatureSet,
    /// The number of servers, or 0 to sample it from the seed.
    pub servers: u8,
    /// How long faults are injected, in simulated microseconds.
    pub until_us: u64,
    /// Which servers are healed afterwards. If any are, the run continues for [`ENDING_US`](crate::ENDING_US).
    pub ending: HealingMode,
    /// The rules that are off.
    pub off: Rules,
    /// The violation or goal to look for.
    pub target: SoughtViolationOrGoal,
    /// Whether to continue after the first run that reaches the target.
    pub all: bool,
    /// Set this flag to cancel fuzzing. A run that is in progress is discarded.
    pub stop: Arc<AtomicBool>,
}

impl FuzzConfig {
    /// Returns settings that look for any violation, with a minute of faults for each seed.
    #[must_use]
    pub fn new(seeds: Range<u64>) -> FuzzConfig {
        FuzzConfig {
            seeds,
            from: None,
            plan: FuzzFeatureSet::default(),
            servers: 0,
            until_us: FAULT_DURATION_US,
            ending: HealingMode::default(),
            off: Rules::ALL_ON,
            target: SoughtViolationOrGoal::Any,
            all: false,
            stop: Arc::default(),
        }
    }
}

/// The result of fuzzing. It depends only on the settings, not on the number of threads.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct FuzzReport {
    /// How many runs there were.
    pub runs: u64,
    /// The total length of all runs, in simulated microseconds.
    pub simulated_us: u64,
    /// How often each kind of event occurred.
    pub counts: EventCounts,
    /// The number of runs that reached the target.
    pub hits: u64,
    /// For each property, the number of runs in which it was the first to be violated.
    pub violations: BTreeMap<Property, u64>,
    /// The run with the lowest seed that reached the target.
    pub first: Option<FuzzExampleRun>,
    /// The run with the lowest seed that did not reach the target.
    pub held: Option<FuzzExampleRun>,
    /// Whether fuzzing was cancelled.
    pub cancelled: bool,
}

/// A fuzzed run that the report keeps as an example, whether or not it reached the target.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct FuzzExampleRun {
    /// The seed that reproduces the run.
    pub seed: u64,
    /// The run's first violation, if any.
    pub violation: Option<Violation>,
    /// The run up to the moment when it reached the target, or else to its end.
    pub recording: Recording,
}

/// Runs the fuzzer. `adjust` can override the options of each run. After each run, `progress` receives the
/// report so far, and returns whether to continue.
pub fn fuzz_seeds(
    config: &FuzzConfig,
    threads: usize,
    adjust: impl Fn(&mut SimOptions) + Sync,
    mut progress: impl FnMut(&FuzzReport) -> bool + Send,
) -> FuzzReport {
    let mut report = FuzzReport::default();
    let servers = config.from.as_ref().map_or(config.servers, |run| run.world().servers().len() as u8);
    let work = |seed| {
        run_seed(config, seed, config.plan.sample(seed, servers, config.until_us, config.off, &adjust))
    };

    for_seeds(config.seeds.clone(), threads, work, |_, result| {
        let Some(result) = result else {
            report.cancelled = true;
            return false;
        };

        report.add_result(result);
        let enough = report.hits > 0 && !config.all;
        report.cancelled = !progress(&report) && !enough;
        !enough && !report.cancelled
    });
    report
}

/// The result of the run of one seed.
struct FuzzSeedResult {
    simulated_us: u64,
    counts: EventCounts,
    first: Option<Property>,
    found: bool,
    run: FuzzExampleRun,
}

impl FuzzReport {
    fn add_result(&mut self, result: FuzzSeedResult) {
        self.runs += 1;
        self.simulated_us += result.simulated_us;
        self.counts.add(&result.counts);
        if let Some(property) = result.first {
            *self.violations.entry(property).or_default() += 1;
        }
        self.hits += u64::from(result.found);
        let place = if result.found { &mut self.first } else { &mut self.held };
        place.get_or_insert(result.run);
    }
}

/// Simulates one seed. Returns `None` if fuzzing was cancelled.
fn run_seed(config: &FuzzConfig, seed: u64, (setup, actions): FaultScript) -> Option<FuzzSeedResult> {
    let (mut world, checker, before) = match &config.from {
        Some(run) => (run.world().clone(), run.checker().clone(), run.recording()),
        None => {
            let world = World::new(&setup);
            let checker = PropertyChecker::new(&world);
            (world, checker, Recording::new(setup, StartState::Empty))
        }
    };
    let begin_us = world.now_us();
    let seeker = FuzzTargetMonitor::with_checker(&config.target, &world, checker);
    let mut observer = FuzzObserver { monitor: seeker, counts: EventCounts::default(), stop: &config.stop };

    let actions = actions.into_iter().map(|(at_us, action)| (begin_us + at_us, action)).collect();
    let mut done = inject_faults(&mut world, actions, begin_us + config.until_us, &mut observer);
    if !observer.is_over() {
        let ended = heal_and_settle(&mut world, config.ending, &mut observer, &mut done);
        observer.counts.count_healing(ended);
    }
    if config.stop.load(Ordering::Relaxed) {
        return None;
    }

    observer.counts.ended(&world, &observer.monitor.checker);
    let violation = observer.monitor.checker.violations().first().cloned();
    let first = violation.as_ref().map(|violation| violation.property);
    let found = observer.monitor.found;
    let end = found.unwrap_or_else(|| moment(&world));

    // The run stops only at the next action, so drop the actions after the target was reached.
    done.retain(|stamped: &TimedAction| stamped.when <= end);
    let actions = before.actions.iter().cloned().chain(done).collect();
    let recording = Recording { actions, end, ..before };
    let run = FuzzExampleRun { seed, violation, recording };
    let simulated_us = world.now_us() - begin_us;
    Some(FuzzSeedResult { simulated_us, counts: observer.counts, first, found: found.is_some(), run })
}

/// Observes a fuzzed run: watches for the target, and counts events.
struct FuzzObserver<'a> {
    monitor: FuzzTargetMonitor,
    counts: EventCounts,
    stop: &'a AtomicBool,
}

impl GuardObserver for FuzzObserver<'_> {
    fn watches(&self) -> bool {
        true
    }

    fn decided(&mut self, guard: Guard) {
        self.counts.decided(&guard);
    }
}

impl WorldObserver for FuzzObserver<'_> {
    fn happened(&mut self, world: &World, step: &StepFactsForChecker, event: Option<Event>) {
        event.iter().for_each(|event| self.counts.happened(event));
        self.monitor.happened(world, step, None);
    }

    fn compares(&self) -> bool {
        false
    }
}

impl FaultRunObserver for FuzzObserver<'_> {
    fn checker(&self) -> &PropertyChecker {
        &self.monitor.checker
    }

    fn is_over(&self) -> bool {
        self.monitor.found.is_some() || self.stop.load(Ordering::Relaxed)
    }
}
