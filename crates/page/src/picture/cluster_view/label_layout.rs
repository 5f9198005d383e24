//! Gives every label, button, client and resting message of the cluster its room, the most important first. What
//! finds none is left out, so nothing covers anything else.
//!
//! A screen reader still gets a server's role, term and status when their labels are left out, because the server's
//! accessible name includes them.

use super::add_button::place_add_button;
use super::client::{TIMER_ROOM, name_client, place_note};
use super::label_space::{LabelSpace, PlacedText, Spot, centre_of, list_nearby};
use super::message::{HALF_HEIGHT, MessageDrawing, RoundedMessageAngle};
use super::message_position::pose;
use super::repair_buttons::{Repair, place_repairs};
use super::server_labels::{self, ServerLabels};
use super::view_model::{ClusterView, MessageGlyph, MessageLabel, MessageShape, PacketView, ServerView};
use super::{links, server_shapes, sites};
use crate::picture::geometry::{BezierPath, ClusterGeometry, ClusterPositions, RADIUS, SvgPoint};
use crate::picture::text_width;
use crate::state::page_state::ServerArrangement;
use std::rc::Rc;
use wavetank_base::i18n::say;
use wavetank_explain::layout::figure::Rect;
use wavetank_sim::Endpoint;

/// The size of a message without a label.
const ARROW: f64 = 13.0;
/// The number of places that are tried on a message's path.
const PLACES: u8 = 12;
/// More messages than this can't all be kept apart. They only keep off the labels.
const SPREAD_MAX: usize = 40;

/// What the cluster view shares its room with, in CSS pixels.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Surroundings {
    pub obstacles: Vec<Rect>,
    /// How far labels may reach beyond the view's right edge.
    pub extra_width: f64,
}

/// A cluster view whose clients and messages have moved to free places, and its labels.
pub struct LabelledCluster {
    pub view: Rc<ClusterView>,
    pub servers: Vec<ServerLabels>,
    /// Each client's box and note.
    pub clients: Vec<(Rect, Option<PlacedText>)>,
    pub wall_labels: Vec<PlacedText>,
    pub repairs: Vec<Repair>,
    /// The room of the button that adds a server.
    pub add_button: Option<Rect>,
    /// For each link, where its cut is marked.
    pub cut_marks: Vec<Option<SvgPoint>>,
}

/// Returns the room around these servers.
pub fn find_space(servers: &[ServerView], geometry: ClusterGeometry) -> LabelSpace {
    let radius = geometry.server_radius();
    let scale = radius / RADIUS;
    let mut discs = Vec::new();
    for server in servers {
        discs.push((server.place, radius));
        let votes = server_shapes::place_votes(server, geometry);
        discs.extend(votes.map(|at| (server.place.moved(at.x * scale, at.y * scale), 7.0 * scale)));
    }
    LabelSpace {
        bounds: Rect::new(0.0, 0.0, geometry.width, geometry.height),
        discs,
        ..LabelSpace::default()
    }
}

/// Places the terms of all servers, and then their roles.
pub fn label_servers(
    servers: &[ServerView],
    geometry: ClusterGeometry,
    space: &mut LabelSpace,
) -> Vec<ServerLabels> {
    let terms: Vec<_> =
        servers.iter().map(|server| server_labels::place_term(server, geometry, space)).collect();
    let label = |(server, term)| ServerLabels {
        term,
        role: server_labels::place_role(server, geometry, space),
        ..ServerLabels::default()
    };
    servers.iter().zip(terms).map(label).collect()
}

fn add_surroundings(space: &mut LabelSpace, view: &ClusterView, surroundings: &Surroundings, width: f64) {
    let geometry = view.geometry;
    let unit = geometry.width / width;
    let convert = |it: &Rect| Rect {
        left: it.left * unit,
        top: it.top * unit,
        right: it.right * unit,
        bottom: it.bottom * unit,
    };
    space.bounds.right += surroundings.extra_width;
    space.obstacles.extend(surroundings.obstacles.iter().map(convert).chain(sites::list_label_areas(view)));
    if geometry.has_inboxes && geometry.arrangement == ServerArrangement::Rows {
        let reach = geometry.server_radius() + 2.0;
        let inboxes =
            view.servers.iter().map(|it| Rect::new(0.0, it.place.y - 20.0, it.place.x - reach, 40.0));
        space.obstacles.extend(inboxes);
    }

    let walls = view.positions.partition_lines.iter();
    space.lines.extend(walls.map(|it| Rect {
        left: it.from.x - 1.0,
        top: it.from.y - 1.0,
        right: it.to.x + 1.0,
        bottom: it.to.y + 1.0,
    }));
}

impl LabelledCluster {
    /// Lays out a view that is `width` CSS pixels wide.
    pub fn new(
        mut view: ClusterView,
        surroundings: &Surroundings,
        width: f64,
        offers_repairs: bool,
    ) -> LabelledCluster {
        let geometry = view.geometry;
        let space = &mut find_space(&view.servers, geometry);
        add_surroundings(space, &view, surroundings, width);

        let mut servers = label_servers(&view.servers, geometry, space);
        let repairs = if offers_repairs { place_repairs(&view, space) } else { Vec::new() };
        let clients = place_clients(&mut view, space);
        for (labels, server) in servers.iter_mut().zip(&view.servers) {
            labels.value = server_labels::place_value(server, geometry, space);
            labels.remark = server_labels::place_remark(server, geometry, space);
        }

        let walls =
            view.positions.partition_lines.iter().filter(|_| geometry.arrangement == ServerArrangement::Ring);
        let wall_labels = walls.filter_map(|wall| {
            space.place_text(
                &[(vec![say!("stage-partition").into()], geometry.font_size)],
                &[Spot::Above(wall.from.moved(0.0, -6.0))],
            )
        });
        let wall_labels = wall_labels.collect();

        let add_button = if offers_repairs { place_add_button(geometry, space) } else { None };
        let cut_marks = links::place_cut_marks(&view, space);
        place_messages(&mut view, space);
        LabelledCluster { view: Rc::new(view), servers, clients, wall_labels, repairs, add_button, cut_marks }
    }
}

