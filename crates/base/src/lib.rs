//! Utilities for all of Wavetank's crates that know nothing of Raft: sorts for [`collections`], and translated
//! messages ([`i18n`]).
//!
//! ```
//! use wavetank_base::i18n::{self, LocalizedText};
//!
//! i18n::add("greeting = Hello, { $names }!");
//! let mut greeting = LocalizedText::new("greeting");
//! greeting.set("names", i18n::all(["S1", "S2", "S3"]));
//! assert_eq!(greeting.to_string(), "Hello, S1, S2 and S3!");
//! ```

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod collections;
pub mod i18n;
pub mod json;
pub mod spelling;
mod stored_as;
