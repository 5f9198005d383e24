//! One step of a server under test, as a report shows it.

use crate::verdict_text::say;
use serde::{Deserialize, Serialize};
use wavetank_base::i18n::LocalizedTextArgument;
use wavetank_raft::ServerId;
use wavetank_sim::EventId;

/// One step in the transcript of a failed test: the server's input, its printed output, and what it did.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct FailureTranscriptStep {
    pub input: String,
    pub printed: String,
    pub outcome: Vec<String>,
}

impl FailureTranscriptStep {
    /// Formats the step as indented lines. A bar marks those that the server printed.
    pub fn to_text(&self) -> String {
        let mut text = format!("  {}\n", self.input);
        text.extend(self.printed.lines().map(|line| format!("      | {line}\n")));
        text.extend(self.outcome.iter().map(|line| format!("      {line}\n")));
        text
    }
}

/// What is needed to choose a recorded step, without describing it.
#[derive(Clone, Copy)]
pub struct RecordedStepSummary {
    pub event: EventId,
    pub at_us: u64,
    pub server: ServerId,
    pub has_printed: bool,
    /// Whether it was kept only because it printed.
    pub is_idle: bool,
}

pub fn with_timestamp(at_us: u64, what: impl Into<LocalizedTextArgument>) -> LocalizedTextArgument {
    say!("verdict-at", ms = at_us / 1000, what = what.into()).into()
}
