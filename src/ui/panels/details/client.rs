//! The details of a client: its state, and the events of its last request.

use super::{lines_html, source};
use crate::i18n::say;
use crate::questions::about_client;
use crate::sim::ClientId;
use crate::ui::panels::questions::{answered, events, list};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::context::{use_tank, use_view_of};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct ClientProps {
    pub id: ClientId,
}

/// Shows a client's state and requests.
#[component]
pub fn ClientDetails(props: &ClientProps) -> Html {
    let tank = use_tank();
    let lines = use_view_of(tank, props.id, |tank, id| source::client_lines(tank, *id));
    let Some(lines) = &*lines else { return Html::default() };
    html! { <><Life id={props.id} />{ lines_html(lines) }{ list(about_client(props.id)) }</> }
}

/// Shows the status of a client's last request, and the events that concern it.
#[component]
fn Life(props: &ClientProps) -> Html {
    let tank = use_tank();
    let id = props.id;
    // Recompute only when the request makes progress, not in every frame.
    let stage = use_view_of(tank.clone(), id, |tank, id| source::stage(tank, *id));
    let told = use_memo((id, stage, tank.generation()), |(_, stage, _)| {
        Some(source::request(&tank, id, (**stage)?.serial()?))
    });
    let Some((answer, shown)) = &*told else { return Html::default() };
    html! {
        <>
            { answered(answer) }
            if !shown.is_empty() { <h3>{ say!("panel-client-life").into_html() }</h3>{ events(&tank, shown) } }
        </>
    }
}
