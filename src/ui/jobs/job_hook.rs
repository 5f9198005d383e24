//! A hook that runs a worker job for as long as a component is mounted.

use crate::ui::jobs::job_runner::WorkerJob;
use crate::ui::jobs::job_update::JobUpdate;
use crate::ui::jobs::worker::WorkerHandle;
use std::rc::Rc;
use web_sys::File;
use yew::prelude::*;

/// Runs a job, and returns its latest update. A change of the job or the files restarts it.
#[hook]
pub fn use_job(job: WorkerJob, files: Vec<File>) -> Rc<JobUpdate> {
    let waiting = || Rc::new(JobUpdate::Reading { percent: 0 });
    let update = use_state(waiting);
    let setter = update.setter();
    use_effect_with((job, files), move |(job, files)| {
        setter.set(waiting());
        let worker = WorkerHandle::start(job, files, Box::new(move |update| setter.set(Rc::new(update))));
        move || drop(worker)
    });
    Rc::clone(&update)
}
