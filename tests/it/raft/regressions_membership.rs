//! Regression tests for other implementations' bugs in membership changes. Each test cites its report.

use crate::common;
use crate::common::node_effects;

use common::node_harness::*;
use common::{s, set};
use node_effects::*;
use wavetank::raft::{
    ConfigChange, Configuration, Effect, Entry, Index, Input, MessageBody, Options, Payload, RefusalReason,
    Timer,
};

/// A leader that has committed an entry of its own term: S1, with S2's help.
fn settled(options: Options, configuration: &str, peers: &[u8]) -> NodeHarness {
    let mut bench = leader(Options { noop: true, ..options }, configuration, 1, &of_terms("1"));
    heartbeat_round(&mut bench, peers);
    heartbeat_round(&mut bench, peers);
    assert_eq!(commit(&bench), 2);
    bench
}

/// Returns the configuration entries that these effects send to `peer`.
fn configurations(effects: &[Effect], peer: u8) -> Vec<Configuration> {
    let bodies = to(effects, peer).into_iter();
    let entries = bodies.filter_map(|body| match body {
        MessageBody::AppendEntries { entries, .. } => Some(entries.iter()),
        _ => None,
    });
    let of_entry = |entry: &Entry| match entry.payload {
        Payload::Configuration(configuration) => Some(configuration),
        _ => None,
    };
    entries.flatten().filter_map(of_entry).collect()
}

/// `etcd-io/etcd#4246`: after a server was removed, entries that all remaining servers had stored stayed
/// uncommitted, because commitIndex was not recomputed.
#[test]
fn a_removal_commits_what_everyone_who_is_left_has_stored() {
    let mut bench = settled(options(), "12", &[2]);
    assert!(accepts(&mut bench) && accepts(&mut bench));
    bench.sync_all();
    assert_eq!(commit(&bench), 2, "S2 has gone");
    ask_change(&mut bench, ConfigChange::Remove(s(2)));
    write_all(&mut bench);
    assert_eq!(commit(&bench), 5);
}

/// `databendlabs/openraft#364`: a single voter committed the entry that added a second voter by itself,
/// although that entry needs both.
#[test]
fn a_lone_voter_does_not_commit_alone_what_makes_them_two() {
    let mut bench = settled(options(), "1", &[]);
    let effects = ask_change(&mut bench, ConfigChange::Add(s(2)));
    assert!(accepts(&mut bench));
    write_all(&mut bench);
    assert_eq!(commit(&bench), 2);
    acknowledge_all(&mut bench, 2, &effects);
    assert_eq!(commit(&bench), 3, "with S2 it is committed");
}

/// `databendlabs/openraft#584`: when a learner became a voter, its progress began again at zero.
/// `#1192`: other learners were dropped on the way.
#[test]
fn a_promotion_forgets_nothing_about_anybody() {
    let mut bench = settled(options(), "1+23", &[2, 3]);
    let known = (bench.progress(2), bench.progress(3));
    assert_eq!(known, ((3, 2), (3, 2)));
    for (change, after) in [(ConfigChange::Add(s(2)), "12+3"), (ConfigChange::Learner(s(2)), "1+23")] {
        let (two, three) = (bench.progress(2), bench.progress(3));
        let effects = ask_change(&mut bench, change);
        assert_eq!(*bench.node.configuration(), members(after));
        assert_eq!((bench.progress(2).1, bench.progress(3).1), (two.1, three.1));
        assert_eq!(
            (entries_sent(&effects, 2), entries_sent(&effects, 3)),
            (1, 1),
            "and they are told the same"
        );
        write_all(&mut bench);
        acknowledge_all(&mut bench, 2, &effects);
        acknowledge_all(&mut bench, 3, &effects);
        assert_eq!(bench.node.commit(), bench.node.log().last_index());
    }
}

