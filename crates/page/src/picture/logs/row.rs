//! Draws one server's log: its entries, blocks for older ones, deleted entries, and the leader's progress
//! marks.

use super::column_widths::LogColumnLayout;
use super::row_labels::{Block, StyledLabel, label_cell, list_blocks};
use super::view_model::{CommitBlocker, DeletedLogEntryView, LogCellView, LogRowView};
use crate::labels::{entry_term_text, term_class};
use crate::picture::describe_side;
use crate::picture::geometry::LogRowSize;
use crate::picture::text_width;
use crate::state::run_store::SelectedItem;
use crate::widgets::localized_html::IntoHtml;
use std::rc::Rc;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_explain::layout::figure::Rect;
use wavetank_explain::why_questions::{LogEntryRef, RunQuestion};
use wavetank_raft::{FollowerProgress, Index};
use yew::prelude::*;

/// The size of small text in CSS pixels. It must match the style sheet.
pub const SMALL_FONT_SIZE: f64 = 12.0;
/// A note below a row needs this gap.
pub const NOTE_GAP: f64 = 18.0;
/// The minimum height of a box below the cells.
const BELOW_MIN: f64 = 16.0;
/// How far such a box may reach into a cell, whose margin is empty.
pub const OVERLAP_MAX: f64 = 3.0;

#[derive(Clone, PartialEq, Properties)]
pub struct LogRowProps {
    pub row: Rc<LogRowView>,
    pub columns: Rc<LogColumnLayout>,
    pub size: LogRowSize,
    pub choose: Callback<SelectedItem>,
    /// The entries that were recently deleted from this log.
    #[prop_or_default]
    pub ghosts: Vec<DeletedLogEntryView>,
    /// Whether the marks for nextIndex and matchIndex have a label.
    #[prop_or_default]
    pub names_progress: bool,
    /// Whether deleted entries show only their commands.
    #[prop_or_default]
    pub hides_terms: bool,
    /// The vertical distance to a neighbouring row that lacks this log's last entry, and so has room for a note.
    #[prop_or_default]
    pub spare_row: Option<f64>,
}

/// A server's log, with the top of its cells at 0.
#[component]
pub fn LogRow(props: &LogRowProps) -> Html {
    let LogRowProps { row, columns, size, ghosts, .. } = props;
    let id = row.id.to_string();
    let boxes = place_deleted(row, ghosts, columns, *size);
    html! {
        <g class={classes!("log-row", row.leads.then_some("commits"), (!row.up).then_some("is-down"))}
            data-log={id.clone()} data-server={id} role="group" aria-label={aria_label(row).to_string()}>
            if row.retired {
                <text class="log-empty" x={(columns.left + 10.0).to_string()} y={(size.cell / 2.0 + 5.0).to_string()}>{ say!("log-disk-lost").into_html() }</text>
            }
            { list_blocks(row, columns, *size).into_iter().map(|it| draw_block(props, it)).collect::<Html>() }
            // Use separate keyed lists, so that Yew reuses the elements. A recreated one would replay its
            // animation.
            { row.cells.iter().filter_map(|it| draw_cell(props, it)).collect::<Html>() }
            { ghosts.iter().zip(&boxes).filter_map(|(it, area)| Some(draw_deleted_entry(props, it, (*area)?))).collect::<Html>() }
            { for boxes.iter().flatten().copied().max_by(|a, b| a.right.total_cmp(&b.right)).and_then(|last| draw_deleted_label(props, last)) }
            { row.progress.map(|it| draw_progress(props, it)).unwrap_or_default() }
            { row.commit_blocker.map(|it| draw_commit_note(props, it)).unwrap_or_default() }
        </g>
    }
}

/// Describes the log for a screen reader.
fn aria_label(row: &LogRowView) -> LocalizedText {
    let cells =
        row.cells.chunk_by(|one, next| one.index.next() == next.index).next_back().unwrap_or_default();
    let is_cut = cells.first().map_or(row.last.0 > 0, |cell| cell.index.0 > 1);
    let terms =
        is_cut.then(|| "…".to_owned()).into_iter().chain(cells.iter().map(|it| entry_term_text(it.term)));
    let log = match terms.collect::<Vec<_>>().join(" ") {
        terms if terms.is_empty() => say!("log-spoken-empty", server = row.server_name()),
        terms => say!("log-spoken", server = row.server_name(), terms),
    };
    match row.side {
        Some(side) => say!("clause-next", some = log, next = describe_side(row.id, side)),
        None => log,
    }
}

