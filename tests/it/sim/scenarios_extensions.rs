//! Scenarios that combine options or change the cluster: PreVote with CheckQuorum, replacing a leader by
//! joint consensus, and those of another implementation's random tests (transfers, slow voters, partitions
//! and membership churn). The race of asynchronous appends that etcd calls ABA is in
//! `tests/it/raft/figure2.rs`.

use crate::common;
use crate::common::cluster_scenarios;

use cluster_scenarios::*;
use common::*;
use wavetank::raft::{ConfigChange, Message, MessageBody, Options, Rule, ServerSet, Term, Timer};
use wavetank::sim::{Action, Setup, SimOptions};
use wavetank::timeline::Run;

fn cluster_with(servers: u8, seed: u64, options: SimOptions) -> Run {
    let mut run = run_of(&Setup {
        options: SimOptions { raft: Options { noop: true, ..options.raft }, ..options },
        ..Setup::new(servers, seed)
    });
    run.keep_events(1_000_000);
    run
}

fn cautious() -> SimOptions {
    SimOptions {
        raft: Options { pre_vote: true, check_quorum: true, stickiness: true, ..Options::default() },
        ..SimOptions::default()
    }
}

// Combinations of options.

#[test]
fn with_pre_votes_one_server_that_starts_an_election_without_need_changes_nothing() {
    let mut run = cluster_with(3, 1, cautious());
    elect(&mut run, 1);
    // At any moment between two heartbeats.
    for moment_ms in (200..250).step_by(5) {
        wait(&mut run, moment_ms);
        let n = if moment_ms % 10 == 0 { 2 } else { 3 };
        act(&mut run, Action::Fire { server: s(n), timer: Timer::Election });
        wait(&mut run, 100);
        assert_eq!((leader(&run), server(&run, n).node.leader()), (Some(s(1)), Some(s(1))));
    }
    assert!((1..=3).all(|n| term(&run, n) == Term(1)));
    assert_eq!(broken(&run), []);
}

#[test]
fn with_pre_votes_a_majority_that_has_given_up_a_leader_replaces_it() {
    let setup = Setup { options: cautious(), ..Setup::new(3, 1) };
    let mut run = state_with(&setup, "S1:L2 2 / S2:F2 2 / S3:F2 2");
    wait(&mut run, 100);
    act(&mut run, Action::Manual { on: true });
    drop_all(&mut run, |_| true);
    // S2 times out while both others still hear from S1.
    time_out(&mut run, 2);
    deliver_round_trip(&mut run, 2, 1);
    deliver_round_trip(&mut run, 2, 3);
    assert_state(&run, "S1:L2 2 c1 / S2:P2 2 c1 / S3:F2 2 c1");
    // Now S3 times out, and S2 has lost its leader too.
    time_out(&mut run, 3);
    deliver_round_trip(&mut run, 3, 1);
    assert_state(&run, "S1:L2 2 c1 / S2:P2 2 c1 / S3:P2 2 c1");
    deliver_round_trip(&mut run, 3, 2);
    assert_state(&run, "S1:L2 2 c1 / S2:P2 2 c1 / S3:C3 2 c1");
    // The leader ignores the election; S2 does not.
    deliver_round_trip(&mut run, 3, 1);
    assert_state(&run, "S1:L2 2 c1 / S2:P2 2 c1 / S3:C3 2 c1");
    deliver_round_trip(&mut run, 3, 2);
    assert_eq!((leader(&run), term(&run, 2), term(&run, 1)), (Some(s(3)), Term(3), Term(2)));
    act(&mut run, Action::Manual { on: false });
    until(&mut run, 1000, "S1 follows", |run| server(run, 1).node.leader() == Some(s(3)));
    assert_eq!(broken(&run), []);
}

#[test]
fn a_leader_that_hears_no_majority_gives_up_though_nobody_else_can_be_elected() {
    for check_quorum in [false, true] {
        let mut run = cluster_with(
            5,
            2,
            SimOptions {
                raft: Options { check_quorum, pre_vote: true, ..Options::default() },
                ..SimOptions::default()
            },
        );
        elect(&mut run, 1);
        wait(&mut run, 200);
        cut_off(&mut run, set("345"));
        wait(&mut run, 1000);
        assert_eq!(leader(&run).is_none(), check_quorum);
        assert_converges(&mut run);
    }
}

