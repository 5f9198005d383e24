//! A learner's progress as data: the page keeps it, a file carries it, and `wavetank grade` reads it.

use super::lesson::LEVEL_MAX;
use crate::sim::Digest;
use crate::timeline::Recording;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The longest file that is taken for one, in bytes.
pub const RECORD_MAX: usize = 16 << 20;
/// How a file begins that carries its own digest.
pub(super) const SEAL: &str = "{\"seal\":\"";

/// A prediction: which answer was chosen, and which was right.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Answer {
    /// The number of the answer that was chosen.
    pub chosen: usize,
    /// The number of the right one.
    pub right: usize,
}

/// The run in which goals of a step were reached.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Work {
    /// The number of the step, from 0.
    pub step: usize,
    /// The numbers of the goals, from 0.
    pub goals: Vec<usize>,
    /// After how many events it was the learner's turn. For the goals of an experiment, the number that its slider was at.
    pub from: u64,
    /// The run, up to the moment at which they were reached. For those of an experiment, its first trial.
    pub run: Arc<Recording>,
}

/// How far a lesson is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Progress {
    /// Its file, without the ending.
    pub lesson: String,
    /// The step that was open last.
    pub step: usize,
    /// What was predicted, by the number of the step.
    pub answers: Vec<(usize, Answer)>,
    /// Which goals were reached, as numbers of step and goal.
    pub reached: Vec<(usize, usize)>,
    /// The runs in which that was.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub works: Vec<Work>,
    /// Whether it was completed, with all of its goals.
    pub done: bool,
    /// Of a challenge: the fewest gestures so far.
    pub best: Option<u32>,
    /// Of a challenge: whether the learner has seen the solution. From then on `best` stays as it is.
    pub looked: bool,
}

/// How far all of them are.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Record {
    /// The lesson that is open.
    pub open: Option<String>,
    /// Those that were begun.
    pub lessons: Vec<Progress>,
    /// How many questions without end were answered, and how many of them rightly.
    pub asked: u32,
    /// See above.
    pub right: u32,
    /// How difficult the next of these questions is, from 0 to [`LEVEL_MAX`].
    pub level: u32,
}

/// Whether a file is as it was saved. That finds what was changed by hand; nobody is kept from writing a file with a
/// digest of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Seal {
    /// It is.
    Whole,
    /// It was changed since.
    Changed,
    /// It has no digest, as those of earlier versions.
    None,
}

fn digest(text: &str) -> String {
    let mut digest = Digest::default();
    digest.bytes(text.as_bytes());
    digest.to_string()
}

impl Record {
    /// Counts an answer to a generated question. A right one makes the next question harder, and a wrong one makes it easier.
    pub fn count(&mut self, right: bool) {
        self.asked = self.asked.saturating_add(1);
        self.right = self.right.saturating_add(u32::from(right));
        self.level = self.level.saturating_add_signed(if right { 1 } else { -1 }).min(LEVEL_MAX);
    }

    /// The record as a file: JSON, whose first field is the digest of everything that comes after it.
    #[must_use]
    pub fn to_file(&self) -> String {
        sealed(&serde_json::to_string(self).unwrap_or_default())
    }

    /// The record of a file. Nothing, if it is none.
    #[must_use]
    pub fn from_file(text: &str) -> Option<(Record, Seal)> {
        let text = text.trim();
        if text.len() > RECORD_MAX || !text.contains("\"lessons\"") {
            return None;
        }
        Some((serde_json::from_str(text).ok()?, seal_of(text)))
    }
}

/// A JSON object with the digest of its fields as a first one.
pub(super) fn sealed(json: &str) -> String {
    let rest = json.trim_start_matches('{');
    format!("{SEAL}{}\",{rest}", digest(rest))
}

pub(super) fn seal_of(text: &str) -> Seal {
    match text.trim().strip_prefix(SEAL).and_then(|rest| rest.split_once("\",")) {
        Some((seal, rest)) if seal == digest(rest) => Seal::Whole,
        None if !text.contains("\"seal\"") => Seal::None,
        _ => Seal::Changed,
    }
}
