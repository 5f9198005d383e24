//! Tests that change the global message catalogue, and so need a process of their own.

#![cfg(not(target_arch = "wasm32"))]

#[path = "../common/mod.rs"]
mod common;

mod digests;
mod fluent_conformance;
mod plurals;
mod summary;

use std::sync::{Mutex, MutexGuard, PoisonError};

/// Gives a test the catalogue to itself, in English.
fn lock_catalog() -> MutexGuard<'static, ()> {
    static CATALOG: Mutex<()> = Mutex::new(());
    let guard = CATALOG.lock().unwrap_or_else(PoisonError::into_inner);
    wavetank::i18n::set_catalogue("");
    guard
}
