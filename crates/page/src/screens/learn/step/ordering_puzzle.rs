//! The list in which the learner orders events. It uses buttons instead of dragging, for keyboards, touch and
//! screen readers.

use crate::browser::dom;
use crate::browser::hooks::clone;
use crate::screens::learn::playing::scripted_run_playback;
use crate::screens::learn::state::lesson_progress_store;
use crate::state::hooks::use_page;
use crate::widgets::button::button;
use crate::widgets::fields::on_submit;
use crate::widgets::localized_html::IntoHtml;
use std::rc::Rc;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_lessons::{OrderingPuzzle, OrderingPuzzleVerdict};
use yew::prelude::*;

/// The element id of the form, which the main button submits.
pub const SORTING_FORM: &str = "sorting";

#[derive(Clone, PartialEq, Properties)]
pub struct OrderingPuzzleListProps {
    pub sorting: Rc<OrderingPuzzle>,
}

/// The learner's current order, and the verdict on it.
#[derive(Clone, Default)]
struct OrderingPuzzleState {
    lines: Vec<usize>,
    left_out: Vec<usize>,
    /// The event that was moved last, and the button that did it.
    moved: Option<(usize, &'static str)>,
    verdict: Option<(OrderingPuzzleVerdict, LocalizedText)>,
    /// The number of checks so far. Only the first counts towards the score.
    checks: u32,
}

impl OrderingPuzzleState {
    /// Returns a changed copy, without the outdated verdict.
    fn change(&self, change: impl FnOnce(&mut OrderingPuzzleState)) -> OrderingPuzzleState {
        let mut order = OrderingPuzzleState { verdict: None, moved: None, ..self.clone() };
        change(&mut order);
        order
    }
}

/// The reorderable list of events, and the verdict.
#[component]
pub fn OrderingPuzzleList(OrderingPuzzleListProps { sorting }: &OrderingPuzzleListProps) -> Html {
    let page = use_page();
    let order = use_state(|| OrderingPuzzleState {
        lines: (0..sorting.events.len()).collect(),
        ..OrderingPuzzleState::default()
    });

    // Keep the focus on the line that was moved.
    use_effect_with((order.moved, order.lines.clone()), |(moved, _)| {
        if let Some((event, way)) = moved {
            dom::focus(dom::query(&format!(".sorting [data-event='{event}'] [data-move={way}]")));
        }
    });
    // Scroll to the verdict, since the list above it may overflow the card.
    use_effect_with(order.checks, |_| {
        dom::query(".sorting [data-right]").inspect(|verdict| verdict.scroll_into_view_with_bool(false));
    });

    let text = |event: usize| html! { <>{ sorting.events[event].text.clone() }{ say!("full-stop") }</> };
    let mover = |way: &'static str,
                 mark: &'static str,
                 label: LocalizedText,
                 idle: bool,
                 change: Rc<dyn Fn(&mut OrderingPuzzleState)>| {
        let order = order.clone();
        let onclick = move |_: MouseEvent| {
            if !idle {
                order.set(order.change(&*change));
            }
        };
        html! { <button type="button" class="button small" data-move={way} aria-label={label.to_string()} title={label.to_string()} aria-disabled={idle.to_string()} {onclick}>{ mark }</button> }
    };

    let last = order.lines.len().saturating_sub(1);
    let line = |(at, &event): (usize, &usize)| {
        let swap = move |way: &'static str, other: usize| -> Rc<dyn Fn(&mut OrderingPuzzleState)> {
            Rc::new(move |order: &mut OrderingPuzzleState| {
                order.lines.swap(at, other);
                order.moved = Some((event, way));
            })
        };
        let leave = Rc::new(move |order: &mut OrderingPuzzleState| {
            order.lines.remove(at);
            order.left_out.push(event);
        });
        html! {
            <li key={event} data-event={event.to_string()}>
                <span>{ text(event) }</span>
                { mover("up", "↑", say!("sort-up", line = at + 1), at == 0, swap("up", at.saturating_sub(1))) }
                { mover("down", "↓", say!("sort-down", line = at + 1), at == last, swap("down", (at + 1).min(last))) }
                { mover("out", "✕", say!("sort-out", line = at + 1), false, leave) }
            </li>
        }
    };
    let left = |&event: &usize| {
        let back = Rc::new(move |order: &mut OrderingPuzzleState| {
            order.left_out.retain(|other| *other != event);
            order.lines.push(event);
        });
        html! { <li key={event}><s>{ text(event) }</s>{ " " }{ mover("back", "↩", say!("sort-back"), false, back) }</li> }
    };

    let check = clone!([order, sorting, page], move || {
        let (verdict, _) = sorting.judge(&order.lines);
        let message = sorting.said(&verdict, &order.lines);
        if order.checks == 0 {
            lesson_progress_store::count_answer(&page, verdict == OrderingPuzzleVerdict::Right);
        }
        lesson_progress_store::update_lesson(&page, |open| {
            open.step_state.is_sorted = verdict == OrderingPuzzleVerdict::Right;
        });
        order.set(OrderingPuzzleState {
            verdict: Some((verdict, message)),
            checks: order.checks + 1,
            ..(*order).clone()
        });
    });
    let help = clone!([order, odd = sorting.odd], move || {
        order.set(order.change(|order| {
            let back = std::mem::replace(&mut order.left_out, vec![odd]);
            order.lines.retain(|event| *event != odd);
            order.lines.extend(back.into_iter().filter(|event| *event != odd));
        }));
    });

    let verdict = |(verdict, message): &(OrderingPuzzleVerdict, LocalizedText)| {
        let right = *verdict == OrderingPuzzleVerdict::Right;
        let watch = clone!([page, sorting, order], move || scripted_run_playback::show_order(
            &page,
            &sorting,
            &order.lines
        ));
        html! {
            <div data-right={right.to_string()}>
                <p class={if right { "is-right" } else { "is-wrong" }}>{ message.clone().into_html() }</p>
                { button("sort-watch", say!("sort-watch"), "small", watch) }
            </div>
        }
    };

    let moved =
        order.moved.and_then(|(event, _)| Some((order.lines.iter().position(|it| *it == event)?, event)));
    html! {
        <form id={SORTING_FORM} class="sorting" onsubmit={on_submit(check)}>
            <ol>{ for order.lines.iter().enumerate().map(line) }</ol>
            if !order.left_out.is_empty() {
                <p>{ say!("sort-left-out").into_html() }</p>
                <ul class="plain">{ for order.left_out.iter().map(left) }</ul>
            }
            <p class="unseen" role="status">
                if let Some((at, event)) = moved { { say!("sort-moved", line = at + 1, lines = order.lines.len(), event = sorting.events[event].text.clone()) } }
            </p>
            <p>{ button("sort-help", say!("sort-help"), "small", help) }</p>
            <div role="status">{ for order.verdict.iter().map(verdict) }</div>
        </form>
    }
}
