//! The page's language. `static/boot.js` chooses it before the page starts: by the address, by what the person chose before,
//! by the browser's languages.
//!
//! The module has no messages in it. Each language is one file, fetched when it is chosen.

use super::{dom, fetch, files};
use crate::i18n::{self, say};
use std::cell::Cell;

/// A language that the page speaks.
#[derive(Debug, PartialEq, Eq)]
pub struct Language {
    /// As it stands in `<html lang>`, in addresses, and as the name of its folder in `static/words`.
    pub code: &'static str,
    /// What its button says.
    pub name: &'static str,
}

/// All languages. `static/boot.js` has the same codes.
pub const LANGUAGES: [Language; 2] = [ENGLISH, Language { code: "zh", name: "中文" }];

/// The language of programs, and the one that the judge has built in.
pub const ENGLISH: Language = Language { code: "en", name: "EN" };

thread_local! {
    static SPOKEN: Cell<&'static Language> = const { Cell::new(&ENGLISH) };
}

impl Language {
    /// The language of this code.
    #[must_use]
    pub fn named(code: &str) -> Option<&'static Language> {
        LANGUAGES.iter().find(|language| language.code == code)
    }

    /// The language that the page speaks.
    #[must_use]
    pub fn spoken() -> &'static Language {
        SPOKEN.get()
    }

    /// The name of the `<meta>` element with the address of its messages.
    #[must_use]
    pub fn meta_name(&self) -> String {
        format!("words-{}", self.code)
    }

    /// The language after this one, around.
    #[must_use]
    pub fn next(&self) -> &'static Language {
        let at = LANGUAGES.iter().position(|language| language == self).unwrap_or_default();
        &LANGUAGES[(at + 1) % LANGUAGES.len()]
    }
}

/// Takes over the language that `static/boot.js` has chosen and `loader.js` has fetched.
pub fn begin() {
    let code = gloo_utils::document_element().get_attribute("lang").unwrap_or_default();
    let catalogue = files::get(&js_sys::global(), "wavetankWords").as_string().unwrap_or_default();
    apply(Language::named(&code).unwrap_or(&ENGLISH), &catalogue);
}

/// Speaks a language from now on, if its words arrive.
///
/// # Errors
/// A sentence, in the language that is spoken still.
pub async fn speak(language: &'static Language) -> Result<(), String> {
    let catalogue = fetch::text(&dom::read_meta(&language.meta_name()).unwrap_or_default()).await;
    apply(language, &catalogue.map_err(|why| say!("page-no-language", language = language.name, why))?);
    Ok(())
}

fn apply(language: &'static Language, catalogue: &str) {
    i18n::speak(catalogue);
    SPOKEN.set(language);
    dom::set_attribute(&gloo_utils::document_element(), "lang", language.code);
    // A course keeps its own title.
    if dom::read_meta("course-title").is_none() {
        gloo_utils::document().set_title(&say!("page-title").to_string());
    }
}

/// The current messages, for a program that has English built in.
#[must_use]
pub fn copy_translation() -> String {
    if *Language::spoken() == ENGLISH { String::new() } else { i18n::spoken() }
}
