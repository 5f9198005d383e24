//! The three values that a trial can measure.

use crate::i18n::{LocalizedText, say};
use crate::sim::options::number_parsing_and_formatting::{decimal, ms_text};

/// An availability of 100%, in parts per million.
pub(super) const MILLION: u32 = 1_000_000;

/// What a trial measures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum TrialMetric {
    /// Microseconds from a leader's crash until all running servers have heard the next leader.
    Failover,
    /// Microseconds from a client's write to its answer.
    Commit,
    /// Writes per million that are answered in time.
    Availability,
}

impl TrialMetric {
    pub(super) const ALL: [TrialMetric; 3] =
        [TrialMetric::Failover, TrialMetric::Commit, TrialMetric::Availability];

    /// Returns the metric's name on the command line.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            TrialMetric::Failover => "failover",
            TrialMetric::Commit => "commit",
            TrialMetric::Availability => "availability",
        }
    }

    /// The unit of [`TrialMetric::exact`].
    #[must_use]
    pub fn unit(self) -> &'static str {
        if self == TrialMetric::Availability { "percent" } else { "ms" }
    }

    /// Converts a value to a cost, for which less is better. The conversion is its own inverse.
    pub(super) fn to_cost(self, value: u32) -> u32 {
        if self == TrialMetric::Availability { MILLION.saturating_sub(value) } else { value }
    }

    /// Formats a value in milliseconds or percent, with all its decimals.
    #[must_use]
    pub fn exact(self, value: u32) -> String {
        if self == TrialMetric::Availability { write_decimal(value, 10_000) } else { ms_text(value.into()) }
    }

    /// Parses the output of [`TrialMetric::exact`].
    pub(super) fn parse_exact(self, text: &str) -> Option<u64> {
        decimal(text, if self == TrialMetric::Availability { 10_000 } else { 1000 })
    }

    /// Formats a value with its unit and about three digits. It rounds down, so that 94.99% does not look
    /// like 95%.
    #[must_use]
    pub fn rounded(self, value: u32) -> LocalizedText {
        let cut = |step: u32, unit: u32| write_decimal(value - value % step, unit);
        match value {
            _ if self == TrialMetric::Availability => say!("error-percent", number = cut(1000, 10_000)),
            0..10_000 => say!("time-ms", number = cut(10, 1000)),
            10_000..100_000 => say!("time-ms", number = cut(100, 1000)),
            100_000..1_000_000 => say!("time-ms", number = cut(1000, 1000)),
            _ => say!("time-s", number = cut(10_000, 1_000_000)),
        }
    }
}

/// `value / unit` without trailing zeros. The unit is a power of ten.
fn write_decimal(value: u32, unit: u32) -> String {
    let text = format!("{}.{}", value / unit, &(unit + value % unit).to_string()[1..]);
    text.trim_end_matches('0').trim_end_matches('.').into()
}
