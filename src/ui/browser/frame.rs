//! A `requestAnimationFrame` loop that sleeps while nothing moves.

use gloo_utils::window;
use std::cell::Cell;
use std::rc::{Rc, Weak};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;

type OnFrame = Closure<dyn Fn(f64)>;

struct Inner {
    /// The id of the pending frame request.
    asked: Cell<Option<i32>>,
    /// The time of the previous frame, in real milliseconds. `None` after the loop has slept.
    last_ms: Cell<Option<f64>>,
    closure: OnFrame,
}

/// Calls a function once per animation frame, until it asks to sleep or the loop is dropped.
pub struct FrameLoop(Rc<Inner>);

impl FrameLoop {
    /// Creates a sleeping loop. `frame` gets the real milliseconds since the previous frame, and returns
    /// whether it wants another.
    pub fn new(frame: impl Fn(f64) -> bool + 'static) -> FrameLoop {
        FrameLoop(Rc::new_cyclic(|weak: &Weak<Inner>| {
            let weak = weak.clone();
            let closure = OnFrame::new(move |now_ms: f64| {
                let Some(inner) = weak.upgrade() else { return };
                inner.asked.set(None);
                let passed_ms = inner.last_ms.get().map_or(16.0, |last_ms| now_ms - last_ms);
                inner.last_ms.set(Some(now_ms));
                if frame(passed_ms) {
                    inner.ask();
                } else if inner.asked.get().is_none() {
                    inner.last_ms.set(None);
                }
            });
            Inner { asked: Cell::new(None), last_ms: Cell::new(None), closure }
        }))
    }

    /// Requests a frame, unless one is pending.
    pub fn wake(&self) {
        self.0.ask();
    }
}

impl Inner {
    fn ask(&self) {
        if self.asked.get().is_none() {
            self.asked.set(window().request_animation_frame(self.closure.as_ref().unchecked_ref()).ok());
        }
    }
}

impl Drop for FrameLoop {
    fn drop(&mut self) {
        if let Some(asked) = self.0.asked.get() {
            // Nothing can be done about a failure here.
            let _ = window().cancel_animation_frame(asked);
        }
    }
}
