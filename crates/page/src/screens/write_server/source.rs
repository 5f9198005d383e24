//! Reads from the current run which servers use a learner's code, and what they did at the displayed moment.

use super::shown_run::ShownRun;
use crate::jobs::guest_lookahead::LiveOutput;
use crate::state::run_store::RunStore;
use std::rc::Rc;
use wavetank_guest::ShownStep;
use wavetank_raft::{ServerId, ServerSet};

/// How many of the latest lines of output are shown.
const PRINTED_LINES_MAX: usize = 50;

/// Returns the servers that use a learner's code, and whether that code is running live instead of being
/// replayed.
pub fn guests(run_store: &RunStore) -> (ServerSet, bool) {
    run_store.with_timeline(|timeline| (timeline.run().world().guest_ids(), timeline.is_live()))
}

/// Whether nothing will happen in a live run, because no server has set a timer.
pub fn lacks_timers(run_store: &RunStore) -> bool {
    run_store.walkthroughs().is_at_start() && run_store.with_run(|run| run.world().next_us().is_none())
}

/// Returns the latest step of the learner's code whose lines are known.
pub fn shown_step(run_store: &RunStore, run: &Option<Rc<ShownRun>>) -> Option<Rc<ShownStep>> {
    let events = run_store.count_events();
    match run.as_ref()?.report() {
        Some(report) => report.steps.iter().rfind(|step| step.event < events).cloned().map(Rc::new),
        None => run_store.panel_store::<LiveOutput>().read().step.clone().filter(|step| step.event < events),
    }
}

/// Returns the last lines that were printed up to the displayed moment, the latest first.
pub fn printed_lines(run_store: &RunStore, run: &Rc<ShownRun>) -> Vec<(ServerId, String)> {
    let events = run_store.count_events();
    let output = run_store.panel_store::<LiveOutput>();
    let output = output.read();
    let steps: Vec<(u64, ServerId, &str)> = match run.report() {
        Some(report) => report.steps.iter().map(|it| (it.event, it.server, it.printed.as_str())).collect(),
        None => output.printed.iter().map(|(event, server, text)| (*event, *server, text.as_str())).collect(),
    };
    let past = steps.into_iter().rev().filter(|(event, ..)| *event < events);
    let lines = past.flat_map(|(_, server, text)| text.lines().rev().map(move |line| (server, line.into())));
    lines.take(PRINTED_LINES_MAX).collect()
}
