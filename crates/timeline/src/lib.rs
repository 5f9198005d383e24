//! Recording, replaying and branching runs. A [`Run`] is a world with its checker, its recent events (the
//! trace) and its recording; a [`Timeline`] adds seeking and branches.
//!
//! **A run is a replay of its recording, and of nothing else.** The trace is a cache of what the replay
//! would show.
//!
//! ```
//! use wavetank_sim::kv::Op;
//! use wavetank_sim::{Action, Setup};
//! use wavetank_timeline::Run;
//!
//! let mut run = Run::new(&Setup::new(3, 1)).expect("three servers, seed 1");
//! run.act(Action::submit(Op::put("x", "1"))).expect("the client is free");
//! run.run_until(2_000_000);
//! assert!(run.world().servers().iter().all(|server| server.store.get("x") == Some("1")));
//!
//! let leader = run.world().leader().expect("a leader is elected").node.id();
//! run.act(Action::crash(leader)).expect("it is up");
//! run.act(Action::restart(leader)).expect("it is down");
//! run.act(Action::submit(Op::get("x"))).expect("the client is free");
//! run.run_until(4_000_000);
//! let read = run.world().clients()[0].finished.back().expect("the read has ended");
//! assert_eq!(read.op, Op::Get { key: "x".into() });
//!
//! let replay = Run::replay(&run.recording()).expect("its own recording is valid");
//! assert_eq!(replay.digest(), run.digest());
//! ```

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod bounded_list_deserialisation;
mod branch;
mod branch_management;
mod caption;
mod checkpoints;
pub mod compare;
mod digest;
pub mod event_replay;
pub mod guest_steps;
pub mod link;
mod navigation;
mod recorded_run_inputs;
mod replay_cursor;
mod replay_verification;
mod run_document;
pub mod saved_run_list;
mod start_blame;
mod state_dump;
mod stored;
pub mod term_history;
mod time_series;
mod undo_entry;
mod unsaved_action_journal;
mod untraced_replay;
mod worker_guest_sync;

pub use branch::{Branch, BranchId};
pub use caption::{CAPTION_MAX, Caption};
pub use digest::digest_event;
pub use recorded_run_inputs::{
    ACTIONS_MAX, FORMAT, RUN_US_MAX, Recording, RecordingError, RunTimestamp, SEMANTICS, StartState,
    TEXT_MAX, TimedAction,
};
pub use run_document::{
    BRANCHES_MAX, BranchData, CAPTIONS_MAX, DOCUMENT, DOCUMENT_ACTIONS_MAX, DigestMark, DocumentError,
    InitialPlayback, MARKS_MAX, NAME_MAX, RunDocument,
};
pub use unsaved_action_journal::{ActionJournal, JournalPlaybackPosition};
pub use untraced_replay::{StoppableReplayObserver, UntracedReplayResult, moment, play};

pub use navigation::{CONTEXT_EVENTS, JumpEventKind, SeekTarget, Timeline};
pub use replay_cursor::ReplayCursor;
pub use replay_verification::{ReplayDivergenceRange, ReplayMatchStatus, RunPosition};
pub use state_dump::{ClientDump, LogEntryDump, MessageDump, RunStateDump, ServerDump};
pub use term_history::TermHistory;
pub use time_series::{SeriesPoint, TimeSeries};
pub use wavetank_base::spelling::JsonParseError;

use checkpoints::Checkpoint;

use std::collections::VecDeque;
use std::sync::Arc;
use wavetank_check::{PropertyChecker, Violation};
use wavetank_raft::Guard;
use wavetank_sim::{
    Action, ActionRefusal, Digest, DynEventSink, Event, EventId, EventSink, GuardList, Setup,
    StepFactsForChecker, World,
};

/// How many events the trace keeps. Older ones are forgotten; a replay brings them back.
pub const TRACE_MAX: usize = 20_000;
/// The most events that the replay of a recording may produce.
pub const EVENTS_MAX: u64 = 5_000_000;
/// How many recent lists of rule checks are kept for sharing between events.
const CACHED_GUARD_LISTS: usize = 8;

/// A simulation that checks Raft's properties and records its actions for replay.
#[derive(Clone, Debug)]
pub struct Run {
    world: World,
    observer: RunEventRecorder,
    recording: Recording,
    /// A reusable buffer for a step's rule checks. Empty between steps.
    guards: Vec<Guard>,
}

/// Advances a run. Implemented by [`Run`] itself, and by [`Timeline`], which also keeps checkpoints and
/// branches.
pub trait RunDriver {
    /// The run at the current moment.
    fn run(&self) -> &Run;
    /// Returns the time of the next event, in microseconds.
    fn next_us(&mut self) -> Option<u64>;
    /// Processes the next event. Returns false if there is none.
    fn step(&mut self) -> bool;
    /// Processes all events up to `until_us`. In manual mode the clock does not move.
    fn run_until(&mut self, until_us: u64);
    /// Applies an action now, and records it.
    ///
    /// # Errors
    /// The reason why the action was refused.
    fn act(&mut self, action: Action) -> Result<EventId, ActionRefusal>;
}

