//! The three values that a trial can measure.

use wavetank_base::i18n::{LocalizedText, say};
use wavetank_sim::options::durations::TypedDuration;
use wavetank_sim::options::number_parsing_and_formatting::{decimal, ms_text};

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

    /// Parses a value that may have a unit, such as `1.5s` or `99%`.
    pub(super) fn parse_with_unit(self, text: &str) -> Option<u64> {
        // Released lessons may have either of these two units with any metric.
        let plain = self.parse_exact(text.trim_end_matches('%').trim_end_matches("ms").trim_end());
        match self {
            TrialMetric::Availability => plain,
            _ => plain.or_else(|| TypedDuration::parse(text, "").ok()?.floor()),
        }
    }

    /// Rounds a value to about three digits, towards the worse. So 94.99% does not look like 95%, and "within
    /// 100 ms" stays true.
    pub(super) fn round(self, value: u32) -> u32 {
        let step = match value {
            _ if self == TrialMetric::Availability => return value - value % 1000,
            0..10_000 => 10,
            10_000..100_000 => 100,
            100_000..1_000_000 => 1000,
            _ => 10_000,
        };
        value.checked_next_multiple_of(step).unwrap_or(value)
    }

    /// Formats a value with its unit and about three digits. Times are rounded up, and availability down.
    #[must_use]
    pub fn rounded(self, value: u32) -> LocalizedText {
        self.add_unit(self.round(value))
    }

    /// Formats a value with its unit and all its decimals.
    pub(super) fn add_unit(self, value: u32) -> LocalizedText {
        match value {
            _ if self == TrialMetric::Availability => say!("error-percent", number = self.exact(value)),
            0..1_000_000 => say!("time-ms", number = self.exact(value)),
            _ => say!("time-s", number = write_decimal(value, 1_000_000)),
        }
    }
}

/// `value / unit` without trailing zeros. The unit is a power of ten.
fn write_decimal(value: u32, unit: u32) -> String {
    let text = format!("{}.{}", value / unit, &(unit + value % unit).to_string()[1..]);
    text.trim_end_matches('0').trim_end_matches('.').into()
}
