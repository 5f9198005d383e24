//! `cargo xtask test`: the tests in phases, each with its time, and one sum at the end.
//!
//! Without a flag it runs the quick tier. `CONTRIBUTING.md` says what the other tiers add.

mod node;
mod page;
mod rust;
mod tally;
mod turns;

use crate::options::Options;
use crate::run::{Outcome, lasted};
use std::process::Command;
use std::time::{Duration, Instant};
use tally::Tally;

/// How much is tested.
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
}

impl Selection<'_> {
    /// Tells the tests their tier.
    fn announce<'a>(&self, tests: &'a mut Command) -> &'a mut Command {
        let tiers = [("WAVETANK_FULL", Tier::Full), ("WAVETANK_LONG", Tier::Long)];
        tests.envs(tiers.into_iter().filter(|(_, tier)| self.tier >= *tier).map(|(name, _)| (name, "1")))
    }
}

/// A name, the first tier that has it, and how it is run.
type Phase = (&'static str, Tier, fn(Selection) -> Outcome<Tally>);

const PHASES: [Phase; 6] = [
    ("native", Tier::Quick, rust::native),
    ("wasm", Tier::Quick, rust::wasm),
    ("package", Tier::Quick, node::package),
    ("journeys", Tier::Quick, page::journeys),
    ("page", Tier::Full, page::published),
    ("peers", Tier::Long, rust::peers),
];

/// Runs every phase, even if one before it failed, and ends with the line `N passed, N failed, N skipped`.
pub fn test(arguments: &[String]) -> Outcome {
    let options =
        Options::parse_with_word(arguments, &["--full", "--long"], &["--only", "--shard", "--rest"])?;
    let mut total = Tally::default();
    if let Some(minutes) = options.value("--rest") {
        if arguments.len() > 2 {
            return Err("`--rest` takes no other option and no filter.".into());
        }
        let minutes: u32 = minutes.parse().map_err(|_| format!("`{minutes}` is no number of minutes."))?;
        let deadline = Instant::now() + Duration::from_secs(u64::from(minutes) * 60);
        total += timed("the rest of --full", || turns::rest(deadline));
    } else {
        let selection = selection(&options)?;
        for (name, _, run) in phases(selection.tier, options.value("--only"))? {
            total += timed(name, || run(selection));
        }
    }
    if total.passed + total.failed == 0 {
        return Err("no test was run: check the filter.".into());
    }
    println!("\n{total}");
    // The sum is the last line, so nothing more is said.
    if total.failed == 0 { Ok(()) } else { Err(String::new()) }
}

fn selection(options: &Options) -> Outcome<Selection<'_>> {
    let tier = match (options.has("--long"), options.has("--full")) {
        (true, _) => Tier::Long,
        (false, true) => Tier::Full,
        (false, false) => Tier::Quick,
    };
    Ok(Selection { tier, filter: options.word(), shard: shard(options.value("--shard").unwrap_or("1/1"))? })
}

fn shard(text: &str) -> Outcome<(usize, usize)> {
    let numbers = text.split_once('/').and_then(|(part, of)| Some((part.parse().ok()?, of.parse().ok()?)));
    match numbers {
        Some((part, of)) if (1..=of).contains(&part) => Ok((part - 1, of)),
        _ => Err(format!("`{text}` is no shard: write `1/2` for the first of two.")),
    }
}

/// The phases of a tier: all, or those in a list with commas.
fn phases(tier: Tier, only: Option<&str>) -> Outcome<Vec<Phase>> {
    let all: Vec<Phase> = PHASES.into_iter().filter(|(_, first, _)| *first <= tier).collect();
    let Some(only) = only else { return Ok(all) };
    let find = |name: &str| {
        all.iter().copied().find(|phase| phase.0 == name).ok_or_else(|| {
            let names: Vec<&str> = all.iter().map(|phase| phase.0).collect();
            format!(
                "this tier has no phase `{name}`, only {}. `--full` and `--long` have more.",
                names.join(", ")
            )
        })
    };
    only.split(',').map(find).collect()
}

/// Runs a phase, and prints its result and time.
fn timed(name: &str, tests: impl FnOnce() -> Outcome<Tally>) -> Tally {
    println!("\n== {name}");
    let start = Instant::now();
    let tally = Tally::or_failure(tests());
    println!("xtask: {name}: {tally} in {}.", lasted(start.elapsed()));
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
        assert_eq!(names(Tier::Quick, None).unwrap(), "native wasm package journeys");
        assert_eq!(names(Tier::Full, None).unwrap(), "native wasm package journeys page");
        assert_eq!(names(Tier::Long, Some("peers,wasm")).unwrap(), "peers wasm");
        assert!(names(Tier::Quick, Some("page")).unwrap_err().contains("no phase `page`"));
    }

    #[test]
    fn a_shard_is_one_of_its_parts() {
        assert_eq!(shard("2/2"), Ok((1, 2)));
        for text in ["0/2", "3/2", "1/0", "1", "a/b"] {
            assert!(shard(text).unwrap_err().contains("is no shard"), "{text}");
        }
    }
}