impl RunDriver for Run {
    fn run(&self) -> &Run {
        self
    }

    fn next_us(&mut self) -> Option<u64> {
        Run::next_us(self)
    }

    fn step(&mut self) -> bool {
        Run::step(self).is_some()
    }

    fn run_until(&mut self, until_us: u64) {
        Run::run_until(self, until_us);
    }

    fn act(&mut self, action: Action) -> Result<EventId, ActionRefusal> {
        Run::act(self, action)
    }
}

/// Feeds a run's events to its checker, trace and digest.
#[derive(Clone, Debug)]
struct RunEventRecorder {
    checker: PropertyChecker,
    events: VecDeque<Arc<Event>>,
    digest: Digest,
    /// How many of the last events to keep.
    keep: usize,
    guard_lists: GuardListCache,
}

/// Recent lists of rule checks, most recently used first. Followers mostly repeat the same checks, so their
/// events can share one list.
#[derive(Clone, Debug, Default)]
struct GuardListCache([GuardList; CACHED_GUARD_LISTS]);

impl GuardListCache {
    /// Returns a shared copy of `guards`, and moves it to the front of the cache.
    fn intern(&mut self, guards: &[Guard]) -> GuardList {
        let oldest = self.0.len() - 1;
        let index = self.0.iter().position(|known| **known == *guards).unwrap_or_else(|| {
            self.0[oldest] = guards.into();
            oldest
        });

        for at in (0..index).rev() {
            self.0.swap(at, at + 1);
        }
        self.0[0].clone()
    }
}

impl EventSink for RunEventRecorder {
    fn watches(&self) -> bool {
        true
    }

    fn hear(
        &mut self,
        world: &World,
        step: &StepFactsForChecker,
        mut event: Option<Event>,
        guards: &mut Vec<Guard>,
    ) {
        self.checker.check_step(world, step);
        let Some(new) = &mut event else { return };
        digest_event(&mut self.digest, new);

        let oldest = if self.events.len() >= self.keep { self.events.pop_front() } else { None };
        if self.keep == 0 {
            return;
        }

        if !guards.is_empty() {
            new.guards = self.guard_lists.intern(guards);
        }

        if let Some(mut evicted) = oldest
            && let Some(old) = Arc::get_mut(&mut evicted)
        {
            // Reuse the evicted event's allocation, unless it is still shared. A long trace exceeds the CPU's
            // caches, so memory access dominates its cost.
            if let Some(event) = event {
                *old = event;
            }
            self.events.push_back(evicted);
        } else {
            self.events.extend(event.map(Arc::new));
        }
    }
}

impl Run {
    /// Creates a run of a new cluster.
    ///
    /// # Errors
    /// If the setup is invalid.
    pub fn new(setup: &Setup) -> Result<Run, RecordingError> {
        Run::from_start(setup, StartState::Empty)
    }

    /// Creates a run that begins in the state `start`.
    ///
    /// # Errors
    /// If the setup or the starting state is invalid.
    pub fn from_start(setup: &Setup, start: StartState) -> Result<Run, RecordingError> {
        let world = start.world(setup)?;
        let setup = world.setup().clone();

        let observer = RunEventRecorder {
            checker: PropertyChecker::new(&world),
            events: VecDeque::new(),
            digest: Digest::default(),
            keep: TRACE_MAX,
            guard_lists: GuardListCache::default(),
        };
        Ok(Run { world, observer, recording: Recording::new(setup, start), guards: Vec::new() })
    }

    /// Replays a recording to its end.
    ///
    /// # Errors
    /// If the recording is invalid.
    pub fn replay(recording: &Recording) -> Result<Run, RecordingError> {
        Run::replay_keeping(recording, TRACE_MAX)
    }

    /// Like [`Run::replay`], with a trace of the last `keep` events.
    pub fn replay_keeping(recording: &Recording, keep: usize) -> Result<Run, RecordingError> {
        recording.check()?;
        let mut run = Run::from_start(&recording.setup, recording.start.clone())?;
        run.keep_events(keep);

        for stamped in &recording.actions {
            run.go_to(stamped.when)?;
            // Recordings include refused actions, so a refusal is not an error here.
            let _ = run.act(stamped.action.clone());
        }

        run.go_to(recording.end)?;
        Ok(run)
    }

    /// Advances to `moment`, unless it has already passed.
    fn go_to(&mut self, moment: RunTimestamp) -> Result<(), RecordingError> {
        while self.step_before(moment).is_some() {
            if self.world.events() > EVENTS_MAX {
                return Err(RecordingError::TooManyEvents(EVENTS_MAX));
            }
        }

        self.world.pass_to(moment.at_us);
        Ok(())
    }

