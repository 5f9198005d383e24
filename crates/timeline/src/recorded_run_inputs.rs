//! Recordings: the setup, start state and timed actions that fully determine a run.

use super::guest_steps::GuestStart;
use serde::{Deserialize, Serialize};
use std::fmt;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_base::spelling::JsonParseError;
use wavetank_raft::Rules;
use wavetank_sim::{Action, Setup};

/// The format of a recording without guests.
pub const FORMAT: u32 = 1;
/// The format of a recording that holds the answers of guests. Earlier releases refuse it.
pub(super) const FORMAT_WITH_GUESTS: u32 = 2;
/// The version of the simulator's behaviour. It increases whenever the same recording would replay
/// differently. Older recordings run with the current behaviour, and [`super::ReplayMatchStatus`] says whether they
/// diverge.
pub const SEMANTICS: u32 = 2;
/// The most actions in a recording.
pub const ACTIONS_MAX: usize = 100_000;
/// The most bytes in a recording's text.
pub const TEXT_MAX: usize = 32 << 20;
/// The longest run, in microseconds: two hours.
pub const RUN_US_MAX: u64 = 7_200_000_000;

/// Everything needed to replay a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recording {
    /// The version of the simulator's behaviour, [`SEMANTICS`].
    pub semantics: u32,
    /// The servers' initial state.
    pub start: StartState,
    /// The cluster's size, seed, options and rules.
    pub setup: Setup,
    /// The actions, in order.
    pub actions: Vec<TimedAction>,
    /// Where the run ends.
    pub end: RunTimestamp,
}

/// The state in which a run's servers begin.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum StartState {
    /// A new cluster.
    #[default]
    Empty,
    /// This state, in shorthand ([`wavetank_sim::notation`]).
    State(String),
    /// A cluster in which some servers are guests.
    Guests(GuestStart),
}

impl StartState {
    pub(super) fn guests(&self) -> Option<&GuestStart> {
        if let StartState::Guests(guests) = self { Some(guests) } else { None }
    }

    /// Whether the run has guests, whose recorded steps this holds.
    #[must_use]
    pub fn has_guests(&self) -> bool {
        self.guests().is_some()
    }

    /// Returns the cluster's state in shorthand. `None` for a new cluster.
    #[must_use]
    pub fn shorthand(&self) -> Option<&str> {
        match self {
            StartState::Empty => None,
            StartState::State(shorthand) | StartState::Guests(GuestStart { shorthand, .. }) => {
                Some(shorthand)
            }
        }
    }
}

/// A moment in a run: a virtual time, and a position among the events at that time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RunTimestamp {
    /// The time, in microseconds from the start.
    pub at_us: u64,
    /// How many events at that time have already happened, not counting actions.
    #[serde(default)]
    pub k: u32,
}

/// An action and its moment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TimedAction {
    /// When the action is applied.
    pub when: RunTimestamp,
    /// The recorded action.
    pub action: Action,
}

/// Why a recording can't be used. Its text says what was wrong and what to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RecordingError {
    /// The text is longer than [`TEXT_MAX`] bytes.
    TooLong(usize),
    /// The text is not a recording, or is truncated.
    Unreadable(JsonParseError),
    /// The format is newer than this version can read.
    Newer(u32),
    /// The semantics version is above [`SEMANTICS`].
    NewerMeaning(u32),
    /// The format is 0, which has never existed.
    NoFormat,
    /// The semantics version is 0, which has never existed.
    NoMeaning,
    /// The setup is invalid.
    Setup(LocalizedText),
    /// The start state is invalid.
    Start(String),
    /// The run is longer than [`RUN_US_MAX`].
    RunsTooLong(u64),
    /// The action with this number, from 1, is the first that is out of order.
    OutOfOrder(usize),
    /// The replay exceeds this limit of events.
    TooManyEvents(u64),
}

