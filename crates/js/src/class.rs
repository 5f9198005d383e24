//! The WebAssembly class behind the npm package's `Simulation` (`crates/js/npm/simulation.js`).
//! `crates/js/npm/simulation.d.ts` documents its methods for users.

use super::args::{self, RunArguments};
use super::bridge::{self, JsResult, bad_recording, error, json, number, plain};
use super::panic_report::PanicRecording;
use super::reach;
use super::script::format_table;
use serde::Serialize;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_check::goal::{Goal, GoalMonitor, GoalParseError};
use wavetank_console::{ConsoleOutput, ConsoleShell};
use wavetank_explain::sentences::{self, EventDescriptionContext, EventSentence, sentence};
use wavetank_sim::{Action, Event};
use wavetank_timeline::{
    DigestMark, EVENTS_MAX, RUN_US_MAX, Recording, RecordingError, ReplayMatchStatus, RunDocument, RunDriver,
    RunPosition, RunStateDump, RunTimestamp, SEMANTICS, SeekTarget, Timeline,
};

/// The maximum duration of a run, in milliseconds.
const MS_MAX: f64 = (RUN_US_MAX / 1000) as f64;
/// The largest event ID accepted, just below JavaScript's largest safe integer.
const EVENT_MAX: f64 = 9e15;
/// How many earlier events may contribute to an event's sentence.
const CONTEXT: u64 = 2000;

/// A simulation for JavaScript callers. Times are in milliseconds, and results are plain data.
#[wasm_bindgen]
pub struct Core {
    timeline: Timeline,
    noted: PanicRecording,
    /// Set if an opened recording replays differently than it was recorded.
    differs: Option<ReplayDivergenceReport>,
}

/// Tells JavaScript callers that a recording replays differently in this version, and where.
#[derive(Clone, Serialize)]
#[serde(rename_all = "camelCase")]
struct ReplayDivergenceReport {
    sentence: String,
    /// The version of the simulator's behaviour that made the recording.
    semantics: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    same_until: Option<JsRunPosition>,
    #[serde(skip_serializing_if = "Option::is_none")]
    by: Option<JsRunPosition>,
}

/// A position in a run, as an event count and a time.
#[derive(Clone, Serialize)]
struct JsRunPosition {
    events: u64,
    ms: f64,
}

impl ReplayDivergenceReport {
    /// Returns the report for the current branch, or `None` if there is nothing to report.
    fn for_current_branch(timeline: &Timeline) -> Option<ReplayDivergenceReport> {
        let status = timeline.branch().replay_status();
        let semantics = timeline.branch().recorded_semantics();
        let places = match status {
            ReplayMatchStatus::Differs(differs) => Some((differs.same_until, differs.by)),
            _ => None,
        };
        let spot =
            |RunPosition { events, at_us }: RunPosition| JsRunPosition { events, ms: at_us as f64 / 1000.0 };
        let (same_until, by) = places.map(|(same_until, by)| (spot(same_until), spot(by))).unzip();
        Some(ReplayDivergenceReport {
            sentence: sentences::describe_replay_status(status, semantics)?,
            semantics,
            same_until,
            by,
        })
    }
}

#[wasm_bindgen]
impl Core {
    /// Creates a run from the arguments that [`args::run_arguments`] accepts.
    ///
    /// # Errors
    /// `BAD_ARGUMENT`.
    #[wasm_bindgen(constructor)]
    pub fn new(setup: &JsValue) -> Result<Core, JsValue> {
        let bad = |why: String| error("BAD_ARGUMENT", &why);
        let text = bridge::checked_json(setup)?;
        let RunArguments { setup, start } = args::run_arguments(&text).map_err(bad)?;
        Timeline::new(&setup, start).map(Core::of).map_err(|why| bad(why.to_string()))
    }

    /// Opens a recording, a document or a link at its saved position.
    ///
    /// # Errors
    /// `BAD_RECORDING`.
    pub fn from(source: &JsValue) -> Result<Core, JsValue> {
        let text = bridge::run_text(source);
        let bad = |why: String| error("BAD_RECORDING", &why);
        let document = RunDocument::from_text(&text).map_err(|why| bad(why.to_string()))?;
        let mut timeline = Timeline::open(&document).map_err(bad_recording)?;

        let to = document.open.events.map_or(SeekTarget::End, SeekTarget::Events);
        // Replay a recording from another version to its end first, to learn whether it diverges.
        let first = (timeline.branch().replay_status() == ReplayMatchStatus::Open).then_some(SeekTarget::End);
        for to in first.into_iter().chain([to]) {
            if !timeline.seek(to, EVENTS_MAX) {
                return Err(bad_recording(RecordingError::TooManyEvents(EVENTS_MAX)));
            }
        }

        let differs = ReplayDivergenceReport::for_current_branch(&timeline);
        Ok(Core { differs, ..Core::of(timeline) })
    }

