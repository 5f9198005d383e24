//! What the picture leaves out while much is going on, and what it keeps on a phone.

use super::harness::staging::{PHONE, enter_and_run, of_servers, paused_at, resize, run_until};
use super::harness::steps::{act, state};
use super::harness::tab::Tab;
use serde_json::json;

/// Both sides of a partition have been written to, and it has healed.
fn open_healed() -> Tab {
    let tab = paused_at("?seed=7", 600);
    enter_and_run(&tab, "x = 1", 200);
    tab.perform("cut-off-leader");
    tab.run_for(600);
    for line in ["client S2 y = 2", "client S1 y = 3"] {
        enter_and_run(&tab, line, 150);
    }
    tab.perform("heal");
    tab.run_for(150);
    tab
}

#[test]
fn when_messages_crowd_only_those_in_the_caption_are_labelled() {
    let tab = paused_at("?seed=7", 0);
    let list_labelled = || {
        let names = tab.render().attributes(".packet:has(.glyph-letter)", "data-message");
        Vec::from_iter(names.iter().map(|name| name[..2].to_owned()))
    };
    act(&tab, json!({ "fire": "S1" }));
    tab.run_for(3);
    assert_eq!(list_labelled(), ["S1"; 4]);
    act(&tab, json!({ "fire": "S3" }));
    tab.run_for(3);
    tab.render().assert_says(".caption-text", "S3");
    assert_eq!(list_labelled(), ["S3"; 4]);
}

#[test]
fn old_results_fade_and_a_server_that_has_the_new_configuration_loses_its_label() {
    let tab = open_healed();
    tab.run_for(600);
    // The write on the old leader's side has only failed since.
    assert_eq!(tab.render().texts(".client-note.is-old"), ["y = 3 ✓"]);
    tab.perform("add-server");
    assert_eq!(tab.render().count(".client-note.is-old"), 2);

    let count_labels =
        || tab.render().texts(".server-remark").iter().filter(|it| it.contains("config")).count();
    let mut counts = Vec::new();
    for _ in 0..60 {
        tab.run_for(5);
        counts.push(count_labels());
    }
    assert!(counts.contains(&1) && counts.iter().all(|count| *count < 6), "{counts:?}");
}

#[test]
fn on_a_phone_an_erased_entry_falls_out_of_its_own_slot_and_the_logs_have_their_key() {
    let tab = open_healed();
    resize(&tab, PHONE);
    let page = tab.render();
    let slot =
        page.attribute("[data-log=S2] [data-index='2'] .cell-box", "x").unwrap().parse::<f64>().unwrap();
    let fall = page.attribute("[data-log=S2] .is-note .ghost-fall", "d").unwrap();
    let left = fall[1..].split([' ', ',']).next().unwrap().parse::<f64>().unwrap();
    assert!((left - slot).abs() < 1.0, "{fall} {slot}");
    page.assert_says(".logs-head .faint", "committed");
}

#[test]
fn the_first_client_gets_its_name_with_its_first_write() {
    let tab = paused_at("?seed=7", 600);
    assert_eq!(tab.render().texts(".client-name"), ["client"]);
    enter_and_run(&tab, "x = 1", 1);
    assert_eq!(tab.render().texts(".client-name"), ["client at S2"]);
    assert_eq!(tab.render().text(".caption-text"), "The client at S2 sends x = 1.");
}

#[test]
fn the_tip_to_crash_the_leader_waits_until_the_followers_know_about_the_commit() {
    for sent_ms in [1000, 1010, 1025, 1040] {
        let tab = paused_at("?seed=7", sent_ms);
        enter_and_run(&tab, "x = 1", 1);
        run_until(&tab, |_| tab.render().has("[data-tip=crash]"));
        assert_eq!(of_servers(&state(&tab), "commit"), [1; 5], "{sent_ms}");
    }
}
