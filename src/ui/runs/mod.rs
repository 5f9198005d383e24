//! Starts runs, reads them from the URL, saves them in the browser, and recovers them after a panic.

pub mod address;
pub mod begin;
pub mod failure;
pub mod kept;
