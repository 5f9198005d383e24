//! Tests which captions a viewer sees, and for how long.

use super::*;
use wavetank_explain::story::{Importance, Narrator};
use wavetank_timeline::{Recording, Run};

/// The finished lines of the run's story.
fn list_lines(run_store: &RunStore) -> Vec<(String, Importance)> {
    run_store.with_run(|run| {
        let mut narrator = Narrator::default();
        narrator.follow_from(run, 0);
        let rounds = narrator.rounds().iter();
        rounds.map(|round| (narrator.tell(round, run).headline(run).text, round.importance())).collect()
    })
}

fn write(key: &str) -> Action {
    Action::submit(Op::put(key, "1"))
}

/// Whether a reader of 25 letters a second gets through a line, or through 100 letters of a longer one.
fn is_readable(line: &str, ms: f64) -> bool {
    ms >= 40.0 * line.len().min(100) as f64 - FRAME_MS
}

/// Plays on, and checks that each line after the first `told` can be read, unless it is routine.
fn check_reading(run_store: &RunStore, told: usize) -> Vec<(String, f64)> {
    let shown = time_headlines(run_store, 900_000);
    let lines = list_lines(run_store).split_off(told);
    assert!(lines.len() >= 3, "{lines:?}");
    for (line, _) in lines.iter().filter(|(_, importance)| *importance > Importance::Routine) {
        assert!(shown.iter().any(|(text, ms)| text == line && is_readable(line, *ms)), "{line}: {shown:#?}");
    }
    shown
}

#[test]
fn the_opening_and_the_first_election_can_be_read_also_after_starting_over() {
    let run_store = run_store(&Setup::new(5, 7));
    let _caption = run_store.wait_for_reader(None);
    for seed in 1..=12 {
        let (opening, ms) = &check_reading(&run_store, 0)[0];
        assert!(opening.is_empty() && (2900.0..6100.0).contains(ms), "{opening}: {ms}");
        run_store.reset_to(&Setup::new([3, 5, 9][seed as usize % 3], seed), StartState::Empty, None).unwrap();
    }
}

#[test]
fn after_an_action_each_headline_can_be_read_and_the_run_stays_as_it_is() {
    for seed in 1..=20 {
        let run_store = elected(seed);
        let _caption = run_store.wait_for_reader(None);
        for action in [write("x"), Action::crash(leader(&run_store)), write("y")] {
            let told = list_lines(&run_store).len();
            act(&run_store, action);
            check_reading(&run_store, told);
            assert!(list_lines(&run_store).len() >= told + 4, "seed {seed}");
        }
        run_store.with_run(|run| {
            assert_eq!(run.world().leader().unwrap().store.get("y"), Some("1"), "seed {seed}");
            assert_eq!(Run::replay(&run.recording()).unwrap().digest(), run.digest(), "seed {seed}");
        });
    }
}

#[test]
fn no_sentence_grows_or_flashes_at_any_speed() {
    for seed in 1..=18 {
        let run_store = elected(seed);
        let _caption = run_store.wait_for_reader(None);
        if let Some(speed) = [None, Some(SPEED_DEFAULT), Some(0.2)][seed as usize % 3] {
            run_store.set_speed(speed);
        }

        let cut = Action::Partition { groups: vec![ServerId::first(2).collect()] };
        let mut seen = Vec::new();
        for action in [write("x"), cut, write("y"), Action::Heal] {
            act(&run_store, action);
            let shown = time_headlines(&run_store, 700_000);
            // The next action cuts the last one short.
            assert!(shown.iter().rev().skip(1).all(|(_, ms)| *ms > 550.0), "seed {seed}: {shown:#?}");
            seen.extend(shown);
        }

        let lines = list_lines(&run_store);
        for (text, _) in seen {
            assert!(lines.iter().any(|(line, _)| *line == text), "seed {seed}: {text}: {lines:#?}");
        }
    }
}

#[test]
fn the_denials_of_a_contested_election_share_a_line_that_can_be_read() {
    let run_store = run_store(&Setup::new(5, 63));
    let _caption = run_store.wait_for_reader(None);
    let mut shown = time_headlines(&run_store, 400_000);
    shown.retain(|(text, _)| text.contains("already voted"));
    assert!(shown.iter().any(|(text, _)| text.contains("are denied votes by")), "{shown:#?}");
    assert!(shown.iter().all(|(text, ms)| is_readable(text, *ms)), "{shown:#?}");
}

#[test]
fn the_timers_can_be_watched_after_a_crash() {
    for seed in 1..=10 {
        let run_store = elected(seed);
        act(&run_store, Action::crash(leader(&run_store)));
        let seconds = play_until(&run_store, |world| {
            world.servers().iter().any(|server| server.summary().role == RoleName::Candidate)
        });
        assert!((2.0..6.0).contains(&seconds), "seed {seed}: {seconds}");
    }
}