/// `tikv/raft-rs#373`: a change requested during another change was silently dropped, and its caller kept
/// waiting.
#[test]
fn a_second_change_is_refused_with_a_reason_and_taken_when_the_first_is_committed() {
    let mut bench = settled(options(), "123", &[2, 3]);
    let first = ask_change(&mut bench, ConfigChange::Add(s(4)));
    let under_way = RefusalReason::ChangeUnderWay { index: Index(3) };
    assert_eq!(refusal(&ask_change(&mut bench, ConfigChange::Remove(s(1)))), Some(under_way));
    assert_eq!(bench.log(), "122", "nothing is in the log for it");
    write_all(&mut bench);
    acknowledge_all(&mut bench, 2, &first);
    assert_eq!(refusal(&ask_change(&mut bench, ConfigChange::Remove(s(3)))), Some(under_way), "two of four");
    acknowledge_all(&mut bench, 3, &first);
    assert_eq!(refusal(&ask_change(&mut bench, ConfigChange::Remove(s(3)))), None);
    assert_eq!(*bench.node.configuration(), members("124"));
}

/// `etcd-io/etcd#14538`: the leader appended the last step of a joint change, and told nobody before the
/// next heartbeat.
#[test]
fn the_way_out_of_a_joint_configuration_is_sent_as_soon_as_it_is_open() {
    let mut bench = settled(options(), "123", &[2, 3]);
    let voters = set("124");
    let joint = ConfigChange::Joint { voters, learners: set(""), manual: false };
    let effects = ask_change(&mut bench, joint);
    assert_eq!(bench.node.configuration().outgoing, set("123"));
    write_all(&mut bench);
    let then = acknowledge_all(&mut bench, 2, &effects);
    assert_eq!(commit(&bench), 3, "S1 and S2 are a majority of 123 and of 124");
    for peer in [2, 4] {
        assert_eq!(configurations(&then, peer).last(), Some(&members("124")), "{then:?}");
    }
    // With a manual joint change, the leader does not append C_new by itself.
    let mut bench = settled(options(), "123", &[2, 3]);
    let effects = ask_change(&mut bench, ConfigChange::Joint { voters, learners: set(""), manual: true });
    write_all(&mut bench);
    let then = acknowledge_all(&mut bench, 2, &effects);
    assert_eq!((commit(&bench), configurations(&then, 2)), (3, vec![]));
    assert_eq!(refusal(&ask_change(&mut bench, ConfigChange::Leave)), None);
    assert_eq!(*bench.node.configuration(), members("124"));
}

/// `etcd-io/etcd#12136`: a leader failed between the two steps of a joint change. Its successor never
/// appended C_new, and the cluster stayed in the joint configuration.
#[test]
fn a_new_leader_takes_the_second_step_of_a_joint_change() {
    let Payload::Configuration(mut joint) = change(1, "124&123").payload else { unreachable!() };
    joint.auto_leave = true;
    let entry = Entry { payload: Payload::Configuration(joint), ..change(1, "1") };
    let log = [of_terms("1"), vec![entry]].concat();
    // The new leader either knows that C_old,new is committed, or learns it later.
    for knows in [true, false] {
        let mut bench = node(Options { noop: true, ..options() }, "123", 1, &log);
        bench.receive(3, 1, append((2, 1), "", if knows { 2 } else { 0 }));
        bench.sync_all();
        elect(&mut bench);
        heartbeat_round(&mut bench, &[2]);
        let then = heartbeat_round(&mut bench, &[2]);
        assert_eq!(*bench.node.configuration(), members("124"), "knows: {knows}");
        write_all(&mut bench);
        heartbeat_round(&mut bench, &[2]);
        assert_eq!(bench.node.commit(), bench.node.log().last_index(), "{then:?}");
    }
}

/// `etcd-io/etcd#12631`, `tikv/raft-rs#416`: an outgoing voter refused snapshots because it was not in C_new,
/// which cost C_old its majority. `etcd-io/etcd#13741`: a new server refused a snapshot taken before it
/// joined.
#[test]
fn a_server_takes_a_snapshot_whether_or_not_it_is_in_its_configuration() {
    for configuration in ["24&123", "24&123+1", "23+1", "23", "2345"] {
        let mut bench = node(options(), "", 0, &[]);
        hear(&mut bench, 2, 3, install(6, 3, configuration));
        assert_eq!(commit(&bench), 6, "{configuration}");
        assert_eq!(*bench.node.configuration(), members(configuration));
        write_all(&mut bench);
        hear(&mut bench, 2, 3, append((6, 3), "3", 7));
        assert_eq!((bench.log().as_str(), commit(&bench)), ("3", 7));
    }
}

