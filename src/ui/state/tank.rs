//! The store of an open run: its timeline, the displayed moment, playback and the selection. Components read
//! from it, and actions reach it through the page's commands.
//!
//! **Viewing a run never changes its world.** Speed, frame rate and selection are kept outside the run. No
//! borrow is held while a subscriber is called.

mod author;
mod facts;
mod focus;
mod frames;
mod keeper;
mod live;
mod moments;
mod motion;
mod notices;
mod pace;
pub mod place;
mod playback;
mod settings;

pub use focus::Selected;
pub use frames::{Moment, Part};
pub use keeper::{Keeper, NoKeeper, RunAuthor};
use moments::Earlier;
use motion::Animation;
pub use motion::Movement;
pub use notices::Tone;

use crate::i18n::say;
use crate::sim::{Action, EventId, Refusal, Setup};
use crate::timeline::{
    ACTIONS_MAX, Actor, BranchId, EVENTS_MAX, RUN_US_MAX, Recording, RecordingError, Run, Stamp, Start,
    Target, Timeline,
};
use crate::ui::browser::frame::FrameLoop;
use crate::ui::browser::prefs;
use crate::ui::state::store::{Observed, Signal, StoreMap, StoreRef, Subscriber};
use notices::NoticeQueue;
use playback::Telling;
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;

/// The slowest speed: virtual seconds per real second.
pub const SPEED_MIN: f64 = 0.001;
/// The fastest speed.
pub const SPEED_MAX: f64 = 10.0;
/// The speed at which a message can be followed by eye.
const SPEED_USUAL: f64 = 1.0 / 30.0;
/// Messages that travel for fewer real milliseconds than this are drawn as a flow, not individually.
const FOLLOWED_MS: f64 = 140.0;

struct Inner {
    keeper: &'static dyn Keeper,
    timeline: RefCell<Timeline>,
    /// The step-by-step walkthrough in progress.
    telling: RefCell<Option<Telling>>,
    /// The branches that the page has added and the user has not changed, oldest first.
    generated: RefCell<Vec<BranchId>>,
    /// The branches and runs that were open before, latest first.
    earlier: RefCell<VecDeque<Earlier>>,
    /// The target of an unfinished seek, and whether to play on arrival.
    sought: Cell<Option<(Target, bool)>>,
    /// A second target, to seek once the first is reached.
    then: Cell<Option<Target>>,
    /// The id of the notice which says that the branch replays differently from its file.
    warned: Cell<Option<u64>>,
    /// How many of the run's violations the user has dismissed.
    heeded: Cell<usize>,
    /// Whether a new violation pauses the run.
    stops: Cell<bool>,
    view_us: Cell<f64>,
    animation: RefCell<Animation>,
    /// The speed that the user has set. `None` means automatic.
    chosen_speed: Cell<Option<f64>>,
    playing: Cell<bool>,
    /// Whether another screen is open, which stops time.
    hidden: Cell<bool>,
    stores: StoreMap,
    selected: Cell<Option<Selected>>,
    notices: RefCell<NoticeQueue>,
    /// What guests have printed in this branch, by event.
    printed: RefCell<Vec<(u64, String)>>,
    /// Incremented on each change that may need rendering.
    revision: Cell<u64>,
    /// Incremented whenever another run or branch is opened.
    generation: Cell<u64>,
    /// The last revision of which subscribers were notified.
    told: Cell<u64>,
    since_told_ms: Cell<f64>,
    /// The position in the rotation of parts that repaint when many messages are in flight.
    turn: Cell<usize>,
    subscribers: Signal,
    painters: Signal<dyn Fn(Moment)>,
    next_id: Cell<u64>,
    frames: RefCell<Option<FrameLoop>>,
}

/// A shared handle on an open run and the state of its view. Clones refer to the same store.
#[derive(Clone)]
pub struct Tank(Rc<Inner>);

