//! The list of saved runs: each run's metadata, and the list's limits.

use super::{DOCUMENT, NAME_MAX, RunDocument};
use serde::{Deserialize, Serialize};
use wavetank_base::i18n::say;

/// How many unnamed runs with actions are kept: the latest ones.
pub const UNNAMED_MAX: usize = 50;
/// How many unnamed runs without actions are kept. Their setup and seed are enough to recreate them.
pub const UNTOUCHED_MAX: usize = 5;
/// The most bytes for all runs together. Beyond that, the oldest unnamed runs are evicted.
pub const BYTES_MAX: u64 = 64 << 20;

/// The highest number that is recognised in a suffix such as “(copy 2)”.
const COPIES: u32 = 99;

/// A saved run's metadata, stored separately so that the list can be shown without reading the runs. Fields
/// that another version did not write get their default.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct SavedRunMetadata {
    /// The document's version, which is [`DOCUMENT`] if this release saved it.
    pub version: u32,
    /// The user's name for the run, which may be empty.
    pub name: String,
    /// Whether the run is exempt from eviction, because the user named, copied or imported it.
    pub kept: bool,
    /// When the run was created, in milliseconds since 1970.
    pub began_ms: u64,
    /// When the run was last saved, in milliseconds since 1970.
    pub stored_ms: u64,
    /// The seed, as text.
    pub seed: String,
    /// The initial number of servers.
    pub servers: u8,
    /// How many actions there are in the branch that is shown.
    pub actions: u32,
    /// How many branches there are.
    pub branches: u32,
    /// Whether the document has a script.
    pub has_script: bool,
    /// The current branch's length, in virtual microseconds.
    pub end_us: u64,
    /// The size of the document's text.
    pub bytes: u64,
    /// The last line of the [`super::ActionJournal`] that the saved document includes.
    pub line: u64,
}

impl SavedRunMetadata {
    /// Updates the fields that derive from the document and its text.
    pub fn describe(&mut self, document: &RunDocument, text: &str) {
        self.version = DOCUMENT;
        self.name.clone_from(&document.name);
        self.branches = document.branches.len() as u32;
        self.has_script = document.script.is_some();
        self.bytes = text.len() as u64;
        if let Some(branch) = document.branch() {
            self.seed = branch.recording.setup.seed.to_string();
            self.servers = branch.recording.setup.servers;
            self.actions = branch.recording.actions.len() as u32;
            self.end_us = branch.recording.end.at_us;
        }
    }

    /// Returns the run's name, or a title made from its seed.
    #[must_use]
    pub fn title(&self) -> String {
        if self.name.is_empty() { say!("run-of-seed", seed = &*self.seed).into() } else { self.name.clone() }
    }

    /// Whether the run has no actions and no further branches.
    #[must_use]
    pub fn is_untouched(&self) -> bool {
        self.actions == 0 && self.branches <= 1
    }
}

/// Returns an unused name for a copy: “A run (copy)”, “A run (copy 2)”.
#[must_use]
pub fn name_of_copy(title: &str, taken: &[String]) -> String {
    let named = |name: &str, number: u32| String::from(say!("run-copy", name, number));
    // Strip an existing suffix, so that copies of copies do not pile them up.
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
