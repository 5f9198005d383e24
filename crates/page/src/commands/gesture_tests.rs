//! What one gesture does to a run, and how *Undo* takes it back.

use super::member_changes::{add_server, remove_server};
use super::{dispatch_action, dispatch_actions, execute_console_line};
use crate::state::run_store::membership::displayed_configuration;
use crate::state::run_store::{NoAutosave, NoticeKind, RunStore, sides};
use wavetank_console::ConsoleShell;
use wavetank_raft::{ConfigChange, ServerId, ServerSet};
use wavetank_sim::{Action, Setup};
use wavetank_timeline::{BRANCHES_MAX, Run, SeekTarget, StartState, Timeline};

fn s(number: u8) -> ServerId {
    ServerId::new(number).unwrap()
}

/// Executes console commands in a new cluster. `wait` takes milliseconds.
fn play(servers: u8, seed: u64, commands: &str) -> RunStore {
    let run_store =
        RunStore::new_headless(&Setup::new(servers, seed), StartState::Empty, &NoAutosave, false).unwrap();
    execute(&run_store, commands);
    run_store
}

fn execute(run_store: &RunStore, commands: &str) {
    for line in commands.split("; ") {
        match line.strip_prefix("wait ") {
            Some(ms) => run_store.run_for(ms.parse::<u64>().unwrap() * 1000),
            None => {
                _ = execute_console_line(
                    run_store,
                    &mut ConsoleShell::default(),
                    line,
                    wavetank_console::parse(line),
                )
            }
        }
    }
}

fn count_actions(run_store: &RunStore) -> usize {
    run_store.whole_recording().actions.len()
}

fn read_voters(run_store: &RunStore) -> ServerSet {
    run_store.with_run(|run| displayed_configuration(run.world()).voters)
}

fn list_sides(run_store: &RunStore) -> Vec<Vec<u8>> {
    let sides = run_store.with_run(|run| sides::list_sides(run.world()));
    sides.iter().map(|side| side.iter().map(ServerId::number).collect()).collect()
}

fn cut(run_store: &RunStore, links: &[(u8, u8)]) {
    let links = Vec::from_iter(links.iter().map(|(a, b)| (s(*a), s(*b))));
    dispatch_actions(run_store, run_store.with_run(|run| sides::cut_links(run.world(), &links)));
}

#[test]
fn a_server_is_added_whatever_the_cluster_is_doing() {
    let scenes = [
        "",
        "wait 1000",
        "wait 1000; put x 1",
        "wait 1000; put x 1; wait 1000; timeout S2",
        "wait 1000; option loss 10%",
    ];
    for (servers, seed) in
        [1, 3, 5, 7].into_iter().flat_map(|servers| (1..=5).map(move |seed| (servers, seed)))
    {
        for scene in scenes {
            let run_store = play(servers, seed, scene);
            // The second change has to wait for the first.
            add_server(&run_store, ConfigChange::Add);
            add_server(&run_store, ConfigChange::Add);
            run_store.run_for(2_000_000);
            assert_eq!(read_voters(&run_store), ServerSet::first(servers + 2), "{servers}, {seed}: {scene}");
        }
    }
}

#[test]
fn a_non_voting_member_is_added_to_a_new_cluster() {
    let run_store = play(3, 1, "");
    add_server(&run_store, ConfigChange::Learner);
    assert!(run_store.with_run(|run| displayed_configuration(run.world()).learners.contains(s(4))));
}

#[test]
fn the_no_op_is_told_and_only_appended_where_raft_needs_it() {
    for (scene, entries) in [("timeout S1; wait 1000", 2), ("timeout S1; wait 1000; put x 1; wait 1000", 2)] {
        let run_store = play(3, 1, scene);
        add_server(&run_store, ConfigChange::Add);
        assert_eq!(
            run_store.with_run(|run| run.world().leader().unwrap().node.log().last_index().0),
            entries
        );
        let is_told = run_store
            .notices()
            .current()
            .is_some_and(|it| it.text.to_string().starts_with("S1 committed a no-op"));
        assert_eq!(is_told, !scene.contains("put x 1"));
    }
}

#[test]
fn a_change_that_cannot_be_made_leaves_the_run_as_it_was() {
    let run_store = play(3, 1, "wait 1000; kill S1 S2 S3");
    let before = run_store.whole_recording();
    add_server(&run_store, ConfigChange::Add);
    assert_eq!(run_store.whole_recording(), before);
    assert_eq!(run_store.notices().current().map(|it| it.kind), Some(NoticeKind::Error));
}

