//! Shifts stationary messages along their paths, so that their labels do not overlap.

use super::view_model::{MessageLabel, PacketView};
use crate::ui::picture::geometry::{BezierPath, ClusterGeometry, ClusterPositions, SvgPoint};

/// The room that a message needs, at scale 1.
const WIDTH: f64 = 56.0;
const HEIGHT: f64 = 27.0;
/// The number of positions that are tried on a path.
const PLACES: u8 = 13;

/// Moves each labelled message to the nearest free position on its path.
pub fn spread_messages(packets: &mut [PacketView], geometry: ClusterGeometry, places: &ClusterPositions) {
    let mut taken = Vec::new();
    for packet in packets.iter_mut().filter(|packet| packet.glyph.label != MessageLabel::None) {
        let Some(own) = packet.stopped_at else { continue };
        let way = geometry.message_path(places, packet.name.from, packet.name.to);
        let fraction = free_fraction(way, own, &taken, geometry.message_scale());
        taken.push(way.at(fraction));
        packet.stopped_at = Some(fraction);
    }
}

fn free_fraction(way: BezierPath, own: f64, taken: &[SvgPoint], scale: f64) -> f64 {
    let overlap = |at: SvgPoint, other: &SvgPoint| {
        (WIDTH * scale - (at.x - other.x).abs()).max(0.0) * (HEIGHT * scale - (at.y - other.y).abs()).max(0.0)
    };
    let cost = |fraction: f64| {
        taken.iter().map(|other| overlap(way.at(fraction), other)).sum::<f64>() + (fraction - own).abs()
    };
    let others = (0..PLACES).map(|n| f64::from(n) / f64::from(PLACES - 1));
    others.fold(own, |best, fraction| if cost(fraction) < cost(best) { fraction } else { best })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_stays_unless_its_place_is_taken_and_then_moves_no_further_than_it_must() {
        let way = BezierPath::straight(SvgPoint::default(), SvgPoint { x: 0.0, y: 120.0 });
        assert_eq!(free_fraction(way, 0.4, &[SvgPoint { x: 80.0, y: 48.0 }], 1.0), 0.4);
        let moved = way.at(free_fraction(way, 0.4, &[way.at(0.4)], 1.0)).y;
        assert!((HEIGHT..HEIGHT + 10.0).contains(&(moved - 48.0).abs()), "{moved}");
    }
}
