//! Compares two branches: where they diverge, and how their final states differ.

pub mod source;

use crate::browser::hooks::clone;
use crate::labels::term_class;
use crate::state::hooks::{use_run_store, use_view};
use crate::state::run_store::RunStore;
use crate::widgets::fields::select_field;
use crate::widgets::localized_html::IntoHtml;
use gloo_timers::callback::Timeout;
use source::{BranchComparisonTask, BranchComparisonView, BranchDivergenceView};
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_explain::layout::term_history::{TermHistoryLayout, TermHistorySegment};
use wavetank_explain::sentences::difference;
use wavetank_raft::RoleName;
use wavetank_timeline::compare::{COMPARED_MAX, PerComparedRun};
use wavetank_timeline::term_history::{ServerProcessStatus, ServerStatusRoleTerm};
use wavetank_timeline::{BranchId, SeekTarget};
use yew::prelude::*;

/// How many events are compared at a time, so that the page stays responsive.
const EVENTS_PER_SLICE: u64 = 2000;
/// The width of a term history and the height of a server's lane, in SVG units.
const WIDTH: f64 = 280.0;
const LANE: f64 = 14.0;
/// The left margin, which holds the servers' names.
const LEFT: f64 = 24.0;

/// A running or finished comparison, with the names and IDs of its branches.
#[derive(Default)]
struct BranchComparisonPanelState {
    comparer: BranchComparisonTask,
    names: PerComparedRun<String>,
    ids: Option<PerComparedRun<BranchId>>,
}

/// Lets the user choose two branches and compare them.
#[component]
pub fn BranchComparisonPanel() -> Html {
    let run_store = use_run_store();
    let known = use_view(source::branches);
    let chosen = use_state(|| [None::<BranchId>; 2]);
    let work = use_mut_ref(BranchComparisonPanelState::default);
    let update = use_force_update();

    // Each rendering schedules the next slice, so the work ends with the panel.
    use_effect(clone!([work, update], move || {
        let is_busy = work.borrow().comparer.is_busy();
        let go_on = move || {
            work.borrow_mut().comparer.advance(EVENTS_PER_SLICE);
            update.force_update();
        };
        let timer = is_busy.then(|| Timeout::new(0, go_on));
        move || drop(timer)
    }));

    let (all, current) = &*known;
    if all.len() < 2 {
        return html! {};
    }

    let is_there = |id: &BranchId| all.iter().any(|(other, _)| other == id);
    let first = chosen[0].filter(is_there).unwrap_or(*current);
    let another = || all.iter().map(|(id, _)| *id).find(|id| *id != first);
    let other = source::parent(&run_store, first).or_else(another).unwrap_or(first);
    let ids = [first, chosen[1].filter(is_there).unwrap_or(other)];

    let compare = clone!([run_store, work, update, all], move |_: MouseEvent| {
        let names = ids.map(|id| {
            let name = all.iter().find(|(other, _)| *other == id).map(|(_, name)| name.clone());
            say!("quoted", text = name.unwrap_or_default()).into()
        });
        let comparer = BranchComparisonTask::start(&run_store, ids);
        *work.borrow_mut() = BranchComparisonPanelState { comparer, names, ids: Some(ids) };
        update.force_update();
    });

    let select = |at: usize, label: LocalizedText| {
        let choices = all.iter().enumerate().map(|(n, (id, name))| (*id, n, name));
        let choose = clone!([chosen], move |id| {
            let mut new = *chosen;
            new[at] = Some(id);
            chosen.set(new);
        });
        html! { <label>{ label.clone() }{ select_field(["compare-0", "compare-1"][at], label, choices, ids[at], choose) }</label> }
    };

    let same = ids[0] == ids[1];
    let work = work.borrow();
    html! {
        <section class="compare" aria-label={say!("panel-compare").to_string()}>
            <h3>{ say!("panel-compare").into_html() }</h3>
            <div class="group">
                { select(0, say!("panel-compare-first")) }
                { select(1, say!("panel-compare-second")) }
                <button type="button" class="button" data-do="compare" onclick={compare} disabled={same} title={say!("panel-compare-hint", same).to_string()}>{ say!("panel-compare-start").into_html() }</button>
            </div>
            <div role="status">
                if work.comparer.is_busy() { <p>{ say!("panel-compare-busy").into_html() }</p> }
                { for work.comparer.result(WIDTH - LEFT).zip(work.ids).map(|(result, ids)| draw_comparison(&run_store, &result, ids, &work.names)) }
            </div>
        </section>
    }
}

