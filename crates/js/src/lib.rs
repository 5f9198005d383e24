//! The library for JavaScript programs, without a page: the class `Core` (feature `npm`) that the npm package
//! `wavetank` is made of, and below it what the page's own `window.wavetank` needs as well.
//!
//! **Whoever calls it gets plain data, or an error with a message and a code.** What is asked for comes as
//! JSON ([`args`]), whose short forms are nothing but another way to write what recordings say.
//!
//! # Example
//!
//! ```
//! use wavetank_sim::sim::{Action, Options};
//!
//! let action = wavetank_js::args::action(r#"{ "crash": "S2" }"#, &Options::default());
//! assert!(matches!(action, Ok(Action::Crash { server }) if server.to_string() == "S2"));
//! ```

pub mod args;
#[cfg(feature = "js")]
pub mod bridge;
#[cfg(feature = "npm")]
pub mod class;
#[cfg(feature = "npm")]
mod failure;
#[cfg(feature = "npm")]
mod lessons;
pub mod reach;

// Its name in version 0.1.
#[doc(hidden)]
pub use args as asked;

use wavetank_base::{i18n, json, spelling};
use wavetank_explore as explore;
use wavetank_raft as raft;
use wavetank_sim::{sim, timeline};
#[cfg(feature = "npm")]
use {wavetank_explain::explain, wavetank_sim::check};
