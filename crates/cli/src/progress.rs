//! The progress line on standard error. It is hidden in a pipe, and with `TERM=dumb`.

use indicatif::{MultiProgress, ProgressBar, ProgressStyle};
use std::sync::LazyLock;
use std::time::{Duration, Instant};
use wavetank_interop::import::printable;

const REDRAW_EVERY: Duration = Duration::from_millis(200);
/// The number of steps in a full bar.
const BAR_STEPS: u64 = 1000;

static LINES: LazyLock<MultiProgress> = LazyLock::new(MultiProgress::new);

/// Hides all progress lines while `print` writes to the terminal.
pub fn suspend<T>(print: impl FnOnce() -> T) -> T {
    LINES.suspend(print)
}

/// A status line that is redrawn in place, and erased on drop.
pub struct ProgressLine {
    bar: ProgressBar,
    drawn_at: Option<Instant>,
}

impl ProgressLine {
    pub fn new() -> ProgressLine {
        ProgressLine::with_template("{wide_msg}")
    }

    /// Returns a line that begins with a bar, for [`ProgressLine::show_fraction`].
    pub fn with_bar() -> ProgressLine {
        ProgressLine::with_template("{bar:16} {wide_msg}")
    }

    fn with_template(template: &str) -> ProgressLine {
        let style = ProgressStyle::with_template(template).expect("the template is valid");
        ProgressLine { bar: LINES.add(ProgressBar::new(BAR_STEPS).with_style(style)), drawn_at: None }
    }

    /// Replaces the text. `line` is called only when a redraw is due, so this is cheap in a hot loop.
    pub fn show(&mut self, line: impl FnOnce() -> String) {
        self.show_fraction(|| (0.0, line()));
    }

    /// Like [`ProgressLine::show`], with the finished fraction of the work, from 0 to 1.
    pub fn show_fraction(&mut self, status: impl FnOnce() -> (f64, String)) {
        if self.drawn_at.is_some_and(|at| at.elapsed() < REDRAW_EVERY) {
            return;
        }
        self.drawn_at = Some(Instant::now());

        let (fraction, line) = status();
        self.bar.set_message(printable(&line).into_owned());
        self.bar.set_position((fraction * BAR_STEPS as f64) as u64);
    }
}
