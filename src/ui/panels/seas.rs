//! The button in the cluster view that names the active fault preset, and its menu of presets.

mod source;

use crate::i18n::say;
use crate::ui::acts::{self, DoButton, On, Place, Scene};
use crate::ui::pieces::menu::Menu;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::context::{use_page, use_tank, use_view_of};
use yew::prelude::*;

/// The DOM ID of the menu's popover.
const MENU: &str = "sea-menu";

/// The fault preset button and its menu. Hidden if the current lesson allows no preset.
#[component]
pub fn SeaMenu() -> Html {
    let (tank, page) = (use_tank(), use_page());
    let sea = use_view_of(tank, page, |tank, page| {
        let offered = acts::at(Place::Seas).any(|act| act.look(&Scene { tank, page }, On::All).is_some());
        offered.then(|| source::sea(tank))
    });
    let Some(sea) = *sea else { return html! {} };
    html! {
        <>
            <button type="button" class="button small sea" popovertarget={MENU} title={say!("panel-seas-hint").to_string()}>{ say!("act-sea", sea).into_html() }</button>
            <Menu id={MENU} label={say!("panel-seas").to_string()}>
                { for acts::at(Place::Seas).map(|act| html! { <DoButton key={act.name} {act} on={On::All} /> }) }
            </Menu>
        </>
    }
}
