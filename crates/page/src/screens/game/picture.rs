//! Draws the three servers and their logs from the parts of the page's picture, with the last move as an arrow.

use super::majorities::{Majorities, draw_majorities};
use super::turn_captions::find_erased;
use crate::browser::hooks::{clone, use_element, use_styles};
use crate::browser::resize_observer::ResizeListener;
use crate::labels::term_class;
use crate::picture::cluster_view::server_shapes::disc;
use crate::picture::geometry::{ClientLines, LogRowSize, PixelSize, RADIUS};
use crate::picture::logs::column_widths::LogColumnLayout;
use crate::picture::logs::row::{LogRow, cell_bounds, text_at};
use crate::picture::logs::view_model::{LogCellView, LogRowView};
use std::rc::Rc;
use wavetank_base::i18n::{all, say};
use wavetank_game::{BankServer, BankState, GameMove, MoveOutcome, Payment, Turn};
use wavetank_raft::{Index, ServerId};
use web_sys::Element;
use yew::prelude::*;

/// The size of the badge with a server's term.
const BADGE: PixelSize = PixelSize { width: 58.0, height: 19.0 };
/// The fewest slots of a log that are drawn.
const SLOTS_MIN: usize = 3;
/// The number of a payment with a long name.
const WIDEST_PAYMENT: usize = 1;

#[derive(Clone, PartialEq, Properties)]
pub struct BankPictureProps {
    pub state: Rc<BankState>,
    /// The moves that have led here.
    pub turns: Vec<Turn>,
    /// `None` while the player cannot move.
    pub selected: Option<ServerId>,
    pub on_select: Callback<ServerId>,
    pub majorities: Option<Majorities>,
}

/// Where the parts are, in CSS pixels.
struct Layout {
    rows: LogRowSize,
    columns: Rc<LogColumnLayout>,
    /// The width left of the servers, for the arrow.
    margin: f64,
    radius: f64,
}

impl Layout {
    fn new(room: PixelSize, props: &BankPictureProps) -> Layout {
        let pitch = (room.height / props.state.servers.len() as f64).floor();
        let cell = (pitch * 0.56).min(room.width * 0.14).max(40.0).floor();
        let head = ((pitch - cell - BADGE.height) / 2.0 - 4.0).max(0.0).floor();
        let rows = LogRowSize { head, pitch, cell, client_lines: ClientLines::NONE };
        let margin = (room.width * 0.13).clamp(56.0, 84.0).floor();
        let radius = (cell * 0.52).floor();

        // Empty slots get the width of a payment, so that nothing moves when one arrives.
        let used = props
            .state
            .servers
            .iter()
            .map(|it| it.log.len() + usize::from(find_fallen(it.id, props).is_some()));
        let slots = used.fold(SLOTS_MIN, usize::max);
        let first = &props.state.servers[0];
        let samples = (1..=slots).map(|at| Payment {
            number: WIDEST_PAYMENT,
            index: Index(at as u64),
            term: first.term,
        });
        let mut logs =
            Vec::from_iter(props.state.servers.iter().map(|it| read_row(it.id, &it.log, &props.state)));
        logs.push(read_row(first.id, &Vec::from_iter(samples), &props.state));
        let left = margin + 2.0 * radius + cell * 0.25;
        let columns = LogColumnLayout::fit(
            &Vec::from_iter(logs.into_iter().map(Rc::new)),
            1..=slots as u64,
            rows,
            left,
            room.width - 4.0,
        );
        Layout { rows, columns: Rc::new(columns), margin, radius }
    }

    fn middle(&self, id: ServerId) -> f64 {
        self.rows.top(id.slot()) + self.rows.cell / 2.0
    }
}

#[component]
pub fn BankPicture(props: &BankPictureProps) -> Html {
    let room = use_state_eq(|| None::<PixelSize>);
    let setter = room.setter();
    let root = use_element((), move |root: Element| {
        let measure = clone!([root], move || {
            let rect = root.get_bounding_client_rect();
            setter.set(Some(PixelSize { width: rect.width().floor(), height: rect.height().floor() }));
        });
        measure();
        ResizeListener::watch(&root, measure)
    });
    let drawing = use_styles();
    let layout = room.map(|room| Layout::new(room, props));

    html! {
        <div ref={root} class="game-picture" role="group" aria-label={say!("game-servers").to_string()}>
            { for props.state.servers.iter().map(|server| draw_button(server, props)) }
            <svg ref={drawing} class="stage logs" aria-hidden="true">
                if let Some((layout, room)) = layout.zip(*room) {
                    <g>{ props.majorities.map(|it| draw_majorities(it, layout.rows, room.width)) }</g>
                    { for props.state.servers.iter().map(|server| draw_row(server, props, &layout)) }
                    // Another key starts the animation again.
                    { props.turns.last().iter().map(|turn| html! { <g key={props.turns.len()}>{ draw_move(turn, &layout) }</g> }).collect::<Html>() }
                }
            </svg>
        </div>
    }
}

/// A whole row selects its server, and describes it to a screen reader.
fn draw_button(server: &BankServer, props: &BankPictureProps) -> Html {
    let BankServer { id, term, leads, ref log } = *server;
    let entries = all(log.iter().map(|it| say!("game-entry-spoken", payment = it.name(), term = it.term)));
    let label = say!("game-server-spoken", server = id, leads, term, empty = log.is_empty(), entries);
    html! {
        <button type="button" data-pick={id.to_string()} aria-label={label.to_string()} disabled={props.selected.is_none()}
            aria-pressed={(props.selected == Some(id)).to_string()} onclick={props.on_select.reform(move |_| id)} />
    }
}

