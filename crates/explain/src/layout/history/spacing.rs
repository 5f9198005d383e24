//! Gives bars, dots and annotations their coordinates, from left to right.

use super::{
    AnnotatedHistoryInterval, ClientHistoryDiagram, LinearizationPoint, OperationBar, OperationBarStatus,
};
use crate::layout::figure::FONT_SIZE_MIN;
use crate::layout::text_width::width;
use wavetank_base::collections::{by_key, sort};
use wavetank_base::i18n::say;
use wavetank_check::history::HistoryOperation;
use wavetank_check::imported_history_data::TimeIntervalNote;

/// The font size in a file's picture.
pub(super) const LABEL_SIZE: f64 = 13.0;
/// The heights of a row and of a bar, and of the reason above a marked bar, in em.
pub(super) const ROW: f64 = 3.0;
pub(super) const BAR: f64 = 2.2;
pub(super) const REASON: f64 = 1.3;
/// The least distance between two calls, answers or dots, and the space at the sides, in pixels.
const STEP: f64 = 10.0;
pub(super) const MARGIN: f64 = 4.0;
/// The height of a line of annotations or times.
const LINE: f64 = 16.0;
/// The most that a short history is stretched.
const STRETCH_MAX: f64 = 1.8;

pub(super) struct BarInput {
    /// The operation's place in the history.
    pub at: usize,
    /// When the bar ends, if it does.
    pub end: Option<u64>,
    /// The client's name.
    pub name: String,
    pub look: OperationBarStatus,
    pub words: String,
    pub about: String,
}

pub(super) struct ChartInput<'a> {
    pub operations: &'a [HistoryOperation],
    /// The operations to draw, in the order of their calls.
    pub bars: Vec<BarInput>,
    /// For each key, its whole order.
    pub orders: Vec<&'a [usize]>,
    /// If the key's first value is unknown, the operation that reveals one.
    pub anchor: Option<usize>,
    pub annotations: Vec<TimeIntervalNote>,
    /// Whether times are microseconds, and not only an order.
    pub has_times: bool,
    /// The width to fill. A long history takes more.
    pub width: f64,
    pub font_size: f64,
}

impl ChartInput<'_> {
    pub fn find_bar(&self, at: usize) -> Option<usize> {
        self.bars.iter().position(|bar| bar.at == at)
    }

    /// Whether a bar is another try of the request before it. They then begin together.
    fn repeats_call(&self, bar: usize) -> bool {
        let call = |bar: usize| {
            let operation = &self.operations[self.bars[bar].at];
            (operation.client, operation.call_us, &operation.op)
        };
        bar > 0 && call(bar - 1) == call(bar)
    }

    /// Returns the last marked bar, which gets a reason.
    pub fn find_marked(&self) -> Option<usize> {
        self.bars.iter().rposition(|bar| bar.look == OperationBarStatus::Stuck)
    }
}

pub(super) struct Placement {
    pub diagram: ClientHistoryDiagram,
    /// The bar of each dot.
    pub owners: Vec<usize>,
    /// Where the rows begin, after the names.
    pub left: f64,
}

/// The start or end of a bar or an annotation. On a tie, answers come first, as in the checker.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Edge {
    Return(usize),
    Begin(usize),
    /// The call of an operation that took no time, and its answer.
    InstantCall(usize),
    InstantReturn(usize),
    Call(usize),
    End(usize),
}

fn list_edges(input: &ChartInput) -> Vec<(u64, Edge)> {
    let mut edges = Vec::new();
    for (n, bar) in input.bars.iter().enumerate() {
        let call = input.operations[bar.at].call_us;
        match bar.end {
            Some(end) if end == call => {
                edges.extend([(call, Edge::InstantCall(n)), (end, Edge::InstantReturn(n))])
            }
            Some(end) => edges.extend([(call, Edge::Call(n)), (end, Edge::Return(n))]),
            None => edges.push((call, Edge::Call(n))),
        }
    }
    for (n, note) in input.annotations.iter().enumerate() {
        edges.extend([(note.from_us, Edge::Begin(n)), (note.to_us, Edge::End(n))]);
    }
    sort(&mut edges);
    edges
}

/// Returns the dots after each edge, as their bars and numbers. A dot comes as early as its call and the dot before it
/// allow.
fn list_dots(input: &ChartInput, edges: &[(u64, Edge)]) -> Vec<Vec<(usize, usize)>> {
    let mut dots = vec![Vec::new(); edges.len()];
    for order in &input.orders {
        let mut place = 0;
        for (number, at) in (1..).zip(*order) {
            let Some(bar) = input.find_bar(*at) else { continue };
            let call =
                edges.iter().position(|(_, edge)| [Edge::Call(bar), Edge::InstantCall(bar)].contains(edge));
            place = place.max(call.unwrap_or(0));
            dots[place].push((bar, number));
        }
    }
    dots
}

