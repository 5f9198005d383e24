//! Draws each example's thumbnail, which shows its leaders over time.

use super::source;
use crate::learn::examples;
use crate::ui::picture::term_history::thumbnail;
use crate::ui::state::hooks::use_store;
use crate::ui::state::run_store::RunStore;
use crate::ui::state::store::StoreRef;
use gloo_timers::future::TimeoutFuture;
use std::cell::Cell;
use std::collections::BTreeMap;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The width of a picture and the height of a lane, in pixels.
const WIDTH: f64 = 300.0;
const LANE: f64 = 4.0;

/// The pictures that are drawn so far, by their examples' names.
#[derive(Default)]
pub struct ExampleThumbnails(pub BTreeMap<&'static str, Html>);

/// Draws the pictures one after the other, and renders the component anew after each.
#[hook]
pub fn use_thumbnails(run_store: &RunStore) -> StoreRef<ExampleThumbnails> {
    let drawn = run_store.panel_store::<ExampleThumbnails>();
    use_effect_with((), move |()| {
        let wanted = Rc::new(Cell::new(true));
        let still = Rc::clone(&wanted);
        spawn_local(async move {
            for (name, opens) in examples::all() {
                if !still.get() {
                    return;
                }
                if drawn.read().0.contains_key(name) {
                    continue;
                }
                // Skip an example whose recording can't be loaded. Opening it reports the error.
                if let Some(picture) = source::term_history_layout(name, opens, WIDTH).await {
                    // The thumbnail needs no label, since the example's title is above it.
                    let html = thumbnail(&picture, WIDTH, LANE, String::new());
                    drawn.update(|drawn| drawn.0.insert(name, html));
                }
                // Yield, so that the browser can paint between thumbnails.
                TimeoutFuture::new(0).await;
            }
        });
        move || wanted.set(false)
    });
    use_store(run_store.panel_store())
}
