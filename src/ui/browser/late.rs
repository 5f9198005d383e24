//! The second half of a page that was cut in two (`docs/two-halves.md`), as far as the page has to know of it:
//! work that has time waits for it. A page that ships whole has everything from the beginning.

use super::later::wait;
use js_sys::{Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

/// How far the loader is; nothing where there is none.
fn state() -> Option<String> {
    let loader = Reflect::get(&js_sys::global(), &"wavetankLate".into()).ok()?;
    Reflect::get(&loader, &"state".into()).ok()?.as_string()
}

/// Resolves when everything is there. `static/late.js` keeps the promise; without it there is nothing to wait for.
pub async fn here() {
    let loader = Reflect::get(&js_sys::global(), &"wavetankLate".into()).unwrap_or(JsValue::UNDEFINED);
    let arrived = Reflect::get(&loader, &"arrived".into()).ok().and_then(|it| it.dyn_into::<Promise>().ok());
    if let Some(arrived) = arrived {
        let _ = JsFuture::from(arrived).await;
    }
}

/// Whether everything is there: what is drawn only then takes no code of the first half.
#[hook]
pub fn use_late() -> bool {
    let all = use_state_eq(|| state().is_none_or(|state| state == "here"));
    let arrived = all.setter();
    use_effect_with((), move |()| {
        spawn_local(async move {
            here().await;
            // Each part is drawn in a task of its own, so that they don't add up to one long one.
            wait(0).await;
            arrived.set(true);
        });
    });
    *all
}

/// What a [`Late`] holds.
#[derive(Clone, PartialEq, Properties)]
pub struct LateProps {
    /// What is drawn once everything is there.
    pub children: Html,
    /// What is drawn until then.
    #[prop_or_default]
    pub meanwhile: Html,
}

/// Draws what it holds once everything is there.
#[component]
pub fn Late(props: &LateProps) -> Html {
    if use_late() { props.children.clone() } else { props.meanwhile.clone() }
}

/// A file beside the page did not come: the loader looks whether the page was published anew, and says so.
pub fn missing() {
    if let (Some(window), Ok(event)) = (web_sys::window(), web_sys::Event::new("wavetank-missing")) {
        // Nobody listens where nothing can be said.
        let _ = window.dispatch_event(&event);
    }
}
