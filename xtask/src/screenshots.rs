//! `cargo xtask shots`: takes screenshots of the page for visual review.

use crate::setup;
use crate::subprocess::{TaskResult, command, run};
use crate::{browser_setup, trunk};

/// Builds the page and takes the pictures that tests/page/moments.mjs lists, and the README's animation.
pub fn take_screenshots() -> TaskResult {
    setup::node_modules("tests/page")?;
    let chrome = browser_setup::ensure_chrome()?;
    trunk::build_release(None)?;
    run(command("node").args(["tests/page/shots.mjs", "dist", "shots"]).env("CHROME", &chrome))?;
    run(command("node").args(["tests/page/animation.mjs", "dist", "docs/repair.webp"]).env("CHROME", chrome))
}
