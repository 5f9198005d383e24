//! *What if…*: a script that is written by acting in the picture.

use super::harness::probes::{assert_contains, logs, of_servers};
use super::harness::tab::Tab;
use crate::commands;
use crate::state::run_store::{RoundDraft, RoundKind};
use crate::state::setup::url_query;
use serde_json::json;
use wavetank_raft::Index;
use wavetank_timeline::Caption;
use wavetank_timeline::RunDocument;

const STORY: &str =
    "# One copy\nelect S1\npropose S1 x = 1\nreplicate S1 to S2\ncrash S1\nelect S3 by S2 S4\n";

fn open_script(text: &str) -> Tab {
    let tab = Tab::open("?seed=7");
    commands::open_script(&tab.page(), text, None);
    tab
}

fn lines(tab: &Tab) -> Vec<String> {
    tab.run().scripts().script().unwrap().played.lines().iter().map(|line| line.text.clone()).collect()
}

fn read(tab: &Tab, selector: &str) -> String {
    tab.settle();
    tab.render().text(selector)
}

/// Selects a server, and presses one of the buttons beside it.
#[track_caller]
fn act(tab: &Tab, server: &str, command: &str) {
    tab.run().scripts().choose_server(server.parse().unwrap());
    tab.render().text(&format!(".beside-actions [data-do={command}]"));
    tab.perform(&format!("{command} {server}"));
}

fn play_draft(tab: &Tab) {
    assert!(tab.render().has("[data-do=play-round]"));
    tab.run().scripts().add_lines(&tab.run().scripts().draft().unwrap().line()).unwrap();
}

#[track_caller]
fn round(tab: &Tab, server: &str, command: &str, others: &[&str]) {
    act(tab, server, command);
    others.iter().for_each(|other| tab.run().scripts().choose_server(other.parse().unwrap()));
    play_draft(tab);
}

#[test]
fn every_story_plays_as_written() {
    let tab = Tab::open("?seed=7");
    for story in std::fs::read_to_string("../../tests/data/tables/scripts.txt").unwrap().split("\n\n").skip(1)
    {
        tab.run().scripts().open_script(story, None).unwrap();
        let script = tab.run().scripts().script().unwrap();
        assert!(script.played.lines()[1..].iter().all(|line| line.status.name() == "played"), "{story}");
    }
}

#[test]
fn back_and_next_go_through_the_lines_of_a_script() {
    let tab = open_script(STORY);
    assert!(read(&tab, ".caption-text").starts_with("S3 is not elected: it has votes from only 2 of 5"));
    assert!(tab.render().has(".decision-band > *"));
    let mut told = Vec::new();
    for _ in 0..5 {
        told.insert(0, read(&tab, ".caption-text"));
        tab.press("previous-caption");
    }
    assert_eq!(told[0], "One copy.");
    for caption in told {
        tab.press("next-caption");
        assert_eq!(read(&tab, ".caption-text"), caption);
    }
    assert!(tab.render().has("[data-do=next-caption][aria-disabled=true]"));
}

#[test]
fn figure_8_is_built_by_the_buttons_beside_the_servers_with_both_endings() {
    let tab = Tab::open("?seed=7");
    tab.perform("what-if");
    round(&tab, "S1", "elect", &[]);
    act(&tab, "S1", "propose");
    round(&tab, "S1", "replicate", &["S2"]);
    act(&tab, "S1", "crash");
    round(&tab, "S5", "elect", &["S3", "S4"]);
    act(&tab, "S5", "propose");
    act(&tab, "S5", "crash");
    act(&tab, "S1", "restart");
    round(&tab, "S1", "elect", &["S2", "S3"]);
    round(&tab, "S1", "replicate", &["S3"]);
    assert_eq!(logs(&tab.run()), ["1", "1", "1", "", "2"]);
    assert_contains(&read(&tab, ".verdict"), "x = 1 can still be kept or lost");

    act(&tab, "S1", "crash");
    assert_contains(&read(&tab, ".verdict"), "S1 and S5 can only win after a restart");
    let winning = tab.render().attribute("[data-winner=S5]", "title").unwrap();
    tab.run().scripts().add_lines(&winning.replace(", ", "\n")).unwrap();
    round(&tab, "S5", "replicate", &[]);
    assert_eq!(logs(&tab.run()), ["1", "2", "2", "2", "2"]);
    assert_eq!(lines(&tab).last_chunk().unwrap(), &["crash S1", "restart S5", "elect S5", "replicate S5"]);

    (0..3).for_each(|_| tab.press("undo-action"));
    act(&tab, "S1", "propose");
    round(&tab, "S1", "replicate", &["S2", "S3"]);
    assert_eq!(tab.render().texts("[data-winner]"), ["S1", "S2", "S3"]);
}