    /// Processes the next event, if it comes before the given moment.
    fn step_before(&mut self, RunTimestamp { at_us, k }: RunTimestamp) -> Option<EventId> {
        self.world.step_before(at_us, k, &mut DynEventSink::of(&mut self.observer, &mut self.guards))
    }

    /// Whether an event is due before `moment`.
    fn happens_before(&mut self, moment: RunTimestamp) -> bool {
        untraced_replay::happens_before(&mut self.world, moment)
    }

    /// Keeps only the last `keep` events, or none. The digest and the checks are not touched.
    pub fn keep_events(&mut self, keep: usize) {
        self.observer.keep = keep;
        while self.observer.events.len() > keep {
            self.observer.events.pop_front();
        }
    }

    /// The world at this moment.
    #[must_use]
    pub fn world(&self) -> &World {
        &self.world
    }

    /// The checker of Raft's properties.
    #[must_use]
    pub fn checker(&self) -> &PropertyChecker {
        &self.observer.checker
    }

    /// The property violations found so far.
    #[must_use]
    pub fn violations(&self) -> &[Violation] {
        self.observer.checker.violations()
    }

    /// The recent events in the trace, oldest first.
    #[must_use]
    pub fn events(&self) -> &VecDeque<Arc<Event>> {
        &self.observer.events
    }

    /// Returns an event, if it is still in the trace.
    #[must_use]
    pub fn event(&self, id: EventId) -> Option<&Arc<Event>> {
        let first = self.observer.events.front()?.id;
        self.observer.events.get(usize::try_from(id.0.checked_sub(first.0)?).ok()?)
    }

    /// The digest of everything that has happened so far.
    #[must_use]
    pub fn digest(&self) -> Digest {
        self.observer.digest
    }

    /// Returns the current moment, which is the timestamp of an action applied now.
    #[must_use]
    pub fn stamp(&self) -> RunTimestamp {
        moment(&self.world)
    }

    /// Returns a recording that replays the run up to the current moment.
    #[must_use]
    pub fn recording(&self) -> Recording {
        Recording { end: self.stamp(), ..self.recording.clone() }
    }

    /// The actions applied so far.
    #[must_use]
    pub fn actions(&self) -> &[TimedAction] {
        &self.recording.actions
    }

    /// Returns the time of the next event, in microseconds.
    #[must_use]
    pub fn next_us(&mut self) -> Option<u64> {
        self.world.next_us()
    }

    /// Advances to the next event and processes it. Returns `None` if no event is pending.
    pub fn step(&mut self) -> Option<EventId> {
        self.world.step(&mut DynEventSink::of(&mut self.observer, &mut self.guards))
    }

    /// Processes all events up to `until_us`. In manual mode the clock does not move.
    pub fn run_until(&mut self, until_us: u64) {
        self.world.run_until(until_us, &mut DynEventSink::of(&mut self.observer, &mut self.guards));
    }

    /// Applies an action now, and records it.
    ///
    /// # Errors
    /// The reason why the action was refused. The attempt is recorded all the same.
    pub fn act(&mut self, action: Action) -> Result<EventId, ActionRefusal> {
        let when = self.stamp();
        let result = self.world.act(&action, &mut DynEventSink::of(&mut self.observer, &mut self.guards));
        self.recording.actions.push(TimedAction { when, action });
        result
    }

    /// Restores a run from a checkpoint of `recording`.
    fn from_checkpoint(checkpoint: &Checkpoint, recording: &Recording) -> Run {
        let Checkpoint { mut world, checker, digest, actions } = checkpoint.clone();

        // The recording may hold guests' steps that arrived after the checkpoint was taken.
        if let Some(guests) = recording.start.guests() {
            world.attach_guests(world.guest_ids(), Arc::clone(&guests.steps) as _);
        }

        let done = recording.actions.iter().take(actions).cloned().collect();
        let observer = RunEventRecorder {
            checker,
            events: VecDeque::new(),
            digest,
            keep: TRACE_MAX,
            guard_lists: GuardListCache::default(),
        };

        // The restored run has the current semantics, whichever version made the recording.
        let recording = Recording {
            actions: done,
            end: recording.end,
            ..Recording::new(recording.setup.clone(), recording.start.clone())
        };
        Run { world, observer, recording, guards: Vec::new() }
    }

    /// Returns a copy of the run as it was at `moment`, or at the current moment if that is earlier.
    ///
    /// # Errors
    /// If the replay fails, as in [`Run::replay`].
    pub fn branch_at(&self, moment: RunTimestamp) -> Result<Run, RecordingError> {
        let mut recording = self.recording();
        recording.actions.retain(|stamped| stamped.when <= moment);
        recording.end = moment.min(recording.end);
        Run::replay(&recording)
    }
}
