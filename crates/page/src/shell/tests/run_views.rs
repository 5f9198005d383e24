//! What the four views of a run show.

use super::harness::staging::{open_step, paused_at, put};
use super::harness::steps::{act, server};
use super::harness::tab::Tab;
use crate::screens::learn::playing::step_navigation;
use crate::state::page_state::PageStateChange;
use crate::state::run_store::SelectedItem;
use serde_json::json;

/// S4 leads a minority, and answers a read from its memory after the majority has written x = 2.
fn open_stale_read(options: &str) -> Tab {
    let tab = paused_at(&format!("?seed=11{options}"), 1000);
    for action in [
        json!({"submit": {"op": put("status", "<b>active</b>")}}),
        json!({"submit": {"op": put("x", "1")}}),
        json!({"partition": {"groups": [["S4", "S5"], ["S1", "S2", "S3"]]}}),
        json!({"submit": {"op": put("x", "2"), "client": "C11"}}),
        json!({"submit": {"op": {"get": {"key": "x"}}, "mode": "local", "client": "C14"}}),
    ] {
        act(&tab, action);
        tab.run_for(600);
    }
    tab
}

#[test]
fn explore_a_presentation_and_an_embedded_run_have_all_four_views_with_few_controls() {
    for layout in ["", "&present", "&embed"] {
        let tab = open_stale_read(layout);
        for view in ["messages", "clients", "inside", "logs"] {
            tab.press(&format!("view-{view}"));
            let page = tab.render();
            assert_eq!(page.attributes(".picture", "data-view"), [view], "{layout}");
            assert!(page.count(".view-title button, .view-card :is(button, select)") <= 4, "{view}{layout}");
        }
    }
}

#[test]
fn the_clients_view_marks_the_stale_read() {
    let tab = open_stale_read("");
    tab.perform("view-clients");
    let page = tab.render();
    assert_eq!(
        page.texts(".is-marked + text, .figure .fault"),
        ["began after x = 2 was confirmed", "get x → 1"]
    );
    assert_eq!(page.count(".as-dot"), 2);
    page.assert_says(".figure title", "at S4: get x → 1; no order explains this answer");
}

#[test]
fn the_inside_shows_what_a_crash_has_taken_and_is_the_same_in_the_details() {
    let tab = open_stale_read("");
    tab.perform("view-inside");
    tab.perform("crash S3");
    tab.run().selection().set(Some(SelectedItem::Server(server(3))));
    assert_eq!(tab.render().texts("[data-inside=S3] .inside-memory dd b"), ["–"; 4]);
    assert_eq!(tab.render().text(".inside del"), "leader");

    tab.run().selection().set(Some(SelectedItem::Server(server(4))));
    tab.page().dispatch(PageStateChange::Details(true));
    let [card, details] =
        <[String; 2]>::try_from(tab.render().texts("[data-inside=S4] .inside-memory")).unwrap();
    assert!(card.contains("nextIndex"), "{card}");
    assert_eq!(details, card);
}

#[test]
fn a_lessons_step_opens_with_its_own_view_and_parts() {
    let tab = open_step("reads", 2);
    assert!(tab.render().has("[data-view=clients] .as-dot"));
    step_navigation::next(&tab.page());
    let page = tab.render();
    page.assert_says("[data-inside=S1] .inside-facts", "get x");
    page.assert_says("[data-inside=S1] .inside-facts", "waits for a majority");
    assert!(!page.has(".inside-disk, .inside-followers"));
}

#[test]
fn a_step_without_the_menu_refuses_the_command_for_another_view() {
    assert!(Tab::open("?lesson=sites").try_perform("view-messages").unwrap_err().contains("step"));
}

#[test]
fn the_wall_between_the_lanes_stands_when_the_partition_has_left_the_trace() {
    let tab = paused_at("?seed=7", 1000);
    tab.perform("view-messages");
    act(&tab, json!({"partition": {"groups": [["S3"], ["S1", "S2", "S4", "S5"]]}}));
    tab.run_for(60_000);
    tab.run_for(60_000);
    let page = tab.render();
    assert_eq!(page.attributes(".lane-button", "data-server"), ["S1", "S2", "S4", "S5", "S3"]);
    assert_eq!(page.count(".as-wall"), 1);
}
