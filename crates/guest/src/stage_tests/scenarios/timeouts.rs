//! Scenarios that check when a server must and must not time out. They observe only behaviour, so they fit
//! any way of implementing timers.

use super::initial_clusters::{guest_cluster, parse_state, sole_candidate};
use crate::cluster::guest_host::GuestHost;
use crate::cluster::protocol_host::GuestUnderTest;
use crate::cluster::test_cluster_run::GuestTestRun;
use crate::judge::GuestTestFinding;
use crate::stage_tests::liveness::elect;
use crate::stages_and_checks::{CourseStage, FindingSeverity, JudgeCheck, MistakeConsequence};
use crate::verdict_text::say;
use wavetank_raft::{ServerId, Term, Timer};
use wavetank_sim::{Action, NetworkLinkOptions};

/// How long a server is observed, in multiples of its longest election timeout. One that sleeps and then
/// checks a flag needs two.
const TIMEOUTS: u64 = 4;

fn servers() -> [ServerId; 3] {
    [1, 2, 3].map(|number| ServerId::new(number).expect("there are nine names"))
}

/// Cuts all links from the server under test, so that it can't affect the built-in servers.
fn mute_guest(trial: &mut GuestTestRun) {
    let [guest, others @ ..] = servers();
    for to in others {
        trial.act(Action::Cut { from: guest, to });
    }
}

fn muted(examinee: GuestUnderTest, seed: u64, start: &str) -> GuestTestRun {
    let mut trial = sole_candidate(examinee, seed, &parse_state(start));
    mute_guest(&mut trial);
    trial
}

/// Returns whether the server under test times out while `action` is repeated at the rate of heartbeats.
fn times_out(trial: &mut GuestTestRun, action: Option<&Action>) -> bool {
    let timing = trial.timing();
    let interval_us = timing.shortest_us / 3;
    (0..TIMEOUTS * timing.longest_us / interval_us).any(|_| {
        action.map(|action| trial.act(action.clone()));
        trial.wait(interval_us, GuestTestRun::has_timed_out)
    })
}

/// Fails the run because the server under test has not timed out. `cause` selects a variant of
/// `verdict-no-timeout`.
fn report_missing_timeout(trial: &mut GuestTestRun, check: JudgeCheck, cause: &str) {
    let (server, ms) = (servers()[0], TIMEOUTS * trial.timing().longest_us / 1000);
    trial.fail(FindingSeverity::Stall, check, server, say!("verdict-no-timeout", server, ms, cause).into());
}

/// Isolates five servers from each other. Each must keep starting elections, at random intervals.
pub fn all_isolated(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let mut trial = guest_cluster(examinee, 5, seed, NetworkLinkOptions::default());
    trial.act(Action::Partition { groups: Vec::new() });
    trial.advance_by(TIMEOUTS * examinee.timing.longest_us);

    let waits: Vec<Vec<u64>> = trial.world.ids().map(|server| waits_us(&trial, server)).collect();
    let is_constant = |waits: &[u64]| waits.len() > 2 && waits.iter().all(|wait| *wait == waits[0]);
    let (server, ms) = (servers()[0], waits[0].first().map_or(0, |wait| wait / 1000));
    if waits.iter().all(Vec::is_empty) {
        report_missing_timeout(&mut trial, JudgeCheck::ElectionTimerRuns, "start");
    } else if waits.iter().all(|waits| waits.len() < 2) {
        report_missing_timeout(&mut trial, JudgeCheck::NewElectionOnTimeout, "candidate");
    } else if is_constant(&waits.concat()) {
        trial.fail(
            FindingSeverity::Error,
            JudgeCheck::RandomisedTimeouts,
            server,
            say!("verdict-fixed-timeout", ms).into(),
        );
    } else if waits.iter().all(|waits| is_constant(waits)) {
        let sentence = say!("verdict-timeout-drawn-once", server, ms).into();
        trial.host().record(
            GuestTestFinding::new(JudgeCheck::RandomisedTimeouts, server, sentence)
                .into_habit(MistakeConsequence::SameRivals),
        );
    }
    trial
}

