//! Long work, done in a worker while the page goes on: jobs as data, both ends of the worker, and the one job at a time.

pub mod desk;
pub mod hunting;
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
