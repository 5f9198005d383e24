//! Draws an AppendEntries or a change of nextIndex, aligned with the logs' columns. The origin is the top of
//! the deciding server's cells.

use super::view_model::{AppendEntriesView, NextIndexChangeView};
use crate::i18n::say;
use crate::raft::{Index, Term};
use crate::ui::labels::term_class;
use crate::ui::picture::geometry::LogRowSize;
use crate::ui::picture::logs::column_widths::LogColumnLayout;
use crate::ui::picture::logs::row::{SMALL_FONT_SIZE, below_cells, cell_bounds, fit_font_size, text_at};
use crate::ui::picture::logs::view_model::DeletedLogEntryView;
use crate::ui::picture::text_width;
use yew::prelude::*;

/// The line height of small text.
const LINE: f64 = 18.0;

/// Draws an AppendEntries below its receiver's log. Skips columns that show a deleted entry.
pub fn draw_append_entries(
    piece: &AppendEntriesView,
    columns: &LogColumnLayout,
    size: LogRowSize,
    ghosts: &[DeletedLogEntryView],
) -> Html {
    let (top, height) = below_cells(size);
    let is_free = |index: Index| ghosts.iter().all(|ghost| ghost.index != index);
    let draw_cell = |index: Index, term: Term, command: &str, class: &'static str| {
        let (left, width) = cell_bounds(columns.span(index.0).filter(|_| is_free(index))?);
        let letters = fit_font_size(height);
        let named = if command.is_empty() { say!("stage-term", term).into() } else { command.to_owned() };
        let words = if text_width::width(&named) * letters <= width - 4.0 { named } else { term.to_string() };
        Some(html! {
            <g class={classes!(class, term_class(term))} font-size={letters.to_string()}>
                <rect x={left.to_string()} y={top.to_string()} width={width.to_string()} height={height.to_string()} rx="5" />
                { text_at("piece-text", left + width / 2.0, top + height / 2.0 + letters * 0.35, words) }
            </g>
        })
    };

    let entries = piece.entries.iter().filter_map(|it| draw_cell(it.index, it.term, &it.text, "piece-entry"));
    html! {
        <g class={classes!("piece", (!piece.is_accepted).then_some("refused"))} role="img" aria-label={describe(piece)}>
            { for draw_cell(piece.prev_index, piece.prev_term, "", "piece-condition") }
            { for entries }
            { for draw_sign(piece, columns, size) }
            if size.pitch - top - height >= LINE { { for draw_title(piece, columns, !ghosts.is_empty(), top + height + LINE - 3.0) } }
        </g>
    }
}

fn describe(piece: &AppendEntriesView) -> String {
    let index = piece.prev_index;
    let term = piece.prev_term;
    say!("decision-piece", index, term, accepted = piece.is_accepted).into()
}

/// Draws `=` or `≠` between prevLogTerm and the receiver's entry, with an empty box if that entry is missing.
fn draw_sign(piece: &AppendEntriesView, columns: &LogColumnLayout, size: LogRowSize) -> Option<Html> {
    let (left, width) = cell_bounds(columns.span(piece.prev_index.0)?);
    let (top, _) = below_cells(size);
    let is_roomy = top - size.cell >= 16.0;
    // If rows are close, put the sign at the cell's corner, where it covers no text.
    let (x, radius) = if is_roomy { (left + width / 2.0, 12.0) } else { (left + width, 8.0) };
    let y = (size.cell + top) / 2.0;

    let agrees = piece.own_term == Some(piece.prev_term);
    Some(html! {
        <>
            if piece.own_term.is_none() {
                <rect class="piece-missing" x={left.to_string()} width={width.to_string()} height={size.cell.to_string()} rx="7" />
            }
            <g class={classes!("decision-badge", if agrees { "good" } else { "bad" })} transform={format!("translate({x} {y}) scale({:.2})", radius / 12.0)}>
                <circle r="12" /><path d={if agrees { "M-6-3h12M-6 3h12" } else { "M-6-3h12M-6 3h12M3-7-3 7" }} />
            </g>
        </>
    })
}

/// Draws the caption below an AppendEntries.
fn draw_title(
    piece: &AppendEntriesView,
    columns: &LogColumnLayout,
    has_deleted: bool,
    y: f64,
) -> Option<Html> {
    let kind = match () {
        () if has_deleted => "deleted",
        () if piece.prev_index.0 == 0 => "append",
        () if piece.entries.is_empty() => "probe",
        () => "both",
    };
    let words: String = say!("decision-piece-title", from = piece.from?, kind).into();
    let start = columns.end_of(piece.prev_index.prev().0) + 4.0;
    let x = start.min(columns.right - text_width::width(&words) * SMALL_FONT_SIZE).max(columns.left);
    Some(text_at("decision-label", x.round(), y, words))
}

/// An arrow from the old nextIndex to the new one, below the leader's log.
pub fn draw_next(moved: NextIndexChangeView, columns: &LogColumnLayout, size: LogRowSize) -> Html {
    let locate = |index: Index| {
        let after_all = (columns.end_of(index.prev().0) + 12.0).min(columns.right - 8.0);
        columns.span(index.0).map_or(after_all, |(left, width)| left + width / 2.0)
    };

    let from = locate(moved.from);
    let to = locate(moved.to);
    let y = size.cell + 11.0;
    let words: String = say!("decision-next", follower = moved.follower, index = moved.to).into();
    let width = text_width::width(&words) * SMALL_FONT_SIZE;
    let start = from.min(to);
    let end = from.max(to);
    let (x, baseline) = match () {
        () if size.gap() >= 2.0 * LINE + 4.0 => (to - width / 2.0, y + LINE + 3.0),
        () if end + 10.0 + width <= columns.right => (end + 10.0, y + 4.0),
        () => (start - 10.0 - width, y + 4.0),
    };

    html! {
        <g class="next-move" data-next={moved.to.to_string()}>
            <path class="next-trail" d={format!("M{from} {y}H{to}")} />
            <path class="next-before" d={format!("M{from} {}l6 10h-12z", y - 5.0)} />
            <path class="next-now" d={format!("M{to} {}l8 13h-16z", y - 7.0)} data-style={format!("--from:{}px", from - to)} />
            { text_at("decision-label", x.min(columns.right - width).max(columns.left).round(), baseline, words) }
        </g>
    }
}

/// A tick on a copy that was counted, or a frame around an entry that was compared.
pub fn mark_cell(
    index: Index,
    is_counted: bool,
    columns: &LogColumnLayout,
    size: LogRowSize,
) -> Option<Html> {
    let (left, width) = cell_bounds(columns.span(index.0)?);
    let scale = if size.cell >= 50.0 { 0.9 } else { 0.62 };
    Some(html! {
        if is_counted {
            <g class="decision-badge good counted" transform={format!("translate({} 2) scale({scale})", left + width - 3.0)}>
                <circle r="12" /><path d="M-6 0l4 5 8-10" />
            </g>
        } else {
            <rect class="compared" x={(left - 3.0).to_string()} y="-3" width={(width + 6.0).to_string()} height={(size.cell + 6.0).to_string()} rx="10" />
        }
    })
}
