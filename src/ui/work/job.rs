//! A hook that runs a worker job for as long as a component is mounted.

use crate::ui::work::jobs::Job;
use crate::ui::work::news::News;
use crate::ui::work::worker::WorkerHandle;
use std::rc::Rc;
use web_sys::File;
use yew::prelude::*;

/// Runs a job, and returns its latest update. A change of the job or the files restarts it.
#[hook]
pub fn use_job(job: Job, files: Vec<File>) -> Rc<News> {
    let waiting = || Rc::new(News::Reading { percent: 0 });
    let news = use_state(waiting);
    let setter = news.setter();
    use_effect_with((job, files), move |(job, files)| {
        setter.set(waiting());
        let worker = WorkerHandle::start(job, files, Box::new(move |news| setter.set(Rc::new(news))));
        move || drop(worker)
    });
    Rc::clone(&news)
}
