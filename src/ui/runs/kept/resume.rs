//! Restores a tab's run after a reload, after a crash, or in a duplicated tab.

use super::eviction::StoredRun;
use super::store::Trouble;
use super::{OpenRun, journal, list_runs, name_of_copy, now_ms, save, store};
use crate::i18n::{Arg, say};
use crate::timeline::shelf::Record;
use crate::timeline::{Document, DocumentError};
use crate::ui::runs::address;
use crate::ui::state::setup::url;
use crate::ui::state::store::storage::{BrowserStorage, StorageBackend};
use crate::ui::state::tank::{RunAuthor, Tank, Tone};
use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;

/// The session storage key for the tab's run. Its value is the run's id, a space, and the URL at that time.
const SESSION: &str = "tab";
/// The session storage key for the number of consecutive failures to open the run.
const TRIES: &str = "tries";
/// After this many failures, a new run starts instead.
const TRIES_MAX: u32 = 2;
/// How long to wait for a run's lock. Its holder may be closing, as this tab's previous page is during a
/// reload.
const PATIENCE_MS: u32 = 700;

/// How long the notice about a restored run is shown.
const SAID_MS: u32 = 8000;

/// Returns the session storage. Without one, a reload starts a new run, and the old one stays in the list.
fn storage() -> BrowserStorage {
    BrowserStorage(gloo_utils::window().session_storage().ok().flatten())
}

/// Returns the URL's query and fragment, which identify the requested run.
fn asked() -> String {
    address::query() + &address::hash()
}

/// Remembers which run this tab shows, and at which address.
pub(super) fn note_address() {
    storage().set(SESSION, &format!("{} {}", journal::id(), asked()));
}

/// Calls [`note_address`], and marks this entry of the browser's history with the run. A timer must not do that: the entry may
/// already belong to a link whose `popstate` is still to come.
pub fn note_session() {
    note_address();
    if let Some(history) = history() {
        // In a frame that has no history, *Back* leaves the page as it is.
        let _ = history.replace_state(&journal::id().into(), "");
    }
}

fn history() -> Option<web_sys::History> {
    web_sys::window()?.history().ok()
}

/// The run that was shown at this entry of the browser's history. The Back button returns to it.
pub fn of_history() -> Option<String> {
    history()?.state().ok()?.as_string()
}

/// Puts the setup of Explore's run into the URL. Does nothing for a lesson's run.
pub fn name_address(tank: &Tank) {
    if super::tank().as_ref() != Some(tank) {
        return;
    }
    let recording = tank.recording();
    address::set(&url::print(&recording.setup, &recording.start));
    note_session();
}

/// Returns the id of the run to resume: the tab's last run if the URL is unchanged, or else the run of this
/// history entry. An embedded page never resumes, since all frames of a tab share its session storage.
#[must_use]
pub fn session() -> Option<String> {
    let now = asked();
    if url::parse(now.split('#').next().unwrap_or_default()).embed {
        return None;
    }
    shown_last(&now).or_else(of_history)
}

fn shown_last(now: &str) -> Option<String> {
    let noted = storage().get(SESSION)?;
    let (id, address_then) = noted.split_once(' ')?;
    // The panic screen's reload link drops the URL's fragment.
    let after_failure = tries() > 0 && address_then.split('#').next() == Some(now);
    (!id.is_empty() && (address_then == now || after_failure)).then(|| id.to_owned())
}

/// Counts one more failure of the open run.
pub fn note_failure() {
    // Save the position too, since the timer stops doing so after a panic.
    journal::note_moment();
    storage().set(TRIES, &(tries() + 1).to_string());
}

/// Resets the failure count, once the run has opened.
pub fn note_success() {
    storage().set(TRIES, "0");
}

fn tries() -> u32 {
    storage().get(TRIES).and_then(|text| text.parse().ok()).unwrap_or(0)
}

/// A saved run that is ready to be reopened.
pub struct Resumed {
    pub(super) run: OpenRun,
    pub document: Document,
    /// The notice to show when the run opens.
    pub sentence: String,
}

/// Loads the tab's previous run, or a copy if another tab has it open. An error is a message for the user.
pub async fn resume(id: String) -> Result<Resumed, String> {
    if tries() >= TRIES_MAX {
        note_success();
        return Err(say!("run-failed-again").into());
    }

    note_failure();
    let free = store::hold(&id, PATIENCE_MS).await;
    let loaded = load(&id).await.map_err(|why| match why {
        Unread::Trouble(trouble) => trouble.sentence(),
        Unread::Gone => say!("run-gone-from-tab").into(),
        Unread::Text(why) => say!("run-unreadable-in-tab", why = why.to_string()).into(),
    })?;
    Ok(if free { own(loaded).await } else { copy(loaded) })
}

