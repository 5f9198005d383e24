//! The panel that shows the cluster's state in shorthand notation, opens a typed or pasted state, and says
//! whether Raft can reach it.

mod answer_sheet;
mod refusal;
mod source;

use crate::browser::hooks::clone;
use crate::commands;
use crate::jobs::job_manager;
use crate::jobs::job_runner::{StateSearchRequest, WorkerJob};
use crate::panels::search_panel;
use crate::runs::new_run;
use crate::state::drawer::DrawerTab;
use crate::state::hooks::{use_run_store, use_store, use_view};
use crate::state::page_handle::PageHandle;
use crate::state::page_state::PageStateChange;
use crate::state::run_store::{NoticeKind, RunAuthor, RunStore};
use crate::widgets::button::close_button;
use crate::widgets::fields::{on_submit, value_of};
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::share_link_field::copy_field;
use answer_sheet::StateAnalysisPanel;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_scripts::what_if::editing::is_prose;
use wavetank_sim::notation::{self, ClusterStatePattern, StateRefusal};
use wavetank_timeline::StartState;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The longest accepted text of a state, in bytes.
const STATE_MAX: usize = 4000;
/// The most reasons that are shown for why a state is unreachable.
const REASONS_MAX: usize = 5;

/// Parses a typed state, unless the text is too long.
fn parse_state(text: &str) -> Result<ClusterStatePattern, StateRefusal> {
    if text.len() > STATE_MAX {
        return Err(say!("panel-state-long", bytes = text.len(), most = STATE_MAX).to_string().into());
    }
    ClusterStatePattern::read(text)
}

/// Returns the reasons that a quick check finds for why Raft can't reach a typed state. The answer sheet
/// checks more thoroughly.
fn objections(text: &str) -> Vec<String> {
    ClusterStatePattern::parse_lenient(text).as_ref().map(objections_to).unwrap_or_default()
}

fn objections_to(pattern: &ClusterStatePattern) -> Vec<String> {
    pattern.objections_at_any_size().iter().map(|why| pattern.describe_objection(why)).collect()
}

/// Starts a new run in a typed state, with the current run's setup, and returns a sentence on whether Raft
/// can reach that state. The run is paused, so that the user can inspect it first.
fn start_run_at(
    run_store: &RunStore,
    pattern: Result<ClusterStatePattern, String>,
    start: String,
) -> Result<String, String> {
    let pattern = pattern.map_err(|why| say!("panel-state-unreadable", why).to_string())?;

    let mut setup = run_store.recording().setup;
    setup.servers = pattern.servers.len() as u8;
    setup.options = run_store.options();
    setup.rules_off = run_store.rules();
    if run_store.open_as(RunAuthor::User, || new_run::start_run(run_store, &setup, StartState::State(start)))
    {
        run_store.pause();
    }

    let verdict = match objections_to(&pattern).split_first() {
        None => say!("panel-state-possible"),
        Some((first, rest)) => say!("panel-state-impossible", why = first.as_str(), more = rest.len()),
    };
    Ok(verdict.into())
}

/// Starts a run in a state given in shorthand notation, and returns a sentence on whether Raft can reach it.
///
/// # Errors
/// A sentence that says why the text can't be parsed.
pub fn open(run_store: &RunStore, text: &str) -> Result<String, String> {
    start_run_at(
        run_store,
        ClusterStatePattern::parse_shorthand(text),
        notation::with_votes(&notation::with_terms(text)),
    )
}

pub fn open_pasted(run_store: &RunStore, text: &str) -> Result<String, String> {
    let pattern = parse_state(text).map_err(|refusal| refusal.why);
    let start =
        if pattern.is_ok() { notation::start_text_with_terms(text.trim_end()) } else { String::new() };
    start_run_at(run_store, pattern, start)
}

/// Draws the known reasons why Raft can't reach a typed state.
pub fn draw_objections(text: &str) -> Html {
    let objections = objections(text);
    if objections.is_empty() {
        return html! {};
    }
    let more = objections.len().saturating_sub(REASONS_MAX);
    html! {
        <div class="state-reasons">
            <p>{ say!("panel-state-reasons").into_html() }</p>
            <ul>{ for objections.iter().take(REASONS_MAX).map(|objection| html! { <li key={objection.to_string()}>{ objection.to_string() }</li> }) }</ul>
            if more > 0 { <p>{ say!("panel-state-more", count = more).into_html() }</p> }
        </div>
    }
}

