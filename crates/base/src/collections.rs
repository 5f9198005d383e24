//! Sorting, maps and sets that compile to little code. The sorts share one implementation for all element
//! types. [`Map`] and [`Set`] suit few keys, or keys that arrive in order.
//!
//! Using them is optional: new code may use the standard library's collections and sorts.

mod map;
mod sorting;

pub use map::{Map, Set};
pub use sorting::{by_key, collect_by_insertion, sort, sort_by, sort_by_key};
