//! Computes the positions of the inboxes' message cards, in CSS pixels.

use crate::picture::geometry::{
    CARD, ClusterGeometry, ClusterPositions, NARROW_CARD, PixelSize, SvgPoint, TOUCH_TARGET,
};
use crate::state::page_state::ServerArrangement;

const GAP: f64 = 5.0;
/// The height of the row of buttons below a card.
const ACTIONS: f64 = 26.0;
const CARDS_MAX: usize = 4;

/// The position and size of a message card.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct MessageCardSlot {
    pub middle: SvgPoint,
    pub size: PixelSize,
    /// Whether the receiver is to the left of the card.
    pub points_left: bool,
}

impl MessageCardSlot {
    /// Returns whether the slot is wide enough for a card, not only for a counter.
    pub fn holds_card(self) -> bool {
        self.size.width >= NARROW_CARD - GAP
    }

    /// Returns the slot cut to at most `width`, keeping the end that faces the receiver.
    pub fn narrowed(self, width: f64) -> MessageCardSlot {
        let width = width.min(self.size.width);
        let shift = (self.size.width - width) / if self.points_left { -2.0 } else { 2.0 };
        MessageCardSlot {
            middle: self.middle.moved(shift, 0.0),
            size: PixelSize { width, ..self.size },
            ..self
        }
    }

    fn overlaps(self, middle: SvgPoint, size: PixelSize) -> bool {
        (self.middle.x - middle.x).abs() < (self.size.width + size.width) / 2.0
            && (self.middle.y - middle.y).abs() < (self.size.height + size.height) / 2.0
    }

    fn is_inside(self, room: PixelSize) -> bool {
        let MessageCardSlot { middle: SvgPoint { x, y }, size, .. } = self;
        x.min(room.width - x) >= size.width / 2.0 && y.min(room.height - y) >= size.height / 2.0
    }
}

/// Returns each server's slots, nearest first, followed by the slots that the clients share.
pub fn place_slots(
    geometry: ClusterGeometry,
    room: PixelSize,
    places: &ClusterPositions,
) -> Vec<Vec<MessageCardSlot>> {
    let scale = room.width / geometry.width;
    let to_pixels = |at: &SvgPoint| SvgPoint::default().towards(*at, scale);
    let servers: Vec<SvgPoint> = places.servers.iter().map(to_pixels).collect();
    let client = places.clients.first().map(|(_, at)| to_pixels(at)).unwrap_or_default();

    if geometry.arrangement == ServerArrangement::Rows {
        let mut slots: Vec<_> = servers.iter().map(|server| place_in_row(geometry, *server)).collect();
        let size = PixelSize { height: TOUCH_TARGET, ..CARD };
        slots.push(vec![MessageCardSlot {
            middle: client.moved(42.0 + size.width / 2.0, 0.0),
            size,
            points_left: true,
        }]);
        return slots;
    }

    let mut slots = place_around_ring(&servers, scale, geometry.server_radius() * scale, room);
    let middle = client.moved(0.0, -16.0 * scale - CARD.height / 2.0);
    slots.push(vec![MessageCardSlot { middle, size: CARD, points_left: false }]);
    slots
}

/// Whether the actions below a card leave the next card free.
pub fn has_room_for_actions(geometry: ClusterGeometry) -> bool {
    geometry.arrangement == ServerArrangement::Ring || geometry.rows.pitch >= CARD.height + ACTIONS
}

/// Places slots to the left of a server, as many as fit.
fn place_in_row(geometry: ClusterGeometry, server: SvgPoint) -> Vec<MessageCardSlot> {
    let mut right = server.x - geometry.server_radius() - GAP;
    let widest = if right >= CARD.width + TOUCH_TARGET + GAP { CARD.width } else { NARROW_CARD };
    let height = geometry.rows.pitch.min(if widest < CARD.width { TOUCH_TARGET } else { CARD.height });

    let mut slots = Vec::new();
    while slots.is_empty() || right >= TOUCH_TARGET && slots.len() <= CARDS_MAX {
        let width = widest.min(right);
        let middle = SvgPoint { x: right - width / 2.0, y: server.y };
        slots.push(MessageCardSlot { middle, size: PixelSize { width, height }, points_left: false });
        right -= width + GAP / 2.0;
    }
    slots
}

