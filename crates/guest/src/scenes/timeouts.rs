//! Scenarios that check when a server must and must not time out. They observe only behaviour, so they fit
//! any way of implementing timers.

use super::start::{guests, sole_candidate, state};
use crate::checks::{Check, Cost, Kind, Stage};
use crate::guest_host::GuestHost;
use crate::host::Examinee;
use crate::judge::Finding;
use crate::raft::{ServerId, Term, Timer};
use crate::recovery::elect;
use crate::sim::{Action, Link};
use crate::trial::Trial;
use crate::words::say;

/// How long a server is observed, in multiples of its longest election timeout. One that sleeps and then
/// checks a flag needs two.
const TIMEOUTS: u64 = 4;

fn servers() -> [ServerId; 3] {
    [1, 2, 3].map(|number| ServerId::new(number).expect("there are nine names"))
}

/// Cuts all links from the server under test, so that it can't affect the built-in servers.
fn mute_guest(trial: &mut Trial) {
    let [guest, others @ ..] = servers();
    for to in others {
        trial.act(Action::Cut { from: guest, to });
    }
}

fn muted(examinee: Examinee, seed: u64, start: &str) -> Trial {
    let mut trial = sole_candidate(examinee, seed, &state(start));
    mute_guest(&mut trial);
    trial
}

/// Returns whether the server under test times out while `action` is repeated at the rate of heartbeats.
fn times_out(trial: &mut Trial, action: Option<&Action>) -> bool {
    let timing = trial.timing();
    let interval_us = timing.shortest_us / 3;
    (0..TIMEOUTS * timing.longest_us / interval_us).any(|_| {
        action.map(|action| trial.act(action.clone()));
        trial.wait(interval_us, Trial::has_timed_out)
    })
}

/// Fails the run because the server under test has not timed out. `cause` selects a variant of
/// `verdict-no-timeout`.
fn stall(trial: &mut Trial, check: Check, cause: &str) {
    let (server, ms) = (servers()[0], TIMEOUTS * trial.timing().longest_us / 1000);
    trial.fail(Kind::Stall, check, server, say!("verdict-no-timeout", server, ms, cause).into());
}

/// Isolates five servers from each other. Each must keep starting elections, at random intervals.
pub fn all_alone(examinee: Examinee, seed: u64) -> Trial {
    let mut trial = guests(examinee, 5, seed, Link::default());
    trial.act(Action::Partition { groups: Vec::new() });
    trial.pass(TIMEOUTS * examinee.timing.longest_us);

    let waits: Vec<Vec<u64>> = trial.world.ids().map(|server| waits_us(&trial, server)).collect();
    let is_constant = |waits: &[u64]| waits.len() > 2 && waits.iter().all(|wait| *wait == waits[0]);
    let (server, ms) = (servers()[0], waits[0].first().map_or(0, |wait| wait / 1000));
    if waits.iter().all(Vec::is_empty) {
        stall(&mut trial, Check::ElectionTimerRuns, "start");
    } else if waits.iter().all(|waits| waits.len() < 2) {
        stall(&mut trial, Check::NewElectionOnTimeout, "candidate");
    } else if is_constant(&waits.concat()) {
        trial.fail(Kind::Error, Check::RandomisedTimeouts, server, say!("verdict-fixed-timeout", ms).into());
    } else if waits.iter().all(|waits| is_constant(waits)) {
        let sentence = say!("verdict-timeout-drawn-once", server, ms).into();
        trial
            .host()
            .record(Finding::new(Check::RandomisedTimeouts, server, sentence).into_habit(Cost::SameRivals));
    }
    trial
}

/// How long a server waited for each of its timeouts.
fn waits_us(trial: &Trial, server: ServerId) -> Vec<u64> {
    let host = trial.host();
    let steps = host.turns.iter().filter_map(|turn| turn.step.as_ref());
    let times = steps.filter(|step| step.server == server && step.times_out()).map(|step| step.at_us);
    times.scan(0, |last_us, at_us| Some(at_us - std::mem::replace(last_us, at_us))).collect()
}

