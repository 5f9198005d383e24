//! Draws the imported cluster at one step, with a line from each follower to its leader.

use super::part::{PartProps, rows};
use crate::i18n::say;
use crate::import::Field;
use crate::import::view::Row;
use crate::raft::{Index, MAX_SERVERS, RoleName, ServerId, Term};
use crate::ui::picture::geometry::{Geometry, Room, StageLayout};
use crate::ui::picture::stage::server::ServerGlyph;
use crate::ui::picture::stage::view::{ServerView, Vote};
use crate::ui::words::term_class;
use yew::prelude::*;

/// The size of the cluster's picture.
const ROOM: Room = Room { width: 440.0, height: 360.0 };

/// Builds the view of a server from the values that its files provide.
fn seen(id: ServerId, geometry: Geometry, name: &str, rows: &[Option<&Row>]) -> ServerView {
    let unknown = ServerView { name: Some(name.to_owned().into()), ..ServerView::unknown(id, geometry) };
    let Some(row) = rows[id.slot()] else { return unknown };
    let standing = &row.standing;
    // Count only the votes that are known to be for this server in its current term.
    let vote = |voter: ServerId| {
        let theirs = &rows[voter.slot()]?.standing;
        (theirs.term == standing.term && theirs.vote == Some(standing.server)).then_some((voter, Vote::Have))
    };
    let leads = standing.leader == Some(standing.server);
    ServerView {
        role: if leads { Some(RoleName::Leader) } else { standing.role.map(RoleName::from) },
        term: row.place(Field::Term).map(|_| Term(standing.term)),
        log: standing.commit.zip(standing.last).map(|(commit, last)| (Index(commit), Index(last))),
        votes: if leads { Vec::new() } else { ServerId::first(geometry.servers).filter_map(vote).collect() },
        ..unknown
    }
}

/// The picture of the imported cluster. Clicking a server shows it in the inspector.
#[component]
pub fn Cluster(props: &PartProps) -> Html {
    let view = props.view();
    let Some(count) = u8::try_from(view.servers.len()).ok().filter(|count| *count <= MAX_SERVERS) else {
        return Html::default();
    };

    let geometry = Geometry::new(count, StageLayout::ring(ROOM));
    let rows = rows(view, props.step);
    let step = &view.steps[props.step];
    let server = |(id, name): (ServerId, &String)| ServerView {
        selected: id.slot() == props.server,
        accused: step.violates && id.slot() == step.server as usize,
        ..seen(id, geometry, name, &rows)
    };
    let servers: Vec<ServerView> = ServerId::first(count).zip(&view.servers).map(server).collect();
    let places: Vec<_> = servers.iter().map(|server| server.place).collect();

    let follows = |row: &&Row| {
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
    let on_down = choose.reform(|(id, _): (ServerId, PointerEvent)| id);
    html! {
        <svg class="stage foreign-stage" viewBox={format!("0 0 {} {}", geometry.width, geometry.height)} font-size={geometry.letters.to_string()} role="group" aria-label={say!("stage-cluster").to_string()}>
            <g>{ for rows.iter().flatten().filter_map(follows) }</g>
            <g>{ for servers.iter().map(|server| html! {
                <ServerGlyph key={server.id.number()} server={server.clone()} {geometry} places={places.clone()}
                    on_down={on_down.clone()} on_choose={choose.clone()} />
            }) }</g>
        </svg>
    }
}
