//! Presents runs to people: a sentence for each event ([`sentences`]), answers to [`why_questions`], and the
//! [`layout`] of diagrams. Nothing here changes a run.
//!
//! ```
//! use wavetank_explain::sentences::{EventDescriptionContext, sentence};
//! use wavetank_sim::Setup;
//! use wavetank_timeline::Run;
//!
//! let mut run = Run::new(&Setup::new(3, 1)).expect("three servers, seed 1");
//! run.run_until(1_000_000);
//! let mut story = run.events().iter().map(|event| sentence(event, EventDescriptionContext::of(&run)).to_string());
//! assert!(story.any(|line| line.contains("leader")));
//! ```

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod account;
pub mod layout;
pub mod sentences;
pub mod story;
pub mod why_questions;
