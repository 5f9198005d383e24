//! Checks that the recordings of broken rules give the same violations and refusals in a browser as natively.

use super::broken_rule_replays::{RECORDINGS, index, judge_all};
use super::english_catalogue::ENGLISH;
use wasm_bindgen_test::wasm_bindgen_test;

/// The index that `tests/it/learn/kill_matrix.rs` makes and compares natively.
const INDEX: &str = include_str!("../../static/broken/index.json");

#[wasm_bindgen_test]
fn every_recording_of_a_broken_rule_shows_what_it_shows_natively() {
    // `cargo xtask test` builds these tests without messages.
    wavetank::i18n::add(&ENGLISH.join("\n"));
    let now = index(&judge_all());
    for (now, golden) in now.lines().zip(INDEX.lines()) {
        assert_eq!(now, golden);
    }
    assert_eq!(now.lines().count(), INDEX.lines().count());
    assert!(RECORDINGS.len() > 50);
}
