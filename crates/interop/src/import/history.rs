//! Imports client histories from other tools, for the linearizability checker.
//!
//! The format is recognised by its content. [`read`] knows
//!
//! - Jepsen's `history.edn`, its `jepsen.log`, and the same operations as JSON (`jepsen.rs`);
//! - the page that Porcupine draws, as MIT's 6.5840 tester writes it, and Porcupine's operations as JSON (`porcupine.rs`);
//! - our own format, also one operation a line, and with numbers and names in the place of texts (`native_json.rs`).
//!
//! Only registers and key-value stores are supported. Operations on queues, sets, locks or transactions are
//! refused, because skipping them could make an incorrect history pass.

mod edn;
mod jepsen;
mod jepsen_faults;
mod jepsen_values;
mod monotonic_clock;
mod native_json;
pub(super) mod porcupine;
mod time_conversion;
mod unknown_fields;

pub use porcupine::UNANSWERED;
#[doc(inline)]
pub use wavetank_check::imported_history_data::{ImportedHistory, TimeIntervalNote};

use std::borrow::Cow;
use std::collections::BTreeSet;
use wavetank_base::i18n::say;
use wavetank_check::history::{HistoryOperation, OperationReturn};
use wavetank_file_type::{DetectedFileType, recognise};
use wavetank_sim::kv::{KvOutput, Op};

/// The key for operations that name none.
const REGISTER: &str = "x";

/// Whether a text looks like a history in a supported format.
#[must_use]
pub fn is_history(text: &str) -> bool {
    match recognise(&without_remarks(text)) {
        DetectedFileType::Jepsen | DetectedFileType::Porcupine | DetectedFileType::History => true,
        // `jepsen.log` may begin with a long description of the test, so search the whole text.
        DetectedFileType::Text => jepsen::is_log(text),
        _ => false,
    }
}

/// Reads a history in any supported format. Every key is initially empty.
///
/// # Errors
/// When the text is malformed, is not a history, or has no operations. The message gives the position or the
/// file's actual type.
pub fn read(text: &str) -> Result<ImportedHistory, String> {
    read_from(text, None)
}

/// Like [`read`], but every key initially holds `initial`, given in the file's notation for values.
///
/// This appends one write per key to [`ImportedHistory::history`]. These writes have no [`ImportedHistory::places`].
///
/// # Errors
/// See [`read`].
pub fn read_from(text: &str, initial: Option<&str>) -> Result<ImportedHistory, String> {
    let text = &without_remarks(text.trim_start_matches('\u{feff}'));
    let started = |mut history: ImportedHistory| {
        add_initial_writes(&mut history, initial);
        history
    };
    let mut history = match recognise(text) {
        DetectedFileType::Jepsen => jepsen::read(text, initial),
        DetectedFileType::Porcupine => porcupine::read(text).map(started),
        DetectedFileType::History | DetectedFileType::Json => native_json::read(text).map(started),
        DetectedFileType::Text if jepsen::is_log(text) => jepsen::read(text, initial),
        kind => {
            Err(say!("history-is-none", kind = kind.to_string(), instead = kind.instead_of_a_history())
                .into())
        }
    }?;

    if history.places.is_empty() {
        return Err(say!("history-no-operations").into());
    }
    history.remarks.extend(initial.map(|value| say!("history-initial", value)));
    Ok(history)
}

/// Blanks the lines around a history that was pasted from an issue or a terminal: leading prose, comments and
/// code fences.
fn without_remarks(text: &str) -> Cow<'_, str> {
    let is_remark = |line: &str| ["```", "//", "# "].iter().any(|mark| line.starts_with(mark));
    let is_data = |line: &str| line.trim_start().starts_with(['{', '[', '(', ';']) || line.contains("{:");
    let first_event = text.lines().find(|line| line.contains(":invoke"));
    let has_preface =
        first_event.is_some_and(|line| line.trim_start().trim_start_matches(['[', '(']).starts_with("{:"));
    let preface = text.lines().take_while(|line| has_preface && !is_data(line)).count();
    if preface == 0 && !is_remark(text) {
        return text.into();
    }

    let kept = |(number, line)| if number < preface || is_remark(line) { "\n" } else { line };
    text.split_inclusive('\n').enumerate().map(kept).collect::<String>().into()
}

/// Adds a write of the initial value to every key, which returns before anything else does.
fn add_initial_writes(history: &mut ImportedHistory, initial: Option<&str>) {
    let Some(value) = initial else { return };
    let operations = &mut history.history.0;
    if operations.iter().any(|operation| operation.done.as_ref().is_some_and(|done| done.at_us == 0)) {
        for operation in operations.iter_mut() {
            operation.call_us = operation.call_us.saturating_add(1);
            operation.done.iter_mut().for_each(|done| done.at_us = done.at_us.saturating_add(1));
        }
    }

    let keys: BTreeSet<String> = wavetank_base::collections::collect_by_insertion(
        operations.iter().filter_map(|operation| operation.op.key()).map(String::from),
    );
    operations.extend(keys.into_iter().map(|key| {
        let done = Some(OperationReturn { at_us: 0, answer: KvOutput::Done.into() });
        HistoryOperation { client: 0, op: Op::Put { key, value: value.into() }, call_us: 0, done }
    }));
}

/// Gives clients numbers, in the order in which they appear.
#[derive(Debug, Default)]
struct ClientNumbering {
    names: Vec<String>,
    numbers: std::collections::HashMap<String, u32>,
}

impl ClientNumbering {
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