#[test]
fn the_wait_for_an_ending_passes_quickly_and_the_cluster_is_slow_again_after_it() {
    for seed in 1..=5 {
        let mut setup = Setup::new(3, seed);
        setup.options.raft.pre_vote = true;
        let run_store = run_store(&setup);
        let _caption = run_store.wait_for_reader(None);
        run_store.run_for(2_000_000);
        let leader = leader(&run_store);
        let follower = ServerId::first(3).find(|id| *id != leader).unwrap();
        let other = ServerId::first(3).find(|id| ![leader, follower].contains(id)).unwrap();

        // The follower reaches a majority, so only its failing PreVotes show that it can do nothing.
        let groups = [[leader, other], [follower, other]].map(|group| group.into_iter().collect());
        act(&run_store, Action::Partition { groups: groups.into() });
        let shown = time_headlines(&run_store, 2_000_000);
        let ending = shown.iter().position(|(text, _)| text.contains("without replies")).unwrap();
        assert!(shown[..ending].iter().all(|(_, ms)| *ms < 4000.0), "seed {seed}: {shown:#?}");
        assert!(stays_slow(&run_store), "seed {seed}");
    }
}

#[test]
fn a_write_is_told_at_once_and_soon_appended_whatever_is_being_read() {
    for is_first_election in [true, false] {
        for frames in (10..700).step_by(30) {
            let run_store = if is_first_election { run_store(&Setup::new(5, 7)) } else { elected(7) };
            let _caption = run_store.wait_for_reader(None);
            if !is_first_election {
                act(&run_store, write("x"));
            }
            for _ in 0..frames {
                run_store.frame(FRAME_MS);
            }

            act(&run_store, write("y"));
            assert!(run_store.caption(None).unwrap().text.contains("y = 1"));
            let before_us = run_store.now_us();
            let seconds = play_until(&run_store, |world| world.now_us() > before_us);
            assert!(seconds < 0.1, "time stands still after frame {frames}");

            let index = if is_first_election { 1 } else { 2 };
            let seconds = play_until(&run_store, |world| {
                world.leader().is_some_and(|leader| leader.node.log().last_index().0 == index)
            });
            assert!(seconds < 8.0, "after frame {frames}: {seconds}");
        }
    }
}

#[test]
fn a_replay_does_not_wait_between_the_actions_of_one_instant() {
    let run_store = elected(7);
    let _caption = run_store.wait_for_reader(None);
    run_store.run_for(500_000);
    ServerId::first(4).for_each(|server| act(&run_store, Action::crash(server)));
    run_store.seek(SeekTarget::Time(run_store.now_us() - 1000));
    run_store.finish_seek();
    run_store.play();
    let seconds = play_until(&run_store, |world| !world.servers()[3].up);
    assert!(seconds < 0.5, "{seconds}");
}

#[test]
fn a_pause_shows_the_caption_of_its_moment() {
    let run_store = elected(7);
    let _caption = run_store.wait_for_reader(None);
    act(&run_store, write("x"));
    assert!(run_store.caption(None).unwrap().text.contains("sends"));
    play_until(&run_store, |world| {
        world.servers().iter().filter(|server| server.node.log().last_index().0 == 1).count() > 1
    });
    assert!(run_store.caption(None).unwrap().text.contains("appends"));
    run_store.pause();
    assert!(run_store.caption(None).unwrap().text.contains(" add"));
}

#[test]
fn show_me_plays_to_the_end_and_each_caption_that_it_shows_can_be_read() {
    for (rule, is_long) in [("oneVotePerTerm", false), ("commitOnlyCurrentTerm", true), ("preVote", true)] {
        let file = std::fs::read_to_string(format!("../../static/broken/{rule}.json")).unwrap();
        let run_store = run_store(&Setup::new(5, 7));
        run_store
            .walkthroughs()
            .open_as_walkthrough(Recording::from_json(&file).unwrap(), rule, Vec::new(), 0)
            .unwrap();
        run_store.walkthroughs().play_walkthrough_within(15.0);
        run_store.frame(FRAME_MS);
        assert_eq!(run_store.walkthroughs().is_in_lead_in(), is_long, "{rule}");

        let steps = run_store.walkthroughs().walkthrough().unwrap().steps;
        let mut shown_ms = vec![0.0; steps.len() + 1];
        while run_store.is_playing() {
            if !run_store.walkthroughs().is_in_lead_in() {
                shown_ms[run_store.walkthroughs().walkthrough().unwrap().done] += FRAME_MS;
            }
            run_store.frame(FRAME_MS);
        }
        assert_eq!(run_store.walkthroughs().walkthrough().unwrap().done, steps.len(), "{rule}");

        let shown = Vec::from_iter(steps.iter().zip(&shown_ms[1..steps.len()]).filter(|(_, ms)| **ms > 0.0));
        assert!(shown.len() >= 2, "{rule}: {shown:#?}");
        assert!(shown.iter().all(|(step, ms)| is_readable(step.text.title(), **ms)), "{shown:#?}");
    }
}
