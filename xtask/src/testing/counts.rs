//! Counts tests from what their runners print.

use super::slowest::TestFileDurations;
use crate::subprocess::{TaskResult, format_command_line, run_streaming};
use std::fmt;
use std::iter::Sum;
use std::ops::AddAssign;
use std::process::Command;
use std::time::Instant;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TestCounts {
    pub passed: u64,
    pub failed: u64,
    pub skipped: u64,
}

impl TestCounts {
    /// Returns the counts for a single test.
    pub fn single(passed: bool) -> TestCounts {
        TestCounts { passed: passed.into(), failed: (!passed).into(), skipped: 0 }
    }

    /// Prints an error that kept tests from running, and counts it as one failed test.
    pub fn or_failure(outcome: TaskResult<TestCounts>) -> TestCounts {
        outcome.unwrap_or_else(|sentence| {
            eprintln!("xtask: {sentence}");
            TestCounts::single(false)
        })
    }

    /// Tests that do not compile, or end without a result, count as one that failed.
    pub fn with_status(self, succeeded: bool) -> TestCounts {
        TestCounts { failed: self.failed.max((!succeeded).into()), ..self }
    }
}

impl AddAssign for TestCounts {
    fn add_assign(&mut self, other: TestCounts) {
        self.passed += other.passed;
        self.failed += other.failed;
        self.skipped += other.skipped;
    }
}

impl Sum for TestCounts {
    fn sum<I: Iterator<Item = TestCounts>>(all: I) -> TestCounts {
        let mut sum = TestCounts::default();
        all.for_each(|tally| sum += tally);
        sum
    }
}

impl fmt::Display for TestCounts {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "{} passed, {} failed, {} skipped", self.passed, self.failed, self.skipped)
    }
}

/// Runs Rust tests, shows what they print, and adds up their results.
pub fn run_rust(tests: &mut Command, times: &TestFileDurations) -> TaskResult<TestCounts> {
    println!("xtask: {}", format_command_line(tests));
    let mut sum = TestCounts::default();
    let mut name = String::from("compiling");
    let mut start = Instant::now();
    let succeeded = run_streaming(tests, |line| {
        sum += rust_result(line).unwrap_or_default();
        if let Some(next) = read_program(line) {
            times.add(&name, start.elapsed());
            name = next.into();
            start = Instant::now();
        }
    })?;
    times.add(&name, start.elapsed());
    Ok(sum.with_status(succeeded))
}

/// Returns the name of the test program, if this line of cargo's output announces one.
fn read_program(line: &str) -> Option<&str> {
    line.strip_prefix("     Running ").or_else(|| line.starts_with("   Doc-tests ").then(|| line.trim()))
}

/// Parses the summary line of Rust's or wasm-bindgen's test harness: `test result: ok. 3 passed; 0 failed; 0
/// ignored; …`.
fn rust_result(line: &str) -> Option<TestCounts> {
    let counts = line.trim().strip_prefix("test result: ")?.split_once(". ")?.1;
    let count =
        |what: &str| counts.split(';').find_map(|part| part.trim().strip_suffix(what)?.trim().parse().ok());
    Some(TestCounts { passed: count("passed")?, failed: count("failed")?, skipped: count("ignored")? })
}

/// Parses a summary line of Node's test runner: `ℹ pass 3`, `ℹ fail 0` or `ℹ skipped 0`.
pub fn node_result(line: &str) -> Option<TestCounts> {
    let mut words = line.strip_prefix('ℹ')?.split_whitespace();
    let (what, number) = (words.next()?, words.next()?.parse().ok()?);
    match what {
        "pass" => Some(TestCounts { passed: number, ..TestCounts::default() }),
        "fail" | "cancelled" => Some(TestCounts { failed: number, ..TestCounts::default() }),
        "skipped" | "todo" => Some(TestCounts { skipped: number, ..TestCounts::default() }),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::subprocess::command;

    fn tally(passed: u64, failed: u64, skipped: u64) -> TestCounts {
        TestCounts { passed, failed, skipped }
    }

    #[test]
    fn results_of_rusts_harness_are_read() {
        let ok =
            "test result: ok. 12 passed; 0 failed; 1 ignored; 0 measured; 0 filtered out; finished in 0.0s";
        assert_eq!(rust_result(ok), Some(tally(12, 0, 1)));
        let failed = "test result: FAILED. 3 passed; 2 failed; 0 ignored; 0 filtered out";
        assert_eq!(rust_result(failed), Some(tally(3, 2, 0)));
        assert_eq!(rust_result("test raft::log ... ok"), None);
    }

    #[test]
    fn results_of_nodes_runner_are_read() {
        assert_eq!(node_result("ℹ pass 7"), Some(tally(7, 0, 0)));
        assert_eq!(node_result("ℹ fail 2"), Some(tally(0, 2, 0)));
        assert_eq!(node_result("ℹ cancelled 1"), Some(tally(0, 1, 0)));
        assert_eq!(node_result("ℹ skipped 3"), Some(tally(0, 0, 3)));
        assert_eq!(node_result("ℹ duration_ms 123.4"), None);
        assert_eq!(node_result("✔ passes 3"), None);
    }

    #[test]
    #[cfg(unix)]
    fn tests_that_end_without_a_result_count_as_failed() {
        assert_eq!(run_rust(&mut command("false"), &TestFileDurations::default()), Ok(tally(0, 1, 0)));
        let mut prints = command("echo");
        prints.arg("     Running tests/it/main.rs\ntest result: ok. 2 passed; 0 failed; 0 ignored");
        let times = TestFileDurations::default();
        assert_eq!(run_rust(&mut prints, &times), Ok(tally(2, 0, 0)));
        assert!(times.take_slowest().iter().any(|line| line.ends_with(" s  tests/it/main.rs")));
    }
}
