//! Lists an imported log's key events, and the results of its property checks.

use super::shared_panel_props::LogViewerSelectionProps;
use crate::browser::dom;
use crate::browser::hooks::use_element;
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_interop::import::LogPropertyVerdict;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The list of checked properties, each with its verdict.
#[component]
pub fn ImportedVerdicts(props: &LogViewerSelectionProps) -> Html {
    let row = |judged: &wavetank_interop::import::view::PropertyVerdictView| {
        let (class, sign) = match judged.verdict {
            LogPropertyVerdict::Held => ("holds", "✓"),
            LogPropertyVerdict::Violated => ("trouble", "✕"),
            LogPropertyVerdict::Unknown => ("faint", "–"),
        };
        let verdict = format!("{:?}", judged.verdict);
        let show = judged.step.map(|step| props.choose.reform(move |_: MouseEvent| step));
        html! {
            <li key={judged.question.clone()} class={class}>
                <span aria-hidden="true">{ sign }</span>
                <span>
                    <b>{ &judged.question }</b>{ " " }{ say!("foreign-page-verdict", verdict, why = judged.sentence.as_str()) }
                    if let Some(onclick) = show { { " " }<button type="button" class="button small" {onclick}>{ say!("foreign-page-show").into_html() }</button> }
                </span>
            </li>
        }
    };
    html! {
        <>
            <h3>{ say!("foreign-page-properties").into_html() }</h3>
            <ul class="plain foreign-verdicts">{ for props.view().verdicts.iter().map(row) }</ul>
        </>
    }
}

/// The list of key events. Clicking one selects its step.
#[component]
pub fn ImportedKeyEvents(props: &LogViewerSelectionProps) -> Html {
    let list = use_element((props.at, props.step), |list: HtmlElement| {
        let Some(line) = dom::find::<HtmlElement>(&list, "li:has(> [aria-current])") else { return };
        // Scroll only the list to the current step, not the dialog around it.
        let top = line.offset_top();
        let seen = list.scroll_top();
        let high = list.client_height();
        if top < seen || top + line.offset_height() > seen + high {
            list.set_scroll_top(top - high / 2);
        }
    });
    html! {
        <>
            <h3>{ say!("foreign-page-story").into_html() }</h3>
            <ol class="plain foreign-story" ref={list}>
                { for props.view().steps.iter().enumerate().map(|(n, step)| html! {
                    <li key={n}>
                        if step.left_out > 0 { <p class="faint">{ say!("foreign-page-left-out", count = step.left_out).into_html() }</p> }
                        <button type="button" class={classes!(step.violates.then_some("trouble"))} aria-current={(n == props.step).then_some("step")}
                            title={step.place.clone()} onclick={props.choose.reform(move |_: MouseEvent| n)}>
                            { &step.sentence }
                            if let Some(at_us) = step.at_us { <span class="faint">{ LocalizedTextArgument::Moment(at_us).to_string() }</span> }
                        </button>
                    </li>
                }) }
            </ol>
        </>
    }
}
