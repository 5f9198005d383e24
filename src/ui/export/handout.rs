//! A printable exercise made from a run: the initial logs, the space-time diagram, blank logs to fill in, and
//! an answer key on its own page.

mod givens;

use crate::i18n::{Arg, Said, say};
use crate::layout::diagram::{Diagram, Sheet, svg, svg_size};
use crate::sim::{Event, Server};
use crate::timeline::{Recording, Run, Stamp};
use crate::ui::browser::hooks::{clone, use_svg_url};
use crate::ui::picture::role_key;
use crate::ui::pieces::button::button;
use crate::ui::pieces::dialog::use_still;
use crate::ui::pieces::fields::value_of;
use crate::ui::pieces::markup::{around, list, on_paper};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::context::{use_tank, use_view};
use crate::ui::state::tank::Tank;
use crate::ui::words::command_text;
use std::rc::Rc;
use std::sync::Arc;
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
struct Row {
    server: String,
    role: Said,
    term: u64,
    commit: u64,
    /// The index of the first of `entries`, which are pairs of term and command.
    first: u64,
    entries: Vec<(u64, String)>,
}

/// The contents of a handout.
#[derive(Clone, Debug, PartialEq)]
struct Paper {
    /// The start of the excerpt: in milliseconds, or in manual mode as a number of actions. `to` has the same
    /// unit.
    from: u64,
    to: u64,
    /// The start and end times; `None` in manual mode.
    times_us: Option<(u64, u64)>,
    /// Sentences on the initial state that the table of logs does not show.
    givens: Vec<String>,
    steps: Vec<String>,
    diagram: String,
    size: (f64, f64),
    before: Vec<Row>,
    after: Vec<Row>,
    columns: (u64, u64),
}

impl Row {
    fn of(server: &Server) -> Row {
        let log = server.node.log();
        let role = if server.up { role_key(server.node.role().name()) } else { "crashed" };
        Row {
            server: server.node.id().to_string(),
            role: say!("stage-role", role),
            term: server.node.term().0,
            commit: server.node.commit().0,
            first: log.first_index().0,
            entries: log.iter().map(|entry| (entry.term.0, command_text(&entry.payload))).collect(),
        }
    }

    fn all(run: &Run) -> Vec<Row> {
        run.world().servers().iter().filter(|server| !server.retired).map(Row::of).collect()
    }

    fn last(&self) -> u64 {
        self.first + self.entries.len() as u64 - 1
    }
}

/// The part of the run that a handout covers. It ends at the current moment.
struct Stretch {
    before: Option<Run>,
    events: Vec<Arc<Event>>,
    from: u64,
    to: u64,
    times_us: Option<(u64, u64)>,
}

impl Stretch {
    /// Starts the excerpt at `from_ms`. By default it covers the last [`EVENTS`] events.
    fn timed(tank: &Tank, from_ms: Option<u64>) -> Stretch {
        let (now, to_us) = tank.with(|run| (run.world().events(), run.world().now_us()));
        let known =
            tank.look(|timeline| timeline.trace(now.saturating_sub(EVENTS_MAX as u64), now, EVENTS_MAX));
        let earliest_us = known.first().filter(|event| event.id.0 > 0).map_or(0, |event| event.at_us + 1);
        let usual_us =
            known.get(known.len().saturating_sub(EVENTS as usize)).map_or(to_us, |event| event.at_us);
        let from_us = from_ms.map_or(usual_us, |ms| ms.saturating_mul(1000)).max(earliest_us).min(to_us);

        // Take the state before anything happens at `from_us`, including actions.
        let before = tank.with(|run| {
            let actions = run.actions().partition_point(|done| done.when.at_us < from_us);
            after_actions(run, actions, Stamp { at_us: from_us, k: 0 })
        });
        let events = known[known.partition_point(|event| event.at_us < from_us)..].to_vec();
        Stretch { before, events, from: from_us / 1000, to: to_us / 1000, times_us: Some((from_us, to_us)) }
    }

    /// Starts the excerpt after `from` actions. By default it covers a walkthrough's current step, or else
    /// the last [`ACTIONS`] actions.
    fn manual(tank: &Tank, from: Option<u64>) -> Stretch {
        let (now, all) = tank.with(|run| (run.world().events(), run.actions().len()));
        let since = |event: u64| tank.look(|timeline| timeline.trace(event, now, EVENTS_MAX));
        let step = tank.playback().and_then(|shown| Some(shown.marks.get(shown.done.checked_sub(2)?)?.until));
        let last = step
            .map_or(ACTIONS, |event| since(event).iter().filter(|event| givens::is_action(event)).count());
        let from = from.map_or(all.saturating_sub(last), |from| from.min(all as u64) as usize);
        let from = from.max(all.saturating_sub(ACTIONS_MAX));

        let before = tank.with(|run| {
            after_actions(run, from, run.actions().get(from).map_or(run.stamp(), |next| next.when))
        });
        let events = since(before.as_ref().map_or(now, |run| run.world().events()));
        Stretch { before, events, from: from as u64, to: all as u64, times_us: None }
    }
}

