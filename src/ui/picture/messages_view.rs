//! The view *Messages*: who sent what to whom, and what came of it.

mod source;

use super::figure_view::{draw_figure, draw_selectable};
use super::geometry::PixelSize;
use super::shown_moment::use_shown_moment;
use super::view_card::{draw_card, draw_page_buttons, measure_body, use_choice};
use crate::i18n::say;
use crate::sim::EventId;
use crate::story::chart::ChartOptions;
use crate::ui::browser::hooks::clone;
use crate::ui::state::hooks::{use_page, use_run_store, use_view};
use crate::ui::state::page_state::RunView;
use crate::ui::state::run_store::SelectedItem;
use yew::prelude::*;

/// The size of an exported chart while the view is closed.
const EXPORTED: PixelSize = PixelSize { width: 1120.0, height: 480.0 };
/// A card of this width has room for a sentence in one line.
const WIDE: f64 = 900.0;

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

    // Every message that is delivered by hand matters.
    let is_manual = run_store.is_manual();
    let foot_lines = if card.width >= WIDE {
        1.0
    } else if selected.is_some() || entry.is_some() {
        3.0
    } else {
        0.0
    };
    let PixelSize { width, height } = measure_body(card, foot_lines);
    let options = ChartOptions {
        width,
        height,
        before: ends.last().copied().map(EventId),
        shows_heartbeats: *shows_all || is_manual,
        is_exercise: false,
    };
    let read =
        use_memo((moment, options, selected, entry), |_| source::read_chart(&run_store, options, selected));
    let (chart, sentence) = &*read;

    let open = run_store.panel_store::<OpenChart>();
    use_effect_with((options, selected), move |shown| {
        open.update(|open| open.0 = Some(*shown));
        move || open.update(|open| open.0 = None)
    });

    let select = Callback::from(clone!([read], move |key: Option<u64>| {
        if key != selected {
            choose.emit(key);
        }
        let subject = if page.tools { key.and_then(|key| read.0.subject(key)) } else { None };
        run_store.select(subject.map(|it| SelectedItem::Event(it.event)));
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
    let hint =
        (foot_lines > 0.0).then(|| say!("view-messages-hint", empty = chart.subjects.is_empty()).to_string());
    let foot = html! { <p class="view-foot" role="status">{ sentence.clone().or(hint) }</p> };
    draw_card(
        RunView::Messages,
        controls,
        draw_selectable(&chart.figure, say!("view-messages-keys").into(), selected, select),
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
