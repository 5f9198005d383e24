//! The page's addresses: what their parameters mean, and the run that they describe.

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod page_address;
pub mod url_query;
