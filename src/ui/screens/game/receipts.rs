//! The slip with the confirmed payments, and the goal that follows from them.

use crate::i18n::say;
use crate::learn::game::{BankState, Hand, Payment};
use crate::ui::widgets::html_builders::{element, wrap_in_element};
use crate::ui::widgets::localized_html::IntoHtml;
use yew::prelude::*;

/// The most receipts that are listed. The oldest give way, but never one that has vanished.
const RECEIPTS_MAX: usize = 3;

/// `attacked` is the bank's hand, while the player is to move.
pub fn draw_receipts(state: &BankState, attacked: Option<Hand>) -> Html {
    let mut receipts = state.receipts.clone();
    let earlier = receipts.len().saturating_sub(RECEIPTS_MAX);
    receipts.extract_if(.., |it| state.find_vanished() != Some(*it)).take(earlier).for_each(drop);

    let draw = |payment: Payment| {
        let servers = state.holders(payment);
        let place = match servers.is_empty() {
            true => wrap_in_element("strong", "game-stamp", say!("game-vanished").into_html()),
            false => element("small", &say!("game-held-by", servers).to_string()),
        };
        html! { <li key={payment.number}><b>{ format!("{} ✓", payment.name()) }</b>{ place }</li> }
    };
    let goal = attacked.map(|hand| match () {
        () if receipts.is_empty() => "confirm",
        () if hand.is_complete() => "elect",
        () => "erase",
    });
    html! {
        <section class="game-receipts">
            <h3>{ say!("game-receipts", count = state.receipts.len(), earlier).into_html() }</h3>
            <ul>{ receipts.into_iter().map(draw).collect::<Html>() }</ul>
            <p>{ goal.map(|goal| say!("game-goal", goal).into_html()) }</p>
        </section>
    }
}
