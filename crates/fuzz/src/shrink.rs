//! Shrinks a recording that reaches a target, such as a violation, to a small one that still does.
//!
//! Each simplification is replayed, and kept if the target is still reached: an earlier end, fewer actions,
//! rules switched on again, fewer servers, default options, shorter times. This repeats until none succeeds.
//! The result is a local minimum: no single action can be removed, but a smaller recording may exist.

use super::target_monitor::{FuzzTargetMonitor, SoughtViolationOrGoal};
use super::violation_fingerprint::ViolationFingerprint;
use serde::{Serialize, de::DeserializeOwned};
use serde_json::Value;
use std::fmt;
use wavetank_base::i18n::say;
use wavetank_base::json;
use wavetank_check::Property;
use wavetank_raft::{Guard, GuardObserver, Rules, ServerSet};
use wavetank_sim::kv::Op;
use wavetank_sim::notation::VotedState;
use wavetank_sim::{
    Action, Event, EventSink, NetworkLinkOptions, Seed, SimOptions, StepFactsForChecker, World, WorldObserver,
};
use wavetank_timeline::{
    Recording, RecordingError, RunTimestamp, StartState, StoppableReplayObserver, TimedAction, play,
};

/// The smallest amount by which a gap between two actions is shortened, in microseconds.
const GAP_US_MIN: u64 = 1000;
/// The shrinker tries the seeds below this one, since they are easy to type.
const SMALL_SEEDS: u64 = 10;

/// The result of shrinking.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShrinkResult {
    /// The smallest recording found. It ends at the moment when the target is reached.
    pub recording: Recording,
    /// How many recordings were tried.
    pub replays: u32,
    /// Whether every simplification was tried. `false` if shrinking was cancelled or reached its limit of
    /// replays.
    pub complete: bool,
}

/// Why a recording can't be shrunk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ShrinkError {
    /// The recording cannot be replayed.
    Recording(RecordingError),
    /// The recording does not reach the target.
    NotThere(SoughtViolationOrGoal),
    /// Shrinking was cancelled during the first replay.
    CalledOff,
}

impl fmt::Display for ShrinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ShrinkError::Recording(why) => why.fmt(f),
            ShrinkError::CalledOff => say!("goal-shrink-called-off").fmt(f),
            ShrinkError::NotThere(SoughtViolationOrGoal::Any) => say!("goal-nothing-violated").fmt(f),
            ShrinkError::NotThere(SoughtViolationOrGoal::Property(property)) => {
                say!("goal-not-violated", property = property.name()).fmt(f)
            }
            ShrinkError::NotThere(SoughtViolationOrGoal::Like(like)) => {
                say!("goal-not-violated", property = like.property.name()).fmt(f)
            }
            ShrinkError::NotThere(SoughtViolationOrGoal::Goal(goal)) => {
                say!("goal-never-holds", goal = goal.to_string()).fmt(f)
            }
        }
    }
}

impl std::error::Error for ShrinkError {}

/// Shrinks a recording in at most `replays_max` replays.
///
/// After each replay, and periodically during one, `go_on` receives the smallest recording so far and returns
/// whether to continue. With [`SoughtViolationOrGoal::Any`], the result violates the property that the original violates
/// first.
///
/// # Errors
/// If the recording cannot be replayed or does not reach the target, or if the first replay is cancelled.
pub fn shrink(
    recording: &Recording,
    target: &SoughtViolationOrGoal,
    replays_max: u32,
    mut go_on: impl FnMut(&Recording, u32) -> bool,
) -> Result<ShrinkResult, ShrinkError> {
    if recording.start.has_guests() {
        let why = say!("cannot-without-own-code").into();
        return Err(ShrinkError::Recording(RecordingError::Start(why)));
    }

    let first = replay_until_target(recording, target, &mut || go_on(recording, 0))
        .map_err(ShrinkError::Recording)?;
    let ShrinkCandidateResult { found, first_violated: fell, is_cancelled: called_off } = first;
    let best = match found {
        Some(best) => best,
        None if called_off => return Err(ShrinkError::CalledOff),
        None => return Err(ShrinkError::NotThere(target.clone())),
    };
    let target = match (target, fell) {
        (SoughtViolationOrGoal::Any, Some(property)) => SoughtViolationOrGoal::Property(property),
        _ => target.clone(),
    };

    let mut attempt = |simpler: &Recording, best: &Recording, replays| {
        // A candidate that cannot be replayed counts as not reaching the target.
        let cut = replay_until_target(simpler, &target, &mut || go_on(best, replays)).ok();
        let called_off = cut.as_ref().is_some_and(|cut| cut.is_cancelled);
        let found = cut.and_then(|cut| cut.found);
        let goes_on = !called_off && go_on(found.as_ref().unwrap_or(best), replays);
        (found, goes_on)
    };
    Ok(shrink_with(best, replays_max, &mut attempt))
}

