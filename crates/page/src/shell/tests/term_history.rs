//! What the tape says about its moment and about a place under the pointer, and where its buttons jump.

use super::harness::steps::{act, assert_notice, paused_at, propose, seek, show, state};
use super::harness::tab::Tab;
use crate::panels::{fuzz_panel, violation};
use crate::picture::term_history::{descriptions, source};
use crate::state::drawer::DrawerTab;
use serde_json::json;
use wavetank_explain::layout::term_history::{TermHistoryAxisUnit, VisibleAxisRange};
use wavetank_fuzz::FuzzFeatureSet;
use wavetank_raft::Rule;
use wavetank_timeline::{JumpEventKind, SeekTarget};

const WIDTH: u16 = 900;

/// All that the tooltip says along the whole tape, without its first line, which is the time.
fn list_tips(tab: &Tab) -> Vec<String> {
    let run_store = tab.run();
    let mut tips = Vec::new();
    source::with_view(&run_store, TermHistoryAxisUnit::Time, |view| {
        let markers = &view.position.markers;
        let window = VisibleAxisRange::whole(TermHistoryAxisUnit::Time, markers.end, WIDTH.into());
        for x in 0..WIDTH {
            let lane = Some(usize::from(x) % view.history.lanes().len());
            let lines = descriptions::unknown_place_lines(markers, &window, x.into()).unwrap_or_else(|| {
                descriptions::tooltip_lines(view.history, &window, lane, x.into(), |n| {
                    source::action_text(&run_store, n)
                })
            });
            tips.extend(lines.into_iter().skip(1));
        }
    });
    tips.sort();
    tips.dedup();
    tips
}

/// Asserts that the tape has these tips. `#` stands for a digit.
#[track_caller]
fn assert_tips(tab: &Tab, starts: &[&str]) {
    let tips = list_tips(tab);
    for start in starts {
        let is_alike = |(one, other): (char, char)| one == other || one == '#' && other.is_ascii_digit();
        let fits = |tip: &String| tip.len() >= start.len() && start.chars().zip(tip.chars()).all(is_alike);
        assert!(tips.iter().any(fits), "no {start:?} in {tips:#?}");
    }
}

#[test]
fn the_tape_names_the_time_the_leader_and_crashed_servers() {
    let tab = paused_at("?seed=7", 2000);
    let said = || {
        source::with_view(&tab.run(), TermHistoryAxisUnit::Time, |view| {
            descriptions::moment_text(view.history, view.view_us, view.events).replace('\u{a0}', " ")
        })
    };
    assert_eq!(said(), format!("2000.00 ms, event {}, S2 leads in term 1", tab.run().count_events()));
    tab.perform("crash S2");
    assert!(said().ends_with(", no leader, S2 crashed"), "{}", said());
    tab.run_for(200);
    assert_tips(&tab, &["S2: crashed", "S2: leader in term 1", "▾ crash S2"]);
}

#[test]
fn the_tape_names_each_kind_of_mark_under_the_pointer() {
    let tab = paused_at("?seed=7&servers=3", 1000);
    let write = |value: &str| act(&tab, json!({ "submit": { "put": { "key": "x", "value": value } } }));
    write("kept");
    tab.run_for(500);
    act(&tab, json!({ "snapshot": "S2" }));
    act(&tab, json!({ "partition": [["S2"], ["S1", "S3"]] }));
    propose(&tab, "S2", "x", "lost");
    tab.run_for(1000);
    propose(&tab, "S1", "x", "other");
    act(&tab, json!("heal"));
    tab.run_for(500);
    act(&tab, json!({ "boot": "S4" }));
    act(&tab, json!({ "schedule": { "fault": "crash", "everyUs": 700_000, "forUs": 100_000 } }));
    act(&tab, json!({ "schedule": { "fault": "partition", "everyUs": 1_000_000, "forUs": 100_000 } }));
    tab.run_for(2300);
    act(&tab, json!("calm"));
    act(&tab, json!({ "partition": [["S1"], ["S2"], ["S3"], ["S4"]] }));
    write("unanswered");
    tab.run_for(15_000);

    assert_tips(
        &tab,
        &[
            "S2 commits up to index #",
            "S2: snapshot up to index #",
            "S2 loses its entries from index # on",
            "scheduled fault or repair on S#",
            "C# gives up on request #; its outcome is unknown",
        ],
    );
    let tips = list_tips(&tab);
    let has = |start: &str, end: &str| tips.iter().any(|tip| tip.starts_with(start) && tip.ends_with(end));
    assert!(has("▾ ", " (and 2 more here)"), "{tips:#?}");
    assert!(
        tips.iter().any(|tip| tip.starts_with("cut off from ")
            && tip.contains("S1")
            && tip.contains("S3")
            && !tip.contains("S4")),
        "{tips:#?}"
    );
    assert!(tips.iter().any(|tip| tip.split(" (").next() == Some("scheduled fault or repair")), "{tips:#?}");
    assert_eq!(
        Vec::from_iter(tips.iter().filter(|tip| tip.ends_with("not added yet"))),
        ["S4: not added yet"]
    );
}

