//! The hand tools: a row of buttons at the server under the mouse. Keys, fingers and screen readers have the same acts in the
//! server's details.

use super::source;
use crate::raft::ServerId;
use crate::ui::acts::{self, DoButton, On};
use crate::ui::pieces::context::use_view;
use crate::ui::pieces::page_state::use_page;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, HtmlElement, Node};
use yew::prelude::*;

/// The events after which the row may belong to another server, or to none.
const EVENTS: [&str; 2] = ["pointermove", "pointerdown"];
/// The space between the row and the edge of the stage, in CSS pixels.
const MARGIN: f64 = 4.0;

/// A rectangle in the window, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Rect {
    left: f64,
    top: f64,
    right: f64,
    bottom: f64,
}

impl Rect {
    fn of(element: &Element) -> Rect {
        let rect = element.get_bounding_client_rect();
        Rect { left: rect.left(), top: rect.top(), right: rect.right(), bottom: rect.bottom() }
    }

    /// The area that it shares with another one.
    fn overlap(self, other: Rect) -> f64 {
        let across = self.right.min(other.right) - self.left.max(other.left);
        let down = self.bottom.min(other.bottom) - self.top.max(other.top);
        across.max(0.0) * down.max(0.0)
    }
}

/// Where a row of that size goes: on the stage and next to its server, where it covers the least of what is `taken`. Nowhere, if
/// every such place lies on the server itself or on something `forbidden`.
fn place(
    (width, height): (f64, f64),
    server: Rect,
    stage: Rect,
    forbidden: &[Rect],
    taken: &[Rect],
) -> Option<Rect> {
    let at = |left: f64, top: f64| {
        let left = left.min(stage.right - MARGIN - width).max(stage.left + MARGIN);
        let top = top.min(stage.bottom - MARGIN - height).max(stage.top + MARGIN);
        Rect { left, top, right: left + width, bottom: top + height }
    };
    // Messages pass inside the ring, so the outside comes first.
    let is_high = server.top + server.bottom < stage.top + stage.bottom;
    let (above, below) = (server.top - height, server.bottom);
    let (first, last) = if is_high { (above, below) } else { (below, above) };
    // At the middle of each side, and then at its ends.
    let places = [0.5, 0.0, 1.0].into_iter().flat_map(|part| {
        let left = server.left + part * (server.right - server.left - width);
        let top = server.top + part * (server.bottom - server.top - height);
        [at(left, first), at(server.left - width, top), at(server.right, top), at(left, last)]
    });
    // In whole pixels, so that touching does not count.
    let covers = |row: &Rect, all: &[Rect]| all.iter().map(|other| row.overlap(*other)).sum::<f64>() as u32;
    places
        .filter(|row| covers(row, &[server]) + covers(row, forbidden) == 0)
        .min_by_key(|row| covers(row, taken))
}

/// Moves the row to its server, or hides it if there is no place.
fn put(row: &HtmlElement, server: &Element) -> Option<()> {
    let panel = row.parent_element()?;
    let rects = |selector: &str| -> Option<Vec<Rect>> {
        let all = panel.query_selector_all(selector).ok()?;
        Some((0..all.length()).filter_map(|n| all.item(n)?.dyn_ref().map(Rect::of)).collect())
    };
    let forbidden = rects(".arc-track, .invitation > *")?;
    let taken = rects(".server, .client > g, .button:not(.hand-tools *)")?;
    let (own, stage) = (Rect::of(row), Rect::of(&panel));
    let at = place((own.right - own.left, own.bottom - own.top), Rect::of(server), stage, &forbidden, &taken);
    row.style().set_property("visibility", if at.is_some() { "" } else { "hidden" }).ok()?;
    let (x, y) = at.map(|at| (at.left - stage.left, at.top - stage.top))?;
    row.style().set_property("translate", &format!("{x:.0}px {y:.0}px")).ok()
}

/// The server that has the row after this event. It keeps the row while the pointer is on its way there.
fn pointed(event: &PointerEvent, row: Option<Element>, before: Option<Element>) -> Option<Element> {
    let target = event.target_dyn_into::<Element>()?;
    if row.as_ref().is_some_and(|row| row.contains(Some::<&Node>(&target))) {
        return before;
    }
    if event.pointer_type() == "touch" || event.buttons() != 0 {
        return None;
    }
    if let Some(server) = target.closest(".scene .server").ok()? {
        return Some(server);
    }
    let (row, server) = (Rect::of(&row?), Rect::of(before.as_ref()?));
    let across = row.left.min(server.left)..=row.right.max(server.right);
    let down = row.top.min(server.top)..=row.bottom.max(server.bottom);
    before.filter(|_| {
        across.contains(&f64::from(event.client_x())) && down.contains(&f64::from(event.client_y()))
    })
}

