//! One server on the stage.

use super::glyphs;
use super::view::{ServerView, WaitingView};
use crate::i18n::{Said, say};
use crate::raft::{RoleName, ServerId};
use crate::ui::picture::geometry::{Geometry, Point};
use crate::ui::picture::{in_a_row, role_key};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::tank::place::Place;
use crate::ui::words;
use yew::prelude::*;

/// What a server on the stage needs.
#[derive(Clone, PartialEq, Properties)]
pub struct ServerGlyphProps {
    /// The server.
    pub server: ServerView,
    /// Its radius.
    pub radius: f64,
    /// Where it is dragged to, if it is.
    #[prop_or_default]
    pub dragged: Option<Point>,
    /// The side it is on, while a partition is put together.
    #[prop_or_default]
    pub side: Option<char>,
    /// Where the peers stand, for messages that wait.
    pub places: Vec<Point>,
    /// The pointer went down on it.
    pub on_down: Callback<(ServerId, PointerEvent)>,
    /// It was chosen by key or click.
    pub on_choose: Callback<ServerId>,
}

/// One server on the stage.
#[component]
pub fn ServerGlyph(props: &ServerGlyphProps) -> Html {
    let ServerGlyphProps { server, radius, dragged, side, places, on_down, on_choose } = props;
    let id = server.id;
    let at = dragged.unwrap_or(server.place);
    let scale = radius / glyphs::RADIUS;
    let onpointerdown = on_down.reform(move |event: PointerEvent| (id, event));
    let onkeydown = {
        // While a partition is put together, Enter cuts it, and Space chooses a side.
        let (on_choose, key) = (on_choose.clone(), if side.is_some() { " " } else { "Enter" });
        move |event: KeyboardEvent| {
            if event.key() == key {
                event.stop_propagation();
                event.prevent_default();
                on_choose.emit(id);
            }
        }
    };
    // A click without a pointer: from a screen reader.
    let onclick = {
        let on_choose = on_choose.clone();
        move |event: MouseEvent| {
            if event.detail() == 0 {
                on_choose.emit(id);
            }
        }
    };
    let class = classes!(
        "server",
        server.selected.then_some("selected"),
        (!server.up).then_some("is-down"),
        server.paused.then_some("is-paused"),
        dragged.is_some().then_some("dragged")
    );
    html! {
        <g {class} transform={format!("translate({:.1} {:.1})", at.x, at.y)} tabindex="0" role="button"
            data-server={id.to_string()}
            aria-label={label(server)} aria-pressed={server.selected.to_string()}
            {onpointerdown} {onkeydown} {onclick}>
            <circle class="halo" r={(radius + 15.0).to_string()} />
            if server.accused {
                <g class="accused">
                    <title>{ say!("stage-accused").into_html() }</title>
                    <circle r={(radius + 16.0).to_string()} />
                    <text x={(-radius * 0.8).to_string()} y={(-radius * 0.95).to_string()}>{ "✕" }</text>
                </g>
            }
            // Text keeps its size on a smaller server.
            <g transform={format!("scale({scale:.3})")} font-size={format!("{:.3}em", 1.0 / scale.min(1.0))}>
                <circle class="arc-track" r="50" />
                { arcs(server) }
                { glyphs::body(server) }
                { disk(server) }
                if server.inbox > 0 {
                    <g class="inbox" transform="translate(-40 34)">
                        <rect x="-15" y="-10" width="30" height="20" rx="4" />
                        <text y="5">{ format!("✉{}", server.inbox) }</text>
                    </g>
                }
            </g>
            <text class="server-name" y={Geometry::label_drop(*radius).to_string()}>
                <tspan class={classes!("role", (server.up && server.role == Some(RoleName::Leader)).then_some("leads"))}>{ word(server).into_html() }</tspan>
                if let Some(oddity) = server.oddity { <tspan class="role" x="0" dy="1.1em">{ say!("stage-oddity", oddity).into_html() }</tspan> }
            </text>
            { for server.waiting.iter().enumerate().map(|(n, waiting)| wait(server, n, waiting, places, *radius)) }
            if let Some(side) = side {
                <g class={classes!("side", (*side == 'B').then_some("b"))} transform={format!("translate({:.0} {:.0})", radius * 0.85, -radius * 0.85)}>
                    <circle r="15" />
                    <text y="6">{ *side }</text>
                </g>
            }
        </g>
    }
}

