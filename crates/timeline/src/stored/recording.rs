//! A recording's JSON, in formats 1 and 2.

use super::guest_steps;
use crate::bounded_list_deserialisation::{BoundedListItem, bounded};
use crate::recorded_run_inputs::{FORMAT, FORMAT_WITH_GUESTS, check_semantics};
use crate::{ACTIONS_MAX, Recording, RecordingError, RunTimestamp, StartState, TEXT_MAX, TimedAction};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_base::spelling::JsonParseError;
use wavetank_raft::Timer;
use wavetank_sim::{Action, Setup};

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct StoredRecording {
    format: u32,
    semantics: u32,
    #[serde(default)]
    start: StoredStart,
    setup: Setup,
    #[serde(deserialize_with = "bounded")]
    actions: Vec<TimedAction>,
    end: RunTimestamp,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
enum StoredStart {
    #[default]
    Empty,
    /// Shorthand, or the text of [`guest_steps`].
    State(String),
}

wavetank_base::stored_as!(Recording, StoredRecording);
wavetank_base::stored_as!(StartState, StoredStart);

impl From<StartState> for StoredStart {
    fn from(start: StartState) -> StoredStart {
        match start {
            StartState::Empty => StoredStart::Empty,
            StartState::State(text) => StoredStart::State(text),
            StartState::Guests(guests) => StoredStart::State(guest_steps::write(&guests)),
        }
    }
}

impl TryFrom<StoredStart> for StartState {
    type Error = RecordingError;

    fn try_from(stored: StoredStart) -> Result<StartState, RecordingError> {
        let damaged = |line: usize| RecordingError::Start(say!("error-recording-answers", line).into());
        Ok(match stored {
            StoredStart::Empty => StartState::Empty,
            StoredStart::State(text) => match text.strip_prefix(guest_steps::HEADER) {
                Some(rest) => StartState::Guests(guest_steps::read(rest).map_err(damaged)?),
                None => StartState::State(text),
            },
        })
    }
}

impl From<Recording> for StoredRecording {
    fn from(Recording { semantics, start, setup, actions, end }: Recording) -> StoredRecording {
        let format = if start.has_guests() { FORMAT_WITH_GUESTS } else { FORMAT };
        StoredRecording { format, semantics, start: start.into(), setup, actions, end }
    }
}

impl TryFrom<StoredRecording> for Recording {
    type Error = RecordingError;

    fn try_from(stored: StoredRecording) -> Result<Recording, RecordingError> {
        let StoredRecording { format, semantics, start, setup, mut actions, end } = stored;
        RecordingVersion { format, semantics: None }.check()?;
        let start = StartState::try_from(start)?;
        if format > FORMAT && !start.has_guests() {
            return Err(RecordingError::Newer(format));
        }

        // A guest's own timer is stored as the quorum timer, which a guest doesn't have.
        for done in &mut actions {
            if let Action::Fire { server, timer: timer @ Timer::Quorum } = &mut done.action
                && start.guests().is_some_and(|guests| guests.guest_ids.contains(*server))
            {
                *timer = Timer::Custom;
            }
        }
        Ok(Recording { semantics, start, setup, actions, end })
    }
}

impl Recording {
    /// Reads a recording.
    ///
    /// # Errors
    /// See [`RecordingError`].
    pub fn from_json(text: &str) -> Result<Recording, RecordingError> {
        if text.len() > TEXT_MAX {
            return Err(RecordingError::TooLong(text.len()));
        }

        let unreadable = |why: serde_json::Error| RecordingError::Unreadable(JsonParseError::from(&why));
        // Read the version first, since the rest of a newer recording may not parse.
        let version: RecordingVersion = serde_json::from_str(text).map_err(unreadable)?;
        version.check()?;

        let stored: StoredRecording = serde_json::from_str(text).map_err(unreadable)?;
        let recording = Recording::try_from(stored)?;
        recording.check()?;
        Ok(recording)
    }
}

/// The version fields of a recording, parsed without the rest.
#[derive(Deserialize)]
struct RecordingVersion {
    format: u32,
    semantics: Option<u32>,
}

impl RecordingVersion {
    /// Checks that the format and the semantics are supported.
    fn check(&self) -> Result<(), RecordingError> {
        match self.format {
            0 => Err(RecordingError::NoFormat),
            format if format > FORMAT_WITH_GUESTS => Err(RecordingError::Newer(format)),
            _ => self.semantics.map_or(Ok(()), check_semantics),
        }
    }
}

/// Finds the first branch of a document whose recording has an unsupported version or a damaged start. That explains
/// a parse error better. Branches count from 1.
pub(crate) fn find_refused_branch(document: &str) -> Option<(usize, RecordingError)> {
    #[derive(Deserialize)]
    struct Document<T> {
        branches: Vec<Branch<T>>,
    }
    #[derive(Deserialize)]
    struct Branch<T> {
        recording: T,
    }

    fn find<T: DeserializeOwned>(
        text: &str,
        check: fn(T) -> Option<RecordingError>,
    ) -> Option<(usize, RecordingError)> {
        let Document { branches } = serde_json::from_str(text).ok()?;
        (1..).zip(branches).find_map(|(number, Branch { recording })| Some((number, check(recording)?)))
    }
    find(document, |it: RecordingVersion| it.check().err())
        .or_else(|| find(document, |it: StoredRecording| Recording::try_from(it).err()))
}

impl BoundedListItem for TimedAction {
    fn too_many(list: &[TimedAction]) -> Option<LocalizedText> {
        (list.len() > ACTIONS_MAX).then(|| say!("error-too-many-actions", most = ACTIONS_MAX))
    }
}
