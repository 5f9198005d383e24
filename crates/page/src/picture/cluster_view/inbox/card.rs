//! The card of a waiting message, and the list of an inbox.

use super::card_slots::MessageCardSlot;
use super::source::{MessageCard, NamedLogEntry};
use crate::browser::dom;
use crate::browser::hooks::{clone, use_element};
use crate::commands::{self, CommandButton, CommandContext, CommandTarget, CommandTargetKind, PageCommand};
use crate::labels::term_class;
use crate::picture::geometry::{CARD, NARROW_CARD, PixelSize, TOUCH_TARGET};
use crate::picture::text_width;
use crate::state::hooks::{use_page, use_run_store};
use crate::state::page_state::PageStateChange;
use crate::state::run_store::SelectedItem;
use crate::widgets::button::button;
use crate::widgets::popover;
use wavetank_base::i18n::say;
use wavetank_sim::PacketName;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Returns the commands that are available for a message, other than delivering it.
pub fn list_other_commands(scene: &CommandContext, name: PacketName) -> Vec<&'static PageCommand> {
    // Manual mode needs no command to hold a message, since all messages wait.
    let is_useful =
        |act: &&PageCommand| act.name != "deliver" && (act.name != "hold" || !scene.run_store.is_manual());
    let acts = commands::all().filter(|act| act.target_kind == CommandTargetKind::Message).filter(is_useful);
    acts.filter(|act| act.button_state(scene, CommandTarget::Message(name)).is_some()).collect()
}

/// Whether the open lesson lets the learner deliver messages.
pub fn offers_delivery(scene: &CommandContext, name: PacketName) -> bool {
    commands::find_by_name("deliver")
        .is_some_and(|act| act.button_state(scene, CommandTarget::Message(name)).is_some())
}

/// Delivers a message, or says why that is not possible now. Returns whether it was delivered.
pub fn deliver(scene: &CommandContext, name: PacketName) -> bool {
    let on = CommandTarget::Message(name);
    let Some(act) = commands::find_by_name("deliver").filter(|_| offers_delivery(scene, name)) else {
        return false;
    };
    let is_possible = act.disabled_reason(scene, on).is_none();
    act.perform(scene, on);
    is_possible
}

pub fn describe(card: &MessageCard) -> String {
    let PacketName { from, to, .. } = card.name;
    let message = say!("inbox-message", text = card.text.as_str(), kind = card.kind.as_str(), from, to);
    let fields = card
        .named_entry
        .map(|NamedLogEntry { field, index, term }| say!("inbox-named-fields", field, index, term));
    let commit = card.leader_commit.map(|index| say!("inbox-leader-commit", index, short = false));
    crate::picture::join_clauses(message.into(), fields.into_iter().chain(commit))
}

pub fn style_slot(MessageCardSlot { middle, size, .. }: MessageCardSlot) -> String {
    let left = middle.x - size.width / 2.0;
    let top = middle.y - size.height / 2.0;
    format!("left:{left:.1}px;top:{top:.1}px;width:{:.0}px;height:{:.0}px", size.width, size.height)
}

/// Draws a card's sender and text, shortened to fit.
pub fn draw_face(card: &MessageCard, PixelSize { width, height }: PixelSize) -> Html {
    let from = card.name.from;
    let short = width <= NARROW_CARD + 20.0;
    let words = if short { &card.short_text } else { &card.text };
    let origin = match card.term {
        _ if card.is_held => say!("inbox-held", from),
        _ if card.is_cut_off => say!("inbox-cut-off", from),
        Some(term) => say!("inbox-origin-term", from, term, short),
        None => say!("inbox-origin", from),
    };

    let named = card
        .named_entry
        .map(|NamedLogEntry { field, index, term }| say!("inbox-named-entry", field, index, term, short));
    let commit = card.leader_commit.map(|index| say!("inbox-leader-commit", index, short));
    let named = commit.or(named).filter(|_| height >= TOUCH_TARGET);
    let room = width - 20.0;
    let largest = if named.is_some() { (height - 38.0).max(12.0) } else { 17.0 };
    let letters = (room / text_width::width(words)).clamp(12.0, largest).floor();
    html! {
        <span class={classes!("mail-face", card.colour.map_or("tc", term_class), (card.is_held || card.is_cut_off).then_some("held"))}>
            <small>{ origin.to_string() }</small>
            <b data-style={format!("font-size:{letters}px")}>{ text_width::shortened(words, room / letters + 0.6) }</b>
            if let Some(named) = named { <small class="mail-condition">{ named.to_string() }</small> }
        </span>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct MessageActionsProps {
    pub name: PacketName,
}

/// The buttons for all commands on a message except delivery.
#[component]
pub fn MessageActions(&MessageActionsProps { name }: &MessageActionsProps) -> Html {
    let run_store = use_run_store();
    let page = use_page();
    let acts = list_other_commands(&CommandContext { run_store: &run_store, page: &page }, name);
    let has_details = page.screen.shows_explore();
    let show_details = move || {
        run_store.selection().set(Some(SelectedItem::Message(name)));
        page.dispatch(PageStateChange::Details(true));
    };
    html! {
        <span class="mail-actions">
            { acts.into_iter().map(|act| html! { <CommandButton key={act.name} {act} on={CommandTarget::Message(name)} /> }).collect::<Html>() }
            if has_details { { button("message-details", say!("stage-details"), "", show_details) } }
        </span>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct InboxListProps {
    pub cards: Vec<MessageCard>,
    /// The button that opened the list.
    pub anchor: Element,
    pub on_close: Callback<()>,
}

/// A popover that lists all messages of an inbox, with their actions.
#[component]
pub fn InboxList(props: &InboxListProps) -> Html {
    let run_store = use_run_store();
    let page = use_page();
    let anchor = props.anchor.clone();
    let on_close = props.on_close.clone();
    let root = use_element(anchor.clone(), move |list: HtmlElement| {
        popover::show_beside(&list, &anchor);
        dom::focus(dom::find(&list, "button:enabled").or(Some(list.clone().into())));
        popover::on_dismiss(list.into(), move || {
            dom::focus(Some(anchor.clone()));
            on_close.emit(());
        })
    });

    let row = |card: &MessageCard| {
        let name = card.name;
        let is_offered = offers_delivery(&CommandContext { run_store: &run_store, page: &page }, name);
        let onclick = clone!([run_store, page], move |_: MouseEvent| _ =
            deliver(&CommandContext { run_store: &run_store, page: &page }, name));
        html! {
            <li key={name.to_string()} data-listed={name.to_string()}>
                <button type="button" class="mail-card" disabled={!is_offered} aria-label={describe(card)} {onclick}>{ draw_face(card, CARD) }</button>
                <MessageActions {name} />
            </li>
        }
    };

    html! {
        <div ref={root} class="menu at-pointer inbox-list" popover="manual" role="group" tabindex="-1" aria-label={say!("inbox-title", is_handled = false).to_string()} onclick={props.on_close.reform(|_| ())}>
            <ul class="plain">{ for props.cards.iter().map(row) }</ul>
        </div>
    }
}
