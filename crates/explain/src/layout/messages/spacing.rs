//! Gives each lane its height and each event its place. Labels stand in tracks along the lanes, and an event moves
//! left until its labels are clear of the later ones in their tracks.

use super::ChartOptions;
use super::moments::{Excerpt, Moment, read_arrival};
use crate::collections::Set;
use crate::layout::diagram::{DiagramRow, event_endpoint};
use crate::layout::figure::{FONT_SIZE_MIN, LINE_HEIGHT, Label, Tone};
use crate::layout::history::labels::name_client;
use crate::layout::text_width::{cut_end, width};
use crate::raft::{RoleName, ServerId};

/// The least and the greatest distance between two lanes.
const PITCHES: (f64, f64) = (20.0, 130.0);
/// The space between a lane and a label, and between two labels.
const LANE_GAP: f64 = 9.0;
const LABEL_GAP: f64 = 10.0;
/// The least distance between two events, and between the two ends of an arrow.
const STEP: f64 = 4.0;
const FLIGHT: f64 = 40.0;
/// After this long without an event, the chart leaves a gap and names the time.
pub(super) const PAUSE_US: u64 = 25_000;
const PAUSE: f64 = 34.0;
/// The most that a chart with few events is stretched.
const STRETCH_MAX: f64 = 2.2;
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
    /// Whether labels stand on both sides of a lane. If not, they stand above it.
    has_two_tracks: bool,
    /// The place of each moment that fits.
    pub xs: Vec<f64>,
}

pub(super) fn name_lane(lane: DiagramRow) -> String {
    if let DiagramRow::Client(id) = lane { name_client(id) } else { lane.to_string() }
}

impl Spacing {
    pub fn new(excerpt: &Excerpt, options: ChartOptions) -> Spacing {
        let mut lanes = Set::from_iter(ServerId::first(excerpt.servers.len() as u8).map(DiagramRow::Server));
        lanes.extend(excerpt.moments.iter().filter_map(|it| event_endpoint(it.event)));
        lanes.extend(
            excerpt.list_arrows().flat_map(|(arrow, ..)| [arrow.name.from.into(), arrow.name.to.into()]),
        );
        let lanes: Vec<DiagramRow> = lanes.into_iter().collect();

        let gaps = (lanes.len() - 1) as f64;
        let font_size = (options.height / (gaps + 1.0) / 4.6)
            .min(options.width / 70.0)
            .clamp(FONT_SIZE_MIN, 16.0)
            .floor();
        let edge = MARGIN + LANE_GAP + LINE_HEIGHT * font_size;
        // Where room is short, the last lane has no track below it.
        let fit =
            |margins: f64| ((options.height - margins) / gaps.max(1.0)).clamp(PITCHES.0, PITCHES.1).floor();
        let has_two_tracks = fit(2.0 * edge) >= 2.0 * (edge - MARGIN) + LABEL_GAP;
        let (above, below) =
            if has_two_tracks { (edge, edge) } else { (edge - LANE_GAP / 2.0, MARGIN + LANE_GAP) };
        let pitch = fit(above + below);
        let height = options.height.max((above + below + gaps * pitch).ceil());
        let names = lanes.iter().map(|lane| width(&name_lane(*lane))).fold(0.0, f64::max);

        let left = (names * font_size + LABEL_GAP).ceil();
        let top = (height + above - below - gaps * pitch) / 2.0;
        let spacing = Spacing {
            lanes,
            font_size,
            left,
            right: options.width,
            height,
            top,
            pitch,
            has_two_tracks,
            xs: Vec::new(),
        };
        Spacing { xs: spacing.place_moments(excerpt), ..spacing }
    }

    pub fn y(&self, lane: DiagramRow) -> f64 {
        self.top + self.lanes.partition_point(|other| *other < lane) as f64 * self.pitch
    }

