//! Translatable text. The code chooses a message and its arguments with `say!`. The wording is in a catalogue
//! for each language, such as `static/words/en/*.ftl`, in [Fluent](https://projectfluent.org) syntax.
//!
//! **Nothing here knows Raft.** Higher layers convert their own types into arguments.
//!
//! Messages may use arguments, string literals, variants, and references to other messages and to terms.
//! English is built in, unless the feature `external-catalog` is on, and [`set_catalogue`] selects another language
//! (`docs/languages.md`). `cargo xtask check` compares the code with the catalogues, so that no message or
//! argument is missing or unused.

mod catalogue;
#[cfg(any(test, english = "built_in"))]
mod english_catalogue;
mod english_source;
mod formatter;
mod localized_text;
mod message_coverage;
mod name_style;
mod string_conversion;
mod value_formatting;

pub use catalogue::{add, current_catalogue, load_from_source, names, set_catalogue, source};
pub use localized_text::{LocalizedText, LocalizedTextArgument, all, clauses, say};
pub use message_coverage::record_with;
pub use name_style::{DefaultNameSpelling, NameSpellingStyle};