/// Replays a run up to `end`, with only its first `count` actions.
fn after_actions(run: &Run, count: usize, end: Stamp) -> Option<Run> {
    let mut recording = Recording { end, ..run.recording() };
    recording.actions.truncate(count);
    Run::replay(&recording).ok()
}

impl Paper {
    fn of(tank: &Tank, from: Option<u64>) -> Paper {
        let is_manual = tank.with(|run| run.world().is_manual());
        let Stretch { before, events, from, to, times_us } =
            if is_manual { Stretch::manual(tank, from) } else { Stretch::timed(tank, from) };
        let (servers, after) = tank.with(|run| (run.world().servers().len() as u8, Row::all(run)));
        let steps = givens::steps(&events, is_manual);

        let diagram =
            if is_manual { Diagram::by_steps(&events, servers) } else { Diagram::new(events, servers) };
        let height = ROW * (diagram.rows().len() as f64 + 1.0);
        let sheet = Sheet::new(Rc::new(diagram), WIDTH, height, !is_manual);

        let givens = before.as_ref().map(givens::state).unwrap_or_default();
        let before = before.as_ref().map(Row::all).unwrap_or_default();
        let last = before.iter().chain(&after).map(Row::last).max().unwrap_or_default();
        let last = (last + 2).max(COLUMNS_LEAST);
        // In manual mode logs are short, and any entry may matter.
        let first = if is_manual { 1 } else { (last + 1).saturating_sub(COLUMNS_MAX).max(1) };

        let size = svg_size(&sheet);
        let diagram = svg(&sheet, None, None);
        Paper { from, to, times_us, givens, steps, size, diagram, before, after, columns: (first, last) }
    }
}

/// The handout's settings, its preview and the print button.
#[component]
pub fn Handout() -> Html {
    let tank = use_tank();
    use_still(&tank);
    let from = use_state(|| None::<u64>);
    let title = use_state(String::new);
    let revision = use_view(Tank::revision);
    let paper = use_memo((*from, *revision), |(from, _)| Paper::of(&tank, *from));
    let picture = AttrValue::from(use_svg_url(Some(paper.diagram.clone())).unwrap_or_default());

    let on_from = clone!([from], move |event: web_sys::Event| from.set(value_of(&event).trim().parse().ok()));
    let on_title = clone!([title], move |event: web_sys::Event| title.set(value_of(&event)));
    // Ignore errors, since the browser reports a failure to print itself.
    let print = || _ = gloo_utils::window().print();
    let pages = pages(&paper, &title, &picture);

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
            { on_paper(pages) }
        </div>
    }
}

/// Draws the exercise page and the answer key.
fn pages(paper: &Paper, title: &str, picture: &AttrValue) -> Html {
    let title = if title.trim().is_empty() { say!("handout-title").into() } else { title.to_owned() };
    let at = |us: u64| say!("handout-at", time = Arg::Moment(us));
    let (from, to) = match paper.times_us {
        Some((from_us, to_us)) => (at(from_us), at(to_us)),
        None => (say!("handout-at-start"), say!("handout-at-end")),
    };
    let (width, height) = paper.size;

    html! {
        <>
            <section class="paper-page">
                <h1>{ &title }</h1>
                <p class="paper-name">{ say!("handout-name").into_html() }</p>
                <h2>{ say!("handout-before", time = from).into_html() }</h2>
                { table(&paper.before, paper.columns, true) }
                { around("p", "", format!("{} {}", say!("handout-committed"), paper.givens.join(" ")).into()) }
                <h2>{ say!("handout-happens").into_html() }</h2>
                <img src={picture.clone()} alt={say!("handout-happens").to_string()} width={width.to_string()} height={height.to_string()} />
                { list(if paper.times_us.is_some() { "ul" } else { "ol" }, &paper.steps) }
                <h2>{ say!("handout-after", time = to.clone()).into_html() }</h2>
                { table(&paper.after, paper.columns, false) }
            </section>
            <section class="paper-page paper-key">
                <h1>{ say!("handout-key", title).into_html() }</h1>
                <h2>{ say!("handout-solution", time = to).into_html() }</h2>
                { table(&paper.after, paper.columns, true) }
                <p>{ say!("handout-committed").into_html() }</p>
            </section>
        </>
    }
}

/// Logs as a table, filled in or blank.
fn table(rows: &[Row], (first, last): (u64, u64), filled: bool) -> Html {
    let cell = |row: &Row, index: u64| {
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
