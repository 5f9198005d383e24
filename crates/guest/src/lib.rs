//! Tests a Raft server that somebody else wrote, in any language, and names the line of Figure 2 that it breaks.
//!
//! The server is a *guest*: a program that speaks `docs/protocol.md`. A host seats it in a simulated world, and a
//! judge asks of each step what Figure 2 allows, never what our own server would have done. Runs come from drills,
//! scenes and storms. This crate serves the command line and the page, and its items are no stable interface.

mod checks;
mod codec;
mod coverage;
mod drills;
mod failure;
mod guest;
mod guest_host;
mod host;
pub mod jobs;
mod judge;
#[cfg(not(target_arch = "wasm32"))]
pub mod lab;
mod language;
mod naming;
mod outcome;
pub mod picture;
mod probe;
mod process;
mod recovery;
mod scenes;
mod script;
mod seat;
mod step;
mod storms;
mod suite;
mod timing;
mod trial;
pub mod watch;
mod words;

pub use checks::{Kind, Stage};
pub use failure::{Failure, Verdict};
pub use language::{LANGUAGES, Language};
pub use naming::Naming;
pub use outcome::Outcome;
pub use process::{Launch, Process, Program};
pub use storms::STORM_US;
pub use suite::{Progress, Suite, TrialKind};

use wavetank_base::i18n;
use wavetank_explain::explain;
use wavetank_explore as explore;
use wavetank_raft as raft;
use wavetank_sim::{check, kv, sim, timeline};

/// The files that `wavetank new python` writes, the learner's first.
pub const PYTHON: [(&str, &str); 2] =
    [("server.py", include_str!("../kits/server.py")), ("wavetank.py", include_str!("../kits/wavetank.py"))];

/// The same for `wavetank new javascript`.
pub const JAVASCRIPT: [(&str, &str); 2] = [
    ("server.mjs", include_str!("../kits/server.mjs")),
    ("wavetank.mjs", include_str!("../kits/wavetank.mjs")),
];
