//! What the console and the write field answer.

use super::harness::rendered::Rendered;
use super::harness::steps::{assert_notice, elected, paused_at, show, state};
use super::harness::tab::Tab;
use crate::panels::console;
use crate::state::drawer::DrawerTab;

/// Types lines into the console, and shows it with all answers that have arrived.
pub fn type_lines(tab: &Tab, lines: &[&str]) -> Rendered {
    console::poll(&tab.run());
    for line in lines {
        console::execute(&tab.run(), line);
        console::poll(&tab.run());
    }
    show(tab, DrawerTab::Console)
}

#[test]
fn the_commands_of_lessons_elect_a_leader_by_hand() {
    let lines = ["state S1:F0 / S2:F0 / S3:F0", "manual", "timeout S1", "exchange S1 S2", "state"];
    type_lines(&paused_at("?seed=7", 0), &lines).assert_says(".console-text", "S1:L1");
}

#[test]
fn the_console_shows_tables_help_and_errors_as_text() {
    let page = type_lines(&paused_at("?seed=7", 0), &["kill S2", "STATUS", "<script>alert(1)</script>"]);
    assert_eq!(
        page.texts(".console thead th"),
        ["Server", "Role", "Term", "Status", "Last heard from", "Leader"]
    );
    assert_eq!(page.count(".console tbody tr"), 5);
    assert_eq!(page.texts(".console tbody tr:nth-child(2) > *")[..4], ["S2", "–", "0", "down"]);
    page.assert_says(".console-error", "There is no command ‘<script>alert(1)</script>’.");
    type_lines(&elected(), &["help"]).assert_says(".console-output", "partition S1 S2 | S3 S4 S5");
}

#[test]
fn a_value_is_put_answered_when_it_is_committed_and_read_again_and_markup_stays_text() {
    let tab = paused_at("?seed=1", 0);
    type_lines(
        &tab,
        &["state S3 leader", "put x <img src=x onerror=alert(1)>", "put x \"<b>1</b>\"", "get x"],
    );
    tab.run_for(1000);
    let page = type_lines(&tab, &[]);
    page.assert_says(".console-output", "S3 is the leader for term");
    page.assert_says(".console-output", "Text with spaces goes in quotes");
    let lines = page.texts(".console-text");
    let is_read =
        |line: &String| line.starts_with("get x – completed in ") && line.ends_with(" ms: <b>1</b>");
    assert!(lines.iter().any(is_read), "{lines:#?}");
    assert!(!page.has(".console-output :is(b, img)"));
}

#[test]
fn the_field_speaks_the_consoles_language_and_sends_no_mistyped_command() {
    let tab = elected();
    let count_entries = || {
        tab.run_for(300);
        state(&tab)["servers"][1]["log"].as_array().unwrap().len()
    };
    assert!(tab.enter("put y 2"));
    assert_eq!(count_entries(), 1);
    assert!(!tab.enter("gte y"), "it stays in the field, to be mended");
    assert_notice(&tab, "‘gte y’ was not sent. Did you mean ‘get y’?");
    assert_eq!(count_entries(), 1);
    tab.enter("put 1 FOLLOWER");
    assert_notice(
        &tab,
        "This sets the key ‘1’ to ‘FOLLOWER’. To make S1 a follower, type ‘state S1 follower’ in the console.",
    );
    assert_eq!(count_entries(), 2);
}
