//! What the picture draws in the steps of lessons: decisions, lost entries, majorities and the proof.

use super::harness::staging::{PHONE, answer, lesson, of_servers, open_step, resize, use_control, watch};
use super::harness::steps::state;
use super::harness::tab::Tab;
use super::waiting_messages::{read_card, tap_card};
use crate::picture::geometry::PixelSize;
use crate::screens::learn::playing::{attempt_tracking, step_navigation};
use serde_json::{Value, json};

fn go_on(tab: &Tab) {
    step_navigation::next(&tab.page());
    tab.finish_loading();
}

fn go_back(tab: &Tab) {
    step_navigation::back(&tab.page());
    tab.finish_loading();
}

/// Performs commands such as `fire S1`, and delivers the messages on ways such as `S1>S2`.
#[track_caller]
fn make_moves(tab: &Tab, moves: &[&str]) {
    for text in moves {
        if text.contains('>') {
            tap_card(tab, text)
        } else {
            tab.perform(text)
        }
        watch(tab);
    }
}

#[test]
fn an_append_entries_is_framed_names_its_condition_and_gives_way_to_the_retry() {
    let tab = open_step("consistency", 4);
    let read_frame = || tab.render().texts(".append-title, .append-fields");
    assert_eq!(read_card(&tab, "S1>S4"), ["from S1 · term 5", "entry 8", "prevLog 7, term 3"]);
    make_moves(&tab, &["S1>S4"]);
    assert_eq!(read_frame(), ["AppendEntries S1 → S4 ✕ rejected", "prevLogIndex 7 · prevLogTerm 3"]);
    tab.render().assert_says(".caption-text", "S4");

    make_moves(&tab, &["S4>S1"]);
    assert_eq!(read_frame(), ["AppendEntries S1 → S4 on its way", "prevLogIndex 6 · prevLogTerm 3"]);
    assert_eq!(tab.render().text("[data-log=S4] .progress-label"), "matchIndex 0 · nextIndex 7");
}

#[test]
fn in_figure_8_the_lost_entry_keeps_its_value_a_crash_keeps_a_commit_visible_and_the_overwrite_is_told() {
    let tab = open_step("figure-8", 6);
    let round = "Next requests and replies";
    for label in ["Restart S5, crash S1", "Time out S5", round, round, round] {
        use_control(&tab, label);
        watch(&tab);
    }
    let page = tab.render();
    assert_eq!(page.texts(".ghost text"), ["x = 2", "x = 2"]);
    assert_eq!(page.attributes("[data-log=S1] .cell", "data-index"), ["1", "2"]);
    assert_eq!(page.attributes("[data-log=S1] .cell.forgotten", "data-index"), ["1"]);
    page.assert_says(".caption-text", "discards");
}

#[test]
fn joint_consensus_shows_each_servers_configuration_and_a_tally_for_both_groups() {
    let tab = open_step("membership", 5);
    answer(&tab, 1);
    let page = tab.render();
    let (old, joint) = ("config {1,2,3}", "{1,2,3}+{1–5}");
    assert_eq!(page.texts(".server-remark"), [old, old, joint, joint, joint]);
    assert!(!page.text(".stage").contains("not a member"));
    page.assert_says(".caption-text", "S1 becomes leader");
    page.assert_says(".decision-band", "Votes that S1 counted");

    make_moves(&tab, &["fire S5"]);
    assert_eq!(tab.render().texts(".decision-band .tally b"), ["0 of 3", "1 of 5"]);
}

#[test]
fn a_stale_read_stays_marked() {
    let tab = open_step("reads", 2);
    answer(&tab, 1);
    assert_eq!(tab.render().text(".client-note.fault"), "get x → 1 ✕ stale");
}

#[test]
fn the_tours_votes_are_drawn_on_their_way_and_the_step_can_be_replayed() {
    let tab = open_step("tour", 7);
    watch(&tab);
    assert_eq!(tab.render().texts(".packet text"), ["vote?", "vote?"]);
    go_on(&tab);
    watch(&tab);
    assert!(tab.render().has("main:has(.lesson[data-watching=false]) [data-do=lesson-replay]"));
    tab.run().walkthroughs().restart_walkthrough();
    assert!(tab.render().has(".lesson[data-watching=true]"));
    watch(&tab);
    assert_eq!(tab.render().texts(".packet text"), ["yes", "yes"]);
}

#[test]
fn a_step_that_is_watched_continues_the_learners_own_run() {
    let tab = open_step("majority", 5);
    use_control(&tab, "Restart S4");
    tab.run().play();
    watch(&tab);
    assert!(lesson(&tab).is_solved());
    go_on(&tab);
    watch(&tab);
    assert!(tab.render().has(".lesson[data-step='6']"));
    // The first solution restarts S3.
    assert_eq!(of_servers(&state(&tab), "up"), [true, true, false, true, false]);
}

