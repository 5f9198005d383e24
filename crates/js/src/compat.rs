//! Names from earlier releases, kept so that programs written against them still compile. Do not use them here.
//!
//! Each module below is re-exported, hidden from the docs, by the module that had those names.

pub mod args {
    pub use crate::args::{
        RunArguments as Beginning, check_reached as has_come_to, run_arguments as beginning,
    };
}

#[cfg(feature = "js")]
pub mod bridge {
    pub use crate::bridge::JsResult as Answer;
}

pub mod reach {
    pub use crate::reach::ReachabilityResult as Reached;
}
pub mod root {
    pub use crate::args as asked;
}
