//! The event feed: one sentence for each event, newest last.
//!
//! By default it shows only key events, and folds each election into one line. It follows new events unless
//! the user has scrolled up. Clicking a line shows the rules that were applied in its event.

pub mod source;

use crate::browser::dom;
use crate::browser::hooks::{clone, use_element};
use crate::browser::scrolling::scroll_into_view;
use crate::labels;
use crate::state::hooks::{use_run_store, use_store, use_view, use_view_of};
use crate::state::run_store::{RunStore, SelectedItem};
use crate::widgets::button::button;
use crate::widgets::fields::value_of;
use crate::widgets::glossary_tooltip::with_tooltips;
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::nowrap_durations::with_nowrap_durations;
use source::{EventFeedCache, EventFeedLine, EventFeedLineKind, EventFeedView};
use std::cell::RefCell;
use std::rc::Rc;
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_explain::sentences::{EventCategory, EventFilter, decides, describe_guard};
use wavetank_raft::{Guard, ServerId, Term};
use wavetank_sim::{Event, EventId};
use wavetank_timeline::SeekTarget;
use web_sys::Element;
use yew::prelude::*;

/// A scroll position within this many pixels of the bottom still counts as the bottom.
const NEAR_PX: i32 = 40;
/// From this time on, times are always shown without fractions of a millisecond.
const FRACTIONS_UNTIL_MS: u64 = 10_000;

/// The filter that the user has chosen, if any. It outlives the panel.
#[derive(Default)]
pub struct ChosenEventFilter(pub Option<EventFilter>);

/// Returns the feed's current filter, which defaults to key events.
#[must_use]
pub fn filter(run_store: &RunStore) -> EventFilter {
    run_store.panel_store::<ChosenEventFilter>().read().0.unwrap_or(EventFilter::STORY)
}

