//! Draws the lanes, arrows and labels of the placed events.

use super::columns::{Columns, Flight};
use super::spacing::{MARGIN, Spacing, name_lane};
use super::{MessageChart, Subject, words};
use crate::i18n::say;
use crate::layout::diagram::{DiagramRow, event_endpoint};
use crate::layout::figure::{FONT_SIZE_MIN, Figure, Label, Part, Rect, Stroke, Tone, line};
use crate::raft::RoleName;
use crate::sim::{EventId, EventKind, ServerSummary};

/// How far before its receiver an arrow ends that has not arrived, and how clear it stays of lanes and other such ends.
const SHORT_BY: f64 = 20.0;
const LANE_CLEARANCE: f64 = 7.0;
const TIP_CLEARANCE: f64 = 11.0;
/// The length of an arrowhead.
const HEAD: f64 = 9.0;

/// Returns the key of an event's `n`-th part.
fn key_of(event: EventId, n: usize) -> u64 {
    event.0 << 16 | n as u64
}

/// Draws a chart. `servers` has their states at its end.
pub(super) fn draw(columns: &Columns, servers: &[ServerSummary], spacing: &Spacing) -> MessageChart {
    let mut parts = vec![draw_lanes(columns, servers, spacing), draw_times(columns, spacing)];
    let mut subjects = Vec::new();
    let mut add = |key, subject, part| {
        subjects.push((key, subject));
        parts.push(Part { key: Some(key), ..part });
    };
    let labels: Vec<Vec<Label>> =
        columns.moments.iter().map(|(moment, column)| spacing.place_labels(moment, *column)).collect();
    let areas: Vec<Rect> = labels.iter().flatten().map(Label::bounds).collect();

    let mut tips = Vec::new();
    // An arrow is read just before what its arrival does, or else after its sending.
    for (n, flight) in columns.flights.iter().enumerate().rev() {
        let arrival = flight.to.and(flight.arrow.end).map(|event| event.id);
        let Some(event) = arrival.or(flight.arrow.sent) else { continue };
        let key = key_of(event, if arrival.is_some() { 0 } else { 2 + n });
        add(
            key,
            Subject { event, message: Some(flight.arrow.name), entry: None },
            draw_arrow(flight, spacing, &areas, &mut tips),
        );
    }

    for ((moment, _), labels) in columns.moments.iter().zip(labels).filter(|(_, labels)| !labels.is_empty()) {
        let lane = event_endpoint(moment.event).map(name_lane);
        let about =
            lane.into_iter().chain(labels.iter().map(|it| it.text.clone())).collect::<Vec<_>>().join(": ");
        let subject = Subject {
            event: moment.event.id,
            message: None,
            entry: moment.note.as_ref().and_then(|it| it.entry),
        };
        add(key_of(moment.event.id, 1), subject, Part { about, labels, ..Part::default() });
    }
    MessageChart {
        figure: Figure { width: spacing.right, height: spacing.height, parts },
        subjects,
        cut_at: None,
    }
}

fn choose_stroke(server: &ServerSummary) -> Stroke {
    match server.role {
        _ if !server.up || server.paused => Stroke::Fault,
        RoleName::Leader => Stroke::Leader(server.term),
        _ if server.term.0 == 0 => Stroke::Lane,
        _ => Stroke::Follower(server.term),
    }
}

/// Draws each lane in the colours of its terms, and a line across them where the network changes.
fn draw_lanes(columns: &Columns, servers: &[ServerSummary], spacing: &Spacing) -> Part {
    let mut part = Part::default();
    let placed = columns.moments.iter().rev().map(|(moment, column)| (moment, spacing.edges[*column]));
    for &lane in &spacing.lanes {
        let y = spacing.y(lane);
        let server = if let DiagramRow::Server(id) = lane { servers.get(id.slot()) } else { None };
        let mut stroke = server.map_or(Stroke::Lane, choose_stroke);
        let mut end = spacing.right;
        for (moment, (x, _)) in
            placed.clone().filter(|(it, _)| it.event.server.map(DiagramRow::Server) == Some(lane))
        {
            let earlier = moment.event.change.as_ref().map_or(stroke, |it| choose_stroke(&it.before));
            if earlier != stroke {
                part.paths.push((stroke, line((x, y), (end, y))));
                stroke = earlier;
                end = x;
            }
        }
        part.paths.push((stroke, line((spacing.left, y), (end, y))));

        let tone = if stroke == Stroke::Fault { Tone::Fault } else { Tone::Plain };
        part.labels.push(Label::starting_at(0.0, y, spacing.font_size, tone, name_lane(lane)));
    }

    for (moment, (start, end)) in placed.filter(|(moment, _)| moment.divides_chart()) {
        let is_fault = moment.heading.as_ref().is_some_and(|it| it.tone == Tone::Fault);
        let x = f64::midpoint(start, end);
        part.paths.push((
            if is_fault { Stroke::Fault } else { Stroke::Lane },
            line((x, MARGIN + 2.0), (x, spacing.height - MARGIN)),
        ));
    }
    part
}

