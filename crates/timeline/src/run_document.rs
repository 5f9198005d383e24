//! The stored form of a run with all its branches, used for files, links and the browser's storage.

use super::EVENTS_MAX;
use super::bounded_list_deserialisation::{BoundedListItem, bounded};
use super::caption::{CAPTION_MAX, Caption};
use super::link::{self, LINK_JSON_MAX, LinkError, ShareLinkTooLong};
use super::recorded_run_inputs::{ACTIONS_MAX, Recording, RecordingError, TEXT_MAX};
use super::stored::find_refused_branch;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_base::spelling::JsonParseError;
use wavetank_file_type::{DetectedFileType, recognise};
use wavetank_sim::Digest;

/// The document version that is written. Earlier versions can be read too.
pub const DOCUMENT: u32 = 1;
/// The most branches in a document.
pub const BRANCHES_MAX: usize = 64;
/// The most actions in all branches of a document together. A branch repeats those before its fork.
pub const DOCUMENT_ACTIONS_MAX: usize = 2 * ACTIONS_MAX;
/// The longest name of a run or a branch, in characters.
pub const NAME_MAX: usize = 120;
/// The most captions of a branch.
pub const CAPTIONS_MAX: usize = 1000;
/// The most digests of a branch.
pub const MARKS_MAX: usize = 1000;
/// The most digests in a link. Digests look random, so they do not compress.
const LINK_MARKS_MAX: usize = 16;
/// The length of a digest in hexadecimal.
const DIGEST_DIGITS: usize = 16;

/// A run with all its branches.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RunDocument {
    /// The version, [`DOCUMENT`]. This field distinguishes a document from a plain recording.
    pub wavetank: u32,
    /// The user's name for the run, which may be empty.
    #[serde(default)]
    pub name: String,
    /// The branches, at least one.
    #[serde(deserialize_with = "bounded")]
    pub branches: Vec<BranchData>,
    /// The index in `branches` of the branch to show.
    #[serde(default)]
    pub current: u32,
    /// The playback position and state on opening.
    #[serde(default)]
    pub open: InitialPlayback,
    /// The text of the script that played the run, if one did.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub script: Option<String>,
}

/// The stored form of a branch, which can be replayed on its own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct BranchData {
    /// The user's name for the branch, which may be empty.
    #[serde(default)]
    pub name: String,
    /// The index of the branch from which this one forked, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub parent: Option<u32>,
    /// The number of events shared with the parent.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub fork: u64,
    /// The run, from its start.
    pub recording: Recording,
    /// Digests at some events and at the end, in order. They show where a later replay diverges.
    #[serde(default, skip_serializing_if = "Vec::is_empty", deserialize_with = "bounded")]
    pub marks: Vec<DigestMark>,
    /// The captions to show during playback, in order.
    #[serde(default, skip_serializing_if = "Vec::is_empty", deserialize_with = "bounded")]
    pub captions: Vec<Caption>,
}

/// A run's digest after a number of events.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct DigestMark {
    /// The number of events that the digest covers.
    pub events: u64,
    /// Serialised as 16 hexadecimal digits, since a JavaScript number cannot hold 64 bits.
    #[serde(serialize_with = "write_digest", deserialize_with = "read_digest")]
    pub digest: Digest,
}

/// The playback position and state with which a run opens.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct InitialPlayback {
    /// The position, in events. `None` means the end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub events: Option<u64>,
    /// Whether playback starts at once.
    #[serde(default)]
    pub playing: bool,
}

fn is_zero(number: &u64) -> bool {
    *number == 0
}

fn write_digest<S: Serializer>(digest: &Digest, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_str(digest)
}

fn read_digest<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Digest, D::Error> {
    let text = String::deserialize(deserializer)?;
    let is_well_formed = text.len() == DIGEST_DIGITS && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    match u64::from_str_radix(&text, 16) {
        Ok(value) if is_well_formed => Ok(Digest(value)),
        _ => Err(serde::de::Error::custom(say!("error-no-digest"))),
    }
}

