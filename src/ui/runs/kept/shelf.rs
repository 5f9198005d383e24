//! Operations on the list of saved runs: open, rename, duplicate, delete, restore, download and import.
//! Errors are messages for the user.

use super::eviction::StoredRun;
use super::resume::{self, Loaded, Unread, load};
use super::store::{self, Trouble};
use super::{OpenRun, journal, list_runs, name_of_copy, save, show, store_now, with};
use crate::i18n::say;
use crate::timeline::shelf::{Record, runs_in};
use crate::timeline::{DOCUMENT, Document, NAME_MAX, TEXT_MAX};
use crate::ui::browser::files;
use crate::ui::state::tank::{RunAuthor, Tank, Tone};
use web_sys::File;

/// Which browser tab has a run open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// In this tab.
    Here,
    /// In another tab.
    Elsewhere,
    Nowhere,
}

/// A row of the list of saved runs.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// The run's key in the database.
    pub id: String,
    /// The run's name, size and other metadata.
    pub record: Record,
    pub place: Place,
    /// Why the run is unreadable, if it is.
    pub broken: Option<String>,
}

/// Lists all saved runs, latest first.
pub async fn entries() -> Result<Vec<Entry>, Trouble> {
    store_now().await;
    let elsewhere = store::elsewhere().await;
    let mut entries = Vec::new();
    for StoredRun { id, record, .. } in list_runs().await? {
        let place = if id == journal::id() {
            Place::Here
        } else if elsewhere.contains(&id) {
            Place::Elsewhere
        } else {
            Place::Nowhere
        };
        // Runs in the current format were valid when stored. Others must be parsed to find out.
        let broken = if record.version == DOCUMENT { None } else { why_broken(&id).await? };
        entries.push(Entry { id, record, place, broken });
    }
    crate::collections::sort_by_key(&mut entries, |entry| std::cmp::Reverse(entry.record.stored_ms));
    Ok(entries)
}

async fn why_broken(id: &str) -> Result<Option<String>, Trouble> {
    let text = store::text(id).await?.unwrap_or_default();
    Ok(Document::from_text(&text).err().map(|why| why.to_string()))
}

/// Loads a run, turning errors into messages.
async fn read(id: &str) -> Result<Loaded, String> {
    load(id).await.map_err(|why| match why {
        Unread::Trouble(trouble) => trouble.sentence(),
        Unread::Gone => say!("run-gone").into(),
        Unread::Text(why) => why.to_string(),
    })
}

/// Opens a saved run, or a copy if another tab has it open. On an error, the current run stays open.
pub async fn open(tank: &Tank, id: &str) -> Result<(), String> {
    if id == journal::id() {
        return Ok(());
    }
    let free = store::hold(id, 0).await;
    let shown = match read(id).await {
        Ok(loaded) => {
            let resumed = if free { resume::own(loaded).await } else { resume::copy(loaded) };
            let shown = show(tank, resumed.run, &resumed.document);
            if shown.is_ok() && !free {
                tank.notify(Tone::Note, resumed.sentence);
            }
            shown
        }
        Err(why) => Err(why),
    };
    if shown.is_err() && free {
        store::release(id);
    }
    shown
}

/// Trims a name to the length that a document allows.
fn clipped(name: &str) -> String {
    name.trim().chars().take(NAME_MAX).collect()
}

/// Renames a run. An empty name makes it evictable again.
pub async fn rename(tank: &Tank, id: &str, name: &str) -> Result<(), String> {
    crate::ui::browser::prefs::persist();
    let name = clipped(name);
    if id == journal::id() {
        with(|database| database.shown.run.record.kept = !name.is_empty());
        tank.set_name(&name);
        store_now().await;
        return with(|database| database.trouble).map_or(Ok(()), |trouble| Err(trouble.sentence()));
    }
    let Loaded { mut run, document, .. } = read(id).await?;
    run.record.kept = !name.is_empty();
    put(run, &Document { name, ..document }).await
}

/// Stores a run that no tab shows.
async fn put(mut run: StoredRun, document: &Document) -> Result<(), String> {
    save(&mut run, document, true).await.map_err(Trouble::sentence)?;
    store::tell();
    Ok(())
}

/// Saves a copy of a run, under a name that is not in `taken`.
pub async fn duplicate(id: &str, taken: &[String]) -> Result<(), String> {
    let Loaded { run, document, .. } = read(id).await?;
    keep_new(&Document { name: name_of_copy(&run.record.title(), taken), ..document }).await
}

/// A deleted run, kept in memory for undo.
#[derive(Clone, Debug, PartialEq)]
pub struct Deleted {
    id: String,
    record: serde_json::Value,
    text: String,
    pub title: String,
}