/// The list of events, with its filter and paging buttons.
#[component]
pub fn EventFeed() -> Html {
    let run_store = use_run_store();
    let cache = use_mut_ref(EventFeedCache::default);
    let chosen = use_store(run_store.panel_store::<ChosenEventFilter>());
    let filter = filter(&run_store);

    // A stack with the last event of each page that the user went back to. Empty while following new events.
    let pages = use_state(Vec::<EventId>::new);
    let open = use_state(|| None::<EventId>);
    let election = use_state(|| None::<Term>);

    let until = pages.last().copied();
    let shown = use_view_of(run_store.clone(), (filter, until), move |run_store, (filter, until)| {
        cache.borrow_mut().view(run_store, *filter, *until)
    });

    // A new run starts at its newest event, with nothing expanded.
    let generation = use_view(RunStore::generation);
    use_effect_with(
        *generation,
        clone!([pages, open, election], move |_: &u64| {
            pages.set(Vec::new());
            open.set(None);
            election.set(None);
        }),
    );

    // The style sheet puts the scroll origin at the bottom, so the list stays there as events arrive.
    let list = use_element(until, move |list: Element| until.is_none().then(|| list.set_scroll_top(0)));
    let set_filter = Callback::from(clone!([pages], move |new| {
        chosen.update(|chosen| chosen.0 = Some(new));
        pages.set(Vec::new());
    }));

    let last = shown.rows.last().map(|row| row.event());
    let toggle =
        Callback::from(clone!([open, election, pages], move |EventFeedLine { row, kind }: EventFeedLine| {
            if let EventFeedLineKind::Election { open, .. } = kind {
                election.set(if open { None } else { row.election });
            } else if *open == Some(row.event()) {
                open.set(None);
            } else {
                // Freeze the list, so that new events do not push the expanded row away.
                if pages.is_empty() {
                    pages.set(last.into_iter().collect());
                }
                open.set(Some(row.event()));
            }
        }));

    let reading = use_mut_ref(|| false);
    let note_reading =
        Callback::from(clone!([reading], move |is_reading: bool| *reading.borrow_mut() |= is_reading));
    let onwheel = note_reading.reform(|event: WheelEvent| event.delta_y() < 0.0);
    let onkeydown = note_reading.reform(|event: KeyboardEvent| {
        dom::focus_adjacent_row(&event, ".feed-row");
        ["ArrowUp", "PageUp", "Home"].contains(&event.key().as_str())
    });

    // Scrolling up freezes the list. Scrolling back to the bottom resumes it.
    let onscroll = clone!([list, pages, shown, reading], move |_| {
        let Some(list) = list.cast::<Element>() else { return };
        let away = -list.scroll_top();
        match (pages.as_slice(), shown.rows.last()) {
            ([], Some(last)) if away > NEAR_PX && *reading.borrow() => pages.set(vec![last.event()]),
            ([_], _) if away <= 1 => {
                *reading.borrow_mut() = false;
                pages.set(Vec::new());
            }
            _ => {}
        }
    });

    // Only one row is a tab stop. The arrow keys reach the others.
    let lines = shown.lines(*election);
    let is_open = |line: &EventFeedLine| match line.kind {
        EventFeedLineKind::Election { open, .. } => open,
        _ => *open == Some(line.row.event()),
    };
    let stop = lines.iter().rposition(is_open).or(lines.len().checked_sub(1));

    html! {
        <div class="feed">
            <EventFeedFilter {filter} servers={shown.servers} on_change={set_filter.clone()} />
            <div class="feed-scroll" ref={list.clone()} {onscroll} {onkeydown}
                {onwheel} ontouchmove={note_reading.reform(|_| true)} onpointerdown={note_reading.reform(|_| true)} tabindex="0"
                role="region" aria-label={say!("panel-feed").to_string()}>
                <div class="feed-window">
                    if !shown.more_before { <p class="feed-begin">{ say!("panel-feed-begin").into_html() }</p> }
                    { draw_earlier_button(&pages, &shown) }
                    <ol class="feed-rows">
                        { for lines.iter().enumerate().map(|(at, line)| html! {
                            <EventFeedRow key={line_key(line)} line={line.clone()} open={is_open(line)} stop={stop == Some(at)}
                                exact={!filter.story} on_toggle={toggle.clone()} />
                        }) }
                    </ol>
                    if filter == EventFilter::STORY && !shown.rows.is_empty() {
                        { draw_heartbeats_note(shown.heartbeats_after, &list, set_filter.clone()) }
                    }
                    if shown.rows.is_empty() && shown.has_events { <p class="feed-empty">{ say!("panel-feed-filtered").into_html() }</p> }
                </div>
            </div>
            { draw_later_buttons(&pages, &reading) }
        </div>
    }
}

/// Returns a line's Yew key. An election's summary shares its event with one of its steps, but needs its own
/// key.
fn line_key(line: &EventFeedLine) -> u64 {
    line.row.event().0 * 2 + u64::from(matches!(line.kind, EventFeedLineKind::Election { .. }))
}

/// Whether the user has touched the list since it was last at the bottom. If not, a scroll event came from
/// the page or the browser.
type UserScrolledFlag = Rc<RefCell<bool>>;

fn draw_earlier_button(pages: &UseStateHandle<Vec<EventId>>, shown: &Rc<EventFeedView>) -> Html {
    if !shown.more_before {
        return Html::default();
    }
    let Some(middle) = shown.rows.get(shown.rows.len() / 2) else { return Html::default() };

    // The earlier page ends in the middle of this one, so the two overlap.
    let pages = pages.clone();
    let middle = middle.event();
    let last = shown.rows.last().map(|row| row.event());
    let onclick = Callback::from(move |_: MouseEvent| {
        let mut back = (*pages).clone();
        if back.is_empty() {
            back.extend(last);
        }
        back.push(middle);
        pages.set(back);
    });

    html! { <button type="button" class="feed-more" {onclick}>{ say!("panel-feed-earlier").into_html() }</button> }
}