    /// Searches for a run that leads to a state in shorthand: see [`reach::reach`].
    ///
    /// # Errors
    /// `BAD_ARGUMENT`.
    pub fn reach(state: &JsValue, limits: &JsValue) -> JsResult {
        let bad = |why: String| error("BAD_ARGUMENT", &why);
        let text = state.as_string().ok_or_else(|| bad(say!("error-not-a-state").into()))?;
        plain(&reach::reach(&text, &json(limits)).map_err(bad)?)
    }

    /// Returns the known reasons why Raft can't reach the run's initial state.
    ///
    /// # Errors
    /// `NO_VALUE`.
    pub fn objections(&self) -> JsResult {
        plain(&reach::objections(self.timeline.run().start()))
    }

    fn of(timeline: Timeline) -> Core {
        let recording = Recording { semantics: SEMANTICS, ..timeline.recording().clone() };
        let noted = PanicRecording::begin(recording);
        Core { timeline, noted, differs: None }
    }

    /// Returns where the replay diverges from the opened recording, or `null`.
    ///
    /// # Errors
    /// `NO_VALUE`.
    pub fn differs(&self) -> JsResult {
        plain(&self.differs)
    }

    /// The current simulated time.
    #[wasm_bindgen(getter, js_name = nowMs)]
    #[must_use]
    pub fn now_ms(&self) -> f64 {
        self.timeline.run().world().now_us() as f64 / 1000.0
    }

    /// How many events there have been.
    #[wasm_bindgen(getter, js_name = eventCount)]
    #[must_use]
    pub fn event_count(&self) -> f64 {
        self.timeline.run().world().events() as f64
    }

    /// Performs an action, and returns the ID of its event.
    ///
    /// # Errors
    /// `BAD_ARGUMENT`; `REFUSED`, when the action would have no effect.
    pub fn act(&mut self, action: &JsValue) -> Result<f64, JsValue> {
        let action = bridge::action(action, self.timeline.run().world().options())?;
        self.record_action(&action);
        match self.timeline.act(action) {
            Ok(event) => Ok(event.0 as f64),
            Err(refusal) => Err(error("REFUSED", &say!("error-refused", why = refusal.said()).to_string())),
        }
    }

    /// Executes a command of the console, and returns the lines of its answer.
    pub fn execute(&mut self, line: &JsValue) -> Result<Vec<String>, JsValue> {
        let bad = |why: LocalizedText| error("BAD_ARGUMENT", &why.to_string());
        let line = line.as_string().ok_or_else(|| bad(say!("error-not-a-command")))?;
        let command = wavetank_console::parse(&line).map_err(bad)?;

        // Only the first action can start a branch.
        let mut branch = (!self.timeline.is_at_end()).then(|| self.timeline.run().recording());
        let mut note = |stamp, action: &Action| {
            if let Some(recording) = branch.take() {
                self.noted = PanicRecording::begin(recording);
            }
            self.noted.record_action(stamp, action.clone());
        };
        let mut shell = ConsoleShell::new();
        shell.set_updates_links(true);
        let answer = shell.execute_parsed(&line, Ok(command), &mut self.timeline, &mut note);

        let format = |output| match output {
            ConsoleOutput::Text(text) => Ok(text),
            ConsoleOutput::Table { head, rows } => Ok(format_table([vec![head], rows].concat())),
            ConsoleOutput::Error(why) => Err(error("REFUSED", &why)),
            _ => Err(bad(say!("lesson-no-move", found = line.as_str()))),
        };
        answer.into_iter().map(format).collect()
    }

    /// Processes the next event, and returns its ID, or `undefined` if none is scheduled.
    ///
    /// # Errors
    /// `REFUSED`, when the run would exceed its maximum length.
    pub fn step(&mut self) -> Result<Option<f64>, JsValue> {
        let Some(next_us) = self.timeline.next_us() else { return Ok(None) };
        self.prepare_advance(next_us)?;
        let event = self.timeline.run().world().events();
        Ok(self.timeline.step().then_some(event as f64))
    }

    /// Advances the simulation by `ms`, and returns the new time.
    ///
    /// # Errors
    /// `BAD_ARGUMENT`; `REFUSED`, when the run would exceed its maximum length.
    #[wasm_bindgen(js_name = runFor)]
    pub fn run_for(&mut self, ms: &JsValue) -> Result<f64, JsValue> {
        let until_us = self.time_after(ms, "ms")?;
        while self.step_by(until_us)? {}
        Ok(self.now_ms())
    }

