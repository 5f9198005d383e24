//! Tests the paper section by section. The cases follow those of etcd's Raft test suite, in our own code and
//! words. A test says so where the two implementations differ.

use crate::common;

use common::node_harness::*;
use common::*;
use std::collections::BTreeSet;
use wavetank::raft::{AppendOutcome, Backtracking, Index, Input, Options, RoleName, Timer};
use wavetank::sim::Setup;

fn messages(effects: &[String]) -> Vec<&str> {
    effects.iter().map(String::as_str).filter(|effect| effect.starts_with("to S")).collect()
}

// §5.1

#[test]
fn s5_1_whoever_has_the_smaller_term_takes_the_larger_and_follows() {
    for mut bench in
        [NodeHarness::new(3, 1, 0, ""), NodeHarness::candidate(3, 1, ""), NodeHarness::leader(3, 1, "")]
    {
        bench.receive(2, 2, append((0, 0), "", 0));
        assert_eq!(bench.state(), "F2 v0 - c0");
    }
}

#[test]
fn s5_1_a_request_of_a_stale_term_is_refused_and_the_log_is_left_alone() {
    let mut bench = NodeHarness::new(3, 2, 0, "");
    assert_eq!(bench.receive(2, 1, append((0, 0), "1", 1)), ["to S2 t2: stale 1"]);
    assert_eq!(bench.receive(2, 1, vote_request(1, 1)), ["to S2 t2: no 1"]);
    assert_eq!(bench.state(), "F2 v0 - c0");
}

// §5.2

#[test]
fn s5_2_servers_start_as_followers() {
    for n in 1..=9 {
        for server in cluster(n, 1).world().servers() {
            assert_eq!(server.node.role().name(), RoleName::Follower);
            assert!(server.timer(Timer::Election).is_some(), "and wait for a leader");
            assert!(server.timer(Timer::Heartbeat).is_none());
        }
    }
}

#[test]
fn s5_2_a_leader_sends_heartbeats_to_all_followers_periodically() {
    let mut bench = NodeHarness::leader(3, 1, "");
    for _ in 0..3 {
        let effects = bench.fire(Timer::Heartbeat);
        assert_eq!(messages(&effects), ["to S2 t1: append 0.0 - c0", "to S3 t1: append 0.0 - c0"]);
        assert!(effects.contains(&"heartbeat timer".into()));
    }
}

#[test]
fn s5_2_who_hears_nothing_becomes_a_candidate_in_the_next_term() {
    for mut bench in [NodeHarness::new(3, 1, 0, ""), NodeHarness::candidate(3, 1, "")] {
        bench.sync_all();
        let effects = bench.fire(Timer::Election);
        assert_eq!(bench.state(), "C2 v1 - c0");
        let asks: Vec<&str> =
            messages(&effects).iter().map(|effect| effect.split(" after").next().unwrap()).collect();
        assert_eq!(asks, ["to S2 t2: vote? 0.0", "to S3 t2: vote? 0.0"]);
    }
}

#[test]
fn s5_2_one_round_of_answers_wins_an_election_or_does_not() {
    // servers | replies of S2, S3, … (+ yes, - no, . none) | becomes leader?
    let table = "
        1 |      | L
        3 | ++   | L
        3 | +.   | L
        5 | ++++ | L
        5 | +++. | L
        5 | ++.. | L
        # etcd's candidate follows as soon as it has lost. Ours, as in the paper, waits for its timeout.
        3 | --   | C
        5 | ---- | C
        5 | +--- | C
        3 | ..   | C
        5 | +... | C
        5 | --.. | C
        5 | .... | C
        # Even numbers, which etcd's table does not have.
        2 | .    | C
        2 | +    | L
        4 | +..  | C
        4 | ++.  | L
    ";
    for row in rows(table) {
        let mut bench = NodeHarness::candidate(number(row[0]) as u8, 1, "");
        for (voter, answer) in (2..).zip(row[1].chars()).filter(|&(_, answer)| answer != '.') {
            bench.receive(voter, 1, vote(1, answer == '+'));
        }
        assert_eq!(bench.state(), format!("{}1 v1 - c0", row[2]), "{row:?}");
    }
}

#[test]
fn s5_2_a_server_votes_for_one_candidate_a_term_first_come_first_served() {
    // votedFor | candidate | vote granted?
    for row in rows("0|2|yes\n0|3|yes\n2|2|yes\n3|3|yes\n2|3|no\n3|2|no") {
        let mut bench = NodeHarness::new(3, 1, number(row[0]) as u8, "");
        let effects = bench.receive(number(row[1]) as u8, 1, vote_request(0, 0));
        assert!(messages(&effects)[0].contains(row[2]), "{row:?}: {effects:?}");
    }
}

