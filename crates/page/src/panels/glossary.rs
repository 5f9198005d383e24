//! The glossary: every term with its meaning.

use crate::state::hooks::use_page;
use crate::state::page_state::DialogKind;
use crate::widgets::dialog::page_dialog;
use crate::widgets::glossary_tooltip::{definition, name};
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::say;
use wavetank_explain::why_questions::GLOSSARY_TERMS;
use yew::prelude::*;

/// The list of all terms.
#[component]
pub fn GlossaryDialog() -> Html {
    let page = use_page();
    let terms = html! {
        <>
            <p class="faint">{ say!("term-glossary-about").into_html() }</p>
            <dl class="glossary">
                { for GLOSSARY_TERMS.iter().copied().map(|term| html! {
                    <div key={term}><dt>{ name(term).into_html() }</dt><dd>{ definition(term) }</dd></div>
                }) }
            </dl>
        </>
    };
    page_dialog(&page, DialogKind::Glossary, say!("term-glossary"), terms)
}
