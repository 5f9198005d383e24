//! Manages the one background job that a run's panels share. The job continues when its panel closes.

use super::job_runner::WorkerJob;
use super::job_update::{FuzzJobProgress, JobUpdate, SearchJobProgress, ShrinkJobProgress};
use super::worker::WorkerHandle;
use crate::ui::browser::clock::now_ms;
use crate::ui::state::run_store::RunStore;
use std::rc::Rc;

/// The progress and result of the latest job.
#[derive(Clone, Debug, PartialEq)]
pub struct JobStatus {
    pub job: Rc<WorkerJob>,
    /// The progress of a search.
    pub progress: SearchJobProgress,
    /// How long the job has run, in real milliseconds.
    pub elapsed_ms: f64,
    /// The progress of shrinking.
    pub shrunk: Option<ShrinkJobProgress>,
    /// The progress of fuzzing.
    pub fuzzed: FuzzJobProgress,
    /// The final update, once the job has ended.
    pub result: Option<Rc<JobUpdate>>,
}

#[derive(Default)]
struct JobManager {
    task: Option<JobStatus>,
    worker: Option<WorkerHandle>,
}

impl JobManager {
    fn receive(&mut self, update: JobUpdate, since_ms: f64) {
        let Some(task) = &mut self.task else { return };
        task.elapsed_ms = since_ms;

        match update {
            JobUpdate::Progress(progress) => task.progress = progress,
            JobUpdate::Shrinking(shrunk) => task.shrunk = Some(shrunk),
            JobUpdate::Hunting(hunted) => task.fuzzed = hunted,
            result => task.result = Some(Rc::new(result)),
        }
    }
}

/// Returns the status of the latest job.
pub fn job_status(run_store: &RunStore) -> Option<JobStatus> {
    run_store.store::<JobManager>().read().task.clone()
}

/// Starts a job, and cancels the previous one.
pub fn start(run_store: &RunStore, job: WorkerJob) {
    let store = run_store.store::<JobManager>();
    let job = Rc::new(job);
    let task = JobStatus {
        job: Rc::clone(&job),
        progress: SearchJobProgress::default(),
        elapsed_ms: 0.0,
        shrunk: None,
        fuzzed: FuzzJobProgress::default(),
        result: None,
    };
    store.update(|store| store.task = Some(task));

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
    run_store.store::<JobManager>().update(std::mem::take);
}
