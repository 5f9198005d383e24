//! The dialog with an invitation, and a link to the player's latest attack.

use super::state::Game;
use crate::i18n::{LocalizedText, say};
use crate::ui::runs::address_bar;
use crate::ui::state::setup::screen_route::ScreenRoute;
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::localized_html::IntoHtml;
use crate::ui::widgets::share_link_field::{ShareLinkField, ShareLinkStatus};
use yew::prelude::*;

pub fn draw_dialog(game: &Game, on_close: Callback<()>) -> Html {
    let attack = game.progress().share_attack(game.board.is_won());
    html! {
        <Dialog title={say!("panel-share").to_string()} {on_close}>
            { draw_link(say!("game-invite"), None) }
            if attack.is_some() { { draw_link(say!("game-share-attack"), attack) } }
        </Dialog>
    }
}

fn draw_link(title: LocalizedText, attack: Option<String>) -> Html {
    let link = address_bar::with_query(&ScreenRoute::Game(attack).address(false));
    html! { <div class="share"><h3>{ title.into_html() }</h3><ShareLinkField made={ShareLinkStatus::Link(link.into())} /></div> }
}
