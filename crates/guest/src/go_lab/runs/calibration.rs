//! Finds out in a calm run how a Go solution's fields are to be read, and whether its single steps can be judged.

use super::liveness_checks::replicate;
use crate::go_lab::cluster::host::GoSolutionUnderTest;
use crate::go_lab::cluster::test_cluster_control::{GoLabTestRun, begin_calm, commit_commands, isolate_only};
use crate::go_lab::fields::doubtful_fields::DoubtfulFields;
use crate::go_lab::fields::field_inference::{
    SettledServerSample, infer_offsets, infer_rpc_fields, infer_snapshot_index,
};
use crate::go_lab::part::GoLabPart;
use crate::go_lab::protocol::command_conversion::command_number;
use crate::go_lab::protocol::kit_protocol::GoFieldOverrides;
use crate::go_lab::step_recorder::RecordedLabStep;
use crate::go_lab::violation_cause::find_step;
use crate::stage_tests::liveness::{SECOND_US, elect};
use crate::stages_and_checks::JudgeCheck;
use crate::verdict_text::say;
use wavetank_base::i18n::LocalizedText;
use wavetank_raft::{Log, Term};
use wavetank_sim::Action;

/// More than lie between two snapshots of a calm run, so that an isolated server needs one.
const COMMANDS_PER_ROUND: u64 = 5;
/// The time for a few heartbeats, at the paper's time scale.
const SETTLE_US: u64 = SECOND_US / 4;

/// How a solution is read in one part.
#[derive(Clone, Default)]
pub struct GoSolutionCalibration {
    pub overrides: GoFieldOverrides,
    /// Why the solution can be tested only as a black box.
    pub obstacle: Option<LocalizedText>,
    pub doubts: Vec<DoubtfulFields>,
    /// A sentence for each of `doubts`: what is not checked, and why.
    pub unchecked: Vec<LocalizedText>,
}

/// Adds the fields that behaviour reveals to those that the user has named, and checks the result.
pub fn calibrate(examinee: GoSolutionUnderTest) -> GoSolutionCalibration {
    let mut overrides = examinee.overrides.clone();
    if examinee.part == GoLabPart::D {
        let (trial, samples) = play_calm_run(GoSolutionUnderTest { is_black_box: true, ..examinee });
        if !infer_snapshot_index(&samples, &mut overrides) {
            let why = if trial.is_over() {
                say!("lab-obstacle-calm")
            } else {
                // The user's path has not been tried yet, so it is not called refused.
                let advice = GoFieldOverrides::default().advise("snapshotIndex");
                say!("lab-obstacle-field", field = "snapshotIndex", advice)
            };
            return GoSolutionCalibration { overrides, obstacle: Some(why), ..Default::default() };
        }
    }

    let first = overrides.clone();
    let (mut trial, mut samples) = play_calm_run(GoSolutionUnderTest { overrides: &first, ..examinee });
    let commit_offset = infer_offsets(&samples, &mut overrides);
    infer_rpc_fields(&trial.host().recorder.steps, commit_offset, &mut overrides);

    let examinee = GoSolutionUnderTest { overrides: &overrides, ..examinee };
    if overrides != first {
        (trial, samples) = play_calm_run(examinee);
    }
    let obstacle = find_obstacle(&trial, &samples);

    // A step reports only its first error, so one doubt can hide another until the run is repeated.
    let mut doubts = Vec::new();
    let mut unchecked = Vec::new();
    while obstacle.is_none()
        && let Some((fields, sentence)) = find_new_doubt(&trial, &doubts)
    {
        doubts.push(fields);
        unchecked.push(sentence);
        trial = play_calm_run(GoSolutionUnderTest { doubts: &doubts, ..examinee }).0;
    }
    GoSolutionCalibration { overrides, obstacle, doubts, unchecked }
}

