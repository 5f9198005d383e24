//! Draws a placed history, with the key's values below it and the reason above a marked answer.

use super::labels::{label_operation, label_request, label_value};
use super::order::{as_write, is_read, precedes, revealed_value};
use super::spacing::{BAR, ChartInput, MARGIN, Placement, REASON, ROW};
use super::{ClientHistoryDiagram, OperationBar, OperationBarStatus};
use crate::layout::figure::{FONT_SIZE_MIN, Figure, Label, Part, Rect, Stroke, Tone, line};
use crate::layout::text_width::{cut_end, first_fitting, width};
use wavetank_base::i18n::say;
use wavetank_sim::kv::{KvStore, Op};

/// A history's geometry, and its drawing.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct HistoryChart {
    /// Where the lanes and bars are.
    pub diagram: ClientHistoryDiagram,
    /// A bar's key is its operation's place in the history.
    pub figure: Figure,
    /// The operation of each bar.
    pub operations: Vec<usize>,
    /// The operation of each dot.
    pub order: Vec<usize>,
}

impl HistoryChart {
    pub(super) fn new(input: &ChartInput, placement: Placement) -> HistoryChart {
        let operations: Vec<usize> = input.bars.iter().map(|bar| bar.at).collect();
        let order: Vec<usize> = placement.owners.iter().map(|bar| operations[*bar]).collect();
        let mut figure = draw_rows(&placement.diagram, input.font_size);
        for (part, at) in figure.parts.iter_mut().filter(|part| part.key.is_some()).zip(&operations) {
            part.key = Some(*at as u64);
            if let Some(place) = order.iter().position(|other| other == at) {
                part.about = say!("chart-bar-dot", bar = part.about.as_str(), number = place + 1).into();
            }
        }

        if let [whole] = input.orders[..] {
            // The reason's line runs behind the bars.
            figure.parts.splice(1..1, draw_reason(input, whole, &placement));
            if let Some(values) = draw_values(input, whole, &placement) {
                figure.height += ROW * input.font_size;
                figure.parts.push(values);
            }
        }
        HistoryChart { diagram: placement.diagram, figure, operations, order }
    }
}

fn draw_rows(diagram: &ClientHistoryDiagram, size: f64) -> Figure {
    let mut ground = Part::default();
    let small = |left, y, text: &String| Label::starting_at(left, y, FONT_SIZE_MIN, Tone::Soft, text.clone());
    for band in &diagram.bands {
        let area = Rect { left: band.from, top: band.y - 8.0, right: band.to, bottom: diagram.height };
        ground.paths.push((Stroke::Band, area.outline(0.0)));
        ground.labels.push(small(band.from + 3.0, band.y, &band.words));
    }
    ground.labels.extend(diagram.ticks.iter().map(|(x, text)| small(*x, diagram.top - 8.0, text)));
    for (name, y) in &diagram.names {
        let label = Label::starting_at(MARGIN, *y, size, Tone::Plain, name.clone());
        ground.paths.push((
            Stroke::Lane,
            line((label.bounds().right + 2.0 * MARGIN, *y), (diagram.width - MARGIN, *y)),
        ));
        ground.labels.push(label);
    }

    let radius = (0.42 * size).round();
    let dots = diagram.points.iter().map(|it| {
        (
            Stroke::Dot,
            Rect::centred(it.x, it.y + BAR * size / 2.0 - 1.0, 2.0 * radius + 0.1, 2.0 * radius + 0.1)
                .outline(radius),
        )
    });
    let bars = (0..).zip(&diagram.bars).map(|(key, bar)| Part { key: Some(key), ..draw_bar(bar, size) });
    let parts = [ground].into_iter().chain(bars).chain([Part { paths: dots.collect(), ..Part::default() }]);
    Figure { width: diagram.width, height: diagram.height, parts: parts.collect() }
}

fn draw_bar(bar: &OperationBar, size: f64) -> Part {
    let area = Rect::new(bar.from, bar.y - BAR * size / 2.0, bar.to - bar.from, BAR * size);
    let path = match bar.look {
        OperationBarStatus::Open => (
            Stroke::OpenBar,
            format!("M{0:.1} {1:.1}H{2:.1}V{3:.1}H{0:.1}", area.right, area.top, area.left, area.bottom),
        ),
        OperationBarStatus::Stuck => (Stroke::MarkedBar, area.outline(7.0)),
        OperationBarStatus::Returned | OperationBarStatus::Nowhere => (Stroke::Bar, area.outline(7.0)),
    };
    let label = Label {
        x: f64::midpoint(bar.from, bar.to),
        y: bar.y - 1.0,
        size,
        tone: Tone::Plain,
        text: bar.words.clone(),
    };
    let about = match bar.look {
        OperationBarStatus::Stuck => say!("chart-bar-marked", bar = bar.about.as_str()).into(),
        _ => bar.about.clone(),
    };
    Part { about, paths: vec![path], labels: vec![label], ..Part::default() }
}