impl PartialEq for Tank {
    fn eq(&self, other: &Tank) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

fn branch_and_action_count(timeline: &Timeline) -> (BranchId, usize) {
    (timeline.branch().id(), timeline.recording().actions.len())
}

impl Tank {
    /// Creates a store with a new run, which is playing. Fails if the setup or the initial state is invalid.
    pub fn new(setup: &Setup, start: Start, keeper: &'static dyn Keeper) -> Result<Tank, RecordingError> {
        Tank::create(setup, start, keeper, prefs::read("stop").as_deref() != Some("off"))
    }

    /// The part of [`Tank::new`] that needs no browser.
    pub fn create(
        setup: &Setup,
        start: Start,
        keeper: &'static dyn Keeper,
        stops: bool,
    ) -> Result<Tank, RecordingError> {
        let timeline = Timeline::new(setup, start)?;
        keeper.begin(&timeline.document());

        Ok(Tank(Rc::new(Inner {
            keeper,
            timeline: RefCell::new(timeline),
            telling: RefCell::new(None),
            generated: RefCell::default(),
            earlier: RefCell::new(VecDeque::new()),
            sought: Cell::new(None),
            then: Cell::new(None),
            warned: Cell::new(None),
            heeded: Cell::new(0),
            stops: Cell::new(stops),
            view_us: Cell::new(0.0),
            animation: RefCell::default(),
            chosen_speed: Cell::new(None),
            playing: Cell::new(true),
            hidden: Cell::new(false),
            stores: StoreMap::default(),
            selected: Cell::new(None),
            notices: RefCell::default(),
            printed: RefCell::default(),
            revision: Cell::new(1),
            generation: Cell::new(0),
            told: Cell::new(0),
            since_told_ms: Cell::new(0.0),
            turn: Cell::new(0),
            subscribers: Signal::default(),
            painters: Signal::default(),
            next_id: Cell::new(0),
            frames: RefCell::new(None),
        })))
    }

    /// Starts the loop of animation frames.
    pub fn install(&self) {
        let weak = Rc::downgrade(&self.0);
        let frames =
            FrameLoop::new(move |passed_ms| weak.upgrade().is_some_and(|inner| Tank(inner).frame(passed_ms)));
        *self.0.frames.borrow_mut() = Some(frames);
        self.wake();
    }

    /// Returns state of type `T` that a panel attaches to this run. Its updates also notify the run's
    /// subscribers.
    pub fn store<T: Default + 'static>(&self) -> StoreRef<T> {
        self.0.stores.get_or_create(|| {
            let store = Observed::new(T::default());
            let subscriber = self.relay(&store.changed);
            (store, subscriber)
        })
    }

    /// Forwards the notifications of `signal` to this store's subscribers.
    fn relay(&self, signal: &Signal) -> Subscriber {
        let weak = Rc::downgrade(&self.0);
        let subscriber: Subscriber = Rc::new(move || {
            if let Some(inner) = weak.upgrade() {
                Tank(inner).request_update();
            }
        });
        signal.subscribe(&subscriber);
        subscriber
    }

    /// Stops time while the run is off screen, without pausing it.
    pub fn set_hidden(&self, is_hidden: bool) {
        self.0.hidden.set(is_hidden);
        self.wake();
    }

    // Reading the run.

    /// Calls `read` with the run at the current moment.
    pub fn with<T>(&self, read: impl FnOnce(&Run) -> T) -> T {
        read(self.0.timeline.borrow().run())
    }

    /// Calls `read` with the whole timeline, including other branches and later actions.
    pub fn look<T>(&self, read: impl FnOnce(&Timeline) -> T) -> T {
        read(&self.0.timeline.borrow())
    }

    /// The virtual time of the picture, in microseconds; it lies at or after the last event.
    #[must_use]
    pub fn view_us(&self) -> f64 {
        self.0.view_us.get()
    }

    /// The virtual time of the run, in microseconds.
    pub fn now_us(&self) -> u64 {
        self.with(|run| run.world().now_us())
    }

    #[must_use]
    pub fn is_playing(&self) -> bool {
        self.0.playing.get()
    }

