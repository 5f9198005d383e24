//! The page's address: the setup after its `?`, and a whole run behind its `#`. A run wins; the setup is
//! what a page without one begins with.

use crate::i18n::say;
use crate::timeline::Document;
use crate::timeline::link::{NOTE, is_link};
use crate::ui::setup::url;
use crate::ui::tank::{Tank, Tone};
use crate::ui::words::clip;
use gloo_utils::window;
use wasm_bindgen::JsValue;

/// The longest note that goes with a link, in characters: it has to fit a notice.
pub const NOTE_MAX: usize = 140;

/// What stands behind the `#`, with it.
#[must_use]
pub fn hash() -> String {
    window().location().hash().unwrap_or_default()
}

/// Whether there is a run in the address.
#[must_use]
pub fn has_run() -> bool {
    is_link(&hash())
}

/// Opens the run in the address, if there is one.
pub fn open(tank: &Tank) {
    let hash = hash();
    if is_link(&hash) {
        open_link(tank, &hash);
    }
}

/// Opens the run in a link. A broken one says what is wrong with it, stays where it is, to be mended or copied,
/// and what runs goes on. Whether it could be opened.
pub fn open_link(tank: &Tank, text: &str) -> bool {
    let note = text.split_once(NOTE).map(|(_, note)| clip(url::decode(note).trim(), NOTE_MAX));
    let opened = Document::from_text(text)
        .map_err(|why| why.to_string())
        .and_then(|document| tank.open_document(&document).map_err(|why| why.to_string()));
    let (tone, text) = match &opened {
        Ok(()) => (Tone::Note, say!("run-from-link")),
        Err(why) => (Tone::Trouble, say!("run-link-not-opened", why = why.as_str())),
    };
    tank.notify(tone, text);
    if let Some(note) = note.filter(|_| opened.is_ok()) {
        tank.notify(Tone::Sender, say!("run-link-note", note));
    }
    opened.is_ok()
}

/// The address of a link, without what this page was set up with.
#[must_use]
pub fn of_link(link: &str) -> String {
    with_query(&format!("#{link}"))
}

/// The address of a run, with a note for the recipient unless that is empty.
#[must_use]
pub fn with_note(address: &str, note: &str) -> String {
    match note.trim() {
        "" => address.to_owned(),
        note => {
            let mut link = format!("{address}{NOTE}{}", url::encode(note));
            // Chat programs may treat punctuation at the end of a link as part of the sentence around it.
            if let Some(last) = link.pop() {
                let bare = last.is_ascii_alphanumeric();
                link += &if bare { last.to_string() } else { format!("%{:02X}", u32::from(last)) };
            }
            link
        }
    }
}

/// The address of the page without its `?`, with another one.
#[must_use]
pub fn with_query(query: &str) -> String {
    // Of a page that lies in a file, the origin is no address.
    let whole = window().location().href().unwrap_or_default();
    whole.split(['?', '#']).next().unwrap_or_default().to_owned() + query
}

/// What stands behind the `?`, with it.
#[must_use]
pub fn query() -> String {
    window().location().search().unwrap_or_default()
}

/// The address of the whole page, for one that stands inside another.
#[must_use]
pub fn unframed() -> String {
    let search = query();
    let parts = search.trim_start_matches('?').split('&');
    let rest: Vec<&str> = parts.filter(|part| part.split('=').next() != Some("embed")).collect();
    with_query(&format!("?{}{}", rest.join("&"), hash()))
}

/// Puts a setup into the address, in the place of what was there.
pub fn set(query: &str) {
    go_to(query, "", false);
}

/// Changes the address, with a new entry in the history or without. A page inside another one stays there, and leaves the history
/// to that page.
pub fn go_to(query: &str, hash: &str, is_new_entry: bool) {
    let embed = url::parse(&self::query()).embed;
    let query = if embed && query.is_empty() { "?explore" } else { query };
    let address = with_query(&format!("{query}{}{hash}", if embed { "&embed" } else { "" }));
    if let Ok(history) = window().history() {
        // An address that can't be changed (in a sandboxed frame, for instance) stays as it is.
        let _ = match is_new_entry && !embed {
            true => history.push_state_with_url(&JsValue::NULL, "", Some(&address)),
            false => history.replace_state_with_url(&JsValue::NULL, "", Some(&address)),
        };
    }
}
