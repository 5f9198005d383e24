//! Converts values, arguments and errors between Rust and JavaScript, for both `window.wavetank` and the npm
//! package.

use super::args;
use super::unknown_keys::describe_unknown_key;
use js_sys::{BigInt, Error, JSON, Reflect};
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wavetank_base::i18n::say;
use wavetank_base::json;
use wavetank_sim::{Action, Event, SimOptions};
use wavetank_timeline::{Recording, RecordingError, Run, SeekTarget, Timeline};

/// The error codes:
///
/// - `BAD_ARGUMENT`: an argument is malformed.
/// - `REFUSED`: the action would have no effect, or the run can't continue.
/// - `BAD_RECORDING`: the recording can't be replayed.
/// - `TOO_LONG`: the run is too long for a link.
/// - `NO_VALUE`: the result can't be represented in JavaScript.
pub const CODES: [&str; 5] = ["BAD_ARGUMENT", "REFUSED", "BAD_RECORDING", "TOO_LONG", "NO_VALUE"];

/// The most events that one call returns.
pub const EVENTS_MAX: usize = 1000;

/// The result of an API call: a value, or an error with a `code`.
pub type JsResult = Result<JsValue, JsValue>;

/// Creates a JavaScript `WavetankError` with a `code` and a `message`.
#[must_use]
pub fn error(code: &str, message: &str) -> JsValue {
    let error = Error::new(message);
    error.set_name("WavetankError");
    // The error is still useful if setting its code fails.
    let _ = Reflect::set(&error, &"code".into(), &code.into());
    error.into()
}

/// Converts a value to plain JavaScript data. `None` becomes `null`.
///
/// # Errors
/// `NO_VALUE`, when JavaScript has no such value.
pub fn plain(value: &impl Serialize) -> JsResult {
    let no_value = |why: String| error("NO_VALUE", &why);
    let value = json::value_of(value).map_err(|why| no_value(why.to_string()))?;
    value.serialize(&Serializer::json_compatible()).map_err(|why| no_value(why.to_string()))
}

/// Validates a numeric argument. `name` is used in the error message.
///
/// # Errors
/// `BAD_ARGUMENT`, unless the value is a number from `least` to `most`.
pub fn number(value: &JsValue, name: &str, least: f64, most: f64) -> Result<f64, JsValue> {
    value.as_f64().filter(|number| (least..=most).contains(number)).ok_or_else(|| {
        let least = least.to_string();
        let most = most.to_string();
        error("BAD_ARGUMENT", &say!("error-number", name, least, most).to_string())
    })
}

/// Serialises a JavaScript value to JSON text, with bigints as strings. All arguments take this path, so that
/// the page needs only one deserialiser.
#[must_use]
pub fn json(value: &JsValue) -> String {
    let digits = |_: JsValue, value: JsValue| match value.dyn_ref::<BigInt>() {
        Some(number) => number.to_string(10).map_or(JsValue::NULL, JsValue::from),
        None => value,
    };
    let digits: Closure<dyn Fn(JsValue, JsValue) -> JsValue> = Closure::new(digits);
    let text = JSON::stringify_with_replacer(value, digits.as_ref());
    text.ok().and_then(|text| JsValue::from(text).as_string()).unwrap_or_default()
}

/// Like [`json()`], for an argument that may hold options. Fails if a key would be ignored.
pub(crate) fn checked_json(value: &JsValue) -> Result<String, JsValue> {
    let text = json(value);
    describe_unknown_key(&text).map_or(Ok(text), |why| Err(error("BAD_ARGUMENT", &why)))
}

/// Returns the text of a run. An object may be a stored file that was parsed, so its ranges may have extra keys.
pub(crate) fn run_text(value: &JsValue) -> String {
    value.as_string().unwrap_or_else(|| json(value))
}

/// Parses an action, in any form that [`args::action`] accepts.
///
/// # Errors
/// `BAD_ARGUMENT`.
pub fn action(value: &JsValue, options: &SimOptions) -> Result<Action, JsValue> {
    args::action(&checked_json(value)?, options).map_err(|why| error("BAD_ARGUMENT", &why))
}

/// Parses a recording, given as an object or as JSON text.
///
/// # Errors
/// `BAD_RECORDING`.
pub fn recording(value: &JsValue) -> Result<Recording, JsValue> {
    Recording::from_json(&run_text(value)).map_err(bad_recording)
}

/// Parses a seek target, in any form that [`args::target`] accepts.
///
/// # Errors
/// `BAD_ARGUMENT`; `REFUSED`, when the target is beyond the run's end.
pub fn target(value: &JsValue, timeline: &Timeline) -> Result<SeekTarget, JsValue> {
    let to = args::target(&json(value)).map_err(|why| error("BAD_ARGUMENT", &why))?;
    args::check_reached(to, timeline).map(|()| to).map_err(|why| error("REFUSED", &why))
}

/// Converts a recording's error to a JavaScript error.
#[must_use]
pub fn bad_recording(why: RecordingError) -> JsValue {
    error("BAD_RECORDING", &why.to_string())
}

/// Returns at most `most` of the events that the run still holds, starting at the ID `from`.
///
/// # Errors
/// `BAD_ARGUMENT`, when `from` is not a valid event ID.
pub fn events(run: &Run, from: &JsValue, most: usize) -> JsResult {
    let from = if from.is_undefined() { 0.0 } else { number(from, "from", 0.0, 9e15)? };
    let kept = run.events().iter().filter(|event| event.id.0 as f64 >= from).take(most);
    plain(&kept.map(AsRef::as_ref).collect::<Vec<&Event>>())
}
