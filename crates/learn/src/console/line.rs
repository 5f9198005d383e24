//! What the console says, line by line, and how it says that nothing was done.

use crate::explore::Plan;
use crate::i18n::{Said, say};
use crate::raft::{ChangeError, Refused};
use crate::sim::Refusal;

/// Something that the console says. Text is text, never markup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Line {
    /// A sentence.
    Text(String),
    /// A sentence about what was not done.
    Error(String),
    /// A table.
    Table {
        /// What the columns are.
        head: Vec<String>,
        /// The rows, each as long as the head.
        rows: Vec<Vec<String>>,
    },
    /// Everything said before goes away.
    Clear,
    /// A new run is to begin in this state, in shorthand. Whoever has the run does it.
    Begin(String),
    /// A hunt of this many runs begins here. The page leaves it to its worker.
    Hunt(Plan, u64),
}

/// A sentence.
pub(super) fn text(said: Said) -> Line {
    Line::Text(said.into())
}

/// A sentence about what was not done.
pub(super) fn error(said: Said) -> Line {
    Line::Error(said.into())
}

/// A table with these columns, by their keys in the catalogue.
pub(super) fn table(columns: &[&str], rows: impl Iterator<Item = Vec<String>>) -> Line {
    let head = columns.iter().map(|column| say!("console-column", column = *column).to_string());
    Line::Table { head: head.collect(), rows: rows.collect() }
}

/// Why nothing was done, and what to do instead where that is known.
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

/// What [`refused`] says, as a line.
pub(super) fn why_not(refusal: &Refusal) -> Line {
    error(refused(refusal))
}
