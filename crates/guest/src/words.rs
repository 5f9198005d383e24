//! How verdicts use the message catalogue (`static/words/en/verdicts.ftl`).
//!
//! A [`Said`] is cheap to build, but writing it takes a lock and a search. So it becomes text only for a finding.

use crate::i18n::{Arg, Said};

/// The catalogue's `say!`, but with numbers as a program prints them, since a learner compares the two.
macro_rules! say {
    ($($message:tt)+) => { $crate::words::ungrouped($crate::i18n::say!($($message)+)) };
}
pub(crate) use say;

/// The message with 1234 in place of 1,234. A number still selects a variant such as `[0]`, but no plural.
pub fn ungrouped(said: Said) -> Said {
    let mut plain = Said::new(said.name());
    for (name, arg) in said.args() {
        plain.set(name, if let Arg::Number(number) = arg { number.to_string().into() } else { arg.clone() });
    }
    plain
}

/// A finding, and a second sentence that helps to find its cause.
pub fn with_hint(finding: Said, hint: Said) -> Said {
    say!("verdict-with-hint", finding, hint)
}

/// Clauses with commas between them.
pub fn in_a_row(clauses: Vec<String>) -> String {
    clauses.into_iter().reduce(|some, next| say!("clause-next", some, next).into()).unwrap_or_default()
}
