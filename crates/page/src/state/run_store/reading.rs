//! Holds the caption while the run plays, so that **no sentence grows or flashes**.
//!
//! The automatic speed waits for each line that is worth reading. Other lines are shown in passing if the caption is
//! free, and are otherwise left out.

use super::caption::MarkedCaption;
use super::reading_time::{SHOWN_MS_MIN, reading_ms, reading_speed};
use std::rc::{Rc, Weak};
use wavetank_explain::story::{Importance, Narrator, Round};
use wavetank_raft::MessageBody;
use wavetank_sim::{Action, EventKind, Packet, PacketContent, World};
use wavetank_timeline::{Run, Timeline};

/// A caption on the screen.
#[derive(Clone, Copy)]
pub struct Reader {
    /// In a lesson, the first event that it tells.
    pub(super) since: Option<u64>,
}

impl Reader {
    /// Whether the next line to read is a scene's ending. A lesson tells none.
    pub(super) fn awaits_ending(self, narrator: &Narrator) -> bool {
        self.since.is_none() && narrator.awaits_ending()
    }

    /// Whether the line that the latest event belongs to gets time for reading.
    fn waits_for(self, narrator: &Narrator, run: &Run) -> bool {
        narrator.current_round().is_some_and(|round| match self.since {
            // A lesson tells no endings, and the requests that wait may be its own.
            Some(since) => narrator.is_worth_reading(since) && !round.is_ending(),
            None => narrator.is_worth_reading(0) && (is_essential(round) || !is_request_held_up(run)),
        })
    }
}

/// The caption that is being read, and the line after it.
#[derive(Default)]
pub(super) struct Reading {
    reader: Weak<Reader>,
    /// The number of events that playback has led to. If the run has more, the user has acted.
    played: Option<u64>,
    /// The caption, and the number of events when it was worded.
    held: Option<(MarkedCaption, u64)>,
    /// The real time for which it still stays, in milliseconds.
    left_ms: f64,
    /// If playback waits for it, the virtual time that may be reached meanwhile.
    until_us: Option<u64>,
    latest: LatestLine,
}

/// What becomes of the story's last line.
#[derive(Clone, Copy, Default)]
enum LatestLine {
    /// Playback does not wait for it.
    #[default]
    Passing,
    /// Further servers will join it.
    Growing,
    /// It is the next to be read, and time stands still until then.
    Due { importance: Importance, until_us: u64 },
}

impl Reading {
    /// Starts afresh for a new reader, who counts until the result is dropped.
    pub(super) fn add_reader(&mut self, since: Option<u64>) -> Rc<Reader> {
        let reader = Rc::new(Reader { since });
        *self = Reading { reader: Rc::downgrade(&reader), ..Reading::default() };
        reader
    }

    pub(super) fn reader(&self) -> Option<Reader> {
        self.reader.upgrade().map(|reader| *reader)
    }

    /// Gives up the caption and its time, after an action, or a jump in time or to another run.
    pub(super) fn cancel(&mut self) {
        *self = Reading { reader: self.reader.clone(), ..Reading::default() };
    }

    /// Has the caption worded anew, but keeps its time.
    pub(super) fn release_caption(&mut self) {
        self.held = None;
    }

    pub(super) fn caption(&self) -> Option<&MarkedCaption> {
        self.held.as_ref().map(|(caption, _)| caption)
    }

    /// Whether playback, and not the user, has led to this number of events.
    pub(super) fn has_played_to(&self, events: u64) -> bool {
        self.played == Some(events)
    }

    /// Lets real time pass. If playback waits for the reader, returns the highest speed that leaves enough time.
    pub(super) fn pass_time(&mut self, passed_ms: f64, is_awaited: bool, view_us: f64) -> Option<f64> {
        let left_ms = self.left_ms;
        self.left_ms = (left_ms - passed_ms).max(0.0);
        if !is_awaited {
            self.latest = LatestLine::Passing;
            self.left_ms = self.left_ms.min(SHOWN_MS_MIN);
        }
        if !is_awaited || self.left_ms == 0.0 {
            self.until_us = None;
        }

        match self.latest {
            LatestLine::Due { .. } => Some(0.0),
            _ => Some(reading_speed(view_us, self.until_us?, left_ms)),
        }
    }

