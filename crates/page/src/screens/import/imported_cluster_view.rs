//! Draws the imported cluster at one step, with a line from each follower to its leader.

use super::shared_panel_props::{LogViewerSelectionProps, server_states_at};
use crate::labels::term_class;
use crate::picture::cluster_view::label_layout::{find_space, label_servers};
use crate::picture::cluster_view::server::ServerGlyph;
use crate::picture::cluster_view::view_model::{ServerView, VoteStatus};
use crate::picture::geometry::{ClusterGeometry, ClusterLayout, PixelSize};
use wavetank_base::i18n::say;
use wavetank_interop::import::ServerStateField;
use wavetank_interop::import::view::ImportedServerView;
use wavetank_raft::{Index, MAX_SERVERS, RoleName, ServerId, Term};
use yew::prelude::*;

/// The size of the cluster's picture.
const ROOM: PixelSize = PixelSize { width: 440.0, height: 360.0 };

/// Builds the view of a server from the values that its files provide.
fn server_view(
    id: ServerId,
    geometry: ClusterGeometry,
    name: &str,
    rows: &[Option<&ImportedServerView>],
) -> ServerView {
    let unknown = ServerView { name: Some(name.to_owned().into()), ..ServerView::unknown(id, geometry) };
    let Some(row) = rows[id.slot()] else { return unknown };
    let state = &row.standing;
    // Count only the votes that are known to be for this server in its current term.
    let vote = |voter: ServerId| {
        let theirs = &rows[voter.slot()]?.standing;
        (theirs.term == state.term && theirs.vote == Some(state.server))
            .then_some((voter, VoteStatus::Granted))
    };
    let leads = state.leader == Some(state.server);
    ServerView {
        role: if leads { Some(RoleName::Leader) } else { state.role.map(RoleName::from) },
        term: row.place(ServerStateField::Term).map(|_| Term(state.term)),
        log: state.commit.zip(state.last).map(|(commit, last)| (Index(commit), Index(last))),
        votes: if leads { Vec::new() } else { ServerId::first(geometry.servers).filter_map(vote).collect() },
        ..unknown
    }
}

/// The picture of the imported cluster. Clicking a server shows it in the inspector.
#[component]
pub fn ImportedCluster(props: &LogViewerSelectionProps) -> Html {
    let view = props.view();
    let Some(count) = u8::try_from(view.servers.len()).ok().filter(|count| *count <= MAX_SERVERS) else {
        return Html::default();
    };

    let geometry = ClusterGeometry::new(count, ClusterLayout::ring(ROOM));
    let rows = server_states_at(view, props.step);
    let step = &view.steps[props.step];
    let server = |(id, name): (ServerId, &String)| ServerView {
        selected: id.slot() == props.server,
        in_violation: step.violates && id.slot() == step.server as usize,
        ..server_view(id, geometry, name, &rows)
    };
    let servers: Vec<ServerView> = ServerId::first(count).zip(&view.servers).map(server).collect();
    let labels = label_servers(&servers, geometry, &mut find_space(&servers, geometry));
    let places: Vec<_> = servers.iter().map(|server| server.place).collect();

    let follows = |row: &&ImportedServerView| {
        let from = row.standing.server;
        let to = row.standing.leader?;
        let a = places[from as usize];
        let b = *places.get(to as usize)?;
        (from != to).then(|| {
            html! {
                <line key={from} class={classes!("foreign-follows", term_class(Term(row.standing.term)))}
                    x1={a.x.to_string()} y1={a.y.to_string()} x2={b.x.to_string()} y2={b.y.to_string()} />
            }
        })
    };

    let choose = props.inspect.reform(|id: ServerId| id.slot());
    html! {
        <svg class="stage foreign-stage" viewBox={format!("0 0 {} {}", geometry.width, geometry.height)} font-size={geometry.font_size.to_string()} role="group" aria-label={say!("stage-cluster").to_string()}>
            <g>{ for rows.iter().flatten().filter_map(follows) }</g>
            <g>{ for servers.iter().zip(labels).map(|(server, labels)| html! {
                <ServerGlyph key={server.id.number()} server={server.clone()} {labels} {geometry} places={places.clone()}
                    on_choose={choose.clone()} />
            }) }</g>
        </svg>
    }
}
