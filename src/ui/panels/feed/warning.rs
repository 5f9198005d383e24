//! A warning above the event feed, about options that can stall a cluster without any visible event.

use super::source::can_stall;
use crate::i18n::say;
use crate::raft::Rule;
use crate::ui::panels::examples;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::context::{use_tank, use_view};
use yew::prelude::*;

/// Warns of PreVote or stickiness without CheckQuorum (D6.2), and offers the run that shows why.
#[component]
pub fn Warning() -> Html {
    let tank = use_tank();
    let risky = use_view(can_stall);
    let onclick = move |_: MouseEvent| examples::show(&tank, Rule::CheckQuorum.name(), 0);
    html! {
        if *risky {
            <p class="warning">
                { say!("panel-feed-warning") }{ " " }
                <button type="button" class="button small" {onclick}>{ say!("panel-feed-warning-example").into_html() }</button>
            </p>
        }
    }
}
