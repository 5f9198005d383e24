//! Histories of clients' operations from other tools, as the judge of linearizability takes them.
//!
//! The format is recognised by its content. [`read`] knows
//!
//! - Jepsen's `history.edn`, its `jepsen.log`, and the same operations as JSON (`jepsen.rs`);
//! - the page that Porcupine draws, as MIT's 6.5840 tester writes it, and Porcupine's operations as JSON (`porcupine.rs`);
//! - our own format, also one operation a line, and with numbers and names in the place of texts (`plain.rs`).
//!
//! All of them are of registers and key-value stores. Operations on anything else (queues, sets, locks, transactions) are
//! refused: to leave them out could turn a wrong history into a right one.

mod clock;
mod edn;
mod jepsen;
mod plain;
pub(super) mod porcupine;

pub use porcupine::UNANSWERED;

use crate::check::history::{History, Operation};
use crate::check::linearizability::Failure;
use crate::recognise::{Kind, recognise};
use crate::words::{Said, say};

/// What a register is called that has no name.
const REGISTER: &str = "x";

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

/// Whether a text is a history in one of the formats above, as far as its beginning tells.
#[must_use]
pub fn is_history(text: &str) -> bool {
    match recognise(text) {
        Kind::Jepsen | Kind::Porcupine | Kind::History => true,
        // A log begins with what the test is made of, which can be long.
        Kind::Text => jepsen::is_log(text),
        _ => false,
    }
}

/// Reads a history in any of the formats above.
///
/// # Errors
/// A sentence that says what is wrong, and where; or what the text is, if it is no history at all.
pub fn read(text: &str) -> Result<Account, String> {
    let text = text.trim_start_matches('\u{feff}');
    match recognise(text) {
        Kind::Jepsen => jepsen::read(text),
        Kind::Porcupine => porcupine::read(text),
        Kind::History | Kind::Json => plain::read(text),
        Kind::Text if jepsen::is_log(text) => jepsen::read(text),
        kind => {
            Err(say!("history-is-none", kind = kind.to_string(), instead = kind.instead_of_a_history())
                .into())
        }
    }
}

/// Gives clients numbers, in the order in which they appear.
#[derive(Debug, Default)]
struct Clients {
    names: Vec<String>,
    numbers: std::collections::HashMap<String, u32>,
}

impl Clients {
    fn number(&mut self, name: String) -> u32 {
        if let Some(number) = self.numbers.get(&name) {
            return *number;
        }
        self.names.push(name.clone());
        let number = self.names.len() as u32;
        self.numbers.insert(name, number);
        number
    }
}
