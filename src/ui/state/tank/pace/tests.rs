//! Tests the automatic speed by playing a run frame by frame, without a browser.

use super::*;
use crate::kv::Op;
use crate::raft::{ReadMode, TimerRange};
use crate::sim::{Action, Setup};
use crate::timeline::{Run, Start, Target};
use crate::ui::state::tank::NoKeeper;
use crate::ui::state::tank::playback::Telling;

const FRAME_MS: f64 = 1000.0 / 60.0;

fn tank(setup: &Setup) -> Tank {
    Tank::create(setup, Start::Empty, &NoKeeper, true).unwrap()
}

/// Five servers that all know their leader.
fn elected(seed: u64) -> Tank {
    let tank = tank(&Setup::new(5, seed));
    play_until(&tank, |world| world.servers().iter().all(|server| server.node.leader().is_some()));
    tank
}

fn act(tank: &Tank, action: Action) {
    tank.0.timeline.borrow_mut().act(action).unwrap();
}

fn submit(tank: &Tank, op: Op, mode: Option<ReadMode>) {
    act(tank, Action::Submit { op, to: None, mode, client: None });
}

fn leader(tank: &Tank) -> ServerId {
    tank.with(|run| run.world().leader().unwrap().node.id())
}

fn is_answered(world: &World) -> bool {
    world.clients()[0].call.is_none()
}

/// Plays until `is_done` holds, and returns the real seconds that this took.
fn play_until(tank: &Tank, is_done: impl Fn(&World) -> bool) -> f64 {
    let mut frames = 0;
    while !tank.with(|run| is_done(run.world())) {
        tank.frame(FRAME_MS);
        frames += 1;
        assert!(frames < 6000 && !tank.is_flow());
    }
    f64::from(frames) / 60.0
}

/// Plays for a real minute, and returns whether all of it was at the usual speed.
fn stays_slow(tank: &Tank) -> bool {
    let before_us = tank.view_us();
    for _ in 0..3600 {
        tank.frame(FRAME_MS);
    }
    (tank.view_us() - before_us - 60e6 * SPEED_USUAL).abs() < 1000.0
}

#[test]
fn write_crash_and_write_takes_at_most_twelve_seconds_and_leaves_the_run_as_it_is() {
    for waits_for_leader in [false, true] {
        let mut times = Vec::new();
        for seed in 1..=500 {
            let tank = elected(seed);
            submit(&tank, Op::put("x", "1"), None);
            let mut seconds = play_until(&tank, is_answered);
            act(&tank, Action::Crash { server: leader(&tank) });
            if waits_for_leader {
                seconds += play_until(&tank, |world| world.leader().is_some());
            }
            submit(&tank, Op::put("y", "2"), None);
            seconds += play_until(&tank, is_answered);
            times.push((seconds, seed));
            tank.with(|run| {
                assert_eq!(run.world().leader().unwrap().store.get("y"), Some("2"), "seed {seed}");
                assert_eq!(Run::replay(&run.recording()).unwrap().digest(), run.digest(), "seed {seed}");
            });
        }
        times.sort_by(|one, other| one.0.total_cmp(&other.0));
        println!("median {:.1} s, longest (s, seed): {:.1?}", times[250].0, &times[495..]);
        assert!(times[499].0 <= 12.0);
    }
}

