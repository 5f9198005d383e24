//! Converts the visible part of a diagram to strokes, marks and labels, for a canvas or an SVG to draw. The
//! result's size is bounded by what is visible.

use super::lines::{End, Line, MessageKind};
use super::sheet::{GUTTER_PX, TOP_PX};
use super::{Cone, Diagram, Follow, PointKind, Sheet, Span};
use crate::collections::Map;
use crate::raft::{RoleName, Term};
use std::ops::Range;

/// Lines are labelled with letters only if at most this many are visible.
const LETTERS_MAX: usize = 160;
/// Above this many visible events, marks become small squares, at most one per two pixels.
const DENSE_FROM: usize = 1500;
/// Above this many visible lines, dashes are dropped and overlapping lines are merged.
const LINES_DENSE_FROM: usize = 1200;
/// The minimum horizontal extent of a line that gets a letter.
const LETTER_PX: f64 = 40.0;
/// The minimum distance between time labels.
const TICK_PX: f64 = 90.0;
/// The width reserved for the label of a role span.
const LABEL_PX: f64 = 30.0;

/// A semantic colour, which the renderer maps to its palette.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Colour {
    /// A term's colour: 0 for term 0, then cycling through 1 to 7.
    Term(u8),
    /// The text colour on that term's colour.
    OnTerm(u8),
    /// Text, and items without a term.
    Ink,
    /// Secondary text and lines.
    Soft,
    /// Grid lines.
    Faint,
    /// The selection, and actions.
    Accent,
    /// Commits.
    Good,
    /// Lost messages and crashed servers.
    Bad,
    /// Waiting messages and paused servers.
    Warn,
    /// The background.
    Ground,
}

impl Colour {
    /// The colour of a term.
    #[must_use]
    pub fn of(term: Option<Term>) -> Colour {
        match term {
            None => Colour::Ink,
            Some(Term(0)) => Colour::Term(0),
            Some(Term(n)) => Colour::Term(((n - 1) % 7 + 1) as u8),
        }
    }

    /// Returns the colour for text on this background.
    fn on(self) -> Colour {
        match self {
            Colour::Term(n) => Colour::OnTerm(n),
            _ => Colour::Ground,
        }
    }
}

/// The alternating lengths of dashes and gaps, in pixels.
pub type Dash = &'static [u8];

/// The style of a stroke. Strokes of one style are drawn in one batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct StrokeLook {
    /// The z-order: higher layers are drawn on top.
    pub layer: u8,
    /// Whether the stroke is dimmed because something else is highlighted.
    pub faded: bool,
    /// The stroke's colour.
    pub colour: Colour,
    /// The stroke's width, in tenths of a pixel.
    pub tenths: u8,
    /// The dash pattern. Empty for a solid line.
    pub dash: Dash,
}

/// The shape of a mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Shape {
    /// A message was received.
    Disc,
    /// A timer ran out.
    Triangle,
    /// A write is done.
    Square,
    /// An action.
    Diamond,
    /// A client's own event; also the ring around the selected event.
    Ring,
    /// A message is lost.
    Cross,
    /// A message waits.
    Bars,
    /// The commitIndex rises.
    Check,
    /// The background of a message's letter.
    Badge,
}

/// The style of a mark. Marks of one style are drawn in one batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct MarkLook {
    /// The z-order: higher layers are drawn on top.
    pub layer: u8,
    /// Whether the mark is dimmed because something else is highlighted.
    pub faded: bool,
    /// The mark's shape.
    pub shape: Shape,
    /// The mark's colour.
    pub colour: Colour,
    /// Whether the mark is filled rather than outlined.
    pub filled: bool,
    /// The mark's radius, in tenths of a pixel.
    pub tenths: u8,
}

/// A positioned text.
#[derive(Clone, Debug, PartialEq)]
pub struct Words {
    /// The x coordinate of the text's centre, or of its left edge if `starts` is set.
    pub x: f64,
    /// The y coordinate of the baseline.
    pub y: f64,
    /// Whether the text is left-aligned rather than centred.
    pub starts: bool,
    /// Whether the text is bold.
    pub bold: bool,
    /// The font size, in pixels.
    pub size: u8,
    /// The text's colour.
    pub colour: Colour,
    /// The text.
    pub text: String,
}

/// The box that replaces a folded idle period.
#[derive(Clone, Debug, PartialEq)]
pub struct Fold {
    /// The x coordinate of the left edge.
    pub left: f64,
    /// The x coordinate of the right edge.
    pub right: f64,
    /// Two labels: the number of hidden events, and the duration.
    pub text: [String; 2],
}

