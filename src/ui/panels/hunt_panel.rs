//! The fuzzing panel, which continues the current run many times with random faults, in a worker, to find
//! violations.

use crate::explore::Plan;
use crate::i18n::say;
use crate::timeline::Caption;
use crate::ui::browser::hooks::clone;
use crate::ui::pieces::fields::{NumberField, bind, on_submit};
use crate::ui::pieces::notices::report;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::context::{use_store, use_tank, use_view};
use crate::ui::state::tank::Tank;
use crate::ui::work::desk::{self, Task};
use crate::ui::work::hunting::Storms;
use crate::ui::work::jobs::Job;
use crate::ui::work::news::{Caught, News};
use yew::prelude::*;

/// The numeric fields of the form: name, minimum, maximum and default.
const NUMBERS: [(&str, u32, u32, u32); 2] = [("runs", 1, 1_000_000, 1000), ("seconds", 1, 600, 30)];

/// The default duration of the faults in each run, in seconds.
const SECONDS: u64 = NUMBERS[1].3 as u64;

/// The fuzzing form's values, which outlive the panel.
#[derive(Clone, Debug, PartialEq)]
struct Form {
    plan: Plan,
    /// The text of each numeric field, in the order of [`NUMBERS`].
    numbers: [String; NUMBERS.len()],
}

impl Default for Form {
    fn default() -> Form {
        Form { plan: Plan::Figure2, numbers: NUMBERS.map(|(.., usual)| usual.to_string()) }
    }
}

impl Form {
    /// Returns the field with index `at` in [`NUMBERS`].
    fn field(&self, at: usize) -> NumberField<'_> {
        let (name, least, most, _) = NUMBERS[at];
        let label = say!("panel-hunt-number", name);
        NumberField { name, label, bounds: (least, most), text: &self.numbers[at] }
    }
}

/// Starts fuzzing from the current state of the run.
pub fn start(tank: &Tank, plan: Plan, runs: u64) {
    begin(tank, plan, runs, SECONDS);
}

fn begin(tank: &Tank, plan: Plan, runs: u64, seconds: u64) {
    desk::start(tank, Job::Hunt(Storms { from: tank.recording(), plan, runs, seconds }));
}

/// Returns the worker's latest job, if it is a fuzzing job.
pub fn task(tank: &Tank) -> Option<Task> {
    desk::task(tank).filter(|task| matches!(*task.job, Job::Hunt(_)))
}

/// Describes the result of a fuzzing job. `None` while it is running.
pub fn outcome(task: &Task) -> Option<String> {
    Some(match task.result.as_deref()? {
        News::Hunted(sums, Some(caught)) => {
            let (property, what) = (caught.property.name(), caught.sentence.clone());
            say!("panel-hunt-found", property, run = sums.runs, what).into()
        }
        News::Hunted(sums, None) => {
            say!("panel-hunt-none", runs = sums.runs, minutes = sums.seconds / 60).into()
        }
        News::Failed(sentence) => sentence.clone(),
        _ => return None,
    })
}

/// The form that starts fuzzing, with its progress and result.
#[component]
pub fn HuntPanel() -> Html {
    let tank = use_tank();
    let store = use_store(tank.store::<Form>());
    let form = store.read().clone();
    let trouble = use_state_eq(String::new);
    use_effect_with(form.clone(), clone!([trouble], move |_| trouble.set(String::new())));
    let task = use_view(task);

    let onsubmit = on_submit(clone!([tank, form, trouble], move || match (
        form.field(0).parse(),
        form.field(1).parse()
    ) {
        (Ok(runs), Ok(seconds)) => begin(&tank, form.plan, runs.into(), seconds.into()),
        (Err(sentence), _) | (_, Err(sentence)) => trouble.set(sentence),
    }));
    let onchange =
        bind(&store, |form, plan| form.plan = if plan == "all" { Plan::All } else { Plan::Figure2 });
    let cancel = clone!([tank], move |_: MouseEvent| desk::cancel(&tank));
    let busy = task.as_ref().as_ref().is_some_and(|task| task.result.is_none());

    html! {
        <section class="options-panel search" aria-label={say!("panel-hunt").to_string()}>
            <h3>{ say!("panel-hunt").into_html() }</h3>
            <p class="faint">{ say!("panel-hunt-about").into_html() }</p>
            <form {onsubmit} novalidate=true>
                <label>{ say!("panel-hunt-plan") }
                    <select class="field" name="plan" {onchange}>
                        <option value="" selected={form.plan == Plan::Figure2}>{ say!("panel-hunt-plan-figure2").into_html() }</option>
                        <option value="all" selected={form.plan == Plan::All}>{ say!("panel-hunt-plan-all").into_html() }</option>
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
            <div>{ for task.as_ref().as_ref().map(|task| shown(&tank, task)) }</div>
        </section>
    }
}

/// Draws the progress or the result of a fuzzing job.
fn shown(tank: &Tank, task: &Task) -> Html {
    let Some(outcome) = outcome(task) else {
        let Job::Hunt(Storms { runs: all, .. }) = &*task.job else { return html! {} };
        let (runs, minutes) = (task.hunted.runs, task.hunted.seconds / 60);
        return html! {
            <p class="search-progress" data-hunted={runs.to_string()}>{ say!("panel-hunt-progress", runs, all = *all, minutes).into_html() }</p>
        };
    };

    let open = |caught: &Caught| {
        clone!([tank, caught], move |_: MouseEvent| {
            let title = say!("panel-hunt-title", property = caught.property.name()).to_string();
            // The run has too many faults to step through, so give only the violation a caption.
            let last = Caption { until: caught.until, text: caught.sentence.clone() };
            report(&tank, tank.present(caught.recording.clone(), title, vec![last], caught.from));
        })
    };
    html! {
        <div class="search-result">
            <p role="status">{ outcome }</p>
            if let Some(News::Hunted(_, Some(caught))) = task.result.as_deref() { <button type="button" class="button primary" onclick={open(caught)}>{ say!("panel-hunt-show").into_html() }</button> }
        </div>
    }
}
