//! Buttons for page commands. An unavailable command's button is disabled, and shows the reason.

use super::{
    CommandButtonLocation, CommandButtonState, CommandContext, CommandEffect, CommandTarget, PageCommand,
    at_location,
};
use crate::browser::hooks::clone;
use crate::labels::clause_to_sentence;
use crate::state::hooks::{use_page, use_run_store, use_view_of};
use wavetank_base::i18n::LocalizedText;
use wavetank_sim::Action;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct CommandButtonProps {
    pub act: &'static PageCommand,
    /// The command's target.
    pub on: CommandTarget,
    /// Whether the shortcut is shown on the button, instead of in its tooltip.
    #[prop_or_default]
    pub shows_key: bool,
    /// A CSS class for the button's place.
    #[prop_or_default]
    pub class: &'static str,
}

/// A command's button, or nothing if the command is hidden. It stays focusable when disabled, so the reason
/// can be read.
#[component]
pub fn CommandButton(props: &CommandButtonProps) -> Html {
    let run_store = use_run_store();
    let page = use_page();
    let CommandButtonProps { act, on, shows_key, class } = *props;
    let has_key = page.takes_shortcut(act.key) && !act.key.is_empty();
    let look = use_view_of(run_store.clone(), page.clone(), move |run_store, page| {
        act.button_state(&CommandContext { run_store, page }, on)
    });
    let Some(look) = &*look else { return html! {} };
    let CommandButtonState { label, hint, pressed, icon, why_not, aria_label: spoken } = look.clone();

    let idle = why_not.is_some();
    let onclick = move |_: MouseEvent| {
        if !idle {
            act.perform(&CommandContext { run_store: &run_store, page: &page }, on);
        }
    };

    let hint = hint.map(String::from).unwrap_or_default();
    let sentence = match &why_not {
        Some(why) => clause_to_sentence(why),
        None if !has_key || shows_key => hint,
        None => format!("{hint} ({})", super::spell_shortcut(act.key)),
    };
    let may_refuse = matches!(act.effect, CommandEffect::Actions(_)) || why_not.is_some();

    html! {
        <button type="button" class={classes!("button", act.class, class)} data-do={act.name} aria-pressed={pressed.map(|on| on.to_string())}
            aria-disabled={may_refuse.then(|| why_not.is_some().to_string())} aria-label={spoken.map(String::from)}
            title={sentence.clone()} aria-description={sentence} {onclick}>
            if let Some(path) = icon { <svg viewBox="0 0 20 20" width="16" height="16" aria-hidden="true"><path d={path} /></svg> }
            { for label }
            if shows_key && has_key { <kbd aria-hidden="true">{ super::spell_shortcut(act.key) }</kbd> }
        </button>
    }
}

fn draw(act: &'static PageCommand) -> Html {
    html! { <CommandButton key={act.name} {act} on={CommandTarget::All} /> }
}

/// Renders the buttons at a location, for commands that need no target.
pub fn draw_at(place: CommandButtonLocation) -> Html {
    at_location(place).map(draw).collect()
}

pub fn draw_named(name: &str) -> Html {
    super::find_by_name(name).map(draw).unwrap_or_default()
}

pub fn draw_with_class(name: &str, class: &'static str) -> Html {
    html! { if let Some(act) = super::find_by_name(name) { <CommandButton {act} on={CommandTarget::All} {class} /> } }
}

/// Renders the buttons at a location for one target, as a labelled group.
pub fn button_group(name: LocalizedText, place: CommandButtonLocation, on: CommandTarget) -> Html {
    html! {
        <div class="actions" role="group" aria-label={name.to_string()}>
            { for at_location(place).map(|act| html! { <CommandButton key={act.name} {act} {on} shows_key=true /> }) }
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct ActionButtonProps {
    pub action: Action,
    pub label: AttrValue,
    /// The tooltip.
    #[prop_or_default]
    pub hint: AttrValue,
    /// Additional CSS classes.
    #[prop_or_default]
    pub class: Classes,
    /// The `data-do` attribute, by which scripts find the button.
    #[prop_or_default]
    pub name: Option<AttrValue>,
}

/// A button for an action whose values come from a form.
#[component]
pub fn ActionButton(props: &ActionButtonProps) -> Html {
    let run_store = use_run_store();
    let why = use_view_of(run_store.clone(), props.action.clone(), |run_store, action| {
        super::refusal_reason(run_store, action).map(|why| why.to_string())
    });
    let onclick = clone!([action = props.action.clone(), why], move |_: MouseEvent| {
        if why.is_none() {
            super::dispatch_action(&run_store, action.clone());
        }
    });

    let sentence = why.as_deref().map_or(props.hint.to_string(), clause_to_sentence);
    html! {
        <button type="button" class={classes!("button", props.class.clone())} data-do={props.name.clone()} aria-disabled={why.is_some().to_string()}
            title={sentence.clone()} aria-description={sentence} {onclick}>{ &props.label }</button>
    }
}
