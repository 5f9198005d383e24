//! Gives each lane its height, each column the width of its labels, and the arrows the rest.

use super::ChartOptions;
use super::columns::Columns;
use super::moments::Moment;
use crate::collections::{Map, Set};
use crate::layout::diagram::{DiagramRow, event_endpoint};
use crate::layout::figure::{FONT_SIZE_MIN, LINE_HEIGHT, Label, Tone};
use crate::layout::history::labels::name_client;
use crate::layout::text_width::{cut_end, width};
use crate::raft::ServerId;

/// The least and the greatest distance between two lanes.
const PITCHES: (f64, f64) = (20.0, 130.0);
/// The space between a lane and a label, and beside a label.
const GAP: f64 = 5.0;
/// The least and the greatest width between two columns, if arrows run there.
const FLIGHTS: (f64, f64) = (32.0, 130.0);
/// The height of the headings above the lanes, and of the times below them.
pub(super) const MARGIN: f64 = 15.0;

pub(super) struct Spacing {
    pub lanes: Vec<DiagramRow>,
    pub font_size: f64,
    /// Where the lanes begin and end.
    pub left: f64,
    pub right: f64,
    pub height: f64,
    top: f64,
    pitch: f64,
    /// Whether a broadcast's name stands below its lane. If not, it stands above, after the note.
    has_two_lines: bool,
    /// For each column, and an empty one after them, where messages arrive and where they leave.
    pub edges: Vec<(f64, f64)>,
}

pub(super) fn name_lane(lane: DiagramRow) -> String {
    if let DiagramRow::Client(id) = lane { name_client(id) } else { lane.to_string() }
}

impl Spacing {
    pub fn new(columns: &Columns, servers: usize, font_size: f64, options: ChartOptions) -> Spacing {
        let mut lanes = Set::from_iter(ServerId::first(servers as u8).map(DiagramRow::Server));
        lanes.extend(columns.moments.iter().filter_map(|(it, _)| event_endpoint(it.event)));
        lanes.extend(
            columns.flights.iter().flat_map(|it| [it.arrow.name.from.into(), it.arrow.name.to.into()]),
        );
        let lanes: Vec<DiagramRow> = lanes.into_iter().collect();

        let gaps = (lanes.len() - 1) as f64;
        let line = GAP + LINE_HEIGHT * font_size;
        let above = MARGIN + line;
        let has_two_lines = options.height >= 2.0 * above + gaps * (2.0 * line + GAP);
        let below = if has_two_lines { above } else { MARGIN + line / 2.0 };
        let pitch =
            ((options.height - above - below) / gaps.max(1.0)).clamp(PITCHES.0.max(line + 1.5), PITCHES.1);
        let height = options.height.max((above + below + gaps * pitch).round());
        let top = (height + above - below - gaps * pitch) / 2.0;

        let names = lanes.iter().map(|lane| width(&name_lane(*lane))).fold(0.0, f64::max);
        let left = (names * font_size + 2.0 * GAP).ceil();
        let spacing = Spacing {
            lanes,
            font_size,
            left,
            right: options.width,
            height,
            top,
            pitch,
            has_two_lines,
            edges: Vec::new(),
        };
        Spacing { edges: spacing.place_columns(columns), ..spacing }
    }

    pub fn fits_width(&self) -> bool {
        self.edges.last().is_none_or(|edge| edge.1 <= self.right - GAP + 0.1)
    }

    pub fn y(&self, lane: DiagramRow) -> f64 {
        (self.top + self.lanes.partition_point(|other| *other < lane) as f64 * self.pitch).round()
    }

    /// Returns a height beside a lane at which no label stands.
    pub fn find_passage(&self, lane_y: f64, is_below: bool) -> f64 {
        let upper = if is_below { lane_y } else { lane_y - self.pitch };
        upper + (self.pitch - if self.has_two_lines { 0.0 } else { GAP + LINE_HEIGHT * self.font_size }) / 2.0
    }

    /// Returns a moment's note, shortened if it would not fit even alone.
    fn fit_note(&self, moment: &Moment) -> Option<String> {
        let beside = if self.has_two_lines { 0.0 } else { moment.broadcast.as_deref().map_or(0.0, width) };
        let room = self.right - self.left - FLIGHTS.0 - 5.0 * GAP;
        Some(cut_end(&moment.note.as_ref()?.text, room / self.font_size - beside))
    }

    /// Returns the note, the broadcast's name and the heading of a moment.
    pub fn place_labels(&self, moment: &Moment, column: usize) -> Vec<Label> {
        let (start, end) = self.edges[column];
        let size = self.font_size;
        let y = event_endpoint(moment.event).map_or(0.0, |lane| self.y(lane));
        let offset = GAP + LINE_HEIGHT * size / 2.0;
        let before_end =
            |y, tone, text: String| Label::starting_at(end - GAP - width(&text) * size, y, size, tone, text);

        // A client's request stands where it leaves, and any other note where its cause arrives.
        let note = moment.note.as_ref().zip(self.fit_note(moment)).map(|(note, text)| match moment {
            Moment { arrival: None, sends: true, broadcast: None, .. } => {
                before_end(y - offset, note.tone, text)
            }
            _ => Label::starting_at(start + GAP, y - offset, size, note.tone, text),
        });
        let broadcast = moment.broadcast.clone().map(|text| {
            before_end(if self.has_two_lines { y + offset } else { y - offset }, Tone::Soft, text)
        });
        let heading = moment.heading.as_ref().map(|it| Label {
            x: f64::midpoint(start, end),
            y: MARGIN / 2.0,
            size: FONT_SIZE_MIN,
            tone: it.tone,
            text: it.text.clone(),
        });
        [note, broadcast, heading].into_iter().flatten().collect()
    }

    fn measure_columns(&self, columns: &Columns) -> Vec<f64> {
        let mut widths = vec![0.0_f64; columns.last + 2];
        let mut lines: Map<(usize, Option<DiagramRow>, bool), f64> = Map::new();
        for &(moment, column) in &columns.moments {
            let lane = event_endpoint(moment.event);
            let heading = moment.heading.as_ref().map(|it| it.text.clone());
            let texts = [
                (lane, false, self.fit_note(moment)),
                (lane, self.has_two_lines, moment.broadcast.clone()),
                (None, false, heading),
            ];
            for (lane, is_below, text) in texts {
                let line = lines.get_or_insert((column, lane, is_below), GAP);
                *line += text.map_or(0.0, |text| width(&text) * self.font_size + GAP);
                widths[column] = widths[column].max(*line);
            }
        }
        widths
    }

    fn place_columns(&self, columns: &Columns) -> Vec<(f64, f64)> {
        let widths = self.measure_columns(columns);
        let crossed = Set::from_iter(
            columns.flights.iter().flat_map(|it| [it.from, it.to.map_or(it.from, |to| to - 1)]),
        );
        let spare = self.right - GAP - self.left - widths.iter().sum::<f64>();
        // A wide chart can afford flatter arrows. A lone column has to fit in any case.
        let least = if columns.last > 1 { (self.right / 30.0).max(FLIGHTS.0) } else { FLIGHTS.0 / 2.0 };
        let flight = (spare / crossed.len().max(1) as f64).min(FLIGHTS.1).max(least);

        let mut x = self.left;
        let place = |(column, width): (usize, f64)| {
            let start = x;
            x += width + if crossed.contains(&column) { flight } else { 0.0 };
            (start, start + width)
        };
        widths.into_iter().enumerate().map(place).collect()
    }
}