/// A cell's box in its column: the left edge and the width.
pub fn cell_bounds((left, width): (f64, f64)) -> (f64, f64) {
    let gap = if width < 40.0 { 2.0 } else { 3.5 };
    (left + gap, width - 2.0 * gap)
}

/// Returns the top and the height of the boxes below the cells. If rows are close, they overlap the cells'
/// lower edge.
pub fn below_cells(size: LogRowSize) -> (f64, f64) {
    let height = (size.gap() - 10.0).min(size.cell * 0.42).max(BELOW_MIN).floor();
    ((size.cell + 4.0).min(size.pitch - height - 2.0), height)
}

/// Returns the boxes of a row's deleted entries, each below its former cell. Where that would cover the command of its
/// successor, it becomes a note after the log instead, if there is room.
pub fn place_deleted(
    row: &LogRowView,
    ghosts: &[DeletedLogEntryView],
    columns: &LogColumnLayout,
    size: LogRowSize,
) -> Vec<Option<Rect>> {
    let (top, height) = below_cells(size);
    let is_close = top < size.cell - OVERLAP_MAX;
    let last = ghosts.iter().map(|it| it.index).fold(row.last, Index::max);
    let mut free = columns.span(last.0).map_or(f64::INFINITY, |(left, width)| left + width);
    let place = |ghost: &DeletedLogEntryView| {
        let (mut left, width) = columns.span(ghost.index.0)?;
        let mut top = top;
        if is_close && ghost.index <= row.last {
            (left, top) = (free, (size.cell - height) / 2.0);
            free += width;
        }
        let (inner, inner_width) = cell_bounds((left, width));
        (left + width <= columns.right + 1.0 || ghost.index > row.last)
            .then(|| Rect::new(inner, top, inner_width, height))
    };
    ghosts.iter().map(place).collect()
}

/// Returns the font size for a box of this height below the cells.
pub fn fit_font_size(height: f64) -> f64 {
    (height * 0.42).clamp(SMALL_FONT_SIZE, 16.0).round()
}

pub fn text_at(class: &'static str, x: f64, y: f64, text: String) -> Html {
    html! { <text {class} x={x.to_string()} y={y.round().to_string()}>{ text }</text> }
}

pub fn draw_label((class, label): StyledLabel) -> Html {
    let [x, y, size] =
        [label.x, label.baseline(), label.size].map(|number| (number.round() as i64).to_string());
    html! { <text {class} {x} {y} font-size={size}>{ label.text }</text> }
}

/// Draws entries that are folded, or that a snapshot has replaced (§7).
fn draw_block(LogRowProps { row, size, choose, .. }: &LogRowProps, block: Block) -> Html {
    let id = row.id;
    let (left, width) = cell_bounds(block.span);
    let class = match block.is_snapshot {
        true => classes!("compacted", row.snapshot.as_ref().map_or("tc", |it| term_class(it.term))),
        false => classes!("folded"),
    };
    html! {
        <g {class} role="img" data-item="" tabindex="-1" onclick={choose.reform(move |_: MouseEvent| SelectedItem::Server(id))}>
            <title>{ block.about }</title>
            <rect x={left.to_string()} width={width.to_string()} height={size.cell.to_string()} rx="7" />
            { for block.labels.into_iter().map(draw_label) }
        </g>
    }
}

