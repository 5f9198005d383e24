//! The buttons that repair what is broken, in its place: *Restart* at a crashed server, and *Heal* at a partition.

use super::view_model::{ClusterView, ServerView};
use crate::i18n::{LocalizedText, say};
use crate::sim::Action;
use crate::ui::browser::dom;
use crate::ui::browser::hooks::clone;
use crate::ui::commands;
use crate::ui::picture::geometry::{ClusterGeometry, ServerLabelPlacement, SvgPoint};
use crate::ui::picture::text_width;
use crate::ui::state::page_state::ServerArrangement;
use crate::ui::state::run_store::RunStore;
use crate::ui::state::run_store::membership::MembershipStatus;
use yew::prelude::*;

/// A button's height, and the room that it adds to its label's width, in em.
const HEIGHT: f64 = 1.8;
const PADDING: f64 = 1.0;
const RESTART_SIGN: &str = "↻";

pub fn draw_repairs(view: &ClusterView, run_store: &RunStore) -> Html {
    let geometry = view.geometry;
    let restarts =
        view.servers.iter().filter(|server| server.member != MembershipStatus::Retired).filter_map(
            |server| {
                let (label, action) = match (server.up, server.paused) {
                    (false, _) => (say!("act-restart"), Action::Restart { server: server.id }),
                    (true, true) => (say!("act-resume-server"), Action::Resume { server: server.id }),
                    (true, false) => return None,
                };
                let spoken = say!("palette-act-on", act = label.clone(), server = server.id);
                // Beside small servers there is room only for a sign.
                let label = if geometry.labels() == ServerLabelPlacement::Corner {
                    RESTART_SIGN.into()
                } else {
                    label.to_string()
                };
                let at = place_at_server(server, geometry, width_of(&label, geometry));
                Some(draw_button(run_store, geometry, at, (label, spoken), action))
            },
        );

    let heal = place_heal_button(view).map(|at| {
        draw_button(run_store, geometry, at, (say!("act-heal").into(), say!("stage-heal")), Action::Heal)
    });
    html! { <g class="repairs">{ for restarts.chain(heal) }</g> }
}

fn place_heal_button(view: &ClusterView) -> Option<SvgPoint> {
    if let Some(grid) = view.geometry.site_grid {
        return view.links.iter().any(|link| link.cut_ab || link.cut_ba).then(|| grid.place_heal_button());
    }
    let line = view.positions.partition_lines.first()?;
    Some(match view.geometry.arrangement {
        ServerArrangement::Ring => line.to,
        ServerArrangement::Rows => line.from,
    })
}

fn width_of(label: &str, geometry: ClusterGeometry) -> f64 {
    (text_width::width(label) + PADDING).max(HEIGHT) * geometry.font_size
}

/// Returns the centre of a server's button: above it in a ring, and before it in a row.
fn place_at_server(server: &ServerView, geometry: ClusterGeometry, width: f64) -> SvgPoint {
    let gap = geometry.server_radius() + 3.0;
    match geometry.arrangement {
        ServerArrangement::Ring => server.place.moved(0.0, -gap - HEIGHT / 2.0 * geometry.font_size),
        ServerArrangement::Rows => server.place.moved(-gap - width / 2.0, 0.0),
    }
}

fn draw_button(
    run_store: &RunStore,
    geometry: ClusterGeometry,
    at: SvgPoint,
    (label, spoken): (String, LocalizedText),
    action: Action,
) -> Html {
    let (width, height) = (width_of(&label, geometry), HEIGHT * geometry.font_size);
    let inside =
        |centre: f64, size: f64, room: f64| centre.min(room - size / 2.0 - 1.0).max(size / 2.0 + 1.0);
    let at = SvgPoint { x: inside(at.x, width, geometry.width), y: inside(at.y, height, geometry.height) };

    // The button goes away once it is pressed, so a server takes over the focus.
    let successor = match action {
        Action::Restart { server } | Action::Resume { server } => {
            format!(".stage .server[data-server={server}]")
        }
        _ => ".stage .server".into(),
    };
    let repair = Callback::from(clone!([run_store], move |event: Event| {
        // The cluster view would select a message that passes behind the button.
        event.stop_propagation();
        commands::dispatch_action(&run_store, action.clone());
    }));
    let onclick = repair.reform(|event: MouseEvent| event.into());
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" {
            repair.emit(event.into());
            dom::focus(dom::query(&successor));
        }
    };
    html! {
        <g key={spoken.to_string()} class="repair" role="button" tabindex="0" aria-label={spoken.to_string()} transform={at.svg_transform()} {onclick} {onkeydown}>
            <rect x={format!("{:.1}", -width / 2.0)} y={format!("{:.1}", -height / 2.0)} width={format!("{width:.1}")} height={format!("{height:.1}")} rx="7" />
            <text y="0.35em">{ label }</text>
        </g>
    }
}
