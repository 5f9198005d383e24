//! Runs a learner's servers in the sandbox slightly ahead of the displayed time, so that the run can be
//! watched live.

use super::sandbox::{CodeSandbox, SandboxError};
use crate::i18n::{LocalizedText, say};
use crate::timeline::{BranchId, Timeline};
use crate::ui::state::run_store::{NoticeKind, RunStore};
use gloo_timers::future::TimeoutFuture;
use wasm_bindgen_futures::spawn_local;
use wavetank_guest::live_run::{LIVE_STEPS_MAX, LearnerCodeRunRequest, LearnerCodeRunResult};
use wavetank_guest::page_jobs::{SandboxTestJob, SandboxTestResult};

/// The minimum lead of the sandbox over the display, in virtual microseconds. It is topped up when half is
/// used.
const AHEAD_US: f64 = 1_000_000.0;
/// The interval at which the run is polled, in milliseconds.
const POLL_MS: u32 = 16;

/// Counts a store's live runs, so that an old polling loop notices that it was replaced.
#[derive(Default)]
struct LiveRunGeneration(u64);

async fn play(
    sandbox: &CodeSandbox,
    code: &str,
    watch: &LearnerCodeRunRequest,
) -> Result<LearnerCodeRunResult, SandboxError> {
    match sandbox.start_job(code, &SandboxTestJob::Watch(Box::new(watch.clone())), |_| ()).await? {
        SandboxTestResult::Watched(watched) => Ok(*watched),
        SandboxTestResult::Failed(report) => Err(SandboxError::Code(report.verdict.sentence, report.line)),
        SandboxTestResult::Passed(_) => Err(SandboxError::Closed),
    }
}

/// Opens a live run whose servers have just started in `sandbox`.
pub fn begin(
    run_store: &RunStore,
    first: &LearnerCodeRunResult,
    sandbox: CodeSandbox,
    code: String,
    watch: LearnerCodeRunRequest,
) {
    let run_store = run_store.clone();
    let begun = run_store.begin_live(first);
    run_store.panel_store::<LiveRunGeneration>().update(|count| count.0 += 1);
    spawn_local(async move {
        let followed = async { begun.map(|()| poll_sandbox(&run_store, &sandbox, &code, watch))?.await };
        if let Err(why) = followed.await {
            run_store.end_live();
            run_store.pause();
            run_store.notify(NoticeKind::Error, why);
        }
    });
}

/// Identifies the open branch and its actions. The sandbox's results are stale once this changes.
fn branch_version(timeline: &Timeline) -> (BranchId, usize) {
    (timeline.branch().id(), timeline.recording().actions.len())
}

/// Gets more steps from the sandbox whenever the actions change or the known steps run low, until another run
/// is opened.
async fn poll_sandbox(
    run_store: &RunStore,
    sandbox: &CodeSandbox,
    code: &str,
    mut watch: LearnerCodeRunRequest,
) -> Result<(), String> {
    let count = run_store.panel_store::<LiveRunGeneration>();
    let own = count.read().0;
    let is_shown = || count.read().0 == own && run_store.with_timeline(Timeline::is_live);
    let mut answered = None;
    let mut end = None::<LocalizedText>;

    while is_shown() {
        let (now, known_us) =
            run_store.with_timeline(|timeline| (branch_version(timeline), timeline.known_us()));
        let ahead_us = (AHEAD_US * run_store.speed().max(1.0)) as u64;
        if answered == Some(now) && (end.is_some() || known_us + ahead_us / 2 < watch.until_us) {
            if let Some(why) = end
                .as_ref()
                .filter(|_| run_store.is_playing() && run_store.with_timeline(Timeline::awaits_answers))
            {
                run_store.pause();
                run_store.notify(NoticeKind::Error, why.clone());
            }
            TimeoutFuture::new(POLL_MS).await;
            continue;
        }

        (watch.actions, watch.until_us) =
            (run_store.with_timeline(|it| it.recording().actions.clone()), known_us + ahead_us);
        let played = play(sandbox, code, &watch).await;
        if !is_shown() || run_store.with_timeline(branch_version) != now {
            continue;
        }

        let watched = match played {
            Ok(watched) => watched,
            Err(SandboxError::Code(why, _) | SandboxError::Page(why)) => return Err(why),
            Err(SandboxError::Closed) => return Ok(()),
        };
        let full = watched.is_full.then(|| say!("watch-full", most = LIVE_STEPS_MAX));
        (answered, end) = (Some(now), watched.error.clone().map(|why| say!("watch-error", why)).or(full));
        run_store.take_answers(watched)?;
    }
    Ok(())
}
