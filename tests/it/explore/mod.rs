//! Experiments. The searches of this crate are in `tests/storms`.

mod measure;
