//! `cargo xtask bench --builds DIR`: compares the simulator's speed with that of another checkout. One
//! program (peers/version_benchmark) is built against both, and they run alternately, so that other load on the machine
//! affects both alike.

use crate::repo_files;
use crate::subprocess::{TaskResult, cargo, command, output, run};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// How many fault runs the other build records. Only those are used that both builds replay to the same
/// digest.
const FAULT_RUNS: &str = "1000";

/// The benchmarks: the program's argument, a description, and whether a lower value is better.
const MEASUREMENTS: [(&str, &str, bool); 9] = [
    ("checks", "simulated minutes a second, recordings replayed with all checks", false),
    ("replay", "the same, with events, digest and trace", false),
    ("world", "simulated seconds a second, five servers, heartbeats, no observer", false),
    ("requests", "the same, 10 requests a second", false),
    ("traced", "heartbeats, with checks, events, digest and trace", false),
    ("traced-requests", "the same, 10 requests a second", false),
    ("search", "distinct states a second, one thread", false),
    ("search2", "distinct states a second, two threads", false),
    ("seek", "milliseconds to any moment of an hour, 95th percentile", true),
];

/// Benchmarks both checkouts `rounds` times, and prints a table.
pub fn compare(other: &str, rounds: u32) -> TaskResult {
    let theirs = repo_files::root().join(other);
    if !theirs.join("src/lib.rs").is_file() {
        return Err(format!(
            "{other} is no checkout of the project: `git worktree add DIR COMMIT` makes one."
        ));
    }
    let programs = [build("ours", &repo_files::root())?, build("theirs", &theirs)?];
    let recordings = recordings(&programs)?;
    println!("{rounds} rounds. Median (least to greatest); × is ours against theirs, round by round.\n");
    println!("| | ours | theirs | × |\n|---|---:|---:|---:|");
    for (measurement, what, less) in MEASUREMENTS {
        let mut measured = [const { Vec::new() }; 2];
        for round in 1..=rounds {
            for (program, numbers) in programs.iter().zip(&mut measured) {
                let mut measure = command(program);
                measure.arg(measurement);
                match measurement {
                    "checks" | "replay" => measure.arg(&recordings),
                    "search" | "search2" | "seek" => &mut measure,
                    _ => measure.arg(round.to_string()),
                };
                let number = output(&mut measure).and_then(|text| text.parse::<f64>().ok());
                numbers.push(number.ok_or_else(|| format!("`{measurement}` gave no number."))?);
            }
        }
        let [ours, theirs] = &measured;
        let better = |(ours, theirs): (&f64, &f64)| if less { theirs / ours } else { ours / theirs };
        let ratios: Vec<f64> = ours.iter().zip(theirs).map(better).collect();
        println!(
            "| {what} | {} | {} | {} |",
            format_median_and_range(ours, 1),
            format_median_and_range(theirs, 1),
            format_median_and_range(&ratios, 2)
        );
    }
    Ok(())
}

/// Builds the benchmark program against a checkout's library, with this project's build settings.
fn build(name: &str, checkout: &Path) -> TaskResult<PathBuf> {
    let folder = repo_files::target_dir().join("builds").join(name);
    let source = repo_files::root().join("peers/version_benchmark/src/main.rs");
    // Here the checkout's crates are dependencies, which would be built for size.
    let crates = repo_files::read_visible(&checkout.join("crates")).into_iter().flatten();
    let crates = crates.map(|folder| format!("wavetank-{}", folder.file_name().display()));
    let fast: String = crates
        .chain(["wavetank".into()])
        .map(|name| format!("[profile.release.package.{name}]\nopt-level = 3\n\n"))
        .collect();
    let manifest = format!(
        "[package]\nname = \"{name}\"\nversion = \"0.0.0\"\nedition = \"2024\"\n\n\
         [[bin]]\nname = \"{name}\"\npath = {source:?}\n\n\
         [dependencies]\nwavetank = {{ path = {checkout:?}, default-features = false }}\n\n\
         [profile.release]\nopt-level = 3\nlto = true\ncodegen-units = 1\npanic = \"abort\"\n\n\
         [profile.release.package.\"*\"]\nopt-level = \"s\"\n\n\
         {fast}[workspace]\n"
    );
    let path = folder.join("Cargo.toml");
    repo_files::write(&path, &manifest)?;
    let lock = fs::copy(checkout.join("Cargo.lock"), folder.join("Cargo.lock"));
    lock.map_err(|error| format!("the lock file of {} cannot be copied: {error}.", checkout.display()))?;
    let target = repo_files::target_dir().join("builds").join("target");
    run(cargo().args(["build", "--release", "--manifest-path"]).arg(&path).env("CARGO_TARGET_DIR", &target))?;
    Ok(target.join("release").join(name))
}

/// Records fault runs with the other build, and keeps those that both builds replay to the same digest.
fn recordings([ours, theirs]: &[PathBuf; 2]) -> TaskResult<PathBuf> {
    let folder = repo_files::target_dir().join("builds").join("storms");
    let _ = fs::remove_dir_all(&folder);
    run(command(theirs).arg("storms").arg(&folder).arg(FAULT_RUNS))?;
    let digests = |program: &PathBuf| -> TaskResult<BTreeMap<String, String>> {
        let lines = output(command(program).arg("digests").arg(&folder));
        let lines = lines.ok_or("the recordings cannot be replayed.")?;
        let named = lines.lines().filter_map(|line| line.split_once(' '));
        Ok(named.map(|(name, digest)| (name.to_string(), digest.to_string())).collect())
    };
    let (ours, theirs) = (digests(ours)?, digests(theirs)?);
    let same = |name: &&String| ours.get(*name) == theirs.get(*name);
    let others = theirs.keys().filter(|name| !same(name));
    others.for_each(|name| drop(fs::remove_file(folder.join(name).with_extension("json"))));
    match theirs.keys().filter(same).count() {
        0 => Err("no recording has the same digest in both builds.".into()),
        count => {
            println!("{count} of {FAULT_RUNS} recordings of the other build have the same digest in both.");
            Ok(folder)
        }
    }
}

/// Formats the median of the measurements, with their minimum and maximum.
fn format_median_and_range(numbers: &[f64], digits: usize) -> String {
    let mut sorted = numbers.to_vec();
    sorted.sort_by(f64::total_cmp);
    let [median, least, greatest] = [sorted.len() / 2, 0, sorted.len() - 1].map(|at| sorted[at]);
    format!("{median:.digits$} ({least:.digits$} to {greatest:.digits$})")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_spread_is_the_median_with_the_least_and_the_greatest() {
        assert_eq!(format_median_and_range(&[3.0, 1.0, 2.5], 1), "2.5 (1.0 to 3.0)");
    }

    #[test]
    fn a_folder_without_the_library_is_no_checkout() {
        assert!(compare("no/such/folder", 9).unwrap_err().contains("is no checkout"));
    }
}
