//! The search panel. The user types or picks a goal, and a worker searches the state space for a run that
//! reaches it.

use crate::browser::hooks::clone;
use crate::jobs::job_manager;
use crate::jobs::job_manager::BackgroundJobStatus;
use crate::jobs::job_runner::{StateSearchRequest, WorkerJob};
use crate::jobs::job_update::{JobUpdate, SearchJobResult};
use crate::panels::fuzz_panel::FuzzPanel;
use crate::state::hooks::{use_run_store, use_store, use_view};
use crate::state::run_store::RunStore;
use crate::widgets::fields::{NumberField, bind, on_submit};
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::manual_links::draw_see_manual;
use crate::widgets::notices::report_error;
use wavetank_base::i18n::{self, say};
use wavetank_check::goal::{Goal, GoalParseError};
use wavetank_raft::Rule;
use yew::prelude::*;

/// The predefined goals: each one's name in the catalogue, and its text in the goal language.
const GOALS: [(&str, &str); 10] = [
    ("two-leaders", "leaders >= 2"),
    ("one-term", "violated(ElectionSafety)"),
    ("lost", "any i in 1..3: committed(i) and not any s: termAt(s, i) = committedTerm(i)"),
    ("shorter", "canWin(S2) and last(S2) < last(S1)"),
    ("older", "any i in 1..3: committedTerm(i) < committedIn(i)"),
    (
        "replaced",
        "any i in 1..3, t in 1..4: committed(i in term t) and once((any s: role(s) = leader and term(s) > t) and not committed(i))",
    ),
    (
        "figure8",
        "any i in 1..3, t in 1..4: once(count(s: termAt(s, i) = t) >= majority) and lost(i of term t)",
    ),
    (
        "split",
        "all t in 1..2: leaderOf(t) = none and once(all s: term(s) = t and vote(s) != none and count(v: term(v) = t and vote(v) = vote(s)) < majority)",
    ),
    ("stuck", "count(s: canWin(s)) = 0"),
    ("any", "violated"),
];

/// The numeric fields of the form: name, minimum, maximum and default.
const NUMBERS: [(&str, u32, u32, u32); 7] = [
    ("servers", 1, 5, 3),
    ("terms", 0, 9, 4),
    ("entries", 0, 9, 3),
    ("restarts", 0, 9, 2),
    ("held", 0, 8, HELD_BY_RPC),
    ("steps", 1, 60, 40),
    ("memory", 16, 2000, 500),
];

// Indexes into `NUMBERS`.
const SERVERS: usize = 0;
const TERMS: usize = 1;
const ENTRIES: usize = 2;
const RESTARTS: usize = 3;
const HELD: usize = 4;
const STEPS: usize = 5;
const MEMORY: usize = 6;

/// The default limit of messages in flight if a step is a whole RPC, where only delayed messages count.
const HELD_BY_RPC: u32 = 1;
/// The default limit of messages in flight if a step is one message, where all messages count.
const HELD_BY_MESSAGE: u32 = 4;

/// A search's rate is shown only after this many milliseconds. Before that, it is too inexact.
const RATE_MS_MIN: f64 = 1000.0;

/// The search form's values, which outlive the panel.
#[derive(Clone, Debug, PartialEq)]
pub struct StateSearchForm {
    pub goal: String,
    pub from_current_state: bool,
    /// Whether a search step is a single message rather than a whole RPC.
    pub step_per_message: bool,
    /// The text of each numeric field, in the order of [`NUMBERS`].
    pub numbers: [String; NUMBERS.len()],
}

impl Default for StateSearchForm {
    fn default() -> StateSearchForm {
        let numbers = NUMBERS.map(|(.., default)| default.to_string());
        StateSearchForm {
            goal: GOALS[0].1.into(),
            from_current_state: false,
            step_per_message: false,
            numbers,
        }
    }
}

impl StateSearchForm {
    /// Returns the field with index `at` in [`NUMBERS`].
    fn field(&self, at: usize) -> NumberField<'_> {
        let (name, min, max, _) = NUMBERS[at];
        let label = say!("panel-search-number", name);
        NumberField { name, label, bounds: (min, max), text: &self.numbers[at] }
    }

    /// Starts the search, or returns a message if the form is invalid.
    pub fn start(&self, run_store: &RunStore) -> Result<(), String> {
        let goal: Goal = self.goal.parse().map_err(|error: GoalParseError| error.to_string())?;
        let servers = if self.from_current_state {
            run_store.server_count()
        } else {
            self.field(SERVERS).parse()? as u8
        };
        goal.fits(servers)?;
        goal.fits_search()?;

        let wanted = StateSearchRequest {
            goal: self.goal.clone(),
            from: self.from_current_state.then(|| run_store.recording()),
            servers,
            rules_off: run_store.rules(),
            messages: self.step_per_message,
            terms: self.field(TERMS).parse()?.into(),
            entries: self.field(ENTRIES).parse()?.into(),
            restarts: self.field(RESTARTS).parse()? as u8,
            held: self.field(HELD).parse()? as u8,
            steps: self.field(STEPS).parse()?,
            memory_mb: self.field(MEMORY).parse()?,
            state: None,
        };
        job_manager::start(run_store, WorkerJob::Search(wanted));
        Ok(())
    }
}

