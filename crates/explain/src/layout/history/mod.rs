//! Lays out the result of a linearizability check. Each operation is a bar from call to return in its
//! client's row. Linearization points are numbered, and the operation that cannot be linearized is red.
//!
//! **The x axis shows order, not duration.** Calls, returns and linearization points are spaced to fit their
//! labels, and the actual times are written above.

mod svg;

pub use svg::{drawing, svg};

use crate::check::imported_history_data::ImportedHistory;
use crate::check::linearizability::{LinearizabilityFailure, LinearizabilityReport, LinearizabilityVerdict};
use crate::collections::Set;
use crate::i18n::say;
use crate::kv::{KvOutput, Op};
use crate::spelling::shortened_to;

#[doc(hidden)]
pub use crate::compat::layout_history::*;

/// The most operations in one picture. More would be unreadable.
pub const OPERATIONS_MAX: usize = 80;
/// The number of ordered operations shown before a failure.
const ORDER_MAX: usize = 50;
/// The most operations shown that cannot be linearized.
const UNORDERED_MAX: usize = 10;
/// The most annotations shown.
const BANDS_MAX: usize = 20;

/// The room that calls and returns take, in pixels, and the height of a row.
const STEP_PX: f64 = 12.0;
const ROW_PX: f64 = 40.0;
/// The approximate width of a character in an operation's label.
const LETTER_PX: f64 = 6.8;
/// The minimum distance between time labels.
const TICK_PX: f64 = 100.0;
/// The most characters in a bar's label, and in a client's name.
const LABEL_MAX: usize = 30;
const NAME_MAX: usize = 18;

/// The status of an operation, which decides its bar's style.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OperationBarStatus {
    /// The operation returned.
    Returned,
    /// The operation never returned.
    Open,
    /// The operation is another candidate for the next position in the order, but does not fit either.
    Nowhere,
    /// The operation must come next in the order, but does not fit.
    Stuck,
}

/// An operation as a bar from call to return.
#[derive(Clone, Debug, PartialEq)]
pub struct OperationBar {
    /// The x coordinate of the call.
    pub from: f64,
    /// The x coordinate of the return.
    pub to: f64,
    /// The y coordinate of the row's centre.
    pub y: f64,
    /// The operation's status.
    pub look: OperationBarStatus,
    /// A short label with the request and its result.
    pub words: String,
    /// A full sentence for the tooltip.
    pub about: String,
}

/// The point at which an operation takes effect.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LinearizationPoint {
    /// The x coordinate.
    pub x: f64,
    /// The y coordinate of the operation's row.
    pub y: f64,
    /// The position in the linearization order, from 1.
    pub number: usize,
}

/// An annotated interval of the history.
#[derive(Clone, Debug, PartialEq)]
pub struct AnnotatedHistoryInterval {
    /// The x coordinate of the start.
    pub from: f64,
    /// The x coordinate of the end.
    pub to: f64,
    /// The y coordinate of the label.
    pub y: f64,
    /// The annotation's text.
    pub words: String,
}

/// The layout of a client history, in pixels.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ClientHistoryDiagram {
    /// The total width.
    pub width: f64,
    /// The total height.
    pub height: f64,
    /// The verdict of the linearizability check.
    pub title: String,
    /// Why the history is not linearizable, if it is not.
    pub reason: Option<String>,
    /// Remarks on omitted operations and on the imported file.
    pub notes: Vec<String>,
    /// Where the rows begin.
    pub top: f64,
    /// Each client's name and y coordinate.
    pub names: Vec<(String, f64)>,
    /// The operations.
    pub bars: Vec<OperationBar>,
    /// The linearization points, in order.
    pub points: Vec<LinearizationPoint>,
    /// The annotations.
    pub bands: Vec<AnnotatedHistoryInterval>,
    /// The x coordinate and text of each time label.
    pub ticks: Vec<(f64, String)>,
}

/// The operations to draw, as indexes into the history.
struct OperationsToDraw<'a> {
    operations: Vec<usize>,
    /// For each key, the shown part of its linearization order, and the number of operations before that
    /// part.
    orders: Vec<(Vec<usize>, usize)>,
    non_linearizable: &'a [usize],
    /// The number of operations from which these were selected.
    total_count: usize,
}

/// The start or end of a bar or an annotation, with its index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum HistoryIntervalEndpoint {
    Return(usize),
    Begin(usize),
    /// The call and return of an operation that took no time.
    Instant(usize),
    Call(usize),
    End(usize),
}

