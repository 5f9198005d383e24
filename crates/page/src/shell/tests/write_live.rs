//! The live run beside the editor: a learner's servers, and the lines that they run.

use super::harness::write_screen::{PYTHON, WriteTab, patch};
use crate::commands::try_dispatch_raw;
use crate::screens::write_server::{LiveScene, shown_step};
use crate::state::run_store::{RunStore, SelectedItem};
use wavetank_guest::{CourseStage, StepLines};
use wavetank_raft::ServerId;
use wavetank_sim::Action;
use wavetank_timeline::SeekTarget;

const COMMAND_HANDLER: &str = "def on_command(self, command: str) -> None:\n";

fn watch(code: &str, stage: CourseStage) -> WriteTab {
    let write = WriteTab::open("python", stage, code);
    write.watch(stage);
    write
}

fn on_command(line: &str) -> String {
    patch(PYTHON, COMMAND_HANDLER, &format!("{COMMAND_HANDLER}        {line}\n"))
}

fn leader_term(run: &RunStore) -> Option<u64> {
    run.with_run(|run| run.world().leader().map(|leader| leader.node.term().0))
}

fn has_committed(run: &RunStore, index: u64) -> bool {
    run.with_run(|run| run.world().servers().iter().all(|server| server.node.commit().0 == index))
}

fn list_up(run: &RunStore) -> Vec<bool> {
    run.with_run(|run| run.world().servers().iter().map(|server| server.is_active()).collect())
}

fn is_in_term_zero(run: &RunStore) -> bool {
    run.with_run(|run| run.world().servers().iter().all(|server| server.node.term().0 == 0))
}

/// The marks that the editor gets, as JSON.
fn read_marks(write: &WriteTab) -> String {
    match &shown_step(&write.tab.run(), &write.screen.shown_run()).unwrap().lines {
        StepLines::Ran(marks, _) => serde_json::to_string(marks).unwrap(),
        _ => String::new(),
    }
}

#[test]
fn a_cluster_commits_outlives_its_leader_prints_rewinds_and_branches() {
    let won = "        self.leader = self.me\n";
    let write =
        watch(&patch(PYTHON, won, &format!("{won}        print('<i>I won</i>')\n")), CourseStage::Commit);
    let run = write.tab.run();
    assert!(!write.render().text("main").contains("No voter is running"));
    write.play_until(|run| has_committed(run, 1));
    assert!(write.tab.enter("x = 1"));
    write.play_until(|run| has_committed(run, 2));
    let term = leader_term(&run);
    write.press("crash-leader");
    write.play_until(|run| leader_term(run) > term);
    run.pause();
    let printed = write.render().texts(".write-printed samp");
    assert_eq!(Vec::from_iter(printed.iter().map(|line| &line[2..])), [" | <i>I won</i>"; 2]);

    let first = ServerId::new(1).unwrap();
    let refusal = try_dispatch_raw(&run, Action::Snapshot { server: first }).unwrap_err().to_string();
    assert!(refusal.contains("needs Wavetank's own code"), "{refusal}");
    run.seek(SeekTarget::Time(1000));
    write.answer();
    assert!(is_in_term_zero(&run) && !write.render().has(".write-printed"));

    try_dispatch_raw(&run, Action::crash(first)).unwrap();
    write.play_until(|run| leader_term(run).is_some());
    let up = list_up(&run);
    assert!(!up[0] && up[1..].iter().all(|is_up| *is_up), "{up:?}");
    assert_eq!(run.branch_count(), 2);
    assert!(!write.render().text("main").contains("new branch"));
}

#[test]
fn a_handler_that_fails_stops_the_run_with_its_error() {
    let write = watch(&on_command("missing()"), CourseStage::Commit);
    write.play_until(|run| !run.is_playing());
    let notice = write.render().text(".notice");
    assert!(notice.starts_with("Your servers can't continue") && notice.contains("NameError"), "{notice}");
}

#[test]
fn the_marks_follow_next_back_and_the_selected_server() {
    let write = watch(PYTHON, CourseStage::Commit);
    let run = write.tab.run();
    run.pause();
    assert!(is_in_term_zero(&run) && !list_up(&run).contains(&false));
    let stands = "role: 'follower' → 'candidate'";
    for (button, note) in
        [("next-caption", stands), ("next-caption", "replies to"), ("previous-caption", stands)]
    {
        write.press(button);
        assert!(read_marks(&write).contains(note), "{button}: {}", read_marks(&write));
    }

    let other =
        run.with_run(|run| run.world().servers().iter().find(|it| it.node.term().0 == 0).unwrap().node.id());
    run.selection().set(Some(SelectedItem::Server(other)));
    write.answer();
    assert_eq!(
        write.render().text(".write-task"),
        format!("The marked lines ran in this step: {other} starts.")
    );
}

#[test]
fn start_over_takes_the_new_code() {
    let write = watch(PYTHON, CourseStage::Commit);
    write.enter(&on_command("print('new code')"));
    write.render().assert_says(".write-outdated", "Press Start over to run the new code");
    write.screen.start_over();
    write.answer();
    write.play_until(|run| has_committed(run, 1));
    let page = write.render();
    page.assert_says(".write-printed", "new code");
    assert!(!page.has(".write-outdated"));
}

#[test]
fn servers_without_timers_are_said_to_be_idle() {
    let write = WriteTab::open("python", CourseStage::Vote, wavetank_guest::PYTHON[0].1);
    write.screen.watch(LiveScene::Cluster(5));
    write.answer();
    write.render().assert_says(".write-scene", "your servers haven't set a timer");
}

#[test]
fn a_replay_that_differs_marks_nothing_and_says_so() {
    // Each start of a server waits longer than the one before.
    let code =
        patch(PYTHON, "class Server:", "import itertools\nSTARTS = itertools.count(9000)\nclass Server:");
    let start = "        self.last_applied = 0\n";
    let code = patch(&code, start, &format!("{start}        io.set_timer('late', next(STARTS))\n"));
    let write = watch(&code, CourseStage::Win);
    let task = write.render().text(".write-task");
    assert!(
        task.starts_with("No lines are marked, because S") && task.contains("answered differently"),
        "{task}"
    );
    assert_eq!(read_marks(&write), "");
}

#[test]
fn next_waits_for_the_sandbox_when_it_looks_further_ahead_than_that_has_played() {
    let write = watch(PYTHON, CourseStage::Commit);
    write.play_until(|run| has_committed(run, 1));
    write.tab.run_for(400);
    write.tab.perform("next-caption");
    assert!(!write.render().has(".notice"));
    (0..5).for_each(|_| write.answer());
    write.render().assert_says(".notice", "Nothing new happened");
}