/// The shapes and labels of a diagram's visible part.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Picture {
    /// Line segments as `[x0, y0, x1, y1]`, grouped by style.
    pub strokes: Map<StrokeLook, Vec<[f64; 4]>>,
    /// The centres of marks, grouped by style.
    pub marks: Map<MarkLook, Vec<[f64; 2]>>,
    /// The folded idle periods.
    pub folds: Vec<Fold>,
    /// The labels.
    pub words: Vec<Words>,
    /// The name and y coordinate of each row.
    pub names: Vec<(String, f64)>,
}

/// The highlighted events and lines. All others are dimmed.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Light {
    events: Vec<bool>,
    lines: Vec<bool>,
}

impl Light {
    /// Highlights an event with its causal past and future.
    #[must_use]
    pub fn of_cone(diagram: &Diagram, cone: &Cone) -> Light {
        Light {
            events: (0..diagram.events().len()).map(|place| cone.contains(place)).collect(),
            lines: diagram.lines().iter().map(|line| cone.has_line(line)).collect(),
        }
    }

    /// Highlights the events and messages of one log entry.
    #[must_use]
    pub fn of_follow(diagram: &Diagram, follow: &Follow) -> Light {
        let mut events = vec![false; diagram.events().len()];
        follow.steps.iter().for_each(|step| events[step.place] = true);
        let steps = |line: &Line| follow.steps.iter().any(|step| step.message == Some(line.message));
        let lines = diagram.lines().iter();
        Light {
            events,
            lines: lines.map(|line| follow.messages.contains(&line.message) || steps(line)).collect(),
        }
    }

    fn event(light: Option<&Light>, place: usize) -> bool {
        light.is_none_or(|light| light.events.get(place).copied().unwrap_or(false))
    }

    fn line(light: Option<&Light>, place: usize) -> bool {
        light.is_none_or(|light| light.lines.get(place).copied().unwrap_or(false))
    }
}

/// Builds the draw list for a viewport. `chosen` is the index of the selected event.
#[must_use]
pub fn picture(sheet: &Sheet, light: Option<&Light>, chosen: Option<usize>) -> Picture {
    let mut draft = Draft { sheet, light, picture: Picture::default() };
    draft.ticks();
    draft.rows();
    draft.folds();
    draft.lines();
    draft.points();

    if let Some((x, y)) = chosen.filter(|&place| sheet.hidden_in(place).is_none()).and_then(|p| sheet.at(p)) {
        draft.mark(x, y, MarkLook { layer: 9, ..look(Shape::Ring, Colour::Accent, false, 105) });
    }
    draft.picture
}

struct Draft<'a> {
    sheet: &'a Sheet,
    light: Option<&'a Light>,
    picture: Picture,
}

fn look(shape: Shape, colour: Colour, filled: bool, tenths: u8) -> MarkLook {
    MarkLook { layer: 5, faded: false, shape, colour, filled, tenths }
}

