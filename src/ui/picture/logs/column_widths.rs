//! Computes the widths of the logs' columns. If they don't all fit, the oldest show only their terms, and
//! then are folded into one block.

use super::view_model::{LogCellView, LogRowView};
use crate::ui::picture::geometry::{COMMAND_ASPECT, LogRowSize, NARROW_COLUMN, TERM_PADDING};
use crate::ui::picture::text_width;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// The maximum width of a command, in em.
const COMMAND_MAX: f64 = 14.0;
/// The share of the width in which the newest entries still show their commands.
const READABLE: f64 = 0.5;
/// A log of at most this many entries shows only its last two commands if that avoids folding.
const SHORT: usize = 8;
/// The minimum height of a cell that shows the term above the command rather than before it.
pub const TWO_LINES: f64 = 38.0;
/// A note below a row needs this gap. Otherwise the columns leave `NOTE` free for it.
pub const NOTE_GAP: f64 = 18.0;
const NOTE: f64 = 170.0;

/// Where the columns are.
#[derive(Clone, Debug, PartialEq)]
pub struct LogColumnLayout {
    /// The log index of the first column. Earlier entries are folded.
    pub first: u64,
    /// The left and right edges of the space for a row.
    pub left: f64,
    pub right: f64,
    /// The left edge of each column, and the right edge of the last.
    edges: Vec<f64>,
}

/// The room for a cell's term before its command, in a cell of one line.
#[must_use]
pub fn term_room(cell: &LogCellView, size: LogRowSize) -> f64 {
    if size.cell < TWO_LINES { text_width::width(&cell.term.to_string()) * 12.0 + 6.0 } else { 0.0 }
}

/// Returns the minimum width at which a column shows its commands in full, and its preferred width.
fn widths(rows: &[Rc<LogRowView>], index: u64, size: LogRowSize) -> (f64, f64) {
    let cells = rows.iter().filter_map(|row| row.cell(index)).filter(|cell| !cell.text.is_empty());
    let width =
        |cell| term_room(cell, size) + text_width::width(&cell.text).min(COMMAND_MAX) * size.font_size();
    match cells.map(width).reduce(f64::max) {
        Some(text) => ((text + 18.0).max(54.0), (text + 32.0).max(size.cell * COMMAND_ASPECT)),
        None => (NARROW_COLUMN, (size.cell + TERM_PADDING).max(NARROW_COLUMN)),
    }
}

impl LogColumnLayout {
    /// Lays out as many of these columns as fit between `left` and `right`, preferring the newest.
    #[must_use]
    pub fn fit(
        rows: &[Rc<LogRowView>],
        indexes: RangeInclusive<u64>,
        size: LogRowSize,
        left: f64,
        right: f64,
    ) -> LogColumnLayout {
        let mut first = *indexes.start();
        let mut columns: Vec<(f64, f64)> = indexes.map(|index| widths(rows, index, size)).collect();
        let least = |columns: &[(f64, f64)]| columns.iter().map(|(least, _)| least).sum::<f64>();

        let mut note = if size.pitch - size.cell < NOTE_GAP { NOTE.min((right - left) * 0.4) } else { 0.0 };
        // The note gives way to logs without commands, which are there to be compared. It also gives way to a
        // short log, unless the note will stay because the leader cannot reach a majority.
        let is_short = first == 1 && columns.len() <= SHORT;
        if columns.iter().all(|(least, _)| *least == NARROW_COLUMN)
            || is_short && !rows.iter().any(|row| row.stuck)
        {
            note = note.min(right - left - least(&columns)).max(0.0);
        }

        // Shrink or fold the oldest columns until the rest fit.
        let room = (right - left - note).max(1.0);
        let fold = |first: u64| if first > 1 { (room * 0.2).clamp(52.0, 88.0).round() } else { 0.0 };
        let old = columns.len().saturating_sub(2);
        let fits_shrunk = is_short && old as f64 * NARROW_COLUMN + least(&columns[old..]) <= room;
        let mut shrunk = 0;
        while columns.len() > 1 && fold(first) + least(&columns) > room {
            if fits_shrunk && shrunk < old || least(&columns[shrunk + 1..]) >= room * READABLE {
                columns[shrunk] = (NARROW_COLUMN, NARROW_COLUMN);
                shrunk += 1;
            } else {
                columns.remove(0);
                (first, shrunk) = (first + 1, shrunk.saturating_sub(1));
            }
        }

        // Share out the spare width.
        let slack: f64 = columns.iter().map(|(least, best)| best - least).sum();
        let share = ((room - fold(first) - least(&columns)) / slack.max(1.0)).clamp(0.0, 1.0);
        let mut edges = vec![left + fold(first)];
        for (least, best) in columns {
            let width = (least + (best - least) * share).min(room - fold(first)).max(NARROW_COLUMN).floor();
            edges.push(edges[edges.len() - 1] + width);
        }
        LogColumnLayout { first, left, right, edges }
    }

