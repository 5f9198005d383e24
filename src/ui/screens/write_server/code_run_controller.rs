//! Runs the editor's code in a sandbox: tests it, demonstrates the consequence of a mistake, or runs it as a
//! live cluster.

use super::store::{LearnerCodeTestOutcome, SandboxJobKind, WriteServerStore};
use crate::i18n::{LocalizedText, say};
use crate::raft::ServerSet;
use crate::sim::Setup;
use crate::timeline::RunDocument;
use crate::ui::browser::files;
use crate::ui::jobs::sandbox::{CodeSandbox, SandboxError};
use crate::ui::jobs::{editor_bindings, guest_lookahead};
use crate::ui::runs::examples::{self, Opening};
use crate::ui::runs::new_run;
use crate::ui::state::learner_code::LearnerCodeStore;
use crate::ui::state::page_handle::PageHandle;
use crate::ui::state::run_store::{NoticeKind, RunAuthor};
use crate::ui::state::store::StoreRef;
use crate::ui::widgets::button::button;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::closure::Closure;
use wasm_bindgen_futures::spawn_local;
use wavetank_guest::live_run::LearnerCodeRunRequest;
use wavetank_guest::page_jobs::{PageFailureReport, SandboxTestJob, SandboxTestResult};
use wavetank_guest::{CourseStage, ProgrammingLanguage};

/// The size of the live cluster that runs the learner's code.
pub const SERVERS: u8 = 5;
const WHOLE_RUN_FILE: &str = "failure.txt";

/// The stores and sandboxes of the screen, while it is open.
#[derive(Clone)]
pub struct ServerEditorController {
    pub page: PageHandle,
    pub store: StoreRef<WriteServerStore>,
    pub code: StoreRef<LearnerCodeStore>,
    /// A sandbox that has run nothing yet, so that a test begins at once.
    spare: Rc<Cell<Option<(ProgrammingLanguage, CodeSandbox)>>>,
    busy: Rc<Cell<Option<CodeSandbox>>>,
}

impl ServerEditorController {
    pub fn new(page: PageHandle) -> ServerEditorController {
        ServerEditorController {
            store: page.store(),
            code: page.store(),
            page,
            spare: Rc::default(),
            busy: Rc::default(),
        }
    }

    pub fn language(&self) -> ProgrammingLanguage {
        self.store.read().language()
    }

    pub fn shown_code(&self) -> String {
        let linked = self.store.read().linked.clone().map(|(_, code)| code);
        let code = linked.or_else(|| self.code.read().written(self.language()));
        code.unwrap_or_else(|| editor_bindings::starter(self.language().name))
    }

    pub fn button(
        &self,
        name: &'static str,
        label: LocalizedText,
        act: impl Fn(&Self) + 'static,
    ) -> yew::Html {
        let screen = self.clone();
        button(name, label, "", move || act(&screen))
    }

    fn take_spare(&self) -> CodeSandbox {
        let spare = self.spare.take().filter(|(language, _)| *language == self.language());
        spare.map_or_else(|| CodeSandbox::new(self.language()), |(_, sandbox)| sandbox)
    }

    /// Unless a job is running, closes the last job's sandbox and starts a spare one.
    pub fn prepare_spare_sandbox(&self) {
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
        editor_bindings::watch_python(Closure::<dyn Fn(Option<f64>)>::new(show).into_js_value());
    }

    pub fn cancel(&self) {
        self.store.update(|store| store.progress = None);
    }

    pub fn close(&self) {
        self.cancel();
        self.busy.take();
        self.spare.take();
    }

    fn show(&self, outcome: LearnerCodeTestOutcome, code: String) {
        self.store.update(|store| store.show_verdict(outcome, code));
    }

