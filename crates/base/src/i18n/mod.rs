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
#[cfg(not(feature = "external-catalog"))]
mod chinese;
mod coverage;
mod display;
#[cfg(not(feature = "external-catalog"))]
mod english;
mod localized_text;
mod name_style;
mod numbers;

pub use catalogue::{add, current_catalogue, load_from_source, names, set_catalogue, source};
#[cfg(not(feature = "external-catalog"))]
pub use chinese::CHINESE;
pub use coverage::record_with;
#[doc(hidden)]
pub use localized_text::say;
pub use localized_text::{LocalizedText, TextArgument, all, clauses};
#[doc(hidden)]
pub use name_style::{DefaultNames, NameStyle};

#[doc(hidden)]
pub use crate::compat::i18n::*;
