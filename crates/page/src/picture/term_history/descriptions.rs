//! Describes positions in the term history, for tooltips and screen readers.

use super::view_model::BranchExtentAndSelection;
use crate::picture::{join_clauses, role_key};
use std::fmt::Display;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, all, say};
use wavetank_explain::layout::term_history::{TermHistoryAxisUnit, VisibleAxisRange, at, cut_off, sides};
use wavetank_raft::{RoleName, ServerId};
use wavetank_timeline::term_history::{
    NotableEventKind, ServerProcessStatus, ServerStatusRoleTerm, TermHistory, TermHistoryEvent,
    TimedNotableEvent,
};

/// Describes a server's role and term, and whether it is running.
fn status_text(history: &TermHistory, lane_state: ServerStatusRoleTerm) -> LocalizedText {
    let ServerStatusRoleTerm { life, role, term } = lane_state;
    let life = match life {
        ServerProcessStatus::Up => "up",
        ServerProcessStatus::Paused => "paused",
        ServerProcessStatus::Down => "down",
        ServerProcessStatus::Retired => "retired",
    };
    let role = if history.is_black_box() && role != RoleName::Leader { "unknown" } else { role_key(role) };
    say!("tape-standing", life, role = say!("stage-role", role), term)
}

/// Formats a position on the axis as a time or a number of events.
#[must_use]
pub fn place_text(measure: TermHistoryAxisUnit, place: f64) -> String {
    match measure {
        TermHistoryAxisUnit::Time => LocalizedTextArgument::Moment(place as u64).to_string(),
        TermHistoryAxisUnit::Events => say!("tape-after-events", count = place as u64).into(),
    }
}

/// Describes the current moment for a screen reader: its time, leaders, crashed servers and partition.
#[must_use]
pub fn moment_text(history: &TermHistory, us: f64, events: u64) -> String {
    let mut text = vec![say!("tape-event", event = events)];
    let before = text.len();
    let mut down = Vec::new();
    for (lane, id) in history.lanes().iter().zip(ServerId::first(history.lanes().len() as u8)) {
        let Some(point) = lane.at(events) else { continue };
        match point.what {
            ServerStatusRoleTerm { life: ServerProcessStatus::Down, .. } => down.push(id),
            ServerStatusRoleTerm {
                life: ServerProcessStatus::Up | ServerProcessStatus::Paused,
                role: RoleName::Leader,
                term,
            } => {
                text.push(say!("tape-leads", server = id, term));
            }
            _ => {}
        }
    }
    if text.len() == before {
        text.push(say!("tape-no-leader"));
    }
    if !down.is_empty() {
        text.push(say!("tape-down", servers = all(down)));
    }

    let servers = history.lanes().len() as u8;
    let sides = history.cuts().at(events).map(|cuts| sides(&cuts.what, servers));
    if let Some(sides) = sides.filter(|sides| sides.len() > 1) {
        // Write each side in braces, since a list of lists would have too many commas.
        text.push(say!("tape-sides", sides = all(sides.iter().map(ToString::to_string))));
    }
    join_clauses(LocalizedTextArgument::Moment(us as u64).to_string(), text)
}

/// Describes a mark. An action's mark does not store the action, so `action` supplies its text.
fn mark_text<T: Display>(mark: &TimedNotableEvent, action: impl FnOnce() -> Option<T>) -> Option<String> {
    let text = match mark.what {
        TermHistoryEvent::Leader { server, term } => say!("tape-mark-leader", server, term),
        TermHistoryEvent::Commit { server, index } => say!("tape-mark-commit", server, index),
        TermHistoryEvent::Action { .. } => return action().map(|action| format!("▾ {action}")),
        TermHistoryEvent::Scheduled { server: Some(server), refused } => {
            say!("tape-mark-fault-on", server, refused)
        }
        TermHistoryEvent::Scheduled { server: None, refused } => say!("tape-mark-fault", refused),
        TermHistoryEvent::Violation { property, .. } => {
            say!("tape-mark-violation", property = property.to_string())
        }
        TermHistoryEvent::Snapshot { server, index } => say!("tape-mark-snapshot", server, index),
        TermHistoryEvent::Deleted { server, from } => say!("tape-mark-deleted", server, from),
        TermHistoryEvent::Unserved { client, serial, failed } => {
            say!("tape-mark-unserved", client, request = serial, failed)
        }
    };
    Some(text.into())
}

