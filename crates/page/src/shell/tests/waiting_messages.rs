//! The cards of messages that wait in manual mode.

use super::harness::staging::{open_step, paused_at};
use super::harness::steps::act;
use super::harness::tab::Tab;
use crate::commands::CommandContext;
use crate::picture::cluster_view::inbox::card;
use serde_json::json;

/// Explore in manual mode, with S1's requests for votes waiting.
fn open_election() -> Tab {
    let tab = paused_at("?seed=7&servers=3", 0);
    act(&tab, json!({"manual": {"on": true}}));
    act(&tab, json!({"fire": {"server": "S1", "timer": "election"}}));
    tab.settle();
    tab
}

fn select_card(way: &str) -> String {
    format!(".mail[data-message^='{way}@']")
}

/// Does what a press on the card does, for a way such as `S1>S2`.
#[track_caller]
pub fn tap_card(tab: &Tab, way: &str) {
    let name = tab.render().attribute(&select_card(way), "data-message").unwrap();
    card::deliver(&CommandContext { run_store: &tab.run(), page: &tab.page() }, name.parse().unwrap());
    tab.run().frame(0.0);
}

pub fn read_card(tab: &Tab, way: &str) -> Vec<String> {
    tab.render().texts(&format!("{} .mail-face > *", select_card(way)))
}

#[test]
fn a_delivery_is_told_by_what_its_receiver_decides_and_a_card_says_what_is_in_its_way() {
    let tab = open_election();
    assert_eq!(read_card(&tab, "S1>S2"), ["from S1 · term 1", "vote?"]);
    tap_card(&tab, "S1>S2");
    tab.settle();
    let caption = tab.render().text(".caption-text");
    assert!(caption.starts_with("S2 ") && caption.contains("vote"), "{caption}");

    act(&tab, json!({"cut": {"from": "S2", "to": "S1"}}));
    act(&tab, json!({"crash": {"server": "S3"}}));
    tab.settle();
    assert_eq!(read_card(&tab, "S2>S1")[0], "S2 · cut off");
    tap_card(&tab, "S1>S3");
    tab.render().assert_says(".notice", "S3");
}

#[test]
fn the_state_that_a_quiz_asks_about_cannot_be_changed() {
    let tab = Tab::open("?lesson=quiz");
    assert!(tab.render().has("[data-choice]"));
    assert!(tab.try_perform("crash S1").unwrap_err().contains("lesson"));
    assert!(!tab.render().has(".mail-card:not([disabled])"));
}

#[test]
fn a_step_that_only_delivers_offers_no_other_act_at_a_message() {
    let buttons = format!("{} button", select_card("S2>S3"));
    assert_eq!(open_step("votes", 6).render().attributes(&buttons, "class"), ["mail-card"]);
}
