//! A printable exercise made from a run: the initial logs, the messages, blank logs to fill in, and
//! an answer key on its own page.

use crate::browser::hooks::clone;
use crate::labels::command_text;
use crate::picture::figure_view::draw_figure;
use crate::picture::role_key;
use crate::state::hooks::{use_run_store, use_view};
use crate::state::run_store::RunStore;
use crate::state::run_store::sides::cuts_before;
use crate::widgets::button::button;
use crate::widgets::dialog::use_paused;
use crate::widgets::fields::value_of;
use crate::widgets::html_builders::{list, print_only, wrap_in_element};
use crate::widgets::localized_html::IntoHtml;
use std::collections::VecDeque;
use std::sync::Arc;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_explain::layout::figure::Figure;
use wavetank_explain::story::chart::{ChartOptions, MessageChart};
use wavetank_sim::{Event, Server};
use wavetank_timeline::{Recording, Run, RunTimestamp, TermHistory};
use yew::prelude::*;

/// The default number of events in the diagram, and the most that are legible on paper.
const EVENTS: u64 = 40;
const EVENTS_MAX: usize = 400;
/// The default and maximum numbers of actions, for a run in manual mode.
const ACTIONS: usize = 16;
const ACTIONS_MAX: usize = 60;
/// The diagram on the page, in pixels: its width, and the height of a row.
const WIDTH: f64 = 1080.0;
const ROW: f64 = 42.0;
/// The maximum and minimum numbers of log columns. The minimum keeps a blank log from giving away its length.
const COLUMNS_MAX: u64 = 8;
const COLUMNS_LEAST: u64 = 6;

/// A server's row in a table of logs.
#[derive(Clone, Debug, PartialEq)]
struct HandoutLogRow {
    server: String,
    role: LocalizedText,
    term: u64,
    commit: u64,
    /// The index of the first of `entries`, which are pairs of term and command.
    first: u64,
    entries: Vec<(u64, String)>,
}

/// The contents of a handout.
#[derive(Clone, Debug, PartialEq)]
struct HandoutContent {
    /// The start of the excerpt: in milliseconds, or in manual mode as a number of actions. `to` has the same
    /// unit.
    from: u64,
    to: u64,
    /// The start and end times; `None` in manual mode.
    times_us: Option<(u64, u64)>,
    /// Sentences on the initial state that the table of logs does not show.
    givens: Vec<String>,
    steps: Vec<String>,
    charts: Vec<Figure>,
    before: Vec<HandoutLogRow>,
    after: Vec<HandoutLogRow>,
    columns: (u64, u64),
}

impl HandoutLogRow {
    fn of(server: &Server) -> HandoutLogRow {
        let log = server.node.log();
        let role = if server.up { role_key(server.node.role().name()) } else { "crashed" };
        HandoutLogRow {
            server: server.node.id().to_string(),
            role: say!("stage-role", role),
            term: server.node.term().0,
            commit: server.node.commit().0,
            first: log.first_index().0,
            entries: log.iter().map(|entry| (entry.term.0, command_text(&entry.payload))).collect(),
        }
    }

    fn all(run: &Run) -> Vec<HandoutLogRow> {
        run.world().servers().iter().filter(|server| !server.retired).map(HandoutLogRow::of).collect()
    }

    fn last(&self) -> u64 {
        self.first + self.entries.len() as u64 - 1
    }
}

/// The part of the run that a handout covers. It ends at the current moment.
struct HandoutRunExcerpt {
    before: Option<Run>,
    events: Vec<Arc<Event>>,
    from: u64,
    to: u64,
    times_us: Option<(u64, u64)>,
}

impl HandoutRunExcerpt {
    /// Starts the excerpt at `from_ms`. By default it covers the last [`EVENTS`] events.
    fn from_time(run_store: &RunStore, from_ms: Option<u64>) -> HandoutRunExcerpt {
        let (now, to_us) = run_store.with_run(|run| (run.world().events(), run.world().now_us()));
        let known = run_store
            .with_timeline(|timeline| timeline.trace(now.saturating_sub(EVENTS_MAX as u64), now, EVENTS_MAX));
        let earliest_us = known.first().filter(|event| event.id.0 > 0).map_or(0, |event| event.at_us + 1);
        let usual_us =
            known.get(known.len().saturating_sub(EVENTS as usize)).map_or(to_us, |event| event.at_us);
        let from_us = from_ms.map_or(usual_us, |ms| ms.saturating_mul(1000)).max(earliest_us).min(to_us);

        // Take the state before anything happens at `from_us`, including actions.
        let before = run_store.with_run(|run| {
            let actions = run.actions().partition_point(|done| done.when.at_us < from_us);
            after_actions(run, actions, RunTimestamp { at_us: from_us, k: 0 })
        });
        let events = known[known.partition_point(|event| event.at_us < from_us)..].to_vec();
        HandoutRunExcerpt {
            before,
            events,
            from: from_us / 1000,
            to: to_us / 1000,
            times_us: Some((from_us, to_us)),
        }
    }

