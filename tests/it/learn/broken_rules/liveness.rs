//! Timed scripts for the liveness rules: timers (§5.2), PreVote (D9.6), CheckQuorum (D6.2), stickiness
//! (D4.2.3), catch-up before a transfer (D3.10) or a promotion (D4.2.1), and a removed leader's step-down
//! (§6).
//!
//! With the rule off, the run stays safe but misses progress that it makes with the rule on. These rules mask
//! each other, so each recording names its options.

use super::common::*;
use super::script_helpers::*;
use wavetank::raft::{ConfigChange, Options, Rule, Timer, TimerRange};
use wavetank::sim::{Action, NetworkLinkOptions, Setup, SimOptions};
use wavetank::timeline::Run;

fn with(options: SimOptions) -> Setup {
    Setup { options, ..Setup::new(3, 1) }
}

/// Links on which a message takes a good part of an election timeout.
fn far() -> NetworkLinkOptions {
    NetworkLinkOptions {
        latency: TimerRange { min_us: 40_000, max_us: 50_000 },
        ..NetworkLinkOptions::default()
    }
}

#[test]
fn election_timeouts_are_random() {
    // All servers keep timing out at the same moment, and each votes for itself.
    let script = |run: &mut Run| {
        wait(run, 5000);
        submit(run, put("x", "1"));
        wait(run, 10_000);
        assert_eq!(run.checker().leaders().count(), 0);
    };
    let begin = in_time(with(SimOptions::default()), "S1:F1 1 / S2:F1 1 / S3:F1 1");
    falls_in(Rule::RandomisedTimeouts, begin, script);
}

#[test]
fn a_vote_that_is_refused_does_not_restart_the_election_timer() {
    let script = |run: &mut Run| {
        // S1's log is too short to win, and its clock runs fast, so the others never time out.
        act(run, Action::SetClock { server: s(1), ppm: 1_000_000 });
        submit(run, put("x", "1"));
        wait(run, 10_000);
        assert_eq!(client_results(run), "x←1: failed");
    };
    let begin = in_time(with(SimOptions::default()), "S1:F2 1 / S2:F2 12 / S3:F2 12");
    falls_in(Rule::VoteTimerOnlyOnGrant, begin, script);
}

#[test]
fn a_leader_of_an_older_term_does_not_restart_the_election_timer() {
    let script = |run: &mut Run| {
        // S1 can send but not receive, so it does not learn of the later, leaderless term.
        act(run, Action::Cut { from: s(2), to: s(1) });
        act(run, Action::Cut { from: s(3), to: s(1) });
        act(run, Action::Fire { server: s(2), timer: Timer::Election });
        submit(run, put("x", "1"));
        wait(run, 10_000);
        assert_eq!(client_results(run), "x←1: unknown");
    };
    let begin = in_time(with(SimOptions::default()), "S1:L2 22 / S2:F2 2 / S3:F2 22");
    falls_in(Rule::AppendTimerOnlyCurrent, begin, script);
}

#[test]
fn nobody_starts_an_election_before_a_majority_would_vote_for_it() {
    let options = SimOptions {
        raft: Options { pre_vote: true, ..Options::default() },
        link: far(),
        ..SimOptions::default()
    };
    let script = |run: &mut Run| {
        // S3 can send but not receive.
        act(run, Action::Cut { from: s(1), to: s(3) });
        act(run, Action::Cut { from: s(2), to: s(3) });
        act(run, Action::SetClock { server: s(3), ppm: 2_000_000 });
        wait(run, 600);
        submit(run, put("x", "1"));
        wait(run, 10_000);
        assert_eq!(client_results(run), "x←1: failed");
        assert!(term(run, 1).0 > 50, "one election after the other");
    };
    falls_in(Rule::PreVote, in_time(with(options), LED), script);
}

#[test]
fn a_pre_vote_looks_at_the_log() {
    let election = TimerRange { min_us: 150_000, max_us: 1_000_000 };
    let options = SimOptions {
        raft: Options { election, heartbeat_us: 200_000, pre_vote: true, ..Options::default() },
        ..SimOptions::default()
    };
    let script = |run: &mut Run| {
        // S3 is cut off from S1 and gets no entries. S2 hears S1, but not often.
        act(run, groups("12 23"));
        act(run, Action::SetClock { server: s(3), ppm: 9_000_000 });
        for n in 1..=5 {
            submit(run, put("x", &n.to_string()));
            wait(run, 1000);
        }
        assert!(term(run, 1).0 > 4, "S1 was deposed again and again, and is in term {}", term(run, 1).0);
    };
    falls_in(Rule::PreVoteLogUpToDate, in_time(with(options), LED), script);
}