/// Places slots outside the ring. Each server gets the slot beside it, and then they take turns at the free
/// ones nearby.
fn place_around_ring(
    servers: &[SvgPoint],
    scale: f64,
    radius: f64,
    room: PixelSize,
) -> Vec<Vec<MessageCardSlot>> {
    let list_candidates = |server: &SvgPoint| {
        let slot = |points_left: bool, column: f64, row: f64| {
            let across = radius + 2.0 * GAP + CARD.width / 2.0 + column * (CARD.width + GAP);
            let middle =
                server.moved(if points_left { across } else { -across }, row * (CARD.height + ACTIONS));
            MessageCardSlot { middle, size: CARD, points_left }
        };
        let is_right = server.x > room.width / 2.0;
        match (server.x - room.width / 2.0).abs() < 1.0 {
            true => {
                [slot(false, 0.0, 0.0), slot(true, 0.0, 0.0), slot(false, 1.0, 0.0), slot(true, 1.0, 0.0)]
            }
            false => [(0.0, 0.0), (1.0, 0.0), (0.0, 1.0), (0.0, -1.0)]
                .map(|(column, row)| slot(is_right, column, row)),
        }
    };

    // The areas to keep clear: the remark above a server, the server with its labels, and other cards.
    let remark_size = PixelSize { width: 180.0 * scale.max(1.0), height: 30.0 * scale };
    let server_size = PixelSize { width: 2.0 * radius + 2.0 * GAP, height: 2.0 * radius + 76.0 * scale };
    let card_size = PixelSize { height: CARD.height + ACTIONS, ..CARD };

    let mut slots = vec![Vec::new(); servers.len()];
    for turn in 0..CARDS_MAX {
        for (n, server) in servers.iter().enumerate() {
            let slot = list_candidates(server)[turn];
            let is_free = slot.is_inside(room)
                && !servers.iter().any(|other| slot.overlaps(other.moved(0.0, 12.0 * scale), server_size))
                && !servers.iter().any(|other| slot.overlaps(other.moved(0.0, -56.0 * scale), remark_size))
                && !slots
                    .iter()
                    .flatten()
                    .any(|other: &MessageCardSlot| slot.overlaps(other.middle, card_size));
            if turn == 0 || is_free {
                slots[n].push(slot);
            }
        }
    }
    slots
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::picture::area_layout::INBOX_RING;
    use crate::picture::geometry::ClusterLayout;
    use wavetank_sim::ClientId;

    #[test]
    fn in_any_ring_that_gets_inboxes_the_slots_are_inside_the_view_and_cover_nothing() {
        let sizes = (0..12).flat_map(|wider| (0..8).map(move |higher| (f64::from(wider), f64::from(higher))));
        for (servers, (wider, higher)) in sizes.flat_map(|size| (2..=5).map(move |servers| (servers, size))) {
            let room = PixelSize {
                width: INBOX_RING.width + 50.0 * wider,
                height: INBOX_RING.height + 50.0 * higher,
            };
            let geometry = ClusterGeometry::new(
                servers,
                ClusterLayout { has_inboxes: true, ..ClusterLayout::ring(room) },
            );
            let places = geometry.positions(&Default::default(), &[ClientId::PERSON]);
            let slots = place_slots(geometry, room, &places).concat();
            let scale = room.width / geometry.width;
            let disc = PixelSize { width: 72.0 * scale, height: 72.0 * scale };
            for (n, slot) in slots.iter().enumerate() {
                let covers_server =
                    |at: &SvgPoint| slot.overlaps(SvgPoint::default().towards(*at, scale), disc);
                assert!(
                    slot.is_inside(room) && !places.servers.iter().any(covers_server),
                    "{room:?} {servers} {slot:?}"
                );
                assert!(
                    !slots[..n].iter().any(|other| slot.overlaps(other.middle, other.size)),
                    "{room:?} {servers}"
                );
            }
        }
    }
}
