//! The cluster view: servers in a ring or in rows, their clients, and the messages between them.

mod add_button;
mod animation;
pub(super) mod client;
mod drag_to_partition;
mod gestures;
pub mod inbox;
pub mod label_layout;
mod label_space;
mod label_text;
pub mod legend;
mod links;
mod message;
mod message_canvas;
pub(super) mod message_position;
mod message_sprite_cache;
mod motions;
mod repair_buttons;
pub mod server;
mod server_labels;
pub mod server_shapes;
pub(super) mod sites;
pub mod source;
mod stroke;
mod subject_glow;
pub mod view_model;

use crate::browser::hooks::{clone, use_element};
use crate::browser::resize_observer::ResizeListener;
use crate::browser::user_preferences::reduced_motion;
use crate::commands;
use crate::picture::geometry::{BezierPath, ClusterLayout, ServerLabelPlacement, SvgPoint};
use crate::picture::lesson_display_settings::LessonDisplaySettings;
use crate::picture::subject::read_subject;
use crate::state::hooks::{use_page, use_run_store, use_view, use_view_of};
use crate::state::page_state::{PageDisplayMode, PageStateChange};
use crate::state::run_store::{RunStore, SelectedItem};
use crate::widgets::localized_html::IntoHtml;
use add_button::AddButton;
use animation::ClusterAnimator;
use gestures::{Gesture, Gestures, pointer_position, use_gestures};
use inbox::Inboxes;
use label_layout::{LabelledCluster, Surroundings};
use label_text::draw_text;
use links::NetworkLinks;
use message::{MessageDrawing, RoundedMessageAngle};
use server::{ServerGlyph, find_server};
use std::rc::Rc;
use subject_glow::{draw_client_glow, draw_glow};
use view_model::{ClusterView, PacketView};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{ServerId, ServerSet};
use wavetank_sim::PacketName;
use web_sys::Element;
use yew::prelude::*;

/// A click this near to a server's edge does not clear the selection, in SVG units.
const SERVER_CLICK_MARGIN: f64 = 24.0;

#[derive(Clone, PartialEq, Properties)]
pub struct ClusterPanelProps {
    pub layout: ClusterLayout,
    /// Whether to show every disk write.
    pub detailed: bool,
    #[prop_or_default]
    pub layers: Option<Rc<LessonDisplaySettings>>,
    #[prop_or_default]
    pub surroundings: Surroundings,
}

/// What the picture of the cluster is for.
#[derive(Clone, Copy)]
enum ClusterMode<'a> {
    /// Explore, with messages that travel.
    Running,
    /// Explore, with messages that wait in inboxes.
    Manual,
    /// A lesson's step, which chooses what is shown and has its own tools.
    Lesson(&'a LessonDisplaySettings),
}

impl ClusterPanelProps {
    fn mode(&self) -> ClusterMode<'_> {
        match &self.layers {
            Some(layers) => ClusterMode::Lesson(layers),
            None if self.layout.has_inboxes => ClusterMode::Manual,
            None => ClusterMode::Running,
        }
    }
}