/// S2 keeps starting elections and deserves each vote, so S1 must keep resetting its election timer.
pub fn granted_votes(examinee: Examinee, seed: u64) -> Trial {
    let (mut trial, [server, from, _]) = (muted(examinee, seed, "S1:F1 / S2:F1 / S3:x1"), servers());
    let may_refuse = trial.host().hello.uses.stickiness;
    if !may_refuse && times_out(&mut trial, Some(&Action::Fire { server: from, timer: Timer::Election })) {
        let sentence = say!("verdict-no-reset-on-vote", server, from).into();
        trial.fail(Kind::Error, Check::ResetTimerOnGrant, server, sentence);
    }
    trial
}

/// S1 must time out while it refuses votes to S2, whose log is too short. S2 repeats its request with an even
/// seed, and starts new elections with an odd one.
pub fn refused_votes(examinee: Examinee, seed: u64) -> Trial {
    let (mut trial, [server, from, _]) = (muted(examinee, seed, "S1:F2 11 / S2:F1 1 / S3:x1 1"), servers());
    let stand = Action::Fire { server: from, timer: Timer::Election };
    if seed.is_multiple_of(2) {
        trial.act(stand);
        if !times_out(&mut trial, Some(&Action::Send { from, to: server, empty: false })) {
            stall(&mut trial, Check::VoteTimerOnlyOnGrant, "refusals");
        }
    } else if !times_out(&mut trial, Some(&stand)) && !trial.is_over() {
        let sentence = say!("verdict-reset-for-new-term", server, from).into();
        trial.host().record(
            Finding::new(Check::VoteTimerOnlyOnGrant, server, sentence).into_habit(Cost::LaterElection),
        );
    }
    trial
}

/// S1 leads until a candidate that can't win deposes it. It must then time out again.
pub fn deposed(examinee: Examinee, seed: u64) -> Trial {
    let (mut trial, [guest, rival, voter]) =
        (sole_candidate(examinee, seed, &state("S1:F1 1 / S2:x1 / S3:F1")), servers());
    elect(&mut trial, Term(0));
    mute_guest(&mut trial);

    trial.act(Action::Crash { server: voter });
    trial.act(Action::Restart { server: rival });
    for _ in 0..trial.server(guest).node.term().0 {
        trial.act(Action::Fire { server: rival, timer: Timer::Election });
    }

    let follows = trial.wait(examinee.timing.shortest_us, |trial| !trial.server(guest).node.is_leader());
    if follows && !times_out(&mut trial, None) {
        stall(&mut trial, Check::ElectionTimerRuns, "deposed");
    }
    trial
}

/// S1 must not time out while S2 sends heartbeats. From stage 4 on, S1's log does not match the leader's.
pub fn heartbeats(examinee: Examinee, seed: u64) -> Trial {
    let start =
        if examinee.stage < Stage::Follow { "S1:F2 / S2:L2 / S3:F2" } else { "S1:F2 / S2:L2 12 / S3:F2 12" };
    let (mut trial, [server, from, _]) = (muted(examinee, seed, start), servers());
    if times_out(&mut trial, None) {
        let sentence = say!("verdict-no-reset-on-append", server, from, term = Term(2)).into();
        trial.fail(Kind::Error, Check::ResetTimerOnAppend, server, sentence);
    }
    trial
}

/// S1 must time out although S2, the leader of an earlier term, sends heartbeats.
pub fn old_leader(examinee: Examinee, seed: u64) -> Trial {
    let mut trial = muted(examinee, seed, "S1:F2 / S2:L1 / S3:F1");
    if !times_out(&mut trial, None) {
        stall(&mut trial, Check::AppendTimerOnlyCurrent, "oldLeader");
    }
    trial
}
