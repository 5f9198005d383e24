//! The bank's rules in full, each with a link to its lesson.

use super::captions::card_key;
use crate::state::page_handle::PageHandle;
use crate::widgets::html_builders::{element, join, wrap_in_element};
use crate::widgets::page_link::lesson_link;
use wavetank_base::i18n::say;
use wavetank_game::{Card, Hand};
use yew::prelude::*;

pub fn draw_rules(page: &PageHandle, hand: Hand) -> Html {
    let draw = |card: Card| {
        let rule = element("b", &say!("game-card", card = card_key(card, hand)).to_string());
        wrap_in_element(
            "li",
            "",
            join(vec![
                rule,
                lesson_link(page, card.lesson(), say!("game-raft-name", card = card.name()), ""),
            ]),
        )
    };
    let list = wrap_in_element("ul", "game-rule-list", hand.list().map(draw).collect());
    join(vec![list, element("p", &say!("game-rules-always").to_string())])
}
