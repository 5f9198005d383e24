//! Reads the scripts that releases up to 0.7 kept in local storage, under the ids of their runs.

use crate::browser::user_preferences;
use crate::state::store::namespaced_storage::{BrowserStorage, StorageBackend};

const PREFIX: &str = "script.";

fn storage() -> BrowserStorage {
    BrowserStorage(user_preferences::storage())
}

pub(super) fn read(id: &str) -> Option<String> {
    storage().get(&format!("{PREFIX}{id}"))
}

pub(super) fn list_ids() -> impl Iterator<Item = String> {
    storage().keys().into_iter().filter_map(|key| key.strip_prefix(PREFIX).map(String::from))
}

/// Removes the scripts of the runs that are gone.
pub(super) fn retain(exists: impl Fn(&str) -> bool) {
    list_ids().filter(|id| !exists(id)).for_each(|id| storage().remove(&format!("{PREFIX}{id}")));
}
