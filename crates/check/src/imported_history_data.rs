//! A client history imported from a file, with the file's client names and annotations.

use super::history::{ClientHistory, HistoryOperation};
use super::linearizability::LinearizabilityFailure;
use wavetank_base::i18n::LocalizedText;

/// A client history, with the metadata of the file that it came from.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ImportedHistory {
    /// The operations.
    pub history: ClientHistory,
    /// The clients' names: client 1 of the history has the first. Client 0 has none.
    pub clients: Vec<String>,
    /// For each operation, the position of its event, line or array element in the file, from 0.
    pub places: Vec<usize>,
    /// The file's notes on time intervals.
    pub annotations: Vec<TimeIntervalNote>,
    /// Warnings about anything that the import skipped or changed.
    pub remarks: Vec<LocalizedText>,
}

/// A note on a time interval, such as a partition, a crash or a phase of a test.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimeIntervalNote {
    /// The start of the interval, in microseconds.
    pub from_us: u64,
    /// The end of the interval, in microseconds. Equals `from_us` for an instant.
    pub to_us: u64,
    /// The text of the note.
    pub text: String,
}

impl ImportedHistory {
    /// Wraps a history in Wavetank's own format, which has no client names or annotations.
    #[must_use]
    pub fn of(history: ClientHistory) -> ImportedHistory {
        ImportedHistory { places: (0..history.0.len()).collect(), history, ..ImportedHistory::default() }
    }

    /// Returns a client's name, or `None` for the anonymous client 0.
    #[must_use]
    pub fn client(&self, number: u32) -> Option<String> {
        let place = number.checked_sub(1)?;
        Some(self.clients.get(place as usize).cloned().unwrap_or_else(|| format!("C{number}")))
    }

    /// Why a history is not linearizable, in a sentence with the file's names.
    #[must_use]
    pub fn sentence(&self, failure: &LinearizabilityFailure) -> String {
        let sentence = failure.sentence_with(&|operation| self.describe(operation));
        let sentence = wavetank_base::spelling::printable(&sentence);
        // Capitalise the sentence, which often starts with a lower-case client name.
        let mut letters = sentence.chars();
        let first = letters.next().map(|first| first.to_ascii_uppercase());
        first.into_iter().chain(letters).collect()
    }

    /// Describes an operation, using the file's name for its client.
    #[must_use]
    pub fn describe(&self, operation: &HistoryOperation) -> String {
        operation.describe_with_client(self.client(operation.client).as_deref())
    }
}
