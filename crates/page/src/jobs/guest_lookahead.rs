//! Runs a learner's servers in the sandbox slightly ahead of the displayed time, so that the run can be
//! watched live, and has the displayed step traced.

use super::sandbox::SandboxError;
#[cfg(test)]
use super::simulated_sandbox::{CodeSandbox, TimeoutFuture, spawn_loop as spawn_local};
use crate::state::run_store::{NoticeKind, RunStore, SelectedItem};
use std::rc::Rc;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_guest::live_run::{LIVE_STEPS_MAX, LearnerCodeRunRequest, LearnerCodeRunResult};
use wavetank_guest::page_jobs::{SandboxTestJob, SandboxTestResult};
use wavetank_guest::{CourseStage, ShownStep, StepLines};
use wavetank_raft::ServerId;
use wavetank_timeline::{BranchId, Timeline};
#[cfg(not(test))]
use {super::sandbox::CodeSandbox, crate::browser::host::spawn_local, gloo_timers::future::TimeoutFuture};

/// The minimum lead of the sandbox over the display, in virtual microseconds. It is topped up when half is
/// used.
const AHEAD_US: f64 = 1_000_000.0;
/// The interval at which the run is polled, in milliseconds.
const POLL_MS: u32 = 16;

/// What the sandbox has told of a store's live run.
#[derive(Default)]
pub struct LiveOutput {
    /// Counts the live runs, so that an old polling loop notices that it was replaced.
    generation: u64,
    /// What the servers printed, with the number of each step's event and its server.
    pub printed: Vec<(u64, ServerId, String)>,
    /// The step that was traced last.
    pub step: Option<Rc<ShownStep>>,
}

/// Identifies the open branch and its actions. The sandbox's results are stale once this changes.
type BranchVersion = (BranchId, usize);

fn branch_version(timeline: &Timeline) -> BranchVersion {
    (timeline.branch().id(), timeline.recording().actions.len())
}

/// Another step is traced when this changes.
#[derive(PartialEq)]
enum TraceCause {
    /// While the run plays, the marks stay for as long as the caption does.
    Caption(Option<String>),
    /// The number of events in a paused run.
    Moment(u64),
}

/// A live run, and the sandbox in which its servers run.
struct LiveRun {
    run_store: RunStore,
    sandbox: CodeSandbox,
    code: String,
    stage: CourseStage,
    generation: u64,
}

/// Opens a live run whose servers have just started in `sandbox`, and keeps it going until another run is opened.
pub fn begin(
    run_store: &RunStore,
    first: &LearnerCodeRunResult,
    sandbox: CodeSandbox,
    code: String,
    stage: CourseStage,
) -> Result<(), String> {
    run_store.begin_live(first)?;
    let output = run_store.panel_store::<LiveOutput>();
    let generation = output.read().generation + 1;
    output.update(|output| *output = LiveOutput { generation, ..LiveOutput::default() });

    let live = LiveRun { run_store: run_store.clone(), sandbox, code, stage, generation };
    spawn_local(async move {
        if let Err(SandboxError::Code(why, _) | SandboxError::Page(why)) = live.poll().await
            && live.is_shown()
        {
            live.run_store.end_live();
            live.run_store.pause();
            live.run_store.notify(NoticeKind::Error, why);
        }
    });
    Ok(())
}

impl LiveRun {
    fn is_shown(&self) -> bool {
        self.run_store.panel_store::<LiveOutput>().read().generation == self.generation
            && self.run_store.with_timeline(Timeline::is_live)
    }

    /// Runs a job. `None` if the run or its actions have changed meanwhile.
    async fn ask(&self, job: SandboxTestJob) -> Result<Option<SandboxTestResult>, SandboxError> {
        let asked = self.run_store.with_timeline(branch_version);
        match self.sandbox.start_job(&self.code, &job, |_| ()).await? {
            SandboxTestResult::Failed(report) => {
                Err(SandboxError::Code(report.verdict.sentence.into(), None))
            }
            _ if !self.is_shown() || self.run_store.with_timeline(branch_version) != asked => Ok(None),
            reply => Ok(Some(reply)),
        }
    }

    /// Adds the sandbox's steps to the run. Returns why no more will follow, if that is so.
    fn take(&self, watched: LearnerCodeRunResult) -> Result<Option<LocalizedText>, SandboxError> {
        self.run_store.panel_store::<LiveOutput>().update(|output| output.printed = watched.printed);
        let taken = self.run_store.take_answers(watched.recording.start, watched.events);
        taken.map_err(|why| SandboxError::Page(why.into()))?;
        let full = watched.is_full.then(|| say!("watch-full", most = LIVE_STEPS_MAX));
        Ok(watched.error.map(|why| say!("watch-error", why)).or(full))
    }

    /// The guest that the user has selected, whose steps are then the ones to show.
    fn selected_guest(&self) -> Option<ServerId> {
        let Some(SelectedItem::Server(server)) = self.run_store.selection().get() else { return None };
        self.run_store.with_run(|run| run.world().guest_ids().contains(server)).then_some(server)
    }

    fn trace_cause(&self) -> TraceCause {
        if self.run_store.is_playing() {
            TraceCause::Caption(self.run_store.caption(None).map(|caption| caption.text))
        } else {
            TraceCause::Moment(self.run_store.count_events())
        }
    }

    /// Gets more steps whenever the actions change or the known steps run low, and otherwise the lines of the
    /// displayed step.
    async fn poll(&self) -> Result<(), SandboxError> {
        let run_store = &self.run_store;
        let mut answered = None;
        let mut until_us = 0;
        let mut end = None::<LocalizedText>;
        let mut traced = None;

        while self.is_shown() {
            let (version, known_us) = run_store.with_timeline(|it| (branch_version(it), it.known_us()));
            let ahead_us = (AHEAD_US * run_store.speed().max(1.0)) as u64;
            let wanted = Some((version.0, self.selected_guest(), self.trace_cause()));

            if answered != Some(version) || end.is_none() && known_us + ahead_us / 2 >= until_us {
                until_us = known_us + ahead_us;
                let request =
                    run_store.with_timeline(|it| LearnerCodeRunRequest::continuing(it, self.stage, until_us));
                answered = None;
                if let Some(SandboxTestResult::Watched(watched)) =
                    self.ask(SandboxTestJob::Watch(request.into())).await?
                {
                    (answered, end) = (Some(version), self.take(*watched)?);
                }
            } else if traced != wanted {
                let job = SandboxTestJob::Trace(run_store.count_events(), self.selected_guest());
                if let Some(SandboxTestResult::Traced(step)) = self.ask(job).await? {
                    // A sandbox gives up its run if a replay differs, and has to be asked to play it again.
                    answered =
                        answered.filter(|_| step.as_ref().is_none_or(|it| it.lines != StepLines::Differs));
                    run_store.panel_store::<LiveOutput>().update(|output| output.step = step.map(Rc::from));
                    traced = wanted;
                }
            } else if let Some(why) = end.as_ref()
                && run_store.is_playing()
                && run_store.with_timeline(Timeline::awaits_answers)
            {
                run_store.pause();
                run_store.notify(NoticeKind::Error, why.clone());
            }
            TimeoutFuture::new(POLL_MS).await;
        }
        Ok(())
    }
}
