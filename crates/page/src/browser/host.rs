//! What the page needs from its tab in order to open and render. Native tests get `simulated_host.rs` instead.

use super::downloads;
use js_sys::{Function, Promise, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use wavetank_base::i18n::say;
use web_sys::{Request, Response};

pub use wasm_bindgen_futures::spawn_local;
pub use web_sys::window;

pub fn href() -> String {
    gloo_utils::window().location().href().unwrap_or_default()
}

/// Changes the URL. One that can't be changed, for example in a sandboxed frame, stays as it is.
pub fn set_href(href: &str, is_new_entry: bool) {
    let Ok(history) = gloo_utils::window().history() else { return };
    let _ = if is_new_entry {
        history.push_state_with_url(&JsValue::NULL, "", Some(href))
    } else {
        history.replace_state_with_url(&JsValue::NULL, "", Some(href))
    };
}

pub fn matches_media(query: &str) -> bool {
    window().and_then(|window| window.match_media(query).ok()?).is_some_and(|list| list.matches())
}

/// Downloads text of the media type `kind` as a file called `name`.
pub fn download_text(text: &str, kind: &str, name: &str) -> Result<(), JsValue> {
    downloads::download_as(&text.into(), kind, name)
}

/// Fetches a file, or returns the browser's reason why it could not.
pub async fn fetch_bytes(path: &str) -> Result<Vec<u8>, String> {
    request(path).await.map_err(|why| {
        let message = |why: JsValue| why.dyn_into::<js_sys::Error>().ok().map(|error| error.message().into());
        why.as_string().or_else(|| message(why)).unwrap_or_default()
    })
}

async fn request(path: &str) -> Result<Vec<u8>, JsValue> {
    let window = window().ok_or(JsValue::NULL)?;
    let request = Request::new_with_str(path)?;
    // The offline copy may hold a newer build too (static/offline/worker.js).
    let meta = gloo_utils::document().query_selector("meta[name=page-build]")?;
    if let Some(build) = meta.and_then(|meta| meta.get_attribute("content")) {
        request.headers().set("wavetank-build", &build)?;
    }

    let response: Response = JsFuture::from(window.fetch_with_request(&request)).await?.dyn_into()?;
    if !response.ok() {
        return Err(say!("page-status-code", code = response.status().to_string()).to_string().into());
    }
    if !path.ends_with(".xz") {
        return Ok(Uint8Array::new(&JsFuture::from(response.array_buffer()?).await?).to_vec());
    }

    // A release packs its catalogues, and `static/loader.js` supplies the decoder.
    let read: Function = Reflect::get(&js_sys::global(), &"wavetankReadText".into())?.dyn_into()?;
    let text: Promise = read.call2(&JsValue::NULL, &path.into(), &response)?.dyn_into()?;
    Ok(JsFuture::from(text).await?.as_string().unwrap_or_default().into())
}
