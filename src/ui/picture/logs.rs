//! The logs: one row a server, one column an index. Only the columns in sight are drawn.

pub mod source;
pub mod view;

use crate::i18n::{Said, say};
use crate::questions::{Question, Slot};
use crate::raft::{Mode, Progress, ServerId};
use crate::ui::browser::prefs::use_media;
use crate::ui::pieces::context::{use_tank, use_view, use_view_of};
use crate::ui::pieces::page_state::{Layout, use_page};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::tank::Selected;
use crate::ui::words::term_class;
use std::ops::RangeInclusive;
use std::rc::Rc;
use view::{Cell, Ghost, Row};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

pub const CELL: f64 = 68.0;
/// The height of a row; and of one among many, where an entry has a single line.
pub const ROW: f64 = 44.0;
pub const ROW_DENSE: f64 = 23.0;
pub const HEAD: f64 = 20.0;
/// From this many servers on, rows are dense.
pub const DENSE_FROM: usize = 7;
/// The width of the names in front of them.
const NAMES: f64 = 121.0;
/// Columns drawn on both sides of what is in sight.
const SPARE: u64 = 4;

/// What the leader does about a follower, in a word.
pub fn mode_word(row: &Row) -> Option<Said> {
    let progress = row.progress.filter(|_| row.up && !row.leads)?;
    let under_way = progress.next.0.saturating_sub(progress.matched.0 + 1);
    let mode = match progress.mode {
        Mode::Probe { .. } => "probe",
        Mode::Replicate if under_way > 0 => "busy",
        // As it should be.
        Mode::Replicate => return None,
        Mode::Snapshot { .. } => "snapshot",
    };
    Some(say!("log-mode", mode, entries = under_way))
}

/// The height of the panel with a full row for each server, its padding and its border.
#[must_use]
pub fn full_height(servers: usize) -> i32 {
    (HEAD + servers as f64 * ROW) as i32 + 5
}

/// What the logs need.
#[derive(Clone, PartialEq, Properties)]
pub struct LogsProps {
    /// The height of the panel, if the user has chosen it.
    #[prop_or_default]
    pub room: Option<i32>,
}

