//! While a script is open, every way of acting writes a line, and *Undo* takes back an edit.

use super::member_changes::remove_server;
use super::{dispatch_action, dispatch_actions, execute_console_line};
use crate::state::run_store::{NoAutosave, RoundDraft, RoundKind, RunStore, sides};
use wavetank_console::{ConsoleShell, parse};
use wavetank_raft::{ServerId, ServerSet};
use wavetank_sim::{Action, Setup};
use wavetank_timeline::StartState;

fn s(number: u8) -> ServerId {
    ServerId::new(number).unwrap()
}

fn open(lines: &str) -> RunStore {
    let run_store = RunStore::new_headless(&Setup::new(5, 1), StartState::Empty, &NoAutosave, true).unwrap();
    run_store.scripts().open_script(&lines.replace("; ", "\n"), None).unwrap();
    run_store
}

fn read(run_store: &RunStore) -> String {
    run_store.scripts().script().unwrap().played.transcript.text().trim().replace('\n', "; ")
}

fn type_line(run_store: &RunStore, line: &str) {
    execute_console_line(run_store, &mut ConsoleShell::new(), line, parse(line));
}

type Gesture = fn(&RunStore);

#[test]
fn each_gesture_writes_its_lines_and_is_undone_as_one() {
    let before = "elect S1; propose S1 x = 1; replicate S1";
    let gestures: [(Gesture, &str); 4] = [
        (|it| dispatch_action(it, Action::crash(s(2))), "crash S2"),
        (
            |it| dispatch_actions(it, it.with_run(|run| sides::cut_links(run.world(), &[(s(1), s(2))]))),
            "cut S1 S2; cut S2 S1",
        ),
        (|it| remove_server(it, s(5)), "crash S5; remove S5"),
        (
            |it| ["status", "elect S2 by S3", "kill S9"].into_iter().for_each(|line| type_line(it, line)),
            "elect S2 by S3",
        ),
    ];
    for (gesture, lines) in gestures {
        let run_store = open(before);
        let digest = run_store.with_run(|run| run.digest());
        gesture(&run_store);
        assert_eq!(read(&run_store), format!("{before}; {lines}"));
        assert_eq!(run_store.recording(), open(&read(&run_store)).recording());

        run_store.undo();
        assert_eq!((read(&run_store).as_str(), run_store.with_run(|run| run.digest())), (before, digest));
        assert!(!run_store.can_undo());
        run_store.redo();
        assert_eq!(read(&run_store), format!("{before}; {lines}"));
    }
}

#[test]
fn a_line_goes_after_the_moment_that_is_shown_and_the_rest_plays_again() {
    let run_store = open("elect S1; propose S1 x = 1; # Copy; replicate S1");
    run_store.step_back();
    dispatch_action(&run_store, Action::crash(s(1)));
    assert_eq!(read(&run_store), "elect S1; propose S1 x = 1; crash S1; # Copy; replicate S1");
    assert_eq!(run_store.scripts().script().unwrap().played.transcript.failure(), Some(4));

    run_store.scripts().edit_line(2, "crash S2").unwrap();
    let script = run_store.scripts().script().unwrap();
    assert_eq!((script.done, script.is_at_end, script.played.transcript.failure()), (3, false, None));
    run_store.step_to_next_caption();
    assert_eq!(run_store.with_run(|run| run.checker().committed().0), 1);
}

#[test]
fn an_impossible_new_line_is_refused_with_its_reason() {
    let run_store = open("elect S1");
    assert!(run_store.scripts().add_lines("replicate S2").unwrap_err().contains("S2 is not a leader"));
    assert!(run_store.scripts().add_lines("elcet S2").is_err());
    assert_eq!((read(&run_store).as_str(), run_store.can_undo()), ("elect S1", false));
}

#[test]
fn stepping_past_either_end_keeps_the_script() {
    let run_store = open("elect S1; crash S1");
    let end = run_store.recording();
    (0..4).for_each(|_| run_store.step_back());
    assert!(run_store.is_manual() && run_store.scripts().script().unwrap().done == 0);
    (0..4).for_each(|_| run_store.step_to_next_caption());
    run_store.step_event();
    assert_eq!((run_store.recording(), run_store.scripts().has_script()), (end, true));
}

#[test]
fn taps_choose_the_servers_of_a_round() {
    let run_store = open("servers 5");
    run_store.scripts().set_draft(Some(RoundDraft {
        server: s(1),
        kind: RoundKind::Elect,
        chosen: ServerSet::EMPTY,
    }));
    [1, 2, 4, 3, 4].into_iter().for_each(|number| run_store.scripts().choose_server(s(number)));
    assert_eq!(
        (run_store.scripts().draft().unwrap().line().as_str(), run_store.selection().get()),
        ("elect S1 by S2 S3", None)
    );
}

#[test]
fn only_the_script_of_a_run_is_attached_to_it() {
    let run_store = open("elect S1; crash S1");
    run_store.open_document(&run_store.document().for_link()).unwrap();
    assert!(!run_store.scripts().attach_script("elect S2") && !run_store.scripts().has_script());
    assert!(
        run_store.scripts().attach_script("# Other words\nelect S1\nkill S1")
            && run_store.scripts().has_script()
    );
}

#[test]
fn a_round_that_moves_nothing_is_a_step_too() {
    let run_store = open("elect S1; partition S1; replicate S1; expect leaders = 1");
    let is_told =
        || run_store.walkthroughs().walkthrough().unwrap().step().unwrap().text.headline.contains("cut off");
    let read = || run_store.scripts().script().map(|script| (script.done, is_told()));
    assert_eq!(read(), Some((4, true)));
    run_store.step_back();
    assert_eq!(read(), Some((2, false)));
    run_store.step_to_next_caption();
    assert_eq!(read(), Some((4, true)));
}
