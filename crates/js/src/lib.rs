//! Wavetank's JavaScript bindings: the class `Core` of the npm package (feature `npm`), and the conversions
//! that it shares with the page's `window.wavetank`.
//!
//! **A call returns plain data, or throws an error with a message and a code.** Arguments arrive as JSON
//! ([`args`]), in the syntax of recordings or a shorthand for it.
//!
//! # Example
//!
//! ```
//! use wavetank_sim::{Action, SimOptions};
//!
//! let action = wavetank_js::args::action(r#"{ "crash": "S2" }"#, &SimOptions::default());
//! assert!(matches!(action, Ok(Action::Crash { server }) if server.to_string() == "S2"));
//! ```

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod args;
#[cfg(feature = "js")]
pub mod bridge;
#[cfg(feature = "npm")]
mod catalogue;
#[cfg(feature = "npm")]
pub mod class;
#[cfg(feature = "npm")]
mod lesson_par;
#[cfg(feature = "npm")]
mod lesson_validation;
#[cfg(feature = "npm")]
mod panic_report;
pub mod reach;
#[cfg(feature = "npm")]
mod script;
#[cfg(feature = "js")]
mod unknown_keys;
