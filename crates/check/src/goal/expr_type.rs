//! The types of the goal language.

use wavetank_base::i18n::LocalizedTextArgument;

/// The type of an expression in a goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum GoalExprType {
    /// A boolean.
    Truth,
    /// A term, an index or a count.
    Number,
    /// A server, or none.
    Server,
    /// A role; a server that is down has none.
    Role,
    /// The terms of a log.
    Log,
    /// A key, or its value: a text, or none.
    Value,
    /// A client. A server stands for its local client.
    Client,
    /// What a client's latest request came to.
    Result,
}

/// Lets an error message choose its wording by type.
impl From<GoalExprType> for LocalizedTextArgument {
    fn from(kind: GoalExprType) -> LocalizedTextArgument {
        LocalizedTextArgument::Name(format!("{kind:?}").to_lowercase())
    }
}
