//! Lists the slowest test files of a phase.

use crate::subprocess::format_duration;
use std::cmp::Reverse;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

const SHOWN: usize = 8;

/// How long each test file or test program of a phase ran.
#[derive(Debug, Default)]
pub struct TestFileDurations(Mutex<Vec<(String, Duration)>>);

impl TestFileDurations {
    pub fn add(&self, name: &str, time: Duration) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).push((name.into(), time));
    }

    /// A line for each of the slowest files since the last call.
    pub fn take_slowest(&self) -> Vec<String> {
        let mut times = std::mem::take(&mut *self.0.lock().unwrap_or_else(PoisonError::into_inner));
        times.sort_by_key(|(_, time)| Reverse(*time));
        times
            .iter()
            .take(SHOWN)
            .map(|(name, time)| format!("{:>12}  {name}", format_duration(*time)))
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_slowest_files_come_first_and_only_once() {
        let times = TestFileDurations::default();
        for seconds in 1..=20 {
            times.add(&format!("file{seconds}"), Duration::from_secs(seconds));
        }
        let lines = times.take_slowest();
        assert_eq!((lines[0].trim(), lines.len()), ("20.0 s  file20", SHOWN));
        assert!(times.take_slowest().is_empty());
    }
}