/// Returns the translated titles of the predefined goals.
pub fn goal_titles() -> impl Iterator<Item = String> {
    GOALS.iter().map(|(name, _)| say!("panel-search-goal", name = *name).to_string())
}

/// Searches for the predefined goal with index `at`, using the form's current limits.
pub fn search_preset_goal(run_store: &RunStore, at: usize) {
    let Some((_, goal)) = GOALS.get(at) else { return };
    let store = run_store.panel_store::<StateSearchForm>();
    store.update(|form| form.goal = (*goal).to_owned());

    let form = store.read().clone();
    report_error(run_store, form.start(run_store));
}

/// The search form with its progress and result, followed by the fuzzing panel.
#[component]
pub fn SearchPanel() -> Html {
    let run_store = use_run_store();
    let store = use_store(run_store.panel_store::<StateSearchForm>());
    let form = store.read().clone();

    let trouble = use_state_eq(String::new);
    use_effect_with(form.clone(), clone!([trouble], move |_| trouble.set(String::new())));

    let task = use_view(job_manager::job_status);
    let off = use_view(|run_store| run_store.rules().off().map(Rule::name).collect::<Vec<_>>());
    let rules = use_view(RunStore::rules);

    // Hide a result that was found under other rules.
    let search = task.as_ref().as_ref().filter(|task| match &*task.job {
        WorkerJob::Search(wanted) => task.result.is_none() || wanted.rules_off == *rules,
        _ => false,
    });
    let busy = search.is_some_and(|task| task.result.is_none());

    let field = |set: fn(&mut StateSearchForm, String)| bind::<_, InputEvent>(&store, set);
    let pick = bind(&store, |form, at| {
        if let Some((_, goal)) = at.parse().ok().and_then(|at: usize| GOALS.get(at)) {
            form.goal = (*goal).to_owned();
        }
    });
    let onsubmit = on_submit(clone!([run_store, form, trouble], move || trouble
        .set(form.start(&run_store).err().unwrap_or_default())));
    let cancel = clone!([run_store], move |_: MouseEvent| job_manager::cancel(&run_store));
    let set_granularity = bind(&store, |form, granularity| {
        form.step_per_message = granularity == "message";
        form.numbers[HELD] = if form.step_per_message { HELD_BY_MESSAGE } else { HELD_BY_RPC }.to_string();
    });

    let picked = GOALS.iter().position(|(_, goal)| *goal == form.goal);
    let error = form.goal.parse::<Goal>().err();
    // The current state already fixes the number of servers.
    let first_number = if form.from_current_state { TERMS } else { SERVERS };

    html! {
        <>
        <div class="search">
            <form {onsubmit} novalidate=true>
                <label>{ say!("panel-search-question") }
                    <select class="field" name="pick" onchange={pick}>
                        <option value="" selected={picked.is_none()}>{ say!("panel-search-typed").into_html() }</option>
                        { for GOALS.iter().enumerate().map(|(at, (name, _))| html! { <option key={at} value={at.to_string()} selected={picked == Some(at)}>{ say!("panel-search-goal", name = *name).into_html() }</option> }) }
                    </select>
                </label>
                <label>{ say!("panel-search-field") }
                    <input class="field mono" type="text" name="goal" value={form.goal.clone()} oninput={field(|form, text| form.goal = text)}
                        autocomplete="off" autocapitalize="off" spellcheck="false" aria-invalid={error.is_some().to_string()} aria-describedby="goal-error" />
                </label>
                <div id="goal-error" role="status">{ for error.map(|error| draw_goal_error(&form.goal, &error)) }</div>
                <div class="group" role="radiogroup" aria-label={say!("panel-search-from").to_string()}>
                    <label class="check"><input type="radio" name="from" value="empty" checked={!form.from_current_state} oninput={field(|form, _| form.from_current_state = false)} />{ say!("panel-search-fresh", servers = form.numbers[SERVERS].trim()) }</label>
                    <label class="check"><input type="radio" name="from" value="here" checked={form.from_current_state} oninput={field(|form, _| form.from_current_state = true)} />{ say!("panel-search-here") }</label>
                </div>
                <details>
                    <summary>{ say!("panel-search-limits").into_html() }</summary>
                    <label>{ say!("panel-search-grain") }
                        <select class="field" name="grain" onchange={set_granularity}>
                            <option value="" selected={!form.step_per_message}>{ say!("panel-search-grain-call").into_html() }</option>
                            <option value="message" selected={form.step_per_message}>{ say!("panel-search-grain-message").into_html() }</option>
                        </select>
                    </label>
                    <div class="setup-grid">
                        { for (first_number..NUMBERS.len()).map(|at| form.field(at).render(bind(&store, move |form, text| form.numbers[at] = text))) }
                    </div>
                </details>
                <p class="faint">{ (if off.is_empty() { say!("panel-search-rules-on") } else { say!("panel-search-rules-off", rules = i18n::all(off.iter().copied())) }).into_html() }</p>
                <div class="group">
                    <button type="submit" class="button primary" data-do="search">{ say!("panel-search").into_html() }</button>
                    if busy { <button type="button" class="button" onclick={cancel}>{ say!("panel-cancel").into_html() }</button> }
                </div>
            </form>
            <p class="trouble" role="alert">{ (*trouble).clone() }</p>
            <div>{ for search.map(|task| draw_search_status(&run_store, task)) }</div>
        </div>
        <FuzzPanel />
        </>
    }
}

