//! Decides which undelivered messages get a card, and where each card is during an animation.

use super::card_slots::MessageCardSlot;
use super::source::MessageCard;
use crate::picture::geometry::{BezierPath, SvgPoint, TOUCH_TARGET};
use crate::state::run_store::AnimatedMovement;
use wavetank_sim::PacketName;

/// The width of a message counter that also shows a word.
const WIDE_COUNT: f64 = 84.0;

/// The layout of one inbox while nothing is animated.
pub struct InboxLayout<'a> {
    pub cards: Vec<(&'a MessageCard, MessageCardSlot)>,
    /// The messages that get no card, and appear only in a counter.
    pub overflow: Vec<&'a MessageCard>,
    /// The button that lists all messages.
    pub list_button: Option<MessageCardSlot>,
}

impl<'a> InboxLayout<'a> {
    /// Assigns messages to slots. With `needs_list`, there is a button for the full list even if every
    /// message has a card.
    pub fn new(
        messages: impl Iterator<Item = &'a MessageCard>,
        slots: &[MessageCardSlot],
        needs_list: bool,
    ) -> Self {
        let (mut counted, mut shown): (Vec<_>, Vec<_>) = messages.partition(|card| card.is_folded);
        let capacity = slots.iter().filter(|slot| slot.holds_card()).count();
        let has_opener = !counted.is_empty() || shown.len() > capacity || needs_list && !shown.is_empty();
        let count = shown.len().min(capacity).min(slots.len() - usize::from(has_opener));
        // The cards go to a message that a question is about, and to the newest, which the last move has caused.
        while shown.len() > count {
            let oldest = shown.iter().position(|card| !card.is_needed).unwrap_or(0);
            counted.insert(0, shown.remove(oldest));
        }

        // If the list's button takes the only slot, it also shows the newest message.
        let is_stack = count == 0 && counted.first().is_some_and(|card| !card.is_folded);
        let width = match counted.iter().all(|card| card.is_folded) {
            _ if is_stack => f64::MAX,
            true if !counted.is_empty() && slots[count].size.width >= WIDE_COUNT => WIDE_COUNT,
            _ => TOUCH_TARGET,
        };
        let opener = has_opener.then(|| slots[count].narrowed(width));
        InboxLayout {
            cards: shown.into_iter().zip(slots.iter().copied()).collect(),
            overflow: counted,
            list_button: opener,
        }
    }

    /// Returns a message's slot, and whether it has a visible card there.
    fn locate(&self, name: PacketName) -> Option<(MessageCardSlot, bool)> {
        let card = self.cards.iter().find(|(card, _)| card.name == name).map(|(_, slot)| (*slot, true));
        card.or(self
            .list_button
            .filter(|_| self.overflow.iter().any(|card| card.name == name))
            .map(|slot| (slot, false)))
    }
}

/// How a card is drawn in one frame.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct MessageCardPose {
    pub slot: MessageCardSlot,
    pub scale: f64,
    pub opacity: f64,
}

/// Returns the curve along which a card travels from its sender.
pub fn path_to_card(sender: SvgPoint, card: SvgPoint) -> BezierPath {
    BezierPath {
        from: sender,
        via: SvgPoint { x: card.x, y: sender.y + (card.y - sender.y) * 0.3 },
        to: card,
    }
}

/// Returns the messages that appear or disappear during an animation.
pub fn list_moving(movement: &AnimatedMovement) -> &[PacketName] {
    match movement {
        AnimatedMovement::Arrive(names) | AnimatedMovement::Depart(names) | AnimatedMovement::Drop(names) => {
            names
        }
        AnimatedMovement::Wait { .. } => &[],
    }
}

/// Interpolates a card between the layouts `with` and `without` the moving messages. Returns `None` if it is
/// invisible.
pub fn pose_card(
    name: PacketName,
    [with, without]: [&InboxLayout; 2],
    full: MessageCardSlot,
    [sender, receiver]: [SvgPoint; 2],
    (movement, part): &(AnimatedMovement, f64),
) -> Option<MessageCardPose> {
    let (own, is_seen) = with.locate(name)?;
    let pose = |middle, scale, opacity| {
        let slot = MessageCardSlot { middle, ..if is_seen { own } else { full } };
        Some(MessageCardPose { slot, scale, opacity }).filter(|pose| pose.opacity > 0.0)
    };

    let fade = ((1.0 - part) * 4.0).min(1.0);
    match (movement, without.locate(name)) {
        (_, Some((other, is_seen_without))) => {
            let away = if matches!(movement, AnimatedMovement::Depart(_)) { 1.0 - part } else { *part };
            let opacity =
                f64::from(u8::from(is_seen)) * (1.0 - away) + f64::from(u8::from(is_seen_without)) * away;
            pose(own.middle.towards(other.middle, away), 1.0, opacity)
        }
        (AnimatedMovement::Depart(_), _) => {
            let scale = (0.4 + 2.0 * part).min(1.0);
            pose(path_to_card(sender, own.middle).at(*part), scale, if is_seen { 1.0 } else { fade })
        }
        (AnimatedMovement::Arrive(_), _) => {
            pose(own.middle.towards(receiver, *part), 1.0 - 0.6 * part * part, fade)
        }
        _ => pose(own.middle.moved(0.0, 40.0 * part), 1.0, 1.0 - part),
    }
}
