//! A drawing as plain data: lines, shapes and labels in pixels. The page and SVG files give them their colours.

use super::text_width;
use serde::{Deserialize, Serialize};
use wavetank_raft::Term;

/// The smallest font size that is still easy to read.
pub const FONT_SIZE_MIN: f64 = 12.0;
/// The height of a label's box, in em.
pub const LINE_HEIGHT: f64 = 1.1;

/// An upright rectangle.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    /// The lowest x, in pixels.
    pub left: f64,
    /// The lowest y.
    pub top: f64,
    /// The highest x.
    pub right: f64,
    /// The highest y.
    pub bottom: f64,
}

impl Rect {
    /// Creates a rectangle from its top left corner.
    #[must_use]
    pub fn new(left: f64, top: f64, width: f64, height: f64) -> Rect {
        Rect { left, top, right: left + width, bottom: top + height }
    }

    /// Creates a rectangle around a point.
    #[must_use]
    pub fn centred(x: f64, y: f64, width: f64, height: f64) -> Rect {
        Rect::new(x - width / 2.0, y - height / 2.0, width, height)
    }

    /// Whether the two share more than an edge, give or take rounding.
    #[must_use]
    pub fn overlaps(self, other: Rect) -> bool {
        self.right.min(other.right) - self.left.max(other.left) > 0.1
            && self.bottom.min(other.bottom) - self.top.max(other.top) > 0.1
    }

    /// Whether `other` lies within this one, give or take rounding.
    #[must_use]
    pub fn contains(self, other: Rect) -> bool {
        let overhangs = [
            self.left - other.left,
            self.top - other.top,
            other.right - self.right,
            other.bottom - self.bottom,
        ];
        overhangs.iter().all(|overhang| *overhang <= 0.1)
    }

    /// Whether a line that runs from left to right passes through this rectangle.
    #[must_use]
    pub fn is_crossed(self, (x0, y0): (f64, f64), (x1, y1): (f64, f64)) -> bool {
        let within = [self.left.max(x0), self.right.min(x1)];
        let [one, other] = within.map(|x| y0 + (y1 - y0) * (x - x0) / (x1 - x0));
        within[0] < within[1] && one.min(other) < self.bottom && one.max(other) > self.top
    }

    /// Returns the path data of the outline, with rounded corners.
    #[must_use]
    pub fn outline(self, radius: f64) -> String {
        let Rect { left, top, right, bottom } = self;
        let r = radius.min((right - left) / 2.0).min((bottom - top) / 2.0).max(0.0).floor();
        let arc = format!("a{r} {r} 0 0 1");
        let [x0, x1, y0, y1] = [left + r, right - r, top + r, bottom - r];
        format!(
            "M{x0:.1} {top:.1}H{x1:.1}{arc} {r} {r}V{y1:.1}{arc} -{r} {r}H{x0:.1}{arc} -{r} -{r}V{y0:.1}{arc} {r} -{r}z"
        )
    }
}

/// What a path stands for, which decides its look.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Stroke {
    /// The line along which a server's or client's time runs.
    Lane,
    /// A lane while its server follows in this term.
    Follower(Term),
    /// A lane while its server is the leader for this term.
    Leader(Term),
    /// The arrow of a request.
    Request,
    /// The arrow of a reply.
    Reply,
    /// The tip of an arrow.
    Arrowhead,
    /// A dotted line: a partition, a crashed server, or the moment that a stale read has missed.
    Fault,
    /// The place where something was lost.
    Cross,
    /// A client's operation, from its call to its answer.
    Bar,
    /// A bar whose outcome is unknown.
    OpenBar,
    /// A bar whose answer no order explains.
    MarkedBar,
    /// A single moment.
    Dot,
    /// A filled background.
    Band,
    /// The border between two sides of a partition.
    Wall,
}

/// The look of a label.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Tone {
    /// Ordinary text.
    Plain,
    /// Less important text.
    Soft,
    /// Text about something that went wrong.
    Fault,
}

/// A line of text, centred on a point.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Label {
    /// The centre's x, in pixels.
    pub x: f64,
    /// The centre's y.
    pub y: f64,
    /// The font size, in pixels.
    pub size: f64,
    /// Decides the colour.
    pub tone: Tone,
    /// Plain text, not yet escaped.
    pub text: String,
}

impl Label {
    /// Returns a label whose text begins at `left`.
    #[must_use]
    pub fn starting_at(left: f64, y: f64, size: f64, tone: Tone, text: String) -> Label {
        Label { x: left + text_width::width(&text) * size / 2.0, y, size, tone, text }
    }

    /// Estimates the room that the text takes.
    #[must_use]
    pub fn bounds(&self) -> Rect {
        Rect::centred(self.x, self.y, text_width::width(&self.text) * self.size, LINE_HEIGHT * self.size)
    }

    /// Returns the y at which SVG has to place the text.
    #[must_use]
    pub fn baseline(&self) -> f64 {
        self.y + 0.35 * self.size
    }
}

/// Paths and labels that belong together.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Part {
    /// For a part that can be selected, its key within the figure. Keys rise in reading order.
    pub key: Option<u64>,
    /// The part in words, for a screen reader.
    pub about: String,
    /// Whether the part has nothing to do with the selection.
    pub is_faded: bool,
    /// SVG path data.
    pub paths: Vec<(Stroke, String)>,
    /// The part's texts.
    pub labels: Vec<Label>,
}

/// A drawing, with its parts in painting order.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Figure {
    /// The width, in pixels.
    pub width: f64,
    /// The height, in pixels.
    pub height: f64,
    /// Later parts cover earlier ones.
    pub parts: Vec<Part>,
}

impl Figure {
    /// Returns the labels of all parts.
    pub fn labels(&self) -> impl Iterator<Item = &Label> {
        self.parts.iter().flat_map(|part| &part.labels)
    }
}

/// Returns the path data of a straight line.
pub(crate) fn line((x0, y0): (f64, f64), (x1, y1): (f64, f64)) -> String {
    format!("M{x0:.1} {y0:.1}L{x1:.1} {y1:.1}")
}