#[test]
fn in_a_joint_configuration_it_takes_both_majorities_to_commit_and_to_elect() {
    let mut run = cluster_with(3, 3, SimOptions::default());
    elect(&mut run, 1);
    agree(&mut run, 3);
    boot(&mut run, 4);
    boot(&mut run, 5);
    reconfigure(&mut run, ConfigChange::Joint { voters: set("345"), learners: set(""), manual: true });
    until(&mut run, 1000, "all have everything", all_equal);
    // Without a majority of each configuration, neither S1 nor any other remaining server can be elected.
    for (gone, lacks) in [("23", "two of 123"), ("45", "two of 345")] {
        let mut run = run.branch_at(run.stamp()).expect("a branch");
        cut_off(&mut run, set(gone));
        let committed = run.checker().committed();
        propose(&mut run, 1, "in vain");
        wait(&mut run, 300);
        assert_eq!(run.checker().committed(), committed, "it lacks {lacks}");
        crash(&mut run, 1);
        restart(&mut run, 1);
        wait(&mut run, 3000);
        assert_eq!(leader(&run), None, "it lacks {lacks}");
        assert_converges(&mut run);
    }
    cut_off(&mut run, set("24"));
    agree(&mut run, 3);
    reconfigure(&mut run, ConfigChange::Leave);
    until(&mut run, 1000, "the new one is in force", |run| all_use_configuration(run, set("35"), "345", ""));
    assert_eq!(broken(&run), []);
}

#[test]
fn a_leader_is_replaced_by_a_newcomer_that_leads_already_in_the_joint_configuration() {
    for snapshot_every in [0, 5] {
        let mut run = cluster_with(
            3,
            3,
            SimOptions { raft: Options { snapshot_every, ..cautious().raft }, ..cautious() },
        );
        elect(&mut run, 1);
        for _ in 0..10 {
            agree(&mut run, 3);
        }
        boot(&mut run, 4);
        reconfigure(&mut run, ConfigChange::Joint { voters: set("234"), learners: set(""), manual: true });
        until(&mut run, 1000, "all know of the joint configuration, and have everything", |run| {
            equal(run, set("1234")) && (1..=4).all(|n| server(run, n).node.configuration().is_joint())
        });
        agree(&mut run, 4);
        let one = await_leader(&mut run, set("1234"));
        transfer_leadership(&mut run, if one == s(4) { s(2) } else { s(4) });
        until(&mut run, 500, "another leads", |run| leader(run).is_some_and(|leader| leader != one));
        let mut two = leader(&run).unwrap();
        if two != s(4) {
            wait(&mut run, 200);
            transfer_leadership(&mut run, s(4));
            until(&mut run, 500, "S4 leads", |run| leader(run) == Some(s(4)));
            two = s(4);
        }
        assert!(server(&run, two.number()).node.configuration().is_joint());
        wait(&mut run, 200);
        reconfigure(&mut run, ConfigChange::Leave);
        until(&mut run, 500, "they go by the new one", |run| {
            all_use_configuration(run, set("234"), "234", "")
        });
        // S1 can't win any more, and disturbs nobody.
        let elected = term(&run, 4);
        wait(&mut run, 3000);
        assert_eq!((leader(&run), term(&run, 4)), (Some(s(4)), elected));
        assert!(!server(&run, 1).node.is_leader());
        crash(&mut run, 1);
        agree(&mut run, 3);
        assert_eq!(broken(&run), []);
    }
}

// Leadership handed over.

