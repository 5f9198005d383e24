//! Key-value storage for text, with a separate namespace for each student.

use crate::ui::browser::user_preferences;
use std::rc::Rc;

/// The browser's storage, or an in-memory one in tests.
pub trait StorageBackend {
    fn get(&self, key: &str) -> Option<String>;
    /// Returns whether the value was stored.
    fn set(&self, key: &str, value: &str) -> bool;
    /// Asks for the storage not to be cleared automatically. Some browsers ask the user, so this waits for work worth keeping.
    fn request_persistence(&self) {}
}

/// The browser's local or session storage. `None` if the browser forbids it.
pub struct BrowserStorage(pub Option<web_sys::Storage>);

impl StorageBackend for BrowserStorage {
    fn get(&self, key: &str) -> Option<String> {
        self.0.as_ref()?.get_item(&user_preferences::storage_key(key)).ok()?
    }

    fn set(&self, key: &str, value: &str) -> bool {
        self.0
            .as_ref()
            .is_some_and(|storage| storage.set_item(&user_preferences::storage_key(key), value).is_ok())
    }

    fn request_persistence(&self) {
        user_preferences::request_persistent_storage();
    }
}

/// The part of a storage that belongs to one student, or the part that all share.
#[derive(Clone)]
pub struct NamespacedStorage {
    backend: Rc<dyn StorageBackend>,
    prefix: String,
}

impl NamespacedStorage {
    pub fn new(backend: Rc<dyn StorageBackend>) -> NamespacedStorage {
        NamespacedStorage { backend, prefix: String::new() }
    }

    /// Returns a student's namespace. Student 0 has no key prefix, for compatibility with single-student
    /// releases.
    pub fn for_student(&self, student: usize) -> NamespacedStorage {
        let prefix = if student == 0 { String::new() } else { format!("student.{student}.") };
        NamespacedStorage { backend: Rc::clone(&self.backend), prefix }
    }

    pub fn get(&self, key: &str) -> Option<String> {
        self.backend.get(&(self.prefix.clone() + key))
    }

    /// Returns whether the value was stored.
    pub fn set(&self, key: &str, value: &str) -> bool {
        self.backend.set(&(self.prefix.clone() + key), value)
    }

    pub fn persist(&self) {
        self.backend.request_persistence();
    }
}

#[cfg(test)]
#[derive(Default)]
pub struct MemoryStorage {
    pub items: std::cell::RefCell<std::collections::BTreeMap<String, String>>,
    /// A full storage takes only values that are no longer than those they replace.
    pub is_full: std::cell::Cell<bool>,
}

#[cfg(test)]
impl StorageBackend for MemoryStorage {
    fn get(&self, key: &str) -> Option<String> {
        self.items.borrow().get(key).cloned()
    }

    fn set(&self, key: &str, value: &str) -> bool {
        let fits = !self.is_full.get() || self.get(key).is_some_and(|old| old.len() >= value.len());
        if fits {
            self.items.borrow_mut().insert(key.into(), value.into());
        }
        fits
    }
}
