//! A small picture of each example: who led when, drawn from such a run.

use super::{library, source};
use crate::ui::picture::tape::thumbnail;
use js_sys::Promise;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

/// The width of a picture and the height of a lane, in pixels.
const WIDTH: f64 = 300.0;
const LANE: f64 = 4.0;

thread_local! {
    /// Each is drawn once.
    static DRAWN: RefCell<BTreeMap<&'static str, Html>> = const { RefCell::new(BTreeMap::new()) };
}

/// The picture of an example, once it is drawn.
pub fn picture(name: &str) -> Html {
    DRAWN.with_borrow(|drawn| drawn.get(name).cloned()).unwrap_or_default()
}

/// Draws the pictures one after the other, and renders the component anew after each.
#[hook]
pub fn use_pictures() {
    let drawn = use_force_update();
    use_effect_with((), move |()| {
        let wanted = Rc::new(Cell::new(true));
        let still = Rc::clone(&wanted);
        spawn_local(async move {
            for (name, opens) in library::all() {
                if !still.get() {
                    return;
                }
                if DRAWN.with_borrow(|drawn| drawn.contains_key(name)) {
                    continue;
                }
                // Without its recording an example has no picture; opening it says why.
                if let Some(picture) = source::picture(name, opens, WIDTH).await {
                    // The example's name and sentence stand above it.
                    let html = thumbnail(&picture, WIDTH, LANE, String::new());
                    DRAWN.with_borrow_mut(|drawn| drawn.insert(name, html));
                    drawn.force_update();
                }
                next_frame().await;
            }
        });
        move || wanted.set(false)
    });
}

/// Lets the page draw in between.
async fn next_frame() {
    let frame = Promise::new(&mut |done, _| {
        if let Some(window) = web_sys::window() {
            // A page that is hidden goes on once it is seen.
            let _ = window.request_animation_frame(&done);
        }
    });
    // Nothing can fail: the promise is only kept.
    let _ = JsFuture::from(frame).await;
}