/// Transfers leadership from server to server while a client appends. With `faults`, the target or another
/// server may fail during a transfer. Returns the number of successful transfers.
fn hand_over_and_over(options: SimOptions, seed: u64, faults: bool) -> usize {
    let mut run = cluster_with(5, seed, SimOptions { sessions: true, ..options });
    let all = ServerSet::first(5);
    let mut dice = TestRng::new(seed);
    let mut came_off = 0;
    for round in 0..30 {
        for n in 0..3 {
            append_word(&mut run, &(3 * round + n).to_string());
        }
        wait(&mut run, dice.below(60));
        let from = await_leader(&mut run, all);
        let to = dice.pick(&list(all.minus(only(from))));
        let taken = run.act(Action::Transfer { to, at: None }).is_ok();
        if faults && dice.one_in(3) {
            wait(&mut run, dice.below(40));
            let anyone = dice.pick(&list(all));
            let victim = dice.pick(&[to, from, anyone]);
            if dice.one_in(2) {
                drop(run.act(Action::Crash { server: victim }));
            } else {
                cut_off(&mut run, only(victim));
            }
        }
        wait(&mut run, 200);
        came_off += usize::from(taken && leader(&run) == Some(to));
        connect_all(&mut run);
        restart_all(&mut run);
    }
    await_client(&mut run);
    assert_converges(&mut run);
    assert_eq!(assert_words_once(&run), 90, "every word is done");
    came_off
}

#[test]
fn leadership_goes_from_one_to_the_next_while_a_client_is_served() {
    for (options, seed) in [(SimOptions::default(), 1), (cautious(), 2), (cautious(), 3)] {
        let came_off = hand_over_and_over(options, seed, false);
        assert!(came_off >= 28, "{came_off} of 30");
    }
}

#[test]
fn leadership_is_handed_over_under_faults() {
    for (options, seed) in [(SimOptions::default(), 4), (cautious(), 5), (cautious(), 6)] {
        let came_off = hand_over_and_over(options, seed, true);
        assert!((10..30).contains(&came_off), "{came_off} of 30: some fail, most don't");
    }
}

// Slow voters.

/// Leaders crash again and again, and these messages take one to two seconds.
fn elections_with_slow(seed: u64, options: SimOptions, slow: impl Fn(&Message) -> bool) -> Run {
    let mut run = cluster_with(5, seed, options);
    let mut dice = TestRng::new(seed);
    for round in 0..10 {
        for n in 0..5 {
            append_word(&mut run, &(5 * round + n).to_string());
        }
        wait_with_slow(&mut run, 3000, &mut dice, &slow);
        if let Some(server) = leader(&run) {
            act(&mut run, Action::Crash { server });
            wait_with_slow(&mut run, 500, &mut dice, &slow);
            act(&mut run, Action::Restart { server });
        }
    }
    run
}

/// Asserts that leaders were elected, and that the client's answers were correct.
#[track_caller]
fn assert_survived(mut run: Run) {
    await_client(&mut run);
    assert_converges(&mut run);
    let led = run.checker().leaders().filter(|(term, _)| *term > Term(0)).count();
    assert!(led >= 8, "{led} leaders");
    assert!(assert_words(&run) >= 40);
}

fn asks_for_a_vote(message: &Message) -> bool {
    matches!(message.body, MessageBody::RequestVote { .. } | MessageBody::PreVote { .. })
}

fn gives_a_vote(message: &Message) -> bool {
    matches!(message.body, MessageBody::RequestVoteReply { .. } | MessageBody::PreVoteReply { .. })
}

#[test]
fn two_voters_who_hear_of_elections_late_hold_nobody_up() {
    let slow = |message: &Message| asks_for_a_vote(message) && set("12").contains(message.to);
    for options in [SimOptions::default(), cautious()] {
        assert_survived(elections_with_slow(1, options, slow));
    }
}

#[test]
fn two_voters_whose_votes_come_late_hold_nobody_up_either() {
    let slow = |message: &Message| gives_a_vote(message) && set("45").contains(message.from);
    for options in [SimOptions::default(), cautious()] {
        assert_survived(elections_with_slow(2, options, slow));
    }
}

#[test]
fn votes_that_come_after_their_election_elect_nobody() {
    let led = |run: &Run| run.checker().leaders().filter(|(term, _)| *term > Term(0)).count();
    let run_with = |options: SimOptions, off: &[Rule]| {
        let mut run = run_of(&without(&Setup { options, ..Setup::new(5, 3) }, off));
        wait_with_slow(&mut run, 10_000, &mut TestRng::new(3), gives_a_vote);
        run
    };
    for options in [SimOptions::default(), cautious()] {
        let mut run = run_with(options, &[]);
        assert_eq!(led(&run), 0);
        assert_converges(&mut run);
    }
    let run = run_with(SimOptions::default(), &[Rule::DropStaleReplies]);
    assert!(led(&run) > 0, "they would, if they were counted");
}

