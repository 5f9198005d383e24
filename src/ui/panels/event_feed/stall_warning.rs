//! A warning above the event feed, about options that can stall a cluster without any visible event.

use super::source::can_stall;
use crate::i18n::say;
use crate::raft::Rule;
use crate::ui::panels::examples;
use crate::ui::state::hooks::{use_run_store, use_view};
use crate::ui::widgets::localized_html::IntoHtml;
use yew::prelude::*;

/// Warns of PreVote or stickiness without CheckQuorum (D6.2), and offers the run that shows why.
#[component]
pub fn StallWarning() -> Html {
    let run_store = use_run_store();
    let risky = use_view(can_stall);
    let onclick = move |_: MouseEvent| examples::show(&run_store, Rule::CheckQuorum.name(), 0);
    html! {
        if *risky {
            <p class="warning">
                { say!("panel-feed-warning") }{ " " }
                <button type="button" class="button small" {onclick}>{ say!("panel-feed-warning-example").into_html() }</button>
            </p>
        }
    }
}
