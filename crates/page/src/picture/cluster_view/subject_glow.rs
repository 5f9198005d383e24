//! Draws a glow behind a server or client that the caption is about.

use super::view_model::ServerView;
use crate::labels::term_class;
use wavetank_explain::layout::figure::Rect;
use wavetank_sim::ClientId;
use yew::prelude::*;

/// The radii of a glow's discs, in those of its server.
const GLOW_RADII: [f64; 3] = [1.2, 1.38, 1.56];
/// How far the layers of a client's glow reach beyond its body, in pixels.
const GLOW_MARGINS: [f64; 3] = [3.0, 6.0, 9.0];

pub fn draw_glow(server: &ServerView, radius: f64) -> Html {
    html! {
        <g key={server.id.number()} class={classes!("subject-glow", server.term.map_or("tc", term_class))}
            data-subject={server.id.to_string()} transform={server.place.svg_transform()}>
            { for GLOW_RADII.iter().map(|factor| html! { <circle r={format!("{:.0}", radius * factor)} /> }) }
        </g>
    }
}

pub fn draw_client_glow(id: ClientId, body: Rect) -> Html {
    let layer = |margin: &f64| {
        let area = [
            body.left - margin,
            body.top - margin,
            body.right - body.left + 2.0 * margin,
            body.bottom - body.top + 2.0 * margin,
            7.0 + margin,
        ];
        let [x, y, width, height, rx] = area.map(|it| format!("{it:.1}"));
        html! { <rect {x} {y} {width} {height} {rx} /> }
    };
    html! { <g class="subject-glow at-client" data-subject={id.to_string()}>{ for GLOW_MARGINS.iter().map(layer) }</g> }
}
