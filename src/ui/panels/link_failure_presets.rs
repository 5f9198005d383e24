//! A picker for named patterns of link failures, such as one-way links.

use crate::i18n::say;
use crate::sim::{Action, LinkPreset};
use crate::ui::browser::hooks::clone;
use crate::ui::commands::ActionButton;
use crate::ui::widgets::fields::value_of;
use crate::ui::widgets::localized_html::IntoHtml;
use yew::prelude::*;

/// Lists the patterns, describes the chosen one, and applies it.
#[component]
pub fn LinkFailurePicker() -> Html {
    let preset = use_state(|| LinkPreset::ALL[0]);
    let action = Action::LinkPreset { preset: *preset };
    let onchange = clone!([preset], move |event: Event| {
        let value = value_of(&event);
        if let Some(chosen) = LinkPreset::ALL.into_iter().find(|preset| preset.name() == value) {
            preset.set(chosen);
        }
    });

    html! {
        <div class="group link-presets">
            <select class="field" aria-label={say!("panel-links-pattern").to_string()} aria-description={preset.sentence().to_string()} {onchange}>
                { for LinkPreset::ALL.into_iter().map(|one| html! {
                    <option key={one.name()} value={one.name()} selected={one == *preset}>{ one.title().to_string() }</option>
                }) }
            </select>
            <ActionButton {action} name="link-preset" label={say!("panel-links-apply").to_string()} hint={preset.sentence().to_string()} />
            <p class="faint" aria-live="polite">{ preset.sentence().into_html() }</p>
        </div>
    }
}
