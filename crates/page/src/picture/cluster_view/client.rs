//! Draws the clients, each with its request, the server that it asked, and its timeout.

pub mod source;

use super::label_space::{LabelSpace, PlacedText, Spot, centre_of};
use super::label_text::draw_text;
use super::server_labels::SMALL;
use super::view_model::{ClientView, ClusterView};
use crate::browser::hooks::clone;
use crate::picture::geometry::{ClusterGeometry, LABEL_WIDTH, SvgPoint, has_note};
use crate::picture::text_width::shortened;
use crate::state::page_state::ServerArrangement;
use wavetank_base::i18n::say;
use wavetank_explain::layout::figure::Rect;
use wavetank_sim::{ClientId, Endpoint};
use yew::prelude::*;

/// The room beside a client for its timer.
pub const TIMER_ROOM: f64 = 22.0;
/// The widest note beside a client, and the least that is shown of its request, in em.
const NOTE_WIDTH: f64 = 15.0;
const REQUEST_WIDTH_MIN: f64 = 4.0;

pub fn name_client(client: &ClientView, geometry: ClusterGeometry) -> String {
    match client.id.local_server() {
        Some(server) => say!("stage-local-client-name", server).into(),
        None if client.is_unnamed => say!("stage-idle-client-name").into(),
        None if geometry.arrangement == ServerArrangement::Ring => {
            say!("stage-client-name", client = client.id).into()
        }
        None => client.id.to_string(),
    }
}

pub fn draw_clients(
    view: &ClusterView,
    clients: &[(Rect, Option<PlacedText>)],
    on_client: &Callback<ClientId>,
) -> Html {
    let all =
        view.clients.iter().zip(clients).map(|(client, placed)| draw_client(view, client, placed, on_client));
    html! { <g class="clients"><g>{ for view.clients.iter().map(|client| draw_lines(view, client)) }</g><g>{ for all }</g></g> }
}

/// Draws a client's lines to its own server, and to the one that it has asked. They run behind all notes.
fn draw_lines(view: &ClusterView, client: &ClientView) -> Html {
    let own = Endpoint::Client(client.id);
    let path =
        |server| view.geometry.link_path(&view.positions, own, Endpoint::Server(server)).svg_path_data();
    let in_ring = view.geometry.arrangement == ServerArrangement::Ring;
    // From above the logs, a line would pass another client and seem to begin there.
    let is_near = view.positions.position_of(own).x <= view.geometry.width;
    html! {
        <>
            // In rows, a local client stands right above its server.
            if let Some(host) = client.id.local_server().filter(|_| in_ring) { <path class="link" d={path(host)} /> }
            if client.waits && is_near { <path class="belief" d={path(client.presumed_leader)} /> }
        </>
    }
}

fn draw_client(
    view: &ClusterView,
    client: &ClientView,
    (body, note): &(Rect, Option<PlacedText>),
    on_client: &Callback<ClientId>,
) -> Html {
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
    let name = name_client(client, view.geometry);
    let label = String::from(match id.local_server() {
        Some(server) => say!("stage-local-client", server, says),
        None => say!("stage-client", client = id, leader = client.presumed_leader, says),
    });
    let half_width = (body.right - body.left) / 2.0;
    let half_height = (body.bottom - body.top) / 2.0;
    let note_class = classes!(
        "client-note",
        (client.is_stale || client.has_given_up).then_some("fault"),
        client.is_old.then_some("is-old")
    );
    let number = |number: f64| format!("{number:.1}");

    html! {
        <g key={id.0} class={classes!("client", client.selected.then_some("selected"))}>
            <g transform={view.positions.position_of(Endpoint::Client(id)).svg_transform()} tabindex="0" role="button" aria-label={label}
                aria-pressed={client.selected.to_string()} data-client={id.to_string()} {onclick} {onkeydown}>
                { note.as_ref().map(|note| draw_target(*body, note.area)) }
                <rect class="client-body" x={number(-half_width)} y={number(-half_height)} width={number(2.0 * half_width)} height={number(2.0 * half_height)} rx="7" />
                <text class="client-name" y={number(0.33 * letters)}>{ name }</text>
                if client.waits { { draw_timer(half_width + 12.0) } }
                { note.as_ref().map(|note| draw_text(note, centre_of(*body), note_class)) }
            </g>
        </g>
    }
}

/// Lets a click between a client and its note select the client too.
fn draw_target(body: Rect, note: Rect) -> Html {
    let origin = centre_of(body);
    let both = Rect {
        left: body.left.min(note.left) - origin.x,
        top: body.top.min(note.top) - origin.y,
        right: body.right.max(note.right) - origin.x,
        bottom: body.bottom.max(note.bottom) - origin.y,
    };
    html! { <path d={both.outline(0.0)} fill="none" pointer-events="all" /> }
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

/// Places a client's request, and how it stands. `count` clients are drawn.
pub fn place_note(
    client: &ClientView,
    count: usize,
    body: Rect,
    geometry: ClusterGeometry,
    space: &mut LabelSpace,
) -> Option<PlacedText> {
    let (request, outcome) = client.status.as_ref()?;
    if !has_note(client.id, count) && !client.is_stale {
        return None;
    }

    let centre = centre_of(body);
    let below = Spot::Below(SvgPoint { y: body.bottom + 4.0, ..centre });
    let right = Spot::RightOf(SvgPoint { x: body.right + TIMER_ROOM + 2.0, ..centre });
    let above = Spot::Above(SvgPoint { y: body.top - 4.0, ..centre });
    let left = Spot::LeftOf(SvgPoint { x: body.left - 6.0, ..centre });
    let spots = if geometry.arrangement == ServerArrangement::Rows {
        [right, below, above, left]
    } else {
        [below, above, right, left]
    };

    let mut place = |most, spots: &[Spot]| {
        let request = shortened(request, most);
        let line = vec![format!("{request} {outcome}")];
        let small = SMALL * geometry.font_size;
        space.place_text(
            &[(line.clone(), geometry.font_size), (line, small), (vec![request, outcome.clone()], small)],
            spots,
        )
    };
    // The usual spot is best even on a line, since a note elsewhere may seem to belong to a server.
    place(NOTE_WIDTH, &spots[..1]).or_else(|| {
        [NOTE_WIDTH, LABEL_WIDTH, REQUEST_WIDTH_MIN].into_iter().find_map(|most| place(most, &spots))
    })
}