/// Follows the pointer, and sets the server that has the row.
#[hook]
fn use_pointer(server: &UseStateHandle<Option<Element>>, row: &NodeRef) {
    let (set, row) = (server.setter(), row.clone());
    use_effect_with((**server).clone(), move |before| {
        let before = before.clone();
        let closure = Closure::<dyn Fn(PointerEvent)>::new(move |event: PointerEvent| {
            set.set(pointed(&event, row.cast(), before.clone()));
        });
        let document = web_sys::window().and_then(|window| window.document());
        for name in EVENTS {
            // Without a listener there are no hand tools, and the details still have their acts.
            let function = closure.as_ref().unchecked_ref();
            let _ = document.as_ref().map(|it| it.add_event_listener_with_callback(name, function));
        }
        move || {
            for name in EVENTS {
                let function = closure.as_ref().unchecked_ref();
                let _ = document.as_ref().map(|it| it.remove_event_listener_with_callback(name, function));
            }
        }
    });
}

/// The row, inside the stage's panel.
#[component]
pub fn HandTools() -> Html {
    let (server, row) = (use_state_eq(|| None::<Element>), use_node_ref());
    use_pointer(&server, &row);
    let arrangement = use_view(source::arrangement);
    {
        // A server that moves could end up under the row.
        let server = server.setter();
        use_effect_with(arrangement, move |_| server.set(None));
    }
    // While the sides of a partition are chosen, a server has one purpose.
    let choosing = use_page().partition.is_some();
    let shown = (*server).clone().filter(|_| !choosing);
    {
        let row = row.clone();
        use_effect_with(shown.clone(), move |server| {
            if let (Some(row), Some(server)) = (row.cast(), server) {
                put(&row, server);
            }
        });
    }
    let id = shown.and_then(|server| server.get_attribute("data-server")?.parse::<ServerId>().ok());
    let Some(id) = id else { return html! {} };
    // The buttons change after a click, so a double click would do something else.
    let onclick = move |_: MouseEvent| server.set(None);
    // The focus stays where it is.
    let onmousedown = |event: MouseEvent| event.prevent_default();
    html! {
        <div ref={row} class="hand-tools" data-server={id.to_string()} aria-hidden="true" {onclick} {onmousedown}>
            { for acts::all().filter(|act| act.hand_tool).map(|act| html! {
                <DoButton key={act.name} {act} on={On::Server(id)} skips_tab=true />
            }) }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const STAGE: Rect = Rect { left: 0.0, top: 0.0, right: 1000.0, bottom: 500.0 };

    fn server(left: f64, top: f64) -> Rect {
        Rect { left, top, right: left + 100.0, bottom: top + 100.0 }
    }

    #[test]
    fn the_row_goes_outside_the_ring_unless_the_edge_or_something_else_is_in_the_way() {
        let table = [
            (server(400.0, 100.0), vec![], (350.0, 70.0)),
            (server(400.0, 300.0), vec![], (350.0, 400.0)),
            (server(900.0, 100.0), vec![], (796.0, 70.0)),
            (server(400.0, 0.0), vec![], (200.0, 35.0)),
            (server(400.0, 0.0), vec![server(150.0, 0.0)], (500.0, 35.0)),
            (server(0.0, 400.0), vec![server(50.0, 290.0), server(200.0, 435.0)], (100.0, 400.0)),
        ];
        for (server, others, corner) in table {
            let row = place((200.0, 30.0), server, STAGE, &others, &[]).unwrap();
            assert_eq!((row.left, row.top), corner, "{server:?}");
        }
    }

    #[test]
    fn the_row_covers_a_button_rather_than_a_server() {
        let own = server(400.0, 300.0);
        let rings = [own, server(250.0, 300.0), server(550.0, 300.0), server(400.0, 180.0)];
        let row = place((200.0, 30.0), own, STAGE, &rings, &[server(400.0, 400.0)]).unwrap();
        assert_eq!((row.left, row.top), (350.0, 400.0));
    }

    #[test]
    fn a_tiny_stage_has_no_place_beside_the_server() {
        let stage = Rect { right: 300.0, bottom: 120.0, ..STAGE };
        assert_eq!(place((200.0, 30.0), server(100.0, 10.0), stage, &[], &[]), None);
    }
}
