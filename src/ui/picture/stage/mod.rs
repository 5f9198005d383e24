//! The stage: servers in a ring, messages on their way, clients at the side.

mod drag;
mod easel;
mod glyphs;
pub mod legend;
mod links;
mod menu;
mod painter;
pub mod server;
mod source;
mod sprites;
pub mod tools;
pub mod view;
mod way;

use crate::i18n::{Said, say};
use crate::raft::{ServerId, ServerSet};
use crate::sim::{Action, PacketName};
use crate::ui::acts;
use crate::ui::browser::prefs::reduced_motion;
use crate::ui::browser::resized::Resized;
use crate::ui::picture::geometry::{Point, Room};
use crate::ui::pieces::context::{use_tank, use_view_of};
use crate::ui::pieces::page_state::{Change, use_page};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::tank::{Selected, Tank};
use drag::Drag;
use links::LinkLayer;
use menu::{Thing, ThingMenu};
use painter::Painter;
use server::ServerGlyph;
use std::cell::Cell;
use std::rc::Rc;
use view::{PacketView, StageView};
use web_sys::Element;
use yew::prelude::*;

/// What the stage needs.
#[derive(Clone, PartialEq, Properties)]
pub struct StageProps {
    /// Tools in its corners.
    #[prop_or_default]
    pub children: Html,
}

