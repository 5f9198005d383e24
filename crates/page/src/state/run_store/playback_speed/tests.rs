//! Tests the automatic speed by playing a run frame by frame, without a browser.

mod reading;

use super::*;
use crate::state::run_store::NoAutosave;
use crate::state::run_store::walkthrough::CaptionedWalkthroughState;
use wavetank_raft::{ReadMode, TimerRange};
use wavetank_sim::kv::Op;
use wavetank_sim::{Action, ScheduledFaultKind, Setup, Workload};
use wavetank_timeline::{SeekTarget, StartState};

const FRAME_MS: f64 = 1000.0 / 60.0;

fn run_store(setup: &Setup) -> RunStore {
    RunStore::new_headless(setup, StartState::Empty, &NoAutosave, true).unwrap()
}

/// Five servers that all know their leader.
fn elected(seed: u64) -> RunStore {
    let run_store = run_store(&Setup::new(5, seed));
    play_until(&run_store, |world| world.servers().iter().all(|server| server.node.leader().is_some()));
    run_store
}

fn act(run_store: &RunStore, action: Action) {
    run_store.0.timeline.borrow_mut().act(action).unwrap();
}

fn submit(run_store: &RunStore, op: Op, mode: Option<ReadMode>) {
    act(run_store, Action::Submit { op, to: None, mode, client: None });
}

fn leader(run_store: &RunStore) -> ServerId {
    run_store.with_run(|run| run.world().leader().unwrap().node.id())
}

fn is_answered(world: &World) -> bool {
    world.clients()[0].call.is_none()
}

/// Plays until `is_done` holds, and returns the real seconds that this took.
fn play_until(run_store: &RunStore, is_done: impl Fn(&World) -> bool) -> f64 {
    let mut frames = 0;
    while !run_store.with_run(|run| is_done(run.world())) {
        run_store.frame(FRAME_MS);
        frames += 1;
        assert!(frames < 6000 && !run_store.is_flow());
    }
    f64::from(frames) / 60.0
}

/// Plays for a real minute, and returns whether all of it was at the usual speed.
fn stays_slow(run_store: &RunStore) -> bool {
    let before_us = run_store.playback().view_us();
    for _ in 0..3600 {
        run_store.frame(FRAME_MS);
    }
    (run_store.playback().view_us() - before_us - 60e6 * SPEED_DEFAULT).abs() < 1000.0
}

/// Plays for this much virtual time, and returns each headline with the real milliseconds for which it was shown.
fn time_headlines(run_store: &RunStore, us: u64) -> Vec<(String, f64)> {
    let until_us = run_store.now_us() + us;
    let mut shown: Vec<(String, f64)> = Vec::new();
    while run_store.now_us() < until_us {
        let headline = run_store.caption(None).map(|it| it.text).unwrap_or_default();
        match shown.last_mut() {
            Some((last, ms)) if *last == headline => *ms += FRAME_MS,
            _ => shown.push((headline, FRAME_MS)),
        }
        run_store.frame(FRAME_MS);
    }
    shown
}

#[test]
fn repeats_background_clients_and_scheduled_faults_get_no_time_for_reading() {
    let follower = ServerId::first(5).find(|id| *id != leader(&elected(7))).unwrap();
    for action in [
        Action::Partition { groups: vec![ServerId::first(5).filter(|id| *id != follower).collect()] },
        Action::Workload(Workload { clients: 2, every_us: 200_000, ..Workload::default() }),
        Action::Schedule { fault: ScheduledFaultKind::CrashLeader, every_us: 500_000, for_us: Some(200_000) },
    ] {
        let [read_ms, unread_ms] = [true, false].map(|has_caption| {
            let run_store = elected(7);
            let _caption = has_caption.then(|| run_store.wait_for_reader(None));
            act(&run_store, action.clone());
            run_store.run_for(1_000_000);
            let shown = time_headlines(&run_store, 1_000_000);
            assert!(shown.len() > 3, "{action:?}");
            shown.iter().map(|(_, ms)| ms).sum::<f64>()
        });
        assert!(read_ms < unread_ms + 100.0, "{action:?}: {read_ms} {unread_ms}");
    }
}

#[test]
fn a_speed_that_was_set_waits_for_no_reader() {
    let run_store = elected(7);
    let _caption = run_store.wait_for_reader(None);
    submit(&run_store, Op::put("x", "1"), None);
    run_store.frame(FRAME_MS);
    run_store.set_speed(SPEED_DEFAULT);
    assert!(stays_slow(&run_store));
}

#[test]
fn even_the_longest_frames_show_every_message_that_matters_from_its_start() {
    for seed in 1..=20 {
        let run_store = run_store(&Setup::new(5, seed));
        let mut followed = 0;
        for frame in 0..600 {
            match frame {
                200 | 400 => submit(&run_store, Op::put("x", "1"), None),
                399 => act(&run_store, Action::Crash { server: leader(&run_store) }),
                _ => {}
            }
            let before_us = run_store.playback().view_us();
            run_store.frame(50.0);
            let slow_us = 50_000.0 * SPEED_DEFAULT + 1.0;
            let is_fast = run_store.playback().view_us() - before_us > slow_us;
            run_store.with_run(|run| {
                for packet in
                    run.world().network().packets().filter(|packet| is_significant(run.world(), packet))
                {
                    assert!(
                        !is_fast || packet.name.sent_us == run.world().now_us(),
                        "seed {seed}: {packet:?}"
                    );
                    followed += 1;
                }
            });
        }
        assert!(followed > 100, "seed {seed}");
    }
}

