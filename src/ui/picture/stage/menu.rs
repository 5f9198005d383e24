//! What can be done to a server, a link or a message, right where the pointer is: by a right click, or by a long tap.

use crate::i18n::say;
use crate::raft::ServerId;
use crate::sim::PacketName;
use crate::ui::acts::{self, DoButton, On, Place};
use crate::ui::pieces::closing::Closing;
use web_sys::{Element, HtmlElement, MouseEvent};
use yew::prelude::*;

/// The target of the context menu.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Thing {
    /// A server.
    Server(ServerId),
    /// A link, in both directions.
    Link(ServerId, ServerId),
    /// A message on its way.
    Message(PacketName),
}

impl Thing {
    /// The thing at which an event happened, if it is an element of the stage.
    pub fn at(event: &MouseEvent) -> Option<Thing> {
        let near = |what: &str| event.target_dyn_into::<Element>()?.closest(what).ok()?;
        if let Some(server) = near("[data-server]") {
            return server.get_attribute("data-server")?.parse().ok().map(Thing::Server);
        }
        let link = near("[data-link]")?.get_attribute("data-link")?;
        let (a, b) = link.split_once('-')?;
        Some(Thing::Link(a.parse().ok()?, b.parse().ok()?))
    }

    /// The acts that are offered for it, with what each of them acts on.
    fn offers(self) -> Vec<(Place, On)> {
        match self {
            Thing::Server(id) => vec![(Place::Server, On::Server(id)), (Place::Faults, On::Server(id))],
            Thing::Link(a, b) => vec![(Place::Way, On::Way(a, b)), (Place::Way, On::Way(b, a))],
            Thing::Message(name) => vec![(Place::Message, On::Message(name))],
        }
    }

    /// What it is, in words.
    fn name(self) -> String {
        match self {
            Thing::Server(id) => id.to_string(),
            Thing::Link(a, b) => say!("panel-details-link", one = a, other = b).into(),
            Thing::Message(name) => {
                say!("panel-details-message", from = name.from.to_string(), to = name.to.to_string()).into()
            }
        }
    }
}

/// What the menu needs.
#[derive(Clone, PartialEq, Properties)]
pub struct MenuProps {
    /// The thing, where the pointer was, and how often the menu was wanted so far.
    pub wanted: (Thing, (i32, i32), u32),
}

/// The menu.
#[component]
pub fn ThingMenu(props: &MenuProps) -> Html {
    let place = use_node_ref();
    {
        let place = place.clone();
        use_effect_with(props.wanted, move |(_, at, _)| {
            open(&place, *at);
            // The browser would close it itself as soon as the button that opened it is let go.
            let closing = Closing::listen(place.clone(), move || close(&place));
            move || drop(closing)
        });
    }
    let chosen = {
        let place = place.clone();
        move |_: MouseEvent| close(&place)
    };
    let thing = props.wanted.0;
    html! {
        <div ref={place} class="menu at-pointer" popover="manual" role="group" aria-label={thing.name()} onclick={chosen}>
            { for thing.offers().into_iter().enumerate().map(|(n, (place, on))| html! {
                <div key={n} class="menu-part">
                    if let On::Way(from, to) = on { <b>{ format!("{from} → {to}") }</b> }
                    { for acts::at(place).map(|act| html! { <DoButton key={act.name} {act} {on} shows_key=true /> }) }
                </div>
            }) }
        </div>
    }
}

fn close(place: &NodeRef) {
    if let Some(menu) = place.cast::<HtmlElement>() {
        // It may be closed already.
        let _ = menu.hide_popover();
    }
}

/// Opens the menu beside the pointer, whole on the screen.
fn open(place: &NodeRef, (x, y): (i32, i32)) {
    let Some(menu) = place.cast::<HtmlElement>() else { return };
    // One that is open already moves.
    let _ = menu.show_popover();
    let room = |size: Result<wasm_bindgen::JsValue, _>, own: i32, at: i32| {
        let size = size.ok().and_then(|size: wasm_bindgen::JsValue| size.as_f64()).unwrap_or_default() as i32;
        at.min(size - own - 8).max(8)
    };
    let Some(window) = web_sys::window() else { return };
    let (left, top) = (
        room(window.inner_width(), menu.offset_width(), x),
        room(window.inner_height(), menu.offset_height(), y),
    );
    for (name, value) in [("left", left), ("top", top)] {
        // Without it the menu stands in the corner.
        let _ = menu.style().set_property(name, &format!("{value}px"));
    }
}
