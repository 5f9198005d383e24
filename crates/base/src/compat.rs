//! Names from earlier releases, kept so that programs written against them still compile. Do not use them here.
//!
//! Each module below is re-exported, hidden from the docs, by the module that had those names.

use crate::i18n::LocalizedText;
use crate::spelling::JsonParseError;

pub mod file_type {
    pub use crate::file_type::DetectedFileType as Kind;
}

pub mod i18n {
    pub use crate::i18n::{
        LocalizedText as Said, LocalizedTextArgument as Arg, current_catalogue as spoken,
        load_from_source as take_more, set_catalogue as speak,
    };
}

#[doc(hidden)]
impl JsonParseError {
    pub fn told(&self, what: &str) -> LocalizedText {
        self.message(what)
    }
}
