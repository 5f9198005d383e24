//! Turns a panic into a JavaScript error, with the recording that reproduces it.
//!
//! A panic leaves the run in an inconsistent state. So each action is added to a separate recording before it
//! is performed.

use super::bridge::{error, plain};
use crate::i18n::say;
use crate::sim::Action;
use crate::timeline::{Recording, Stamp, Stamped};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

thread_local! {
    /// The recording of the run that was changed last.
    static UNDER_WAY: RefCell<Option<Noted>> = const { RefCell::new(None) };
}

/// A copy of a run's recording that stays readable after a panic.
#[derive(Clone)]
pub(super) struct Noted(Rc<RefCell<Recording>>);

impl Noted {
    pub(super) fn begin(recording: Recording) -> Noted {
        Noted(Rc::new(RefCell::new(recording)))
    }

    /// Records an action that is about to be performed.
    pub(super) fn act(&self, when: Stamp, action: Action) {
        self.0.borrow_mut().actions.push(Stamped { when, action });
        self.pass(when);
    }

    /// Extends the recording to at least `end`, and makes it the one that a panic reports.
    pub(super) fn pass(&self, end: Stamp) {
        let mut recording = self.0.borrow_mut();
        recording.end = recording.end.max(end);
        UNDER_WAY.set(Some(self.clone()));
    }
}

/// Returns the recording of the run that was changed last, including the call in progress; `undefined` if
/// there is none.
#[wasm_bindgen(js_name = underWay)]
#[must_use]
pub fn under_way() -> JsValue {
    let noted = UNDER_WAY.with_borrow(Clone::clone);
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
