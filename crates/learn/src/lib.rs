//! What a learner works with: typed commands ([`console`]), and lessons with their goals and grades ([`learn`]).
//!
//! ```
//! use wavetank_learn::console::ConsoleShell;
//! use wavetank_sim::{sim::Setup, timeline::Run};
//!
//! let mut run = Run::new(&Setup::new(3, 1)).expect("three servers, seed 1");
//! ConsoleShell::new().execute("crash S2", &mut run);
//! assert_eq!(run.world().servers().iter().filter(|server| server.up).count(), 2);
//! ```

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod console;
pub mod learn;

use wavetank_base::{collections, file_type, i18n, spelling};
use wavetank_explain::{explain, layout, story, why_questions};
use wavetank_explore as explore;
use wavetank_raft as raft;
use wavetank_sim::{check, kv, sim, timeline};
