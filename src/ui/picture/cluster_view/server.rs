//! Draws one server in the cluster view, with its labels, timer and disk.

use super::message::{MessageDrawing, RoundedMessageAngle};
use super::server_shapes;
use super::view_model::{ServerView, UnsentMessageView};
use crate::i18n::{LocalizedText, say};
use crate::raft::{RoleName, ServerId};
use crate::ui::browser::hooks::clone;
use crate::ui::labels;
use crate::ui::picture::geometry::{
    BADGED_RADIUS_MIN, BezierPath, ClusterGeometry, RADIUS, ServerLabelPlacement, SvgPoint,
};
use crate::ui::picture::{describe_side, join_clauses, role_key, text_width};
use crate::ui::state::run_store::membership::MembershipStatus;
use crate::ui::widgets::localized_html::IntoHtml;
use yew::prelude::*;

/// The height of a row with room for role, term and remark, in CSS pixels.
const THREE_LINES: f64 = 58.0;

#[derive(Clone, PartialEq, Properties)]
pub struct ServerGlyphProps {
    pub server: ServerView,
    pub geometry: ClusterGeometry,
    /// The server's position while the user drags it.
    #[prop_or_default]
    pub dragged: Option<SvgPoint>,
    /// The server's side, `A` or `B`, while the user chooses a partition.
    #[prop_or_default]
    pub side: Option<char>,
    /// The positions of all servers, towards which unsent messages point.
    pub places: Vec<SvgPoint>,
    /// Called when a pointer is pressed on the server.
    pub on_down: Callback<(ServerId, PointerEvent)>,
    /// Called when the server is activated by the keyboard or a screen reader.
    pub on_choose: Callback<ServerId>,
}

/// One server in the cluster view.
#[component]
pub fn ServerGlyph(props: &ServerGlyphProps) -> Html {
    let ServerGlyphProps { server, geometry, dragged, side, places, on_down, on_choose } = props;
    let id = server.id;
    let at = dragged.unwrap_or(server.place);
    let radius = geometry.server_radius();
    let scale = radius / RADIUS;

    let onpointerdown = on_down.reform(move |event: PointerEvent| (id, event));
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
    // Handle only a screen reader's clicks. A pointer's click is handled as the end of a drag.
    let onclick = clone!([on_choose], move |event: MouseEvent| {
        if event.detail() == 0 {
            on_choose.emit(id);
        }
    });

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
            aria-label={aria_label(server, *side)} aria-pressed={server.selected.to_string()}
            {onpointerdown} {onkeydown} {onclick}>
            <circle class="halo" r={(radius + 6.0).to_string()} />
            if server.in_violation { { draw_violation_mark(radius) } }
            // Text keeps its size on a smaller server.
            <g transform={format!("scale({scale:.3})")} font-size={format!("{:.3}em", 1.0 / scale.min(1.0))}>
                { server_shapes::body(server) }
                // The timer's progress is animated separately, in each frame.
                if server.election {
                    <circle class="arc arc-election" r="36" pathLength="100" stroke-dasharray="100 100" transform="rotate(-90)" />
                }
                if server.writes > 0 { { draw_disk(server.writes - 1) } }
                if server.inbox > 0 { { draw_queue(server.inbox) } }
            </g>
            { draw_labels(server, *geometry) }
            if let Some(value) = &server.value { { draw_value(value, radius) } }
            { for server.waiting.iter().enumerate().map(|(n, waiting)| draw_waiting_message(server, n, waiting, places, radius)) }
            if let Some(side) = side { { draw_side(*side, radius) } }
        </g>
    }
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

fn draw_value(value: &str, radius: f64) -> Html {
    html! { <text class="server-value beside" x={format!("{:.0}", radius + 14.0)} y="9">{ value }</text> }
}

fn draw_side(side: char, radius: f64) -> Html {
    html! {
        <g class={classes!("side", (side == 'B').then_some("b"))} transform={format!("translate({:.0} {:.0})", radius * 0.85, -radius * 0.85)}>
            <circle r="15" />
            <text y="6">{ side }</text>
        </g>
    }
}

fn draw_short_vote(vote: ServerId, radius: f64) -> Html {
    html! { <text class="server-vote" y={format!("{:.0}", -radius - 3.0)}>{ say!("stage-voted-short", vote).into_html() }</text> }
}

