//! The lesson recorder: a checklist that guides an author through making a lesson by playing it. The logic is
//! in `wavetank_lessons::lesson_recorder`.

use crate::browser::hooks::clone;
use crate::jobs::job_manager as work;
use crate::jobs::job_runner::{StateSearchRequest, WorkerJob};
use crate::jobs::job_update::JobUpdate;
use crate::screens::learn::loading::custom_lesson_library::LessonSource;
use crate::screens::learn::loading::custom_lesson_library::{self, CustomLessonLibrary};
use crate::screens::learn::state::lesson_progress_store;
use crate::state::hooks::{use_page, use_store, use_view};
use crate::state::page_handle::{PageHandle, PerScreenStore};
use crate::state::page_state::PageStateChange;
use crate::state::store::namespaced_storage::NamespacedStorage;
use crate::state::store::persisted_value::{Persistable, PersistedValue};
use crate::widgets::button::page_button;
use crate::widgets::fields::value_of;
use crate::widgets::localized_html::IntoHtml;
use serde::{Deserialize, Serialize};
use wavetank_base::i18n::say;
use wavetank_lessons::lesson_recorder::{DraftLessonGoal, LessonAuthoringStage, LessonDraft};
use wavetank_lessons::unversioned;
use wavetank_timeline::Recording;
use yew::prelude::*;

/// How many of the proposed goals are selected by default.
const DEFAULT_GOALS: usize = 1;

/// The recorder's state, which is kept in the browser's storage.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct LessonRecorderState {
    draft: LessonDraft,
    /// Proposed goals: conditions that became true during the recorded solution.
    offered: Vec<DraftLessonGoal>,
    /// Conditions that became true during the recorded wrong attempt.
    offered_wrong: Vec<DraftLessonGoal>,
    /// The name of the last previewed lesson, which the next preview replaces.
    tried: Option<String>,
}

impl Persistable for LessonRecorderState {
    const KEY: &'static str = "lesson-draft";

    fn parse(text: &str) -> Option<LessonRecorderState> {
        serde_json::from_str(text).ok()
    }

    fn print(&self) -> Option<String> {
        serde_json::to_string(self).ok()
    }
}

type LessonDraftStore = PersistedValue<LessonRecorderState>;

impl PerScreenStore for LessonDraftStore {
    fn load(storage: NamespacedStorage) -> LessonDraftStore {
        PersistedValue::load(storage)
    }

    fn refresh(&mut self) {
        PersistedValue::refresh(self);
    }
}

fn read(page: &PageHandle) -> LessonRecorderState {
    page.store::<LessonDraftStore>().read().get().clone()
}

/// Reloads the draft, which another tab may have edited, applies `change`, and saves it.
fn edit_draft(page: &PageHandle, change: impl FnOnce(&mut LessonRecorderState)) {
    let store = page.store::<LessonDraftStore>();
    store.update(PersistedValue::refresh);
    let mut state = read(page);
    change(&mut state);
    if state.draft.turn.is_some() {
        page.platform().storage.persist();
    }
    if !store.update(|store| store.edit(move |stored| stored.clone_from(&state))) {
        page.warn(say!("own-not-kept"));
    }
}

/// Returns an `onchange` handler that saves a field to the draft. `oninput` would save on every keystroke.
fn bind_draft(page: &PageHandle, put: impl Fn(&mut LessonDraft, String) + 'static) -> Callback<Event> {
    let page = page.clone();
    Callback::from(move |event: Event| edit_draft(&page, |state| put(&mut state.draft, value_of(&event))))
}

/// Marks the current moment as the learner's starting point, and discards attempts recorded from the previous
/// one.
fn begin_turn(page: &PageHandle) {
    let turn = page.run_store().recording();
    edit_draft(page, |state| {
        state.draft = LessonDraft {
            turn: Some(turn),
            solution: None,
            goals: Vec::new(),
            wrong: None,
            reply: DraftLessonGoal::default(),
            ..std::mem::take(&mut state.draft)
        };
        (state.offered, state.offered_wrong) = Default::default();
    });
}

/// Resets the run to the learner's starting point.
fn go_back(page: &PageHandle) {
    let state = read(page);
    if let Some(Err(why)) = state.draft.turn.as_ref().map(|turn| page.run_store().load(turn)) {
        page.warn(why.to_string());
    }
}