/// Draws the cluster, and lets the user select servers, links and messages, drag servers, and cut links.
#[component]
pub fn ClusterPanel(props: &ClusterPanelProps) -> Html {
    let run_store = use_run_store();
    let page = use_page();
    let view = use_view_of(run_store.clone(), props.clone(), source::read_cluster);
    let subject = use_view_of(run_store.clone(), props.layers.clone(), read_subject);
    let draft = *use_view(|run_store| run_store.scripts().draft());
    let geometry = view.geometry;
    let room = props.layout.size;
    let (offers_strokes, offers_repairs) = match props.mode() {
        _ if page.layout == PageDisplayMode::Embed || page.partition.is_some() => (false, false),
        ClusterMode::Running => (true, true),
        // Inboxes take the buttons' room.
        ClusterMode::Manual => (true, false),
        ClusterMode::Lesson(_) => (false, false),
    };
    let labelled = use_memo(
        (view, props.surroundings.clone(), offers_repairs, page.language),
        |(view, surroundings, ..)| {
            LabelledCluster::new(ClusterView::clone(view), surroundings, room.width, offers_repairs)
        },
    );
    let view = Rc::clone(&labelled.view);
    let painter = use_mut_ref(ClusterAnimator::default);

    // Subscribing again after a change of theme triggers a frame in the new colours.
    let attach = clone!([painter, run_store], move |root: Element| {
        painter.borrow_mut().resize_canvas();
        let frames = run_store.updates().on_frame(clone!([painter, run_store], move |moment| {
            if let Ok(mut painter) = painter.try_borrow_mut() {
                painter.paint(&run_store, moment);
            }
        }));
        let resized = ResizeListener::watch(&root, move || {
            if let Ok(mut painter) = painter.try_borrow_mut() {
                painter.resize_canvas();
                painter.paint(&run_store, run_store.current_frame());
            }
        });
        (frames, resized)
    });
    let root = use_element((run_store.clone(), page.theme), attach);

    // Rendering may have replaced the animated elements, so find them again.
    let repaint = clone!([painter, run_store, root, view], move |_: &_| {
        if let (Some(root), Ok(mut painter)) = (root.cast::<Element>(), painter.try_borrow_mut()) {
            painter.set_view(&root, view, reduced_motion());
            painter.paint(&run_store, run_store.current_frame());
        }
    });
    use_effect_with(Rc::clone(&view), repaint);

    let choose =
        use_callback((run_store.clone(), page.clone()), |id: ServerId, (run_store, page)| {
            match page.partition {
                Some(_) => page.dispatch(PageStateChange::Toggle(id)),
                None => run_store.scripts().choose_server(id),
            }
        });
    let on_packet = use_callback((run_store.clone(), page.tools), |name: PacketName, (run_store, tools)| {
        // Pause, or the message would arrive before the user has read the toolbar beside it.
        if !tools {
            run_store.pause();
        }
        run_store.selection().set(Some(SelectedItem::Message(name)));
    });
    let on_link = use_select(&run_store, |(a, b)| SelectedItem::Link(a, b));
    let on_site = use_select(&run_store, SelectedItem::Site);
    let on_client = use_select(&run_store, SelectedItem::Client);

    let on_wall = use_callback(
        (run_store.clone(), view.positions.clone()),
        |wall: BezierPath, (run_store, positions)| {
            commands::dispatch_action(run_store, source::heal_wall(run_store, positions, wall));
        },
    );

    let Gestures { current, took_click, onpointerdown, onpointermove, onpointerup, onpointercancel } =
        use_gestures(&root, &view, offers_strokes);

    // Find messages by position, since they may be on the canvas or overlap. A server takes precedence over a
    // passing message.
    let onclick = clone!([painter, run_store, root, on_packet, view], move |event: MouseEvent| {
        // A click from the keyboard or a screen reader has no position.
        if event.detail() == 0 || took_click.get() || find_server(&event).is_some() {
            return;
        }
        let Some(at) = pointer_position(&event, &root, geometry) else { return };

        let picked = painter.borrow().messages_at(at, run_store.playback().view_us()).pick();
        if let Some(name) = picked {
            on_packet.emit(name);
        } else if event.target() == root.get().map(Into::into) && !is_near_server(&view, at) {
            run_store.selection().set(None);
        }
    });

    let (moving, stroke) = match &current {
        Some(Gesture::Drag(drag)) => (Some(*drag), None),
        Some(Gesture::Stroke(stroke)) => (None, Some(stroke.draw(&view))),
        None => (None, None),
    };
    let marked = view.servers.iter().filter(|it| subject.servers.contains(it.id) && moving.is_none());
    let mut clients = view.clients.iter().zip(&labelled.clients);
    let marked_client = clients.find(|(client, _)| subject.client == Some(client.id));
    let hint = hint(&view, current.as_ref(), page.partition);
    let hidden =
        geometry.focus.map(|focus| ServerSet::first(geometry.servers).minus(focus)).unwrap_or_default();
    let classes = classes!(
        "stage",
        view.shows_traffic_lines.then_some("flowing"),
        offers_strokes.then_some("takes-strokes"),
        geometry.site_grid.map(|_| "in-sites")
    );

    html! {
        <section class="stage-panel" aria-label={say!("stage-title").to_string()}>
            <svg ref={root} class={classes} width={room.width.to_string()} height={room.height.to_string()} role="group" aria-label={say!("stage-cluster").to_string()}
                viewBox={format!("0 0 {} {}", geometry.width, geometry.height)} font-size={geometry.font_size.to_string()}
                {onpointerdown} {onpointermove} {onpointerup} {onpointercancel} {onclick}>
                { sites::draw_frames(&view, &on_site) }
                <g class="subject-marks">{ for marked.map(|server| draw_glow(server, geometry.server_radius())) }</g>
                <g class="subject-marks">{ marked_client.map(|(client, (body, _))| draw_client_glow(client.id, *body)) }</g>
                <NetworkLinks links={view.links.clone()} marks={labelled.cut_marks.clone()} places={view.positions.clone()} {geometry} {on_link} on_wall={offers_strokes.then_some(on_wall)} />
                <g class="stroke">{ stroke }</g>
                <g class="wall-labels">{ for labelled.wall_labels.iter().map(|it| draw_text(it, SvgPoint::default(), classes!("fault"))) }</g>
                { client::draw_clients(&view, &labelled.clients, &on_client) }
                { sites::draw_names(&view, &on_site) }
                { links::draw_transfers(&view) }
                <g class="servers">
                    { for view.servers.iter().zip(&labelled.servers).map(|(server, labels)| html! {
                        <ServerGlyph key={server.id.number()} server={server.clone()} labels={labels.clone()} {geometry}
                            dragged={moving.filter(|drag| drag.id == server.id).map(|drag| drag.at)}
                            side={page.partition.map(|set| if set.contains(server.id) { 'B' } else { 'A' })}
                            is_chosen={draft.filter(|it| it.server != server.id).map(|it| it.chosen.contains(server.id))}
                            places={view.positions.servers.clone()} on_choose={choose.clone()} />
                    }) }
                </g>
                <g class="packets">{ for view.packets.iter().map(|packet| html! {
                    <PacketGlyph key={packet_key(packet.name)} packet={packet.clone()} scale={geometry.message_scale()} run_store={run_store.clone()} on_packet={on_packet.clone()}
                        way={geometry.message_path(&view.positions, packet.name.from, packet.name.to)} />
                }) }</g>
                if offers_repairs { { repair_buttons::draw_repairs(&labelled.repairs, &run_store) } }
                <g class="repairs">if let Some(area) = labelled.add_button { <AddButton {area} /> }</g>
                <g class="samples" display="none"></g>
            </svg>
            <canvas class="flying" aria-hidden="true"></canvas>
            if geometry.has_inboxes { <Inboxes {geometry} {room} places={view.positions.clone()} layers={props.layers.clone()} /> }
            if let Some(hint) = hint { <p class={classes!("stage-hint", current.is_some().then_some("is-preview"))}>{ hint.into_html() }</p> }
            if !hidden.is_empty() { <p class="stage-hidden">{ say!("stage-not-shown", servers = hidden).into_html() }</p> }
            if view.omitted_packets > 0 {
                <p class="stage-more">{ say!("stage-more-messages", count = view.omitted_packets).into_html() }</p>
            }
        </section>
    }
}

