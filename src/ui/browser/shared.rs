//! The user's work in the browser's storage, which all tabs share, and which a later version may have written.

use super::prefs;

/// A value in the storage, and what this tab has last seen there.
pub struct Shared<T> {
    name: &'static str,
    parse: fn(&str) -> Option<T>,
    seen: Option<String>,
    /// Also with changes that the browser did not keep.
    pub value: T,
    /// What is stored under its name can't be read. That stays as it is, and this value is stored beside it.
    pub is_beside: bool,
}

impl<T: Default> Shared<T> {
    /// The value that is stored under this name.
    pub fn new(name: &'static str, parse: fn(&str) -> Option<T>) -> Shared<T> {
        let mut shared = Shared { name, parse, seen: None, value: T::default(), is_beside: false };
        shared.refresh();
        shared
    }

    fn key(&self) -> String {
        format!("{}{}", self.name, if self.is_beside { "-beside" } else { "" })
    }

    /// Takes what other tabs have stored since. A change begins with this, so that it undoes none of theirs.
    pub fn refresh(&mut self) {
        let stored = prefs::read(&self.key());
        if stored == self.seen {
            return;
        }
        match stored.as_deref().map(self.parse) {
            Some(None) if !self.is_beside => {
                (self.is_beside, self.seen) = (true, None);
                return self.refresh();
            }
            Some(Some(value)) => self.value = value,
            _ => {}
        }
        self.seen = stored;
    }

    /// Stores the value as this text. Whether the browser kept it.
    #[must_use]
    pub fn store(&mut self, text: String) -> bool {
        let is_kept = prefs::store(&self.key(), &text);
        if is_kept {
            self.seen = Some(text);
        }
        is_kept
    }
}