#[test]
fn a_round_has_limits_and_can_be_given_up() {
    let tab = open_script("elect S1\npropose S1 x = 1\npropose S1 y = 2");
    act(&tab, "S1", "replicate");
    tab.run().scripts().choose_server("S3".parse().unwrap());
    let page = tab.render();
    assert_eq!(page.texts("[data-choose][aria-pressed=true]"), ["S3"]);
    assert_eq!(page.attributes(".draft option", "value"), ["0", "1"]);
    page.assert_says(".draft label", "No replies");
    let kind = RoundKind::Replicate { up_to: Some(Index(1)), is_unanswered: true };
    tab.run().scripts().set_draft(tab.run().scripts().draft().map(|draft| RoundDraft { kind, ..draft }));
    play_draft(&tab);
    assert_eq!(lines(&tab).last().unwrap(), "replicate S1 to S3 up to 1 unanswered");

    act(&tab, "S2", "elect");
    tab.perform("close");
    assert!(tab.run().scripts().has_script() && !tab.render().has("[data-do=play-round]"));
}

#[test]
fn a_round_is_captioned_in_order_and_can_be_asked_why() {
    let tab = open_script("servers 3\nelect S1\nx = 1\nreplicate S1");
    assert_contains(&read(&tab, ".caption-text"), "S1 commits x = 1");
    assert_contains(&read(&tab, ".caption-more"), "succeeded");

    let tab = open_script(STORY);
    tab.settle();
    assert!(tab.render().has(".caption [data-do=why]"));
    let event = tab.run().caption(None).unwrap().event().unwrap();
    assert!(tab.run().with_run(|run| run.event(event).unwrap().refused_request().is_some()));
}

#[test]
fn a_crash_before_the_answer_and_the_retry_are_one_press_each() {
    let tab = open_script("servers 3\nelect S1\nincrement n");
    tab.press("crash-before-answer");
    round(&tab, "S2", "elect", &[]);
    tab.press("retry-request");
    round(&tab, "S2", "replicate", &[]);
    assert_eq!(
        lines(&tab)[3..],
        ["replicate S1 unconfirmed", "crash S1", "elect S2", "retry C1", "replicate S2"]
    );
    assert_contains(&read(&tab, ".caption-text"), "has taken effect twice");
}

#[test]
fn a_split_vote_is_one_press() {
    let tab =
        open_script("elect S1\npropose S1 x = 1\npropose S1 y = 2\nreplicate S1 to S3 up to 1 unanswered");
    tab.press("split-vote");
    assert_contains(&read(&tab, ".caption-text"), "The vote is split");
    assert_eq!(
        of_servers(&tab.run(), "role"),
        json!(["follower", "candidate", "candidate", "candidate", "follower"])
    );
}

#[test]
fn a_script_continues_from_the_present_moment_and_time_runs_on_from_its_end() {
    let tab = Tab::open("?seed=7");
    let run = tab.run();
    tab.run_for(420);
    tab.enter("x = 1");
    tab.run_for(480);
    let before = of_servers(&run, "log");
    assert_eq!(logs(&run), ["1"; 5]);
    act(&tab, "S4", "what-if-here");
    assert_eq!(of_servers(&run, "log"), before);
    assert!(tab.render().has(".beside-actions [data-do=elect]"));
    round(&tab, "S4", "elect", &[]);
    assert_contains(&read(&tab, ".caption-text"), "S4 becomes leader");

    tab.press("let-time-run");
    assert!(!run.scripts().has_script());
    tab.run_for(500);
    assert!(run.now_us() >= 1_400_000);
}

#[test]
fn a_typed_state_is_the_first_line_of_a_script() {
    let state = url_query::encode("S1:L2 12 / S2:F2 12 / S3:F2 1 / S4:F2 1 / S5:F2 1");
    let tab = Tab::open(&format!("?seed=7&state={state}"));
    tab.press("what-if");
    act(&tab, "S1", "crash");
    assert_eq!(logs(&tab.run()), ["12", "12", "1", "1", "1"]);
    assert_contains(&read(&tab, ".verdict"), "Entry 2 of term 2 can still be kept or lost");
}