/// Draws a parse error, and the goal with the offending character marked.
fn draw_goal_error(goal: &str, error: &GoalParseError) -> Html {
    let mut chars = goal.chars();
    let before: String = chars.by_ref().take(error.column.saturating_sub(1)).collect();
    let marked = chars.next().unwrap_or(' ').to_string();
    let after: String = chars.collect();

    html! {
        <>
            <p class="trouble">{ error.to_string() }</p>
            <p class="goal-place" aria-hidden="true">{ before }<mark>{ marked }</mark>{ after }</p>
            { draw_see_manual("goals") }
        </>
    }
}

/// Draws the progress or the result of a search.
pub(super) fn draw_search_status(run_store: &RunStore, task: &BackgroundJobStatus) -> Html {
    let WorkerJob::Search(wanted) = &*task.job else { return html! {} };
    let states = task.search_progress.states;
    let depth = task.search_progress.depth;
    let seconds = task.elapsed_ms / 1000.0;
    let rate = if task.elapsed_ms > RATE_MS_MIN { (states as f64 / seconds) as u64 } else { 0 };

    match task.result.as_deref() {
        None => html! {
            <p class="search-progress" data-progress={states.to_string()}>{ say!("panel-search-progress", states, depth, rate).into_html() }</p>
        },
        Some(JobUpdate::Found(found)) => draw_found_run(run_store, wanted, found, rate),
        Some(JobUpdate::NotFound(sentence)) => {
            html! { <p role="status" class="search-result">{ sentence }</p> }
        }
        Some(JobUpdate::Failed(sentence) | JobUpdate::WorkerFailed(sentence)) => {
            html! { <p role="alert" class="trouble">{ sentence }</p> }
        }
        Some(_) => html! {},
    }
}

fn draw_found_run(
    run_store: &RunStore,
    wanted: &StateSearchRequest,
    found: &SearchJobResult,
    rate: u64,
) -> Html {
    let steps = found.marks.len();
    let goal = wanted.state.as_ref().unwrap_or(&wanted.goal).clone();
    let title = say!("panel-search-title", shortest = found.states.is_some(), goal).to_string();
    let onclick = clone!([run_store, found], move |_: MouseEvent| open_found_run(&run_store, &found, &title));

    html! {
        <div class="search-result">
            <p role="status">{ (match found.states {
                Some(states) => say!("panel-search-shortest", steps, states, rate),
                None => say!("panel-search-found", steps),
            }).into_html() }</p>
            if !found.choices.is_empty() { <p data-part="choices">{ found.choices.join(" ") }</p> }
            <ol aria-label={say!("panel-search-path").to_string()}>{ for found.marks.iter().enumerate().map(|(n, mark)| html! { <li key={n}>{ &mark.headline }</li> }) }</ol>
            <button type="button" class="button primary" {onclick}>{ say!("panel-search-show").into_html() }</button>
        </div>
    }
}

pub fn open_found_run(run_store: &RunStore, found: &SearchJobResult, title: &str) {
    let opened = run_store.walkthroughs().open_as_walkthrough(
        found.recording.clone(),
        title,
        found.marks.clone(),
        found.from,
    );
    report_error(run_store, opened);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_goals_to_pick_are_goals() {
        for (name, goal) in GOALS {
            assert!(goal.parse::<Goal>().is_ok_and(|goal| goal.fits(3).is_ok()), "{name} {goal}");
        }
    }
}