/// Tests a candidate recording, given the best one so far and the number of replays. Returns the candidate's
/// prefix that reaches the target, if any, and whether to continue.
type ShrinkAttemptFn<'a> = &'a mut dyn FnMut(&Recording, &Recording, u32) -> (Option<Recording>, bool);

/// Shrinks a recording with the caller's own function for replaying and testing candidates.
pub fn shrink_with(best: Recording, replays_max: u32, attempt: ShrinkAttemptFn) -> ShrinkResult {
    let mut shrinker = RecordingShrinker { best, replays: 1, replays_max, attempt, stopped: false };
    shrinker.shrink();
    ShrinkResult { recording: shrinker.best, replays: shrinker.replays, complete: !shrinker.stopped }
}

/// The result of replaying one candidate recording.
struct ShrinkCandidateResult {
    /// The recording up to the moment when it reaches the target, if it does.
    found: Option<Recording>,
    /// The property that was violated first.
    first_violated: Option<Property>,
    is_cancelled: bool,
}

/// The number of events between two checks for cancellation, which take a few milliseconds.
const CANCEL_CHECK_EVENTS: u32 = 1 << 12;

/// Replays a recording until it reaches `target`, ends, or is cancelled.
fn replay_until_target(
    recording: &Recording,
    target: &SoughtViolationOrGoal,
    go_on: &mut dyn FnMut() -> bool,
) -> Result<ShrinkCandidateResult, RecordingError> {
    let played = play(recording, |world| ShrinkObserver {
        monitor: FuzzTargetMonitor::new(target, world),
        asked: 0,
        should_continue: go_on,
        is_cancelled: false,
    })?;
    let ShrinkObserver { monitor: seeker, is_cancelled: called_off, .. } = played.watch;

    let first = seeker.checker.violations().first();
    let found = seeker.found.map(|end| {
        let done = played.moments.iter().zip(&recording.actions);
        let actions = done
            .map(|(&when, TimedAction { action, .. })| TimedAction { when, action: action.clone() })
            .collect();
        // The result has the current semantics version, since it was replayed with that, whatever the
        // original had.
        Recording { actions, end, ..Recording::new(recording.setup.clone(), recording.start.clone()) }
    });

    let found = found.filter(|found| match (target, first) {
        (SoughtViolationOrGoal::Like(like), Some(first)) => {
            like.property == first.property && ViolationFingerprint::of(found, first) == *like
        }
        _ => true,
    });
    Ok(ShrinkCandidateResult {
        found,
        first_violated: first.map(|violation| violation.property),
        is_cancelled: called_off,
    })
}

/// Observes a replay, and stops it when the target is reached or shrinking is cancelled.
struct ShrinkObserver<'a> {
    monitor: FuzzTargetMonitor,
    asked: u32,
    should_continue: &'a mut dyn FnMut() -> bool,
    is_cancelled: bool,
}

impl EventSink for ShrinkObserver<'_> {
    fn watches(&self) -> bool {
        self.monitor.watches()
    }

    fn hear(&mut self, world: &World, step: &StepFactsForChecker, event: Option<Event>, _: &mut Vec<Guard>) {
        self.monitor.happened(world, step, event);
    }
}

impl StoppableReplayObserver for ShrinkObserver<'_> {
    fn has_seen_enough(&mut self) -> bool {
        self.asked = self.asked.wrapping_add(1);
        if self.asked.is_multiple_of(CANCEL_CHECK_EVENTS) && !(self.should_continue)() {
            self.is_cancelled = true;
        }
        self.monitor.found.is_some() || self.is_cancelled
    }
}

struct RecordingShrinker<'a> {
    /// The smallest recording so far that reaches the target.
    best: Recording,
    replays: u32,
    replays_max: u32,
    attempt: ShrinkAttemptFn<'a>,
    stopped: bool,
}

