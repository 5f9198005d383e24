//! The stages of *Write your own* that a code assignment asks for.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::ops::RangeInclusive;
use wavetank_base::i18n::{LocalizedText, say};

/// Consecutive stages, counted from 1. Never empty.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct StageRange {
    first: u32,
    last: u32,
}

impl StageRange {
    /// Every stage.
    pub const ALL: StageRange = StageRange { first: 1, last: 7 };

    /// Parses `1-3`, `1 to 3` or `2`.
    ///
    /// # Errors
    /// If the text is no such range, or names a stage that does not exist.
    pub fn parse(text: &str) -> Result<StageRange, LocalizedText> {
        let bounds = ["-", "–", "to"].iter().find_map(|separator| text.split_once(separator));
        let (first, last) = bounds.unwrap_or((text, text));
        match (first.trim().parse(), last.trim().parse()) {
            (Ok(first), Ok(last)) if 1 <= first && first <= last && last <= Self::ALL.last => {
                Ok(StageRange { first, last })
            }
            _ => Err(say!("grade-bad-stages", text, most = Self::ALL.last)),
        }
    }

    /// Returns the stages' numbers.
    #[must_use]
    pub fn numbers(self) -> RangeInclusive<u32> {
        self.first..=self.last
    }

    /// Counts the stages before the first failure that are not among the `skipped`. The last stage tests the
    /// whole server and has no code of its own, so it counts unless all the others were skipped.
    pub(super) fn count_earned(self, failed: Option<u32>, skipped: &[u32]) -> u32 {
        let is_all_ours = (1..Self::ALL.last).all(|stage| skipped.contains(&stage));
        let passed = self.numbers().take_while(|stage| failed.is_none_or(|failed| *stage < failed));
        passed.filter(|stage| !is_all_ours && !skipped.contains(stage)).count() as u32
    }
}

/// Writes the range as an address has it: `1-3`, or `2`.
impl fmt::Display for StageRange {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        if self.first == self.last {
            return write!(out, "{}", self.first);
        }
        write!(out, "{}-{}", self.first, self.last)
    }
}

impl From<StageRange> for String {
    fn from(stages: StageRange) -> String {
        stages.to_string()
    }
}

impl TryFrom<String> for StageRange {
    type Error = LocalizedText;

    fn try_from(text: String) -> Result<StageRange, LocalizedText> {
        StageRange::parse(&text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stage_earns_a_point_if_it_is_asked_for_passed_and_not_skipped() {
        let earned =
            |stages, failed, skipped| StageRange::parse(stages).unwrap().count_earned(failed, skipped);
        assert_eq!(earned("1-7", None, &[]), 7);
        assert_eq!(earned("1-7", None, &[1, 2, 3, 4, 5, 6]), 0);
        assert_eq!(earned("1-7", None, &[2]), 6);
        assert_eq!(earned("1-3", Some(3), &[1]), 1);
        assert_eq!(earned("4-6", Some(6), &[1, 2, 3]), 2);
    }

    #[test]
    fn a_range_has_only_stages_that_exist() {
        for (text, written) in [("1-3", "1-3"), ("1 to 3", "1-3"), (" 4 – 7", "4-7"), ("2", "2")] {
            assert_eq!(StageRange::parse(text).unwrap().to_string(), written);
        }
        for text in ["", "0-3", "3-1", "1-8", "-3", "1,3", "1-2-3", "one"] {
            assert!(StageRange::parse(text).is_err(), "{text}");
        }
        #[cfg(feature = "servers")]
        assert_eq!(StageRange::ALL.numbers().count(), wavetank_guest::CourseStage::ALL.len());
    }
}
