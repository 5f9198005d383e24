//! Presents runs to people: a sentence for each event ([`explain`]), answers to [`why_questions`], and the
//! [`layout`] of diagrams. Nothing here changes a run.
//!
//! ```
//! use wavetank_explain::explain::{EventDescriptionContext, sentence};
//! use wavetank_sim::{sim::Setup, timeline::Run};
//!
//! let mut run = Run::new(&Setup::new(3, 1)).expect("three servers, seed 1");
//! run.run_until(1_000_000);
//! let mut story = run.events().iter().map(|event| sentence(event, EventDescriptionContext::of(&run)).to_string());
//! assert!(story.any(|line| line.contains("leader")));
//! ```

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod account;
pub mod explain;
pub mod layout;
pub mod story;
pub mod why_questions;

use wavetank_base::{collections, i18n, spelling};
use wavetank_raft as raft;
use wavetank_sim::{check, kv, sim, timeline};
