//! Helpers that build the text of test reports from the messages in `static/words/en/verdicts.ftl`.
//!
//! A [`LocalizedText`] is cheap to build, but formatting it takes a lock and a search. So it is formatted only for a
//! finding.

use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument};

/// Like the usual `say!`, but without thousands separators, so that numbers look as in the learner's own
/// output.
macro_rules! say {
    ($($message:tt)+) => { $crate::verdict_text::ungrouped(wavetank_base::i18n::say!($($message)+)) };
}
pub(crate) use say;

/// Joins strings, servers and messages into one text. Unlike `format!`, it leaves the spelling of names open.
macro_rules! concat_text {
    ($only:expr $(,)?) => { wavetank_base::i18n::LocalizedTextArgument::from($only) };
    ($first:expr, $($rest:tt)+) => { $crate::verdict_text::concat($first, $crate::verdict_text::concat_text!($($rest)+)) };
}
pub(crate) use concat_text;

pub fn concat(
    first: impl Into<LocalizedTextArgument>,
    second: LocalizedTextArgument,
) -> LocalizedTextArgument {
    say!("verdict-concat", first = first.into(), second).into()
}

/// Returns the items as a set, such as `{S1, S2}`.
pub fn in_braces(items: impl Iterator<Item = LocalizedTextArgument>) -> LocalizedTextArgument {
    let items = items.reduce(|some, next| concat_text!(some, ", ", next));
    concat_text!("{", items.unwrap_or_else(|| "".into()), "}")
}

/// Makes a message show 1234 instead of 1,234. A number then still selects a variant such as `[0]`, but no
/// plural.
pub fn ungrouped(message: LocalizedText) -> LocalizedText {
    let mut plain = LocalizedText::new(message.name());
    for (name, arg) in message.args() {
        plain.set(
            name,
            if let LocalizedTextArgument::Number(number) = arg {
                number.to_string().into()
            } else {
                arg.clone()
            },
        );
    }
    plain
}

/// Appends to a finding's text a sentence that helps to find its cause.
pub fn with_hint(finding: impl Into<LocalizedTextArgument>, hint: LocalizedText) -> LocalizedText {
    say!("verdict-with-hint", finding = finding.into(), hint)
}

/// Joins clauses with the current language's comma.
pub fn join_clauses(clauses: Vec<LocalizedTextArgument>) -> LocalizedTextArgument {
    clauses
        .into_iter()
        .reduce(|some, next| say!("clause-next", some, next).into())
        .unwrap_or_else(|| "".into())
}
