//! The invitation at the foot of the stage: one thing to try after another, for a first visit. Once
//! dismissed, it never comes back.

mod source;

use crate::i18n::say;
use crate::sim::Action;
use crate::ui::acts::{self, On, Scene};
use crate::ui::browser::prefs;
use crate::ui::panels::learn;
use crate::ui::pieces::context::{use_tank, use_view, use_view_of};
use crate::ui::pieces::page_state::{Change, EXAMPLES, use_page};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::tank::{Selected, Tank};
use crate::ui::words::sentence;
use source::did;
use std::rc::Rc;
use yew::prelude::*;

/// Something to try.
struct Offer {
    /// Its name in the catalogue.
    name: &'static str,
    /// Whether it was tried.
    tried: fn(&Tank) -> bool,
}

/// All of them, in order. Each builds on what the one before has left.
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

/// Where the number of things that were tried is kept; more than there are once the invitation was dismissed.
const KEY: &str = "invitation";

fn tried() -> usize {
    prefs::read(KEY).and_then(|text| text.parse().ok()).unwrap_or(0)
}

/// Goes on to the first that was not tried yet.
fn go_on(tank: &Tank, tried: &mut usize) -> usize {
    let more = OFFERS.iter().skip(*tried).take_while(|offer| (offer.tried)(tank)).count();
    if more > 0 {
        *tried += more;
        prefs::write(KEY, &tried.to_string());
    }
    *tried
}

/// The invitation.
#[component]
pub fn Invitation() -> Html {
    let (tank, page) = (use_tank(), use_page());
    let count = use_mut_ref(tried);
    let counted = Rc::clone(&count);
    let at = use_view(move |tank| {
        // A lesson or a recording has its own next step, and while time stands still the stage says what to do.
        let busy = learn::open_step().is_some() || tank.playback().is_some() || source::is_manual(tank);
        (go_on(tank, &mut counted.borrow_mut()), busy)
    });
    let (at, told) = *at;
    let told = told || page.partition.is_some();
    if at > OFFERS.len() || told {
        return html! {};
    }
    let dismiss = move |_: MouseEvent| {
        let over = OFFERS.len() + 1;
        count.replace(over);
        prefs::write(KEY, &over.to_string());
        tank.touch();
    };
    let name = OFFERS.get(at).map_or("examples", |offer| offer.name);
    let examples = move |_: MouseEvent| page.dispatch(Change::Tab(EXAMPLES));
    html! {
        <div class="invitation" data-offer={name}>
            if at == 0 {
                <div class="invitation-offers" role="toolbar">
                    <Invited act="ask" label={say!("panel-invitation-write").to_string()} />
                    <Invited act="crash-leader" label={say!("panel-invitation-crash").to_string()} />
                    <button type="button" class="button small" onclick={examples}>{ say!("panel-invitation-choose").into_html() }</button>
                </div>
                <p>{ say!("panel-invitation-text", offer = name).into_html() }</p>
            } else {
                <p>{ say!("panel-invitation-text", offer = name).into_html() }</p>
                <button type="button" class="button small" data-do="examples" onclick={examples}>{ say!("panel-invitation-examples").into_html() }</button>
            }
            <button type="button" class="button small icon" data-do="dismiss-invitation" aria-label={say!("panel-invitation-dismiss").to_string()} title={say!("panel-invitation-dismiss").to_string()} onclick={dismiss}>{ "✕" }</button>
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct InvitedProps {
    /// The name of the act.
    act: &'static str,
    label: AttrValue,
}

/// An act in the invitation's words. It has no `data-do`, which names the act's own button.
#[component]
fn Invited(props: &InvitedProps) -> Html {
    let (tank, page) = (use_tank(), use_page());
    let act = acts::named(props.act);
    let why_not = use_view_of(tank.clone(), page.clone(), move |tank, page| {
        act?.why_not(&Scene { tank, page }, On::All).map(sentence)
    });
    let possible = act.filter(|_| why_not.is_none());
    let onclick = move |_: MouseEvent| {
        if let Some(act) = possible {
            act.perform(&Scene { tank: &tank, page: &page }, On::All);
        }
    };
    html! {
        <button type="button" class="button small" aria-disabled={possible.is_none().to_string()}
            title={(*why_not).clone()} aria-description={(*why_not).clone()} {onclick}>{ &props.label }</button>
    }
}