impl BoundedListItem for BranchData {
    fn too_many(list: &[BranchData]) -> Option<LocalizedText> {
        let actions: usize = list.iter().map(|branch| branch.recording.actions.len()).sum();
        if list.len() > BRANCHES_MAX {
            Some(say!("error-too-many-branches", most = BRANCHES_MAX))
        } else {
            (actions > DOCUMENT_ACTIONS_MAX)
                .then(|| say!("error-too-many-actions-in-all", most = DOCUMENT_ACTIONS_MAX))
        }
    }
}

impl BoundedListItem for DigestMark {
    fn too_many(list: &[DigestMark]) -> Option<LocalizedText> {
        (list.len() > MARKS_MAX).then(|| say!("error-too-many-digests", most = MARKS_MAX))
    }
}

impl BoundedListItem for Caption {
    fn too_many(list: &[Caption]) -> Option<LocalizedText> {
        (list.len() > CAPTIONS_MAX).then(|| say!("error-too-many-captions", most = CAPTIONS_MAX))
    }
}

/// Why a text cannot be opened as a run. The message says what is wrong and what to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DocumentError {
    /// The text is longer than [`TEXT_MAX`] bytes.
    TooLong(usize),
    /// The text is in no known format. Holds its general kind, such as JSON or binary.
    NotOurs(DetectedFileType),
    /// The text is in a known format that is not a run.
    Other(DetectedFileType),
    /// The JSON is malformed or has the wrong shape.
    Unreadable(JsonParseError),
    /// A later version of Wavetank wrote the document.
    Newer(u32),
    /// The version number has never existed.
    NoVersion(u32),
    /// The recording can't be used.
    Recording(RecordingError),
    /// A branch's recording is invalid. Holds the branch's number, from 1.
    Branch(usize, RecordingError),
    /// The document's parts contradict each other or exceed a limit.
    Inconsistent(LocalizedText),
    /// The link can't be opened.
    Link(LinkError),
}

impl DocumentError {
    /// Returns the message for users, which says what is wrong and what to do.
    #[must_use]
    pub fn said(&self) -> LocalizedText {
        match self {
            DocumentError::TooLong(bytes) => say!("error-run-too-long", bytes = *bytes, most = TEXT_MAX),
            DocumentError::NotOurs(kind) => say!("error-not-a-run", kind = kind.to_string()),
            DocumentError::Other(kind) => {
                say!("error-other-than-run", kind = kind.to_string(), instead = kind.instead_of_a_run())
            }
            DocumentError::Unreadable(why) => why.message("run"),
            DocumentError::Newer(version) => {
                say!("error-run-newer", version = *version, known = DOCUMENT)
            }
            DocumentError::NoVersion(version) => say!("error-run-no-version", version = *version),
            DocumentError::Recording(why) => why.said(),
            DocumentError::Link(why) => why.said(),
            DocumentError::Branch(number, why) => {
                say!("error-run-branch", number = *number, why = why.said())
            }
            DocumentError::Inconsistent(why) => say!("error-run-inconsistent", why = why.clone()),
        }
    }
}

impl fmt::Display for DocumentError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.said().fmt(f)
    }
}

impl std::error::Error for DocumentError {}

impl RunDocument {
    /// A document of one run, which opens at its end, paused.
    #[must_use]
    pub fn of(recording: Recording) -> RunDocument {
        let branch = BranchData::unnamed_root(recording);
        RunDocument {
            wavetank: DOCUMENT,
            name: String::new(),
            branches: vec![branch],
            current: 0,
            open: InitialPlayback::default(),
            script: None,
        }
    }

    /// Returns the current branch. Never `None` if [`RunDocument::check`] passes.
    #[must_use]
    pub fn branch(&self) -> Option<&BranchData> {
        self.branches.get(usize::try_from(self.current).ok()?)
    }

    /// Adds `recording` as the new current branch, forked from the old one after `events` events. Does
    /// nothing if there are already [`BRANCHES_MAX`] branches.
    #[must_use]
    pub fn forked(mut self, recording: Recording, events: u64) -> RunDocument {
        if self.branches.len() < BRANCHES_MAX {
            let branch = BranchData {
                parent: Some(self.current),
                fork: events,
                ..BranchData::unnamed_root(recording)
            };
            self.current = self.branches.len() as u32;
            self.branches.push(branch);
            self.open = InitialPlayback::default();
        }
        self
    }

