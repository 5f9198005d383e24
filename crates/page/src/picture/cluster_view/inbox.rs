//! Inboxes: undelivered messages, drawn as cards beside their receivers. A click on a card delivers it.
//!
//! The cards are HTML buttons that lie over the cluster view's SVG. Each inbox has a limited number of slots, and its
//! last button counts the messages that don't get a card.

pub mod card;
mod card_layout;
mod card_slots;
pub(in crate::picture) mod source;

use crate::browser::hooks::{clone, use_styles};
use crate::browser::{dom, user_preferences};
use crate::commands::CommandContext;
use crate::labels::term_class;
use crate::picture::geometry::{ClusterGeometry, ClusterPositions, PixelSize, SvgPoint, TOUCH_TARGET};
use crate::picture::lesson_display_settings::LessonDisplaySettings;
use crate::state::hooks::{use_page, use_run_store, use_view_of};
use crate::state::page_state::ServerArrangement;
use crate::state::run_store::{AnimatedMovement, SelectedItem};
use card::{InboxList, MessageActions, describe, draw_face, style_slot};
use card_layout::{InboxLayout, MessageCardPose, list_moving, path_to_card, pose_card};
use card_slots::{MessageCardSlot, has_room_for_actions, place_slots};
use source::MessageCard;
use std::rc::Rc;
use wavetank_base::i18n::say;
use wavetank_sim::{Endpoint, PacketName};
use web_sys::Element;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct InboxesProps {
    pub geometry: ClusterGeometry,
    pub room: PixelSize,
    pub places: ClusterPositions,
    pub layers: Option<Rc<LessonDisplaySettings>>,
}

#[derive(PartialEq)]
struct InboxesView {
    cards: Vec<MessageCard>,
    /// Whether the cards have been delivered already.
    is_handled: bool,
    movement: Option<(AnimatedMovement, f64)>,
    selected: Option<SelectedItem>,
    offers_delivery: bool,
    offers_other_acts: bool,
}

fn read_view(scene: &CommandContext, layers: Option<&LessonDisplaySettings>) -> InboxesView {
    let cards = source::list_cards(scene.run_store, layers);
    let is_handled = source::is_handled(scene.run_store);
    let any = cards.first().map(|card| card.name).filter(|_| !is_handled);
    InboxesView {
        is_handled,
        movement: scene.run_store.movement(),
        selected: scene.run_store.selection().get(),
        offers_delivery: any.is_some_and(|name| card::offers_delivery(scene, name)),
        offers_other_acts: any.is_some_and(|name| !card::list_other_commands(scene, name).is_empty()),
        cards,
    }
}

/// Returns the index of a message's inbox. All clients share the last one.
fn find_inbox(name: PacketName, servers: u8) -> usize {
    name.to.server().map_or(servers.into(), |id| id.slot())
}

/// The data that the functions which draw inboxes share.
struct InboxRenderContext<'a> {
    props: &'a InboxesProps,
    view: &'a InboxesView,
    command_context: CommandContext<'a>,
    /// The current animation and its progress. Without one, an animation of no messages.
    movement: (AnimatedMovement, f64),
    /// Opens the list of an inbox at the button that was pressed.
    open_list: Callback<(usize, MouseEvent)>,
}