/// Returns the current recording and the goals that it could stand for. Warns and returns `None` if it does
/// not continue from the starting point, or achieves nothing.
fn capture_attempt(page: &PageHandle, is_wrong: bool) -> Option<(Recording, Vec<DraftLessonGoal>)> {
    let (way, draft) = (page.run_store().recording(), &read(page).draft);
    if !draft.continues_from_turn(&way) {
        page.warn(say!("studio-elsewhere"));
        return None;
    }

    let found = draft.proposals(&way, is_wrong).map_err(|why| page.warn(why.to_string())).ok()?;
    if found.is_empty() {
        page.warn(say!("studio-nothing", wrong = is_wrong));
        return None;
    }
    Some((
        way,
        found
            .into_iter()
            .map(|it| DraftLessonGoal { goal: it.goal.to_string(), text: it.text.into() })
            .collect(),
    ))
}

fn end_solution(page: &PageHandle) {
    if let Some((way, offered)) = capture_attempt(page, false) {
        edit_draft(page, |state| {
            state.draft.solution = Some(way);
            state.draft.goals = offered.iter().take(DEFAULT_GOALS).cloned().collect();
            state.offered = offered;
        });
    }
}

fn end_wrong_attempt(page: &PageHandle) {
    if let Some((way, offered)) = capture_attempt(page, true) {
        edit_draft(page, |state| {
            state.draft.wrong = Some(way);
            let text = std::mem::take(&mut state.draft.reply.text);
            state.draft.reply = DraftLessonGoal { text, goal: offered[0].goal.clone() };
            state.offered_wrong = offered;
        });
    }
}

/// Returns the lesson as Markdown. Warns and returns `None` if a recorded run no longer replays.
fn to_markdown(page: &PageHandle) -> Option<String> {
    read(page).draft.to_markdown().map_err(|why| page.warn(why.to_string())).ok()
}

/// Opens the lesson as a learner sees it.
fn preview_lesson(page: &PageHandle) {
    let Some(text) = to_markdown(page) else { return };
    let before = read(page).tried;
    if let Some(name) =
        custom_lesson_library::add(page, &say!("studio-file").to_string(), &text, LessonSource::File)
    {
        page.open_lesson(&name, 1);
        if let Some(before) = before.filter(|before| *before != name) {
            page.store::<CustomLessonLibrary>().update(|library| library.remove(before.clone()));
            lesson_progress_store::get(page).update(|store| {
                store.edit(move |saved| saved.record.lessons.retain(|one| unversioned(&one.lesson) != before))
            });
        }
        edit_draft(page, |state| state.tried = Some(name));
    }
}

fn save(page: &PageHandle) {
    if let Some(text) = to_markdown(page) {
        custom_lesson_library::download(page, &read(page).draft.title, &text);
    }
}

/// Starts a search for a solution with fewer moves.
fn search_shorter_solution(page: &PageHandle) {
    let draft = &read(page).draft;
    let Some(turn) = &draft.turn else { return };
    let steps = draft.solution_moves().unwrap_or_default().saturating_sub(1);
    let wanted =
        StateSearchRequest { steps, ..StateSearchRequest::fewest_moves(turn.clone(), draft.search_goal()) };
    work::start(&page.run_store(), WorkerJob::Search(wanted));
}

fn take_shorter(page: &PageHandle) {
    let task = work::job_status(&page.run_store());
    let Some(JobUpdate::Found(found)) = task.as_ref().and_then(|task| task.result.as_deref()) else { return };
    let mut draft = read(page).draft;
    match draft.take_shorter(&found.recording, found.from) {
        Ok(true) => edit_draft(page, |state| state.draft = draft),
        Ok(false) => page.warn(say!("studio-not-shorter")),
        Err(why) => page.warn(why.to_string()),
    }
}

/// Discards the draft. Its runs stay in the run list.
fn discard(page: &PageHandle) {
    edit_draft(page, |state| *state = LessonRecorderState::default());
}

fn choose_class(is_primary: bool) -> &'static str {
    if is_primary { "small primary" } else { "small" }
}

/// Draws a text input bound to a field of the draft.
fn draw_field(
    page: &PageHandle,
    name: &'static str,
    value: &str,
    long: bool,
    put: fn(&mut LessonDraft, String),
) -> Html {
    let onchange = bind_draft(page, put);
    let label = say!("studio-field", name).to_string();
    let value = value.to_owned();
    if long {
        html! { <textarea class="field" {name} rows="3" aria-label={label.clone()} placeholder={label} {value} {onchange} /> }
    } else {
        html! { <input class="field" type="text" {name} aria-label={label.clone()} placeholder={label} {value} {onchange} autocomplete="off" /> }
    }
}