    /// The time that is `ms` milliseconds from now.
    ///
    /// # Errors
    /// `BAD_ARGUMENT`.
    pub fn after(&self, ms: &JsValue) -> Result<f64, JsValue> {
        Ok(self.time_after(ms, "withinMs")? as f64 / 1000.0)
    }

    /// Processes the next event if it is due by `until_ms`, and otherwise advances to that time. Returns
    /// whether there was an event.
    ///
    /// # Errors
    /// `BAD_ARGUMENT`; `REFUSED`, when the run would exceed its maximum length.
    #[wasm_bindgen(js_name = stepBy)]
    pub fn step_by_ms(&mut self, until_ms: f64) -> Result<bool, JsValue> {
        self.step_by((until_ms * 1000.0).round() as u64)
    }

    /// Runs until a goal (docs/goals.md) holds, for at most `within_ms`. Returns whether it holds.
    ///
    /// # Errors
    /// `BAD_ARGUMENT`; `REFUSED`, when the run would exceed its maximum length.
    #[wasm_bindgen(js_name = runUntil)]
    pub fn run_until(&mut self, goal: &JsValue, within_ms: &JsValue) -> Result<bool, JsValue> {
        let until_us = self.time_after(within_ms, "withinMs")?;

        let mut monitor = GoalMonitor::new(self.goal(goal)?);
        loop {
            if monitor.observe(&(self.timeline.run().world(), self.timeline.run().checker())) {
                return Ok(true);
            }
            if !self.step_by(until_us)? {
                return Ok(false);
            }
        }
    }

    /// Returns the current state of the whole cluster.
    ///
    /// # Errors
    /// `NO_VALUE`.
    pub fn state(&self) -> JsResult {
        plain(&RunStateDump::of(self.timeline.run()))
    }

    /// Returns at most `limit` events, starting at the ID `from`.
    ///
    /// # Errors
    /// `BAD_ARGUMENT`.
    pub fn events(&self, from: &JsValue, limit: &JsValue) -> JsResult {
        let from = number(from, "from", 0.0, EVENT_MAX)? as u64;
        let limit = match limit.is_undefined() {
            true => bridge::EVENTS_MAX,
            false => args::events_limit(limit.as_f64().unwrap_or(f64::NAN))
                .map_err(|why| error("BAD_ARGUMENT", &why))?,
        };
        let events = self.timeline.trace(from, self.timeline.run().world().events(), limit);
        plain(&events.iter().map(AsRef::as_ref).collect::<Vec<&Event>>())
    }

    /// Returns the property violations so far.
    ///
    /// # Errors
    /// `NO_VALUE`.
    pub fn check(&self) -> JsResult {
        plain(&self.timeline.run().violations())
    }

    /// Describes an event in a sentence.
    ///
    /// # Errors
    /// `BAD_ARGUMENT`, when there is no such event.
    pub fn explain(&self, event: &JsValue) -> Result<String, JsValue> {
        self.event_sentence(event).map(|sentence| sentence.to_string())
    }

    /// Returns the facts that an event's description asserts, as data.
    ///
    /// # Errors
    /// `BAD_ARGUMENT`, when there is no such event.
    pub fn claims(&self, event: &JsValue) -> JsResult {
        plain(&self.event_sentence(event)?.claims)
    }

    fn event_sentence(&self, event: &JsValue) -> Result<EventSentence, JsValue> {
        let id = number(event, "event", 0.0, EVENT_MAX)? as u64;
        let world = self.timeline.run().world();
        let to = world.events().min(id + 1);
        let trace = self.timeline.trace(id.saturating_sub(CONTEXT), to, CONTEXT as usize + 1).into();
        let scene = EventDescriptionContext { servers: world.servers().len() as u8, trace: &trace };

        match trace.back() {
            Some(event) if event.id.0 == id => Ok(sentence(event, scene)),
            _ => {
                let message = say!("error-no-event", event = id, known = to);
                Err(error("BAD_ARGUMENT", &message.to_string()))
            }
        }
    }

    /// The digest of everything that has happened, as 16 hexadecimal digits.
    #[must_use]
    pub fn digest(&self) -> String {
        self.timeline.run().digest().to_string()
    }

    /// Returns the recording that replays the run up to now.
    ///
    /// # Errors
    /// `NO_VALUE`.
    pub fn recording(&self) -> JsResult {
        plain(&self.timeline.run().recording())
    }

    /// Encodes the run so far as a URL fragment, with digests for detecting a divergent replay.
    ///
    /// # Errors
    /// `TOO_LONG`.
    pub fn link(&self) -> Result<String, JsValue> {
        let run = self.timeline.run();
        let mut document = RunDocument::of(run.recording());

        let events = run.world().events();
        let all = self.timeline.document();
        let earlier =
            all.branch().into_iter().flat_map(|branch| &branch.marks).filter(|mark| mark.events < events);
        document.branches[0].marks =
            earlier.copied().chain([DigestMark { events, digest: run.digest() }]).collect();
        document.to_link().map_err(|why| error("TOO_LONG", &why.to_string()))
    }