impl RecordingShrinker<'_> {
    /// Repeats all simplification passes until none changes the recording.
    fn shrink(&mut self) {
        let ways = [
            RecordingShrinker::fewer_actions,
            RecordingShrinker::fewer_servers,
            RecordingShrinker::fewer_rules_off,
            RecordingShrinker::reset_options,
            RecordingShrinker::simplify_actions,
            RecordingShrinker::shorter_times,
            RecordingShrinker::smaller_seed,
        ];

        loop {
            let before = self.best.clone();
            ways.iter().for_each(|way| way(self));
            if self.stopped || self.best == before {
                return;
            }
        }
    }

    /// Replays a candidate, and keeps it if it still reaches the target. Returns whether it was kept.
    fn try_candidate(&mut self, simpler: Recording) -> bool {
        if self.stopped || self.replays >= self.replays_max {
            self.stopped = true;
            return false;
        }

        self.replays += 1;
        let (found, goes_on) = (self.attempt)(&simpler, &self.best, self.replays);
        let is_found = found.is_some();
        if let Some(found) = found {
            self.best = found;
        }
        self.stopped = !goes_on;
        is_found
    }

    /// Applies `change` to a copy of the best recording, and tries that copy unless `change` returns `false`.
    fn attempt_with(&mut self, change: impl FnOnce(&mut Recording) -> bool) -> bool {
        let mut simpler = self.best.clone();
        change(&mut simpler) && self.try_candidate(simpler)
    }

    /// Removes ranges of actions, long ranges first, until no single action can be removed. It works from the
    /// end, since later actions depend on earlier ones.
    fn fewer_actions(&mut self) {
        let mut length = self.best.actions.len();
        loop {
            let mut any = false;
            let mut end = self.best.actions.len();
            while end > 0 && !self.stopped {
                let begin = end.saturating_sub(length.max(1));
                let removed = self.attempt_with(|recording| {
                    recording.actions.drain(begin..end);
                    true
                });
                any |= removed;
                end = begin.min(self.best.actions.len());
            }

            if self.stopped || length <= 1 && !any {
                return;
            }
            length /= 2;
        }
    }

    /// Removes the last server as often as possible. That changes the random events of the others, so several
    /// seeds are tried.
    fn fewer_servers(&mut self) {
        let mut seeds = [self.best.setup.seed].into_iter().chain((0..SMALL_SEEDS).map(Seed));
        let mut seed = seeds.next();
        while let Some(tried) = seed {
            let fewer = self.attempt_with(|recording| {
                recording.setup.seed = tried;
                without_last_server(recording)
            });
            // A seed that worked may allow removing another server.
            seed = if fewer { seed } else { seeds.next() };
        }
    }

    /// Switches rules on again, one by one.
    fn fewer_rules_off(&mut self) {
        let switched = self.best.actions.iter().filter_map(|stamped| match &stamped.action {
            Action::SetRules { off } => Some(*off),
            _ => None,
        });
        let off: Vec<_> = switched.chain([self.best.setup.rules_off]).flat_map(Rules::off).collect();

        for rule in off {
            self.attempt_with(|recording| {
                let on = recording.clone().with_rules_on(Rules::without(&[rule]));
                std::mem::replace(recording, on) != *recording
            });
        }
    }

    /// Resets options and link settings to their defaults, all at once or else one by one, in the setup and
    /// in each action that changes them.
    fn reset_options(&mut self) {
        // A successful reset disappears from the next list of candidates, so only failures advance the index.
        let mut tried = 0;
        while let Some(options) =
            list_resets(&self.best.setup.options, &SimOptions::default()).into_iter().nth(tried)
        {
            let helps = self.attempt_with(|recording| {
                recording.setup.options = options;
                true
            });
            tried += usize::from(!helps);
        }

        self.replace_actions(|action| match action {
            Action::SetOptions { options } => {
                let plainer = list_resets(&**options, &SimOptions::default());
                plainer.into_iter().map(|options| Action::SetOptions { options: options.into() }).collect()
            }
            Action::SetLink { from, to, link } => {
                let from = *from;
                let to = *to;
                let plainer = list_resets(link, &NetworkLinkOptions::default());
                plainer.into_iter().map(|link| Action::SetLink { from, to, link }).collect()
            }
            _ => Vec::new(),
        });
    }

    /// Simplifies client requests to one short command without a chosen server or read mode, and moves each
    /// action before the other events of its instant.
    fn simplify_actions(&mut self) {
        let plain = || Op::Put { key: "x".into(), value: "1".into() };
        self.replace_actions(|action| match action {
            Action::Propose { server, op } if *op != plain() => {
                vec![Action::Propose { server: *server, op: plain() }]
            }
            Action::Submit { op, to, mode, client } => {
                let with = |op, to, mode| Action::Submit { op, to, mode, client: *client };
                let simpler = [
                    (*op != plain()).then(|| with(plain(), *to, *mode)),
                    to.map(|_| with(op.clone(), None, *mode)),
                    mode.map(|_| with(op.clone(), *to, None)),
                ];
                simpler.into_iter().flatten().collect()
            }
            _ => Vec::new(),
        });

        for number in 0..self.best.actions.len() {
            self.attempt_with(|recording| {
                let stamped = recording.actions.get_mut(number);
                stamped.is_some_and(|stamped| std::mem::take(&mut stamped.when.k) > 0)
            });
        }
    }

    /// Tries to replace each action by the candidates that `simpler` returns for it.
    fn replace_actions(&mut self, simpler: impl Fn(&Action) -> Vec<Action>) {
        for number in 0..self.best.actions.len() {
            let mut tried = 0;
            // A successful attempt may also shorten the recording, so look the action up again.
            while let Some(stamped) = self.best.actions.get(number)
                && let Some(action) = simpler(&stamped.action).into_iter().nth(tried)
            {
                let helps = self.attempt_with(|recording| {
                    recording.actions[number].action = action;
                    true
                });
                tried += usize::from(!helps);
            }
        }
    }

    /// Tries to remove the delay before each action, or else to halve it.
    fn shorter_times(&mut self) {
        for number in 0..self.best.actions.len() {
            for part in [1, 2] {
                if self.attempt_with(|recording| shorten_gap(recording, number, part)) {
                    break;
                }
            }
        }
    }

    fn smaller_seed(&mut self) {
        if self.best.setup.seed.0 < SMALL_SEEDS {
            return;
        }

        for seed in 0..SMALL_SEEDS {
            let tried = self.attempt_with(|recording| {
                recording.setup.seed = Seed(seed);
                true
            });
            if tried {
                return;
            }
        }
    }
}