#[test]
fn an_inserted_step_lies_between_its_neighbours_whose_links_and_stored_answers_keep_their_numbers() {
    let tab = open_step("majority", 2);
    let assert_step = |step| assert_eq!(tab.address(), format!("?lesson=majority&step={step}"));
    go_on(&tab);
    assert_step(7);
    assert_eq!(tab.render().text("#lesson-place"), "Step 3 of 7");
    assert_eq!(tab.render().count("[data-pick]"), 5);
    let overlap = lesson(&tab).step().scene.majorities.as_ref().unwrap().compare().unwrap();
    let picked = serde_json::from_value(json!(["S3", "S4", "S5"])).unwrap();
    assert_eq!(overlap.judge(picked).0.to_string(), "S3 is in both groups, so the entry survives.");

    for step in [3, 4] {
        go_on(&tab);
        assert_step(step);
    }
    answer(&tab, 1);
    let stored: Value = serde_json::from_str(&tab.storage.items.borrow()["lessons"]).unwrap();
    assert_eq!(stored["lessons"][0]["lesson"], "majority@2f66294c");
    assert_eq!(stored["lessons"][0]["answers"], json!([[3, {"chosen": 0, "right": 2}]]));
    for step in [3, 7, 2] {
        go_back(&tab);
        assert_step(step);
    }
}

#[test]
fn repair_is_taught_with_two_rows_and_all_deleted_entries_until_a_third_server_takes_part() {
    let tab = open_step("repair", 2);
    answer(&tab, 1);
    assert_eq!(tab.render().attributes(".log-row", "data-log"), ["S1", "S3"]);
    assert_eq!(tab.render().texts(".ghost text"), ["term 2", "term 2", "term 2", "term 3"]);
    go_on(&tab);
    assert!(!tab.render().has("[data-log=S2]"));
    make_moves(&tab, &["fire S2"]);
    assert!(tab.render().has("[data-log=S2]"));
}

#[test]
fn a_questions_message_has_a_card_and_its_predicted_event_plays_on_after_a_violation() {
    let tab = open_step("study-before", 7);
    resize(&tab, PixelSize { height: 369.0, ..PHONE });
    tab.render().assert_says(".mail[data-message^='S2>S1']", "got it");
    go_back(&tab);
    answer(&tab, 1);
    assert_eq!(state(&tab)["leaders"], json!(["S1", "S3"]));
}

#[test]
fn a_challenge_shows_the_newest_messages_and_resumes_however_one_returns() {
    let tab = open_step("honest-loss", 1);
    resize(&tab, PixelSize { width: 619.0, height: 616.0 });
    let read_terms = || of_servers(&state(&tab), "term");
    assert!(!tab.render().has("[data-do=tools]"));
    make_moves(&tab, &["fire S1", "S1>S2", "S2>S1", "propose S1", "fire S2"]);
    assert_eq!(tab.render().count("[data-inbox=S3] .mail"), 2);
    assert_eq!(tab.render().count(".mail[data-message^='S2>S3']"), 1);

    go_on(&tab);
    go_back(&tab);
    assert_eq!(read_terms(), [1, 2, 0]);
    let choose = |name| {
        tab.page().open_lesson(name, 0);
        tab.finish_loading();
    };
    choose("three-kings");
    make_moves(&tab, &["fire S3"]);
    choose("honest-loss");
    assert_eq!(read_terms(), [1, 2, 0]);
    watch(&tab);
    attempt_tracking::undo(&tab.page());
    watch(&tab);
    assert_eq!(read_terms(), [1, 1, 0]);

    let other = Tab::with_storage(&tab.address(), &tab.storage);
    watch(&other);
    other.render().assert_says(".lesson", "Moves: 3");
}

#[test]
fn the_proof_names_the_rule_that_is_off_and_a_witness_that_forgets_its_log_breaks_a_link() {
    let tab = open_step("proof", 9);
    resize(&tab, PHONE);
    tab.render().assert_says(".rules-badge", "the log survives a crash");
    for (label, links, told) in [
        ("Restart S1", ["holds"; 4], &["denies vote"][..]),
        ("Restart S3", ["holds", "holds", "broken", "untested"], &["witness", "lost it", "votes for S5"]),
    ] {
        use_control(&tab, label);
        watch(&tab);
        let page = tab.render();
        assert_eq!(page.attributes(".proof [data-link]", "data-state"), links);
        told.iter().for_each(|part| page.assert_says("[data-row=S3]", part));
    }
    assert!(lesson(&tab).is_solved());
}

#[test]
fn the_proof_highlights_the_link_that_a_step_is_about() {
    let links = ["overlap", "order", "persistence", "comparison", "comparison"];
    for step in 2..=11 {
        let marked = open_step("proof", step).render().attributes("[data-link][aria-current]", "data-link");
        let expected = (3..=7).contains(&step).then(|| links[step - 3]);
        assert_eq!(marked, expected.as_slice(), "step {step}");
    }
}