#[test]
fn s5_2_a_candidate_that_hears_a_leader_of_its_term_or_a_later_one_follows_it() {
    for term in [2, 3] {
        let mut bench = NodeHarness::candidate(3, 2, "");
        bench.receive(2, term, append((0, 0), "", 0));
        assert_eq!(bench.state(), format!("F{term} v{} - c0", if term == 2 { 1 } else { 0 }));
        assert_eq!(bench.node.leader(), Some(s(2)));
    }
}

#[test]
fn s5_2_election_timeouts_spread_over_their_whole_range_and_seldom_coincide() {
    let mut lengths_ms = BTreeSet::new();
    let mut close = 0;
    for seed in 0..500 {
        let mut run = cluster(5, seed);
        let mut firsts: Vec<u64> =
            run.world().servers().iter().map(|s| s.timer(Timer::Election).unwrap().fires_us).collect();
        assert!(firsts.iter().all(|us| (150_000..=300_000).contains(us)), "{firsts:?}");
        lengths_ms.extend(firsts.iter().map(|us| us / 1000));
        firsts.sort_unstable();
        // With random timeouts, one server usually wins before another times out (§5.2).
        close += u32::from(firsts[1] - firsts[0] < 10_000);
        // A candidate samples a new timeout.
        wait(&mut run, 300);
        let candidate = run.world().servers().iter().find(|server| server.node.term().0 > 0);
        let timer = candidate.and_then(|server| server.timer(Timer::Election));
        if let Some(timer) = timer {
            assert!((150_000..=300_000).contains(&(timer.fires_us - timer.from_us)));
        }
    }
    assert!((150..300).all(|ms| lengths_ms.contains(&ms)), "every millisecond is drawn some time");
    // Of five uniform draws in 150 ms, the first two are within 10 ms of each other in 29 % of all cases.
    assert!((100..200).contains(&close), "{close} of 500");
}

// §5.3

#[test]
fn s5_3_a_leader_appends_and_sends_what_it_is_asked() {
    let mut bench = NodeHarness::leader(3, 1, "");
    let effects = bench.propose();
    assert_eq!(messages(&effects), ["to S2 t1: append 0.0 1 c0", "to S3 t1: append 0.0 1 c0"]);
    assert_eq!(bench.state(), "L1 v1 1 c0");
}

#[test]
fn s5_3_a_leader_commits_applies_and_announces_it_with_its_next_message() {
    let mut bench = NodeHarness::leader(3, 1, "");
    bench.propose();
    bench.sync_all();
    let effects = bench.receive(2, 1, success(1, 0, 1));
    assert!(effects.contains(&"apply to 1".into()));
    let effects = bench.fire(Timer::Heartbeat);
    assert_eq!(messages(&effects), ["to S2 t1: append 1.1 - c1", "to S3 t1: append 0.0 1 c1"]);
}

#[test]
fn s5_3_a_majority_of_acknowledgements_commits() {
    // servers | acknowledged by | committed?
    let table = "
        1 |      | yes
        3 |      | no
        3 | 2    | yes
        3 | 23   | yes
        5 |      | no
        5 | 2    | no
        5 | 23   | yes
        5 | 234  | yes
        5 | 2345 | yes
        4 | 2    | no
        4 | 24   | yes
    ";
    for row in rows(table) {
        let mut bench = NodeHarness::leader(number(row[0]) as u8, 1, "");
        bench.propose();
        bench.sync_all();
        for follower in row[1].bytes() {
            bench.receive(follower - b'0', 1, success(1, 0, 1));
        }
        assert_eq!(bench.node.commit() == Index(1), row[2] == "yes", "{row:?}");
    }
}

#[test]
fn s5_3_what_earlier_leaders_left_is_committed_with_the_leaders_own_entry() {
    for log in ["", "2", "12", "1"] {
        let mut bench = NodeHarness::leader(3, 3, log);
        bench.propose();
        bench.sync_all();
        let effects = bench.receive(2, 3, success(3, log.len() as u64, 1));
        assert_eq!(bench.node.commit().0, log.len() as u64 + 1);
        assert!(effects.contains(&format!("apply to {}", log.len() + 1)));
    }
}

#[test]
fn s5_3_a_follower_applies_what_the_leader_says_is_committed() {
    for (new, commit) in [("1", 1), ("11", 2), ("11", 1), ("111", 3)] {
        let mut bench = NodeHarness::new(3, 1, 0, "");
        let effects = bench.receive(2, 1, append((0, 0), new, commit));
        assert!(effects.contains(&format!("apply to {commit}")), "{effects:?}");
    }
}

