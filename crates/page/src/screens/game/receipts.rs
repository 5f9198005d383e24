//! The slip with the confirmed payments, and the goal that follows from them.

use super::captions::tell_goal;
use super::state::{Game, Scene};
use crate::widgets::html_builders::{element, wrap_in_element};
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::receipt_slip::{RECEIPTS_MAX, draw_slip};
use wavetank_base::i18n::say;
use wavetank_game::{BankState, Payment};
use yew::prelude::*;

/// The oldest receipts give way to newer ones, unless their payment has vanished.
pub fn draw_receipts(game: &Game, state: &BankState) -> Html {
    let mut receipts = state.receipts.clone();
    let earlier = receipts.len().saturating_sub(RECEIPTS_MAX);
    receipts.extract_if(.., |it| state.find_vanished() != Some(*it)).take(earlier).for_each(drop);

    let draw = |payment: Payment| {
        let servers = state.holders(payment);
        let place = match servers.is_empty() {
            true => wrap_in_element("strong", "game-stamp", say!("game-vanished").into_html()),
            false => element("small", &say!("game-held-by", servers).to_string()),
        };
        html! { <li key={payment.number}><b>{ format!("{} {}", payment.name(), if servers.is_empty() { '✕' } else { '✓' }) }</b>{ place }</li> }
    };
    draw_slip(state.receipts.len(), receipts.into_iter().map(draw).collect(), draw_foot(game))
}

/// Draws the goal, or the stamp of an attack that has failed.
fn draw_foot(game: &Game) -> Html {
    let stamp = || wrap_in_element("strong", "game-stamp is-good", say!("game-attack-blocked").into_html());
    match &game.scene {
        Scene::Replay(replay) if replay.is_over() && !replay.board.is_won() => stamp(),
        Scene::Attack(_) if game.find_majorities().is_some() => stamp(),
        Scene::Attack(_) => tell_goal(game).into_html(),
        _ => Html::default(),
    }
}
