//! Draws the imported servers' logs at one step. If the files have no entries, it shows only each log's
//! length.

use super::shared_panel_props::{LEFT, LogViewerSelectionProps, server_states_at};
use crate::labels::{clip_name, term_class};
use crate::picture::geometry::{ClientLines, LogRowSize};
use crate::picture::logs::column_widths::LogColumnLayout;
use crate::picture::logs::draw_indexes;
use crate::picture::logs::row::LogRow;
use crate::picture::logs::view_model::{LogCellView, LogRowView};
use crate::widgets::localized_html::IntoHtml;
use std::rc::Rc;
use wavetank_base::i18n::say;
use wavetank_interop::import::cluster_log::ImportedEntryKind;
use wavetank_interop::import::view;
use wavetank_raft::{Index, MAX_SERVERS, ServerId, Term};
use yew::prelude::*;

const SIZE: LogRowSize = LogRowSize { head: 20.0, pitch: 58.0, cell: 40.0, client_lines: ClientLines::NONE };
/// The most columns that are drawn.
const COLUMNS_MAX: u64 = 30;

/// The grid of logs, with a row for each server and a column for each index.
#[component]
pub fn ImportedLogs(props: &LogViewerSelectionProps) -> Html {
    let view = props.view();
    let rows = server_states_at(view, props.step);
    let known = || rows.iter().flatten().copied();
    if known().all(|row| row.standing.last.is_none()) {
        return Html::default();
    }

    let shown = view.servers.len().min(usize::from(MAX_SERVERS));
    let count = view.servers.len();
    let end =
        known().filter(|row| !row.entries.is_empty()).filter_map(|row| row.standing.last).max().unwrap_or(0);
    // Start at the first known entry, whose index may be above 1.
    let first =
        (end + 1).saturating_sub(COLUMNS_MAX).max(known().map(first_known_index).min().unwrap_or(1)).max(1);
    let height = SIZE.top(shown);
    let numbered = || ServerId::first(shown as u8).zip(&view.servers).zip(&rows);
    let logs: Vec<Rc<LogRowView>> =
        numbered().map(|((id, name), row)| log_row(id, name, *row, first)).collect();
    let columns = Rc::new(LogColumnLayout::fit(&logs, first..=end, SIZE, LEFT, props.width));

    html! {
        <>
        if shown < count { <p>{ say!("foreign-page-most", shown, count).into_html() }</p> }
        <svg class="log-grid foreign-logs" width={props.width.to_string()} height={height.to_string()} font-size={SIZE.font_size().to_string()} role="group" aria-label={say!("log-title").to_string()}>
            { draw_indexes(&columns, 14.0) }
            { for numbered().map(|((id, name), row)| html! {
                <g key={id.number()} data-server={id.to_string()} transform={format!("translate(0 {})", SIZE.top(id.slot()))}>
                    <text class="foreign-name" x="4" y="26">{ clip_name(name, 9) }</text>
                    { for row.map(draw_server_summary) }
                    if !logs[id.slot()].cells.is_empty() {
                        <LogRow row={Rc::clone(&logs[id.slot()])} columns={Rc::clone(&columns)} size={SIZE} choose={Callback::noop()} />
                    }
                </g>
            }) }
        </svg>
        </>
    }
}

/// The index of the first entry that is known.
fn first_known_index(row: &view::ImportedServerView) -> u64 {
    (row.standing.last.unwrap_or(0) + 1).saturating_sub(row.entries.len() as u64)
}

/// Draws a server's term, a crown if it leads, and its log's length if the entries are unknown.
fn draw_server_summary(row: &view::ImportedServerView) -> Html {
    let state = &row.standing;
    html! {
        <>
            <g class={term_class(Term(state.term))}><circle class="foreign-term" cx="78" cy="21" r="5" /></g>
            if state.leader == Some(state.server) { <text x="96" y="26">{ "♛" }</text> }
            if let Some(last) = state.last.filter(|_| row.entries.is_empty()) {
                <text class="log-empty" x={(LEFT + 6.0).to_string()} y="26">{ say!("foreign-page-ends", last).into_html() }</text>
            }
        </>
    }
}

/// Converts an imported log to the row type that the simulator's log view draws.
fn log_row(id: ServerId, name: &str, row: Option<&view::ImportedServerView>, first: u64) -> Rc<LogRowView> {
    let unknown = LogRowView { name: Some(name.into()), ..LogRowView::unknown(id) };
    let Some(row) = row.filter(|row| !row.entries.is_empty()) else { return Rc::new(unknown) };
    let commit = row.standing.commit.unwrap_or(0);
    let cells = (first_known_index(row)..).zip(&row.entries).filter(|(index, _)| *index >= first);
    let cell = |(index, (term, kind)): (u64, &(u64, ImportedEntryKind))| LogCellView {
        committed: index <= commit,
        configuration: *kind == ImportedEntryKind::Configuration,
        ..LogCellView::new(
            Index(index),
            Term(*term),
            say!("foreign-page-entry", kind = format!("{kind:?}")).into(),
        )
    };
    Rc::new(LogRowView {
        up: true,
        last: Index(row.standing.last.unwrap_or(0)),
        cells: cells.map(cell).collect(),
        ..unknown
    })
}