/// `hashicorp/raft#617`: a snapshot must not include an uncommitted configuration, because the previous one
/// is needed again if a new leader truncates the change.
#[test]
fn with_a_snapshot_the_configuration_of_its_own_point_is_kept_and_can_be_gone_back_to() {
    let log = [of_terms("11"), vec![change(1, "1234")]].concat();
    let mut bench = node(options(), "123", 1, &log);
    bench.receive(2, 1, append((3, 1), "", 2));
    bench.sync_all();
    compact(&mut bench, 2);
    assert_eq!(bench.node.snapshot().expect("taken").configuration, members("123"));
    assert_eq!(*bench.node.configuration(), members("1234"), "still the last in the log");
    for crash in [false, true] {
        let mut bench = bench.clone();
        if crash {
            bench.crash();
            assert_eq!(*bench.node.configuration(), members("1234"));
        }
        bench.receive(3, 2, append((2, 1), "2", 2));
        assert_eq!((bench.log().as_str(), *bench.node.configuration()), ("2", members("123")));
    }
    // Once the configuration is committed, the next snapshot includes it.
    bench.receive(2, 1, append((3, 1), "", 3));
    compact(&mut bench, 3);
    assert_eq!(bench.node.snapshot().expect("taken").configuration, members("1234"));
}

/// `etcd-io/etcd#11038`, `etcd-io/raft#77`, `tikv/raft-rs#584`: a leader that had removed itself went on
/// with its heartbeats, so that nobody else was elected, and took no commands.
#[test]
fn a_leader_that_has_removed_itself_leads_until_that_is_committed_and_then_falls_silent() {
    for (change, after) in [(ConfigChange::Remove(s(1)), "23"), (ConfigChange::Learner(s(1)), "23+1")] {
        let mut bench = settled(options(), "123", &[2, 3]);
        let effects = ask_change(&mut bench, change);
        assert_eq!(*bench.node.configuration(), members(after));
        write_all(&mut bench);
        acknowledge_all(&mut bench, 2, &effects);
        assert!(bench.node.is_leader() && commit(&bench) == 2, "its own copy does not count");
        let then = acknowledge_all(&mut bench, 3, &effects);
        assert_eq!(commit(&bench), 3);
        assert!(!bench.node.is_leader());
        assert!(then.contains(&Effect::CancelTimer(Timer::Heartbeat)));
        assert!(!sends_any(&bench.step(Input::Fired(Timer::Heartbeat))));
        assert!(!sends_any(&bench.step(Input::Fired(Timer::Election))), "nor does it stand again");
    }
}

/// `databendlabs/openraft#2091`: the server with the most up-to-date log started no election, because that
/// log contained its own removal. Checking only the committed configuration is not enough either: after a
/// restart, that may be one from before the server joined. `regressions_cluster.rs` tests this with a whole
/// cluster.
#[test]
fn whoever_votes_in_a_configuration_that_may_be_in_force_starts_an_election() {
    // commitIndex | the configurations in the log, in order | does S1 start an election?
    let table = "
        0 | 23 123 12 2 | yes
        1 | 23 123 12 2 | yes
        2 | 23 123 12 2 | yes
        3 | 23 123 12 2 | yes
        4 | 23 123 12 2 | no
        0 | 23 23+1 23  | no
        2 | 23 123 23+1 | yes
        3 | 23 123 23+1 | no
        0 | 23 24&123   | yes
    ";
    for row in rows(table) {
        let log: Vec<Entry> = row[1].split_whitespace().map(|text| change(1, text)).collect();
        let mut bench = node(options(), "23", 1, &log);
        bench.receive(2, 1, append((log.len() as u64, 1), "", number(row[0])));
        bench.sync_all();
        let effects = bench.step(Input::Fired(Timer::Election));
        assert_eq!(sends_any(&effects), row[2] == "yes", "{row:?}: {effects:?}");
    }
}