/// Lays out a checked history. If it is not linearizable, only the failing key is shown.
#[must_use]
pub fn picture(history: &ImportedHistory, judgement: &LinearizabilityReport) -> ClientHistoryDiagram {
    let choice = select_operations(history, judgement);
    let mut layout = ClientHistoryDiagramBuilder::new(history, &choice);
    layout.place(&choice);
    let mut picture = layout.finish();

    let (verdict, reason) = match &judgement.verdict {
        LinearizabilityVerdict::Yes => ("yes", None),
        LinearizabilityVerdict::No(failure) => ("no", Some(history.sentence(failure))),
        LinearizabilityVerdict::Undecided => ("undecided", None),
    };
    picture.title = say!("history-picture-title", verdict).into();
    let shown = choice.operations.len();
    let part = (shown < choice.total_count)
        .then(|| say!("history-picture-part", shown, all = choice.total_count).to_string());
    let remarks = history.remarks.iter().map(ToString::to_string);
    picture.reason = reason;
    picture.notes = part.into_iter().chain(remarks).collect();
    picture
}

fn select_operations<'a>(
    history: &ImportedHistory,
    judgement: &'a LinearizabilityReport,
) -> OperationsToDraw<'a> {
    let operations = &history.history.0;
    let by_call = |mut places: Vec<usize>| {
        crate::collections::sort_by_key(&mut places, |at| (operations[*at].call_us, *at));
        places
    };
    let LinearizabilityVerdict::No(LinearizabilityFailure { key, order, nowhere, .. }) = &judgement.verdict
    else {
        let mut places = by_call((0..operations.len()).collect());
        places.truncate(OPERATIONS_MAX);
        let shown = Set::from_iter(places.iter().copied());
        let shown_of = |order: &[usize]| order.iter().copied().filter(|at| shown.contains(at)).collect();
        let orders = judgement.keys.iter().map(|key| (shown_of(&key.order), 0)).collect();
        return OperationsToDraw {
            operations: places,
            orders,
            non_linearizable: &[],
            total_count: operations.len(),
        };
    };

    let before = order.len().saturating_sub(ORDER_MAX);
    let tail = &order[before..];
    let nowhere = &nowhere[..nowhere.len().min(UNORDERED_MAX)];
    let mut shown = Set::from_iter(tail.iter().chain(nowhere).copied());
    let of_key = |at: &usize| operations[*at].op.key() == Some(key);
    let of_key: Vec<usize> = by_call((0..operations.len()).filter(of_key).collect());

    // Add the key's other operations that were called in the same interval.
    let from_us = shown.iter().map(|at| operations[*at].call_us).min().unwrap_or(0);
    let to_us =
        nowhere.first().and_then(|at| operations[*at].done.as_ref()).map_or(u64::MAX, |done| done.at_us);
    for at in &of_key {
        let within = (from_us..=to_us).contains(&operations[*at].call_us);
        if within && shown.len() < OPERATIONS_MAX {
            shown.insert(*at);
        }
    }

    let of = of_key.len();
    let operations = of_key.into_iter().filter(|at| shown.contains(at)).collect();
    OperationsToDraw {
        operations,
        orders: vec![(tail.to_vec(), before)],
        non_linearizable: nowhere,
        total_count: of,
    }
}

/// Returns a short label for an operation and its result.
fn bar_label(op: &Op, output: Option<String>) -> String {
    let answer = match (op, output) {
        (Op::Get { .. } | Op::Cas { .. } | Op::Increment { .. }, Some(output)) => format!(" → {output}"),
        _ => String::new(),
    };
    shortened_to(LABEL_MAX, format!("{}{answer}", op.as_typed()))
}

/// Assigns coordinates from left to right.
struct ClientHistoryDiagramBuilder<'a> {
    imported: &'a ImportedHistory,
    gutter: f64,
    bars: Vec<OperationBar>,
    clients: Vec<u32>,
    points: Vec<(usize, LinearizationPoint)>,
    /// When annotations begin and end.
    annotations: Vec<(u64, u64, String)>,
    diagram: ClientHistoryDiagram,
}

