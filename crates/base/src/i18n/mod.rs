//! Translatable text. The code chooses a message and its arguments with `say!`. The wording is in a catalogue
//! for each language, such as `static/words/en/*.ftl`, in [Fluent](https://projectfluent.org) syntax.
//!
//! **Nothing here knows Raft.** Higher layers convert their own types into arguments.
//!
//! Messages may use arguments, string literals, variants, and references to other messages and to terms.
//! English is built in, unless the feature `external-catalog` is on, and [`speak`] selects another language
//! (`docs/languages.md`). `cargo xtask check` compares the code with the catalogues, so that no message or
//! argument is missing or unused.

mod catalogue;
#[cfg(not(feature = "external-catalog"))]
mod chinese;
mod coverage;
#[cfg(not(feature = "external-catalog"))]
mod english;
mod name_style;
mod numbers;
mod said;
mod written;

pub use catalogue::{add, names, source, speak, spoken, take_more};
#[cfg(not(feature = "external-catalog"))]
pub use chinese::CHINESE;
pub use coverage::record_with;
#[doc(hidden)]
pub use name_style::{DefaultNames, NameStyle};
#[doc(hidden)]
pub use said::say;
pub use said::{Arg, Said, all, clauses};
