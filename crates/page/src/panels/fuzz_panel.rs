//! The fuzzing panel, which continues the current run many times with random faults, in a worker, to find
//! violations.

use crate::browser::hooks::clone;
use crate::jobs::fuzz::FuzzRequest;
use crate::jobs::job_manager::{self, BackgroundJobStatus};
use crate::jobs::job_runner::WorkerJob;
use crate::jobs::job_update::{FuzzJobFinding, JobUpdate};
use crate::state::hooks::{use_run_store, use_store, use_view};
use crate::state::run_store::RunStore;
use crate::widgets::fields::{NumberField, bind, on_submit};
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::notices::report_error;
use wavetank_base::i18n::say;
use wavetank_explain::sentences::CaptionText;
use wavetank_fuzz::FuzzFeatureSet;
use wavetank_fuzz::rule_needs::{choose_plan, describe_unmet};
use yew::prelude::*;

/// How many events before a violation get steps. The whole run has too many faults to step through.
const TOLD_EVENTS: u64 = 400;

/// The numeric fields of the form: name, minimum, maximum and default.
const NUMBERS: [(&str, u32, u32, u32); 2] = [("runs", 1, 1_000_000, 1000), ("seconds", 1, 600, 30)];

/// The default duration of the faults in each run, in seconds.
const SECONDS: u64 = NUMBERS[1].3 as u64;

/// The fuzzing form's values, which outlive the panel.
#[derive(Clone, Debug, PartialEq)]
struct FuzzForm {
    /// `None` until the user chooses one.
    plan: Option<FuzzFeatureSet>,
    /// The text of each numeric field, in the order of [`NUMBERS`].
    numbers: [String; NUMBERS.len()],
}

impl Default for FuzzForm {
    fn default() -> FuzzForm {
        FuzzForm { plan: None, numbers: NUMBERS.map(|(.., usual)| usual.to_string()) }
    }
}

impl FuzzForm {
    /// Returns the field with index `at` in [`NUMBERS`].
    fn field(&self, at: usize) -> NumberField<'_> {
        let (name, least, most, _) = NUMBERS[at];
        let label = say!("panel-hunt-number", name);
        NumberField { name, label, bounds: (least, most), text: &self.numbers[at] }
    }
}

fn needed_plan(run_store: &RunStore) -> FuzzFeatureSet {
    choose_plan(run_store.rules(), run_store.options().paper)
}

/// Starts fuzzing from the current state of the run, with a larger plan if a rule that is off needs it.
pub fn start(run_store: &RunStore, plan: FuzzFeatureSet, runs: u64) {
    begin(run_store, plan.max(needed_plan(run_store)), runs, SECONDS);
}

pub fn begin(run_store: &RunStore, plan: FuzzFeatureSet, runs: u64, seconds: u64) {
    job_manager::start(
        run_store,
        WorkerJob::Hunt(FuzzRequest { from: run_store.recording(), plan, runs, seconds }),
    );
}

/// Returns the worker's latest job, if it is a fuzzing job.
pub fn latest_fuzz_job(run_store: &RunStore) -> Option<BackgroundJobStatus> {
    job_manager::job_status(run_store).filter(|task| matches!(*task.job, WorkerJob::Hunt(_)))
}

/// Describes the result of a fuzzing job. `None` while it is running.
pub fn describe_outcome(task: &BackgroundJobStatus) -> Option<String> {
    Some(match task.result.as_deref()? {
        JobUpdate::Hunted(sums, Some(caught)) => {
            let (property, what) = (caught.property.name(), caught.sentence.clone());
            say!("panel-hunt-found", property, run = sums.runs, what).into()
        }
        JobUpdate::Hunted(sums, None) => {
            let verdict = say!("panel-hunt-none", runs = sums.runs, minutes = sums.seconds / 60);
            let untested = sums.untested.off().map(describe_unmet);
            untested.fold(verdict, |first, second| say!("measure-sentences", first, second)).into()
        }
        JobUpdate::Failed(sentence) | JobUpdate::WorkerFailed(sentence) => sentence.clone(),
        _ => return None,
    })
}

