//! Integration tests of the engine, in a folder for each crate.

#![cfg(not(target_arch = "wasm32"))]

#[path = "../common/mod.rs"]
mod common;

mod explain;
mod explore;
mod formats;
mod learn;
mod project;
mod raft;
mod sim;
