//! Runs the editor's code in a sandbox: tests it, demonstrates the consequence of a mistake, or runs it as a
//! live cluster.

use super::store::{Activity, TestOutcome, WriteStore};
use crate::i18n::{Said, say};
use crate::raft::ServerSet;
use crate::sim::Setup;
use crate::timeline::Document;
use crate::ui::panels::examples;
use crate::ui::pieces::button::button;
use crate::ui::runs::begin;
use crate::ui::state::code::CodeStore;
use crate::ui::state::page::Page;
use crate::ui::state::store::StoreRef;
use crate::ui::state::tank::{RunAuthor, Tone};
use crate::ui::work::sandbox::{Sandbox, Stop};
use crate::ui::work::{live, scripts};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::closure::Closure;
use wasm_bindgen_futures::spawn_local;
use wavetank_guest::jobs::{Job, Reply, Report};
use wavetank_guest::watch::Watch;
use wavetank_guest::{Language, Stage};

/// The size of the live cluster that runs the learner's code.
pub const SERVERS: u8 = 5;

/// The stores and sandboxes of the screen, while it is open.
#[derive(Clone)]
pub struct WriteScreen {
    pub page: Page,
    pub store: StoreRef<WriteStore>,
    pub code: StoreRef<CodeStore>,
    /// A sandbox that has run nothing yet, so that a test begins at once.
    spare: Rc<Cell<Option<(Language, Sandbox)>>>,
    busy: Rc<Cell<Option<Sandbox>>>,
}

impl WriteScreen {
    pub fn new(page: Page) -> WriteScreen {
        WriteScreen {
            store: page.store(),
            code: page.store(),
            page,
            spare: Rc::default(),
            busy: Rc::default(),
        }
    }

    pub fn language(&self) -> Language {
        self.store.read().language()
    }

    pub fn shown_code(&self) -> String {
        let linked = self.store.read().linked.clone().map(|(_, code)| code);
        let code = linked.or_else(|| self.code.read().written(self.language()));
        code.unwrap_or_else(|| scripts::starter(self.language().name))
    }

    pub fn button(&self, name: &'static str, label: Said, act: impl Fn(&Self) + 'static) -> yew::Html {
        let screen = self.clone();
        button(name, label, "", move || act(&screen))
    }

    fn take_spare(&self) -> Sandbox {
        let spare = self.spare.take().filter(|(language, _)| *language == self.language());
        spare.map_or_else(|| Sandbox::new(self.language()), |(_, sandbox)| sandbox)
    }

    /// Unless a job is running, closes the last job's sandbox and starts a spare one.
    pub fn prepare(&self) {
        if self.store.read().progress.is_none() {
            self.busy.take();
            self.spare.set(Some((self.language(), self.take_spare())));
        }
    }

    /// Subscribes to the progress of loading Python. The editor's scripts must be loaded first.
    pub fn watch_loading(&self) {
        let store = Rc::clone(&self.store);
        let show = move |percent: Option<f64>| {
            store.update(|store| store.python_loaded = percent.map(|it| it as u64))
        };
        scripts::watch_python(Closure::<dyn Fn(Option<f64>)>::new(show).into_js_value());
    }

    pub fn cancel(&self) {
        self.store.update(|store| store.progress = None);
    }

    pub fn close(&self) {
        self.cancel();
        self.busy.take();
        self.spare.take();
    }

    fn show(&self, outcome: TestOutcome) {
        self.store.update(|store| store.show(outcome));
    }

    /// Starts a job in place of the running one. `finish` is not called if it fails to run or is cancelled.
    fn start(&self, activity: Activity, job: &Job, finish: impl FnOnce(&Self, Reply, Sandbox) + 'static) {
        let sandbox = self.take_spare();
        let store = Rc::clone(&self.store);
        store.update(|store| store.progress = Some((activity, (store.stage, 0))));
        let reply = sandbox.begin(&self.shown_code(), job, move |done| {
            store.update(|store| store.progress = store.progress.and(Some((activity, done))));
        });
        self.busy.set(Some(sandbox));

        let screen = self.clone();
        spawn_local(async move {
            match reply.await {
                _ if screen.store.read().progress.is_none() => {}
                Ok(reply) => {
                    let Some(sandbox) = screen.busy.take() else { return };
                    screen.cancel();
                    finish(&screen, reply, sandbox);
                }
                Err(Stop::Code(why, line)) => screen.show(TestOutcome::Stopped(why, line)),
                Err(Stop::Page(why)) => screen.show(TestOutcome::Stopped(why, None)),
                Err(Stop::Closed) => {}
            }
        });
    }

    pub fn test(&self) {
        let job = Job::Test(self.store.read().stages_to_test());
        self.start(Activity::Test, &job, |screen, reply, _| {
            screen.store.update(|store| screen.code.update(|code| store.finish_test(reply, code)));
        });
    }

    /// Opens the recording of a test run in Explore, at its first step.
    pub fn show_run(&self, run: &str) {
        let open = |document| {
            let tank = self.page.enter_explore();
            tank.open_as(RunAuthor::Page, || tank.open_document(&document)).map_err(|why| why.to_string())
        };
        if let Err(why) = Document::from_text(run).map_err(|why| why.to_string()).and_then(open) {
            self.page.tank().notify(Tone::Trouble, why);
        }
    }

    /// Shows a run in which this mistake does harm: with the learner's server if random faults produce one,
    /// or else with ours.
    pub fn show_cost(&self, report: &Report) {
        let example = report.example;
        let job = Job::Cost(report.stage, report.verdict.check.clone());
        self.start(Activity::Cost, &job, move |screen, reply, _| {
            let own = if let Reply::Failed(disaster) = reply { disaster.run } else { None };
            let note = if let Some(run) = own {
                screen.show_run(&run);
                say!("write-cost-own")
            } else if let Some(rule) = example {
                examples::show(&screen.page.enter_explore(), rule.name(), 0);
                say!("write-cost-ours")
            } else {
                say!("write-cost-none")
            };
            screen.page.tank().notify(Tone::Note, note);
        });
    }

    /// Opens a cluster in Explore whose first servers are the learner's.
    pub fn watch(&self, guests: u8) {
        let watch = Watch {
            setup: Setup::new(SERVERS, begin::fresh_seed().0),
            seats: ServerSet::first(guests),
            saves: self.store.read().stage >= Stage::Survive,
            actions: Vec::new(),
            until_us: 0,
        };

        let code = self.shown_code();
        let job = Job::Watch(Box::new(watch.clone()));
        self.start(Activity::Watch, &job, |screen, reply, sandbox| match reply {
            Reply::Watched(watched) => match watched.error.clone() {
                Some(why) => screen.show(TestOutcome::Stopped(why, watched.line)),
                None => live::begin(&screen.page.enter_explore(), &watched, sandbox, code, watch),
            },
            Reply::Failed(report) => screen.show(TestOutcome::Failed(report.into())),
            Reply::Passed(_) => {}
        });
    }
}
