//! Tests in a real headless browser, which `cargo test --target wasm32-unknown-unknown` runs. Natively there are none.
//!
//! Each module tests one behaviour, with `wasm_bindgen_test` in place of `test`.
#![cfg(target_arch = "wasm32")]

#[path = "../common/broken_rule_replays.rs"]
mod broken_rule_replays;
mod broken_rules;
mod determinism;
#[path = "../../crates/base/src/i18n/english_catalogue.rs"]
mod english_catalogue;
#[path = "../common/golden_fault_runs.rs"]
mod golden_fault_runs;
#[path = "../common/golden_links.rs"]
mod golden_links;
mod mounted_page;
mod page;
#[path = "../common/seeking.rs"]
mod random_seeks;
mod seeking;
mod share_link_replay;

use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

/// Guards against running in Node, where most of these tests would pass but prove less.
#[wasm_bindgen_test]
fn these_tests_run_in_a_browser() {
    assert_eq!(js_sys::Reflect::has(&js_sys::global(), &"document".into()), Ok(true));
}
