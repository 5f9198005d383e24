//! The keyboard: every control has a key, `?` lists them, and single keys can be switched off.

use crate::i18n::say;
use crate::raft::ServerId;
use crate::ui::acts::{self, Scene};
use crate::ui::browser::dom;
use crate::ui::browser::events::listen;
use crate::ui::browser::hooks::clone;
use crate::ui::pieces::context::{use_page, use_tank};
use crate::ui::pieces::dialog::page_dialog;
use crate::ui::pieces::page::Page;
use crate::ui::pieces::page_state::{BASIC_KEYS, Change, Layout, Open, TABS};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::screens::learn;
use crate::ui::setup::screen::Screen;
use crate::ui::tank::{Selected, Tone};
use gloo_utils::document;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, KeyboardEvent};
use yew::prelude::*;

/// Keys that belong to what has the focus: the list of keys shows them too.
const FOCUSED: [(&str, &str); 3] = [("← →", "row"), ("←  →", "moves"), ("+  −", "zooms")];

/// Whether a key belongs to what has the focus. One that `finds` belongs to nothing but a dialog.
fn is_taken(event: &KeyboardEvent, finds: bool, has_tabbed: bool) -> bool {
    let typing = dom::closest(event, "input:not([type=range]), textarea, select, [contenteditable]");
    // Enter and Space press a button. On the stage Enter does, and Space plays, as it does everywhere.
    let pressed = match event.key().as_str() {
        "Enter" => "button, a, summary, [role=button], [role=tab]",
        " " if has_tabbed => "button, a, summary, [role=tab]",
        _ => ":not(*)",
    };
    is_covered() || !finds && (typing.is_some() || dom::closest(event, pressed).is_some())
}

/// What the list of keys calls a key.
fn name_of(event: &KeyboardEvent, turns: bool) -> String {
    let key = event.key();
    match key.as_str() {
        " " => "Space".to_owned(),
        "Escape" => "Esc".to_owned(),
        "z" | "k" if event.ctrl_key() || event.meta_key() => format!("Ctrl {}", key.to_ascii_uppercase()),
        // Where nothing is scrolled, they turn the page.
        "ArrowLeft" if turns => "PageUp".to_owned(),
        "ArrowRight" if turns => "PageDown".to_owned(),
        _ if key.chars().count() == 1 => key.to_ascii_uppercase(),
        _ => key,
    }
}

/// Whether a dialog or a menu is open. It has all keys, wherever the focus is, and the browser closes it by Escape.
fn is_covered() -> bool {
    dom::query("dialog[open], .menu:popover-open").is_some()
}

/// Before the first step and after the last one, the page around this one goes on: its slides turn. Whether it was told so.
fn go_on_outside(page: &Page, name: &str) -> bool {
    let (is_first, is_last) = match page.tank().playback() {
        // A lesson has turned its step by now, if it had one.
        _ if page.screen.is_lesson() => (true, true),
        Some(view) => (view.done == 0, view.done == view.marks.len()),
        // A free run has no last step, so it hands back the keys that slides send it.
        None if gloo_utils::document().has_focus() == Ok(false) => (true, true),
        None => return false,
    };
    let way = match name {
        "PageDown" if is_last => "wavetank-next",
        "PageUp" if is_first => "wavetank-previous",
        _ => return false,
    };
    let outside = web_sys::window().and_then(|window| window.parent().ok()?);
    outside.is_some_and(|outside| outside.post_message(&way.into(), "*").is_ok())
}

/// Types a key into the write field, if there is one.
fn type_into_field(key: &str) -> Option<()> {
    let field: HtmlInputElement = dom::query(".ask input")?.unchecked_into();
    let is_text = key.chars().count() == 1 && !BASIC_KEYS.contains(&key);
    is_text.then(|| field.set_value(&(field.value() + key)))?;
    field.focus().ok()
}

