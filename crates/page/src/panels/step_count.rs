//! Says how far a walkthrough has come.

use crate::state::hooks::use_view;
use crate::state::run_store::WalkthroughView;
use wavetank_base::i18n::say;
use yew::prelude::*;

pub fn describe_place(view: &WalkthroughView) -> String {
    match view.steps.len() {
        0 => String::new(),
        steps => say!("panel-recording-step", step = view.done, steps).into(),
    }
}

#[component]
pub fn StepCount() -> Html {
    let place = use_view(|run_store| run_store.walkthroughs().walkthrough().as_ref().map(describe_place));
    html! { <span class="step-count">{ (*place).clone() }</span> }
}