/// What stands beside its name.
fn word(server: &ServerView) -> Said {
    let role = match (server.member, server.role) {
        (Place::Retired, _) => "retired",
        _ if !server.up => "crashed",
        _ if server.paused => "paused",
        (Place::Outside, Some(RoleName::Candidate)) => "candidateOutside",
        (Place::Outside, Some(RoleName::PreCandidate)) => "preCandidateOutside",
        (Place::Outside, Some(RoleName::Follower)) => "outside",
        (Place::Learner, Some(RoleName::Follower)) => "learner",
        (_, role) => role.map_or("unknown", role_key),
    };
    match server.handing {
        Some(to) if role == "leader" => say!("stage-handing", to),
        _ => say!("stage-role", role),
    }
}

/// All that the picture shows of it, in words.
fn label(server: &ServerView) -> String {
    let role = match (server.member, server.up) {
        (Place::Retired, _) => "retired",
        (_, false) => "crashed",
        (_, true) => server.role.map_or("unknown", role_key),
    };
    let parts = [
        Some(say!("stage-role", role)),
        server.paused.then(|| say!("stage-role", role = "paused")),
        server.member.words(),
        server.snapshot.map(|_| say!("stage-receives-snapshot")),
        server.oddity.map(|oddity| say!("stage-oddity", oddity)),
        server.handing.map(|to| say!("stage-hands-over", to)),
        server
            .log
            .zip(server.term)
            .filter(|_| server.member != Place::Retired)
            .map(|((committed, entries), term)| say!("stage-entries", term, committed, entries)),
    ];
    in_a_row(server.name(), parts.into_iter().flatten())
}

/// The timers. The painter fills in how far they are.
fn arcs(server: &ServerView) -> Html {
    html! {
        <>
            if server.election {
                <circle class={classes!("arc", "arc-election", words::term_class(server.term.unwrap_or_default()))} r="50"
                    pathLength="100" stroke-dasharray="100 100" transform="rotate(-90)" />
            }
            if server.heartbeat {
                <circle class="arc arc-heartbeat" r="50" pathLength="100" stroke-dasharray="100 100"
                    transform="rotate(-90)" />
            }
        </>
    }
}

/// A write under way: a small disk that fills, with how many wait behind it.
fn disk(server: &ServerView) -> Html {
    let Some(behind) = server.writes.checked_sub(1) else { return html! {} };
    html! {
        <g class="disk" transform="translate(40 34)">
            <title>{ say!("stage-writes").into_html() }</title>
            <circle class="disk-body" r="12" />
            <circle class="arc arc-disk" r="9" pathLength="100" stroke-dasharray="100 100" transform="rotate(-90)" />
            if behind > 0 {
                <text class="disk-behind" x="20" y="5">{ format!("+{behind}") }</text>
            } else {
                <circle class="disk-hub" r="2.5" />
            }
        </g>
    }
}

/// A message that waits for the disk, at the edge towards its receiver.
fn wait(server: &ServerView, n: usize, waiting: &WaitingView, places: &[Point], radius: f64) -> Html {
    let to = places.get(waiting.to.slot()).copied().unwrap_or_default();
    let length = server.place.distance(to).max(1.0);
    let out = radius + 13.0;
    let (x, y) = ((to.x - server.place.x) / length * out, (to.y - server.place.y) / length * out);
    html! {
        <g key={n} class="waits" transform={format!("translate({x:.1} {y:.1}) scale(0.85)")}>
            <title>{ say!("stage-waits", to = waiting.to).into_html() }</title>
            <circle class="waits-ring" r="14" />
            { glyphs::message(waiting.glyph) }
        </g>
    }
}
