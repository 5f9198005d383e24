//! Cuts the page's module in two: the code and the data that the first minute needs, and the rest, which comes after the
//! first frame. See `docs/two-halves.md`.
//!
//! **Whatever the profile says, both halves together do what the module did.** The profile decides only what comes
//! first; code that it has missed costs a wait.
//!
//! It also says what the modules consist of ([`weigh`]).

#![forbid(unsafe_code)]

pub mod body;
pub mod data;
pub mod halves;
mod inside;
pub mod kinds;
pub mod linked;
pub mod module;
pub mod names;
pub mod outline;
pub mod profile;
mod shape;
pub mod weigh;