    /// Starts the excerpt after `from` actions. By default it covers a walkthrough's current step, or else
    /// the last [`ACTIONS`] actions.
    fn from_action_count(run_store: &RunStore, from: Option<u64>) -> HandoutRunExcerpt {
        let (now, all) = run_store.with_run(|run| (run.world().events(), run.actions().len()));
        let since = |event: u64| run_store.with_timeline(|timeline| timeline.trace(event, now, EVENTS_MAX));
        let step = run_store
            .walkthroughs()
            .walkthrough()
            .and_then(|shown| Some(shown.steps.get(shown.done.checked_sub(2)?)?.until));
        let last = step.map_or(ACTIONS, |event| {
            since(event).iter().filter(|event| super::exercise_text::is_action(event)).count()
        });
        let from = from.map_or(all.saturating_sub(last), |from| from.min(all as u64) as usize);
        let from = from.max(all.saturating_sub(ACTIONS_MAX));

        let before = run_store.with_run(|run| {
            after_actions(run, from, run.actions().get(from).map_or(run.stamp(), |next| next.when))
        });
        let events = since(before.as_ref().map_or(now, |run| run.world().events()));
        HandoutRunExcerpt { before, events, from: from as u64, to: all as u64, times_us: None }
    }
}

/// Replays a run up to `end`, with only its first `count` actions.
fn after_actions(run: &Run, count: usize, end: RunTimestamp) -> Option<Run> {
    let mut recording = Recording { end, ..run.recording() };
    recording.actions.truncate(count);
    Run::replay(&recording).ok()
}

/// Draws all of these events, in as many charts as they need.
fn draw_charts(run: &Run, events: &VecDeque<Arc<Event>>, history: &TermHistory) -> Vec<Figure> {
    let earlier_cuts = cuts_before(history, events.front().map(|it| it.id));
    let height = ROW * (run.world().servers().len() as f64 + 1.5);
    let options =
        ChartOptions { width: WIDTH, height, earlier_cuts, is_exercise: true, ..ChartOptions::default() };
    let shows_heartbeats =
        run.world().is_manual() || MessageChart::new(run, events, options).subjects.is_empty();

    let draw = |before| MessageChart::new(run, events, ChartOptions { before, shows_heartbeats, ..options });
    let charts = std::iter::successors(Some(draw(None)), |later| later.cut_at.map(|cut| draw(Some(cut))));
    let mut figures = Vec::from_iter(charts.map(|chart| chart.figure));
    figures.reverse();
    figures
}

impl HandoutContent {
    fn of(run_store: &RunStore, from: Option<u64>) -> HandoutContent {
        let is_manual = run_store.with_run(|run| run.world().is_manual());
        let HandoutRunExcerpt { before, events, from, to, times_us } = if is_manual {
            HandoutRunExcerpt::from_action_count(run_store, from)
        } else {
            HandoutRunExcerpt::from_time(run_store, from)
        };
        let after = run_store.with_run(HandoutLogRow::all);
        let steps = super::exercise_text::describe_actions(&events, is_manual);
        let charts = run_store.with_timeline(|it| draw_charts(it.run(), &events.into(), it.term_history()));

        let givens = before.as_ref().map(super::exercise_text::describe_given_state).unwrap_or_default();
        let before = before.as_ref().map(HandoutLogRow::all).unwrap_or_default();
        let last = before.iter().chain(&after).map(HandoutLogRow::last).max().unwrap_or_default();
        let last = (last + 2).max(COLUMNS_LEAST);
        // In manual mode logs are short, and any entry may matter.
        let first = if is_manual { 1 } else { (last + 1).saturating_sub(COLUMNS_MAX).max(1) };

        HandoutContent { from, to, times_us, givens, steps, charts, before, after, columns: (first, last) }
    }
}

