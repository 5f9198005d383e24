//! Draws the clients, each with its request, the server that it asked, and its timeout.

use super::view_model::{ClientView, ClusterView};
use crate::i18n::say;
use crate::sim::{ClientId, Endpoint};
use crate::ui::browser::hooks::clone;
use crate::ui::picture::geometry::SvgPoint;
use crate::ui::picture::text_width;
use crate::ui::state::page_state::ServerArrangement;
use yew::prelude::*;

pub fn draw_clients(view: &ClusterView, on_client: &Callback<ClientId>) -> Html {
    html! { <g class="clients">{ for view.clients.iter().map(|client| draw_client(view, client, on_client)) }</g> }
}

fn draw_client(view: &ClusterView, client: &ClientView, on_client: &Callback<ClientId>) -> Html {
    let id = client.id;
    let letters = view.geometry.font_size;
    let onclick = on_client.reform(move |_: MouseEvent| id);
    let onkeydown = clone!([on_client], move |event: KeyboardEvent| {
        if event.key() == "Enter" {
            event.prevent_default();
            on_client.emit(id);
        }
    });

    let says = client.status.as_deref().map(|says| annotate(client, says));
    let spoken = says.clone().unwrap_or_else(|| say!("stage-client-idle").into());
    let label = say!("stage-client", client = id, leader = client.presumed_leader, says = spoken).to_string();

    let in_ring = view.geometry.arrangement == ServerArrangement::Ring;
    let name = if in_ring { say!("stage-client-name", client = id).into() } else { id.to_string() };
    let half_width = (text_width::width(&name) * 0.47 + 0.7) * letters;
    let half_height = 0.95 * letters;
    let number = |number: f64| format!("{number:.1}");
    let asked = view.geometry.link_path(
        &view.positions,
        Endpoint::Client(id),
        Endpoint::Server(client.presumed_leader),
    );

    html! {
        <g key={id.0} class={classes!("client", client.selected.then_some("selected"))}>
            if client.waits { <path class="belief" d={asked.svg_path_data()} /> }
            <g transform={view.positions.position_of(Endpoint::Client(id)).svg_transform()} tabindex="0" role="button" aria-label={label}
                aria-pressed={client.selected.to_string()} data-client={id.to_string()} {onclick} {onkeydown}>
                <rect class="client-body" x={number(-half_width)} y={number(-half_height)} width={number(2.0 * half_width)} height={number(2.0 * half_height)} rx="7" />
                <text class="client-name" y={number(0.33 * letters)}>{ name }</text>
                if client.waits { { draw_timer(half_width + 12.0) } }
                if let Some(says) = says { { draw_note(view, client, says, half_width) } }
            </g>
        </g>
    }
}

/// Draws a client's timeout. Its progress is animated separately, in each frame.
fn draw_timer(x: f64) -> Html {
    html! {
        <g transform={format!("translate({x:.1} 0) rotate(-90)")}>
            <circle class="client-timer" r="8" />
            <circle class="arc arc-client" r="4" pathLength="100" stroke-dasharray="100 100" />
        </g>
    }
}

/// Draws a client's request or last reply if there is room. A reply that violates linearizability is always
/// drawn.
fn draw_note(view: &ClusterView, client: &ClientView, says: String, half_width: f64) -> Html {
    let in_ring = view.geometry.arrangement == ServerArrangement::Ring;
    let has_room = view.clients.len() <= 2 && (in_ring || view.geometry.has_client_row);
    let class = classes!("client-note", client.is_misled.then_some("fault"), (!in_ring).then_some("beside"));
    let beside = half_width + if client.waits { 26.0 } else { 6.0 };
    let at = if in_ring {
        SvgPoint { x: 0.0, y: 2.1 * view.geometry.font_size }
    } else {
        SvgPoint { x: beside, y: 5.0 }
    };
    html! { if has_room || client.is_misled { <text {class} x={format!("{:.1}", at.x)} y={format!("{:.1}", at.y)}>{ says }</text> } }
}

fn annotate(client: &ClientView, says: &str) -> String {
    match client.queue {
        0 if client.is_misled => say!("stage-client-misled", says).into(),
        0 => says.into(),
        queue => format!("{says} +{queue}"),
    }
}
