//! Tips that suggest one thing to try at a time on a first visit. A completed tip is not shown again.

mod source;

use crate::i18n::say;
use crate::sim::Action;
use crate::ui::browser::prefs;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::context::use_view;
use crate::ui::state::tank::{Selected, Tank};
use source::did;
use yew::prelude::*;

/// A suggestion for a new visitor.
struct Offer {
    /// Selects the tip's text in the catalogue.
    name: &'static str,
    /// Whether the visitor has followed the tip.
    tried: fn(&Tank) -> bool,
}

/// The tips in order. Each builds on the state that the previous one leaves.
const OFFERS: [Offer; 6] = [
    Offer { name: "write", tried: source::has_committed },
    Offer { name: "crash", tried: |tank| did(tank, |action| matches!(action, Action::Crash { .. })) },
    Offer {
        name: "partition",
        tried: |tank| did(tank, |action| matches!(action, Action::Partition { .. } | Action::Cut { .. })),
    },
    Offer { name: "leaders", tried: source::has_several_leaders },
    Offer { name: "back", tried: source::went_back },
    Offer { name: "why", tried: |tank| matches!(tank.selected(), Some(Selected::Question(_))) },
];

/// The storage key for the number of completed tips.
const KEY: &str = "invitation";

fn tried() -> usize {
    prefs::read(KEY).and_then(|text| text.parse().ok()).unwrap_or(0)
}

/// Skips the completed tips, saves their number, and returns the index of the next.
fn go_on(tank: &Tank, tried: &mut usize) -> usize {
    let more = OFFERS.iter().skip(*tried).take_while(|offer| (offer.tried)(tank)).count();
    if more > 0 {
        *tried += more;
        prefs::write(KEY, &tried.to_string());
    }
    *tried
}

/// Shows the first tip that the visitor has not followed yet.
#[component]
pub fn Tip() -> Html {
    let count = use_mut_ref(tried);
    let name = use_view(move |tank| {
        let at = go_on(tank, &mut count.borrow_mut());
        // Playback and manual mode show their own instructions.
        let busy = tank.playback().is_some() || tank.is_manual();
        OFFERS.get(at).filter(|_| !busy).map(|offer| offer.name)
    });
    let Some(tip) = *name else { return html! {} };
    html! { <p class="tip" data-tip={tip}>{ say!("page-tip", tip).into_html() }</p> }
}
