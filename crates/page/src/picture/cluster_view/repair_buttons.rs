//! The buttons that repair what is broken, in its place: *Restart* at a crashed server, and *Heal* at a partition.

use super::label_space::{LabelSpace, Spot, centre_of, list_nearby};
use super::view_model::{ClusterView, ServerView};
use crate::browser::dom;
use crate::browser::hooks::clone;
use crate::commands;
use crate::picture::geometry::{ClusterGeometry, ServerLabelPlacement, SvgPoint};
use crate::picture::text_width;
use crate::state::page_state::ServerArrangement;
use crate::state::run_store::RunStore;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_explain::layout::figure::Rect;
use wavetank_sim::Action;
use yew::prelude::*;

/// A button's height, and the room that it adds to its label's width, in em.
const HEIGHT: f64 = 1.8;
const PADDING: f64 = 1.0;
const RESTART_SIGN: &str = "↻";

/// A button that has got its room.
pub struct Repair {
    pub area: Rect,
    label: String,
    spoken: LocalizedText,
    action: Action,
}

pub fn place_repairs(view: &ClusterView, space: &mut LabelSpace) -> Vec<Repair> {
    let geometry = view.geometry;
    let letters = geometry.font_size;
    let mut place = |label: String, spots: &mut dyn Iterator<Item = Spot>| {
        let height = match geometry.arrangement {
            ServerArrangement::Ring => HEIGHT * letters,
            ServerArrangement::Rows => (HEIGHT * letters).min(geometry.rows.pitch - 1.0),
        };
        Some((space.take((text_width::width(&label) + PADDING).max(HEIGHT) * letters, height, spots)?, label))
    };

    let mut repairs = Vec::new();
    for server in view.servers.iter().filter(|server| !server.has_left()) {
        let (label, action) = match (server.up, server.paused) {
            (false, _) => (say!("act-restart"), Action::Restart { server: server.id }),
            (true, true) => (say!("act-resume-server"), Action::Resume { server: server.id }),
            (true, false) => continue,
        };
        let spoken = say!("palette-act-on", act = label.clone(), server = server.id);
        // Beside small servers there is room only for a sign.
        let word = (geometry.labels() != ServerLabelPlacement::Corner).then(|| label.to_string());
        let placed = word
            .into_iter()
            .chain([RESTART_SIGN.into()])
            .find_map(|label| place(label, &mut list_spots(server, geometry)));
        repairs.extend(placed.map(|(area, label)| Repair { area, label, spoken, action }));
    }

    let heal = place_heal_button(view).and_then(|at| {
        place(say!("act-heal").into(), &mut list_nearby(at, 0.5 * letters, 6).map(Spot::Centre))
    });
    repairs.extend(heal.map(|(area, label)| Repair {
        area,
        label,
        spoken: say!("stage-heal"),
        action: Action::Heal,
    }));
    repairs
}

fn list_spots(server: &ServerView, geometry: ClusterGeometry) -> impl Iterator<Item = Spot> {
    let gap = geometry.server_radius() + 3.0;
    let at = |x, y| server.place.moved(x, y);
    let spots = [Spot::Above(at(0.0, -gap)), Spot::LeftOf(at(-gap, 0.0)), Spot::RightOf(at(gap, 0.0))];
    spots.into_iter().skip(usize::from(geometry.arrangement == ServerArrangement::Rows))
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

pub fn draw_repairs(repairs: &[Repair], run_store: &RunStore) -> Html {
    html! { <g class="repairs">{ for repairs.iter().map(|repair| draw_button(run_store, repair)) }</g> }
}

fn draw_button(run_store: &RunStore, Repair { area, label, spoken, action }: &Repair) -> Html {
    let at = centre_of(*area);
    // The outline lies within the button's room.
    let width = area.right - area.left - 1.0;
    let height = area.bottom - area.top - 1.0;

    // The button goes away once it is pressed, so a server takes over the focus.
    let successor = match action {
        Action::Restart { server } | Action::Resume { server } => {
            format!(".stage .server[data-server={server}]")
        }
        _ => ".stage .server".into(),
    };
    let repair = Callback::from(clone!([run_store, action], move |event: Event| {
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