/// The stage.
#[component]
pub fn Stage(props: &StageProps) -> Html {
    let tank = use_tank();
    let page = use_page();
    let room = use_state_eq(room_now);
    let view = use_view_of(tank.clone(), *room, |tank, room| source::stage(tank, *room));
    let root = use_node_ref();
    let painter = use_mut_ref(Painter::default);
    let drag = use_state(|| None::<Drag>);

    // One painter for the life of the stage.
    {
        let (painter, tank) = (Rc::clone(&painter), tank.clone());
        use_effect_with((), move |()| {
            let looked = tank.clone();
            let subscription = tank.on_frame(move |moment| {
                if let Ok(mut painter) = painter.try_borrow_mut() {
                    painter.paint(&looked, moment);
                }
            });
            move || drop(subscription)
        });
    }
    // After each rendering: other elements may stand there now.
    {
        let (painter, tank, root) = (Rc::clone(&painter), tank.clone(), root.clone());
        use_effect_with((Rc::clone(&view), *drag), move |(view, _)| {
            if let (Some(root), Ok(mut painter)) = (root.cast::<Element>(), painter.try_borrow_mut()) {
                painter.take(&root, Rc::clone(view), reduced_motion());
                painter.paint(&tank, tank.moment());
            }
        });
    }

    {
        let (painter, tank, root, room) = (Rc::clone(&painter), tank.clone(), root.clone(), room.setter());
        use_effect_with((), move |()| {
            let resized = root.cast::<Element>().map(|element| {
                let stage = element.clone();
                Resized::watch(&element, move || {
                    room.set(room_of(&stage));
                    if let Ok(mut painter) = painter.try_borrow_mut() {
                        painter.fit();
                        painter.paint(&tank, tank.moment());
                    }
                })
            });
            move || drop(resized)
        });
    }

    let choose = {
        let (tank, page) = (tank.clone(), page.clone());
        use_callback(page.partition.is_some(), move |id: ServerId, partitioning| {
            if *partitioning {
                page.dispatch(Change::Toggle(id));
            } else {
                tank.select(Some(Selected::Server(id)));
            }
        })
    };
    let on_packet = use_select(&tank, Selected::Message);
    let on_link = use_select(&tank, |(a, b)| Selected::Link(a, b));
    let on_client = use_select(&tank, Selected::Client);
    let on_down = {
        let (drag, root) = (drag.setter(), root.clone());
        let geometry = view.geometry;
        use_callback(geometry, move |(id, event): (ServerId, PointerEvent), geometry| {
            if event.button() == 0 {
                drag.set(Drag::begin(id, &event, root.cast::<Element>().as_ref(), *geometry));
            }
        })
    };
    let onpointermove = {
        let (drag, root, view) = (drag.clone(), root.clone(), Rc::clone(&view));
        move |event: PointerEvent| {
            if let Some(now) = *drag
                && let Some(moved) = now.moved(&event, root.cast::<Element>().as_ref(), view.geometry)
            {
                drag.set(Some(moved));
            }
        }
    };
    let onpointerup = {
        let (drag, view, tank, choose) = (drag.clone(), Rc::clone(&view), tank.clone(), choose.clone());
        move |_: PointerEvent| {
            let Some(now) = *drag else { return };
            drag.set(None);
            if !now.is_drag() {
                choose.emit(now.id);
            } else if let Some(groups) = now.groups(&view) {
                let action = if groups.len() > 1 { Action::Partition { groups } } else { Action::Heal };
                if acts::refusal(&tank, &action).is_none() {
                    acts::act(&tank, action);
                }
            }
        }
    };
    let onpointercancel = {
        let drag = drag.setter();
        move |_: PointerEvent| drag.set(None)
    };
    // Messages are chosen by position, since they may be painted, or lie on each other. A server is in front of what passes it.
    let onclick = {
        let (painter, tank, root, on_packet) =
            (Rc::clone(&painter), tank.clone(), root.clone(), on_packet.clone());
        let geometry = view.geometry;
        move |event: MouseEvent| {
            let server = event.target_dyn_into::<Element>().and_then(|at| at.closest(".server").ok()?);
            let at = drag::point(&event, root.cast::<Element>().as_ref(), geometry);
            // A click without a pointer has no position.
            let at = at.filter(|_| server.is_none() && event.detail() > 0);
            let picked = at.and_then(|at| painter.borrow().pile(at, tank.view_us()).pick(1));
            picked.into_iter().for_each(|name| on_packet.emit(name));
        }
    };
    let menu = use_state(|| None::<(Thing, (i32, i32), u32)>);
    let oncontextmenu = {
        let (painter, tank, root, menu) = (Rc::clone(&painter), tank.clone(), root.clone(), menu.clone());
        let geometry = view.geometry;
        move |event: MouseEvent| {
            let message = || {
                let at = drag::point(&event, root.cast::<Element>().as_ref(), geometry)?;
                painter.borrow().pile(at, tank.view_us()).pick(0).map(Thing::Message)
            };
            let Some(thing) = message().or_else(|| Thing::at(&event)) else { return };
            event.prevent_default();
            let count = menu.map_or(0, |(_, _, count)| count + 1);
            menu.set(Some((thing, (event.client_x(), event.client_y()), count)));
        }
    };
    let moving = (*drag).filter(Drag::is_drag);
    let urgent = hint(&view, moving.as_ref(), page.partition);
    let compact = view.geometry.compact;
    let classes = classes!("stage", compact.then_some("compact"), view.flow.then_some("flowing"));
    let geometry = view.geometry;

    html! {
        <section class="panel stage-panel" aria-label={say!("stage-title").to_string()}>
            <svg ref={root} class={classes} role="group" aria-label={say!("stage-cluster").to_string()}
                viewBox={format!("0 0 {} {}", geometry.width(), geometry.height())} font-size={geometry.letters.to_string()}
                {onpointermove} {onpointerup} {onpointercancel} {onclick} {oncontextmenu}>
                <LinkLayer links={view.links.clone()} places={view.places.clone()} {geometry} {on_link} />
                { links::clients(&view, &on_client) }
                { links::handing(&view) }
                <g class="servers">
                    { for view.servers.iter().map(|server| html! {
                        <ServerGlyph key={server.id.number()} server={server.clone()} radius={geometry.radius()}
                            dragged={moving.filter(|drag| drag.id == server.id).map(|drag| drag.at)}
                            side={page.partition.map(|set| if set.contains(server.id) { 'B' } else { 'A' })}
                            places={view.places.clone()} on_down={on_down.clone()} on_choose={choose.clone()} />
                    }) }
                </g>
                <g class="packets">{ for view.packets.iter().map(|packet| html! {
                    <PacketGlyph key={packet_key(packet.name)} packet={*packet} {compact} tank={tank.clone()} on_packet={on_packet.clone()}
                        way={geometry.way(&view.places, packet.name.from, packet.name.to)} />
                }) }</g>
                <g class="samples" display="none"></g>
            </svg>
            <canvas class="flying" aria-hidden="true"></canvas>
            if let Some(wanted) = *menu { <ThingMenu {wanted} /> }
            { props.children.clone() }
            <p class={classes!("stage-hint", urgent.is_none().then_some("usual"))}>{ urgent.unwrap_or_else(|| usual_hint(&view)).into_html() }</p>
            if view.more > 0 {
                <p class="stage-more">{ say!("stage-more-messages", count = view.more).into_html() }</p>
            }
        </section>
    }
}

