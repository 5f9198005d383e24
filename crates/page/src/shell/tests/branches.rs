//! Going back, acting there, and keeping what was: branches, and how two of them are compared.

use super::harness::rendered::Rendered;
use super::harness::steps::{
    act, assert_notice, digest, paused_at, press_key, render_part, seek, show, state,
};
use super::harness::tab::Tab;
use crate::commands;
use crate::panels::drawer::compare_branches::draw_comparison;
use crate::panels::drawer::compare_branches::source::BranchComparisonTask;
use crate::state::drawer::DrawerTab;
use serde_json::json;
use wavetank_sim::Action;
use wavetank_timeline::{BranchId, SeekTarget};

fn played() -> Tab {
    paused_at("?seed=7", 1000)
}

fn list(tab: &Tab) -> Rendered {
    show(tab, DrawerTab::Runs.group("branches"))
}

fn branch(tab: &Tab) -> BranchId {
    tab.run().with_timeline(|timeline| timeline.branch().id())
}

fn is_s1_up(tab: &Tab) -> bool {
    state(tab)["servers"][0]["up"] == true
}

/// Compares the open branch with the one that it has left.
fn compare(tab: &Tab) -> Rendered {
    let parent = tab.run().with_timeline(|timeline| timeline.parent(timeline.branch())).unwrap();
    let ids = [branch(tab), parent];
    let mut task = BranchComparisonTask::start(&tab.run(), ids);
    while task.is_busy() {
        task.advance(2000);
    }
    render_part(
        tab,
        draw_comparison(&tab.run(), &task.result(256.0).unwrap(), ids, &["A".into(), "B".into()]),
    )
}

#[test]
fn one_event_back_and_one_on_again_is_where_one_was() {
    let tab = played();
    let (before, events) = (digest(&tab), tab.run().count_events());
    for (key, back) in [(",", 1), (",", 2), (".", 1), (".", 0)] {
        press_key(&tab, key);
        assert_eq!(tab.run().count_events(), events - back);
    }
    assert_eq!((digest(&tab), list(&tab).count(".branch-row")), (before, 1), "to look is no branch");
}

#[test]
fn acting_in_the_past_begins_a_branch_and_the_old_future_can_be_gone_back_to() {
    let tab = played();
    let (main, future) = (branch(&tab), digest(&tab));
    seek(&tab, SeekTarget::Start);
    tab.perform("crash S1");
    assert_notice(&tab, "You are now on a new branch");
    let page = list(&tab);
    assert_eq!(page.count(".branch-row"), 2);
    page.assert_says(".branch-row:nth-child(2)[aria-current=true] .branch-name", "Crash S1 · at the start");
    page.assert_says(".branch-row:nth-child(2)", "Branches off ‘Main’ at the start");
    tab.run_for(1000);
    let (child, there) = (branch(&tab), digest(&tab));
    assert!(!is_s1_up(&tab) && there != future);

    tab.run().switch(main);
    assert_eq!(tab.run().count_events(), 0, "it stands where it was left");
    seek(&tab, SeekTarget::End);
    assert_eq!(digest(&tab), future);
    tab.run().switch(child);
    assert_eq!(digest(&tab), there);
}

#[test]
fn the_end_of_a_branch_is_written_as_the_clock_writes_it_unless_the_branch_is_still_running() {
    let tab = played();
    tab.run().run_for(99_900);
    let page = list(&tab);
    page.assert_says(".branch-row", &format!("0 actions, ends at {}", page.text(".clock output")));
    tab.press("play");
    list(&tab).assert_says(".branch-row", "0 actions, still running");
}

#[test]
fn what_would_do_nothing_in_the_past_is_no_branch_and_one_branch_cannot_be_compared() {
    let tab = played();
    seek(&tab, SeekTarget::Start);
    assert!(commands::try_dispatch_raw(&tab.run(), Action::Heal).is_err());
    let page = list(&tab);
    assert_eq!((page.count(".branch-row"), page.count("[data-do=compare]")), (1, 0));
}

