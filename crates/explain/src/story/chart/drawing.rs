//! Draws the lanes, arrows and labels of the placed events.

use super::lanes::{Lane, Lanes, MARGIN, name_lane};
use super::moments::Excerpt;
use super::placement::{Flight, Placement};
use super::{MessageChart, PartSubject, words};
use crate::layout::figure::{FONT_SIZE_MIN, Figure, Label, Part, Rect, Stroke, Tone, line};
use crate::layout::text_width::width;
use crate::story::chart::diagram::{DiagramRow, event_endpoint};
use wavetank_base::i18n::say;
use wavetank_raft::{RoleName, ServerId};
use wavetank_sim::{EventId, EventKind, ServerSummary};

/// The length of an arrowhead.
const HEAD: f64 = 9.0;
/// The space before a server's name, for the button around it.
const NAME_INDENT: f64 = 7.0;

/// Returns the key of an event's `n`-th part.
fn key_of(event: EventId, n: usize) -> u64 {
    event.0 << 16 | n as u64
}

pub(super) fn draw(page: &Placement, excerpt: &Excerpt) -> MessageChart {
    let first = page.marks.first().map(|it| it.moment.event.id);
    let last = page.marks.last().map(|it| it.moment.event.id);
    let is_earlier = |sent: Option<EventId>| first.is_none() || sent < first;
    let undrawn = excerpt.arrows.iter().filter(|it| it.end.is_none() && is_earlier(it.sent)).count();

    let mut parts =
        vec![draw_lanes(page, &excerpt.servers), draw_walls(page, excerpt), draw_times(page, undrawn)];
    let mut subjects = Vec::new();
    let mut add = |key, subject, part| {
        subjects.push((key, subject));
        parts.push(Part { key: Some(key), ..part });
    };

    // An arrow is read just before what its arrival does, or else after its sending.
    for (n, flight) in page.flights.iter().rev() {
        let (event, n) = match (flight.end, flight.arrow.sent) {
            (Some(end), _) => (end.id, 0),
            (None, Some(sent)) if !is_earlier(Some(sent)) => (sent, 2 + n),
            (None, _) => continue,
        };
        add(
            key_of(event, n),
            PartSubject { event, message: Some(flight.arrow.name), entry: None },
            draw_arrow(flight),
        );
    }

    for mark in page.marks.iter().filter(|it| !it.labels.is_empty()) {
        let event = mark.moment.event;
        let lane = event_endpoint(event).map(|it| name_lane(Some(it)));
        let about =
            Vec::from_iter(lane.into_iter().chain(mark.labels.iter().map(|it| it.text.clone()))).join(": ");
        let entry = mark.moment.note.as_ref().and_then(|it| it.entry);
        let part = Part { about, labels: mark.labels.clone(), ..Part::default() };
        add(key_of(event.id, 1), PartSubject { event: event.id, message: None, entry }, part);
    }

    let is_whole = excerpt.is_whole && page.marks.len() == excerpt.moments.len();
    MessageChart {
        figure: Figure { width: page.lanes.right, height: page.lanes.height, parts },
        subjects,
        cut_at: if is_whole { None } else { first },
        span: first.zip(last),
        servers: frame_servers(&page.lanes),
    }
}

fn frame_servers(lanes: &Lanes) -> Vec<(ServerId, Rect)> {
    let frames = lanes.all.iter().filter_map(|lane| {
        let DiagramRow::Server(id) = lane.owner? else { return None };
        let across = width(&name_lane(lane.owner)) * lanes.font_size + 2.0 * NAME_INDENT;
        Some((id, Rect::centred(across / 2.0, lane.y, across - 2.0, across.min(lanes.pitch) - 2.0)))
    });
    frames.collect()
}

fn choose_stroke(server: &ServerSummary) -> Stroke {
    match server.role {
        _ if !server.up || server.paused => Stroke::Fault,
        RoleName::Leader => Stroke::Leader(server.term),
        _ if server.term.0 == 0 => Stroke::Lane,
        _ => Stroke::Follower(server.term),
    }
}

