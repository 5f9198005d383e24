//! Range checks for durations in options and actions, and the formatting of amounts in their errors.

use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_raft::TimerRange;

/// The longest time that can be set for anything, in microseconds: ten minutes.
pub const SPAN_US_MAX: u64 = 600_000_000;

/// Checks that `range` is ordered and lies between `least` and [`SPAN_US_MAX`]. Errors call it `name`.
pub(super) fn check_range(name: &str, range: TimerRange, least: u64) -> Result<(), LocalizedText> {
    let TimerRange { min_us, max_us } = range;
    let reversed = min_us > max_us;
    if !reversed && min_us >= least && max_us <= SPAN_US_MAX {
        return Ok(());
    }

    let [from, to, least, most] = [min_us, max_us, least, SPAN_US_MAX].map(|us| DisplayUnit::Time.format(us));
    Err(match reversed {
        true => say!("cannot-reversed-range", name, from, to),
        false => say!("cannot-range-out-of-range", name, from, to, least, most),
    })
}

/// Checks that a duration is positive and at most [`SPAN_US_MAX`]. Errors call it `name`.
pub(super) fn check_span(name: &str, span_us: u64) -> Result<(), LocalizedText> {
    if (1..=SPAN_US_MAX).contains(&span_us) {
        return Ok(());
    }

    let [span, least, most] = [span_us, 1, SPAN_US_MAX].map(|us| DisplayUnit::Time.format(us));
    Err(say!("cannot-out-of-range", name, value = span, least, most))
}

/// The unit in which an error message shows an amount, without rounding.
#[derive(Clone, Copy)]
pub(super) enum DisplayUnit {
    Count,
    /// A duration, stored in microseconds.
    Time,
    /// A percentage, stored in parts per million.
    Share,
}

impl DisplayUnit {
    pub(super) fn format(self, amount: u64) -> LocalizedTextArgument {
        let in_units = |per: u64| {
            let parts = format!("{:06}", amount % per * (1_000_000 / per));
            let parts = parts.trim_end_matches('0');
            format!("{}{}{parts}", amount / per, if parts.is_empty() { "" } else { "." })
        };

        let text = match (self, amount) {
            (DisplayUnit::Count, _) => return amount.into(),
            (DisplayUnit::Share, _) => say!("error-percent", number = in_units(10_000)),
            (DisplayUnit::Time, 1..1000) => say!("time-us", number = amount),
            (DisplayUnit::Time, 0..1_000_000) => say!("time-ms", number = in_units(1000)),
            (DisplayUnit::Time, _) => say!("time-s", number = in_units(1_000_000)),
        };
        text.into()
    }
}
