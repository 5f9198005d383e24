//! A partition with a client on each side, and what the write field does with its input.

use super::harness::staging::{
    enter_and_run, headline, lesson, of_servers, open_lesson_file, open_step, paused_at, put, use_control,
    watch,
};
use super::harness::steps::{act, actions, server as id, state};
use super::harness::tab::Tab;
use crate::commands::RequestRoute;
use crate::panels::console;
use serde_json::json;

const SIDES_LESSON: &str = include_str!("../../../../../tests/page/sides-lesson.md");

/// Five servers, of which S4 leads.
fn open_led() -> Tab {
    paused_at("?seed=11", 1000)
}

/// Does what the button *Send at …* does.
#[track_caller]
fn send_at(tab: &Tab, server: u8, line: &str) {
    tab.render().assert_says("[data-do=ask-side]", &format!("Send at S{server}"));
    assert!(console::submit(&tab.run(), line, RequestRoute::Local(id(server))));
}

#[track_caller]
fn read_note(tab: &Tab, client: &str) -> String {
    tab.render().text(&format!("[data-client={client}] .client-note"))
}

#[test]
fn the_textbook_scene_shows_a_lost_write_a_stale_read_and_the_repair() {
    let tab = open_led();
    enter_and_run(&tab, "", 300);
    assert_eq!(read_note(&tab, "C14"), "x = 1 ✓");

    for command in ["cut-off-leader", "change-side S2", "change-side S5"] {
        tab.perform(command);
    }
    let page = tab.render();
    assert_eq!(page.texts(".client-name"), ["client at S1", "client at S4"]);
    assert_eq!(page.attributes("[data-log]", "data-log"), ["S1", "S3", "S5", "S2", "S4"]);
    assert_eq!(page.texts("[data-do=ask-side]"), ["Send at S1", "Send at S4"]);
    assert_eq!(page.count(".log-wall"), 1);
    assert_eq!(page.count(":is([data-server=S2], [data-log=S2])[aria-label*='partition with S4']"), 2);

    send_at(&tab, 4, "");
    send_at(&tab, 1, "");
    tab.run_for(1500);
    assert_eq!([read_note(&tab, "C14"), read_note(&tab, "C11")], ["x = 2 (no answer)", "x = 3 ✓"]);
    tab.render().assert_says(".caption-more", "x = 2 will be overwritten");

    tab.perform("read-memory S4");
    tab.run_for(100);
    assert_eq!(read_note(&tab, "C14"), "get x → 1 ✕ stale");
    assert_eq!(
        tab.render().text(".caption-text"),
        "The client at S4 reads x = 1, which is stale: x = 3 is committed."
    );

    tab.press("heal");
    tab.run_for(300);
    tab.render().assert_says(".caption", "up to date again");
    tab.render().assert_says(".caption", "x = 2 was overwritten");
    assert_eq!(read_note(&tab, "C14"), "get x → 1 ✕ stale");
    assert_eq!(of_servers(&state(&tab), "store"), vec![json!({"x": "3"}); 5]);
}

#[test]
fn the_buttons_of_the_sides_are_ordered_as_in_the_picture_and_enter_sends_on_the_side_used_last() {
    let tab = open_led();
    act(&tab, json!({"partition": {"groups": [["S4"], ["S1", "S2", "S3", "S5"]]}}));
    assert_eq!(tab.render().texts("[data-do=ask-side]"), ["Send at S4", "Send at S1"]);
    assert!(tab.enter("a = 1"));
    send_at(&tab, 1, "b = 2");
    assert!(tab.enter("c = 3"));
    let senders = actions(&tab).into_iter().skip(1).map(|action| action["submit"]["client"].clone());
    assert_eq!(Vec::from_iter(senders), ["C14", "C11", "C11"]);
}

#[test]
fn the_fields_client_follows_the_leader_and_leaves_one_copy_of_a_write_that_no_majority_stores() {
    let tab = open_led();
    for line in ["x = 1", "kill S4", "x = 2"] {
        enter_and_run(&tab, line, 4000);
    }
    let leader = tab.run().with_run(|run| run.world().leader().unwrap().node.id());
    assert_eq!(tab.render().texts(".client-name"), [format!("client at {leader}")]);

    for follower in [1, 2, 3, 5].map(id).into_iter().filter(|id| *id != leader) {
        enter_and_run(&tab, &format!("kill {follower}"), 0);
    }
    enter_and_run(&tab, "increment n", 4000);
    let server = &state(&tab)["servers"][leader.slot()];
    assert_eq!([&server["commit"], &server["lastIndex"]], [2, 3]);
}

#[test]
fn the_lines_of_students_programs_do_what_they_mean() {
    let tab = open_led();
    for line in ["x = 5", "\"SET x=101\"", "exit", "quit", "set 2 CANDIDATE", "set 9 LEADER"] {
        assert!(tab.enter(line), "{line}");
    }
    let write = |value| json!({"submit": {"client": "C14", "op": put("x", value)}});
    assert_eq!(
        actions(&tab),
        [write("5"), write("101"), json!({"fire": {"server": "S2", "timer": "election"}})]
    );
    tab.render().assert_says(".command-answer .console-error", "S9");
}

