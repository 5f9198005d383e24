//! The input field for client requests and console commands.

mod source;

use crate::i18n::say;
use crate::ui::browser::hooks::clone;
use crate::ui::commands;
use crate::ui::panels::console;
use crate::ui::state::hooks::{use_run_store, use_view};
use crate::ui::widgets::fields::on_submit;
use crate::ui::widgets::localized_html::IntoHtml;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// A text field that sends a write, a read or a console command to the cluster.
#[component]
pub fn RequestField() -> Html {
    let run_store = use_run_store();
    let field = use_node_ref();
    let view =
        use_view(|run_store| (commands::next_request(run_store), source::target_server_name(run_store)));
    // The number of the console's line at which the answer to a command begins.
    let answer = use_state_eq(|| None::<u64>);
    let set_answer = use_callback(answer.setter(), |line, answer| answer.set(line));

    let onsubmit = on_submit(clone!([field, set_answer], move || {
        // Keep rejected input, so that the user can correct it.
        if let Some(input) = field.cast::<HtmlInputElement>()
            && console::submit(&run_store, &input.value(), &set_answer)
        {
            input.set_value("");
        }
    }));

    let (next, target) = &*view;
    html! {
        <form class="group ask" {onsubmit}>
            <input ref={field} class="field" type="text" aria-label={say!("page-request").to_string()} maxlength="4000"
                placeholder={next.clone()} autocomplete="off" spellcheck="false" />
            <button type="submit" class="button" data-do="ask" title={say!("page-send-about", leader = target.as_str()).to_string()}>
                { say!("page-send").into_html() }
            </button>
            if let Some(from) = *answer {
                <console::CommandOutputPopover {from} on_close={set_answer.reform(|()| None)} />
            }
        </form>
    }
}
