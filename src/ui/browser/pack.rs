//! A run packed as a link, by the browser's own compressor: ours would make the page 10 kB longer, and only
//! what reads links has to be ours.

use super::files;
use crate::i18n::say;
use crate::timeline::Document;
use crate::timeline::link::{link_of, link_of_code, link_of_lesson};
use js_sys::{Array, Function, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{ReadableWritablePair, Response};

/// The link of the branch that is shown, from the `w` on.
///
/// # Errors
/// A sentence: it is too long, or the browser can't pack.
pub async fn link(document: &Document) -> Result<String, String> {
    let json = document.link_json().map_err(|why| why.to_string())?;
    let packed = packed(&json).await.map_err(|_| String::from(say!("run-cannot-pack")))?;
    link_of(&packed).map_err(|why| why.to_string())
}

/// The link of a lesson, from the `l` on.
///
/// # Errors
/// A sentence: it is too long, or the browser can't pack.
pub async fn lesson(text: &str) -> Result<String, String> {
    let packed = packed(text).await.map_err(|_| String::from(say!("run-cannot-pack")))?;
    link_of_lesson(&packed).map_err(|_| say!("own-link-too-long").into())
}

/// The link of a learner's code, from the `c` on.
///
/// # Errors
/// A sentence: it is too long, or the browser can't pack.
pub async fn code(text: &str) -> Result<String, String> {
    let packed = packed(text).await.map_err(|_| String::from(say!("run-cannot-pack")))?;
    link_of_code(&packed).map_err(|_| say!("write-link-too-long").into())
}

/// A zlib stream: that is what `deflate` is here.
async fn packed(text: &str) -> Result<Vec<u8>, JsValue> {
    // web-sys does not count it among what is settled, though all browsers have it since 2023.
    let class: Function = Reflect::get(&js_sys::global(), &"CompressionStream".into())?.dyn_into()?;
    let packer: ReadableWritablePair =
        Reflect::construct(&class, &Array::of1(&"deflate".into()))?.unchecked_into();
    let text = files::blob(&Array::of1(&text.into()), "text/plain")?;
    let stream = text.stream().pipe_through(&packer);
    let response = Response::new_with_opt_readable_stream(Some(&stream))?;
    let bytes = JsFuture::from(response.array_buffer()?).await?;
    Ok(Uint8Array::new(&bytes).to_vec())
}
