//! Draws the clients, each with its request, the server that it asked, and its timeout.

pub mod source;

use super::view_model::{ClientView, ClusterView};
use crate::i18n::say;
use crate::sim::{ClientId, Endpoint};
use crate::ui::browser::hooks::clone;
use crate::ui::picture::geometry::{LABEL_WIDTH, has_note};
use crate::ui::picture::text_width::{self, shortened};
use crate::ui::state::page_state::ServerArrangement;
use yew::prelude::*;

/// The widest note beside a client, and the least that is shown of its request, in em.
const NOTE_WIDTH: f64 = 15.0;
const REQUEST_WIDTH_MIN: f64 = 4.0;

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

    let says: String = match &client.status {
        Some((request, outcome)) => format!("{} {outcome}", shortened(request, NOTE_WIDTH)),
        None => say!("stage-client-idle").into(),
    };
    let in_ring = view.geometry.arrangement == ServerArrangement::Ring;
    let (name, label): (String, String) = match id.local_server() {
        Some(server) => {
            (say!("stage-local-client-name", server).into(), say!("stage-local-client", server, says).into())
        }
        None => (
            if in_ring { say!("stage-client-name", client = id).into() } else { id.to_string() },
            say!("stage-client", client = id, leader = client.presumed_leader, says).into(),
        ),
    };
    let half_width = (text_width::width(&name) * 0.47 + 0.7) * letters;
    let half_height = 0.95 * letters;
    let number = |number: f64| format!("{number:.1}");
    let asked = view.geometry.link_path(
        &view.positions,
        Endpoint::Client(id),
        Endpoint::Server(client.presumed_leader),
    );
    // In rows, a local client stands right above its server.
    let host = if in_ring { id.local_server() } else { None };
    let to_host = host
        .map(|host| view.geometry.link_path(&view.positions, Endpoint::Client(id), Endpoint::Server(host)));

    html! {
        <g key={id.0} class={classes!("client", client.selected.then_some("selected"))}>
            if let Some(path) = to_host { <path class="link" d={path.svg_path_data()} /> }
            if client.waits { <path class="belief" d={asked.svg_path_data()} /> }
            <g transform={view.positions.position_of(Endpoint::Client(id)).svg_transform()} tabindex="0" role="button" aria-label={label}
                aria-pressed={client.selected.to_string()} data-client={id.to_string()} {onclick} {onkeydown}>
                <rect class="client-body" x={number(-half_width)} y={number(-half_height)} width={number(2.0 * half_width)} height={number(2.0 * half_height)} rx="7" />
                <text class="client-name" y={number(0.33 * letters)}>{ name }</text>
                if client.waits { { draw_timer(half_width + 12.0) } }
                { draw_note(view, client, half_width) }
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

/// Draws a client's request, and how it stands.
fn draw_note(view: &ClusterView, client: &ClientView, half_width: f64) -> Option<Html> {
    let (request, outcome) = client.status.as_ref()?;
    if !has_note(client.id, view.clients.len()) && !client.is_stale {
        return None;
    }
    let class = classes!("client-note", (client.is_stale || client.has_given_up).then_some("fault"));
    let request_width = (NOTE_WIDTH - text_width::width(outcome)).clamp(REQUEST_WIDTH_MIN, LABEL_WIDTH);
    let line = format!("{} {outcome}", shortened(request, request_width));
    if view.geometry.arrangement == ServerArrangement::Rows {
        let x = half_width + if client.waits { 26.0 } else { 6.0 };
        return Some(
            html! { <text class={classes!(class, "beside")} x={format!("{x:.1}")} y="5">{ line }</text> },
        );
    }

    // A note that would cross a partition line, or leave the view, takes two lines.
    let letters = view.geometry.font_size;
    let at = view.positions.position_of(Endpoint::Client(client.id));
    let edges =
        view.positions.partition_lines.iter().map(|wall| wall.from.x).chain([0.0, view.geometry.width]);
    let room = edges
        .map(|x| 2.0 * (x - at.x).abs() / letters)
        .filter(|room| *room > 0.0)
        .fold(f64::INFINITY, f64::min);
    Some(html! {
        <text {class} y={format!("{:.1}", 2.1 * letters)}>
            if text_width::width(&line) <= room {
                { line }
            } else {
                <tspan x="0">{ shortened(request, room) }{ " " }</tspan><tspan x="0" dy="1.15em">{ outcome }</tspan>
            }
        </text>
    })
}