fn draw_later_buttons(pages: &UseStateHandle<Vec<EventId>>, reading: &UserScrolledFlag) -> Html {
    if pages.is_empty() {
        return Html::default();
    }

    let back =
        Callback::from(clone!([pages], move |_: MouseEvent| pages.set(pages[..pages.len() - 1].to_vec())));
    let now = Callback::from(clone!([pages, reading], move |_: MouseEvent| {
        *reading.borrow_mut() = false;
        pages.set(Vec::new());
    }));

    html! {
        <div class="feed-newest">
            if pages.len() > 1 {
                <button type="button" onclick={back}>{ say!("panel-feed-later").into_html() }</button>
            }
            <button type="button" onclick={now}>{ say!("panel-feed-newest").into_html() }</button>
        </div>
    }
}

/// Draws the note that only heartbeats have followed the last row. Unless that `holds`, the note is invisible
/// but keeps its space, so that the rows do not jump.
fn draw_heartbeats_note(holds: bool, list: &NodeRef, set_filter: Callback<EventFilter>) -> Html {
    let list = list.clone();
    let onclick = move |_: MouseEvent| {
        set_filter.emit(EventFilter::ALL);
        // Move the focus to the list, since this button is about to disappear.
        dom::focus(list.cast());
    };

    html! {
        <p class={classes!("feed-routine", holds.then_some("holds"))}>
            { say!("panel-feed-routine") }{ " " }
            <button type="button" {onclick}>{ say!("panel-feed-every").into_html() }</button>
        </p>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct EventFeedFilterProps {
    filter: EventFilter,
    servers: u8,
    on_change: Callback<EventFilter>,
}

/// The controls that choose which events the feed shows.
#[component]
fn EventFeedFilter(props: &EventFeedFilterProps) -> Html {
    let EventFeedFilterProps { filter, servers, on_change } = props.clone();
    let onchange = on_change.reform(move |event: web_sys::Event| filter.of(value_of(&event).parse().ok()));
    let toggle_key_events = on_change.reform(move |_| filter.toggled_key_events());
    let kinds: &[EventCategory] = if filter.story { &[] } else { &EventCategory::ALL };

    html! {
        <div class="feed-filter" role="group" aria-label={say!("panel-feed-filter").to_string()}>
            <button type="button" class="feed-kind" data-do="story" aria-pressed={filter.story.to_string()} onclick={toggle_key_events} title={say!("panel-feed-story-hint").to_string()}>{ say!("panel-feed-story").into_html() }</button>
            <label for="feed-server">{ say!("panel-feed-server").into_html() }</label>
            <select id="feed-server" {onchange}>
                    <option value="" selected={filter.server.is_none()}>{ say!("panel-feed-all").into_html() }</option>
                    { for ServerId::first(servers).map(|id| html! {
                        <option key={id.number()} value={id.to_string()} selected={filter.server == Some(id)}>
                            { id.to_string() }
                        </option>
                    }) }
            </select>
            { for kinds.iter().map(|&kind| {
                let onclick = on_change.reform(move |_| filter.toggled(kind));
                html! {
                    <button key={kind.name()} type="button" class={classes!("feed-kind", kind.name())}
                        aria-pressed={filter.shows(kind).to_string()} {onclick}>
                        { say!("panel-feed-kind", kind = kind.name()).into_html() }
                    </button>
                }
            }) }
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct EventFeedRowProps {
    line: EventFeedLine,
    open: bool,
    /// Whether the time has fractions of a millisecond, to distinguish neighbouring events.
    exact: bool,
    /// Whether this row is the list's tab stop.
    stop: bool,
    on_toggle: Callback<EventFeedLine>,
}

/// Draws one event, or the summary of one election.
#[component]
fn EventFeedRow(props: &EventFeedRowProps) -> Html {
    let EventFeedRowProps { line: EventFeedLine { row, kind }, open, exact, stop, on_toggle } = props;
    let tabindex = if *stop { "0" } else { "-1" };
    let run_store = use_run_store();

    // An expanded row may be taller than the list, so scroll its first line into view.
    let is_open = *open;
    let line = use_element(is_open, move |line| is_open.then(|| scroll_into_view(&line)));
    let onclick = on_toggle.reform(clone!([line = props.line.clone()], move |_| line.clone()));

    let (class, text, steps) = match kind {
        EventFeedLineKind::Event => (None, &row.sentence.text, None),
        EventFeedLineKind::Step => (Some("feed-step"), &row.sentence.text, None),
        EventFeedLineKind::Election { steps, summary, .. } => {
            (Some("feed-election"), summary.as_ref().unwrap_or(&row.sentence.text), Some(*steps))
        }
    };

    let ms = row.at_us / 1000;
    let time = if !exact && ms < FRACTIONS_UNTIL_MS {
        say!("time-ms", number = ms.to_string()).into()
    } else {
        LocalizedTextArgument::Moment(row.at_us)
    };

    html! {
        <li class={classes!("feed-row", row.sentence.kind.name(), class, open.then_some("open"))}
            data-server={row.sentence.about.server.map(|server| server.to_string())}>
            <button ref={line} type="button" class="feed-line" aria-expanded={open.to_string()} {tabindex} {onclick}>
                <span class="feed-time">{ time.to_string() }</span>
                <span class="feed-text">
                    { with_nowrap_durations(&text.to_string()) }{ say!("full-stop") }
                    if let Some(count) = steps { <span class="feed-section">{ " " }{ say!("panel-feed-steps", count) }</span> }
                </span>
            </button>
            if *open && steps.is_none() {
                { draw_event_buttons(&run_store, row.event(), row.sentence.citation()) }
                { draw_decisions_of(&run_store, row.event()) }
            }
        </li>
    }
}

/// Draws an event's *Why?* button, the button that seeks to it, and its sections of the paper.
fn draw_event_buttons(run_store: &RunStore, id: EventId, sections: String) -> Html {
    let ask = clone!([run_store], move || run_store
        .selection()
        .set(Some(SelectedItem::Question(run_store.why_question(id)))));
    let run_store = run_store.clone();
    let show = move || run_store.seek(SeekTarget::Events(id.0 + 1));

    html! {
        <p class="feed-why">
            { button("why", say!("panel-caption-why"), "small", ask) }
            { button("show-moment", say!("panel-feed-show"), "small", show) }
            if !sections.is_empty() {
                <span class="feed-section" title={say!("page-help-sources").to_string()}>{ say!("panel-feed-sections", sections).into_html() }</span>
            }
        </p>
    }
}

/// Draws the rule decisions of event `id`, or a note if the trace no longer has it.
pub fn draw_decisions_of(run_store: &RunStore, id: EventId) -> Html {
    let Some(event) = run_store.event(id) else {
        return html! { <p class="feed-guards">{ say!("panel-feed-gone").into_html() }</p> };
    };
    draw_decisions(&event)
}

/// Lists each decision that a rule made in `event`.
pub fn draw_decisions(event: &Event) -> Html {
    if event.guards.is_empty() {
        return html! { <p class="feed-guards">{ say!("panel-no-decision").into_html() }</p> };
    }

    html! {
        <ul class="feed-guards">
            { for event.guards.iter().enumerate().map(|(n, guard)| draw_decision(event, n, guard)) }
        </ul>
    }
}

fn draw_decision(event: &Event, n: usize, guard: &Guard) -> Html {
    let (class, sign) = decision_style(guard);
    let decisive = decides(event, guard.rule).then_some("decisive");

    html! {
        <li key={n} class={classes!(class, decisive)}>
            <span class="feed-verdict" aria-hidden="true">{ sign }</span>
            <span>
                { with_tooltips(labels::clause_to_sentence(describe_guard(guard)), false) }
                <span class="feed-section" title={say!("page-help-sources").to_string()}>
                    { " " }{ say!("panel-by-rule", rule = guard.rule.title(), section = guard.rule.section()) }
                </span>
            </span>
        </li>
    }
}

/// Returns a decision's CSS class and symbol. The symbol avoids relying on colour alone.
fn decision_style(guard: &Guard) -> (&'static str, &'static str) {
    if guard.broken() {
        ("broken", "⚠")
    } else if guard.refused() {
        ("turned", "●")
    } else {
        ("passed", "✓")
    }
}