/// The logs.
#[component]
pub fn Logs(props: &LogsProps) -> Html {
    let tank = use_tank();
    let extent = use_view(source::extent);
    let scroller = use_node_ref();
    // Where the scroller stands: from the left, and how wide it is.
    let sight = use_state(|| (0.0_f64, 900.0_f64));
    let look = {
        let (scroller, sight) = (scroller.clone(), sight.clone());
        move || {
            if let Some(element) = scroller.cast::<Element>() {
                let now = (f64::from(element.scroll_left()), f64::from(element.client_width()));
                // Half a cell decides nothing about which columns are drawn.
                if (now.0 - sight.0).abs() > CELL
                    || (now.1 - sight.1).abs() > CELL
                    || now.0 == 0.0 && sight.0 != 0.0
                {
                    sight.set(now);
                }
            }
        }
    };
    {
        // Follows the end, unless the person has scrolled away from it.
        let (scroller, look) = (scroller.clone(), look.clone());
        let before = use_mut_ref(|| 0_u64);
        use_effect_with(extent.last, move |last| {
            if let Some(element) = scroller.cast::<Element>() {
                let known = std::mem::replace(&mut *before.borrow_mut(), *last);
                let end = (known + 1) as f64 * CELL - f64::from(element.client_width());
                if *last > 0 && f64::from(element.scroll_left()) >= end - 2.0 * CELL {
                    // A phone has no room for the empty columns at the end, only for the arrow of nextIndex.
                    let width = element.client_width();
                    let spare = if f64::from(width) < 5.0 * CELL { (1.4 * CELL) as i32 } else { 0 };
                    element.set_scroll_left(element.scroll_width() - width - spare);
                }
            }
            look();
        });
    }
    let (left, width) = *sight;
    let first = ((left / CELL) as u64 + 1).saturating_sub(SPARE).max(1);
    let last = ((left + width) / CELL) as u64 + 1 + SPARE;
    let rows = use_view_of(tank.clone(), (first, last), source::rows);
    let deletions = use_view(source::deletions);
    // What the deleted entries were is looked for once.
    let ghosts = use_memo((tank.generation(), deletions), |(_, deletions)| source::ghosts(&tank, deletions));
    let columns = extent.last + 2;
    let total = (columns as f64 * CELL).max(CELL * 4.0);
    // On a low or narrow screen other things have to stand below them.
    let low = use_media("(max-height: 62.5em), (max-width: 56.25em)");
    let dense =
        props.room.map_or(low || extent.servers >= DENSE_FROM, |room| room < full_height(extent.servers));
    let row_height = if dense { ROW_DENSE } else { ROW };
    let height = HEAD + extent.servers as f64 * row_height;
    let onscroll = move |_: Event| look();
    let choose = use_callback(tank, |selected: Selected, tank| tank.select(Some(selected)));
    let presented = use_page().layout == Layout::Present;
    let place = use_node_ref();
    {
        let place = place.clone();
        use_effect_with((presented, columns), move |(presented, _)| {
            if let Some(element) = place.cast::<HtmlElement>() {
                let zoom = if *presented { format!("{:.2}", zoom(NAMES + total)) } else { String::new() };
                // Without it the logs are as small as on the page.
                let _ = element.style().set_property("zoom", &zoom);
            }
        });
    }

    html! {
        <section ref={place} class="panel logs" aria-label={say!("log-title").to_string()}>
            <div class="log-names" aria-hidden="true">
                <div class="log-corner">{ say!("log-index").into_html() }</div>
                { for rows.iter().map(|row| name(row, dense, &choose)) }
            </div>
            <div class="log-scroller" ref={scroller} {onscroll} tabindex="0" role="group"
                aria-label={say!("log-entries").to_string()}>
                <svg class="log-grid" width={total.to_string()} height={height.to_string()} role="group" aria-label={say!("log-all").to_string()}>
                    <g class="log-head">
                        { for indexes(first..=last.min(columns - 1), (first - 1) as f64 * CELL) }
                    </g>
                    { for rows.iter().enumerate().map(|(n, row)| html! {
                        <LogRow key={row.id.number()} row={Rc::clone(row)} y={HEAD + n as f64 * row_height} {dense} choose={choose.clone()} ghosts={row.haunted_by(&ghosts)} />
                    }) }
                    if extent.last == 0 {
                        <text class="log-empty" x="14" y={(HEAD + row_height / 2.0 + 5.0).to_string()}>{ say!("log-all-empty").into_html() }</text>
                    }
                </svg>
            </div>
        </section>
    }
}

/// How much larger logs of that width are presented: they are read from the last row, and from their first entry on.
fn zoom(width: f64) -> f64 {
    let room = web_sys::window().and_then(|window| window.inner_width().ok()?.as_f64());
    (room.unwrap_or(width) / width).clamp(1.0, 1.6)
}

/// The indexes above these columns, of which the first begins at `left`.
pub fn indexes(columns: RangeInclusive<u64>, left: f64) -> impl Iterator<Item = Html> {
    let first = *columns.start();
    columns.map(move |index| {
        let x = left + ((index - first) as f64 + 0.5) * CELL;
        html! { <text key={index} x={x.to_string()} y="14">{ index }</text> }
    })
}