    /// Reads a document, a plain recording, or a link to a run.
    ///
    /// # Errors
    /// See [`DocumentError`].
    pub fn from_text(text: &str) -> Result<RunDocument, DocumentError> {
        if text.len() > TEXT_MAX {
            return Err(DocumentError::TooLong(text.len()));
        }

        // Some editors add a byte order mark.
        let text = text.trim_start_matches('\u{feff}');
        if text.trim_start().starts_with('{') {
            return RunDocument::from_json(text);
        }
        RunDocument::from_link(text).unwrap_or_else(|| Err(wrong_file_error(text)))
    }

    fn from_json(text: &str) -> Result<RunDocument, DocumentError> {
        #[derive(Deserialize)]
        struct DocumentVersion {
            wavetank: Option<u32>,
            format: Option<u32>,
        }

        // Read the version first, since the rest of a newer document may not parse.
        let version: DocumentVersion =
            serde_json::from_str(text).map_err(|why| match wrong_file_error(text) {
                DocumentError::NotOurs(_) => unreadable(why),
                other => other,
            })?;

        match (version.wavetank, version.format) {
            (Some(0), _) => Err(DocumentError::NoVersion(0)),
            (Some(newer), _) if newer > DOCUMENT => Err(DocumentError::Newer(newer)),
            (Some(_), _) => {
                let document: RunDocument = serde_json::from_str(text).map_err(|why| {
                    find_refused_branch(text)
                        .map_or(unreadable(why), |(number, why)| DocumentError::Branch(number, why))
                })?;
                document.check()?;
                Ok(document)
            }
            (None, Some(_)) => {
                Recording::from_json(text).map(RunDocument::of).map_err(DocumentError::Recording)
            }
            (None, None) => Err(wrong_file_error(text)),
        }
    }

    /// The document as readable JSON.
    #[must_use]
    pub fn to_json(&self) -> String {
        serde_json::to_string_pretty(self).expect("a document is plain data")
    }

    /// Validates the version, the tree of branches and each recording.
    ///
    /// # Errors
    /// See [`DocumentError`].
    pub fn check(&self) -> Result<(), DocumentError> {
        match self.wavetank {
            0 => return Err(DocumentError::NoVersion(0)),
            newer if newer > DOCUMENT => return Err(DocumentError::Newer(newer)),
            _ => {}
        }

        self.check_shape().map_err(DocumentError::Inconsistent)?;
        for (number, branch) in (1_usize..).zip(&self.branches) {
            branch
                .check_texts()
                .map_err(|why| DocumentError::Inconsistent(say!("error-in-branch", number, why)))?;
            branch.recording.check().map_err(|why| DocumentError::Branch(number, why))?;
        }
        Ok(())
    }

    /// Checks that the branches form a forest, and that no part is too large.
    fn check_shape(&self) -> Result<(), LocalizedText> {
        let count = self.branches.len();
        if count == 0 {
            return Err(say!("error-no-branch"));
        }
        if let Some(why) = BoundedListItem::too_many(&self.branches) {
            return Err(why);
        }
        if self.branch().is_none() {
            return Err(say!("error-no-current-branch", current = self.current, count));
        }

        check_length("name", &self.name, NAME_MAX)?;
        if self.open.events.is_some_and(|events| events > EVENTS_MAX) {
            return Err(say!("error-opens-too-late", most = EVENTS_MAX));
        }

        (0..count).try_for_each(|branch| self.check_parents(branch))
    }

    /// Checks that a branch's ancestors exist and form no cycle.
    fn check_parents(&self, branch: usize) -> Result<(), LocalizedText> {
        let mut ancestor = branch;
        for _ in 0..self.branches.len() {
            let Some(parent) = self.branches[ancestor].parent else { return Ok(()) };
            ancestor = usize::try_from(parent)
                .ok()
                .filter(|&parent| parent < self.branches.len())
                .ok_or_else(|| say!("error-no-parent", number = ancestor + 1, parent))?;
        }
        Err(say!("error-own-parent", number = branch + 1))
    }
}

