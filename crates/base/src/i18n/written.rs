//! What is said, as text in the language of the page.

use super::said::{Arg, Said};
use super::{catalogue, numbers};
use serde::{Serialize, Serializer};
use std::fmt;

impl fmt::Display for Said {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&catalogue::written(self))
    }
}

impl fmt::Display for Arg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Arg::Name(name) => f.write_str(name),
            Arg::Number(number) => f.write_str(&numbers::grouped(*number)),
            Arg::Time(us) => f.write_str(&numbers::span(*us)),
            Arg::Moment(us) => f.write_str(&numbers::moment(*us)),
            Arg::Said(said) => said.fmt(f),
            Arg::All(all) => f.write_str(&numbers::list(all)),
        }
    }
}

/// Programs get the text.
impl Serialize for Said {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl From<Said> for String {
    fn from(said: Said) -> String {
        said.to_string()
    }
}