#[test]
fn undo_goes_back_to_before_the_last_action_and_what_came_of_it_stays() {
    let tab = played();
    tab.perform("undo");
    assert_notice(&tab, "Nothing to undo.");
    tab.perform("crash S1");
    tab.run_for(500);
    tab.perform("undo");
    assert_notice(&tab, "just before your last action");
    assert!(is_s1_up(&tab) && list(&tab).count(".branch-row") == 1);
    press_key(&tab, ".");
    assert!(!is_s1_up(&tab));
}

#[test]
fn time_goes_on_from_the_past_through_what_happened_and_beyond_it() {
    let tab = played();
    tab.perform("crash S1");
    tab.run_for(200);
    let end = digest(&tab);
    seek(&tab, SeekTarget::Start);
    tab.run_for(1200);
    assert_eq!(digest(&tab), end, "the crash happens again");
    tab.run_for(300);
    assert_eq!((tab.run().now_us(), tab.run().branch_count()), (1_500_000, 1));
}

#[test]
fn f_starts_a_branch_without_the_future() {
    let tab = played();
    press_key(&tab, "F");
    assert_notice(&tab, "go back in time first");
    seek(&tab, SeekTarget::Time(500_000));
    let events = tab.run().count_events();
    press_key(&tab, "F");
    seek(&tab, SeekTarget::End);
    assert_eq!((tab.run().count_events(), list(&tab).count(".branch-row")), (events, 2));
}

#[test]
fn a_run_says_when_it_has_too_many_branches() {
    let tab = paused_at("?seed=7&servers=1", 600);
    for _ in 0..63 {
        seek(&tab, SeekTarget::Start);
        tab.perform("fork");
        tab.run_for(600);
    }
    assert_notice(&tab, "This run has reached the limit of 64 branches");
}

#[test]
fn a_comparison_says_when_branches_are_alike() {
    let tab = paused_at("?seed=7&servers=1", 600);
    seek(&tab, SeekTarget::Start);
    tab.perform("fork");
    tab.run_for(600);
    assert_eq!(compare(&tab).text("p"), "An event-by-event comparison found no difference between A and B.");

    act(&tab, json!({ "schedule": { "fault": "pause", "everyUs": 60_000_000 } }));
    compare(&tab).assert_says("li", "In B, nothing more happens.");

    tab.perform("undo");
    act(&tab, json!({ "schedule": { "fault": "pause", "everyUs": 90_000_000 } }));
    tab.run().run_for(600_000 - tab.run().now_us());
    compare(&tab).assert_says(
        "p",
        "No difference: both branches have the same servers, logs, state machines and replies to clients.",
    );
}

#[test]
fn a_comparison_says_where_it_stopped() {
    let tab = paused_at("?seed=7&servers=3", 4_010_000);
    seek(&tab, SeekTarget::Start);
    act(&tab, json!({ "crash": "S1" }));
    compare(&tab).assert_says("p", "Only the first 400,000 events of each branch were compared.");
}

#[test]
fn a_branch_is_named_after_its_whole_action() {
    let name = |action| {
        let tab = paused_at("?seed=7&servers=9", 2000);
        seek(&tab, SeekTarget::Time(1_000_000));
        act(&tab, action);
        tab.run().with_timeline(|timeline| timeline.branch().name().to_owned())
    };
    assert_eq!(
        name(json!({"partition": [["S1", "S2"], ["S3", "S4", "S5", "S6", "S7", "S8", "S9"]]})),
        "Partition the network into {S1, S2} and {S3, S4, S5, S6, S7, S8, S9} · 1 s"
    );
    assert_ne!(
        name(json!({"partition": [["S1"], ["S2"], ["S3"], ["S4"], ["S5"], ["S6"], ["S7"], ["S8", "S9"]]})),
        name(json!({"partition": [["S1"], ["S2"], ["S3"], ["S4"], ["S5"], ["S6"], ["S7"], ["S8"], ["S9"]]}))
    );
    let write = name(json!({"submit": {"op": {"put": {"key": "price", "value": "3.50"}}}}));
    assert!(write.contains("price = 3.50"), "{write}");
}
