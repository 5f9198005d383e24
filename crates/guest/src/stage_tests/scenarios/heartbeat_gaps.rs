//! Judges a leader by the gaps between its heartbeats. Its followers never time out here, so the verdict doesn't
//! depend on which timeouts they happen to draw.

use super::initial_clusters::sole_candidate;
use crate::cluster::protocol_host::GuestUnderTest;
use crate::cluster::test_cluster_run::{GuestTestRun, empty_followers};
use crate::judge::GuestTestFinding;
use crate::stage_tests::liveness::{SECOND_US, elect, replicate, wait_while_leader};
use crate::stages_and_checks::{CourseStage, FindingSeverity, JudgeCheck};
use crate::verdict_text::say;
use wavetank_base::i18n::all;
use wavetank_raft::{MessageBody, ServerId, Term};

/// How long the leader is watched, before scaling to its election timeout.
const WATCHED_SECONDS: u64 = 10;

/// S1 leads five servers that have nothing to do. From stage 5 on, it commits a command first.
pub fn idle_leader(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let mut trial = sole_candidate(examinee, seed, &empty_followers(5));
    if examinee.stage >= CourseStage::Commit {
        replicate(&mut trial, true);
    }
    let Some(leader) = elect(&mut trial, Term(0)) else { return trial };

    for _ in 0..WATCHED_SECONDS {
        if !wait_while_leader(&mut trial, leader, examinee.timing.scale_long(SECOND_US), |_| false) {
            break;
        }
        if let Some(finding) = find_neglect(&trial, leader) {
            trial.fail_with(finding);
        }
    }
    trial
}

/// Reports the peers that would more likely than not have timed out. A gap adds to that chance as much as it
/// reaches into the range of election timeouts.
fn find_neglect(trial: &GuestTestRun, leader: ServerId) -> Option<GuestTestFinding> {
    let timing = trial.timing();
    let shortest_us = timing.follower_timeout.min_us;
    let peers: Vec<ServerId> = trial.world.ids().filter(|id| *id != leader).collect();

    let mut neglected = Vec::new();
    let mut late_gaps_us = Vec::new();
    for &peer in &peers {
        let mut gaps_us = list_gaps_us(trial, leader, peer);
        gaps_us.retain(|gap_us| *gap_us > shortest_us);
        if gaps_us.iter().map(|gap_us| gap_us - shortest_us).sum::<u64>() > timing.spread_us() / 2 {
            neglected.push(peer);
            late_gaps_us = gaps_us;
        }
    }

    let sentence = say!(
        "verdict-neglected",
        server = leader,
        peers = all(neglected.iter().copied()),
        is_once = late_gaps_us.len() == 1,
        ms = late_gaps_us.iter().max()? / 1000,
        shortest = shortest_us / 1000
    );
    Some(GuestTestFinding {
        kind: FindingSeverity::Stall,
        // If every peer is neglected, the timer is to blame rather than the choice of receivers.
        peer: neglected.first().copied().filter(|_| neglected.len() < peers.len()),
        ..GuestTestFinding::new(JudgeCheck::SendHeartbeats, leader, sentence.into())
    })
}

/// Lists how long a peer's election timer has run between the leader's requests, from its vote until now.
fn list_gaps_us(trial: &GuestTestRun, leader: ServerId, peer: ServerId) -> Vec<u64> {
    let term = trial.server(leader).node.term();
    let mut times_us = Vec::new();
    for step in trial.host().steps.active.iter().filter_map(|turn| turn.step.as_ref()) {
        for mail in step.sent().filter(|mail| (mail.message.to, mail.message.term) == (peer, term)) {
            if matches!(
                mail.message.body,
                MessageBody::RequestVote { .. } | MessageBody::AppendEntries { .. }
            ) {
                times_us.push(step.at_us);
            }
        }
    }

    times_us.push(trial.world.now_us());
    times_us.array_windows().map(|[earlier_us, later_us]| later_us.saturating_sub(*earlier_us)).collect()
}
