//! Draws a glow behind a server that the caption is about.

use super::view_model::ServerView;
use crate::ui::labels::term_class;
use yew::prelude::*;

/// The radii of a glow's discs, in those of its server.
const GLOW_RADII: [f64; 3] = [1.2, 1.38, 1.56];

pub fn draw_glow(server: &ServerView, radius: f64) -> Html {
    html! {
        <g key={server.id.number()} class={classes!("subject-glow", server.term.map_or("tc", term_class))}
            data-subject={server.id.to_string()} transform={server.place.svg_transform()}>
            { for GLOW_RADII.iter().map(|factor| html! { <circle r={format!("{:.0}", radius * factor)} /> }) }
        </g>
    }
}
