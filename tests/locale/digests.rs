//! Tests that a recording gives the same digest on every machine and in every language.
//! `tests/data/golden/storms.txt` holds recorded fault runs with their digests, and the browser tests use the same
//! list. The faults that a seed generates may change in any version ([`wavetank::sim::chaos`]). A recording's
//! replay may only change with [`wavetank::timeline::SEMANTICS`].
//!
//! After an intended change, regenerate the list:
//! `WAVETANK_GOLDEN=write cargo test --test locale digests::`.

use crate::common::golden_fault_runs as golden;
use crate::common::seeded_fault_runs as storms;

use std::fs;
use std::time::Instant;
use wavetank::i18n;
use wavetank::raft::Rule;
use wavetank::timeline::{Run, RunDocument, SEMANTICS};

const GOLDEN: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/golden/storms.txt");
/// The number of fault runs of each kind in the golden file.
const FAULT_RUNS: u64 = 40;
/// The number of partly manual runs in the golden file.
const BY_HAND: u64 = 10;

/// Formats a run as a line of the golden file.
fn line(name: &str, run: &Run) -> String {
    let link = RunDocument::of(run.recording()).to_link().expect("a storm is short enough for a link");
    format!("{name}\t{}\t{}\t{link}\n", run.digest(), run.world().events())
}

/// Generates the golden file's content from the current fault generator.
fn made_anew() -> String {
    let plain = (0..FAULT_RUNS).map(|seed| line(&format!("figure2 {seed}"), &storms::fault_run(seed)));
    let all = (0..FAULT_RUNS).map(|seed| line(&format!("all {seed}"), &storms::extended_fault_run(seed)));
    let by_hand = (0..BY_HAND).map(|seed| line(&format!("by hand {seed}"), &storms::manual_fault_run(seed)));
    plain.chain(all).chain(by_hand).collect()
}

#[test]
fn every_fault_run_that_is_kept_has_the_digest_that_it_always_had() {
    if std::env::var("WAVETANK_GOLDEN").is_ok_and(|value| value == "write") {
        fs::write(GOLDEN, made_anew()).expect("the list can be written");
    }
    let list = fs::read_to_string(GOLDEN).expect("the list is there");
    let begun = Instant::now();
    golden::all_come_to_the_same(&list);
    println!("{} storms in {:.1} s", list.lines().count(), begun.elapsed().as_secs_f64());
}

#[test]
fn the_fault_runs_that_are_kept_are_of_the_current_semantics_and_of_every_size() {
    let list = fs::read_to_string(GOLDEN).expect("the list is there");
    let mut sizes = std::collections::BTreeSet::new();
    for link in list.lines().filter_map(|line| line.rsplit_once('\t')).map(|(_, link)| link) {
        let recording = RunDocument::from_text(link).expect("it opens").branches.remove(0).recording;
        assert_eq!(recording.semantics, SEMANTICS);
        assert!(recording.actions.len() > 5, "{}", recording.actions.len());
        sizes.insert(recording.setup.servers);
    }
    let servers: Vec<u8> = sizes.into_iter().collect();
    assert!(servers.len() > 3, "{servers:?}");
}

#[test]
fn no_property_is_violated_in_the_fault_runs_of_this_version() {
    for seed in 0..20 {
        assert_eq!(storms::fault_run(seed).violations(), [], "seed {seed}");
        assert_eq!(storms::extended_fault_run(seed).violations(), [], "seed {seed} over all of Raft");
    }
}

/// Rewording or translating messages must not change a run's digest.
#[test]
fn no_word_of_the_catalogue_reaches_a_digest() {
    let _catalog = crate::lock_catalog();
    let digests =
        || (0..FAULT_RUNS).map(|seed| storms::extended_fault_run(seed).digest()).collect::<Vec<_>>();
    let before = digests();
    let other: String = i18n::names().iter().map(|name| format!("{name} = ?\n")).collect();
    i18n::set_catalogue(&other);
    assert_eq!(Rule::OneVotePerTerm.title().to_string(), "?", "the other language is in force");
    assert_eq!(digests(), before);
}
