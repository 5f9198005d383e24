//! Runs the editor's code in a sandbox: tests it, demonstrates the consequence of a mistake, or runs it as a
//! live cluster. Each ends with a run beside the editor.
//!
//! Each test gets a new sandbox. The sandboxes close with the screen, except for a live run's, which lasts until
//! another run is opened.

use super::shown_run::{LiveScene, RunKind, ShownRun};
use super::store::{LearnerCodeTestOutcome, SandboxJobKind, WriteServerStore};
use crate::browser::files;
use crate::browser::host::spawn_local;
#[cfg(not(test))]
use crate::jobs::sandbox::CodeSandbox;
use crate::jobs::sandbox::SandboxError;
#[cfg(test)]
use crate::jobs::simulated_sandbox::CodeSandbox;
use crate::jobs::{editor_bindings, guest_lookahead};
use crate::runs::examples::{self, Opening};
use crate::runs::new_run;
use crate::state::learner_code::LearnerCodeStore;
use crate::state::page_handle::PageHandle;
use crate::state::run_store::{NoticeKind, RunAuthor, RunStore};
use crate::state::store::StoreRef;
use crate::widgets::button::button;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::closure::Closure;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_guest::live_run::LearnerCodeRunRequest;
use wavetank_guest::page_jobs::{PageFailureReport, SandboxTestJob, SandboxTestResult};
use wavetank_guest::{CourseStage, ProgrammingLanguage};
use wavetank_raft::ServerSet;
use wavetank_sim::Setup;
use wavetank_timeline::RunDocument;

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

    pub fn run_store(&self) -> RunStore {
        self.page.editor_run_store()
    }

    /// The run beside the editor.
    pub fn shown_run(&self) -> Option<Rc<ShownRun>> {
        self.store.read().run.clone().filter(|run| run.is_open_in(&self.run_store()))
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
        self.run_store().pause();
        store.update(|store| {
            store.progress = Some((activity, (store.stage, 0)));
            store.is_result_tab_open = true;
        });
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
        let stages = self.store.read().stages_to_test();
        self.test_stages(stages);
    }

    /// Tests the code. A failure opens at its deciding step, and a pass plays the last stage's scene.
    pub fn test_stages(&self, stages: Vec<CourseStage>) {
        let job = SandboxTestJob::Test(stages.clone());
        self.start(SandboxJobKind::Test, &job, move |screen, reply, tested, sandbox| {
            screen.store.update(|store| {
                screen.code.update(|code| store.finish_test(&stages, reply, tested.clone(), code))
            });
            let outcome = screen.store.read().outcome.clone();
            match outcome {
                LearnerCodeTestOutcome::Failed(report) => {
                    screen.open_recording(RunKind::Failure(report), tested)
                }
                LearnerCodeTestOutcome::Passed(stage, _) => screen.play_after_pass(stage, tested, sandbox),
                _ => {}
            }
        });
    }

    fn show_opened_run(&self, kind: RunKind, code: String) {
        let run = ShownRun::opened_in(&self.run_store(), kind, code);
        self.run_store().notices().dismiss_shown();
        self.store.update(|store| store.run = Some(run));
    }

    /// Opens the run of a report at its deciding step, if it has a run.
    pub fn open_recording(&self, kind: RunKind, code: String) {
        let (RunKind::Failure(report) | RunKind::Cost(report)) = &kind else { return };
        let Some(text) = &report.run else { return };
        let run_store = self.run_store();
        let document = RunDocument::from_text(text).map_err(|why| why.to_string());
        match document.and_then(|it| run_store.open_document(&it).map_err(|why| why.to_string())) {
            Ok(()) => {
                run_store.walkthroughs().pass_violations_in_walkthrough();
                run_store.walkthroughs().show_moment(report.opens_at.unwrap_or(u64::MAX));
                self.show_opened_run(kind, code);
            }
            Err(why) => run_store.notify(NoticeKind::Error, why),
        }
    }

    /// Leaves the run of a mistake's cost for that of the verdict.
    pub fn return_to_failure(&self) {
        let store = self.store.read();
        let (LearnerCodeTestOutcome::Failed(report), Some(code)) = (&store.outcome, &store.judged_code)
        else {
            return;
        };
        let (kind, code) = (RunKind::Failure(Rc::clone(report)), code.clone());
        drop(store);
        self.open_recording(kind, code);
    }

    /// Copies the run to Explore, as a recording.
    pub fn explore_run(&self) {
        self.page.continue_in_explore(RunAuthor::Page);
    }

    /// Plays the run again, with the code that the editor has now.
    pub fn start_over(&self) {
        let Some(run) = self.shown_run() else { return };
        match run.kind {
            RunKind::Live(scene) => self.watch(scene),
            _ if run.code != self.shown_code() => self.test(),
            _ => self.run_store().walkthroughs().show_step(0),
        }
    }

    /// Downloads the verdict and all steps of its run as text.
    pub fn save_whole_run(&self, report: &PageFailureReport) {
        let text = format!("{}\n\n{}", report.verdict.sentence, report.whole_run);
        if files::download_text(&text, "text/plain", WHOLE_RUN_FILE).is_err() {
            self.page.run_store().notify(NoticeKind::Error, say!("run-not-saved"));
        }
    }

    /// Shows a run in which this mistake does harm: with the learner's server if random faults produce one,
    /// or else with ours.
    pub fn show_cost(&self, report: &PageFailureReport) {
        let example = report.example;
        let job = SandboxTestJob::Cost(report.stage, report.verdict.check.clone());
        self.start(SandboxJobKind::Cost, &job, move |screen, reply, code, _| match (reply, example) {
            (SandboxTestResult::Failed(disaster), _) => {
                screen.open_recording(RunKind::Cost(disaster.into()), code)
            }
            (_, Some(rule)) => {
                let page = screen.page.clone();
                spawn_local(async move {
                    examples::load(&page, rule.name(), Opening::Start).await;
                    page.run_store().notify(NoticeKind::Note, say!("write-cost-ours"));
                });
            }
            _ => screen.run_store().notify(NoticeKind::Note, say!("write-cost-none")),
        });
    }

    /// Returns the job that begins a live run, and the stage whose inputs the servers get in it.
    fn plan_live_run(&self, scene: LiveScene) -> (SandboxTestJob, CourseStage) {
        match scene {
            LiveScene::Stage(stage, seed) => (SandboxTestJob::Scene(stage, seed), stage),
            LiveScene::Cluster(guests) => {
                let stage = self.store.read().stage.max(CourseStage::Commit);
                let request = LearnerCodeRunRequest {
                    setup: Setup::new(SERVERS, new_run::fresh_seed().0),
                    seats: ServerSet::first(guests),
                    start: String::new(),
                    stage,
                    actions: Vec::new(),
                    until_us: 0,
                };
                (SandboxTestJob::Watch(request.into()), stage)
            }
        }
    }

    /// Opens a live run from the reply to its first job, or returns why the code could not start.
    fn open_live_run(
        &self,
        (scene, stage): (LiveScene, CourseStage),
        reply: SandboxTestResult,
        code: &str,
        sandbox: CodeSandbox,
    ) -> Result<(), LearnerCodeTestOutcome> {
        let stopped = |why: String, line| LearnerCodeTestOutcome::Stopped(why.into(), line);
        let first = match reply {
            SandboxTestResult::Watched(first) => first,
            SandboxTestResult::Failed(report) => return Err(LearnerCodeTestOutcome::Failed(report.into())),
            _ => return Ok(()),
        };
        // A later error is shown when the run gets there.
        let has_started = first.events > u64::from(first.recording.setup.servers);
        if let Some(why) = first.error.clone().filter(|_| !has_started) {
            return Err(stopped(why, first.line));
        }
        guest_lookahead::begin(&self.run_store(), &first, sandbox, code.into(), stage)
            .map_err(|why| stopped(why, None))?;
        self.show_opened_run(RunKind::Live(scene), code.into());
        Ok(())
    }

    /// Plays a stage's scene below its verdict, which does not wait for it.
    fn play_after_pass(&self, stage: CourseStage, code: String, sandbox: CodeSandbox) {
        let scene = LiveScene::Stage(stage, new_run::fresh_seed().0);
        let reply = sandbox.start_job(&code, &self.plan_live_run(scene).0, |_| ());
        let screen = self.clone();
        spawn_local(async move {
            let Ok(reply) = reply.await else { return };
            let is_awaited = {
                let store = screen.store.read();
                let has_passed =
                    matches!(store.outcome, LearnerCodeTestOutcome::Passed(it, _) if it == stage);
                has_passed && store.run.is_none() && !store.is_outdated(&code)
            };
            if is_awaited {
                // The verdict stands without its scene.
                let _ = screen.open_live_run((scene, stage), reply, &code, sandbox);
            }
        });
    }

    /// Runs the editor's code in a scene. A pass of this code stays above it.
    pub fn watch(&self, scene: LiveScene) {
        let (job, stage) = self.plan_live_run(scene);
        self.start(SandboxJobKind::Watch, &job, move |screen, reply, code, sandbox| {
            screen.store.update(|store| {
                if store.is_outdated(&code) || !matches!(store.outcome, LearnerCodeTestOutcome::Passed(..)) {
                    store.show_outcome(LearnerCodeTestOutcome::Untested);
                }
            });
            if let Err(outcome) = screen.open_live_run((scene, stage), reply, &code, sandbox) {
                screen.show(outcome, code);
            }
        });
    }
}
