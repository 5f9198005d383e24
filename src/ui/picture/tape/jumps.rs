//! Buttons that jump to the previous or next event of a chosen kind, such as an election or a commit.

use crate::i18n::say;
use crate::timeline::Landmark;
use crate::ui::browser::hooks::clone;
use crate::ui::pieces::fields::value_of;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::context::use_tank;
use yew::prelude::*;

/// The kinds of events to jump to, each with its selector in the message catalogue.
const JUMPS: [(Landmark, &str); 8] = [
    (Landmark::Leader, "leader"),
    (Landmark::Commit, "commit"),
    (Landmark::Refusal, "refusal"),
    (Landmark::Deletion, "deletion"),
    (Landmark::Action, "action"),
    (Landmark::Violation, "violation"),
    (Landmark::Message, "message"),
    (Landmark::Event, "event"),
];

/// The previous and next buttons, with a list to choose the kind of event.
#[component]
pub fn Jumps() -> Html {
    let tank = use_tank();
    let chosen = use_state_eq(|| 0_usize);
    let (what, name) = JUMPS[*chosen];
    let button = |forward: bool| {
        let (sign, does, text) = match forward {
            false => ("◂", "jump-back", say!("tape-jump-back", what = name)),
            true => ("▸", "jump-on", say!("tape-jump-on", what = name)),
        };
        let tank = tank.clone();
        let text = text.to_string();
        let onclick = move |_: MouseEvent| tank.go_to(what, forward);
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
