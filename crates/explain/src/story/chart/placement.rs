//! Places the moments one after the other, as on a blackboard: each goes as far left as its causes and the room allow,
//! and moves nothing that is there already. Within a moment, a lane first receives, then has its note, and then sends.

use super::arrow::Arrow;
use super::lanes::{GAP, Lanes, MARGIN};
use super::moments::Moment;
use super::repeats::may_repeat;
use super::space::{Point, Space, slide};
use super::words;
use crate::layout::figure::{FONT_SIZE_MIN, Label, Rect, Tone};
use crate::layout::text_width::{cut_end, width};
use crate::story::chart::diagram::event_endpoint;
use std::collections::BTreeMap;
use wavetank_sim::{Event, PacketName};

/// The room that is kept for a count of repeats, in em.
const COUNT_WIDTH: f64 = 2.2;

/// An arrow that has its place.
pub(super) struct Flight<'a> {
    pub arrow: &'a Arrow<'a>,
    /// The way from the sender to the receiver, or to a wall.
    pub corners: Vec<Point>,
    /// Where the arrow ends on that way.
    pub tip: Point,
    /// The delivery or loss, if it is in the chart.
    pub end: Option<&'a Event>,
}

/// A moment that has its place.
pub(super) struct Mark<'a> {
    pub moment: &'a Moment<'a>,
    pub x: f64,
    pub labels: Vec<Label>,
    /// How many times it stands for. A repeat has 0, and only colours its lane.
    pub count: usize,
}

/// How far a lane has got.
#[derive(Clone, Copy)]
struct Cursor {
    /// Its latest event.
    x: f64,
    /// The end of the latest label above it.
    note_end: f64,
    /// Where its latest messages left.
    sent: Option<f64>,
    /// Where the replies to its latest broadcast meet, clear of its labels, so that a late one need not change course.
    meeting: f64,
    /// Its latest event that nothing later may be drawn before: the beginning of an exchange, or a result.
    milestone: f64,
}

pub(super) struct Placement<'a> {
    pub lanes: Lanes,
    pub marks: Vec<Mark<'a>>,
    /// The flights, by their places in `arrows`.
    pub flights: BTreeMap<usize, Flight<'a>>,
    arrows: &'a [Arrow<'a>],
    /// The width of an arrow that nothing delays.
    reach: f64,
    cursors: Vec<Cursor>,
    space: Space,
}

