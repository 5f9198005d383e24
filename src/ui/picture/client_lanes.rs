//! A timeline of client requests, with a lane for each client and a bar for each request.

mod source;

use crate::i18n::{LocalizedTextArgument, say};
use crate::sim::ClientId;
use crate::ui::browser::hooks::clone;
use crate::ui::picture::join_clauses;
use crate::ui::state::hooks::{use_run_store, use_view};
use crate::ui::state::run_store::SelectedItem;
use crate::ui::widgets::localized_html::IntoHtml;
use std::rc::Rc;
use yew::prelude::*;

/// The outcome of a client's request so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum RequestBarStatus {
    Waiting,
    Done,
    Failed,
    Unknown,
}

impl RequestBarStatus {
    fn class_and_symbol(self) -> (&'static str, &'static str) {
        match self {
            RequestBarStatus::Waiting => ("waiting", "…"),
            RequestBarStatus::Done => ("done", "✓"),
            RequestBarStatus::Failed => ("failed", "✕"),
            RequestBarStatus::Unknown => ("unknown", "?"),
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
struct ClientRequestBar {
    serial: u32,
    from_us: u64,
    /// When the request ended, or `None` if it is pending.
    to_us: Option<u64>,
    end: RequestBarStatus,
    text: String,
}

#[derive(Clone, Debug, PartialEq)]
struct ClientLane {
    id: ClientId,
    session: bool,
    queued: usize,
    /// The client's latest requests, oldest first.
    bars: Vec<ClientRequestBar>,
}

#[derive(Clone, Debug, PartialEq)]
struct ClientLanesView {
    lanes: Vec<ClientLane>,
    /// Whether clients open sessions.
    sessions: bool,
    from_us: u64,
    to_us: u64,
}

/// The timeline of all clients' requests.
#[component]
pub fn ClientLanes() -> Html {
    let run_store = use_run_store();
    let view = use_view(source::view);
    html! {
        <div class="lanes">
            <p class="faint">{ say!("stage-lanes-about").into_html() }</p>
            { for view.lanes.iter().map(|lane| {
                let id = lane.id;
                let run_store = run_store.clone();
                let onclick = move |_: MouseEvent| run_store.select(Some(SelectedItem::Client(id)));
                let session = match (lane.session, view.sessions) {
                    (true, _) => "open",
                    (false, true) => "notYet",
                    (false, false) => "none",
                };
                let queued = (lane.queued > 0).then(|| say!("stage-lane-queued", count = lane.queued));
                html! {
                    <section key={id.0} class="lane" aria-label={say!("stage-lane", client = id, local = id.is_local()).to_string()}>
                        <header>
                            <button type="button" class="button small" {onclick}>{ id.short_name() }</button>
                            <span class="faint">{ join_clauses(say!("stage-lane-session", session).into(), queued) }</span>
                        </header>
                        <ClientRequestBars lane={Rc::new(lane.clone())} from_us={view.from_us} to_us={view.to_us} />
                    </section>
                }
            }) }
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ClientRequestBarsProps {
    lane: Rc<ClientLane>,
    from_us: u64,
    to_us: u64,
}

/// One client's requests. The arrow keys select a bar, and the text below describes it.
#[component]
fn ClientRequestBars(props: &ClientRequestBarsProps) -> Html {
    let ClientRequestBarsProps { lane, from_us, to_us } = props;
    // Remember the request's serial number, since its index changes as old bars disappear.
    let chosen = use_state(|| None::<u32>);
    if lane.bars.is_empty() {
        return html! { <p class="faint">{ say!("stage-client-idle").into_html() }</p> };
    }

    let now = chosen.and_then(|serial| lane.bars.iter().position(|bar| bar.serial == serial));
    let now = now.unwrap_or(lane.bars.len() - 1);
    let onkeydown = clone!([chosen, lane], move |event: KeyboardEvent| {
        let to = match event.key().as_str() {
            "ArrowRight" => (now + 1).min(lane.bars.len() - 1),
            "ArrowLeft" => now.saturating_sub(1),
            _ => return,
        };
        event.prevent_default();
        chosen.set(Some(lane.bars[to].serial));
    });

    let span = (*to_us - *from_us).max(1) as f64 / 100.0;
    let percent = |us: u64| us.saturating_sub(*from_us) as f64 / span;
    let shown = &lane.bars[now];
    let number = shown.serial;
    let text = shown.text.as_str();
    let text = match shown.to_us {
        Some(to_us) => {
            say!(
                "stage-request-over",
                number,
                text,
                time = LocalizedTextArgument::Time(to_us - shown.from_us)
            )
        }
        None => say!("stage-request", number, text),
    };

    html! {
        <>
            <svg class="lane-bars" tabindex="0" role="img" aria-label={say!("stage-lane-bars", count = lane.bars.len()).to_string()} {onkeydown}>
                <line x1="0" x2="100%" y1="22" y2="22" class="lane-line" />
                { for lane.bars.iter().enumerate().map(|(n, bar)| {
                    let (class, sign) = bar.end.class_and_symbol();
                    let x = percent(bar.from_us);
                    let end = percent(bar.to_us.unwrap_or(*to_us));
                    let choose = clone!([chosen, serial = bar.serial], move |_: MouseEvent| chosen.set(Some(serial)));
                    html! {
                        <g key={bar.serial} class={classes!("lane-bar", class, (n == now).then_some("selected"))} data-end={class} onmouseenter={choose.clone()} onclick={choose}>
                            <title>{ &bar.text }</title>
                            <rect x={format!("{x:.2}%")} y="15" width={format!("{:.2}%", (end - x).max(0.8))} height="14" rx="3" />
                            <text x={format!("{:.2}%", (x + end) / 2.0)} y="11">{ sign }</text>
                        </g>
                    }
                }) }
            </svg>
            <p class="lane-text" aria-live={if chosen.is_some() { "polite" } else { "off" }}>{ text.into_html() }</p>
        </>
    }
}