    /// Whether messages pass too fast to be followed, so that they are drawn as flow.
    #[must_use]
    pub fn is_flow(&self) -> bool {
        let travel_us = self.with(|run| {
            let latency = run.world().options().link.latency;
            (latency.min_us + latency.max_us) as f64 / 2.0
        });
        self.is_playing() && travel_us / 1000.0 / self.speed() < FOLLOWED_MS
    }

    /// A counter of the changes that may need rendering.
    #[must_use]
    pub fn revision(&self) -> u64 {
        self.0.revision.get()
    }

    /// A counter that grows whenever another run or branch is opened.
    #[must_use]
    pub fn generation(&self) -> u64 {
        self.0.generation.get()
    }

    /// Returns the recording up to the current moment.
    #[must_use]
    pub fn recording(&self) -> Recording {
        self.with(Run::recording)
    }

    /// Returns the recording of the whole branch, including actions after the current moment.
    #[must_use]
    pub fn whole_recording(&self) -> Recording {
        self.look(|timeline| timeline.recording().clone())
    }

    // Changing the run.

    /// Applies an action at the current moment, or returns why the world refuses it. Acting in the past
    /// creates a branch. Only the commands' dispatcher may call this.
    pub fn apply_action(&self, action: Action) -> Result<EventId, Refusal> {
        self.apply_actions(|timeline, save| {
            save(timeline.run().stamp(), &action);
            let result = timeline.act(action);

            if timeline.run().world().is_manual() {
                // Time is stopped in manual mode, but disk writes complete at once.
                let now_us = timeline.run().world().now_us();
                timeline.run_until(now_us);
            }

            if result.is_ok() {
                // A successful action dismisses the errors that the user has seen.
                self.0.notices.borrow_mut().remove_shown(Tone::Trouble);
            }
            result
        })
    }

    /// Lets `act` apply several actions, and advance time between them. It must pass each action to its
    /// second argument first, which saves it. Only the commands' dispatcher may call this.
    pub fn apply_actions<T>(
        &self,
        act: impl FnOnce(&mut dyn Actor, &mut dyn FnMut(Stamp, &Action)) -> T,
    ) -> T {
        self.0.sought.set(None);
        self.0.keeper.go_on_in_copy();

        let (branch_before, actions_before) = self.look(branch_and_action_count);
        let in_the_past = !self.look(Timeline::is_at_end);
        if in_the_past {
            self.make_room_for_branch();
            // Acting in the past creates a branch without the later actions. Save that branch before the new
            // action.
            let events = self.with(|run| run.world().events());
            self.0.keeper.change(&self.document().forked(self.recording(), events));
        }

        let result = self.animate(|| {
            act(&mut *self.0.timeline.borrow_mut(), &mut |when, action| self.0.keeper.note(when, action))
        });

        let (branch, actions) = self.look(branch_and_action_count);
        if branch != branch_before {
            self.branched();
        }
        if in_the_past {
            self.note_branches();
        }
        if branch != branch_before || actions != actions_before {
            self.claim_branch(branch);
            self.end_playback();
        }

        if actions >= ACTIONS_MAX {
            self.notify(Tone::Trouble, say!("run-too-many-actions", most = ACTIONS_MAX));
        }

        self.passed();
        self.0.view_us.set(self.view_us().max(self.with(Run::stamp).at_us as f64));
        self.stop_if_struck();
        self.changed();
        result
    }

    /// Starts playing. This dismisses current violations, and ends a finished walkthrough.
    pub fn play(&self) {
        self.heed();
        if self.is_told() {
            self.end_playback();
        }

        if let Some((target, _)) = self.0.sought.get() {
            self.0.sought.set(Some((target, true)));
            return;
        }
        self.set_playing(true);
    }

    pub fn pause(&self) {
        self.set_playing(false);
    }

    fn set_playing(&self, playing: bool) {
        if self.0.playing.replace(playing) != playing {
            self.changed();
        }
    }

    /// Pauses, and runs the next event.
    pub fn step_event(&self) {
        self.0.playing.set(false);
        self.0.sought.set(None);
        if self.is_told() {
            self.end_playback();
        }

        let stepped = self.animate(|| self.0.timeline.borrow_mut().step());
        self.0.view_us.set(self.now_us() as f64);
        self.passed();
        self.changed();

        if !stepped {
            self.notify(Tone::Note, say!("run-nothing-happens"));
        }
    }

