//! Tests reads that bypass the log (D6.4): ReadIndex, leases with clock drift, and local reads.

use crate::common;

use common::node_harness::*;
use common::*;
use wavetank::kv::{KvOutput, Op};
use wavetank::raft::{
    AppendOutcome, Configuration, Effect, Input, Options, ReadId, ReadMode, ReplicationMode, ServerId, Timer,
    TimerRange,
};
use wavetank::sim::{Action, NetworkLinkOptions, RequestOutcome, Seed, Setup};
use wavetank::timeline::Run;

fn noop() -> Options {
    Options { noop: true, ..options() }
}

fn leases() -> Options {
    Options { lease: true, stickiness: true, ..noop() }
}

/// The leader of term 2 of that cluster, with nothing committed.
fn elected(options: Options, configuration: Configuration) -> NodeHarness {
    NodeHarness::of(options, configuration, 1, "").elected()
}

/// The leader of three in term 2 that has committed its no-op, entry 1, with the help of S2. With leases it
/// has begun round 1.
fn settled(options: Options) -> NodeHarness {
    let mut bench = elected(options, Configuration::of_first(3));
    bench.receive(2, 2, success(2, 0, 1));
    assert_eq!(bench.state(), "L2 v1 2 c1");
    bench
}

/// The acknowledgement of a heartbeat of that round.
fn ack(bench: &mut NodeHarness, from: u8, round: u64) -> Vec<String> {
    bench.receive(from, 2, of_round(round, success(2, 1, 0)))
}

/// Returns the effects that answer a read.
fn ready(effects: &[String]) -> Vec<&str> {
    effects.iter().filter_map(|effect| effect.strip_suffix(" is ready")).collect()
}

// ReadIndex.

#[test]
fn a_read_is_answered_when_a_majority_has_answered_a_round_that_began_after_it() {
    let mut bench = settled(noop());
    let effects = bench.read(7, ReadMode::ReadIndex);
    assert_eq!(sent(&effects), ["to S2 t2: append 1.2 - c1 r1", "to S3 t2: append 0.0 2 c1 r1"]);
    assert_eq!(ready(&effects), [""; 0]);
    assert_eq!(ready(&ack(&mut bench, 2, 1)), ["read 7"]);
    assert_eq!(ready(&ack(&mut bench, 3, 1)), [""; 0], "and once");
    assert_eq!(bench.log(), "2", "no entry was needed");
}

#[test]
fn an_answer_to_a_message_that_left_before_the_read_came_confirms_nothing() {
    let mut bench = settled(noop());
    bench.fire(Timer::Heartbeat);
    bench.read(7, ReadMode::ReadIndex);
    // These replies are to heartbeats from before the read, so their senders may have a new leader by now.
    assert_eq!(ready(&ack(&mut bench, 2, 0)), [""; 0]);
    assert_eq!(ready(&ack(&mut bench, 3, 0)), [""; 0]);
    assert_eq!(ready(&ack(&mut bench, 3, 1)), ["read 7"]);
}

#[test]
fn reads_that_come_during_a_round_share_the_next_one() {
    let mut bench = settled(noop());
    bench.read(1, ReadMode::ReadIndex);
    for id in 2..=4 {
        assert_eq!(sent(&bench.read(id, ReadMode::ReadIndex)), [""; 0], "a round is under way");
    }
    let effects = ack(&mut bench, 2, 1);
    assert_eq!(ready(&effects), ["read 1"]);
    assert_eq!(sent(&effects).len(), 2, "the next round begins");
    assert_eq!(ready(&ack(&mut bench, 3, 1)), [""; 0], "a late answer of the first round");
    assert_eq!(ready(&ack(&mut bench, 3, 2)), ["read 2", "read 3", "read 4"]);
}

#[test]
fn a_round_whose_messages_are_lost_is_repeated_by_the_heartbeat() {
    let mut bench = settled(noop());
    bench.read(1, ReadMode::ReadIndex);
    let effects = bench.fire(Timer::Heartbeat);
    assert!(sent(&effects).iter().all(|message| message.ends_with("r1")), "{effects:?}");
    assert_eq!(ready(&ack(&mut bench, 2, 1)), ["read 1"]);
}