    /// Returns the note, the broadcast's name and the heading of a moment at `x`.
    pub fn place_labels(&self, moment: &Moment, x: f64) -> [Option<Label>; 3] {
        let size = self.font_size;
        let room = (self.right - self.left - 3.0 * LABEL_GAP) / size;
        let label = |text: &str, tone, y, most| Label { x, y, size, tone, text: cut_end(text, most) };
        let heading = moment
            .heading
            .as_ref()
            .map(|it| Label { size: FONT_SIZE_MIN, ..label(&it.text, it.tone, MARGIN / 2.0, room) });
        let Some(lane) = event_endpoint(moment.event) else { return [None, None, heading] };

        let line = LINE_HEIGHT * size;
        let track = |is_below: bool| match self.has_two_tracks {
            true => self.y(lane) + (LANE_GAP + line / 2.0) * if is_below { 1.0 } else { -1.0 },
            false => self.y(lane) - (LANE_GAP + line) / 2.0,
        };

        // A note keeps to the side of its lane that has fewer arrows, and a broadcast's name to the other.
        let first_server = self.lanes.partition_point(|it| matches!(it, DiagramRow::Client(_)));
        let is_low = lane > self.lanes[(first_server + self.lanes.len() - 1) / 2];
        let follows = moment.event.change.as_ref().is_some_and(|it| it.after.role == RoleName::Follower);
        let is_from_above = read_arrival(moment.event).map(|(name, _)| DiagramRow::from(name.from) < lane);
        let is_note_below =
            if follows && moment.broadcast.is_none() { is_from_above.unwrap_or(is_low) } else { is_low };

        let broadcast = moment.broadcast.as_ref().map(|text| {
            let centred = label(text, Tone::Soft, track(!is_low), room);
            Label { x: centred.bounds().left - LABEL_GAP, ..centred }
        });
        let note = moment.note.as_ref().map(|it| {
            let centred = label(
                &it.text,
                it.tone,
                track(is_note_below),
                room - moment.broadcast.as_deref().map_or(0.0, width),
            );
            // In a single track, it stands clear of the arrowhead and of the broadcast's name.
            let is_aside = !self.has_two_tracks && (is_from_above == Some(true) || broadcast.is_some());
            if is_aside { Label { x: centred.bounds().right + STEP, ..centred } } else { centred }
        });
        [note, broadcast, heading]
    }

    /// Places the moments from the right edge leftwards, for as long as they fit.
    fn place_moments(&self, excerpt: &Excerpt) -> Vec<f64> {
        let mut xs: Vec<f64> = Vec::new();
        // For each track, its height and where its leftmost label begins.
        let mut tracks: Vec<(f64, f64)> = Vec::new();
        // How far any label reaches to the left of its moment.
        let mut reaches = Vec::new();
        let arrows: Vec<_> = excerpt.list_arrows().collect();

        for (place, moment) in excerpt.moments.iter().enumerate() {
            let mut x = match xs.last() {
                Some(next) if excerpt.moments[place - 1].event.at_us - moment.event.at_us >= PAUSE_US => {
                    next - PAUSE
                }
                Some(next) => next - STEP,
                None => self.right - LABEL_GAP,
            };
            for (_, _, end) in arrows.iter().filter(|it| it.1 == Some(place)) {
                x = x.min(end.and_then(|end| xs.get(end)).unwrap_or(&self.right) - FLIGHT);
            }

            let labels: Vec<Label> = self.place_labels(moment, 0.0).into_iter().flatten().collect();
            for label in &labels {
                let later = tracks.iter().rev().find(|(y, _)| (y - label.y).abs() < 1.0);
                x = x.min(later.map_or(self.right, |it| it.1 - LABEL_GAP) - label.bounds().right);
            }
            let reach = labels.iter().map(|it| -it.bounds().left).fold(FLIGHT / 2.0, f64::max);
            if x - reach < self.left && place > 0 {
                break;
            }
            tracks.extend(labels.iter().map(|it| (it.y, x + it.bounds().left)));
            xs.push(x);
            reaches.push(reach);
        }

        // Spare width stretches the chart, which only moves labels further apart. What is left stays on the right.
        let factors =
            xs.iter().zip(&reaches).map(|(x, reach)| (self.right - self.left - reach) / (self.right - x));
        let factor = factors.fold(STRETCH_MAX, f64::min).max(1.0);
        xs.iter_mut().for_each(|x| *x = self.right - (self.right - *x) * factor);
        let spare = xs.iter().zip(&reaches).map(|(x, reach)| x - reach - self.left).fold(f64::MAX, f64::min);
        xs.iter().map(|x| x - (spare - PAUSE).max(0.0)).collect()
    }

    /// Returns where a message that is still on its way ends.
    pub fn present(&self) -> f64 {
        self.xs.first().map_or(self.left, |x| x + FLIGHT).min(self.right - STEP)
    }
}
