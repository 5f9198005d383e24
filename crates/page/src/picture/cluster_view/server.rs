//! Draws one server in the cluster view, with its labels, timer and disk.

use super::label_space::PlacedText;
use super::label_text::draw_text;
use super::message::{MessageDrawing, RoundedMessageAngle};
use super::server_labels::ServerLabels;
use super::server_shapes;
use super::view_model::{ServerView, UnsentMessageView};
use crate::browser::dom;
use crate::labels;
use crate::picture::geometry::{BezierPath, ClusterGeometry, RADIUS, ServerLabelPlacement, SvgPoint};
use crate::picture::{describe_side, join_clauses, role_key};
use crate::state::run_store::membership::MembershipStatus;
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::say;
use wavetank_raft::{RoleName, ServerId};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct ServerGlyphProps {
    pub server: ServerView,
    pub labels: ServerLabels,
    pub geometry: ClusterGeometry,
    /// The server's position while the user drags it.
    #[prop_or_default]
    pub dragged: Option<SvgPoint>,
    /// The server's side, `A` or `B`, while the user chooses a partition.
    #[prop_or_default]
    pub side: Option<char>,
    /// Whether the server takes part, while the user chooses the servers of a round.
    #[prop_or_default]
    pub is_chosen: Option<bool>,
    /// The positions of all servers, towards which unsent messages point.
    pub places: Vec<SvgPoint>,
    /// Called when the server is clicked, or activated by the keyboard.
    pub on_choose: Callback<ServerId>,
}

/// One server in the cluster view.
#[component]
pub fn ServerGlyph(props: &ServerGlyphProps) -> Html {
    let ServerGlyphProps { server, labels, geometry, dragged, side, is_chosen, places, on_choose } = props;
    let id = server.id;
    let at = dragged.unwrap_or(server.place);
    let radius = geometry.server_radius();
    let scale = radius / RADIUS;

    let onkeydown = {
        // While the user chooses a partition, Space toggles the side. Enter on a chosen server applies the partition.
        let on_choose = on_choose.clone();
        let side = *side;
        move |event: KeyboardEvent| {
            if event.key() == " " && side.is_some() || event.key() == "Enter" && side != Some('B') {
                event.stop_propagation();
                event.prevent_default();
                on_choose.emit(id);
            }
        }
    };
    // A menu that opened on the finger's release would get the click that follows. A drag's click goes to the whole view.
    let onclick = on_choose.reform(move |_: MouseEvent| id);

    let class = classes!(
        "server",
        server.selected.then_some("selected"),
        (!server.up).then_some("is-down"),
        server.paused.then_some("is-paused"),
        dragged.is_some().then_some("dragged")
    );
    html! {
        <g {class} transform={at.svg_transform()} tabindex="0" role="button"
            data-server={id.to_string()}
            aria-label={aria_label(server, *side)} aria-pressed={is_chosen.unwrap_or(server.selected).to_string()}
            {onkeydown} {onclick}>
            <circle class="halo" r={(radius + 6.0).to_string()} />
            if let Some(is_chosen) = is_chosen { <circle class={classes!("choice-ring", is_chosen.then_some("chosen"))} r={(radius + 5.0).to_string()} /> }
            if server.in_violation { { draw_violation_mark(radius) } }
            // Text keeps its size on a smaller server.
            <g transform={format!("scale({scale:.3})")} font-size={format!("{:.3}em", 1.0 / scale.min(1.0))}>
                { server_shapes::body(server, *geometry) }
                // The timer's progress is animated separately, in each frame.
                if server.election {
                    <circle class="arc arc-election" r="36" pathLength="100" stroke-dasharray="100 100" transform="rotate(-90)" />
                }
                if server.writes > 0 { { draw_disk(server.writes - 1) } }
                if server.inbox > 0 { { draw_queue(server.inbox) } }
            </g>
            // The gap between the server and its labels takes clicks too.
            if geometry.labels() == ServerLabelPlacement::Beside { <rect x={format!("{radius:.0}")} y="-18" width="24" height="36" fill="transparent" /> }
            { draw_labels(server, labels) }
            if server.is_guest { { draw_guest_badge(radius) } }
            { for server.waiting.iter().enumerate().map(|(n, waiting)| draw_waiting_message(server, n, waiting, places, radius)) }
            if let Some(side) = side { { draw_side(*side, radius) } }
        </g>
    }
}

/// Returns the server whose drawing an event has hit.
pub fn find_server(event: &Event) -> Option<ServerId> {
    dom::closest(event, ".server")?.get_attribute("data-server")?.parse().ok()
}

fn draw_violation_mark(radius: f64) -> Html {
    html! {
        <g class="accused">
            <title>{ say!("stage-accused").into_html() }</title>
            <circle r={(radius + 7.0).to_string()} />
            <text x={(-radius - 6.0).to_string()} y={(-radius * 0.8).to_string()}>{ "✕" }</text>
        </g>
    }
}

