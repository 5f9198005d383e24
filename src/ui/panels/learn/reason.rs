//! The reason behind a prediction. If it is a line of Figure 2, the learner first looks for that line among its neighbours.

use super::prose::words;
use crate::i18n::say;
use crate::learn::figure2::part_of;
use crate::learn::lesson::Text;
use crate::raft::Rule;
use crate::ui::pieces::said::IntoHtml;
use yew::prelude::*;

/// The reason to be shown.
#[derive(Clone, PartialEq, Properties)]
pub struct ReasonProps {
    /// The rule that decided, if the lesson names one.
    pub rule: Option<Rule>,
    /// The explanation.
    pub because: Text,
}

/// The question which rule decided, and then the explanation.
#[component]
pub fn Reason(props: &ReasonProps) -> Html {
    let chosen = use_state(|| None::<Rule>);
    let asked = props.rule.filter(|right| *chosen != Some(*right));
    let Some((right, (part, lines))) = asked.zip(asked.and_then(part_of)) else {
        return html! { <p class="because">{ words(&props.because) }</p> };
    };
    let choose = |rule: Rule| {
        let chosen = chosen.setter();
        move |_: MouseEvent| chosen.set(Some(rule))
    };
    html! {
        <div class="which-rule">
            <p><strong>{ say!("learn-which-rule").into_html() }</strong>{ " " }<button type="button" class="button small" data-do="lesson-tell" onclick={choose(right)}>{ say!("learn-tell").into_html() }</button></p>
            <p class="par">{ say!("figure2-part", part).into_html() }</p>
            <ul class="plain">{ for lines.iter().map(|rule| html! {
                <li key={rule.name()}>
                    <button type="button" class="button small" data-reason={rule.name()} onclick={choose(*rule)}>{ rule.title().into_html() }</button>
                    if *chosen == Some(*rule) { <p class="is-wrong">{ say!("figure2-verdict", right = false).into_html() }</p> }
                </li>
            }) }</ul>
        </div>
    }
}