// Partitions.

#[test]
fn leaders_and_others_are_partitioned_off_and_everything_that_was_done_is_there_in_the_end() {
    for (seed, snapshot_every) in [(1, 0), (2, 7), (3, 20)] {
        let options = SimOptions {
            raft: Options { snapshot_every, snapshot_chunk: 30, ..cautious().raft },
            workload_every_us: 50_000,
            ..cautious()
        };
        let mut run = cluster_with(5, seed, options);
        let all = ServerSet::first(5);
        let mut dice = TestRng::new(seed);
        await_leader(&mut run, all);
        for round in 0..12 {
            for n in 0..5 {
                append_word(&mut run, &(5 * round + n).to_string());
            }
            // The leader, or whoever is taken for it, and up to three others, hear only each other.
            let mut off = only(leader(&run).unwrap_or(s(1)));
            for _ in 0..dice.below(4) {
                off.insert(dice.pick(&list(all)));
            }
            let _ = run.act(Action::Partition { groups: vec![off, all.minus(off)] });
            wait(&mut run, 2000);
            if !dice.one_in(4) {
                connect_all(&mut run);
            }
            wait(&mut run, 1500);
        }
        connect_all(&mut run);
        await_client(&mut run);
        assert_converges(&mut run);
        assert!(assert_words(&run) >= 50);
    }
}

// Members that come and go, while clients are served.

fn busy() -> SimOptions {
    SimOptions {
        raft: Options { catch_up_rounds: 5, snapshot_every: 25, ..cautious().raft },
        workload_every_us: 20_000,
        ..cautious()
    }
}

#[test]
fn three_become_five_under_load() {
    let mut run = cluster_with(3, 1, busy());
    await_leader(&mut run, ServerSet::first(3));
    wait(&mut run, 2000);
    for (n, voters) in [(4, "1234"), (5, "12345")] {
        boot(&mut run, n);
        reconfigure_with_retries(&mut run, ConfigChange::Add(s(n)), voters, "");
    }
    wait(&mut run, 2000);
    // Now two may go.
    crash(&mut run, 1);
    crash(&mut run, 2);
    agree(&mut run, 3);
    assert_converges(&mut run);
}

#[test]
fn three_become_five_and_three_again_under_load() {
    for joint in [false, true] {
        let mut run = cluster_with(3, 2, busy());
        elect(&mut run, 1);
        wait(&mut run, 1000);
        boot(&mut run, 4);
        boot(&mut run, 5);
        if joint {
            let to = |voters| ConfigChange::Joint { voters: set(voters), learners: set(""), manual: false };
            reconfigure_with_retries(&mut run, to("12345"), "12345", "");
            reconfigure_with_retries(&mut run, to("145"), "145", "");
        } else {
            reconfigure_with_retries(&mut run, ConfigChange::Add(s(4)), "1234", "");
            reconfigure_with_retries(&mut run, ConfigChange::Add(s(5)), "12345", "");
            reconfigure_with_retries(&mut run, ConfigChange::Remove(s(2)), "1345", "");
            reconfigure_with_retries(&mut run, ConfigChange::Remove(s(3)), "145", "");
        }
        // Shutting down the removed servers has no effect.
        crash(&mut run, 2);
        crash(&mut run, 3);
        agree(&mut run, 3);
        crash(&mut run, 5);
        agree(&mut run, 2);
        restart(&mut run, 5);
        agree(&mut run, 3);
        assert_eq!(broken(&run), []);
        until(&mut run, 10_000, "the three are equal", |run| equal(run, set("145")));
    }
}

#[test]
fn leaders_remove_themselves_one_after_the_other() {
    let mut run = cluster_with(5, 3, busy());
    let mut voters = ServerSet::first(5);
    while voters.iter().count() > 1 {
        let leader = await_leader(&mut run, voters);
        wait(&mut run, 500);
        voters = voters.minus(only(leader));
        let text: String = voters.iter().map(|id| id.number().to_string()).collect();
        reconfigure_with_retries(&mut run, ConfigChange::Remove(leader), &text, "");
        agree(&mut run, voters.iter().count());
    }
    assert_eq!(broken(&run), []);
}

