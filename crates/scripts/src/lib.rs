//! Scripts, which are files of commands: how they play, the report on one, and their editing in *What if…*.

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod run_report;
pub mod scenario;
pub mod what_if;
