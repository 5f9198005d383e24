//! What the tests share: a simulated tab, its rendered HTML, and ways to act in it.

pub mod learner;
pub mod probes;
pub mod rendered;
pub mod staging;
pub mod steps;
pub mod tab;
pub mod write_screen;