#[test]
fn s5_3_a_follower_refuses_entries_whose_predecessor_it_does_not_have() {
    // previous entry | answer
    for row in
        rows("0.0|stored\n1.1|stored\n2.2|stored\n2.1|mismatch\n1.2|mismatch\n3.3|mismatch\n3.2|mismatch")
    {
        let mut bench = NodeHarness::new(3, 2, 0, "12");
        let effects = bench.receive(2, 2, append(index_and_term(row[0]), "", 0));
        assert!(messages(&effects)[0].contains(row[1]), "{row:?}: {effects:?}");
    }
}

#[test]
fn s5_3_a_followers_log_becomes_the_leaders() {
    // previous entry, entries | log after | written
    let table = "
        2.2 3  | 123 | 3
        1.1 34 | 134 | 34
        0.0 1  | 12  | -
        0.0 3  | 3   | 3
    ";
    for row in rows(table) {
        let (prev, new) = row[0].split_once(' ').unwrap();
        let mut bench = NodeHarness::new(3, 4, 0, "12");
        bench.receive(2, 4, append(index_and_term(prev), new, 0));
        assert_eq!(bench.log(), row[1], "{row:?}");
        let written = bench.queue.front().and_then(|write| write.log.clone());
        let written: String =
            written.iter().flat_map(|suffix| suffix.entries.iter()).map(|e| e.term.to_string()).collect();
        assert_eq!(written, dash(row[2]), "{row:?}");
    }
}

/// Figure 7: the leader of term 8, and what its followers may have.
const LEADER: &str = "1114455666";
const FOLLOWERS: &str = "
    a | 111445566
    b | 1114
    c | 11144556666
    d | 111445566677
    e | 1114444
    f | 11122233333
";

#[test]
fn s5_3_each_follower_of_figure_7_ends_with_the_leaders_log() {
    for backtracking in [Backtracking::StepByOne, Backtracking::ConflictHints] {
        for row in rows(FOLLOWERS) {
            let mut options = Setup::new(3, 1).options;
            options.raft.backtracking = backtracking;
            let setup = Setup { options, ..Setup::new(3, 1) };
            // S3 has the committed entries, so that they are on a majority.
            let text = format!("S1:L8 {LEADER} c9 / S2:F7 {} / S3:F7 111445566", row[1]);
            let mut run = state_with(&setup, &text);
            propose(&mut run, 1, "8");
            until(&mut run, 2000, "the logs are equal", |run| log(run, 2) == log(run, 1));
            assert_eq!(log(&run, 2), format!("{LEADER}8"), "({})", row[0]);
            assert_eq!(broken(&run), []);
        }
    }
}

#[test]
fn s5_3_where_each_follower_of_figure_7_begins_to_refuse_and_to_agree() {
    // follower of Figure 7 | highest prevLogIndex that it accepts
    for row in rows("a|9\nb|4\nc|10\nd|10\ne|5\nf|3") {
        let own = rows(FOLLOWERS).find(|follower| follower[0] == row[0]).unwrap()[1];
        for prev in 1..=10_u64 {
            let mut bench = NodeHarness::new(7, 7, 0, own);
            let term = u64::from(LEADER.as_bytes()[prev as usize - 1] - b'0');
            let effects = bench.receive(2, 8, append((prev, term), "", 0));
            let agrees = messages(&effects)[0].contains("stored");
            assert_eq!(agrees, prev <= number(row[1]), "({}) at {prev}: {effects:?}", row[0]);
        }
    }
}

/// etcd's table for one append to a log 1 2 3 of which the first is committed.
#[test]
fn s5_3_an_append_to_a_log_of_three() {
    // previous entry, entries, leaderCommit | log, commitIndex
    let table = "
        # No agreement: another term, or beyond the end.
        3.2 4 3  | 123 1
        4.3 4 3  | 123 1
        # Agreement at the end.
        3.3 - 3  | 123 3
        3.3 - 4  | 123 3
        3.3 - 2  | 123 2
        3.3 - 0  | 123 1
        0.0 - 3  | 123 1
        3.3 4 3  | 1234 3
        3.3 4 4  | 1234 4
        3.3 4 5  | 1234 4
        3.3 44 5 | 12344 5
        # Agreement before, and a conflict behind.
        2.2 4 3  | 124 3
        1.1 4 3  | 14 2
        1.1 44 3 | 144 3
        # Agreement before, and no conflict.
        0.0 123 1  | 123 1
        1.1 23 1   | 123 1
        2.2 3 1    | 123 1
        0.0 12344 1 | 12344 1
        1.1 2344 1 | 12344 1
        2.2 344 1  | 12344 1
    ";
    for row in rows(table) {
        let request: Vec<&str> = row[0].split_whitespace().collect();
        let mut bench = NodeHarness::new(3, 4, 0, "123");
        bench.receive(2, 4, append((1, 1), "", 1));
        bench.receive(2, 4, append(index_and_term(request[0]), dash(request[1]), number(request[2])));
        assert_eq!(format!("{} {}", bench.log(), bench.node.commit()), row[1], "{row:?}");
    }
}

