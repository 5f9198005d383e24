//! Manages the one background job that a run's panels share. The job continues when its panel closes.

use super::job_runner::WorkerJob;
use super::job_update::{FuzzJobProgress, JobUpdate, SearchJobProgress, ShrinkJobProgress};
use super::worker::WorkerHandle;
use crate::ui::browser::wall_clock::now_ms;
use crate::ui::state::run_store::RunStore;
use std::rc::Rc;

/// The progress and result of the latest job.
#[derive(Clone, Debug, PartialEq)]
pub struct BackgroundJobStatus {
    pub job: Rc<WorkerJob>,
    /// The progress of a search.
    pub search_progress: SearchJobProgress,
    /// How long the job has run, in real milliseconds.
    pub elapsed_ms: f64,
    /// The progress of shrinking.
    pub shrink_progress: Option<ShrinkJobProgress>,
    /// The progress of fuzzing.
    pub fuzz_progress: FuzzJobProgress,
    /// The final update, once the job has ended.
    pub result: Option<Rc<JobUpdate>>,
}

#[derive(Default)]
struct BackgroundJobManager {
    status: Option<BackgroundJobStatus>,
    worker: Option<WorkerHandle>,
}

impl BackgroundJobManager {
    fn receive(&mut self, update: JobUpdate, since_ms: f64) {
        let Some(task) = &mut self.status else { return };
        task.elapsed_ms = since_ms;

        match update {
            JobUpdate::Progress(progress) => task.search_progress = progress,
            JobUpdate::Shrinking(shrunk) => task.shrink_progress = Some(shrunk),
            JobUpdate::Hunting(hunted) => task.fuzz_progress = hunted,
            result => task.result = Some(Rc::new(result)),
        }
    }
}

/// Returns the status of the latest job.
pub fn job_status(run_store: &RunStore) -> Option<BackgroundJobStatus> {
    run_store.panel_store::<BackgroundJobManager>().read().status.clone()
}

/// Starts a job, and cancels the previous one.
pub fn start(run_store: &RunStore, job: WorkerJob) {
    let store = run_store.panel_store::<BackgroundJobManager>();
    let job = Rc::new(job);
    let task = BackgroundJobStatus {
        job: Rc::clone(&job),
        search_progress: SearchJobProgress::default(),
        elapsed_ms: 0.0,
        shrink_progress: None,
        fuzz_progress: FuzzJobProgress::default(),
        result: None,
    };
    store.update(|store| store.status = Some(task));

    let began_ms = now_ms();
    let receiver = Rc::clone(&store);
    let worker = WorkerHandle::start(
        &job,
        &[],
        Box::new(move |update| receiver.update(|store| store.receive(update, now_ms() - began_ms))),
    );
    store.update(|store| store.worker = worker);
}

/// Ends the job at once, and forgets it.
pub fn cancel(run_store: &RunStore) {
    run_store.panel_store::<BackgroundJobManager>().update(std::mem::take);
}
