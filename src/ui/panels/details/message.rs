//! The details of a message: why it was sent, its fields, and the effect of its delivery.

use super::lines_html;
use super::source::{self, Flight};
use crate::i18n::{Arg, say};
use crate::questions::about_message;
use crate::sim::{EventId, PacketName};
use crate::ui::acts::{self, On, Place};
use crate::ui::browser::hooks::clone;
use crate::ui::panels::feed::decisions;
use crate::ui::panels::questions::list;
use crate::ui::pieces::button::button;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::context::{use_tank, use_view_of};
use crate::ui::state::tank::{Selected, Tank};
use crate::ui::words::{self, Line, content_lines, content_name, kind_words, line};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct MessageProps {
    pub name: PacketName,
}

/// Shows a message's fields, cause and status.
#[component]
pub fn MessageDetails(props: &MessageProps) -> Html {
    let name = props.name;
    let tank = use_tank();
    let facts = use_view_of(tank.clone(), name, |tank, name| source::flight(tank, *name));

    // Keep showing the message's fields after it has left the network.
    let last = use_mut_ref(|| None::<(PacketName, Flight)>);
    if let Some(facts) = &*facts {
        *last.borrow_mut() = Some((name, facts.clone()));
    }
    let known = last.borrow().as_ref().filter(|(of, _)| *of == name).map(|(_, facts)| facts.clone());

    let cause = known.as_ref().map(|known| known.cause);
    let cause = use_memo((cause, tank.generation()), |_| told(&tank, cause?));
    let Some(known) = known else {
        return html! { <><p>{ say!("panel-message-gone").into_html() }</p><Arrived {name} follows=false /></> };
    };

    let status = match &*facts {
        None => say!("panel-message-over"),
        Some(facts) if facts.held => say!("panel-message-held"),
        Some(facts) if facts.lost => say!("panel-message-lost"),
        Some(facts) => say!("panel-message-arrives", at = Arg::Moment(facts.arrives_us)),
    };
    let mut lines: Vec<Line> = vec![
        line(say!("panel-line-way"), format!("{} → {}", name.from, name.to)),
        line(say!("panel-line-sent"), Arg::Moment(name.sent_us)),
        line(say!("panel-line-status"), status),
    ];
    if name.copy > 0 {
        lines.push(line(say!("panel-line-copy"), u32::from(name.copy)));
    }

    html! {
        <>
            <p class="message-name">{ kind_words(content_name(&known.content)).into_html() }</p>
            if let Some(text) = &*cause { <p><b>{ say!("panel-message-cause").into_html() }</b>{ " " }{ text }</p> }
            if facts.is_some() {
                { acts::group(say!("panel-message-acts"), Place::Message, On::Message(name)) }
                <Arrival {name} />
                { list(about_message(name)) }
            } else {
                <Arrived {name} follows=true />
            }
            { lines_html(&content_lines(&known.content)) }
            { lines_html(&lines) }
        </>
    }
}

/// Describes an event, or returns `None` if the trace no longer has it.
fn told(tank: &Tank, event: EventId) -> Option<String> {
    tank.event(event).map(|event| tank.sentence(&event).to_string())
}

/// Shows what would happen if the message arrived now. Recomputed only when the receiver's state changes.
#[component]
fn Arrival(props: &MessageProps) -> Html {
    let tank = use_tank();
    let name = props.name;
    let receiver = use_view_of(tank.clone(), name, |tank, name| source::receiver(tank, *name));
    let tried = use_memo((name, receiver), |_| source::if_delivered(&tank, name));
    match &*tried {
        Ok((event, text)) => html! {
            <div class="arrival">
                <p><b>{ say!("panel-arrival").into_html() }</b>{ " " }{ text }</p>
                if !event.guards.is_empty() {
                    <details><summary>{ say!("panel-arrival-checks").into_html() }</summary>{ decisions(event) }</details>
                }
            </div>
        },
        Err(why) => {
            html! { <p><b>{ say!("panel-arrival").into_html() }</b>{ " " }{ words::sentence(why) }</p> }
        }
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ArrivedProps {
    name: PacketName,
    /// Whether to select the reply automatically, because the message arrived while it was selected.
    follows: bool,
}

/// Shows the effect of a delivered message, with a button for its reply while that is in flight.
#[component]
fn Arrived(props: &ArrivedProps) -> Html {
    let tank = use_tank();
    let &ArrivedProps { name, follows } = props;
    let found = use_view_of(tank.clone(), name, |tank, name| source::delivery(tank, *name));
    let reply = found.and_then(|(_, reply)| reply);
    use_effect_with((tank.clone(), reply, follows), |(tank, reply, follows)| {
        if let Some(reply) = reply.filter(|_| *follows) {
            tank.select(Some(Selected::Message(reply)));
        }
    });

    let Some((event, _)) = *found else { return Html::default() };
    let select = |selected| clone!([tank], move || tank.select(Some(selected)));
    html! {
        <>
            <p>{ told(&tank, event) }</p>
            <div class="actions">
                if let Some(reply) = reply {
                    { button("reply", say!("panel-reply"), "primary", select(Selected::Message(reply))) }
                }
                { button("why", say!("panel-caption-why"), "", select(Selected::Question(tank.why(event)))) }
            </div>
        </>
    }
}
