//! The panel of *What if…*: the script's lines with their outcomes, and a field for the next one.

use super::script_line::{LineEditor, is_enter};
use crate::browser::dom;
use crate::browser::hooks::{clone, use_element};
use crate::browser::host::spawn_local;
use crate::browser::scrolling::scroll_into_view;
use crate::commands;
use crate::runs::new_run;
use crate::runs::saved_runs::run_list_operations::find_latest_script;
use crate::state::hooks::{use_run_store, use_view};
use crate::state::run_store::{NoticeKind, RunStore};
use crate::widgets::button::{button, close_button};
use crate::widgets::fields::on_submit;
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::manual_links::manual_link;
use crate::widgets::notices::report_error;
use std::rc::Rc;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_scripts::what_if::{LineStatus, editing, start};
use web_sys::{Element, HtmlTextAreaElement};
use yew::prelude::*;

#[component]
pub fn ScriptPanel() -> Html {
    let run_store = use_run_store();
    let view = use_view(|run_store| run_store.scripts().script().filter(|view| view.is_editing));
    let place = (*view).as_ref().map(|view| (view.done, view.played.lines().len()));
    let list = use_element(place, |list: Element| {
        dom::find(&list, ".failed:is([aria-current] + *)").inspect(scroll_into_view);
        dom::find(&list, "[aria-current]").inspect(scroll_into_view);
    });
    let Some(view) = &*view else { return html! {} };

    let close = clone!([run_store], move |_: MouseEvent| new_run::close_script(&run_store));
    let is_new = !editing::has_moves(&view.played.transcript.text());
    let clear = (!is_new).then(|| draw_start(&run_store, "clear", &start::empty(run_store.setup().servers)));
    let insert_after = Some(view.find_place()).filter(|at| *at < view.played.lines().len());
    html! {
        <section class={classes!("panel", "script", view.is_known.then_some("is-known"))} aria-label={say!("what-if").to_string()}>
            <header>
                <h2>{ say!("what-if").into_html() }</h2>
                <span>{ clear }</span>
                <span>{ commands::draw_named("present") }</span>
                { close_button(say!("what-if-close"), close.into()) }
            </header>
            <ol ref={list} aria-label={say!("what-if-lines").to_string()}>
                { for view.played.lines().iter().enumerate().map(|(at, line)| html! {
                    <LineEditor key={at} {at} line={line.clone()} is_current={at + 1 == view.done}
                        is_later={at >= view.done && line.status != LineStatus::Failed} />
                }) }
            </ol>
            <NewLineField {insert_after} />
            <div class="script-starts">if is_new { <ScriptStarts moment={view.moment.clone()} /> }</div>
        </section>
    }
}

/// Draws a button that replaces the whole script.
fn draw_start(run_store: &RunStore, name: &'static str, text: &str) -> Html {
    let (run_store, text) = (run_store.clone(), text.to_owned());
    let onclick = move |_: MouseEvent| {
        report_error(&run_store, run_store.scripts().set_script(&text));
        // The button is about to go. On a touch screen, the field would bring up the keyboard.
        dom::focus(dom::query(".script [data-do=add-line]"));
    };
    html! { <button type="button" class="button" data-start={name} {onclick}>{ say!("what-if-start", name).into_html() }</button> }
}

#[derive(PartialEq, Properties)]
struct ScriptStartsProps {
    moment: Option<Rc<str>>,
}

/// Offers scripts with which to begin.
#[component]
fn ScriptStarts(props: &ScriptStartsProps) -> Html {
    let run_store = &use_run_store();
    let latest = use_state_eq(|| None);
    use_effect_with(
        (),
        clone!([latest], move |()| spawn_local(async move { latest.set(find_latest_script().await) })),
    );
    let starts = [
        ("sample", Some(start::sample())),
        ("moment", props.moment.as_deref().map(String::from)),
        ("latest", (*latest).clone()),
    ];
    html! {
        <>
            <div class="actions">{ for starts.into_iter().filter_map(|(name, text)| Some(draw_start(run_store, name, &text?))) }</div>
            <p>{ say!("what-if-help").into_html() }{ " " }{ manual_link("what-if") }</p>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct NewLineFieldProps {
    /// The number of the line after which a new one goes, unless that is the last.
    insert_after: Option<usize>,
}

/// Adds typed or pasted lines. Returns why they are refused.
fn add(run_store: &RunStore, text: &str) -> Result<(), String> {
    if !text.contains('\n') {
        return run_store.scripts().add_lines(text);
    }
    let pasted: Result<(), LocalizedText> = match editing::is_script(text) {
        true => run_store.scripts().paste_lines(text),
        false => Err(say!("what-if-no-commands")),
    };
    pasted.map_err(String::from)
}

#[component]
fn NewLineField(props: &NewLineFieldProps) -> Html {
    let run_store = use_run_store();
    let field = use_node_ref();
    let refusal = use_state_eq(String::new);
    let submit = Callback::from(clone!([run_store, field, refusal], move |()| {
        let Some(field) = field.cast::<HtmlTextAreaElement>().filter(|it| !it.value().trim().is_empty())
        else {
            return;
        };
        // Keep refused input, so that the user can correct it.
        refusal.set(
            add(&run_store, field.value().trim()).map(|()| field.set_value("")).err().unwrap_or_default(),
        );
    }));
    let onkeydown = clone!([submit], move |event: KeyboardEvent| {
        if is_enter(&event) {
            submit.emit(());
        }
    });
    let oninput = clone!([submit, refusal], move |event: InputEvent| {
        refusal.set(String::new());
        let has_lines =
            event.target_dyn_into::<HtmlTextAreaElement>().is_some_and(|it| it.value().trim().contains('\n'));
        if has_lines && event.input_type().starts_with("insertFrom") {
            submit.emit(());
        }
    });
    let show_sample = move || {
        report_error(&run_store, run_store.scripts().set_script(&start::sample()));
        run_store.notify(NoticeKind::Note, say!("what-if-prose"));
    };

    let is_prose = field.cast::<HtmlTextAreaElement>().is_some_and(|it| editing::is_prose(&it.value()));
    let label =
        say!("what-if-field", inserts = props.insert_after.is_some(), line = props.insert_after.unwrap_or(0))
            .to_string();
    html! {
        <form class="script-field" onsubmit={on_submit(move || submit.emit(()))}>
            <textarea ref={field} class="field mono" rows="1" placeholder={label.clone()} aria-label={label} aria-invalid={(!refusal.is_empty()).to_string()}
                autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="go" {onkeydown} {oninput} />
            <button type="submit" class="button" data-do="add-line">{ say!("what-if-add").into_html() }</button>
            <p class="trouble" role="alert">{ (*refusal).clone() }</p>
            if is_prose && !refusal.is_empty() { { button("show-sample", say!("what-if-start", name = "sample"), "", show_sample) } }
        </form>
    }
}
