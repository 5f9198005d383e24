//! Builds the message that explains why a history is not linearizable.

use super::sequential_model::{self, RegisterValue, apply_operation, only_reads, overwrites};
use crate::history::{HistoryOperation, OperationResult};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_base::spelling::shortened_to;
use wavetank_sim::kv::{KvOutput, Op};

/// The maximum length of a key or a value in a message, in characters.
const QUOTE_MAX: usize = 120;

/// Why an operation can't be linearized. `value` is the key's value before it or, if `impossible`, a value
/// that it read and no writes produce.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct NonLinearizableReason {
    value: LocalizedText,
    impossible: bool,
}

/// Explains why the first operation of `nowhere` can't follow `order`. Also returns the operations to cite:
/// the last write, if any, and that operation.
pub(super) fn non_linearizable_reason(
    order: &[&HistoryOperation],
    nowhere: &[&HistoryOperation],
    impossible: bool,
) -> (NonLinearizableReason, Vec<HistoryOperation>) {
    let shorten = |text: String| shortened_to(QUOTE_MAX, text).into();
    let stuck = nowhere.first().copied();
    let (wrote, value) = if impossible {
        let seen = match stuck.and_then(|stuck| stuck.done.as_ref()).map(|done| &done.answer) {
            Some(OperationResult::Output(KvOutput::Value(seen) | KvOutput::Cas { was: seen, .. })) => {
                seen.clone()
            }
            _ => None,
        };
        (None, seen.map(shorten))
    } else {
        let (wrote, state) = replay_order(order);
        (wrote, state.map(|text| shorten(text.to_string())))
    };

    let operations = wrote.into_iter().chain(stuck).cloned().collect();
    (NonLinearizableReason { value: sequential_model::describe_value(&value), impossible }, operations)
}

/// Formats the reason as a sentence, using `describe` to describe each operation.
pub(super) fn format_reason(
    key: &str,
    operations: &[HistoryOperation],
    reason: &NonLinearizableReason,
    describe: &dyn Fn(&HistoryOperation) -> String,
) -> String {
    let key = shortened_to(QUOTE_MAX, key.into());
    let value = reason.value.clone();
    let (before, stuck) = match operations {
        [] => return String::new(),
        [stuck] => (None, stuck),
        [wrote, stuck, ..] => (Some(describe(wrote)), stuck),
    };

    let operation = describe(stuck);
    let sentence = match before {
        _ if reason.impossible => say!("property-value-impossible", operation, key, value),
        Some(before) => say!("property-no-place-after", operation, key, before, value),
        None => say!("property-no-place", operation, key, value),
    };
    sentence.into()
}

/// Replays `order`. Returns its last write and the final value.
fn replay_order<'a>(order: &[&'a HistoryOperation]) -> (Option<&'a HistoryOperation>, RegisterValue) {
    let mut wrote = None;
    let mut text: Option<String> = None;
    for operation in order {
        match &operation.op {
            op if only_reads(op) => {}
            // Append in place, to avoid copying the value for each append.
            Op::Append { value, .. } => {
                text.get_or_insert_default().push_str(value);
                wrote = Some(*operation);
            }
            op => {
                let before: RegisterValue = text.as_deref().map(Into::into);
                let (after, _) = apply_operation(op, &before);
                if after != before || overwrites(op) {
                    wrote = Some(*operation);
                    text = after.map(|after| after.to_string());
                }
            }
        }
    }
    (wrote, text.map(Into::into))
}