fn name(row: &Row, dense: bool, choose: &Callback<Selected>) -> Html {
    let id = row.id;
    let onclick = choose.reform(move |_: MouseEvent| Selected::Server(id));
    let role = if !row.up {
        "✕"
    } else if row.leads {
        "♛"
    } else {
        ""
    };
    html! {
        <div key={id.number()} class={classes!("log-name", dense.then_some("dense"), row.chosen.then_some("selected"), (!row.up).then_some("is-down"))}
            data-server={id.to_string()} {onclick}>
            <b>{ id.to_string() }</b><span class={classes!("dot", term_class(row.term))}></span><span class="log-role">{ role }</span>
            if let Some(mode) = mode_word(row) { <span class="log-mode" title={say!("log-mode-about").to_string()}>{ mode.into_html() }</span> }
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct LogRowProps {
    pub row: Rc<Row>,
    pub y: f64,
    pub dense: bool,
    /// Whether there is a line above it, as wide as what it stands in.
    #[prop_or(true)]
    pub lined: bool,
    pub choose: Callback<Selected>,
    /// What stood in it.
    #[prop_or_default]
    pub ghosts: Vec<Ghost>,
    /// The index of the leftmost column. Browsers place large numbers only roughly.
    #[prop_or(1)]
    pub first: u64,
}

/// A server's log.
#[component]
pub fn LogRow(props: &LogRowProps) -> Html {
    let &LogRowProps { ref row, y, dense, lined, ref choose, ref ghosts, first } = props;
    let bottom = if dense { ROW_DENSE } else { ROW };
    let id = row.id;
    html! {
        <g class={classes!("log-row", dense.then_some("dense"), row.leads.then_some("commits"), row.chosen.then_some("selected"), (!row.up).then_some("is-down"))}
            transform={format!("translate(0 {y})")} data-log={id.to_string()} data-server={id.to_string()}>
            if lined { <line class="log-line" x1="0" x2="100%" y1="0.5" y2="0.5" /> }
            if row.retired { <text class="log-empty" x="14" y={(bottom / 2.0 + 5.0).to_string()}>{ say!("log-disk-lost").into_html() }</text> }
            { compacted(row, dense, choose) }
            { for row.cells.iter().map(|cell| cell_html(row, cell, first, dense, choose)) }
            // A list of their own, where keys count: a ghost that is made anew would get its emphasis again.
            { ghosts.iter().map(|ghost| ghost_html(id, ghost, row.term_at(ghost.index).is_some(), dense, choose)).collect::<Html>() }
            if row.commit.0 > 0 {
                <path key="commit" class="commit-line" d={format!("M{} 2v{}", row.commit.0 as f64 * CELL + 0.5, bottom - 4.0)} />
            }
            { progress(row, bottom, dense) }
        </g>
    }
}

/// A text in so few letters, of which both ends remain: the key and the value of a write, the question mark of a read.
fn ends(text: &str, most: usize) -> String {
    let letters: Vec<char> = text.chars().collect();
    if letters.len() <= most {
        return text.into();
    }
    let last = (most - 1) / 2;
    let (head, tail) = (&letters[..most - 1 - last], &letters[letters.len() - last..]);
    head.iter().chain(&['…']).chain(tail).collect()
}

/// What a snapshot covers: one block up to its last index.
fn compacted(row: &Row, dense: bool, choose: &Callback<Selected>) -> Html {
    let Some((base, from, to)) = row.compacted else { return html! {} };
    let id = row.id;
    let onclick = choose.reform(move |_: MouseEvent| Selected::Server(id));
    let (left, right) = ((from - 1) as f64 * CELL + 3.0, to as f64 * CELL - 3.0);
    // The name stays in sight while the block is scrolled.
    let text =
        if right - left < 100.0 { format!("…{base}") } else { say!("log-snapshot", index = base).into() };
    html! {
        <g key="compacted" class="compacted" {onclick}>
            <title>{ say!("log-snapshot-about", server = id, index = base).into_html() }</title>
            <rect x={left.to_string()} y="3" width={(right - left).to_string()} height={if dense { "18" } else { "31" }} rx="2" />
            <text x={(right - 8.0).to_string()} y={if dense { "16" } else { "23" }}>{ text }</text>
        </g>
    }
}

/// An entry.
fn cell_html(row: &Row, cell: &Cell, first: u64, dense: bool, choose: &Callback<Selected>) -> Html {
    let (id, index) = (row.id, cell.index);
    let onclick = choose.reform(move |_: MouseEvent| Selected::Entry(id, index));
    let class = classes!(
        "cell",
        term_class(cell.term),
        if cell.committed { "committed" } else { "open" },
        cell.configuration.then_some("config"),
        (!cell.durable).then_some("volatile"),
        cell.selected.then_some("selected"),
        cell.accused.then_some("accused")
    );
    // A transform on each cell would cost the browser time in every frame.
    let x = |within: f64| ((index.0 - first) as f64 * CELL + within).to_string();
    let state = match (cell.committed, cell.durable) {
        (true, true) => "committed",
        (true, false) => "committedNotDurable",
        (false, true) => "durable",
        (false, false) => "notDurable",
    };
    html! {
        <g key={index.0} {class} data-index={index.to_string()} {onclick}>
            <title>{ say!("log-entry", server = row.server(), index, entry = cell.text.as_str(), term = cell.term, state).into_html() }</title>
            <rect class="cell-box" x={x(3.0)} y="3" width={(CELL - 6.0).to_string()} height={if dense { "18" } else { "31" }} rx={if cell.configuration { "13" } else { "4" }} />
            <rect class="cell-band" x={x(5.0)} y="5" width="20" height="13" rx="3" />
            <text class="cell-term" x={x(15.0)} y="15.5">{ cell.term.to_string() }</text>
            if cell.committed && !dense { <path class="cell-check" d={format!("M{} 11.5l3 3.5 6-7", x(46.0))} /> }
            if cell.accused { <rect class="cell-accused" x={x(1.5)} y="1.5" width={(CELL - 3.0).to_string()} height={if dense { "21" } else { "34" }} rx="5" /> }
            if !cell.durable { <path class="cell-volatile" d={format!("M{} 9.5h7m-3.5-3.5v7", x(if cell.committed && !dense { 33.0 } else { 51.0 }))} /> }
            if dense {
                <text class="cell-text" x={x(27.0)} y="16.5">{ ends(&cell.text, 5) }</text>
            } else {
                <text class="cell-text" x={x(CELL / 2.0)} y="29.5">{ ends(&cell.text, 7) }</text>
            }
        </g>
    }
}

/// A ghost: in the place of the entry, or as a corner on the one that stands there now.
fn ghost_html(
    server: ServerId,
    ghost: &Ghost,
    replaced: bool,
    dense: bool,
    choose: &Callback<Selected>,
) -> Html {
    let Ghost { index, term, text, .. } = ghost;
    let (index, term) = (*index, *term);
    let onclick = choose.reform(move |_: MouseEvent| {
        Selected::Question(Question::Erased(Slot { index, log: Some(server) }).into())
    });
    let height = if dense { 18 } else { 31 };
    html! {
        <g key={format!("ghost-{index}-{term}")} class={classes!("ghost", term_class(term), replaced.then_some("replaced"))} transform={format!("translate({} 0)", (index.0 - 1) as f64 * CELL)} {onclick}>
            <title>{ say!("log-ghost", server, index, entry = text.as_str(), term).into_html() }</title>
            <rect x="3" y="3" width={(CELL - 6.0).to_string()} height={height.to_string()} rx="4" />
            if replaced {
                <path class="ghost-corner" d="M55 1h12v12z" />
            } else {
                <text x="11" y="16.5">{ term.to_string() }</text>
                <text class="ghost-text" x="27" y="16.5">{ ends(text, 5) }</text>
            }
        </g>
    }
}

/// nextIndex as an arrow in front of the next column, matchIndex as a dot under its own.
fn progress(row: &Row, bottom: f64, dense: bool) -> Html {
    let Some(Progress { next, matched, .. }) = row.progress else { return html! {} };
    if row.last.0 == 0 && next.0 <= 1 {
        return html! {};
    }
    let at = (next.0 as f64 - 1.0) * CELL + CELL / 2.0;
    html! {
        <g key="progress" class="progress">
            <g transform={format!("translate({at:.1} {:.1})", bottom - 1.0)}>
                <title>{ say!("log-next", index = next).into_html() }</title>
                // Dense rows have no room for it but their lower edge, where no text stands.
                <path class="next-arrow" d={if dense { "M0-4 4 1h-8z" } else { "M0-7 5 0h-10z" }} />
            </g>
            if matched.0 > 0 {
                <g transform={format!("translate({:.1} {:.1})", matched.0 as f64 * CELL - CELL / 2.0 + 14.0, bottom - if dense { 2.0 } else { 4.5 })}>
                    <title>{ say!("log-match", index = matched).into_html() }</title>
                    <circle class="match-dot" r={if dense { "2.5" } else { "3.5" }} />
                </g>
            }
        </g>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn of_a_long_text_both_ends_remain() {
        let table =
            [("x←1", "x←1"), ("answer←42", "an…42"), ("answer?", "an…r?"), ("一二三四五六", "一二…五六")];
        for (text, short) in table {
            assert_eq!(ends(text, 5), short);
        }
    }
}
