//! The context menu of a server, link or message. A right click or a long tap opens it.

use crate::i18n::say;
use crate::raft::ServerId;
use crate::sim::PacketName;
use crate::ui::browser::dom;
use crate::ui::browser::hooks::{clone, use_element};
use crate::ui::commands::{self, CommandButton, CommandButtonLocation, CommandTarget};
use crate::ui::widgets::popover;
use web_sys::{HtmlElement, MouseEvent};
use yew::prelude::*;

/// The target of the context menu.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ContextMenuTarget {
    Server(ServerId),
    /// A link, in both directions.
    Link(ServerId, ServerId),
    /// A message in flight.
    Message(PacketName),
}

impl ContextMenuTarget {
    /// Returns the server or link under a mouse event, if any.
    pub fn under_pointer(event: &MouseEvent) -> Option<ContextMenuTarget> {
        let near = |what: &str| dom::closest(event, what);
        if let Some(server) = near("[data-server]") {
            return server.get_attribute("data-server")?.parse().ok().map(ContextMenuTarget::Server);
        }
        let link = near("[data-link]")?.get_attribute("data-link")?;
        let (a, b) = link.split_once('-')?;
        Some(ContextMenuTarget::Link(a.parse().ok()?, b.parse().ok()?))
    }

    /// Returns the groups of commands to offer, each with the object that they apply to.
    fn command_groups(self) -> Vec<(CommandButtonLocation, CommandTarget)> {
        match self {
            ContextMenuTarget::Server(id) => vec![
                (CommandButtonLocation::Server, CommandTarget::Server(id)),
                (CommandButtonLocation::Faults, CommandTarget::Server(id)),
            ],
            ContextMenuTarget::Link(a, b) => vec![
                (CommandButtonLocation::Link, CommandTarget::Link(a, b)),
                (CommandButtonLocation::Link, CommandTarget::Link(b, a)),
            ],
            ContextMenuTarget::Message(name) => {
                vec![(CommandButtonLocation::Message, CommandTarget::Message(name))]
            }
        }
    }

    /// Returns the target's name, for a screen reader.
    fn name(self) -> String {
        match self {
            ContextMenuTarget::Server(id) => id.to_string(),
            ContextMenuTarget::Link(a, b) => say!("panel-details-link", one = a, other = b).into(),
            ContextMenuTarget::Message(name) => {
                say!("panel-details-message", from = name.from.to_string(), to = name.to.to_string()).into()
            }
        }
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct ContextMenuProps {
    /// The target, the pointer's position, and a counter that makes the menu reopen on a repeated click.
    pub wanted: (ContextMenuTarget, (i32, i32), u32),
}

#[component]
pub fn ContextMenu(props: &ContextMenuProps) -> Html {
    let (thing, (x, y), _) = props.wanted;
    let place = use_element(props.wanted, move |menu: HtmlElement| {
        popover::show_at(&menu, x.into(), y.into());
        // Dismiss manually: an automatic popover would close as soon as the mouse button is released.
        popover::on_dismiss(menu.clone().into(), move || popover::hide(Some(menu.clone())))
    });
    let chosen = clone!([place], move |_| popover::hide(place.cast()));
    html! {
        <div ref={place} class="menu at-pointer" popover="manual" role="group" aria-label={thing.name()} onclick={chosen}>
            { for thing.command_groups().into_iter().enumerate().map(|(n, (place, on))| html! {
                <div key={n} class="menu-part">
                    if let CommandTarget::Link(from, to) = on { <b>{ format!("{from} → {to}") }</b> }
                    { for commands::at_location(place).map(|act| html! { <CommandButton key={act.name} {act} {on} shows_key=true /> }) }
                </div>
            }) }
        </div>
    }
}
