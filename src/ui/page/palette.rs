//! The command palette (Ctrl K), which searches questions, commands, lessons, examples, panels and glossary
//! terms.

mod corpus;
mod ranking;
mod source;
mod terms;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::i18n::say;
use crate::ui::acts::{Place, Scene};
use crate::ui::browser::hooks::clone;
use crate::ui::browser::sight::into_sight;
use crate::ui::panels::{examples, search_panel};
use crate::ui::pieces::dialog::{page_dialog, use_still};
use crate::ui::pieces::fields::value_of;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::context::{use_page, use_store, use_tank};
use crate::ui::state::page::Page;
use crate::ui::state::page_state::{Change, Open};
use crate::ui::state::setup::screen::Screen;
use crate::ui::state::sidebar_tab::SidebarTab;
use crate::ui::state::tank::{RunAuthor, Selected, Tank};
use corpus::{SearchCorpus, fetch_corpus};
use source::{Find, Goal, finds};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

/// Closes the palette, and opens the chosen result.
fn follow(tank: &Tank, page: &Page, goal: Goal) {
    page.dispatch(Change::Close(Open::Palette));
    match goal {
        Goal::Ask(asked) => {
            // Only Explore has a place for the answer.
            page.continue_in_explore(RunAuthor::Page);
            page.tank().select(Some(Selected::Question(asked)));
        }
        Goal::Act(act, on) => {
            // The map of the course would hide what happens to the run.
            if matches!(page.screen, Screen::Course | Screen::Measure(_))
                && !matches!(act.place, Place::Header | Place::Toolbar)
            {
                page.show(Screen::Explore);
            }
            act.perform(&Scene { tank, page }, on);
        }
        Goal::Example(name) => examples::show(&page.enter_explore(), name, 0),
        Goal::Lesson(link) => page.open_link(link),
        Goal::Panel(tab) => page.dispatch(Change::Tab(tab)),
        Goal::Ever(at) => {
            page.dispatch(Change::Tab(SidebarTab::Search));
            search_panel::look_for(&page.tank(), at);
        }
    }
}

/// The palette's dialog.
#[component]
pub fn Palette() -> Html {
    let page = use_page();
    page_dialog(&page, Open::Palette, say!("palette"), html! { <Finder /> })
}

/// The search input and its results, following the ARIA combobox pattern.
#[component]
fn Finder() -> Html {
    let tank = use_tank();
    let page = use_page();
    // Pause, or the situation in question may be over before the user has typed it.
    use_still(&tank);
    let typed = use_state(String::new);
    let chosen = use_state(|| 0_usize);
    let list = use_node_ref();

    let store = use_store(page.store::<SearchCorpus>());
    let owner = page.clone();
    use_effect_with((), move |()| spawn_local(fetch_corpus(owner)));
    let corpus = store.read();
    let found = use_memo(((*typed).clone(), corpus.is_loading), |(typed, _)| {
        finds(&Scene { tank: &tank, page: &page }, &corpus, typed)
    });

    use_effect_with((list.clone(), *chosen), |(list, chosen)| {
        list.cast::<Element>()
            .and_then(|list| list.children().item(*chosen as u32))
            .iter()
            .for_each(into_sight);
    });
    let status =
        if corpus.is_loading { say!("palette-loading") } else { say!("palette-count", count = found.len()) };

    let oninput = clone!([typed, chosen], move |event: InputEvent| {
        typed.set(value_of(&event));
        chosen.set(0);
    });
    let go = Rc::new(clone!([found], move |at: usize| if let Some(find) = found.get(at) {
        follow(&tank, &page, find.goal.clone());
    }));
    let onkeydown = {
        let chosen = chosen.clone();
        let go = Rc::clone(&go);
        let count = found.len();
        move |event: KeyboardEvent| {
            match event.key().as_str() {
                "ArrowDown" if count > 0 => chosen.set((*chosen + 1) % count),
                "ArrowUp" if count > 0 => chosen.set((*chosen + count - 1) % count),
                "Enter" if !event.is_composing() => go(*chosen),
                _ => return,
            }
            event.prevent_default();
        }
    };

    html! {
        <div class="palette">
            <input class="field" type="text" role="combobox" autofocus=true autocomplete="off" autocapitalize="off" spellcheck="false"
                aria-label={say!("palette").to_string()} aria-expanded="true" aria-autocomplete="list" aria-controls="palette-list"
                aria-activedescendant={(!found.is_empty()).then(|| format!("palette-{}", *chosen))}
                placeholder={say!("palette-example").to_string()} value={(*typed).clone()} {oninput} {onkeydown} />
            <ul ref={list} id="palette-list" class="plain" role="listbox" aria-label={say!("palette-found").to_string()}>
                { for found.iter().enumerate().map(|(at, find)| option(at, find, *chosen == at, &go)) }
            </ul>
            <p class="faint" role="status">{ status.into_html() }</p>
            if corpus.is_incomplete { <p role="alert">{ say!("palette-incomplete").into_html() }</p> }
        </div>
    }
}

fn option(at: usize, find: &Find, chosen: bool, go: &Rc<impl Fn(usize) + 'static>) -> Html {
    let go = Rc::clone(go);
    let onclick = move |_: MouseEvent| go(at);
    html! {
        <li key={at} id={format!("palette-{at}")} role="option" aria-selected={chosen.to_string()}
            aria-disabled={find.why_not.is_some().then_some("true")} {onclick}>
            <span class="palette-label">
                { &find.label }
                if let Some(place) = &find.place { <span class="faint">{ place }</span> }
                if let Some(why) = &find.why_not { <span class="faint">{ say!("palette-why-not", why = why.as_str()).into_html() }</span> }
            </span>
            if !find.key.is_empty() { <kbd>{ find.key }</kbd> }
            <span class="faint">{ find.kind().into_html() }</span>
        </li>
    }
}