/// The panel in which an author records a lesson.
#[component]
pub fn LessonRecorder() -> Html {
    let page = use_page();
    let is_beside = use_store(page.store::<LessonDraftStore>()).read().uses_fallback_key;
    let now = read(&page);
    let searched = (*use_view(work::job_status)).clone().filter(|task| is_draft_search(&task.job, &now));
    let next = now.draft.next();
    let close = |page: &PageHandle| page.dispatch(PageStateChange::Record(false));

    let part = |part: LessonAuthoringStage| {
        let done = now.draft.has(part);
        let state = match (done, next == Some(part)) {
            (true, _) => "done",
            (_, true) => "now",
            _ => "later",
        };
        // Later parts stay collapsed. Optional parts open once all required ones are done.
        let is_open = done || next == Some(part) || next.is_none();
        let name = name_of(part);
        html! {
            <li key={name} data-part={name} data-state={state} aria-current={(next == Some(part)).then_some("step")}>
                <b>{ say!("studio-part", part = name, optional = part.is_optional()).into_html() }</b>
                <span class="unseen">{ " " }{ say!("learn-goal-state", reached = done) }</span>
                if is_open { { draw_part(&page, &now, part) } }
            </li>
        }
    };

    html! {
        <section class="panel lesson studio" aria-label={say!("own-record").to_string()}>
            <header>
                <h2>{ say!("own-record").into_html() }</h2>
                { page_button(&page, "studio-close", say!("learn-close-mark"), "small", close) }
            </header>
            if is_beside { <p class="trouble" role="status">{ say!("learn-record-unread").into_html() }</p> }
            <ol class="plain">{ for LessonAuthoringStage::ALL.map(part) }</ol>
            if next.is_none() {
                <p>{ draw_field(&page, "end", &now.draft.end, true, |draft, text| draft.end = text) }</p>
                { draw_challenge(&page, &now.draft, searched.as_ref()) }
                <div class="actions" role="group" aria-label={say!("own-record").to_string()}>
                    { page_button(&page, "studio-discard", say!("studio-discard"), "small", discard) }
                    { page_button(&page, "studio-save", say!("learn-save"), "small", save) }
                    { page_button(&page, "studio-try", say!("studio-try"), "small primary", preview_lesson) }
                </div>
            }
        </section>
    }
}

/// Whether a job is this draft's search for a shorter solution.
fn is_draft_search(job: &WorkerJob, state: &LessonRecorderState) -> bool {
    matches!(job, WorkerJob::Search(wanted) if wanted.from == state.draft.turn && wanted.goal == state.draft.search_goal())
}

fn name_of(part: LessonAuthoringStage) -> &'static str {
    match part {
        LessonAuthoringStage::Turn => "turn",
        LessonAuthoringStage::Solution => "solution",
        LessonAuthoringStage::Goals => "goals",
        LessonAuthoringStage::Title => "title",
        LessonAuthoringStage::Task => "task",
        LessonAuthoringStage::Hint => "hint",
        LessonAuthoringStage::Reply => "reply",
    }
}

fn draw_part(page: &PageHandle, now: &LessonRecorderState, part: LessonAuthoringStage) -> Html {
    let (draft, done) = (&now.draft, now.draft.has(part));
    let about = || html! { <p>{ say!("studio-about", part = name_of(part), done).into_html() }</p> };
    match part {
        LessonAuthoringStage::Turn => html! {
            <>{ about() }{ page_button(page, "studio-turn", say!("studio-turn", again = done), choose_class(!done), begin_turn) }</>
        },
        LessonAuthoringStage::Solution => html! {
            <>
                { about() }
                <div class="group">
                    { page_button(page, "studio-goal", say!("studio-goal", again = done), choose_class(!done), end_solution) }
                    { page_button(page, "studio-back", say!("studio-back"), "small", go_back) }
                </div>
            </>
        },
        LessonAuthoringStage::Goals => html! { <>{ about() }{ draw_goals(page, now) }</> },
        LessonAuthoringStage::Title => {
            draw_field(page, "title", &draft.title, false, |draft, text| draft.title = text)
        }
        LessonAuthoringStage::Task => {
            draw_field(page, "task", &draft.task, true, |draft, text| draft.task = text)
        }
        LessonAuthoringStage::Hint => {
            draw_field(page, "hint", &draft.hint, false, |draft, text| draft.hint = text)
        }
        LessonAuthoringStage::Reply => html! {
            <>
                { about() }
                <div class="group">
                    { page_button(page, "studio-back", say!("studio-back"), "small", go_back) }
                    { page_button(page, "studio-wrong", say!("studio-wrong"), "small", end_wrong_attempt) }
                </div>
                if draft.wrong.is_some() { { draw_reply(page, now) } }
            </>
        },
    }
}

