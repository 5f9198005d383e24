//! Fetches the site's static files on demand.

use super::{dom, files};
use crate::i18n::say;
use js_sys::{Function, Promise};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Request, Response};

/// Fetches a text file, by its path relative to the page. An error is a message for the user.
pub async fn text(path: &str) -> Result<String, String> {
    fetch_text(path).await.map_err(|why| {
        report_missing();
        let why =
            why.as_string().or_else(|| why.dyn_into::<js_sys::Error>().ok().map(|e| e.message().into()));
        say!("page-not-fetched", file = path, why = why.unwrap_or_default()).into()
    })
}

/// Tells `static/loader.js` that a file did not arrive. It checks whether a new version has replaced this one.
pub fn report_missing() {
    if let Ok(event) = web_sys::Event::new("wavetank-missing") {
        let _ = gloo_utils::window().dispatch_event(&event);
    }
}

/// Whether a path from an address would lead to another site.
#[must_use]
pub fn leaves_site(path: &str) -> bool {
    // Browsers drop tabs and line breaks from a URL, which could join two slashes.
    path.contains([':', '\\']) || path.starts_with("//") || path.contains(char::is_control)
}

/// Escapes the characters of a file path that have a meaning in a URL. The browser encodes the rest.
#[must_use]
pub fn escape_path(path: &str) -> String {
    path.replace('%', "%25").replace('#', "%23").replace('?', "%3F")
}

async fn fetch_text(path: &str) -> Result<String, JsValue> {
    let window = web_sys::window().ok_or(JsValue::NULL)?;
    let request = Request::new_with_str(path)?;
    // The offline copy may hold a newer build too (static/offline/worker.js).
    if let Some(build) = dom::read_meta("page-build") {
        request.headers().set("wavetank-build", &build)?;
    }

    let response: Response = JsFuture::from(window.fetch_with_request(&request)).await?.dyn_into()?;
    if !response.ok() {
        return Err(say!("page-status-code", code = response.status().to_string()).to_string().into());
    }
    let text = JsFuture::from(read_text(path, &response)?).await?;
    Ok(text.as_string().unwrap_or_default())
}

/// A release packs its catalogues, and `static/loader.js` supplies the decoder.
fn read_text(path: &str, response: &Response) -> Result<Promise, JsValue> {
    if !path.ends_with(".xz") {
        return response.text();
    }
    let read: Function = files::get_property(&js_sys::global(), "wavetankReadText").dyn_into()?;
    read.call2(&JsValue::NULL, &path.into(), response)?.dyn_into()
}
