//! Finds the broken rule that led to a violated property. A rule counts only if it was broken for the very term
//! or entry of the violation.

use super::checks::findings::TimedFinding;
use super::cluster::host::GoLabHost;
use super::protocol::command_conversion::command_payload;
use super::step_recorder::RecordedLabStep;
use crate::protocol::server_step_record::{GuestInput, GuestStep, common_prefix};
use crate::stages_and_checks::JudgeCheck;
use wavetank_raft::{Index, MessageBody, Term};

/// Returns the clearest such rule, and among equals the first.
pub fn find_cause<'a>(host: &'a GoLabHost, violation: &TimedFinding) -> Option<&'a TimedFinding> {
    let steps = &host.recorder.steps;
    let (terms, index) = match host.applied.conflict {
        Some(index) => (list_terms_without_entry(host, index), Some(index)),
        // Two leaders: the second has just won.
        None => (vec![steps[find_step(steps, violation)?].step.after.term], None),
    };

    let is_cause = |broken: &&TimedFinding| {
        let Some(nth) = find_step(steps, broken) else { return false };
        let step = &steps[nth].step;
        let check = broken.finding.check;
        let restarts = |it: &RecordedLabStep| {
            it.step.server == step.server && matches!(it.step.input, GuestInput::Start)
        };
        if is_about_disk(check) && !steps[nth..].iter().any(restarts) {
            return false;
        }

        if is_about_election(check, step) {
            let (before, after) = (step.before.term, step.after.term);
            // A falling term lets the server vote again in all the terms between.
            let highest = if check == JudgeCheck::TermNeverFalls { before } else { after };
            terms.iter().any(|term| (after..=highest).contains(term))
        } else {
            index.is_some_and(|index| touches_entry(check, step, index))
        }
    };
    host.findings.broken.iter().filter(is_cause).min_by_key(|broken| broken.finding.ambiguity)
}

pub fn find_step(steps: &[RecordedLabStep], found: &TimedFinding) -> Option<usize> {
    steps.iter().rposition(|it| it.event == found.event)
}

/// Lists the later terms whose leaders were elected without the command that was first applied at `index`.
fn list_terms_without_entry(host: &GoLabHost, index: Index) -> Vec<Term> {
    let payload = command_payload(host.applied.command_at(index));
    let steps = || host.recorder.steps.iter().map(|it| &it.step);
    let find_entry =
        |step: &GuestStep| step.after.log.get(index).filter(|it| it.payload == payload).map(|it| it.term);
    let Some(written) = steps().find_map(find_entry) else { return Vec::new() };

    let wins = steps().filter(|step| step.wins() && step.after.term > written && find_entry(step).is_none());
    wins.map(|step| step.after.term).collect()
}

/// Whether breaking the check does harm only if the server crashes afterwards.
fn is_about_disk(check: JudgeCheck) -> bool {
    use JudgeCheck::*;
    matches!(
        check,
        TermSurvivesCrash | VoteSurvivesCrash | LogSurvivesCrash | LeaderCountsSelfWhenDurable | SaveSnapshot
    )
}

/// Whether breaking the check can let the wrong server lead.
fn is_about_election(check: JudgeCheck, step: &GuestStep) -> bool {
    use JudgeCheck::*;
    match check {
        TermNeverFalls
        | StepDownOnHigherTerm
        | OnlyLeaderSends
        | TermSurvivesCrash
        | VoteSurvivesCrash
        | RefuseStaleVoteRequest
        | OneVotePerTerm
        | VoteKeptWithinTerm
        | RecordVote
        | VoteForSelf
        | LogUpToDate
        | LastTermFirst
        | LengthBreaksTies
        | QuorumOfAll
        | CountOnlyGranted
        | CountVotesOnce => true,
        DropStaleReplies => step.wins(),
        SnapshotKeepsLastEntry => {
            step.sent().any(|it| matches!(it.message.body, MessageBody::RequestVote { .. }))
        }
        _ => false,
    }
}

/// Whether the step lost, changed, confirmed, counted or committed the entry at `index`.
fn touches_entry(check: JudgeCheck, step: &GuestStep, index: Index) -> bool {
    let GuestStep { before, after, .. } = step;
    if is_about_disk(check) {
        return common_prefix(&step.disk_after().log, &after.log) < index && index <= after.log.last_index();
    }

    let is_changed = before.log.get(index) != after.log.get(index);
    let is_committed = before.commit < index && index <= after.commit;
    let is_counted = after.matched.iter().any(|(peer, matched)| {
        let old = before.matched.get(peer).filter(|_| !step.wins()).copied().unwrap_or_default();
        (old + 1..=*matched).contains(&(index.0 as i64))
    });
    let is_confirmed = before.commit < index
        && step.received().is_some_and(|message| match &message.body {
            MessageBody::AppendEntries { prev_index, entries, .. } => {
                index.0 <= prev_index.0 + entries.len() as u64
            }
            MessageBody::InstallSnapshot { .. } => index <= after.log.last_index(),
            _ => false,
        });
    is_changed || is_committed || is_counted || is_confirmed
}