/// Places the user's clients with their notes, and then those of the workload.
fn place_clients(view: &mut ClusterView, space: &mut LabelSpace) -> Vec<(Rect, Option<PlacedText>)> {
    let letters = view.geometry.font_size;
    let count = view.clients.len();
    let mut placed = Vec::new();
    for client in wavetank_base::collections::by_key(std::mem::take(&mut view.clients), |it| {
        (it.id.is_background(), it.id)
    }) {
        let width = (text_width::width(&name_client(&client, view.geometry)) * 0.94 + 1.4) * letters;
        let wanted = view.positions.position_of(Endpoint::Client(client.id));
        // A local client has to stay on its side.
        let is_on_side = |at: &SvgPoint| !client.id.is_local() || view.positions.is_on_same_side(*at, wanted);
        let mut spots = list_nearby(wanted, 0.8 * letters, 16)
            .filter(is_on_side)
            .map(|at| Spot::Centre(at.moved(TIMER_ROOM / 2.0, 0.0)));
        let Some(area) = space.take(width + TIMER_ROOM, 1.8 * letters, &mut spots) else { continue };

        let body = Rect { right: area.right - TIMER_ROOM, ..area };
        view.positions
            .clients
            .iter_mut()
            .filter(|it| it.0 == client.id)
            .for_each(|it| it.1 = centre_of(body));
        placed.push((body, place_note(&client, count, body, view.geometry, space)));
        view.clients.push(client);
    }
    placed
}

/// Moves each message to the nearest free place along its path. One that finds none loses its label.
fn place_messages(view: &mut ClusterView, space: &mut LabelSpace) {
    let ClusterView { packets, geometry, positions, .. } = view;
    let is_crowded = packets.len() > SPREAD_MAX;
    space.bounds.right = geometry.width;
    let labels = space.taken.len();

    for n in wavetank_base::collections::by_key(0..packets.len(), |n| {
        (packets[*n].glyph.label == MessageLabel::None, *n)
    }) {
        let packet = &mut packets[n];
        let way = geometry.message_path(positions, packet.name.from, packet.name.to);
        if packet.glyph.label != MessageLabel::None {
            if move_message(packet, way, positions, geometry.message_scale(), space, 2) {
                continue;
            }
            packet.glyph =
                MessageGlyph { shape: MessageShape::Arrow, label: MessageLabel::None, ..packet.glyph };
        }
        if !move_message(packet, way, positions, geometry.message_scale(), space, 12) {
            packet.stopped_at = None;
        }
        if is_crowded {
            space.taken.truncate(labels);
        }
    }

    view.omitted_packets += view.packets.iter().filter(|packet| packet.stopped_at.is_none()).count();
    view.packets.retain(|packet| packet.stopped_at.is_some());
}

/// Returns the area that a message covers with its label and its arrowhead, if it stands at the origin.
pub fn measure_message(glyph: &MessageGlyph, way: BezierPath, scale: f64) -> Rect {
    if glyph.label == MessageLabel::None {
        return Rect::centred(0.0, 0.0, ARROW * scale, ARROW * scale);
    }
    let drawing = MessageDrawing::new(glyph, RoundedMessageAngle::of(way));
    let half = drawing.half_width() + 1.0;
    let tip = drawing.tip;
    let [left, top, right, bottom] =
        [tip.x.min(-half), tip.y.min(-HALF_HEIGHT - 1.0), tip.x.max(half), tip.y.max(HALF_HEIGHT + 1.0)]
            .map(|it| it * scale);
    Rect { left, top, right, bottom }
}

/// Tries the message's path, and then up to `rings` steps beside it. Returns whether there was room.
fn move_message(
    packet: &mut PacketView,
    way: BezierPath,
    positions: &ClusterPositions,
    scale: f64,
    space: &mut LabelSpace,
    rings: i8,
) -> bool {
    let own = packet.stopped_at.unwrap_or_default();
    let shape = measure_message(&packet.glyph, way, scale);
    let offset = centre_of(shape);
    let at = |fraction: f64| pose(packet, way, fraction, false).at.moved(offset.x, offset.y);
    let steps =
        (1..=PLACES).flat_map(|n| [1.0, -1.0].map(|sign| own + sign * f64::from(n) / f64::from(PLACES)));
    let along: Vec<SvgPoint> =
        std::iter::once(own).chain(steps.filter(|it| (0.0..=1.0).contains(it))).map(at).collect();

    let shifts = list_nearby(SvgPoint::default(), 9.0 * scale, rings);
    let places = shifts.flat_map(|shift| along.iter().map(move |at| at.moved(shift.x, shift.y)));
    let mut spots = places.filter(|at| positions.is_on_same_side(*at, along[0])).map(Spot::Centre);
    let Some(area) = space.take(shape.right - shape.left, shape.bottom - shape.top, &mut spots) else {
        return false;
    };
    packet.shift = centre_of(area).moved(-along[0].x, -along[0].y);
    true
}