impl Draft<'_> {
    fn stroke(&mut self, look: StrokeLook, from: (f64, f64), to: (f64, f64)) {
        self.picture.strokes.get_or_insert(look, Vec::new()).push([from.0, from.1, to.0, to.1]);
    }

    fn mark(&mut self, x: f64, y: f64, look: MarkLook) {
        self.picture.marks.get_or_insert(look, Vec::new()).push([x, y]);
    }

    fn words(&mut self, x: f64, y: f64, size: u8, colour: Colour, text: String) {
        self.picture.words.push(Words { x, y, starts: false, bold: false, size, colour, text });
    }

    /// Draws a grid line and a number for each step.
    fn step_numbers(&mut self) {
        let (_, height) = self.sheet.size();
        for step in 1..=self.sheet.diagram.stretch_us().end / super::STEP_US {
            let at = self.sheet.x(step * super::STEP_US);
            let grid = StrokeLook { layer: 0, faded: false, colour: Colour::Faint, tenths: 6, dash: &[] };
            self.stroke(grid, (at, TOP_PX - 8.0), (at, height));
            self.words(at, TOP_PX - 12.0, 12, Colour::Soft, step.to_string());
        }
    }

    /// Draws the time labels. Iterates over pixels rather than time, so that long folded periods cost
    /// nothing.
    fn ticks(&mut self) {
        let (width, height) = self.sheet.size();
        if self.sheet.diagram.is_by_steps {
            return self.step_numbers();
        }

        let step_us = nice(TICK_PX / self.sheet.scale());
        let mut last_us = None;
        let mut last_x = f64::MIN;
        let mut x = GUTTER_PX;
        while x < width {
            let us = (self.sheet.us(x).max(0.0) / step_us).ceil() * step_us;
            let at = self.sheet.x(us as u64);
            let end_us = self.sheet.diagram.stretch_us().end as f64;
            if last_us != Some(us)
                && at >= last_x + TICK_PX * 0.7
                && at < width - 20.0
                && us <= end_us + step_us
            {
                let grid = StrokeLook { layer: 0, faded: false, colour: Colour::Faint, tenths: 6, dash: &[] };
                self.stroke(grid, (at, TOP_PX - 8.0), (at, height));
                self.words(at, TOP_PX - 12.0, 12, Colour::Soft, time(us, step_us));
                (last_us, last_x) = (Some(us), at);
            }
            x += TICK_PX;
        }
    }

    /// Draws each row's baseline and role spans.
    fn rows(&mut self) {
        let (width, _) = self.sheet.size();
        for (row, name) in self.sheet.diagram.rows().iter().enumerate() {
            let y = self.sheet.y(row);
            self.picture.names.push((name.to_string(), y));
            let plain = StrokeLook { layer: 1, faded: false, colour: Colour::Faint, tenths: 10, dash: &[] };
            self.stroke(plain, (GUTTER_PX, y), (width, y));
        }

        let mut label: (usize, f64) = (usize::MAX, 0.0);
        for span in self.sheet.diagram.spans() {
            self.span(span, width, &mut label);
        }
    }

    /// Draws one role span. Omits its label if that would overlap the previous one.
    fn span(&mut self, span: &Span, width: f64, label: &mut (usize, f64)) {
        let y = self.sheet.y(span.row);
        let from = if span.since.is_none() { GUTTER_PX } else { self.sheet.x(span.from_us) };
        let ends = span.to_us >= self.sheet.diagram.stretch_us().end;
        let to = if ends { width } else { self.sheet.x(span.to_us) };
        let (from, to) = (from.max(GUTTER_PX), to.min(width));
        if to <= from {
            return;
        }

        let (colour, tenths, dash): (Colour, u8, Dash) = match (span.up, span.paused, span.role) {
            (false, ..) => (Colour::Bad, 10, &[2, 6]),
            (true, true, _) => (Colour::Warn, 30, &[2, 4]),
            (true, false, RoleName::Leader) => (Colour::of(Some(span.term)), 90, &[]),
            (true, false, RoleName::Follower) => (Colour::of(Some(span.term)), 30, &[]),
            (true, false, _) => (Colour::of(Some(span.term)), 50, &[6, 3]),
        };
        self.stroke(StrokeLook { layer: 2, faded: false, colour, tenths, dash }, (from, y), (to, y));

        if label.0 != span.row || from >= label.1 {
            self.picture.words.push(Words {
                x: from + 3.0,
                y: y - 9.0,
                starts: true,
                bold: span.role == RoleName::Leader && span.up,
                size: 12,
                colour: Colour::Ink,
                text: span.label(),
            });
            *label = (span.row, from + LABEL_PX);
        }
    }

    fn folds(&mut self) {
        for band in self.sheet.folded_in_sight() {
            let Some((left, right)) = self.sheet.band_edges(band) else { continue };
            let band = self.sheet.bands()[band];
            let text = [band.count().to_string(), short((band.to_us - band.from_us) as f64)];
            self.picture.folds.push(Fold { left, right, text });
        }
    }

    fn lines(&mut self) {
        let range = self.sheet.lines();
        let letters = range.len() <= LETTERS_MAX;
        let dense = range.len() > LINES_DENSE_FROM;
        let diagram = std::rc::Rc::clone(&self.sheet.diagram);
        let mut crowd = Crowd::default();
        for place in range {
            let line = &diagram.lines()[place];
            if self.sheet.is_hidden(line) {
                continue;
            }

            let [from, to] = self.sheet.ends(line);
            let faded = !Light::line(self.light, place);
            let layer = if faded { 3 } else { 4 };
            let look = StrokeLook {
                layer,
                faded,
                colour: line_colour(line),
                tenths: width_of(line),
                dash: dash_of(line),
            };

            if dense {
                match crowd.take(line, from, to, thin(look)) {
                    Taken::Already => {}
                    Taken::Not => self.stroke(thin(look), from, to),
                    Taken::After(full) => self.column(thin(look), full),
                }
            } else {
                self.stroke(look, from, to);
            }

            self.end_of(line, to, faded);
            if letters && !faded {
                self.letter(line, from, to);
            }
        }

        for (look, column) in crowd.columns {
            self.column(look, column);
        }
    }

    /// Draws the merged vertical lines of one pixel column.
    fn column(&mut self, look: StrokeLook, (x, top, bottom): Column) {
        self.stroke(look, (x as f64 + 0.5, top), (x as f64 + 0.5, bottom));
    }

    fn end_of(&mut self, line: &Line, (x, y): (f64, f64), faded: bool) {
        match line.end {
            End::Received(_) => {}
            End::Lost(..) => {
                self.mark(x, y, MarkLook { faded, ..look(Shape::Cross, Colour::Bad, false, 45) });
            }
            End::OnWay => {
                self.mark(x, y, MarkLook { faded, ..look(Shape::Disc, line_colour(line), false, 25) })
            }
        }

        if line.held.is_some() {
            let [(x0, y0), (x1, y1)] = self.sheet.ends(line);
            let middle = (x0 + 0.35 * (x1 - x0), y0 + 0.35 * (y1 - y0));
            self.mark(middle.0, middle.1, MarkLook { faded, ..look(Shape::Bars, Colour::Warn, false, 50) });
        }
    }

    /// The letter of a message, where its line is long enough: filled for a request, hollow for a reply.
    fn letter(&mut self, line: &Line, (x0, y0): (f64, f64), (x1, y1): (f64, f64)) {
        // Not in the middle, where another row may lie.
        let (x, y) = (x0 + 0.42 * (x1 - x0), y0 + 0.42 * (y1 - y0));
        if (x1 - x0).abs() < LETTER_PX || line.kind == MessageKind::Unknown || x < GUTTER_PX {
            return;
        }

        let colour = line_colour(line);
        self.mark(x, y, MarkLook { layer: 6, ..look(Shape::Badge, colour, !line.reply, 75) });
        let sign = if line.agrees { "" } else { "−" };
        let ink = if line.reply { Colour::Ink } else { colour.on() };
        self.words(x, y + 4.2, 12, ink, format!("{}{sign}", line.kind.letter()));
    }

    fn points(&mut self) {
        let range = self.sheet.places();
        if range.len() > DENSE_FROM {
            return self.many_points(range);
        }
        for place in range {
            let Some((x, y, lit)) = self.seen(place) else { continue };
            let point = self.sheet.diagram.points()[place];
            let (shape, colour, filled, tenths) = match point.kind {
                PointKind::Timer => (Shape::Triangle, Colour::of(point.term), true, 55),
                PointKind::Delivery => (Shape::Disc, Colour::of(point.term), true, 40),
                PointKind::Write => (Shape::Square, Colour::of(point.term), true, 35),
                PointKind::Action => (Shape::Diamond, Colour::Accent, true, 60),
                PointKind::Client => (Shape::Ring, Colour::Ink, false, 35),
                PointKind::Waits => (Shape::Bars, Colour::Warn, false, 50),
                PointKind::Lost => continue,
            };

            let layer = if lit { 7 } else { 5 };
            self.mark(x, y, MarkLook { layer, faded: !lit, shape, colour, filled, tenths });
            if point.commit.is_some() {
                let check = look(Shape::Check, Colour::Good, false, 40);
                self.mark(x, y + 11.0, MarkLook { layer, faded: !lit, ..check });
            }
        }
    }

    /// Returns an event's position, and whether it is highlighted. `None` if it is folded away, or is a loss,
    /// which the cross at its line's end shows.
    fn seen(&self, place: usize) -> Option<(f64, f64, bool)> {
        let point = self.sheet.diagram.points()[place];
        if point.kind == PointKind::Lost || self.sheet.hidden_in(place).is_some() {
            return None;
        }
        Some((self.sheet.x(point.at_us), self.sheet.y(point.row), Light::event(self.light, place)))
    }

    /// Draws dense events as small squares, at most one per two pixels of a row. Actions keep their shape.
    fn many_points(&mut self, range: Range<usize>) {
        // The position of each row's last square, for dimmed and for highlighted events.
        let mut last = vec![[i64::MIN; 2]; self.sheet.diagram.rows().len()];
        for place in range {
            let Some((x, y, lit)) = self.seen(place) else { continue };
            let point = self.sheet.diagram.points()[place];
            let layer = if lit { 7 } else { 5 };
            if point.kind == PointKind::Action {
                let action = look(Shape::Diamond, Colour::Accent, true, 45);
                self.mark(x, y, MarkLook { layer, faded: !lit, ..action });
                continue;
            }
            let spot = (x / 2.0) as i64;
            if std::mem::replace(&mut last[point.row][usize::from(lit)], spot) != spot {
                let square = look(Shape::Square, Colour::of(point.term), true, 18);
                self.mark(x, y, MarkLook { layer, faded: !lit, ..square });
            }
        }
    }
}