/// The handout's settings, its preview and the print button.
#[component]
pub fn Handout() -> Html {
    let run_store = use_run_store();
    use_paused(&run_store);
    let from = use_state(|| None::<u64>);
    let title = use_state(String::new);
    let revision = use_view(RunStore::revision);
    let paper = use_memo((*from, *revision), |(from, _)| HandoutContent::of(&run_store, *from));

    let on_from = clone!([from], move |event: web_sys::Event| from.set(value_of(&event).trim().parse().ok()));
    let on_title = clone!([title], move |event: web_sys::Event| title.set(value_of(&event)));
    // Ignore errors, since the browser reports a failure to print itself.
    let print = || _ = gloo_utils::window().print();
    let pages = pages(&paper, &title);

    html! {
        <div class="handout">
            <p class="export-about">{ say!("handout-about").into_html() }</p>
            <div class="setup-grid">
                <label>{ say!("handout-from", timed = paper.times_us.is_some()) }
                    <input class="field" type="number" name="handout-from" min="0" max={paper.to.to_string()} value={paper.from.to_string()} onchange={on_from} />
                </label>
                <label class="wide">{ say!("handout-title-field") }
                    <input class="field" type="text" name="handout-title" maxlength="200" value={(*title).clone()} onchange={on_title} autocomplete="off" />
                </label>
            </div>
            <div class="handout-preview" tabindex="0" role="group" aria-label={say!("handout-preview").to_string()}>{ pages.clone() }</div>
            <div class="export-end">{ button("handout-print", say!("handout-print"), "primary", print) }</div>
            { print_only(pages) }
        </div>
    }
}

/// Draws the exercise page and the answer key.
fn pages(paper: &HandoutContent, title: &str) -> Html {
    let title = if title.trim().is_empty() { say!("handout-title").into() } else { title.to_owned() };
    let at = |us: u64| say!("handout-at", time = LocalizedTextArgument::Moment(us));
    let (from, to) = match paper.times_us {
        Some((from_us, to_us)) => (at(from_us), at(to_us)),
        None => (say!("handout-at-start"), say!("handout-at-end")),
    };

    html! {
        <>
            <section class="paper-page">
                <h1>{ &title }</h1>
                <p class="paper-name">{ say!("handout-name").into_html() }</p>
                <h2>{ say!("handout-before", time = from).into_html() }</h2>
                { logs_table(&paper.before, paper.columns, true) }
                { wrap_in_element("p", "", format!("{} {}", say!("handout-committed"), paper.givens.join(" ")).into()) }
                <h2>{ say!("handout-happens").into_html() }</h2>
                { for paper.charts.iter().map(|chart| draw_figure(chart, say!("handout-happens").into())) }
                { list(if paper.times_us.is_some() { "ul" } else { "ol" }, &paper.steps) }
                <h2>{ say!("handout-after", time = to.clone()).into_html() }</h2>
                { logs_table(&paper.after, paper.columns, false) }
            </section>
            <section class="paper-page paper-key">
                <h1>{ say!("handout-key", title).into_html() }</h1>
                <h2>{ say!("handout-solution", time = to).into_html() }</h2>
                { logs_table(&paper.after, paper.columns, true) }
                <p>{ say!("handout-committed").into_html() }</p>
            </section>
        </>
    }
}

/// Logs as a table, filled in or blank.
fn logs_table(rows: &[HandoutLogRow], (first, last): (u64, u64), filled: bool) -> Html {
    let cell = |row: &HandoutLogRow, index: u64| {
        let place = index.checked_sub(row.first).and_then(|place| usize::try_from(place).ok());
        let entry = place.and_then(|place| row.entries.get(place)).filter(|_| filled);
        let committed = entry.is_some() && index <= row.commit;
        html! {
            <td key={index} class={classes!("entry", committed.then_some("committed"))}>
                if let Some((term, text)) = entry { <b>{ term }</b>{ " " }{ text } }
                else if filled && index < row.first { { "·" } }
            </td>
        }
    };
    let fact = |text: String| if filled { text } else { String::new() };

    html! {
        <table data-filled={filled.to_string()}>
            <thead><tr>
                { for ["server", "role", "term", "commit"].map(|column| html! { <th scope="col">{ say!("handout-column", column).into_html() }</th> }) }
                { for (first..=last).map(|index| html! { <th key={index} scope="col">{ index }</th> }) }
            </tr></thead>
            <tbody>
                { for rows.iter().map(|row| html! {
                    <tr key={row.server.clone()}>
                        <th scope="row">{ &row.server }</th>
                        <td>{ fact(row.role.to_string()) }</td>
                        <td>{ fact(row.term.to_string()) }</td>
                        <td>{ fact(row.commit.to_string()) }</td>
                        { for (first..=last).map(|index| cell(row, index)) }
                    </tr>
                }) }
            </tbody>
        </table>
    }
}
