//! `cargo xtask test --rest MINUTES`: what `--full` adds to the quick tier, as far as the time allows.
//!
//! The published page is always built, and always gets its tests of loading, of stored data and of the course. The other jobs take turns: the
//! commit decides which comes first, and none starts after the deadline. So new tests do not make this take longer.

use super::tally::Tally;
use super::{Selection, Tier, node, page, rust};
use crate::run::{Outcome, command, output};
use std::path::PathBuf;
use std::time::Instant;

/// The page's test files that never wait for their turn.
const ALWAYS: [&str; 6] = [
    "course.test.mjs",
    "late.test.mjs",
    "offline.test.mjs",
    "generic.test.mjs",
    "released.test.mjs",
    "sizes.test.mjs",
];

/// The native tests that have more seeds in `--full`, in parts of a few minutes.
const SEEDED: [&str; 13] = [
    "sim::",
    "formats::",
    "learn::",
    "campaign::",
    "campaign_all::",
    "claims::",
    "endings::",
    "reach::",
    "seams::",
    "random::",
    "tape::",
    "own::",
    "planted::",
];

const FULL: Selection = Selection { tier: Tier::Full, filter: None, shard: (0, 1) };

#[derive(Debug)]
enum Job {
    PageFile(PathBuf),
    /// The native tests with this in their name, with all their seeds.
    AllSeeds(&'static str),
    PublishedPackage,
    ForeignGuests,
}

pub fn rest(deadline: Instant) -> Outcome<Tally> {
    let (always, others): (Vec<_>, Vec<_>) =
        page::all_files()?.into_iter().partition(|file| ALWAYS.iter().any(|name| file.ends_with(name)));
    if always.len() != ALWAYS.len() {
        return Err(format!("one of {ALWAYS:?} is missing from tests/page."));
    }
    let environment = page::build(false)?;
    let mut tally = node::run_files(FULL, &always, &environment);

    let mut jobs: Vec<Job> = others.into_iter().map(Job::PageFile).collect();
    jobs.extend(SEEDED.map(Job::AllSeeds));
    jobs.extend([Job::PublishedPackage, Job::ForeignGuests]);
    let commit = output(command("git").args(["rev-parse", "HEAD"])).unwrap_or_default();
    let first = first_turn(&commit, jobs.len());
    jobs.rotate_left(first);

    let mut waiting = jobs.iter();
    let in_time = std::iter::from_fn(|| if Instant::now() < deadline { waiting.next() } else { None });
    tally += node::in_parallel(in_time, |job| match job {
        Job::PageFile(file) => node::run_file(FULL, file, &environment),
        Job::AllSeeds(name) => rust::native_targets(Selection { filter: Some(name), ..FULL }, &["--tests"]),
        Job::ForeignGuests => rust::guests(FULL),
        Job::PublishedPackage => node::package_with(FULL, || Ok(crate::project::root().join("dist"))),
    });
    // How many tests a job has is known only once it has run, so each counts as one.
    for job in waiting {
        println!("xtask: no time for {job:?}; other commits run it.");
        tally.skipped += 1;
    }
    Ok(tally)
}

/// The index of the job with which a commit starts.
fn first_turn(commit: &str, jobs: usize) -> usize {
    commit.get(..7).and_then(|start| usize::from_str_radix(start, 16).ok()).unwrap_or(0) % jobs
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_job_comes_first_for_some_commit() {
        let firsts: Vec<usize> = (0..5).map(|n| first_turn(&format!("{:07x}abc", 35 + n), 5)).collect();
        assert_eq!(firsts, [0, 1, 2, 3, 4]);
        assert_eq!(first_turn("", 5), 0);
    }
}
