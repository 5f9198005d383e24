//! Draws the network: links between servers, partition lines, and leadership transfers.

use super::label_space::{LabelSpace, Spot, centre_of};
use super::view_model::{ClusterView, NetworkLinkView};
use crate::labels::term_class;
use crate::picture::geometry::{BezierPath, CUT_MARK, ClusterGeometry, ClusterPositions, SvgPoint};
use wavetank_base::i18n::say;
use wavetank_raft::ServerId;
use wavetank_sim::Endpoint;
use yew::prelude::*;

/// The fractions of a link at which a cut is marked.
const ONE_WAY_MARK: f64 = 0.62;
const BOTH_WAYS_MARK: f64 = 0.45;

#[derive(Clone, PartialEq, Properties)]
pub struct NetworkLinksProps {
    pub links: Vec<NetworkLinkView>,
    /// Where each link's cut is marked, if it is.
    pub marks: Vec<Option<SvgPoint>>,
    pub places: ClusterPositions,
    pub geometry: ClusterGeometry,
    /// Called when the user clicks a link.
    pub on_link: Callback<(ServerId, ServerId)>,
    /// Called when the user clicks a partition line, where that heals it.
    pub on_wall: Option<Callback<BezierPath>>,
}

/// All links. A cut link has a mark, unless a partition line already shows the cut.
#[component]
pub fn NetworkLinks(props: &NetworkLinksProps) -> Html {
    html! {
        <g class="links">
            { for props.links.iter().zip(&props.marks).map(|(link, mark)| draw_link(props, link, *mark)) }
            <g key="walls">{ for props.places.partition_lines.iter().map(|at| draw_wall(*at, props.on_wall.as_ref())) }</g>
        </g>
    }
}

/// The keyboard has the button *Heal* instead.
fn draw_wall(wall: BezierPath, on_wall: Option<&Callback<BezierPath>>) -> Html {
    let heal = move |event: MouseEvent| {
        // The cluster view would select a message that has ended at the wall.
        event.stop_propagation();
        wall
    };
    html! {
        <g class="wall">
            if let Some(on_wall) = on_wall {
                <path class="wall-hit" d={wall.svg_path_data()} onclick={on_wall.reform(heal)}><title>{ say!("stage-heal").to_string() }</title></path>
            }
            <path class="wall-line" d={wall.svg_path_data()} />
        </g>
    }
}

fn draw_link(props: &NetworkLinksProps, link: &NetworkLinkView, mark: Option<SvgPoint>) -> Html {
    let ends = (link.a, link.b);
    let way =
        |from, to| props.geometry.link_path(&props.places, Endpoint::Server(from), Endpoint::Server(to));
    let onclick = props.on_link.reform(move |_: MouseEvent| ends);
    let state = match (link.cut_ab, link.cut_ba) {
        _ if link.crosses_partition => "walled",
        (false, false) if link.used_in.is_some() => "open",
        (false, false) => "idle",
        (true, true) => "cut",
        _ => "half",
    };
    let name = format!("{}-{}", link.a, link.b);
    let path = way(link.a, link.b).svg_path_data();
    html! {
        <g key={name.clone()} class={classes!("link-group", link.selected.then_some("selected"))} data-link={name} {onclick}>
            if !link.crosses_partition { <path class="link-hit" d={path.clone()} /> }
            <path class={classes!("link", state, link.used_in.map(term_class))} d={path} />
            { mark.map(|at| draw_cut_mark(if link.cut_ab { way(link.a, link.b) } else { way(link.b, link.a) }, at, link.cut_ab && link.cut_ba)) }
        </g>
    }
}

/// Moves the mark of each cut along its link to a free place. Without one, the link's dashes have to do.
pub fn place_cut_marks(view: &ClusterView, space: &mut LabelSpace) -> Vec<Option<SvgPoint>> {
    let place = |link: &NetworkLinkView| {
        let (way, own) = find_cut_mark(view, link)?;
        let fractions = (0..12).flat_map(|n| [0.04, -0.04].map(|step| own + step * f64::from(n)));
        let mut spots = fractions.filter(|it| (0.0..1.0).contains(it)).map(|it| Spot::Centre(way.at(it)));
        let free = space.take(2.4 * CUT_MARK, 2.4 * CUT_MARK, &mut spots).map(centre_of);
        // Only its mark shows the direction of a one-way cut.
        free.or((link.cut_ab != link.cut_ba).then(|| way.at(own)))
    };
    view.links.iter().map(place).collect()
}

/// Returns a link's path in the direction that is cut, and the fraction of it at which that is best marked.
fn find_cut_mark(view: &ClusterView, link: &NetworkLinkView) -> Option<(BezierPath, f64)> {
    let ClusterView { links, positions: places, geometry, .. } = view;
    let way = |from, to| geometry.link_path(places, Endpoint::Server(from), Endpoint::Server(to));
    let fraction = match (link.cut_ab, link.cut_ba) {
        (false, true) => return Some((way(link.b, link.a), ONE_WAY_MARK)),
        (false, false) => return None,
        _ if link.crosses_partition => return None,
        (true, false) => ONE_WAY_MARK,
        _ if geometry.site_grid.is_none() => BOTH_WAYS_MARK,
        // Among sites, a link's middle may be beside a third server, so mark the end that has lost more links.
        _ => {
            let count_cuts = |id| links.iter().filter(|it| it.cut_ab && (it.a == id || it.b == id)).count();
            let length = places.servers[link.a.slot()].distance(places.servers[link.b.slot()]);
            let near = (geometry.server_radius() + CUT_MARK) / length;
            if count_cuts(link.a) >= count_cuts(link.b) { near } else { 1.0 - near }
        }
    };
    Some((way(link.a, link.b), fraction))
}

/// A ✕ on a cut link. If only one direction is cut, an arrow shows which.
fn draw_cut_mark(way: BezierPath, at: SvgPoint, both: bool) -> Html {
    html! {
        <g class="cut-mark" transform={at.svg_transform()}>
            if !both {
                <path class="cut-arrow" d="M-34 0h20m-7-6 7 6-7 6" transform={format!("rotate({:.1})", way.angle().to_degrees())} />
            }
            <circle r={CUT_MARK.to_string()} />
            <path d="M-5-5 5 5M5-5-5 5" />
        </g>
    }
}

/// Draws an arrow from each leader that is transferring its leadership to the target.
pub fn draw_transfers(view: &ClusterView) -> Html {
    let arrows = view.servers.iter().filter_map(|server| Some((server.id, server.transfer_target?)));
    html! {
        { for arrows.map(|(from, to)| {
            let way = view.geometry.message_path(&view.positions, Endpoint::Server(from), Endpoint::Server(to));
            let turn = BezierPath::straight(way.via, way.to).angle().to_degrees();
            html! {
                <g key={from.number()} class="handing">
                    <path class="handing-line" d={way.svg_path_data()} />
                    <path d="M-14-8 0 0-14 8" transform={format!("{} rotate({turn:.1})", way.to.svg_transform())} />
                </g>
            }
        }) }
    }
}