#[test]
fn a_follower_that_refuses_entries_confirms_its_leader_all_the_same() {
    let mut bench = settled(noop());
    bench.read(1, ReadMode::ReadIndex);
    let effects = bench.receive(3, 2, of_round(1, mismatch(2, 1, 0)));
    assert_eq!(ready(&effects), ["read 1"]);
}

#[test]
fn a_new_leader_answers_no_read_before_an_entry_of_its_own_term_is_committed() {
    for mode in [ReadMode::ReadIndex, ReadMode::Lease] {
        let mut bench = elected(leases(), Configuration::of_first(3));
        bench.read(1, mode);
        // Leadership is confirmed, but the leader has not committed an entry of its own term yet.
        for voter in [2, 3] {
            let effects = bench.receive(voter, 2, of_round(1, mismatch(2, 0, 1)));
            assert_eq!(ready(&effects), [""; 0], "{mode:?}");
        }
        let mut effects = bench.receive(2, 2, of_round(1, success(2, 0, 1)));
        if mode == ReadMode::ReadIndex {
            effects = ack(&mut bench, 3, 2);
        }
        assert_eq!(ready(&effects), ["read 1"], "{mode:?}");
    }
}

#[test]
fn a_leader_without_a_no_op_reads_after_the_first_command_of_its_term() {
    let mut bench = NodeHarness::of(options(), Configuration::of_first(3), 1, "11").elected();
    assert_eq!(sent(&bench.read(1, ReadMode::ReadIndex)), [""; 0]);
    bench.receive(2, 2, success(2, 2, 0));
    assert_eq!(bench.node.commit().0, 0, "both entries are of the term before");
    bench.propose();
    bench.sync_all();
    let effects = bench.receive(2, 2, success(2, 2, 1));
    assert_eq!(sent(&effects).len(), 2, "now a round makes sense: {effects:?}");
    assert_eq!(ready(&bench.receive(3, 2, of_round(1, success(2, 2, 0)))), ["read 1"]);
}

#[test]
fn a_deposed_leader_refuses_the_reads_that_wait_and_says_who_leads_if_it_knows() {
    for ends in [append((1, 2), "", 0), vote_request(2, 1), success(3, 0, 0)] {
        let mut bench = settled(noop());
        bench.read(1, ReadMode::ReadIndex);
        bench.read(2, ReadMode::Lease);
        let effects = bench.receive(2, 3, ends);
        assert!(
            has(&effects, "read 1: ask someone else") && has(&effects, "read 2: ask someone else"),
            "{effects:?}"
        );
        assert_eq!(ready(&effects), [""; 0]);
    }
    let mut bench = settled(noop());
    bench.read(1, ReadMode::ReadIndex);
    assert!(has(&bench.step_described(Input::SteppedDown), "read 1: ask someone else"));
}

#[test]
fn only_a_leader_answers_and_others_say_who_that_is() {
    let mut bench = NodeHarness::new(3, 2, 0, "");
    for mode in [ReadMode::ReadIndex, ReadMode::Lease] {
        assert_eq!(bench.read(1, mode), ["read 1: ask someone else"]);
    }
    bench.receive(3, 2, append((0, 0), "", 0));
    assert_eq!(bench.read(2, ReadMode::ReadIndex), ["read 2: ask S3"]);
    assert_eq!(bench.read(3, ReadMode::Local), ["read 3 is ready"], "what asks for no promise is answered");
    bench.fire(Timer::Election);
    assert_eq!(bench.read(4, ReadMode::Lease), ["read 4: ask someone else"]);
}

#[test]
fn a_lone_server_confirms_itself() {
    let mut bench = elected(noop(), Configuration::of_first(1));
    assert_eq!(bench.read(1, ReadMode::ReadIndex), ["heartbeat timer", "read 1 is ready"]);
}

