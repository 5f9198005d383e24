//! The details panel, which shows the selected server, site, message, link, client, entry, event or question.

mod client;
mod entry;
mod message;
mod server;
mod source;
#[cfg(test)]
mod tests;

use crate::browser::dom;
use crate::browser::hooks::clone;
use crate::commands::{self, CommandButtonLocation, CommandTarget};
use crate::labels::{LabelledValue, line};
use crate::panels::why_questions::{WhyAnswerDetails, WhyQuestionList};
use crate::state::hooks::{use_run_store, use_view, use_view_of};
use crate::state::run_store::{NoticeKind, RunStore, SelectedItem};
use crate::widgets::fields::value_of;
use crate::widgets::glossary_tooltip::with_tooltips;
use crate::widgets::localized_html::IntoHtml;
use client::ClientDetails;
use entry::LogEntryDetails;
use message::MessageDetails;
use server::{ServerDetails, link_direction_buttons};
use source::LinkDirectionView;
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_raft::ServerId;
use wavetank_sim::options::number_parsing_and_formatting::{percent_text, range, range_text};
use wavetank_sim::sites::site_letter;
use wavetank_sim::{Action, EventId, NetworkLinkOptions};
use web_sys::Element;
use yew::prelude::*;

/// Shows the state of the selected item, and the commands that apply to it.
#[component]
pub fn DetailsPanel() -> Html {
    let run_store = use_run_store();
    let selected = use_view(|run_store| run_store.selection().get());
    let close = clone!([run_store], move |_: MouseEvent| run_store.selection().set(None));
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
        Some(SelectedItem::Server(id)) => {
            (say!("panel-details-server", server = id), html! { <ServerDetails {id} /> })
        }
        Some(SelectedItem::Message(name)) => {
            let (from, to) = (name.from.to_string(), name.to.to_string());
            (say!("panel-details-message", from, to), html! { <MessageDetails {name} /> })
        }
        Some(SelectedItem::Link(a, b)) => {
            (say!("panel-details-link", one = a, other = b), html! { <LinkDetails {a} {b} /> })
        }
        Some(SelectedItem::Site(site)) => {
            let name = say!("stage-site", site = site_letter(site).to_string());
            (
                name.clone(),
                commands::button_group(name, CommandButtonLocation::Site, CommandTarget::Site(site)),
            )
        }
        Some(SelectedItem::Client(id)) => (
            say!("panel-details-client", client = id, local = id.is_local()),
            html! { <ClientDetails {id} /> },
        ),
        Some(SelectedItem::Entry(id, index)) => {
            (say!("panel-details-entry", server = id, index), html! { <LogEntryDetails {id} {index} /> })
        }
        Some(SelectedItem::Question(asked)) => {
            (run_store.question_text(asked), html! { <WhyAnswerDetails {asked} /> })
        }
        Some(SelectedItem::Event(id)) => {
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

#[derive(Clone, PartialEq, Properties)]
struct EventDetailsProps {
    id: EventId,
}

/// Describes an event and the rules applied in it. The event may be later than the time shown.
#[component]
fn EventDetails(props: &EventDetailsProps) -> Html {
    let id = props.id;
    let run_store = use_run_store();
    // Acting in the past keeps the selection, but leads to a branch with other events.
    let branch = use_view(source::shown_branch);
    let details = use_memo((id, *branch), |(id, _)| source::event(&run_store, *id));
    let Some((event, text)) = &*details else {
        return html! { <p class="faint">{ say!("panel-event-unknown").into_html() }</p> };
    };

    html! {
        <>
            <p class="event-sentence">{ say!("panel-event", at = LocalizedTextArgument::Moment(event.at_us), what = text.clone()).into_html() }</p>
            <WhyQuestionList asked={vec![run_store.why_question(id)]} />
            { crate::panels::event_feed::draw_decisions(event) }
        </>
    }
}

fn lines_html(lines: &[LabelledValue]) -> Html {
    html! {
        <dl class="lines">
            { for lines.iter().map(|(name, value)| html! {
                <div key={name.to_string()}><dt>{ with_tooltips(name, false) }</dt><dd>{ value.to_string() }</dd></div>
            }) }
        </dl>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct LinkDetailsProps {
    a: ServerId,
    b: ServerId,
}

#[component]
fn LinkDetails(props: &LinkDetailsProps) -> Html {
    let &LinkDetailsProps { a, b } = props;
    let run_store = use_run_store();
    let ways =
        use_view_of(run_store.clone(), (a, b), |run_store, &(a, b)| source::link_directions(run_store, a, b));
    html! {
        <>
            { for ways.iter().map(|LinkDirectionView { from, to, cut, link, in_flight }| html! {
                <div key={from.number()} class="direction">
                    <h3>{ format!("{from} → {to}") }</h3>
                    { lines_html(&[
                        line(say!("panel-line-state"), say!("panel-link-state", cut = *cut)),
                        line(say!("panel-line-loss"), say!("panel-percent", percent = percent_text(link.loss_ppm))),
                        line(say!("panel-line-in-flight"), *in_flight),
                    ]) }
                    { latency_field(&run_store, *from, *to, *link) }
                    { link_direction_buttons(*from, *to) }
                </div>
            }) }
        </>
    }
}

/// Gives one direction of a link the latency that was typed.
pub fn set_latency(run_store: &RunStore, from: ServerId, to: ServerId, link: NetworkLinkOptions, text: &str) {
    match range(text) {
        Ok(latency) => commands::dispatch_action(
            run_store,
            Action::SetLink { from: Some(from), to: Some(to), link: NetworkLinkOptions { latency, ..link } },
        ),
        Err(why) => run_store
            .notify(NoticeKind::Error, say!("panel-unchanged", field = say!("panel-link-latency"), why)),
    }
}

/// Draws the field that edits the latency of one direction of a link.
fn latency_field(run_store: &RunStore, from: ServerId, to: ServerId, link: NetworkLinkOptions) -> Html {
    let run_store = run_store.clone();
    let onchange = move |event: Event| set_latency(&run_store, from, to, link, &value_of(&event));
    html! {
        <label class="link-latency">{ say!("panel-link-latency").into_html() }
            <input class="field" type="text" name="link-latency" value={range_text(link.latency)} {onchange} autocomplete="off" />
        </label>
    }
}