// Conversion to and from links.
impl RunDocument {
    /// Returns the part that goes into a link: the current branch, without a parent and with fewer digests.
    /// A script has its own place in a link, after the run.
    #[must_use]
    pub fn for_link(&self) -> RunDocument {
        let mut branches: Vec<_> = self.branch().cloned().into_iter().collect();
        for branch in &mut branches {
            branch.parent = None;
            branch.fork = 0;

            let stride = branch.marks.len().div_ceil(LINK_MARKS_MAX).max(1);
            // Count from the end to keep the last digest, which verifies the whole run.
            branch.marks = branch.marks.iter().rev().step_by(stride).rev().copied().collect();
        }

        RunDocument { branches, current: 0, script: None, ..self.clone() }
    }

    /// Returns the JSON that is compressed into a link.
    ///
    /// # Errors
    /// If the JSON exceeds [`LINK_JSON_MAX`] bytes.
    pub fn link_json(&self) -> Result<String, ShareLinkTooLong> {
        let json = serde_json::to_string(&self.for_link()).expect("a document is plain data");
        if json.len() > LINK_JSON_MAX { Err(ShareLinkTooLong::Bytes(json.len())) } else { Ok(json) }
    }

    /// Returns the URL fragment for the current branch, without the `#`.
    ///
    /// # Errors
    /// If the link would be too long.
    pub fn to_link(&self) -> Result<String, ShareLinkTooLong> {
        link::pack(&self.link_json()?)
    }

    /// Reads a link. Returns `None` if the text does not look like one.
    fn from_link(text: &str) -> Option<Result<RunDocument, DocumentError>> {
        let json = link::unpack(text)?.map_err(DocumentError::Link);
        Some(json.and_then(|json| RunDocument::from_json(&json)))
    }
}

impl BranchData {
    /// Creates an unnamed branch without a parent.
    fn unnamed_root(recording: Recording) -> BranchData {
        let name = String::new();
        BranchData { name, parent: None, fork: 0, recording, marks: Vec::new(), captions: Vec::new() }
    }

    /// Checks the branch's limits, and that its digests and captions are in order.
    fn check_texts(&self) -> Result<(), LocalizedText> {
        check_length("name", &self.name, NAME_MAX)?;
        if self.fork > EVENTS_MAX {
            return Err(say!("error-forks-too-late", most = EVENTS_MAX));
        }
        if let Some(why) =
            BoundedListItem::too_many(&self.marks).or_else(|| BoundedListItem::too_many(&self.captions))
        {
            return Err(why);
        }

        if !self.marks.is_sorted_by(|one, next| one.events < next.events) {
            return Err(say!("error-digests-out-of-order"));
        }
        if !self.captions.is_sorted_by_key(|caption| caption.until) {
            return Err(say!("error-captions-out-of-order"));
        }

        self.captions
            .iter()
            .try_for_each(|it| check_length("caption", &(it.headline.clone() + &it.detail), CAPTION_MAX))
    }
}

/// Whether a text has at most `most` characters.
fn check_length(what: &str, text: &str, most: usize) -> Result<(), LocalizedText> {
    let count = text.chars().count();
    if count > most { Err(say!("error-text-too-long", what, count, most)) } else { Ok(()) }
}

fn unreadable(why: serde_json::Error) -> DocumentError {
    DocumentError::Unreadable(JsonParseError::from(&why))
}

/// Why a text that is neither a document nor a recording can't be opened.
fn wrong_file_error(text: &str) -> DocumentError {
    match recognise(text) {
        // The text resembles a run, but has already failed to parse as one.
        DetectedFileType::Run => DocumentError::NotOurs(DetectedFileType::Json),
        kind @ (DetectedFileType::Empty
        | DetectedFileType::Json
        | DetectedFileType::Binary
        | DetectedFileType::Text) => DocumentError::NotOurs(kind),
        kind => DocumentError::Other(kind),
    }
}
