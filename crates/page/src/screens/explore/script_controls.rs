//! The controls below the picture while a script is open: the verdict, and the choice of a round's servers.

use super::source;
use crate::browser::dom;
use crate::browser::hooks::{clone, use_element};
use crate::commands;
use crate::state::hooks::{use_run_store, use_view};
use crate::state::run_store::{RoundDraft, RoundKind, RunStore, ScriptView};
use crate::widgets::button::button;
use crate::widgets::fields::select_field;
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::say;
use wavetank_raft::{Index, ServerId};
use web_sys::Element;
use yew::prelude::*;

#[component]
pub fn ScriptControls() -> Html {
    let run_store = use_run_store();
    let view = use_view(|run_store| run_store.scripts().script());
    let relevant = use_view(source::script_commands);
    let Some(view) = &*view else { return html! {} };
    let draw = |name: &&'static str| html! { <span key={*name}>{ commands::draw_named(name) }</span> };
    html! {
        <section class={classes!("script-controls", view.is_editing.then_some("is-editing"))} aria-label={say!("page-hands").to_string()}>
            if let Some(draft) = view.draft {
                <DraftControls {draft} />
            } else {
                <div class="verdict">{ draw_ending(&run_store, view) }</div>
                if view.is_editing { <div class="group" role="toolbar">{ for relevant.iter().map(draw) }</div> }
            }
        </section>
    }
}

/// Draws why the script has stopped, or else the verdict on its end and a button for each possible winner.
fn draw_ending(run_store: &RunStore, view: &ScriptView) -> Html {
    // A reader may not get to the line at which the script stops, so that is said from the start.
    if let Some(why) = view.describe_failure() {
        return html! { <p class="trouble" role="status">{ why.into_html() }</p> };
    }
    if !view.is_at_end {
        return Html::default();
    }

    let outlook = &view.played.outlook;
    let elect = |(server, lines): &(ServerId, Vec<String>)| {
        let onclick =
            clone!([run_store, lines], move |_: MouseEvent| run_store.scripts().add_lines_or_warn(&lines));
        let class = classes!("button", (lines.len() > 1).then_some("needs-help"));
        html! { <button key={server.number()} type="button" {class} data-winner={server.to_string()} title={lines.join(", ")} {onclick}>{ server.to_string() }</button> }
    };
    let question = say!("what-if-who-wins").to_string();
    html! {
        <>
            <p role="status">{ outlook.sentences.join(" ") }{ " " }<small>{ outlook.help.join(" ") }</small></p>
            if !outlook.winners.is_empty() {
                <div class="group" role="group" aria-label={question.clone()}><span>{ question }</span>{ outlook.winners.iter().map(elect).collect::<Html>() }</div>
            }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct DraftControlsProps {
    draft: RoundDraft,
}

/// The round's servers as buttons, its options, and the button that writes its line.
#[component]
fn DraftControls(&DraftControlsProps { draft }: &DraftControlsProps) -> Html {
    let run_store = use_run_store();
    let root = use_element((), |root: Element| dom::focus(dom::find(&root, "[data-do=play-round]")));
    let toggle = |id: ServerId| {
        let onclick = clone!([run_store], move |_: MouseEvent| run_store.scripts().choose_server(id));
        html! { <button key={id.number()} type="button" class="button" data-choose={id.to_string()} aria-pressed={draft.chosen.contains(id).to_string()} {onclick}>{ id.to_string() }</button> }
    };
    // The buttons are about to go, so the focus returns to the round's server.
    let leave = move || dom::focus(dom::query(&format!(".stage .server[data-server={}]", draft.server)));
    let play = clone!([run_store], move || {
        run_store.scripts().add_lines_or_warn(&[draft.line()]);
        leave();
    });
    let cancel = clone!([run_store], move || {
        run_store.scripts().set_draft(None);
        leave();
    });
    let label = say!(
        "what-if-play-round",
        elects = draft.kind == RoundKind::Elect,
        count = draft.chosen.len(),
        servers = draft.chosen
    );
    html! {
        <div ref={root} class="draft">
            <div class="group">{ ServerId::first(run_store.server_count()).filter(|id| *id != draft.server).map(toggle).collect::<Html>() }</div>
            <div class="group">{ draw_options(&run_store, draft) }</div>
            <div class="group">{ button("play-round", label, "primary", play) }{ button("cancel-round", say!("panel-cancel"), "", cancel) }</div>
        </div>
    }
}

fn draw_options(run_store: &RunStore, draft: RoundDraft) -> Html {
    let RoundKind::Replicate { up_to, is_unanswered } = draft.kind else { return Html::default() };
    let set = clone!([run_store], move |up_to, is_unanswered| {
        run_store
            .scripts()
            .set_draft(Some(RoundDraft { kind: RoundKind::Replicate { up_to, is_unanswered }, ..draft }))
    });
    let earlier = source::list_earlier_entries(run_store, draft.server);
    let choice = |index: Option<Index>| {
        let number = index.map_or(0, |index| index.0);
        (index, number, say!("what-if-up-to", index = number))
    };
    let choices = [None].into_iter().chain(earlier.iter().copied().map(Some)).map(choice);
    html! {
        <>
            if !earlier.is_empty() {
                { select_field("up-to", say!("what-if-entries"), choices, up_to, clone!([set], move |up_to| set(up_to, is_unanswered))) }
            }
            <label class="check">
                <input type="checkbox" name="unanswered" checked={is_unanswered} onchange={move |_: Event| set(up_to, !is_unanswered)} />
                { say!("what-if-unanswered") }
            </label>
        </>
    }
}