    /// Advances virtual time by `us` at once. It stops early if the run gets too long or a property is violated.
    pub fn run_for(&self, us: u64) {
        self.find_now();
        self.reset_animation(None);

        let before = self.now_us();
        self.run_to(&mut self.0.timeline.borrow_mut(), before.saturating_add(us).min(RUN_US_MAX), u64::MAX);
        self.0.view_us.set(self.now_us() as f64);

        self.passed();
        self.stop_if_struck();
        self.changed();
    }

    /// Runs at most `events` events, up to `until_us`. Stops early at a new violation or at the end of a
    /// walkthrough.
    fn run_to(&self, timeline: &mut Timeline, until_us: u64, events: u64) {
        let in_walkthrough = self.0.telling.borrow().is_some() && !timeline.is_at_end();
        let event_limit = timeline.run().world().events().saturating_add(events).min(EVENTS_MAX);
        // Earlier violations do not stop the run again.
        let known_violations = timeline.run().violations().len();
        let until_us = if in_walkthrough { until_us.min(timeline.end_us()) } else { until_us };

        while timeline.next_us().is_some_and(|next_us| next_us <= until_us) {
            if timeline.run().world().events() >= event_limit {
                return;
            }

            timeline.step();
            let run = timeline.run();
            let has_new_violation = run.violations().len() > known_violations && self.is_struck(run);
            if has_new_violation || (in_walkthrough && timeline.is_at_end()) {
                return;
            }
        }

        // No event is left before `until_us`, so only the clock remains to advance.
        timeline.run_until(until_us);
    }

    /// Starts a new run. If the setup or the initial state is invalid, the current run stays open.
    pub fn reset_to(&self, setup: &Setup, start: Start) -> Result<(), RecordingError> {
        self.put(Timeline::new(setup, start)?);
        self.play();
        Ok(())
    }

    /// Replays a recording, and pauses at its end. If it is invalid or too long, the current run stays open.
    pub fn load(&self, recording: &Recording) -> Result<(), RecordingError> {
        let mut timeline = Timeline::of(recording)?;
        if !timeline.seek(Target::End, EVENTS_MAX) {
            return Err(RecordingError::TooManyEvents(EVENTS_MAX));
        }

        self.put(timeline);
        self.pause();
        self.compare_with_its_file();
        Ok(())
    }

    /// Opens another timeline, and adds the previous one to the back history.
    fn put(&self, timeline: Timeline) {
        let before = self.0.timeline.replace(timeline);
        self.0.printed.take();
        self.0.generated.take();

        self.0.earlier.borrow_mut().retain(|earlier| matches!(earlier, Earlier::Document(..)));
        // There is no way back to an unsaved run, such as that of a lesson's earlier step.
        let is_saved = !self.0.keeper.id().is_empty();
        let has_history = before.run().world().events() > 0 || before.branches().count() > 1;
        if is_saved && has_history {
            self.push_earlier(Earlier::Document(self.0.keeper.id(), Box::new(before.document())));
        }

        self.0.keeper.begin(&self.document());
        self.show();
    }

    /// Resets the state of the view after another run or branch was opened.
    fn show(&self) {
        self.0.telling.replace(None);
        self.reset_animation(None);
        self.0.sought.set(None);
        if let Some(notice) = self.0.warned.take() {
            self.dismiss(notice);
        }

        self.0.view_us.set(self.now_us() as f64);
        self.0.heeded.set(0);
        self.0.selected.set(None);

        self.0.generation.set(self.0.generation.get() + 1);
        self.changed();
    }

    /// Checks that the run still replays as stored, and saves the current position.
    fn passed(&self) {
        self.compare_with_its_file();
        self.with(|run| self.0.keeper.passed(run.stamp(), run.world().events()));
    }

    /// Saves the document after its branches changed or another branch was opened.
    fn note_branches(&self) {
        self.0.keeper.change(&self.document());
        self.changed();
    }
}
