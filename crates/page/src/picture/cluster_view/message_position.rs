//! Computes a message's position, size and opacity along its path, and which message a click selects.

use super::view_model::PacketView;
use crate::picture::geometry::{BezierPath, SvgPoint};
use wavetank_sim::PacketName;

/// The fraction of its path at which a message that will be lost starts to fall.
const FALLS_FROM: f64 = 0.45;
/// How far a falling message still travels, as a fraction of its path, and how far it drops.
const FALL: (f64, f64) = (0.06, 70.0);

/// How a message is drawn in one frame.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct MessagePose {
    pub at: SvgPoint,
    /// The size, where 1 is normal.
    pub scale: f64,
    pub opacity: f64,
}

/// Returns a message's pose at the fraction `part` of its path. With `steps` (reduced motion), it jumps
/// between three positions.
pub fn pose(packet: &PacketView, way: BezierPath, part: f64, steps: bool) -> MessagePose {
    // Duplicates of a message travel beside the original.
    let beside = f64::from(packet.name.copy) * 20.0;
    let on_way = |part| way.at(part).moved(beside * 0.6, beside);
    let part = if steps && packet.stopped_at.is_none() { (part * 3.0).floor().min(2.0) / 2.0 } else { part };
    if packet.will_be_lost
        && let Some(wall) = packet.wall
    {
        let faded = if part > wall { ((part - wall) / (1.0 - wall)).powi(2) } else { 0.0 };
        return MessagePose { at: way.at(part.min(wall)), scale: 1.0, opacity: 1.0 - 0.95 * faded };
    }
    if !packet.will_be_lost || part <= FALLS_FROM {
        return MessagePose { at: on_way(part), scale: 1.0, opacity: 1.0 };
    }

    let fallen = ((part - FALLS_FROM) / (1.0 - FALLS_FROM)).powi(2);
    let at = on_way(FALLS_FROM + FALL.0 * fallen).moved(0.0, FALL.1 * fallen);
    MessagePose { at, scale: 1.0 - 0.55 * fallen, opacity: 1.0 - 0.95 * fallen }
}

/// Returns the pose of a stationary message.
pub fn resting_pose(packet: &PacketView, way: BezierPath) -> MessagePose {
    let pose = pose(packet, way, packet.stopped_at.unwrap_or_default(), false);
    MessagePose { at: pose.at.moved(packet.shift.x, packet.shift.y), ..pose }
}

/// The messages under the pointer, each with its distance from it.
#[derive(Default)]
pub struct MessagesAtPointer(pub Vec<(PacketView, f64)>);

impl MessagesAtPointer {
    /// Returns the message after the selected one, so that repeated clicks cycle through all. If none
    /// is selected, returns the nearest.
    pub fn pick(&self) -> Option<PacketName> {
        let picked = match self.0.iter().position(|(packet, _)| packet.selected) {
            Some(selected) => self.0.get((selected + 1) % self.0.len()),
            // On a tie prefer the last message, which is drawn on top.
            None => self.0.iter().rev().min_by(|a, b| a.1.total_cmp(&b.1)),
        };
        picked.map(|(packet, _)| packet.name)
    }
}

#[cfg(test)]
mod tests {
    use super::super::view_model::{MessageGlyph, MessageLabel, MessageShape};
    use super::*;
    use wavetank_raft::ServerId;
    use wavetank_sim::Endpoint;

    fn packet(doomed: bool) -> PacketView {
        let end = |n| Endpoint::Server(ServerId::first(5).nth(n).expect("five servers"));
        PacketView {
            name: PacketName { from: end(0), to: end(1), sent_us: 0, k: 0, copy: 0 },
            glyph: MessageGlyph { shape: MessageShape::Heartbeat, label: MessageLabel::None, term: None },
            arrives_us: 1000,
            stopped_at: None,
            shift: SvgPoint::default(),
            held: false,
            will_be_lost: doomed,
            wall: None,
            selected: false,
        }
    }

    const WAY: BezierPath = BezierPath {
        from: SvgPoint { x: 0.0, y: 0.0 },
        via: SvgPoint { x: 50.0, y: 0.0 },
        to: SvgPoint { x: 100.0, y: 0.0 },
    };

    #[test]
    fn a_message_goes_evenly_and_a_doomed_one_falls_and_fades() {
        let at = |doomed, part| pose(&packet(doomed), WAY, part, false);
        assert_eq!(
            at(false, 0.75),
            MessagePose { at: SvgPoint { x: 75.0, y: 0.0 }, scale: 1.0, opacity: 1.0 }
        );
        assert_eq!(at(true, 0.4), at(false, 0.4));
        let early = at(true, 0.6);
        let late = at(true, 1.0);
        assert!(early.at.y > 0.0 && late.at.y > early.at.y && late.opacity < early.opacity);
        assert!((late.at.x - 51.0).abs() < 1e-9 && late.scale < 0.5);
    }

    #[test]
    fn a_message_ends_at_the_wall_wherever_that_is() {
        for wall in [0.25, 0.75] {
            let at = |part| pose(&PacketView { wall: Some(wall), ..packet(true) }, WAY, part, false);
            assert_eq!((at(wall).at, at(wall).opacity), (WAY.at(wall), 1.0));
            assert!(at(1.0).at == WAY.at(wall) && at(1.0).opacity < 0.1);
        }
    }

    #[test]
    fn a_click_picks_the_nearest_message_and_further_clicks_go_round_the_pile() {
        let pick = |selected: Option<u8>| {
            let one = |(copy, distance)| {
                let plain = packet(false);
                let name = PacketName { copy, ..plain.name };
                (PacketView { name, selected: selected == Some(copy), ..plain }, distance)
            };
            MessagesAtPointer([(0, 9.0), (1, 2.0), (2, 5.0)].map(one).into()).pick().map(|name| name.copy)
        };
        assert_eq!([None, Some(1), Some(2), Some(0)].map(pick), [1, 2, 0, 1].map(Some));
        assert_eq!(MessagesAtPointer::default().pick(), None);
    }

    #[test]
    fn with_less_motion_it_is_at_one_end_in_the_middle_or_at_the_other() {
        let x = |part| pose(&packet(false), WAY, part, true).at.x;
        assert_eq!([0.0, 0.3, 0.4, 0.6, 0.7, 1.0].map(x), [0.0, 0.0, 50.0, 50.0, 100.0, 100.0]);
    }
}
