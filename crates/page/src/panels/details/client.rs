//! The details of a client: its state, and the events of its last request.

use super::{lines_html, source};
use crate::panels::why_questions::{draw_answer, draw_events, draw_questions};
use crate::state::hooks::{use_run_store, use_view_of};
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::say;
use wavetank_explain::why_questions::about_client;
use wavetank_sim::ClientId;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct ClientDetailsProps {
    pub id: ClientId,
}

/// Shows a client's state and requests.
#[component]
pub fn ClientDetails(props: &ClientDetailsProps) -> Html {
    let run_store = use_run_store();
    let lines = use_view_of(run_store, props.id, |run_store, id| source::client_lines(run_store, *id));
    let Some(lines) = &*lines else { return Html::default() };
    html! { <><LastRequestHistory id={props.id} />{ lines_html(lines) }{ draw_questions(about_client(props.id)) }</> }
}

/// Shows the status of a client's last request, and the events that concern it.
#[component]
fn LastRequestHistory(props: &ClientDetailsProps) -> Html {
    let run_store = use_run_store();
    let id = props.id;
    // Recompute only when the request makes progress, not in every frame.
    let stage = use_view_of(run_store.clone(), id, |run_store, id| source::request_progress(run_store, *id));
    let details = use_memo((id, stage, run_store.generation()), |(_, stage, _)| {
        Some(source::explain_last_request(&run_store, id, (**stage)?.serial()?))
    });
    let Some((answer, shown)) = &*details else { return Html::default() };
    html! {
        <>
            { draw_answer(answer) }
            if !shown.is_empty() { <h3>{ say!("panel-client-life").into_html() }</h3>{ draw_events(&run_store, shown) } }
        </>
    }
}
