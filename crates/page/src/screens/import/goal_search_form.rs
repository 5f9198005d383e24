//! The form that searches an imported log for a goal, such as `leaders >= 2`.

use super::shared_panel_props::LogViewerSelectionProps;
use crate::browser::hooks::clone;
use crate::widgets::fields::{on_submit, value_of};
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::manual_links::draw_see_manual;
use wavetank_base::i18n::say;
use wavetank_check::goal::{GOAL_MAX, Goal};
use wavetank_interop::import::view::goal_names;
use yew::prelude::*;

/// The goal that the field begins with.
const EXAMPLE: &str = "leaders >= 1";

#[derive(Clone, PartialEq, Properties)]
pub struct LogGoalSearchProps {
    pub part: LogViewerSelectionProps,
    /// Starts the search for a goal.
    pub seek: Callback<String>,
    /// The search's progress, or its error.
    pub status: Option<Html>,
}

fn result(part: &LogViewerSelectionProps) -> Html {
    let Some(found) = &part.view().goal else { return Html::default() };
    let show = found.step.map(|step| part.choose.reform(move |_: MouseEvent| step));
    html! {
        <p>
            { &found.sentence }
            if let Some(onclick) = show { { " " }<button type="button" class="button small" {onclick}>{ say!("foreign-page-show").into_html() }</button> }
        </p>
    }
}

/// The input field for a goal, and the search's result.
#[component]
pub fn LogGoalSearch(props: &LogGoalSearchProps) -> Html {
    let text = use_state(|| String::from(EXAMPLE));
    let wrong = use_state(|| None::<String>);
    let oninput = clone!([text], move |event: InputEvent| text.set(value_of(&event)));
    let onsubmit = on_submit(clone!([text, wrong, seek = props.seek.clone()], move || {
        let asked = text.parse::<Goal>().map(|_| seek.emit((*text).clone()));
        wrong.set(asked.err().map(|why| why.to_string()));
    }));
    let trouble =
        wrong.as_ref().map(|why| html! { <><p class="trouble">{ why }</p>{ draw_see_manual("goals") }</> });
    html! {
        <>
            <h3>{ say!("foreign-goal").into_html() }</h3>
            <form class="foreign-goal" {onsubmit}>
                <input class="field mono" type="text" name="goal" value={(*text).clone()} {oninput} maxlength={GOAL_MAX.to_string()}
                    aria-label={say!("foreign-goal").to_string()} autocomplete="off" autocapitalize="off" spellcheck="false" />
                <button type="submit" class="button">{ say!("foreign-goal-find").into_html() }</button>
            </form>
            <p class="foreign-hint">{ say!("foreign-goal-about") }{ " " }{ goal_names(props.part.view().servers.iter()) }</p>
            <div class="foreign-found" aria-live="polite">{ trouble.or_else(|| props.status.clone()).unwrap_or_else(|| result(&props.part)) }</div>
        </>
    }
}
