//! Experiments. The searches of this crate are in `tests/randomised`.

mod measure;
mod sweep_plot;
