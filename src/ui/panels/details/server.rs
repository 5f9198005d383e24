//! The details of a server: its Raft state, its links and its store, with buttons for faults and membership
//! changes.

mod disk;
pub(super) mod source;

use super::lines_html;
use crate::i18n::{Arg, say};
use crate::raft::ServerId;
use crate::ui::acts::{self, DoButton, On, Place};
use crate::ui::panels::questions::{ServerProps, ServerQuestions};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::context::{use_tank, use_view_of};
use disk::DiskSpeed;
use source::Peer;
use yew::prelude::*;

/// Shows one server's state, and the commands that apply to it, such as *Crash*.
#[component]
pub fn ServerDetails(props: &ServerProps) -> Html {
    let id = props.id;
    let tank = use_tank();
    let facts = use_view_of(tank.clone(), id, |tank, id| source::facts(tank, *id));
    let Some(facts) = &*facts else { return html! { <p>{ say!("panel-no-server").into_html() }</p> } };

    html! {
        <>
            { acts::group(say!("panel-server-acts", server = id), Place::Server, On::Server(id)) }
            <ServerQuestions {id} />
            { lines_html(&facts.lines) }

            if !facts.kept.is_empty() {
                <h3>{ say!("panel-server-kept").into_html() }</h3>
                { lines_html(&facts.kept) }
            }
            if !facts.memory.is_empty() {
                <h3>{ say!("panel-server-memory").into_html() }</h3>
                { lines_html(&facts.memory) }
            }
            if !facts.peers.is_empty() {
                <h3>{ say!("panel-peers", leads = facts.leads).into_html() }</h3>
                { peer_table(id, &facts.peers, facts.leads) }
            }
            if !facts.store.is_empty() {
                <h3>{ say!("panel-store").into_html() }</h3>
                <dl class="lines">{ for facts.store.iter().map(|(key, value)| store_row(key, value)) }</dl>
            }

            <h3>{ say!("panel-server-more").into_html() }</h3>
            { acts::group(say!("panel-server-membership", server = id), Place::Membership, On::Server(id)) }
            <details class="faults">
                <summary>{ say!("panel-server-faults").into_html() }</summary>
                { acts::group(say!("panel-server-faults-of", server = id), Place::Faults, On::Server(id)) }
                <DiskSpeed {id} disk={facts.disk.clone()} />
            </details>
            <details class="faults">
                <summary>{ say!("panel-sends").into_html() }</summary>
                { for facts.peers.iter().map(|peer| acts::group(say!("panel-sends-to", server = peer.id), Place::Sends, On::Way(id, peer.id))) }
            </details>
        </>
    }
}

/// Draws the links to and from each peer and, for a leader, each peer's progress.
fn peer_table(id: ServerId, peers: &[Peer], is_leader: bool) -> Html {
    html! {
        <table class="peers">
            <thead><tr>
                <th scope="col">{ say!("panel-peer").into_html() }</th>
                if is_leader {
                    <th scope="col">{ "nextIndex" }</th>
                    <th scope="col">{ "matchIndex" }</th>
                    <th scope="col">{ say!("panel-peer-mode").into_html() }</th>
                }
                <th scope="col">{ say!("panel-peer-to").into_html() }</th>
                <th scope="col">{ say!("panel-peer-from").into_html() }</th>
            </tr></thead>
            <tbody>{ for peers.iter().map(|peer| peer_row(id, peer, is_leader)) }</tbody>
        </table>
    }
}

fn peer_row(id: ServerId, peer: &Peer, is_leader: bool) -> Html {
    let [next, matched, mode] = match &peer.progress {
        Some((next, matched, mode)) => [Arg::from(*next), Arg::from(*matched), mode.clone().into()],
        None => ["–"; 3].map(Arg::from),
    };

    html! {
        <tr key={peer.id.number()}>
            <th scope="row">{ peer.id.to_string() }</th>
            if is_leader {
                <td>{ next.to_string() }</td>
                <td>{ matched.to_string() }</td>
                <td class="mode">{ mode.to_string() }</td>
            }
            { link_cell(id, peer.id, peer.cut_to) }
            { link_cell(peer.id, id, peer.cut_from) }
        </tr>
    }
}

fn link_cell(from: ServerId, to: ServerId, cut: bool) -> Html {
    html! { <td>{ format!("{} · ", say!("panel-link-state", cut)) }{ way_buttons(from, to) }</td> }
}

/// Draws one key of the state machine. The empty key holds the value of `set` commands.
fn store_row(key: &str, value: &str) -> Html {
    let label = if key.is_empty() { say!("panel-store-register").into() } else { key.to_owned() };
    html! { <div key={key}><dt>{ label }</dt><dd>{ value }</dd></div> }
}

/// Draws the buttons for the link from `from` to `to`.
pub fn way_buttons(from: ServerId, to: ServerId) -> Html {
    html! { { for acts::at(Place::Way).map(|act| html! { <DoButton key={act.name} {act} on={On::Way(from, to)} /> }) } }
}
