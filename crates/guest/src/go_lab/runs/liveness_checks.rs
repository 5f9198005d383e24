//! Checks that a Go solution makes progress once the network has healed, and detects deadlocks.

use crate::cluster::guest_host::GuestHost;
use crate::go_lab::checks::findings::TimedFinding;
use crate::go_lab::cluster::test_cluster_control::{GoLabTestRun, propose};
use crate::go_lab::part::GoLabPart;
use crate::judge::GuestTestFinding;
use crate::stage_tests::liveness::{ENTRY_US, SECOND_US, keep_leader, wait_while_leader, with_a_leader};
use crate::stages_and_checks::{FindingSeverity, JudgeCheck};
use crate::verdict_text::say;
use wavetank_raft::ServerId;
use wavetank_sim::Action;

// These times suit the paper's election timeouts, and are scaled to the solution's.
/// The interval at which a command is retried, as MIT's tester does.
const RETRY_US: u64 = SECOND_US;
/// A wait for a lock that lasts this long on a healthy network is a deadlock.
const DEADLOCK_US: u64 = 4 * SECOND_US;
/// A cluster that has not applied a command after this much work has stalled, however little time has passed.
const RECOVERY_WORK_MAX: u64 = 50_000;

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
    let work_max = trial.host().count_steps() + RECOVERY_WORK_MAX;
    with_a_leader(trial, |trial, leader| {
        let timing = trial.timing();
        let commands = trial.actions.iter().filter(|it| matches!(it.action, Action::Propose { .. })).count();
        let patience_us = timing.scale_long(5 * SECOND_US) + timing.scale_short(ENTRY_US) * commands as u64;
        let begun_us = trial.world.now_us();

        let first = propose(trial, leader);
        loop {
            let stayed = wait_while_leader(trial, leader, timing.scale_long(RETRY_US), |trial| {
                find_behind(trial, leader, first).is_none()
            });
            let Some(server) = find_behind(trial, leader, first).filter(|_| stayed) else { return stayed };

            let waited_us = trial.world.now_us() - begun_us;
            if waited_us >= patience_us || trial.host().count_steps() > work_max {
                let last = trial.host().applied.last_index(server);
                let seconds = waited_us / SECOND_US;
                let sentence = say!("lab-stall", server, command = first, seconds, leader, last);
                trial.fail(FindingSeverity::Stall, JudgeCheck::ApplyCommitted, server, sentence.into());
                return false;
            }
            propose(trial, leader);
        }
    });
}

/// Returns a server that has applied no command numbered `first` or higher: the leader, if it is one.
fn find_behind(trial: &GoLabTestRun, leader: ServerId, first: u64) -> Option<ServerId> {
    let host = trial.host();
    [leader].into_iter().chain(trial.world.ids()).find(|id| !host.applied.has_reached(*id, first))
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
        let sentence = say!("lab-deadlock", server, ms = wait.since_us / 1000).into();
        let findings = &mut trial.host().findings;
        let found = findings.timestamp(GuestTestFinding::new(JudgeCheck::Deadlock, server, sentence));
        findings.add(TimedFinding { quote: wait.lines.join("\n"), ..found });
    }
}
