//! Arguments that several commands share.

pub mod recording;
pub mod search_limits;
pub mod value_parsers;