/// Plays two changes of leader, with commands before and after each. Returns the servers' states whenever they
/// had all applied everything.
fn play_calm_run(examinee: GoSolutionUnderTest) -> (GoLabTestRun, Vec<SettledServerSample>) {
    let commands = if examinee.part >= GoLabPart::B { COMMANDS_PER_ROUND } else { 0 };
    let mut trial = begin_calm(examinee);
    let mut samples = settle(&mut trial, examinee.part);
    for _ in 0..2 {
        let Some(old) = elect(&mut trial, Term(0)) else { break };
        isolate_only(&mut trial, old);
        let term = trial.server(old).node.term();
        let Some(new) = elect(&mut trial, term) else { break };
        commit_commands(&mut trial, new, commands);
        trial.act(Action::Heal);
        samples.extend(settle(&mut trial, examinee.part));
    }
    (trial, samples)
}

fn settle(trial: &mut GoLabTestRun, part: GoLabPart) -> Vec<SettledServerSample> {
    if part >= GoLabPart::B {
        replicate(trial);
    } else {
        elect(trial, Term(0));
    }
    trial.advance_by(trial.timing().scale_long(SETTLE_US));
    if trial.is_over() {
        return Vec::new();
    }

    let host = trial.host();
    let sample = |server| {
        Some(SettledServerSample {
            fields: host.recorder.fields(server).to_vec(),
            state: host.state(server)?.clone(),
            applied: host.applied.log(server).clone(),
            snapshot: host.applied.snapshot_index(server),
        })
    };
    trial.world.ids().filter_map(sample).collect()
}

fn find_obstacle(trial: &GoLabTestRun, samples: &[SettledServerSample]) -> Option<LocalizedText> {
    let host = trial.host();
    if host.recorder.steps.iter().all(|it| it.sent.is_empty()) && host.findings.obstacle.is_some() {
        return Some(say!("lab-obstacle-silent"));
    }

    host.findings.obstacle.clone().or_else(|| samples.iter().find_map(compare_with_applied))
}

fn find_new_doubt(trial: &GoLabTestRun, known: &[DoubtfulFields]) -> Option<(DoubtfulFields, LocalizedText)> {
    let host = trial.host();
    let steps = &host.recorder.steps;
    let is_commit_wrong = applies_without_majority(steps, trial.world.servers().len());
    host.findings.broken.iter().chain(&host.findings.notes).find_map(|found| {
        if is_commit_wrong && found.finding.check == JudgeCheck::CommitAfterQuorum {
            return None;
        }
        let step = &steps[find_step(steps, found)?].step;
        let fields =
            DoubtfulFields::suggested_by(found.finding.check, step).filter(|it| !known.contains(it))?;
        let finding = found.finding.sentence.clone();
        Some((fields, say!("lab-unchecked", fields = format!("{fields:?}"), finding)))
    })
}

/// Whether an index is applied before a majority of the logs reach it. That is a bug, whatever commitIndex and
/// the replies mean.
fn applies_without_majority(steps: &[RecordedLabStep], servers: usize) -> bool {
    let mut log_ends = vec![0; servers];
    steps.iter().any(|RecordedLabStep { step, answer, .. }| {
        log_ends[step.server.slot()] = step.after.log.last_index().0 as i64;
        answer.applied.iter().any(|it| log_ends.iter().filter(|end| **end >= it.index).count() <= servers / 2)
    })
}

/// Returns an explanation if the fields taken for log and commitIndex contradict the applied commands.
fn compare_with_applied(
    SettledServerSample { state, applied, .. }: &SettledServerSample,
) -> Option<LocalizedText> {
    let commands = |log: &Log| log.iter().map(|entry| command_number(&entry.payload)).collect::<Vec<_>>();
    let field = if !commands(&state.log).starts_with(&commands(applied)) {
        "log"
    } else if !(applied.last_index()..=state.log.last_index()).contains(&state.commit) {
        "commitIndex"
    } else {
        return None;
    };
    Some(say!("lab-obstacle-applied", field))
}