/// How long a server waited for each of its timeouts.
fn waits_us(trial: &GuestTestRun, server: ServerId) -> Vec<u64> {
    let host = trial.host();
    let steps = host.steps.active.iter().filter_map(|turn| turn.step.as_ref());
    let times = steps.filter(|step| step.server == server && step.times_out()).map(|step| step.at_us);
    times.scan(0, |last_us, at_us| Some(at_us - std::mem::replace(last_us, at_us))).collect()
}

/// S2 keeps starting elections and deserves each vote, so S1 must keep resetting its election timer.
pub fn granted_votes(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let (mut trial, [server, from, _]) = (muted(examinee, seed, "S1:F1 / S2:F1 / S3:x1"), servers());
    let may_refuse = trial.host().hello.uses.stickiness;
    if !may_refuse && times_out(&mut trial, Some(&Action::Fire { server: from, timer: Timer::Election })) {
        let sentence = say!("verdict-no-reset-on-vote", server, from).into();
        trial.fail(FindingSeverity::Error, JudgeCheck::ResetTimerOnGrant, server, sentence);
    }
    trial
}

/// S1 must time out while it refuses votes to S2, whose log is too short. S2 repeats its request with an even
/// seed, and starts new elections with an odd one.
pub fn refused_votes(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let (mut trial, [server, from, _]) = (muted(examinee, seed, "S1:F2 11 / S2:F1 1 / S3:x1 1"), servers());
    let election_timeout = Action::Fire { server: from, timer: Timer::Election };
    if seed.is_multiple_of(2) {
        trial.act(election_timeout);
        if !times_out(&mut trial, Some(&Action::Send { from, to: server, empty: false })) {
            report_missing_timeout(&mut trial, JudgeCheck::VoteTimerOnlyOnGrant, "refusals");
        }
    } else if !times_out(&mut trial, Some(&election_timeout)) && !trial.is_over() {
        let sentence = say!("verdict-reset-for-new-term", server, from).into();
        trial.host().record(
            GuestTestFinding::new(JudgeCheck::VoteTimerOnlyOnGrant, server, sentence)
                .into_habit(MistakeConsequence::LaterElection),
        );
    }
    trial
}

/// S1 leads until a candidate that can't win deposes it. It must then time out again.
pub fn deposed(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let (mut trial, [guest, rival, voter]) =
        (sole_candidate(examinee, seed, &parse_state("S1:F1 1 / S2:x1 / S3:F1")), servers());
    elect(&mut trial, Term(0));
    mute_guest(&mut trial);

    trial.act(Action::Crash { server: voter });
    trial.act(Action::Restart { server: rival });
    for _ in 0..trial.server(guest).node.term().0 {
        trial.act(Action::Fire { server: rival, timer: Timer::Election });
    }

    let follows = trial.wait(examinee.timing.shortest_us, |trial| !trial.server(guest).node.is_leader());
    // A server that has lost its entry has to vote for the rival, and each repeated request resets its timer.
    let has_voted = |trial: &GuestTestRun| trial.server(guest).node.voted_for() == Some(rival);
    if follows && !times_out(&mut trial, None) && !has_voted(&trial) {
        report_missing_timeout(&mut trial, JudgeCheck::ElectionTimerRuns, "deposed");
    }
    trial
}

/// S1 must not time out while S2 sends heartbeats. From stage 4 on, S1's log does not match the leader's.
pub fn heartbeats(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let start = if examinee.stage < CourseStage::Follow {
        "S1:F2 / S2:L2 / S3:F2"
    } else {
        "S1:F2 / S2:L2 12 / S3:F2 12"
    };
    let (mut trial, [server, from, _]) = (muted(examinee, seed, start), servers());
    if times_out(&mut trial, None) {
        let sentence = say!("verdict-no-reset-on-append", server, from, term = Term(2)).into();
        trial.fail(FindingSeverity::Error, JudgeCheck::ResetTimerOnAppend, server, sentence);
    }
    trial
}

/// S1 must time out although S2, the leader of an earlier term, sends heartbeats.
pub fn old_leader(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let mut trial = muted(examinee, seed, "S1:F2 / S2:L1 / S3:F1");
    if !times_out(&mut trial, None) {
        report_missing_timeout(&mut trial, JudgeCheck::AppendTimerOnlyCurrent, "oldLeader");
    }
    trial
}