#[test]
fn the_tape_says_which_part_of_a_file_is_not_replayed_yet() {
    let tab = paused_at("?seed=7&servers=3", 1000);
    seek(&tab, SeekTarget::Start);
    tab.run().open_document(&tab.run().document()).unwrap();
    assert_tips(&tab, &["not replayed yet; click to go there"]);
}

#[test]
fn the_past_is_shown_as_it_was() {
    let tab = paused_at("?seed=7", 160);
    let (events, then) = (tab.run().count_events(), state(&tab));
    tab.run_for(15);
    let later = state(&tab);
    assert_ne!(then["servers"], later["servers"]);
    for _ in events..tab.run().count_events() {
        tab.run().go_to(JumpEventKind::Event, false);
    }
    assert_eq!((tab.run().count_events(), &state(&tab)["servers"]), (events, &then["servers"]));
    seek(&tab, SeekTarget::End);
    assert_eq!(state(&tab), later);
}

#[test]
fn jumps_go_to_elections_and_commits_back_and_forth() {
    let tab = paused_at("?seed=7", 2000);
    act(&tab, json!({ "submit": { "put": { "key": "x", "value": "1" } } }));
    tab.run_for(500);
    let jump = |what, is_forward| {
        tab.run().go_to(what, is_forward);
        state(&tab)
    };
    assert_eq!(jump(JumpEventKind::Leader, false)["leaders"], json!(["S2"]));
    assert_eq!(jump(JumpEventKind::Event, false)["leaders"], json!([]));
    let committed = jump(JumpEventKind::Commit, true);
    assert_eq!(committed["servers"].as_array().unwrap().iter().filter(|it| it["commit"] == 1).count(), 1);
    assert!(jump(JumpEventKind::Message, false)["events"].as_u64() < committed["events"].as_u64());
}

#[test]
fn a_run_says_when_it_has_nothing_to_jump_to_or_to_do() {
    let tab = paused_at("?seed=7&servers=1", 600);
    tab.run().go_to(JumpEventKind::Deletion, false);
    assert_notice(&tab, "No earlier deletion of a log entry.");
    tab.perform("crash S1");
    tab.run_for(1000);
    tab.press("next-caption");
    assert_notice(&tab, "Nothing more will happen on its own.");
    tab.run().go_to(JumpEventKind::Deletion, true);
    assert_notice(&tab, "No later deletion of a log entry found.");
}

#[test]
fn a_violation_by_lying_disks_is_marked_on_the_tape_and_can_be_neither_repaired_nor_hunted() {
    for (off, button, answer) in [
        ("", "Turn on all rules and replay", "All rules were on in this run."),
        (
            "snapshotOnlyIfNewer",
            "Turn the rule on and replay",
            "None of the rules that you turned on blocked anything, and a property is still violated",
        ),
    ] {
        let tab = paused_at(&format!("?seed=7&servers=3&off={off}"), 1000);
        let servers = ["S1", "S2", "S3"];
        for id in servers {
            act(&tab, json!({ "setDisk": { "server": id, "lies": true } }));
        }
        act(&tab, json!({ "submit": { "put": { "key": "x", "value": "1" } } }));
        tab.run_for(200);
        for action in ["crash", "restart"] {
            servers.iter().for_each(|id| act(&tab, json!({ action: id })));
        }
        tab.run_for(1000);
        assert_tips(&tab, &["Violated: "]);

        fuzz_panel::start(&tab.run(), FuzzFeatureSet::Figure2, 1);
        let page = show(&tab, DrawerTab::Search);
        page.assert_says(
            ".search-result",
            "is already violated here. Go back to a moment before the violation.",
        );
        page.assert_says(".broken-panel button", button);
        violation::replay_with_rules_on(&tab.run(), Rule::ALL).unwrap();
        assert_notice(&tab, answer);
    }
}
