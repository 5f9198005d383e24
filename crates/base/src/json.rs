//! JSON helpers on top of `serde_json`.
//!
//! Conversions go through text instead of `to_value` and `from_value`, since each further serializer or
//! deserializer is compiled again for every type in a recording.

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Error, Value};

/// JavaScript's `Number.MAX_SAFE_INTEGER`.
pub const SAFE_MAX: u64 = (1 << 53) - 1;

/// Converts any serialisable type to a JSON value.
///
/// # Errors
/// When the type can't be represented as JSON.
pub fn value_of(thing: &impl Serialize) -> Result<Value, Error> {
    serde_json::from_str(&serde_json::to_string(thing)?)
}

/// Deserialises a JSON value.
///
/// # Errors
/// When the value does not match `T`. The error's position refers to a temporary text, so don't show it.
pub fn read<T: DeserializeOwned>(value: &Value) -> Result<T, Error> {
    serde_json::from_str(&serde_json::to_string(value)?)
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const TEXTS: &[&str] = &["", "a", "\"", "\\", "\\\"", "{[,:]}", "12345678901234567890", "é\n"];

    fn values() -> impl Strategy<Value = Value> {
        let leaf = prop_oneof![
            Just(Value::Null),
            any::<bool>().prop_map(Value::from),
            any::<u64>().prop_map(Value::from),
            any::<i32>().prop_map(Value::from),
            (0..1_000_000_u32).prop_map(|n| Value::from(f64::from(n) / 64.0)),
            prop::sample::select(TEXTS).prop_map(Value::from),
        ];
        leaf.prop_recursive(4, 32, 5, |inner| {
            let fields = proptest::collection::vec((prop::sample::select(TEXTS), inner.clone()), 0..5);
            prop_oneof![
                proptest::collection::vec(inner, 0..5).prop_map(Value::from),
                fields.prop_map(|fields| {
                    Value::Object(fields.into_iter().map(|(name, value)| (name.to_owned(), value)).collect())
                }),
            ]
        })
    }

    proptest! {
        #[test]
        fn a_value_is_read_as_it_was_written(value in values()) {
            prop_assert_eq!(&value_of(&value).unwrap(), &value);
            prop_assert_eq!(&read::<Value>(&value).unwrap(), &value);
        }
    }
}
