//! Scenarios in which a whole cluster has to elect a leader, replicate and recover.

use super::start::{guests, mixed, sole_candidate, state};
use crate::checks::{Check, Cost, Stage};
use crate::failure::Verdict;
use crate::guest_host::GuestHost;
use crate::host::Examinee;
use crate::judge::Finding;
use crate::kv::Op;
use crate::process::lock;
use crate::raft::{Body, ServerId, ServerSet, Term, TimerRange};
use crate::recovery::{SECOND_US, elect, keep_leader, replicate};
use crate::sim::{Action, Link, Workload};
use crate::trial::Trial;
use crate::words::say;
use std::collections::BTreeMap;

const FIGURE_7: &str = "S1:L8 1114455666 / S2:F8 111445566 / S3:F8 1114 / S4:F8 11144556666 / \
                        S5:F8 111445566677 / S6:F8 1114444 / S7:F8 11122233333";
/// The state in Figure 8(b) of the paper, after S5 has crashed.
const FIGURE_8: &str = "S1:F3 12 / S2:F3 12 / S3:F3 1 / S4:F3 1 / S5:x3 13";

fn cluster_size(seed: u64) -> u8 {
    [3, 5, 4][(seed % 3) as usize]
}

fn isolate(trial: &mut Trial, server: ServerId) {
    trial.act(Action::Partition { groups: vec![trial.world.ids().filter(|id| *id != server).collect()] });
}

pub fn needed_vote(examinee: Examinee, seed: u64) -> Trial {
    let start = state("S1:F1 1 / S2:F1 11 / S3:x1 11");
    let mut trial = mixed(examinee, seed, &start, ServerSet::first(1));
    elect(&mut trial, Term(0));
    trial
}

pub fn rough_election(examinee: Examinee, seed: u64) -> Trial {
    let link = Link {
        latency: TimerRange { min_us: 1000, max_us: 120_000 },
        duplicate_ppm: 300_000,
        ..Link::default()
    };
    let mut trial = guests(examinee, cluster_size(seed), seed, link);
    trial.pass(examinee.timing.long(2 * SECOND_US));
    trial.act(Action::SetLink { from: None, to: None, link: examinee.timing.link(Link::default()) });
    elect(&mut trial, Term(0));
    trial
}

pub fn lost_leaders(examinee: Examinee, seed: u64) -> Trial {
    let mut trial = guests(examinee, cluster_size(seed), seed, Link::default());
    for crashes in [true, false] {
        let Some(server) = keep_leader(&mut trial) else { return trial };
        let term = trial.server(server).node.term();
        if crashes {
            trial.act(Action::Crash { server });
        } else {
            isolate(&mut trial, server);
        }
        elect(&mut trial, term);
        trial.act(if crashes { Action::Restart { server } } else { Action::Heal });
    }

    keep_leader(&mut trial);
    if let Some(finding) = find_slow_heartbeat(&trial) {
        trial.host().record(finding);
    }
    trial
}

/// Reports a leader that lets more than the shortest election timeout pass between two AppendEntries to a
/// server.
fn find_slow_heartbeat(trial: &Trial) -> Option<Finding> {
    let (shortest_us, host) = (trial.timing().shortest_us, trial.host());
    let mut last_us = BTreeMap::new();
    for step in host.turns.iter().filter_map(|turn| turn.step.as_ref()) {
        for mail in step.sent().filter(|mail| matches!(mail.message.body, Body::AppendEntries { .. })) {
            let (server, to) = (step.server, mail.message.to);
            let gap_us =
                step.at_us - last_us.insert((mail.message.term, to), step.at_us).unwrap_or(step.at_us);
            if gap_us > shortest_us {
                let said = say!(
                    "verdict-slow-heartbeat",
                    server,
                    to,
                    ms = gap_us / 1000,
                    shortest = shortest_us / 1000
                );
                return Some(
                    Finding::new(Check::HeartbeatInterval, server, said.into())
                        .into_habit(Cost::EarlyElection),
                );
            }
        }
    }
    None
}

