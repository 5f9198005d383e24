//! The list of kept runs: what it says of each, and which make room for new ones.

use super::{DOCUMENT, Document, NAME_MAX};
use crate::i18n::say;
use serde::{Deserialize, Serialize};

/// How many unnamed runs with actions are kept: the latest ones.
pub const UNNAMED_MAX: usize = 50;
/// How many unnamed runs without actions are kept. Setup and seed bring the others back.
pub const UNTOUCHED_MAX: usize = 5;
/// The most bytes for all runs together. Beyond that, the oldest unnamed runs make room.
pub const BYTES_MAX: u64 = 64 << 20;

/// Up to this number a copy is known by its name.
const COPIES: u32 = 99;

/// What the list says of a run, kept beside it so that the list is shown without reading the runs. What an
/// older or newer version has not written is zero.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Record {
    /// The version of the run, [`DOCUMENT`] when this page has stored it.
    pub version: u32,
    /// What the person calls it; may be empty.
    pub name: String,
    /// Whether it stays until it is deleted: somebody named it, copied it, or brought it as a file.
    pub kept: bool,
    /// When it began, in milliseconds since 1970.
    pub began_ms: u64,
    /// When it was last stored, likewise.
    pub stored_ms: u64,
    /// The seed, as text.
    pub seed: String,
    /// How many servers it began with.
    pub servers: u8,
    /// How many actions there are in the branch that is shown.
    pub actions: u32,
    /// How many branches there are.
    pub branches: u32,
    /// How long that branch is, in virtual microseconds.
    pub end_us: u64,
    /// How many bytes its text has.
    pub bytes: u64,
    /// The number of the last line of its [`super::Journal`] that it contains.
    pub line: u64,
}

impl Record {
    /// Sets what follows from the run itself, and from its text.
    pub fn describe(&mut self, document: &Document, text: &str) {
        self.version = DOCUMENT;
        self.name.clone_from(&document.name);
        self.branches = document.branches.len() as u32;
        self.bytes = text.len() as u64;
        if let Some(branch) = document.branch() {
            self.seed = branch.recording.setup.seed.to_string();
            self.servers = branch.recording.setup.servers;
            self.actions = branch.recording.actions.len() as u32;
            self.end_us = branch.recording.end.at_us;
        }
    }

    /// What to call it.
    #[must_use]
    pub fn title(&self) -> String {
        if self.name.is_empty() { say!("run-of-seed", seed = &*self.seed).into() } else { self.name.clone() }
    }

    /// Whether nothing was done in it.
    #[must_use]
    pub fn is_untouched(&self) -> bool {
        self.actions == 0 && self.branches <= 1
    }
}

/// Which runs make room: of those that nobody named and that are not spared, what is more than the most,
/// and what is too much for the room in all. The oldest come first. `runs` are names and records.
#[must_use]
pub fn surplus(runs: &[(String, Record)], spared: &[String]) -> Vec<String> {
    let mut latest: Vec<&(String, Record)> = runs.iter().collect();
    crate::collections::sort_by_key(&mut latest, |(id, record)| (std::cmp::Reverse(record.stored_ms), id));
    let mut all: u64 = runs.iter().map(|(_, record)| record.bytes).sum();
    let (mut touched, mut untouched, mut stay, mut go) = (0, 0, Vec::new(), Vec::new());
    for (id, record) in latest {
        if record.kept || spared.contains(id) {
            continue;
        }
        let (count, most) = match record.is_untouched() {
            true => (&mut untouched, UNTOUCHED_MAX),
            false => (&mut touched, UNNAMED_MAX),
        };
        *count += 1;
        if *count > most {
            all -= record.bytes;
            go.push(id.clone());
        } else {
            stay.push((id, record.bytes));
        }
    }
    go.reverse();
    while all > BYTES_MAX
        && let Some((id, bytes)) = stay.pop()
    {
        all -= bytes;
        go.push(id.clone());
    }
    go
}

/// What to call a copy: “A run (copy)”, “A run (copy 2)”.
#[must_use]
pub fn name_of_copy(title: &str, taken: &[String]) -> String {
    let named = |name: &str, number: u32| String::from(say!("run-copy", name, number));
    // A copy of a copy is one more copy of the first.
    let base = (1..=COPIES).find_map(|number| title.strip_suffix(&named("", number))).unwrap_or(title);
    let base: String = base.chars().take(NAME_MAX - 12).collect();
    (1..).map(|number| named(&base, number)).find(|name| !taken.contains(name)).unwrap_or(base)
}

/// The runs in a file's text. A file of several has one on each line; any other text is taken for one run.
#[must_use]
pub fn runs_in(text: &str) -> Vec<&str> {
    let lines: Vec<&str> = text.lines().filter(|line| !line.trim().is_empty()).collect();
    let several = lines.len() > 1 && lines.iter().all(|line| line.starts_with("{\"wavetank\":"));
    if several { lines } else { vec![text] }
}
