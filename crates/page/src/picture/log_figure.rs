//! Standalone figures of a log or a server's decision, for the *Why?* panel and the view *Inside*.

use super::geometry::{ClientLines, DecisionArea, LogRowSize};
use super::logs::column_widths::LogColumnLayout;
use super::logs::decision::view_model::{AppendEntriesView, ServerDecisionView};
use super::logs::decision::{append_entries, draw_frame, source};
use super::logs::row::{LogRow, below_cells};
use super::logs::view_model::{DeletedLogEntryView, LogCellView, LogRowView};
use super::logs::{self, draw_indexes};
use super::majority_drawing::MajorityDrawing;
use crate::state::run_store::RunStore;
use std::ops::RangeInclusive;
use std::rc::Rc;
use wavetank_base::i18n::say;
use wavetank_explain::sentences::majority_overlap::MajorityOverlap;
use wavetank_raft::ServerId;
use wavetank_sim::EventId;
use yew::prelude::*;

const SIZE: LogRowSize = LogRowSize { head: 18.0, pitch: 128.0, cell: 44.0, client_lines: ClientLines::NONE };
/// The place of an AppendEntries above the log, and the room that it takes with the sign below it.
const REQUEST: DecisionArea = DecisionArea { top: 20.0, height: 72.0 };
const REQUEST_ROOM: f64 = REQUEST.height + 28.0;
/// The room at the sides for the request's frame.
const MARGIN: f64 = 6.0;

/// Returns the view of a log of which only these entries are known.
fn make_row(id: ServerId, cells: Vec<LogCellView>) -> Rc<LogRowView> {
    let last = cells.last().map(|cell| cell.index).unwrap_or_default();
    Rc::new(LogRowView { up: true, last, cells, ..LogRowView::unknown(id) })
}

/// Columns that several figures share, so that their entries line up.
pub fn fit_columns(rows: &[Rc<LogRowView>], indexes: RangeInclusive<u64>, width: f64) -> Rc<LogColumnLayout> {
    Rc::new(LogColumnLayout::fit(rows, indexes, SIZE, MARGIN, width - MARGIN))
}

/// Draws one log, with an AppendEntries above it, and below it the entries that were deleted from it.
pub fn draw_log(
    row: &Rc<LogRowView>,
    columns: &Rc<LogColumnLayout>,
    request: Option<&AppendEntriesView>,
    ghosts: Vec<DeletedLogEntryView>,
) -> Html {
    let (ghosts_top, ghosts_height) = below_cells(SIZE);
    let top = SIZE.top(0) + if request.is_some() { REQUEST_ROOM } else { 0.0 };
    let height = top + if ghosts.is_empty() { SIZE.cell } else { ghosts_top + ghosts_height } + 4.0;
    let width = columns.right + MARGIN;
    html! {
        <svg class="log-grid log-figure" width={width.to_string()} viewBox={format!("0 0 {width} {height}")} font-size={SIZE.font_size().to_string()}
            role="group" aria-label={say!("log-title").to_string()}>
            { draw_indexes(columns, SIZE.head - 4.0) }
            { for request.map(|request| append_entries::draw_request(request, columns, REQUEST, width - 1.0)) }
            <g transform={format!("translate(0 {top})")}>
                <LogRow row={Rc::clone(row)} columns={Rc::clone(columns)} size={SIZE} choose={Callback::noop()} {ghosts} />
                { for request.and_then(|request| append_entries::draw_check(request, columns, SIZE)) }
            </g>
        </svg>
    }
}

/// Draws the comparison that a server made in an event. It uses the event's recorded values, since the logs
/// may have changed.
pub fn draw_decision(run_store: &RunStore, event: EventId) -> Option<Html> {
    let (server, decision) = source::find_decision(run_store, event)?;
    let request = match &decision {
        ServerDecisionView::Append(request) => request,
        ServerDecisionView::Count(group) => {
            return Some(
                html! { <MajorityDrawing key={event.0} overlap={Rc::new(MajorityOverlap::of_group(*group))} /> },
            );
        }
        ServerDecisionView::Compare(_) => return draw_frame(&decision),
    };

    let check = request.check?;
    let own = check
        .own_term
        .filter(|_| request.prev_index.0 > 0)
        .map(|term| LogCellView::new(request.prev_index, term, String::new()));
    let stored = request.entries.iter().filter(|_| check.is_accepted).cloned();
    let row = make_row(server, own.into_iter().chain(stored).collect());
    let deletion = source::find_deletion(run_store, event).map(|from| (server, from, event));
    let ghosts = logs::source::deleted_entries(run_store, deletion.as_slice(), None);

    // Show prevLogIndex and at most two entries, since the consistency check matters most.
    let last = request.prev_index.0 + request.entries.len().min(2) as u64;
    let rows = [Rc::clone(&row), make_row(server, request.entries.clone())];
    Some(draw_log(
        &row,
        &fit_columns(&rows, request.prev_index.0.max(1)..=last, 320.0),
        Some(request),
        ghosts,
    ))
}
