//! Manages the one background job that a run's panels share. The job continues when its panel closes.

use super::jobs::Job;
use super::news::{Hunted, News, Progress, Shrunk};
use super::worker::WorkerHandle;
use crate::ui::browser::clock::now_ms;
use crate::ui::state::tank::Tank;
use std::rc::Rc;

/// The progress and result of the latest job.
#[derive(Clone, Debug, PartialEq)]
pub struct Task {
    pub job: Rc<Job>,
    /// The progress of a search.
    pub progress: Progress,
    /// How long the job has run, in real milliseconds.
    pub since_ms: f64,
    /// The progress of shrinking.
    pub shrunk: Option<Shrunk>,
    /// The progress of fuzzing.
    pub hunted: Hunted,
    /// The final update, once the job has ended.
    pub result: Option<Rc<News>>,
}

#[derive(Default)]
struct JobStore {
    task: Option<Task>,
    worker: Option<WorkerHandle>,
}

impl JobStore {
    fn receive(&mut self, update: News, since_ms: f64) {
        let Some(task) = &mut self.task else { return };
        task.since_ms = since_ms;

        match update {
            News::Progress(progress) => task.progress = progress,
            News::Shrinking(shrunk) => task.shrunk = Some(shrunk),
            News::Hunting(hunted) => task.hunted = hunted,
            result => task.result = Some(Rc::new(result)),
        }
    }
}

/// Returns the status of the latest job.
pub fn task(tank: &Tank) -> Option<Task> {
    tank.store::<JobStore>().read().task.clone()
}

/// Starts a job, and cancels the previous one.
pub fn start(tank: &Tank, job: Job) {
    let store = tank.store::<JobStore>();
    let job = Rc::new(job);
    let task = Task {
        job: Rc::clone(&job),
        progress: Progress::default(),
        since_ms: 0.0,
        shrunk: None,
        hunted: Hunted::default(),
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
pub fn cancel(tank: &Tank) {
    tank.store::<JobStore>().update(std::mem::take);
}