thread_local! {
    /// The room of the picture that stood in the page before it ran.
    static FIRST: Cell<Room> = Cell::new(Room::new(1066.0, 482.0));
}

/// Measures the picture that index.html shows in place of the stage. Once the page takes its place, it is gone.
pub fn measure_first() {
    FIRST.set(room_now());
}

/// The room for the stage before it stands there itself: that of the one in its place.
fn room_now() -> Room {
    let stage = web_sys::window().and_then(|window| window.document()?.query_selector(".stage").ok()?);
    stage.map_or_else(|| FIRST.get(), |stage| room_of(&stage))
}

/// The room of the stage. A few pixels more or less move nothing.
fn room_of(stage: &Element) -> Room {
    let size = |element: &Element| {
        let rect = element.get_bounding_client_rect();
        let round = |length: f64| (length / 8.0).floor().max(1.0) * 8.0;
        (round(rect.width()), round(rect.height()))
    };
    let (width, height) = size(stage);
    let (wide, high) = stage.parent_element().map_or((width, height), |panel| size(&panel));
    Room { width, height, compact: Room::is_compact(wide, high) }
}

/// A callback that chooses what the details are about.
#[hook]
fn use_select<T: 'static>(tank: &Tank, selected: fn(T) -> Selected) -> Callback<T> {
    use_callback(tank.clone(), move |value: T, tank| tank.select(Some(selected(value))))
}

/// A key that is this message's alone, among those on their way.
fn packet_key(name: PacketName) -> u64 {
    let link = u64::from(name.from.code()) << 4 | u64::from(name.to.code());
    name.sent_us << 20 ^ link << 12 ^ u64::from(name.k) << 4 ^ u64::from(name.copy)
}

#[derive(Clone, PartialEq, Properties)]
struct PacketProps {
    packet: PacketView,
    compact: bool,
    way: (Point, Point),
    tank: Tank,
    on_packet: Callback<PacketName>,
}

/// One message that stands still.
#[component]
fn PacketGlyph(props: &PacketProps) -> Html {
    let PacketProps { packet, compact, way, tank, on_packet } = props;
    let way::Pose { at, scale, opacity } = way::pose(packet, *way, packet.stands.unwrap_or_default(), false);
    let name = packet.name;
    // A click without a pointer: from a screen reader. The stage handles all others.
    let onclick = {
        let on_packet = on_packet.clone();
        move |event: MouseEvent| {
            if event.detail() == 0 {
                on_packet.emit(name);
            }
        }
    };
    let class = classes!(
        "packet",
        packet.selected.then_some("selected"),
        packet.held.then_some("held"),
        packet.doomed.then_some("doomed")
    );
    html! {
        <g {class} data-message={name.to_string()} role="button" tabindex="-1" opacity={format!("{opacity:.2}")}
            transform={format!("translate({:.1} {:.1}) scale({scale:.2})", at.x, at.y)}
            aria-label={source::packet_label(tank, name)} {onclick}>
            <circle class="packet-hit" r={if *compact { "19" } else { "15" }} />
            if packet.held {
                <circle class="held-ring" r="15" />
                <path class="held-bars" d="M-4-24v8M4-24v8" />
            }
            { glyphs::message(packet.glyph) }
        </g>
    }
}

/// What is being done here, if it needs a word.
fn hint(view: &StageView, drag: Option<&Drag>, partition: Option<ServerSet>) -> Option<Said> {
    if let Some(drag) = drag.filter(|_| view.servers.len() > 1) {
        return Some(drag.sentence(view));
    }
    if let Some(set) = partition {
        return Some(if set.is_empty() {
            say!("stage-hint-sides")
        } else {
            say!("stage-hint-side-b", servers = set)
        });
    }
    if let Some(joint) = &view.joint {
        return Some(say!("stage-joint", old = joint.outgoing, new = joint.voters));
    }
    view.manual.then(|| say!("stage-hint-manual"))
}

/// What can be done here. An invitation stands in its place.
fn usual_hint(view: &StageView) -> Said {
    if view.flow {
        return say!("stage-hint-flow");
    }
    if view.any_cut {
        return say!("stage-hint-cut");
    }
    say!("stage-hint", alone = view.servers.len() == 1)
}