/// Tests a cluster of one server. A failure here can't harm a larger cluster, so it is only a note.
pub fn single_server(examinee: Examinee, seed: u64) -> Trial {
    let mut trial = guests(examinee, 1, seed, Link::default());
    if examinee.stage >= Stage::Commit {
        replicate(&mut trial, true);
    } else {
        elect(&mut trial, Term(0));
    }

    let finding = trial.host().finding.take_if(|_| !lock(examinee.guest).is_broken);
    if let Some(finding) = finding {
        let said = say!("verdict-single-server", what = Verdict::of(&finding).sentence);
        trial.host().record(
            Finding::new(Check::SingleServer, finding.server, said.into()).into_habit(Cost::NoSingleServer),
        );
    }
    trial
}

pub fn repaired(examinee: Examinee, seed: u64) -> Trial {
    let followers = ServerSet::first(7).minus(ServerSet::first(1));
    let mut trial = mixed(examinee, seed, &state(FIGURE_7), followers);
    replicate(&mut trial, false);
    trial
}

pub fn repairs(examinee: Examinee, seed: u64) -> Trial {
    let mut trial = sole_candidate(examinee, seed, &state(FIGURE_7));
    replicate(&mut trial, true);
    trial
}

/// Two followers of Figure 7 restart after much is committed, and a leader of the tested implementation must
/// repair their logs.
pub fn own_repairs(examinee: Examinee, seed: u64) -> Trial {
    let mut trial = mixed(examinee, seed, &state(FIGURE_7), ServerSet::first(7));
    let late = ServerSet::first(7).minus(ServerSet::first(5));
    for fault in [Action::crash, Action::restart] {
        for server in late.iter() {
            trial.act(fault(server));
        }
        replicate(&mut trial, true);
    }
    trial
}

/// Figure 8 of the paper: the server under test copies entry 2, of an old term, to a majority, which must not
/// commit it.
pub fn figure_8(examinee: Examinee, seed: u64) -> Trial {
    let mut trial = sole_candidate(examinee, seed, &state(FIGURE_8));
    keep_leader(&mut trial);
    ServerId::new(5).map(|server| trial.act(Action::Restart { server }));
    replicate(&mut trial, true);
    trial
}

pub fn bare_majority(examinee: Examinee, seed: u64) -> Trial {
    let servers = cluster_size(seed);
    let mut trial = guests(examinee, servers, seed, Link::default());
    for server in ServerId::first((servers - 1) / 2) {
        trial.act(Action::Crash { server });
    }
    replicate(&mut trial, true);
    trial
}

/// Runs clients while leaders are isolated. The property checker verifies that their history is linearizable.
pub fn clients(examinee: Examinee, seed: u64) -> Trial {
    let mut trial = guests(examinee, cluster_size(seed), seed, Link::default());
    trial.act(Action::Workload(Workload {
        clients: 3,
        every_us: examinee.timing.long(150_000),
        reads_ppm: 500_000,
        keys: 2,
        ..Workload::default()
    }));

    for _ in 0..2 {
        trial.pass(examinee.timing.long(SECOND_US / 2));
        let Some(leader) = elect(&mut trial, Term(0)) else { return trial };
        isolate(&mut trial, leader);
        trial.pass(examinee.timing.long(SECOND_US));
        trial.act(Action::Heal);
    }

    trial.act(Action::Workload(Workload::none()));
    replicate(&mut trial, true);
    trial
}

/// Crashes all servers during an election and a write. Each block of 40 seeds shares one run, and crashes it
/// at 40 successive steps.
pub fn crash(examinee: Examinee, seed: u64) -> Trial {
    let mut trial = guests(examinee, 3, seed / 40, Link::default());
    trial.act(Action::submit(Op::put("x", "1")));
    trial.wait(examinee.timing.long(2 * SECOND_US), |trial| trial.host().turns.len() as u64 > 3 + seed % 40);

    for server in trial.world.ids() {
        trial.act(Action::Crash { server });
        trial.act(Action::Restart { server });
    }
    replicate(&mut trial, true);
    trial
}