#[test]
fn a_comment_is_one_headline_in_the_script_and_in_its_file() {
    for comment in ["1. S1 crashes", "Old leader vs. New leader", "It’s Dr. Who", "Who leads now?"] {
        let tab = open_script(&format!("elect S1\n# {comment}\ncrash S1"));
        let headline = if comment.ends_with('?') { comment.into() } else { format!("{comment}.") };
        let assert_caption = || {
            assert_eq!(read(&tab, ".caption-text"), headline);
            assert_eq!(read(&tab, ".caption-allowed"), "S1 crashes.");
        };
        assert_caption();

        reopen(&tab, |_| {});
        assert_caption();
    }
}

#[test]
fn a_value_with_a_full_stop_stays_in_its_headline() {
    let tab = open_script("elect S1\npropose S1 who = It’s Dr. Who");
    assert_contains(&read(&tab, ".caption-text"), "It’s Dr. Who");
    reopen(&tab, |_| {});
    assert_contains(&read(&tab, ".caption-text"), "It’s Dr. Who");
}

#[test]
fn a_caption_of_an_earlier_release_is_split_after_its_first_sentence() {
    let tab = open_script("elect S1");
    let text = "S1 wins. It leads term 1. Nobody objects.";
    let stored = serde_json::json!({ "until": 1, "text": text });
    reopen(&tab, |document| {
        let caption = &mut document.branches[0].captions[0];
        *caption = Caption { until: caption.until, ..serde_json::from_value(stored.clone()).unwrap() };
    });
    assert_eq!(read(&tab, ".caption-text"), "S1 wins.");
    assert_eq!(read(&tab, ".caption-allowed"), "It leads term 1. Nobody objects.");
    let saved = serde_json::to_value(&tab.run().document().branches[0].captions[0]).unwrap();
    assert_eq!(saved["text"], "S1 wins.\nIt leads term 1. Nobody objects.");
}

/// Opens the script's run from its file, without the script.
fn reopen(tab: &Tab, change: impl FnOnce(&mut RunDocument)) {
    let mut document = RunDocument::from_text(&tab.run().document().to_json()).unwrap();
    document.script = None;
    change(&mut document);
    tab.run().open_document(&document).unwrap();
    assert!(tab.run().walkthroughs().has_recorded_walkthrough());
}

#[test]
fn a_new_line_goes_below_the_setup() {
    for setup in ["seed 7", "seed 7\nmanual\noption preVote on\nrule sessions off"] {
        let tab = open_script(&format!("servers 5\n{setup}"));
        tab.run().scripts().edit_line(0, "servers 3").unwrap();
        round(&tab, "S1", "elect", &["S2"]);
        assert_eq!(lines(&tab).join("\n"), format!("servers 3\n{setup}\nelect S1 by S2"));
        assert_eq!(of_servers(&tab.run(), "role"), json!(["leader", "follower", "follower"]));

        tab.run().scripts().show_line(1);
        let label = tab.render().attribute(".script-field textarea", "aria-label").unwrap();
        assert_contains(&label, &format!("after line {}", lines(&tab).len() - 1));
    }
}

#[test]
fn a_failed_line_shows_its_error_once_from_the_start() {
    let script = "#script=elect%20S1%0Acrash%20S1%0Areplicate%20S1";
    let tab = Tab::open(&format!("?seed=7{script}"));
    let why = tab.run().scripts().script().unwrap().played.lines()[2].words.concat();
    for _ in 0..3 {
        assert_eq!(read(&tab, "#main").matches(&why).count(), 1, "{why}");
        assert_contains(&read(&tab, ".script-controls .trouble"), "line 3");
        tab.run().step_to_next_caption();
    }
    tab.perform("what-if");
    assert_eq!(read(&tab, "#main").matches(&why).count(), 1, "{why}");
    assert!(tab.render().has(".script .failed[data-line=\"3\"]"));
    drop(tab);

    let presented = Tab::open(&format!("?present{script}"));
    assert_contains(&presented.run().notices().current().unwrap().text.to_string(), &why);
}