/// Draws each lane in the colours of its terms, and a line across them where the network changes. `servers` has
/// their states at the chart's end.
fn draw_lanes(page: &Placement, servers: &[ServerSummary]) -> Part {
    let lanes = &page.lanes;
    let mut part = Part::default();
    for &Lane { owner, y, .. } in &lanes.all {
        let id = if let Some(DiagramRow::Server(id)) = owner { Some(id) } else { None };
        let mut stroke = id.and_then(|id| servers.get(id.slot())).map_or(Stroke::Lane, choose_stroke);
        let tone = match owner {
            None => Tone::Soft,
            Some(_) if stroke == Stroke::Fault => Tone::Fault,
            Some(_) => Tone::Plain,
        };
        let indent = if id.is_some() { NAME_INDENT } else { 0.0 };
        part.labels.push(Label::starting_at(indent, y, lanes.font_size, tone, name_lane(owner)));

        let mut end = lanes.right;
        for mark in page.marks.iter().rev().filter(|it| id.is_some() && it.moment.event.server == id) {
            let earlier = mark.moment.event.change.as_ref().map_or(stroke, |it| choose_stroke(&it.before));
            if earlier != stroke {
                // The terms of repeats take no room.
                part.paths.extend((mark.x < end).then(|| (stroke, line((mark.x, y), (end, y)))));
                stroke = earlier;
                end = mark.x;
            }
        }
        part.paths.push((stroke, line((lanes.left, y), (end, y))));
    }

    for mark in page.marks.iter().filter(|it| it.moment.divides_chart()) {
        let is_fault = mark.moment.heading.as_ref().is_some_and(|it| it.tone == Tone::Fault);
        part.paths.push((
            if is_fault { Stroke::Fault } else { Stroke::Lane },
            line((mark.x, MARGIN + 2.0), (mark.x, lanes.height - MARGIN)),
        ));
    }
    part
}

/// Draws the walls between the sides, for as long as they stand.
fn draw_walls(page: &Placement, excerpt: &Excerpt) -> Part {
    let lanes = &page.lanes;
    let first = page.marks.first().map(|it| it.moment);
    // A partition that began before the chart has no heading, so its walls are named instead.
    let is_older = first.is_none_or(|it| it.is_split() && !it.divides_chart());
    let mut since = is_older.then_some(lanes.left);
    let mut spans = Vec::new();
    for mark in &page.marks {
        if mark.moment.is_split() {
            since = since.or(Some(mark.x));
        } else {
            spans.extend(since.take().map(|start| (start, mark.x)));
        }
    }
    spans.extend(since.map(|start| (start, lanes.right)));

    let mut part = Part::default();
    for y in lanes.list_walls() {
        part.paths.extend(spans.iter().map(|(start, end)| (Stroke::Wall, line((*start, y), (*end, y)))));
        if is_older {
            part.labels.push(Label::starting_at(
                0.0,
                y,
                FONT_SIZE_MIN,
                Tone::Fault,
                say!("stage-partition").into(),
            ));
        }
    }
    if !part.paths.is_empty() {
        let sides =
            page.marks.iter().find(|it| it.moment.is_split()).map_or(&excerpt.sides, |it| &it.moment.sides);
        part.about =
            Vec::from_iter(sides.iter().map(|it| say!("chart-side", servers = *it).to_string())).join(" ");
    }
    part
}

/// Counts the earlier messages that are still on their way, and names the time of each timer, request or action,
/// where there is room.
fn draw_times(page: &Placement, undrawn: usize) -> Part {
    let about = if undrawn > 0 { say!("chart-undrawn", count = undrawn).into() } else { String::new() };
    let place =
        |x, text| Label::starting_at(x, page.lanes.height - MARGIN / 2.0, FONT_SIZE_MIN, Tone::Soft, text);
    let mut labels = Vec::from_iter((undrawn > 0).then(|| place(0.0, about.clone())));
    let mut last_ms = 0;
    let mut front = 0.0_f64;
    for mark in page.marks.iter().filter(|it| it.count > 0) {
        // A time holds for all that is to its right, also on another side.
        front = front.max(mark.x);
        if mark.x < front || !mark.moment.begins_exchange() {
            continue;
        }
        let ms = mark.moment.event.at_us / 1000;
        let free = labels.last().map_or(0.0, |it| it.bounds().right + 3.0 * MARGIN);
        if std::mem::replace(&mut last_ms, ms) == ms || mark.x < free {
            continue;
        }
        let label = place(mark.x, say!("chart-from", ms = ms.to_string()).into());
        if label.bounds().right <= page.lanes.right {
            labels.push(label);
        }
    }
    Part { about, labels, ..Part::default() }
}

fn draw_arrow(flight: &Flight) -> Part {
    let mut corners = flight.corners.clone();
    let [.., from, to] = corners[..] else { return Part::default() };
    let tip = flight.tip;

    let head = (Stroke::Arrowhead, draw_head(from, tip));
    let (fate, mut paths) = match flight.end.map(|event| &event.what) {
        Some(EventKind::Dropped { .. }) => {
            ("lost", vec![(Stroke::Cross, format!("M{:.1} {:.1}m-4-4 8 8m0-8-8 8", tip.0, tip.1))])
        }
        Some(_) => ("arrives", vec![head]),
        None => ("travels", vec![head]),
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
