//! Fields of forms.

use crate::i18n::Said;
use wasm_bindgen::JsCast;
use web_sys::{Event, HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::{Html, InputEvent, SubmitEvent, TargetCast, html};

/// What now stands in a field.
pub fn value_of(event: &impl AsRef<Event>) -> String {
    let Some(target) = event.as_ref().target() else { return String::new() };
    match target.dyn_into::<HtmlInputElement>() {
        Ok(input) if input.type_() == "checkbox" => if input.checked() { "yes" } else { "no" }.into(),
        Ok(input) => input.value(),
        Err(other) => match other.dyn_into::<HtmlSelectElement>() {
            Ok(select) => select.value(),
            Err(other) => other.dyn_into::<HtmlTextAreaElement>().map(|it| it.value()).unwrap_or_default(),
        },
    }
}

/// A number to fill in, by its name in the form, between its bounds.
pub fn number(
    name: &'static str,
    label: Said,
    (least, most): (u64, u64),
    value: String,
    oninput: impl Fn(InputEvent) + 'static,
) -> Html {
    html! {
        <label key={name}>{ label }<input class="field" type="number" {name} min={least.to_string()} max={most.to_string()} {value} {oninput} /></label>
    }
}

/// Takes a form that is submitted, and returns what stands in its first field.
#[must_use]
pub fn submitted(event: &SubmitEvent) -> Option<String> {
    event.prevent_default();
    let field = event.target_dyn_into::<web_sys::Element>()?.query_selector("input").ok()??;
    Some(field.dyn_into::<HtmlInputElement>().ok()?.value())
}