impl InboxRenderContext<'_> {
    fn list_cards(&self, inbox: usize) -> impl Iterator<Item = &MessageCard> {
        self.view.cards.iter().filter(move |card| find_inbox(card.name, self.props.geometry.servers) == inbox)
    }

    fn is_moving(&self, card: &MessageCard) -> bool {
        list_moving(&self.movement.0).contains(&card.name)
    }

    fn is_selected(&self, card: &MessageCard) -> bool {
        self.view.selected == Some(SelectedItem::Message(card.name))
    }

    /// Returns the number of CSS pixels per SVG unit.
    fn scale(&self) -> f64 {
        self.props.room.width / self.props.geometry.width
    }

    fn locate(&self, end: Endpoint) -> SvgPoint {
        SvgPoint::default().towards(self.props.places.position_of(end), self.scale())
    }

    fn draw_inbox(&self, inbox: usize, slots: &[MessageCardSlot]) -> Option<Html> {
        let receiver = self.list_cards(inbox).next()?.name.to;
        // If hovering cannot reveal a card's actions, offer them in the list.
        let needs_list = self.view.offers_other_acts
            && (user_preferences::has_touch() || !has_room_for_actions(self.props.geometry));
        let with = InboxLayout::new(self.list_cards(inbox), slots, needs_list);
        let without =
            InboxLayout::new(self.list_cards(inbox).filter(|it| !self.is_moving(it)), slots, needs_list);

        let cards = self.list_cards(inbox).filter_map(|card| {
            let ends = [card.name.from, card.name.to].map(|end| self.locate(end));
            let pose = pose_card(card.name, [&with, &without], slots[0], ends, &self.movement)?;
            Some(self.draw_card(inbox, card, pose))
        });
        let trails = with.cards.iter().filter(|(card, _)| card.is_new && self.view.movement.is_none());
        let is_selected = without.overflow.iter().any(|card| self.is_selected(card));
        let onclick = self.open_list.reform(move |event| (inbox, event));

        Some(html! {
            <div key={inbox} data-inbox={receiver.to_string()}>
                <svg class="mail-trails" aria-hidden="true">{ for trails.map(|(card, slot)| self.draw_trail(card, *slot)) }</svg>
                { cards.collect::<Html>() }
                { draw_opener(&without, receiver, is_selected, onclick).unwrap_or_default() }
            </div>
        })
    }

    /// Draws the path from a new message's sender to its card, so that the origin is clear without the
    /// animation.
    fn draw_trail(&self, card: &MessageCard, slot: MessageCardSlot) -> Html {
        let radius = self.props.geometry.server_radius() * self.scale();
        let mut way = path_to_card(self.locate(card.name.from), slot.middle);
        way.from = way.from.towards(way.via, radius / way.from.distance(way.via).max(radius));
        html! { <path class={card.colour.map_or("tc", term_class)} d={way.svg_path_data()} /> }
    }

    fn draw_card(
        &self,
        inbox: usize,
        card: &MessageCard,
        MessageCardPose { slot, scale, opacity }: MessageCardPose,
    ) -> Html {
        let name = card.name;
        let onclick = clone!(
            [
                run_store = self.command_context.run_store.clone(),
                page = self.command_context.page.clone(),
                open_list = self.open_list.clone()
            ],
            move |event: MouseEvent| {
                if !card::deliver(&CommandContext { run_store: &run_store, page: &page }, name) {
                    open_list.emit((inbox, event));
                }
            }
        );

        let is_moving = self.is_moving(card);
        let is_leaving = is_moving && !matches!(self.movement.0, AnimatedMovement::Depart(_));
        let is_active = (self.view.offers_delivery || self.view.offers_other_acts) && !is_leaving;
        let class = classes!(
            "mail",
            slot.points_left.then_some("points-left"),
            is_moving.then_some("moving"),
            is_leaving.then_some("leaving"),
            card.is_new.then_some("new"),
            self.is_selected(card).then_some("selected")
        );
        html! {
            <div key={name.to_string()} {class} data-message={name.to_string()} data-style={format!("{};scale:{scale:.2};opacity:{opacity:.2}", style_slot(slot))}>
                <button type="button" class="mail-card" disabled={!is_active} aria-label={describe(card)} {onclick}>{ draw_face(card, slot.size) }</button>
                if self.view.offers_other_acts && !is_moving { <MessageActions {name} /> }
            </div>
        }
    }
}

