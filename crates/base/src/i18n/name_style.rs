//! Lets a caller choose how the names in a message are spelled, at the time when it is formatted.

/// The spelling of names for one reader, such as a learner who writes Python. `None` keeps the usual spelling.
pub trait NameSpellingStyle {
    /// Returns the spelling of a whole text argument, such as the server `S1`.
    fn spell_argument(&self, _name: &str, _starts_sentence: bool) -> Option<String> {
        None
    }

    /// Returns the spelling of a Fluent term. For `{ -commitIndex }`, `term` is `commitIndex`.
    fn spell_term(&self, _term: &str) -> Option<&str> {
        None
    }
}

/// Keeps the usual spelling of all names.
#[derive(Clone, Copy, Debug)]
pub struct DefaultNameSpelling;

impl NameSpellingStyle for DefaultNameSpelling {}
