//! Exports a client history in EDN for Jepsen's tools (github.com/jepsen-io/history). Each operation becomes
//! an invocation and a completion. Keys are independent registers, so each value is written as `[key value]`.
//!
//! Registers support `read`, `write` and `cas`, and a delete writes nil. Keys with other operations are left
//! out and listed in a leading comment. A failed compare-and-set is `:fail`, which only means that it changed
//! nothing.

use super::calls_and_returns::{CallOrReturn, ordered_events, supported_operations};
use std::collections::HashMap;
use std::io::{self, Write};
use wavetank_base::i18n::{all, say};
use wavetank_check::history::{ClientHistory, OperationResult};
use wavetank_sim::kv::{KvOutput, Op};

/// Writes `history` in Jepsen's EDN format.
///
/// # Errors
/// When writing to `out` fails.
pub fn write(history: &ClientHistory, mut out: impl Write) -> io::Result<()> {
    let (operations, left_out) =
        supported_operations(history, |op| !matches!(op, Op::Append { .. } | Op::Increment { .. }));
    if !left_out.is_empty() {
        let line = String::from(say!("format-keys-left-out", keys = all(left_out)));
        writeln!(out, "; {}", line.replace(char::is_control, " "))?;
    }

    let clients = operations.iter().map(|operation| operation.client).max().unwrap_or(0);
    // Jepsen retires a process after an indeterminate operation, so its client continues under a new process
    // number.
    let mut processes = HashMap::new();
    let mut next = u64::from(clients) + 1;
    let mut process_of = vec![0; operations.len()];
    for (index, (at_us, moment, at)) in ordered_events(&operations).into_iter().enumerate() {
        let operation = operations[at];
        let answer = operation.done.as_ref().map(|done| &done.answer);
        let mut fresh = || {
            next += 1;
            next - 1
        };
        let kind = match moment {
            CallOrReturn::Call => {
                process_of[at] = match operation.client {
                    0 => fresh(),
                    client => *processes.entry(client).or_insert(u64::from(client)),
                };
                "invoke"
            }
            CallOrReturn::Return => match answer {
                None => {
                    if operation.client != 0 {
                        processes.insert(operation.client, fresh());
                    }
                    "info"
                }
                Some(
                    OperationResult::Mismatch | OperationResult::Output(KvOutput::Cas { swapped: false, .. }),
                ) => "fail",
                Some(_) => "ok",
            },
        };

        let returned = match answer {
            Some(OperationResult::Output(KvOutput::Value(value))) if kind == "ok" => value.as_deref(),
            _ => None,
        };
        let key = edn_string(Some(operation.op.key().unwrap_or_default()));
        let (f, value) = match &operation.op {
            Op::Put { value, .. } | Op::Set { value } => ("write", edn_string(Some(value))),
            Op::Delete { .. } => ("write", edn_string(None)),
            Op::Cas { expect, value, .. } => {
                ("cas", format!("[{} {}]", edn_string(expect.as_deref()), edn_string(Some(value))))
            }
            _ => ("read", edn_string(returned)),
        };

        let process = process_of[at];
        let time = u128::from(at_us) * 1000;
        writeln!(
            out,
            "{{:index {index}, :time {time}, :type :{kind}, :process {process}, :f :{f}, :value [{key} {value}]}}"
        )?;
    }
    Ok(())
}

/// Formats an EDN string literal, or `nil`.
fn edn_string(text: Option<&str>) -> String {
    let Some(text) = text else { return "nil".into() };
    let mut quoted = String::from("\"");
    for letter in text.chars() {
        match letter {
            '"' => quoted.push_str("\\\""),
            '\\' => quoted.push_str("\\\\"),
            '\n' => quoted.push_str("\\n"),
            '\r' => quoted.push_str("\\r"),
            '\t' => quoted.push_str("\\t"),
            letter if letter.is_control() => quoted.push_str(&format!("\\u{:04x}", u32::from(letter))),
            letter => quoted.push(letter),
        }
    }
    quoted.push('"');
    quoted
}
