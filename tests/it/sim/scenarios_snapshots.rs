//! The snapshot scenarios of a distributed systems course's lab 3D: faults while snapshots are taken, sent
//! and installed.

use crate::common;
use crate::common::cluster_scenarios;

use cluster_scenarios::*;
use common::*;
use wavetank::kv::{KvOutput, Op};
use wavetank::raft::{Message, MessageBody, Options, ServerSet, TimerRange};
use wavetank::sim::{
    Action, EventKind, NetworkLinkOptions, PacketContent, RequestOutcome, Setup, SimOptions,
};
use wavetank::timeline::Run;

/// How many applied entries make a snapshot.
const EVERY: u64 = 10;

fn options() -> SimOptions {
    SimOptions {
        raft: Options { snapshot_every: EVERY as u32, noop: true, ..Options::default() },
        ..SimOptions::default()
    }
}

fn cluster_with(servers: u8, seed: u64, options: SimOptions) -> Run {
    let mut run = run_of(&Setup { options, ..Setup::new(servers, seed) });
    run.keep_events(1_000_000);
    run
}

/// How many entries are in a server's log that no snapshot covers.
fn length(run: &Run, n: u8) -> u64 {
    server(run, n).node.log().iter().count() as u64
}

/// How many snapshots were installed so far.
fn installed(run: &Run) -> usize {
    let last_piece =
        |message: &Message| matches!(message.body, MessageBody::InstallSnapshot { done: true, .. });
    count(run, |what| match what {
        EventKind::Delivered { content: PacketContent::Raft(message), .. } => last_piece(message),
        _ => false,
    })
}

#[test]
fn logs_stay_short_however_much_is_agreed_on() {
    let mut run = cluster_with(3, 1, options());
    for n in 1..=100 {
        agree(&mut run, 3);
        for id in 1..=3 {
            assert!(length(&run, id) <= EVERY + 3, "S{id} after {n}: {}", length(&run, id));
        }
    }
    assert!((1..=3).all(|n| server(&run, n).node.log().base_index().0 >= 90));
    assert_eq!(installed(&run), 0, "nobody lacks anything");
    assert_converges(&mut run);
}

/// The faults that repeatedly hit one of three servers while the others continue.
#[derive(Clone, Copy)]
struct SnapshotFaults {
    cut_off: bool,
    crash: bool,
    bad_links: bool,
    /// Bytes in one message.
    chunk: u32,
}

fn snapshots_under(trouble: SnapshotFaults, seed: u64) {
    let SnapshotFaults { cut_off: cuts, crash: crashes, bad_links, chunk } = trouble;
    let mut options = SimOptions { raft: Options { snapshot_chunk: chunk, ..options().raft }, ..options() };
    if bad_links {
        let latency = TimerRange { min_us: 0, max_us: 27_000 };
        options.link = NetworkLinkOptions {
            latency,
            loss_ppm: 100_000,
            duplicate_ppm: 50_000,
            ..NetworkLinkOptions::default()
        };
    }
    let mut run = cluster_with(3, seed, options);
    let all = ServerSet::first(3);
    for round in 0..15 {
        agree(&mut run, 3);
        let leader = await_leader(&mut run, all);
        let others = list(all.minus(only(leader)));
        let victim = if round % 3 == 2 { leader } else { others[round % 2] };
        if cuts {
            cut_off(&mut run, only(victim));
        }
        if crashes {
            crash(&mut run, victim.number());
        }
        for _ in 0..=EVERY {
            agree(&mut run, 2);
        }
        let behind = commit(&run, victim.number());
        connect_all(&mut run);
        restart_all(&mut run);
        agree(&mut run, 3);
        assert!(commit(&run, victim.number()) > behind);
        // What is not applied yet can't be in a snapshot.
        assert!((1..=3).all(|n| length(&run, n) <= 2 * EVERY), "{}", recent_events(&run));
    }
    assert!(installed(&run) >= 10, "{} were installed", installed(&run));
    assert_converges(&mut run);
}

const NO_FAULTS: SnapshotFaults = SnapshotFaults { cut_off: false, crash: false, bad_links: false, chunk: 0 };

#[test]
fn who_was_cut_off_is_sent_a_snapshot() {
    snapshots_under(SnapshotFaults { cut_off: true, ..NO_FAULTS }, 2);
    snapshots_under(SnapshotFaults { cut_off: true, chunk: 7, ..NO_FAULTS }, 2);
}

#[test]
fn who_was_cut_off_is_sent_a_snapshot_over_bad_links_too() {
    snapshots_under(SnapshotFaults { cut_off: true, bad_links: true, ..NO_FAULTS }, 3);
    snapshots_under(SnapshotFaults { cut_off: true, bad_links: true, chunk: 20, ..NO_FAULTS }, 3);
}

