//! `cargo xtask test`: runs the tests in phases, and prints each phase's duration and the overall counts.
//!
//! Without a flag it runs the quick tier. `CONTRIBUTING.md` says what the other tiers add.

mod node;
mod page;
mod rust;
mod slowest;
mod tally;

use crate::options::Options;
use crate::run::{Outcome, lasted};
use crate::{project, trunk};
use slowest::FileTimes;
use std::path::PathBuf;
use std::process::Command;
use std::sync::OnceLock;
use std::time::Instant;
use tally::Tally;

/// How thorough a test run is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Tier {
    Quick,
    Full,
    Long,
}

/// Which tests were asked for.
#[derive(Clone, Copy, Debug)]
struct Selection<'a> {
    tier: Tier,
    /// Only tests with this in their name.
    filter: Option<&'a str>,
    /// The index, from 0, and the number of parts into which the page's test files are divided.
    shard: (usize, usize),
    /// The outcome of building the site.
    site: &'a OnceLock<Outcome<PathBuf>>,
    times: &'a FileTimes,
}

impl Selection<'_> {
    /// Sets the environment variable that makes tests run their long variants.
    fn announce<'a>(&self, tests: &'a mut Command) -> &'a mut Command {
        tests.envs((self.tier == Tier::Long).then_some(("WAVETANK_LONG", "1")))
    }

    /// The site under test, built once for all phases. The quick tier takes the development build.
    fn build_site(&self) -> Outcome<PathBuf> {
        let build = || match find_prebuilt("WAVETANK_SITE") {
            Some(folder) => folder,
            None if self.tier == Tier::Quick => trunk::build_development(),
            None => trunk::build_release(None),
        };
        self.site.get_or_init(build).clone()
    }
}

/// Returns the prebuilt folder that an environment variable names, which is tested instead of a new build.
fn find_prebuilt(variable: &str) -> Option<Outcome<PathBuf>> {
    let folder = project::root().join(std::env::var_os(variable)?);
    if !folder.is_dir() {
        return Some(Err(format!("{variable} names {}, which is no folder.", folder.display())));
    }
    println!("xtask: testing {}, as {variable} says.", folder.display());
    Some(Ok(folder))
}

/// A phase of testing: its name, the first tier that includes it, and the function that runs it.
type Phase = (&'static str, Tier, fn(Selection) -> Outcome<Tally>);

const PHASES: [Phase; 8] = [
    ("native", Tier::Quick, rust::native),
    ("wasm", Tier::Quick, rust::wasm),
    ("slow", Tier::Full, rust::slow),
    ("package", Tier::Full, node::package),
    ("page", Tier::Full, page::all),
    ("journeys", Tier::Long, page::journeys),
    ("trunk", Tier::Long, page::trunk),
    ("peers", Tier::Long, rust::peers),
];

/// Runs every phase, even if one before it failed, and ends with the line `N passed, N failed, N skipped`.
pub fn test(arguments: &[String]) -> Outcome {
    let options = Options::parse_with_word(arguments, &["--full", "--long"], &["--only", "--shard"])?;
    let mut total = Tally::default();
    let site = OnceLock::new();
    let times = FileTimes::default();
    let selection = selection(&options, &site, &times)?;
    for (name, _, run) in phases(selection.tier, options.value("--only"))? {
        total += timed(name, &times, || run(selection));
    }
    if total.passed + total.failed == 0 {
        return Err("no test was run: check the filter.".into());
    }
    println!("\n{total}");
    // The error is empty, so that the counts remain the last line of output.
    if total.failed == 0 { Ok(()) } else { Err(String::new()) }
}

fn selection<'a>(
    options: &'a Options,
    site: &'a OnceLock<Outcome<PathBuf>>,
    times: &'a FileTimes,
) -> Outcome<Selection<'a>> {
    let tier = match (options.has("--long"), options.has("--full")) {
        (true, _) => Tier::Long,
        (false, true) => Tier::Full,
        (false, false) => Tier::Quick,
    };
    Ok(Selection {
        tier,
        site,
        times,
        filter: options.word(),
        shard: shard(options.value("--shard").unwrap_or("1/1"))?,
    })
}

fn shard(text: &str) -> Outcome<(usize, usize)> {
    let numbers = text.split_once('/').and_then(|(part, of)| Some((part.parse().ok()?, of.parse().ok()?)));
    match numbers {
        Some((part, of)) if (1..=of).contains(&part) => Ok((part - 1, of)),
        _ => Err(format!("`{text}` is no shard: write `1/2` for the first of two.")),
    }
}

/// Returns the phases in the comma-separated list `only`, or else all phases of the tier.
fn phases(tier: Tier, only: Option<&str>) -> Outcome<Vec<Phase>> {
    let Some(only) = only else {
        return Ok(PHASES.into_iter().filter(|(_, first, _)| *first <= tier).collect());
    };
    let find = |name: &str| {
        // Release 0.3 called the phase `trunk` by the name `rebuild`.
        let name = if name == "rebuild" { "trunk" } else { name };
        let found = PHASES.into_iter().find(|phase| phase.0 == name);
        found.ok_or_else(|| {
            format!("there is no phase `{name}`, only {}.", PHASES.map(|phase| phase.0).join(", "))
        })
    };
    only.split(',').map(find).collect()
}

/// Runs a phase, and prints its result, its time and its slowest files.
fn timed(name: &str, times: &FileTimes, tests: impl FnOnce() -> Outcome<Tally>) -> Tally {
    println!("\n== {name}");
    let start = Instant::now();
    let tally = Tally::or_failure(tests());
    println!("xtask: {name}: {tally} in {}.", lasted(start.elapsed()));
    for line in times.take_slowest() {
        println!("{line}");
    }
    tally
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(tier: Tier, only: Option<&str>) -> Outcome<String> {
        phases(tier, only).map(|phases| phases.iter().map(|phase| phase.0).collect::<Vec<_>>().join(" "))
    }

    #[test]
    fn each_tier_adds_phases() {
        assert_eq!(names(Tier::Quick, None).unwrap(), "native wasm");
        assert_eq!(names(Tier::Full, None).unwrap(), "native wasm slow package page");
        assert_eq!(names(Tier::Long, Some("peers,wasm")).unwrap(), "peers wasm");
        assert_eq!(names(Tier::Quick, Some("page,journeys")).unwrap(), "page journeys");
        assert!(names(Tier::Quick, Some("pages")).unwrap_err().contains("no phase `pages`"));
    }

    #[test]
    fn ci_runs_every_phase_of_the_full_tier() {
        let script = project::read(".ci/run").unwrap();
        assert!(script.contains("\ncargo xtask test </dev/null"));
        let lists = script.split("cargo xtask test --full --only ").skip(1);
        let added: Vec<&str> = lists.filter_map(|rest| rest.split(' ').next()).collect();
        let run = [names(Tier::Quick, None), names(Tier::Full, Some(&added.join(",")))];
        assert_eq!(run.map(Result::unwrap).join(" "), names(Tier::Full, None).unwrap());
    }

    #[test]
    fn a_shard_is_one_of_its_parts() {
        assert_eq!(shard("2/2"), Ok((1, 2)));
        for text in ["0/2", "3/2", "1/0", "1", "a/b"] {
            assert!(shard(text).unwrap_err().contains("is no shard"), "{text}");
        }
    }
}
