//! The screen *Write your own*, where a learner writes a Raft server in stages and tests it.

mod editor;
mod file;
mod guide;
mod picture;
mod place;
mod result;
mod run;
mod seats;
mod source;
mod store;
#[cfg(test)]
mod tests;

pub use file::open_files;
pub use place::Write;
pub use seats::Seats;