/// The messages that wait for a paused server.
fn draw_queue(count: usize) -> Html {
    html! {
        <g class="inbox" transform="translate(-38 24)">
            <rect x="-15" y="-10" width="30" height="20" rx="4" />
            <text y="5">{ format!("✉{count}") }</text>
        </g>
    }
}

/// Marks a server that runs the learner's code, opposite its term.
fn draw_guest_badge(radius: f64) -> Html {
    html! {
        <g class="guest-badge" transform={format!("translate({:.0} {:.0})", 2.0 - 0.6 * radius, radius - 2.0)}>
            <rect x="-21" y="-8" width="42" height="16" rx="8" />
            <text y="4">{ say!("stage-guest").into_html() }</text>
        </g>
    }
}

fn draw_side(side: char, radius: f64) -> Html {
    html! {
        <g class={classes!("side", (side == 'B').then_some("b"))} transform={format!("translate({:.0} {:.0})", radius * 0.85, -radius * 0.85)}>
            <circle r="15" />
            <text y="6">{ side }</text>
        </g>
    }
}

fn draw_labels(server: &ServerView, labels: &ServerLabels) -> Html {
    let draw =
        |text: &Option<PlacedText>, class| text.as_ref().map(|text| draw_text(text, server.place, class));
    let leads = server.up && server.role == Some(RoleName::Leader);
    let is_fault = server.reaches.is_some() || server.machine_fault.is_some();
    let badge = labels.term.as_ref().map(|PlacedText { area, .. }| {
        let height = area.bottom - area.top;
        let numbers = [area.left - server.place.x, area.top - server.place.y, area.right - area.left, height, height / 2.0];
        let [x, y, width, height, rx] = numbers.map(|number| format!("{number:.1}"));
        html! { <g class={classes!("term-badge", server.term.map(labels::term_class))}><rect {x} {y} {width} {height} {rx} />{ draw(&labels.term, Classes::new()) }</g> }
    });
    html! {
        <>
            { badge }
            { draw(&labels.role, classes!("server-name", leads.then_some("leads"))) }
            { draw(&labels.remark, classes!("server-remark", is_fault.then_some("fault"))) }
            { draw(&labels.value, classes!("server-value")) }
        </>
    }
}

/// Describes a server for a screen reader.
fn aria_label(server: &ServerView, chosen_side: Option<char>) -> String {
    let role = match (server.member, server.up) {
        (MembershipStatus::Retired, _) => "retired",
        (_, false) => "crashed",
        (_, true) => server.role.map_or("unknown", role_key),
    };
    let parts = [
        Some(say!("stage-role", role)),
        server.paused.then(|| say!("stage-role", role = "paused")),
        server.member.label(),
        server
            .configuration
            .as_ref()
            .map(|own| say!("stage-configuration-spoken", text = labels::configuration_text(own))),
        server.voted_for.map(|vote| say!("stage-voted", vote)),
        server.reaches.map(|it| say!("stage-reaches", have = it.have, of = it.of, needs = it.needs())),
        server.snapshot.map(|_| say!("stage-receives-snapshot")),
        server.machine_fault.map(|oddity| say!("stage-oddity", oddity)),
        server.transfer_target.map(|to| say!("stage-hands-over", to)),
        server
            .log
            .zip(server.term)
            .filter(|_| server.member != MembershipStatus::Retired)
            .map(|((committed, entries), term)| say!("stage-entries", term, committed, entries)),
        match chosen_side {
            Some(side) => Some(say!("stage-chosen-side", side = side.to_string())),
            None => server.side.map(|side| describe_side(server.id, side)),
        },
    ];
    join_clauses(server.name(), parts.into_iter().flatten())
}

/// Draws a write in progress as a small disk that fills, with the number of writes queued behind it.
fn draw_disk(behind: usize) -> Html {
    html! {
        <g class="disk" transform="translate(36 22)">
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

/// Draws a message that waits for a disk write, on the side of the server that faces its receiver.
fn draw_waiting_message(
    server: &ServerView,
    n: usize,
    waiting: &UnsentMessageView,
    places: &[SvgPoint],
    radius: f64,
) -> Html {
    let to = places.get(waiting.to.slot()).copied().unwrap_or_default();
    let at = SvgPoint::default().towards(
        to.moved(-server.place.x, -server.place.y),
        (radius + 13.0) / server.place.distance(to).max(1.0),
    );
    html! {
        <g key={n} class="waits" transform={at.svg_transform()}>
            <title>{ say!("stage-waits", to = waiting.to).into_html() }</title>
            <circle class="waits-ring" r="10" />
            { MessageDrawing::new(&waiting.glyph, RoundedMessageAngle::of(BezierPath::straight(server.place, to))).into_svg() }
        </g>
    }
}