/// Draws the proposed goals, each with a checkbox and, once selected, an editable description.
fn draw_goals(page: &PageHandle, now: &LessonRecorderState) -> Html {
    let row = |offered: &DraftLessonGoal| {
        let chosen = now.draft.goals.iter().find(|aim| aim.goal == offered.goal);
        let toggle = clone!([offered], move |draft: &mut LessonDraft, _| {
            match draft.goals.iter().position(|aim| aim.goal == offered.goal) {
                Some(at) => drop(draft.goals.remove(at)),
                None => draft.goals.push(offered.clone()),
            }
        });
        let word = clone!([offered], move |draft: &mut LessonDraft, text| {
            if let Some(aim) = draft.goals.iter_mut().find(|aim| aim.goal == offered.goal) {
                aim.text = text;
            }
        });

        html! {
            <li key={offered.goal.clone()}>
                <label class="check" title={offered.goal.clone()}>
                    <input type="checkbox" data-goal={offered.goal.clone()} checked={chosen.is_some()} onchange={bind_draft(page, toggle)} />
                    if chosen.is_none() { { &offered.text } } else { <code>{ &offered.goal }</code> }
                </label>
                if let Some(aim) = chosen {
                    <input class="field" type="text" aria-label={say!("studio-words", goal = offered.goal.as_str()).to_string()} value={aim.text.clone()} onchange={bind_draft(page, word)} autocomplete="off" />
                }
            </li>
        }
    };
    html! { <ul class="plain offered">{ for now.offered.iter().map(row) }</ul> }
}

/// Draws the choice of a condition that identifies the wrong attempt, and the feedback for it.
fn draw_reply(page: &PageHandle, now: &LessonRecorderState) -> Html {
    let onchange = bind_draft(page, |draft, goal| draft.reply.goal = goal);
    html! {
        <>
            <label>{ say!("studio-told-by") }
                <select class="field" name="told-by" {onchange}>
                    { for now.offered_wrong.iter().map(|aim| html! { <option key={aim.goal.clone()} value={aim.goal.clone()} selected={aim.goal == now.draft.reply.goal}>{ &aim.text }</option> }) }
                </select>
            </label>
            { draw_field(page, "reply", &now.draft.reply.text, false, |draft, text| draft.reply.text = text) }
        </>
    }
}

/// Draws the checkbox that makes the lesson a fewest-moves challenge, and the search for a shorter solution.
fn draw_challenge(
    page: &PageHandle,
    draft: &LessonDraft,
    searched: Option<&work::BackgroundJobStatus>,
) -> Html {
    let moves = draft.solution_moves().unwrap_or_default();
    if moves == 0 {
        return Html::default();
    }

    let onchange = bind_draft(page, |draft, checked| draft.challenge = checked == "yes");
    let found = match searched.map(|task| (task, task.result.as_deref())) {
        None => page_button(page, "studio-search", say!("studio-search"), "small", search_shorter_solution),
        Some((task, None)) => {
            html! { <span role="status">{ say!("studio-searching", states = task.search_progress.states).into_html() }</span> }
        }
        Some((_, Some(JobUpdate::Found(found)))) => html! {
            <span role="status">{ say!("studio-shorter", gestures = found.marks.len()) }{ " " }{ page_button(page, "studio-shorter", say!("studio-take"), "small", take_shorter) }</span>
        },
        Some((_, Some(JobUpdate::NotFound(_)))) => {
            html! { <span role="status">{ say!("studio-shortest").into_html() }</span> }
        }
        Some((_, Some(JobUpdate::Failed(why)))) => html! { <span role="alert">{ why }</span> },
        Some((_, Some(JobUpdate::WorkerFailed(why)))) => html! {
            <span role="alert">{ why }{ " " }{ page_button(page, "retry", say!("panel-try-again"), "small", search_shorter_solution) }</span>
        },
        Some(_) => Html::default(),
    };

    html! {
        <p class="challenge">
            <label class="check"><input type="checkbox" name="challenge" checked={draft.challenge} {onchange} />{ say!("studio-challenge", gestures = moves) }</label>{ " " }{ found }
        </p>
    }
}