/// Draws an entry, filled if its server knows that it is committed. Returns `None` if its column is not
/// visible.
fn draw_cell(
    LogRowProps { row, columns, size, choose, .. }: &LogRowProps,
    cell: &LogCellView,
) -> Option<Html> {
    let id = row.id;
    let index = cell.index;
    let (left, width) = cell_bounds(columns.span(index.0)?);

    let class = classes!(
        "cell",
        term_class(cell.term),
        if cell.committed { "committed" } else { "open" },
        cell.is_forgotten.then_some("forgotten"),
        cell.configuration.then_some("config"),
        (!cell.durable).then_some("volatile"),
        cell.selected.then_some("selected"),
        cell.in_violation.then_some("accused")
    );
    let state = match (cell.committed, cell.durable) {
        _ if cell.is_forgotten => "forgotten",
        (true, true) => "committed",
        (true, false) => "committedNotDurable",
        (false, true) => "durable",
        (false, false) => "notDurable",
    };
    let radius = width.min(size.cell) * if cell.configuration { 0.4 } else { 0.16 };
    let entry = if cell.text.is_empty() { say!("log-no-command").into() } else { cell.text.clone() };

    // Use plain coordinates: a transform on each cell would slow down every frame.
    Some(html! {
        <g key={index.0} {class} data-index={index.to_string()} role="img" data-item="" tabindex="-1" onclick={choose.reform(move |_: MouseEvent| SelectedItem::Entry(id, index))}>
            <title>{ say!("log-entry", server = row.server_name(), index, entry, term = entry_term_text(cell.term), state).into_html() }</title>
            <rect class="cell-box" x={left.to_string()} width={width.to_string()} height={size.cell.to_string()} rx={radius.round().to_string()} />
            { for label_cell(cell, columns, *size).into_iter().map(draw_label) }
        </g>
    })
}

/// Draws a deleted entry, struck out.
fn draw_deleted_entry(
    LogRowProps { row, columns, size, choose, hides_terms, .. }: &LogRowProps,
    ghost: &DeletedLogEntryView,
    Rect { left, top, right, bottom }: Rect,
) -> Html {
    let server = row.id;
    let index = ghost.index;
    let term = ghost.term;
    let (width, height) = (right - left, bottom - top);
    let onclick = choose.reform(move |_: MouseEvent| {
        SelectedItem::Question(RunQuestion::Erased(LogEntryRef { index, log: Some(server) }).into())
    });

    let letters = fit_font_size(height);
    let named: String = say!("stage-term", term).into();
    let both = format!("{named} · {}", ghost.text);
    let fits = |words: &str| text_width::width(words) * letters <= width - 4.0;
    let command = text_width::shortened(&ghost.text, (width - 4.0) / letters);
    let words = match ghost.text.is_empty() || width < 40.0 {
        _ if *hides_terms => command,
        true if fits(&named) => named,
        true => term.to_string(),
        false if fits(&both) => both,
        false => command,
    };

    // A box in another column would look as if the entry had moved there.
    let slot = columns.span(index.0).map(cell_bounds).filter(|(own, _)| *own < left);
    html! {
        <g key={format!("{index}-{term}")} class={classes!("ghost", term_class(term), slot.is_some().then_some("is-note"))} font-size={letters.to_string()} {onclick}>
            <title>{ say!("log-ghost", server, index, entry = ghost.text.as_str(), term).into_html() }</title>
            <rect x={left.to_string()} y={top.to_string()} width={width.to_string()} height={height.to_string()} rx="5" />
            <path d={format!("M{left} {}l{width} {}", top + height - 2.0, 4.0 - height)} />
            { text_at("append-text", left + width / 2.0, top + height / 2.0 + letters * 0.35, words) }
            if let Some((left, width)) = slot { <path class="ghost-fall" d={Rect::new(left, 0.0, width, size.cell).outline(0.0)} /> }
        </g>
    }
}

/// Draws the word “deleted” after the last deleted entry, if it fits.
fn draw_deleted_label(LogRowProps { row, columns, size, .. }: &LogRowProps, last: Rect) -> Option<Html> {
    let words = String::from(say!("log-deleted"));
    let left = last.right + 5.0;
    // Between close rows, the word would cover the entries that follow.
    let is_free = size.gap() >= NOTE_GAP || left >= columns.end_of(row.last.0);
    let fits = left + text_width::width(&words) * SMALL_FONT_SIZE <= columns.right;
    (is_free && fits).then(|| text_at("progress-label", left, last.top.midpoint(last.bottom) + 4.0, words))
}

