//! The dialog that shares a run as a link or a file.

mod source;

use crate::i18n::{Arg, Said, say};
use crate::timeline::{Document, Opening};
use crate::ui::browser::hooks::{clone, use_async};
use crate::ui::browser::pack;
use crate::ui::pieces::dialog::{page_dialog, use_still};
use crate::ui::pieces::fields::value_of;
use crate::ui::pieces::link_field::{LinkField, Made};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::runs::address;
use crate::ui::runs::begin;
use crate::ui::state::context::{use_page, use_page_view, use_tank};
use crate::ui::state::page_state::Open;
use source::{Shared, short_link};
use std::rc::Rc;
use yew::prelude::*;

/// The dialog for sharing.
#[component]
pub fn ShareDialog() -> Html {
    let page = use_page();
    page_dialog(&page, Open::Share, say!("panel-share"), html! { <ShareForm /> })
}

/// A link for printouts: to the example's current step, or else to the page. A link to a user's own run is
/// too long to type.
#[component]
pub fn PrintedLink() -> Html {
    let link = use_page_view(|_, page| short_link(page));
    html! { <p class="printed-link">{ (*link).clone().unwrap_or_else(|| address::with_query("")) }</p> }
}

/// The point of the run at which a shared link opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum At {
    /// The current step of a lesson or built-in recording, which a short link can name.
    Step,
    Here,
    End,
    Start,
}

#[component]
fn ShareForm() -> Html {
    let tank = use_tank();
    // Capture the run before pausing it, so that a playing run also plays for the recipient.
    let page = use_page();
    let shared = use_memo((), |()| source::shared(&page));
    use_still(&tank);

    let at = use_state(|| match (&shared.step, shared.document.open.events) {
        (Some(_), _) => At::Step,
        (None, Some(_)) => At::Here,
        (None, None) => At::End,
    });
    let playing = use_state(|| shared.document.open.playing);
    let made = use_async((*at, *playing), make_link(Rc::clone(&shared), *at, *playing));

    let note = use_state(String::new);
    let link = match &*made {
        Made::Link(link) if *at != At::Step => Made::Link(address::with_note(link, &note).into()),
        other => other.clone(),
    };
    let oninput = clone!([note = note.setter()], move |event: InputEvent| note.set(value_of(&event)));
    let save = clone!([tank], move |_: MouseEvent| begin::save(&tank));

    let now = || say!("panel-share-here", now = Arg::Time(shared.now_us));
    let at_the_end = shared.document.open.events.is_none();
    let ats = [
        shared.step.is_some().then(|| (At::Step, say!("panel-share-step"))),
        (!at_the_end).then(|| (At::Here, now())),
        Some((At::End, if at_the_end { now() } else { say!("panel-share-end") })),
        Some((At::Start, say!("panel-share-start"))),
    ];
    let branches = shared.document.branches.len();

    html! {
        <div class="share">
            <div class="share-choices">
                <fieldset>
                    <legend>{ say!("panel-share-at").into_html() }</legend>
                    { for ats.into_iter().flatten().map(|(one, text)| choice("share-at", text, one == *at, clone!([at], move || at.set(one)))) }
                </fieldset>
                // A short link to a step can't specify whether the run plays.
                <fieldset disabled={*at == At::Step}>
                    <legend>{ say!("panel-share-run").into_html() }</legend>
                    { for [false, true].map(|one| choice("share-playing", say!("panel-share-playing", playing = one), one == *playing, clone!([playing], move || playing.set(one)))) }
                </fieldset>
            </div>
            <label class="share-note">{ say!("panel-share-own-note") }
                <input class="field" type="text" value={(*note).clone()} maxlength={address::NOTE_MAX.to_string()} disabled={*at == At::Step} autocomplete="off" {oninput} />
            </label>
            <LinkField made={link} />
            <div class="share-end">
                <p>
                    { say!("panel-share-note") }{ " " }{ say!("panel-share-file", branches) }
                </p>
                <button type="button" class={classes!("button", matches!(*made, Made::Trouble(_)).then_some("primary"))} data-do="share-save" onclick={save}>
                    { say!("panel-share-save", instead = matches!(*made, Made::Trouble(_))).into_html() }
                </button>
            </div>
        </div>
    }
}

fn choice(name: &'static str, text: Said, checked: bool, choose: impl Fn() + 'static) -> Html {
    html! {
        <label key={text.to_string()} class="check">
            <input type="radio" {name} {checked} onchange={move |_: Event| choose()} />
            { text }
        </label>
    }
}

/// Builds the link for the chosen options. Asynchronous, because the run is compressed.
async fn make_link(shared: Rc<Shared>, at: At, playing: bool) -> Made {
    let events = match (at, &shared.step) {
        (At::Step, Some(address)) => return Made::Link(address.clone().into()),
        (At::Step | At::Here, _) => Some(shared.events),
        (At::End, _) => None,
        (At::Start, _) => Some(0),
    };
    match pack::link(&Document { open: Opening { events, playing }, ..shared.document.clone() }).await {
        Ok(link) => Made::Link(address::of_link(&link).into()),
        Err(why) => Made::Trouble(why.into()),
    }
}