#[test]
fn the_field_keeps_a_near_assignment_back_and_plays_a_round_that_one_undo_removes() {
    let tab = open_led();
    assert!(!tab.enter("z <- 3"));
    tab.render().assert_says(".notice", "Did you mean ‘z = 3’?");
    assert!(actions(&tab).is_empty());

    assert!(tab.enter("elect S1 by S3"));
    tab.render().assert_says(".command-answer", "S1 is not elected: it has votes from only");
    tab.press("undo-action");
    assert!(actions(&tab).is_empty());
}

#[test]
fn the_field_replicates_text_and_runs_commands() {
    let tab = Tab::with_tools("?seed=7");
    tab.run_for(1000);
    assert_eq!(tab.render().attributes(".ask .field", "placeholder"), ["x = 1"]);
    assert!(tab.enter("UPDATE status=active") && tab.enter("hello"));
    let ops = actions(&tab).into_iter().map(|action| action["submit"]["op"].clone());
    assert_eq!(Vec::from_iter(ops), [put("status", "active"), json!({"submit": {"text": "hello"}})]);

    for command in ["status", "show_log"] {
        assert!(tab.enter(command));
        assert!(tab.render().has(".command-answer table"));
        assert_eq!(tab.render().texts(".command-answer .console-typed"), [command]);
    }
}

#[test]
fn in_a_restricted_step_the_field_runs_no_command_that_changes_the_run() {
    let tab =
        open_lesson_file("# Write\nminutes: 1\n\nWrite something.\n\n```start\nservers 3\n```\ntools: ask\n");
    let before = actions(&tab);
    tab.enter("wipe S1");
    tab.render().assert_says(".notice", "is a command for the console");
    assert_eq!(actions(&tab), before);
}

#[test]
fn a_headline_stays_long_enough_to_be_read_and_the_key_events_tell_the_same_lines_as_back() {
    let tab = Tab::with_tools("?seed=11");
    tab.run_for(1000);
    let _reader = tab.run().wait_for_reader(None);
    assert!(tab.enter("x = 1"));
    tab.run().play();
    tab.play_until(|| headline(&tab).contains("appends x = 1"));
    tab.wait(1400);
    assert!(headline(&tab).contains("appends x = 1"), "{}", headline(&tab));
    tab.play_until(|| headline(&tab).contains("commits x = 1"));

    tab.perform("previous-caption");
    let stored = "S1, S2, S3 and S5 add x = 1 to their logs";
    assert_eq!(tab.render().text(".caption-text"), format!("{stored}."));
    tab.run().play();
    tab.play_until(|| of_servers(&state(&tab), "commit") == [1; 5]);
    tab.run_for(0);
    let rows = tab.render().texts(".feed-row");
    for text in [stored, "that x = 1 is committed"] {
        assert_eq!(rows.iter().filter(|row| row.contains(text)).count(), 1, "{text}: {rows:#?}");
    }
}

#[test]
fn a_tip_asks_only_for_what_the_cluster_allows() {
    let tab = paused_at("?servers=1&seed=1", 1000);
    enter_and_run(&tab, "x = 1", 300);
    assert_eq!(tab.render().attributes(".tip", "data-tip"), ["back"]);
}

#[test]
fn a_lessons_step_can_offer_the_sides() {
    let tab = open_lesson_file(SIDES_LESSON);
    send_at(&tab, 2, "");
    tab.run_for(500);
    assert!(read_note(&tab, "C12").ends_with('✓'));
    assert_eq!(read_note(&tab, "C11"), "x = 2 (no answer)");
}

#[test]
fn without_sides_a_lessons_field_sends_through_c1_which_its_goals_are_about() {
    let tab = open_lesson_file(&SIDES_LESSON.replace("tools: ask", "tools: heal, ask"));
    tab.perform("heal");
    assert!(tab.enter(""));
    let sent = actions(&tab).pop().unwrap();
    assert_eq!(Vec::from_iter(sent["submit"].as_object().unwrap().keys()), ["op"]);
}

#[test]
fn a_steps_own_buttons_show_the_client_on_each_side_and_play_past_a_violation_to_the_goals() {
    let tab = open_step("faults", 4);
    assert_eq!(tab.render().attributes("[data-client]", "data-client"), ["C11", "C13"]);
    use_control(&tab, "Write x = 1 at S1");
    use_control(&tab, "Write x = 2 at S3");
    tab.run().play();
    watch(&tab);
    assert!(lesson(&tab).is_solved());
    assert_eq!([read_note(&tab, "C11"), read_note(&tab, "C13")], ["x = 1 ✓", "x = 2 ✓"]);
}
