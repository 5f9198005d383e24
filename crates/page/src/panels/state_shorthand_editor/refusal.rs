//! Shows why a typed state was refused, and offers the rows that were understood.

use crate::labels::clause_to_sentence;
use crate::widgets::button::button;
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::say;
use wavetank_sim::notation::StateRefusal;
use yew::prelude::*;

/// `edit` gets the rows, if the user wants them in place of the text.
pub fn draw_refusal(refusal: StateRefusal, edit: impl Fn(String) + 'static) -> Html {
    let rows = refusal.understood.join("\n");
    html! {
        <div class="state-refusal">
            <p class="trouble">{ clause_to_sentence(refusal.why) }</p>
            if let Some([before, fault, after]) = refusal.place { <pre>{ before }<mark>{ fault }</mark>{ after }</pre> }
            if !rows.is_empty() {
                <p>{ say!("state-understood").into_html() }</p>
                <pre>{ rows.clone() }</pre>
                { button("edit-rows", say!("state-edit-rows"), "small", move || edit(rows.clone())) }
            }
        </div>
    }
}