/// A payment is filled wherever it is once it has a receipt. Which server knows of that does not matter here.
fn read_row(id: ServerId, log: &[Payment], state: &BankState) -> LogRowView {
    let cell = |payment: &Payment| LogCellView {
        committed: state.receipts.contains(payment),
        ..LogCellView::new(payment.index, payment.term, payment.name().into())
    };
    LogRowView { up: true, cells: log.iter().map(cell).collect(), ..LogRowView::unknown(id) }
}

/// Returns the payment that has vanished, if this server had it, or else one that the last move has erased there.
fn find_fallen(id: ServerId, props: &BankPictureProps) -> Option<Payment> {
    let is_here = |turn: &&Turn| turn.played.target() == id;
    let was_here =
        |payment: &Payment| props.turns.iter().filter(is_here).any(|it| it.erased().contains(payment));
    props.state.find_vanished().filter(was_here).or_else(|| find_erased(props.turns.last().filter(is_here)?))
}

/// Draws an erased payment, which tumbles from its slot to the end of the log.
fn draw_fallen(server: &BankServer, payment: Payment, layout: &Layout) -> Option<Html> {
    let index = Index(server.log.len() as u64 + 1);
    let (left, width) = layout.columns.span(index.0)?;
    let from = layout.columns.span(payment.index.0).map_or(0.0, |(old, _)| old - left);
    let row = Rc::new(read_row(server.id, &[Payment { index, ..payment }], &BankState::default()));
    let height = layout.rows.cell;
    Some(html! {
        <g class="game-fallen" data-style={format!("--from:{from}px")}>
            <LogRow {row} columns={Rc::clone(&layout.columns)} size={layout.rows} choose={Callback::noop()} />
            <path d={format!("M{left} {height}l{width} -{height}")} />
        </g>
    })
}

fn draw_row(server: &BankServer, props: &BankPictureProps, layout: &Layout) -> Html {
    let Layout { rows, ref columns, margin, radius } = *layout;
    // New payments are drawn with their move, which brings them here.
    let last_turn = props.turns.last().filter(|turn| turn.played.target() == server.id);
    let settled = &server.log[..server.log.len() - last_turn.map_or(0, |turn| turn.added().len())];
    let row =
        LogRowView { last: Index(server.log.len() as u64), ..read_row(server.id, settled, &props.state) };

    let draw_slot = |(_, left, width)| {
        let (x, width) = cell_bounds((left, width));
        html! { <rect class="game-slot" x={x.to_string()} width={width.to_string()} height={rows.cell.to_string()} rx="10" /> }
    };
    let fallen = find_fallen(server.id, props).and_then(|payment| draw_fallen(server, payment, layout));
    let x = margin + radius;
    let badge_top = rows.cell + 3.0;
    html! {
        <g transform={format!("translate(0 {})", rows.top(server.id.slot()))}>
            <g class={(server.leads && props.state.is_outdated(server.id)).then_some("is-outdated")} transform={format!("translate({x} {}) scale({:.3})", rows.cell / 2.0, radius / RADIUS)}>
                { disc(server.id.to_string(), true, server.leads, RADIUS, Classes::new()) }
            </g>
            <g class={classes!("term-badge", term_class(server.term))}>
                <rect x={(x - BADGE.width / 2.0).to_string()} y={badge_top.to_string()} width={BADGE.width.to_string()} height={BADGE.height.to_string()} rx="9" />
                { text_at("", x, badge_top + 14.0, say!("stage-term", term = server.term).into()) }
            </g>
            <g>{ for columns.all().filter(|_| fallen.is_none() && props.majorities.is_none()).map(draw_slot) }</g>
            <LogRow row={Rc::new(row)} columns={Rc::clone(columns)} size={rows} choose={Callback::noop()} />
            <g>{ fallen }</g>
        </g>
    }
}

/// Draws a move's arrow and word, and the payments that it brings. They slide in from the leader's row.
fn draw_move(turn: &Turn, layout: &Layout) -> Html {
    let actor = turn.played.actor();
    // A server that does not lead has sent nothing.
    let target = if turn.outcome == MoveOutcome::NotLeader { actor } else { turn.played.target() };
    let [from, to] = [actor, target].map(|id| layout.middle(id));
    let tip = layout.margin - 5.0;
    // A vote or a rejection comes back to the server that moved.
    let is_answer = matches!(turn.played, GameMove::Elect(..)) || turn.outcome == MoveOutcome::Deposed;
    let (tail, head) = if is_answer { (to, from) } else { (from, to) };
    let word = if turn.outcome == MoveOutcome::Done { turn.played.verb() } else { "no" };
    // The word stays next to the sender's row, also if the arrow passes another.
    let word_y = tail + (head - tail).clamp(-layout.rows.pitch, layout.rows.pitch) / 2.0;
    let row = Rc::new(read_row(target, turn.added(), &turn.after));
    html! {
        <>
            <g class="game-arrow" data-word={word}>
                if from != to {
                    <path pathLength="1" d={format!("M{tip} {tail}C14 {tail} 14 {head} {tip} {head}")} />
                    <path class="game-tip" d={format!("M{tip} {head}m3 0-10-6v12z")} />
                }
                <rect x={(tip / 2.0 - 23.0).to_string()} y={(word_y - 10.0).to_string()} width="44" height="21" rx="10" />
                { text_at("", tip / 2.0 - 1.0, word_y + 5.0, say!("game-arrow", word).into()) }
            </g>
            <g transform={format!("translate(0 {})", layout.rows.top(target.slot()))}>
                <g class="game-arrival" data-style={format!("--from:{}px", from - to)}>
                    <LogRow {row} columns={Rc::clone(&layout.columns)} size={layout.rows} choose={Callback::noop()} />
                </g>
            </g>
        </>
    }
}
