//! Cuts the page's module in three: what a page that is left alone needs, what a learner needs next, and the
//! rest. See `docs/loading.md`.
//!
//! **Whatever the profiles say, all parts together do what the module did.** Profiles decide only what comes
//! first; code that they have missed costs a wait.
//!
//! It also says what the modules consist of ([`weigh`]).

#![forbid(unsafe_code)]

pub mod body;
pub mod data;
mod inside;
pub mod kinds;
pub mod linked;
pub mod module;
pub mod names;
mod order;
pub mod outline;
pub mod parts;
pub mod profile;
mod shape;
pub mod weigh;
