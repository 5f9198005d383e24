//! The command palette (Ctrl K), which searches questions, commands, lessons, the summary, examples, panels
//! and glossary terms.

mod drawer_index;
pub(super) mod lesson_and_example_index;
mod ranking;
pub(super) mod source;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod tokenizer;

use crate::browser::hooks::clone;
use crate::browser::host::spawn_local;
use crate::browser::scrolling::scroll_into_view;
use crate::commands::{CommandButtonLocation, CommandContext};
use crate::panels::search_panel;
use crate::runs::examples::{self, Opening};
use crate::screens::learn::course::summary;
use crate::state::drawer::{DrawerTab, SidebarList};
use crate::state::hooks::{use_page, use_run_store, use_store};
use crate::state::page_handle::PageHandle;
use crate::state::page_state::{DialogKind, PageStateChange};
use crate::state::run_store::{RunAuthor, RunStore, SelectedItem};
use crate::state::setup::screen_route::ScreenRoute;
use crate::widgets::dialog::{page_dialog, use_paused};
use crate::widgets::fields::value_of;
use crate::widgets::localized_html::IntoHtml;
use lesson_and_example_index::{PaletteSearchCorpus, fetch_corpus};
use source::{CommandPaletteResult, CommandPaletteTarget, find_results, is_about_course};
use std::rc::Rc;
use wavetank_base::i18n::say;
use web_sys::Element;
use yew::prelude::*;

/// Closes the palette, and opens the chosen result.
pub(super) fn open_result(run_store: &RunStore, page: &PageHandle, goal: CommandPaletteTarget) {
    page.dispatch(PageStateChange::Close(DialogKind::Palette));
    match goal {
        CommandPaletteTarget::Question(asked) => {
            // Only Explore has a place for the answer.
            if !page.screen.is_explore() {
                page.continue_in_explore(RunAuthor::Page);
            }
            page.run_store().selection().set(Some(SelectedItem::Question(asked)));
        }
        CommandPaletteTarget::Command(act, on) => {
            // The map of the course would hide what happens to the run.
            if matches!(
                page.screen,
                ScreenRoute::Course
                    | ScreenRoute::Reading(_)
                    | ScreenRoute::Summary
                    | ScreenRoute::Game(_)
                    | ScreenRoute::Measure(_)
            ) && !matches!(act.location, CommandButtonLocation::Header | CommandButtonLocation::Drawer)
            {
                page.show(ScreenRoute::Explore);
            }
            act.perform(&CommandContext { run_store, page }, on);
        }
        CommandPaletteTarget::Example(name) => examples::open(page, name, Opening::Start),
        CommandPaletteTarget::Lesson(link) => page.open_link(link),
        CommandPaletteTarget::Summary(anchor) => summary::open_section(page, &anchor),
        CommandPaletteTarget::Drawer(place) => page.dispatch(PageStateChange::Drawer(place)),
        CommandPaletteTarget::Legend => page.dispatch(PageStateChange::List(Some(SidebarList::Legend))),
        CommandPaletteTarget::Search(at) => {
            page.dispatch(PageStateChange::Drawer(DrawerTab::Search.into()));
            search_panel::search_preset_goal(&page.run_store(), at);
        }
    }
}

/// The palette's dialog.
#[component]
pub fn CommandPalette() -> Html {
    let page = use_page();
    page_dialog(&page, DialogKind::Palette, say!("palette"), html! { <PaletteCombobox /> })
}

/// The search input and its results, following the ARIA combobox pattern.
#[component]
fn PaletteCombobox() -> Html {
    let run_store = use_run_store();
    let page = use_page();
    // Pause, or the situation in question may be over before the user has typed it.
    use_paused(&run_store);
    let typed = use_state(String::new);
    let chosen = use_state(|| 0_usize);
    let list = use_node_ref();

    let store = use_store(page.store::<PaletteSearchCorpus>());
    let owner = page.clone();
    use_effect_with((), move |()| spawn_local(fetch_corpus(owner)));
    let corpus = store.read();
    let found = use_memo(((*typed).clone(), corpus.is_loading), |(typed, _)| {
        find_results(&CommandContext { run_store: &run_store, page: &page }, &corpus, typed)
    });

    use_effect_with((list.clone(), *chosen), |(list, chosen)| {
        list.cast::<Element>()
            .and_then(|list| list.children().item(*chosen as u32))
            .iter()
            .for_each(scroll_into_view);
    });
    let status =
        if corpus.is_loading { say!("palette-loading") } else { say!("palette-count", count = found.len()) };

    let example =
        if is_about_course(&page.screen) { say!("palette-course-example") } else { say!("palette-example") };

    let oninput = clone!([typed, chosen], move |event: InputEvent| {
        typed.set(value_of(&event));
        chosen.set(0);
    });
    let go = Rc::new(clone!([found], move |at: usize| if let Some(find) = found.get(at) {
        open_result(&run_store, &page, find.target.clone());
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
                placeholder={example.to_string()} value={(*typed).clone()} {oninput} {onkeydown} />
            <ul ref={list} id="palette-list" class="plain" role="listbox" aria-label={say!("palette-found").to_string()}>
                { for found.iter().enumerate().map(|(at, find)| option(at, find, *chosen == at, &go)) }
            </ul>
            <p class="faint" role="status">{ status.into_html() }</p>
            if corpus.is_incomplete { <p role="alert">{ say!("palette-incomplete").into_html() }</p> }
        </div>
    }
}

fn option(at: usize, find: &CommandPaletteResult, chosen: bool, go: &Rc<impl Fn(usize) + 'static>) -> Html {
    let go = Rc::clone(go);
    let onclick = move |_: MouseEvent| go(at);
    html! {
        <li key={at} id={format!("palette-{at}")} role="option" aria-selected={chosen.to_string()}
            aria-disabled={find.why_not.is_some().then_some("true")} {onclick}>
            <span class="palette-label">
                { &find.label }
                if let Some(place) = &find.lesson_location { <span class="faint">{ place }</span> }
                if let Some(why) = &find.why_not { <span class="faint">{ say!("palette-why-not", why = why.as_str()).into_html() }</span> }
            </span>
            if !find.key.is_empty() { <kbd>{ crate::commands::spell_shortcut(find.key) }</kbd> }
            <span class="faint">{ find.category_label().into_html() }</span>
        </li>
    }
}
