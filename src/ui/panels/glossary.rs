//! The glossary: every term with its meaning.

use crate::i18n::say;
use crate::questions::TERMS;
use crate::ui::pieces::dialog::page_dialog;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::pieces::term::{meaning, name};
use crate::ui::state::context::use_page;
use crate::ui::state::page_state::Open;
use yew::prelude::*;

/// The list of all terms.
#[component]
pub fn GlossaryDialog() -> Html {
    let page = use_page();
    let terms = html! {
        <>
            <p class="faint">{ say!("term-glossary-about").into_html() }</p>
            <dl class="glossary">
                { for TERMS.iter().map(|term| html! {
                    <div key={*term}><dt>{ name(term).into_html() }</dt><dd>{ meaning(term) }</dd></div>
                }) }
            </dl>
        </>
    };
    page_dialog(&page, Open::Glossary, say!("term-glossary"), terms)
}
