//! Closes menus and tooltips when the user turns to something else.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{AddEventListenerOptions, Event, KeyboardEvent, Node};
use yew::prelude::NodeRef;

/// Closes something by Escape and by a tap elsewhere, wherever the focus is, as long as it lives.
pub struct Closing(Closure<dyn Fn(Event)>);

const KINDS: [&str; 2] = ["keydown", "pointerdown"];

impl Closing {
    /// Calls `close` for whatever happens outside of `place`, and for Escape.
    pub fn listen(place: NodeRef, close: impl Fn() + 'static) -> Closing {
        let closure = Closure::<dyn Fn(Event)>::new(move |event: Event| {
            if let Some(key) = event.dyn_ref::<KeyboardEvent>() {
                if key.key() == "Escape" {
                    // It closes this and nothing else.
                    event.stop_immediate_propagation();
                    close();
                }
                return;
            }
            let target = event.target().and_then(|target| target.dyn_into::<Node>().ok());
            if !place.get().is_some_and(|place| place.contains(target.as_ref())) {
                close();
            }
        });
        if let Some(window) = web_sys::window() {
            let options = AddEventListenerOptions::new();
            options.set_capture(true);
            for kind in KINDS {
                let function = closure.as_ref().unchecked_ref();
                // Without it there are other ways to close it.
                let _ = window.add_event_listener_with_callback_and_add_event_listener_options(
                    kind, function, &options,
                );
            }
        }
        Closing(closure)
    }
}

impl Drop for Closing {
    fn drop(&mut self) {
        let Some(window) = web_sys::window() else { return };
        for kind in KINDS {
            let function = self.0.as_ref().unchecked_ref();
            let _ = window.remove_event_listener_with_callback_and_bool(kind, function, true);
        }
    }
}