/// The x, top and bottom of merged vertical lines.
type Column = (i64, f64, f64);

/// Merges message lines that would be drawn on the same pixels.
#[derive(Default)]
struct Crowd {
    /// The unfinished column of each style. Lines arrive sorted by their start.
    columns: Map<StrokeLook, Column>,
    /// For each pair of rows and style, the last line's ends in units of two pixels.
    last: Map<(usize, usize, StrokeLook), (i64, i64)>,
}

/// What the caller has to draw after adding a line.
enum Taken {
    /// Nothing: the line was merged with others.
    Already,
    /// The line itself.
    Not,
    /// This finished column. The line has started a new one.
    After(Column),
}

impl Crowd {
    /// Merges a nearly vertical line into its pixel column, and drops a line whose ends match the previous
    /// one's to two pixels.
    fn take(&mut self, line: &Line, from: (f64, f64), to: (f64, f64), look: StrokeLook) -> Taken {
        if (to.0 - from.0).abs() >= 2.0 {
            let ends = ((from.0 / 2.0) as i64, (to.0 / 2.0) as i64);
            let before = self.last.insert((line.from, line.to, look), ends);
            return if before == Some(ends) { Taken::Already } else { Taken::Not };
        }

        let (x, top, bottom) = (from.0 as i64, from.1.min(to.1), from.1.max(to.1));
        let column = self.columns.get_or_insert(look, (x, top, bottom));
        if column.0 == x {
            *column = (x, column.1.min(top), column.2.max(bottom));
            return Taken::Already;
        }
        Taken::After(std::mem::replace(column, (x, top, bottom)))
    }
}