    /// Takes note of the latest event. Returns whether it completes a line that playback has to wait for.
    pub(super) fn note_line(&mut self, timeline: &Timeline, narrator: &mut Narrator, reader: Reader) -> bool {
        let run = timeline.run();
        let world = run.world();
        narrator.follow(run);
        let Some(round) = narrator.current_round() else { return false };

        self.latest = LatestLine::Passing;
        let is_overtaken = self.until_us.is_some_and(|until_us| world.now_us() < until_us);
        // Recorded actions of one instant were one input, so only the last is read.
        let next_action = timeline.recording().actions.get(run.actions().len());
        let next_action_us = next_action.map_or(u64::MAX, |it| it.when.at_us);
        // Nobody can look ahead in a guest's code.
        let is_uncertain = !world.guest_ids().is_empty() && may_grow(round, world);
        if is_overtaken
            || next_action_us <= world.now_us()
            || is_uncertain
            || !reader.waits_for(narrator, run)
        {
            return false;
        }

        let outlook = narrator.look_ahead(run);
        if !outlook.is_complete {
            self.latest = LatestLine::Growing;
            return false;
        }

        // A new request travels while it is read about, and does not wait for what is left of earlier news.
        let until_us = find_request_arrival_us(round, world).unwrap_or(outlook.lasts_until_us);
        let until_us = until_us.min(next_action_us);
        self.latest = LatestLine::Due { importance: round.importance(), until_us };
        true
    }

    /// Notes how far a frame has played. Returns whether the caption has had its time and the story's last line is finished.
    pub(super) fn end_frame(&mut self, run: &Run, narrator: &mut Narrator) -> bool {
        let events = run.world().events();
        self.played = Some(events);
        if self.left_ms > 0.0 || self.held.as_ref().is_some_and(|(_, worded)| *worded == events) {
            return false;
        }

        match self.latest {
            LatestLine::Due { .. } => true,
            LatestLine::Growing => false,
            LatestLine::Passing => {
                narrator.follow(run);
                narrator.rounds().last().is_none_or(|round| !may_grow(round, run.world()))
            }
        }
    }

    /// Holds a caption that was worded after this many events, and starts its time.
    pub(super) fn hold(&mut self, caption: MarkedCaption, events: u64) {
        if let LatestLine::Due { importance, until_us } = self.latest {
            self.left_ms = reading_ms(headline(&caption), importance);
            self.until_us = Some(until_us);
            self.latest = LatestLine::Passing;
        } else if self.held.as_ref().is_none_or(|(held, _)| headline(held) != headline(&caption)) {
            self.left_ms = self.left_ms.max(SHOWN_MS_MIN);
        }
        self.held = Some((caption, events));
    }
}

fn headline(caption: &MarkedCaption) -> &str {
    caption.as_ref().map_or("", |(headline, _)| &headline.text)
}

/// Whether the broadcast behind a round is still on its way to some server. This is cheaper than looking ahead.
fn may_grow(round: &Round, world: &World) -> bool {
    let EventKind::Delivered { message, .. } = round.last().what else { return false };
    let mut flying = world.network().packets().filter(|packet| !packet.held);
    // The denials of all candidates share a line.
    let is_rival = |packet: &Packet| match &packet.content {
        PacketContent::Raft(it) => {
            matches!(it.body, MessageBody::RequestVote { .. }) && Some(it.term) == round.election()
        }
        _ => false,
    };
    flying.any(|packet| {
        is_rival(packet) || packet.name.from == message.from && packet.name.sent_us == message.sent_us
    })
}

/// Whether a user's request has to wait for the first election, or for an earlier request.
fn is_request_held_up(run: &Run) -> bool {
    let is_first_election = run.checker().leaders().next().is_none();
    let mut own = run.world().clients().iter().filter(|client| !client.id.is_background());
    own.any(|client| !client.queue.is_empty() || is_first_election && client.call.is_some())
}

/// Whether a line is read even though that holds up a request.
fn is_essential(round: &Round) -> bool {
    match &round.last().what {
        EventKind::Acted { action, .. } => !matches!(action, Action::Submit { .. }),
        _ => round.importance() == Importance::Major,
    }
}

/// If a round sends a user's request, returns when that arrives.
fn find_request_arrival_us(round: &Round, world: &World) -> Option<u64> {
    let EventKind::Acted { action: Action::Submit { .. }, .. } = round.last().what else { return None };
    Some(world.network().packet(*round.last().sent.first()?)?.arrives_us)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn hold_due_line() -> Reading {
        let latest = LatestLine::Due { importance: Importance::Routine, until_us: 6000 };
        let mut reading = Reading { latest, ..Reading::default() };
        assert_eq!(
            reading.pass_time(16.0, true, 0.0),
            Some(0.0),
            "time stands still until the line is shown"
        );
        reading.hold(None, 1);
        reading
    }

    #[test]
    fn playback_reaches_the_next_line_just_as_the_reader_finishes() {
        let mut reading = hold_due_line();
        assert_eq!(reading.pass_time(SHOWN_MS_MIN / 2.0, true, 0.0), Some(6.0 / SHOWN_MS_MIN));
        assert_eq!(reading.pass_time(SHOWN_MS_MIN / 2.0, true, 3000.0), None);
    }

    #[test]
    fn a_reader_who_is_not_awaited_does_not_limit_the_speed() {
        assert_eq!(hold_due_line().pass_time(16.0, false, 0.0), None);
    }
}