    /// Starts a job in place of the running one. `finish` also gets the code that ran. It is not called if the
    /// job fails to run or is cancelled.
    fn start(
        &self,
        activity: SandboxJobKind,
        job: &SandboxTestJob,
        finish: impl FnOnce(&Self, SandboxTestResult, String, CodeSandbox) + 'static,
    ) {
        let sandbox = self.take_spare();
        let store = Rc::clone(&self.store);
        store.update(|store| store.progress = Some((activity, (store.stage, 0))));
        let code = self.shown_code();
        let reply = sandbox.start_job(&code, job, move |done| {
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
                    finish(&screen, reply, code, sandbox);
                }
                Err(SandboxError::Code(why, line)) => {
                    screen.show(LearnerCodeTestOutcome::Stopped(why, line), code)
                }
                Err(SandboxError::Page(why)) => screen.show(LearnerCodeTestOutcome::Stopped(why, None), code),
                Err(SandboxError::Closed) => {}
            }
        });
    }

    pub fn test(&self) {
        let job = SandboxTestJob::Test(self.store.read().stages_to_test());
        self.start(SandboxJobKind::Test, &job, |screen, reply, tested, _| {
            screen.store.update(|store| screen.code.update(|code| store.finish_test(reply, tested, code)));
        });
    }

    /// Opens the recording of a test run in Explore, at its first step.
    pub fn show_run(&self, run: &str) {
        let open = |document| {
            let run_store = self.page.enter_explore();
            run_store
                .open_as(RunAuthor::Page, || run_store.open_document(&document))
                .map_err(|why| why.to_string())
        };
        if let Err(why) = RunDocument::from_text(run).map_err(|why| why.to_string()).and_then(open) {
            self.page.run_store().notify(NoticeKind::Error, why);
        }
    }

    /// Downloads the verdict and all steps of its run as text.
    pub fn save_whole_run(&self, report: &PageFailureReport) {
        let text = format!("{}\n\n{}", report.verdict.sentence, report.whole_run);
        if files::download_as(&text.into(), "text/plain", WHOLE_RUN_FILE).is_err() {
            self.page.run_store().notify(NoticeKind::Error, say!("run-not-saved"));
        }
    }

    /// Shows a run in which this mistake does harm: with the learner's server if random faults produce one,
    /// or else with ours.
    pub fn show_cost(&self, report: &PageFailureReport) {
        let example = report.example;
        let job = SandboxTestJob::Cost(report.stage, report.verdict.check.clone());
        self.start(SandboxJobKind::Cost, &job, move |screen, reply, _, _| {
            let own = if let SandboxTestResult::Failed(disaster) = reply { disaster.run } else { None };
            let note = if let Some(run) = own {
                screen.show_run(&run);
                say!("write-cost-own")
            } else if let Some(rule) = example {
                let page = screen.page.clone();
                return spawn_local(async move {
                    examples::load(&page, rule.name(), Opening::Start).await;
                    page.run_store().notify(NoticeKind::Note, say!("write-cost-ours"));
                });
            } else {
                say!("write-cost-none")
            };
            screen.page.run_store().notify(NoticeKind::Note, note);
        });
    }

    /// Opens a cluster in Explore whose first servers are the learner's.
    pub fn open_live_cluster(&self, guests: u8) {
        let watch = LearnerCodeRunRequest {
            setup: Setup::new(SERVERS, new_run::fresh_seed().0),
            seats: ServerSet::first(guests),
            saves: self.store.read().stage >= CourseStage::Survive,
            actions: Vec::new(),
            until_us: 0,
        };

        let job = SandboxTestJob::Watch(Box::new(watch.clone()));
        self.start(SandboxJobKind::Watch, &job, |screen, reply, code, sandbox| match reply {
            SandboxTestResult::Watched(watched) => match watched.error.clone() {
                Some(why) => screen.show(LearnerCodeTestOutcome::Stopped(why, watched.line), code),
                None => guest_lookahead::begin(&screen.page.enter_explore(), &watched, sandbox, code, watch),
            },
            SandboxTestResult::Failed(report) => {
                screen.show(LearnerCodeTestOutcome::Failed(report.into()), code)
            }
            SandboxTestResult::Passed(_) => {}
        });
    }
}
