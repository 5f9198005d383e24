//! The optional question after a prediction: which line of Figure 2 decided the outcome?

use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::say;
use wavetank_lessons::figure2::part_of;
use wavetank_raft::Rule;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct DecidingRuleQuizProps {
    /// The rule that decided.
    pub rule: Rule,
}

/// A collapsed list of rules, from which the learner picks the deciding one.
#[component]
pub fn DecidingRuleQuiz(props: &DecidingRuleQuizProps) -> Html {
    let chosen = use_state(|| None::<Rule>);
    let Some((part, lines)) = part_of(props.rule) else { return html! {} };
    let line = |&rule: &Rule| {
        let (choose, right) = (chosen.setter(), rule == props.rule);
        let mark = (*chosen == Some(rule)).then_some(if right { "right" } else { "wrong" });
        html! {
            <li key={rule.name()}>
                <button type="button" class={classes!("choice", mark)} data-reason={rule.name()} onclick={move |_: MouseEvent| choose.set(Some(rule))}>{ rule.title().into_html() }</button>
                <div role="status">if mark.is_some() { <p class="par">{ say!("figure2-verdict", right).into_html() }</p> }</div>
            </li>
        }
    };
    html! {
        <details class="which-rule">
            <summary>{ say!("learn-which-rule").into_html() }</summary>
            <p class="par">{ say!("figure2-part", part).into_html() }</p>
            <ul class="plain">{ for lines.iter().map(line) }</ul>
        </details>
    }
}
