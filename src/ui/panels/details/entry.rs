//! The details of a log entry: where it is stored, and why it is or is not committed.

use super::{lines_html, source};
use crate::i18n::say;
use crate::questions::about_entry;
use crate::raft::{Index, ServerId};
use crate::ui::panels::questions::{answered, list};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::context::{use_tank, use_view_of};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct EntryProps {
    /// The server whose log holds the entry.
    pub id: ServerId,
    pub index: Index,
}

/// Shows an entry's content, origin and replication status.
#[component]
pub fn EntryDetails(props: &EntryProps) -> Html {
    let tank = use_tank();
    let &EntryProps { id, index } = props;
    let spread = use_view_of(tank.clone(), (id, index), |tank, &(id, index)| source::spread(tank, id, index));
    // Search the trace again only when the entry's status changes, not in every frame.
    let told = use_memo((id, index, Rc::clone(&spread), tank.generation()), |(_, _, spread, _)| {
        Some(source::entry(&tank, id, index, (**spread)?))
    });

    match &*told {
        Some(_) if tank.is_black_box() => {
            html! { <p>{ say!("panel-entry-applied", server = id, index).into_html() }</p> }
        }
        Some((answer, lines)) => html! {
            <>{ answered(answer) }{ lines_html(lines) }{ list(about_entry(id, index)) }</>
        },
        None => html! { <p>{ say!("panel-entry-gone").into_html() }</p> },
    }
}
