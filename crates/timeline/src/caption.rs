//! The captions that a run carries.

/// The longest caption, in characters.
pub const CAPTION_MAX: usize = 2000;

/// A sentence about a stretch of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caption {
    /// The event count at which the caption ends. It begins where the previous one ends.
    pub until: u64,
    /// The large line, as plain text.
    pub headline: String,
    /// The smaller text below it, which may be empty.
    pub detail: String,
}
