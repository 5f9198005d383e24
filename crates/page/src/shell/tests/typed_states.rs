//! States in compact notation that are typed or pasted.

use super::harness::steps::{act, assert_notice, paused_at, show, state};
use super::harness::tab::Tab;
use super::searches::{open_result, step_through};
use crate::jobs::job_manager;
use crate::jobs::job_runner::{StateSearchRequest, WorkerJob};
use crate::panels::state_shorthand_editor::{open_pasted, paste_state, set_draft};
use crate::state::drawer::{DrawerPlace, DrawerTab};
use serde_json::json;

const STATE: DrawerPlace = DrawerTab::Cluster.group("state");
const POSSIBLE: &str = "S1:L1 1 / S2:F1 1 / S3:x0";

#[test]
fn what_is_no_state_is_refused_in_a_sentence() {
    let tab = paused_at("?servers=5&seed=7", 0);
    assert!(paste_state(&tab.page(), "S1:Q4 11"));
    assert_notice(&tab, "This state cannot be loaded");
    assert!(!paste_state(&tab.page(), "Some words"));

    for (typed, why) in [
        ("S1 21", "cannot decrease"),
        ("S1:F2 [3]2", "snapshot, which cannot be entered"),
        // The field limits characters, and the notation bytes.
        (&"é".repeat(2001), "he text is 4,002 bytes long, but 4,000 is the maximum"),
    ] {
        set_draft(&tab.run(), typed.into());
        show(&tab, STATE).assert_says(".shorthand [role=status]", why);
    }
    assert!(open_pasted(&tab.run(), "S1:F2 [3]2").unwrap_err().contains("snapshot, which cannot be entered"));
    assert_eq!(tab.run().server_count(), 5);
}

#[test]
fn a_run_to_a_typed_state_is_found_and_shown_crashes_included() {
    let tab = paused_at("?servers=3&seed=7", 0);
    open_pasted(&tab.run(), POSSIBLE).unwrap();
    job_manager::start(&tab.run(), WorkerJob::Search(StateSearchRequest::for_typed_state(POSSIBLE).unwrap()));
    let page = show(&tab, DrawerTab::Search);
    open_result(&tab);
    assert!((1..30).contains(&step_through(&tab, &page)));
    assert_eq!(show(&tab, STATE).attribute(".shorthand input[readonly]", "value").unwrap(), POSSIBLE);
}

#[test]
fn the_short_note_on_an_impossible_state_counts_the_reasons_that_it_leaves_out() {
    let tab = paused_at("?seed=7", 0);
    open_pasted(&tab.run(), "S1:L2 12 c2 / S2:L2 22 c2 / S3:L2 11 c2 / S4:L2 2 c1 / S5:L2 1 c1").unwrap();
    // The first action ends the answer sheet.
    act(&tab, json!({ "crash": "S5" }));
    let page = tab.render();
    assert_eq!(page.count(".start-state .state-reasons li"), 5);
    let more = page.text(".start-state .state-reasons ul + p");
    assert!(more.starts_with("And ") && more.ends_with(" more reasons."), "{more}");
}

#[test]
fn a_state_that_is_pasted_in_a_lesson_opens_in_explore() {
    let tab = Tab::open("?lesson=elections&step=2");
    assert!(tab.render().has(".lesson") && paste_state(&tab.page(), "S1:L2 12 / S2 1"));
    assert!(!tab.render().has(".lesson"));
    assert_eq!(state(&tab)["servers"].as_array().unwrap().len(), 2);
}
