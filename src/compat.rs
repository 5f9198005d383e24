//! Names from earlier releases, kept so that programs written against them still compile. Do not use them here.
//!
//! Each module below is re-exported, hidden from the docs, by the module that had those names.

pub mod root {
    pub use crate::{
        collections as order, export as formats, file_type as recognise, i18n as words, import as foreign,
        js as simulation, layout as pictures, why_questions as questions,
    };
}

pub mod explain {
    pub use crate::export::{TextExporter as Telling, describe_event as in_words};
}

pub mod timeline {
    pub use crate::{export, layout::diagram};

    #[doc(hidden)]
    pub mod tape {
        pub use crate::layout::term_history::*;
        pub use crate::timeline::term_history::*;
    }
}