#[test]
fn a_change_in_the_past_replays_no_later_action() {
    let run_store = play(3, 1, "wait 10; kill S3; wait 1000");
    run_store.seek(SeekTarget::Start);
    run_store.finish_seek();
    add_server(&run_store, ConfigChange::Add);
    assert!(run_store.with_run(|run| run.world().servers().iter().all(|server| server.up)));
}

#[test]
fn a_removed_server_disturbs_nobody() {
    for removed in 1..=5 {
        let run_store = play(5, 1, "timeout S1; wait 1000");
        remove_server(&run_store, s(removed));
        run_store.run_for(2_000_000);
        let term = || run_store.with_run(|run| run.world().leader().unwrap().node.term());
        let settled = term();
        run_store.run_for(5_000_000);
        assert_eq!((read_voters(&run_store).len(), term()), (4, settled), "S{removed}");
        assert!(!read_voters(&run_store).contains(s(removed)));
    }
}

#[test]
fn a_new_server_joins_the_leaders_side() {
    let run_store = play(5, 1, "timeout S1; wait 100; put x 1; wait 100; partition S4 S5");
    add_server(&run_store, ConfigChange::Add);
    assert_eq!(list_sides(&run_store), [vec![1, 2, 3, 6], vec![4, 5]]);
}

#[test]
fn cut_links_become_a_partition_once_they_divide_the_servers() {
    let run_store = play(4, 1, "");
    cut(&run_store, &[(1, 2), (1, 3), (3, 4)]);
    assert_eq!((count_actions(&run_store), list_sides(&run_store).len()), (6, 0));
    cut(&run_store, &[(1, 4)]);
    assert_eq!(list_sides(&run_store), [vec![1], vec![2, 3, 4]]);
    assert!(matches!(run_store.recording().actions[6].action, Action::Partition { .. }));
    assert!(run_store.with_run(|run| run.world().network().cuts()[2].contains(s(4))), "the other cut stays");
}

#[test]
fn undo_removes_one_gesture_at_a_time_and_redo_brings_each_back() {
    let run_store = play(5, 1, "wait 1000");
    let gestures: [&dyn Fn(); 5] = [
        &|| add_server(&run_store, ConfigChange::Add),
        &|| cut(&run_store, &[(1, 2), (3, 4)]),
        &|| dispatch_action(&run_store, Action::Crash { server: s(4) }),
        &|| dispatch_action(&run_store, Action::Crash { server: s(5) }),
        &|| execute(&run_store, "restart S4 S5"),
    ];
    let mut counts = Vec::new();
    for (number, gesture) in gestures.iter().enumerate() {
        counts.push(count_actions(&run_store));
        gesture();
        // Some gestures share their instant.
        run_store.run_for(if number % 2 == 1 { 200_000 } else { 0 });
    }
    let end = run_store.with_run(Run::digest);

    for count in counts.iter().rev() {
        run_store.undo();
        assert_eq!((count_actions(&run_store), run_store.branch_count()), (*count, 1));
        assert!(run_store.with_timeline(Timeline::is_at_end), "playing repeats nothing");
        Timeline::open(&run_store.document()).unwrap();
    }
    assert!(!run_store.can_undo());
    counts.iter().for_each(|_| run_store.redo());
    assert_eq!((run_store.with_run(Run::digest), run_store.can_redo()), (end, false));
}

#[test]
fn undo_in_the_past_removes_the_last_action_and_a_new_action_ends_redo() {
    let run_store = play(3, 1, "wait 1000; kill S1; wait 1000; kill S2; wait 1000");
    run_store.seek(SeekTarget::Start);
    run_store.undo();
    assert_eq!((count_actions(&run_store), run_store.can_redo()), (1, true));
    execute(&run_store, "kill S3");
    assert!(!run_store.can_redo());
}

#[test]
fn undo_pushes_out_no_other_branch() {
    let run_store = play(3, 1, "");
    (1..BRANCHES_MAX).for_each(|_| run_store.fork());
    execute(&run_store, "kill S1");
    let names = || Vec::from_iter(run_store.document().branches.into_iter().map(|branch| branch.name));
    let before = names();
    run_store.undo();
    assert_eq!(names(), before);
}