    /// The left edge and the width of a column.
    #[must_use]
    pub fn span(&self, index: u64) -> Option<(f64, f64)> {
        let n = usize::try_from(index.checked_sub(self.first)?).ok()?;
        let left = self.edges.get(n)?;
        let right = self.edges.get(n + 1)?;
        Some((*left, right - left))
    }

    /// Each column's index, left edge and width.
    pub fn all(&self) -> impl Iterator<Item = (u64, f64, f64)> {
        (self.first..).zip(self.edges.windows(2)).map(|(index, edges)| (index, edges[0], edges[1] - edges[0]))
    }

    /// Returns the right edge of the column at `index`, clamped to the visible columns.
    #[must_use]
    pub fn end_of(&self, index: u64) -> f64 {
        if index == 0 {
            return self.left;
        }
        let columns = index.saturating_add(1).saturating_sub(self.first).min(self.edges.len() as u64 - 1);
        self.edges[columns as usize]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::{Index, ServerId, Term};

    const SIZE: LogRowSize = LogRowSize {
        head: 58.0,
        pitch: 90.0,
        cell: 56.0,
        client_lines: crate::ui::picture::geometry::ClientLines::NONE,
    };

    fn fit(indexes: RangeInclusive<u64>, text: &str, room: f64) -> LogColumnLayout {
        let cells =
            indexes.clone().map(|index| LogCellView::new(Index(index), Term(1), text.into())).collect();
        let row = LogRowView { cells, ..LogRowView::unknown(ServerId::new(1).unwrap()) };
        LogColumnLayout::fit(&[Rc::new(row)], indexes, SIZE, 0.0, room)
    }

    fn widths(columns: &LogColumnLayout) -> Vec<f64> {
        columns.all().map(|(.., width)| width).collect()
    }

    #[test]
    fn a_column_is_as_wide_as_its_whole_command() {
        let columns = fit(1..=2, "status = active", 600.0);
        assert!(
            widths(&columns)
                .iter()
                .all(|width| *width > text_width::width("status = active") * SIZE.font_size())
        );
    }

    #[test]
    fn a_long_log_shrinks_and_folds_at_its_old_end() {
        let columns = fit(177..=200, "x = 200", 500.0);
        let widths = widths(&columns);
        assert!(columns.first > 177 && columns.span(200).is_some() && columns.end_of(200) <= 500.0);
        assert!(
            widths.is_sorted() && widths[0] == NARROW_COLUMN && widths[widths.len() - 3] > 80.0,
            "{widths:?}"
        );
    }

    #[test]
    fn the_last_column_remains_in_any_room() {
        for room in -40..120 {
            assert!(
                fit(1..=5, "x = 1", f64::from(room)).span(5).is_some_and(|(_, width)| width >= NARROW_COLUMN)
            );
        }
    }

    #[test]
    fn given_logs_take_the_room_of_a_note_before_they_fold() {
        let cells = (1..=8).map(|index| LogCellView::new(Index(index), Term(1), String::new())).collect();
        let row = Rc::new(LogRowView { cells, ..LogRowView::unknown(ServerId::new(1).unwrap()) });
        assert_eq!(
            LogColumnLayout::fit(&[row], 1..=8, LogRowSize { pitch: 50.0, cell: 40.0, ..SIZE }, 0.0, 260.0)
                .first,
            1
        );
    }

    #[test]
    fn the_twelve_columns_of_figure_7_fit_on_a_phone() {
        let columns = fit(1..=12, "", 270.0);
        assert_eq!((columns.first, widths(&columns)), (1, vec![NARROW_COLUMN; 12]));
    }
}
