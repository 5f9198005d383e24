//! How verdicts use the message catalogue (`static/words/en/verdicts.ftl`).
//!
//! A [`Said`] is cheap to build, but writing it takes a lock and a search. So it becomes text only for a finding.

use crate::i18n::{Arg, Said};

/// The catalogue's `say!`, but with numbers as a program prints them, since a learner compares the two.
macro_rules! say {
    ($($message:tt)+) => { $crate::words::ungrouped($crate::i18n::say!($($message)+)) };
}
pub(crate) use say;

/// Joins strings, servers and messages into one text. Unlike `format!`, it leaves the spelling of names open.
macro_rules! concat_text {
    ($only:expr $(,)?) => { $crate::i18n::Arg::from($only) };
    ($first:expr, $($rest:tt)+) => { $crate::words::concat($first, $crate::words::concat_text!($($rest)+)) };
}
pub(crate) use concat_text;

pub fn concat(first: impl Into<Arg>, second: Arg) -> Arg {
    say!("verdict-concat", first = first.into(), second).into()
}

/// Returns the items as a set, such as `{S1, S2}`.
pub fn in_braces(items: impl Iterator<Item = Arg>) -> Arg {
    let items = items.reduce(|some, next| concat_text!(some, ", ", next));
    concat_text!("{", items.unwrap_or_else(|| "".into()), "}")
}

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
pub fn in_a_row(clauses: Vec<Arg>) -> Arg {
    clauses
        .into_iter()
        .reduce(|some, next| say!("clause-next", some, next).into())
        .unwrap_or_else(|| "".into())
}