/// Makes this tab the owner of a saved run.
pub(super) async fn own(loaded: Loaded) -> Resumed {
    let Loaded { mut run, document, as_stored } = loaded;
    // Take over the record, so that later writes from this page succeed.
    let result = match as_stored {
        true => store::store(&run.id, &run.to_json(), None, true).await,
        false => save(&mut run, &document, true).await,
    };
    let run = OpenRun { run, is_stored: result.is_ok(), is_copy: false };
    Resumed { run, document, sentence: say!("run-restored").into() }
}

/// A copy of a run that another tab shows.
pub(super) fn copy(loaded: Loaded) -> Resumed {
    let Loaded { run, mut document, .. } = loaded;
    let name = name_of_copy(&run.record.title(), &[]);
    document.name.clone_from(&name);
    let sentence = say!("run-copied", name = name.as_str()).into();
    let run = OpenRun::new(Record { name, kept: false, ..run.record }, run.author);
    Resumed { run: OpenRun { is_copy: true, ..run }, document, sentence }
}

/// Why a saved run could not be loaded.
pub(super) enum Unread {
    Trouble(Trouble),
    Gone,
    Text(DocumentError),
}

/// A saved run with its journal applied.
pub(super) struct Loaded {
    pub run: StoredRun,
    pub document: Document,
    /// Whether the database already had everything in the journal.
    pub as_stored: bool,
}

/// Loads a saved run, and applies its journal.
pub(super) async fn load(id: &str) -> Result<Loaded, Unread> {
    let run = list_runs().await.map_err(Unread::Trouble)?.into_iter().find(|run| run.id == id);
    let mut run = run.unwrap_or_else(|| StoredRun { id: id.into(), ..StoredRun::default() });
    let text = store::text(id).await.map_err(Unread::Trouble)?;
    let stored = match &text {
        Some(text) => Some((Document::from_text(text).map_err(Unread::Text)?, run.record.line)),
        None => None,
    };

    let (document, line) = journal::read(id).applied_to(stored.clone()).ok_or(Unread::Gone)?;
    let as_stored =
        stored.is_some_and(|(stored, known)| known == line && stored.branches == document.branches);
    run.record.line = line;
    if text.is_none() {
        run.author = RunAuthor::infer(&document);
    }
    Ok(Loaded { run, document, as_stored })
}

/// Merges the journals that closed or crashed tabs left behind into their saved runs.
pub(super) fn take_in_orphans() {
    spawn_local(async {
        let elsewhere = store::elsewhere().await;
        for id in journal::runs() {
            if id != journal::id() && !elsewhere.contains(&id) && store::hold(&id, 0).await {
                take_in(&id).await;
                release_unless_shown(&id);
            }
        }
    });
}

fn release_unless_shown(id: &str) {
    if id != journal::id() {
        store::release(id);
    }
}

async fn take_in(id: &str) {
    match load(id).await {
        // With a slow storage, the run may have been opened meanwhile.
        _ if id == journal::id() => {}
        Ok(Loaded { mut run, document, .. }) => {
            let record = &mut run.record;
            record.stored_ms = if record.stored_ms == 0 { now_ms() } else { record.stored_ms };
            record.began_ms = if record.began_ms == 0 { record.stored_ms } else { record.began_ms };
            if save(&mut run, &document, true).await.is_ok() && id != journal::id() {
                journal::forget(id);
            }
        }
        // The journal belongs to no run.
        Err(Unread::Gone) => journal::forget(id),
        // Keep the journal: a later attempt or version may be able to read the run.
        Err(_) => {}
    }
}

/// Opens a resumed run, paused where it was left. If that fails, shows the error and starts a new run with
/// the same setup.
#[must_use]
pub fn go_on(resumed: Resumed) -> Option<Tank> {
    let recording = &resumed.document.branch()?.recording;
    let tank = Tank::new(&recording.setup, recording.start.clone(), &super::Kept).ok()?;
    show_resumed(&tank, resumed);
    Some(tank)
}

/// Waits for a run that the storage was too slow to give at the start. It replaces the new run, unless that has changed.
pub async fn restore_when_read(tank: Tank, resuming: impl Future<Output = Result<Resumed, String>>) {
    let at_start = (journal::id(), journal::line());
    let notice = tank.add_notice(Tone::Trouble, say!("run-restoring-slowly").into());
    let result = resuming.await;
    tank.dismiss(notice);
    match result {
        Ok(resumed) if at_start == (journal::id(), journal::line()) => show_resumed(&tank, resumed),
        Ok(resumed) => {
            release_unless_shown(&resumed.run.run.id);
            tank.notify(Tone::Note, say!("run-restored-to-list"));
        }
        Err(why) => tank.notify(Tone::Trouble, why),
    }
}

fn show_resumed(tank: &Tank, Resumed { run, document, sentence }: Resumed) {
    match super::show(tank, run, &document) {
        Ok(()) => {
            let notice = tank.add_notice(Tone::Note, Arg::from(sentence));
            let tank = tank.clone();
            Timeout::new(SAID_MS, move || tank.dismiss(notice)).forget();
        }
        Err(why) => tank.notify(Tone::Trouble, why),
    }
}
