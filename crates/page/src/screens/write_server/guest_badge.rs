//! A badge that says which servers of the cluster run a learner's code.

use crate::runs::new_run;
use crate::state::hooks::{use_run_store, use_view};
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::say;
use wavetank_sim::Setup;
use wavetank_timeline::StartState;
use yew::prelude::*;

/// A button that names the servers which run a learner's code. A click starts a new run with the built-in
/// servers.
#[component]
pub fn GuestServersBadge() -> Html {
    let run_store = use_run_store();
    let view = use_view(super::source::guests);
    let (guest_ids, is_live) = *view;
    let onclick = move |_: MouseEvent| {
        new_run::start_run(
            &run_store,
            &Setup::new(run_store.server_count(), new_run::fresh_seed().0),
            StartState::Empty,
        );
    };
    html! {
        <button type="button" class="button" data-do="our-servers" title={say!("watch-leave").to_string()} {onclick}>
            { say!("watch-seats", seats = guest_ids, is_live).into_html() }
        </button>
    }
}
