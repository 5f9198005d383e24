//! Requests that a person makes a server send.

use crate::i18n::say;
use crate::raft::ServerId;
use crate::ui::acts::{self, On, Place};
use crate::ui::pieces::said::IntoHtml;
use yew::prelude::*;

/// A request, or a heartbeat, to each of the others.
pub fn sends(from: ServerId, peers: impl Iterator<Item = ServerId>) -> Html {
    html! {
        <details class="faults">
            <summary>{ say!("panel-sends").into_html() }</summary>
            { for peers.map(|to| acts::group(say!("panel-sends-to", server = to), Place::Sends, On::Way(from, to))) }
        </details>
    }
}