impl<'a> Placement<'a> {
    pub fn new(lanes: Lanes, arrows: &'a [Arrow<'a>], reach: f64) -> Placement<'a> {
        let cursors = vec![
            Cursor {
                x: lanes.left,
                note_end: lanes.left,
                sent: None,
                meeting: lanes.left,
                milestone: lanes.left
            };
            lanes.all.len()
        ];
        Placement {
            lanes,
            marks: Vec::new(),
            flights: BTreeMap::new(),
            arrows,
            reach,
            cursors,
            space: Space::default(),
        }
    }

    pub fn fits_width(&self) -> bool {
        self.space.end <= self.lanes.right - GAP
    }

    /// Adds the next moment, which stands for `count` like it.
    pub fn add(&mut self, moment: &'a Moment<'a>, count: usize) {
        let lane = event_endpoint(moment.event).and_then(|it| self.lanes.find(it));
        let x = lane.map_or(self.lanes.left, |lane| self.cursors[lane].x);
        let mut mark = Mark { moment, x, labels: Vec::new(), count };
        if count > 0 {
            let heading = self.add_heading(&mut mark);
            if let Some(arrow) = moment.arrival {
                self.land(arrow, moment);
            }
            if let Some(lane) = lane {
                self.add_note(lane, &mut mark);
                self.add_sending(lane, &mut mark);
                if moment.begins_exchange() || moment.is_unique {
                    self.cursors[lane].milestone = mark.x;
                }
            }
            mark.labels.extend(heading);
        }
        self.marks.push(mark);
    }

    /// Starts an arrow at `x`, and keeps its way free.
    pub fn launch(&mut self, place: usize, x: f64, is_split: bool) {
        let arrow = &self.arrows[place];
        let Some((from, to)) = self.aim(arrow.name, x, is_split && !arrow.is_delivered()) else { return };
        let meets_wall = self.lanes.list_walls().any(|y| y == to.1);
        let tip = if meets_wall { to } else { self.space.take_tip(from, to, &self.lanes) };
        self.space.take_line(from, to);
        self.flights.insert(place, Flight { arrow, corners: vec![from, to], tip, end: None });
    }

    /// Returns the ends of a message that leaves at `x`.
    fn aim(&self, name: PacketName, x: f64, is_split: bool) -> Option<(Point, Point)> {
        let sender = self.lanes.find(name.from.into())?;
        let receiver = self.lanes.find(name.to.into())?;
        let y = self.lanes.all[sender].y;
        let to = match self.lanes.find_wall(sender, receiver) {
            Some(wall) if is_split => (x + self.reach * ((wall - y).abs() / self.lanes.pitch).min(1.0), wall),
            _ => (x + self.reach, self.lanes.all[receiver].y),
        };
        Some(((x, y), to))
    }

    /// Ends an arrow. If its receiver has moved on, it runs along beside that lane to catch up.
    fn land(&mut self, place: usize, moment: &Moment<'a>) {
        let Some(flight) = self.flights.get_mut(&place) else { return };
        flight.end = Some(moment.event);
        let receiver = self.lanes.find(flight.arrow.name.to.into());
        let (Some(lane), &[from, to], true) = (receiver, &flight.corners[..], flight.arrow.is_delivered())
        else {
            return;
        };

        let earliest = match self.cursors[lane] {
            // News that arrived where earlier messages leave would seem to be their cause.
            Cursor { x, sent: Some(sent), .. } if moment.note.is_some() => x.max(sent + self.reach * 0.75),
            Cursor { x, .. } => x,
        };
        flight.tip = (earliest.max(to.0), to.1);
        if earliest <= to.0 + self.reach && self.space.fits_line(from, flight.tip) {
            flight.corners = vec![from, flight.tip];
        } else {
            let y = self.lanes.find_passage(to.1, from.1 > to.1);
            let rest = self.reach * ((to.1 - y) / (to.1 - from.1)).clamp(0.0, 1.0);
            flight.tip.0 = slide(flight.tip.0, |x| self.space.fits_line((x - rest, y), (x, to.1)));
            flight.corners = vec![from, (to.0 - rest, y), (flight.tip.0 - rest, y), flight.tip];
        }
        flight.corners.windows(2).for_each(|ends| self.space.take_line(ends[0], ends[1]));
        self.cursors[lane].x = flight.tip.0;
    }

    /// Nothing that follows a heading is drawn before it.
    fn add_heading(&mut self, mark: &mut Mark) -> Option<Label> {
        let heading = mark.moment.heading.as_ref()?;
        let at = |x| Label {
            x,
            y: MARGIN / 2.0,
            size: FONT_SIZE_MIN,
            tone: heading.tone,
            text: heading.text.clone(),
        };
        // A line across the lanes must not strike through a label.
        let clear = if mark.moment.divides_chart() { self.space.end + GAP } else { 0.0 };
        let earliest = self.cursors.iter().map(|it| it.x).fold(clear, f64::max).max(at(0.0).bounds().right);
        mark.x = slide(earliest, |x| self.space.fits_label(at(x).bounds()));

        self.space.take_label(at(mark.x).bounds());
        self.cursors.iter_mut().for_each(|it| it.x = mark.x + GAP);
        Some(at(mark.x))
    }

    fn add_note(&mut self, lane: usize, mark: &mut Mark) {
        let moment = mark.moment;
        let Cursor { x, note_end, .. } = self.cursors[lane];
        mark.x = if moment.begins_exchange() { self.find_beginning(lane, moment) } else { x };

        if let Some(note) = &moment.note {
            let beside = if self.lanes.has_two_lines { None } else { self.fit_broadcast(moment) };
            let text = cut_end(&note.text, self.measure_room(moment) - beside.as_deref().map_or(0.0, width));
            let mut label = self.make_label(lane, false, note.tone, text);
            if moment.arrival.is_some() && (moment.sent.is_empty() || self.replies(moment)) {
                // No arrow has to pass before this note.
                label.x -= (self.indent() - GAP).max(0.0);
            }
            let area = self.measure(&label, may_repeat(moment, self.arrows));
            mark.x = slide(mark.x.max(note_end + 2.0 * GAP - area.left), |x| {
                self.space.fits_label(shift(area, x))
                    && (!moment.begins_exchange() || self.can_send(moment, x))
            });
            self.write(mark, label, area, mark.x);
            self.cursors[lane].note_end = mark.x + area.right;
        }
        self.cursors[lane].x = mark.x;
    }

    fn add_sending(&mut self, lane: usize, mark: &mut Mark) {
        let moment = mark.moment;
        if moment.sent.is_empty() {
            return;
        }

        let mut x = slide(self.find_departure(lane, moment), |x| self.can_send(moment, x));
        if let Some(text) = self.fit_broadcast(moment) {
            x = self.add_name(lane, mark, text, x);
        }

        // A hidden heartbeat may yet turn out to matter, so its way stays free too.
        for name in moment.event.sent.iter() {
            if let Some((from, to)) = self.aim(*name, x, moment.is_split()) {
                self.space.take_line(from, to);
            }
        }
        moment.sent.iter().for_each(|arrow| self.launch(*arrow, x, moment.is_split()));
        self.cursors[lane].x = x;
        self.cursors[lane].sent = Some(x);
        if moment.note.is_none() {
            mark.x = x;
        }
    }

    /// Names a broadcast that could leave at `departure`, and returns where it does.
    fn add_name(&mut self, lane: usize, mark: &mut Mark, text: String, departure: f64) -> f64 {
        let moment = mark.moment;
        let own = self.cursors[lane];
        let is_below = self.lanes.has_two_lines;
        let name = self.make_label(lane, is_below, Tone::Soft, text);
        let area = self.measure(&name, may_repeat(moment, self.arrows) && moment.note.is_none());

        // If the messages have to wait, their name takes the room that this leaves.
        let before =
            slide(own.x.max(departure - area.right - 3.0 * GAP), |x| self.space.fits_label(shift(area, x)));
        if is_below && before + area.right <= departure + self.reach {
            self.write(mark, name, area, before);
            return slide(departure, |x| self.can_send(moment, x));
        }

        let after_note = if is_below { 0.0 } else { own.note_end + GAP - area.left };
        let x = slide(departure, |x| {
            self.can_send(moment, x) && self.space.fits_label(shift(area, x.max(after_note)))
        });
        self.cursors[lane].meeting =
            own.note_end.max(x.max(after_note) + name.bounds().right) + self.indent();
        self.write(mark, name, area, x.max(after_note));
        x
    }

    /// What has no cause in the chart comes after the milestones so far. Only timers ignore the other sides of a
    /// partition: a stale read has to follow the write that it misses.
    fn find_beginning(&self, lane: usize, moment: &Moment) -> f64 {
        let is_apart =
            |other| moment.is_timer() && moment.is_split() && self.lanes.find_wall(lane, other).is_some();
        let others = self.cursors.iter().enumerate().filter(|(other, _)| !is_apart(*other));
        // A crash, which sends nothing, also follows the messages that it stops.
        let passed =
            |it: &Cursor| if moment.is_timer() || !moment.sent.is_empty() { it.milestone } else { it.x };
        let earliest = self.find_departure(lane, moment).max(self.cursors[lane].x + GAP);
        others.map(|(_, it)| passed(it) + GAP).fold(earliest, f64::max)
    }

    /// Returns the earliest place from which a moment's messages find their receivers ready.
    fn find_departure(&self, lane: usize, moment: &Moment) -> f64 {
        let own = self.cursors[lane];
        let replies = self.replies(moment);
        let follows_note =
            replies || moment.begins_exchange() && moment.note.is_none() && !self.lanes.has_two_lines;

        let receivers = moment.event.sent.iter().filter_map(|name| self.lanes.find(name.to.into()));
        let reached = receivers.filter(|it| !moment.is_split() || self.lanes.find_wall(lane, *it).is_none());
        let ready = |it: Cursor| if replies { it.x.max(it.meeting) } else { it.x.max(it.note_end + GAP) };
        let earliest = if follows_note { own.x.max(own.note_end + GAP / 2.0) } else { own.x };
        reached.map(|it| ready(self.cursors[it]) - self.reach).fold(earliest, f64::max)
    }

    /// Replies to a server leave after their notes, or they would cut through the notes of other lanes.
    fn replies(&self, moment: &Moment) -> bool {
        moment
            .sent
            .iter()
            .map(|it| &self.arrows[*it])
            .any(|it| !it.is_request() && it.name.to.server().is_some())
    }

    fn can_send(&self, moment: &Moment, x: f64) -> bool {
        let mut ways = moment.event.sent.iter().filter_map(|name| self.aim(*name, x, moment.is_split()));
        ways.all(|(from, to)| self.space.fits_line(from, to))
    }

    /// Returns how far after its event a label begins, which lets the event's own arrows pass.
    fn indent(&self) -> f64 {
        (self.reach * self.lanes.line() / self.lanes.pitch + GAP / 2.0).ceil()
    }

    /// Returns the room for a moment's words if it is alone in the chart, in em.
    fn measure_room(&self, moment: &Moment) -> f64 {
        let room = self.lanes.right - self.lanes.left - 2.0 * self.reach - self.indent() - 3.0 * GAP;
        room / self.lanes.font_size - if may_repeat(moment, self.arrows) { COUNT_WIDTH } else { 0.0 }
    }

    fn fit_broadcast(&self, moment: &Moment) -> Option<String> {
        let share = if self.lanes.has_two_lines || moment.note.is_none() { 1.0 } else { 0.6 };
        Some(cut_end(moment.broadcast.as_ref()?, share * self.measure_room(moment)))
    }

    /// Returns a label for an event at x = 0.
    fn make_label(&self, lane: usize, is_below: bool, tone: Tone, text: String) -> Label {
        let offset = f64::midpoint(GAP, self.lanes.line());
        let y = self.lanes.all[lane].y + if is_below { offset } else { -offset };
        Label::starting_at(self.indent(), y, self.lanes.font_size, tone, text)
    }

    fn measure(&self, label: &Label, has_count: bool) -> Rect {
        let area = label.bounds();
        Rect { right: area.right + if has_count { COUNT_WIDTH * self.lanes.font_size } else { 0.0 }, ..area }
    }

    /// Moves a label to an event at `x`, and takes its area. A moment's first label gets the count.
    fn write(&mut self, mark: &mut Mark, label: Label, area: Rect, x: f64) {
        let label = Label { x: label.x + x, ..label };
        let count = (mark.count > 1 && mark.labels.is_empty()).then(|| {
            let left = label.bounds().right + 0.3 * label.size;
            Label::starting_at(left, label.y, label.size, Tone::Fault, words::name_count(mark.count))
        });
        self.space.take_label(shift(area, x));
        mark.labels.push(label);
        mark.labels.extend(count);
    }
}

fn shift(area: Rect, by: f64) -> Rect {
    Rect { left: area.left + by, right: area.right + by, ..area }
}
