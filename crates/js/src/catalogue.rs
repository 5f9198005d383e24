//! The package's module is compiled without messages, so its scripts supply them.

use wasm_bindgen::prelude::wasm_bindgen;

/// Adds the English messages of a Fluent file.
#[wasm_bindgen(js_name = addWords)]
pub fn add_words(file: &str) {
    wavetank_base::i18n::add(file);
}
