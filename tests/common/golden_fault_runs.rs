//! Checks that stored fault runs replay to their recorded digests. The browser tests include this file by
//! `#[path]`, so it imports no other helper.

use wavetank::timeline::{Run, RunDocument};

/// Replays each recording, and compares its digest. Each line of `list` has a name, a digest, a number of
/// events and a link, separated by tabs.
pub fn all_come_to_the_same(list: &str) {
    let lines: Vec<&str> = list.lines().collect();
    assert!(lines.len() >= 80, "{} storms", lines.len());
    let mut different: Vec<String> = lines.iter().map(|line| comes_to_the_same(line)).collect();
    // The digests must differ, or a constant digest would pass.
    different.sort();
    different.dedup();
    assert_eq!(different.len(), lines.len(), "no two storms are the same");
}

/// Replays and checks one line's recording, and returns its digest.
fn comes_to_the_same(line: &str) -> String {
    let words: Vec<&str> = line.split('\t').collect();
    let [name, digest, events, link] = words[..] else { panic!("four words a line: {line}") };
    let document = RunDocument::from_text(link).unwrap_or_else(|why| panic!("{name}: {why}"));
    let branch = document.branch().expect("a branch is shown");
    let run = Run::replay(&branch.recording).expect("it makes a run");
    let now = (run.digest().to_string(), run.world().events().to_string());
    assert_eq!(now, (digest.into(), events.into()), "{name} no longer means what it meant");
    assert_eq!(run.violations(), [], "{name}");
    now.0
}