/// Draws a server's term, role and remark.
fn draw_labels(server: &ServerView, geometry: ClusterGeometry) -> Html {
    let radius = geometry.server_radius();
    let letters = geometry.font_size;
    let term = server.term.filter(|_| server.member != MembershipStatus::Retired);
    let badge = |at: SvgPoint, text: String, left: f64| {
        let width = (text_width::width(&text) * 0.9 + 0.9).max(1.4) * letters;
        html! {
            <g class={classes!("term-badge", term.map(labels::term_class))} transform={at.moved(width * left, 0.0).svg_transform()}>
                <rect x={format!("{:.1}", -width / 2.0)} y={format!("{:.1}", -0.7 * letters)} width={format!("{width:.1}")}
                    height={format!("{:.1}", 1.4 * letters)} rx={format!("{:.1}", 0.7 * letters)} />
                <text y={format!("{:.1}", 0.32 * letters)}>{ text }</text>
            </g>
        }
    };
    let named = |at: SvgPoint, left| term.map(|term| badge(at, say!("stage-term", term).into(), left));

    let role =
        classes!("server-name", (server.up && server.role == Some(RoleName::Leader)).then_some("leads"));
    let remark = status_remark(server);
    let corner = match radius < BADGED_RADIUS_MIN {
        true => SvgPoint { x: radius + 0.6 * letters, y: 0.0 },
        false => SvgPoint { x: radius * 0.8, y: radius * 0.8 },
    };
    match geometry.labels() {
        ServerLabelPlacement::Corner => html! {
            <>
                { for term.map(|term| badge(corner, term.to_string(), 0.0)) }
                if let Some(vote) = server.voted_for.filter(|_| geometry.rows.pitch >= 2.0 * radius + 16.0) {
                    { draw_short_vote(vote, radius) }
                }
            </>
        },
        ServerLabelPlacement::Beside => {
            // A low row has two lines. The remark replaces a role that the server's shape shows too.
            let has_three_lines = geometry.rows.pitch >= THREE_LINES;
            let remark = remark.filter(|_| has_three_lines || server.up && !server.paused);
            let x = format!("{:.0}", radius + 12.0);
            html! {
                <>
                    // The gap between the server and its labels takes clicks too.
                    <rect x={format!("{radius:.0}")} y="-18" width="24" height="36" fill="transparent" />
                    if has_three_lines || remark.is_none() {
                        <text class={classes!(role, "beside")} x={x.clone()} y="-6">{ role_text(server).into_html() }</text>
                    }
                    { for named(SvgPoint { x: radius + 10.0, y: 11.0 }, 0.5) }
                    if let Some(remark) = remark {
                        <text class="server-remark beside" {x} y={if has_three_lines { "36" } else { "-6" }}>{ remark }</text>
                    }
                </>
            }
        }
        ServerLabelPlacement::Below => html! {
            <>
                { for named(SvgPoint { x: 0.0, y: radius + 5.0 + 0.7 * letters }, 0.0) }
                // Followers get no role label, so that the other roles stand out.
                if role_text(server) != say!("stage-role", role = "follower") {
                    <text class={role} y={format!("{:.0}", radius + 6.0 + 2.4 * letters)}>{ role_text(server).into_html() }</text>
                }
                { draw_remark(server, geometry) }
            </>
        },
    }
}

/// Returns a remark on a server's faulty disk or clock, or else on its membership, or else on its vote.
fn status_remark(server: &ServerView) -> Option<String> {
    let is_outsider =
        server.member == MembershipStatus::Outside && server.up && server.role != Some(RoleName::Follower);
    let fault = server.machine_fault.map(|oddity| say!("stage-oddity", oddity).into());
    fault
        .or(is_outsider.then(|| say!("stage-role", role = "outside").into()))
        .or(server.configuration.as_ref().map(labels::configuration_text))
        .or(server.voted_for.map(|vote| say!("stage-voted", vote).into()))
}

/// Draws the remark above a server in the ring, shifted sideways if needed to stay inside the view.
fn draw_remark(server: &ServerView, geometry: ClusterGeometry) -> Html {
    // A site's frame is too narrow for this remark, which the caption makes too.
    let minority = server.reaches.filter(|_| geometry.site_grid.is_none());
    let reaches = minority.map(|it| say!("stage-reaches", have = it.have, of = it.of, needs = it.needs()));
    let Some(line) = reaches.map(String::from).or_else(|| status_remark(server)) else { return html! {} };

    let half = text_width::width(&line) * geometry.font_size * 0.47 + 4.0;
    let x = server.place.x.max(half).min(geometry.width - half) - server.place.x;
    let y = if server.votes.is_empty() { "-46" } else { "-58" };
    let is_fault = minority.is_some() || server.machine_fault.is_some();
    html! { <text class={classes!("server-remark", is_fault.then_some("fault"))} x={format!("{x:.0}")} {y}>{ line }</text> }
}

/// Returns the label for a server's role, or for a state such as crashed or paused.
fn role_text(server: &ServerView) -> LocalizedText {
    let role = match (server.member, server.role) {
        (MembershipStatus::Retired, _) => "retired",
        _ if !server.up => "crashed",
        _ if server.paused => "paused",
        (MembershipStatus::Outside, Some(RoleName::Follower)) => "outside",
        (MembershipStatus::Learner, Some(RoleName::Follower)) => "learner",
        (_, role) => role.map_or("unknown", role_key),
    };
    match server.transfer_target {
        Some(to) if role == "leader" => say!("stage-handing", to),
        _ => say!("stage-role", role),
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