#[test]
fn in_a_joint_configuration_both_majorities_confirm() {
    let joint = Configuration { outgoing: set("123"), ..Configuration::of(set("145")) };
    for (answers, enough) in
        [([2, 3].as_slice(), false), (&[4, 5], false), (&[2, 4], true), (&[3, 5], true), (&[2], false)]
    {
        let mut bench = elected(noop(), joint);
        bench.receive(2, 2, success(2, 0, 1));
        bench.receive(4, 2, success(2, 0, 1));
        bench.read(1, ReadMode::ReadIndex);
        let effects: Vec<String> = answers.iter().flat_map(|&from| ack(&mut bench, from, 1)).collect();
        assert_eq!(ready(&effects) == ["read 1"], enough, "{answers:?}");
    }
}

#[test]
fn learners_and_strangers_confirm_nobody() {
    let configuration = Configuration { learners: set("45"), ..Configuration::of_first(3) };
    let mut bench = elected(noop(), configuration);
    bench.receive(2, 2, success(2, 0, 1));
    bench.read(1, ReadMode::ReadIndex);
    for from in [4, 5, 6, 7] {
        assert_eq!(ready(&ack(&mut bench, from, 1)), [""; 0], "S{from}");
    }
    assert_eq!(ready(&ack(&mut bench, 2, 1)), ["read 1"]);
}

// Leases, on one node.

#[test]
fn a_lease_that_a_majority_has_confirmed_answers_without_a_message() {
    let mut bench = settled(leases());
    ack(&mut bench, 3, 1);
    assert_eq!(bench.read(1, ReadMode::Lease), ["read 1 is ready"]);
    assert_eq!(sent(&bench.read(2, ReadMode::ReadIndex)).len(), 2, "who wants a round gets one");
}

#[test]
fn without_a_lease_a_lease_read_is_confirmed_by_a_round() {
    let unconfirmed = settled(leases());
    let mut expired = settled(leases());
    ack(&mut expired, 3, 1);
    expired.fire(Timer::LeaseA);
    let mut unsticky = settled(Options { stickiness: false, ..leases() });
    ack(&mut unsticky, 3, 1);
    let mut handing_over = settled(leases());
    ack(&mut handing_over, 3, 1);
    assert!(has(&handing_over.transfer(2), "to S2 t2: stand now"));
    let mut handed_over = handing_over.clone();
    handed_over.fire(Timer::Transfer);
    let off = settled(noop());
    for (what, mut bench) in [
        ("nobody has confirmed it", unconfirmed),
        ("it has run out", expired),
        ("nobody is bound by it", unsticky),
        ("another was asked to stand", handing_over),
        ("another was asked to stand, and may yet", handed_over),
        ("leases are off", off),
    ] {
        let effects = bench.read(1, ReadMode::Lease);
        let round = sent(&effects).into_iter().filter(|message| message.contains("append")).count();
        assert_eq!((ready(&effects).len(), round), (0, 2), "{what}: {effects:?}");
        let round = bench.node.leadership().unwrap().round.0;
        assert_eq!(ready(&ack(&mut bench, 2, round)), ["read 1"], "{what}");
    }
}

#[test]
fn a_transfer_that_waits_for_the_others_log_keeps_the_lease_until_the_other_is_asked_to_start_an_election() {
    let mut bench = settled(leases());
    ack(&mut bench, 3, 1);
    bench.propose();
    bench.sync_all();
    bench.transfer(2);
    assert_eq!(bench.read(1, ReadMode::Lease), ["read 1 is ready"]);
    let effects = bench.receive(2, 2, success(2, 1, 1));
    assert!(has(&effects, "to S2 t2: stand now"), "{effects:?}");
    assert_eq!(ready(&bench.read(2, ReadMode::Lease)), [""; 0]);
}

/// The length of the lease's timer, in µs.
fn lease_us(drift_ppm: u32) -> u64 {
    let mut bench = settled(Options { drift_ppm, ..leases() });
    bench.fire(Timer::LeaseA);
    let effects = bench.step(Input::Fired(Timer::Heartbeat));
    let length = effects.iter().find_map(|effect| match effect {
        Effect::SetTimer(Timer::LeaseA, TimerRange { min_us, max_us }) => {
            assert_eq!(min_us, max_us);
            Some(*min_us)
        }
        _ => None,
    });
    length.expect("a heartbeat earns a lease")
}

