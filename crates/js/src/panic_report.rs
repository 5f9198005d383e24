//! Turns a panic into a JavaScript error, with the recording that reproduces it.
//!
//! A panic leaves the run in an inconsistent state. So each action is added to a separate recording before it
//! is performed.

use super::bridge::{error, plain};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};
use wavetank_base::i18n::say;
use wavetank_sim::Action;
use wavetank_timeline::{Recording, RunTimestamp, TimedAction};

thread_local! {
    /// The recording of the run that was changed last.
    static CURRENT_RECORDING: RefCell<Option<PanicRecording>> = const { RefCell::new(None) };
}

/// A copy of a run's recording that stays readable after a panic.
#[derive(Clone)]
pub(super) struct PanicRecording(Rc<RefCell<Recording>>);

impl PanicRecording {
    pub(super) fn begin(recording: Recording) -> PanicRecording {
        PanicRecording(Rc::new(RefCell::new(recording)))
    }

    /// Records an action that is about to be performed.
    pub(super) fn record_action(&self, when: RunTimestamp, action: Action) {
        self.0.borrow_mut().actions.push(TimedAction { when, action });
        self.extend_to(when);
    }

    /// Extends the recording to at least `end`, and makes it the one that a panic reports.
    pub(super) fn extend_to(&self, end: RunTimestamp) {
        let mut recording = self.0.borrow_mut();
        recording.end = recording.end.max(end);
        CURRENT_RECORDING.set(Some(self.clone()));
    }
}

/// Returns the recording of the run that was changed last, including the call in progress; `undefined` if
/// there is none.
#[wasm_bindgen(js_name = underWay)]
#[must_use]
pub fn under_way() -> JsValue {
    let noted = CURRENT_RECORDING.with_borrow(Clone::clone);
    let recording = noted.and_then(|noted| plain(&*noted.0.try_borrow().ok()?).ok());
    recording.unwrap_or(JsValue::UNDEFINED)
}

/// Installs a panic hook that throws a JavaScript error with the code `PANIC`.
#[wasm_bindgen(start)]
pub fn watch_for_panics() {
    std::panic::set_hook(Box::new(|info| {
        let why = info.payload_as_str().unwrap_or("?");
        let place = info.location().map(ToString::to_string).unwrap_or_default();
        wasm_bindgen::throw_val(error("PANIC", &say!("error-panic", why, place).to_string()))
    }));
}
