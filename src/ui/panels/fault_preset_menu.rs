//! The button in the cluster view that names the active fault preset, and its menu of presets.

mod source;

use crate::i18n::say;
use crate::ui::commands::{self, CommandButton, CommandButtonLocation, CommandContext, CommandTarget};
use crate::ui::state::hooks::{use_page, use_run_store, use_view_of};
use crate::ui::widgets::localized_html::IntoHtml;
use crate::ui::widgets::menu::Menu;
use yew::prelude::*;

/// The DOM ID of the menu's popover.
const MENU: &str = "sea-menu";

/// The fault preset button and its menu. Hidden if the current lesson allows no preset.
#[component]
pub fn FaultPresetMenu() -> Html {
    let (run_store, page) = (use_run_store(), use_page());
    let preset = use_view_of(run_store, page, |run_store, page| {
        let offered = commands::at_location(CommandButtonLocation::FaultPresets)
            .any(|act| act.button_state(&CommandContext { run_store, page }, CommandTarget::All).is_some());
        offered.then(|| source::active_preset(run_store))
    });
    let Some(preset) = *preset else { return html! {} };
    html! {
        <>
            <button type="button" class="button small sea" popovertarget={MENU} title={say!("panel-seas-hint").to_string()}>{ say!("act-sea", sea = preset).into_html() }</button>
            <Menu id={MENU} label={say!("panel-seas").to_string()}>
                { for commands::at_location(CommandButtonLocation::FaultPresets).map(|act| html! { <CommandButton key={act.name} {act} on={CommandTarget::All} /> }) }
            </Menu>
        </>
    }
}