/// All inboxes, as an overlay on the cluster view.
#[component]
pub fn Inboxes(props: &InboxesProps) -> Html {
    let InboxesProps { geometry, room, ref places, ref layers } = *props;
    let run_store = use_run_store();
    let page = use_page();
    let view = use_view_of(run_store.clone(), (page.clone(), layers.clone()), |run_store, (page, layers)| {
        read_view(&CommandContext { run_store, page }, layers.as_deref())
    });
    let listed = use_state(|| None::<(usize, Element)>);
    let root = use_styles();
    let keep_focus = use_restored_focus(&root, view.movement.is_some());
    let set_listed = Callback::from(listed.setter());

    let context = InboxRenderContext {
        props,
        view: &view,
        command_context: CommandContext { run_store: &run_store, page: &page },
        movement: view.movement.clone().unwrap_or((AnimatedMovement::Drop(Vec::new()), 0.0)),
        open_list: set_listed
            .reform(|(inbox, event): (usize, MouseEvent)| Some((inbox, dom::closest(&event, "button")?))),
    };

    let slots = place_slots(geometry, room, places);
    let inboxes: Html =
        slots.iter().enumerate().filter_map(|(inbox, slots)| context.draw_inbox(inbox, slots)).collect();
    let list = listed.as_ref().map(|(inbox, anchor)| {
        let cards: Vec<MessageCard> = context.list_cards(*inbox).cloned().collect();
        html! { if !cards.is_empty() { <InboxList {cards} anchor={anchor.clone()} on_close={set_listed.reform(|()| None)} /> } }
    });

    let has_title = geometry.arrangement == ServerArrangement::Rows
        && !geometry.has_client_row
        && geometry.rows.head > 40.0;
    let title_style = format!(
        "width:{:.0}px;top:{:.0}px",
        slots[0][0].middle.x + slots[0][0].size.width / 2.0,
        geometry.rows.head - 48.0
    );

    html! {
        <div ref={root} class={classes!("inboxes", has_room_for_actions(geometry).then_some("roomy"))} role="group" tabindex="-1" aria-label={say!("inbox-title", is_handled = view.is_handled).to_string()}
            data-moving={view.movement.is_some().to_string()} onclick={keep_focus}>
            if has_title && !view.cards.is_empty() {
                <span class="inbox-title" aria-hidden="true" data-style={title_style}>{ say!("inbox-title", is_handled = view.is_handled).to_string() }</span>
            }
            <div>{ inboxes }</div>
            { list.unwrap_or_default() }
        </div>
    }
}

/// The button that lists an inbox. It counts the messages that have no card.
fn draw_opener(
    layout: &InboxLayout,
    to: Endpoint,
    is_selected: bool,
    onclick: Callback<MouseEvent>,
) -> Option<Html> {
    let slot = layout.list_button?;
    let count = layout.overflow.len();
    let top = layout.overflow.first().filter(|card| layout.cards.is_empty() && !card.is_folded);
    let class = classes!(
        "mail-more",
        slot.points_left.then_some("points-left"),
        top.map(|_| "stack"),
        is_selected.then_some("selected")
    );
    let label = say!("inbox-list", to, count = count + layout.cards.len()).to_string();
    Some(html! {
        <button type="button" {class} data-style={style_slot(slot)} aria-haspopup="true" aria-label={label.clone()} title={label} {onclick}>
            if let Some(card) = top {
                { draw_face(card, slot.size) }if count > 1 { <i>{ format!("+{}", count - 1) }</i> }
            } else if count == 0 {
                { "⋯" }
            } else if layout.overflow.iter().any(|card| !card.is_folded) {
                <b>{ format!("+{count}") }</b>
            } else if slot.size.width > TOUCH_TARGET && layout.overflow.iter().all(|card| card.is_request) {
                { say!("inbox-heartbeats", count).to_string() }
            } else if slot.size.width > TOUCH_TARGET && layout.overflow.iter().all(|card| !card.is_request) {
                { say!("inbox-replies", count).to_string() }
            } else {
                { format!("+{count}") }
            }
        </button>
    })
}

/// Keeps the keyboard focus in the inboxes when an activated card disappears. It moves to a newly sent
/// message, or else to any other.
#[hook]
fn use_restored_focus(root: &NodeRef, is_moving: bool) -> Callback<MouseEvent> {
    let is_wanted = use_mut_ref(|| false);
    use_effect(clone!([root, is_wanted], move || {
        let is_lost = dom::query(":focus:not(.inboxes)").is_none();
        if let Some(root) = root.cast::<Element>().filter(|_| *is_wanted.borrow() && is_lost) {
            let next = [".new > .mail-card:enabled", ".mail-card:enabled", ".mail-more"].into_iter();
            dom::focus(
                next.filter(|_| !is_moving).find_map(|selector| dom::find(&root, selector)).or(Some(root)),
            );
        }
    }));
    // A click count of 0 means that the keyboard caused the click.
    Callback::from(move |event: MouseEvent| *is_wanted.borrow_mut() = event.detail() == 0)
}
