//! Shows one notice at a time. Errors and a sender's note stay until they are dismissed, and other notes time
//! out.

use crate::i18n::say;
use crate::ui::state::context::{use_tank, use_view};
use crate::ui::state::tank::{Tank, Tone};
use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// How long a note stays, in real milliseconds: twice as long as its reading takes.
const NOTE_MS: u32 = 15_000;

/// The current notice.
#[component]
pub fn Notices() -> Html {
    let tank = use_tank();
    let notice = use_view(|tank| tank.notice());
    let shown = (*notice).as_ref().map(|notice| (notice.id, notice.tone));
    use_effect_with((tank.clone(), shown), |(tank, shown)| {
        let tank = tank.clone();
        let timer = shown.and_then(|(id, tone)| {
            tank.mark_notice_shown(id);
            (tone == Tone::Note).then(|| Timeout::new(NOTE_MS, move || tank.dismiss(id)))
        });
        move || drop(timer)
    });
    html! {
        <div class="notices" role="log" aria-label={say!("page-notices").to_string()} aria-live="polite">
            { for notice.iter().map(|notice| {
                let tank = tank.clone();
                let id = notice.id;
                let tone = match notice.tone {
                    Tone::Note => None,
                    Tone::Sender => Some("from-sender"),
                    Tone::Trouble => Some("trouble"),
                };
                html! {
                    <div key={id} class={classes!("notice", tone)}>
                        <span>{ notice.text.to_string() }</span>
                        <button type="button" class="button icon" aria-label={say!("page-dismiss").to_string()} onclick={move |_: MouseEvent| tank.dismiss(id)}>{ "✕" }</button>
                    </div>
                }
            }) }
        </div>
    }
}

/// Shows the error, if there is one.
pub fn report(tank: &Tank, result: Result<(), impl ToString>) {
    if let Err(error) = result {
        tank.notify(Tone::Trouble, error.to_string());
    }
}
