//! Buttons that jump to the previous or next event of a chosen kind, such as an election or a commit.

use crate::browser::hooks::clone;
use crate::state::hooks::use_run_store;
use crate::widgets::fields::value_of;
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::say;
use wavetank_timeline::JumpEventKind;
use yew::prelude::*;

/// The kinds of events to jump to, each with its selector in the message catalogue.
const JUMPS: [(JumpEventKind, &str); 8] = [
    (JumpEventKind::Leader, "leader"),
    (JumpEventKind::Commit, "commit"),
    (JumpEventKind::Refusal, "refusal"),
    (JumpEventKind::Deletion, "deletion"),
    (JumpEventKind::Action, "action"),
    (JumpEventKind::Violation, "violation"),
    (JumpEventKind::Message, "message"),
    (JumpEventKind::Event, "event"),
];

/// The previous and next buttons, with a list to choose the kind of event.
#[component]
pub fn JumpButtons() -> Html {
    let run_store = use_run_store();
    let chosen = use_state_eq(|| 0_usize);
    let (what, name) = JUMPS[*chosen];
    let button = |forward: bool| {
        let (sign, does, text) = match forward {
            false => ("◂", "jump-back", say!("tape-jump-back", what = name)),
            true => ("▸", "jump-on", say!("tape-jump-on", what = name)),
        };
        let run_store = run_store.clone();
        let text = text.to_string();
        let onclick = move |_: MouseEvent| run_store.go_to(what, forward);
        html! { <button type="button" class="button small" data-do={does} title={text.clone()} aria-label={text} {onclick}>{ sign }</button> }
    };
    let onchange = clone!([chosen], move |event: Event| {
        chosen.set(JUMPS.iter().position(|(_, name)| *name == value_of(&event)).unwrap_or(0));
    });
    html! {
        <div class="tape-jumps" role="group" aria-label={say!("tape-jumps").to_string()}>
            { button(false) }
            <select aria-label={say!("tape-jumps").to_string()} {onchange}>
                { for JUMPS.iter().enumerate().map(|(n, (_, name))| html! {
                    <option key={*name} value={*name} selected={n == *chosen}>{ say!("tape-jump", what = *name).into_html() }</option>
                }) }
            </select>
            { button(true) }
        </div>
    }
}
