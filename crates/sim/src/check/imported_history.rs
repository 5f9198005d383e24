//! A history that was read from a file, with the names and remarks that the file has for it.

use super::history::{History, Operation};
use super::linearizability::Failure;
use crate::i18n::Said;

/// A history, and what its file says besides.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Account {
    /// The operations.
    pub history: History,
    /// The clients' names: client 1 of the history has the first. Client 0 has none.
    pub clients: Vec<String>,
    /// For each operation its place in the file, from 0: of its event, its line, or its member of the array.
    pub places: Vec<usize>,
    /// What the file says about stretches of time.
    pub annotations: Vec<Annotation>,
    /// What was left out or changed in reading, and why.
    pub remarks: Vec<Said>,
}

/// A remark about a stretch of time: a partition, a crash, a phase of a test.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Annotation {
    /// When it begins and ends, in microseconds; of a moment both are the same.
    pub from_us: u64,
    /// See `from_us`.
    pub to_us: u64,
    /// What it says.
    pub text: String,
}

impl Account {
    /// A history in our own format: clients have numbers, and the place is that in the array.
    #[must_use]
    pub fn of(history: History) -> Account {
        Account { places: (0..history.0.len()).collect(), history, ..Account::default() }
    }

    /// What a client is called. Client 0 is nobody in particular.
    #[must_use]
    pub fn client(&self, number: u32) -> Option<String> {
        let place = number.checked_sub(1)?;
        Some(self.clients.get(place as usize).cloned().unwrap_or_else(|| format!("C{number}")))
    }

    /// Why a history is not linearizable, in a sentence with the file's names.
    #[must_use]
    pub fn sentence(&self, failure: &Failure) -> String {
        let sentence = failure.sentence_with(&|operation| self.told(operation));
        let sentence = crate::spelling::printable(&sentence);
        // Clients' names begin with small letters, as a rule.
        let mut letters = sentence.chars();
        let first = letters.next().map(|first| first.to_ascii_uppercase());
        first.into_iter().chain(letters).collect()
    }

    /// An operation in words, its client by the name that the file has for it.
    #[must_use]
    pub fn told(&self, operation: &Operation) -> String {
        operation.told_of(self.client(operation.client).as_deref())
    }
}