/// Whether the key did something.
fn handle(event: &KeyboardEvent, page: &Page, has_tabbed: bool) -> bool {
    let name = name_of(event, page.layout != Layout::Workbench);
    let tank = &page.tank();
    let finds = name == "Ctrl K";
    let chord = finds || name == "Ctrl Z" && !event.shift_key();
    let modified = event.ctrl_key() || event.meta_key() || event.alt_key();
    if matches!(page.screen, Screen::Write(_))
        || matches!(page.screen, Screen::Measure(_)) && !finds
        || modified && !chord
        || event.is_composing()
        || is_taken(event, finds, has_tabbed)
    {
        return false;
    }
    if !chord && !page.tools && type_into_field(&event.key()).is_some() {
        return true;
    }
    if !finds && !page.takes_shortcut(&name) {
        return false;
    }
    // These are no letters that somebody may type by mistake.
    if !page.shortcuts && !chord && name != "Esc" {
        return false;
    }
    let turns_lesson =
        page.layout != Layout::Workbench && name.starts_with("Page") && page.screen.is_lesson();
    if turns_lesson && learn::steps::turn(page, name == "PageDown") {
        return true;
    }
    if page.layout == Layout::Embed && go_on_outside(page, &name) || turns_lesson {
        return true;
    }
    let scene = Scene { tank, page };
    if let Some(number) = name.parse().ok().and_then(ServerId::new) {
        return choose(&scene, number);
    }
    let same: Vec<&acts::Do> = acts::all().filter(|act| act.key == name).collect();
    // One act takes the other's place: crash and restart; what needs a selection, and what does without.
    let fits = same.iter().find_map(|act| {
        let on = act.on_selected(tank).ok()?;
        act.look(&scene, on).map(|_| (act, on))
    });
    match (fits, same.first().map(|act| act.on_selected(tank))) {
        (Some((act, on)), _) => act.perform(&scene, on),
        (None, Some(Err(select))) => tank.notify(Tone::Note, select),
        (None, _) => return false,
    }
    true
}

/// Chooses a server: to look at it, or for the other side of a partition.
fn choose(scene: &Scene, id: ServerId) -> bool {
    if scene.tank.with(|run| run.world().server(id).is_none()) {
        return false;
    }
    if scene.page.partition.is_some() {
        scene.page.dispatch(Change::Toggle(id));
    } else {
        scene.tank.select(Some(Selected::Server(id)));
    }
    true
}

/// All keys and what they do, each once.
fn listed(scene: &Scene) -> Vec<(&'static str, String)> {
    let mut rows: Vec<(&'static str, String)> = Vec::new();
    for act in acts::all().filter(|act| !act.key.is_empty()) {
        if rows.iter().all(|(key, _)| *key != act.key) {
            rows.push((act.key, act.in_the_list_of_keys(scene)));
        }
    }
    rows.extend(FOCUSED.map(|(key, does)| (key, say!("page-keys-tape", does).into())));
    rows
}

/// Listens to the keyboard as long as the component lives.
#[hook]
pub fn use_keys(page: &Page) {
    let page = page.clone();
    use_memo((), move |()| {
        // Space presses a button that was reached by Tab. After a click, it plays as it does everywhere.
        let has_tabbed = Rc::new(Cell::new(false));
        let reset = Rc::clone(&has_tabbed);
        let on_key = move |event: &KeyboardEvent| {
            has_tabbed.set(has_tabbed.get() || event.key() == "Tab");
            if handle(event, &page.latest(), has_tabbed.get()) {
                event.prevent_default();
            }
        };
        [
            listen(&document(), "keydown", on_key),
            listen(&document(), "pointerdown", move |_: &Event| reset.set(false)),
        ]
    });
}

/// The list of keys.
#[component]
pub fn KeysDialog() -> Html {
    let (tank, page) = (use_tank(), use_page());
    let toggle = clone!([page], move |_: Event| page.dispatch(Change::Shortcuts(!page.shortcuts)));
    let rows = listed(&Scene { tank: &tank, page: &page });
    let body = html! {
        <>
            <p>{ say!("page-help").into_html() }</p>
            <p class="faint">{ say!("page-help-sources").into_html() }</p>
            <div class="actions">
                { for [("lessons", say!("page-help-learn")), ("legend", say!("page-help-legend"))].into_iter().map(|(name, label)| {
                    let page = page.clone();
                    let tab = TABS.iter().position(|tab| *tab == name).unwrap_or_default();
                    let onclick = move |_: MouseEvent| {
                        page.dispatch(Change::Close(Open::Keys));
                        if name == "lessons" { page.show(Screen::Course) } else { page.dispatch(Change::Tab(tab)) }
                    };
                    html! { <button key={name} type="button" class="button" {onclick}>{ label.into_html() }</button> }
                }) }
                { acts::draw_named("glossary") }
            </div>
            <h3>{ say!("page-keys-list").into_html() }</h3>
            <label class="check"><input type="checkbox" checked={page.shortcuts} onchange={toggle} />{ say!("page-keys-single") }</label>
            <dl class="keys">
                { for rows.into_iter().map(|(key, what)| html! {
                    <div key={key}><dt><kbd>{ key }</kbd></dt><dd>{ what }</dd></div>
                }) }
            </dl>
            <p class="faint">{ say!("page-keys-about").into_html() }</p>
            <p class="faint">{ say!("page-keys-raftscope").into_html() }</p>
        </>
    };
    page_dialog(&page, Open::Keys, say!("page-keys"), body)
}
