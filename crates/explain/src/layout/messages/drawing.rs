//! Draws the lanes, arrows and labels of the placed events.

use super::moments::{Arrow, Excerpt};
use super::spacing::{MARGIN, PAUSE_US, Spacing, name_lane};
use super::{ChartOptions, MessageChart, Subject, words};
use crate::i18n::say;
use crate::layout::diagram::{DiagramRow, event_endpoint};
use crate::layout::figure::{FONT_SIZE_MIN, Figure, Label, Part, Stroke, Tone, line};
use crate::raft::RoleName;
use crate::sim::{EventId, EventKind, PacketContent, ServerSummary};

/// The share of its way that is drawn of a message which is lost, or has an end outside the chart.
const PART_OF_WAY: f64 = 0.62;
/// The length of an arrowhead.
const HEAD: f64 = 9.0;

/// Returns the key of an event's `n`-th part.
fn key_of(event: EventId, n: usize) -> u64 {
    event.0 << 16 | n as u64
}

pub(super) fn draw(excerpt: &Excerpt, spacing: &Spacing, options: ChartOptions) -> MessageChart {
    let mut parts = vec![draw_lanes(excerpt, spacing), draw_times(excerpt, spacing)];
    let mut subjects = Vec::new();
    let mut add = |key, subject, part| {
        subjects.push((key, subject));
        parts.push(Part { key: Some(key), ..part });
    };

    // An arrow is read just before what its arrival does, or else after its sending.
    for (n, (arrow, start, end)) in excerpt.list_arrows().enumerate() {
        let Some(event) = end.or(start).map(|place| excerpt.moments[place].event.id) else { continue };
        let key = key_of(event, if end.is_some() { 0 } else { 2 + n });
        add(
            key,
            Subject { event, message: Some(arrow.name), entry: None },
            draw_arrow(arrow, start, end, spacing),
        );
    }

    for (moment, x) in excerpt.moments.iter().zip(&spacing.xs) {
        let labels: Vec<Label> = spacing.place_labels(moment, *x).into_iter().flatten().collect();
        if labels.is_empty() {
            continue;
        }
        let lane = event_endpoint(moment.event).map(name_lane);
        let about =
            lane.into_iter().chain(labels.iter().map(|it| it.text.clone())).collect::<Vec<_>>().join(": ");
        let subject = Subject {
            event: moment.event.id,
            message: None,
            entry: moment.note.as_ref().and_then(|it| it.entry),
        };
        let paths = labels.iter().map(|it| (Stroke::Backing, it.bounds().outline(4.0))).collect();
        add(key_of(moment.event.id, 1), subject, Part { about, paths, labels, ..Part::default() });
    }
    MessageChart {
        figure: Figure { width: options.width, height: spacing.height, parts },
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

/// Draws each lane in the colours of its terms, and a line across them below each heading.
fn draw_lanes(excerpt: &Excerpt, spacing: &Spacing) -> Part {
    let mut part = Part::default();
    let placed = excerpt.moments.iter().zip(spacing.xs.iter().copied());
    for &lane in &spacing.lanes {
        let y = spacing.y(lane);
        part.labels.push(Label::starting_at(0.0, y, spacing.font_size, Tone::Plain, name_lane(lane)));

        let server = if let DiagramRow::Server(id) = lane { excerpt.servers.get(id.slot()) } else { None };
        let mut stroke = server.map_or(Stroke::Lane, choose_stroke);
        let mut end = spacing.right;
        for (moment, x) in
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
    }

    for (heading, x) in placed.filter_map(|(moment, x)| Some((moment.heading.as_ref()?, x))) {
        let stroke = if heading.tone == Tone::Fault { Stroke::Fault } else { Stroke::Lane };
        part.paths.push((stroke, line((x, MARGIN + 2.0), (x, spacing.height - MARGIN))));
    }
    part
}

/// Names the time of the first event, and of each one after a pause.
fn draw_times(excerpt: &Excerpt, spacing: &Spacing) -> Part {
    let mut labels: Vec<Label> = Vec::new();
    let mut last_us = None;
    for (moment, &x) in excerpt.moments.iter().zip(&spacing.xs).rev() {
        let at_us = moment.event.at_us;
        if at_us == 0 || last_us.replace(at_us).is_some_and(|last_us| at_us - last_us < PAUSE_US) {
            continue;
        }
        let text = say!("time-ms", number = (at_us / 1000).to_string()).into();
        let label =
            Label { x, y: spacing.height - MARGIN / 2.0, size: FONT_SIZE_MIN, tone: Tone::Soft, text };
        let free = labels.last().map_or(0.0, |it| it.bounds().right + MARGIN);
        if label.bounds().left >= free && label.bounds().right <= spacing.right {
            labels.push(label);
        }
    }
    Part { labels, ..Part::default() }
}

fn draw_arrow(arrow: &Arrow, start: Option<usize>, end: Option<usize>, spacing: &Spacing) -> Part {
    let is_lost = end.is_some() && arrow.end.is_some_and(|it| matches!(it.what, EventKind::Dropped { .. }));
    let sender_y = spacing.y(arrow.name.from.into());
    let receiver_y = spacing.y(arrow.name.to.into());
    // A lost message stops just short of its receiver, so that it is clear whom it was for.
    let shortfall = (receiver_y - sender_y) * (1.0 - PART_OF_WAY);
    let to = match end {
        Some(end) if is_lost => (spacing.xs[end], receiver_y - shortfall.clamp(-HEAD, HEAD)),
        Some(end) => (spacing.xs[end], receiver_y),
        None => (spacing.present(), receiver_y - shortfall),
    };
    let from = start.map_or((spacing.left, sender_y + shortfall), |start| (spacing.xs[start], sender_y));

    let is_request = match arrow.content {
        PacketContent::Raft(message) => message.is_request(),
        content => matches!(content, PacketContent::Request { .. }),
    };
    let shaft = (if is_request { Stroke::Request } else { Stroke::Reply }, line(from, to));
    let (tip, fate) = match is_lost {
        true => ((Stroke::Cross, format!("M{:.1} {:.1}m-4-4 8 8m0-8-8 8", to.0, to.1)), "lost"),
        false => {
            ((Stroke::Arrowhead, draw_head(from, to)), if end.is_some() { "arrives" } else { "travels" })
        }
    };
    Part { about: words::describe_arrow(arrow, fate), paths: vec![shaft, tip], ..Part::default() }
}

fn draw_head(from: (f64, f64), (x, y): (f64, f64)) -> String {
    let length = f64::hypot(x - from.0, y - from.1).max(1.0);
    let dx = (from.0 - x) / length * HEAD;
    let dy = (from.1 - y) / length * HEAD;
    format!("M{x:.1} {y:.1}l{:.1} {:.1} {:.1} {:.1}z", dx - 0.4 * dy, dy + 0.4 * dx, 0.8 * dy, -0.8 * dx)
}
