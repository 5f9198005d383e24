//! Commands and keys that act on the cluster, and what the picture offers for them.

use super::harness::steps::{
    act, actions, assert_notice, elected, paused_at, press_key, select, server, show, state,
};
use super::harness::tab::Tab;
use crate::state::drawer::DrawerTab;
use crate::state::page_state::PageStateChange;
use crate::state::run_store::SelectedItem;
use serde_json::json;
use std::cell::Cell;
use std::rc::Rc;

#[test]
fn a_level_of_random_faults_changes_the_open_run_and_the_level_in_force_is_pressed() {
    let tab = paused_at("?seed=7&do=sea-swell", 0);
    let level = || show(&tab, DrawerTab::Faults.group("schedules")).texts(".segments [aria-pressed=true]");
    assert_eq!(level(), ["Light"]);
    tab.press("sea-storm");
    assert_eq!(level(), ["Heavy"]);
    let page = tab.render();
    assert_eq!(page.attribute("[data-do=sea-storm]", "aria-label").unwrap(), "Random faults: Heavy");
    assert_eq!(page.attribute("[name=loss]", "value").unwrap(), "8");
    assert_eq!(page.text("[data-do=calm]"), "Stop schedules (3)");
    tab.press("calm");
    assert_eq!(level(), [""; 0]);
    tab.press("sea-calm");
    assert_eq!(level(), ["Off"]);
    assert_eq!(actions(&tab).iter().filter(|action| action.get("setOptions").is_some()).count(), 3);
}

#[test]
fn the_actions_beside_a_server_cut_it_off_crash_it_and_bring_it_back() {
    let tab = Tab::open("?seed=7");
    let press = |command: &str, label: &str| {
        let page = select(&tab, SelectedItem::Server(server(3)));
        assert_eq!(page.text(&format!(".beside-actions [data-do={command}]")), label);
        tab.perform(&format!("{command} S3"));
    };
    press("cut-off", "Cut off");
    assert_eq!(state(&tab)["cuts"]["S3"], json!(["S1", "S2", "S4", "S5"]));
    for (command, label) in [("reconnect", "Reconnect"), ("crash", "Crash"), ("restart", "Restart")] {
        press(command, label);
    }
    let done =
        [json!("heal"), json!({ "crash": { "server": "S3" } }), json!({ "restart": { "server": "S3" } })];
    assert_eq!(actions(&tab)[1..], done);
}

#[test]
fn cutting_off_and_reconnecting_one_server_leaves_the_other_sides_as_they_are() {
    let tab = Tab::open("?seed=7");
    for command in ["cut-off S1", "cut-off S2", "reconnect S1"] {
        tab.perform(command);
    }
    let cuts =
        json!({ "S1": ["S2"], "S2": ["S1", "S3", "S4", "S5"], "S3": ["S2"], "S4": ["S2"], "S5": ["S2"] });
    assert_eq!(state(&tab)["cuts"], cuts);
}

#[test]
fn the_choice_of_sides_has_one_button_that_cuts_and_needs_a_server_on_each_side() {
    let tab = paused_at("?seed=7&servers=3", 0);
    tab.perform("partition");
    assert_eq!(tab.render().texts(".hands button"), ["Cut A | B", "Cancel"]);
    let can_cut = [1, 2, 3].map(|number| {
        tab.page().dispatch(PageStateChange::Toggle(server(number)));
        tab.render().has("[data-do=cut]:not([disabled], [aria-disabled=true])")
    });
    assert_eq!(can_cut, [true, true, false]);
}

#[test]
fn bringing_all_servers_back_leaves_out_one_that_has_lost_its_disk() {
    let tab = paused_at("?seed=7", 0);
    act(&tab, json!({ "wipe": "S1" }));
    act(&tab, json!({ "crash": "S2" }));
    press_key(&tab, "B");
    assert_eq!(actions(&tab)[2..], [json!({ "restart": { "server": "S2" } })]);
    assert_eq!(tab.run().notices().current(), None);
}

#[test]
fn a_key_that_can_do_nothing_says_why() {
    let tab = paused_at("?seed=7&servers=3", 0);
    press_key(&tab, "M");
    assert_notice(&tab, "There are no messages in flight.");
    for id in ["S1", "S2", "S3"] {
        act(&tab, json!({ "crash": id }));
    }
    press_key(&tab, "T");
    assert_notice(&tab, "o election timer is running");
}

#[test]
fn keys_bring_two_candidates_an_answer_and_the_glossary() {
    let tab = elected();
    press_key(&tab, "A");
    tab.run_for(2);
    let state = state(&tab);
    assert_eq!(state["servers"].as_array().unwrap().iter().filter(|it| it["role"] == "candidate").count(), 2);
    press_key(&tab, "Q");
    assert!(tab.render().has("#details .answer-text"));
    press_key(&tab, "J");
    tab.render().assert_says("dialog", "A term with a dotted underline shows its definition");
}

#[test]
fn a_selection_is_shown_in_the_next_frame_also_at_a_speed_at_which_the_picture_waits() {
    let run_store = Tab::open("?seed=7").run();
    run_store.set_speed(1.0);
    run_store.frame(1.0);
    let is_told = Rc::new(Cell::new(false));
    let told = Rc::clone(&is_told);
    let _subscription = run_store.updates().subscribe(move || told.set(true));
    for number in 1..=3 {
        run_store.scripts().choose_server(server(number));
        run_store.frame(1.0);
        assert!(run_store.is_flow() && is_told.take(), "S{number}");
    }
}
