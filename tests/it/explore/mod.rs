//! Searching, fuzzing and shrinking.

mod hunt;
mod reach;
mod search;
mod shrink;
