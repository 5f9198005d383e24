//! Tips that suggest one thing to try at a time on a first visit. A completed tip is not shown again.

mod source;

use crate::browser::user_preferences;
use crate::state::hooks::{use_page, use_view};
use crate::state::run_store::{RunStore, SelectedItem};
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::page_link::game_link;
use source::has_action;
use wavetank_base::i18n::{all, say};
use wavetank_explain::story::Advice;
use wavetank_raft::ServerId;
use wavetank_sim::Action;
use yew::prelude::*;

/// A suggestion for a new visitor.
struct OnboardingStep {
    /// Selects the tip's text in the catalogue.
    name: &'static str,
    /// Whether the visitor has followed the tip.
    tried: fn(&RunStore) -> bool,
    /// Whether the tip can be followed in the cluster's current state.
    fits: fn(&RunStore) -> bool,
}

/// The tips in order. Each builds on the state that the previous one leaves.
const STEPS: [OnboardingStep; 6] = [
    OnboardingStep { name: "write", tried: source::has_committed, fits: source::is_healthy },
    OnboardingStep {
        name: "crash",
        fits: source::can_replace_leader,
        tried: |run_store| has_action(run_store, |action| matches!(action, Action::Crash { .. })),
    },
    OnboardingStep {
        name: "partition",
        fits: source::can_replace_leader,
        tried: |run_store| {
            has_action(run_store, |action| matches!(action, Action::Partition { .. } | Action::Cut { .. }))
        },
    },
    OnboardingStep { name: "leaders", tried: source::has_several_leaders, fits: source::is_leader_cut_off },
    OnboardingStep { name: "back", tried: source::went_back, fits: |_| true },
    OnboardingStep {
        name: "why",
        fits: |_| true,
        tried: |run_store| matches!(run_store.selection().get(), Some(SelectedItem::Question(_))),
    },
];

/// The tip that follows all others.
const GAME_TIP: &str = "game";
/// The storage key for the number of completed tips.
const KEY: &str = "invitation";

fn tried() -> usize {
    user_preferences::read(KEY).and_then(|text| text.parse().ok()).unwrap_or(0)
}

/// Skips the completed tips, saves their number, and returns the index of the next.
fn skip_completed(run_store: &RunStore, tried: &mut usize) -> usize {
    let more = STEPS.iter().skip(*tried).take_while(|offer| (offer.tried)(run_store)).count();
    if more > 0 {
        *tried += more;
        user_preferences::write(KEY, &tried.to_string());
    }
    *tried
}

/// Returns the tip's name in the catalogue, and the server that it speaks of.
fn name_advice(advice: Advice) -> (&'static str, Option<ServerId>) {
    match advice {
        Advice::WriteAtOld(server) => ("write-old", Some(server)),
        Advice::WriteAtNew(server) => ("write-new", Some(server)),
        Advice::Write => ("write-again", None),
        Advice::Heal => ("heal", None),
        Advice::Restart => ("restart", None),
    }
}

/// Shows the first tip that the visitor has not followed yet, and can follow now.
#[component]
pub fn OnboardingTip() -> Html {
    let page = use_page();
    let count = use_mut_ref(tried);
    let had_tips_left = *use_memo((), |()| tried() < STEPS.len());
    let name = use_view(move |run_store| {
        let at = skip_completed(run_store, &mut count.borrow_mut());
        // Playback and manual mode show their own instructions.
        let busy = run_store.walkthroughs().walkthrough().is_some() || run_store.is_manual();
        // An election or a repair soon ends, so the next tip waits for it.
        if busy || at > 0 && source::is_settling(run_store) {
            return None;
        }
        // The game is only offered during the visit in which the tips end.
        if at >= STEPS.len() {
            return had_tips_left.then_some((GAME_TIP, None));
        }
        // A scene that the visitor has begun is led to its end first.
        if let Some(advice) = source::advice(run_store) {
            return (!source::awaits_reply(run_store)).then_some(name_advice(advice));
        }
        // A tip that does not fit gives way to a later one, and comes back when it does.
        STEPS
            .iter()
            .skip(at)
            .find(|step| (step.fits)(run_store) && !(step.tried)(run_store))
            .map(|step| (step.name, None))
    });
    let Some((tip, server)) = *name else { return html! {} };
    html! {
        <p class="tip" data-tip={tip}>
            { say!("page-tip", tip, server = all(server)).into_html() }
            if tip == GAME_TIP { { " " }{ game_link(&page, "", say!("game-play").into_html()) } }
        </p>
    }
}
