//! The workers that fill in the results of an experiment, one for each core.

use super::results_store::{ExperimentResultsStore, PlottedResults};
use super::trial_schedule::TrialSchedule;
use crate::browser::hooks::clone;
use crate::browser::host;
use crate::jobs::job_update::JobUpdate;
use crate::jobs::worker::WorkerHandle;
use crate::state::hooks::{use_page, use_store};
use crate::state::store::StoreRef;
use gloo_timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wavetank_base::i18n::say;
use wavetank_experiments::{Experiment, SweepCoverage};
use yew::prelude::*;

/// The longest time that answers wait to be drawn. Each drawing sorts all trials, on a core that a worker could use.
const REDRAW_MS: u32 = 200;

struct TrialWorkerPool {
    store: StoreRef<ExperimentResultsStore>,
    schedule: RefCell<TrialSchedule>,
    /// Each worker starts with its first batch.
    workers: RefCell<Vec<WorkerHandle>>,
    redraw: RefCell<Option<Timeout>>,
}

fn create_schedule() -> TrialSchedule {
    let cores = host::window().map_or(1, |window| window.navigator().hardware_concurrency() as usize);
    TrialSchedule::new(cores.max(1))
}

impl TrialWorkerPool {
    fn new(store: StoreRef<ExperimentResultsStore>) -> TrialWorkerPool {
        TrialWorkerPool {
            store,
            schedule: create_schedule().into(),
            workers: RefCell::default(),
            redraw: RefCell::default(),
        }
    }

    fn keep_busy(self: &Rc<Self>) {
        if self.send_batches().is_err() {
            self.fail(say!("run-no-worker").into());
        }
    }

    fn send_batches(self: &Rc<Self>) -> Result<(), JsValue> {
        let store = self.store.read();
        let (Some(plotted), false) = (&store.plotted, store.is_stopped) else { return Ok(()) };
        let mut workers = self.workers.borrow_mut();
        while let Some((index, batch)) = self.schedule.borrow_mut().assign(plotted.positions()) {
            if let Some(worker) = workers.get(index) {
                worker.send_trials(&batch)?;
                continue;
            }
            let pool = Rc::downgrade(self);
            let report = move |update| {
                if let Some(pool) = pool.upgrade() {
                    pool.receive(index, update);
                }
            };
            workers.push(WorkerHandle::start_trials(&batch, Box::new(report))?);
        }
        Ok(())
    }

    fn receive(self: &Rc<Self>, worker: usize, update: JobUpdate) {
        match update {
            JobUpdate::Measured(outcomes) => self.schedule.borrow_mut().receive(worker, outcomes),
            JobUpdate::Failed(why) | JobUpdate::WorkerFailed(why) => return self.fail(why),
            _ => return,
        }
        self.keep_busy();

        let is_urgent = self
            .store
            .read()
            .plotted
            .iter()
            .any(|it| self.schedule.borrow().has_urgent_answers(it.sweep.current()));
        if is_urgent {
            return self.flush();
        }
        let pool = Rc::downgrade(self);
        let flush = move || pool.upgrade().iter().for_each(|pool| pool.flush());
        self.redraw.borrow_mut().get_or_insert_with(|| Timeout::new(REDRAW_MS, flush));
    }

    fn flush(&self) {
        self.redraw.take();
        self.store.update(|store| {
            if let Some(plotted) = &mut store.plotted {
                self.schedule.borrow_mut().flush(&mut plotted.sweep);
            }
        });
    }

    /// Ends all workers. *Continue* starts new ones.
    fn fail(&self, why: String) {
        self.workers.take();
        self.schedule.replace(create_schedule());
        self.store.update(|store| {
            store.is_stopped = true;
            store.failure = Some(why);
        });
    }
}

/// Measures an experiment while the component lives, and returns its results so far.
#[hook]
pub fn use_results(experiment: Option<Rc<Experiment>>, coverage: SweepCoverage) -> Option<PlottedResults> {
    let page = use_page();
    let store = use_store(page.store::<ExperimentResultsStore>());
    let pool = use_memo(page.student, |_| TrialWorkerPool::new(Rc::clone(&store)));
    let plotted = experiment.as_ref().map(|experiment| store.read().results_of(experiment, coverage));

    // Another tab may change the student, or empty the store by removing their work.
    let is_empty = store.read().plotted.is_none();
    use_effect_with(
        (experiment, page.student, is_empty),
        clone!([store], move |(experiment, ..)| {
            store.update(|store| {
                store.set_stopped(experiment.is_none());
                if let Some(experiment) = experiment {
                    store.plotted = Some(store.results_of(experiment, coverage));
                }
            });
        }),
    );
    use_effect(move || pool.keep_busy());
    plotted
}
