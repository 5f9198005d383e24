//! Tests a Raft server that somebody else wrote, in any language, and names the line of Figure 2 that it breaks.
//!
//! The server under test is a *guest*: a program that speaks `docs/protocol.md`. A host connects it to a
//! simulated cluster, and the *judge* checks each of its steps against Figure 2. There are three kinds of
//! tests: step tests, timed scenarios and random fault runs.
//!
//! This crate serves the command line and the page. Its interface is not stable.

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

/// The names and contents of the files that `wavetank new python` writes: the starter code and the support
/// library.
pub const PYTHON: [(&str, &str); 2] =
    [("server.py", include_str!("../kits/server.py")), ("wavetank.py", include_str!("../kits/wavetank.py"))];

/// The names and contents of the files that `wavetank new javascript` writes.
pub const JAVASCRIPT: [(&str, &str); 2] = [
    ("server.mjs", include_str!("../kits/server.mjs")),
    ("wavetank.mjs", include_str!("../kits/wavetank.mjs")),
];
