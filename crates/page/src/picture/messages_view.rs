//! The view *Messages*: who sent what to whom, and what came of it.

mod lane_buttons;
mod source;

use super::figure_view::{draw_figure, draw_selectable};
use super::geometry::PixelSize;
use super::shown_moment::use_shown_moment;
use super::view_card::{draw_card, draw_page_buttons, measure_body, use_choice};
use crate::browser::hooks::clone;
use crate::state::hooks::{use_page, use_run_store, use_view};
use crate::state::page_state::{PageStateChange, RunView};
use crate::state::run_store::SelectedItem;
use lane_buttons::draw_lane_button;
use std::cell::Cell;
use wavetank_base::i18n::say;
use wavetank_explain::story::chart::ChartOptions;
use wavetank_sim::EventId;
use yew::prelude::*;

/// The size of an exported chart while the view is closed.
const EXPORTED: PixelSize = PixelSize { width: 1120.0, height: 480.0 };
/// A card of this width has room for a sentence in one line.
const WIDE: f64 = 900.0;

/// The first and the last event of a chart.
type Span = Cell<Option<(EventId, EventId)>>;

/// What the open view shows, so that an export can draw the same.
#[derive(Default)]
struct OpenChart(Option<(ChartOptions, Option<u64>)>);

#[derive(Clone, PartialEq, Properties)]
pub struct MessagesViewProps {
    pub card: PixelSize,
}

#[component]
pub fn MessagesView(&MessagesViewProps { card }: &MessagesViewProps) -> Html {
    let run_store = use_run_store();
    let page = use_page();
    let moment = use_shown_moment();
    let (ends, turn) = use_choice::<Vec<u64>>(moment);
    let shows_all = use_state_eq(|| false);
    let (selected, choose) = use_choice::<Option<u64>>(moment);
    let entry = *use_view(source::find_selected_entry);
    let server = *use_view(source::find_selected_server);

    // Every message that is delivered by hand matters.
    let is_manual = run_store.is_manual();
    let foot_lines = if card.width >= WIDE {
        1.0
    } else if selected.is_some() || entry.is_some() {
        3.0
    } else if page.partition.is_some() {
        2.0
    } else {
        0.0
    };
    let PixelSize { width, height } = measure_body(card, foot_lines);
    let options = ChartOptions {
        width,
        height,
        before: ends.last().copied().map(EventId),
        shows_heartbeats: *shows_all || is_manual,
        ..ChartOptions::default()
    };
    // What the latest page showed last, so that its arrows stay in place.
    let span = use_memo((moment.generation, width, options.shows_heartbeats), |_| Span::default());
    let is_latest = options.before.is_none();
    let kept = ChartOptions { shown: if is_latest { span.get() } else { None }, ..options };
    let read =
        use_memo((moment, options, selected, entry), |_| source::read_chart(&run_store, kept, selected));
    let (chart, sentence) = &*read;
    if is_latest {
        span.set(chart.span);
    }

    let open = run_store.panel_store::<OpenChart>();
    use_effect_with((ChartOptions { shown: chart.span, ..options }, selected), move |shown| {
        open.update(|open| open.0 = Some(*shown));
        move || open.update(|open| open.0 = None)
    });

    let partition = page.partition;
    let choose_server = Callback::from(clone!([run_store, page], move |id| match partition {
        Some(_) => page.dispatch(PageStateChange::Toggle(id)),
        None => run_store.selection().set(Some(SelectedItem::Server(id))),
    }));
    let buttons = chart.servers.iter().map(|lane| draw_lane_button(*lane, server, partition, &choose_server));

    let select = Callback::from(clone!([read], move |key: Option<u64>| {
        if key != selected {
            choose.emit(key);
        }
        let subject = if page.tools { key.and_then(|key| read.0.subject(key)) } else { None };
        run_store.selection().set(subject.map(|it| SelectedItem::Event(it.event)));
    }));
    let toggle = clone!([shows_all], move |_: MouseEvent| shows_all.set(!*shows_all));

    let controls = html! {
        <>
            if !is_manual {
                <button type="button" class="text-button" data-do="view-heartbeats" onclick={toggle}>{ say!("view-heartbeats", shown = *shows_all).to_string() }</button>
            }
            { draw_page_buttons(&ends, chart.cut_at.map(|id| id.0), &turn) }
        </>
    };
    let hint = match partition {
        Some(side) if side.is_empty() => Some(say!("stage-hint-sides").into()),
        Some(side) => Some(say!("stage-hint-side-b", servers = side).into()),
        None if sentence.is_some() || foot_lines == 0.0 => sentence.clone(),
        None => Some(say!("view-messages-hint", empty = chart.subjects.is_empty()).into()),
    };
    let foot = html! { <p class="view-foot" role="status">{ hint }</p> };
    draw_card(
        RunView::Messages,
        controls,
        draw_selectable(
            &chart.figure,
            say!("view-messages-keys").into(),
            selected,
            select,
            buttons.collect(),
        ),
        foot,
    )
}

/// The chart of the open view, or else of the latest messages.
#[component]
pub fn ExportedMessages() -> Html {
    let run_store = use_run_store();
    let latest = ChartOptions {
        width: EXPORTED.width,
        height: EXPORTED.height,
        shows_heartbeats: run_store.is_manual(),
        ..ChartOptions::default()
    };
    let (options, selected) = run_store.panel_store::<OpenChart>().read().0.unwrap_or((latest, None));
    draw_figure(&source::read_chart(&run_store, options, selected).0.figure, String::new())
}
