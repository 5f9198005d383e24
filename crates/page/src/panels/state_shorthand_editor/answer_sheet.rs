//! The answer sheet of a typed state: on the screen, and on paper as an exercise with its key.

use crate::browser::event_listeners::listen;
use crate::jobs::job_hook::use_job;
use crate::jobs::job_runner::WorkerJob;
use crate::jobs::job_update::JobUpdate;
use crate::picture::role_key;
use crate::runs::address_bar;
use crate::state::setup::url_query;
use crate::widgets::button::button;
use crate::widgets::html_builders::{element, join, list, print_only, table, wrap_in_element};
use crate::widgets::retry::draw_retry;
use crate::widgets::share_link_field::{ShareLinkField, ShareLinkStatus};
use wavetank_base::i18n::say;
use wavetank_sim::notation::{ClusterStatePattern, ServerPattern};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct StateAnalysisPanelProps {
    /// The state, as it was typed.
    pub state: String,
    /// Content to insert after the answer that says whether the state is reachable.
    pub children: Html,
}

/// The state as it was read, and the questions with their answers.
#[component]
pub fn StateAnalysisPanel(props: &StateAnalysisPanelProps) -> Html {
    let (update, retry) = use_job(WorkerJob::Sheet(props.state.clone()), Vec::new());
    let is_printing = use_printing();
    let (rows, remarks) = match &*update {
        JobUpdate::Table(rows, remarks) => (rows, remarks),
        JobUpdate::Failed(why) => return join(vec![element("p", why), props.children.clone()]),
        JobUpdate::WorkerFailed(why) => return join(vec![draw_retry(why, retry), props.children.clone()]),
        _ => return element("p", &say!("sheet-working").to_string()),
    };

    let (reading, questions) = rows.split_at(1);
    let link = address_bar::with_query(&format!("?state={}", url_query::encode(&props.state)));
    let print = is_printing.setter();
    html! {
        <div class="answer-sheet">
            { answers(reading) }
            { answers(&questions[..1]) }{ props.children.clone() }{ answers(&questions[1..]) }
            { wrap_in_element("p", "faint", remarks[0].clone().into()) }
            { button("sheet-print", say!("sheet-print"), "", move || print.set(true)) }
            <ShareLinkField made={ShareLinkStatus::Link(link.into())} />
            if *is_printing { { print_only(pages(&props.state, questions, remarks)) } }
        </div>
    }
}

/// True from a click until the browser has printed.
#[hook]
fn use_printing() -> UseStateHandle<bool> {
    let is_printing = use_state(|| false);
    let setter = is_printing.setter();
    use_effect_with(*is_printing, move |is_printing| {
        let window = gloo_utils::window();
        let listener = listen(&window, "afterprint", move |_: &Event| setter.set(false));
        // The browser itself reports a failure to print.
        let _ = is_printing.then(|| window.print());
        move || drop(listener)
    });
    is_printing
}

fn answers(rows: &[Vec<String>]) -> Html {
    join(rows.iter().map(|row| join(vec![element("h3", &row[0]), list("ul", &row[1..])])).collect())
}

fn pages(state: &str, rows: &[Vec<String>], remarks: &[String]) -> Html {
    let (title, logs) = (say!("sheet-title").to_string(), table(&logs_table(state), usize::MAX));
    let blank = |row: &Vec<String>| wrap_in_element("h3", "blank", row[0].clone().into());
    let exercise = vec![
        element("h1", &title),
        wrap_in_element("p", "paper-name", say!("handout-name").to_string().into()),
        logs.clone(),
        element("p", &remarks[0]),
        element("p", &say!("sheet-definitions").to_string()),
        join(rows.iter().map(blank).collect()),
    ];

    let mut key = vec![element("h1", &say!("handout-key", title).to_string()), logs, answers(rows)];
    if remarks.len() > 1 {
        key.extend([element("h3", &say!("sheet-run").to_string()), list("ol", &remarks[1..])]);
    }
    join([exercise, key].map(|page| wrap_in_element("section", "paper-page", join(page))).into())
}

/// Returns the servers' logs as a table, with `?` for anything that the state leaves open.
fn logs_table(state: &str) -> Vec<Vec<String>> {
    let servers =
        ClusterStatePattern::parse_lenient(state).map(|pattern| pattern.servers).unwrap_or_default();
    let longest = servers
        .iter()
        .filter_map(ServerPattern::log_end)
        .map(|(_, index)| index.0 as usize)
        .max()
        .unwrap_or(0);

    let row = |server: &ServerPattern| {
        let role = say!("stage-role", role = server.role.map_or("crashed", role_key));
        let term = server.term.map_or("?".into(), |term| term.to_string());
        let commit = server.commit.map_or("?".into(), |commit| commit.to_string());
        let cell = |at: usize| match (&server.entries, server.last_entry) {
            (None, Some((term, last))) if at as u64 + 1 == last.0 => term.to_string(),
            (None, Some((_, last))) if at as u64 >= last.0 => String::new(),
            (Some(log), _) => log.get(at).map(ToString::to_string).unwrap_or_default(),
            (None, _) => "?".into(),
        };
        [server.label().to_owned(), role.into(), term, commit]
            .into_iter()
            .chain((0..longest).map(cell))
            .collect()
    };

    let head = ["server", "role", "term", "commit"].map(|column| say!("handout-column", column).to_string());
    let head = head.into_iter().chain((1..=longest).map(|index| index.to_string())).collect();
    [head].into_iter().chain(servers.iter().map(row)).collect()
}
