//! The job that a tank's panels share. There is one at a time, and it outlives them.

use super::jobs::Job;
use super::news::{Hunted, News, Progress, Shrunk};
use super::worker::WorkerHandle;
use crate::ui::browser::clock::now_ms;
use crate::ui::tank::Tank;
use std::rc::Rc;

/// What there is to show of the last job.
#[derive(Clone, Debug, PartialEq)]
pub struct Task {
    /// What was asked.
    pub job: Rc<Job>,
    /// How far it is, and for how many real milliseconds it has run.
    pub progress: Progress,
    pub since_ms: f64,
    /// How far a recording was shrunk.
    pub shrunk: Option<Shrunk>,
    /// How far a hunt is.
    pub hunted: Hunted,
    /// What came of it, if it is over.
    pub result: Option<Rc<News>>,
}

#[derive(Default)]
struct JobStore {
    task: Option<Task>,
    worker: Option<WorkerHandle>,
}

impl JobStore {
    fn receive(&mut self, news: News, since_ms: f64) {
        let Some(task) = &mut self.task else { return };
        task.since_ms = since_ms;
        match news {
            News::Progress(progress) => task.progress = progress,
            News::Shrinking(shrunk) => task.shrunk = Some(shrunk),
            News::Hunting(hunted) => task.hunted = hunted,
            result => task.result = Some(Rc::new(result)),
        }
    }
}

/// The last job.
pub fn task(tank: &Tank) -> Option<Task> {
    tank.store::<JobStore>().read().task.clone()
}

/// Starts a job, and ends the one before.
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
    let report = move |news| receiver.update(|store| store.receive(news, now_ms() - began_ms));
    let worker = WorkerHandle::start(&job, &[], Box::new(report));
    store.update(|store| store.worker = worker);
}

/// Ends the job at once, and forgets it.
pub fn cancel(tank: &Tank) {
    tank.store::<JobStore>().update(std::mem::take);
}
