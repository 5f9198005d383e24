//! The segments of a server's row, which show its role and term, and whether it is crashed or paused.

use super::{DiagramRow, row_at};
use crate::raft::{RoleName, Term};
use crate::sim::{Event, ServerSummary};
use std::sync::Arc;

/// An interval in which a server's role, term and running state do not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RoleSpan {
    /// The index of the server's row.
    pub row: usize,
    /// The start, in microseconds.
    pub from_us: u64,
    /// The end, in microseconds.
    pub to_us: u64,
    /// Whether the server was up.
    pub up: bool,
    /// Whether the server was paused.
    pub paused: bool,
    /// The server's role.
    pub role: RoleName,
    /// The server's term.
    pub term: Term,
    /// The index of the event that began the span. `None` for a row's first span.
    pub since: Option<usize>,
}

impl RoleSpan {
    fn of(row: usize, summary: &ServerSummary, from_us: u64, to_us: u64, since: Option<usize>) -> RoleSpan {
        let ServerSummary { up, paused, role, term, .. } = *summary;
        RoleSpan { row, from_us, to_us, up, paused, role, term, since }
    }

    /// Returns the role's letter and the term: `L·4`. The dot distinguishes a candidate from client C1.
    /// Crashed and paused servers get symbols.
    #[must_use]
    pub fn label(&self) -> String {
        let role = match (self.up, self.paused, self.role) {
            (false, ..) => "✕",
            (true, true, _) => "‖",
            (true, false, RoleName::Follower) => "F",
            (true, false, RoleName::Candidate) => "C",
            (true, false, RoleName::PreCandidate) => "P",
            (true, false, RoleName::Leader) => "L",
        };
        format!("{role}·{}", self.term)
    }
}

/// The spans of all servers to which something happened, row by row.
pub(super) fn build_role_spans(events: &[Arc<Event>], rows: &[DiagramRow]) -> Vec<RoleSpan> {
    let from_us = events.first().map_or(0, |event| event.at_us);
    let to_us = events.last().map_or(0, |event| event.at_us);
    let mut by_row: Vec<Vec<RoleSpan>> = vec![Vec::new(); rows.len()];
    for (place, event) in events.iter().enumerate() {
        let (Some(server), Some(change)) = (event.server, &event.change) else { continue };
        let Some(row) = row_at(rows, DiagramRow::Server(server)) else { continue };
        let spans = &mut by_row[row];
        if spans.is_empty() {
            spans.push(RoleSpan::of(row, &change.before, from_us, to_us, None));
        }
        let after = RoleSpan::of(row, &change.after, event.at_us, to_us, Some(place));
        let Some(last) = spans.last_mut() else { continue };
        let same =
            (last.up, last.paused, last.role, last.term) == (after.up, after.paused, after.role, after.term);
        if !same {
            last.to_us = event.at_us;
            spans.push(after);
        }
    }
    by_row.concat()
}
