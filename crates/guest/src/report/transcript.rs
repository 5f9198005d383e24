//! Chooses the steps that a failure's report shows, and writes all steps of its run as text.

use crate::cluster::guest_host::GuestHost;
use crate::cluster::test_cluster_run::GuestTestRun;
use crate::transcript_step::{FailureTranscriptStep, RecordedStepSummary, with_timestamp};
use crate::verdict_text::{in_braces, say};
use std::collections::BTreeSet;
use wavetank_base::i18n::{LocalizedTextArgument, NameSpellingStyle, all};
use wavetank_explain::sentences::action_message;
use wavetank_raft::{ServerId, ServerSet};
use wavetank_sim::{Action, EventId};
use wavetank_timeline::TimedAction;

/// How many of a server's last steps a report lists, and how many of the last steps that printed.
const STEPS_SHOWN: usize = 4;
const FAULTS_SHOWN: usize = 12;
/// The text of a whole run keeps its last steps up to this size, in bytes.
const WHOLE_RUN_MAX: usize = 16_000_000;

/// Returns the positions of the last steps of `server`, or of any if it is `None`, up to the event `until`.
/// Idle steps are left out, so that adding a print displaces nothing.
pub fn find_last_steps(
    steps: &[RecordedStepSummary],
    server: Option<ServerId>,
    until: EventId,
) -> BTreeSet<usize> {
    find_last(steps, |step| {
        !step.is_idle && step.event <= until && server.is_none_or(|server| step.server == server)
    })
}

/// Returns the positions of the last steps in which any server printed.
pub fn find_last_prints(steps: &[RecordedStepSummary]) -> BTreeSet<usize> {
    find_last(steps, |step| step.has_printed)
}

fn find_last(steps: &[RecordedStepSummary], fits: impl Fn(&RecordedStepSummary) -> bool) -> BTreeSet<usize> {
    (0..steps.len()).rev().filter(|nth| fits(&steps[*nth])).take(STEPS_SHOWN).collect()
}

/// Describes the step at this position. In a timed run, it begins with its time.
pub fn describe_step<H: GuestHost>(
    trial: &GuestTestRun<H>,
    nth: usize,
    is_first: bool,
    names: &dyn NameSpellingStyle,
) -> FailureTranscriptStep {
    trial.host().describe_step(nth, is_first, !trial.world.is_manual(), names)
}

/// Describes each fault of a timed run, with its time. A command is no fault: the step that takes it shows it.
fn list_faults<H: GuestHost>(trial: &GuestTestRun<H>, names: &dyn NameSpellingStyle) -> Vec<(u64, String)> {
    let is_fault = |it: &&TimedAction| {
        !trial.world.is_manual()
            && !matches!(it.action, Action::SetOptions { .. } | Action::Workload(_) | Action::Propose { .. })
    };
    let describe = |TimedAction { when, action }: &TimedAction| {
        let what = describe_action(action, trial.world.ids().collect());
        (when.at_us, with_timestamp(when.at_us, what).format_with(names))
    };
    let starts = trial.world.guest_ids().len() as usize;
    trial.actions.iter().skip(starts).filter(is_fault).map(describe).collect()
}

/// Describes the last faults of a run, one per line.
pub fn describe_faults<H: GuestHost>(trial: &GuestTestRun<H>, names: &dyn NameSpellingStyle) -> Vec<String> {
    let mut lines: Vec<String> = list_faults(trial, names).into_iter().map(|(_, line)| line).collect();
    let hidden = lines.len().saturating_sub(FAULTS_SHOWN);
    if hidden > 0 {
        lines.splice(..hidden, [say!("verdict-faults-earlier", hidden).into()]);
    }
    lines
}

fn describe_action(action: &Action, servers: ServerSet) -> LocalizedTextArgument {
    let Action::Partition { groups } = action else { return action_message(action).into() };

    // A partition need not list its last group.
    let rest: ServerSet =
        servers.iter().filter(|id| !groups.iter().any(|group| group.contains(*id))).collect();
    let groups = groups.iter().copied().chain([rest]).filter(|group| !group.is_empty());
    // Each server has to be an argument of its own, so that the Go lab can number it from 0.
    let groups = all(groups.map(|group| in_braces(group.iter().map(LocalizedTextArgument::from))));
    say!("deed-partition", by = "ask", groups).into()
}

/// Writes all faults and steps of a run in the order of time, with what the servers printed.
pub fn write_whole_run<H: GuestHost>(trial: &GuestTestRun<H>, names: &dyn NameSpellingStyle) -> String {
    let steps = trial.host().list_steps();
    let mut faults = list_faults(trial, names);

    // Go backwards, so that a run which is too long keeps its end.
    let mut parts = Vec::new();
    let mut size = 0;
    for (nth, step) in steps.iter().enumerate().rev() {
        if size > WHOLE_RUN_MAX {
            parts.push(format!("{}\n", say!("verdict-faults-earlier", hidden = nth + 1 + faults.len())));
            break;
        }
        while let Some((_, fault)) = faults.pop_if(|(at_us, _)| *at_us > step.at_us) {
            parts.push(format!("* {fault}\n"));
        }
        let text = describe_step(trial, nth, nth == 0, names).to_text();
        size += text.len();
        parts.push(text);
    }
    parts.into_iter().rev().collect()
}
