//! Scenarios in which a whole cluster has to elect a leader, replicate and recover.

use super::initial_clusters::{guest_cluster, mixed_cluster, parse_state, sole_candidate};
use crate::cluster::guest_host::GuestHost;
use crate::cluster::protocol_host::GuestUnderTest;
use crate::cluster::test_cluster_run::{GuestTestRun, empty_followers};
use crate::judge::GuestTestFinding;
use crate::program::process::lock;
use crate::report::failure_report::FindingDescription;
use crate::stage_tests::liveness::{SECOND_US, elect, keep_leader, propose, replicate, replicate_with};
use crate::stages_and_checks::{CourseStage, JudgeCheck, MistakeConsequence};
use crate::verdict_text::say;
use std::collections::BTreeMap;
use wavetank_raft::{MessageBody, ServerId, ServerSet, Term, TimerRange};
use wavetank_sim::kv::Op;
use wavetank_sim::{Action, NetworkLinkOptions, Workload};

const FIGURE_7: &str = "S1:L8 1114455666 / S2:F8 111445566 / S3:F8 1114 / S4:F8 11144556666 / \
                        S5:F8 111445566677 / S6:F8 1114444 / S7:F8 11122233333";
/// The state in Figure 8(b) of the paper, after S5 has crashed.
const FIGURE_8: &str = "S1:F3 12 / S2:F3 12 / S3:F3 1 / S4:F3 1 / S5:x3 13";

fn cluster_size(seed: u64) -> u8 {
    [3, 5, 4][(seed % 3) as usize]
}

fn isolate(trial: &mut GuestTestRun, server: ServerId) {
    trial.act(Action::Partition { groups: vec![trial.world.ids().filter(|id| *id != server).collect()] });
}

pub fn needed_vote(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let start = parse_state("S1:F1 1 / S2:F1 11 / S3:x1 11");
    let mut trial = mixed_cluster(examinee, seed, &start, ServerSet::first(1));
    elect(&mut trial, Term(0));
    trial
}

pub fn election_on_bad_network(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let link = NetworkLinkOptions {
        latency: TimerRange { min_us: 1000, max_us: 120_000 },
        duplicate_ppm: 300_000,
        ..NetworkLinkOptions::default()
    };
    let mut trial = guest_cluster(examinee, cluster_size(seed), seed, link);
    trial.advance_by(examinee.timing.scale_long(2 * SECOND_US));
    trial.act(Action::SetLink {
        from: None,
        to: None,
        link: examinee.timing.scale_link(NetworkLinkOptions::default()),
    });
    elect(&mut trial, Term(0));
    trial
}

