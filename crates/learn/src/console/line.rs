//! The console's output, and the wording of refused actions.

use crate::explore::Plan;
use crate::i18n::{Said, say};
use crate::raft::{ChangeError, Refused};
use crate::sim::Refusal;

/// An item of console output. All text is plain, never markup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Line {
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
    Hunt(Plan, u64),
}

pub(super) fn text(said: Said) -> Line {
    Line::Text(said.into())
}

pub(super) fn error(said: Said) -> Line {
    Line::Error(said.into())
}

/// A table with these columns, by their keys in the catalogue.
pub(super) fn table(columns: &[&str], rows: impl Iterator<Item = Vec<String>>) -> Line {
    let head = columns.iter().map(|column| say!("console-column", column = *column).to_string());
    Line::Table { head: head.collect(), rows: rows.collect() }
}

/// Describes why an action was refused, with advice if there is any.
pub(super) fn refused(refusal: &Refusal) -> Said {
    let hint = match refusal {
        Refusal::Already => "already",
        Refusal::Declined { why, .. } => match why {
            Refused::NothingOfOwnTerm => "commit",
            Refused::ChangeUnderWay { .. } => "wait",
            Refused::Change(ChangeError::Joint) => "leave",
            Refused::NoVoter { .. } => "add",
            _ => "none",
        },
        _ => "none",
    };
    say!("console-refused", why = refusal.to_string(), hint)
}

/// Returns [`refused`] as an error line.
pub(super) fn why_not(refusal: &Refusal) -> Line {
    error(refused(refusal))
}
