//! The sequential specification of one key. It is independent of the store's code, so that the check can
//! catch the store's bugs.

use std::sync::Arc;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_sim::kv::{KvOutput, Op};

/// A key's value, or `None` if the key is absent.
pub(super) type RegisterValue = Option<Arc<str>>;

/// Applies `op` to `state`. Returns the new state and the output.
pub(super) fn apply_operation(op: &Op, state: &RegisterValue) -> (RegisterValue, KvOutput) {
    let text = || state.as_deref().map(str::to_string);
    match op {
        Op::Get { .. } => (state.clone(), KvOutput::Value(text())),
        Op::Put { value, .. } | Op::Set { value } => (Some(value.as_str().into()), KvOutput::Done),
        Op::Delete { .. } => (None, KvOutput::Done),
        Op::Append { value, .. } => {
            let longer = state.as_deref().unwrap_or_default().to_string() + value;
            (Some(longer.into()), KvOutput::Done)
        }
        Op::Cas { expect, value, .. } => {
            let swapped = expect.as_deref() == state.as_deref();
            let after = if swapped { Some(value.as_str().into()) } else { state.clone() };
            (after, KvOutput::Cas { swapped, was: text() })
        }
        Op::Increment { .. } => {
            let number = state.as_deref().and_then(|value| value.parse::<i64>().ok()).unwrap_or(0);
            let next = number.wrapping_add(1).to_string();
            (Some(next.as_str().into()), KvOutput::Value(Some(next)))
        }
        // These operations touch no key.
        Op::Submit { .. } | Op::Register { .. } => (state.clone(), KvOutput::Done),
    }
}

/// Whether the operation's result and output are independent of the previous value.
pub(super) fn overwrites(op: &Op) -> bool {
    matches!(op, Op::Put { .. } | Op::Set { .. } | Op::Delete { .. })
}

/// Whether the operation never changes the value.
pub(super) fn only_reads(op: &Op) -> bool {
    matches!(op, Op::Get { .. })
}

/// Describes a key's value for a message.
pub(super) fn describe_value(state: &RegisterValue) -> LocalizedText {
    match state {
        Some(value) => say!("property-value", value = &**value),
        None => say!("property-nothing"),
    }
}
