//! Exports a client history as JSON for the linearizability checker Porcupine
//! (github.com/anishathalye/porcupine). It is a Go `[]Operation` for the key-value model of Porcupine's tests
//! and MIT's course: `Op` 0 gets, 1 puts, 2 appends.
//!
//! - The model treats a missing key as the empty string, so a delete puts that.
//! - It has no compare-and-set and no increment. Keys with those are left out.
//! - Porcupine rejects a call without a return. So an unanswered write returns after everything else, and is
//!   marked in its metadata. Unanswered reads are left out.

use super::calls_and_returns::supported_operations;
use crate::import::history::UNANSWERED;
use serde::Serialize;
use std::io::{self, Write};
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_check::history::{ClientHistory, OperationResult};
use wavetank_sim::kv::{KvOutput, Op};

#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct PorcupineOperationJson<'a> {
    client_id: u32,
    input: PorcupineInputJson<'a>,
    call: u64,
    output: PorcupineOutputJson<'a>,
    r#return: u64,
    metadata: Option<&'static str>,
}

#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct PorcupineInputJson<'a> {
    op: u8,
    key: &'a str,
    value: &'a str,
}

#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct PorcupineOutputJson<'a> {
    value: &'a str,
}

/// Writes `history` for Porcupine. Returns a warning if keys were left out.
///
/// # Errors
/// When writing to `out` fails.
pub fn write(history: &ClientHistory, mut out: impl Write) -> io::Result<Option<LocalizedText>> {
    let (operations, left_out) =
        supported_operations(history, |op| !matches!(op, Op::Cas { .. } | Op::Increment { .. }));
    let ends = operations
        .iter()
        .map(|operation| operation.done.as_ref().map_or(operation.call_us, |done| done.at_us));
    let end_us = ends.max().map_or(0, |last| last + 1);

    let mut begun = false;
    for operation in operations {
        let (op, value) = match &operation.op {
            Op::Get { .. } if operation.done.is_none() => continue,
            Op::Get { .. } => (0, ""),
            Op::Put { value, .. } | Op::Set { value } => (1, value.as_str()),
            Op::Append { value, .. } => (2, value.as_str()),
            _ => (1, ""),
        };
        let returned = match operation.done.as_ref().map(|done| &done.answer) {
            Some(OperationResult::Output(KvOutput::Value(Some(value)))) => value.as_str(),
            _ => "",
        };

        // Porcupine's users mostly count nanoseconds. It treats touching intervals as concurrent, so each
        // call is moved one nanosecond past a return at the same time.
        let ns = |us: u64| us.saturating_mul(1000);
        let written = PorcupineOperationJson {
            client_id: operation.client,
            input: PorcupineInputJson { op, key: operation.op.key().unwrap_or_default(), value },
            call: ns(operation.call_us) + 1,
            output: PorcupineOutputJson { value: returned },
            r#return: ns(operation.done.as_ref().map_or(end_us, |done| done.at_us))
                .max(ns(operation.call_us) + 1),
            metadata: operation.done.is_none().then_some(UNANSWERED),
        };

        out.write_all(if begun { b",\n " } else { b"[" })?;
        begun = true;
        out.write_all(&serde_json::to_vec(&written)?)?;
    }

    out.write_all(if begun { b"]\n" } else { b"[]\n" })?;
    Ok((!left_out.is_empty()).then(|| say!("format-keys-left-out", keys = all(left_out))))
}