pub fn lost_leaders(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let mut trial = guest_cluster(examinee, cluster_size(seed), seed, NetworkLinkOptions::default());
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
fn find_slow_heartbeat(trial: &GuestTestRun) -> Option<GuestTestFinding> {
    let (shortest_us, host) = (trial.timing().shortest_us, trial.host());
    let mut last_us = BTreeMap::new();
    for step in host.steps.active.iter().filter_map(|turn| turn.step.as_ref()) {
        for mail in step.sent().filter(|mail| matches!(mail.message.body, MessageBody::AppendEntries { .. }))
        {
            let (server, to) = (step.server, mail.message.to);
            let gap_us =
                step.at_us - last_us.insert((mail.message.term, to), step.at_us).unwrap_or(step.at_us);
            if gap_us > shortest_us {
                let message = say!(
                    "verdict-slow-heartbeat",
                    server,
                    to,
                    ms = gap_us / 1000,
                    shortest = shortest_us / 1000
                );
                return Some(
                    GuestTestFinding::new(JudgeCheck::HeartbeatInterval, server, message.into())
                        .into_habit(MistakeConsequence::EarlyElection),
                );
            }
        }
    }
    None
}

/// Tests a cluster of one server. A failure here can't harm a larger cluster, so it is only a note.
pub fn single_server(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let mut trial = guest_cluster(examinee, 1, seed, NetworkLinkOptions::default());
    if examinee.stage >= CourseStage::Commit {
        replicate(&mut trial, true);
    } else {
        elect(&mut trial, Term(0));
    }

    let finding = trial.host().finding.take_if(|_| !lock(examinee.guest).is_broken);
    if let Some(finding) = finding {
        let message = say!("verdict-single-server", what = FindingDescription::of(&finding).sentence);
        trial.host().record(
            GuestTestFinding::new(JudgeCheck::SingleServer, finding.server, message.into())
                .into_habit(MistakeConsequence::NoSingleServer),
        );
    }
    trial
}

pub fn followers_are_repaired(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let followers = ServerSet::first(7).minus(ServerSet::first(1));
    let mut trial = mixed_cluster(examinee, seed, &parse_state(FIGURE_7), followers);
    replicate(&mut trial, false);
    trial
}

pub fn one_command(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let mut trial = guest_cluster(examinee, 3, seed, NetworkLinkOptions::default());
    replicate(&mut trial, true);
    trial
}

pub fn leader_repairs_logs(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let mut trial = sole_candidate(examinee, seed, &parse_state(FIGURE_7));
    replicate(&mut trial, true);
    trial
}

/// Two followers of Figure 7 restart after much is committed, and a leader of the tested implementation must
/// repair their logs.
pub fn guests_repair_each_other(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let mut trial = mixed_cluster(examinee, seed, &parse_state(FIGURE_7), ServerSet::first(7));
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
pub fn figure_8(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let mut trial = sole_candidate(examinee, seed, &parse_state(FIGURE_8));
    keep_leader(&mut trial);
    ServerId::new(5).map(|server| trial.act(Action::Restart { server }));
    replicate(&mut trial, true);
    trial
}

/// A command's first requests are lost, and no further command makes the leader send it again.
pub fn lost_entries(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let mut trial = sole_candidate(examinee, seed, &empty_followers(3));
    replicate_with(&mut trial, true, |trial, leader| {
        isolate(trial, leader);
        let index = propose(trial, leader);
        trial.advance_by(trial.timing().shortest_us / 2);
        trial.act(Action::Heal);
        index
    });
    trial
}

pub fn bare_majority(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let servers = cluster_size(seed);
    let mut trial = guest_cluster(examinee, servers, seed, NetworkLinkOptions::default());
    for server in ServerId::first((servers - 1) / 2) {
        trial.act(Action::Crash { server });
    }
    replicate(&mut trial, true);
    trial
}

/// Runs clients while leaders are isolated. The property checker verifies that their history is linearizable.
pub fn clients(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let mut trial = guest_cluster(examinee, cluster_size(seed), seed, NetworkLinkOptions::default());
    trial.act(Action::Workload(Workload {
        clients: 3,
        every_us: examinee.timing.scale_long(150_000),
        reads_ppm: 500_000,
        keys: 2,
        ..Workload::default()
    }));

    for _ in 0..2 {
        trial.advance_by(examinee.timing.scale_long(SECOND_US / 2));
        let Some(leader) = elect(&mut trial, Term(0)) else { return trial };
        isolate(&mut trial, leader);
        trial.advance_by(examinee.timing.scale_long(SECOND_US));
        trial.act(Action::Heal);
    }

    trial.act(Action::Workload(Workload::none()));
    replicate(&mut trial, true);
    trial
}

/// Crashes all servers during an election and a write. Each block of 40 seeds shares one run, and crashes it
/// at 40 successive steps.
pub fn crash(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let mut trial = guest_cluster(examinee, 3, seed / 40, NetworkLinkOptions::default());
    trial.act(Action::submit(Op::put("x", "1")));
    trial.wait(examinee.timing.scale_long(2 * SECOND_US), |trial| {
        trial.host().steps.active.len() as u64 > 3 + seed % 40
    });

    for server in trial.world.ids() {
        trial.act(Action::Crash { server });
        trial.act(Action::Restart { server });
    }
    replicate(&mut trial, true);
    trial
}
