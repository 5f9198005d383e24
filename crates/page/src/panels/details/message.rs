//! The details of a message: why it was sent, its fields, and the effect of its delivery.

use super::lines_html;
use super::source::{self, InFlightMessageView};
use crate::browser::hooks::clone;
use crate::commands::{self, CommandButtonLocation, CommandTarget};
use crate::labels::{self, LabelledValue, content_lines, content_name, kind_label, line};
use crate::panels::event_feed::draw_decisions;
use crate::panels::why_questions::draw_questions;
use crate::state::hooks::{use_run_store, use_view_of};
use crate::state::run_store::{RunStore, SelectedItem};
use crate::widgets::button::button;
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_explain::why_questions::about_message;
use wavetank_sim::{EventId, PacketName};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct MessageDetailsProps {
    pub name: PacketName,
}

/// Shows a message's fields, cause and status.
#[component]
pub fn MessageDetails(props: &MessageDetailsProps) -> Html {
    let name = props.name;
    let run_store = use_run_store();
    let facts =
        use_view_of(run_store.clone(), name, |run_store, name| source::message_in_flight(run_store, *name));

    // Keep showing the message's fields after it has left the network.
    let last = use_mut_ref(|| None::<(PacketName, InFlightMessageView)>);
    if let Some(facts) = &*facts {
        *last.borrow_mut() = Some((name, facts.clone()));
    }
    let known = last.borrow().as_ref().filter(|(of, _)| *of == name).map(|(_, facts)| facts.clone());

    let cause = known.as_ref().map(|known| known.cause);
    let cause = use_memo((cause, run_store.generation()), |_| describe_event(&run_store, cause?));
    let Some(known) = known else {
        return html! { <><p>{ say!("panel-message-gone").into_html() }</p><MessageDeliveryResult {name} follows=false /></> };
    };

    let status = match &*facts {
        None => say!("panel-message-over"),
        Some(facts) if facts.held => say!("panel-message-held"),
        Some(facts) if facts.lost => say!("panel-message-lost"),
        Some(facts) => say!("panel-message-arrives", at = LocalizedTextArgument::Moment(facts.arrives_us)),
    };
    let mut lines: Vec<LabelledValue> = vec![
        line(say!("panel-line-way"), format!("{} → {}", name.from, name.to)),
        line(say!("panel-line-sent"), LocalizedTextArgument::Moment(name.sent_us)),
        line(say!("panel-line-status"), status),
    ];
    if name.copy > 0 {
        lines.push(line(say!("panel-line-copy"), u32::from(name.copy)));
    }

    html! {
        <>
            <p class="message-name">{ kind_label(content_name(&known.content)).into_html() }</p>
            if let Some(text) = &*cause { <p><b>{ say!("panel-message-cause").into_html() }</b>{ " " }{ text }</p> }
            if facts.is_some() {
                { commands::button_group(say!("panel-message-acts"), CommandButtonLocation::Message, CommandTarget::Message(name)) }
                <DeliveryPreview {name} />
                { draw_questions(about_message(name)) }
            } else {
                <MessageDeliveryResult {name} follows=true />
            }
            { lines_html(&content_lines(&known.content)) }
            { lines_html(&lines) }
        </>
    }
}

/// Describes an event, or returns `None` if the trace no longer has it.
fn describe_event(run_store: &RunStore, event: EventId) -> Option<String> {
    run_store.event(event).map(|event| run_store.describe_event(&event).to_string())
}

/// Shows what would happen if the message arrived now. Recomputed only when the receiver's state changes.
#[component]
fn DeliveryPreview(props: &MessageDetailsProps) -> Html {
    let run_store = use_run_store();
    let name = props.name;
    let receiver =
        use_view_of(run_store.clone(), name, |run_store, name| source::receiver_state(run_store, *name));
    let tried = use_memo((name, receiver), |_| source::if_delivered(&run_store, name));
    match &*tried {
        Ok((event, text)) => html! {
            <div class="arrival">
                <p><b>{ say!("panel-arrival").into_html() }</b>{ " " }{ text }</p>
                if !event.guards.is_empty() {
                    <details><summary>{ say!("panel-arrival-checks").into_html() }</summary>{ draw_decisions(event) }</details>
                }
            </div>
        },
        Err(why) => {
            html! { <p><b>{ say!("panel-arrival").into_html() }</b>{ " " }{ labels::clause_to_sentence(why) }</p> }
        }
    }
}

#[derive(Clone, PartialEq, Properties)]
struct MessageDeliveryResultProps {
    name: PacketName,
    /// Whether to select the reply automatically, because the message arrived while it was selected.
    follows: bool,
}

/// Shows the effect of a delivered message, with a button for its reply while that is in flight.
#[component]
fn MessageDeliveryResult(props: &MessageDeliveryResultProps) -> Html {
    let run_store = use_run_store();
    let &MessageDeliveryResultProps { name, follows } = props;
    let found =
        use_view_of(run_store.clone(), name, |run_store, name| source::delivery_event(run_store, *name));
    let reply = found.and_then(|(_, reply)| reply);
    use_effect_with((run_store.clone(), reply, follows), |(run_store, reply, follows)| {
        if let Some(reply) = reply.filter(|_| *follows) {
            run_store.selection().set(Some(SelectedItem::Message(reply)));
        }
    });

    let Some((event, _)) = *found else { return Html::default() };
    let select = |selected| clone!([run_store], move || run_store.selection().set(Some(selected)));
    html! {
        <>
            <p>{ describe_event(&run_store, event) }</p>
            <div class="actions">
                if let Some(reply) = reply {
                    { button("reply", say!("panel-reply"), "primary", select(SelectedItem::Message(reply))) }
                }
                { button("why", say!("panel-caption-why"), "", select(SelectedItem::Question(run_store.why_question(event)))) }
            </div>
        </>
    }
}