// §5.4

#[test]
fn s5_4_1_a_candidate_reports_where_its_log_ends() {
    for (log, expected) in [("1", "vote? 1.1"), ("12", "vote? 2.2"), ("", "vote? 0.0")] {
        let mut bench = NodeHarness::new(3, 2, 0, log);
        let effects = bench.fire(Timer::Election);
        assert!(messages(&effects).iter().all(|effect| effect.contains(expected)), "{effects:?}");
        assert_eq!(messages(&effects).len(), 2);
    }
}

#[test]
fn s5_4_1_a_voter_refuses_whose_log_is_less_up_to_date() {
    // voter's log | candidate's last entry | answer
    let table = "
        # Same last term.
        1   | 1.1 | yes
        1   | 2.1 | yes
        11  | 1.1 | no
        # The candidate's is later.
        1   | 1.2 | yes
        1   | 2.2 | yes
        11  | 1.2 | yes
        # The voter's is later.
        2   | 1.1 | no
        2   | 2.1 | no
        12  | 1.1 | no
        # A log of 1 2 3 against later, earlier and equal terms, shorter, as long and longer.
        123 | 2.4 | yes
        123 | 3.4 | yes
        123 | 4.4 | yes
        123 | 2.2 | no
        123 | 3.2 | no
        123 | 4.2 | no
        123 | 2.3 | no
        123 | 3.3 | yes
        123 | 4.3 | yes
    ";
    for row in rows(table) {
        let (index, term) = index_and_term(row[1]);
        let mut bench = NodeHarness::new(3, 3, 0, row[0]);
        let effects = bench.receive(2, 4, vote_request(term, index));
        assert!(
            messages(&effects)[0].starts_with(&format!("to S2 t4: {} 4", row[2])),
            "{row:?}: {effects:?}"
        );
    }
}

#[test]
fn s5_4_1_who_of_figure_7_votes_for_whom() {
    // follower of Figure 7 | would it vote for the leader? | would the leader vote for it?
    for row in rows("a|yes|no\nb|yes|no\nc|no|yes\nd|no|yes\ne|yes|no\nf|yes|no") {
        let own = rows(FOLLOWERS).find(|follower| follower[0] == row[0]).unwrap()[1];
        let end = |log: &str| (u64::from(log.as_bytes()[log.len() - 1] - b'0'), log.len() as u64);
        for (voter, candidate, answer) in [(own, LEADER, row[1]), (LEADER, own, row[2])] {
            let (term, index) = end(candidate);
            let effects = NodeHarness::new(7, 7, 0, voter).receive(2, 8, vote_request(term, index));
            assert!(messages(&effects)[0].contains(answer), "({}): {effects:?}", row[0]);
        }
    }
}

#[test]
fn s5_4_2_counting_copies_commits_only_entries_of_the_leaders_own_term() {
    // matchIndex of both followers | commitIndex
    for (stored, commit) in [(1, 0), (2, 0), (3, 3)] {
        let mut bench = NodeHarness::leader(3, 3, "12");
        bench.propose();
        bench.sync_all();
        bench.receive(2, 3, success(3, 0, stored));
        bench.receive(3, 3, success(3, 0, stored));
        assert_eq!(bench.node.commit(), Index(commit), "{stored} stored");
    }
}

// §5.5

#[test]
fn s5_5_requests_are_idempotent() {
    let options = Options { noop: true, ..options() };
    let mut bench = NodeHarness::with(options, 3, 4, 0, "12");
    let once = |bench: &mut NodeHarness| {
        bench.receive(2, 4, append((1, 1), "44", 2));
        bench.sync_all();
        bench.state()
    };
    let state = once(&mut bench);
    assert_eq!(state, "F4 v0 144 c2");
    for _ in 0..3 {
        assert_eq!(once(&mut bench), state);
        assert!(bench.queue.is_empty());
    }
    let mut leader = NodeHarness::leader(3, 4, "12");
    for body in [success(4, 2, 0), appended(4, 2, 0, AppendOutcome::Stale), mismatch(4, 2, 0)] {
        leader.receive(2, 4, body.clone());
        let state = (leader.state(), leader.progress(2));
        leader.receive(2, 4, body);
        assert_eq!((leader.state(), leader.progress(2)), state);
    }
    leader.step_described(Input::SteppedDown);
    assert_eq!(leader.step_described(Input::SteppedDown), [] as [String; 0]);
}