/// The state whose note the user has closed.
#[derive(Default)]
struct DismissedReachabilityNote(Option<String>);

/// The state that [`ReachabilityNote`] describes, if any.
#[must_use]
pub fn state_note(run_store: &RunStore) -> Option<String> {
    source::starting_state(run_store)
        .filter(|text| run_store.panel_store::<DismissedReachabilityNote>().read().0.as_ref() != Some(text))
}

pub fn close_state_note(run_store: &RunStore) {
    run_store
        .panel_store::<DismissedReachabilityNote>()
        .update(|note| note.0 = source::starting_state(run_store));
}

/// A dismissible note on whether Raft can reach the run's initial state.
#[component]
pub fn ReachabilityNote() -> Html {
    let run_store = use_run_store();
    let note = use_view(state_note);
    let has_sheet = *use_view(source::is_untouched);
    let Some(text) = (*note).clone() else { return html! {} };
    let objections = objections(&text);

    let assumed = Html::from_iter(
        notation::describe_assumed(&text)
            .into_iter()
            .map(|it| html! { <p class="faint state-votes">{ it.into_html() }</p> }),
    );

    let close = move |_: MouseEvent| close_state_note(&run_store);
    let way = match objections.is_empty() {
        true => html! { <ReachStateSearch state={text.clone()} /> },
        false => html! { <p class="faint">{ say!("panel-start-state-anyway").into_html() }</p> },
    };

    html! {
        <section class={classes!("panel", "start-state", (!objections.is_empty()).then_some("impossible"))} aria-label={say!("panel-start-state").to_string()} data-possible={objections.is_empty().to_string()}>
            { close_button(say!("panel-close-note"), close.into()) }
            if has_sheet {
                <h2>{ say!("sheet-heading").into_html() }</h2>
                { assumed }
                <p>{ commands::draw_named("what-if") }</p>
                <StateAnalysisPanel state={text}>{ way }</StateAnalysisPanel>
            } else {
                if objections.is_empty() { <p>{ say!("panel-start-state-possible").into_html() }</p> }
                { assumed }{ draw_objections(&text) }{ way }
            }
        </section>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ReachStateSearchProps {
    state: String,
}

/// A button that searches for a run to the given state, and the search's result.
#[component]
fn ReachStateSearch(props: &ReachStateSearchProps) -> Html {
    let run_store = use_run_store();
    let trouble = use_state(String::new);
    let task = use_view(job_manager::job_status);
    let is_mine = |job: &WorkerJob| matches!(job, WorkerJob::Search(wanted) if wanted.state.as_ref() == Some(&props.state));
    let task = (*task).as_ref().filter(|task| is_mine(&task.job));
    let busy = task.is_some_and(|task| task.result.is_none());

    let state = props.state.clone();
    let onclick = clone!(
        [run_store, trouble],
        move |_: MouseEvent| match StateSearchRequest::for_typed_state(&state) {
            Ok(wanted) => job_manager::start(&run_store, WorkerJob::Search(wanted)),
            Err(why) => trouble.set(say!("panel-state-no-search", why).into()),
        }
    );
    let cancel = clone!([run_store], move |_: MouseEvent| job_manager::cancel(&run_store));

    html! {
        <div class="state-way">
            <div class="group">
                if !busy {
                    <button type="button" class="button" data-do="find-way" {onclick} title={say!("panel-state-find-hint").to_string()}>{ say!("panel-state-find").into_html() }</button>
                } else {
                    <button type="button" class="button" onclick={cancel}>{ say!("panel-cancel").into_html() }</button>
                }
            </div>
            <p class="trouble" role="alert">{ (*trouble).clone() }</p>
            { for task.map(|task| search_panel::draw_search_status(&run_store, task)) }
        </div>
    }
}

/// The text in the field of [`ShorthandPanel`]. A pasted text that is refused goes there too.
#[derive(Default)]
struct TypedStateDraft(String);

pub fn set_draft(run_store: &RunStore, text: String) {
    run_store.panel_store::<TypedStateDraft>().update(|draft| draft.0 = text);
}

/// Shows the current state in shorthand notation, and a field for typing another one.
#[component]
pub fn ShorthandPanel() -> Html {
    let run_store = use_run_store();
    let now = use_view(source::current_state);
    let draft = use_store(run_store.panel_store::<TypedStateDraft>());
    let typed = draft.read().0.clone();
    let editor = use_node_ref();
    let notice = use_state(String::new);
    let field = use_node_ref();

    let copy = copy_field(
        &field,
        Callback::from(clone!([notice], move |outcome: LocalizedText| notice.set(outcome.into()))),
    );
    let oninput = clone!([run_store, notice], move |event: InputEvent| {
        set_draft(&run_store, value_of(&event));
        notice.set(String::new());
    });
    let edit = clone!([run_store, notice, editor], move |rows| {
        set_draft(&run_store, rows);
        notice.set(String::new());
        // The button that had the focus is gone.
        let _ = editor.cast::<HtmlElement>().map(|editor| editor.focus());
    });
    let submit = clone!([typed, notice], move || notice
        .set(open_pasted(&run_store, &typed).unwrap_or_else(|why| why)));
    let onsubmit = on_submit(submit.clone());
    // Pasted logs keep their lines, and Enter opens them.
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.shift_key() && !event.is_composing() {
            event.prevent_default();
            submit();
        }
    };

    // An impossible server is already listed among the objections, so it is not shown as a parse error too.
    let wrong = (!typed.trim().is_empty() && objections(&typed).is_empty())
        .then(|| parse_state(&typed).err())
        .flatten();

    html! {
        <div class="shorthand">
            <h3 id="shorthand-now">{ say!("panel-state").into_html() }</h3>
            <div class="group">
                <input ref={field} class="field mono" type="text" readonly=true value={(*now).clone()} aria-labelledby="shorthand-now" spellcheck="false" />
                <button type="button" class="button" data-do="copy-state" onclick={copy} title={say!("panel-state-copy-hint").to_string()}>{ say!("panel-copy").into_html() }</button>
            </div>
            <form class="group" {onsubmit}>
                <textarea ref={editor} class="field mono" rows={typed.lines().count().clamp(3, 9).to_string()} name="open-state" value={typed.clone()} {oninput} {onkeydown} maxlength={STATE_MAX.to_string()} aria-label={say!("panel-state-field").to_string()}
                    placeholder="S1:L4 1122224 c2 / S2:F4 1122 / S3:x1 1" autocomplete="off" autocapitalize="off" spellcheck="false" aria-invalid={wrong.is_some().to_string()} />
                <button type="submit" class="button" title={say!("panel-state-open-hint").to_string()}>{ say!("panel-state-open").into_html() }</button>
            </form>
            <div role="status">
                { for wrong.map(|it| refusal::draw_refusal(it, edit)) }
                if !typed.trim().is_empty() { { draw_objections(&typed) } }
                if !notice.is_empty() { <p>{ (*notice).clone() }</p> }
            </div>
            <details class="faint">
                <summary>{ say!("panel-state-notation").into_html() }</summary>
                <p>{ say!("panel-state-notation-text").into_html() }</p>
            </details>
        </div>
    }
}

/// Whether a text is a valid state with logs.
#[must_use]
pub fn is_state(text: &str) -> bool {
    parse_state(text).is_ok() && looks_like_state(text)
}

/// Opens a pasted state, or says what is wrong with it. Returns `false` if the text is not meant as one.
pub fn paste_state(page: &PageHandle, text: &str) -> bool {
    if !text.contains(|letter: char| letter.is_ascii_digit()) {
        return false;
    }
    if parse_state(text).is_err_and(|refusal| refusal.has_logs()) {
        set_draft(&page.enter_explore(), text.into());
        page.dispatch(PageStateChange::Drawer(DrawerTab::Cluster.group("state")));
        return true;
    }
    if !looks_like_state(text) || is_prose(text) && parse_state(text).is_err() {
        return false;
    }
    // Stay on the current screen if the text is invalid.
    let run_store = if parse_state(text).is_ok() { page.enter_explore() } else { page.run_store() };
    match open_pasted(&run_store, text) {
        Ok(verdict) => run_store.notify(NoticeKind::Note, verdict),
        Err(why) => run_store.notify(NoticeKind::Error, why),
    }
    true
}

/// Whether pasted text is probably meant as a cluster state, even if it has errors.
fn looks_like_state(text: &str) -> bool {
    let text = text.trim();
    let has_logs = |pattern: ClusterStatePattern| pattern.servers.len() > 1 && pattern.highest_term().0 > 0;
    text.len() <= STATE_MAX
        && (text.starts_with("S1") || text.starts_with("s1") || parse_state(text).is_ok_and(has_logs))
}