/// Returns the thin, solid style for dense diagrams.
fn thin(look: StrokeLook) -> StrokeLook {
    StrokeLook { dash: &[], tenths: 7, ..look }
}

/// Returns the colour of a message's term, or a neutral one if it has none.
fn line_colour(line: &Line) -> Colour {
    match line.kind {
        MessageKind::Unknown => Colour::Soft,
        _ => Colour::of(line.term),
    }
}

/// A reply is thinner than a request.
fn width_of(line: &Line) -> u8 {
    match (line.kind, line.reply) {
        (MessageKind::Heartbeat, _) => 8,
        (_, true) => 10,
        (_, false) => 17,
    }
}

/// Kinds differ by their dashes as well as by letters.
fn dash_of(line: &Line) -> Dash {
    match line.kind {
        MessageKind::Heartbeat => &[1, 3],
        MessageKind::Append | MessageKind::Snapshot => &[],
        MessageKind::Vote => &[8, 3],
        MessageKind::PreVote => &[4, 4],
        MessageKind::TimeoutNow => &[12, 3, 2, 3],
        MessageKind::ReadIndex => &[6, 3, 6, 3],
        MessageKind::Client => &[8, 3, 2, 3],
        MessageKind::Unknown => &[2, 5],
    }
}

/// Returns the smallest of 1, 2, 5, 10, 20, 50, … that is at least `least`.
fn nice(least: f64) -> f64 {
    let mut step = 1.0;
    loop {
        for times in [1.0, 2.0, 5.0] {
            if step * times >= least {
                return step * times;
            }
        }
        step *= 10.0;
    }
}

/// Formats a time with enough decimals to distinguish ticks `step_us` apart.
fn time(us: f64, step_us: f64) -> String {
    let digits = |unit_us: f64| {
        let mut digits = 0;
        let mut unit_us = unit_us;
        while step_us < unit_us && digits < 6 {
            unit_us /= 10.0;
            digits += 1;
        }
        digits
    };
    if us >= 10_000_000.0 {
        format!("{:.*} s", digits(1e6), us / 1e6)
    } else {
        format!("{:.*} ms", digits(1e3), us / 1e3)
    }
}

/// Formats a duration compactly.
fn short(us: f64) -> String {
    if us >= 1e6 { format!("{:.1} s", us / 1e6) } else { format!("{:.0} ms", us / 1e3) }
}
