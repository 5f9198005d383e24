//! Tries a Go solution in calm runs, against what the course's own tests expect beyond Raft. The limits are
//! those of the tests of 2025.

use crate::go_lab::checks::findings::TimedFinding;
use crate::go_lab::cluster::host::GoSolutionUnderTest;
use crate::go_lab::cluster::test_cluster_control::{
    GoLabTestRun, begin_calm, commit_commands, isolate_only, propose,
};
use crate::go_lab::part::GoLabPart;
use crate::go_lab::protocol::kit_protocol::PaperRpcKind;
use crate::judge::GuestTestFinding;
use crate::stage_tests::liveness::{SECOND_US, elect};
use crate::stages_and_checks::JudgeCheck;
use crate::verdict_text::say;
use wavetank_raft::{Index, ServerId, Term};

/// How long the tests wait for a leader.
const ELECTION_US: u64 = 5 * SECOND_US;
/// How many RPCs three servers may make in an idle second.
const IDLE_RPCS_MAX: usize = 60;
/// How many entries the test of backtracking lets two logs differ in.
const DIVERGENT_ENTRIES: u64 = 50;
/// How large the saved state may be, in bytes.
const STATE_BYTES_MAX: u64 = 2000;
/// Enough commands to exceed that size.
const COMMANDS_MAX: u64 = 500;

/// Plays the calm run of a part. Its findings are notes, except for a log that is never trimmed.
pub fn try_course_tests(examinee: GoSolutionUnderTest) -> Option<(Vec<TimedFinding>, GoLabTestRun)> {
    let check = match examinee.part {
        GoLabPart::A => check_elections,
        GoLabPart::B => check_replication,
        GoLabPart::C => return None,
        GoLabPart::D => check_trimming,
    };

    let mut trial = begin_calm(GoSolutionUnderTest { is_black_box: true, ..examinee });
    // Whatever else goes wrong here is left to the fault runs.
    let leader = elect(&mut trial, Term(0))?;
    let findings = check(&mut trial, leader);
    let findings = findings.into_iter().map(|finding| trial.host().findings.timestamp(finding)).collect();
    Some((findings, trial))
}

fn check_elections(trial: &mut GoLabTestRun, _: ServerId) -> Vec<GuestTestFinding> {
    let mut notes = Vec::new();
    let elected_us = trial.world.now_us();
    if elected_us > ELECTION_US {
        let sentence = say!("lab-slow-election", ms = elected_us / 1000, most = ELECTION_US / 1000);
        notes.push(GuestTestFinding::note(JudgeCheck::SlowElection, sentence));
    }

    // Let the election's own messages pass.
    trial.advance_by(SECOND_US / 2);
    let first = trial.host().recorder.steps.len();
    trial.advance_by(SECOND_US);
    let count = trial.host().recorder.steps[first..]
        .iter()
        .flat_map(|it| &it.sent)
        .filter(|it| !it.is_reply())
        .count();
    if count > IDLE_RPCS_MAX {
        notes.push(GuestTestFinding::note(
            JudgeCheck::ManyRpcs,
            say!("lab-many-rpcs", count, most = IDLE_RPCS_MAX),
        ));
    }
    notes
}

fn check_replication(trial: &mut GoLabTestRun, leader: ServerId) -> Vec<GuestTestFinding> {
    let mut notes = Vec::new();
    if !commit_commands(trial, leader, 1) {
        return notes;
    }
    let index = trial.host().applied.last_index(leader);
    if index > Index(1) {
        notes.push(GuestTestFinding::note(JudgeCheck::NoOpEntry, say!("lab-no-op", index)));
    }

    if let Some(count) = count_refusals(trial, leader).filter(|count| *count as u64 >= DIVERGENT_ENTRIES / 2)
    {
        let sentence = say!("lab-slow-backtracking", count, entries = DIVERGENT_ENTRIES);
        notes.push(GuestTestFinding::note(JudgeCheck::SlowBacktracking, sentence));
    }
    notes
}

/// Gives the leader a long tail that conflicts with the log of the next but one. Counts the different requests
/// that it then refuses.
fn count_refusals(trial: &mut GoLabTestRun, first: ServerId) -> Option<usize> {
    isolate_only(trial, first);
    for _ in 0..DIVERGENT_ENTRIES {
        propose(trial, first);
    }
    let second = elect(trial, trial.server(first).node.term())?;
    commit_commands(trial, second, DIVERGENT_ENTRIES).then_some(())?;

    isolate_only(trial, second);
    let third = elect(trial, trial.server(second).node.term())?;
    let begun = trial.host().recorder.steps.len();
    let command = propose(trial, third);
    let patience_us = DIVERGENT_ENTRIES * trial.timing().scale_short(SECOND_US / 5);
    trial.wait(patience_us, |trial| trial.host().applied.has_reached(first, command));

    let host = trial.host();
    let steps = host.recorder.steps[begun..].iter().filter(|it| it.step.server == first);
    let refusing = steps.filter(|it| {
        it.sent.iter().any(|sent| sent.is(PaperRpcKind::AppendEntries) && sent.mail.json["success"] == false)
    });
    let mut indexes: Vec<i64> =
        refusing.filter_map(|it| it.received.as_ref()?.mail.json["prevLogIndex"].as_i64()).collect();
    indexes.sort_unstable();
    indexes.dedup();
    Some(indexes.len())
}

/// Adds commands until the leader's saved state shrinks, or exceeds the course's limit.
fn check_trimming(trial: &mut GoLabTestRun, leader: ServerId) -> Vec<GuestTestFinding> {
    let mut largest = 0;
    for _ in 0..COMMANDS_MAX {
        let begun = trial.host().recorder.steps.len();
        if !commit_commands(trial, leader, 1) {
            break;
        }

        let host = trial.host();
        let steps = host.recorder.steps[begun..].iter().filter(|it| it.step.server == leader);
        for bytes in steps.filter_map(|it| Some(it.answer.stored?.state_bytes)) {
            if bytes < largest {
                return Vec::new();
            }
            largest = bytes;
        }

        let index = host.applied.snapshot_index(leader);
        if largest > STATE_BYTES_MAX && index > Index(0) {
            let sentence =
                say!("lab-log-not-trimmed", server = leader, index, bytes = largest, most = STATE_BYTES_MAX);
            return vec![GuestTestFinding::new(JudgeCheck::TrimLog, leader, sentence.into())];
        }
    }
    Vec::new()
}