#[test]
fn a_lease_lasts_as_long_as_no_voter_can_vote_by_the_fastest_clock_allowed() {
    // Election timeouts are 150 to 300 ms; a lease is over before the shortest of them. The leader's clock
    // may be slow by that many millionths, and a voter's fast.
    assert_eq!(lease_us(0), 149_999);
    assert_eq!(lease_us(100_000), 149_999 * 9 / 11);
    assert_eq!(lease_us(300_000), 149_999 * 7 / 13);
    assert_eq!(lease_us(900_000), 149_999 / 19);
}

#[test]
fn while_one_lease_lasts_the_next_is_earned() {
    let mut bench = settled(leases());
    ack(&mut bench, 3, 1);
    let effects = bench.fire(Timer::Heartbeat);
    assert!(has(&effects, "lease timer B") && !has(&effects, "lease timer A"), "{effects:?}");
    assert_eq!(bench.read(1, ReadMode::Lease), ["read 1 is ready"], "the first one still lasts");
    // The second lease counts only once a majority has answered its own round.
    assert!(!has(&ack(&mut bench, 2, 1), "no lease timer A"));
    assert!(has(&ack(&mut bench, 2, 2), "no lease timer A"), "it takes the first one's place");
    let effects = bench.fire(Timer::Heartbeat);
    assert!(has(&effects, "lease timer A"), "and so on, by turns: {effects:?}");
    bench.fire(Timer::LeaseB);
    assert_eq!(ready(&bench.read(2, ReadMode::Lease)), [""; 0], "unconfirmed, the next one is worth nothing");
}

#[test]
fn a_lease_is_earned_by_the_round_at_whose_beginning_its_time_began() {
    let mut bench = settled(leases());
    // A read starts round 2 before round 1 is confirmed, which restarts the lease timer.
    assert!(has(&bench.read(1, ReadMode::ReadIndex), "lease timer A"));
    ack(&mut bench, 2, 1);
    assert_eq!(ready(&bench.read(2, ReadMode::Lease)), [""; 0], "that was round 1");
    ack(&mut bench, 2, 2);
    assert_eq!(ready(&bench.read(3, ReadMode::Lease)), ["read 3"]);
}

#[test]
fn a_lease_that_was_not_earned_in_time_is_none_even_if_the_answers_come() {
    let mut bench = settled(leases());
    bench.fire(Timer::LeaseA);
    ack(&mut bench, 2, 1);
    ack(&mut bench, 3, 1);
    assert_eq!(ready(&bench.read(1, ReadMode::Lease)), [""; 0]);
}

#[test]
fn a_lease_ends_with_the_leadership() {
    let mut bench = settled(leases());
    ack(&mut bench, 3, 1);
    let effects = bench.step_described(Input::SteppedDown);
    assert!(has(&effects, "no lease timer A"), "{effects:?}");
    assert_eq!(bench.read(1, ReadMode::Lease), ["read 1: ask someone else"]);
}

#[test]
fn a_restarted_voter_votes_for_nobody_before_a_shortest_election_timeout_has_passed() {
    // leases | stickiness | does it vote at once?
    for (lease, stickiness, at_once) in
        [(true, true, false), (false, true, true), (false, false, true), (true, false, true)]
    {
        let options = Options { lease, stickiness, ..noop() };
        let mut bench = NodeHarness::of(options, Configuration::of_first(3), 2, "2");
        bench.receive(2, 2, append((1, 2), "", 1));
        bench.crash();
        let effects = bench.receive(3, 3, vote_request(2, 1));
        assert_eq!(sent(&effects)[0].contains("yes"), at_once, "leases {lease}, stickiness {stickiness}");
        if !at_once {
            assert_eq!(bench.state(), "F2 v0 2 c0", "the request goes unheeded");
            bench.fire(Timer::Stickiness);
            let effects = bench.receive(3, 3, vote_request(2, 1));
            assert!(sent(&effects)[0].contains("yes"), "{effects:?}");
        }
    }
}

// In a simulated cluster.

fn value(text: &str) -> RequestOutcome {
    RequestOutcome::Done(KvOutput::Value(Some(text.into())))
}

