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

pub use crate::check::imported_history::{Account, Annotation};
pub use porcupine::UNANSWERED;

use crate::file_type::{Kind, recognise};
use crate::i18n::say;

/// What a register is called that has no name.
const REGISTER: &str = "x";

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
