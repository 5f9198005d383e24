//! The judge of `wavetank test` as a module of its own. It runs beside a learner's code in the page's sandbox
//! (`static/write/worker.js`), which can reach none of the page's modules.

use js_sys::Function;
use std::cell::{Cell, RefCell};
use std::time::Duration;
use wasm_bindgen::prelude::*;
use wavetank_base::i18n::{self, say};
use wavetank_guest::page_jobs::{SandboxTestJob, SandboxTestProgress};
use wavetank_guest::{GuestLineTransport, GuestTestSuite};

/// The real time that one step may take. The sandbox enforces it.
const STEP_LIMIT: Duration = Duration::from_secs(2);

thread_local! {
    /// The `ask` and `progress` callbacks of the current job. JavaScript's functions can't be part of a
    /// [`GuestLineTransport`].
    static CALLBACKS: RefCell<Option<(Function, Function)>> = const { RefCell::new(None) };
    static LAST_PROGRESS: Cell<Option<SandboxTestProgress>> = const { Cell::new(None) };
    /// The test suite outlives a job, so that a later job can continue the run that the learner is watching.
    static SUITE: GuestTestSuite<'static> = GuestTestSuite::new(&|| Ok(Box::new(LearnerProgram)), STEP_LIMIT, 1).stopping_early();
}

/// The learner's server, reached through the `ask` callback.
struct LearnerProgram;

impl GuestLineTransport for LearnerProgram {
    fn ask(&mut self, line: &str) -> Result<String, String> {
        let answer = CALLBACKS.with_borrow(|callbacks| {
            callbacks.as_ref()?.0.call1(&JsValue::NULL, &line.into()).ok()?.as_string()
        });
        answer.ok_or_else(|| say!("judge-no-answer", seconds = STEP_LIMIT.as_secs()).into())
    }
}

fn report_progress(done: SandboxTestProgress) {
    if LAST_PROGRESS.replace(Some(done)) != Some(done) {
        let json = serde_json::to_string(&done).unwrap_or_default();
        CALLBACKS
            .with_borrow(|callbacks| callbacks.as_ref().map(|it| it.1.call1(&JsValue::NULL, &json.into())));
    }
}

/// Runs a job, with messages from the catalogue `words`. `ask` answers one line of the protocol, and returns
/// no string if the step times out. `progress` receives the progress as JSON.
///
/// # Errors
/// When the job can't be read.
#[wasm_bindgen]
pub fn work(job: &str, words: &str, ask: Function, progress: Function) -> Result<String, JsError> {
    i18n::set_catalogue(words);
    let job: SandboxTestJob = serde_json::from_str(job)?;
    CALLBACKS.set(Some((ask, progress)));
    Ok(serde_json::to_string(&SUITE.with(|suite| job.run(suite, &report_progress)))?)
}

fn main() {}
