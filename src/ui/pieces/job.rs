//! A job in the worker that lives as long as its component.

use crate::ui::work::jobs::Job;
use crate::ui::work::news::News;
use crate::ui::work::worker::Work;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::File;
use yew::prelude::*;

/// The latest news of a job. Another job, or other files, end the one before.
#[hook]
pub fn use_job(job: Job, files: Vec<File>) -> Rc<News> {
    let waiting = || Rc::new(News::Reading { percent: 0 });
    let news = use_state(waiting);
    let setter = news.setter();
    use_effect_with((job, files), move |(job, files)| {
        setter.set(waiting());
        let work = Rc::new(RefCell::new(None));
        let (heard, ended) = (setter.clone(), Rc::downgrade(&work));
        let hear = move |news: News| {
            if let Some(work) = ended.upgrade().filter(|_| !matches!(news, News::Reading { .. })) {
                // It is being called back right now, so it is dropped a little later.
                spawn_local(async move { drop(work.take()) });
            }
            heard.set(Rc::new(news));
        };
        match Work::start(job, files, hear) {
            Ok(started) => drop(work.replace(Some(started))),
            Err(why) => setter.set(Rc::new(News::Failed(why))),
        }
        move || drop(work)
    });
    Rc::clone(&news)
}