/// nextIndex as an arrow at the start of its column, and matchIndex as a dot at the end of its own.
fn draw_progress(props: &LogRowProps, progress: FollowerProgress) -> Html {
    let LogRowProps { row, columns, size, .. } = props;
    let has_label = props.names_progress && props.ghosts.is_empty() && size.gap() >= NOTE_GAP;
    let next_label = format!("nextIndex {}", progress.next);
    let label = format!("matchIndex {} · {next_label}", progress.matched);
    // Centre the words “nextIndex …” below their arrow, as far as the row allows.
    let measure = |text: &str| text_width::width(text) * SMALL_FONT_SIZE;
    let arrow = columns.end_of(progress.next.prev().0) + 12.0;
    let label_end = (arrow + measure(&next_label) / 2.0).min(columns.right + 6.0);
    let label_x = ((label_end - measure(&label)).max(columns.left) - arrow).round();
    let FollowerProgress { next, matched, .. } = progress;
    let is_drawn = |index: u64| columns.span(index).is_some();
    let at = |index: u64, shift: f64| format!("translate({} {})", columns.end_of(index) + shift, size.cell);

    html! {
        <g class="progress">
            if !row.leads && (is_drawn(next.0) || is_drawn(next.prev().0)) {
                <g transform={at(next.prev().0, 12.0)}>
                    <title>{ say!("log-next", index = next).into_html() }</title>
                    <path class="next-arrow" d="M0-5 6 5h-12z" />
                    if has_label { { text_at("progress-label", label_x, 18.0, label) } }
                </g>
            }
            if !row.leads && is_drawn(matched.0) {
                <g transform={at(matched.0, -11.0)}>
                    <title>{ say!("log-match", index = matched).into_html() }</title>
                    <circle class="match-dot" r="4.5" />
                </g>
            }
        </g>
    }
}

/// Draws a note on why the leader's last entry is not committed: beside the log if it fits, or else below it,
/// or else in two lines, beside it or where a neighbour lacks the entry.
fn draw_commit_note(
    LogRowProps { row, columns, size, ghosts, spare_row, .. }: &LogRowProps,
    waiting: CommitBlocker,
) -> Html {
    let words = String::from(match waiting {
        CommitBlocker::Copies(count) if count.have < count.needs() => {
            say!("log-needs", have = count.have, of = count.of, needs = count.needs())
        }
        CommitBlocker::Copies(count) => say!("log-needs-replies", have = count.have, of = count.of),
        CommitBlocker::Writes { stored, writing } => {
            say!("log-needs-writes", have = stored.have, of = stored.of, writing)
        }
        CommitBlocker::Joint { old, new } => {
            say!("log-needs-joint", old = old.have, olds = old.of, new = new.have, news = new.of)
        }
        CommitBlocker::OwnEntry => say!("log-needs-term", index = row.last, term = row.term),
    });

    // Earlier entries that are not committed may have more copies.
    let is_one_of_many = row.cells.iter().filter(|cell| !cell.committed).count() > 1;
    let words = match waiting {
        CommitBlocker::Copies(_) | CommitBlocker::Writes { .. } if is_one_of_many => {
            say!("log-needs-entry", index = row.last, words).into()
        }
        _ => words,
    };

    let Some((start, end)) = columns.span(row.last.0).map(|(left, width)| (left, left + width)) else {
        return html! {};
    };
    let width = text_width::width(&words) * 14.0;
    let class = if row.stuck { "log-note fault" } else { "log-note" };
    let beside = end + 8.0;
    let middle = size.cell / 2.0 + 5.0;
    if beside + width <= columns.right {
        return text_at(class, beside, middle, words);
    }
    if size.gap() >= NOTE_GAP && ghosts.is_empty() && columns.left + width <= columns.right {
        return text_at(
            class,
            (end - width).max(columns.left + 4.0).round(),
            size.cell + NOTE_GAP - 3.0,
            words,
        );
    }

    let mut places = [(beside, middle)].into_iter().chain(spare_row.map(|down| (start + 4.0, middle + down)));
    let fits = |(left, _): &(f64, f64)| left + width * 0.6 <= columns.right && size.pitch >= 2.0 * BELOW_MIN;
    let Some((beside, middle)) = places.find(fits) else { return html! {} };
    let spaces = words.match_indices(' ').map(|(at, _)| at);
    let (first, second) = words.split_at(spaces.min_by_key(|at| at.abs_diff(words.len() / 2)).unwrap_or(0));
    html! { <>{ text_at(class, beside, middle - 8.0, first.into()) }{ text_at(class, beside, middle + 7.0, second.into()) }</> }
}
