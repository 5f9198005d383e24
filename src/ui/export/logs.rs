//! Draws the servers' logs for export, with their names, for any range of indexes.

use crate::i18n::{Said, say};
use crate::raft::Mode;
use crate::ui::picture::geometry::RowSize;
use crate::ui::picture::logs;
use crate::ui::picture::logs::columns::Columns;
use crate::ui::picture::logs::row::LogRow;
use crate::ui::picture::logs::view::{Row, Wanted};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::context::{use_tank, use_view_of};
use crate::ui::words::term_class;
use std::rc::Rc;
use yew::prelude::*;

/// The width of the column of server names, in pixels.
const NAMES: f64 = 124.0;
/// The width after the last column, for notes on what the leader sends next or waits for.
const NOTES: f64 = 210.0;
const SIZE: RowSize = RowSize { head: 22.0, pitch: 62.0, cell: 44.0 };

#[derive(Clone, PartialEq, Properties)]
pub struct LogsPictureProps {
    /// The first log index to draw.
    pub first: u64,
    /// The last log index to draw.
    pub last: u64,
}

/// The logs as a picture.
#[component]
pub fn LogsPicture(props: &LogsPictureProps) -> Html {
    let &LogsPictureProps { first, last } = props;
    let tank = use_tank();
    let rows = use_view_of(tank, Wanted { first, last, by_sides: false, detailed: true }, logs::source::rows);
    let columns = Rc::new(Columns::fit(&rows, first..=last, SIZE, NAMES, f64::MAX));
    let notes = if rows.iter().any(|row| row.waiting.is_some()) { NOTES } else { 24.0 };
    let width = columns.end_of(last) + notes;
    let height = SIZE.top(rows.len());
    let choose = use_callback((), |_, ()| {});

    html! {
        <svg class="log-grid" viewBox={format!("0 0 {width} {height}")} font-size={SIZE.letters().to_string()}>
            <text class="picture-note" x="0" y="14">{ say!("log-index").into_html() }</text>
            <g>{ logs::indexes(&columns, 14.0) }</g>
            { for rows.iter().enumerate().map(|(n, row)| html! {
                <g key={row.id.number()} transform={format!("translate(0 {})", SIZE.top(n))}>
                    <circle class={classes!("picture-dot", term_class(row.term))} cx="5" cy="14" r="5" />
                    <text class="picture-name" x="16" y="19">{ row.id.to_string() }</text>
                    <text class="picture-note" x="0" y="36">{ note(row) }</text>
                    <LogRow row={Rc::clone(row)} columns={Rc::clone(&columns)} size={SIZE} choose={choose.clone()} />
                </g>
            }) }
            if rows.iter().all(|row| row.last.0 == 0) {
                <text class="log-empty" x={(NAMES + 4.0).to_string()} y="50">{ say!("export-no-entries").into_html() }</text>
            }
        </svg>
    }
}

/// Returns a short label for the leader's replication mode towards a follower.
fn mode_word(row: &Row) -> Option<Said> {
    let progress = row.progress.filter(|_| row.up && !row.leads)?;
    let under_way = progress.next.0.saturating_sub(progress.matched.0 + 1);
    let mode = match progress.mode {
        Mode::Probe { .. } => "probe",
        Mode::Replicate if under_way > 0 => "busy",
        // A follower that is up to date needs no label.
        Mode::Replicate => return None,
        Mode::Snapshot { .. } => "snapshot",
    };
    Some(say!("log-mode", mode, entries = under_way))
}

/// Returns the note beside a server's log: its term and its status.
fn note(row: &Row) -> String {
    let term = row.term;
    match mode_word(row) {
        _ if row.retired => say!("log-disk-lost"),
        _ if !row.up => say!("export-note", term, state = say!("stage-role", role = "crashed")),
        _ if row.leads => say!("export-note", term, state = say!("stage-role", role = "leader")),
        Some(mode) => say!("export-note", term, state = mode),
        None => say!("export-note-term", term),
    }
    .into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::{Index, Progress, Round, ServerId, Term};

    fn row(matched: u64, next: u64) -> Row {
        Row {
            up: true,
            term: Term(3),
            last: Index(30),
            progress: Some(Progress {
                next: Index(next),
                matched: Index(matched),
                mode: Mode::Replicate,
                round: Round(0),
            }),
            ..Row::unknown(ServerId::new(2).unwrap())
        }
    }

    #[test]
    fn a_servers_note_says_its_term_and_what_it_is() {
        // Normal replication adds nothing to the note.
        let row = row(1, 2);
        assert_eq!(note(&row), "term 3");
        assert_eq!(note(&Row { leads: true, ..row.clone() }), "term 3, leader");
        assert_eq!(note(&Row { up: false, ..row.clone() }), "term 3, crashed");
        assert_eq!(note(&Row { progress: None, ..row }), "term 3");
    }
}