impl RecordingError {
    /// Returns the message for users, which says what is wrong and what to do.
    #[must_use]
    pub fn said(&self) -> LocalizedText {
        match self {
            RecordingError::TooLong(bytes) => {
                say!("error-recording-too-long", bytes = *bytes, most = TEXT_MAX)
            }
            RecordingError::Unreadable(why) => why.message("recording"),
            RecordingError::Newer(format) => {
                say!(
                    "error-recording-newer",
                    format = *format,
                    known = FORMAT_WITH_GUESTS.min(format.saturating_sub(1))
                )
            }
            RecordingError::NewerMeaning(semantics) => {
                say!("error-recording-newer-meaning", semantics = *semantics, known = SEMANTICS)
            }
            RecordingError::NoFormat => say!("error-recording-no-format"),
            RecordingError::NoMeaning => say!("error-recording-no-meaning"),
            RecordingError::Setup(why) => say!("error-recording-setup", why = why.clone()),
            RecordingError::Start(why) => say!("error-recording-start", why = why.as_str()),
            RecordingError::RunsTooLong(us) => {
                say!(
                    "error-recording-runs-too-long",
                    time = format_exact_seconds(*us),
                    most = format_exact_seconds(RUN_US_MAX)
                )
            }
            RecordingError::OutOfOrder(number) => say!("error-recording-out-of-order", number = *number),
            RecordingError::TooManyEvents(events) => {
                say!("error-recording-too-many-events", events = *events)
            }
        }
    }
}

impl fmt::Display for RecordingError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.said().fmt(f)
    }
}

/// Formats a time in seconds without rounding, so that a value just above a limit does not look equal to it.
fn format_exact_seconds(us: u64) -> LocalizedText {
    let text = format!("{}.{:06}", us / 1_000_000, us % 1_000_000);
    say!("time-s", number = text.trim_end_matches('0').trim_end_matches('.'))
}

impl std::error::Error for RecordingError {}

impl Recording {
    /// Creates a recording without actions.
    #[must_use]
    pub fn new(setup: Setup, start: StartState) -> Recording {
        Recording { semantics: SEMANTICS, start, setup, actions: Vec::new(), end: RunTimestamp::default() }
    }

    /// Takes the rules that are off in `rules`, and switches them on throughout the recording.
    #[must_use]
    pub fn with_rules_on(mut self, rules: Rules) -> Recording {
        let repair = |off: &mut Rules| *off = rules.off().fold(*off, |off, rule| off.set(rule, true));
        repair(&mut self.setup.rules_off);
        for stamped in &mut self.actions {
            if let Action::SetRules { off } = &mut stamped.action {
                repair(off);
            }
        }
        self
    }

    /// The recording as readable JSON.
    #[must_use]
    pub fn to_json(&self) -> String {
        serde_json::to_string_pretty(self).expect("a recording is plain data")
    }

    /// Validates the semantics, the setup, the order of the actions and the length.
    ///
    /// # Errors
    /// See [`RecordingError`].
    pub fn check(&self) -> Result<(), RecordingError> {
        check_semantics(self.semantics)?;
        self.setup.check().map_err(RecordingError::Setup)?;

        let mut last = RunTimestamp::default();
        for (number, stamped) in (1..).zip(&self.actions) {
            if stamped.when < last {
                return Err(RecordingError::OutOfOrder(number));
            }
            last = stamped.when;
        }

        if self.end < last {
            return Err(RecordingError::OutOfOrder(self.actions.len()));
        }
        if self.end.at_us > RUN_US_MAX {
            return Err(RecordingError::RunsTooLong(self.end.at_us));
        }
        Ok(())
    }
}

pub(super) fn check_semantics(semantics: u32) -> Result<(), RecordingError> {
    match semantics {
        0 => Err(RecordingError::NoMeaning),
        1..=SEMANTICS => Ok(()),
        _ => Err(RecordingError::NewerMeaning(semantics)),
    }
}