/// Counts the earlier messages that are still on their way, and names the time of each
/// timer, request or action that begins a column, where there is room.
fn draw_times(columns: &Columns, spacing: &Spacing) -> Part {
    let about = if columns.undrawn > 0 {
        say!("chart-undrawn", count = columns.undrawn).into()
    } else {
        String::new()
    };
    let place =
        |x, text| Label::starting_at(x, spacing.height - MARGIN / 2.0, FONT_SIZE_MIN, Tone::Soft, text);
    let mut labels = Vec::from_iter((columns.undrawn > 0).then(|| place(0.0, about.clone())));
    let mut last = (0, 0);
    for &(moment, column) in &columns.moments {
        let ms = moment.event.at_us / 1000;
        let is_new = column > last.0 && std::mem::replace(&mut last, (column, ms)).1 != ms;
        if !is_new || moment.arrival.is_some() {
            continue;
        }
        let text = say!("chart-from", ms = ms.to_string()).into();
        let label = place(spacing.edges[column].0, text);
        let free = labels.last().map_or(0.0, |it| it.bounds().right + 3.0 * MARGIN);
        if label.bounds().left >= free && label.bounds().right <= spacing.right {
            labels.push(label);
        }
    }
    Part { about, labels, ..Part::default() }
}

/// Returns the corners of an arrow. One that is long goes around the labels in its way.
fn route(flight: &Flight, spacing: &Spacing, labels: &[Rect]) -> Vec<(f64, f64)> {
    let last = flight.to.unwrap_or(flight.from + 1);
    let from = (spacing.edges[flight.from].1, spacing.y(flight.arrow.name.from.into()));
    let to = (spacing.edges[last].0, spacing.y(flight.arrow.name.to.into()));
    if last == flight.from + 1 || !labels.iter().any(|area| area.is_crossed(from, to)) {
        return vec![from, to];
    }
    let y = spacing.find_passage(to.1, from.1 > to.1);
    vec![from, (spacing.edges[flight.from + 1].0, y), (spacing.edges[last - 1].1, y), to]
}

/// Chooses where an arrow ends that has not arrived, and adds that to `tips`. On a lane, it would seem delivered.
fn place_tip(from: (f64, f64), to: (f64, f64), spacing: &Spacing, tips: &mut Vec<(f64, f64)>) -> (f64, f64) {
    let length = f64::hypot(to.0 - from.0, to.1 - from.1);
    let back = |share: f64| (to.0 + (from.0 - to.0) * share, to.1 + (from.1 - to.1) * share);
    let shares =
        (0..).map(|step| (SHORT_BY + 3.0 * f64::from(step)) / length).take_while(|share| *share < 1.0);
    let mut places = shares
        .map(back)
        .filter(|at| spacing.lanes.iter().all(|lane| (spacing.y(*lane) - at.1).abs() >= LANE_CLEARANCE));
    let is_free =
        |at: &(f64, f64)| tips.iter().all(|tip| f64::hypot(tip.0 - at.0, tip.1 - at.1) >= TIP_CLEARANCE);
    let tip = places.clone().find(is_free).or_else(|| places.next()).unwrap_or(back(0.5));
    tips.push(tip);
    tip
}

fn draw_arrow(flight: &Flight, spacing: &Spacing, labels: &[Rect], tips: &mut Vec<(f64, f64)>) -> Part {
    let mut corners = route(flight, spacing, labels);
    let [.., from, to] = corners[..] else { return Part::default() };

    let (tip, fate, mut paths) = match flight.to.and(flight.arrow.end).map(|event| &event.what) {
        Some(EventKind::Dropped { .. }) => {
            let tip = place_tip(from, to, spacing, tips);
            (tip, "lost", vec![(Stroke::Cross, format!("M{:.1} {:.1}m-4-4 8 8m0-8-8 8", tip.0, tip.1))])
        }
        Some(_) => (to, "arrives", vec![(Stroke::Arrowhead, draw_head(from, to))]),
        None => {
            let tip = place_tip(from, to, spacing, tips);
            (tip, "travels", vec![(Stroke::Arrowhead, draw_head(from, tip))])
        }
    };
    // A faint line shows whom the message is for.
    paths.extend((tip != to).then(|| (Stroke::Lane, line(tip, to))));

    corners.pop();
    corners.push(tip);
    let shaft = corners.windows(2).map(|ends| line(ends[0], ends[1])).collect();
    paths.insert(0, (if flight.arrow.is_request() { Stroke::Request } else { Stroke::Reply }, shaft));
    Part { about: words::describe_arrow(flight.arrow, fate), paths, ..Part::default() }
}

fn draw_head(from: (f64, f64), (x, y): (f64, f64)) -> String {
    let length = f64::hypot(x - from.0, y - from.1).max(1.0);
    let dx = (from.0 - x) / length * HEAD;
    let dy = (from.1 - y) / length * HEAD;
    format!("M{x:.1} {y:.1}l{:.1} {:.1} {:.1} {:.1}z", dx - 0.4 * dy, dy + 0.4 * dx, 0.8 * dy, -0.8 * dx)
}