#[test]
fn a_leader_that_hears_no_majority_steps_down() {
    let options = SimOptions {
        raft: Options { check_quorum: true, pre_vote: true, ..Options::default() },
        ..SimOptions::default()
    };
    let script = |run: &mut Run| {
        // S1 can send but not receive: nothing is committed, and nobody else is elected.
        act(run, Action::Cut { from: s(2), to: s(1) });
        act(run, Action::Cut { from: s(3), to: s(1) });
        submit(run, put("x", "1"));
        wait(run, 10_000);
        assert_eq!(client_results(run), "x←1: unknown");
    };
    falls_in(Rule::CheckQuorum, in_time(with(options), LED), script);
}

#[test]
fn a_server_that_was_removed_does_not_disturb_the_others() {
    let options = SimOptions {
        raft: Options { stickiness: true, ..Options::default() },
        link: far(),
        ..SimOptions::default()
    };
    let four = "S1:L2 2 / S2:F2 2 / S3:F2 2 / S4:F2 2";
    let script = |run: &mut Run| {
        submit(run, put("x", "1"));
        until_answered(run, 1000);
        // S4 is removed, and does not learn of it.
        act(run, groups("123 4"));
        act(run, Action::Change { change: ConfigChange::Remove(s(4)), at: None });
        act(run, Action::SetClock { server: s(4), ppm: 1_000_000 });
        wait(run, 300);
        act(run, Action::Heal);
        wait(run, 200);
        submit(run, put("x", "2"));
        wait(run, 10_000);
        assert_eq!(client_results(run), "x←1: OK, x←2: unknown");
        assert!(term(run, 1).0 > 50, "one election after the other");
    };
    falls_in(Rule::Stickiness, in_time(with(options), four), script);
}

#[test]
fn leadership_is_handed_over_to_a_server_that_has_the_whole_log() {
    let options =
        SimOptions { raft: Options { max_entries: 1, ..Options::default() }, ..SimOptions::default() };
    let script = |run: &mut Run| {
        // S3 is ten entries behind.
        act(run, groups("12 3"));
        (0..10).for_each(|n| propose(run, 1, &n.to_string()));
        wait(run, 90);
        act(run, Action::Heal);
        act(run, Action::Transfer { to: s(3), at: None });
        wait(run, 1000);
        assert!(!server(run, 3).node.is_leader());
    };
    falls_in(Rule::TransferWaitsForCatchUp, in_time(with(options), LED), script);
}

#[test]
fn a_new_server_catches_up_before_it_votes() {
    let options = SimOptions {
        raft: Options { catch_up_rounds: 10, noop: true, ..Options::default() },
        link: far(),
        ..SimOptions::default()
    };
    let log = "2".repeat(200);
    let start = format!("S1:L2 {log} c200 / S2:F2 {log} c200 / S3:x2 {log}");
    let script = |run: &mut Run| {
        submit(run, put("x", "1"));
        until_answered(run, 1000);
        // S3 is down. Of four voters three have to store an entry, and S4 has nothing yet.
        act(run, Action::Boot { server: s(4) });
        act(run, Action::Change { change: ConfigChange::Add(s(4)), at: None });
        submit(run, put("x", "2"));
        wait(run, 10_000);
        assert_eq!(client_results(run), "x←1: OK, x←2: unknown");
    };
    falls_in(Rule::LearnersCatchUpFirst, in_time(with(options), &start), script);
}

#[test]
fn a_leader_that_is_removed_leads_until_that_is_committed() {
    let options = SimOptions { raft: Options { noop: true, ..Options::default() }, ..SimOptions::default() };
    let script = |run: &mut Run| {
        submit(run, put("x", "1"));
        until_answered(run, 1000);
        // S1 is removed, and is switched off as soon as it no longer leads.
        act(run, Action::Change { change: ConfigChange::Remove(s(1)), at: Some(s(1)) });
        wait(run, 60);
        assert!(!server(run, 1).node.is_leader());
        crash(run, 1);
        // If S1 stepped down before replicating its removal, S2 still needs S1's vote.
        submit(run, put("x", "2"));
        wait(run, 10_000);
        assert_eq!(server(run, 2).node.configuration().voters, set("12"));
    };
    let two = "S1:L2 2 / S2:F2 2";
    falls_in(Rule::RemovedLeaderStepsDownAfterCommit, in_time(with(options), two), script);
}
