//! Links between servers, and clients with whom they believe in.

use super::view::{ClientView, LinkView, StageView};
use crate::i18n::say;
use crate::raft::ServerId;
use crate::sim::{ClientId, Endpoint};
use crate::ui::browser::math;
use crate::ui::picture::geometry::{CUT_MARK, Geometry, Point};
use crate::ui::pieces::said::IntoHtml;
use yew::prelude::*;

/// What the links need.
#[derive(Clone, PartialEq, Properties)]
pub struct LinkLayerProps {
    /// The links.
    pub links: Vec<LinkView>,
    /// Where the servers stand.
    pub places: Vec<Point>,
    /// The stage's measures.
    pub geometry: Geometry,
    /// A link was chosen.
    pub on_link: Callback<(ServerId, ServerId)>,
}

/// All links: thin lines; cut ones broken, with a ✕.
#[component]
pub fn LinkLayer(props: &LinkLayerProps) -> Html {
    html! { <g class="links">{ for props.links.iter().map(|link| one(props, link)) }</g> }
}

fn one(props: &LinkLayerProps, link: &LinkView) -> Html {
    let LinkLayerProps { places, on_link, .. } = props;
    let (a, b) = (places[link.a.slot()], places[link.b.slot()]);
    let ends = (link.a, link.b);
    let onclick = on_link.reform(move |_: MouseEvent| ends);
    let state = match (link.cut_ab, link.cut_ba) {
        (false, false) => "open",
        (true, true) => "cut",
        _ => "half",
    };
    let (x1, y1, x2, y2) = (a.x.to_string(), a.y.to_string(), b.x.to_string(), b.y.to_string());
    let line = |class: Classes| {
        html! { <line {class} x1={x1.clone()} y1={y1.clone()} x2={x2.clone()} y2={y2.clone()} /> }
    };
    html! {
        <g key={format!("{}-{}", link.a, link.b)} class={classes!("link-group", link.selected.then_some("selected"))}
            data-link={format!("{}-{}", link.a, link.b)} {onclick}>
            { line(classes!("link-hit")) }
            { line(classes!("link", state)) }
            if link.cut_ab { { mark(props, a, b, link.cut_ba) } }
            if link.cut_ba && !link.cut_ab { { mark(props, b, a, false) } }
        </g>
    }
}

/// Where nothing passes: a ✕ near the middle; in one direction only, before the end, with an arrow that
/// shows which.
fn mark(props: &LinkLayerProps, from: Point, to: Point, both: bool) -> Html {
    let at = props.geometry.cut_mark(&props.places, from, to, if both { 0.5 } else { 0.62 });
    let turn = math::atan2(to.y - from.y, to.x - from.x).to_degrees();
    html! {
        <g class="cut-mark" transform={format!("translate({:.1} {:.1})", at.x, at.y)}>
            if !both {
                <path class="cut-arrow" d="M-34 0h20m-7-6 7 6-7 6" transform={format!("rotate({turn:.1})")} />
            }
            <circle r={CUT_MARK.to_string()} />
            <path d="M-5-5 5 5M5-5-5 5" />
        </g>
    }
}

/// To whom a leader hands its leadership over: an arrow with a crown's colour, beside the link.
pub fn handing(view: &StageView) -> Html {
    let arrows = view.servers.iter().filter_map(|server| Some((server.id, server.handing?)));
    html! {
        { for arrows.map(|(from, to)| {
            let (a, b) = view.geometry.way(&view.places, Endpoint::Server(from), Endpoint::Server(to));
            let turn = math::atan2(b.y - a.y, b.x - a.x).to_degrees();
            html! {
                <g key={from.number()} class="handing">
                    <line x1={a.x.to_string()} y1={a.y.to_string()} x2={b.x.to_string()} y2={b.y.to_string()} />
                    <path d="M-14-8 0 0-14 8" transform={format!("translate({:.1} {:.1}) rotate({turn:.1})", b.x, b.y)} />
                </g>
            }
        }) }
    }
}

/// All clients.
pub fn clients(view: &StageView, on_client: &Callback<ClientId>) -> Html {
    html! { <g class="clients">{ for view.clients.iter().map(|client| client_glyph(view, client, on_client)) }</g> }
}

fn client_glyph(view: &StageView, client: &ClientView, on_client: &Callback<ClientId>) -> Html {
    let at = view.geometry.client(client.id);
    let believed = view.places.get(client.believes.slot()).copied().unwrap_or_default();
    let end = towards_edge(at, believed, view.geometry);
    let begin = at.towards(believed, (62.0 / at.distance(believed).max(62.0)).min(0.9));
    let id = client.id;
    let onclick = on_client.reform(move |_: MouseEvent| id);
    let onkeydown = {
        let on_client = on_client.clone();
        move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                event.prevent_default();
                on_client.emit(id);
            }
        }
    };
    // Whom it would ask first is a guess, and means nothing yet.
    let asked = client.says.is_some();
    let says = client.says.clone().unwrap_or_else(|| say!("stage-client-idle").into());
    let says = if client.queue > 0 { format!("{says} +{}", client.queue) } else { says };
    // Of many clients the line alone shows whom each believes to lead: there is no room for more words.
    let roomy = view.clients.len() <= 2 && view.geometry.letters < 21.0;
    let label = say!("stage-client", client = id, leader = client.believes, says = says.as_str()).to_string();
    html! {
        <g key={id.0} class={classes!("client", client.selected.then_some("selected"))}>
            if asked { <line class="belief" x1={begin.x.to_string()} y1={begin.y.to_string()} x2={end.x.to_string()} y2={end.y.to_string()} /> }
            <g transform={format!("translate({} {})", at.x, at.y)} tabindex="0" role="button" aria-label={label}
                aria-pressed={client.selected.to_string()} data-client={id.to_string()} {onclick} {onkeydown}>
                <rect class="client-body" x="-27" y="-22" width="54" height="44" rx="9" />
                <text class="client-name" y="7">{ id.to_string() }</text>
                if roomy || asked { <text class="client-note" y="40">{ says }</text> }
                if roomy && asked { { belief(view, client) } }
            </g>
        </g>
    }
}

/// Whom a client believes to lead, in words. On a narrow stage a server's label is right above it, so they stand beside it, unless
/// another client does.
fn belief(view: &StageView, client: &ClientView) -> Html {
    let words = say!("stage-client-believes", client = client.id, leader = client.believes);
    match (view.geometry.compact, view.clients.len()) {
        (false, _) => html! { <text class="client-note faint" y="-31">{ words.into_html() }</text> },
        (true, 1) => {
            html! { <text class="client-note faint beside" x="36" y="6">{ words.into_html() }</text> }
        }
        (true, _) => html! {},
    }
}

fn towards_edge(from: Point, to: Point, geometry: Geometry) -> Point {
    let length = from.distance(to).max(1.0);
    from.towards(to, (1.0 - (geometry.radius() + 12.0) / length).max(0.0))
}
