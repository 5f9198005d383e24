//! The details panel, which shows the selected server, message, link, client, entry, event or question.

mod client;
mod entry;
mod message;
mod server;
mod source;
#[cfg(test)]
mod tests;

use crate::i18n::{Arg, say};
use crate::raft::ServerId;
use crate::sim::options::numbers::{percent_text, range, range_text};
use crate::sim::{Action, EventId, Link};
use crate::ui::acts;
use crate::ui::browser::dom;
use crate::ui::browser::hooks::clone;
use crate::ui::panels::members::Members;
use crate::ui::panels::questions::{AnswerDetails, Questions};
use crate::ui::pieces::fields::value_of;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::pieces::term::explained;
use crate::ui::state::context::{use_tank, use_view, use_view_of};
use crate::ui::state::tank::{Selected, Tank, Tone};
use crate::ui::words::{Line, line};
use client::ClientDetails;
use entry::EntryDetails;
use message::MessageDetails;
use server::{ServerDetails, way_buttons};
use source::Way;
use web_sys::Element;
use yew::prelude::*;

/// Shows the state of the selected item, and the commands that apply to it.
#[component]
pub fn Details() -> Html {
    let tank = use_tank();
    let selected = use_view(|tank| tank.selected());
    let close = clone!([tank], move |_: MouseEvent| tank.select(None));
    let place = use_node_ref();

    // Scroll to the top for each new selection. After a selection by keyboard, focus the panel, and restore
    // the focus when it closes.
    let came_from = use_mut_ref(|| None::<Element>);
    use_effect_with((place.clone(), *selected), move |(place, selected)| {
        let Some(panel) = place.cast::<Element>() else {
            return dom::focus(came_from.take().filter(|_| selected.is_none()));
        };
        panel.set_scroll_top(0);
        if let Some(button) =
            dom::find::<Element>(&gloo_utils::body(), ":is(button, [role=button]):focus-visible")
        {
            if !panel.contains(Some(&button)) {
                came_from.replace(Some(button));
            }
            dom::focus(Some(panel));
        }
    });

    let (title, inner) = match *selected {
        None => return html! {},
        Some(Selected::Server(id)) => {
            (say!("panel-details-server", server = id), html! { <ServerDetails {id} /> })
        }
        Some(Selected::Message(name)) => {
            let (from, to) = (name.from.to_string(), name.to.to_string());
            (say!("panel-details-message", from, to), html! { <MessageDetails {name} /> })
        }
        Some(Selected::Link(a, b)) => {
            (say!("panel-details-link", one = a, other = b), html! { <LinkDetails {a} {b} /> })
        }
        Some(Selected::Client(id)) => {
            (say!("panel-details-client", client = id), html! { <ClientDetails {id} /> })
        }
        Some(Selected::Entry(id, index)) => {
            (say!("panel-details-entry", server = id, index), html! { <EntryDetails {id} {index} /> })
        }
        Some(Selected::Question(asked)) => (tank.wording(asked), html! { <AnswerDetails {asked} /> }),
        Some(Selected::Members) => (say!("panel-members"), html! { <Members /> }),
        Some(Selected::Event(id)) => {
            (say!("panel-details-event", number = id.0), html! { <EventDetails {id} /> })
        }
    };

    html! {
        <section ref={place} class="panel details" tabindex="-1" aria-label={say!("panel-details").to_string()} id="details">
            <header class="panel-head">
                <h2>{ title.into_html() }</h2>
                <button type="button" class="button icon" onclick={close} aria-label={say!("panel-details-close").to_string()} title={say!("panel-details-close-hint").to_string()}>{ "✕" }</button>
            </header>
            { inner }
        </section>
    }
}

/// The legend of the cluster view.
#[component]
pub fn Legend() -> Html {
    html! { <div class="legend-panel">{ crate::ui::picture::stage::legend::legend() }</div> }
}

#[derive(Clone, PartialEq, Properties)]
struct EventProps {
    id: EventId,
}

/// Describes an event and the rules applied in it. The event may be later than the time shown.
#[component]
fn EventDetails(props: &EventProps) -> Html {
    let id = props.id;
    let tank = use_tank();
    // Acting in the past keeps the selection, but leads to a branch with other events.
    let branch = use_view(source::branch);
    let told = use_memo((id, *branch), |(id, _)| source::event(&tank, *id));
    let Some((event, text)) = &*told else {
        return html! { <p class="faint">{ say!("panel-event-unknown").into_html() }</p> };
    };

    html! {
        <>
            <p class="event-sentence">{ say!("panel-event", at = Arg::Moment(event.at_us), what = text.clone()).into_html() }</p>
            <Questions asked={vec![tank.why(id)]} />
            { crate::ui::panels::feed::decisions(event) }
        </>
    }
}

fn lines_html(lines: &[Line]) -> Html {
    html! {
        <dl class="lines">
            { for lines.iter().map(|(name, value)| html! {
                <div key={name.to_string()}><dt>{ explained(name, false) }</dt><dd>{ value.to_string() }</dd></div>
            }) }
        </dl>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct LinkProps {
    a: ServerId,
    b: ServerId,
}

#[component]
fn LinkDetails(props: &LinkProps) -> Html {
    let &LinkProps { a, b } = props;
    let tank = use_tank();
    let ways = use_view_of(tank.clone(), (a, b), |tank, &(a, b)| source::ways(tank, a, b));
    html! {
        <>
            { for ways.iter().map(|Way { from, to, cut, link, in_flight }| html! {
                <div key={from.number()} class="direction">
                    <h3>{ format!("{from} → {to}") }</h3>
                    { lines_html(&[
                        line(say!("panel-line-state"), say!("panel-link-state", cut = *cut)),
                        line(say!("panel-line-loss"), say!("panel-percent", percent = percent_text(link.loss_ppm))),
                        line(say!("panel-line-in-flight"), *in_flight),
                    ]) }
                    { latency_field(&tank, *from, *to, *link) }
                    { way_buttons(*from, *to) }
                </div>
            }) }
        </>
    }
}

/// Draws the field that edits the latency of one direction of a link.
fn latency_field(tank: &Tank, from: ServerId, to: ServerId, link: Link) -> Html {
    let tank = tank.clone();
    let onchange = move |event: Event| match range(value_of(&event).trim().trim_end_matches("ms")) {
        Ok(latency) => acts::act(
            &tank,
            Action::SetLink { from: Some(from), to: Some(to), link: Link { latency, ..link } },
        ),
        Err(why) => {
            tank.notify(Tone::Trouble, say!("panel-unchanged", field = say!("panel-link-latency"), why))
        }
    };
    html! {
        <label class="link-latency">{ say!("panel-link-latency").into_html() }
            <input class="field" type="text" name="link-latency" value={range_text(link.latency)} {onchange} autocomplete="off" />
        </label>
    }
}
