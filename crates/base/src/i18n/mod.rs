//! Words are data. The code says *what* is said: the name of a message and its arguments (`say!`).
//! How it is said stands in a catalogue for each language, `static/words/en/*.ftl`, in
//! [Fluent](https://projectfluent.org)'s syntax, which translators' tools know.
//!
//! **Nothing here knows Raft.** Layers above turn their own things into arguments.
//!
//! The reader is ours, since Fluent's own library would add 55 kB of gzip to the page; it knows the
//! part of the syntax that the catalogue uses, and a test holds it against that library, message by message.
//! English is built in, unless the feature `external-catalog` is on; another language is laid over it ([`speak`], `docs/languages.md`).
//! `cargo xtask check` holds the code against the catalogue: no message or argument is missing, and none is left over.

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
