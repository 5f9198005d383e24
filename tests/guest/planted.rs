//! Legal variants of the Python solution pass, and its planted mistakes are named.

use crate::patches::{Patch, read};
use crate::{LIMIT, assert_no_false_alarm, first_failure, is_full, is_long, process, stage};
use wavetank_guest::jobs::{Job, Reply};
use wavetank_guest::{Stage, Suite};

fn variants() -> Vec<Patch> {
    read(include_str!("variants.txt"))
}

fn mistakes() -> Vec<Patch> {
    read(include_str!("mistakes.txt"))
}

/// Every patch in the long tier, and else one in so many.
fn share(patches: Vec<Patch>, full: usize, quick: usize) -> impl Iterator<Item = Patch> {
    patches.into_iter().step_by(if is_long() {
        1
    } else if is_full() {
        full
    } else {
        quick
    })
}

#[test]
fn every_patch_applies() {
    assert!(variants().len() >= 14 && mistakes().len() >= 40);
    for patch in variants().iter().chain(&mistakes()) {
        assert_ne!(patch.source(), include_str!("solution.py"), "{}", patch.name);
    }
}

#[test]
fn legal_variants_pass() {
    for variant in share(variants(), 4, 100) {
        assert_no_false_alarm(&variant.name, &process(&variant.command()));
    }
}

#[test]
fn planted_mistakes_are_named_with_short_scripts() {
    let (mut inputs, mut wrong) = (Vec::new(), Vec::new());
    for mistake in share(mistakes(), 4, 20) {
        match first_failure(&process(&mistake.command())) {
            Some(failure) if mistake.checks.contains(&failure.verdict.check) => inputs.push(failure.inputs),
            Some(failure) => wrong.push(format!("{}: {}", mistake.name, failure.told())),
            None => wrong.push(format!("{} passes", mistake.name)),
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    inputs.sort_unstable();
    println!("{} mistakes named; inputs of their scripts: {inputs:?}", inputs.len());
    assert!(inputs[inputs.len() / 2] <= 3, "{inputs:?}");
}

#[test]
fn a_suite_that_stops_early_gives_the_same_verdict() {
    let mistake = mistakes().into_iter().find(|it| it.checks[0] == "truncateOnlyOnConflict").unwrap();
    let start = process(&mistake.command());
    let all = stage(&Suite::new(&start, LIMIT, 2), Stage::Follow, 0);
    let early = stage(&Suite::new(&start, LIMIT, 1).stopping_early(), Stage::Follow, 0);
    assert!(early.drills < all.drills, "{} drills", early.drills);
    assert_eq!(early.failure.unwrap(), all.failure.unwrap());
}

#[test]
fn the_picture_of_a_leaders_step_has_the_index_that_it_changed() {
    let mistake = mistakes().into_iter().find(|it| it.name == "nextIndexFallsBelowOne").unwrap();
    let start = process(&mistake.command());
    let suite = Suite::new(&start, LIMIT, 2).stopping_early();
    let Reply::Failed(report) = Job::Test(vec![Stage::Commit]).run(&suite, &|_| ()) else {
        panic!("it passes")
    };
    let lines = &report.picture[2].lines;
    assert!(lines[0].starts_with("nextIndex[S") && lines[0].ends_with("]: 1 → 0"), "{lines:?}");
}