#[test]
fn a_server_is_removed_while_it_is_partitioned_off_and_disturbs_nobody_when_it_is_back() {
    for options in [busy(), SimOptions { raft: Options { pre_vote: false, ..busy().raft }, ..busy() }] {
        let mut run = cluster_with(5, 4, options);
        elect(&mut run, 1);
        wait(&mut run, 1000);
        cut_off(&mut run, set("5"));
        wait(&mut run, 1000);
        reconfigure_with_retries(&mut run, ConfigChange::Remove(s(5)), "1234", "");
        let elected = term(&run, 1);
        connect_all(&mut run);
        wait(&mut run, 5000);
        assert_eq!((leader(&run), term(&run, 1)), (Some(s(1)), elected));
        agree(&mut run, 4);
        assert_eq!(broken(&run), []);
    }
}

/// Applies random single and joint membership changes to six servers, three of them initial members, amid
/// crashes, partitions, transfers and snapshots. After healing, the final members must have a leader and
/// equal states.
fn members_in_a_fault_run(seed: u64) {
    let mut dice = TestRng::new(seed);
    let options = SimOptions {
        raft: Options {
            lease: dice.one_in(3),
            window: dice.pick(&[0, 1, 3, 16]),
            max_entries: dice.pick(&[1, 4, 64]),
            snapshot_every: dice.pick(&[0, 3, 10]),
            snapshot_chunk: dice.pick(&[0, 13, 60]),
            catch_up_rounds: dice.pick(&[0, 2, 5]),
            ..cautious().raft
        },
        ..cautious()
    };
    let mut run = cluster_with(3, seed, options);
    (4..=6).for_each(|n| boot(&mut run, n));
    for _ in 0..150 {
        let one = s(dice.below(6) as u8 + 1);
        let voters: ServerSet = ServerSet::first(6).iter().filter(|_| dice.one_in(2)).collect();
        let learners: ServerSet = ServerSet::first(6).iter().filter(|_| dice.one_in(5)).collect();
        let change = match dice.below(6) {
            0 => ConfigChange::Add(one),
            1 => ConfigChange::Learner(one),
            2 => ConfigChange::Remove(one),
            3 => ConfigChange::Leave,
            _ => ConfigChange::Joint { voters, learners: learners.minus(voters), manual: dice.one_in(3) },
        };
        // Many random changes are invalid at that moment, and are refused.
        let _ = run.act(Action::Change { change, at: None });
        match dice.below(9) {
            0 => drop(run.act(Action::Crash { server: one })),
            1 => restart_all(&mut run),
            2 => cut_off(&mut run, only(one)),
            3 => connect_all(&mut run),
            4 => drop(run.act(Action::Transfer { to: one, at: None })),
            5 => drop(run.act(Action::Snapshot { server: one })),
            _ => {}
        }
        wait(&mut run, dice.below(150));
    }
    connect_all(&mut run);
    restart_all(&mut run);
    wait(&mut run, 5000);
    assert!(leader(&run).is_some(), "seed {seed}: nobody leads\n{}", recent_events(&run));
    // Leave the joint configuration, if any, and commit one more command.
    let _ = run.act(Action::Change { change: ConfigChange::Leave, at: None });
    wait(&mut run, 3000);
    let leads = leader(&run).unwrap_or_else(|| panic!("seed {seed}: nobody leads\n{}", recent_events(&run)));
    act(&mut run, Action::Propose { server: leads, op: put("x", "the end") });
    wait(&mut run, 3000);
    let configuration = *server(&run, leads.number()).node.configuration();
    for id in configuration.members().iter() {
        let x = server(&run, id.number()).store.get("x").map(str::to_string);
        assert_eq!(
            x.as_deref(),
            Some("the end"),
            "seed {seed}, {id} of {configuration}\n{}",
            recent_events(&run)
        );
    }
    assert_eq!(broken(&run), [], "seed {seed}");
}

#[test]
fn members_come_and_go_in_a_fault_run_and_those_who_stay_come_together() {
    // With the last two seeds, the server with the longest log is removed by an entry in that log.
    (0..150).chain([825, 979]).for_each(members_in_a_fault_run);
}
