//! Compresses a run, a lesson or code into a link.
//!
//! The browser's own `CompressionStream` does the work, as it does for `static/wavetank-run.js`.
//! Each function fails with a message for the user if the link is too long or the browser cannot compress.

use super::files;
use js_sys::{Array, Function, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use wavetank_base::i18n::say;
use wavetank_timeline::RunDocument;
use wavetank_timeline::link::{link_of, link_of_code, link_of_lesson};
use web_sys::{ReadableWritablePair, Response};

/// Returns the URL fragment (`w1.…`) of the document's open branch.
pub async fn run_link(document: &RunDocument) -> Result<String, String> {
    let json = document.link_json().map_err(|why| why.to_string())?;
    let packed = compress(&json).await.map_err(|_| String::from(say!("run-cannot-pack")))?;
    link_of(&packed).map_err(|why| why.to_string())
}

/// Returns the URL fragment (`l1.…`) of a lesson.
pub async fn lesson_link(text: &str) -> Result<String, String> {
    let packed = compress(text).await.map_err(|_| String::from(say!("run-cannot-pack")))?;
    link_of_lesson(&packed).map_err(|_| say!("own-link-too-long").into())
}

/// Returns the URL fragment (`c1.…`) of a learner's code.
pub async fn code_link(text: &str) -> Result<String, String> {
    let packed = compress(text).await.map_err(|_| String::from(say!("run-cannot-pack")))?;
    link_of_code(&packed).map_err(|_| say!("write-link-too-long").into())
}

/// Compresses text into a zlib stream, the format that browsers call `deflate`.
async fn compress(text: &str) -> Result<Vec<u8>, JsValue> {
    // web-sys marks `CompressionStream` as unstable, although all browsers have had it since 2023.
    let class: Function = Reflect::get(&js_sys::global(), &"CompressionStream".into())?.dyn_into()?;
    let packer: ReadableWritablePair =
        Reflect::construct(&class, &Array::of1(&"deflate".into()))?.unchecked_into();

    let text = files::blob_from_parts(&Array::of1(&text.into()), "text/plain")?;
    let stream = text.stream().pipe_through(&packer);
    let response = Response::new_with_opt_readable_stream(Some(&stream))?;
    let bytes = JsFuture::from(response.array_buffer()?).await?;
    Ok(Uint8Array::new(&bytes).to_vec())
}