/// Reads `x` in the given mode, starting at the given server, and waits for the outcome.
#[track_caller]
fn get(run: &mut Run, mode: ReadMode, to: u8) -> RequestOutcome {
    let op = Op::Get { key: "x".into() };
    act(run, Action::Submit { op, to: Some(s(to)), mode: Some(mode), client: None });
    until(run, 60_000, "the client knows", |run| run.world().clients()[0].call.is_none());
    outcome(run).expect("it was finished")
}

/// Messages take a millisecond, writes a tenth, elections little more than their shortest timeout.
fn swift(servers: u8) -> Setup {
    let mut setup = Setup::new(servers, 1);
    setup.options.raft.noop = true;
    setup.options.raft.stickiness = true;
    setup.options.raft.lease = true;
    setup.options.raft.election = TimerRange { min_us: 150_000, max_us: 155_000 };
    setup.options.link = NetworkLinkOptions {
        latency: TimerRange { min_us: 1000, max_us: 1000 },
        ..NetworkLinkOptions::default()
    };
    setup.options.fsync = TimerRange { min_us: 100, max_us: 100 };
    setup
}

/// Returns a run in which S1 leads, and all servers have `x` = 1.
fn with_x(setup: &Setup) -> Run {
    let mut run = state_with(setup, "S1:L1 / S2:F1 / S3:F1");
    assert_eq!(ask(&mut run, put("x", "1")), RequestOutcome::Done(KvOutput::Done));
    wait(&mut run, 400);
    assert_eq!(leader(&run), Some(s(1)));
    run
}

#[test]
fn every_promising_read_sees_the_last_write_and_only_those_by_the_log_make_it_longer() {
    let mut run = with_x(&swift(3));
    for mode in [ReadMode::ReadIndex, ReadMode::Lease, ReadMode::Log] {
        let before = log(&run, 1).len();
        // A follower redirects the client to the leader.
        assert_eq!(get(&mut run, mode, 2), value("1"));
        assert_eq!(log(&run, 1).len() - before, usize::from(mode == ReadMode::Log), "{mode:?}");
    }
    assert_eq!(broken(&run), []);
}

#[test]
fn a_leader_that_was_cut_off_answers_no_promising_read_and_a_local_one_with_what_was() {
    for mode in [ReadMode::ReadIndex, ReadMode::Lease, ReadMode::Log] {
        let mut run = with_x(&swift(3));
        act(&mut run, groups("1 23"));
        let new = |run: &Run| leader(run).filter(|id| *id != s(1));
        until(&mut run, 2000, "another is elected", |run| new(run).is_some());
        let second = new(&run).unwrap().number();
        act(&mut run, Action::Propose { server: s(second), op: put("x", "2") });
        until(&mut run, 500, "it is committed", |run| server(run, second).store.get("x") == Some("2"));
        assert!(server(&run, 1).node.is_leader(), "it does not know");
        assert_eq!(get(&mut run, ReadMode::Local, 1), value("1"), "it promises nothing");
        assert_eq!(get(&mut run, mode, 1), value("2"), "{mode:?}: the client went on to the others");
        assert_eq!(broken(&run), []);
    }
}

#[test]
fn a_lease_answers_while_nobody_hears_the_leader_and_no_longer_than_it_lasts() {
    let mut run = with_x(&swift(3));
    act(&mut run, groups("1 2 3"));
    assert_eq!(get(&mut run, ReadMode::Lease, 1), value("1"));
    let asked_us = run.world().now_us();
    until(&mut run, 151, "both leases end", |run| {
        [Timer::LeaseA, Timer::LeaseB].iter().all(|lease| server(run, 1).timer(*lease).is_none())
            || run.world().now_us() >= asked_us + 150_000
    });
    wait(&mut run, 1);
    let op = Op::Get { key: "x".into() };
    act(&mut run, Action::Submit { op, to: Some(s(1)), mode: Some(ReadMode::Lease), client: None });
    wait(&mut run, 100);
    assert!(run.world().clients()[0].call.is_some(), "it is not answered");
}