/// Returns whether a click at this point has just missed a server.
fn is_near_server(view: &ClusterView, at: SvgPoint) -> bool {
    view.positions
        .servers
        .iter()
        .any(|server| server.distance(at) < view.geometry.server_radius() + SERVER_CLICK_MARGIN)
}

/// Returns a callback that selects its argument.
#[hook]
fn use_select<T: 'static>(run_store: &RunStore, selected: fn(T) -> SelectedItem) -> Callback<T> {
    use_callback(run_store.clone(), move |value: T, run_store| {
        run_store.selection().set(Some(selected(value)))
    })
}

/// Returns a Yew key that is unique among the messages in flight.
fn packet_key(name: PacketName) -> u64 {
    let link = u64::from(name.from.code()) << 5 | u64::from(name.to.code());
    name.sent_us << 22 ^ link << 12 ^ u64::from(name.k) << 4 ^ u64::from(name.copy)
}

#[derive(Clone, PartialEq, Properties)]
struct PacketGlyphProps {
    packet: PacketView,
    scale: f64,
    way: BezierPath,
    run_store: RunStore,
    on_packet: Callback<PacketName>,
}

/// A stationary message, as an SVG element.
#[component]
fn PacketGlyph(props: &PacketGlyphProps) -> Html {
    let PacketGlyphProps { packet, way, run_store, on_packet, .. } = props;
    let message_position::MessagePose { at, scale, opacity } = message_position::resting_pose(packet, *way);
    let picture = MessageDrawing::new(&packet.glyph, RoundedMessageAngle::of(*way));

    let name = packet.name;
    // Handle only a screen reader's clicks, which have no position. The cluster view handles all others.
    let onclick = clone!([on_packet], move |event: MouseEvent| {
        if event.detail() == 0 {
            on_packet.emit(name);
        }
    });
    let class = classes!(
        "packet",
        packet.selected.then_some("selected"),
        packet.held.then_some("held"),
        packet.will_be_lost.then_some("doomed")
    );

    html! {
        <g {class} data-message={name.to_string()} role="button" tabindex="-1" opacity={format!("{opacity:.2}")}
            transform={format!("{} scale({:.2})", at.svg_transform(), scale * props.scale)}
            aria-label={source::packet_label(run_store, name)} {onclick}>
            <circle class="packet-hit" r="16" />
            if packet.held { <path class="held-bars" d="M-4-26v9M4-26v9" /> }
            { picture.into_svg() }
        </g>
    }
}

/// Returns the hint for a gesture, a partition being chosen, joint consensus or fast playback, if one applies.
fn hint(
    view: &ClusterView,
    gesture: Option<&Gesture>,
    partition: Option<ServerSet>,
) -> Option<LocalizedText> {
    if let Some(gesture) = gesture
        && view.servers.len() > 1
    {
        return Some(gesture.describe(view));
    }
    if let Some(set) = partition {
        return Some(if set.is_empty() {
            say!("stage-hint-sides")
        } else {
            say!("stage-hint-side-b", servers = set)
        });
    }

    // In a small picture, a permanent hint would cover the last row.
    if view.geometry.labels() == ServerLabelPlacement::Corner {
        return None;
    }
    if view.joint {
        return Some(say!("stage-hint-joint"));
    }
    view.shows_traffic_lines.then(|| say!("stage-hint-flow"))
}
