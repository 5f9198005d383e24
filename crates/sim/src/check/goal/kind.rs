//! The kinds of what a goal speaks of: words ask for them, and expressions have them.

use crate::i18n::Arg;

/// What something in a goal is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// It holds or not.
    Truth,
    /// A term, an index or a count.
    Number,
    /// A server, or none.
    Server,
    /// A role; a server that is down has none.
    Role,
    /// The terms of a log.
    Log,
}

/// Messages select by it.
impl From<Kind> for Arg {
    fn from(kind: Kind) -> Arg {
        Arg::Name(format!("{kind:?}").to_lowercase())
    }
}
