//! The editor's file menu: opens, downloads and shares the learner's code, and restores earlier versions.

use super::run::WriteScreen;
use crate::grading::servers::{CODE_MAX, checked};
use crate::i18n::{Said, say};
use crate::ui::acts::{self, DoButton, On};
use crate::ui::browser::{files, pack};
use crate::ui::pieces::link_field::copied;
use crate::ui::pieces::menu::Menu;
use crate::ui::runs::address;
use crate::ui::state::page::Page;
use crate::ui::state::setup::screen::{CodeLink, Screen};
use crate::ui::state::tank::Tone;
use crate::ui::work::scripts;

use wasm_bindgen_futures::spawn_local;
use wavetank_guest::{LANGUAGES, Language};
use web_sys::File;
use yew::prelude::*;

const MENU: &str = "code-menu";
const PICKER: &str = "code-file";

/// Shows the learner's own code in a language.
pub fn open_own(screen: &WriteScreen, language: Language) {
    screen.store.update(|store| store.open_language(language));
    if matches!(screen.page.latest().screen, Screen::Write(Some(_))) {
        screen.page.show(Screen::Write(None));
    }
}

/// Replaces the learner's code, and keeps the old code as an earlier version.
pub fn adopt(screen: &WriteScreen, language: Language, code: &str) {
    screen.code.update(|store| store.adopt(language, code));
    show_replaced(screen, language);
}

pub fn show_replaced(screen: &WriteScreen, language: Language) {
    open_own(screen, language);
    screen.page.tank().notify(Tone::Note, say!("write-replaced", file = language.file));
}

/// Opens the first of these files in the editor, passing over the support library (`wavetank.py` or
/// `wavetank.mjs`).
pub fn open_files(page: &Page, files: Vec<File>) {
    let screen = WriteScreen::new(page.clone());
    let tank = page.tank();
    spawn_local(async move {
        let Some(file) = files.iter().find(|file| !file.name().starts_with("wavetank.")).or(files.first())
        else {
            return;
        };
        let read = async {
            let language = Language::of_file(&file.name()).ok_or(say!("write-not-code"))?;
            Ok::<_, Said>((language, checked(&files::text(file, CODE_MAX).await?)?))
        };
        match read.await {
            Ok((language, code)) => adopt(&screen, language, &code),
            Err(why) => tank.notify(Tone::Trouble, say!("write-not-opened", file = file.name(), why)),
        }
    });
}

fn download(screen: &WriteScreen) {
    // With a more specific MIME type, a browser may append that type's extension to the name.
    if files::offer_as(&screen.shown_code().into(), "application/octet-stream", screen.language().file)
        .is_err()
    {
        screen.page.tank().notify(Tone::Trouble, say!("run-not-saved"));
    }
}

fn copy_link(screen: &WriteScreen) {
    let tank = screen.page.tank();
    let code = screen.shown_code();
    let language = screen.language().name.into();
    spawn_local(async move {
        let link = pack::code(&code).await.map(|packed| CodeLink { language, hash: format!("#{packed}") });
        match link.map(|link| address::with_query(&Screen::Write(Some(link)).address(false))) {
            Ok(link) if copied(&link).await => tank.notify(Tone::Note, say!("write-link-copied")),
            Ok(link) => tank.notify(Tone::Sender, link),
            Err(why) => tank.notify(Tone::Trouble, why),
        }
    });
}

/// The button with the file's name, and its menu.
pub fn menu(screen: &WriteScreen) -> Html {
    let language = screen.language();
    let file = language.file;
    let page = screen.page.clone();
    let onchange = move |event: Event| open_files(&page, files::take_chosen(&event));
    let switch = |other: Language| {
        let label = say!("write-switch", language = other.title);
        screen.button("code-language", label, move |screen| open_own(screen, other))
    };
    let bring_back = move |screen: &WriteScreen| {
        screen.code.update(|code| code.bring_back(language));
        open_own(screen, language);
    };
    html! {
        <>
            <button type="button" class="button write-file" popovertarget={MENU} data-do="code-menu"><span>{ format!("{} · ", language.title) }</span>{ format!("{file} ▾") }</button>
            <Menu id={MENU} label={file}>
                { for LANGUAGES.into_iter().filter(|other| *other != language).map(switch) }
                { screen.button("code-download", say!("write-download", file), download) }
                { screen.button("code-open", say!("write-open"), |_| files::pick(PICKER)) }
                { screen.button("code-link", say!("write-link"), copy_link) }
                { screen.button("code-reset", say!("write-reset"), move |screen| adopt(screen, language, &scripts::starter(language.name))) }
                if !screen.code.read().earlier(language).is_empty() { { screen.button("code-earlier", say!("write-earlier"), bring_back) } }
                { for acts::named("language").map(|act| html! { <DoButton {act} on={On::All} /> }) }
            </Menu>
            <input id={PICKER} type="file" class="unseen" accept=".py,.mjs,.js,.txt" tabindex="-1" aria-hidden="true" {onchange} />
        </>
    }
}