#[test]
fn even_the_longest_frames_show_every_message_that_matters_from_its_start() {
    for seed in 1..=20 {
        let tank = tank(&Setup::new(5, seed));
        let mut followed = 0;
        for frame in 0..600 {
            match frame {
                200 | 400 => submit(&tank, Op::put("x", "1"), None),
                399 => act(&tank, Action::Crash { server: leader(&tank) }),
                _ => {}
            }
            let before_us = tank.view_us();
            tank.frame(50.0);
            let slow_us = 50_000.0 * SPEED_USUAL + 1.0;
            let is_fast = tank.view_us() - before_us > slow_us;
            tank.with(|run| {
                for packet in run.world().network().packets().filter(|packet| matters(run.world(), packet)) {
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
    let tank = elected(7);
    assert!(stays_slow(&tank));
    let others: Vec<_> = ServerId::first(5).filter(|id| *id != leader(&tank)).collect();
    act(&tank, Action::Crash { server: others[0] });
    act(
        &tank,
        Action::Partition { groups: vec![ServerId::first(5).filter(|id| *id != others[1]).collect()] },
    );
    submit(&tank, Op::put("x", "1"), None);
    play_until(&tank, |world| world.servers().iter().filter(|server| server.applied.0 == 1).count() == 3);
    assert!(stays_slow(&tank));
}

#[test]
fn without_a_majority_nothing_is_fast_forwarded() {
    for leader_survives in [false, true] {
        let tank = elected(7);
        let leader = leader(&tank);
        let mut order: Vec<_> = ServerId::first(5).collect();
        order.sort_by_key(|id| (*id == leader) == leader_survives);
        order[..3].iter().for_each(|&server| act(&tank, Action::Crash { server }));
        submit(&tank, Op::put("x", "1"), None);
        assert!(stays_slow(&tank));
    }
}

#[test]
fn endless_elections_take_at_least_a_second_each() {
    let mut setup = Setup::new(5, 7);
    setup.options.election = TimerRange { min_us: 150_000, max_us: 150_000 };
    let seconds = play_until(&tank(&setup), |world| world.servers()[0].node.term().0 > 20);
    assert!(seconds >= 20.0, "{seconds}");
}

#[test]
fn the_heartbeats_that_confirm_a_read_are_slow() {
    let tank = elected(7);
    submit(&tank, Op::put("x", "1"), None);
    play_until(&tank, |world| {
        is_answered(world) && world.servers().iter().all(|server| server.applied.0 == 1)
    });
    submit(&tank, Op::get("x"), Some(ReadMode::ReadIndex));
    let before_us = tank.view_us();
    let seconds = play_until(&tank, is_answered);
    assert!(tank.view_us() - before_us < seconds * 1e6 * SPEED_USUAL + 1000.0);
}

#[test]
fn a_speed_that_was_set_is_constant_until_it_is_automatic_again() {
    let tank = tank(&Setup::new(5, 7));
    tank.set_speed(SPEED_USUAL);
    assert!(!tank.is_speed_automatic() && stays_slow(&tank));
    tank.use_automatic_speed();
    act(&tank, Action::Crash { server: leader(&tank) });
    assert!(tank.is_speed_automatic() && !stays_slow(&tank));
}

/// Goes back to the start, and plays the run as a walkthrough.
fn replay(tank: &Tank) {
    tank.0.timeline.borrow_mut().seek(Target::Events(0), u64::MAX);
    tank.0.view_us.set(0.0);
    let branch = tank.look(|timeline| timeline.branch().id());
    tank.0.telling.replace(Some(Telling::of(vec![branch], "replay".into(), 0)));
}

#[test]
fn a_replay_that_ends_during_a_wait_stops_at_its_end() {
    for end_ms in 1..20 {
        let tank = elected(7);
        act(&tank, Action::Crash { server: leader(&tank) });
        submit(&tank, Op::put("x", "1"), None);
        tank.run_for(400_000 + end_ms * 1000);
        let end = tank.with(|run| run.world().events());
        replay(&tank);
        while tank.is_playing() {
            tank.frame(50.0);
        }
        assert_eq!(tank.with(|run| run.world().events()), end);
    }
}

#[test]
fn the_speed_of_a_replay_ends_with_it() {
    let tank = elected(7);
    replay(&tank);
    tank.set_playback_speed_min(0.5);
    assert_eq!(tank.speed(), 0.5);
    tank.end_playback();
    assert_eq!((tank.speed(), tank.is_speed_automatic()), (SPEED_USUAL, true));
}