/// Returns the operation whose answer a marked read contradicts, although it came before the read's call.
fn find_missed(input: &ChartInput, order: &[usize], marked: usize) -> Option<usize> {
    let read = &input.operations[marked];
    let seen = revealed_value(read).filter(|_| is_read(read))?;
    let is_earlier = |at: &usize| precedes(&input.operations[*at], read);
    let mut earlier = order.iter().rev().copied().filter(is_earlier).peekable();
    let known = revealed_value(&input.operations[*earlier.peek()?]).filter(|known| *known != seen)?;
    // Of the answers with that value, the first is its write, if that was confirmed in time.
    earlier.take_while(|at| revealed_value(&input.operations[*at]) == Some(known)).last()
}

fn draw_reason(input: &ChartInput, order: &[usize], Placement { diagram, .. }: &Placement) -> Option<Part> {
    let marked = input.find_marked()?;
    let bar = &diagram.bars[marked];
    let missed = find_missed(input, order, input.bars[marked].at);
    let size = (input.font_size - 2.0).max(FONT_SIZE_MIN);
    let reason = missed.map(|at| &input.operations[at]).map(|it| match it.op {
        Op::Get { .. } | Op::Cas { .. } => say!("chart-missed", read = true, request = label_operation(it)),
        _ => say!("chart-missed", read = false, request = label_request(&it.op)),
    });
    let forms = reason.into_iter().chain([say!("chart-unexplained")]).map(String::from);
    let text = first_fitting(forms, diagram.width / size)?;

    let half = width(&text) * size / 2.0;
    let earlier = missed.and_then(|at| input.find_bar(at)).map(|it| &diagram.bars[it]);
    let x = f64::midpoint(bar.from, bar.to)
        .max(earlier.map_or(0.0, |it| it.to + MARGIN) + half)
        .min(diagram.width - half);
    let label =
        Label { x, y: bar.y - (BAR + REASON) / 2.0 * input.font_size - 2.0, size, tone: Tone::Fault, text };
    let paths = earlier.map(|it| (Stroke::Fault, line((it.to, it.y), (it.to, bar.y))));
    Some(Part {
        about: label.text.clone(),
        paths: paths.into_iter().collect(),
        labels: vec![label],
        ..Part::default()
    })
}

/// Returns the key's value before and after each dot, as far as it is known.
fn list_values(input: &ChartInput, order: &[usize], key: &str) -> Vec<[Option<String>; 2]> {
    let mut store = KvStore::default();
    let mut is_known = input.anchor.is_none();
    let mut values = Vec::new();
    for &at in order {
        let operation = &input.operations[at];
        let is_drawn = input.find_bar(at).is_some();
        let read = |store: &KvStore, is_known| (is_drawn && is_known).then(|| label_value(store.get(key)));
        let before = read(&store, is_known);
        if Some(at) == input.anchor {
            is_known = true;
            store.carry_out(&as_write(operation));
        } else {
            store.carry_out(&operation.op);
        }
        values.extend(is_drawn.then(|| [before, read(&store, is_known)]));
    }
    values
}

/// Draws the value that the key has from dot to dot.
fn draw_values(
    input: &ChartInput,
    order: &[usize],
    Placement { diagram, owners, left }: &Placement,
) -> Option<Part> {
    let key = input.operations[input.bars[*owners.first()?].at].op.key()?;
    let values = list_values(input, order, key);
    let mut spans: Vec<(f64, f64, &str)> = Vec::new();
    for (n, point) in diagram.points.iter().enumerate() {
        // A write that is not drawn may come between two dots.
        let Some(value) = values[n][1].as_deref() else { continue };
        let end = match diagram.points.get(n + 1) {
            Some(next) if values[n + 1][0] == values[n][1] => next.x,
            Some(next) => f64::midpoint(point.x, next.x),
            None if order.last() == Some(&input.bars[owners[n]].at) => diagram.width - MARGIN,
            None => diagram.bars[owners[n]].to,
        };
        match spans.last_mut() {
            Some(last) if last.1 == point.x && last.2 == value => last.1 = end,
            // A read finds the value that was already there.
            None if values[n][0] == values[n][1] && order.first() == Some(&input.bars[owners[n]].at) => {
                spans.push((diagram.bars[owners[n]].from, end, value))
            }
            _ => spans.push((point.x, end, value)),
        }
    }

    let size = input.font_size;
    let y = diagram.height + ROW * size / 2.0;
    let name = cut_end(key, (spans.first().map_or(*left, |it| it.0) - 2.0 * MARGIN) / size);
    let mut part =
        Part { labels: vec![Label::starting_at(MARGIN, y, size, Tone::Plain, name)], ..Part::default() };
    for (from, to, value) in spans {
        let x = f64::midpoint(from, to);
        part.paths.push((Stroke::Band, Rect::centred(x, y, to - from - 2.0, 1.8 * size).outline(5.0)));
        let text = first_fitting([value.to_owned()], (to - from - 2.0) / size);
        part.labels.extend(text.map(|text| Label { x, y, size, tone: Tone::Plain, text }));
    }
    Some(part)
}
