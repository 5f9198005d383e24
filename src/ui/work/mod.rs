//! Background jobs: long computations in a web worker, and learners' code in a sandbox.

pub mod desk;
pub mod hunting;
pub mod job;
pub mod jobs;
mod judge;
pub mod live;
mod measuring;
pub mod news;
pub mod open;
pub mod sandbox;
pub mod scripts;
mod teaching;
pub mod worker;
pub mod write;
