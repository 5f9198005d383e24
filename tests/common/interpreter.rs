//! Names the interpreter that tests start.

/// The command that starts Python. On Windows, `python3` is usually missing, or only opens the Store.
pub const PYTHON: &str = if cfg!(windows) { "python" } else { "python3" };