pub(super) fn place(input: &ChartInput) -> Placement {
    let names = input.bars.iter().map(|bar| width(&bar.name)).fold(2.0, f64::max);
    let left = (names * input.font_size).ceil() + 3.0 * MARGIN;
    let tight = place_across(input, left, 1.0).diagram.width;
    let stretch = ((input.width - left - 1.0) / (tight - left)).clamp(1.0, STRETCH_MAX);

    let mut placement = place_across(input, left, stretch);
    let diagram = &mut placement.diagram;
    diagram.width = diagram.width.max(input.width);
    for (bar, _) in diagram.bars.iter_mut().zip(&input.bars).filter(|(_, it)| it.end.is_none()) {
        bar.to = diagram.width - MARGIN;
    }
    diagram.ticks.retain(|(x, text)| x + width(text) * FONT_SIZE_MIN <= diagram.width);
    stack_bands(diagram);
    assign_rows(input, diagram);

    // A dot is easier to read in the middle of its bar, if the next one leaves room.
    let mut next = f64::MAX;
    for (point, owner) in diagram.points.iter_mut().zip(&placement.owners).rev() {
        let bar = &diagram.bars[*owner];
        point.x = point.x.max(f64::midpoint(bar.from, bar.to).min(next - 3.0 * STEP));
        point.y = bar.y;
        next = point.x;
    }
    placement
}

fn place_across(input: &ChartInput, left: f64, stretch: f64) -> Placement {
    let new_bar = |it: &BarInput| OperationBar {
        from: 0.0,
        to: 0.0,
        y: 0.0,
        look: it.look,
        words: it.words.clone(),
        about: it.about.clone(),
    };
    let new_band = |it: &TimeIntervalNote| AnnotatedHistoryInterval {
        from: 0.0,
        to: 0.0,
        y: 0.0,
        words: it.text.clone(),
    };
    let mut diagram = ClientHistoryDiagram {
        bars: input.bars.iter().map(new_bar).collect(),
        bands: input.annotations.iter().map(new_band).collect(),
        ..ClientHistoryDiagram::default()
    };
    let label_end = |bar: &OperationBar| bar.from + (width(&bar.words) + 1.0) * input.font_size * stretch;

    let edges = list_edges(input);
    let mut owners = Vec::new();
    let mut x = left;
    for ((at_us, edge), dots) in edges.iter().zip(list_dots(input, &edges)) {
        x += STEP * stretch;
        match *edge {
            Edge::Begin(band) => diagram.bands[band].from = x,
            Edge::End(band) => diagram.bands[band].to = x,
            Edge::Call(bar) if input.repeats_call(bar) => diagram.bars[bar].from = diagram.bars[bar - 1].from,
            Edge::Call(bar) | Edge::InstantCall(bar) => diagram.bars[bar].from = x,
            Edge::Return(bar) | Edge::InstantReturn(bar) => {
                x = x.max(label_end(&diagram.bars[bar]));
                diagram.bars[bar].to = x;
            }
        }

        let is_clear = |(tick, text): &(f64, String)| x >= tick + (width(text) + 3.0) * FONT_SIZE_MIN;
        if input.has_times && diagram.ticks.last().is_none_or(is_clear) {
            diagram.ticks.push((x, say!("time-us", number = *at_us).into()));
        }
        for (bar, number) in dots {
            // With several keys, number the points in one merged order.
            let number = if input.orders.len() > 1 { owners.len() + 1 } else { number };
            x += STEP * stretch;
            diagram.points.push(LinearizationPoint { x, y: 0.0, number });
            owners.push(bar);
        }
    }

    diagram.width = diagram.bars.iter().map(label_end).fold(x + STEP * stretch, f64::max) + MARGIN;
    Placement { diagram, owners, left }
}

/// Returns the first line in which `from..to` is free, and takes it. `ends` has the end of each line.
fn take_line(ends: &mut Vec<f64>, from: f64, to: f64) -> usize {
    let line = ends.iter().position(|end| *end < from).unwrap_or(ends.len());
    ends.resize(ends.len().max(line + 1), 0.0);
    ends[line] = to;
    line
}

fn stack_bands(diagram: &mut ClientHistoryDiagram) {
    let mut ends = Vec::new();
    for band in &mut diagram.bands {
        let end = band.from + width(&band.words) * FONT_SIZE_MIN + STEP;
        band.y = LINE * (take_line(&mut ends, band.from, end) as f64 + 0.5);
        diagram.width = diagram.width.max(end);
    }
    diagram.top = LINE * (ends.len() + usize::from(!diagram.ticks.is_empty())) as f64;
}

/// A client may need several rows, since an abandoned operation overlaps its later ones.
fn assign_rows(input: &ChartInput, diagram: &mut ClientHistoryDiagram) {
    // Client 0 means "unknown", and sorts last.
    let client_of = |bar: &usize| input.operations[input.bars[*bar].at].client.wrapping_sub(1);
    let sorted = by_key(0..input.bars.len(), |bar| (client_of(bar), *bar));
    let row = ROW * input.font_size;

    diagram.height = diagram.top;
    for own in sorted.chunk_by(|one, other| client_of(one) == client_of(other)) {
        let mut ends = Vec::new();
        let lines: Vec<usize> =
            own.iter().map(|n| take_line(&mut ends, diagram.bars[*n].from, diagram.bars[*n].to)).collect();
        for line in 0..ends.len() {
            let bars = own.iter().zip(&lines).filter(|(_, it)| **it == line).map(|(bar, _)| *bar);
            if bars.clone().any(|bar| Some(bar) == input.find_marked()) {
                diagram.height += REASON * input.font_size;
            }
            bars.for_each(|bar| diagram.bars[bar].y = diagram.height + row / 2.0);
            diagram.height += row;
        }
        diagram.names.push((input.bars[own[0]].name.clone(), diagram.bars[own[0]].y));
    }
}