/// The form that starts fuzzing, with its progress and result.
#[component]
pub fn FuzzPanel() -> Html {
    let run_store = use_run_store();
    let store = use_store(run_store.panel_store::<FuzzForm>());
    let form = store.read().clone();
    let trouble = use_state_eq(String::new);
    use_effect_with(form.clone(), clone!([trouble], move |_| trouble.set(String::new())));
    let task = use_view(latest_fuzz_job);
    let needed = use_view(needed_plan);
    let plan = form.plan.unwrap_or(*needed);

    let onsubmit = on_submit(clone!([run_store, form, trouble], move || match (
        form.field(0).parse(),
        form.field(1).parse()
    ) {
        (Ok(runs), Ok(seconds)) => begin(&run_store, plan, runs.into(), seconds.into()),
        (Err(sentence), _) | (_, Err(sentence)) => trouble.set(sentence),
    }));
    let onchange = bind(&store, |form, plan| {
        form.plan = Some(if plan == "all" { FuzzFeatureSet::All } else { FuzzFeatureSet::Figure2 })
    });
    let cancel = clone!([run_store], move |_: MouseEvent| job_manager::cancel(&run_store));
    let busy = task.as_ref().as_ref().is_some_and(|task| task.result.is_none());

    html! {
        <section class="search" aria-label={say!("panel-hunt").to_string()}>
            <h3>{ say!("panel-hunt").into_html() }</h3>
            <p class="faint">{ say!("panel-hunt-about").into_html() }</p>
            <form {onsubmit} novalidate=true>
                <label>{ say!("panel-hunt-plan") }
                    <select class="field" name="plan" {onchange}>
                        <option value="" selected={plan == FuzzFeatureSet::Figure2}>{ say!("panel-hunt-plan-figure2").into_html() }</option>
                        <option value="all" selected={plan == FuzzFeatureSet::All}>{ say!("panel-hunt-plan-all").into_html() }</option>
                    </select>
                </label>
                <div class="setup-grid">
                    { for (0..NUMBERS.len()).map(|at| form.field(at).render(bind(&store, move |form, text| form.numbers[at] = text))) }
                </div>
                <div class="group">
                    <button type="submit" class="button primary" data-do="hunt">{ say!("panel-hunt-start").into_html() }</button>
                    if busy { <button type="button" class="button" onclick={cancel}>{ say!("panel-cancel").into_html() }</button> }
                </div>
            </form>
            <p class="trouble" role="alert">{ (*trouble).clone() }</p>
            <div>{ for task.as_ref().as_ref().map(|task| draw_fuzz_status(&run_store, task)) }</div>
        </section>
    }
}

/// Draws the progress or the result of a fuzzing job.
fn draw_fuzz_status(run_store: &RunStore, task: &BackgroundJobStatus) -> Html {
    let Some(outcome) = describe_outcome(task) else {
        let WorkerJob::Hunt(FuzzRequest { runs: all, .. }) = &*task.job else { return html! {} };
        let (runs, minutes) = (task.fuzz_progress.runs, task.fuzz_progress.seconds / 60);
        return html! {
            <p class="search-progress" data-hunted={runs.to_string()}>{ say!("panel-hunt-progress", runs, all = *all, minutes).into_html() }</p>
        };
    };

    let open = |caught: &FuzzJobFinding| {
        clone!([run_store, caught], move |_: MouseEvent| open_finding(&run_store, &caught))
    };
    html! {
        <div class="search-result">
            <p role="status">{ outcome }</p>
            if let Some(JobUpdate::Hunted(_, Some(caught))) = task.result.as_deref() { <button type="button" class="button primary" onclick={open(caught)}>{ say!("panel-hunt-show").into_html() }</button> }
        </div>
    }
}

pub fn open_finding(run_store: &RunStore, caught: &FuzzJobFinding) {
    let title = say!("panel-hunt-title", property = caught.property.name()).to_string();
    let until = caught.until.saturating_sub(TOLD_EVENTS);
    let lead_in =
        (until > caught.from).then(|| CaptionText::of_message(&say!("panel-hunt-lead-in")).until(until));
    let opened = run_store.walkthroughs().open_as_walkthrough(
        caught.recording.clone(),
        title,
        Vec::from_iter(lead_in),
        caught.from,
    );
    report_error(run_store, opened);
}