#[test]
fn who_was_down_is_sent_a_snapshot() {
    snapshots_under(SnapshotFaults { crash: true, ..NO_FAULTS }, 4);
    snapshots_under(SnapshotFaults { crash: true, chunk: 7, ..NO_FAULTS }, 4);
}

#[test]
fn who_was_down_is_sent_a_snapshot_over_bad_links_too() {
    snapshots_under(SnapshotFaults { crash: true, bad_links: true, ..NO_FAULTS }, 5);
    snapshots_under(SnapshotFaults { crash: true, bad_links: true, chunk: 20, ..NO_FAULTS }, 5);
}

#[test]
fn everyone_crashes_and_the_snapshots_are_still_there() {
    let mut run = cluster_with(3, 6, options());
    for round in 0..5 {
        for _ in 0..(EVERY / 2 + round * 3) {
            agree(&mut run, 3);
        }
        let committed = run.checker().committed();
        (1..=3).for_each(|n| crash(&mut run, n));
        restart_all(&mut run);
        agree(&mut run, 3);
        assert!(run.checker().committed() > committed, "nothing is agreed on a second time");
    }
    assert_converges(&mut run);
}

#[test]
fn a_server_that_has_come_up_from_a_snapshot_keeps_it_until_it_has_another() {
    let mut run = cluster_with(3, 7, options());
    assert_eq!(ask(&mut run, put("first", "kept")), RequestOutcome::Done(KvOutput::Done));
    for _ in 0..EVERY {
        agree(&mut run, 3);
    }
    let covered: Vec<u64> = (1..=3).map(|n| server(&run, n).node.log().base_index().0).collect();
    assert!(covered.iter().all(|index| *index >= EVERY), "{covered:?}");
    for _ in 0..3 {
        (1..=3).for_each(|n| crash(&mut run, n));
        restart_all(&mut run);
        // Each server restores its snapshot before any message arrives.
        for n in 1..=3 {
            assert_eq!(server(&run, n).node.log().base_index().0, covered[n as usize - 1]);
            assert_eq!(server(&run, n).store.get("first"), Some("kept"));
        }
        // Too few entries to trigger another snapshot.
        agree(&mut run, 3);
    }
    let read = ask(&mut run, Op::Get { key: "first".into() });
    assert_eq!(read, RequestOutcome::Done(KvOutput::Value(Some("kept".into()))));
    assert_converges(&mut run);
}

#[test]
fn a_follower_that_slept_through_a_snapshot_or_two_comes_back_to_the_log() {
    for window in [0, 4] {
        let mut run =
            cluster_with(3, 8, SimOptions { raft: Options { window, ..options().raft }, ..options() });
        agree(&mut run, 3);
        let leader = await_leader(&mut run, ServerSet::first(3));
        let sleeper = list(ServerSet::first(3).minus(only(leader)))[0];
        act(&mut run, Action::Pause { server: sleeper });
        for _ in 0..3 * EVERY {
            agree(&mut run, 2);
        }
        let before = installed(&run);
        act(&mut run, Action::Resume { server: sleeper });
        agree(&mut run, 3);
        assert!(installed(&run) > before, "what it lacks is in no log any more");
        let since = installed(&run);
        for _ in 0..3 {
            agree(&mut run, 3);
        }
        assert_eq!(installed(&run), since, "and then entries do");
        assert_converges(&mut run);
    }
}

#[test]
fn snapshots_by_hand_at_any_moment_harm_nobody() {
    let mut run = cluster_with(
        3,
        9,
        SimOptions { raft: Options { snapshot_chunk: 10, ..Options::default() }, ..SimOptions::default() },
    );
    let mut dice = TestRng::new(9);
    let all = ServerSet::first(3);
    for round in 0..100 {
        append_word(&mut run, &round.to_string());
        let server = dice.pick(&list(all));
        // A snapshot without new entries is refused.
        let _ = run.act(Action::Snapshot { server });
        match dice.below(8) {
            0 => cut_off(&mut run, only(server)),
            1 => connect_all(&mut run),
            2 => drop(run.act(Action::Crash { server })),
            3 => restart_all(&mut run),
            _ => {}
        }
        wait(&mut run, dice.below(100));
    }
    connect_all(&mut run);
    restart_all(&mut run);
    await_client(&mut run);
    assert_converges(&mut run);
    assert!(installed(&run) > 3, "{} were installed", installed(&run));
    assert!(assert_words(&run) > 80);
}
