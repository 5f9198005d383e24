//! Checks that a Go solution makes progress once the network has healed, and detects deadlocks.

use super::findings::TimedFinding;
use super::part::GoLabPart;
use super::test_cluster_control::{GoLabTestRun, propose};
use crate::judge::GuestTestFinding;
use crate::liveness::{ENTRY_US, SECOND_US, keep_leader, wait_while_leader, with_a_leader};
use crate::raft::ServerId;
use crate::sim::Action;
use crate::stages_and_checks::{FindingSeverity, JudgeCheck};
use crate::verdict_text::concat_text;

// These times suit the paper's election timeouts, and are scaled to the solution's.
/// The interval at which a command is retried, as MIT's tester does.
const RETRY_US: u64 = SECOND_US;
/// A wait for a lock that lasts this long on a healthy network is a deadlock.
const DEADLOCK_US: u64 = 4 * SECOND_US;

pub fn recover(trial: &mut GoLabTestRun, part: GoLabPart) {
    if trial.is_over() {
        return;
    }
    if part == GoLabPart::A {
        keep_leader(trial);
    } else {
        replicate(trial);
    }

    // A deadlock explains a stall better, so it takes precedence.
    let stall = trial.host().findings.end.take_if(|end| end.finding.kind == FindingSeverity::Stall);
    find_deadlock(trial);
    stall.into_iter().for_each(|stall| trial.host().findings.add(stall));
}

/// Submits a command, and reports a stall unless all servers apply it, or a retry, in time.
pub fn replicate(trial: &mut GoLabTestRun) {
    with_a_leader(trial, |trial, leader| {
        let timing = trial.timing();
        let commands = trial.actions.iter().filter(|it| matches!(it.action, Action::Propose { .. })).count();
        let patience_us = timing.scale_long(5 * SECOND_US) + timing.scale_short(ENTRY_US) * commands as u64;

        let first = propose(trial, leader);
        for _ in 0..patience_us.div_ceil(timing.scale_long(RETRY_US)) {
            let stayed = wait_while_leader(trial, leader, timing.scale_long(RETRY_US), |trial| {
                list_behind(trial, first).is_empty()
            });
            if !stayed || list_behind(trial, first).is_empty() {
                return stayed;
            }
            propose(trial, leader);
        }

        let (behind, seconds) = (list_behind(trial, first), patience_us.div_ceil(SECOND_US));
        let server =
            if behind.contains(&leader) { leader } else { behind.first().copied().unwrap_or(leader) };
        let last = trial.host().applied.last_index(server);
        let sentence = concat_text!(
            server,
            format!(" has not applied command {first} or a later one within {seconds} s"),
            " on a healthy network. The leader is ",
            leader,
            ", and the last index that ",
            server,
            format!(" applied is {last}")
        );
        trial.fail(FindingSeverity::Stall, JudgeCheck::ApplyCommitted, server, sentence);
        false
    });
}

/// Returns the servers that have applied no command numbered `first` or higher.
fn list_behind(trial: &GoLabTestRun, first: u64) -> Vec<ServerId> {
    let host = trial.host();
    let index = host.applied.find_from(first);
    trial.world.ids().filter(|id| index.is_none_or(|index| host.applied.last_index(*id) < index)).collect()
}

fn find_deadlock(trial: &mut GoLabTestRun) {
    let list_waits = |trial: &GoLabTestRun| -> Vec<_> {
        let running = trial.world.ids().filter(|_| !trial.is_over());
        running.filter_map(|id| Some((id, trial.host().inspect(id)?))).collect()
    };
    let earlier = list_waits(trial);
    if earlier.is_empty() {
        return;
    }

    trial.advance_by(trial.timing().scale_long(DEADLOCK_US));
    if let Some((server, wait)) = list_waits(trial).into_iter().find(|wait| earlier.contains(wait)) {
        let sentence =
            concat_text!(server, format!(" has been deadlocked since {} ms", wait.since_us / 1000));
        let findings = &mut trial.host().findings;
        let found = findings.timestamp(GuestTestFinding::new(JudgeCheck::Deadlock, server, sentence));
        findings.add(TimedFinding { quote: wait.lines.join("\n"), ..found });
    }
}
