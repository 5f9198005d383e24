//! A learner's progress as data: the page keeps it, a file carries it, and `wavetank grade` reads it.

use crate::LEVEL_MAX;
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use wavetank_sim::Digest;
use wavetank_timeline::Recording;

/// The maximum size of a progress file, in bytes.
pub const RECORD_MAX: usize = 16 << 20;
/// The start of a file that contains its own digest.
pub(super) const DIGEST_PREFIX: &str = "{\"seal\":\"";

/// A prediction: which answer was chosen, and which was right.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct RecordedAnswer {
    /// The number of the answer that was chosen.
    pub chosen: usize,
    /// The number of the right answer.
    pub right: usize,
}

/// A learner's solution to some goals of a step, which grading verifies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SubmittedSolution {
    /// The number of the step, from 0.
    pub step: usize,
    /// The numbers of the goals, from 0.
    pub goals: Vec<usize>,
    /// What the learner did.
    pub solution: Solution,
}

/// How a learner reached a step's goals.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Solution {
    /// By acting on a cluster.
    Run {
        /// The number of events before the learner's turn.
        from: u64,
        /// The run up to the moment at which the goals were reached.
        run: Arc<Recording>,
    },
    /// By moving an experiment's slider to this position.
    Slider(u64),
}

impl Solution {
    /// Creates the solution of a learner whose turn in `run` began after `from` events.
    #[must_use]
    pub fn of_run(from: u64, run: Recording) -> Solution {
        Solution::Run { from, run: run.into() }
    }
}

/// A learner's progress in one lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct LessonProgress {
    /// The lesson's name, and its version if it has one.
    pub lesson: String,
    /// The step that was open last.
    pub step: usize,
    /// The learner's predictions, each with the index of its step.
    pub answers: Vec<(usize, RecordedAnswer)>,
    /// Which goals were reached, as numbers of step and goal.
    pub reached: Vec<(usize, usize)>,
    /// The solutions that reached those goals.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub works: Vec<SubmittedSolution>,
    /// Whether the lesson was completed, with all of its goals.
    pub done: bool,
    /// In a challenge, the learner's fewest moves so far.
    pub best: Option<u32>,
    /// In a challenge, whether the learner has seen the solution. That freezes `best`.
    pub looked: bool,
    /// In a teacher's lesson, the steps that were on the screen. Without this list, all of them count as seen.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seen: Option<Vec<usize>>,
    /// In a course's lesson, the work as it was last handed in.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub handed_in: Option<HandIn>,
}

/// What a [`LessonProgress`] held when the student handed it in.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct HandIn {
    /// Counts the hand-ins of the lesson, from 1.
    pub number: u32,
    /// The answers, in the order of their steps.
    pub answers: Vec<(usize, RecordedAnswer)>,
    /// The goals that had a solution, as numbers of step and goal. Solutions are only ever added, so they need no copy.
    pub solved: Vec<(usize, usize)>,
    /// The steps that had been on the screen.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seen: Option<Vec<usize>>,
}

/// A learner's progress in all lessons.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct CourseProgress {
    /// The lesson that is open.
    pub open: Option<String>,
    /// The progress of each lesson that was begun.
    pub lessons: Vec<LessonProgress>,
    /// The number of generated questions answered.
    pub asked: u32,
    /// The number of generated questions answered correctly.
    pub right: u32,
    /// The difficulty of the next generated question, from 0 to [`LEVEL_MAX`].
    pub level: u32,
}

/// Whether a progress file matches its digest. This detects casual edits, but anyone can compute a new
/// digest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProgressFileIntegrity {
    /// The digest matches.
    Whole,
    /// The file was changed after it was saved.
    Changed,
    /// The file has no digest, as in earlier versions.
    None,
}

fn digest(text: &str) -> String {
    let mut digest = Digest::default();
    digest.bytes(text.as_bytes());
    digest.to_string()
}

impl CourseProgress {
    /// Counts an answer to a generated question. A right one makes the next question harder, and a wrong one makes it easier.
    pub fn count(&mut self, right: bool) {
        self.asked = self.asked.saturating_add(1);
        self.right = self.right.saturating_add(u32::from(right));
        self.level = self.level.saturating_add_signed(if right { 1 } else { -1 }).min(LEVEL_MAX);
    }

    /// The record as a file: JSON, whose first field is the digest of everything that comes after it.
    #[must_use]
    pub fn to_file(&self) -> String {
        with_digest(&serde_json::to_string(self).unwrap_or_default())
    }
}

/// Prepends a field with the digest of the other fields to a JSON object.
pub(super) fn with_digest(json: &str) -> String {
    let rest = json.trim_start_matches('{');
    format!("{DIGEST_PREFIX}{}\",{rest}", digest(rest))
}

pub(super) fn check_digest(text: &str) -> ProgressFileIntegrity {
    match text.trim().strip_prefix(DIGEST_PREFIX).and_then(|rest| rest.split_once("\",")) {
        Some((seal, rest)) if seal == digest(rest) => ProgressFileIntegrity::Whole,
        None if !text.contains("\"seal\"") => ProgressFileIntegrity::None,
        _ => ProgressFileIntegrity::Changed,
    }
}
