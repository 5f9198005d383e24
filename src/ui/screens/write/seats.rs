//! A badge that says which servers of the cluster run a learner's code.

use crate::i18n::say;
use crate::sim::Setup;
use crate::timeline::Start;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::runs::begin;
use crate::ui::state::context::{use_tank, use_view};
use yew::prelude::*;

/// A button that names the servers which run a learner's code. A click starts a new run with the built-in
/// servers.
#[component]
pub fn Seats() -> Html {
    let tank = use_tank();
    let view = use_view(super::source::guests);
    let (seats, is_live) = *view;
    let onclick = move |_: MouseEvent| {
        begin::begin(&tank, &Setup::new(tank.server_count(), begin::fresh_seed().0), Start::Empty);
    };
    html! {
        <button type="button" class="button" data-do="our-servers" title={say!("watch-leave").to_string()} {onclick}>
            { say!("watch-seats", seats, is_live).into_html() }
        </button>
    }
}