/// Returns the runs of the latest deletion that can be undone, and the number of such deletions.
#[must_use]
pub fn deleted() -> (Vec<Deleted>, usize) {
    with(|database| (database.deleted.last().cloned().unwrap_or_default(), database.deleted.len()))
}

/// Deletes runs, given as (id, title). If one fails, the others are still deleted.
pub async fn delete(runs: Vec<(String, String)>) -> Result<(), String> {
    let mut deleted = Vec::new();
    let mut result = Ok(());
    for (id, title) in runs {
        match remove(&id, title).await {
            Ok(run) => deleted.push(run),
            Err(why) => result = Err(why),
        }
    }
    if !deleted.is_empty() {
        with(|database| database.deleted.push(deleted));
        store::tell();
    }
    result
}

async fn remove(id: &str, title: String) -> Result<Deleted, String> {
    let sentence = Trouble::sentence;
    let all = store::records().await.map_err(sentence)?;
    let json = all.into_iter().find(|(other, _)| other == id).map(|(_, json)| json).unwrap_or_default();
    let text = store::text(id).await.map_err(sentence)?.unwrap_or_default();
    store::remove(id).await.map_err(sentence)?;
    journal::forget(id);
    let record = serde_json::from_str(&json).unwrap_or_default();
    Ok(Deleted { id: id.to_owned(), record, text, title })
}

/// Restores deleted runs. After an error, this can be tried again.
pub async fn bring_back(deleted: &[Deleted]) -> Result<(), String> {
    for run in deleted {
        let result = store::store(&run.id, &run.record.to_string(), Some(&run.text), true).await;
        result.map_err(Trouble::sentence)?;
    }
    store::tell();
    with(|database| database.deleted.retain(|others| others != deleted));
    Ok(())
}

/// Downloads all runs as one file, with one run per line. Unreadable runs are written as stored.
pub async fn export_all() -> Result<(), String> {
    store_now().await;
    let mut lines = String::new();
    for (id, _) in store::records().await.map_err(Trouble::sentence)? {
        let stored = match load(&id).await {
            Ok(loaded) => serde_json::to_string(&loaded.document).unwrap_or_default(),
            Err(_) => store::text(&id).await.map_err(Trouble::sentence)?.unwrap_or_default(),
        };
        lines += &stored.replace('\n', " ");
        lines.push('\n');
    }
    files::offer(&lines, "wavetank-runs.ndjson").map_err(|_| say!("run-not-saved").into())
}

/// Downloads a run as a file. An unreadable run is written as stored.
pub async fn export(id: &str, title: &str) -> Result<(), String> {
    let text = match load(id).await {
        Ok(loaded) => loaded.document.to_json(),
        Err(Unread::Text(_)) => store::text(id).await.map_err(Trouble::sentence)?.unwrap_or_default(),
        Err(Unread::Trouble(trouble)) => return Err(trouble.sentence()),
        Err(Unread::Gone) => return Err(say!("run-gone").into()),
    };
    files::offer(&text, &file_name(title)).map_err(|_| say!("run-not-saved").into())
}

/// Turns a title into a safe file name.
fn file_name(title: &str) -> String {
    let plain = |c: char| if c.is_alphanumeric() || "-_.".contains(c) { c } else { '-' };
    let name: String = title.chars().take(60).map(plain).collect();
    format!("{}.wavetank.json", name.trim_matches(['-', '.']))
}

/// Reads a file of runs or a history.
pub async fn read_file(file: &File) -> Result<String, String> {
    if file.size() > TEXT_MAX as f64 {
        let megabytes = (file.size() / f64::from(1 << 20)).ceil() as u64;
        return Err(say!("run-file-too-large", megabytes, most = TEXT_MAX >> 20).into());
    }
    files::text(file, TEXT_MAX).await.map_err(String::from)
}

/// Parses the runs in a file. Unnamed runs are named after the file.
pub fn parse_runs(file: &str, text: &str) -> impl Iterator<Item = Result<Document, String>> {
    runs_in(text).into_iter().map(|text| {
        let mut document = Document::from_text(text).map_err(|why| why.to_string())?;
        if document.name.is_empty() {
            document.name = clipped(file.trim_end_matches(".json").trim_end_matches(".wavetank"));
        }
        Ok(document)
    })
}

fn create_named(document: &Document) -> OpenRun {
    OpenRun::new(Record { name: document.name.clone(), kept: true, ..Record::default() }, RunAuthor::Person)
}

/// Adds a run that is never evicted, and opens it.
pub fn open_new(tank: &Tank, document: &Document) -> Result<(), String> {
    show(tank, create_named(document), document).map(|()| resume::name_address(tank))
}

/// Adds a run that is never evicted.
pub async fn keep_new(document: &Document) -> Result<(), String> {
    put(create_named(document).run, document).await
}
