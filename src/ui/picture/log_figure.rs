//! Standalone figures of a log or a server's decision, for the *Why?* panel and for test verdicts.

use super::geometry::LogRowSize;
use super::logs::column_widths::LogColumnLayout;
use super::logs::decision_overlay::view_model::{AppendEntriesView, ServerDecisionView};
use super::logs::decision_overlay::{append_entries, draw_line, source};
use super::logs::row::{LogRow, below_cells};
use super::logs::view_model::{DeletedLogEntryView, LogCellView, LogRowView};
use super::logs::{self, draw_indexes};
use crate::i18n::say;
use crate::raft::ServerId;
use crate::sim::EventId;
use crate::ui::state::run_store::RunStore;
use std::ops::RangeInclusive;
use std::rc::Rc;
use yew::prelude::*;

const SIZE: LogRowSize = LogRowSize { head: 18.0, pitch: 128.0, cell: 44.0 };

/// Returns the view of a log of which only these entries are known.
pub fn make_row(id: ServerId, cells: Vec<LogCellView>) -> Rc<LogRowView> {
    let last = cells.last().map(|cell| cell.index).unwrap_or_default();
    Rc::new(LogRowView { up: true, last, cells, ..LogRowView::unknown(id) })
}

/// Columns that several figures share, so that their entries line up.
pub fn fit_columns(rows: &[Rc<LogRowView>], indexes: RangeInclusive<u64>, width: f64) -> Rc<LogColumnLayout> {
    Rc::new(LogColumnLayout::fit(rows, indexes, SIZE, 0.0, width))
}

/// Draws one log, and below it an AppendEntries or the entries that were deleted from it.
pub fn draw_log(
    row: &Rc<LogRowView>,
    columns: &Rc<LogColumnLayout>,
    piece: Option<&AppendEntriesView>,
    ghosts: Vec<DeletedLogEntryView>,
) -> Html {
    let (top, height) = below_cells(SIZE);
    let bottom = match piece {
        Some(piece) if piece.from.is_some() => SIZE.pitch,
        None if ghosts.is_empty() => SIZE.cell,
        _ => top + height,
    };
    let width = columns.right;
    let height = SIZE.top(0) + bottom + 4.0;
    html! {
        <svg class="log-grid log-figure" width={width.to_string()} viewBox={format!("0 0 {width} {height}")} font-size={SIZE.font_size().to_string()}
            role="group" aria-label={say!("log-title").to_string()}>
            { draw_indexes(columns, SIZE.head - 4.0) }
            <g transform={format!("translate(0 {})", SIZE.top(0))}>
                { for piece.map(|piece| append_entries::draw_append_entries(piece, columns, SIZE, &ghosts)) }
                <LogRow row={Rc::clone(row)} columns={Rc::clone(columns)} size={SIZE} choose={Callback::noop()} {ghosts} />
            </g>
        </svg>
    }
}

/// Draws the comparison that a server made in an event. It uses the event's recorded values, since the logs
/// may have changed.
pub fn draw_decision(run_store: &RunStore, event: EventId) -> Option<Html> {
    let (server, decision) = source::find_decision(run_store, event)?;
    let ServerDecisionView::Append(piece) = &decision else { return draw_line(&decision) };

    let own = piece
        .own_term
        .filter(|_| piece.prev_index.0 > 0)
        .map(|term| LogCellView::new(piece.prev_index, term, String::new()));
    let stored = piece.entries.iter().filter(|_| piece.is_accepted).cloned();
    let row = make_row(server, own.into_iter().chain(stored).collect());
    let deletion = source::find_deletion(run_store, event).map(|from| (server, from, event));
    let ghosts = logs::source::deleted_entries(run_store, deletion.as_slice(), None);

    // Show prevLogIndex and at most two entries, since the consistency check matters most.
    let last = piece.prev_index.0 + piece.entries.len().min(2) as u64;
    let rows = [Rc::clone(&row), make_row(server, piece.entries.clone())];
    Some(draw_log(&row, &fit_columns(&rows, piece.prev_index.0.max(1)..=last, 320.0), Some(piece), ghosts))
}
