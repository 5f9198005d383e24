//! What a job tells of itself, as data.

use crate::check::Property;
use crate::grading::Mark;
use crate::grading::servers::ServerSubmission;
use crate::import::View;
use crate::timeline::{Caption, Recording};
use serde::{Deserialize, Serialize};

/// What is told on the way.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum News {
    /// So far.
    Progress(Progress),
    /// The smallest recording so far.
    Shrinking(Shrunk),
    /// The smallest recording. Whether everything was tried.
    Shrunk(Box<Recording>, Shrunk),
    /// It can happen: so.
    Found(Box<Found>),
    /// It was not found: why the search ended.
    NotFound(String),
    /// The runs so far, in which all properties held.
    Hunting(Hunted),
    /// The hunt is over: the runs that it tried, and what it found.
    Hunted(Hunted, Option<Box<Caught>>),
    /// The next part of what is written.
    Piece(String),
    /// It is written up to this virtual time.
    Writing {
        /// In microseconds.
        at_us: u64,
    },
    /// All is written.
    Written,
    /// The history is judged so far.
    Judging(Judging),
    /// The history is judged.
    Judged(Box<Judged>),
    /// So much of the files is read.
    Reading {
        /// In percent.
        percent: u32,
    },
    /// What the files say, one view for each cluster.
    Opened(Vec<View>),
    /// What is wrong with the lesson, and in which lines.
    Lesson(Vec<(usize, String)>),
    /// Rows of texts, and remarks on them: an answer sheet.
    Table(Vec<Vec<String>>, Vec<String>),
    /// The grades of a class.
    Graded(Box<GradeSheet>),
    /// The servers in the files of a class.
    Servers(Vec<ServerSubmission>),
    /// The values of some trials. The worker waits for the next job.
    Measured(Vec<Option<u32>>),
    /// Nothing came of it.
    Failed(String),
}

/// The grades of a class.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct GradeSheet {
    /// The heads of the columns, and a row for each file.
    pub rows: Vec<Vec<String>>,
    /// A summary, and then warnings and statistics.
    pub remarks: Vec<String>,
    /// The assignment's title, and the most points.
    pub title: String,
    pub most: u32,
    /// Where students have done a lesson like this one.
    pub addresses: Vec<String>,
    /// The points of each file, for a platform's gradebook.
    pub marks: Vec<Mark>,
}

impl News {
    /// Whether the worker ends with this.
    pub fn is_result(&self) -> bool {
        use News::{Hunting, Judging, Measured, Piece, Progress, Reading, Shrinking, Writing};
        !matches!(
            self,
            Progress(_)
                | Shrinking(_)
                | Hunting(_)
                | Piece(_)
                | Writing { .. }
                | Judging(_)
                | Reading { .. }
                | Measured(_)
        )
    }
}

/// How far a history is judged.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Judging {
    /// The number of keys for which an order was found.
    pub judged: usize,
    /// The number of keys.
    pub keys: usize,
    /// How many steps were tried.
    pub steps: u64,
}

/// What came of a history.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Judged {
    /// The verdict.
    pub title: String,
    /// Why, if it is not linearizable or undecided.
    pub reason: Option<String>,
    /// What else is to be known.
    pub notes: Vec<String>,
    /// Its picture, as SVG.
    pub drawing: String,
    /// Where on it the operation is that fits nowhere, in pixels from the left.
    pub stuck_at: Option<f64>,
    /// The same with the words above it, to be saved.
    pub file: String,
}

/// How far a search is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Progress {
    /// Distinct states.
    pub states: u64,
    /// The length of the runs that are looked at now.
    pub depth: u32,
}

/// How far a recording was shrunk.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Shrunk {
    /// How many actions are left.
    pub actions: usize,
    /// How many recordings were tried.
    pub replays: u32,
}

/// How far a hunt is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Hunted {
    /// How many runs there were.
    pub runs: u64,
    /// How long they were together, in simulated seconds.
    pub seconds: u64,
}

/// A run in which a property is violated.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Caught {
    /// Which one.
    pub property: Property,
    /// What is wrong, in one sentence.
    pub sentence: String,
    /// The run, up to that moment.
    pub recording: Recording,
    /// How many events it has up to where the hunt began.
    pub from: u64,
    /// How many it has up to the violation.
    pub until: u64,
}

/// A run to the goal: where it was searched for, a shortest one.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Found {
    /// The run.
    pub recording: Recording,
    /// Its steps.
    pub marks: Vec<Caption>,
    /// The run is shown from this event on.
    pub from: u64,
    /// How many distinct states were looked at; nothing where the run was put together, so that a shorter one
    /// may exist.
    pub states: Option<u64>,
    /// What was chosen for what a typed state left out, in sentences.
    pub choices: Vec<String>,
}