/// Whether a lease read asked of S1 now is answered with the old value, within 3 ms.
fn reads_the_old(run: &Run) -> bool {
    let mut aside = run.clone();
    let op = Op::Get { key: "x".into() };
    act(&mut aside, Action::Submit { op, to: Some(s(1)), mode: Some(ReadMode::Lease), client: None });
    wait(&mut aside, 3);
    aside.world().clients()[0].call.is_none() && outcome(&aside) == Some(value("1"))
}

/// Partitions S1 from the others, which elect a leader and write. Returns whether a lease read at S1 ever
/// misses that write.
fn lease_misses_a_write(mut run: Run) -> bool {
    act(&mut run, groups("1 23"));
    let mut second: Option<ServerId> = None;
    for _ in 0..600 {
        wait(&mut run, 1);
        if second.is_none() {
            second = leader(&run).filter(|id| *id != s(1));
            if let Some(server) = second {
                act(&mut run, Action::Propose { server, op: put("x", "2") });
            }
        }
        let written = second.is_some_and(|id| server(&run, id.number()).store.get("x") == Some("2"));
        if written && reads_the_old(&run) {
            return true;
        }
    }
    assert!(second.is_some(), "another was to be elected\n{}", recent_events(&run));
    false
}

#[test]
fn leases_hold_while_clocks_drift_no_more_than_allowed_and_not_beyond() {
    // allowed, ppm | S1's clock, S2's and S3's clock | is a write missed?
    let table = "
        # All clocks run alike.
        0       | 0       | 0       | no
        0       | 300000  | 300000  | no
        0       | -300000 | -300000 | no
        # The others run fast.
        0       | 0       | 300000  | yes
        50000   | 0       | 300000  | yes
        300000  | 0       | 300000  | no
        900000  | 0       | 300000  | no
        # The leader runs slow.
        0       | -230000 | 0       | yes
        50000   | -230000 | 0       | yes
        230000  | -230000 | 0       | no
        # Both: 1.3 / 0.77 is 1.69; 200000 allows for 1.2 / 0.8, 300000 for 1.3 / 0.7.
        100000  | -230000 | 300000  | yes
        200000  | -230000 | 300000  | yes
        300000  | -230000 | 300000  | no
        # The other way round it only costs time.
        0       | 300000  | 0       | no
        0       | 0       | -300000 | no
    ";
    for row in rows(table) {
        let ppm = |text: &str| text.parse::<i32>().expect("millionths");
        let missed = (1..=6).any(|seed| {
            let mut setup = Setup { seed: Seed(seed), ..swift(3) };
            setup.options.raft.drift_ppm = number(row[0]) as u32;
            setup.options.raft.election.max_us = 200_000;
            let mut run = with_x(&setup);
            for (server, drift) in [(1, ppm(row[1])), (2, ppm(row[2])), (3, ppm(row[2]))] {
                if drift != 0 {
                    act(&mut run, Action::SetClock { server: s(server), ppm: drift });
                }
            }
            // Running timers keep their old durations, so wait until all have restarted.
            wait(&mut run, 200 + 7 * seed);
            lease_misses_a_write(run)
        });
        assert_eq!(missed, row[3] == "yes", "{row:?}");
    }
}

#[test]
fn a_lease_survives_that_the_voter_who_confirmed_it_restarts() {
    // S3 does not hear S1, and asks S2 for its vote again and again. S2 has just confirmed the lease.
    let mut run = with_x(&swift(3));
    act(&mut run, Action::Cut { from: s(1), to: s(3) });
    act(&mut run, Action::Cut { from: s(3), to: s(1) });
    wait(&mut run, 400);
    assert!(server(&run, 1).node.is_leader(), "S2 withholds its vote");
    for ms in 0..60 {
        let mut aside = run.clone();
        wait(&mut aside, ms);
        crash(&mut aside, 2);
        restart(&mut aside, 2);
        assert!(!lease_misses_a_write(aside), "a crash after {ms} ms");
    }
}

