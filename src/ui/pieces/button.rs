//! An ordinary button.

use super::said::IntoHtml;
use crate::i18n::Said;
use crate::ui::state::page::Page;
use yew::prelude::*;

/// Renders a button with `name` as its `data-do` attribute, and the classes `button` and `class`.
pub fn button(name: &'static str, label: Said, class: &'static str, onclick: impl Fn() + 'static) -> Html {
    render(name, label, class, Callback::from(move |_| onclick()))
}

/// Like [`button`], for a handler that needs the page.
pub fn page_button(
    page: &Page,
    name: &'static str,
    label: Said,
    class: &'static str,
    onclick: impl Fn(&Page) + 'static,
) -> Html {
    let page = page.clone();
    button(name, label, class, move || onclick(&page))
}

/// Not generic, so that the page has one copy of the markup.
fn render(name: &'static str, label: Said, class: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class={classes!("button", class)} data-do={name} {onclick}>{ label.into_html() }</button> }
}
