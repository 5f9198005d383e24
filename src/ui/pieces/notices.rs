//! Sentences for the person. A refusal and a sender's note stay until they are dismissed; other notes go by themselves.

use crate::i18n::say;
use crate::ui::browser::later::{Later, later};
use crate::ui::pieces::context::{use_tank, use_view};
use crate::ui::tank::Tone;
use yew::prelude::*;

/// How long a note stays, in real milliseconds: twice as long as its reading takes.
const NOTE_MS: i32 = 15_000;

/// The notices.
#[component]
pub fn Notices() -> Html {
    let tank = use_tank();
    let notices = use_view(|tank| tank.notices());
    let leaving = use_mut_ref(Vec::<(u64, Later)>::new);
    {
        let (tank, notices) = (tank.clone(), notices.clone());
        use_effect_with(notices.clone(), move |_| {
            let mut leaving = leaving.borrow_mut();
            leaving.retain(|(id, _)| notices.iter().any(|notice| notice.id == *id));
            for notice in notices.iter().filter(|notice| notice.tone == Tone::Note) {
                let (tank, id) = (tank.clone(), notice.id);
                if !leaving.iter().any(|(known, _)| *known == id) {
                    leaving.push((id, later(NOTE_MS, move || tank.dismiss(id))));
                }
            }
        });
    }
    html! {
        <div class="notices" role="log" aria-label={say!("page-notices").to_string()} aria-live="polite">
            { for notices.iter().map(|notice| {
                let (tank, id) = (tank.clone(), notice.id);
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