/// Removes the last server, and returns whether any is left. Actions on the removed server then have no
/// effect.
fn without_last_server(recording: &mut Recording) -> bool {
    let servers = match &mut recording.start {
        StartState::Empty => recording.setup.servers.saturating_sub(1),
        StartState::Guests(_) => return false,
        StartState::State(text) => {
            let Ok(mut state) = VotedState::parse(text) else { return false };
            let removed = state.servers.pop().map(|it| it.server);
            state.votes.iter_mut().for_each(|vote| *vote = vote.filter(|id| Some(*id) != removed));
            *text = state.to_string();
            state.servers.len() as u8
        }
    };

    recording.setup.servers = servers;
    for stamped in &mut recording.actions {
        if let Action::Partition { groups } = &mut stamped.action {
            groups.iter_mut().for_each(|group| *group = group.and(ServerSet::first(servers)));
            groups.retain(|group| !group.is_empty());
        }
    }
    servers > 0
}

/// Shortens the delay before an action by `1 / part` of its length. Returns whether that saves at least
/// `GAP_US_MIN`.
fn shorten_gap(recording: &mut Recording, number: usize, part: u64) -> bool {
    let Some((before, rest)) = recording.actions.split_at_mut_checked(number) else { return false };
    let mut last = before.last().map(|stamped| stamped.when).unwrap_or_default();
    let by_us = rest.first().map_or(0, |first| (first.when.at_us - last.at_us) / part);

    for stamped in rest {
        let at_us = stamped.when.at_us.saturating_sub(by_us);
        stamped.when = last.max(RunTimestamp { at_us, ..stamped.when });
        last = stamped.when;
    }
    by_us >= GAP_US_MIN
}

/// Returns `default`, and then copies of `value` that each have one field or nested field reset to its
/// default.
fn list_resets<T: Serialize + DeserializeOwned + PartialEq + Clone>(value: &T, default: &T) -> Vec<T> {
    if value == default {
        return Vec::new();
    }

    let (Ok(own), Ok(usual)) = (json::value_of(value), json::value_of(default)) else {
        return Vec::new();
    };
    let each = list_json_resets(&own, &usual).into_iter().filter_map(|value| json::read(&value).ok());
    [default.clone()].into_iter().chain(each).collect()
}

/// Returns a copy of the JSON object `own` for each field that differs from `usual`, with that field reset.
fn list_json_resets(own: &Value, usual: &Value) -> Vec<Value> {
    let (Value::Object(own), Value::Object(usual)) = (own, usual) else { return Vec::new() };
    let mut all = Vec::new();
    for (name, value) in own.iter().filter(|(name, value)| usual.get(*name) != Some(value)) {
        let mut with = |value: Option<Value>| {
            let mut fields = own.clone();
            // A missing field deserialises to its default.
            match value {
                Some(value) => fields.insert(name.clone(), value),
                None => fields.remove(name),
            };
            all.push(Value::Object(fields));
        };

        let usual = usual.get(name);
        with(usual.cloned());
        let within = usual.map_or(Vec::new(), |usual| list_json_resets(value, usual));
        within.into_iter().for_each(|value| with(Some(value)));
    }
    all
}