#[test]
fn a_leader_that_was_paused_has_no_lease_when_it_goes_on_later() {
    let mut run = with_x(&swift(3));
    act(&mut run, Action::Pause { server: s(1) });
    act(&mut run, groups("1 23"));
    let new = |run: &Run| leader(run).filter(|id| *id != s(1));
    until(&mut run, 2000, "another is elected", |run| new(run).is_some());
    let second = new(&run).unwrap();
    act(&mut run, Action::Propose { server: second, op: put("x", "2") });
    until(&mut run, 500, "it is committed", |run| server(run, second.number()).store.get("x") == Some("2"));
    // The read is queued at the paused S1, and is its first input when it resumes.
    let op = Op::Get { key: "x".into() };
    act(&mut run, Action::Submit { op, to: Some(s(1)), mode: Some(ReadMode::Lease), client: None });
    wait(&mut run, 100);
    act(&mut run, Action::Resume { server: s(1) });
    until(&mut run, 60_000, "the client knows", |run| run.world().clients()[0].call.is_none());
    assert_eq!(outcome(&run), Some(value("2")), "its lease ended long ago\n{}", recent_events(&run));
}

#[test]
fn an_election_by_hand_breaks_no_lease_that_its_server_has_confirmed() {
    // S3 does not hear S1, and would vote for anybody. S2 has just confirmed S1's lease.
    let mut run = with_x(&swift(3));
    act(&mut run, groups("12 23"));
    wait(&mut run, 402);
    act(&mut run, groups("1 23"));
    for ms in 0..60 {
        // Keep retrying, since S3's earlier elections have put it several terms ahead.
        if ms % 6 == 0 && !server(&run, 2).node.is_leader() {
            act(&mut run, Action::Fire { server: s(2), timer: Timer::Election });
        }
        wait(&mut run, 1);
        if server(&run, 2).node.is_leader() {
            let _ = run.act(Action::Propose { server: s(2), op: put("x", "2") });
        }
        let written = server(&run, 2).store.get("x") == Some("2");
        assert!(!written || !reads_the_old(&run), "{}", recent_events(&run));
    }
}

#[test]
fn a_read_that_waits_for_a_leader_in_vain_is_asked_again_and_answered_once() {
    let mut setup = swift(3);
    setup.options.client_timeout_us = 100_000;
    let mut run = with_x(&setup);
    act(&mut run, groups("1 2 3"));
    let op = Op::Get { key: "x".into() };
    act(&mut run, Action::Submit { op, to: Some(s(1)), mode: Some(ReadMode::ReadIndex), client: None });
    wait(&mut run, 250);
    act(&mut run, Action::Heal);
    until(&mut run, 5000, "the client knows", |run| run.world().clients()[0].call.is_none());
    assert_eq!(outcome(&run), Some(value("1")));
    wait(&mut run, 1000);
    for server in run.world().servers() {
        assert!(server.reads.is_empty(), "{} keeps no read", server.node.id());
        let pending = server.node.leadership().map_or(0, |leading| leading.reads.len());
        assert_eq!(pending, 0);
    }
}

#[test]
fn a_probing_follower_confirms_reads_like_any_other() {
    // With pipelining, a follower is probed with one request at a time. Heartbeat rounds must continue
    // meanwhile.
    let mut bench = settled(Options { window: 4, ..noop() });
    assert_eq!(bench.node.progress(s(3)).unwrap().mode, ReplicationMode::Probe { sent: true });
    let effects = bench.step(Input::ReadAsked(ReadId(1), ReadMode::ReadIndex));
    assert!(effects.iter().any(|effect| matches!(effect, Effect::Send(message, _) if message.to == s(3))));
    let effects = bench.receive(3, 2, of_round(1, appended(2, 0, 1, AppendOutcome::Mismatch { hint: None })));
    assert_eq!(ready(&effects), ["read 1"]);
}

#[test]
fn a_local_read_does_not_change_whom_the_client_believes_to_lead() {
    let mut run = with_x(&Setup::new(3, 1));
    let believed = run.world().clients()[0].target;
    let other = if believed == s(3) { s(2) } else { s(3) };
    let op = Op::Get { key: "x".into() };
    act(&mut run, Action::Submit { op, to: Some(other), mode: Some(ReadMode::Local), client: None });
    wait(&mut run, 100);
    let client = &run.world().clients()[0];
    assert!(
        client.call.is_none() && client.finished.back().is_some_and(|f| f.op == Op::Get { key: "x".into() })
    );
    assert_eq!(client.target, believed);
}
