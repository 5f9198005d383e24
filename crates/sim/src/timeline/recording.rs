//! A run as data. A recording is all that a run depends on; everything else is a replay of it.

use super::lists::{Listed, bounded};
use crate::i18n::{Said, say};
use crate::json;
use crate::raft::Rules;
use crate::sim::{Action, Setup};
use crate::spelling::Unread;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The format of recordings that this version writes. It reads this one and all before it.
pub const FORMAT: u32 = 1;
/// The format of a recording that holds the answers of guests. Earlier releases refuse it.
const FORMAT_WITH_GUESTS: u32 = 2;
/// What a recording means: it grows when the same recording would run differently. A recording of an earlier
/// meaning runs by this one (there is one core), and [`super::Standing`] says whether it runs as it did.
pub const SEMANTICS: u32 = 2;
/// The most actions in a recording.
pub const ACTIONS_MAX: usize = 100_000;
/// The longest recording, as text.
pub const TEXT_MAX: usize = 32 << 20;
/// The longest run, in microseconds: two hours.
pub const RUN_US_MAX: u64 = 7_200_000_000;

/// A run as data.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Recording {
    /// The format, [`FORMAT`].
    pub format: u32,
    /// The meaning, [`SEMANTICS`].
    pub semantics: u32,
    /// What was there at the start.
    #[serde(default)]
    pub start: Start,
    /// What the run was set up with.
    pub setup: Setup,
    /// What was done, in order.
    #[serde(deserialize_with = "bounded")]
    pub actions: Vec<Stamped>,
    /// Where the run ends.
    pub end: Stamp,
}

/// What was there at the start.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Start {
    /// Servers that had never run.
    #[default]
    Empty,
    /// This state, in shorthand ([`crate::sim::notation`]).
    State(String),
}

/// A moment in a run: a time, and how many things have happened at that time (actions not counted).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Stamp {
    /// The time, in microseconds from the start.
    pub at_us: u64,
    /// After how many events of that time.
    #[serde(default)]
    pub k: u32,
}

/// An action and its moment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Stamped {
    /// When.
    pub when: Stamp,
    /// What.
    pub action: Action,
}

/// Why a recording can't be used. Its text says what was wrong and what to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RecordingError {
    /// It is longer than [`TEXT_MAX`] bytes.
    TooLong(usize),
    /// It is not one, or was cut off.
    Unreadable(Unread),
    /// It is of a later format.
    Newer(u32),
    /// It is of a later meaning, see [`SEMANTICS`].
    NewerMeaning(u32),
    /// It is of format 0, which no version had.
    NoFormat,
    /// It is of meaning 0, which no version had.
    NoMeaning,
    /// Its setup makes no run.
    Setup(Said),
    /// Its starting state makes no run.
    Start(String),
    /// It goes on for longer than a run can.
    RunsTooLong(u64),
    /// Its actions are not in order; with the number of the first that is not.
    OutOfOrder(usize),
    /// Too much would happen in it.
    TooManyEvents(u64),
}

impl RecordingError {
    /// What was wrong and what to do, in whole sentences.
    #[must_use]
    pub fn said(&self) -> Said {
        match self {
            RecordingError::TooLong(bytes) => {
                say!("error-recording-too-long", bytes = *bytes, most = TEXT_MAX)
            }
            RecordingError::Unreadable(why) => why.told("recording"),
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
                say!("error-recording-runs-too-long", time = seconds(*us), most = seconds(RUN_US_MAX))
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

/// A time in seconds, to the microsecond: what is a little too much must not look like what is allowed.
fn seconds(us: u64) -> Said {
    let text = format!("{}.{:06}", us / 1_000_000, us % 1_000_000);
    say!("time-s", number = text.trim_end_matches('0').trim_end_matches('.'))
}

impl std::error::Error for RecordingError {}

impl Recording {
    /// The recording of a run in which nothing was done yet.
    #[must_use]
    pub fn new(setup: Setup, start: Start) -> Recording {
        let end = Stamp::default();
        let format = if start.has_guests() { FORMAT_WITH_GUESTS } else { FORMAT };
        Recording { format, semantics: SEMANTICS, start, setup, actions: Vec::new(), end }
    }

    /// Reads a recording.
    ///
    /// # Errors
    /// See [`RecordingError`].
    pub fn from_json(text: &str) -> Result<Recording, RecordingError> {
        if text.len() > TEXT_MAX {
            return Err(RecordingError::TooLong(text.len()));
        }
        let unreadable = |why: serde_json::Error| RecordingError::Unreadable(Unread::from(&why));
        // The version first: what else stands in a newer one, this version need not understand.
        let version: Version = serde_json::from_str(text).map_err(unreadable)?;
        version.check()?;
        if version.format > FORMAT && !has_guests(text) {
            return Err(RecordingError::Newer(version.format));
        }
        let recording: Recording = serde_json::from_str(text).map_err(unreadable)?;
        recording.check()?;
        Ok(recording)
    }

    /// The same recording with these rules on throughout; `rules` has them off.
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
        json::laid_out(&serde_json::to_string(self).expect("a recording is plain data"))
    }

    /// Whether it makes a run.
    ///
    /// # Errors
    /// See [`RecordingError`].
    pub fn check(&self) -> Result<(), RecordingError> {
        Version { format: self.format, semantics: Some(self.semantics) }.check()?;
        if self.format > FORMAT && !self.start.has_guests() {
            return Err(RecordingError::Newer(self.format));
        }
        self.setup.check().map_err(RecordingError::Setup)?;
        let mut last = Stamp::default();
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

/// What a recording says of its version; whatever else stands in it.
#[derive(Deserialize)]
pub(super) struct Version {
    format: u32,
    semantics: Option<u32>,
}

impl Version {
    /// Whether this version reads it.
    pub(super) fn check(&self) -> Result<(), RecordingError> {
        match (self.format, self.semantics) {
            (0, _) => Err(RecordingError::NoFormat),
            (format, _) if format > FORMAT_WITH_GUESTS => Err(RecordingError::Newer(format)),
            (_, Some(0)) => Err(RecordingError::NoMeaning),
            (_, Some(semantics)) if semantics > SEMANTICS => Err(RecordingError::NewerMeaning(semantics)),
            _ => Ok(()),
        }
    }
}

/// Whether this JSON is a recording with guests, whatever else is wrong with it.
#[inline(never)]
fn has_guests(text: &str) -> bool {
    let recording: serde_json::Value = serde_json::from_str(text).unwrap_or_default();
    recording["start"]["state"].as_str().is_some_and(|state| Start::State(state.into()).has_guests())
}

impl Listed for Stamped {
    fn too_many(list: &[Stamped]) -> Option<Said> {
        (list.len() > ACTIONS_MAX).then(|| say!("error-too-many-actions", most = ACTIONS_MAX))
    }
}