/// Returns the lines of the tooltip at `x`. `nth_action` describes the recording's n-th action.
#[must_use]
pub fn tooltip_lines<T: Display>(
    history: &TermHistory,
    window: &VisibleAxisRange,
    lane: Option<usize>,
    x: f64,
    nth_action: impl Fn(usize) -> Option<T>,
) -> Vec<String> {
    let place = window.place(x);
    let mut lines = vec![place_text(window.measure, place)];

    let servers = history.lanes().len() as u8;
    if let Some((lane, id)) =
        lane.and_then(|lane| Some((history.lanes().get(lane)?, ServerId::first(servers).nth(lane)?)))
    {
        let now = at(lane, window.measure, place);
        let lane_state =
            now.map(|now| say!("tape-server", server = id, standing = status_text(history, now.what)));
        lines.push(lane_state.unwrap_or_else(|| say!("tape-server-to-come", server = id)).into());
        let cut = at(history.cuts(), window.measure, place).map(|cuts| cut_off(&cuts.what, servers, id));
        lines.extend(cut.filter(|cut| !cut.is_empty()).map(|cut| say!("tape-cut-off", servers = cut).into()));
        let known = at(history.configurations(), window.measure, place).map(|known| known.what.configuration);
        lines.extend(known.and_then(|known| match () {
            () if known.all_voters().contains(id) => None,
            () if known.learners.contains(id) => Some(say!("stage-place", place = "learner").into()),
            () => Some(say!("stage-place", place = "outside").into()),
        }));
    }

    for class in [
        NotableEventKind::Violation,
        NotableEventKind::Leader,
        NotableEventKind::Action,
        NotableEventKind::Scheduled,
        NotableEventKind::Snapshot,
        NotableEventKind::Deleted,
        NotableEventKind::Unserved,
        NotableEventKind::Commit,
    ] {
        lines.extend(describe_nearest_mark(history, window, class, x, &nth_action));
    }
    lines
}

/// Describes the nearest mark of a class under the pointer, and says how many more there are.
fn describe_nearest_mark<T: Display>(
    history: &TermHistory,
    window: &VisibleAxisRange,
    class: NotableEventKind,
    x: f64,
    nth_action: &impl Fn(usize) -> Option<T>,
) -> Option<String> {
    /// How many pixels to each side of the pointer count as a hit.
    const AIM: f64 = 5.0;
    let marks = history.marks(class);
    let place = |mark: &TimedNotableEvent| window.x(window.measure.of(mark));
    let first = marks.count_while(|mark| place(mark) < x - AIM);
    let after = marks.count_while(|mark| place(mark) <= x + AIM);
    let middle = marks.count_while(|mark| place(mark) < x);

    let candidates = [middle.checked_sub(1), Some(middle)].into_iter().flatten();
    let nearest = candidates.filter(|n| (first..after).contains(n));
    let distance = |n: &usize| marks.get(*n).map_or(f64::MAX, |mark| (place(mark) - x).abs());
    let nearest = nearest.min_by(|a, b| distance(a).total_cmp(&distance(b)))?;

    let text = mark_text(marks.get(nearest)?, || nth_action(nearest))?;
    Some(match after - first {
        1 => text,
        several => say!("tape-mark-more", text, count = several - 1).into(),
    })
}

/// Returns the tooltip for a place that the run has not been played to, or `None` if it has.
#[must_use]
pub fn unknown_place_lines(
    markers: &BranchExtentAndSelection,
    window: &VisibleAxisRange,
    x: f64,
) -> Option<Vec<String>> {
    let place = window.place(x);
    let why = if place > markers.end { say!("tape-to-come") } else { say!("tape-not-replayed-click") };
    (place > markers.known).then(|| vec![place_text(window.measure, place), why.into()])
}
