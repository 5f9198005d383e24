//! The console's output, and the wording of refused actions.

use wavetank_base::i18n::{LocalizedText, say};
use wavetank_fuzz::FuzzFeatureSet;
use wavetank_raft::{ConfigChangeError, RefusalReason};
use wavetank_sim::ActionRefusal;

/// An item of console output. All text is plain, never markup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConsoleOutput {
    /// A sentence.
    Text(String),
    /// An error message.
    Error(String),
    /// A table.
    Table {
        /// The column headings.
        head: Vec<String>,
        /// The rows, each as long as the head.
        rows: Vec<Vec<String>>,
    },
    /// Asks the caller to clear the console.
    Clear,
    /// Asks the caller to start a new run from this state, in shorthand notation.
    Begin(String),
    /// Asks the caller to fuzz this many runs from the current state. The page does that in its worker.
    Hunt(FuzzFeatureSet, u64),
}

pub(super) fn text(text: LocalizedText) -> ConsoleOutput {
    ConsoleOutput::Text(text.into())
}

pub(super) fn error(text: LocalizedText) -> ConsoleOutput {
    ConsoleOutput::Error(text.into())
}

/// A table with these columns, by their keys in the catalogue.
pub(super) fn table(columns: &[&str], rows: impl Iterator<Item = Vec<String>>) -> ConsoleOutput {
    let head = columns.iter().map(|column| say!("console-column", column = *column).to_string());
    ConsoleOutput::Table { head: head.collect(), rows: rows.collect() }
}

/// Describes why an action was refused, with advice if there is any.
pub(super) fn describe_refusal(refusal: &ActionRefusal) -> LocalizedText {
    let hint = match refusal {
        ActionRefusal::Already => "already",
        ActionRefusal::Declined { why, .. } => match why {
            RefusalReason::NothingOfOwnTerm => "commit",
            RefusalReason::ChangeUnderWay { .. } => "wait",
            RefusalReason::Change(ConfigChangeError::Joint) => "leave",
            RefusalReason::NoVoter { .. } => "add",
            _ => "none",
        },
        _ => "none",
    };
    say!("console-refused", why = refusal.to_string(), hint)
}

/// Returns [`describe_refusal`] as an error line.
pub(super) fn refusal_line(refusal: &ActionRefusal) -> ConsoleOutput {
    error(describe_refusal(refusal))
}