impl<'a> ClientHistoryDiagramBuilder<'a> {
    fn new(history: &'a ImportedHistory, choice: &OperationsToDraw) -> ClientHistoryDiagramBuilder<'a> {
        let operations = choice.operations.iter().map(|at| &history.history.0[*at]);
        let bars = operations.clone().zip(&choice.operations).map(|(operation, at)| {
            let answer = operation.done.as_ref().map(|done| match &done.answer {
                crate::check::history::OperationResult::Output(KvOutput::Value(None)) => "∅".into(),
                answer => answer.to_string(),
            });
            let look = match choice.non_linearizable.iter().position(|other| other == at) {
                Some(0) => OperationBarStatus::Stuck,
                Some(_) => OperationBarStatus::Nowhere,
                None if operation.done.is_some() => OperationBarStatus::Returned,
                None => OperationBarStatus::Open,
            };
            let words = bar_label(&operation.op, answer);
            OperationBar { from: 0.0, to: 0.0, y: 0.0, look, words, about: history.describe(operation) }
        });

        let clients: Vec<u32> = operations.clone().map(|operation| operation.client).collect();
        let longest = clients.iter().map(|client| name(history, *client).chars().count()).max().unwrap_or(0);

        let first_us = operations.clone().map(|operation| operation.call_us).min().unwrap_or(0);
        let last_us = operations
            .map(|operation| operation.done.as_ref().map_or(operation.call_us, |done| done.at_us))
            .max()
            .unwrap_or(0);
        let seen =
            history.annotations.iter().filter(|note| note.to_us >= first_us && note.from_us <= last_us);
        let bands = seen.map(|note| {
            let words = shortened_to(2 * LABEL_MAX, note.text.clone());
            (note.from_us.max(first_us), note.to_us.min(last_us), words)
        });

        ClientHistoryDiagramBuilder {
            imported: history,
            gutter: 20.0 + (LETTER_PX + 0.8) * longest as f64,
            bars: bars.collect(),
            clients,
            points: Vec::new(),
            annotations: bands.take(BANDS_MAX).collect(),
            diagram: ClientHistoryDiagram::default(),
        }
    }

    /// Sorts calls, returns and annotations by time. On a tie, returns come first, as in the checker.
    fn sorted_endpoints(&self, choice: &OperationsToDraw) -> Vec<(u64, HistoryIntervalEndpoint)> {
        let mut moments = Vec::new();
        for (bar, at) in choice.operations.iter().enumerate() {
            let operation = &self.imported.history.0[*at];
            match &operation.done {
                Some(done) if done.at_us == operation.call_us => {
                    moments.push((done.at_us, HistoryIntervalEndpoint::Instant(bar)))
                }
                done => {
                    moments.push((operation.call_us, HistoryIntervalEndpoint::Call(bar)));
                    moments
                        .extend(done.iter().map(|done| (done.at_us, HistoryIntervalEndpoint::Return(bar))));
                }
            }
        }
        for (band, (from_us, to_us, _)) in self.annotations.iter().enumerate() {
            moments.extend([
                (*from_us, HistoryIntervalEndpoint::Begin(band)),
                (*to_us, HistoryIntervalEndpoint::End(band)),
            ]);
        }
        crate::collections::sort(&mut moments);
        moments
    }

    /// Returns the linearization points to draw after each axis item. A point goes as early as its call and
    /// its predecessor allow.
    fn place_linearization_points(
        &self,
        choice: &OperationsToDraw,
        moments: &[(u64, HistoryIntervalEndpoint)],
    ) -> Vec<Vec<(usize, usize)>> {
        let mut called = vec![0; self.bars.len()];
        for (place, (_, moment)) in moments.iter().enumerate() {
            if let HistoryIntervalEndpoint::Call(bar) | HistoryIntervalEndpoint::Instant(bar) = moment {
                called[*bar] = place;
            }
        }

        let bar_of = |at: &usize| choice.operations.iter().position(|other| other == at);
        let mut effects = vec![Vec::new(); moments.len()];
        for (order, before) in &choice.orders {
            let mut place = 0;
            for (number, bar) in (before + 1..).zip(order.iter().filter_map(bar_of)) {
                place = place.max(called[bar]);
                effects[place].push((bar, number));
            }
        }
        effects
    }

    fn place(&mut self, choice: &OperationsToDraw) {
        let moments = self.sorted_endpoints(choice);
        let effects = self.place_linearization_points(choice, &moments);
        let (mut x, mut tick) = (self.gutter, f64::MIN);
        let mut bands = vec![(0.0, 0.0); self.annotations.len()];
        let several = choice.orders.len() > 1;

        for ((at_us, moment), effects) in moments.into_iter().zip(effects) {
            x += STEP_PX;
            match moment {
                HistoryIntervalEndpoint::Begin(band) => bands[band].0 = x,
                HistoryIntervalEndpoint::End(band) => bands[band].1 = x,
                HistoryIntervalEndpoint::Call(bar) | HistoryIntervalEndpoint::Instant(bar) => {
                    self.bars[bar].from = x
                }
                HistoryIntervalEndpoint::Return(bar) => {
                    x = x.max(self.bars[bar].label_end());
                    self.bars[bar].to = x;
                }
            }

            if x - tick >= TICK_PX {
                tick = x;
                self.diagram.ticks.push((x, say!("time-us", number = at_us).into()));
            }

            for (bar, number) in effects {
                // With several keys, number the points in one merged order.
                let number = if several { self.points.len() + 1 } else { number };
                x += LinearizationPoint::width(number) + 4.0;
                self.points.push((bar, LinearizationPoint { x, y: 0.0, number }));
            }
            if let HistoryIntervalEndpoint::Instant(bar) = moment {
                x = (x + STEP_PX).max(self.bars[bar].label_end());
                self.bars[bar].to = x;
            }
        }

        let ends = self.bars.iter().filter(|bar| bar.to == 0.0).map(OperationBar::label_end);
        let end = ends.fold(x + 2.0 * STEP_PX, f64::max);
        self.bars.iter_mut().filter(|bar| bar.to == 0.0).for_each(|bar| bar.to = end);
        self.diagram.width = (end + 16.0).max(720.0);
        self.lay_bands(&bands);
    }

    /// Places the annotations' labels above the rows, stacking those that would overlap.
    fn lay_bands(&mut self, places: &[(f64, f64)]) {
        let mut ends: Vec<f64> = Vec::new();
        for ((_, _, words), (from, to)) in self.annotations.iter().zip(places) {
            let lane = ends.iter().position(|end| end < from).unwrap_or(ends.len());
            let end = from + LETTER_PX * words.chars().count() as f64 + 12.0;
            self.diagram.width = self.diagram.width.max(end);
            if lane == ends.len() {
                ends.push(end);
            } else {
                ends[lane] = end;
            }
            let (from, to, y) = (*from, to.max(from + 2.0), 14.0 + 15.0 * lane as f64);
            self.diagram.bands.push(AnnotatedHistoryInterval { from, to, y, words: words.clone() });
        }
        self.diagram.top = 24.0 + 15.0 * ends.len() as f64;
    }

    /// Assigns rows. A client may need several, since an abandoned operation overlaps its later ones.
    fn finish(mut self) -> ClientHistoryDiagram {
        let mut clients = self.clients.clone();
        // Client 0 means "unknown", and sorts last.
        crate::collections::sort_by_key(&mut clients, |client| client.wrapping_sub(1));
        clients.dedup();

        let mut y = self.diagram.top;
        for client in clients {
            let mut ends: Vec<f64> = Vec::new();
            for (bar, _) in self.bars.iter_mut().zip(&self.clients).filter(|(_, other)| **other == client) {
                let row = ends.iter().position(|end| *end < bar.from).unwrap_or(ends.len());
                if row == ends.len() {
                    ends.push(bar.to);
                } else {
                    ends[row] = bar.to;
                }
                bar.y = y + ROW_PX * (row as f64 + 0.5);
            }
            self.diagram.names.push((name(self.imported, client), y + 0.5 * ROW_PX));
            y += ROW_PX * ends.len() as f64;
        }

        self.diagram.height = y;
        self.diagram.points = self
            .points
            .iter()
            .map(|(bar, point)| LinearizationPoint { y: self.bars[*bar].y, ..*point })
            .collect();
        self.diagram.bars = self.bars;
        self.diagram
    }
}

impl ClientHistoryDiagram {
    /// Returns the x coordinate of the operation that cannot be linearized, if any.
    #[must_use]
    pub fn stuck_at(&self) -> Option<f64> {
        self.bars.iter().find(|bar| bar.look == OperationBarStatus::Stuck).map(|bar| bar.from)
    }
}

impl LinearizationPoint {
    /// The width of the badge with this number.
    fn width(number: usize) -> f64 {
        8.0 + 8.0 * number.to_string().len() as f64
    }
}

impl OperationBar {
    /// Returns the x coordinate at which the label ends.
    fn label_end(&self) -> f64 {
        self.from + LETTER_PX * self.words.chars().count() as f64 + 6.0
    }
}

fn name(history: &ImportedHistory, client: u32) -> String {
    let name = history.client(client).unwrap_or_else(|| say!("history-picture-nobody").into());
    shortened_to(NAME_MAX, name)
}
