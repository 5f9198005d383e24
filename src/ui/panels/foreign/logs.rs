//! The logs at one step: a row for each server, a column for each index, up to the last one. Where files have no entries, it says how long the
//! logs are, if that is known.

use super::part::{LEFT, PartProps, rows};
use crate::i18n::say;
use crate::import::account::Kind;
use crate::import::view;
use crate::raft::{Index, MAX_SERVERS, ServerId, Term};
use crate::ui::picture::logs::view::{Cell, Row};
use crate::ui::picture::logs::{CELL, HEAD, LogRow, ROW, indexes};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::words::{clip_name, term_class};
use std::rc::Rc;
use yew::prelude::*;

/// The logs.
#[component]
pub fn Logs(props: &PartProps) -> Html {
    let view = props.view();
    let rows = rows(view, props.step);
    let known = || rows.iter().flatten().copied();
    if known().all(|row| row.standing.last.is_none()) {
        return Html::default();
    }
    let (shown, count) = (view.servers.len().min(usize::from(MAX_SERVERS)), view.servers.len());
    let end =
        known().filter(|row| !row.entries.is_empty()).filter_map(|row| row.standing.last).max().unwrap_or(0);
    let width = props.width.max(LEFT + 100.0);
    let columns = ((width - LEFT) / CELL) as u64;
    // Where the first entries have other indexes than 1, nothing stands before them.
    let first = (end + 1).saturating_sub(columns).max(known().map(begin).min().unwrap_or(1)).max(1);
    let height = HEAD + ROW * shown as f64;
    let numbered = ServerId::first(shown as u8).zip(&view.servers).zip(&rows);
    html! {
        <>
        if shown < count { <p>{ say!("foreign-page-most", shown, count).into_html() }</p> }
        <svg class="log-grid foreign-logs" width={width.to_string()} height={height.to_string()} role="img" aria-label={say!("log-title").to_string()}>
            <g class="log-head">{ for indexes(first..=end, LEFT) }</g>
            { for numbered.map(|((id, name), row)| html! {
                <g key={id.number()} data-server={id.to_string()} transform={format!("translate(0 {})", HEAD + id.slot() as f64 * ROW)}>
                    <line class="log-line" x1="0" x2="100%" y1="0.5" y2="0.5" />
                    <text class="foreign-name" x="4" y="26">{ clip_name(name, 9) }</text>
                    { for row.map(about) }
                    <g transform={format!("translate({LEFT} 0)")}>
                        <LogRow row={drawn(id, name, *row, first)} y={0.0} dense={false} lined={false} {first} choose={Callback::noop()} />
                    </g>
                </g>
            }) }
        </svg>
        </>
    }
}

/// The index of the first entry that is known.
fn begin(row: &view::Row) -> u64 {
    (row.standing.last.unwrap_or(0) + 1).saturating_sub(row.entries.len() as u64)
}

/// Beside its name: a server's term, whether it leads, and how long its log is where the files don't have the entries.
fn about(row: &view::Row) -> Html {
    let standing = &row.standing;
    html! {
        <>
            <g class={term_class(Term(standing.term))}><circle class="foreign-term" cx="78" cy="21" r="5" /></g>
            if standing.leader == Some(standing.server) { <text x="96" y="26">{ "♛" }</text> }
            if let Some(last) = standing.last.filter(|_| row.entries.is_empty()) {
                <text class="log-empty" x={(LEFT + 6.0).to_string()} y="26">{ say!("foreign-page-ends", last).into_html() }</text>
            }
        </>
    }
}

/// A log as the page draws its own.
fn drawn(id: ServerId, name: &str, row: Option<&view::Row>, first: u64) -> Rc<Row> {
    let unknown = Row { name: Some(name.into()), ..Row::unknown(id) };
    let Some(row) = row.filter(|row| !row.entries.is_empty()) else { return Rc::new(unknown) };
    let commit = row.standing.commit.unwrap_or(0);
    let cells = (begin(row)..).zip(&row.entries).filter(|(index, _)| *index >= first);
    let cell = |(index, (term, kind)): (u64, &(u64, Kind))| Cell {
        index: Index(index),
        term: Term(*term),
        text: say!("foreign-page-entry", kind = format!("{kind:?}")).into(),
        committed: index <= commit,
        durable: true,
        selected: false,
        configuration: *kind == Kind::Configuration,
        accused: false,
    };
    Rc::new(Row { up: true, cells: cells.map(cell).collect(), ..unknown })
}
