//! A picker for named patterns of link failures, such as one-way links.

use crate::browser::hooks::clone;
use crate::commands::ActionButton;
use crate::widgets::fields::select_field;
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::say;
use wavetank_sim::{Action, LinkPreset};
use yew::prelude::*;

/// Lists the patterns, describes the chosen one, and applies it.
#[component]
pub fn LinkFailurePicker() -> Html {
    let preset = use_state(|| LinkPreset::ALL[0]);
    let action = Action::LinkPreset { preset: *preset };
    let choices = LinkPreset::ALL.map(|preset| (preset, preset.name(), preset.title()));
    let choose = clone!([preset], move |chosen| preset.set(chosen));

    html! {
        <div class="group link-presets">
            { select_field("pattern", say!("panel-links-pattern"), choices, *preset, choose) }
            <ActionButton {action} name="link-preset" label={say!("panel-links-apply").to_string()} hint={preset.sentence().to_string()} />
            <p class="faint" aria-live="polite">{ preset.sentence().into_html() }</p>
        </div>
    }
}