    /// Seeks to a target that [`args::target`] accepts, and returns the time there.
    ///
    /// # Errors
    /// `BAD_ARGUMENT`; `REFUSED`, when the target is beyond the run's end.
    pub fn seek(&mut self, to: &JsValue) -> Result<f64, JsValue> {
        let to = bridge::target(to, &self.timeline)?;
        self.go_to(to);
        Ok(self.now_ms())
    }

    /// Goes back by `ms`, at most to the beginning, and returns the time there.
    ///
    /// # Errors
    /// `BAD_ARGUMENT`.
    pub fn rewind(&mut self, ms: &JsValue) -> Result<f64, JsValue> {
        let back_us = (number(ms, "ms", 0.0, MS_MAX)? * 1000.0).round() as u64;
        self.go_to(SeekTarget::Time(self.timeline.run().world().now_us().saturating_sub(back_us)));
        Ok(self.now_ms())
    }

    /// Returns an independent copy of the run, without the actions recorded after the current moment.
    #[must_use]
    pub fn branch(&self) -> Core {
        let mut timeline = self.timeline.clone();
        timeline.fork();
        Core { differs: self.differs.clone(), ..Core::of(timeline) }
    }

    /// Panics on purpose, so that tests can check how a panic reaches JavaScript.
    ///
    /// # Panics
    /// Always.
    pub fn fail(&mut self) {
        self.noted.extend_to(self.timeline.run().stamp());
        panic!("it was asked to");
    }
}

impl Core {
    /// The time that is `ms` milliseconds from now, in microseconds, if a run can go on for so long.
    fn time_after(&self, ms: &JsValue, name: &str) -> Result<u64, JsValue> {
        let ms = number(ms, name, 0.0, MS_MAX)?;
        let until_us = self.timeline.run().world().now_us() + (ms * 1000.0).round() as u64;
        self.check_run_limits(until_us).map(|()| until_us)
    }

    fn check_run_limits(&self, until_us: u64) -> Result<(), JsValue> {
        let refused = |words: LocalizedText| Err(error("REFUSED", &words.to_string()));
        if until_us > RUN_US_MAX {
            return refused(say!(
                "error-run-too-far",
                most = MS_MAX.to_string(),
                ms = self.now_ms().to_string()
            ));
        }
        if self.timeline.run().world().events() > EVENTS_MAX {
            return refused(say!("error-run-full", most = EVENTS_MAX));
        }
        Ok(())
    }

    /// Checks that the run may advance to `until_us`, and records that time for the panic report.
    fn prepare_advance(&self, until_us: u64) -> Result<(), JsValue> {
        self.check_run_limits(until_us)?;
        self.noted.extend_to(RunTimestamp { at_us: until_us, k: u32::MAX });
        Ok(())
    }

    /// Records an action for the panic report, before it is performed.
    fn record_action(&mut self, action: &Action) {
        if !self.timeline.is_at_end() {
            // An action in the past starts a branch, which drops the later actions.
            self.noted = PanicRecording::begin(self.timeline.run().recording());
        }
        self.noted.record_action(self.timeline.run().stamp(), action.clone());
    }

    fn go_to(&mut self, to: SeekTarget) {
        // The loop ends, because the target lies within what was already simulated.
        while !self.timeline.seek(to, EVENTS_MAX) {}
    }

    fn step_by(&mut self, until_us: u64) -> Result<bool, JsValue> {
        let next_us = self.timeline.next_us().filter(|next_us| *next_us <= until_us);
        self.prepare_advance(next_us.unwrap_or(until_us))?;
        match next_us {
            Some(_) => drop(self.timeline.step()),
            None => self.timeline.run_until(until_us),
        }
        Ok(next_us.is_some())
    }

    fn goal(&self, goal: &JsValue) -> Result<Goal, JsValue> {
        let bad = |why: String| error("BAD_ARGUMENT", &why);
        let text = goal.as_string().ok_or_else(|| bad(say!("error-goal-type").into()))?;
        let goal: Goal = text
            .parse()
            .map_err(|why: GoalParseError| bad(say!("error-not-a-goal", why = why.to_string()).into()))?;
        let world = self.timeline.run().world();
        goal.fits(world.servers().len() as u8)
            .and_then(|()| goal.fits_guests(!world.guest_ids().is_empty()))
            .map_err(|why| bad(say!("error-goal-does-not-fit", why).into()))?;
        Ok(goal)
    }
}