#[test]
fn an_idle_cluster_is_slow_also_with_a_follower_down_or_cut_off() {
    let run_store = elected(7);
    assert!(stays_slow(&run_store));
    let others: Vec<_> = ServerId::first(5).filter(|id| *id != leader(&run_store)).collect();
    act(&run_store, Action::Crash { server: others[0] });
    act(
        &run_store,
        Action::Partition { groups: vec![ServerId::first(5).filter(|id| *id != others[1]).collect()] },
    );
    submit(&run_store, Op::put("x", "1"), None);
    play_until(&run_store, |world| {
        world.servers().iter().filter(|server| server.applied.0 == 1).count() == 3
    });
    assert!(stays_slow(&run_store));
}

#[test]
fn without_a_majority_only_the_wait_of_a_client_is_fast_forwarded() {
    for leader_survives in [false, true] {
        let run_store = elected(7);
        let leader = leader(&run_store);
        let mut order: Vec<_> = ServerId::first(5).collect();
        order.sort_by_key(|id| (*id == leader) == leader_survives);
        order[..3].iter().for_each(|&server| act(&run_store, Action::Crash { server }));
        assert!(stays_slow(&run_store));

        submit(&run_store, Op::put("x", "1"), None);
        let shown = time_headlines(&run_store, 2_000_000);
        assert!(shown.iter().all(|(_, ms)| *ms < 5000.0), "{shown:#?}");
        play_until(&run_store, is_answered);
        assert!(stays_slow(&run_store));
    }
}

#[test]
fn endless_elections_take_at_least_a_second_each() {
    let mut setup = Setup::new(5, 7);
    setup.options.raft.election = TimerRange { min_us: 150_000, max_us: 150_000 };
    let seconds = play_until(&run_store(&setup), |world| world.servers()[0].node.term().0 > 20);
    assert!(seconds >= 20.0, "{seconds}");
}

#[test]
fn the_heartbeats_that_confirm_a_read_are_slow() {
    let run_store = elected(7);
    submit(&run_store, Op::put("x", "1"), None);
    play_until(&run_store, |world| {
        is_answered(world) && world.servers().iter().all(|server| server.applied.0 == 1)
    });
    submit(&run_store, Op::get("x"), Some(ReadMode::ReadIndex));
    let before_us = run_store.playback().view_us();
    let seconds = play_until(&run_store, is_answered);
    assert!(run_store.playback().view_us() - before_us < seconds * 1e6 * SPEED_DEFAULT + 1000.0);
}

#[test]
fn a_speed_that_was_set_is_constant_until_it_is_automatic_again() {
    let run_store = run_store(&Setup::new(5, 7));
    run_store.set_speed(SPEED_DEFAULT);
    assert!(!run_store.playback().is_speed_automatic() && stays_slow(&run_store));
    run_store.use_automatic_speed();
    act(&run_store, Action::Crash { server: leader(&run_store) });
    assert!(run_store.playback().is_speed_automatic() && !stays_slow(&run_store));
}

/// Goes back to the start, and plays the run as a walkthrough.
fn replay(run_store: &RunStore) {
    run_store.0.timeline.borrow_mut().seek(SeekTarget::Events(0), u64::MAX);
    run_store.0.playback.set_view_us(0.0);
    let branch = run_store.with_timeline(|timeline| timeline.branch().id());
    run_store.walkthroughs().set_walkthrough(Some(CaptionedWalkthroughState::new(
        vec![branch],
        "replay".into(),
        0,
        Vec::new(),
    )));
}

#[test]
fn a_replay_that_ends_during_a_wait_stops_at_its_end() {
    for end_ms in 1..20 {
        let run_store = elected(7);
        act(&run_store, Action::Crash { server: leader(&run_store) });
        submit(&run_store, Op::put("x", "1"), None);
        run_store.run_for(400_000 + end_ms * 1000);
        let end = run_store.with_run(|run| run.world().events());
        replay(&run_store);
        while run_store.is_playing() {
            run_store.frame(50.0);
        }
        assert_eq!(run_store.with_run(|run| run.world().events()), end);
    }
}

#[test]
fn the_speed_of_a_replay_ends_with_it() {
    let run_store = elected(7);
    replay(&run_store);
    run_store.walkthroughs().set_walkthrough_speed_min(0.5);
    assert_eq!(run_store.speed(), 0.5);
    run_store.walkthroughs().end_walkthrough();
    assert_eq!((run_store.speed(), run_store.playback().is_speed_automatic()), (SPEED_DEFAULT, true));
}