pub fn draw_comparison(
    run_store: &RunStore,
    result: &BranchComparisonView,
    ids: PerComparedRun<BranchId>,
    names: &PerComparedRun<String>,
) -> Html {
    let [a, b] = names.each_ref().map(String::as_str);
    let parted = result.divergence.as_ref();
    html! {
        <div class="compare-result" data-parted={parted.map(|parted| parted.same.to_string())}>
            { match parted {
                None => html! { <p>{ say!("panel-compare-equal", one = a, other = b).into_html() }</p> },
                Some(parted) => draw_divergence(run_store, parted, ids, names),
            } }
            if result.cut_short {
                <p>{ say!("panel-compare-cut", events = COMPARED_MAX).into_html() }</p>
            }
            { draw_term_histories(result, names) }
            if parted.is_some() {
                <h4>{ say!("panel-compare-end").into_html() }</h4>
                if result.differences.is_empty() { <p>{ say!("panel-compare-same-end").into_html() }</p> }
                <ul>{ for result.differences.iter().enumerate().map(|(n, it)| html! { <li key={n}>{ difference(it, [a, b]) }</li> }) }</ul>
            }
        </div>
    }
}

fn draw_divergence(
    run_store: &RunStore,
    parted: &BranchDivergenceView,
    ids: PerComparedRun<BranchId>,
    names: &PerComparedRun<String>,
) -> Html {
    let BranchDivergenceView { same, same_until_us, next } = parted;
    let row = |at: usize| {
        let (run_store, id, same, there) = (run_store.clone(), ids[at], *same, next[at].is_some());
        let go = move |_: MouseEvent| {
            run_store.switch(id);
            if source::is_shown(&run_store, id) {
                run_store.seek(SeekTarget::Events(same + u64::from(there)));
            }
        };

        let branch = names[at].clone();
        let words = match &next[at] {
            Some((at_us, what)) => {
                say!(
                    "panel-compare-next",
                    branch,
                    at = LocalizedTextArgument::Moment(*at_us),
                    what = what.clone()
                )
            }
            None => say!("panel-compare-over", branch),
        };
        html! {
            <li key={at}>
                <span>{ words.into_html() }</span>
                { " " }
                <button type="button" class="button small" data-go={at.to_string()} onclick={go} title={say!("panel-compare-go-hint").to_string()}>{ say!("panel-compare-go").into_html() }</button>
            </li>
        }
    };

    let until =
        say!("panel-compare-until", events = *same, at = LocalizedTextArgument::Moment(*same_until_us));
    html! { <><p>{ until.into_html() }</p><ul>{ row(0) }{ row(1) }</ul></> }
}

/// Draws both term histories on one time axis, and marks where they diverge.
fn draw_term_histories(result: &BranchComparisonView, names: &PerComparedRun<String>) -> Html {
    let BranchComparisonView { term_histories: pictures, window, end_us, .. } = result;
    let parted = result.divergence.as_ref().map(|parted| window.x(parted.same_until_us as f64));
    html! {
        <>
            { for pictures.iter().enumerate().map(|(at, picture)| draw_term_history(at, picture, &names[at], parted)) }
            <p class="faint compare-axis"><span>{ "0" }</span><span>{ LocalizedTextArgument::Moment(*end_us).to_string() }</span></p>
            <p class="faint">{ say!("panel-compare-key").into_html() }</p>
        </>
    }
}

fn draw_term_history(at: usize, picture: &TermHistoryLayout, name: &str, parted: Option<f64>) -> Html {
    let height = LANE * picture.lanes.len() as f64;
    html! {
        <figure key={at} class="compare-tape">
            <figcaption>{ name }</figcaption>
            <svg viewBox={format!("0 0 {WIDTH} {height}")} role="img" aria-label={say!("panel-compare-lanes", branch = name).to_string()}>
                { for picture.lanes.iter().enumerate().map(|(lane, stretches)| {
                    let y = LANE * lane as f64;
                    html! {
                        <g key={lane}>
                            <text class="compare-name" x="0" y={(y + LANE - 2.5).to_string()}>{ format!("S{}", lane + 1) }</text>
                            { for stretches.iter().enumerate().map(|(n, stretch)| draw_role_bar(n, y, stretch)) }
                        </g>
                    }
                }) }
                { for parted.map(|x| html! { <line class="compare-parted" x1={(LEFT + x).to_string()} x2={(LEFT + x).to_string()} y1="0" y2={height.to_string()} /> }) }
            </svg>
        </figure>
    }
}

fn draw_role_bar(n: usize, y: f64, stretch: &TermHistorySegment<ServerStatusRoleTerm>) -> Html {
    let TermHistorySegment { x, end, point, .. } = *stretch;
    let height = match (point.what.life, point.what.role) {
        (ServerProcessStatus::Down | ServerProcessStatus::Retired, _) => 0.0,
        (_, RoleName::Leader) => LANE - 2.0,
        (_, RoleName::Candidate | RoleName::PreCandidate) => LANE / 2.0,
        (_, RoleName::Follower) => 3.0,
    };

    let term = point.what.term;
    let place = |value: f64| format!("{value:.2}");
    html! {
        <g key={n} class={term_class(term)}>
            <rect x={place(LEFT + x)} y={place(y + LANE - 1.0 - height)} width={place((end - x).max(0.5))} height={place(height)} />
            if end - x > 14.0 && point.what.role == RoleName::Leader && height > 0.0 {
                <text x={place(LEFT + x + 3.0)} y={place(y + LANE - 2.5)}>{ term.to_string() }</text>
            }
        </g>
    }
}
